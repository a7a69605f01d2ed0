"""Write or update the catalogue of a language, and move inline translations into it (`article4 translate`)."""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from functools import reduce
from operator import getitem
from pathlib import Path
from typing import NamedTuple

import yaml

from sim.authoring.inline_texts import remove_language
from sim.scenario.errors import Diagnostic, ScenarioError, quote
from sim.scenario.merging.extends import OLD_FORMATS, read_with_parents
from sim.scenario.models.translations import BuiltInTexts, find_texts
from sim.scenario.reader.cache import read
from sim.scenario.reader.catalogues import Catalogue, Translations, catalogue_file, context_of, is_usable, read_catalogue_file
from sim.scenario.reader.discovery import find, path_named
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.reader.strict_yaml import read_text
from sim.scenario.reader.text_places import TextPlace
from sim.scenario.reader.zip_archive import is_packed
from sim.utils.atomic_files import rewrite_file
from sim.utils.command_lines import quote_word
from sim.utils.language.po_editor import PoEditor, set_translation
from sim.utils.language.po_files import Key
from sim.utils.language.translation import ENGLISH, text_folders
from sim.utils.text_layout import decode, with_unix_line_ends

HEADER = """\
# A comment gives the place of each text. Keep the words in braces, such as {whom}, as they are.
# To translate a text differently in one place, copy its entry and give the copy that place as its msgctxt."""
PLACE_COMMENT = re.compile(
    r"#\. (title|summary|briefing|premise|credit|[\w-]+\.\S*\w)( \(max( \d+\))?)?"
    r"|#\. (\(max )?\d+\)"  # the end of a line that version 0.3.0 wrapped
    r"|#: [^:]*\.\w+"
)
"""The comments that each update writes again. All others are a translator's."""


class SourceText(NamedTuple):
    """A text with the file that it is written in, and its path there. An inherited text has no path in a file."""

    place: TextPlace
    file: Path
    path_in_file: KeyPath | None


class CatalogueUpdate(NamedTuple):
    """The catalogue that was written, with the numbers of its entries and of the inline translations."""

    file: Path
    entries: int
    untranslated: int
    fuzzy: int
    moved: int
    inline: int
    """Inline translations that remain."""

    def describe(self) -> str:
        """Return the outcome as one line."""
        counts = {"untranslated": self.untranslated, "fuzzy": self.fuzzy, "moved here": self.moved, "left inline": self.inline}
        entries = f"{self.entries} {'entry' if self.entries == 1 else 'entries'}"
        return ", ".join([f"{self.file}: {entries}", *(f"{count} {what}" for what, count in counts.items() if count)])


def update_scenario_catalogue(scenario: str, language: str, move: bool = False, inherited: bool = False) -> CatalogueUpdate:
    """Write a scenario's catalogue, keeping the translations and translators' comments that it has.

    Args:
        scenario: A scenario's id, folder or file.
        language: A code of ISO 639-1.
        move: Whether to move the language's inline translations out of the YAML files.
        inherited: Whether to list the texts of the scenario's parents too.

    Raises:
        ScenarioError: The language is unknown, or the scenario or its catalogue cannot be read or changed.
        OSError: A file cannot be written.
    """
    _check_language(language)
    main = find(scenario)
    if (given := path_named(scenario)).is_file() and is_packed(given):
        raise _refusal("not-a-world", f"{scenario} is a packed scenario, which cannot be changed in place", "unzip it first")
    written, layers = read_with_parents(main)
    if move and read(main).data.get("format") in OLD_FORMATS:
        raise _refusal("unknown-format", f"{main} has an earlier format", f"run `article4 upgrade {quote_word(scenario)}` first")
    texts = []
    for place in find_texts(written.data):
        document, inside = written.inside(place.path)
        is_own = layers[-1].written.value(place.path) is not None
        texts.append(SourceText(place, Path(document.place(()).file), inside if is_own else None))
    file = catalogue_file(main, language)
    others = [catalogue for layer in layers for catalogue in layer.catalogues if catalogue.file != file]
    return _CatalogueWriter(file, language, str(written.data.get("id")), others).write(texts, move, inherited)


def update_built_in_catalogue(source: BuiltInTexts, language: str, move: bool = False) -> CatalogueUpdate:
    """Like `update_scenario_catalogue`, for the generic cards or goals."""
    _check_language(language)
    texts = [
        SourceText(place, file, place.path)
        for file, annotation in source.files.items()
        for place in find_texts(read(file).data, annotation)
    ]
    writer = _CatalogueWriter(text_folders()[0] / f"{source.name}.{language}.po", language, f"Article 4 {source.name}", ())
    return writer.write(texts, move, False)


def _check_language(language: str) -> None:
    """Raise ScenarioError unless a catalogue can have this language."""
    if language == ENGLISH or language not in LANGUAGE_CODES:
        remedy = "give a two-letter code of ISO 639-1 other than en, such as ru or de"
        raise _refusal("bad-catalogue", f"there can be no catalogue for the language {quote(language)}", remedy)


def _refusal(key: str, message: str, remedy: str) -> ScenarioError:
    return ScenarioError([Diagnostic("error", key, None, message, remedy)])


class _CatalogueWriter:
    """One update of one catalogue."""

    def __init__(self, file: Path, language: str, project: str, parents: Sequence[Catalogue]) -> None:
        self.file, self.language = file, language
        self.inherited = Translations(parents, language).entries
        source = HEADER.encode() + b'\nmsgid ""\nmsgstr ""'
        if file.exists():
            existing = read_catalogue_file(file)
            if faults := [replace(fault, severity="error") for fault in existing.faults if fault.key == "bad-catalogue"]:
                raise ScenarioError(faults)
            source = existing.source
        self.editor = PoEditor(file, source, language, project)

    def write(self, texts: list[SourceText], move: bool, with_inherited: bool) -> CatalogueUpdate:
        """Write the catalogue, and then the YAML files, so that no translation is lost if a write fails."""
        texts = [text for text in texts if text.place.english]
        inline = [text for text in texts if text.path_in_file and self.language in text.place.by_language]
        moving = [text for text in inline if move and self._can_move(text)]
        self._take_over(moving)
        paths = {text.place.path for text in moving}
        listed = [text for text in texts if text.place.path in paths or self.language not in text.place.by_language]
        keys = self._list_entries(listed, with_inherited)
        own = [text for text in texts if move and text.path_in_file]
        sources = {
            file: self._edit_source(file, [text for text in own if text.file == file], paths)
            for file in dict.fromkeys(text.file for text in own)
        }
        self.file.parent.mkdir(parents=True, exist_ok=True)
        rewrite_file(self.file, self.editor.format(keys))
        for file, (source, _) in sources.items():
            if source != with_unix_line_ends(decode(file.read_bytes())):
                rewrite_file(file, source.encode())
        moved = sum(count for _, count in sources.values())
        entries = [self.editor.entries[key] for key in keys]
        untranslated, fuzzy = sum(not any(entry.translations) for entry in entries), sum(entry.is_fuzzy for entry in entries)
        return CatalogueUpdate(self.file, len(entries), untranslated, fuzzy, moved, len(inline) - moved)

    def _inline(self, text: SourceText) -> str:
        return text.place.by_language[self.language]

    def _can_move(self, text: SourceText) -> bool:
        """Return whether the game and `msgfmt` accept an inline translation. The latter compares the outer line breaks."""
        pair = text.place.english, self._inline(text)
        has_same_breaks = len({(part.startswith("\n"), part.endswith("\n")) for part in pair}) == 1
        return has_same_breaks and is_usable(*pair, self.language)

    def _translation(self, key: Key) -> str:
        """Return the usable translation that this catalogue or a parent's has for a key, or ""."""
        entry = self.editor.entries.get(key)
        if entry and not entry.is_fuzzy and is_usable(key[1], entry.texts.get("msgstr", ""), self.language):
            return entry.texts["msgstr"]
        return self.inherited.get(key, "")

    def _take_over(self, texts: list[SourceText]) -> None:
        """Enter inline translations. The most common one of an English text is general, and the others get a context."""
        by_english = defaultdict(list)
        for text in texts:
            by_english[text.place.english].append((context_of(text.place.path), self._inline(text)))
        for english, translations in by_english.items():
            general = ("", english)
            if not self._translation(general):
                most_common = Counter(translation for _, translation in translations).most_common(1)[0][0]
                set_translation(self.editor.add(general), most_common)
            for context, translation in translations:
                if translation != (self._translation((context, english)) or self._translation(general)):
                    set_translation(self.editor.add((context, english)), translation)

    def _list_entries(self, texts: list[SourceText], with_inherited: bool) -> list[Key]:
        """Give each text an entry that names its places, and return the keys in the order of the texts."""
        entries = self.editor.entries
        uses: dict[Key, list[SourceText]] = defaultdict(list)
        for text in texts:
            key, general = (context_of(text.place.path), text.place.english), ("", text.place.english)
            if key not in entries and key not in self.inherited:
                key = general
            elif general in entries and not self._translation(key):
                uses[general].append(text)  # it is shown until the other entry is usable
            is_open = text.path_in_file and key not in self.inherited and text.place.needs_translation(self.language)
            if is_open or key in entries or (with_inherited and text.place.needs_translation(self.language)):
                uses[key].append(text)
        by_former_place = {}
        for key, entry in entries.items():
            if key not in uses and not entry.is_obsolete and any(entry.translations):
                by_former_place |= {line[3:].partition(" ")[0]: entry for line in entry.comments if line.startswith("#. ")}
            entry.comments = [line for line in entry.comments if not PLACE_COMMENT.fullmatch(line)]
        for key, users in uses.items():
            entry, former = self.editor.add(key), by_former_place.get(context_of(users[0].place.path))
            if former and former.key[1] != key[1] and not any(entry.translations):  # the English was reworded
                set_translation(entry, former.translations[0], draft_of=former.key[1])
            files = " ".join(sorted({text.file.name for text in users}))
            places = [*(f"#. {_describe_place(text.place)}" for text in users), f"#: {files}"]
            entry.comments = [line for line in entry.comments if line not in places] + places
        return list(uses)

    def _edit_source(self, file: Path, texts: list[SourceText], moving: set[KeyPath]) -> tuple[str, int]:
        """Return a YAML file without the translations that are moving, and their number.

        Raises:
            ScenarioError: The edit would change anything else.
        """
        is_moving = {text.path_in_file or (): text.place.path in moving for text in texts}
        source = with_unix_line_ends(decode(file.read_bytes()))
        with suppress(ScenarioError, yaml.YAMLError, LookupError, TypeError):
            edited, moved = remove_language(source, self.language, filter(is_moving.get, is_moving), is_moving), 0
            before, after = deepcopy(read(file).data), read_text(edited, str(file)).data
            for path, may_move in is_moving.items():
                old, new = (TextPlace(path, reduce(getitem, path[:-1], data), None) for data in (before, after))
                has_moved = may_move and self.language not in new.by_language
                if old.by_language == new.by_language | ({self.language: old.by_language[self.language]} if has_moved else {}):
                    old.holder[path[-1]] = new.holder[path[-1]]
                moved += has_moved
            if before == after:
                return edited, moved
        message = f"cannot take the translations out of {file}, because a text is written in an unusual form; nothing was changed"
        raise _refusal("unknown-format", message, "write its texts as `{en: ..., xx: ...}`, without anchors inside the braces")


def _describe_place(place: TextPlace) -> str:
    """Return the comment that tells a translator where a text is shown, and how much room it has."""
    return " ".join(context_of(place.path).split()) + (f" (max {place.limit})" if place.limit else "")
