"""The steps from each older scenario format to the next.

A step edits the text of the files rather than their data, so that `article4 upgrade` keeps comments and layout. The loader
makes the same changes in memory, so a scenario means the same before and after it is upgraded on disk.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from sim.scenario.errors import ScenarioError
from sim.scenario.migration.old_paths import rename_draft_key
from sim.scenario.migration.rewrite_keys import rewrite_keys
from sim.scenario.migration.rewriting import Edit, Files, with_edits
from sim.scenario.migration.upgrade_keys import Inherited, look_up_in
from sim.scenario.migration.upgrade_law import check_charters, law_by_cases, old_law
from sim.scenario.migration.upgrade_paths import overrides, paths_by_cases
from sim.scenario.reader.document import Document, FileDocument
from sim.scenario.reader.formats import FORMAT, FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.renamed_keys import ROOT
from sim.scenario.reader.strict_yaml import read_text, with_whole_letters
from sim.utils.text_layout import with_unix_line_ends


class MigrationStep(NamedTuple):
    """The migration from one format to the next; `why` describes it for the user."""

    of: int
    why: str
    edits: Callable[["Files"], Iterable[tuple[Path, Edit]]]


DRAFT = 0
"""The format of files from before the first release, which declare none."""


def upgrade_texts(
    documents: Mapping[Path, FileDocument], parents: Sequence[Mapping[str, Any]], to: int = FORMAT
) -> tuple[dict[Path, str], dict[Path, list[str]]]:
    """Rewrite the files of a scenario in the current format.

    Args:
        documents: The main file, then the files that it includes.
        parents: The resolved data of each scenario that it extends, in the current format.
        to: The format at which to stop.

    Returns:
        The new text of each file, with Unix line ends, and a description of each change to it.

    Raises:
        ScenarioError: The format is unknown, or a part of the scenario cannot be converted.
    """
    main = next(iter(documents))
    current = dict(documents)
    texts = {path: with_unix_line_ends(document.content.decode()) for path, document in documents.items()}
    changes: dict[Path, list[str]] = {path: [] for path in documents}
    # A file of the current format may still have deprecated keys.
    for step in STEPS[min(format_of(documents[main]), FORMAT - 1) : to]:
        for path, text in texts.items():
            texts[path] = with_whole_letters(text)
            if texts[path].encode() != current[path].content:
                current[path] = read_text(texts[path], documents[path].name)
        # A YAML alias yields the same edit once for each use.
        for path, edit in sorted({*step.edits(Files(main, current, dict(texts), parents))}, reverse=True):
            if edit.old != edit.new:
                changes[path].append(f"line {texts[path].count(chr(10), 0, edit.begin) + 1}: {edit.new.strip() or 'nothing'}")
                texts[path] = with_edits(texts[path], [edit])
    return texts, changes


def upgrade_documents(documents: Sequence[FileDocument], parents: Sequence[Mapping[str, Any]]) -> list[Document]:
    """Upgrade a scenario in memory, as far as that needs its text. Takes and raises the same as `upgrade_texts`.

    Returns:
        Documents with data in format 2, whose source locations still point into the user's files.
    """
    by_path = {Path(document.name): document for document in documents}
    texts, changes = upgrade_texts(by_path, parents, FORMATS_WITH_OLD_KEYS[0])
    return [_relocate(read_text(texts[path], old.name), old) if changes[path] else old for path, old in by_path.items()]


def _relocate(new: Document, old: Document) -> Document:
    """Give each value the location that it, or its nearest ancestor, has in the original file."""
    places = {path: old.place(path) for path in new.places}
    return Document(new.data, places, old.lines, {path: old.key_place(path) for path in new.key_places}, new.texts)


def format_of(document: Document) -> int:
    """Return the format that a main file declares; drafts declare none. Raises ScenarioError for an unknown format."""
    if not isinstance(document.data, dict):
        raise ScenarioError([document.fault("wrong-type", (), "a scenario is a mapping, such as `id: my-scenario`")])
    found = document.data.get("format", DRAFT)
    if type(found) is not int or not DRAFT <= found <= FORMAT:
        message = f"format {found} is not supported: this version reads 1 to {FORMAT}, and upgrades unnumbered drafts"
        raise ScenarioError([document.fault("unknown-format", ("format",), message)])
    return found


def _from_drafts(files: Files) -> Iterable[tuple[Path, Edit]]:
    """Migrate format 0 to 1: declare the format and rename keys."""
    yield from _say_format(files, 1)
    for file, document in files.documents.items():
        for path, place in document.key_places.items():
            if name := rename_draft_key(path):
                yield file, files.edit(file, place, str(path[-1]), name)
        for begin, override in overrides(files.texts[file]):
            *way, last = override.partition("=")[0].split(".")
            if name := rename_draft_key((*way, last)):
                yield file, Edit(begin + len(".".join((*way, ""))), last, name)


def _law_by_cases(files: Files) -> Iterable[tuple[Path, Edit]]:
    """Migrate format 1 to 2: organise charters by case."""
    yield from _say_format(files, 2)
    check_charters(files)
    law = old_law(files)
    yield from law_by_cases(files, law)
    yield from paths_by_cases(files, law)


def _one_word_for_each_thing(files: Files) -> Iterable[tuple[Path, Edit]]:
    """Migrate format 2 or 3 to 4."""
    yield from _say_format(files, FORMAT)
    main = files.documents[files.main].data
    inherited = look_up_in(files.parents, main.get("replace"))
    if main["format"] < FORMAT and _would_be_measured(files, inherited):
        place = files.documents[files.main].key_place(("format",))
        is_flow = files.texts[files.main].lstrip().startswith("{")
        separator = ", " if is_flow else "  # history runs free; remove this line to make the events its record\n"
        yield (
            files.main,
            files.edit(files.main, place, "", f"reference: none{separator}{' ' * (place.column - 1) * (not is_flow)}"),
        )
    for file, document in files.documents.items():
        for edit in rewrite_keys(files.texts[file], document.data, ROOT, main["format"] < FORMAT, inherited):
            yield file, edit


def _would_be_measured(files: Files, inherited: Inherited) -> bool:
    """Return whether a scenario's history runs free for lack of a reference, which format 4 would measure unasked."""
    own = {key: value for one in files.documents.values() if isinstance(one.data, dict) for key, value in one.data.items()}
    is_settled = "reference" in own or inherited(("reference",)) is not None or inherited(("history",)) == "living"
    return own.get("history") == "living" and not is_settled


def _say_format(files: Files, number: int) -> Iterable[tuple[Path, Edit]]:
    """Set the format number in the main file."""
    document = files.documents[files.main]
    if "format" in document.data:
        yield files.main, files.edit(files.main, document.place(("format",)), str(document.data["format"]), str(number))
    else:
        yield files.main, files.edit(files.main, document.key_place((next(iter(document.data)),)), "", f"format: {number}\n")


STEPS: tuple[MigrationStep, ...] = (
    MigrationStep(DRAFT, "files declare their format; some keys are renamed", _from_drafts),
    MigrationStep(1, "charters are organised by case", _law_by_cases),
    MigrationStep(2, "keys are only added", lambda files: ()),
    MigrationStep(3, "one key for each thing; a card comes once by default", _one_word_for_each_thing),
)
"""The migration steps, indexed by the format that each starts from."""
if tuple(step.of for step in STEPS) != tuple(range(FORMAT)):
    raise AssertionError("every older format needs a migration to the next")
