"""Supply what a save of format 2 lacks: the generic goals of version 0.2.0, and the standings at its checkpoints."""

import re
from functools import cache
from math import fsum
from pathlib import Path

from sim.game.cards.standings import read_ending, read_goals
from sim.game.core.branch import GameBranch, Keyframe
from sim.game.core.goals import Goal
from sim.game.core.standings import Standing, Standings
from sim.game.session import Game
from sim.rules.orders.meter_readings import Meters
from sim.rules.vocab.cards import LEVELS
from sim.rules.world.layout import World
from sim.scenario.evaluate import Expression
from sim.scenario.models.goals import GenericGoal, read_generic_goals

GOALS_FILE = Path(__file__).with_name("frozen") / "goals-0.2.0.yaml"
ENOUGH = 0.5
"""The value from which a goal held in version 0.2.0."""


@cache
def load_released_goals() -> dict[str, GenericGoal]:
    """Return the generic goals of version 0.2.0, which include those of 0.1.0."""
    return read_generic_goals(GOALS_FILE)


def derive_standings(game: Game, course: GameBranch, frame: Keyframe, world: World) -> Standings | None:
    """Return the standings that version 0.2.0 showed at a checkpoint; None if version 0.1.0 recorded its meters.

    Args:
        game: The game that is being loaded.
        course: The checkpoint's branch, with its orders and monthly samples.
        frame: The checkpoint.
        world: Its world state.
    """
    ledgers = dict(zip(game.cabinets, frame.ledgers, strict=True))
    if any(ledger.is_recorded for ledger in ledgers.values()):
        return None
    players = {}
    for state in game.seats.people:
        ledger = ledgers.get(state)
        meters = ledger.levels if ledger is not None else _read_sampled_meters(course, frame, game.names.state(state))
        goals = read_goals(game, course, world, state, ledger)
        if meters is not None and not world.states["ended"][game.names.state(state)]:
            goals = tuple(_judge_on_meters(game, world, goal, meters) for goal in goals)
        weight = fsum(goal.weight for goal in goals)
        # Not `score_of`: this is the formula of 0.2.0, and stays so.
        score = 100.0 * fsum(goal.weight * goal.value for goal in goals) / weight if weight > 0.0 else 0.0
        players[state] = Standing.of(goals, score, meters)
    return Standings(players, read_ending(game, world))


def _read_sampled_meters(course: GameBranch, frame: Keyframe, state: int) -> Meters | None:
    """Return the meters of a player without cards, which were stored only at the start of a month."""
    sample = course.samples[frame.samples - 1]
    meters = Meters(*(float(sample.states[level][state]) for level in LEVELS))
    return meters if frame.position == (sample.day, 0) and any(meters) else None


def _judge_on_meters(game: Game, world: World, goal: Goal, meters: Meters) -> Goal:
    """Evaluate a goal that reads its state's meters with their stored values."""
    reading = re.compile(rf"\b({'|'.join(LEVELS)})_meter\(\s*{re.escape(goal.state)}\s*\)")
    text, count = reading.subn(lambda match: f"{getattr(meters, match[1]):.17f}", goal.entry.expression(goal.state))
    if not count or goal.slot < 0:
        return goal
    start = game.beginning.start
    value = min(1.0, max(0.0, Expression(start.scenario, start.names, text).using(start.setting).value(world)))
    return goal._replace(holds=value >= ENOUGH, value=value if goal.is_open else goal.value)
