"""One branch of a game: its orders, chronicle, rulings, monthly samples and checkpoints.

A checkpoint (`Keyframe`) is stored on the first of every month, so that a save can show any month again after the rules have
changed. To keep that cheap, January is compressed whole and the other months store only the words that differ from it.
"""

import zlib
from bisect import bisect_left, bisect_right
from collections.abc import Callable
from datetime import date
from functools import lru_cache
from typing import Any, Literal, NamedTuple

import numpy as np

from sim.game.core.monthly_samples import Sample
from sim.game.core.standings import Standings
from sim.rules.engine.run import Ruling

RECENT = 24 * 31
"""Days for which a large world state keeps its monthly checkpoints."""
LARGE_WORLD = 2_000_000
"""Bytes above which older checkpoints are thinned to one a year. The real timeline has 0.6 MB."""
PACKING = 1
"""The zlib level of checkpoints. Higher levels save a tenth and take twice as long."""

Position = tuple[int, int]
"""A point in a branch: the day, and how many of that day's orders have been given."""
Origin = Literal["live", "saved", "other version", "other rules"]
"""Where the stretch of time that ends in a checkpoint was simulated: in this process, before saving, or under other rules.

Another version with the same compiled rules may still differ in its prices and scores, which are Python.
"""


class Keyframe(NamedTuple):
    """A checkpoint: the world state at the start of a day, and how many events, rulings and samples precede it."""

    day: int
    content: bytes
    events: int
    rulings: int
    samples: int
    is_packed: bool = False
    since: "Keyframe | None" = None
    """The whole checkpoint that this one is a difference from; `content` then holds the changed words and their indices."""
    given: int = 0
    """Orders of `day` that are already applied."""
    ledgers: tuple[Any, ...] = ()
    """The ledger of each player with cards, in player order. They are never modified."""
    origin: Origin = "live"
    standings: Standings | None = None
    """The players' results. A checkpoint of version 0.1.0 has none."""

    @property
    def position(self) -> Position:
        """The point of the branch at which it was taken."""
        return self.day, self.given

    def packed(self) -> "Keyframe":
        """Return the same checkpoint, compressed."""
        return self if self.is_packed else self._replace(content=zlib.compress(self.content, PACKING), is_packed=True)

    def changes(self, since: "Keyframe", earlier: bytes) -> "Keyframe":
        """Return the same checkpoint as a difference from `since`, whose uncompressed state is `earlier`."""
        words = np.frombuffer(self.unpacked(), np.uint64)
        places = np.flatnonzero(words != np.frombuffer(earlier, np.uint64))
        return self._replace(content=words[places].tobytes() + places.astype(np.uint32).tobytes(), is_packed=True, since=since)

    def unpacked(self) -> bytes:
        """Return the world state."""
        if self.since is not None:
            return with_changes(self.since.unpacked(), self.content)
        return _inflated(self.content) if self.is_packed else self.content


def with_changes(base: bytes, changes: bytes) -> bytes:
    """Apply a difference made by `Keyframe.changes` to a world state. Raises IndexError or ValueError if it does not fit."""
    count = len(changes) // 12  # eight bytes for each word, four for its index
    words = np.frombuffer(base, np.uint64).copy()
    words[np.frombuffer(changes, np.uint32, offset=8 * count)] = np.frombuffer(changes, np.uint64, count)
    return words.tobytes()


@lru_cache(maxsize=1)
def _inflated(content: bytes) -> bytes:
    """Decompress a whole checkpoint once for the eleven months that are compared with it."""
    return zlib.decompress(content)


def _position(frame: Keyframe) -> Position:
    return frame.position


class GameBranch:
    """A branch of a game. It is complete from the first day, and shares objects with its parent up to the fork."""

    def __init__(self, number: int, name: str, parent: int | None, forked_on: int) -> None:
        """Create an empty branch. `forked_on` is the day on which it left its parent, or the first day."""
        self.number = number
        self.name = name
        self.parent = parent
        self.forked_on = forked_on
        self.entries: list[dict[str, Any]] = []
        self.order_days: list[int] = []
        self.moments: list[float] = []
        """For each order, the seconds of play after which it was given. The simulation does not read them."""
        self.events: list[np.record] = []
        self.rulings: list[Ruling] = []
        self.samples: list[Sample] = []
        self.keyframes: list[Keyframe] = []
        self._tip: Keyframe | Callable[[], Keyframe] = Keyframe(forked_on, b"", 0, 0, 0)
        self.tip_day = forked_on
        self.thins = False
        """Whether monthly checkpoints older than `RECENT` are dropped."""

    @property
    def tip(self) -> Keyframe:
        """The checkpoint of the latest position."""
        if not isinstance(self._tip, Keyframe):
            self._tip = self._tip()
        return self._tip

    @tip.setter
    def tip(self, frame: Keyframe) -> None:
        self._tip, self.tip_day = frame, frame.day

    def follow(self, day: int, take: Callable[[], Keyframe]) -> None:
        """Move the tip to a game's present position. The world state is copied only when the tip is read, by calling `take`."""
        self._tip, self.tip_day = take, day

    def detach(self) -> None:
        """Copy the tip now, because the game is about to leave it."""
        self.tip = self.tip

    def compressed(self, frame: Keyframe) -> Keyframe:
        """Return a checkpoint in the form in which it would be stored after the last one."""
        last = self.keyframes[-1] if self.keyframes else None
        if last is None or (date.fromordinal(frame.day).timetuple()[1:3], frame.given) == ((1, 1), 0):
            return frame.packed()
        whole = last.since or last
        return frame.changes(whole, whole.unpacked())

    def keep(self, frame: Keyframe) -> None:
        """Append a checkpoint, unless the branch already has one at or after its position."""
        if self.keyframes and self.keyframes[-1].position >= frame.position:
            return
        self.thins = len(frame.content) > LARGE_WORLD
        self.keyframes.append(self.compressed(frame))
        if self.thins:
            self.keyframes = [one for one in self.keyframes if one.origin != "live" or self.is_kept(one.day, frame.day)]

    def is_kept(self, day: int, today: int) -> bool:
        """Whether the monthly checkpoint of `day` is still stored on a later day."""
        if not self.thins or day == self.keyframes[0].day:
            return True
        return day >= today - RECENT or date.fromordinal(day).month == 1

    def before(self, day: int, given: int = 0) -> Keyframe:
        """Return the last checkpoint that is not after a position."""
        last = self.keyframes[-1]
        if (last.day, last.given) <= (day, given):  # the usual case, at the tip
            return last
        return self.keyframes[max(0, bisect_right(self.keyframes, (day, given), key=_position) - 1)]

    def after(self, day: int, given: int) -> Keyframe | None:
        """Return the first checkpoint after a position, or None."""
        index = bisect_right(self.keyframes, (day, given), key=_position)
        return self.keyframes[index] if index < len(self.keyframes) else None

    def orders_before(self, day: int) -> int:
        """Return how many orders were given before a day."""
        return bisect_left(self.order_days, day)

    def orders_on(self, day: int) -> list[dict[str, Any]]:
        """Return the orders of a day, oldest first."""
        return self.entries[bisect_left(self.order_days, day) : bisect_right(self.order_days, day)]

    def next_order_day(self, day: int) -> int | None:
        """Return the first later day on which an order was given, or None."""
        place = bisect_right(self.order_days, day)
        return self.order_days[place] if place < len(self.order_days) else None

    def note(self, entry: dict[str, Any], day: int, seconds: float = 0.0) -> None:
        """Append an order that was accepted on `day`, after `seconds` of play."""
        self.entries.append(entry)
        self.order_days.append(day)
        self.moments.append(seconds)

    def branch(self, number: int, name: str, day: int, events: int, rulings: int, samples: int, today: int) -> "GameBranch":
        """Return a new branch that shares everything up to `day`, including the first `today` orders of that day."""
        new = GameBranch(number, name, self.number, day)
        orders = self.orders_before(day) + today
        new.entries, new.order_days, new.moments = self.entries[:orders], self.order_days[:orders], self.moments[:orders]
        new.events, new.rulings, new.samples = self.events[:events], self.rulings[:rulings], self.samples[:samples]
        new.keyframes = [frame for frame in self.keyframes if frame.position <= (day, today)]
        new.thins = self.thins
        return new
