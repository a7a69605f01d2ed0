"""Remedies for what authors ask of the scenario language where it has no such key, effect or function."""

import re

from sim.rules.vocab.history import CHARACTERS

NUCLEAR = re.compile(r"nuclear|nuke|atomic|warhead|(?<![a-z])(?:wmds?|icbms?)(?![a-z])|(?:the|has|a|h)[-_ ]bomb$|^bomb$", re.I)
AS_GREAT_POWER = "a nuclear power is a `great_power`, which deters war against it; nuclear war itself is not modelled"
DIRECTIONS = ("hardness", "turn", "loyalty")
"""The functions by which a condition reads a character."""
CHARACTER_WORDS = f"{', '.join(CHARACTERS[1:-1])} or {CHARACTERS[-1]}"


def remedy_for_nuclear(word: object) -> str | None:
    """Return the remedy for an unknown word that is about nuclear weapons, or None for any other."""
    return AS_GREAT_POWER if NUCLEAR.search(str(word)) else None


def remedy_for_character(key: str, holder: object, state: object = None) -> str | None:
    """Return the remedy for a character, or one of its `DIRECTIONS`, under a key that cannot have it; otherwise None.

    Args:
        key: The unknown key.
        holder: The key of the mapping that has it.
        state: The state that the author means, if that is known.
    """
    state = state if isinstance(state, str) else "STATE"
    sitting, new = f"`character: {{state: {state}, to: hawk}}`", f"`leader: {{state: {state}, name: NAME, character: hawk}}`"
    both = f"under an event's `do`, write {sitting} for the ruler in office, or {new} for a new one ({CHARACTER_WORDS})"
    if key in DIRECTIONS and holder in ("set", "shift", "leader", "leader_exit", "government", "states"):
        return f"{key} follows from a character: {both}"
    if key != "character":
        return None
    if holder == "leader_exit":
        return f"give the successor a character ({CHARACTER_WORDS}) with {new}, whose `how` says how the predecessor left"
    return f"write `government: {{character: hawk}}` ({CHARACTER_WORDS})" if holder == "states" else both
