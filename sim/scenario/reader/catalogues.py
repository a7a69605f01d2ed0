"""Find and read the PO catalogues that translate a scenario.

A folder has them in `translations/<language>.po`, and a single file `pact.yaml` beside it as `pact.<language>.po`. The entries
are checked by the same rules as those of the interface (`sim.utils.language.catalogues`).
"""

import hashlib
import marshal
import os
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, SourceLocation, quote
from sim.scenario.reader.cache import stored_on_disk
from sim.scenario.reader.discovery import MAIN_FILE, shipped_id
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.reader.text_files import FORBIDDEN, MAX_BYTES
from sim.scenario.reader.yaml_tree import MAX_SCALAR
from sim.utils.language import catalogues as entry_checks
from sim.utils.language import po_files
from sim.utils.language.po_files import Key
from sim.utils.language.translation import ENGLISH, find_text_file, get_language, text_folders

FOLDER = "translations"
Problem = tuple[str, int, str, str, str]
"""The diagnostic code, line, English text, cause and remedy of an entry that is not used."""


class CatalogueContent(NamedTuple):
    """The usable entries of a catalogue, the line of each, and the problems of the others."""

    translations: dict[Key, str]
    lines: dict[Key, int]
    problems: list[Problem]


@dataclass(frozen=True)
class Catalogue:
    """One version of a PO file, parsed on first use. If `refusal` gives a cause and a remedy, it has no entries."""

    file: Path
    language: str
    source: bytes
    refusal: tuple[str, str] | None = None

    @property
    def content(self) -> CatalogueContent:
        """The entries. They are shared and must not be modified."""
        if self.refusal is not None:
            return CatalogueContent({}, {}, [("bad-catalogue", 1, "", *self.refusal)])
        grammar = find_text_file(f"grammar.{self.language}.yaml")
        return _cached_content(self.source, self.language, grammar.read_bytes() if grammar else b"")

    @property
    def faults(self) -> list[Diagnostic]:
        """A warning for each entry that cannot be used, or one for the whole file."""
        return [self.warning(*problem) for problem in self.content.problems]

    def warning(self, code: str, line: int, english: str, cause: str, remedy: str) -> Diagnostic:
        """Return the warning that an entry, or without `english` the file, is not used."""
        subject = f"the entry {quote(english)}" if english else "this catalogue" if line == 1 else "this entry"
        return Diagnostic("warning", code, SourceLocation(str(self.file), line, 1), f"{subject} is not used: {cause}", remedy)


class Translations:
    """The entries of a language's catalogues. Those of a later catalogue replace those of an earlier one."""

    def __init__(self, catalogues: Iterable[Catalogue], language: str) -> None:
        self.catalogues = [catalogue for catalogue in catalogues if catalogue.language == language]
        self.entries: dict[Key, str] = {}
        for catalogue in self.catalogues:
            self.entries |= catalogue.content.translations
        self._with_context = {english for context, english in self.entries if context}

    def key_for(self, path: KeyPath, english: str) -> Key:
        """Return the key that applies to a text: the one with its path as context if that exists, else the general one."""
        if english in self._with_context and (key := (context_of(path), english)) in self.entries:
            return key
        return "", english

    def look_up(self, path: KeyPath, english: str) -> str | None:
        """Return the translation of the text at a path, or None."""
        return self.entries.get(self.key_for(path, english))

    def sources_of(self, key: Key) -> list[tuple[Catalogue, int]]:
        """Return each catalogue that has an entry, with its line. The last one applies."""
        return [(one, line) for one in self.catalogues if (line := one.content.lines.get(key))]


def context_of(path: KeyPath) -> str:
    """Return the context by which an entry applies to only one text, such as `cards.strike.title`."""
    return ".".join(map(str, path))


def _locations(main: Path) -> list[tuple[Path, str]]:
    """Return the folders of a scenario's catalogues, each with the prefix of their names. A later one takes precedence."""
    locations = [(main.parent / FOLDER, "") if main.name == MAIN_FILE else (main.parent, f"{main.stem}.")]
    *own_folders, _ = text_folders()
    return locations + [(folder, f"{name}.") for folder in own_folders if (name := shipped_id(main))]


def catalogue_file(main: Path, language: str) -> Path:
    """Return where a scenario's catalogue is written. That of a shipped one goes into `ARTICLE4_TEXTS` if that is set."""
    folder, prefix = _locations(main)[-1]
    return folder / f"{prefix}{language}.po"


def catalogue_files(main: Path) -> list[Path]:
    """Return the catalogues of the scenario with this main file."""
    return [file for folder, prefix in _locations(main) for file in _list_files(folder, prefix)]


def catalogues_of(main: Path) -> tuple[Catalogue, ...]:
    """Read the catalogues of the scenario with this main file."""
    home = main.parent
    return tuple(read_catalogue_file(file, home if file.parent == home / FOLDER else None) for file in catalogue_files(main))


def built_in_catalogues(name: str) -> list[Catalogue]:
    """Read the catalogues `<name>.<language>.po` that lie beside those of the interface."""
    return [read_catalogue_file(file) for folder in reversed(text_folders()) for file in _list_files(folder, f"{name}.")]


def _list_files(folder: Path, prefix: str) -> list[Path]:
    try:
        names = sorted(os.listdir(folder))
    except OSError:
        return []
    return [folder / name for name in names if name.startswith(prefix) and name[len(prefix) :].partition(".")[2] == "po"]


def read_catalogue_file(file: Path, home: Path | None = None) -> Catalogue:
    """Read a catalogue. Links must not lead out of `home`, by default its folder, because scenarios are passed around."""
    language = file.stem.rpartition(".")[2]
    try:
        if language == ENGLISH or language not in LANGUAGE_CODES:
            refusal = f"{quote(language)} is no language to translate into", "name it by a two-letter code of ISO 639-1"
        elif not file.is_file() or not file.resolve().is_relative_to((home or file.parent).resolve()):
            refusal = "it is not a file in the scenario's folder", "copy the catalogue there, instead of linking to it"
        elif file.stat().st_size > MAX_BYTES:
            refusal = f"it has more than {MAX_BYTES // 10**6} MB", "delete its obsolete entries"
        else:
            return Catalogue(file, language, file.read_bytes())
    except OSError as error:
        refusal = f"it cannot be read ({error.strerror})", "check its permissions"
    return Catalogue(file, language, b"", refusal)


@cache
def _parser_digest() -> bytes:
    """Return the digest of the code that parses and checks entries, so that versions do not share cached results."""
    files = (__file__, entry_checks.__file__, po_files.__file__)
    return hashlib.sha256(b"".join(Path(str(file)).read_bytes() for file in files)).digest()


@lru_cache(maxsize=32)
def _cached_content(source: bytes, language: str, grammar: bytes) -> CatalogueContent:
    key = b"\0".join((_parser_digest(), grammar, source))
    return CatalogueContent(*marshal.loads(stored_on_disk(key, lambda: marshal.dumps(tuple(_parse(source, language))))))


def _parse(source: bytes, language: str) -> CatalogueContent:
    """Sort the entries of a PO file into the usable ones and the problems. Untranslated ones are neither."""
    content = CatalogueContent({}, {}, [])
    try:
        entries = list(po_files.split_entries(po_files.decode_po(source)))
    except (UnicodeError, LookupError) as error:
        cause, remedy = f"its encoding is not the declared one ({error})", "save it as UTF-8, with `charset=UTF-8` in its header"
        return content._replace(problems=[("bad-catalogue", 1, "", cause, remedy)])
    if not any("msgid" in entry.texts for entry in entries):
        cause, remedy = "it is empty, or not a PO file", "restore it, or delete it and run `article4 translate`"
        return content._replace(problems=[("bad-catalogue", 1, "", cause, remedy)])
    for entry in entries:
        key, translation = entry.key, entry.texts.get("msgstr", "")
        if problem := next(_find_problems(entry, language, content.translations.get(key)), None):
            content.problems.append((problem[0], entry.line, key[1], *problem[1:]))
        elif key[1] and translation.strip():
            content.translations[key], content.lines[key] = translation, entry.line
    return content


def is_usable(english: str, translation: str, language: str) -> bool:
    """Return whether a catalogue can hold a translation."""
    entry = po_files.PoEntry(1, {"msgid": english, "msgstr": translation})
    return bool(translation.strip()) and not any(_find_problems(entry, language, None))


def _find_problems(entry: po_files.PoEntry, language: str, earlier: str | None) -> Iterator[tuple[str, str, str]]:
    """Yield the code, cause and remedy of each reason not to use an entry. `earlier` is the translation that its key has."""
    english, translation = entry.texts.get("msgid"), entry.texts.get("msgstr")
    if entry.bad_line or english is None or translation is None:
        cause = f"line {entry.bad_line} is not PO syntax" if entry.bad_line else "it needs one msgid and one msgstr"
        escapes = 'with \\" for a quotation mark and \\\\ for a backslash'
        yield "bad-catalogue", cause, f'write msgid "English" and msgstr "translation", {escapes}'
    elif english and translation:
        if earlier not in (None, translation):
            yield "bad-catalogue", "an earlier entry translates the same text", "delete one, or give it a msgctxt"
        if entry.is_fuzzy:
            yield "fuzzy-translation", "it is marked fuzzy", "review the translation, and remove the mark"
        if "{" in english + translation:
            if cause := entry_checks.find_placeholder_problem(translation, (english,), get_language(language).grammar):
                yield "bad-translation", cause, "copy the words in braces from the English text"
        # A save holds its scenario, which must pass the reader's limits again.
        if forbidden := FORBIDDEN.search(translation):
            yield "bad-translation", f"it has the character U+{ord(forbidden[0]):04X}", "delete this invisible character"
        if len(translation) > MAX_SCALAR:
            yield "bad-translation", f"it has more than {MAX_SCALAR} characters", "shorten the translation"
