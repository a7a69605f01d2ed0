"""Run the conditions and effects of one government's cards."""

import threading
from collections.abc import Mapping
from itertools import islice, takewhile

import numpy as np

from sim.game.cards.country_history import SeatHistory
from sim.game.core.position import GamePosition
from sim.rules.compiler import call
from sim.rules.orders.card_actions import Act
from sim.rules.script import opcodes
from sim.rules.script.interpreter import truth
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import LEFT
from sim.rules.world.law import value_of_clause
from sim.rules.world.layout import Setting, World
from sim.scenario.bytecode.compile_cards import PRESUMES, Deck, Key
from sim.scenario.bytecode.compile_script import to_diagnostic
from sim.scenario.errors import ScenarioError
from sim.scenario.models.card_logic.card_events import hidden_event_id
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.encoder import Instruction

SPARE_ROWS = 4096
"""The rows reserved for cards whenever the instruction table has to grow."""


_DECKS: dict[tuple[int, str, int], Deck] = {}
KEPT_DECKS = 16
_LOCK = threading.RLock()
"""Guards the decks. Games in background threads compile into the same deck as the one on screen."""


def deck_for(game: GamePosition, state: str) -> Deck:
    """Return a government's deck. Games of one scenario share it, so that each card is compiled once."""
    key = id(game.scenario), state, len(game.setting.instructions)  # the deck keeps the scenario alive
    with _LOCK:
        if key not in _DECKS:
            if len(_DECKS) >= KEPT_DECKS:
                del _DECKS[next(iter(_DECKS))]
            _DECKS[key] = Deck(game.scenario, game.names, state, key[2])
        return _DECKS[key]


class CardScript:
    """The compiled cards of one government. Their instructions follow the scenario's, in a copy of the static data."""

    def __init__(self, game: GamePosition, state: str, cards: Mapping[str, CardEntry], history: SeatHistory) -> None:
        """Prepare to compile `cards` on demand, with `me` standing for `state`."""
        self.game, self.cards, self.deck = game, cards, deck_for(game, state)
        self.history = history
        self.setting: Setting = game.setting
        self._copied = 0
        self._events: dict[tuple[str, str, str, str], int] = {}

    def suits(self, name: str, whom: str) -> bool:
        """Return whether a card can be compiled. A generic one may name a base or a clause that the scenario lacks."""
        with _LOCK:
            return not self.deck.compiled(name, self.cards[name], whom).missteps

    def number(self, sort: str, name: str, whom: str) -> int:
        """Return the index of an id, or of what a name such as `me` stands for on a card about `whom`; -1 if unknown."""
        with _LOCK:
            self.deck.bind(whom)
            return self.deck.lookup.number(sort, name)

    def state(self, name: str, whom: str) -> str:
        """Return the id of a state that a card about `whom` names."""
        with _LOCK:
            self.deck.bind(whom)
            return self.deck.lookup.aliases.get(("state", name), name)

    def organisation(self, name: str | None) -> str:
        """Return the id of an organisation that a card names, by default the alliance in focus."""
        return name if name is not None and name in self.game.scenario.organisations else self.game.scenario.focus

    def row(self, name: str, whom: str, key: Key, card: CardEntry | None = None) -> int:
        """Return the first instruction of a part of a card, or 0 if it has none. `card` replaces the card `name`.

        Raises:
            ScenarioError: The card names something that the scenario lacks.
        """
        with _LOCK:
            compiled = self.deck.compiled(name, card or self.cards[name], whom)
            if compiled.missteps:
                raise ScenarioError(to_diagnostic(misstep, None) for misstep in compiled.missteps)
            first = compiled.parts.get(key, 0)
            if first >= self.deck.first_row + self._copied:
                self._copy_rows()
            return first

    def _copy_rows(self) -> None:
        """Append the rows compiled since the last call to the instruction table."""
        deck, table = self.deck, self.setting.instructions
        end = deck.first_row + len(deck.rows)
        if end > len(table):
            grown = np.zeros(end + SPARE_ROWS, table.dtype).view(type(table))
            grown[: len(table)] = table
            tables = (grown if one == "instructions" else getattr(self.setting, one) for one in type(self.setting)._fields)
            self.setting = type(self.setting)(*tables)
        self.setting.instructions[deck.first_row + self._copied : end] = deck.rows[self._copied :]
        self._copied = len(deck.rows)

    def is_possible(self, name: str, whom: str, answer: str, way: str) -> bool:
        """Return whether an outcome (`works` or `fails`) can happen today: its facts hold and its effects have an object."""
        world, key = self.game.space.world, ("answers", answer, way)
        if whom and world.states["ended"][self.game.names.state(whom)]:
            return False
        if not all(self.holds(name, whom, part) for part in (PRESUMES, key, (*key, "facts"))):
            return False
        first = self.row(name, whom, (*key, "do"))
        rows = (
            takewhile(lambda row: row.op != opcodes.END, islice(self.deck.rows, first - self.deck.first_row, None))
            if first
            else ()
        )
        listed = list(rows)
        motions = [listed[at : at + 1 + int(row.y)] for at, row in enumerate(listed) if row.op == opcodes.PROPOSE_AMENDMENT]
        return not motions or not all(is_idle_amendment(world, motion) for motion in motions)

    def holds(self, name: str, whom: str, key: Key = (), card: CardEntry | None = None) -> bool:
        """Return whether a condition of a card holds today. A missing condition holds. The arguments are those of `row`."""
        first = self.row(name, whom, key, card)
        for line, row in self.deck.placeholders.get(first, ()):
            value = self.history.evaluate(*self.deck.history_calls[row.a])
            self.setting.instructions[line] = Instruction(opcodes.NUMBER, c=row.c, x=float(value))
        return not first or bool(call(truth, self.game.space.world, self.setting, first))

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return the static data and the first instruction of an act's effects, which is 0 if it has none."""
        way = "works" if act.part == LEFT else act.part
        if act.card not in self.cards or way not in ("works", "fails", "taken"):
            return self.setting, 0
        first = self.row(act.card, act.whom, ("answers", act.answer, way, "do") if act.answer else ("leave", "do"))
        return self.setting, first

    def event_of(self, act: Act) -> int:
        """Return the index of the hidden event with those effects of an act that need one, or -1."""
        key = act.card, act.answer, "works" if act.part == LEFT else act.part, act.whom
        if key not in self._events:
            names = self.game.names
            ids = (hidden_event_id(*key[:3], self.deck.state, whom) for whom in (act.whom, ""))
            self._events[key] = next((names.event(id) for id in ids if names.knows("events", id)), -1)
        return self._events[key]


class SeatScripts:
    """Gives each card act the effects compiled for the government that made it."""

    def __init__(self, scripts: Mapping[str, CardScript]) -> None:
        """Wrap the compiled cards by state id."""
        self.scripts = scripts

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """See `CardScript.effects_of`. Raises ValueError for a state that is not played with cards."""
        if act.state not in self.scripts:
            raise ValueError(f"{act.state} is not played with cards")
        return self.scripts[act.state].effects_of(act)

    def event_of(self, act: Act) -> int:
        """See `CardScript.event_of`."""
        return self.scripts[act.state].event_of(act)


def is_idle_amendment(world: World, rows: list[Instruction]) -> bool:
    """Return whether all of a proposed amendment is already law, or its first clause is already before the council."""
    motions, first = world.proposals, rows[0]
    pending = (motions["stage"] == kinds.PROPOSAL_OPEN) & (motions["matter"] == kinds.AMENDMENT)
    is_pending = (pending & (motions["organisation"] == first.a) & (motions["subject"] == first.b)).any()
    return bool(is_pending) or all(call(value_of_clause, world, first.a, row.b) == row.x for row in rows)
