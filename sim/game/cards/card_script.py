"""Run the conditions and effects of one government's cards."""

from collections.abc import Mapping
from typing import Protocol

import numpy as np

from sim.compiler import call
from sim.game.core.protocols import GameView
from sim.orders.card_actions import Act
from sim.scenario.bytecode.compile_cards import Deck, Key
from sim.scenario.bytecode.compile_script import to_diagnostic
from sim.scenario.errors import ScenarioError
from sim.scenario.models.cards import CardEntry
from sim.script.interpreter import truth
from sim.vocab.cards import LEFT
from sim.world.layout import Setting

SPARE_ROWS = 4096
"""The rows reserved for cards whenever the instruction table has to grow."""


class CardScript:
    """The compiled cards of one government. Their instructions follow the scenario's, in a copy of the static data."""

    def __init__(self, game: GameView, state: str, cards: Mapping[str, CardEntry]) -> None:
        """Prepare to compile `cards` on demand, with `me` standing for `state`."""
        self.game, self.cards = game, cards
        self.setting: Setting = game.setting
        self.deck = Deck(game.scenario, game.names, state, len(game.setting.instructions))

    def row(self, name: str, whom: str, key: Key) -> int:
        """Return the first instruction of a part of a card, or 0 if it has none.

        Raises:
            ScenarioError: The card names something that the scenario lacks.
        """
        deck, known = self.deck, len(self.deck.rows)
        parts = deck.parts(name, self.cards[name], whom)
        if deck.lookup.missteps:
            raise ScenarioError(to_diagnostic(misstep, None) for misstep in deck.lookup.missteps)
        if len(deck.rows) > known:
            table, end = self.setting.instructions, deck.first_row + len(deck.rows)
            if end > len(table):
                grown = np.zeros(end + SPARE_ROWS, table.dtype).view(type(table))
                grown[: len(table)] = table
                fields = type(self.setting)._fields
                self.setting = type(self.setting)(
                    *(grown if one == "instructions" else getattr(self.setting, one) for one in fields)
                )
            self.setting.instructions[deck.first_row + known : end] = deck.rows[known:]
        return parts.get(key, 0)

    def holds(self, name: str, whom: str, key: Key = ()) -> bool:
        """Return whether a condition of a card holds today. A missing condition holds."""
        first = self.row(name, whom, key)
        return not first or bool(call(truth, self.game.space.world, self.setting, first))

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return the static data and the first instruction of an act's effects, which is 0 if it has none."""
        way = "works" if act.part == LEFT else act.part
        if act.card not in self.cards or way not in ("works", "fails"):
            return self.setting, 0
        first = self.row(act.card, act.whom, ("answers", act.answer, way, "do") if act.answer else ("leave", "do"))
        return self.setting, first


class HasScript(Protocol):
    """A government with compiled cards."""

    @property
    def script(self) -> CardScript: ...


class SeatScripts:
    """Gives each card act the effects compiled for the government that made it."""

    def __init__(self, cabinets: Mapping[str, HasScript]) -> None:
        """Wrap the cabinets by state id."""
        self.cabinets = cabinets

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """See `CardScript.effects_of`. Raises ValueError for a state that is not played with cards."""
        if act.state not in self.cabinets:
            raise ValueError(f"{act.state} is not played with cards")
        return self.cabinets[act.state].script.effects_of(act)
