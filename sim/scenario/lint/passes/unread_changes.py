"""Detect a `shift` or `set` of a quantity that no rule and no expression reads in this scenario."""

import re
from collections.abc import Iterator

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.models.schema import Scenario

OF_THE_FOCUS = ("cohesion", "channel", "arms_discount")
"""The quantities that the rules read only for the organisation in focus."""
OF_A_CALENDAR = ("security", "office", "independence")


def changes_that_nothing_reads(view: LintContext) -> None:
    """Report the changes in a scenario's own events that cannot affect a run."""
    own = (view.own or view.written).data.get("events") or ()
    unread = {(quantity, subject): why for quantity, subject, *why in _unread_by_rules(view.scenario)}
    for path, change in view.gathered.changes:
        for quantity, subject in change.items() if path[0] == "events" and path[1] in own else ():
            if isinstance(subject, str) and (quantity, subject) in unread and not _is_read(view, quantity, subject):
                reason, remedy = unread[quantity, subject]
                message = f"this cannot affect a run: {reason}, and no condition reads `{quantity}({subject})`"
                view.tell("change-unread", (*path, quantity), message, remedy, confidence=CERTAIN, at_key=True)


def _unread_by_rules(scenario: Scenario) -> Iterator[tuple[str, str, str, str]]:
    """Yield each quantity and subject that no rule reads, with the reason and a remedy."""
    carriers = {route.carrier for route in scenario.routes.values()} | {line.sender for line in scenario.supplies.values()}
    for state in scenario.states:
        if scenario.patrons is None:
            yield "orientation", state, "the scenario has no patrons", "name two states under `patrons`, or shift an `affinity`"
        elif state in scenario.patrons:
            remedy = f"shift `affinity: [{', '.join(scenario.patrons)}]` with `lasting: true`"
            yield "orientation", state, f"{state} is itself one of the patrons", remedy
        if state not in carriers:
            yield "lift", state, f"no route or supply line starts from {state}", f"add one with `from: {state}`"
        for quantity in OF_A_CALENDAR if scenario.calendar is None else ():
            yield quantity, state, "the scenario has no calendar to score it", "shift `legitimacy` or `stability`"
    for name in scenario.organisations:
        for quantity in OF_THE_FOCUS if scenario.focus not in (None, name) else ():
            reason = f"the rules read it only for {scenario.focus}, which is in focus"
            yield quantity, name, reason, f"shift the `credibility` of {name}, or its members' `opinion`"


def _is_read(view: LintContext, quantity: str, subject: str) -> bool:
    """Return whether an expression reads a quantity, or one that is named after it. A word such as `it` may be any subject."""
    call = re.compile(rf"\b{quantity}(?:_\w+)?\s*\(\s*([\w-]+)")
    others = (view.scenario.states.keys() | view.scenario.organisations.keys()) - {subject}
    return any(name not in others for _, text in view.gathered.with_brackets for name in call.findall(text))
