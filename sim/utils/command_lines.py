"""Quote the commands that are printed for a user to copy: for `cmd.exe` on Windows, and for a POSIX shell elsewhere."""

import os
import re
import shlex
import sys
from collections.abc import Iterable

PLAIN_ON_WINDOWS = re.compile(r"[\w+=:./\\-]+")
"""Words that need no quotes. `,` and `@` are left out for the sake of PowerShell."""


def quote_word(word: str | os.PathLike[str]) -> str:
    """Return a text or a path as one word of a command for this platform's shell."""
    text = os.fspath(word)
    if sys.platform != "win32":
        return shlex.quote(text)
    # `cmd.exe` expands %NAME% even within quotes, and takes ^ as an escape only outside them.
    return "^%".join(map(_quote_for_windows, text.split("%"))) if text else '""'


def command_line(words: Iterable[str | os.PathLike[str]]) -> str:
    """Return a command for this platform's shell."""
    return " ".join(map(quote_word, words))


def _quote_for_windows(text: str) -> str:
    if not text or PLAIN_ON_WINDOWS.fullmatch(text):
        return text
    # Backslashes escape only before a quote. A quote is doubled, because `cmd.exe` would take \" for the end of the quoted text.
    return '"' + re.sub(r'(\\+)(?="|\Z)', r"\1\1", text).replace('"', '""') + '"'
