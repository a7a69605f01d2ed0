"""`article4 check`: collect all findings about a scenario, layer by layer."""

import os
from collections import Counter
from collections.abc import Iterable
from dataclasses import replace

from sim.authoring.checks.ignore import apply_ignores
from sim.authoring.checks.passes.registry import PASSES
from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.scenario.lint.changes import own_changes
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LAYERS, Finding, Report, finding_of, folded
from sim.scenario.lint.passes.registry import broken, run_passes
from sim.scenario.lint.side_effects import without_side_effects
from sim.scenario.load import ExaminedScenario, LoadedScenario, examine, examine_text
from sim.scenario.merging.extends import Layer, is_inherited
from sim.scenario.merging.inherited_game import HISTORY_DIFFERS
from sim.scenario.merging.misfits import is_in_shipped_file
from sim.scenario.merging.removals import LEFT_OUT
from sim.scenario.origin_note import is_stored_copy
from sim.scenario.reader.ignore_comments import ignores_in
from sim.scenario.treatment import as_reported
from sim.utils.gc_control import gc_paused


def report(
    name_or_path: str | os.PathLike[str], overrides: Iterable[str] = (), trial: DynamicCheckOptions | None = None
) -> Report:
    """Check a scenario and return its findings, root causes first. Scenario errors are returned as findings, not raised.

    Args:
        name_or_path: A shipped scenario's id, a folder or a file.
        overrides: `path=value` strings, as with `--set`.
        trial: The runs to simulate for the dynamic layer, or None to skip that layer.
    """
    return _reported(examine(name_or_path, tuple(overrides)), trial)


def report_text(text: str, name: str) -> Report:
    """Like `report`, for a scenario given as text. `name` is used as its file name."""
    return _reported(examine_text(text, name), None)


def _reported(examined: ExaminedScenario, trial: DynamicCheckOptions | None) -> Report:
    """Run all applicable checks on an examined scenario."""
    findings = [finding_of(fault) for fault in examined.faults]
    view = examined.lint_context()
    if view is not None:
        with gc_paused():
            findings += without_side_effects(run_passes(view, PASSES), examined.faults, examined.layers)
    findings += _stale_reference(examined.loaded) if examined.loaded is not None else []
    layers = looked_at(examined, trial)
    notes = examined.written.notes if examined.written else ()
    if examined.loaded is not None and trial is not None:
        from_runs = _lived(examined.loaded, examined.layers[-1], trial)
        played, sample = _play_seats(examined.loaded, examined.layers[-1], trial, from_runs)
        dead = {one.fault.path[:2] for one in findings if one.fault.key == "card-never-dealt"}
        findings = [one for one in findings if one.fault.key != "change-undone"]  # the runs know better
        findings += [one for one in played if one.fault.path[:2] not in dead]
        notes += tuple(sample)
    elif examined.loaded is not None and view is not None:
        known = {one.fault.path for one in findings}
        findings += [one for one in _undone_seats(view, examined.loaded) if one.fault.path not in known]
    if examined.written is not None:
        told = apply_ignores(findings, ignores_in(examined.documents()), layers)
        # A child may remove what a parent's ignore comment refers to, so do not report that comment as unused.
        findings = [one for one in told if one.fault.key != "unused-ignore" or not is_inherited(one.fault, examined.layers)]
    if not (examined.layers and is_stored_copy(examined.layers[-1].file)):
        findings = [replace(one, fault=as_reported(one.fault)) for one in findings]
    left_out = examined.written.left_out if examined.written else ()
    return Report(_own_first(folded(findings), examined.layers), layers, _files(examined), notes, _brief(notes, left_out))


def _stale_reference(loaded: LoadedScenario) -> list[Finding]:
    """Report a written reference that every run will measure again."""
    if loaded.scenario.reference is None or loaded.load_unchanged is None:
        return []
    from sim.scenario.build import build  # deferred: most checks need no arrays
    from sim.scenario.reference.upkeep import staleness_of

    try:
        return [Finding(warning)] if (warning := staleness_of(loaded, build)) else []
    except Exception as error:
        return [broken("stale reference", error)]


def _undone_seats(view: LintContext, loaded: LoadedScenario) -> list[Finding]:
    """Simulate a few runs if a scenario changes the members of its focus, since the states themselves can undo that."""
    subjects = (change.subject for change in own_changes(view))
    if view.own is None or not any(one.kind == "seat" and one.organisation == view.scenario.focus for one in subjects):
        return []
    from sim.authoring.checks.simulation_checks import undone_in_runs  # deferred: it imports the engine

    return undone_in_runs(loaded, view.own)


def _own_first(findings: list[Finding], layers: tuple[Layer, ...]) -> tuple[Finding, ...]:
    """Return the findings in the scenario's own files before the inherited ones, and mark those in shipped parents."""
    if layers and layers[-1].shipped_parents:
        findings = [replace(one, is_shipped=is_in_shipped_file(one.fault)) for one in findings]
    return tuple(sorted(findings, key=lambda one: is_inherited(one.fault, layers)))


def _brief(notes: tuple[str, ...], left_out: tuple[tuple[str, str], ...]) -> tuple[str, ...]:
    """Count what was left out in one note, and omit that on later bookmarks, which the game's start screen gives anyway."""
    notes = tuple(note for note in notes if not note.startswith(HISTORY_DIFFERS))
    others = tuple(note for note in notes if not note.startswith(LEFT_OUT))
    if len(notes) - len(others) < 2:
        return notes
    counts = (f"{count} {kind}{'s' if count > 1 else ''}" for kind, count in Counter(kind for kind, _ in left_out).items())
    return (f"left out what no longer fits of the inherited material: {', '.join(counts)}; --all gives the reasons", *others)


def _lived(loaded: LoadedScenario, top: Layer, trial: DynamicCheckOptions) -> list[Finding]:
    """Run the dynamic layer. The engine is imported only here, so that a check without runs starts faster."""
    from sim.authoring.checks.simulation_checks import dynamic_findings

    try:
        return dynamic_findings(loaded, trial, top.written)
    except Exception as error:
        return [broken("dynamic layer", error)]


def _play_seats(
    loaded: LoadedScenario, top: Layer, trial: DynamicCheckOptions, from_runs: list[Finding]
) -> tuple[list[Finding], list[str]]:
    """Play the cards and goals that the layer `top` writes. Return the findings that hold after runs and games, and notes."""
    from sim.scenario.record.late_start import build_at_start  # deferred, as above

    if trial.play_seats is None or not loaded.scenario.bookmarks:
        return from_runs, []
    view = LintContext(loaded.scenario, loaded.written, overrides=loaded.overrides, own=top.written)
    view.findings += from_runs
    try:
        notes = trial.play_seats(view, build_at_start(loaded), trial)
    except Exception as error:
        return [*from_runs, broken("play of the seats", error)], []
    return view.findings, notes


def looked_at(examined: ExaminedScenario, trial: DynamicCheckOptions | None) -> tuple[str, ...]:
    """Return the layers that could be checked."""
    if examined.written is None:
        return LAYERS[:1]
    if examined.scenario is None:
        return LAYERS[:2]
    return LAYERS[:3] if examined.loaded is None or trial is None else LAYERS


def _files(examined: ExaminedScenario) -> tuple[str, ...]:
    """Return the names of the files that were read."""
    if examined.written is None:
        return ()
    names = {name for document in examined.written.documents() for name in document.file_names()}
    names |= {str(catalogue.file) for layer in examined.layers for catalogue in layer.catalogues}
    return tuple(sorted(name for name in names if name != "--set"))
