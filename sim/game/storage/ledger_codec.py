"""Store ledgers as JSON with named fields, each as the changes since the one before.

A ledger holds its whole history, so storing one in full for every month would grow with the square of a game's length.
"""

import math
import types
from collections.abc import Mapping
from functools import cache
from typing import Any, Union, get_args, get_origin, get_type_hints

from pydantic import BaseModel

from sim.game.cards.ledger import Ledger
from sim.scenario.migration.upgrade_keys import upgrade_entry


def encode_ledger(ledger: Ledger, before: Ledger | None) -> dict[str, Any]:
    """Return the fields of `ledger` that differ from `before`.

    A list becomes `{"keep": n, "add": [...]}`, a dict `{"keep": bool, "add": [[key, value], ...]}`.
    """
    changes: dict[str, Any] = {}
    for name, value in vars(ledger).items():
        old: Any = getattr(before, name, None)
        if before is not None and value == old:
            continue
        if isinstance(value, list):
            keep = len(old) if old and value[: len(old)] == old else 0
            changes[name] = {"keep": keep, "add": _to_json(value[keep:])}
        elif isinstance(value, dict):
            extends = bool(old) and [*value][: len(old)] == [*old]
            items = [item for item in value.items() if not extends or item[0] not in old or old[item[0]] != item[1]]
            changes[name] = {"keep": extends, "add": _to_json(items)}
        else:
            changes[name] = _to_json(value)
    return changes


def decode_ledger(changes: Mapping[str, Any], before: Ledger) -> Ledger:
    """Undo `encode_ledger`. Fields that no longer exist are dropped, and new ones keep their value in `before`.

    Raises:
        ValueError, TypeError, KeyError: If a value does not have the type of its field.
    """
    ledger = before.copy()
    for name, hint in _hints(Ledger).items():
        if name not in changes:
            continue
        change, old = changes[name], getattr(ledger, name)
        if get_origin(hint) is list:
            value = old[: change["keep"]] + _from_json(change["add"], hint)
        elif get_origin(hint) is dict:
            value = (old if change["keep"] else {}) | _from_json(change["add"], hint)
        else:
            value = _from_json(change, hint)
        setattr(ledger, name, value)
    return ledger


def _to_json(value: Any) -> Any:
    if isinstance(value, str | int | float | None):
        return value
    if isinstance(value, BaseModel):
        return value.model_dump(mode="json", by_alias=True, exclude_unset=True)
    if hasattr(value, "_asdict"):
        return {name: _to_json(part) for name, part in value._asdict().items()}
    if isinstance(value, list | tuple):
        return [_to_json(part) for part in value]
    return _to_json([*value.items()]) if isinstance(value, Mapping) else value.item()


@cache
def _hints(kind: type) -> dict[str, Any]:
    return get_type_hints(kind)


def _from_json(value: Any, hint: Any) -> Any:
    """Convert JSON to the annotated type, checking it on the way."""
    origin, parts = get_origin(hint), get_args(hint)
    if hint in (str, bool, Any):
        if not isinstance(value, str if hint is Any else hint):  # the only keys of type Any are language codes
            raise TypeError(f"a ledger has a {type(value).__name__} where a {hint.__name__} belongs")
        return value
    if hint in (int, float):
        if not math.isfinite(value):
            raise ValueError("a ledger has a number that is not finite")
        return hint(value)
    if origin in (Union, types.UnionType):
        return None if value is None else _from_json(value, parts[0])
    if origin is list:
        return [_from_json(item, parts[0]) for item in value]
    if origin is tuple:
        hints = parts[:1] * len(value) if parts[-1] is ... else parts
        return tuple(_from_json(item, part) for item, part in zip(value, hints, strict=True))
    if origin in (dict, Mapping):
        return {_from_json(key, parts[0]): _from_json(item, parts[1]) for key, item in value}
    if issubclass(hint, BaseModel):
        return hint.model_validate(upgrade_entry(value, hint.__name__))
    return hint(**{name: _from_json(value[name], part) for name, part in _hints(hint).items() if name in value})
