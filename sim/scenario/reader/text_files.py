"""Read a scenario file as text, enforcing size limits and UTF-8 and rejecting characters that parsers treat differently."""

import re
import stat
from contextlib import suppress
from pathlib import Path

from sim.scenario.errors import Diagnostic, ScenarioError, Source, SourceLocation, did_you_mean
from sim.utils.input_files import note_input
from sim.utils.text_layout import decode, encoding_of

MAX_BYTES = 4_000_000
MAX_LINES = 200_000
MAX_FAULTS = 100


def bytes_of(path: Path, name: str, limit: int = MAX_BYTES) -> bytes:
    """Read a regular file of at most `limit` bytes. Raises ScenarioError otherwise.

    Text that begins with a byte-order mark, as Notepad and PowerShell write it, is returned as plain UTF-8.
    """
    note_input(path)
    try:
        status = path.stat()
        if not stat.S_ISREG(status.st_mode):
            kind = "a directory" if stat.S_ISDIR(status.st_mode) else "not a regular file"
            raise ScenarioError([Diagnostic("error", "not-a-file", None, f"{name} is {kind}")])
        if status.st_size > limit:
            raise ScenarioError([_too_large(name, f"{limit // 1_000_000} MB")])
        with path.open("rb") as file:
            content = file.read(limit + 1)
    except FileNotFoundError:
        raise ScenarioError([_missing(path, name)]) from None
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or str(error)
        raise ScenarioError([Diagnostic("error", "unreadable-file", None, f"cannot read {name}: {reason}")]) from None
    if len(content) > limit:
        raise ScenarioError([_too_large(name, f"{limit // 1_000_000} MB")])
    mark, encoding = encoding_of(content)
    if encoding == "utf-8":
        return content[len(mark) :]
    with suppress(UnicodeDecodeError):  # `decoded` reports it
        return decode(content).encode()
    return content


def source_of(name: str, text: str) -> Source:
    """Return the text as a `Source`. Raises ScenarioError if it exceeds the size or line limit."""
    if len(text) > MAX_BYTES:
        raise ScenarioError([_too_large(name)])
    source = Source(name, text)
    if source.breaks >= MAX_LINES:
        raise ScenarioError([_too_large(name, f"{MAX_LINES} lines")])
    return source


def _too_large(name: str, bound: str = f"{MAX_BYTES // 1_000_000} MB") -> Diagnostic:
    """Return the error for a file that exceeds a limit."""
    return Diagnostic("error", "too-large", SourceLocation(name, 1, 1), f"the file has more than {bound}")


def _missing(path: Path, name: str) -> Diagnostic:
    """Return the error for a missing file, suggesting similar names in its folder."""
    try:
        neighbours = [entry.name for entry in path.parent.iterdir()]
    except OSError:
        neighbours = []
    return Diagnostic("error", "missing-file", None, f"there is no file {name}", did_you_mean(path.name, neighbours))


def decoded(content: bytes, name: str) -> str:
    """Decode UTF-8 bytes. Raises ScenarioError for any other encoding."""
    if content.startswith((b"\xff\xfe", b"\xfe\xff")):
        raise ScenarioError(
            [
                Diagnostic(
                    "error",
                    "not-utf8",
                    SourceLocation(name, 1, 1),
                    "the file is damaged UTF-16 or UTF-32",
                    "save the file as UTF-8",
                )
            ]
        )
    try:
        return content.decode("utf-8")
    except UnicodeDecodeError as error:
        source = source_of(name, content.decode("utf-8", errors="replace"))
        offset = len(content[: error.start].decode("utf-8"))
        message = f"byte {content[error.start]:#04x} is not UTF-8"
        raise ScenarioError([source.fault("not-utf8", source.place_at(offset), message, "save the file as UTF-8")]) from None


FORBIDDEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")
"""Characters that YAML forbids, and U+0085, U+2028, U+2029 and U+FEFF, which YAML 1.1 and 1.2 treat differently."""


def refuse_forbidden_characters(source: Source) -> None:
    """Raise ScenarioError with the first occurrence of each forbidden character."""
    first = sorted((source.text.index(letter), letter) for letter in set(FORBIDDEN.findall(source.text)))
    if first:
        raise ScenarioError([_forbidden(source, letter, offset) for offset, letter in first[:MAX_FAULTS]])


def _forbidden(source: Source, letter: str, offset: int) -> Diagnostic:
    """Return the error for one forbidden character."""
    if letter == "\ufeff":
        message = "a byte-order mark (U+FEFF) inside the text, as left by joining two files"
        return source.fault("byte-order-mark", source.place_at(offset), message, "delete this invisible character")
    message = f"the character U+{ord(letter):04X} is not allowed"
    if letter == "\0":
        message = "a NUL character: the file is damaged or is not text"
    return source.fault("forbidden-character", source.place_at(offset), message)
