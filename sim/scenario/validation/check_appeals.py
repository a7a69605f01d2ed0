"""Check a calendar whose acts have appeals: its crises, their dates and law, the objectors and the brigade."""

from datetime import date, timedelta

from sim.rules.vocab import kinds, law
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.calendars import AppealEntry, CalendarEntry
from sim.scenario.models.charters import Charter, versions_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import bodies, unconditional
from sim.scenario.models.effects.organisations import Amend, ProposeAmendment
from sim.scenario.models.effects.seats import Invite, Join, Lapse, Leave, Observer, Partner, Sign
from sim.scenario.models.rungs import shorten
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import MEMBERS, ValidationContext

SETTLING_DAYS = 3
"""Days after an appeal's truce in which its theatre closes and the next visit is prepared."""
MOVES = (Sign, Join, Invite, Leave, Lapse, Observer, Partner)
"""The effects that can begin or end a membership."""


def check_appeals(review: ValidationContext, calendar: CalendarEntry, crisis_day: date) -> None:
    """Check everything that only a calendar of appeals has, and that it has nothing of a calendar of summits."""
    check_brigade(review, calendar)
    check_unused_keys(review, calendar)
    earliest = calendar.opens
    for number, (act, appeal) in enumerate(zip(calendar.acts, calendar.appeals, strict=True)):
        path = ("calendar", "acts", number)
        day = check_appeal(review, calendar, appeal, (*path, "appeal"))
        if day is None:
            return
        steps: list[tuple[KeyPath, str, date, int]] = [(("appeal", "event"), "appeal", day, appeal.days + SETTLING_DAYS)]
        steps += [(("visits", index), "visit", visit, 1) for index, visit in enumerate(act.visits)]
        for key, what, day, length in steps:
            latest = crisis_day - timedelta(days=length)
            if not earliest <= day <= latest:
                message = f"the {what} on {day} comes too {'early' if day < earliest else 'late'}"
                hint = f"write a day from {earliest} to {latest}, so that each step is over before the next"
                review.error("calendar", (*path, *key), message, hint)
                return
            earliest = day + timedelta(days=length)


def check_appeal(review: ValidationContext, calendar: CalendarEntry, appeal: AppealEntry, path: KeyPath) -> date | None:
    """Check that an appeal names a dated crisis of an ally, which does not object to itself. Return its day if it does."""
    event, focus = review.scenario.events.get(appeal.event), review.scenario.organisations.get(review.scenario.focus)
    if event is None or focus is None:
        return None
    allies = [state for state in focus.members if state != calendar.state]
    if event.at is None or event.crisis is None or event.crisis.target not in allies:
        seated = ", ".join(state for state in allies if focus.members[state].status in MEMBERS) or "another member"
        hint = f"give it `at` and a `crisis` whose `target` is an ally, such as {seated}"
        review.error("calendar", (*path, "event"), f"{appeal.event} is not a dated crisis of an ally", hint)
        return None
    if event.crisis.target in appeal.objectors:
        message = f"{event.crisis.target} would object to its own appeal"
        review.error("calendar", (*path, "objectors", event.crisis.target), message, "name another member")
    unit = review.scenario.units.get(calendar.brigade.unit) if calendar.brigade else None
    # A campaign's reforms decide what is lawful, and `check_brigade` reports a unit of another force.
    if calendar.crisis is not None and (unit is None or unit.force == calendar.crisis.measure):
        check_force_is_lawful(review, shorten(calendar.crisis.measure), event.crisis, event.at, (*path, "event"))
    return event.at


def check_force_is_lawful(review: ValidationContext, force: str, crisis: CrisisEffect, day: date, path: KeyPath) -> None:
    """Report an appeal for a force that neither a ruling nor an amendment written in the scenario could make lawful in time."""
    scenario, focus = review.scenario, review.scenario.organisations[review.scenario.focus]
    effects = [effect for event in scenario.events.values() if (event.at or day) <= day for effect in event.do]
    answers = (answer for card in scenario.cards.values() for answer in card.answers.values())
    effects += [effect for answer in answers for outcome in (answer.works, answer.fails) if outcome for effect in outcome.do]
    changes = [
        one.set for one in bodies(effects) if isinstance(one, Amend | ProposeAmendment) and one.organisation == scenario.focus
    ]
    attacker = attacker_of(scenario, crisis)
    standings = [False] if attacker in (None, crisis.target) else memberships_of(review, str(attacker), day)
    for charter in versions_of(focus.charter, changes):
        cases = [case for is_member in standings for case in cases_of(crisis, charter, is_member)]
        if force in charter.ladder and any(force in charter.measures_in(case) for case in cases):
            return
    case = cases_of(crisis, focus.charter, standings[0])[0]
    message = f"{scenario.focus} cannot grant `{force}` in this crisis, which its charter treats as `{case}`"
    hint = f"allow `{force}` under the charter's `in_case_of.{case}`, there or by an `amend` before {day}, or name another crisis"
    review.error("calendar", path, message, hint)


def memberships_of(review: ValidationContext, state: str, day: date) -> list[bool]:
    """Return whether a state is in the organisation in focus on a day, or both answers if the file leaves that open."""
    scenario = review.scenario
    is_member = state in review.members(scenario.organisations[scenario.focus])
    for event in (one for one in scenario.events.values() if (one.at or day) <= day):
        for body in bodies(event.do):
            is_named = state in getattr(body, "states", ()) or state == getattr(body, "state", None)
            if isinstance(body, MOVES) and body.organisation == scenario.focus and is_named:
                is_certain = event.at and not event.requires and body in [one.body() for one in unconditional(event.do)]
                if not is_certain or not isinstance(body, Sign | Join):
                    return [False, True]
                is_member = True
    return [is_member]


def cases_of(crisis: CrisisEffect, charter: Charter, is_by_member: bool) -> list[str]:
    """Return a crisis's legal case, as `sim.rules.world.crises.cases` finds it, and the graver one that a ruling could make."""
    from sim.rules.world.crises.cases import OF_KIND  # deferred: it imports NumPy, which most checks do without

    if is_by_member or not crisis.treaty_territory:
        return ["quarrel" if crisis.treaty_territory else "abroad"]
    case = law.CASES[OF_KIND[kinds.CRISIS_KINDS.index(crisis.kind)] - 1]
    if case == "attack" and not crisis.delimited:
        case = "border"
    elif case in ("revolt", "terror") and crisis.external >= charter.evidence:
        case = "meddling"
    return [case, law.GRAVER[case]] if case in charter.contestable else [case]


def check_brigade(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Check that the brigade is a unit which the state has assigned to the force that it will ask for."""
    scenario, path = review.scenario, ("calendar", "brigade", "unit")
    own = [name for name, unit in scenario.units.items() if (unit.owner, unit.organisation) == (calendar.state, scenario.focus)]
    hint = f"name one of {', '.join(own)}" if own else f"add one to `units`, with `owner: {calendar.state}`"
    if calendar.brigade is None:
        review.error("calendar", ("calendar", "acts"), "an appeal needs a brigade", f"write `brigade: {{unit: …}}`, and {hint}")
        return
    assert calendar.crisis is not None
    name = calendar.brigade.unit
    if name not in own:
        review.error("calendar", path, f"{calendar.state} has no unit {name} in {scenario.focus}", hint)
        return
    unit, last = scenario.units[name], calendar.crisis.until
    if not unit.formed or (unit.since or calendar.opens) > calendar.opens or (unit.until or last) < last:
        hint = f"let it exist from {calendar.opens} to {last}, or name another unit"
        review.error("calendar", path, f"{calendar.state} does not have {name} throughout the calendar", hint)
    elif unit.force != calendar.crisis.measure:
        message = f"{name} serves in `{shorten(unit.force)}`, but the state asks for `{shorten(calendar.crisis.measure)}`"
        review.error("calendar", path, message, f"write `measure: {shorten(unit.force)}` under `calendar.crisis`")


def check_unused_keys(review: ValidationContext, calendar: CalendarEntry) -> None:
    """Report the keys that only a calendar of summits reads."""
    given: dict[KeyPath, object] = {(key,): getattr(calendar, key) for key in ("abroad", "last_night", "motions")}
    for name, ask in calendar.asks.items():
        given |= {("asks", name, "occasions"): ask.calls, ("asks", name, "broken"): ask.broken}
        given |= {("asks", name, "taken"): ask.taken, ("asks", name, "bill", "troops"): ask.bill.troops}
    for path in filter(given.get, given):
        review.error("calendar", ("calendar", *path), "only a calendar of summits uses this", "remove the key")
