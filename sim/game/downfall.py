"""How a government has lost office: what brought it down, and the mornings on which that could have gone another way."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.game.brink import FIGHT, LAST, Fall
from sim.game.levels import PULL
from sim.words.calendar import DAYS_IN_MONTH
from sim.words.cards import HOME, LEFT, LEVELS, THREAT

if TYPE_CHECKING:
    from sim.game.cabinet import Cabinet
    from sim.game.ledger import Told

STEPS = 3


class Misstep(NamedTuple):
    """An answer, or a card that was left to ministers (no answer), and what that has cost of what brought the government down.

    On the morning of `day` the card was on the table.
    """

    day: int
    card: str
    answer: str
    by: float
    whom: str
    title: Mapping[Any, str]
    """What the card was called."""


def brought_down(fall: Fall) -> int:
    """The level that a fall is about; that of home for a fight at home that was lost."""
    return HOME if fall.cause == FIGHT else LEVELS.index(fall.cause)


def missteps(cabinet: "Cabinet", fall: Fall) -> list[Misstep]:
    """What cost most of what was lacking in the end, by day. What lies long back has worn away, and weighs less."""
    level, found = brought_down(fall), []
    for told in cabinet.ledger.told:
        harm = told.moves[level] if level == THREAT else -told.moves[level]
        step = misstep(cabinet, told, level)
        if step is not None and told.day <= fall.day and harm > 0.0:
            months = (fall.day - told.day) / DAYS_IN_MONTH
            found.append((harm * (1.0 - PULL) ** months, step))
    chosen: list[Misstep] = []
    for _, one in sorted(found, key=lambda weighed: -weighed[0]):
        if len(chosen) < STEPS and all(one.day != other.day for other in chosen):
            chosen.append(one)
    return sorted(chosen, key=lambda one: one.day)


def misstep(cabinet: "Cabinet", told: "Told", level: int) -> Misstep | None:
    """What has come of a card, with the morning on which it was on the table; None for what was on none."""
    if told.part == LEFT:
        return Misstep(told.day, told.card, "", told.moves[level], told.whom, told.title)
    turns = [turn for turn in cabinet.ledger.turns if turn.card == told.card and turn.day <= told.day]
    if not turns:
        return None
    return Misstep(turns[-1].day, told.card, turns[-1].answer, told.moves[level], told.whom, told.title)


def last_months(cabinet: "Cabinet", fall: Fall) -> list[float]:
    """How things stood on the last first mornings of months: those that were too many."""
    return [levels[brought_down(fall)] for day, levels in cabinet.ledger.past if day <= fall.day][-LAST:]
