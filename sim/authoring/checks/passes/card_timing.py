"""Detect cards whose guard can hold only between two monthly deals."""

import re
from collections.abc import Iterator
from datetime import date

from sim.rules.vocab.cards import ASKED
from sim.scenario.lint.context import LintContext
from sim.scenario.models.card_logic.card_conditions import split_condition, without_brackets
from sim.scenario.models.cards import CardEntry, first_deal
from sim.scenario.models.schema import Scenario

Period = tuple[int, int]
"""A first and a last day, as ordinals."""
ALWAYS: Period = (1, date.max.toordinal())
OPEN = re.compile(r"crisis_open\(\s*([\w-]+)\s*\)")
SINCE = re.compile(r"days_since\(\s*([\w-]+)\s*\)\s*([<>]=?|==)\s*(\d{1,6})")
TODAY = re.compile(r"today\s*([<>]=?|==)\s*['\"]([\d-]{10})['\"]")


def cards_between_deals(view: LintContext) -> None:
    """Report dealt cards that wait for a dated crisis or another period which contains no dealing day."""
    scenario, last = view.scenario, view.scenario.span.last
    for name, card in scenario.cards.items():
        if card.when is None or card.is_by_itself or name.startswith(ASKED):
            continue
        periods = _find_periods(scenario, card.when)
        missed, is_dealt = [], False
        for key in scenario.bookmarks.keys() & {card.bookmark, *card.also} if periods != [ALWAYS] else ():
            start = scenario.bookmarks[key]
            own = max(start.day, card.since or start.day).toordinal(), min(last, card.until or last).toordinal()
            for period in _intersect(periods, [own]) if first_deal(card, start, last) else ():
                since, until = map(date.fromordinal, period)
                is_dealt |= first_deal(card.model_copy(update={"since": since, "until": until}), start, last) is not None
                missed.append((since, until))
        if missed and not is_dealt:
            since, until = min(missed)
            message = f"cards are dealt on the first of a month, and its condition holds only in between, from {since} to {until}"
            view.tell("card-never-dealt", ("cards", name), message, _suggest_trigger(scenario, card, since), at_key=True)


def _suggest_trigger(scenario: Scenario, card: CardEntry, day: date) -> str:
    """Return a remedy that works in every format. `when` would not, since older formats read it as the guard."""
    named = ((name, scenario.events[name].at) for name in re.findall(r"[\w-]+", card.guard) if name in scenario.events)
    trigger = next((f"after: {name}" for name, at in named if at and (day - at).days == 1), f"at: {day}")
    unused = " and ".join(f"`{key}`" for key in ("rate", "opens") if key in card.model_fields_set)
    return f"add `{trigger}`{f' in place of {unused}' if unused else ''}, so that it appears on {day}"


def _find_periods(scenario: Scenario, condition: str) -> list[Period]:
    """Return the periods outside which a condition is false at the start of a day, as far as dates decide that."""
    condition = without_brackets(condition.strip())
    if len(parts := split_condition(condition, "or")) > 1:
        return [period for part in parts for period in _find_periods(scenario, part)]
    if len(parts := split_condition(condition)) > 1:
        periods = [ALWAYS]
        for part in parts:
            periods = list(set(_intersect(periods, _find_periods(scenario, part))))
        return periods
    if today := TODAY.fullmatch(condition):
        try:
            return [_compare(today[1], date.fromisoformat(today[2]).toordinal())]
        except ValueError:  # the compiler reports it
            return [ALWAYS]
    call = OPEN.fullmatch(condition) or SINCE.fullmatch(condition)
    event = scenario.events.get(call[1]) if call else None
    if call is None or event is None or event.at is None:
        return [ALWAYS]
    day = event.at.toordinal()
    if call.re is SINCE:
        after = _intersect([(day + 1, ALWAYS[1])], [_compare(call[2], day + int(call[3]))])
        return [*after, (1, day)] if ">" in call[2] else [*after]  # before the event, the function gives a huge number
    crisis = event.crisis
    return [(day + 1, crisis.until.toordinal())] if crisis and crisis.until and not crisis.unless else [ALWAYS]


def _compare(operator: str, day: int) -> Period:
    first, last = ALWAYS
    return {"<": (first, day - 1), "<=": (first, day), "==": (day, day), ">=": (day, last), ">": (day + 1, last)}[operator]


def _intersect(some: list[Period], others: list[Period]) -> Iterator[Period]:
    overlaps = ((max(one[0], other[0]), min(one[1], other[1])) for one in some for other in others)
    return (period for period in overlaps if period[0] <= period[1])
