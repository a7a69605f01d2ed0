"""Summarise crises of a finished run in a few lines: the appeal, the deciding vote with its reasons, troops and outcome."""

import textwrap
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from sim.narration.chronicle import Chronicler, Line
from sim.narration.crises import OF_A_FORCE, CrisisRecord, read_crisis, rows_of
from sim.narration.front_captures import CAPTURES
from sim.narration.matters import Matter
from sim.narration.motions import describe_motion
from sim.narration.names import date_text, sentence_case
from sim.narration.rulings import article_of, reasons, verdict_words
from sim.narration.short_chronicle import OF_A_CRISIS, OF_A_PRICE
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.scenario.start import Start

WIDTH = 80
INDENT = " " * len("2022-09-12  ")
OF_OWN_HELP = (kinds.E_TROOPS_SENT, kinds.E_TROOPS_STAY, kinds.E_TROOPS_RETURNED, kinds.E_OWN_HELP_REFUSED, *OF_A_PRICE)
OF_ITS_COURSE = (
    *OF_A_CRISIS, *OF_OWN_HELP, *CAPTURES, kinds.E_ESCALATED, kinds.E_ATTACKER_WITHDREW, kinds.E_REFUSED_AGAIN, kinds.E_GAVE_UP,
    kinds.E_LEFT_FORCE, kinds.E_SEPARATE_PEACE,
    kinds.E_WAVE_ARRIVED, kinds.E_YIELDED,
)  # fmt: skip


class CrisisChronicler(Chronicler):
    """A chronicler that keeps only the lines about the crises on which some rulings were made."""

    def __init__(self, start: Start, seed: int, chosen: Sequence[Ruling], events: np.ndarray) -> None:
        """Find the crises of the `chosen` rulings, their scripted events and their forces among a run's `events`."""
        super().__init__(start.scenario, start.names, start.names.language, seed, start.space.world)
        records = [*records_of(chosen, events)]
        self.serials = {int(one.ruling.crisis) for one in chosen} - {0}
        self.headlines = {int(one.headline["serial"]) for one in records if one.headline is not None}
        self.sent = {int(force["subject"]) for one in records for force in one.forces}

    def lines(self, matters: Iterable[Matter]) -> Iterator[Line]:
        """Yield the lines of the matters that belong to the crises."""
        return super().lines(filter(self._belongs, matters))

    def _belongs(self, matter: Matter) -> bool:
        first = matter.rows[0]
        if first.kind in OF_A_FORCE:  # the line on why a contingent goes home says enough
            return int(first.subject) in self.sent and first.kind != kinds.E_BROUGHT_HOME
        is_course = matter.appeal is not None or first.kind in OF_ITS_COURSE
        return int(first.crisis) in self.serials if is_course else int(first.serial) in self.headlines


def summarise_crises(
    start: Start, seed: int, chosen: Sequence[Ruling], events: np.ndarray, rulings: Sequence[Ruling], with_votes: bool = True
) -> list[str]:
    """Return the story of the crises that the `chosen` rulings are about, in lines of at most `WIDTH` columns.

    Args:
        start: The start of the run.
        seed: Its seed, which decides invented names.
        chosen: Some of its rulings. Those on no crisis get only their roll call.
        events: All of its events.
        rulings: All of its rulings.
        with_votes: Whether to include the roll calls.
    """
    chronicler, names = CrisisChronicler(start, seed, chosen, events), start.names.with_renames(events)
    chronicle = [*chronicler.tell(events.view(np.recarray), rulings), *chronicler.rest()] if chronicler.serials else []
    parts = [((line.day, 0), _dated(line.day, line.text)) for line in chronicle]
    for one in deciding_votes(chosen, events) if with_votes else ():
        day = int(one.ruling.day)
        place = -1 if one.ruling.asked_on < day else 1  # before the troops of that day, but after the appeal
        parts.append(((day, place), _roll_call(one, names.on(day))))
    return [line for _, lines in sorted(parts, key=lambda part: part[0]) for line in lines]


def records_of(chosen: Sequence[Ruling], events: np.ndarray) -> Iterator[CrisisRecord]:
    """Yield the record of each crisis before each council that made some of the `chosen` rulings."""
    for crisis, council in dict.fromkeys((int(one.ruling.crisis), int(one.ruling.organisation)) for one in chosen):
        for opening in rows_of(events, kinds.E_CRISIS_OPENED, crisis):
            yield read_crisis(opening, council, events, chosen)


def deciding_votes(chosen: Sequence[Ruling], events: np.ndarray) -> list[Ruling]:
    """Return each council's deciding vote in each crisis, and every vote on other business.

    If the deciding motion was withdrawn, the first roll call in its crisis shows the positions.
    """
    shown: dict[tuple[int, int], Ruling] = {}
    for one in (*filter(None, (record.deciding_vote for record in records_of(chosen, events))), *chosen):
        if (one.votes["choice"] != kinds.NO_CHOICE).any():
            shown.setdefault((int(one.ruling.crisis or one.ruling.serial), int(one.ruling.organisation)), one)
    return [*shown.values()]


def _dated(day: int, text: str) -> list[str]:
    return textwrap.wrap(text, WIDTH, initial_indent=f"{date_text(day)}  ", subsequent_indent=INDENT)


def _roll_call(one: Ruling, names: Names) -> list[str]:
    """Return the verdict with its article, and each member's vote with its reason."""
    row, article = one.ruling, article_of(one, names)
    verdict = verdict_words(kinds.VERDICTS[int(row.verdict)], bool(row.claim)).partition(":")[0]
    heading = f"Vote on {describe_motion(row, names)}: {verdict}, {row.yes} to {row.no}"
    lines = _dated(int(row.day), f"{heading} [{article}]" if article else heading)
    votes = [(names.text("states", names.state(vote.state)), vote) for vote in reasons(one, names)]
    widest = max(len(name) for name, _ in votes)
    for name, vote in votes:
        lead = f"  {name:<{widest}}  {vote.choice:<7}  "
        lines += textwrap.wrap(sentence_case(vote.reason), WIDTH, initial_indent=lead, subsequent_indent=" " * len(lead))
        lines += [] if vote.reason else [lead.rstrip()]
    return lines
