"""The steps from each older scenario format to the next.

A step edits the text of the files rather than their data, so that `article4 upgrade` keeps comments and layout. The loader
makes the same changes in memory, so a scenario means the same before and after it is upgraded on disk.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError, Source, SourceLocation
from sim.scenario.migration.aliases import Aliases
from sim.scenario.migration.parsed_text import ParsedText
from sim.scenario.migration.rewrite_keys import rewrite_keys
from sim.scenario.migration.rewriting import Edit, Files, apply_keeping_comments, insert_pair
from sim.scenario.migration.upgrade_keys import Inherited, find_former_removals, look_up_in
from sim.scenario.migration.upgrade_law import check_charters, law_by_cases, old_law
from sim.scenario.migration.upgrade_paths import paths_by_cases
from sim.scenario.reader.document import Document, FileDocument
from sim.scenario.reader.formats import FIRST_WITH_NEW_KEYS, FORMAT, FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.renamed_keys import ROOT
from sim.scenario.reader.strict_yaml import read_text, with_whole_letters
from sim.utils.text_layout import with_unix_line_ends


class MigrationStep(NamedTuple):
    """The migration from one format to the next; `why` describes it for the user."""

    of: int
    why: str
    edits: Callable[["Files"], Iterable[tuple[Path, Edit]]]


class UpgradedText(NamedTuple):
    """The new text of a file, with Unix line ends, a description of each change, and warnings about its aliases."""

    text: str
    changes: list[str]
    warnings: list[Diagnostic]


def upgrade_texts(documents: Mapping[Path, FileDocument], parents: Sequence[Mapping[str, Any]]) -> dict[Path, UpgradedText]:
    """Rewrite the files of a scenario in the current format, with their comments, anchors and aliases.

    Args:
        documents: The main file, then the files that it includes.
        parents: The resolved data of each scenario that it extends, in the current format.

    Returns:
        The files that change.

    Raises:
        ScenarioError: The format is unknown, a part of the scenario cannot be converted, or a comment would be lost.
    """
    aliases = {path: _aliases_of(document) for path, document in documents.items()}
    migrated, changes = _migrate(documents, {path: aliases[path].expanded for path in documents}, parents, FORMAT)
    upgraded = {}
    for path in filter(changes.get, documents):
        text, warnings = aliases[path].restore(migrated[path].content.decode())
        if repr(_read_rewritten(text, documents[path].name).data) != repr(migrated[path].data):
            raise _refusal(documents[path].name, "its aliases would change their meaning", "write their values out")
        _refuse_lost_comments(aliases[path].source, text)
        upgraded[path] = UpgradedText(text, changes[path], warnings)
    return upgraded


def upgrade_documents(documents: Sequence[FileDocument], parents: Sequence[Mapping[str, Any]]) -> list[Document]:
    """Upgrade a scenario in memory, as far as that needs its text. Takes and raises the same as `upgrade_texts`.

    Returns:
        Documents with data in format 2, whose source locations still point into the user's files.
    """
    by_path = {Path(document.name): document for document in documents}
    texts = {path: _aliases_of(document).expanded for path, document in by_path.items()}
    migrated, changes = _migrate(by_path, texts, parents, FORMATS_WITH_OLD_KEYS[0])
    return [_relocate(migrated[path], old) if changes[path] else old for path, old in by_path.items()]


def _aliases_of(document: FileDocument) -> Aliases:
    return Aliases(document.name, with_whole_letters(with_unix_line_ends(document.content.decode())))


def _migrate(
    documents: Mapping[Path, FileDocument], texts: dict[Path, str], parents: Sequence[Mapping[str, Any]], to: int
) -> tuple[dict[Path, FileDocument], dict[Path, list[str]]]:
    """Apply the steps up to a format to the documents' `texts` without aliases. Return the results and each one's changes."""
    main = next(iter(documents))
    current = dict(documents)
    changes: dict[Path, list[str]] = {path: [] for path in documents}
    # A file of the current format may still have old keys.
    for step in STEPS[min(format_of(documents[main]), FIRST_WITH_NEW_KEYS - 1) - 1 : to - 1]:
        planned = sorted({*step.edits(Files(main, current, texts, parents))}, reverse=True)
        for path, text in texts.items():
            if edits := [edit for file, edit in planned if file == path and edit.old != edit.new]:
                changes[path] += (
                    f"line {text.count(chr(10), 0, begin) + 1}: {new.strip() or 'nothing'}" for begin, _, new in edits
                )
                texts[path] = apply_keeping_comments(text, edits)
                current[path] = _read_rewritten(texts[path], documents[path].name)
    return current, changes


def _read_rewritten(text: str, name: str) -> FileDocument:
    """Parse a text that was edited here. Raises ScenarioError without the lines of that text, which the author never sees."""
    try:
        return read_text(text, name)
    except ScenarioError as error:
        fault = error.faults[0]
        cause = f"the result would be invalid near line {fault.place.line if fault.place else 1} ({fault.message})"
        raise _refusal(name, cause, "write that part with one key on each line") from None


def _refusal(name: str, cause: str, remedy: str) -> ScenarioError:
    place = SourceLocation(name, 1, 1)
    return ScenarioError([Diagnostic("error", "unknown-format", place, f"cannot convert this file: {cause}", remedy)])


def _refuse_lost_comments(old: Source, new: str) -> None:
    """Raise ScenarioError at the first comment of a file that its new text lacks."""
    remaining = Counter(ParsedText(new).comments.values())
    for offset, comment in ParsedText(old.text).comments.items():
        remaining[comment] -= 1
        if remaining[comment] < 0:
            message = "the upgrade would lose this comment, so no file was changed"
            remedy = "move the comment to the top of the file, and upgrade again"
            raise ScenarioError([old.fault("unknown-format", old.place_at(offset), message, remedy)])


def _relocate(new: Document, old: Document) -> Document:
    """Give each value the location that it, or its nearest ancestor, has in the original file."""
    places = {path: old.place(path) for path in new.places}
    key_places = {path: old.key_place(path) for path in new.key_places}
    return Document(new.data, places, old.lines, key_places, new.texts, old.doubts)


def format_of(document: Document) -> int:
    """Return the format that a main file declares. Raises ScenarioError for an unknown format."""
    if not isinstance(document.data, dict):
        raise ScenarioError([document.fault("wrong-type", (), "a scenario is a mapping, such as `id: my-scenario`")])
    found = document.data.get("format")
    if found is None:
        raise ScenarioError([document.fault("missing-key", (), "the scenario declares no format", f"write `format: {FORMAT}`")])
    if type(found) is not int or not 1 <= found <= FORMAT:
        message = f"format {found} is not supported: this version reads 1 to {FORMAT}"
        raise ScenarioError([document.fault("unknown-format", ("format",), message)])
    return found


def _law_by_cases(files: Files) -> Iterable[tuple[Path, Edit]]:
    """Migrate format 1 to 2: organise charters by case."""
    yield from _say_format(files, 2)
    check_charters(files)
    law = old_law(files)
    yield from law_by_cases(files, law)
    yield from paths_by_cases(files, law)


def _one_word_for_each_thing(files: Files) -> Iterable[tuple[Path, Edit]]:
    """Migrate format 2 or 3 to 4."""
    main = files.documents[files.main].data
    for text in find_former_removals(main):
        remedy = "write `past: null` there instead" if text.endswith(".past") else "delete it, since that key has no effect"
        path = ("remove", main["remove"].index(text))
        fault = files.documents[files.main].fault("unknown-format", path, "the upgrade cannot convert this path", remedy)
        raise ScenarioError([fault])
    is_old = main["format"] < FIRST_WITH_NEW_KEYS
    inherited = look_up_in(files.parents, main.get("replace"))
    if is_old and _would_be_measured(files, inherited):
        root = ParsedText(files.texts[files.main]).root
        key = next(key for key, _ in root.value if key.value == "format")
        comment = "  # history runs free; remove this line to make the events its record"
        yield files.main, insert_pair(root, key, "reference: none", comment)
    for file, document in files.documents.items():
        for edit in rewrite_keys(files.texts[file], document.data, ROOT, is_old, inherited):
            yield file, edit


def _would_be_measured(files: Files, inherited: Inherited) -> bool:
    """Return whether a scenario's history runs free for lack of a reference, which format 4 would measure unasked."""
    own = {key: value for one in files.documents.values() if isinstance(one.data, dict) for key, value in one.data.items()}
    is_settled = "reference" in own or inherited(("reference",)) is not None or inherited(("history",)) == "living"
    return own.get("history") == "living" and not is_settled


def _say_format(files: Files, number: int) -> Iterable[tuple[Path, Edit]]:
    """Set the format number in the main file."""
    root = ParsedText(files.texts[files.main]).root
    declared = next(value for key, value in root.value if key.value == "format")
    yield files.main, files.edit(files.main, declared, declared.value, str(number))


STEPS: tuple[MigrationStep, ...] = (
    MigrationStep(1, "charters are organised by case", _law_by_cases),
    MigrationStep(2, "keys are only added", lambda files: ()),
    MigrationStep(3, "one key for each thing; a card comes once by default", _one_word_for_each_thing),
    MigrationStep(4, "parameters are added and retired", lambda files: ()),
    MigrationStep(5, "parameters are added", lambda files: ()),
    MigrationStep(6, "the keys of fronts are added", lambda files: ()),
    MigrationStep(7, "a leader's character is added", lambda files: ()),
    MigrationStep(8, "keys of questions and rulers are added", lambda files: _say_format(files, FORMAT)),
)
"""The migration steps, in the order of the formats that they start from."""
if tuple(step.of for step in STEPS) != tuple(range(1, FORMAT)):
    raise AssertionError("every older format needs a migration to the next")
