"""Escape untrusted text for terminals, JSON and Markdown, and measure its width.

Untrusted text is anything that someone else may have written: scenarios, saves, result folders and file names. It stays unchanged
inside the program and is escaped once, on output.
"""

import json
import re
import unicodedata
from collections.abc import Callable
from typing import Any

KEPT = frozenset("\n\t\u00ad\u200c\u200d")
"""Harmless control characters that text needs: newline, tab, soft hyphen and the zero-width joiners."""
COMMANDS = ("Cc", "Cf", "Cs", "Co", "Cn", "Zl", "Zp")
"""Unicode categories that can control a terminal, reverse the reading order or be invisible."""
_RARE = re.compile("[^\n -~\u0400-\u045f]")
"""Matches everything except printable ASCII, newline and Cyrillic: the few characters that need a closer check."""
_BREAK = re.compile(r"(?<![ \t])[ \t]*[\n\r\v\f\x1c-\x1e\x85\u2028\u2029][ \t\n\r\v\f\x1c-\x1e\x85\u2028\u2029]*|\t")
"""Matches any kind of line break with its surrounding whitespace, or a tab."""
_SPECIAL = re.compile(r"[\\`*|~]|_(?![^\W_])|(?<![^\W_])_|\](?=[(\[:])|&(?=#|\w+;)")
"""Matches Markdown syntax: emphasis, code, cell delimiters, link text and HTML entities."""


def for_terminal(text: str) -> str:
    """Escape every character that could control a terminal or mislead a reader, as in `\\x1b`.

    Newlines are kept for multi-line messages. Pass text that must not start a new line through `single_line` first.
    """
    if text.isprintable():
        return text
    return _escaped(text, _escape)


def single_line(text: str) -> str:
    """Replace each line break, with its surrounding whitespace, and each tab by one space."""
    return _BREAK.sub(" ", text)


def terminal_line(text: str) -> str:
    """Return a text as one escaped line for a terminal."""
    return for_terminal(single_line(text))


def columns(text: str) -> int:
    """Return the display width of a text: two columns for a wide East Asian character and none for a combining mark."""
    if text.isascii():
        return len(text)
    return sum(1 + (unicodedata.east_asian_width(letter) in "WF") for letter in text if not unicodedata.combining(letter))


def for_markdown(text: str) -> str:
    """Escape text for a Markdown paragraph, heading or table cell, so that it cannot form tags, links or emphasis."""
    return _SPECIAL.sub(r"\\\g<0>", terminal_line(text)).replace("<", "&lt;")


def as_json(data: Any, indent: int | None = None) -> str:
    """Return JSON that round-trips and is safe for terminals. Raises ValueError for NaN and infinity."""
    text = json.dumps(data, indent=indent, ensure_ascii=False, allow_nan=False)
    if text.isprintable():
        return text
    return _escaped(text, lambda letter: json.dumps(letter)[1:-1])


def _escaped(text: str, escape: Callable[[str], str]) -> str:
    """Apply `escape` to each unsafe character. Most texts have none."""
    escapes = {ord(letter): escape(letter) for letter in set(_RARE.findall(text)) if _is_command(letter)}
    return text.translate(escapes) if escapes else text


def _is_command(letter: str) -> bool:
    """Return whether a character must be escaped."""
    return letter not in KEPT and unicodedata.category(letter) in COMMANDS


def _escape(letter: str) -> str:
    """Return a character's Python escape sequence."""
    return letter.encode("unicode_escape").decode("ascii")
