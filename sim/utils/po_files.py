"""Split a gettext PO file into entries.

Babel writes the catalogues but does not read them for display: it accepts a line whose closing quote is missing, pads or drops
plural forms, and prints its complaints to standard output.
"""

import codecs
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

LINE = re.compile(r'(msgctxt|msgid|msgid_plural|msgstr(?:\[\d+\])?)?\s*"([^"\\]*(?:\\.[^"\\]*)*)"')
CHARSET = re.compile(rb"charset=(?!CHARSET)([\w-]+)")
ESCAPES = {"n": "\n", "t": "\t", "r": "\r"}


@dataclass(slots=True)
class PoEntry:
    """One entry of a PO file, as it is written."""

    line: int
    texts: dict[str, str] = field(default_factory=dict)
    """The text after each keyword, such as `msgid` or `msgstr[1]`."""
    is_fuzzy: bool = False
    bad_line: int = 0
    """The number of the first line that is not PO syntax, if any."""

    @property
    def translations(self) -> tuple[str, ...]:
        """The translation, or its plural forms in order."""
        if "msgstr" in self.texts:
            return (self.texts["msgstr"],)
        return tuple(text for keyword, text in sorted(self.texts.items()) if keyword.startswith("msgstr"))


def decode_po(content: bytes) -> str:
    """Decode a PO file by its byte-order mark, or else by the character set in its header, or else as UTF-8.

    Raises:
        UnicodeError: The content is not in that encoding.
        LookupError: The header names an unknown encoding.
    """
    if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return content.decode("utf-16")
    declared = None if content.startswith(codecs.BOM_UTF8) else CHARSET.search(content)
    return content.decode(declared[1].decode() if declared else "utf-8-sig")


def split_entries(text: str) -> Iterator[PoEntry]:
    """Yield the entries of a PO file, without the obsolete ones."""
    entry, keyword = PoEntry(0), ""
    for number, line in enumerate(map(str.strip, text.replace("\r\n", "\n").replace("\r", "\n").split("\n")), 1):
        if not line:
            continue
        if line.startswith(("#", "msgctxt", "msgid ")) and (entry.bad_line or "msgid" in entry.texts or line[1:2] == "~"):
            if entry.line:
                yield entry
            entry, keyword = PoEntry(0), ""
        if line[0] == "#":
            entry.is_fuzzy |= line.startswith("#,") and "fuzzy" in line
            continue
        entry.line = entry.line or number
        match = LINE.fullmatch(line)
        if match is None or not (match[1] or keyword) or match[1] in entry.texts:
            entry.bad_line = entry.bad_line or number
            continue
        keyword, quoted = match[1] or keyword, match[2]
        if "\\" in quoted:
            quoted = re.sub(r"\\(.)", lambda escape: ESCAPES.get(escape[1], escape[1]), quoted)
        entry.texts[keyword] = entry.texts.get(keyword, "") + quoted
    if entry.line:
        yield entry
