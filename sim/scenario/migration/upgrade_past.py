"""Format 4 has one guard where older cards have two: a condition and `past`.

A file that changes an inherited card replaces each of the two by itself. Where the parent has both in its `if`, the part that the
file leaves alone is therefore carried over.
"""

from collections.abc import Mapping
from typing import Any

from sim.scenario.models.card_logic.card_conditions import (
    find_past_key,
    join_conditions,
    split_condition,
    translate_past,
    without_brackets,
)

GUARDED = ("CardEntry", "AnswerEntry", "VariantEntry")
"""The kinds of mapping that can have `past`."""


def has_history(guard: Any) -> bool:
    """Return whether a guard has a part that older formats wrote under `past`."""
    return isinstance(guard, str) and any(map(find_past_key, split_condition(guard)))


def combine_guards(entry: Mapping[str, Any], key: str | None, inherited: Any) -> str | None:
    """Return the one guard of a card, answer or wording, or None if its two are invalid, which validation reports.

    Args:
        entry: Its data.
        key: The key of its condition, if it has one.
        inherited: The `if` that it inherits, if any.
    """
    from sim.scenario.models.card_logic.card_guards import (
        PastEntry,  # deferred: reading a scenario does not otherwise need Pydantic
    )

    past, own = entry.get("past", {}), entry.get(key or "")
    try:
        PastEntry.model_validate({} if past is None else past)
    except ValueError:
        return None
    if not isinstance(own, str | None):
        return None
    parts = {part: find_past_key(part) for part in split_condition(inherited if isinstance(inherited, str) else "")}
    conditions = [own] if key else [part for part, source in parts.items() if not source]
    if past is not None:
        replaced = {(), *((name,) for name in past), *(("answered", card) for card in past.get("answered", ()))}
        conditions += [part for part, source in parts.items() if source not in replaced]
        conditions += [condition for _, condition in translate_past(past)]
    return without_brackets(join_conditions(*conditions)) or "true"
