"""The syntax of an effect: a mapping whose single key selects one of the effect bodies."""

from collections.abc import Iterable
from functools import cache
from typing import Annotated, Any, Union, get_args

from pydantic import BeforeValidator, Discriminator, Field, Tag, create_model

from sim.rules.script import opcodes
from sim.rules.world.tables.quantities import A_TRUTH
from sim.scenario.models.common import Strict, unknown_word
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.encoder import Instruction
from sim.scenario.reader.document import KeyPath
from sim.scenario.unmodelled import remedy_for_character, remedy_for_nuclear

EFFECTS_SAID_OTHERWISE = {
    "abolish": "dissolve",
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
    "deploy": "send_troops",
    "disband": "dissolve",
    "election": "leader",
    "embargo": "pressure",
    "end_war": "ceasefire",
    "exit": "leave",
    "flag": "set",
    "increase": "shift",
    "intervene": "send_troops",
    "invade": "war",
    "invasion": "war",
    "join_war": "send_troops",
    "liberate": "occupy",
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
    "withdraw_troops": "recall_troops",
}
"""Names that authors commonly try, mapped to the actual effect."""
OF_AN_EVENT = ("at", "after", "delay")
"""Keys that belong to an event but that authors put next to an effect by mistake."""
GUARD = "if"
BESIDE_AN_EFFECT = {
    **{key: f"`{key}` is an event key, so write another event" for key in OF_AN_EVENT},
    **{key: f"write its condition under `if`, not `{key}`" for key in ("when", "requires", "condition")},
    **dict.fromkeys(("do", "then", "else"), "write each effect as an item of its own, with its `if` beside it"),
}
"""The remedy for each key that does not belong next to an effect."""


class EffectEntry(Strict):
    """An effect: a mapping with one key, and optionally `if`."""

    guard: str | None = Field(None, alias="if", description="the effect is skipped unless this holds when its turn comes")

    def body(self) -> EffectBody:
        """Return the value under the key."""
        return self.__dict__[self.key()]

    def key(self) -> str:
        """Return the effect's key."""
        first, second = self.__dict__
        return second if first == "guard" else first

    def encode(self, encoder: Encoder, path: KeyPath, index: int) -> None:
        """Add the rows of the effect and of its `if`. It is item `index` of the list at `path`."""
        encoder.path, begin, expiring = (*path, index, self.key()), len(encoder.rows), len(encoder.later)
        self.body().encode(encoder)
        if self.guard is not None:
            for order, (days, _) in enumerate(encoder.later[expiring:], expiring):
                encoder.add(opcodes.DEFER, encoder.first_follower + order, days)
                encoder.deferred.add(order)
            condition = encoder.expression(self.guard, (*path, index, GUARD), (A_TRUTH,))
            encoder.rows.insert(begin, Instruction(opcodes.ONLY_IF, condition, len(encoder.rows) - begin, index))


@cache
def _wrapped(body: type[EffectBody]) -> Any:
    """Return the one-key model of an effect, tagged for the discriminated union."""
    fields: Any = {body.key: (body, ...)}
    name = f"{body.__name__}Effect"
    model = create_model(name, __base__=EffectEntry, __doc__=body.__doc__, **fields)
    globals()[name] = model  # where a cached scenario finds the class
    return Annotated[model, Tag(f"effect {body.key}")]


def entry_of(body: EffectBody, guard: str | None = None) -> EffectEntry:
    """Return the effect that holds a validated body under its key, with its `if`."""
    return get_args(_wrapped(type(body)))[0].model_construct(**{body.key: body}, **({} if guard is None else {GUARD: guard}))


def _sort_of(written: Any) -> str | None:
    """Return the union tag of an effect mapping, or None."""
    if isinstance(written, EffectEntry):
        return f"effect {written.key()}"
    return next((f"effect {key}" for key in written if key != GUARD), None) if isinstance(written, dict) else None


def one_of(bodies: Iterable[type[EffectBody]]) -> Any:
    """Return the discriminated union type of the given effects."""
    bodies = tuple(bodies)
    keys = tuple(body.key for body in bodies)

    def with_one_key(written: Any) -> Any:
        """Reject anything but a mapping with one known effect key, with a helpful message."""
        if isinstance(written, EffectEntry):
            return written
        given = [key for key in written if key != GUARD] if isinstance(written, dict) else []
        remedies = [BESIDE_AN_EFFECT[key] for key in given if key in BESIDE_AN_EFFECT and len(written) > 1]
        remedies += ["write `character` inside the effect `leader`"] if "character" in given and len(given) > 1 else []
        if len(given) != 1 or remedies:
            found = f", not {len(given)} keys" if isinstance(written, dict) and len(given) != 1 else ""
            found += f"; {remedies[0]}" if remedies else ""
            raise ValueError(f"an effect is a mapping with exactly one key, such as {bodies[0].example}{found}")
        (key,) = given
        if key == "choice" and key in keys and GUARD in written:
            raise ValueError("a choice has no `if` of its own: move it to the event, or to the options")
        if key == "choice" and key not in keys:
            raise ValueError("a choice cannot be nested: add a follow-up event with `on: option_chosen`")
        if key not in keys:
            meant = EFFECTS_SAID_OTHERWISE.get(str(key).casefold())
            other = remedy_for_character(str(key), "set") or remedy_for_nuclear(key)
            raise unknown_word("effect", key, keys, f'did you mean "{meant}"?' if meant in keys else other)
        return written

    union: Any = Union[tuple(_wrapped(body) for body in bodies)]  # type: ignore[invalid-annotation]  # noqa: UP007
    return Annotated[union, Discriminator(_sort_of), BeforeValidator(with_one_key)]
