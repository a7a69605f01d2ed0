"""Effects that end, merge, split and rename states."""

import math
from collections.abc import Iterable, Iterator
from typing import Annotated

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.scenario.models.common import Identifier, Text
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.wording import Reader
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.flags import FlagEntry
from sim.scenario.models.protocols import EffectView, ScenarioView

ROUNDING = 0.0011
"""How far shares may miss 1, so that thirds can be written as 0.333."""
SEATS = "whether the heir takes over memberships; one that is neutral or has an alliance of its own enters no alliance"


class StateEnding(EffectBody):
    """Base class of effects that can end a state."""

    state: Identifier
    drop_later: bool = Field(
        False, description="accept later effects on the ended state and skip them; inherited ones are always accepted"
    )

    def ends_state(self) -> bool:
        """Return whether `state` ceases to exist."""
        return True


class Dissolve(StateEnding):
    """Ends a state with its crises, motions and contingents. Its land, bases, disputes and seats pass to an heir, or end too."""

    key = "dissolve"
    example = "dissolve: {state: SUN, heir: RUS}"
    op = opcodes.DISSOLVE
    brings = (kinds.E_DISSOLVED,)
    heir: Identifier | None = Field(None, description="an existing state; it gains no population, GDP or forces")
    seats: bool = Field(True, description=SEATS)

    @model_validator(mode="after")
    def _has_another_heir(self) -> "Dissolve":
        if self.heir == self.state:
            raise ValueError(f"{self.state} cannot be its own heir: name another state, or remove `heir`")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"), encoder.state(self.heir, "heir"), int(self.seats))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the change to a player."""
        return reader.say("{} ceases to exist").format(reader.state(row.a, "your country"))


class Merge(StateEnding):
    """Dissolves a state into another, which also gains its population, GDP, forces and treasury for good."""

    key = "merge"
    example = "merge: {state: BLR, into: RUS}"
    op = opcodes.MERGE
    brings = (kinds.E_MERGED,)
    into: Identifier = Field(description="the existing state that absorbs it and is its heir")
    seats: bool = Field(True, description=SEATS)

    @model_validator(mode="after")
    def _has_another_heir(self) -> "Merge":
        if self.into == self.state:
            raise ValueError(f"{self.state} cannot merge into itself: name another state under `into`")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"), encoder.state(self.into, "into"), int(self.seats))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the change to a player."""
        return reader.say("{} becomes part of {}").format(*(reader.state(state, "your country") for state in (row.a, row.b)))


class Split(StateEnding):
    """Divides a state's population, GDP, forces and treasury among new states, which start outside all organisations."""

    key = "split"
    example = "split: {state: CSK, into: {CZE: 0.66, SVK: 0.34}, pieces: {SVK: [SVK]}}"
    op = opcodes.SPLIT
    into: Annotated[dict[Identifier, Annotated[float, Field(gt=0.0, le=1.0)]], Field(min_length=1)] = Field(
        description="each successor, declared with `appears`, and its share. The shares add up to 1. The state continues if it "
        "is listed too, or if a single successor takes only a part"
    )
    pieces: dict[Identifier, list[Identifier]] = Field(
        default_factory=dict, description="the pieces of the map that each successor gets; the rest stays or goes to the heir"
    )
    heir: Identifier | None = Field(
        None,
        description="the successor that takes over the memberships of a state that ends, with its bases and disputes; "
        "without one, the memberships end and the largest successor gets the rest",
    )
    violent: bool = Field(False, description="whether each successor has a tense dispute with the remaining state or the heir")

    def shares(self) -> dict[str, float]:
        """Return the share of each successor, without that of a state that continues. Rounding errors are removed."""
        total = math.fsum(self.into.values()) if len(self.into) > 1 else 1.0
        return {name: share / total for name, share in self.into.items() if name != self.state}

    def ends_state(self) -> bool:
        """Return whether the successors take all of the state."""
        return self.state not in self.into and math.fsum(self.into.values()) >= 1.0 - ROUNDING

    @model_validator(mode="after")
    def _is_a_partition(self) -> "Split":
        total, successors = math.fsum(self.into.values()), self.shares()
        if not successors:
            raise ValueError(f"{self.state} is its only successor: name a new state under `into`")
        if len(self.into) > 1 and abs(total - 1.0) > ROUNDING:
            is_short = total < 1.0 and self.state not in self.into
            rump = f", or add `{self.state}: {1.0 - total:.4g}` if it continues" if is_short else ""
            raise ValueError(f"the shares under `into` add up to {total:.4g}, not to 1: change them{rump}")
        for key, name in (*(("pieces", name) for name in self.pieces), ("heir", self.heir)):
            if name is not None and name not in successors:
                raise ValueError(f"{name} under `{key}` is not a successor: name one of {', '.join(successors)}")
        if self.heir is not None and not self.ends_state():
            raise ValueError(f"{self.state} continues, so it has no heir: remove `heir`, or share all of it among successors")
        given = [piece for pieces in self.pieces.values() for piece in pieces]
        for piece in given:
            if given.count(piece) > 1:
                raise ValueError(f"{piece} is listed twice under `pieces`: give it to one successor")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row, then one for each successor and for each piece of land."""
        shares = self.shares()
        places = {name: encoder.state(name, "into", name) for name in shares}
        heir = places[self.heir or max(shares, key=lambda name: shares[name])] if self.ends_state() else -1
        rows = len(shares) + sum(map(len, self.pieces.values()))
        encoder.add(self.op, encoder.state(self.state, "state"), rows, heir, self.violent, self.heir is not None)
        for name, share in shares.items():
            encoder.add(opcodes.MORE, places[name], -1, 0, share)
        for name, pieces in self.pieces.items():
            for index, piece in enumerate(pieces):
                path = (*encoder.path, "pieces", name, index)
                encoder.add(opcodes.MORE, places[name], encoder.lookup.place("piece", piece, path))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the change to a player."""
        return reader.say("{} splits").format(reader.state(row.a, "your country"))


class Rename(EffectBody):
    """Gives a state a new name, and optionally a new flag, from that day on. Its id stays."""

    key = "rename"
    example = "rename: {state: RUS, name: Slavic Union}"
    op = opcodes.RENAME
    state: Identifier
    name: Text = Field(description="the new name")
    flag: FlagEntry | None = Field(None, description="the new flag; it keeps its flag if omitted")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        number = renames_in(encoder.lookup.scenario).index(self)
        encoder.add(self.op, encoder.state(self.state, "state"), number, int(self.flag is not None))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the change to a player."""
        return reader.say("{} takes a new name").format(reader.state(row.a, "your country"))


def renames_in(scenario: ScenarioView) -> list[Rename]:
    """Return every `rename` of a scenario in file order. The chronicle stores an index into this list."""
    return [rename for event in scenario.events.values() for rename in _renames(event.do)]


def _renames(effects: Iterable[EffectView]) -> Iterator[Rename]:
    for effect in effects:
        body = effect.body()
        if isinstance(body, Rename):
            yield body
        elif effect.key() == "choice":  # its module imports this one
            for option in getattr(body, "options", {}).values():
                yield from _renames(option.do)
