"""Date the sentences of a paragraph, varying the words and never leaving the reader without a year."""

from collections.abc import Iterator
from datetime import date

from sim.game.article.words import long_date, month_date, say

INTERVALS = {
    "next day": range(1, 2), "two days": range(2, 3), "days": range(3, 7), "week": range(7, 10), "fortnight": range(12, 17),
    "month": range(26, 37), "two months": range(54, 69), "three months": range(84, 99), "half a year": range(170, 196),
    "year": range(345, 386),
}  # fmt: skip
"""The days that each relative phrase may stand for."""
ABSOLUTE = ("on", "in", "after on", "after in")
VAGUE = ("early", "late", "same year", "next year", "meanwhile")
"""Phrases that give no month, so that the next sentence cannot count from them."""
CLOSE = 21
"""Days within which an effect follows its cause without a date of its own."""
MEANWHILE = 31
EDGE_MONTHS = 2
"""The months at either end of a year that count as early or late in it."""
MOST_RELATIVE = 2
"""The most sentences in a row that are dated only by the one before."""
SHORT = 90
"""The most characters of a clause that its date may follow."""


class Dater:
    """Chooses the words that date each sentence."""

    def __init__(self, language: str) -> None:
        """Begin before the first paragraph."""
        self.language = language
        self.previous: int | None = None
        """The day of the last sentence in this paragraph."""
        self.frames: list[str] = []
        """The keys of the phrases used so far, with "" for a sentence without a date."""
        self.relative = 0

    def begin_paragraph(self) -> None:
        """Make the next date a full one."""
        self.previous, self.relative = None, 0

    def change_subject(self) -> None:
        """Keep the next date from being counted from the last, which would suggest a connection."""
        self.relative = MOST_RELATIVE

    def dated(self, clause: str, day: int, is_exact: bool, is_effect: bool, may_trail: bool) -> str:
        """Return a clause with its date.

        Args:
            clause: The clause, as it would stand inside a sentence.
            day: Its day.
            is_exact: Whether the day of the month matters.
            is_effect: Whether it follows from the sentence before, which then dates it if it comes soon.
            may_trail: Whether the date may come last. An author's clause may end in anything.
        """
        may_trail = may_trail and len(clause) <= SHORT and not {*clause} & {*",;:"}
        frames = list(self._frames(day, is_exact, is_effect, may_trail))
        fresh = (one for back in (3, 1) for one in frames if not one or one not in self.frames[-back:])
        frame = next(fresh, frames[0])
        with_year = self.previous is None or date.fromordinal(self.previous).year != date.fromordinal(day).year
        when = (long_date if frame.endswith("on") else month_date)(self.language, day, with_year)
        self.previous = day
        self.relative = 0 if frame in ABSOLUTE else MOST_RELATIVE if frame in VAGUE else self.relative + bool(frame)
        self.frames += [frame] if frame else []
        return say(self.language, frame, text=clause, date=when, year=date.fromordinal(day).year) if frame else clause

    def dated_by_month(self, clause: str, day: int) -> str:
        """Return a clause about several days of one month, of which `day` is the first, with that month."""
        before, today = None if self.previous is None else date.fromordinal(self.previous), date.fromordinal(day)
        is_same_year = before is not None and before.year == today.year
        frame = "that month" if before is not None and is_same_year and before.month == today.month else "in"
        self.previous, self.relative = day, MOST_RELATIVE
        return say(self.language, frame, text=clause, date=month_date(self.language, day, not is_same_year))

    def _frames(self, day: int, is_exact: bool, is_effect: bool, may_trail: bool) -> Iterator[str]:
        """Yield the phrases that are true of a day, best first."""
        today, absolute = date.fromordinal(day), "on" if is_exact else "in"
        before = None if self.previous is None else date.fromordinal(self.previous)
        gap = 0 if before is None else (today - before).days
        if before is not None and (gap == 0 or (is_effect and 0 <= gap <= CLOSE and today.year == before.year)):
            yield ""
            return
        is_same_month = before is not None and (today.year, today.month) == (before.year, before.month)
        if before is not None and -MEANWHILE <= gap < 0 and today.year == before.year:
            yield "meanwhile"
        is_new_year = before is None or today.year != before.year
        relative = [key for key, days in INTERVALS.items() if gap in days and not (is_new_year and key != "year")]
        if is_same_month and gap > 0:
            relative.append("same month")
        elif before is not None and not is_exact and gap > 2 * MEANWHILE:
            relative += {0: ["same year"], 1: ["next year"]}.get(today.year - before.year, [])
        if self.relative < MOST_RELATIVE and gap < MEANWHILE:
            yield from relative
        absolute = "on" if is_same_month else absolute
        yield absolute
        if may_trail:
            yield f"after {absolute}"
        if self.relative < MOST_RELATIVE and gap >= MEANWHILE:
            yield from relative
        if is_new_year and not is_exact and not EDGE_MONTHS < today.month <= 12 - EDGE_MONTHS:
            yield "early" if today.month <= EDGE_MONTHS else "late"
