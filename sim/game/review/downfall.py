"""Explain a government's fall: its cause, and the decisions that contributed most."""

import math
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.game.cards.ledger import Fall
from sim.game.cards.meter_causes import at_start_of, of_level
from sim.game.core.meters import Cause, causes_of
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.cards import HOME, LEFT
from sim.rules.vocab.theatre import TERRITORY_LOST

if TYPE_CHECKING:
    from sim.game.cards.cabinet import Cabinet
    from sim.game.cards.ledger import CardResult

STEPS = 3
HARMFUL = 0.5
"""The points of Home that an answer must have cost to count."""


class Misstep(NamedTuple):
    """An answer, or a card left to ministers (empty `answer`), with its effect on Home.

    `day` is the day on which the card was in hand.
    """

    day: int
    card: str
    answer: str
    by: float
    whom: str
    title: Mapping[Any, str]
    """The card's title by language."""


def missteps(cabinet: "Cabinet", fall: Fall) -> list[Misstep]:
    """Return the fallen government's most damaging decisions in date order. Older ones weigh less, as legitimacy recovers."""
    recovery, found = float(cabinet.game.setting.parameters["legitimacy_pull"][0]), []
    for told in cabinet.ledger.told:
        step = misstep(cabinet, told)
        if step is not None and cabinet.ledger.followed_on <= told.day <= fall.day and step.by <= -HARMFUL:
            found.append((-step.by * math.exp(-recovery * (fall.day - told.day) / DAYS_IN_YEAR), step))
    chosen: list[Misstep] = []
    for _, one in sorted(found, key=lambda weighed: -weighed[0]):
        if len(chosen) < STEPS and all(one.day != other.day for other in chosen):
            chosen.append(one)
    return sorted(chosen, key=lambda one: one.day)


def misstep(cabinet: "Cabinet", told: "CardResult") -> Misstep | None:
    """Convert a result to a misstep dated to when its card was in hand, or None if it came from no card."""
    if told.part == LEFT:
        return Misstep(told.day, told.card, "", told.moves[HOME], told.whom, told.title)
    turns = [turn for turn in cabinet.ledger.turns if turn.card == told.card and turn.day <= told.day]
    if not turns:
        return None
    return Misstep(turns[-1].day, told.card, turns[-1].answer, told.moves[HOME], told.whom, told.title)


def outbreak_of(cabinet: "Cabinet") -> int:
    """Return the first day in the game of the last war in which a state has ceded land."""
    game = cabinet.game
    events = [row for row in game.branch.events[: game.seen_events] if row["who"] == cabinet.state_index]
    lost = [row["subject"] for row in events if row["kind"] == kinds.E_OUTCOME and row["detail"] == TERRITORY_LOST]
    days = [int(row["day"]) for row in events if row["kind"] == kinds.E_CRISIS_OPENED and row["subject"] in lost[-1:]]
    return max([game.first_day, *days])


def last_hold(cabinet: "Cabinet", fall: Fall) -> tuple[float, list[Cause]]:
    """Return Home at the last start of a month before a fall, and the causes that lowered it, largest first."""
    past = cabinet.ledger.past
    month = max((month for month, (day, _) in enumerate(past) if day <= fall.day), default=0)
    found = [] if cabinet.ledger.is_recorded else of_level(causes_of(at_start_of(cabinet, month)), "home")
    return past[month][1].home, [cause for cause in found if cause.by <= -HARMFUL]
