"""Decode the bytes of a text table. An encoding that is not certain is reported with a sample."""

import re

from sim.utils.tables.table import TableError, quoted

SAVE_AS_UTF8 = "save the file as CSV (UTF-8)"
CANDIDATES = (
    "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "cp1252", "cp1250", "mac_roman", "cp850", "cp1251",
    "cp866", "koi8_r", "mac_cyrillic", "cp1253",
)  # fmt: skip
"""What spreadsheets write for these scripts. A few names are too little text to choose among all encodings."""
_FOREIGN_WORD = re.compile(r"[A-Za-z]{0,30}[^\x00-\x7f]\w{0,30}")


def decode(content: bytes, file: str, encoding: str | None = None) -> tuple[str, str | None]:
    """Decode a file.

    Args:
        content: The file's bytes.
        file: Its name, for messages.
        encoding: The encoding that the user named, or None to detect it.

    Returns:
        The text, and a note for the user if the encoding was guessed.

    Raises:
        TableError: The bytes are not text, or not in that encoding.
    """
    if encoding is None and content[:200].count(0) * 8 <= len(content[:200]):  # UTF-16 can be valid UTF-8, full of zeros
        try:
            return content.decode().lstrip("\ufeff"), None
        except UnicodeDecodeError as error:
            *earlier, _ = content[: error.start].split(b"\n")
        if not all(map(bytes.isascii, earlier)):  # no single encoding would read both parts
            row = len(earlier) + 1
            raise TableError(file, f"row {row} is not in UTF-8, as other rows are", f"retype it, and {SAVE_AS_UTF8}", row)
    import chardet  # deferred: most files are UTF-8

    name = encoding or chardet.detect(content, compat_names=False, include_encodings=CANDIDATES)["encoding"]
    if name is None:
        raise TableError(file, "this is a binary file, not a table", SAVE_AS_UTF8)
    try:
        text = content.decode(name).lstrip("\ufeff")
    except LookupError:
        raise TableError(file, f"there is no encoding {quoted(name)}", "name one such as utf-8 or cp1251") from None
    except UnicodeError as error:
        row = content.count(b"\n", 0, getattr(error, "start", 0)) + 1
        raise TableError(file, f"row {row} is not valid {name}", SAVE_AS_UTF8, row) from None
    if encoding or name.startswith("utf") or not (word := _FOREIGN_WORD.search(text)):
        return text, None
    return text, f"not UTF-8; guessed the encoding {name}, which gives {quoted(word[0])}. If that is wrong, {SAVE_AS_UTF8}"
