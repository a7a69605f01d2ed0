"""The syntax of an effect: a mapping whose single key selects one of the effect bodies."""

from collections.abc import Iterable
from functools import cache
from typing import Annotated, Any, Union, get_args

from pydantic import BeforeValidator, Discriminator, Tag, create_model

from sim.scenario.models.common import Strict, unknown_word
from sim.scenario.models.effects.base import EffectBody

EFFECTS_SAID_OTHERWISE = {
    "accede": "join",
    "admit": "join",
    "aggression": "war",
    "annex": "cede",
    "annexation": "cede",
    "armistice": "ceasefire",
    "attack": "war",
    "capture": "occupy",
    "conquer": "occupy",
    "coup": "leader",
    "declare_war": "war",
    "election": "leader",
    "embargo": "pressure",
    "end_war": "ceasefire",
    "exit": "leave",
    "flag": "set",
    "increase": "shift",
    "invade": "war",
    "invasion": "war",
    "log": "message",
    "meeting": "session",
    "peace": "ceasefire",
    "sanction": "pressure",
    "sanctions": "pressure",
    "secede": "split",
    "secession": "split",
    "show": "message",
    "summit": "session",
    "tell": "message",
    "text": "message",
    "treaty": "found",
    "truce": "ceasefire",
    "unite": "merge",
    "variable": "set",
    "vote": "propose",
    "withdraw": "leave",
}
"""Names that authors commonly try, mapped to the actual effect."""
OF_AN_EVENT = ("at", "after", "when", "if", "requires", "delay")
"""Keys that belong to an event but that authors put next to an effect by mistake."""


class EffectEntry(Strict):
    """An effect: a mapping with one key."""

    def body(self) -> EffectBody:
        """Return the value under the key."""
        (body,) = self.__dict__.values()
        return body

    def key(self) -> str:
        """Return the effect's key."""
        (key,) = self.__dict__
        return key


@cache
def _wrapped(body: type[EffectBody]) -> Any:
    """Return the one-key model of an effect, tagged for the discriminated union."""
    fields: Any = {body.key: (body, ...)}
    name = f"{body.__name__}Effect"
    model = create_model(name, __base__=EffectEntry, __doc__=body.__doc__, **fields)
    return Annotated[model, Tag(f"effect {body.key}")]


def entry_of(body: EffectBody) -> EffectEntry:
    """Return the effect that holds a validated body under its key."""
    return get_args(_wrapped(type(body)))[0].model_construct(**{body.key: body})


def _sort_of(written: Any) -> str | None:
    """Return the union tag of an effect mapping, or None."""
    if isinstance(written, EffectEntry):
        return f"effect {written.key()}"
    return f"effect {next(iter(written))}" if isinstance(written, dict) and written else None


def one_of(bodies: Iterable[type[EffectBody]]) -> Any:
    """Return the discriminated union type of the given effects."""
    bodies = tuple(bodies)
    keys = tuple(body.key for body in bodies)

    def with_one_key(written: Any) -> Any:
        """Reject anything but a mapping with one known effect key, with a helpful message."""
        if isinstance(written, EffectEntry):
            return written
        if not isinstance(written, dict) or len(written) != 1:
            found = f", not {len(written)} keys" if isinstance(written, dict) else ""
            misplaced = [key for key in written if key in OF_AN_EVENT] if isinstance(written, dict) else []
            if misplaced:
                found += f"; `{misplaced[0]}` is an event key, so write another event"
            raise ValueError(f"an effect is a mapping with exactly one key, such as {bodies[0].example}{found}")
        (key,) = written
        if key == "choice" and key not in keys:
            raise ValueError("a choice cannot be nested: add a follow-up event with `on: option_chosen`")
        if key not in keys:
            meant = EFFECTS_SAID_OTHERWISE.get(str(key).casefold())
            raise unknown_word("effect", key, keys, f'did you mean "{meant}"?' if meant in keys else None)
        return written

    union: Any = Union[tuple(_wrapped(body) for body in bodies)]  # type: ignore[invalid-annotation]  # noqa: UP007
    return Annotated[union, Discriminator(_sort_of), BeforeValidator(with_one_key)]
