"""Read from a scenario which events change governments or draw a reaction, and which are the sequels of a recorded war."""

import re
from collections.abc import Iterator

from sim.rules.script import opcodes
from sim.rules.vocab import history
from sim.rules.world.layout import Setting
from sim.scenario.models.card_logic.card_events import PREFIX
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.history_entries import RecordedChangeEntry
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.validation.risks import risk_of

WORD = re.compile(r"[\w-]+")
DEEDS = (opcodes.CRISIS, opcodes.LEADER, opcodes.LEADER_EXIT, opcodes.CHARACTER, opcodes.LEAVE, opcodes.FREEZE, opcodes.MERGE)
CHANGES_OF_HOLDINGS = (
    opcodes.JOIN, opcodes.SUSPEND, opcodes.RESUME, opcodes.SET_BASE, opcodes.SEND_TROOPS, opcodes.RECALL_TROOPS, opcodes.SPLIT,
)  # fmt: skip
"""The further effects that can change what others hold or fear. A reference before `history.WITH_FRIENDS` does not list them."""


def _effects(steps: list[Instruction], line: int) -> Iterator[Instruction]:
    """Yield the effects that begin at a line, with those of the options of their choices."""
    while line > 0 and steps[line].op != opcodes.END:
        yield steps[line]
        for option in steps[line + 1 : line + 1 + steps[line].c] if steps[line].op == opcodes.CHOICE else ():
            yield from _effects(steps, option.c)
        line += 1


def changes_of(setting: Setting, names: Names) -> dict[str, RecordedChangeEntry]:
    """Return the events that change a leader or a regime, or shift a quantity for good."""
    steps, changes = [Instruction(*row) for row in setting.instructions.tolist()], {}
    for name, line in zip(names.events, setting.script["effects"].tolist(), strict=False):
        effects = list(_effects(steps, line))
        regimes = [step.c for step in effects if step.op in (opcodes.LEADER, opcodes.LEADER_EXIT)]
        changed = [step for step in effects if opcodes.SHIFT <= step.op <= opcodes.SET]
        regimes += [int(step.x) for step in changed if step.c == opcodes.REGIME]
        shifts = [step.x for step in changed if step.y > 0.0 or step.c == opcodes.ORIENTATION]
        if (regimes or shifts) and not name.startswith(PREFIX):  # what a player does on a card is never the record
            regime = next((history.REGIMES[regime] for regime in regimes if regime), None)
            changes[name] = RecordedChangeEntry.model_validate({"regime": regime, "shifts": round(sum(shifts, 0.0), 6)})
    return changes


def _is_deed(step: Instruction, version: int) -> bool:
    is_quantity = opcodes.SHIFT <= step.op <= opcodes.SET
    if step.op in DEEDS or (is_quantity and (step.y > 0.0 or step.c == opcodes.ORIENTATION)):
        return True
    is_army = is_quantity and step.c == opcodes.ACTIVE_MILITARY
    return version >= history.WITH_FRIENDS and (is_army or step.op in CHANGES_OF_HOLDINGS)


def deeds_of(setting: Setting, names: Names, version: int = history.REFERENCE_VERSION) -> list[str]:
    """Return the events to which others would react if they were an author's change. A card states its own consequences."""
    steps = [Instruction(*row) for row in setting.instructions.tolist()]
    lines = zip(names.events, setting.script["effects"].tolist(), strict=False)
    own = ((name, line) for name, line in lines if not name.startswith(PREFIX))
    return [name for name, line in own if any(_is_deed(step, version) for step in _effects(steps, line))]


def sequels_of(scenario: Scenario) -> dict[str, str]:
    """Return, for each dated event that requires a recorded war or a sequel of one, the latest such event that it names."""
    dated = {name: (event.at, event) for name, event in scenario.events.items() if event.at is not None}
    order = {name: place for place, name in enumerate(sorted(dated, key=lambda name: dated[name][0]))}
    movable, sequels = set(), {}
    for name in order:
        event = dated[name][1]
        if earlier := movable.intersection(WORD.findall(event.requires or "")):
            sequels[name] = max(earlier, key=order.__getitem__)
        risk = risk_of(scenario, event) if event.occurs == "conditioned" else None
        if earlier or (risk is not None and risk.kind == history.WAR):
            movable.add(name)
    return sequels
