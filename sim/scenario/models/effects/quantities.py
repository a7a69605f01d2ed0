"""Effects on the quantities of states, pairs, memberships and organisations, and on scenario-defined variables."""

from datetime import date
from typing import Annotated, Any

from pydantic import Field, ValidationInfo, create_model, field_validator, model_validator
from pydantic_core import PydanticKnownError

from sim.rules.script import opcodes
from sim.rules.script.opcodes import OPCODES
from sim.rules.vocab.history import REGIMES
from sim.rules.world.tables.quantities import (
    A_DATE,
    A_NUMBER,
    A_REGIME,
    A_TRUTH,
    ANY,
    FROM_DATES,
    OF_GOVERNMENTS,
    ORGANISATION,
    PAIR,
    REGISTER,
    RESOURCE_SORTS,
    SEAT,
    STATE,
    Quantity,
)
from sim.rules.world.tables.resources import WORLD_TABLES
from sim.scenario.models.common import Identifier, day_or_word, unknown_word
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import COMPUTED, EXPRESSION, Amount, is_expression, share_in
from sim.scenario.models.effects.wording import EffectDescription, Reader, amount_of
from sim.scenario.models.encoder import Instruction, ScriptError

QUANTITIES = {row.name: (number, row) for number, row in enumerate(OPCODES) if row.group == "quantity"}
"""The registered quantities that `shift` and `set` can change."""
FADING = ("affinity", "dependence", "stability", "readiness", "opinion")
"""The quantities that return to their dated series, unless a change is `lasting`."""
PERMANENT = ("population", "gdp", "active_military", "democracy", *(row.name for row in (*OF_GOVERNMENTS, *FROM_DATES)))
"""Those of a state whose changes always last."""
MILLION = 1e6

OneOrTwo: dict[int, Any] = {1: Identifier, 2: Annotated[tuple[Identifier, Identifier], Field(strict=False)]}
"""The type of a quantity's subject by number of operands: one id, or a list of two."""


def describe_amount(reader: Reader, known: Quantity, row: Instruction) -> str:
    """Format the change of a quantity, or its new value, in the quantity's own terms."""
    if known.gives == A_TRUTH:
        return reader.say("(begins)") if row.x else reader.say("(ends)")
    if known.gives == A_REGIME:
        return f"({reader.regime(int(row.x))})"
    if known.gives == A_DATE and row.op == opcodes.SET:
        return f"({date.fromordinal(int(row.x))})"
    if known.gives == A_DATE:
        return reader.say("({} days)").format(amount_of(reader, row, unit="days"))
    if row.op != opcodes.SCALE and known.column.unit == "USD":
        return amount_of(reader, row._replace(x=row.x / MILLION), money=True)
    if row.op != opcodes.SCALE and (known.column.unit == "persons" or known.column.kind == "i8"):
        return amount_of(reader, row._replace(x=float(round(row.x))))
    unit = known.column.unit if known.table in WORLD_TABLES else "share" if known.range[1] <= 1.0 else None
    return amount_of(reader, row, money=known.column.unit == "million USD", unit=unit)


def describe_quantity(reader: Reader, row: Instruction, more: Instruction | None = None) -> EffectDescription | None:
    """Describe a change to a quantity, using the labels in its register entry."""
    known, a, b = (*REGISTER, *FROM_DATES)[row.c - opcodes.FIRST_QUANTITY], row.a, row.b
    if row.c in (opcodes.A_VARIABLE, opcodes.A_FLAG):
        return describe_variable(reader, row)
    amount = describe_amount(reader, known, row)
    told = tuple(map(reader.say, known.told))
    if known.takes[-1] in RESOURCE_SORTS:
        is_of_state = known.takes[0] == STATE
        what = told[0].format(reader.name(RESOURCE_SORTS[known.takes[-1]], b if is_of_state else a))
        return EffectDescription(what, reader.state(a) if is_of_state and a != reader.you else "", amount)
    if known.takes == PAIR:
        mine, theirs, others, both = told
        if reader.you in (a, b):
            return EffectDescription(mine if a == reader.you else theirs, reader.state(b if a == reader.you else a), amount)
        return EffectDescription(others, both.format(who=reader.state(a), whom=reader.state(b)), amount)
    if known.takes == (ORGANISATION,):
        return EffectDescription(told[0].format(reader.organisation(a)), "", amount)
    what = told[0].format(reader.organisation(b)) if known.takes == SEAT else told[0]
    return EffectDescription(what, "" if a == reader.you else reader.state(a), amount)


def describe_variable(reader: Reader, row: Instruction) -> EffectDescription | None:
    """Describe a change to a scenario-defined flag or variable, or return None if it has no label."""
    if row.op == opcodes.SET and (level := reader.level(row.a, row.x)):
        return EffectDescription(level)
    words = reader.variable(row.a)
    if not words:
        return None
    if row.c == opcodes.A_FLAG:
        return EffectDescription(words if row.x else reader.say("no longer: {}").format(words))
    return EffectDescription(words, "", amount_of(reader, row, unit=None if abs(row.x) < 1.0 else ""))


class _Change(EffectBody):
    """Base class of changes to a quantity of a state (one id), a pair or a membership (a list of two ids)."""

    lasting: bool = Field(False, description=f"for {', '.join(FADING)}: also move the baseline, so that the change stays")

    @model_validator(mode="after")
    def _one_quantity(self) -> "_Change":
        if len(self.quantities()) != 1:
            found = ", ".join(self.quantities()) or "none"
            raise ValueError(f"exactly one quantity can be changed at a time; found {found}")
        if self.lasting and self.quantities()[0] not in (*FADING, *PERMANENT):
            raise ValueError(f"only {', '.join(FADING)} have a baseline that a change can move; remove `lasting`")
        return self

    def quantities(self) -> list[str]:
        """Return the names of the quantities that are given."""
        return [name for name, value in vars(self).items() if value is not None and name in QUANTITIES]

    def moves_baseline(self) -> bool:
        """Return whether the change has to move a baseline in order to last."""
        return self.lasting and self.quantities()[0] in FADING

    def place(self, encoder: Encoder) -> tuple[int, int, int]:
        """Return the indices (quantity, first subject, second subject)."""
        (name,) = self.quantities()
        number, row = QUANTITIES[name]
        subject = getattr(self, name)
        if isinstance(subject, str):
            return number, encoder.lookup.place(row.takes[0], subject, (*encoder.path, name)), 0
        if row.takes[0] != row.takes[1] and min(map(encoder.lookup.number, row.takes, subject[::-1])) >= 0:
            path, hint = (*encoder.path, name), f"write [{subject[1]}, {subject[0]}]"
            message = f"the arguments of {name} are in the wrong order: {row.takes[0]}, then {row.takes[1]}"
            encoder.lookup.missteps.append(ScriptError("wrong-operands", path, message, hint))
            return number, 0, 0
        first, second = (
            encoder.lookup.place(sort, one, (*encoder.path, name, index))
            for index, (sort, one) in enumerate(zip(row.takes, subject, strict=True))
        )
        return number, first, second


_keys: dict[str, Any] = {
    name: (OneOrTwo[len(row.takes)] | None, Field(None, description=row.meaning)) for name, (_, row) in QUANTITIES.items()
}
_of_numbers: dict[str, Any] = {name: key for name, key in _keys.items() if QUANTITIES[name][1].gives in (A_NUMBER, A_DATE)}
_OfNumbers = create_model("_OfNumbers", __base__=_Change, **_of_numbers)
_OfAnything = create_model("_OfAnything", __base__=_Change, **_keys)
ONLY_SET = tuple(name for name in _keys if name not in _of_numbers)
"""The quantities that are no numbers, and so cannot be shifted."""


class Shift(_OfNumbers):  # type: ignore[valid-type, misc]
    """Adds an amount to a quantity, which stays within its range."""

    key = "shift"
    example = "shift: {affinity: [KGZ, RUS], by: -0.1}"
    op = opcodes.SHIFT
    describe = staticmethod(describe_quantity)
    follow_ups = ((opcodes.SCALE, describe_quantity),)
    by: Amount = Field(description="the amount, negative to subtract, or a percentage of the present value such as -20%")

    @model_validator(mode="after")
    def _has_a_size(self) -> "Shift":
        if share_in(self.by) is not None and QUANTITIES[self.quantities()[0]][1].gives == A_DATE:
            raise ValueError("a date cannot be shifted by a percentage: write a number of days")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        number, first, second = self.place(encoder)
        share = share_in(self.by)
        op, amount = (self.op, encoder.amount(self.by, "by")) if share is None else (opcodes.SCALE, share)
        encoder.add(op, first, second, number, amount, self.moves_baseline())


_VALUE_PATTERN = f"{COMPUTED.pattern}|^({'|'.join(REGIMES[1:])})$|^[0-9]{{4}}-"
"""The texts that an editor accepts under `to`: an expression, a regime or a date."""


class Set(_OfAnything):  # type: ignore[valid-type, misc]
    """Sets a quantity to a value, or a flag to true or false."""

    key = "set"
    example = "set: {flag: manas, to: true}"
    op = opcodes.SET
    describe = staticmethod(describe_quantity)
    to: bool | float | Annotated[str, Field(json_schema_extra={"pattern": _VALUE_PATTERN}), EXPRESSION] = Field(
        description="a number or an expression; true, false or a condition; a regime; or a date"
    )

    @field_validator("to")
    @classmethod
    def _is_no_stray_word(cls, to: bool | float | str, info: ValidationInfo) -> bool | float | str:
        sorts = {QUANTITIES[name][1].gives for name, subject in info.data.items() if subject and name in QUANTITIES}
        if isinstance(to, str) and not is_expression(to) and sorts & {A_NUMBER, A_TRUTH}:
            raise PydanticKnownError("float_type")
        return to

    @model_validator(mode="after")
    def _within_range(self) -> "Set":
        name, value = self.quantities()[0], self.constant()
        _, row = QUANTITIES[name]
        if value is not None and (row.gives == A_TRUTH) != isinstance(self.to, bool):
            subject = name if row.gives == A_TRUTH and name != "flag" else "a flag"
            raise ValueError(f"{subject} is set to true or false, a quantity to a number")
        if value is not None and not row.low <= value <= row.high:
            span = f"ranges from {row.low:g} to {row.high:g}" if row.high < ANY else f"is {row.low:g} or more"
            raise ValueError(f"{name} {span}, so it cannot be set to {value:g}")
        return self

    def constant(self) -> float | None:
        """Return the new value as a number, or None for an expression. Raises ValueError for an invalid regime or date."""
        sort = QUANTITIES[self.quantities()[0]][1].gives
        if sort == A_REGIME and "(" not in str(self.to):
            if self.to not in REGIMES[1:]:
                raise unknown_word("regime", self.to, REGIMES[1:])
            return float(REGIMES.index(str(self.to)))
        if sort == A_DATE and "(" not in str(self.to) and self.to != "today":
            day = day_or_word("today")(self.to)
            assert isinstance(day, date)
            return float(day.toordinal())
        return None if isinstance(self.to, str) else float(self.to)

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        number, first, second = self.place(encoder)
        value, row = self.constant(), OPCODES[number]
        amount = encoder.amount(str(self.to) if value is None else value, "to", row.low, row.high, row.gives)
        encoder.add(self.op, first, second, number, amount, self.moves_baseline())
