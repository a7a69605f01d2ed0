"""Decode text as editors save it: in UTF-8, or in the encoding that a byte-order mark declares."""

import codecs
import re

MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),  # before UTF-16, whose mark is a prefix of this one
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_LINE_END = re.compile(r"\r\n|\r|\n")


def encoding_of(content: bytes) -> tuple[bytes, str]:
    """Return the byte-order mark of some content and the encoding that it declares; without a mark, UTF-8."""
    return next((marked for marked in MARKS if content.startswith(marked[0])), (b"", "utf-8"))


def decode(content: bytes) -> str:
    """Return the text without its byte-order mark. Raises UnicodeDecodeError."""
    mark, encoding = encoding_of(content)
    return content[len(mark) :].decode(encoding)


def with_unix_line_ends(text: str) -> str:
    """Return a text with every line end as a line feed."""
    return _LINE_END.sub("\n", text)
