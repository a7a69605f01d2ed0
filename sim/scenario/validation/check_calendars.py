"""Check a calendar's dates, crisis and parties. Unknown ids are reported when it is compiled."""

from datetime import date

from sim.scenario.models.calendars import CalendarEntry
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.check_appeals import check_appeals
from sim.scenario.validation.check_campaigns import check_campaign, check_keys_without_plates
from sim.scenario.validation.context import ValidationContext


def check_calendar(review: ValidationContext) -> None:
    """Check the scenario's calendar, if it has one."""
    calendar = review.scenario.calendar
    if calendar is None:
        return
    check_parties(review, calendar)
    if calendar.plates:
        check_campaign(review, calendar)
        return
    if not check_keys_without_plates(review, calendar):
        return
    check_night(review, calendar)
    check_motions(review, calendar)
    crisis_day = check_crisis(review, calendar)
    if not check_kinds_of_act(review, calendar) or crisis_day is None:
        return
    if calendar.appeals:
        check_appeals(review, calendar, crisis_day)
    elif check_keys_of_summits(review, calendar) and check_acts(review, calendar, crisis_day):
        check_calls(review, calendar, crisis_day)


def check_kinds_of_act(review: ValidationContext, calendar: CalendarEntry) -> bool:
    """Check that every act has an appeal, or every act a summit. Return whether that is so."""
    for number, act in enumerate(calendar.acts):
        path = ("calendar", "acts", number)
        if (act.appeal is None) == (act.summit is None):
            message = f"this act has {'neither an appeal nor' if act.appeal is None else 'both an appeal and'} a summit"
            review.error("calendar", path, message, "give it one of `appeal` and `summit`")
            return False
        if (act.appeal is None) != (calendar.acts[0].appeal is None):
            hint = f"give it {'a `summit`' if act.summit is None else 'an `appeal`'}, like the first act"
            review.error("calendar", path, "a calendar cannot have both appeals and summits", hint)
            return False
    return True


def check_keys_of_summits(review: ValidationContext, calendar: CalendarEntry) -> bool:
    """Check that a calendar of summits has the keys which one of appeals can do without. Return whether it has."""
    missing: list[tuple[KeyPath, str]] = [] if calendar.asks else [((), "asks")]
    missing += [(("acts", number), "visits") for number, act in enumerate(calendar.acts) if not act.visits]
    for name, ask in calendar.asks.items():
        given = {"occasions": ask.calls, "broken": ask.broken, "taken": ask.taken}
        missing += [(("asks", name), key) for key, value in given.items() if not value]
    for path, key in missing:
        review.error("calendar", ("calendar", *path), f"`{key}` is missing or empty", "a calendar of summits needs it")
    if calendar.brigade is not None:
        review.error("calendar", ("calendar", "brigade"), "no ally appeals for it", "give the acts appeals, or remove the key")
    return not missing


def check_parties(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check that the state is not its own rival or ally, and that those who ask have a seat in the council."""
    focus = review.scenario.organisations.get(review.scenario.focus)
    others: list[tuple[KeyPath, str | None]] = [(("rival", "state"), calendar.rival.state)] if calendar.rival else []
    others += [(("abroad", "to"), calendar.abroad.to)] if calendar.abroad else []
    members: list[tuple[KeyPath, str | None]] = [(("allies", ally), ally) for ally in calendar.allies]
    for state, ally in calendar.allies.items():
        members.append((("allies", state, "sways"), ally.sways))
        if ally.sways == state:
            hint = "name another member, or remove the key"
            review.error("calendar", ("calendar", "allies", state, "sways"), f"{state} cannot sway itself", hint)
    for name, ask in calendar.asks.items():
        members += [(("asks", name, "holder"), ask.holder), (("asks", name, "offends"), ask.offends)]
        if ask.offends == ask.holder:
            message = f"{ask.holder} would be offended by what it asked for"
            review.error("calendar", ("calendar", "asks", name, "offends"), message, "name another member, or remove the key")
    for number, act in enumerate(calendar.acts):
        objectors = act.appeal.objectors if act.appeal else ()
        members += [(("acts", number, "appeal", "objectors", state), state) for state in objectors]
        for index, step in enumerate(act.steps):
            objectors = step.appeal.objectors if step.appeal else ()
            members += [(("acts", number, "steps", index, "appeal", "objectors", state), state) for state in objectors]
    for name, motion in calendar.motions.items():
        members += [(("motions", name, "interests", state), state) for state in motion.interests]
        targets = enumerate(motion.plot.targets if motion.plot else ())
        members += [(("motions", name, "plot", "targets", index), state) for index, state in targets]
    for path, state in (*others, *members):
        if state == calendar.state:
            review.error("calendar", ("calendar", *path), f"{state} is the calendar's own state", "name another state")
    for path, state in ((("state",), calendar.state), *members):
        if focus is not None and state in review.scenario.states and state not in focus.members:
            hint = f"name one of {', '.join(focus.members)}"
            review.error("calendar", ("calendar", *path), f"{state} has no seat in {review.scenario.focus}", hint)
    host = calendar.abroad.to if calendar.abroad else None
    if focus is not None and host != calendar.state and host in review.members(focus):
        message = f"{host} has a seat in {review.scenario.focus}"
        review.error("calendar", ("calendar", "abroad", "to"), message, "name a state outside the alliance")


def check_night(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check that a last night and the allies' telephones come together."""
    phones = [state for state, ally in calendar.allies.items() if ally.phone is not None]
    if calendar.last_night is not None and not phones:
        hint = "give at least one of `allies` a `phone`, or remove the key"
        review.error("calendar", ("calendar", "last_night"), "nobody can be telephoned in the last night", hint)
    if calendar.last_night is None and phones:
        message, hint = (
            "there is no night in which to telephone",
            "write the scene `last_night`, or remove every `phone`",
        )
        review.error("calendar", ("calendar", "allies", phones[0], "phone"), message, hint)


def check_motions(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check that the acts and the night to which motions refer exist."""
    for name, motion in calendar.motions.items():
        if motion.acts and max(motion.acts) > len(calendar.acts):
            hint = f"write numbers from 1 to {len(calendar.acts)}"
            review.error("calendar", ("calendar", "motions", name, "acts"), f"there is no act {max(motion.acts)}", hint)
        if motion.strengthens_phone and not any(ally.phone for ally in calendar.allies.values()) and not calendar.last_night:
            message, hint = "nobody is ever telephoned", "write `last_night` and give an ally a `phone`, or remove the key"
            review.error("calendar", ("calendar", "motions", name, "strengthens_phone"), message, hint)


def check_crisis(review: ValidationContext, calendar: CalendarEntry) -> date | None:
    """Check the announced crisis, and return its day if it is valid."""
    assert calendar.crisis is not None
    event, span = review.scenario.events.get(calendar.crisis.event), review.scenario.span
    if event is None:
        return None
    if event.at is None or event.crisis is None or event.crisis.target != calendar.state:
        message = f"{calendar.crisis.event} is not a dated crisis of {calendar.state}"
        hint = f"give it `at` and a `crisis` with `target: {calendar.state}`"
        review.error("calendar", ("calendar", "crisis", "event"), message, hint)
        return None
    if not event.at < calendar.crisis.until <= span.last:
        hint = f"write a day after {event.at}, up to {span.last}"
        review.error("calendar", ("calendar", "crisis", "until"), "the calendar must close after its crisis begins", hint)
    if not span.first <= calendar.opens < event.at:
        hint = f"write a day from {span.first}, before {event.at}"
        review.error("calendar", ("calendar", "opens"), f"{calendar.opens} is outside the time before the crisis", hint)
        return None
    return event.at


def check_acts(review: ValidationContext, calendar: CalendarEntry, crisis_day: date) -> bool:
    """Check that visits and summits follow each other between the first day and the crisis. Return whether they do."""
    previous: date | None = None
    for number, (act, summit) in enumerate(zip(calendar.acts, calendar.summits, strict=True)):
        days: list[tuple[KeyPath, str, date]] = [(("visits", index), "visit", day) for index, day in enumerate(act.visits)]
        for key, what, day in (*days, (("summit", "day"), "summit", summit.day)):
            path = ("calendar", "acts", number, *key)
            if not calendar.opens <= day < crisis_day:
                hint = f"write a day from {calendar.opens}, before the crisis on {crisis_day}"
                review.error("calendar", path, f"the {what} on {day} is outside the calendar", hint)
                return False
            if previous is not None and day <= previous:
                review.error("calendar", path, f"the {what} on {day} is out of order", f"write a day after {previous}")
                return False
            previous = day
    return True


def check_calls(review: ValidationContext, calendar: CalendarEntry, crisis_day: date) -> None:
    """Check that every occasion lies where a pledge could be owed."""
    first_visit, last_visit = calendar.acts[0].visits[0], calendar.acts[0].visits[-1]
    for name, ask in calendar.asks.items():
        misplaced = [index for index, call in enumerate(ask.calls) if not first_visit < call.day < crisis_day]
        for index in misplaced:
            message = f"this occasion cannot arise: no pledge is owed on {ask.calls[index].day}"
            hint = f"write a day after the first visit on {first_visit}, before the crisis on {crisis_day}"
            review.error("calendar", ("calendar", "asks", name, "occasions", index, "day"), message, hint)
        if not misplaced and all(call.day <= last_visit for call in ask.calls):
            message = "this ask is never shown, because no occasion follows the visits of the first act"
            review.error("calendar", ("calendar", "asks", name, "occasions"), message, f"add one after {last_visit}")
