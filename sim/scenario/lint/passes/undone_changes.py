"""Report the changes of a scenario that the files it extends undo or override."""

from datetime import date

from sim.scenario.lint.changes import RULES_ON_HELP, Change, own_changes, scripted_changes
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LIKELY, Finding
from sim.scenario.lint.reachability import Reachability
from sim.scenario.models.charter_clauses import clauses_of
from sim.scenario.validation.pydantic_errors import dotted


def undone_changes(view: LintContext) -> None:
    """Report each change after which an inherited dated event sets another value."""
    changes = own_changes(view) if view.is_valid else []
    changes = [change for change in changes if not _is_overridden(view, change)]
    inherited = sorted(scripted_changes(view, is_own=False), key=lambda one: one.day) if changes else []
    for change in changes:
        later = (one for one in inherited if one.subject == change.subject and change.day < one.day <= view.scenario.span.last)
        undoing = next((one for one in later if one.value != change.value and _may_happen(view, one)), None)
        if undoing is not None:
            message = f"this is undone on {undoing.day}, when the inherited event {undoing.event} changes {change.subject}"
            report_undone(view, change, message, remedy_for(str(undoing.event), undoing.day))


def ignored_base_dates(view: LintContext) -> None:
    """Report the dates that a scenario gives to an inherited base in vain, because an inherited event opens or closes it."""
    own = view.own.data if view.own is not None and view.is_valid and "extends" in view.own.data else {}
    dated = {(name, key) for name, base in (own.get("bases") or {}).items() for key in ("since", "until") if key in base}
    for change in scripted_changes(view, is_own=False) if dated else ():
        name, key = change.subject.name, "since" if change.value else "until"
        if change.subject.kind == "base" and (name, key) in dated:
            message = f"this has no effect, because the inherited event {change.event} sets that date"
            hint = f"give {change.event} another `at`, or write `remove: [events.{change.event}]`"
            report_undone(view, change._replace(path=("bases", name, key)), message, hint, "change-overridden")


def remedy_for(event: str, day: date) -> str:
    """Return the advice on an inherited event that undoes a change on a day."""
    return f"make the change in an event after {day}, give {event} another `do`, or write `remove: [events.{event}]`"


def report_undone(view: LintContext, change: Change, message: str, hint: str, key: str = "change-undone") -> None:
    """Add a finding at the key that makes a change, unless that key has one already."""
    if view.own is not None and all(one.fault.path != change.path for one in view.findings):
        source = view.own if change.event is None else view.written
        fault = source.fault(key, change.path, f"{dotted(change.path)}: {message}", hint, at_key=True, severity="warning")
        view.findings.append(Finding(fault, LIKELY))


def _may_happen(view: LintContext, change: Change) -> bool:
    return change.event not in Reachability.of(view).left_out


def _is_overridden(view: LintContext, change: Change) -> bool:
    """Return whether a default voting rule yields to the rule of a matter, and report it if that rule is inherited."""
    subject = change.subject
    if change.path[-1] != "default" or subject.name not in RULES_ON_HELP or view.own is None:
        return False
    if clauses_of(view.scenario.organisations[subject.organisation].charter, view.names)[subject.name] == change.value:
        return False
    matter = subject.name.split(".")[1]
    if view.own.value((*change.path[:-1], matter)) is None:
        message = f"this does not apply to {matter}, for which the inherited charter has a rule of its own"
        report_undone(view, change, message, f"write the rule under `{matter}` too", "change-overridden")
    return True
