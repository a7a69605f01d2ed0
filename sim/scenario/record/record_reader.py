"""Validate a record file against its schema, with the scenario reader's diagnostics: file, line, cause and remedy."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal, NamedTuple, TypeVar, get_args, get_origin

from pydantic import ValidationError

from sim.scenario.errors import Diagnostic, ScenarioError, nearest, quote
from sim.scenario.models.introspection import describe_value
from sim.scenario.reader.amount_suggestions import cut_number
from sim.scenario.reader.cache import parse_record, read
from sim.scenario.reader.document import Document, KeyPath
from sim.scenario.reader.ignore_comments import without_ignored
from sim.scenario.reader.text_files import MAX_FAULTS, bytes_of
from sim.scenario.record.record_schema import NOTES, Entry
from sim.scenario.record.record_values import folded, misspelling_of
from sim.scenario.treatment import answered, refused
from sim.utils.input_warnings import warn_about_input

Model = TypeVar("Model", bound=Entry)
Severity = Literal["error", "warning"]

NEEDED = {
    "string": ("text", "put it in quotes"),
    "bool": ("true or false", "write true or false"),
    "list": ("a list", "begin each row with a dash"),
}
"""What a value must be, and the remedy, by the first word of Pydantic's error type."""
EXAMPLES: dict[str | int, str] = {"": "records: [...]", "decision": "{outcome: deployment}", "troops": "{total: 2500}"}
"""Examples of mappings, by key."""
SHARED_KEYS = ("id", "date", "type")
"""Fields of a row that also make sense as notes inside its parts."""


class RecordError(Exception):
    """A record is invalid or cannot be replayed. The message gives the location, the cause and the remedy."""

    faults: tuple[Diagnostic, ...] = ()
    """The diagnostics, errors first. Empty if the error has no place in the file."""


class RecordSource(NamedTuple):
    """A mapping in a record file, for locating diagnostics."""

    document: Document
    path: KeyPath = ()

    def at(self, *keys: str | int) -> "RecordSource":
        """Return the source of a value inside this one."""
        return RecordSource(self.document, (*self.path, *keys))

    @property
    def value(self) -> Any:
        """The value as written, or None if there is none."""
        node = self.document.data
        with suppress(KeyError, IndexError, TypeError):
            for part in self.path:
                node = node[part]
            return node
        return None

    @property
    def name(self) -> str:
        """The path for messages, with a row's id instead of its index."""
        parts = [str(part) for part in self.path]
        if parts[:1] == ["records"] and len(parts) > 1:
            row = RecordSource(self.document, (*self.path[:2], "id")).value
            parts[:2] = [row if isinstance(row, str) and row else f"row {int(parts[1]) + 1}"]
        return ".".join(parts) or "the record"

    def fault(self, code: str, cause: str, remedy: str, severity: Severity = "error", at_key: bool = False) -> Diagnostic:
        """Return a diagnostic at this value. `cause` follows its name in the message."""
        return self.document.fault(code, self.path, f"{self.name} {cause}", remedy, at_key=at_key, severity=severity)


def read_record(file: Path, schema: type[Model]) -> tuple[Model, RecordSource, list[Diagnostic]]:
    """Read and validate a record.

    Returns:
        The record, its source, and diagnostics for the caller to add to and pass to `report`. The first two are shared.

    Raises:
        RecordError: The file is not YAML, or does not match the schema.
        OSError: The file cannot be read.
    """
    file.open("rb").close()  # the scenario reader would turn the OSError into a diagnostic
    try:
        record, source, faults = _validated(str(file), bytes_of(file, str(file)), schema)
    except ScenarioError as error:
        raise error_of(error.faults) from None
    return record, source, [*faults]


@lru_cache(maxsize=2)  # a batch with a late start reads its record twice
def _validated(name: str, content: bytes, schema: type[Model]) -> tuple[Model, RecordSource, list[Diagnostic]]:
    source = RecordSource(parse_record(name, content))
    keys = [*_unknown_keys(source, schema)]
    faults = [fault for fault, _ in keys] + [*_repeated_ids(source)]
    try:
        return schema.model_validate(source.value), source, faults
    except ValidationError as error:
        explained = {meant for _, meant in keys}
        invalid = dict.fromkeys(_diagnostic(source, issue) for issue in error.errors() if issue["loc"] not in explained)
        by_place = {(fault.place, fault.key == "missing-key" and fault.message): fault for fault in reversed(invalid)}
        raise error_of([*faults, *by_place.values()]) from None


def report(faults: Sequence[Diagnostic], kind: type[RecordError] = RecordError) -> None:
    """Raise `kind` if a diagnostic refuses the record; otherwise issue each that goes with the answer as an `InputWarning`."""
    files = {fault.place.file for fault in faults if fault.place is not None and fault.severity == "warning"}
    faults = without_ignored(faults, (read(Path(file)) for file in files))
    if errors := refused(faults):
        raise error_of([*errors, *answered(faults)], kind)
    for fault in _in_order(answered(faults)):
        warn_about_input(fault.render())


def error_of(faults: Iterable[Diagnostic], kind: type[RecordError] = RecordError) -> RecordError:
    """Return the exception for some diagnostics."""
    ordered = _in_order(faults)
    error = kind("\n".join(fault.render() for fault in ordered))
    error.faults = tuple(ordered)
    return error


def _in_order(faults: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Return up to `MAX_FAULTS` diagnostics, errors first and then by line. An ignored key is reported only once."""
    distinct: dict[object, Diagnostic] = {}
    for fault in faults:
        is_note = fault.key == "unread-key"
        distinct.setdefault((fault.message.rpartition(".")[2], fault.suggestion) if is_note else fault, fault)
    return sorted(distinct.values(), key=lambda fault: (fault.severity != "error", fault.place or ("", 0, 0)))[:MAX_FAULTS]


def _diagnostic(root: RecordSource, issue: Mapping[str, Any]) -> Diagnostic:
    """Convert one of Pydantic's errors."""
    source, kind = root, issue["type"]
    for part in issue["loc"]:  # skips union tags and the keys that a shorthand leaves out
        if source.at(part).path in root.document.places:
            source = source.at(part)
    if kind == "record":
        return source.fault(issue["ctx"]["code"], issue["ctx"]["cause"], issue["ctx"]["remedy"])
    if kind == "missing":
        remedy = "add it; `article4 show schema --of record` and `--of alliances` describe the keys"
        return source.fault("missing-key", f"lacks the key {quote(issue['loc'][-1])}", remedy, at_key=True)
    if kind.endswith("too_short"):
        return source.fault("wrong-length", "is empty", "fill it in")
    example = EXAMPLES.get(source.path[-1] if source.path else "", "{key: value, ...}")
    needed, remedy = NEEDED.get(kind.partition("_")[0], ("a mapping", f"write it as `{example}`"))
    return source.fault("wrong-type", f"must be {needed}, not {describe_value(source.value)}", remedy)


def unknown_label(source: RecordSource, value: str, known: Sequence[str], effect: str) -> Diagnostic:
    """Return an error for a misspelt label, and for any other a warning that ends with its `effect`."""
    if meant := misspelling_of(value, known):
        return source.fault("unknown-name", f"cannot be {quote(value)}", f"did you mean {quote(meant)}?")
    return source.fault("unknown-name", f"is {quote(value)}, {effect}", f"write one of {', '.join(known)}", "warning")


def _repeated_ids(root: RecordSource) -> Iterator[Diagnostic]:
    """Yield an error for each row that has the id of an earlier one."""
    rows, lines = root.at("records").value, dict[str, int]()
    for index in range(len(rows) if isinstance(rows, list) else 0):
        source = root.at("records", index, "id")
        if isinstance(source.value, str):
            if source.value in lines:
                remedy = "remove one of the two rows, or give this one another id"
                yield source.fault("duplicate-key", f"is given twice; first at line {lines[source.value]}", remedy)
            lines.setdefault(source.value, root.document.place(source.path).line)


def _unknown_keys(
    source: RecordSource, schema: type[Entry], outer: Mapping[str, KeyPath] | None = None
) -> Iterator[tuple[Diagnostic, KeyPath | None]]:
    """Yield a diagnostic for each unexpected key in a mapping and its parts, with the path of the field that it stands for.

    A key is an error if it stands for a field that is missing. Any other key may be a note, and gets a warning.

    Args:
        source: The mapping.
        schema: Its schema.
        outer: The paths of the fields that the enclosing mapping lacks, which wrong indentation or braces may have put here.
    """
    data = source.value
    if not isinstance(data, dict):
        return
    fields, outer = schema.model_fields, outer or {}
    lacking = {name: source.at(name).path for name in fields if name not in data}
    required = [name for name in lacking if fields[name].is_required()]
    for key in data:
        cause, here = "is not a known key", source.at(key)
        if key in fields or str(key).startswith(("x-", "x_")):
            continue
        if key in (*NOTES, *schema.NOTE_KEYS):
            if meant := misspelling_of(key, lacking):
                yield here.fault("unread-key", "is ignored", f"did you mean {quote(meant)}?", "warning", at_key=True), None
            continue
        instead = schema.MISTAKEN_KEYS.get(folded(key), "")
        if instead and source.at(*instead.split(".")).value is not None:
            instead = ""
        place = source.document.key_place(here.path)
        if whole := cut_number(source.document.lines[place.line - 1], place.column - 1):
            yield here.fault("unknown-key", cause, f"a comma ends a value here: write {whole}", at_key=True), None
        elif isinstance(key, int) and data[key] is None:
            yield here.fault("unknown-key", cause, "a comma ends a value here: write a decimal point", at_key=True), None
        elif meant := misspelling_of(key, lacking) or instead or "".join(nearest(key, required, 1)):
            yield here.fault("unknown-key", cause, f"did you mean {quote(meant)}?", at_key=True), source.at(meant).path
        elif key in outer:
            yield here.fault("unknown-key", cause, "move it up one level", at_key=True), outer[key]
        elif data[key] is None and misspelling_of(str(key).partition(":")[0], lacking):
            yield here.fault("unknown-key", cause, "put a space after the colon", at_key=True), None
        else:
            remedy = f"the keys here are {', '.join(fields)}; begin the key of a note with x-"
            if data[key] is None:
                remedy = f"if it continues the value before the comma, put that value in quotes; {remedy}"
            yield here.fault("unread-key", f"{cause}, so it is ignored", remedy, "warning", at_key=True), None
    misplaced = {name: path for name, path in lacking.items() if name not in SHARED_KEYS}
    for name, field in fields.items():
        part, collection = _entry_in(field.annotation), get_origin(field.annotation)
        value = data.get(name)
        if part is not None and collection is None:
            yield from _unknown_keys(source.at(name), part, misplaced)
        elif part is not None and collection in (list, dict) and type(value) is collection:
            for index in value if isinstance(value, dict) else range(len(data[name])):
                yield from _unknown_keys(source.at(name, index), part)


def _entry_in(annotation: Any) -> type[Entry] | None:
    """Return the schema that a field's type is or contains, or None."""
    if get_origin(annotation) is None and isinstance(annotation, type) and issubclass(annotation, Entry):
        return annotation
    return next(filter(None, map(_entry_in, get_args(annotation))), None)
