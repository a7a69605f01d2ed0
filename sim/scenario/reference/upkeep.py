"""Give a scenario the current reference of its unchanged history."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from sim.scenario.archive_paths import replace_cache_paths
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.load import LoadedScenario
from sim.scenario.models.schema import Scenario
from sim.scenario.reference.protocols import BuiltScenario
from sim.utils.input_warnings import warn_about_input

Builder = Callable[[LoadedScenario], BuiltScenario]
"""`sim.scenario.build.build`."""
FINGERPRINT_LENGTH = 16
RUNS_FOR_NEIGHBOURS = 4
"""The runs that measure the chances of neighbours. These vary little, because no recorded crisis involves those states."""


def last_recorded_day(scenario: Scenario) -> date:
    """Return the last day of the span, or that of a later dated event."""
    return max([scenario.span.last, *(event.at for event in scenario.events.values() if event.at)])


def without_reference(loaded: LoadedScenario) -> LoadedScenario:
    """Return a scenario as it is measured: without a reference, and without asking for one."""
    return replace(loaded, scenario=loaded.scenario.model_copy(update={"reference": None}), load_unchanged=None)


def fingerprint_of(loaded: LoadedScenario, build: Builder) -> str:
    """Return a digest of what a run reads of a scenario, apart from its reference. Texts do not change it."""
    return build(without_reference(loaded)).digest[:FINGERPRINT_LENGTH]


def staleness_of(loaded: LoadedScenario, build: Builder) -> Diagnostic | None:
    """Return a warning if the scenario for which a written reference was measured has changed since; otherwise None."""
    reference = loaded.scenario.reference
    if reference is None or reference.fingerprint is None or loaded.load_unchanged is None:
        return None
    unchanged = loaded.load_unchanged(())
    if reference.fingerprint == fingerprint_of(unchanged, build):
        return None
    message = f"reference: {unchanged.scenario.id} or the program has changed since this was written, so it is measured again"
    hint = "replace the whole section with `reference: own`, or write it again with `article4 reference`"
    return loaded.written.fault("stale-reference", ("reference",), message, hint, at_key=True, severity="warning")


def with_current_reference(loaded: LoadedScenario, build: Builder) -> LoadedScenario:
    """Return a scenario with the reference that its runs use, measuring it unless a current one is written or cached.

    Raises:
        ScenarioError: If the unchanged scenario is invalid, or one of its runs fails.
    """
    written = loaded.scenario.reference
    if loaded.load_unchanged is None:
        return loaded
    is_incomplete = written is not None and written.fingerprint is None and bool(loaded.written.neighbours)
    if written is not None and not is_incomplete:
        if (warning := staleness_of(loaded, build)) is None:
            return loaded
        place = replace_cache_paths(loaded.written.where(("reference",)))
        warn_about_input(f"{place}: {warning.message}; {warning.suggestion}")
    from sim.scenario.reference.cache import RUNS, cached_reference  # deferred: it imports the engine

    unchanged = loaded.load_unchanged(())
    span, until = unchanged.scenario.span, last_recorded_day(unchanged.scenario)
    if until > span.last:
        unchanged = loaded.load_unchanged((f"span.to={until}",))
    if written is not None and span.first <= written.until < until:
        until = written.until  # its author may have ended the record early
    try:
        reference = cached_reference(build(without_reference(unchanged)), until, RUNS_FOR_NEIGHBOURS if is_incomplete else RUNS)
    except ValueError as error:
        message = f"the reference of {unchanged.scenario.id} cannot be measured: {error}"
        hint = "if a pool was full, raise it under `capacity` in that scenario; `reference: none` runs without a reference"
        raise ScenarioError([loaded.written.fault("bad-reference", ("history",), message, hint)]) from None
    if written is not None and is_incomplete:  # every chance that it has stays, so the other states keep their history
        reference = written.model_copy(
            update={key: getattr(reference, key) | rows for key, rows in written if isinstance(rows, dict)}
        )
    return replace(
        loaded,
        scenario=loaded.scenario.model_copy(update={"reference": reference}),
        written=replace(loaded.written, data=loaded.written.data | {"reference": reference.model_dump(mode="json")}),
        load_unchanged=None,
    )
