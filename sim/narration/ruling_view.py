"""A council ruling prepared for display: the motion, the verdict, the article applied, and every vote with its reasons."""

import datetime
from typing import NamedTuple

from sim.narration.claims import case_name
from sim.narration.motions import describe_motion, holdout_of
from sim.narration.refusals import Ground, ground_of
from sim.narration.rulings import VoteReason, article_of, headline, reasons, verdict_words
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds
from sim.scenario.models.name_index import Names


class RulingView(NamedTuple):
    """A ruling prepared for display.

    `verdict` is one of `kinds.VERDICTS`, `refused` is the reason for inadmissibility or None, and `motion` describes the request.
    `claim` is the case (`attack` or `meddling`) if the vote was on what the crisis is; its `instrument` is then "none".
    """

    serial: int
    day: int
    asked_on: int
    organisation: str
    matter: str
    instrument: str
    sought: str
    target: str | None
    crisis: int
    event: str | None
    verdict: str
    refused: str | None
    article: str
    yes: int
    no: int
    abstain: int
    absent: int
    is_last: bool
    votes: tuple[VoteReason, ...]
    headline: str
    motion: str
    claim: str | None = None
    is_renewal: bool = False
    holdout: str | None = None
    """The member for whose vote the motion was reduced."""
    needs_yes: bool = False
    """Whether it adds obligations, so that an abstention counts against it."""

    @property
    def date(self) -> datetime.date:
        """The day of the ruling."""
        return datetime.date.fromordinal(self.day)

    @property
    def result(self) -> str:
        """The verdict in English words."""
        return verdict_words(self.verdict, self.claim is not None)

    @property
    def ground(self) -> Ground | None:
        """Why the motion failed, or None if it passed."""
        return ground_of(kinds.VERDICTS.index(self.verdict), self.no > 0, self.refused is not None)

    @property
    def passed(self) -> bool:
        """True for a motion that was adopted, in full or in limited format."""
        return self.verdict in ("adopted", "adopted_limited")


def decided(ruling: Ruling, names: Names) -> RulingView:
    """Convert a ruling from the ring buffer to a `RulingView`."""
    r = ruling.ruling
    names = names.on(r.day)
    article = article_of(ruling, names)
    return RulingView(
        int(r.serial),
        int(r.day),
        int(r.asked_on),
        names.organisations[int(r.organisation)],
        kinds.MATTERS[int(r.matter)],
        kinds.INSTRUMENTS[int(r.instrument)],
        kinds.INSTRUMENTS[int(r.sought)],
        names.states[int(r.target)] if r.target >= 0 else None,
        int(r.crisis),
        names.events[int(r.event)] if r.event >= 0 else None,
        kinds.VERDICTS[int(r.verdict)],
        kinds.REASONS[int(r.reason)] if r.reason > 0 else None,
        article,
        int(r.yes),
        int(r.no),
        int(r.abstain),
        int(r.absent),
        bool(r.last),
        tuple(reasons(ruling, names)),
        headline(ruling, names, article),
        describe_motion(r, names),
        case_name(r.claim),
        bool(r.business == deals.RENEWAL),
        holdout_of(r, names),
        bool(ruling.votes["is_obliged"].any()),
    )
