"""The base class of effects, and the encoder to which they add their instruction rows."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import ClassVar

from sim.rules.script import opcodes
from sim.rules.world.tables.quantities import A_NUMBER, ANY
from sim.scenario.errors import did_you_mean
from sim.scenario.models.common import Strict
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects.operands import share_in
from sim.scenario.models.effects.wording import EffectDescription, Reader, Sentence
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.reader.document import KeyPath


@dataclass
class Encoder:
    """Accumulates the instruction rows of one event."""

    lookup: Lookup
    rows: list[Instruction] = field(default_factory=list)
    path: KeyPath = ()
    crises: int = 0
    messages: int = 0
    later: list[tuple[int, Instruction]] = field(default_factory=list)
    """(delay in days, row) pairs to execute after the event."""
    first_follower: int = 0
    """The index of the event that will execute the first of `later`."""
    deferred: set[int] = field(default_factory=set)
    """Those of `later` that belong to an effect with an `if`, which schedules them itself."""
    choices: int = 0
    put: Callable[[list[Instruction]], int] = field(default=lambda _: 0)
    """Appends rows to the script and returns the index of the first."""
    compiled: Callable[[str, KeyPath, tuple[str, ...]], list[Instruction]] = field(default=lambda *_: [])
    """Compiles an expression, given its text, its key path and the allowed value types."""

    grounds: list[CrisisEffect] = field(default_factory=list)
    """All crises of the script in order, from which their theatres are built."""

    def ground(self, crisis: CrisisEffect) -> int:
        """Validate the `by`, `piece` and `behind` references of a crisis, add it to `grounds` and return its index."""
        parties = ("actor", "state")
        if crisis.by is not None and not any(crisis.by in self.lookup.known(sort) for sort in parties):
            self.lookup.missteps.append(self.lookup.unknown(parties, crisis.by, (*self.path, "by")))
        for name, place in crisis.places.items():
            self.lookup.place("piece", place.piece, (*self.path, "places", name, "piece"))
            if place.behind is not None and (place.behind not in crisis.places or place.behind == name):
                message = f"{name} is behind {place.behind}, which is not another place in this crisis"
                meant = did_you_mean(place.behind, [other for other in crisis.places if other != name])
                path = (*self.path, "places", name, "behind")
                self.lookup.missteps.append(ScriptError("unknown-place", path, message, meant))
        self.grounds.append(crisis)
        return len(self.grounds) - 1

    def expression(self, text: str | None, path: KeyPath, sorts: tuple[str, ...]) -> int:
        """Compile an expression and return the index of its first instruction, or 0 for None."""
        return 0 if text is None else self.put(self.compiled(text, path, sorts))

    def amount(self, amount: float | str, key: str, low: float = -ANY, high: float = ANY, sort: str = A_NUMBER) -> float:
        """Return `x` for the row that is added next. For an expression, add the row that computes it, and return 0.

        Args:
            amount: A number or an expression.
            key: The effect's key that holds it.
            low: The least value that an expression may give.
            high: The greatest.
            sort: The type of its value.
        """
        if not isinstance(amount, str):
            return amount
        if (share := share_in(amount)) is not None:
            hint = f"write {share:g}" if low <= share <= high <= 1.0 else "write a number or an expression"
            self.lookup.missteps.append(ScriptError("wrong-sort", (*self.path, key), f"`{key}` takes no percentage here", hint))
        else:
            self.add(opcodes.AMOUNT, self.expression(amount, (*self.path, key), (sort,)), x=low, y=high)
        return 0.0

    def misstep(self, key: str, message: str) -> None:
        """Report an error in the effect as a whole."""
        self.lookup.missteps.append(ScriptError(key, self.path, message))

    def add(self, op: int, a: int = 0, b: int = 0, c: int = 0, x: float = 0.0, y: float = 0.0) -> None:
        """Append a row."""
        self.rows.append(Instruction(op, a, b, c, float(x), float(y)))

    def state(self, name: str | None, *inside: str | int) -> int:
        """Return the index of a state named at a path inside the effect, or -1 for None. An unknown id is reported."""
        return self.lookup.place("state", name, (*self.path, *inside))

    def states(self, names: str | list[str], key: str) -> list[int]:
        """Return the indices of the state or the list of states under a key of the effect."""
        if isinstance(names, str):
            return [self.state(names, key)]
        return [self.state(name, key, index) for index, name in enumerate(names)]

    def organisation(self, name: str | None, *inside: str | int) -> int:
        """Return the index of an organisation named at a path inside the effect."""
        return self.lookup.place("organisation", name, (*self.path, *inside))

    def event(self, name: str, *inside: str | int) -> int:
        """Return the index of an event named at a path inside the effect."""
        return self.lookup.place("event", name, (*self.path, *inside))


class EffectBody(Strict):
    """The value under an effect's key. A subclass with a `key` declares one effect."""

    key: ClassVar[str]
    example: ClassVar[str]
    op: ClassVar[int]
    """The op-code that this class describes. Omitted by an effect that only emits the op-codes of others."""
    follow_ups: ClassVar[tuple[tuple[int, Sentence], ...]] = ()
    """Further op-codes that only this effect emits, each with its description."""
    brings: ClassVar[tuple[int, ...]] = ()
    """Kinds of logged events that the chronicle omits because the scripted event's title already covers them."""
    names_itself: ClassVar[bool] = False
    """Whether the effect gets its own line in the chronicle, with the event's title as its name or heading."""

    def encode(self, encoder: Encoder) -> None:
        """Add the rows of the effect."""
        raise NotImplementedError

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction, /) -> str | EffectDescription | None:
        """Describe an instruction with the op-code `op` to a player. An empty result is not shown.

        Args:
            reader: Provides names and translations.
            row: The instruction.
            more: The next row, which may hold further operands.
        """
        raise NotImplementedError
