"""Find the states of a scenario that a name stands for. Scenario files, commands and the Python API all use this."""

import unicodedata
from collections.abc import Iterable, Mapping

from sim.utils.recognised_words import recognised

UNION, RUSSIA = "UNI", "RUS"
"""The ids of the preserved Soviet Union and of Russia. Only where a world lacks the first does the second continue it."""
UNION_NAMES = ("Soviet Union", "USSR", "Union of Soviet Socialist Republics", "Union of Sovereign States")


def states_called(word: str, names: Mapping[str, Iterable[str]]) -> list[str]:
    """Return the ids that a word can stand for, given the names of each id. The scenario's own names come before usual ones."""
    wanted = _folded(word)
    if found := [code for code, own in names.items() if wanted in map(_folded, (code, *own))]:
        return found
    if UNION in names and RUSSIA in names and is_union_name(word):
        return [UNION]
    code = real_state(word) if word[:1].isupper() else None
    return [code] if code is not None and code in names else []


def state_id(word: str, names: Mapping[str, Iterable[str]]) -> str:
    """Return the id for a state's id or name, or else the word, which the caller refuses as it does any unknown id.

    Raises:
        ValueError: Several states have this name.
    """
    found = [word] if word in names else states_called(word, names)
    if len(found) > 1:
        raise ValueError(f"{word!r} is the name of {' and of '.join(found)}; write {' or '.join(found)}")
    return found[0] if found else word


def is_union_name(word: str) -> bool:
    """Return whether a word is a usual name of the Soviet Union."""
    return _folded(word).replace(".", "").removeprefix("the ") in map(_folded, (*UNION_NAMES, *recognised("Soviet Union")))


def real_state(word: str) -> str | None:
    """Return the ISO code of the real state with this code or name, or None."""
    from sim.utils.countries.country_names import known_states, state_named  # deferred: slow, and few files need it

    return word if word in known_states() else state_named(word)


def _folded(name: str) -> str:
    """Return a name without its case, and with one form for each accent and space that a keyboard can type in two ways."""
    return " ".join(unicodedata.normalize("NFKC", name).casefold().split())
