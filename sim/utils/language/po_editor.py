"""Update a PO file. An entry is written back from its own lines, so whatever an update does not change is kept."""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from babel import localedata
from babel.messages.catalog import Catalog
from babel.messages.pofile import normalize

from sim.utils.language.catalogues import PLURAL_FORMS
from sim.utils.language.po_files import FUZZY, LINE, Key, PoEntry, decode_po, split_blocks

COMMENT_ORDER = {"#.": 1, "#:": 2, "#,": 3, "#|": 4}
"""The order in which gettext expects the kinds of comment, after those of translators."""


class PoError(ValueError):
    """A PO file cannot be updated without loss. The message gives the place, the cause and the remedy."""


class PoEditor:
    """The entries of a PO file by key, including the obsolete ones, whose text may return.

    Args:
        path: The file, for messages.
        source: Its content.
        language: The language for a header that lacks it.
        project: The project's name for a header that lacks it.

    Raises:
        PoError: The encoding is wrong, or an entry in use is malformed.
    """

    def __init__(self, path: Path, source: bytes, language: str, project: str) -> None:
        try:
            text = decode_po(source)
        except (UnicodeError, LookupError) as error:
            raise PoError(f"{path}: not in its declared encoding ({error}). Save it as UTF-8, with charset=UTF-8.") from None
        self._line_end = "\r\n" if "\r\n" in text else "\n"
        self._last_comments: list[str] = []
        self.entries: dict[Key, PoEntry] = {}
        for entry in split_blocks(text):
            if not entry.bad_line and "msgid" in entry.texts and entry.translations:
                self._insert(entry)
            elif entry.is_obsolete or not entry.lines:
                self._last_comments += _comment_out(entry.comments + entry.lines)
            else:
                remedy = 'Write msgid "English" and msgstr "translation", with \\" for a quotation mark and \\\\ for a backslash.'
                raise PoError(f"{path}:{entry.bad_line or entry.line}: the entry is not PO syntax. {remedy}")
        self._header = self.entries.pop(("", ""), PoEntry(0))
        _complete_header(self._header, language, project)
        rule = PLURAL_FORMS.search(self._header.translations[0])
        self._plural_count = int(rule[1]) if rule else 2

    def _insert(self, entry: PoEntry) -> None:
        """Add an entry. gettext allows a key only once, so of two the one that the game does not use becomes a comment."""
        if earlier := self.entries.get(entry.key):
            spare, entry = sorted((earlier, entry), key=_precedence)
            entry.comments += _comment_out(spare.comments + spare.lines)
        self.entries[entry.key] = entry

    def add(self, key: Key, plural: str | None = None) -> PoEntry:
        """Return the entry of a key, creating it if necessary. A translation made for another English plural becomes fuzzy."""
        if key not in self.entries:
            self.entries[key] = PoEntry(0, {"msgctxt": key[0], "msgid": key[1]} if key[0] else {"msgid": key[1]})
            _set_texts(self.entries[key], {"msgstr": ""})
        entry = self.entries[key]
        is_translated = any(entry.translations)
        if plural is not None and (plural != entry.texts.get("msgid_plural") or not is_translated):
            forms = [*entry.translations] if is_translated else []
            forms += [""] * (self._plural_count - len(forms))
            _set_texts(entry, {"msgid_plural": plural} | {f"msgstr[{index}]": form for index, form in enumerate(forms)})
            if is_translated:
                _set_fuzzy(entry, True)
        return entry

    def format(self, keys: Sequence[Key]) -> bytes:
        """Return the file in UTF-8, with the entries of `keys` in that order. Any other that holds something becomes obsolete."""
        used = set(keys)
        blocks = [_format_entry(entry, False) for entry in (self._header, *(self.entries[key] for key in keys))]
        for key, entry in self.entries.items():
            if key not in used and (entry.is_obsolete or entry.comments or any(entry.translations)):
                blocks.append(_format_entry(entry, True))
        text = "\n\n".join("\n".join(lines) for lines in (*blocks, self._last_comments) if lines) + "\n"
        return text.replace("\n", self._line_end).encode()


def set_translation(entry: PoEntry, translation: str, draft_of: str = "") -> None:
    """Set a translation, marked fuzzy if it was made for the English `draft_of`. The one it replaces becomes a comment."""
    if any(entry.translations) and entry.translations != (translation,):
        entry.comments += _comment_out(_format_texts(("msgstr", text) for text in entry.translations))
    if draft_of:
        entry.comments = _comment_out_previous(entry.comments) + [f"#| {line}" for line in _format_texts([("msgid", draft_of)])]
    _set_texts(entry, {"msgstr": translation})
    _set_fuzzy(entry, bool(draft_of))


def _precedence(entry: PoEntry) -> tuple[bool, bool, bool]:
    return not entry.is_obsolete, any(entry.translations), not entry.is_fuzzy


def _complete_header(header: PoEntry, language: str, project: str) -> None:
    """Declare UTF-8, and add the standard fields that a header lacks."""
    defaults = Catalog(language if localedata.exists(language) else None, project=project, charset="utf-8")
    fields = dict(defaults.mime_headers) | {"Language": language, "Plural-Forms": defaults.plural_forms}
    del fields["Generated-By"]
    written = "".join(header.translations)
    text = re.sub(r"(?im)^(Content-Type:(?!.*charset=).*?);?$", r"\1; charset=utf-8", written)
    text = re.sub(r"charset=(?:((?i:utf-8))|[^\s;]*)", lambda match: f"charset={match[1] or 'utf-8'}", text, count=1)
    for name, value in fields.items():
        if not re.search(rf"(?im)^\s*{name}:", text):
            text = f"{text.rstrip()}\n{name}: {value}\n".lstrip()
    if text != written:
        header.texts["msgid"] = ""
        _set_texts(header, {"msgstr": text})


def _set_texts(entry: PoEntry, texts: dict[str, str]) -> None:
    """Replace all texts of an entry but its context and its English."""
    entry.texts = {keyword: entry.texts[keyword] for keyword in ("msgctxt", "msgid") if keyword in entry.texts} | texts
    entry.lines = _format_texts(entry.texts.items())


def _set_fuzzy(entry: PoEntry, is_fuzzy: bool) -> None:
    """Set or clear the mark, and join the lines of flags, because gettext reads only the last."""
    flags = ", ".join(line[2:].strip() for line in entry.comments if line.startswith("#,"))
    if is_fuzzy != entry.is_fuzzy:
        flags = (f"fuzzy, {flags}" if is_fuzzy else FUZZY.sub("", flags)).strip(", ")
    entry.comments = [line for line in entry.comments if not line.startswith("#,")]
    if flags:
        entry.comments.append(f"#, {flags}")


def _format_texts(texts: Iterable[tuple[str, str]]) -> list[str]:
    return [line for keyword, text in texts for line in f"{keyword} {normalize(text, width=0)}".split("\n")]


def _comment_out(lines: Iterable[str]) -> list[str]:
    """Return lines as translator's comments, which have no meaning to gettext."""
    return [line if line[0] == "#" and line[:2] not in COMMENT_ORDER else f"# {line}" for line in lines]


def _comment_out_previous(comments: list[str]) -> list[str]:
    return [f"# {line}" if line.startswith("#|") else line for line in comments]


def _format_entry(entry: PoEntry, is_obsolete: bool) -> list[str]:
    _set_fuzzy(entry, entry.is_fuzzy)
    comments = entry.comments
    if not all(LINE.fullmatch(line[2:].lstrip()) for line in comments if line.startswith("#|")):
        comments = _comment_out_previous(comments)  # version 0.3.0 cut them in mid-string, which gettext refuses
    comments = sorted(comments, key=lambda line: COMMENT_ORDER.get(line[:2], 0))
    if is_obsolete:
        return [re.sub(r"^#\|", "#~|", line) for line in comments] + [f"#~ {line}" for line in entry.lines]
    return comments + entry.lines
