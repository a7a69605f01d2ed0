"""The order of play: whose turn it is today, and how far time may pass before the next one."""

from collections.abc import Collection, Iterable, Iterator

from sim.game.core.bookmarks import HOUR
from sim.game.session import AN_ANSWER, AT_THE_DAY, Game
from sim.game.turns.kinds.base import Kind
from sim.game.turns.kinds.listing import BY_NAME, KINDS
from sim.game.turns.memory import Memory
from sim.game.turns.questions import CARD, DECISION, PLAN, VOTE, Turn
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.world.layout import World
from sim.scenario.models.bookmarks import ADDED_CRISIS

REPLACED = dict.fromkeys(("fight", "reserves", "terms"), PLAN)
"""The kinds that older saves and programs name, and what took their place."""


class Schedule(Memory):
    """Decides who is asked what in a game, for the window and for programs. It asks each of the `KINDS` in order."""

    def __init__(self, game: Game, ask: Collection[str] = KINDS) -> None:
        """Attach to a game. Kinds that are not in `ask` are left to ministers and commanders. See `check_kinds` for errors."""
        check_kinds(ask)
        super().__init__(game, ask)

    def kind_of(self, turn: Turn) -> Kind | None:
        """Return a turn with its kind, or None if it is no longer open."""
        return next((one for kind in BY_NAME.get(turn.kind, ()) if (one := kind(self, turn)).applies()), None)

    def close(self, turn: Turn) -> None:
        """Note that a turn needs no more input today."""
        self.closed.add(self.key(turn))
        self.closings += 1
        self.early = None if turn == self.early else self.early
        BY_NAME[turn.kind][-1](self, turn).close()

    def next(self) -> Turn | None:
        """Return the first turn that waits today, or None. It may still turn out to have no answers."""
        return next(self.waiting(), None)

    def waiting(self) -> Iterator[Turn]:
        """Yield today's open turns, by kind and then in the order of the seats."""
        game, early = self.game, self.early
        if game.is_past or game.is_over:
            return
        if early is not None and early.kind in self.ask and (kind := self.kind_of(early)) and kind.may_come_early():
            yield early
        for name in () if is_story_over(game) else KINDS:
            for turn in BY_NAME[name][-1].turns(self) if name in self.ask else ():
                if (kind := self.kind_of(turn)) is not None and kind.is_due():
                    yield turn

    def pass_time(self, until: int, stop_for: Iterable[str] = ()) -> str:
        """Leave today's open turns to ministers, and advance to `until` or to the next day on which a turn waits.

        Returns:
            Why the clock stopped (`Game.advance`).
        """
        while True:
            why = self._stretch(until, stop_for)
            if why not in (AT_THE_DAY, AN_ANSWER) or self.next() is not None:
                return why
            if self.game.day >= until:
                return AT_THE_DAY

    def _stretch(self, until: int, stop_for: Iterable[str]) -> str:
        """Advance to `until`, or to the first day on which a turn may wait."""
        game = self.game
        cabinets = [game.cabinets[seat] for seat in self.seats if seat in game.cabinets]
        game.halted_on = game.day
        for name, (*_, kind) in BY_NAME.items():
            if not game.is_past:
                kind.before_time_passes(self)
            if name in self.ask:
                until = min(until, kind.next_day(self))

        def watch(world: World) -> object:
            is_triggered = CARD in self.ask and any(cabinet.triggered for cabinet in cabinets)
            return read_military_state(world), is_triggered and game.day

        return game.pass_time(until, stop_for, answers=not self.ask.isdisjoint((VOTE, DECISION)), watch=watch)


def check_kinds(ask: Collection[str]) -> None:
    """Raise ValueError if a name is not one of the `KINDS`."""
    for name in sorted(set(ask) - set(KINDS)):
        remedy = f"{REPLACED[name]!r} has replaced it" if name in REPLACED else f"the kinds are {', '.join(KINDS)}"
        raise ValueError(f"there is no kind of question {name!r}; {remedy}")


def is_story_over(game: Game) -> bool:
    """Return whether a what-if's fight has ended in a game that lasts only until its goals are judged."""
    if (game.setup.bookmark, game.setup.length) != (ADDED_CRISIS, HOUR):
        return False
    return any(crisis > 0 and theatre_of(game.space, crisis) < 0 for crisis in game.space.world.main_fight["crisis"].tolist())


def read_military_state(world: World) -> tuple[bytes, ...]:
    """Return a key that changes when a fight or a card may become due: crises, fights, and where troops are."""
    columns = (
        world.crises["stage"],
        world.theatres["crisis"],
        world.formations["men"] > 0.0,
        world.states["troops_abroad"] > 0.0,
        world.deployments["serial"],
    )
    return tuple(column.tobytes() for column in columns)
