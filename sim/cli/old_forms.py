"""Command lines of earlier releases, rewritten before they are parsed."""

import os
from collections.abc import Sequence
from difflib import get_close_matches

from sim.utils.deprecation import warn_deprecated

UNCERTAIN = "--uncertain"
SOURCES = ("coding", "parameters")
"""The values of `--uncertain`. They are repeated here because importing the simulation would delay `--help`."""
TAKE_AN_EVENT = ("explain", "why-not")


def modernise(arguments: Sequence[str]) -> list[str]:
    """Return a command line in which a bare `--uncertain` has the value that it stood for."""
    result = list(arguments)
    if result[:1] and result[0] in ("run", "batch", *TAKE_AN_EVENT):
        for index, argument in enumerate(arguments):
            if argument == "--":
                break
            if argument == UNCERTAIN and (index + 1 == len(result) or not _is_value(arguments[0], arguments[index + 1])):
                warn_deprecated(f"`{UNCERTAIN}` without a value", f"use `{UNCERTAIN} coding`")
                result[index] = f"{UNCERTAIN}=coding"
    return result


def _is_value(command: str, word: str) -> bool:
    """Return whether the word after `--uncertain` is its value, even a misspelt one, and not an option or an argument."""
    from sim.scenario.reader.discovery import find_shipped
    from sim.scenario.reader.installed import installed

    parts = [part.strip() for part in word.split(",")]
    if not word or all(part in SOURCES for part in parts):
        return True
    if word.startswith("-") or os.path.exists(word) or find_shipped(word) or any(one.id == word for one in installed()):
        return False
    return command not in TAKE_AN_EVENT or any(get_close_matches(part, SOURCES, cutoff=0.75) for part in parts)
