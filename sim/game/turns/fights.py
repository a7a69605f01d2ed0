"""Which turns of a fight are put to a player."""

from collections.abc import Callable, Iterator
from functools import partial

from sim.game.battles.battle import MATTERS, Battle, fights_of, is_left, next_turn
from sim.game.session import Game
from sim.game.turns.questions import FIGHT, Turn
from sim.narration.standoffs import read_standoff
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER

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

    def needs_player(self, turn: Turn, battle: Battle, best: Best | None = None) -> bool:
        """Return whether a turn is put to its player, which none of a delegated fight is.

        A turn is put if the outcome is open or many will die, and either an order beats the commanders' plans or the turn is
        grave: the seat's own war has begun, has just cost it a location, or is in its first deadly turns. Of a standoff,
        only the first turn is put, and only to a party.
        """
        game, serial = self.game, int(turn.subject)
        if is_left(game, serial, turn.seat):
            return False
        is_paused = read_standoff(battle.space.world, battle.slot) is not None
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
