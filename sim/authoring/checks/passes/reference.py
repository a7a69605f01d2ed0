"""Check the reference of living history against the scenario that it describes, without measuring it."""

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.finding import CERTAIN, Finding
from sim.scenario.validation.risks import UNMEASURED_REMEDY, weighed_events


def history_free_by_default(view: LintContext) -> None:
    """Report living history that runs free without saying so, as in older formats. Loading reports it for conditioned events."""
    if (
        view.scenario.history == "living"
        and view.written.data.get("reference") is None
        and not any(weighed_events(view.scenario))
    ):
        message = "without a reference, every risk adds crises to the scenario's own at its full chance"
        hint = "add `reference: own` to make its events the record, or `reference: none` if that is meant"
        view.tell("no-reference", ("history",), message, hint)


def reference_that_does_not_fit(view: LintContext) -> None:
    """Report a stale written reference, and conditioned events that a what-if adds to a measured history."""
    loaded = view.loaded
    if loaded is None or loaded.load_unchanged is None:
        return
    if loaded.scenario.reference is not None:
        from sim.scenario.build import build  # deferred: most checks need no arrays
        from sim.scenario.reference.upkeep import staleness_of

        if (warning := staleness_of(loaded, build)) is not None:
            view.findings.append(Finding(warning))
    measured = loaded.scenario.reference.events if loaded.scenario.reference and loaded.written.neighbours else ()
    for name in (name for name in weighed_events(view.scenario) if name not in measured):
        unchanged = loaded.load_unchanged(()).scenario
        if name not in unchanged.events or unchanged.events[name].occurs != "conditioned":
            message = f"the record of {unchanged.id} has no chance for this event, so it happens regardless of its chance"
            view.tell("no-reference", ("events", name, "occurs"), message, UNMEASURED_REMEDY, confidence=CERTAIN)
