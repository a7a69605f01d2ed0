"""Describe a list of scripted effects, so that a player can see what an option of a choice will change.

The wording of each effect is on its class in `sim.scenario.models.effects`. Effects that do not change the world state
(messages, polls) are omitted, as are flags and variables for which the scenario has no `words`.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from typing import NamedTuple

import numpy as np

from sim.narration.history_phrases import OF_LIVING_HISTORY
from sim.narration.names import describe_clause, display_name
from sim.rules.compiler import call
from sim.rules.script import opcodes as op
from sim.rules.script.effects import apply_effects
from sim.rules.script.interpreter import value
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.effects import PLAIN_EFFECTS
from sim.scenario.models.effects.diplomacy import BASES as BASE_STATES
from sim.scenario.models.effects.wording import EffectDescription, Sentence
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

YOU = translatable("you")
Say = Callable[[str], str]
"""A function that translates English strings."""
SENTENCES: dict[int, Sentence] = {body.op: body.describe for body in PLAIN_EFFECTS if hasattr(body, "op")}
"""The formatter of each op-code."""
SENTENCES.update(pair for body in PLAIN_EFFECTS for pair in body.follow_ups)


class Viewpoint(NamedTuple):
    """The point of view of the descriptions. `you` is the index of the state addressed as "you", or -1 for none."""

    names: Names
    you: int
    say: Say = str

    def state(self, place: float, you: str = YOU) -> str:
        """Return the name of a state, or "you"."""
        return self.say(you) if int(place) == self.you else self.names.text("states", int(place)) or self.say("nobody")

    def organisation(self, place: float) -> str:
        """Return the short name of an organisation."""
        name = self.names.organisations[int(place)]
        shorts = [*self.names.texts.get(("shorts", name), {}).values()]
        if len(shorts) == 1 and name not in shorts[0].get("en", name) and self.names.language in shorts[0]:
            return shorts[0][self.names.language]
        return self.say(display_name(name))

    def title(self, event: float) -> str:
        """Return the title of an event, or a placeholder if it has none."""
        return self.names.words("events", self.names.events[int(event)]) or self.say("what is going on")

    def name(self, kind: str, place: int) -> str:
        """Return the name of another entity, such as a base."""
        return self.names.text(kind, int(place))

    def term(self, word: str) -> str:
        """Return a translated word of a vocabulary."""
        return self.say(display_name(word))

    def regime(self, number: int) -> str:
        """Return the translated name of a type of regime."""
        return translate(OF_LIVING_HISTORY["regime"][number], self.names.language)

    def variable(self, place: int) -> str:
        """Return the label of a flag or variable, or "" if the scenario gives none."""
        return self.names.words("variables", self.names.variables[place])

    def level(self, variable: int, value: float) -> str:
        """Return what the declared clause that a variable holds says at a level, or "" if there is no such clause or level."""
        return self.names.words("clause_levels", f"{self.names.variables[variable]}/{value:g}")

    def clause(self, number: int, value: float) -> str:
        """Describe a charter clause with the given value."""
        return describe_clause(number, value, self.names, self.names.language)


def takes_cash(setting: Setting, row: np.record, state: int) -> bool:
    """Return whether an instruction takes a fixed sum from a state's treasury, directly or as the cash of its budget."""
    if row.op != op.SHIFT or row.x >= 0.0 or row.c not in (op.BALANCE, op.TREASURY):
        return False
    return bool(state == (setting.budget_definitions["payer"][row.a] if row.c == op.BALANCE else row.a))


def fixed_rows(setting: Setting, first: int) -> Iterator[int]:
    """Yield the lines of the effects from instruction `first` (0 for none) that have neither an `if` nor a computed amount."""
    line = first
    while line > 0 and (row := setting.instructions[line]).op != op.END:
        if row.op not in (op.ONLY_IF, op.AMOUNT):
            yield line
        line += 1 + int(row.b if row.op == op.ONLY_IF else row.op == op.AMOUNT)


def value_in_turn(space: StateBuffer, setting: Setting, first: int, line: int) -> float:
    """Return the condition or amount at `line` as it would be today, after the effects from `first` that come before it."""
    rows, world = setting.instructions.copy(), space.fork().world
    rows["op"][line] = op.END
    guards = np.flatnonzero(rows["op"][first:line] == op.ONLY_IF) + first
    rows["b"][guards] = np.minimum(rows["b"][guards], line - guards - 1)  # no skip may pass the new end
    rows["op"][first:line][rows["op"][first:line] == op.RECOGNITION] = op.MORE  # it needs an event, and changes no value
    until_line = type(setting)(*(rows if name == "instructions" else getattr(setting, name) for name in type(setting)._fields))
    call(apply_effects, world, until_line, first, -1)
    return float(call(value, world, setting, int(rows["a"][line])))


def effects_in_words(
    space: StateBuffer,
    setting: Setting,
    names: Names,
    first: int,
    you: int = -1,
    say: Say = str,
    is_priced: bool = False,
    replaced: Collection[int] = (),
) -> tuple[str, ...]:
    """Describe a list of effects in order, such as `ties: China +9`. Effects of the same kind are combined.

    Args:
        space: The world state, in which conditions and computed amounts are evaluated. It is left unchanged.
        setting: The static data that holds the instructions.
        names: The scenario's names.
        first: Index of the first instruction, or 0 for no effects.
        you: Index of the state addressed as "you", or -1.
        say: Translates the descriptions.
        is_priced: Omit the sums taken from `you`, because they are shown as a price.
        replaced: The events whose cancellation is omitted, because the choice at hand takes their place.
    """
    reader, rows, fixed = Viewpoint(names, you, say), setting.instructions, {*fixed_rows(setting, first)}
    certain, today, otherwise = (list[EffectDescription]() for _ in range(3))
    line, skipped_until = first, 0
    while line > 0 and (row := rows[line].copy()).op != op.END:
        if row.op == op.ONLY_IF and not value_in_turn(space, setting, first, line):
            skipped_until = line + int(row.b)
        if (before := rows[line - 1]).op == op.AMOUNT:
            row.x = min(before.y, max(before.x, value_in_turn(space, setting, first, line - 1)))
        if op.OPCODES[row.op].group == "effect" and not (is_priced and line in fixed and takes_cash(setting, row, you)):
            group = certain if line in fixed else otherwise if line <= skipped_until else today
            is_replaced = row.op == op.CANCEL and row.a in replaced
            if not is_replaced and not _is_replaced_base(space, row, (rows[other] for other in fixed)):
                group += filter(None, [effect_of(reader, row, rows[line + 1])])
        line += 1
    groups = (certain, "{}"), (today, reader.say("{} (as things stand)")), (otherwise, reader.say("{} (only if things change)"))
    return tuple(form.format(text) for group, form in groups for text in together(group, say(YOU)))


def _is_replaced_base(space: StateBuffer, row: np.record, others: Iterable[np.record]) -> bool:
    """Return whether an effect closes a base while another opens one of the same holder and host, so that its troops stay."""
    if row.op != op.SET_BASE or BASE_STATES[row.b] == "open":
        return False
    parties = space.world.bases[["host", "holder"]].tolist()
    return any(one.op == op.SET_BASE and BASE_STATES[one.b] == "open" and parties[one.a] == parties[row.a] for one in others)


def together(effects: Iterable[EffectDescription], you: str = YOU) -> Iterable[str]:
    """Yield one phrase for each kind of effect."""
    sorts: dict[str, list[EffectDescription]] = {}
    for one in effects:
        sorts.setdefault(one.what, []).append(one)
    for what, those in sorts.items():
        if len(those) == 1 and not those[0].whom:
            yield f"{what} {those[0].amount}".strip()
        else:
            yield f"{what}: {', '.join(f'{one.whom or you} {one.amount}'.strip() for one in those)}"


def effect_of(reader: Viewpoint, row: np.record, more: np.record) -> EffectDescription | None:
    """Describe one effect, or return None if it is not shown. `more` is the next row, which may hold further operands."""
    first, second = (Instruction(*(one[field].item() for field in Instruction._fields)) for one in (row, more))
    description = SENTENCES[first.op](reader, first, second) or None
    return EffectDescription(description) if isinstance(description, str) else description
