"""All effects except `choice`, whose options are built from them."""

from typing import TYPE_CHECKING

from sim.scenario.models.effects import (
    clauses,
    crises,
    deals,
    diplomacy,
    garrisons,
    organisations,
    quantities,
    seats,
    states,
    troops,
    world,
)
from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.entry import EffectEntry, one_of

MODULES = (quantities, crises, troops, seats, organisations, clauses, diplomacy, deals, world, garrisons, states)
"""The modules that declare effects. The format reference lists effects in this order, and by position within a module."""

PLAIN_EFFECTS: tuple[type[EffectBody], ...] = tuple(
    body
    for module in MODULES
    for body in vars(module).values()
    if isinstance(body, type) and issubclass(body, EffectBody) and body.__module__ == module.__name__ and "key" in vars(body)
)
"""Every effect that an option of a choice may have."""

if TYPE_CHECKING:  # a type checker cannot evaluate the generated union
    PlainEffect = EffectEntry
else:
    PlainEffect = one_of(PLAIN_EFFECTS)
