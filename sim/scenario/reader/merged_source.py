"""The raw data of a scenario, merged from its files and `--set` overrides, with the source location of each value.

Locations survive the merge so that each error points to the file and line where the author can fix it.
"""

import marshal
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Literal

from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.scenario.reader.attachments import Problem, embed_borders, embed_pictures
from sim.scenario.reader.cache import read
from sim.scenario.reader.document import Document, KeyPath, as_mapping
from sim.scenario.reader.geojson import PropertyFilter
from sim.scenario.reader.renamed_keys import follow_path, list_former_keys
from sim.scenario.reader.strict_yaml import read_text
from sim.scenario.reader.text_files import bytes_of

MERGED = (
    *("retired", "routes", "stocks", "supplies", "budgets", "garrisons", "choices", "endings", "indicators", "facts"),
    "groups",
    "templates",
    "parameters",
    "flags",
    "variables",
    "clauses",
    "office_risks",
    *("labels", "words"),  # files are merged before their keys are brought to the current format
    "states",
    "pairs",
    "disputes",
    "organisations",
    "units",
    "bases",
    "actors",
    "hazards",
    "events",
    "questions",
    "measures",
    "expect",
    "bookmarks",
    "portraits",
    "threads",
    "cards",
)
"""The sections whose entries may be spread over several files."""
NOT_INCLUDED = {
    "include": "an included file cannot include other files",
    "extends": "only the main file may use `extends`",
    "remove": "only the main file may use `remove`",
    "replace": "only the main file may use `replace`",
}
SPREAD = ("goals", "objectives", "members")
"""Keys of an entry whose own entries may also be spread over several files."""
OWN_KEYS = ("format", "id", "title", "extends", "include", "remove", "replace", "retired", "watch")
"""Keys that describe the file itself, and are therefore not inherited."""
MAX_FILES = 40
MAX_NODES_IN_ALL = 400_000
"""Maximum number of keys, values and collections in all files of a scenario."""
Wanted = Callable[[str], bool]
"""A predicate that selects sections (top-level keys) of a scenario."""


@dataclass
class MergedSource:
    """The merged data, and the document that each value came from.

    `origins` maps a path to the document that supplies the values below it and to that document's root path: `()` for a file,
    or the overridden path for a `--set`. The longest matching path wins.
    """

    data: dict[str, Any]
    origins: dict[KeyPath, tuple[Document, KeyPath]] = field(default_factory=dict)
    never: set[str] = field(default_factory=set)
    """Placeholders for removed events that inherited entries still reference. They never fire."""
    warnings: tuple[Diagnostic, ...] = ()
    """Diagnostics about dropped keys: those of an earlier format, and those that name a file which cannot be used."""
    notes: tuple[str, ...] = ()
    """What became of inherited bookmarks and cards that do not simply fit."""
    english_texts: dict[KeyPath, str] = field(default_factory=dict)
    """If the scenario has catalogues, the texts that were looked up in them."""
    left_out: tuple[tuple[str, str], ...] = ()
    """The kind and id of each inherited part that no longer fits."""
    derived: dict[KeyPath, str] = field(default_factory=dict)
    """For each value that no file gives, what it was derived from."""
    is_saved: bool = False
    """Whether this is a save's scenario, in which nothing is derived."""
    neighbours_file: str = ""
    """The file of a shipped parent with further states, which enter when they are named (`merging.neighbours`)."""
    neighbours: tuple[str, ...] = ()
    """The states that have entered from it."""
    variants: tuple[tuple[str, ...], ...] = ()
    """The files of this scenario and of each parent in turn, for as long as they inherit their events."""

    def documents(self) -> list[Document]:
        """Return each document that supplies a value, once."""
        return [*{id(document): document for document, _ in self.origins.values()}.values()]

    def value(self, path: KeyPath) -> Any:
        """Return the value at a path, or None."""
        node: Any = self.data
        for part in path:
            try:
                node = node[part]
            except (KeyError, IndexError, TypeError):
                return None
        return node

    def mapping(self, *path: str) -> dict[str, Any]:
        """Return the mapping at a path, or an empty one if it is missing or of another type."""
        return as_mapping(self.value(path))

    def drop(self, path: KeyPath) -> None:
        """Remove the value at a path, if there is one."""
        holder = self.value(path[:-1]) if len(path) > 1 else self.data
        if isinstance(holder, dict) and path[-1] in holder:
            del holder[str(path[-1])]
            for other in [other for other in self.origins if other[: len(path)] == path]:
                del self.origins[other]

    def fault(
        self,
        key: str,
        path: KeyPath,
        message: str,
        suggestion: str | None = None,
        *,
        at_key: bool = False,
        severity: Literal["error", "warning"] = "error",
    ) -> Diagnostic:
        """Return a diagnostic located at a path's value or key, or at its nearest existing ancestor."""
        document, inside = self.inside(path)
        message = _as_written(message, path, (*self.origin(path)[1], *inside))
        return replace(document.fault(key, inside, message, suggestion, at_key=at_key, severity=severity), path=path)

    def where(self, path: KeyPath) -> str:
        """Format the file and line of a key."""
        document, inside = self.inside(path)
        place = document.key_place(inside)
        return f"{place.file} line {place.line}"

    def origin(self, path: KeyPath) -> tuple[Document, KeyPath]:
        """Return the document that supplies a path, and that document's root path."""
        prefix = path
        while prefix not in self.origins:
            prefix = prefix[:-1]
        return self.origins[prefix]

    def inside(self, path: KeyPath) -> tuple[Document, KeyPath]:
        """Return the document that supplies a path, and the longest prefix of the relative path that exists in it."""
        document, root = self.origin(path)
        return document, _inside(document, path[len(root) :])


def _as_written(message: str, path: KeyPath, written: KeyPath) -> str:
    """Make a message name a path by the keys that its file has, which may be those of an older format."""
    for depth in range(len(written), 0, -1):
        if written[depth - 1] in list_former_keys(path[depth - 1]):
            current = follow_path(written[:depth])[0]
            message = message.replace(".".join(map(str, current)), ".".join(map(str, written[:depth])))
    return message


def _inside(document: Document, path: KeyPath) -> KeyPath:
    """Return the longest prefix of a path that exists in a document, with the keys as the document has them.

    `1992:` is an integer in the file and a string in the merged data, and a file of an older format has the former keys.
    """
    node = document.data
    inside: KeyPath = ()
    for part in path:
        if isinstance(node, dict) and part not in node and isinstance(part, str) and part.isdecimal():
            part = int(part)
        if isinstance(node, dict) and part not in node:
            former = ["longitude"] if path[len(inside) :] == ("at", 0) else list_former_keys(part)
            part = next((old for old in former if old in node), part)
        if (*inside, part) not in document.places:
            break
        inside = (*inside, part)
        node = node[part]
    return inside


def read_scenario(path: Path, is_wanted: Wanted | None = None) -> MergedSource:
    """Read a main file and the files that it includes. Raises ScenarioError with every error.

    With `is_wanted`, an included file that clearly contains only other sections is skipped, along with its errors.
    """
    return _gathered(read(path), path.parent, is_wanted)


def read_scenario_text(text: str, name: str) -> MergedSource:
    """Read a scenario from a string, which cannot include files. `name` is used in messages. Raises ScenarioError."""
    return _gathered(read_text(text, name), None)


def merge_documents(documents: Sequence[Document]) -> MergedSource:
    """Merge a main document and those that it includes. Raises ScenarioError if they conflict."""
    written = MergedSource({}, {(): (documents[0], ())})
    faults: list[Diagnostic] = []
    for document in documents:
        _merge(written, document, faults)
    if faults:
        raise ScenarioError(faults)
    return written


def included_files(path: Path) -> Iterator[Path]:
    """Yield the valid includes of a main file, in order. Raises ScenarioError if it cannot be read."""
    main = read(path)
    names = _included(main)[:MAX_FILES] if isinstance(main.data, dict) else []
    return (path.parent / name for index, name in enumerate(names) if _include_fault(main, index, path.parent) is None)


def _gathered(main: Document, folder: Path | None, is_wanted: Wanted | None = None) -> MergedSource:
    """Merge the main document with those that it includes."""
    if not isinstance(main.data, dict):
        raise ScenarioError([main.fault("wrong-type", (), "a scenario is a mapping, such as `id: my-scenario`")])
    faults: list[Diagnostic] = []
    written = MergedSource({}, {(): (main, ())})
    _merge(written, main, faults)
    nodes = len(main.places)
    names = _included(main)
    if len(names) > MAX_FILES:
        raise ScenarioError([main.fault("bad-include", ("include", MAX_FILES), f"more than {MAX_FILES} files")])
    for index, name in enumerate(names):
        fault = _include_fault(main, index, folder)
        if fault is not None:
            faults.append(fault)
            continue
        assert folder is not None
        try:
            if is_wanted is not None and not _may_hold(folder / name, is_wanted):
                continue
            document = read(folder / name)
        except ScenarioError as error:
            faults += error.faults
            continue
        nodes += len(document.places)
        if nodes > MAX_NODES_IN_ALL:
            message = f"with this file the scenario has more than {MAX_NODES_IN_ALL} keys and values"
            raise ScenarioError([main.fault("too-many-nodes", ("include", index), message)])
        _merge(written, document, faults)
    if faults:
        raise ScenarioError(faults)
    return with_files(written, folder)


def with_files(written: MergedSource, folder: Path | None) -> MergedSource:
    """Embed the pictures that a scenario names, and add their errors to its `warnings`."""
    _note_problems(written, embed_pictures(written.data, written.origins, folder))
    return written


def add_borders(written: MergedSource, folder: Path | None, own_columns: PropertyFilter) -> None:
    """Like `with_files`, for the borders. They wait for the parents, because `own_columns` depends on the inherited states."""
    _note_problems(written, embed_borders(written.data, written.origins, folder, own_columns))


def _note_problems(written: MergedSource, problems: Iterable[Problem | Diagnostic]) -> None:
    for problem in problems:
        if isinstance(problem, Problem):
            problem = written.fault(problem.key, problem.path, problem.message, problem.remedy)
        written.warnings += (problem,)


_INDENT = re.compile(rb"\n( *)[^ \n#]")
"""Matches the indentation of a line that is neither empty nor a comment."""
_AT_THE_MARGIN = re.compile(rb"\n(?=[^ \n#])(?:([a-z]+):(?=\s))?")
"""Matches such a line without indentation, and captures its key if it is a plain one."""


def _may_hold(path: Path, is_wanted: Wanted) -> bool:
    """Return False if a file's sections can be found without parsing it and none of them is wanted.

    If the first key is unindented, all sections are. Any other unindented line might be a section.
    """
    content = b"\n" + bytes_of(path, str(path)).replace(b"\r", b"\n")
    first = _INDENT.search(content)
    if first is None or first[1]:
        return True
    return any(key not in MERGED or is_wanted(key) for key in map(bytes.decode, _AT_THE_MARGIN.findall(content)))


def _included(main: Document) -> list[str]:
    """Return the names under `include:`, or none if they are not a list of strings (validation reports that)."""
    names = main.data.get("include")
    if isinstance(names, list) and all(isinstance(name, str) for name in names):
        return names
    return []


def _include_fault(main: Document, place: int, folder: Path | None) -> Diagnostic | None:
    """Return the error for an include that is outside the folder, duplicated or missing; otherwise None."""
    names = _included(main)
    name, path = names[place], ("include", place)
    if folder is None:
        return main.fault("bad-include", path, "a scenario without a folder cannot include files")
    if name != Path(name).name or name in ("", ".", "..") or "\\" in name or "\0" in name:
        message = f"{quote(name)} is not a plain file name: only files in the same folder can be included"
        return main.fault("bad-include", path, message)
    real = (folder / name).resolve()
    if name in names[:place] or real == Path(main.place(()).file).resolve():
        return main.fault("bad-include", path, f"{quote(name)} is included twice")
    if not (folder / name).exists():
        others = [entry.name for entry in folder.iterdir() if entry.suffix == ".yaml" and entry.name not in names]
        return main.fault("missing-file", path, f"there is no file {quote(name)} in this folder", did_you_mean(name, others))
    if real.parent != folder.resolve():
        return main.fault("bad-include", path, f"{quote(name)} points outside the scenario's folder")
    return None


def _merge(written: MergedSource, document: Document, faults: list[Diagnostic]) -> None:
    """Merge a document. A section's entries may come from several files, but each entry only once."""
    data = document.data if document.texts is None else marshal.loads(document.texts)
    if not isinstance(data, dict):
        faults.append(document.fault("wrong-type", (), "an included file is a mapping, such as `states:`"))
        return
    if document.texts is None:
        faults += _become_one(data, (), document)
        return
    for key, value in data.items():
        path = (key,)
        if key in NOT_INCLUDED and written.origins[()][0] is not document:
            faults.append(document.fault("nested-include", path, NOT_INCLUDED[key], at_key=True))
        elif key not in written.data:
            written.data[key] = dict(value) if isinstance(value, dict) else value
            written.origins[path] = (document, ())
        elif key in MERGED and isinstance(value, dict) and isinstance(written.data[key], dict):
            _merge_entries(written, document, key, value, faults)
        else:
            faults.append(_given_twice(written, document, path))


def _merge_entries(
    written: MergedSource, document: Document, section: str, entries: dict[str, Any], faults: list[Diagnostic]
) -> None:
    """Add entries to a section that another file has already started."""
    for name, entry in entries.items():
        _merge_entry(written, document, (section, name), entry, faults)


def _merge_entry(written: MergedSource, document: Document, path: KeyPath, entry: Any, faults: list[Diagnostic]) -> bool:
    """Add an entry, or more keys to an entry from another file. Return False if a key is duplicated."""
    holder, name = written.value(path[:-1]), path[-1]
    if name not in holder:
        holder[name] = entry
        written.origins[path] = (document, ())
        return True
    is_open = len(path) == 2 or name in SPREAD
    if not is_open or not isinstance(entry, dict) or not isinstance(holder[name], dict):
        faults.append(_given_twice(written, document, path))
        return False
    return all(_merge_entry(written, document, (*path, key), value, faults) for key, value in entry.items())


def _given_twice(written: MergedSource, document: Document, path: KeyPath) -> Diagnostic:
    """Return the error for a key that two files define."""
    message = f"{quote(path[-1])} is given twice; first in {written.where(path)}"
    return document.fault("duplicate-key", _inside(document, path), message, at_key=True)


def _become_one(node: Any, path: KeyPath, document: Document) -> Iterator[Diagnostic]:
    """Yield errors for keys that collide when converted to strings, such as `1992:` and `"1992":`."""
    entries = enumerate(node) if isinstance(node, list) else node.items() if isinstance(node, dict) else ()
    texts = set()
    for key, item in entries:
        here = (*path, key)
        if str(key) in texts:
            yield document.fault("duplicate-key", here, f"the key {quote(key)} is given twice", at_key=True)
        texts.add(str(key))
        yield from _become_one(item, here, document)
