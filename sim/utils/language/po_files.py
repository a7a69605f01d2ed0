"""Split a gettext PO file into entries.

The game and the catalogue updates share this reader. Babel and polib accept a line whose closing quote is missing, refuse
`msgstr"text"`, and drop parts of obsolete entries and of the header.
"""

import codecs
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

LINE = re.compile(r'(msgctxt|msgid|msgid_plural|msgstr(?:\[\d+\])?)?\s*"([^"\\]*(?:\\.[^"\\]*)*)"')
CHARSET = re.compile(rb"(?<![^\r\n])[^#\r\n]*charset=(?!CHARSET)([\w-]+)")
FUZZY = re.compile(r"(?<![^,\s])fuzzy(?:[,\s]+|$)")
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v", **{same: same for same in "\\\"'?"}}
ESCAPE = re.compile(r"\\([0-7]{1,3}|x[0-9a-fA-F]{1,2}|.)")
NON_ASCII_BYTES = re.compile(r"\\\\|((?:\\[23][0-7]{2}|\\x[89a-fA-F][0-9a-fA-F])+)")
"""A run of escaped bytes above 127. An escaped backslash is matched too, so that it starts no such run."""
TEXT_LINE = re.compile(r'(?<![^\r\n])[ \t]*(?:#[~|]+[ \t]*)?(?:msg[^"\r\n]*)?"[^\r\n]*')
"""A line that holds a quoted text, also an obsolete or a previous one."""
Key = tuple[str, str]
"""An entry's context, or "", and its English text."""


@dataclass(slots=True)
class PoEntry:
    """One entry of a PO file, as it is written."""

    line: int
    texts: dict[str, str] = field(default_factory=dict)
    """The text after each keyword, such as `msgid` or `msgstr[1]`."""
    comments: list[str] = field(default_factory=list)
    """The comment lines of every kind, including flags and previous texts."""
    lines: list[str] = field(default_factory=list)
    """The lines that hold the texts, without the `#~` of an obsolete entry."""
    is_obsolete: bool = False
    bad_line: int = 0
    """The number of the first line that is not PO syntax, if any."""

    @property
    def key(self) -> Key:
        """The context and the English text."""
        return self.texts.get("msgctxt", ""), self.texts.get("msgid", "")

    @property
    def is_fuzzy(self) -> bool:
        """Whether the translation awaits review."""
        return bool(self.comments) and any(line.startswith("#,") and FUZZY.search(line) for line in self.comments)

    @property
    def translations(self) -> tuple[str, ...]:
        """The translation, or its plural forms in order."""
        if "msgstr" in self.texts:
            return (self.texts["msgstr"],)
        return tuple(text for keyword, text in sorted(self.texts.items()) if keyword.startswith("msgstr"))


def decode_po(content: bytes) -> str:
    """Decode a PO file by its byte-order mark, or else by the character set in its header, or else as UTF-8.

    Escaped bytes, as in `h\\303\\244lt`, are in that encoding too, and are replaced by their letters.

    Raises:
        UnicodeError: The content is not in that encoding.
        LookupError: The header names an unknown encoding.
    """
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        text, encoding = content.decode("utf-16"), "utf-8"
    else:
        declared = None if content.startswith(codecs.BOM_UTF8) else CHARSET.search(content)
        encoding = declared[1].decode() if declared else "utf-8-sig"
        text = content.decode(encoding)

    def letters(run: re.Match[str]) -> str:
        try:
            return bytes(map(_byte_of, ESCAPE.findall(run[1]))).decode(encoding) if run[1] else run[0]
        except UnicodeError:
            return run[0]  # `split_blocks` reports its line

    if not any(NON_ASCII_BYTES.findall(text)):
        return text
    return TEXT_LINE.sub(lambda line: NON_ASCII_BYTES.sub(letters, line[0]), text)


def _byte_of(digits: str) -> int:
    """Return the value of an octal or hexadecimal escape. Raises ValueError for any other escape."""
    return int(digits[1:], 16) if digits[0] == "x" else int(digits, 8)


def _unescape(escape: re.Match[str]) -> str:
    """Return the character of an escape. Raises ValueError if it is unknown, or a byte that `decode_po` could not decode."""
    return ESCAPES.get(escape[1]) or bytes([_byte_of(escape[1])]).decode("ascii")


def split_entries(text: str) -> Iterator[PoEntry]:
    """Yield the entries of a PO file, without the obsolete ones."""
    return (entry for entry in split_blocks(text) if entry.lines and not entry.is_obsolete)


def split_blocks(text: str) -> Iterator[PoEntry]:
    """Yield all entries of a PO file. The last one has only comments if the file ends with some."""
    entry, keyword = PoEntry(0), ""
    for number, line in enumerate(map(str.strip, text.replace("\r\n", "\n").replace("\r", "\n").split("\n")), 1):
        if is_obsolete := line[:2] == "#~":
            line = "#" + line[2:] if line[2:3] == "|" else line[2:].lstrip()
            if line and not entry.lines and not line.startswith(("#", "msg")):
                line = f"# {line}"  # a note must not separate an entry from its flags
        if not line:
            continue
        is_start = line.startswith(("#", "msgctxt", "msgid ", "msgid\t", 'msgid"'))
        if entry.lines and (is_obsolete != entry.is_obsolete or (is_start and (entry.bad_line or "msgid" in entry.texts))):
            yield entry
            entry, keyword = PoEntry(0), ""
        if line[0] == "#":
            entry.comments.append(line)
            continue
        if not entry.lines:
            entry.line, entry.is_obsolete = number, is_obsolete
        entry.lines.append(line)
        match = LINE.fullmatch(line)
        if match is None or not (is_start or keyword) or match[1] in entry.texts:
            entry.bad_line = entry.bad_line or number
            continue
        keyword, quoted = match[1] or keyword, match[2]
        try:
            entry.texts[keyword] = entry.texts.get(keyword, "") + (ESCAPE.sub(_unescape, quoted) if "\\" in quoted else quoted)
        except ValueError:
            entry.bad_line = entry.bad_line or number
    if entry.lines or entry.comments:
        yield entry
