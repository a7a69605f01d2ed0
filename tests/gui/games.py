"""Games for tests of screens: the real timeline on days on which much is going on, and a small world."""

from datetime import date
from functools import cache
from pathlib import Path

from gui.stage import Stage
from led_fights import led_by

from sim.game.core.branch import GameBranch
from sim.game.core.standing_orders import HANDED_OVER
from sim.game.session import Game
from sim.game.turns.questions import HAND
from sim.gui.screens.flow.game_screen import GameScreen
from sim.narration.events import ChronicleEvent
from sim.narration.ruling_view import RulingView
from sim.rules.orders.order import Order
from sim.rules.vocab import deals, kinds

SIX = str(Path(__file__).parents[1] / "worlds" / "six.yaml")
THREE_CARDS = str(Path(__file__).with_name("three-cards.yaml"))


@cache
def lived(day: str, seats: tuple[str, ...], seed: int) -> tuple[GameBranch, list[ChronicleEvent], list[RulingView]]:
    """What the real timeline lives until a morning, and in words: once for all tests that begin there."""
    game = Game.start("real-timeline", seed, dict.fromkeys(seats, "person"))
    game.pass_time(date.fromisoformat(day), answers=False)
    return game.branch, game.events, game.rulings


def game_on(day: str = "2022-01-04", seat: str | tuple[str, ...] | None = "KAZ", seed: int = 7) -> Game:
    """A game of the real timeline on a morning, fresh for each test; several people may share it."""
    seats = (seat,) if isinstance(seat, str) else seat or ()
    past, events, rulings = lived(day, seats, seed)
    game = Game.start("real-timeline", seed, dict.fromkeys(seats, "person"))
    tip, own = past.tip, game.branch
    game.branch = past.branch(own.number, own.name, tip.day, tip.events, tip.rulings, tip.samples, 0)
    game.branch.parent, game.branch.forked_on, game.branch.tip = own.parent, own.forked_on, tip
    game.branches = [game.branch]
    game.switch(own.number)
    game._events[game.branch], game._rulings[game.branch] = [*events], [*rulings]
    return game


def under_consensus(game: Game) -> Game:
    """Restore the recorded voting rule, which the members may have amended in the years before, and release their promises."""
    world = game.space.world
    world.procedures["rule"][int(world.now["focus"][0])] = kinds.CONSENSUS
    world.promises["status"][world.promises["status"] == deals.OWED] = deals.LAPSED
    return game


def leave_fights(stage: Stage) -> None:
    """Leave the fights of everybody at the screen to the General Staff."""
    view = stage.app.top.view
    for state in view.game.seats.people:
        for serial in led_by(view.game, state):
            assert view.give(Order(state, "command", HANDED_OVER, serial))
    stage.step(count=2)


def next_day(stage: Stage) -> None:
    """Let a day pass beneath the map, without a fight that asks for orders."""
    leave_fights(stage)
    view = stage.app.top.view
    view.schedule.pass_time(view.game.day + 1)
    leave_fights(stage)


def stage_on(day: str = "2022-01-04", seat: str | None = "KAZ", size=(1920, 1080), **settings) -> Stage:
    """A stage with the game screen on a morning."""
    game = game_on(day, seat)
    return Stage(lambda app: GameScreen(app, game), size=size, **settings)


def leave_questions(view) -> None:
    """Leave to ministers what the council scene would ask today."""
    while (turn := view.schedule.next()) is not None:
        if turn.kind == HAND:
            view.game.cabinets[turn.seat].deal_cards()
            view.game.cabinets[turn.seat].close()
        else:
            view.schedule.close(turn)
    view.asked = None
