"""Which turns of a fight are put to a player, and what commanders and the General Staff do in the others."""

from collections.abc import Callable, Iterator
from functools import partial

from sim.game.battles.battle import MATTERS, STAFF_MAY, Battle, commands_today, fights_of, is_left, next_turn, steady
from sim.game.session import Game
from sim.game.turns.questions import FIGHT, Turn
from sim.orders.order import Order
from sim.report.standoffs import read_standoff
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

NIGHTS, DEADLY = 4, 20.0
"""The first `NIGHTS` turns of a state's own fight are always put if at least `DEADLY` more deaths are expected."""
CERTAIN = 0.98
"""The chance from which an end is as good as decided."""

Best = Callable[[], tuple[Order | None, float]]
"""Returns the best order of a turn and its gain in points. The window computes it in the background."""


class Fights:
    """The fights of a game's players."""

    def __init__(self, game: Game) -> None:
        """Start with no turn seen."""
        self.game = game
        self.steadied: set[tuple[int, int, Turn]] = set()
        self.asked: set[tuple[int, int, Turn]] = set()
        self.lost: dict[tuple[int, int, Turn], frozenset[int]] = {}
        """The locations that the seat's side had lost at the start of each turn, by (branch, day, turn)."""

    def of_players(self, seats: tuple[str, ...]) -> Iterator[Turn]:
        """Yield each running fight of some seats."""
        game = self.game
        if not game.space.world.theatres["crisis"].any():
            return
        for seat in seats:
            for serial in game.cached((fights_of, seat), partial(fights_of, game.space, game.names.state(seat))):
                yield Turn(seat, FIGHT, serial)

    def next_day(self, seats: tuple[str, ...]) -> int:
        """Return the day of the next turn in any fight of some seats, or `NEVER`."""
        return min((next_turn(self.game, int(turn.subject)) for turn in self.of_players(seats)), default=NEVER)

    def is_prepared(self, turn: Turn) -> bool:
        """Return whether `prepare` has been called for a turn today."""
        return (self.game.branch.number, self.game.day, turn) in self.steadied

    def prepare(self, turn: Turn) -> None:
        """Have the commanders drop a plan that is worse than holding position, once a turn."""
        if not self.is_prepared(turn):
            self.steadied.add((self.game.branch.number, self.game.day, turn))
            steady(self.game, int(turn.subject), turn.seat)

    def needs_player(self, turn: Turn, battle: Battle, best: Best | None = None) -> bool:
        """Return whether a prepared turn is put to its player. In a delegated fight, the General Staff gives its order instead.

        A turn is put if the outcome is open or many will die, and either an order beats the commanders' plans or the turn is
        grave: the seat's own war has begun, has just cost it a location, or is in its first deadly turns. Of a standoff,
        only the first turn is put, and only to a party; the General Staff never breaks one.
        """
        game, serial = self.game, int(turn.subject)
        is_paused = read_standoff(battle.space.world, battle.slot) is not None
        if is_left(game, serial, turn.seat):
            if is_paused:
                return False
            order = best()[0] if best is not None else battle.staff_order()
            has_ordered = any(one.option in STAFF_MAY for one in commands_today(game, serial, turn.seat, "policy"))
            if order is not None and not has_ordered:  # a reloaded game must not give a second
                game.give(order._replace(by="policy"))
            return False
        key = (game.branch.number, game.day, turn)
        if key in self.asked:
            return True
        is_news, plain = self._has_bad_news(turn, battle), battle.outlook()
        if is_paused:
            if not battle.is_party or self._has_seen_standoff(turn):
                return False
        else:
            if plain.dead < DEADLY and max(end.value for end in plain.ends.values()) >= CERTAIN:
                return False
            nights = sum(branch == key[0] and day < game.day and one == turn for branch, day, one in self.asked)
            is_grave = battle.is_party and (is_news or (nights < NIGHTS and plain.dead >= DEADLY))
            if not is_grave and (best or battle.best)()[1] < MATTERS:
                return False
        self.asked.add(key)
        return True

    def _has_seen_standoff(self, turn: Turn) -> bool:
        """Return whether a turn of a fight has been put to its player since its present standoff began."""
        game = self.game
        events = reversed(game.branch.events[: game.seen_events])
        since = next((row["day"] for row in events if (row["kind"], row["subject"]) == (kinds.E_STANDOFF, turn.subject)), 0)
        return any(branch == game.branch.number and since < day < game.day and one == turn for branch, day, one in self.asked)

    def _has_bad_news(self, turn: Turn, battle: Battle) -> bool:
        """Record the locations that the seat's side has lost. Return whether there are new ones, or the fight itself is new."""
        branch, today = self.game.branch.number, self.game.day
        status = battle.space.world.theatre_places["status"][battle.slot]
        gone = words.LOST if battle.side == words.HOLDER else words.HELD
        lost = self.lost[branch, today, turn] = frozenset(place for place in battle.places if status[place] == gone)
        days = [day for number, day, one in self.lost if number == branch and one == turn and day < today]
        return not days or not lost <= self.lost[branch, max(days), turn]
