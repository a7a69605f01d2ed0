"""Check the reference of living history against the scenario that it describes, without measuring it."""

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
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


def events_without_a_chance(view: LintContext) -> None:
    """Report the conditioned events that a what-if adds to a measured history."""
    if view.load_unchanged is None:
        return
    measured = view.scenario.reference.events if view.scenario.reference and view.written.neighbours else ()
    for name in (name for name in weighed_events(view.scenario) if name not in measured and name in view.events):
        unchanged = view.load_unchanged()
        if name not in unchanged.events or unchanged.events[name].occurs != "conditioned":
            message = f"the record of {unchanged.id} has no chance for this event, so it happens regardless of its chance"
            view.tell("bad-conditioned", ("events", name, "occurs"), message, UNMEASURED_REMEDY, confidence=CERTAIN)
