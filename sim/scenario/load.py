"""Load a scenario: find, read, merge, override, validate and check it, then compile its script.

Wrong types and misspelt ids are reported first, together with errors in the script that cannot follow from them. Charters and
other consistency checks wait until the structure is valid, because a structural error would cause spurious ones there.
"""

import os
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, partial
from pathlib import Path
from typing import Any

from pydantic import BaseModel, field_validator

from sim.scenario.bytecode.compile_script import Script
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import folded
from sim.scenario.lint.side_effects import without_side_effects
from sim.scenario.merging.authorship import OPTION
from sim.scenario.merging.crisis_defaults import derive_crisis_defaults
from sim.scenario.merging.diagnosis import diagnose
from sim.scenario.merging.extends import (
    Layer,
    ReadContext,
    Resolved,
    folders_of,
    is_inherited,
    read_extension,
    read_text_with_parents,
    read_with_parents,
    translate_texts,
)
from sim.scenario.merging.hidden_events import has_hidden_events
from sim.scenario.merging.neighbours import entry_override
from sim.scenario.merging.override import overridden
from sim.scenario.merging.questions import drop_unanswerable_questions
from sim.scenario.merging.reference_owner import mark_free_history, settle_reference
from sim.scenario.merging.removals import blamed_on_removals
from sim.scenario.merging.templates import expand_shorthand
from sim.scenario.merging.vanished_entries import Reader, read_without_vanished
from sim.scenario.merging.what_if import expand_what_if
from sim.scenario.migration.retired import drop_retired_parameters
from sim.scenario.models.common import Text
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario, Span
from sim.scenario.origin_note import is_stored_copy
from sim.scenario.reader.attachments import BORDERS, PUBLISHED_MAP
from sim.scenario.reader.cache import read
from sim.scenario.reader.discovery import find
from sim.scenario.reader.document import IDENTIFIER, Document, FileDocument, KeyPath, Places
from sim.scenario.reader.formats import FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.ignore_comments import without_ignored
from sim.scenario.reader.installed import installed
from sim.scenario.reader.merged_source import MergedSource, merge_documents, with_files
from sim.scenario.result_cache import cached_result
from sim.scenario.treatment import answered, is_authors_file, refused
from sim.scenario.validation.error_grouping import group_diagnostics
from sim.scenario.validation.misread_values import find_misread_values
from sim.scenario.validation.risks import is_kept_current
from sim.scenario.watched_files import WatchedFiles
from sim.utils.gc_control import gc_paused
from sim.utils.input_files import note_input
from sim.utils.input_warnings import warn_about_input
from sim.utils.language.alphabet import ALPHABET
from sim.utils.plain_data import Adapter


@dataclass(frozen=True)
class LoadedScenario:
    """A valid scenario with its name index, its compiled script and the source location of each value."""

    scenario: Scenario
    names: Names
    script: Script
    warnings: tuple[Diagnostic, ...]
    """What goes with each answer (`sim.scenario.treatment`)."""
    written: MergedSource
    file: Path | None
    overrides: tuple[str, ...]
    load_unchanged: "Callable[[tuple[str, ...]], LoadedScenario] | None" = field(default=None, compare=False, repr=False)
    """Loads, with given overrides, the scenario whose history is the record. None if nothing is to be measured or checked."""


@dataclass(frozen=True)
class ExaminedScenario:
    """A scenario's diagnostics, with as much of the scenario as is valid enough for further analysis."""

    faults: tuple[Diagnostic, ...]
    written: MergedSource | None = None
    scenario: Scenario | None = None
    """Set if the structure is valid, even if the content has errors."""
    loaded: LoadedScenario | None = None
    """Set if there are no errors."""
    layers: tuple[Layer, ...] = ()
    """The files of the `extends` chain, base first."""
    refusals: tuple[Diagnostic, ...] = ()
    """Why it is not run, although it can be built."""

    def documents(self) -> list[Document]:
        """Return the files and overrides that were read, with those of which no value is left."""
        sources = (*(layer.written for layer in self.layers), *filter(None, [self.written]))
        return [*{id(document): document for source in sources for document in source.documents()}.values()]

    def lint_context(self, is_examined: Callable[[str], bool] | None = None) -> LintContext | None:
        """Return the input of the passes, or None if the structure is invalid."""
        if self.scenario is None or self.written is None:
            return None
        unchanged = self.loaded and self.loaded.load_unchanged
        return LintContext(
            self.scenario,
            self.written,
            own=self.layers[-1].written,
            layers=self.layers,
            is_valid=self.loaded is not None,
            load_unchanged=(lambda: unchanged(()).scenario) if unchanged else None,
            is_examined=is_examined,
        )


def load(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = ()) -> LoadedScenario:
    """Load and validate a scenario in order to run it. Each of its `warnings` is issued as an `InputWarning`.

    Args:
        name_or_path: The id of a shipped or installed scenario, or the path of a folder or file.
        overrides: `path=value` texts, as for `--set`.

    Returns:
        The valid scenario with its compiled script.

    Raises:
        ScenarioError: The scenario is missing or invalid, or would not run as it is written. It has every diagnostic.
    """
    return _admitted(examine(name_or_path, overrides))


def load_as_written(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = ()) -> LoadedScenario:
    """Like `load`, but accept whatever can be built, to show a scenario or to repeat stored results."""
    return _sound(examine(name_or_path, overrides))


def load_for_runs(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = ()) -> LoadedScenario:
    """Like `load`, but without inherited cards where they cannot affect a run. Checking them is half of a variant's loading."""
    return _admitted(examine(name_or_path, overrides, is_played=False))


@gc_paused()
def load_once(name_or_path: str | os.PathLike[str], overrides: Iterable[str]) -> LoadedScenario:
    """Like `load_for_runs`, for one of many variants. Caching each would take longer than its runs, and fill the disk."""
    return _admitted(_examine_file(find(name_or_path), tuple(overrides), is_played=False))


class Outline(BaseModel):
    """The summary of a scenario that is shown in lists."""

    id: str
    title: Text
    summary: Text | None = None
    span: Span
    states: dict[str, Any]

    @field_validator("states")
    @classmethod
    def _without_goals(cls, states: dict[str, Any]) -> dict[str, Any]:
        """Leave out the goals, since which of them a variant keeps depends on its events, which an outline does not read."""
        return {
            id: {key: one for key, one in state.items() if key != "goals"} if isinstance(state, dict) else state
            for id, state in states.items()
        }


@gc_paused()
def outlines(names: Iterable[str]) -> list[Outline]:
    """Return summaries of scenarios without checking, compiling or translating them. Raises ScenarioError."""
    together = ReadContext(lambda section: section in (*Outline.model_fields, "start"))  # `start` limits what is inherited
    found = [read_with_parents(find(name), together)[0] for name in names]
    return [Outline.model_validate(written.data) for written in found]


@gc_paused()
def without_cards(name_or_path: str | os.PathLike[str]) -> Scenario:
    """Return a valid scenario without its cards and bookmarks, which are most of its text.

    Files that contain nothing else are not read. Raises ScenarioError if the rest has an error.
    """
    with suppress(ScenarioError):
        file = find(name_or_path)
        written, layers = read_with_parents(file, ReadContext(lambda section: section not in ("cards", "bookmarks")))
        return _sound(_examined(written, layers, file, (), partial(read_with_parents, file))).scenario
    return load_as_written(name_or_path).scenario


def use_installed_fonts(id: str) -> None:
    """Let the window use the fonts of the installed scenarios with an id, for a save, which holds the scenario without them."""
    for path in (one.path for one in installed() if one.id == id):
        with suppress(ScenarioError):  # the save still loads, and the window warns of missing letters
            ALPHABET.add_font_folders(folders_of(read_with_parents(find(path), ReadContext(lambda section: False))[1]))


def load_text(text: str, name: str = "scenario", overrides: Iterable[str] = ()) -> LoadedScenario:
    """Load a scenario from a string, like `load`. `name` is the file name in messages. Raises ScenarioError."""
    return _admitted(examine_text(text, name, overrides))


def load_generated(text: str, name: str) -> LoadedScenario:
    """Like `load_text`, for a scenario that the program has written. No author could act on its warnings."""
    return _sound(_examine_mod(*read_text_with_parents(text, name), None, (), partial(read_text_with_parents, text, name)))


@gc_paused()
def load_saved(text: str, name: str) -> LoadedScenario:
    """Like `load_text`, for the scenario that a save holds. Its crises keep the values with which they were played."""

    def read_saved(context: ReadContext) -> Resolved:
        written, layers = read_text_with_parents(text, name, context)
        written.is_saved = True
        return written, layers

    return _sound(_examine_mod(*read_saved(ReadContext()), None, (), read_saved))


@gc_paused()
def load_extension(name_or_path: str, file: Path, title: str, overrides: Iterable[str] = ()) -> LoadedScenario:
    """Load a scenario with the sections of another file merged over it, as if that file extended it.

    Args:
        name_or_path: The scenario to extend.
        file: A file in scenario format, anywhere on disk. It needs no `format`, `id` or `title`.
        title: The title of the result, unless the file has one.
        overrides: `path=value` texts, as for `--set`.

    Raises:
        ScenarioError: The scenario or the file is missing or invalid.
    """
    parent, document = find(name_or_path), read(file)
    for path in (*WatchedFiles.of_main_file(parent).paths, *WatchedFiles.of_main_file(file).paths):
        note_input(path)
    if not isinstance(document.data, dict):
        raise ScenarioError([document.fault("wrong-type", (), "the file must be a mapping", "begin it with `events:`")])
    for key in ("extends", "include"):
        if key in document.data:
            message = f"this file is merged over {name_or_path}, so it cannot use `{key}`"
            raise ScenarioError([document.fault("nested-include", (key,), message, "remove the key", at_key=True)])
    name = file.stem if IDENTIFIER.fullmatch(file.stem) else "extension"
    defaults = {"format": FORMATS_WITH_OLD_KEYS[-1], "id": name, "title": {"en": title}}  # which reads old and new keys

    def read_merged(context: ReadContext) -> Resolved:
        own = with_files(merge_documents([document]), file.parent)
        own.data.update(defaults | own.data | {"extends": parent.name})
        return read_extension(own, parent, context)

    return _admitted(_reviewed(_examine_mod(*read_merged(ReadContext()), None, tuple(overrides), read_merged)))


@gc_paused()
def examine(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = (), is_played: bool = True) -> ExaminedScenario:
    """Load a scenario like `load`, but return its diagnostics instead of raising them.

    The result is cached while the files are unchanged, so callers must not modify it. For `is_played`, see `load_for_runs`.
    """
    try:
        file, changes = find(name_or_path), tuple(overrides)
        is_played = is_played or not _has_parents(file)  # one cached result then serves games and runs
        examine_now = partial(_examine_file, file, changes, is_played)
        examined = cached_result(file, ("examine", changes, is_played), examine_now, _is_valid, _ADAPTERS)
    except ScenarioError as error:
        return ExaminedScenario(error.faults)
    ALPHABET.add_font_folders(folders_of(examined.layers))
    return examined


def _has_parents(file: Path) -> bool:
    data = read(file).data
    return isinstance(data, dict) and "extends" in data


def _is_valid(examined: ExaminedScenario) -> bool:
    return examined.loaded is not None


def _examine_file(file: Path, overrides: tuple[str, ...], is_played: bool) -> ExaminedScenario:
    """Examine a scenario without the cache. Raises ScenarioError if its files cannot be read or merged."""
    written, layers = read_with_parents(file)
    is_own = "cards" in layers[-1].written.data or any(override.startswith("cards") for override in overrides)
    if not (is_played or is_own or has_hidden_events(written)):
        written.drop(("cards",))
    examined = _examine_mod(written, layers, file, overrides, partial(read_with_parents, file))
    return _reviewed(examined, is_stored_copy(file))


@gc_paused()
def examine_text(text: str, name: str = "scenario", overrides: Iterable[str] = ()) -> ExaminedScenario:
    """Load a scenario like `load_text`, but return its diagnostics instead of raising them."""
    try:
        written, layers = read_text_with_parents(text, name)
        return _reviewed(_examine_mod(written, layers, None, tuple(overrides), partial(read_text_with_parents, text, name)))
    except ScenarioError as error:
        return ExaminedScenario(error.faults)


def _sound(examined: ExaminedScenario) -> LoadedScenario:
    """Return the loaded scenario, or raise ScenarioError with the diagnostics."""
    if examined.loaded is None:
        raise ScenarioError(without_ignored(examined.faults, examined.documents()))
    return examined.loaded


def _admitted(examined: ExaminedScenario) -> LoadedScenario:
    """Return a scenario that runs as it is written, and issue its warnings. Raises ScenarioError for any other."""
    loaded = _sound(examined)
    if examined.refusals:
        raise ScenarioError(examined.refusals)
    for warning in loaded.warnings:
        warn_about_input(warning.render())
    return loaded


def _reviewed(examined: ExaminedScenario, is_stored: bool = False) -> ExaminedScenario:
    """Return a scenario with the refusals and warnings that its author's lines earn. Of a stored copy, only overrides count."""
    is_examined = OPTION.__eq__ if is_stored else cache(is_authors_file)
    loaded, view = examined.loaded, examined.lint_context(is_examined)
    if loaded is None or view is None:
        return examined
    faults = examined.faults
    if any(is_examined(name) for document in examined.documents() for name in document.file_names()):
        from sim.scenario.lint.passes.registry import LOADING_PASSES, run_passes  # deferred: shipped scenarios need none

        found = without_side_effects(run_passes(view, LOADING_PASSES), faults, examined.layers)
        faults += tuple(finding.fault for finding in folded(found))
    faults = without_ignored([one for one in faults if one.place is None or is_examined(one.place.file)], examined.documents())
    return replace(examined, loaded=replace(loaded, warnings=answered(faults)), refusals=refused(faults))


def _examine_mod(
    written: MergedSource, layers: tuple[Layer, ...], file: Path | None, overrides: tuple[str, ...], read_again: Reader
) -> ExaminedScenario:
    """Like `_examined`, but errors that arise because a shipped parent has lost an id become warnings."""
    examined = _examined(written, layers, file, overrides, read_again)
    repaired = read_without_vanished(read_again, layers) if examined.loaded is None else None
    return examined if repaired is None else _examined(*repaired, file, overrides, read_again)


def _examined(
    written: MergedSource, layers: tuple[Layer, ...], file: Path | None, overrides: tuple[str, ...], read_again: Reader
) -> ExaminedScenario:
    """Apply the overrides, then validate and check the scenario."""
    owner, first_day = settle_reference(written, layers), written.value(("span", "from"))
    faults = find_misread_values(written, (layer.written for layer in layers))  # while the templates are still there
    faults += translate_texts(written, layers) + expand_shorthand(written)
    faults += _published_land(written, layers)
    applied: list[tuple[str, KeyPath]] = []
    of_files = len(written.warnings)
    faults += overridden(written, overrides, applied)
    faults += [*written.warnings[of_files:], *drop_retired_parameters(written)]
    faults += find_misread_values(written, [written] if overrides else [])
    faults += expand_what_if(written, [layer.written for layer in layers])
    drop_unanswerable_questions(written, [layer.written for layer in layers])
    if not written.is_saved:
        derive_crisis_defaults(written)
    mark_free_history(written)
    faults += [warning for layer in layers for warning in layer.written.warnings]
    found = diagnose(written, layers[-1].written if len(layers) > 1 else None)
    told = _told(_with_remedies(faults + found.faults, written, layers), layers)
    if found.scenario is None or found.names is None or found.script is None or any(one.severity == "error" for one in told):
        return ExaminedScenario(told, written, found.scenario, layers=layers)
    loaded = LoadedScenario(found.scenario, found.names, found.script, (), written, file, overrides)
    if found.scenario.history == "living" and is_kept_current(written):
        is_own = any(path == ("reference",) for _, path in applied) or written.value(("span", "from")) != first_day
        # Overrides are a what-if, unless they ask for a record of their own or begin history on another day.
        parents, kept = ((), overrides) if is_own else (layers[owner:-1], ())
        loaded = replace(loaded, load_unchanged=_UnchangedLoader(loaded, parents, kept, read_again))
    return ExaminedScenario(told, written, found.scenario, loaded, layers)


class _UnchangedLoader:
    """Calls `_load_unchanged` once for each set of overrides. Without `read_again`, the scenario's main file is read."""

    def __init__(
        self, loaded: LoadedScenario, parents: tuple[Layer, ...], kept: tuple[str, ...], read_again: Reader | None = None
    ) -> None:
        self.arguments = (loaded, parents, kept)
        self._read_again = read_again or partial(read_with_parents, Path(str(loaded.file)))
        self._results: dict[tuple[str, ...], LoadedScenario] = {}

    def __call__(self, more: tuple[str, ...]) -> LoadedScenario:
        if more not in self._results:
            loaded, parents, kept = self.arguments
            self._results[more] = _load_unchanged(loaded, parents, self._read_again, kept, more)
        return self._results[more]


_ADAPTERS = {
    _UnchangedLoader: Adapter(lambda loader: loader.arguments, _UnchangedLoader),
    FileDocument: Adapter(lambda document: (document.name,), read),
    Places: Adapter(lambda places: (places.name, places.packed, places.of_keys), Places),
}
"""How the cache stores the parts of an examined scenario that are not data."""


def _load_unchanged(
    loaded: LoadedScenario, parents: tuple[Layer, ...], read_again: Reader, kept: tuple[str, ...], more: tuple[str, ...]
) -> LoadedScenario:
    """Load the scenario whose history is the record of `loaded`, with the overrides `more`. Raises ScenarioError.

    It is the first of `parents` that is a whole living scenario and no mere fragment, or else `loaded` with the overrides `kept`.
    """
    named = tuple(map(entry_override, loaded.written.neighbours))  # they belong to the unchanged history
    for file in (layer.file for layer in parents if layer.file is not None):
        parent = examine(file, (*named, *more), is_played=False).loaded
        if (
            parent is not None
            and parent.scenario.history == "living"
            and parent.scenario.span.first == loaded.scenario.span.first
        ):
            return parent
    if (*kept, *more) == loaded.overrides:
        return loaded
    return _sound(_examine_mod(*read_again(ReadContext()), loaded.file, (*named, *kept, *more, "history=living"), read_again))


def _published_land(written: MergedSource, layers: tuple[Layer, ...]) -> list[Diagnostic]:
    """Apply the published map of the last layer that has one, unless a later layer removes it, and return its diagnostics."""
    newer: set[str] = set()
    for layer in reversed(layers):
        newer.update(drawn if isinstance(drawn := layer.written.value(BORDERS), dict) else ())
        if PUBLISHED_MAP in layer.written.origins and isinstance(written.value(BORDERS), dict):
            from sim.scenario.geography.published_map import apply_published_map  # deferred: imports NumPy and Shapely

            return apply_published_map(written, layer.written.origins[PUBLISHED_MAP][0], newer)
        if any(cut.path in (BORDERS, BORDERS[:1]) for cut in layer.cuts):
            break
    return []


def _with_remedies(faults: list[Diagnostic], written: MergedSource, layers: tuple[Layer, ...]) -> list[Diagnostic]:
    if all(fault.severity != "error" for fault in faults):
        return faults
    from sim.scenario.merging.dissolution import with_dissolution_remedy  # deferred: a valid scenario needs neither
    from sim.scenario.merging.unknown_states import with_state_remedy

    own = layers[-1].written
    return [
        with_dissolution_remedy(with_state_remedy(fault, written, own), written) if fault.severity == "error" else fault
        for fault in faults
    ]


def _told(faults: Iterable[Diagnostic], layers: tuple[Layer, ...]) -> tuple[Diagnostic, ...]:
    """Return the diagnostics to report, grouped by root cause and without duplicates."""
    if len(layers) > 1:
        top = layers[-1]
        removed = [(cut.path, cut.by) for cut in top.cuts if cut.by[0] == "remove"]
        faults = blamed_on_removals(faults, top.written, removed)
        faults = [_at_the_span(fault, top.written) if is_inherited(fault, layers) else fault for fault in faults]
    return tuple(group_diagnostics(fault for fault in faults if not _is_outlived(fault, layers)))


def _at_the_span(fault: Diagnostic, own: MergedSource) -> Diagnostic:
    """Move an error about an inherited date to the extending file's own span, where the author can fix it."""
    if fault.key != "outside-span" or "span" not in own.data or fault.place is None:
        return fault
    hint = "override it with a value within this span, or with null if it is optional"
    return own.fault(fault.key, ("span",), f"{fault.message} (in {fault.place.file} line {fault.place.line})", hint)


def _is_outlived(fault: Diagnostic, layers: tuple[Layer, ...]) -> bool:
    """Return whether this is about inherited content that a variant outlives, by narrowing the span or by ending a state."""
    return fault.key in ("ended-state", "beyond-span") and is_inherited(fault, layers)
