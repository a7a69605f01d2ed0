"""Scenario inheritance: `extends`, `remove` and `replace`.

Parents are merged in order, removed and replaced entries are deleted from them, and the file itself is merged on top. Entries
merge by id, key by key; a time series, text or list is replaced as a whole. Each layer is stored so that `resolve` can show
where a value came from and what it overrode.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from sim.scenario.archive_paths import find_archive
from sim.scenario.errors import Diagnostic, ScenarioError, quote
from sim.scenario.geography.foreign_columns import ColumnFilter
from sim.scenario.merging.authorship import files_in
from sim.scenario.merging.cuts import TAKEN_OUT, Cut, cut_entries, path_of
from sim.scenario.merging.inherited_game import GAME, changes_of_nothing, first_difference, fit_to_span, mark_differences
from sim.scenario.merging.inherited_places import drop_later_places
from sim.scenario.merging.inherited_states import successions_of
from sim.scenario.merging.removals import drop_dependents, events_outside, with_followers
from sim.scenario.merging.retired_entries import Repairs, ignore_entries, stand_in_for_retired, undo_changes_to_retired
from sim.scenario.merging.what_if import drop_the_past, keep_the_past, name_after_file
from sim.scenario.migration.retired import retired_key_warnings
from sim.scenario.migration.upgrade_keys import upgrade_source
from sim.scenario.models.translations import find_texts
from sim.scenario.reader.catalogues import Catalogue, catalogues_of
from sim.scenario.reader.discovery import find_beside, find_elsewhere, find_parent, shipped_id, unknown
from sim.scenario.reader.document import FileDocument, KeyPath
from sim.scenario.reader.main_files import NEIGHBOURS_FILE
from sim.scenario.reader.merged_source import (
    MAX_NODES_IN_ALL,
    MergedSource,
    Wanted,
    add_borders,
    merge_documents,
    read_scenario,
    read_scenario_text,
)
from sim.scenario.reader.text_places import add_translations

MAX_LAYERS = 20
"""Maximum number of files in an `extends` chain, not counting their includes."""
FAULTS_ON_LOADING = 3
"""Maximum number of warnings about one catalogue's entries that every command prints."""
OLD_FORMATS = (1,)
"""Formats with the older charters, whose text is upgraded in memory when they are read."""


class Layer(NamedTuple):
    """One main file with its includes, and the entries that it deletes from lower layers."""

    written: MergedSource
    cuts: tuple[Cut, ...]
    shipped_parents: tuple[str, ...] = ()
    """For a user's file, the shipped scenarios that it extends directly or through other files of the user."""
    catalogues: tuple[Catalogue, ...] = ()
    file: Path | None = None


Resolved = tuple[MergedSource, tuple[Layer, ...]]
"""A scenario merged with all that it extends, and its layers, base first."""


class ReadContext:
    """A shared context for reading several scenarios, so that common parents are read once.

    Restricting it to some sections (top-level keys) makes reading much faster.
    """

    def __init__(self, is_wanted: Wanted | None = None, repairs: Repairs | None = None) -> None:
        self.is_wanted, self.repairs = is_wanted, repairs or Repairs()
        self.parents: dict[Path, Resolved] = {}

    def written(self, path: Path) -> MergedSource:
        """Return the requested sections of a scenario, without inherited data."""
        return self.select(read_scenario(path, self.is_wanted))

    def select(self, whole: MergedSource) -> MergedSource:
        """Return the sections of a scenario that are asked for."""
        if self.is_wanted is None:
            return whole
        wanted = {key: value for key, value in whole.data.items() if self.is_wanted(key) or key in ("extends", "format")}
        for key in TAKEN_OUT:
            listed = whole.data.get(key)
            if isinstance(listed, list):
                wanted[key] = [text for text in listed if self.is_wanted(str(text).partition(".")[0])]
        return MergedSource(wanted, whole.origins, whole.never, whole.warnings)


def read_with_parents(path: Path, together: ReadContext | None = None) -> Resolved:
    """Return a scenario merged with all that it extends, and its layers. Raises ScenarioError with every error."""
    together = together or ReadContext()
    if path not in together.parents:
        together.parents[path] = _resolved(together.written(path), path, (), together)
    return together.parents[path]


def read_text_with_parents(text: str, name: str, together: ReadContext | None = None) -> Resolved:
    """Like `read_with_parents`, for a string, which may extend only shipped scenarios. Raises ScenarioError."""
    return _resolved(read_scenario_text(text, name), None, (), together or ReadContext())


def read_extension(own: MergedSource, parent: Path, together: ReadContext | None = None) -> Resolved:
    """Like `read_with_parents`, for a source that extends the main file `parent` by its name. Raises ScenarioError."""
    return _resolved(own, parent.with_name(f"extension of {parent.name}"), (), together or ReadContext())


def parents_of(path: Path) -> list[dict[str, Any]]:
    """Return the resolved data of each scenario that a main file extends. Raises ScenarioError."""
    own, together = read_scenario(path), ReadContext()
    return [_parent(own, *parent, path, (), together)[0].data for parent in _parents(own)]


def translate_texts(written: MergedSource, layers: tuple[Layer, ...]) -> list[Diagnostic]:
    """Add the translations in the layers' catalogues to a merged scenario, before its shorthand is expanded.

    Returns:
        Warnings about the entries that cannot be used. `article4 check` lists those beyond `FAULTS_ON_LOADING`.
    """
    catalogues = [catalogue for layer in layers for catalogue in layer.catalogues]
    if not catalogues:
        return []
    places = find_texts(written.data)
    written.english_texts = {place.path: place.english for place in places}
    faults = [fault for catalogue in catalogues for fault in catalogue.faults[:FAULTS_ON_LOADING]]
    return faults + add_translations(places, catalogues)


def folders_of(layers: tuple[Layer, ...]) -> tuple[Path, ...]:
    """Return the folders of a scenario and its parents, its own first."""
    return tuple(dict.fromkeys(layer.file.parent for layer in reversed(layers) if layer.file))


def is_inherited(fault: Diagnostic, layers: tuple[Layer, ...]) -> bool:
    """Return whether a diagnostic is located in a file that the scenario extends."""
    if len(layers) < 2 or fault.place is None:
        return False
    own = {document.place(()).file for document, _ in layers[-1].written.origins.values()}
    return fault.place.file not in own | {str(catalogue.file) for catalogue in layers[-1].catalogues}


class Extending(NamedTuple):
    """A step in the `extends` chain: the file, and the entry that leads to the next parent."""

    file: Path
    where: str


def _resolved(own: MergedSource, file: Path | None, way: tuple[Extending, ...], together: ReadContext) -> Resolved:
    """Merge a file's own data onto its parents."""
    parents, catalogues = list(_parents(own)), () if file is None else catalogues_of(file)
    inherited = [_parent(own, *parent, file, way, together)[0].data for parent in parents]
    own_format = own.data.get("format")
    if type(own_format) is int and own_format in OLD_FORMATS:
        own = together.select(_upgrade(own, inherited))
    folder = None if file is None else Path(own.origins[()][0].place(()).file).parent  # an extension lies elsewhere than `file`
    add_borders(own, folder, ColumnFilter.of([*inherited, own.data]))
    upgrade_source(own, inherited)
    is_shipped = file is not None and shipped_id(file) is not None
    if not parents:
        if file is not None and is_shipped:
            own.neighbours_file = str(path.absolute()) if (path := file.with_name(NEIGHBOURS_FILE)).is_file() else ""
        else:
            _settle_states(MergedSource({}), own)
        faults = [
            own.fault("nothing-inherited", (key,), _NO_PARENT.format(key), at_key=True) for key in TAKEN_OUT if own.data.get(key)
        ]
        if faults:
            raise ScenarioError(faults)
        return own, (Layer(own, (), (), catalogues, file),)
    from sim.scenario.merging.overlay import inheritable_copy, join, merge_over  # deferred: only `extends` needs the schema here
    from sim.scenario.merging.shortened_axes import shorten_axes, town_positions

    name_after_file(own)
    base: MergedSource | None = None
    layers: tuple[Layer, ...] = ()
    shipped: list[str] = []
    variants: tuple[tuple[str, ...], ...] = ()
    for path, name in parents:
        parent, below = _parent(own, path, name, file, way, together)
        layers, variants = layers + below, parent.variants + variants
        shipped += [id] if (id := shipped_id(_find(name, file))) else below[-1].shipped_parents
        if base is None:
            base = inheritable_copy(parent)
        else:
            upper = inheritable_copy(parent)
            if "span" not in upper.data:  # a fragment, which means the states of the parents before it
                _settle_states(base, upper)
                own.warnings += upper.warnings
            join(base, upper)
        if len(layers) >= MAX_LAYERS:
            raise _too_many_layers(own, path)
    assert base is not None
    # A shipped scenario must fit its parents as they are.
    shipped = [] if is_shipped else shipped
    if not is_shipped:
        _settle_states(base, own)
        keep_the_past(base, own)
    repairs = together.repairs if shipped else Repairs()
    ignore_entries(own, repairs.left_out)
    taken = [
        path_of(text)
        for key in TAKEN_OUT
        if isinstance(listed := own.data.get(key), list)
        for text in listed
        if isinstance(text, str)
    ]
    differs = first_difference(base, own, taken, str(base.value(("span", "from"))))
    placeholders = set(base.never)
    own.warnings += tuple(stand_in_for_retired(base, own, (layer.written for layer in layers), repairs.retired))
    deleted = [cut for layer in layers if layer.shipped_parents for cut in layer.cuts]
    positions = town_positions(base) if taken else {}
    cuts = cut_entries(own, base, deleted, shipped, repairs)
    if ("events",) in taken:
        _without_game(base, own)
    elif "record" not in base.data and base.data.get("bookmarks"):
        ids = (shipped_id(_find(name, file)) for _, name in parents)
        base.data |= {"record": found} if (found := next(filter(None, ids), None)) else {}
    if "start" in own.data:
        drop_the_past(base)
    unfounded = changes_of_nothing(base, own)
    own.warnings += tuple(unfounded.values())
    base.origins[()] = own.origins[()]
    removed = {str(cut.path[1]) for cut in cuts if cut.by[0] == "remove" and cut.path[0] == "events" and len(cut.path) == 2}
    removed |= successions_of(base, own, {str(cut.path[1]) for cut in cuts if cut.path[0] == "states" and len(cut.path) == 2})
    gone = with_followers(base, removed | events_outside(base, own))
    for name in gone:
        base.drop(("events", name))
    drop_later_places(base, own, own_format, (layer.written for layer in layers if layer.file and shipped_id(layer.file)))
    merge_over(base, own)
    shorten_axes(base, own, positions)
    undo_changes_to_retired(base, own, base.never - placeholders)
    for path in unfounded:
        base.drop(path)
    fit_to_span(base, own, {name for name in gone if base.value(("events", name)) is None})
    mark_differences(base, own, differs)
    drop_dependents(base, own, gone)
    _refuse_too_large(own, layers)
    if ("events",) not in taken:  # a shipped variant is about what it writes itself
        base.variants = (tuple(sorted(files_in([own]))), *(() if is_shipped else variants))
    return base, (*layers, Layer(own, cuts, tuple(shipped), catalogues, file))


def _settle_states(base: MergedSource, upper: MergedSource) -> None:
    from sim.scenario.merging.state_names import settle_states  # deferred: a shipped scenario needs neither it nor the schema

    settle_states(base, upper)


def _without_game(base: MergedSource, own: MergedSource) -> None:
    """Drop the inherited bookmarks, cards and facts of a scenario with none of its parents' events, and so another history."""
    if base.data.get("bookmarks") and not own.data.get("bookmarks"):
        base.notes += ("no bookmarks or cards are inherited, because none of the events are",)
    for key in (*GAME, "record", "facts"):
        base.drop((key,))


def _upgrade(own: MergedSource, parents: list[dict[str, Any]]) -> MergedSource:
    """Convert a scenario of an earlier format in memory."""
    from sim.scenario.migration.upgrade import upgrade_documents  # slow to import, and rarely needed

    by_name = {document.name: document for document, _ in own.origins.values() if isinstance(document, FileDocument)}
    main = by_name.pop(own.origins[()][0].place(()).file)
    # The order of the files decides the order of states and events.
    order = {name: index for index, name in enumerate(main.data["include"])} if by_name else {}
    included = sorted(by_name.values(), key=lambda document: order[Path(document.name).name])
    upgraded = merge_documents(upgrade_documents([main, *included], parents))
    upgraded.warnings = tuple(warning for document in (main, *included) for warning in retired_key_warnings(document))
    return upgraded


_NO_PARENT = "`{}` applies to inherited entries, but this scenario extends nothing"


def _parents(own: MergedSource) -> Iterator[tuple[KeyPath, str]]:
    """Yield the names under `extends` with their paths. Raises ScenarioError if one is not a string."""
    names = own.data.get("extends")
    if isinstance(names, str):
        yield ("extends",), names
    elif isinstance(names, list):
        for index, name in enumerate(names):
            if not isinstance(name, str):
                raise _no_name(own, ("extends", index), "extends: the name of a scenario is needed")
            yield ("extends", index), name
    elif names is not None:
        raise _no_name(own, ("extends",), "extends must be the name of a scenario or a list of names")


def _too_many_layers(own: MergedSource, path: KeyPath) -> ScenarioError:
    return ScenarioError([own.fault("too-many-layers", path, f"the `extends` chain has more than {MAX_LAYERS} files")])


def _no_name(own: MergedSource, path: KeyPath, needed: str) -> ScenarioError:
    """Return the error for a value that should be a scenario name."""
    from sim.scenario.models.introspection import describe_value

    return ScenarioError([own.fault("wrong-type", path, f"{needed}, not {describe_value(own.value(path))}")])


def _parent(
    own: MergedSource, path: KeyPath, name: str, file: Path | None, way: tuple[Extending, ...], together: ReadContext
) -> Resolved:
    """Read and resolve one parent."""
    try:
        found = _find(name, file)
    except ScenarioError as error:
        (fault,) = error.faults
        raise ScenarioError([own.fault(fault.key, path, f"extends: {fault.message}", fault.suggestion)]) from None
    step = Extending(Path() if file is None else file.resolve(), own.where(path))
    for passed in (*way, step):
        if passed.file == found.resolve():
            message = f"{quote(name)} forms a cycle: it is already extended by {passed.where}"
            if passed is step:
                message = f"{quote(name)} is this scenario itself"
            raise ScenarioError([own.fault("endless-extends", path, message)])
    if len(way) >= MAX_LAYERS:
        raise _too_many_layers(own, path)
    if file is not None and (warning := _second_meaning(own, path, name, file)) and warning not in own.warnings:
        own.warnings += (warning,)
    if found not in together.parents:
        together.parents[found] = _resolved(together.written(found), found, (*way, step), together)
    return together.parents[found]


def _second_meaning(own: MergedSource, path: KeyPath, name: str, file: Path) -> Diagnostic | None:
    """Return a warning if a parent's name means a file beside `file`, while commands take it for another scenario."""
    beside = find_beside(name, file)
    if beside is None or beside == file.parent / name or find_archive(file):  # an archive holds only the parents that it means
        return None
    try:
        other = find_elsewhere(name, file)
    except ScenarioError:  # a fault of an installed scenario is no concern of a file that does not use it
        return None
    if other is None or other.resolve() == beside.resolve():
        return None
    written, kind = beside.relative_to(file.parent).as_posix(), "shipped" if shipped_id(other) else "installed"
    message = f"extends: {quote(name)} is read as {written} beside this file, but is also the id of one of the {kind} scenarios"
    hint = f"write `extends: {written}` if that is meant; for the {kind} one, rename or move {written.partition('/')[0]}"
    return own.fault("ambiguous-name", path, message, hint, severity="warning")


def _find(name: str, file: Path | None) -> Path:
    """Find a parent's main file in the scenario's own folder, or else among the shipped and installed scenarios."""
    found = find_parent(name, file)
    if found is not None:
        return found
    if file is not None and name == file.name:
        raise ScenarioError([Diagnostic("error", "endless-extends", None, f"{quote(name)} is this scenario itself")])
    where = "shipped (a scenario given as text cannot extend a file)" if file is None else "shipped, installed or in this folder"
    raise ScenarioError([unknown(name, where)])


def _refuse_too_large(own: MergedSource, layers: tuple[Layer, ...]) -> None:
    """Raise ScenarioError if the layers together exceed the size limit."""
    documents = {id(document): document for layer in layers for document, _ in layer.written.origins.values()}
    if sum(len(document.places) for document in documents.values()) > MAX_NODES_IN_ALL:
        message = f"including what it extends, the scenario has more than {MAX_NODES_IN_ALL} keys and values"
        raise ScenarioError([own.fault("too-many-nodes", ("extends",), message)])
