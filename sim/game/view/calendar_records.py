"""The records in which a seat reads its calendar (`sim.game.view.calendar`)."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Literal, NamedTuple

from sim.game.core.story_readings import Indicator
from sim.rules.orders.order import Order
from sim.scenario.models.calendars import AskEntry, BillEntry


class Outcomes(NamedTuple):
    """The three things that a calendar scores, each from 0 to 100."""

    security: float
    office: float
    independence: float

    @property
    def score(self) -> float:
        """Their mean."""
        return sum(self) / len(self)


class Odds(NamedTuple):
    """A member's chances of a yes and of a no. The rest is abstention."""

    yes: float
    no: float


class Outlook(NamedTuple):
    """What the council would do if the crisis came today: the chances of the ruling and of troops, and each ally's odds."""

    ruling: float
    troops: float
    odds: Mapping[str, Odds]


class AskView(NamedTuple):
    """An ask that has been shown.

    Attributes:
        status: One of `calendars.ASK_STATUSES`.
        occasions: The days on which it can still be called.
        conflicts: The other members to which the same thing is owed.
        bill: What keeping it costs, which is more than its entry says if the rival was outbid for it.
        has_outbid: Whether it was pledged to a member that the rival was courting.
        changes: What keeping it today would do to the scenario's indicators, while it is offered or owed.
    """

    id: str
    entry: AskEntry
    status: str
    since: date
    occasions: tuple[date, ...]
    conflicts: tuple[str, ...]
    bill: BillEntry
    has_outbid: bool = False
    changes: tuple[Indicator, ...] = ()


def offence_against(asks: Sequence[AskView], state: str) -> AskView | None:
    """Return the kept ask that has crossed a member's red line since a pledge to it was last made or kept, or None."""
    amends = [ask.since for ask in asks if ask.entry.holder == state and ask.status in ("owed", "kept")]
    offences = (ask for ask in asks if ask.entry.offends == state and ask.status == "kept")
    return next((ask for ask in offences if all(day < ask.since for day in amends)), None)


class Ally(NamedTuple):
    """What a member remembers, and what it would say on the telephone.

    Attributes:
        relation: One of `calendars.RELATIONS`.
        sways: The ally that listens to it, or "" if none does or that ally is away from the council.
        is_courted: Whether the rival goes to it after today's visit or telephone call.
        price: What it charges for a telephone call unless it is a friend; None if it cannot be telephoned.
    """

    relation: str
    sways: str
    is_courted: bool
    price: BillEntry | None


class Step(NamedTuple):
    """A visit, a summit, a telephone call or the crisis, on the timeline."""

    day: date
    kind: str
    title: str
    is_past: bool


class Chapter(NamedTuple):
    """An ally's appeal, a visit, a summit, the seat's own crisis or an act's result, on the course of a calendar."""

    label: str
    kind: Literal["appeal", "visit", "summit", "crisis", "result"]
    day: date


class Answer(NamedTuple):
    """An answer to today's decision.

    Attributes:
        id: Its move id, such as `visit:pledge:RUS`, `call:keep`, `summit:table:observers` or `phone:dial:RUS`.
        subject: The id of the ask or motion that it is about, or "".
        after: The outlook if it is made and, at a summit, passes. It includes the move that the rival has shown.
        outcomes: The outcomes then. A pledge's bill is not in them until it is kept.
        passes: The chance that a summit's motion is adopted; otherwise 1.
        votes: Each ally's odds on a summit's motion.
    """

    id: str
    order: Order
    subject: str
    after: Outlook
    outcomes: Outcomes
    passes: float
    votes: Mapping[str, Odds]


class Consequence(NamedTuple):
    """Something that followed an answer.

    Attributes:
        kind: The name of its event, such as `ask taken`.
        state: The member or outside power concerned, or "".
        subject: The id of its ask or motion, a member's vote as one of `kinds.CHOICES`, or "".
    """

    kind: str
    state: str
    subject: str
