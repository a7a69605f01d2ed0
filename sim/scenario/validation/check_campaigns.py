"""Check a calendar with plates: its keys, the order of its days, its crises and its charter."""

from datetime import date, timedelta

from sim.scenario.models.calendars import CalendarEntry
from sim.scenario.models.campaigns import PoolCrisis
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.check_appeals import check_appeal
from sim.scenario.validation.context import ValidationContext

PAUSE = timedelta(days=7)
"""The least time between the end of one step and the next, in which a vote is counted or a fight wound up."""
OF_OTHER_CALENDARS = ("rival", "crisis", "office", "independence", "brigade", "abroad", "last_night", "allies", "motions", "asks")


def check_keys_without_plates(review: ValidationContext, calendar: CalendarEntry) -> bool:
    """Check that a calendar without plates has a rival, one crisis, and nothing of a campaign. Return whether that is so."""
    given: list[KeyPath] = [("tokens",)] if calendar.tokens else []
    given += [
        ("acts", number, key) for number, act in enumerate(calendar.acts) for key in ("steps", "crises") if getattr(act, key)
    ]
    for path in given[:1]:
        review.error(
            "calendar", ("calendar", *path), "only a campaign uses this", "give the calendar `plates`, or remove the key"
        )
    missing = [] if given else [key for key in ("rival", "crisis") if getattr(calendar, key) is None]
    for key in missing:
        review.error("calendar", ("calendar",), f"`{key}` is missing", "a calendar without `plates` needs it")
    return not given and not missing


def check_campaign(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check everything that only a campaign has, and that it has nothing of the other calendars."""
    scenario = review.scenario
    _check_unused_keys(review, calendar)
    if calendar.tokens is None:
        review.error("calendar", ("calendar", "plates"), "a campaign needs `tokens`", "write `tokens: {title: …, one: …}`")
    focus = scenario.organisations.get(scenario.focus)
    if focus is not None and {"peacekeepers", "force", "defence"}.isdisjoint(focus.charter.ladder):
        review.error("calendar", ("calendar", "plates"), f"{scenario.focus} can send no troops", "add `force` to its `ladder`")
    if not scenario.span.first <= calendar.opens:
        hint = f"write a day from {scenario.span.first}"
        review.error("calendar", ("calendar", "opens"), f"{calendar.opens} is before the scenario begins", hint)
    events = [one.event for one in (*calendar.appeals, *calendar.pool)]
    for event in sorted({event for event in events if events.count(event) > 1}):
        review.error("calendar", ("calendar", "acts"), f"the event {event} is used twice", "write one event for each crisis")
    _check_days(review, calendar)


def _check_unused_keys(review: ValidationContext, calendar: CalendarEntry) -> None:
    given: list[KeyPath] = [(key,) for key in OF_OTHER_CALENDARS if key in calendar.model_fields_set]
    for number, act in enumerate(calendar.acts):
        given += [("acts", number, key) for key in ("appeal", "visits", "summit") if key in act.model_fields_set]
        for index, step in enumerate(act.steps):
            keys = step.appeal.model_fields_set if step.appeal else ()
            given += [("acts", number, "steps", index, "appeal", key) for key in ("bills", "tours", "preview") if key in keys]
    for path in given:
        review.error("calendar", ("calendar", *path), "a calendar with `plates` does not use this", "remove the key")


def _check_days(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check that each act has a summit and a pool, and that every step begins after the one before it has ended."""
    earliest = calendar.opens
    for number, act in enumerate(calendar.acts):
        path = ("calendar", "acts", number)
        if not act.crises or not any(step.summit for step in act.steps):
            message = f"this act has no {'summit' if act.crises else 'crisis'}"
            review.error("calendar", path, message, "give it a `summit` among its `steps`, and at least one of `crises`")
            return
        for index, step in enumerate(act.steps):
            place = (*path, "steps", index, "summit" if step.summit else "appeal")
            day = step.summit.day if step.summit is not None else None
            day = check_appeal(review, calendar, step.appeal, place) if step.appeal else day
            if day is None or not _is_in_order(review, place, day, earliest):
                return
            earliest = day + timedelta(step.appeal.days if step.appeal else 0) + PAUSE
        ends = [_check_crisis(review, calendar, one, (*path, "crises", index), earliest) for index, one in enumerate(act.crises)]
        earliest = max(filter(None, ends), default=earliest)


def _check_crisis(
    review: ValidationContext, calendar: CalendarEntry, crisis: PoolCrisis, path: KeyPath, earliest: date
) -> date | None:
    """Check a crisis of a pool. Return the first day that is free after it, or None if it is invalid."""
    event, last = review.scenario.events.get(crisis.event), review.scenario.span.last
    if event is None:
        return None
    if event.at is None or event.crisis is None or event.crisis.target != calendar.state or event.requires:
        hint = f"give it `at` and a `crisis` with `target: {calendar.state}`, and no `if`"
        review.error("calendar", (*path, "event"), f"{crisis.event} is not a certain, dated crisis of {calendar.state}", hint)
        return None
    free = event.at + timedelta(crisis.days) + PAUSE
    if free > last:
        review.error("calendar", path, f"this crisis may outlast the scenario, which ends on {last}", f"let `span` end on {free}")
    return free if _is_in_order(review, path, event.at, earliest) else None


def _is_in_order(review: ValidationContext, path: KeyPath, day: date, earliest: date) -> bool:
    if day < earliest:
        review.error("calendar", path, f"on {day} the step before this one may not be over", f"date it {earliest} or later")
    return day >= earliest
