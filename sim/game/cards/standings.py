"""Read the players' goals, scores and meters at any position of a game."""

from collections.abc import Mapping
from datetime import date

from sim.game.cards.ledger import Ledger
from sim.game.core.branch import GameBranch
from sim.game.core.goals import Goal, recorded, score_of
from sim.game.core.position import GamePosition
from sim.game.core.standings import Standing, Standings
from sim.rules.orders.meter_readings import read_meters
from sim.rules.world.layout import World
from sim.scenario.evaluate import read_array
from sim.scenario.models.readings import first_ending


def read_recorded_goals(ledger: Ledger, state: str) -> tuple[Goal, ...]:
    """Return the goals that a checkpoint's ledger records as decided, which only saves of version 0.1.0 do."""
    return tuple(recorded(one.aim, ledger.aims[one.aim], state, one.day, one.room >= 0.0) for one in ledger.reached)


def find_last_day_in_office(ledger: Ledger, branch: GameBranch, state: str) -> date | None:
    """Return the day on which a player's government fell, or None. Later falls of its successors do not count."""
    if ledger.fallen is None:
        return None
    acts = zip(branch.entries, branch.order_days, strict=True)
    retired = (day - 1 for act, day in acts if act.get("part") == "retired" and act["state"] == state)
    return date.fromordinal(min([ledger.fallen.day, *(day for day in retired if day > ledger.followed_on)]))


def forfeit_goals(goals: tuple[Goal, ...], last_day: date | None, today: date) -> tuple[Goal, ...]:
    """Return the goals of a player who is out of the game: those still open on the last day in office are lost."""
    if last_day is not None:
        goals = tuple(goal.as_on(last_day) for goal in goals if goal.since <= last_day)
    return tuple(goal.forfeited(today) for goal in goals)


def read_goals(game: GamePosition, branch: GameBranch, world: World, state: str, ledger: Ledger | None) -> tuple[Goal, ...]:
    """Return a player's goals at a checkpoint with this world state and, in a game with cards, this ledger."""
    goals, last_day = game.beginning.goal_book.read(world, state), None
    if ledger is not None:
        goals, last_day = (*read_recorded_goals(ledger, state), *goals), find_last_day_in_office(ledger, branch, state)
    is_out = last_day is not None or world.states["ended"][game.names.state(state)]
    return forfeit_goals(goals, last_day, date.fromordinal(int(world.now["day"][0]))) if is_out else goals


def read_ending(game: GamePosition, world: World) -> str | None:
    """Return the id of the scenario's ending that would apply if the game ended in this world state."""
    start = game.beginning.start
    if not start.scenario.endings:
        return None
    conditions = read_array(start.setting, world)[first_ending(start.scenario) :]
    return next((name for name, holds in zip(start.scenario.endings, conditions, strict=False) if holds), None)


def read_standings(game: GamePosition, branch: GameBranch, world: World, ledgers: Mapping[str, Ledger]) -> Standings:
    """Return the standings at a checkpoint under the installed rules. `ledgers` are those of the players with cards."""
    players = {}
    for state in game.beginning.seats.people:
        ledger = ledgers.get(state)
        goals = read_goals(game, branch, world, state, ledger)
        meters = ledger.levels if ledger is not None else read_meters(world, game.setting, game.names.state(state))
        players[state] = Standing.of(goals, score_of(goals), meters)
    return Standings(players, read_ending(game, world))
