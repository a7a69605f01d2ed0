"""Format 4 has one guard where older cards have two: a condition and `past`.

A file that changes an inherited card replaces each of the two by itself. Where the parent has both in its `if`, the part that the
file leaves alone is therefore carried over.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from sim.scenario.models.card_logic.card_conditions import ANSWERED, FIGHTS, join_conditions, split_condition, without_brackets

_SWITCHES = {
    "member": "in_alliance(me)",
    "left": "left_alliance(me)",
    "called": "asked_for_troops(me)",
    "refused": "denied_troops(me)",
    "guests": "hosts_allies(me)",
    "lost": "defeated(me)",
}
_LISTS = {
    "came": "troops_came({}, me)",
    "sent": "troops_came(me, {})",
    "stayed_away": "(asked_for_troops(me) and not troops_came({}, me))",
    "fallen": "place_lost({})",
    "stands": "not place_lost({})",
}
_DEAD = "deaths(me) >= {}"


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
    from sim.scenario.migration.past_schema import PastEntry  # deferred: reading a scenario does not otherwise need Pydantic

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
        conditions += translate_past(past)
    return without_brackets(join_conditions(*conditions)) or "true"


def translate_past(past: Mapping[str, Any]) -> Iterator[str]:
    """Yield the condition of each requirement in a valid `past`."""
    for key, value in past.items():
        if key == "called" and value and past.get("stayed_away"):
            continue  # that says it too
        if key in _SWITCHES and value is not None:
            yield _SWITCHES[key] if value else f"not {_SWITCHES[key]}"
        elif key in _LISTS:
            yield from map(_LISTS[key].format, value)
        elif key == "answered":
            yield from (f"answered({card}, {answer})" for card, answer in value.items())
        elif value:
            yield FIGHTS[value] if key == "fight" else _DEAD.format(value)


def find_past_key(condition: str) -> tuple[str, ...]:
    """Return the key of `past` that `translate_past` turns into a condition, with the card for `answered`; () if none."""
    if answered := ANSWERED.fullmatch(condition):
        return "answered", answered[1]
    if condition in FIGHTS.values():
        return ("fight",)
    for key, form in (_SWITCHES | _LISTS | {"dead": _DEAD}).items():
        text = without_brackets(condition.removeprefix("not ") if key in _SWITCHES else condition)
        if re.fullmatch(r"[\w-]+".join(map(re.escape, without_brackets(form).split("{}"))), text):
            return (key,)
    return ()
