"""One course of a game from its first day: orders, what happened, samples, and bytes of the world to go back to.

Why keyframes are thinned: a month is lived in a fraction of a millisecond, so going back costs little from any of them; the
last two years are kept month by month, older ones by the year. They are packed, because a world is a dozen times smaller so.
To pack one takes ten times as long as to live its month: a month that will give way is kept as what has changed since January.
"""

import zlib
from bisect import bisect_left, bisect_right
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

import numpy as np

from sim.engine.run import Ruling
from sim.game.history import Sample

RECENT = 24 * 31
"""Days for which every month's bytes are kept."""


PACKING = 1
"""How hard keyframes are packed: the quickest; harder saves a tenth and takes twice as long."""


class Keyframe(NamedTuple):
    """The bytes of a world on a morning before any order of that day, and how much had happened until then."""

    day: int
    content: bytes
    events: int
    rulings: int
    samples: int
    is_packed: bool = False
    since: "Keyframe | None" = None
    """The earlier keyframe from which it differs, where its bytes are only the words that have changed, and their places."""

    def packed(self) -> "Keyframe":
        """The same with its bytes packed, to be kept for long."""
        return self if self.is_packed else self._replace(content=zlib.compress(self.content, PACKING), is_packed=True)

    def changes(self, since: "Keyframe", earlier: bytes) -> "Keyframe":
        """The same packed as what has changed since another keyframe, whose bytes are `earlier`."""
        words = np.frombuffer(self.unpacked(), np.uint64)
        places = np.flatnonzero(words != np.frombuffer(earlier, np.uint64))
        return self._replace(content=words[places].tobytes() + places.astype(np.uint32).tobytes(), is_packed=True, since=since)

    def unpacked(self) -> bytes:
        """The bytes of the world."""
        if self.since is not None:
            count = len(self.content) // 12  # eight bytes a word, four its place
            words = np.frombuffer(self.since.unpacked(), np.uint64).copy()
            words[np.frombuffer(self.content, np.uint32, offset=8 * count)] = np.frombuffer(self.content, np.uint64, count)
            return words.tobytes()
        return zlib.decompress(self.content) if self.is_packed else self.content


@lru_cache(maxsize=1)
def bytes_of(frame: Keyframe) -> bytes:
    """The bytes of the keyframe with which the months of a year are compared, unpacked once for all of them."""
    return frame.unpacked()


class Course:
    """A branch of a game: complete from the first day on, shared with its parent up to where it left it."""

    def __init__(self, number: int, name: str, parent: int | None, forked_on: int) -> None:
        """An empty course. `forked_on` is the day on which it left its parent, or the first day."""
        self.number = number
        self.name = name
        self.parent = parent
        self.forked_on = forked_on
        self.entries: list[dict[str, Any]] = []
        self.order_days: list[int] = []
        self.moments: list[float] = []
        """For each order, the seconds of play after which it was given. Nothing that is played hangs on them."""
        self.events: list[np.record] = []
        self.rulings: list[Ruling] = []
        self.samples: list[Sample] = []
        self.keyframes: list[Keyframe] = []
        self.tip = Keyframe(forked_on, b"", 0, 0, 0)

    def keep(self, frame: Keyframe) -> None:
        """Keep the bytes of a month's first morning, once; older months give way to years."""
        if self.keyframes and self.keyframes[-1].day >= frame.day:
            return
        whole = next((kept for kept in reversed(self.keyframes) if kept.since is None), None)
        if whole is None or date.fromordinal(frame.day).month == 1:
            self.keyframes.append(frame.packed())
        else:
            self.keyframes.append(frame.changes(whole, bytes_of(whole)))
        self.keyframes = [kept for kept in self.keyframes if self.is_kept(kept.day, frame.day)]

    def is_kept(self, day: int, today: int) -> bool:
        """Whether the keyframe of a day is still there on a later one."""
        is_first = not self.keyframes or day == self.keyframes[0].day
        return is_first or day >= today - RECENT or date.fromordinal(day).month == 1

    def before(self, day: int) -> Keyframe:
        """The last keyframe that is not after a day."""
        days = [frame.day for frame in self.keyframes]
        return self.keyframes[max(0, bisect_right(days, day) - 1)]

    def orders_before(self, day: int) -> int:
        """How many orders were given before a day."""
        return bisect_left(self.order_days, day)

    def orders_on(self, day: int) -> list[dict[str, Any]]:
        """The orders of a day, oldest first."""
        return self.entries[bisect_left(self.order_days, day) : bisect_right(self.order_days, day)]

    def next_order_day(self, day: int) -> int | None:
        """The first day after this one on which an order was given, None when there is none."""
        place = bisect_right(self.order_days, day)
        return self.order_days[place] if place < len(self.order_days) else None

    def note(self, entry: dict[str, Any], day: int, seconds: float = 0.0) -> None:
        """Keep an order that was taken today, after so many seconds of play."""
        self.entries.append(entry)
        self.order_days.append(day)
        self.moments.append(seconds)

    def branch(self, number: int, name: str, day: int, events: int, rulings: int, samples: int, today: int) -> "Course":
        """A new course that shares everything up to a morning, with as many orders of that day as were given (`today`)."""
        new = Course(number, name, self.number, day)
        orders = self.orders_before(day) + today
        new.entries, new.order_days, new.moments = self.entries[:orders], self.order_days[:orders], self.moments[:orders]
        new.events, new.rulings, new.samples = self.events[:events], self.rulings[:rulings], self.samples[:samples]
        new.keyframes = [frame for frame in self.keyframes if frame.day <= day]
        return new
