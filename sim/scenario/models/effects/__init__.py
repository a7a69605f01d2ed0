"""The fixed set of event effects, each with its keys, an example and its encoding as instruction rows.

An effect is a mapping with one key, such as `join: {organisation: CSTO, state: ARM}`. Each is declared by one class in this
package; see docs/development.md#add-an-effect.
"""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.diplomacy import Message
from sim.scenario.models.effects.entry import EffectEntry, one_of
from sim.scenario.models.effects.registry import PLAIN_EFFECTS

EFFECTS: tuple[type[EffectBody], ...] = (*PLAIN_EFFECTS, Choice)
"""Every effect."""

KEYS = tuple(body.key for body in EFFECTS)

if TYPE_CHECKING:  # a type checker cannot evaluate the generated union
    Effect = EffectEntry
else:
    Effect = one_of(EFFECTS)
    """One of the effects."""


def bodies(effects: Iterable[EffectEntry]) -> Iterator[EffectBody]:
    """Yield the effect bodies in encoding order. The effects of a choice's options come directly after the choice."""
    for effect in effects:
        body = effect.body()
        yield body
        if isinstance(body, Choice):
            for option in body.options.values():
                yield from bodies(option.do)


def unconditional(effects: Iterable[EffectEntry]) -> list[EffectEntry]:
    """Return the effects without an `if`, which are known to have been applied once their event has happened."""
    return [effect for effect in effects if effect.guard is None]


def choice_in(effects: Iterable[EffectEntry]) -> Choice | None:
    """Return the choice among an event's effects, or None."""
    return next((body for body in bodies(effects) if isinstance(body, Choice)), None)


def messages(effects: Iterable[EffectEntry]) -> list[dict[str, str]]:
    """Return the texts of an event's messages, in the order of their numbers in the chronicle."""
    return [dict(body.text.items()) for body in bodies(effects) if isinstance(body, Message)]


__all__ = ["EFFECTS", "KEYS", "Effect", "EffectBody", "EffectEntry", "bodies", "choice_in", "messages"]
