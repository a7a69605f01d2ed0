"""Check that the memberships which dated events assume exist by their date."""

from collections.abc import Iterator
from datetime import date
from typing import Any, NamedTuple

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import MEMBERS

GIVES = {"join": "member", "sign": "member", "observer": "observer", "partner": "partner"}
"""The status that each effect grants. A signatory counts as a member, since it becomes one by ratifying."""
ENDS = ("leave", "lapse")
NEEDS = {"sign_force": "state", "exercise": "host", "propose_amendment": "by", "poll": "state"}
"""Effects that require a membership, with the key that names the state."""


class MembershipStep(NamedTuple):
    """One membership-related effect of an event."""

    day: date
    path: KeyPath
    key: str
    body: dict[str, Any]


def seats_by_date(view: LintContext) -> None:
    """Report dated events that end or require a membership that does not exist by then.

    Governments also join and leave by their own decision, so this is reported only for organisations closed to accession, and
    only for a state that has no membership from the start or from an earlier event.
    """
    seats = {
        (name, state): seat.status
        for name, organisation in view.scenario.organisations.items()
        for state, seat in organisation.members.items()
    }
    undated = {seat for step in _steps(view, dated=False) for seat in _given(step)}
    for step in sorted(_steps(view, dated=True), key=lambda step: step.day):
        _judge(view, step, seats, undated)
        for seat in _given(step):
            seats[seat] = GIVES[step.key]
        if step.key in ENDS:
            seats.pop((str(step.body.get("organisation")), str(step.body.get("state"))), None)


def neutral_states_asked(view: LintContext) -> None:
    """Report neutral states that are asked to sign or apply, which they never do."""
    for path, mapping in view.of_events:
        if path[-1] not in ("found", "invite"):
            continue
        states = mapping.get("signatories") if path[-1] == "found" else [mapping.get("state")]
        for index, name in enumerate(states if isinstance(states, list) else ()):
            state = view.scenario.states.get(str(name))
            if state is not None and state.neutral and not view.may_change("neutral", name):
                where = (*path, "signatories", index) if path[-1] == "found" else (*path, "state")
                view.tell("neutral-member", where, f"{name} is neutral by law, so it never agrees", confidence=CERTAIN)


def _judge(view: LintContext, step: MembershipStep, seats: dict[tuple[str, str], str], undated: set[tuple[str, str]]) -> None:
    """Check one effect against the memberships on its date."""
    organisation = str(step.body.get("organisation"))
    if _is_open(view, organisation):
        return
    if step.key in ENDS:
        seat = (organisation, str(step.body.get("state")))
        if seat not in seats and seat not in undated:
            message = f"by {step.day} nothing has given {seat[1]} any status in {organisation}"
            view.tell("no-seat-to-leave", (*step.path, "state"), message)
    elif step.key in NEEDS and step.key != "poll":
        key = NEEDS[step.key]
        seat = (organisation, str(step.body.get(key)))
        if seats.get(seat) not in MEMBERS and seat not in undated:
            message = f"by {step.day} nothing has made {seat[1]} a member of {organisation}"
            view.tell("never-a-member", (*step.path, key), message)


def _is_open(view: LintContext, organisation: str) -> bool:
    """Return whether states may join an organisation on their own initiative."""
    entry = view.scenario.organisations.get(organisation)
    return entry is not None and entry.charter.open_to not in ("nobody", [])


def _steps(view: LintContext, *, dated: bool) -> Iterator[MembershipStep]:
    """Yield the membership-related effects of the dated events, or else of the undated ones and those with an `if`."""
    for name, event in view.scenario.events.items():
        effects = view.written.value(("events", name, "do"))
        for index, effect in enumerate(effects if isinstance(effects, list) else ()):
            is_wanted = isinstance(effect, dict) and (event.at is not None and "if" not in effect) == dated
            for key, body in effect.items() if is_wanted else ():
                if isinstance(body, dict) and (key in GIVES or key in ENDS or key in NEEDS):
                    yield MembershipStep(event.at or date.max, ("events", name, "do", index, key), key, body)


def _given(step: MembershipStep) -> list[tuple[str, str]]:
    """Return the (organisation, state) memberships that an effect grants."""
    if step.key not in GIVES:
        return []
    states = step.body.get("states") or [step.body.get("state")]
    return [(str(step.body.get("organisation")), str(state)) for state in states]
