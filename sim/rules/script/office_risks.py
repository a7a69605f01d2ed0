"""Evaluate a scenario's own ways for a government to lose office, which Home reads (`sim.rules.living_history.meters`).

An event counts with the hazard, condition and option weights that trigger and settle it, so its chance is the model's own. Dated
events cannot be named, so the meter reveals no date.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.script.interpreter import truth, value
from sim.rules.script.opcodes import CHOICE, END
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import hazard_probability, ratio, share
from sim.rules.vocab.calendar import HIGHEST_RATE
from sim.rules.world.row_types import SettingRows, WorldRows

DAYS_IN_YEAR = 365.0


@rule
def share_of_options(world: WorldRows, setting: SettingRows, event: int, options: int) -> float:
    """Return the chance that a computer government takes one of some options (a bit set) in an event's choice today."""
    line = setting.script[event].effects
    while setting.instructions[line].op != CHOICE and setting.instructions[line].op != END:
        line += 1
    named, total = 0.0, 0.0
    for option in range(setting.instructions[line].c):
        row = setting.instructions[line + 1 + option]
        if truth(world, setting, row.a):
            weight = max(0.0, value(world, setting, row.b)) if row.b > 0 else 1.0
            total += weight
            named += weight if (options >> option) & 1 == 1 else 0.0
    return ratio(named, total)


@rule
def chance_of_event(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return the chance that a hazard's event happens within a year if nothing changes; 1 while its choice is open."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CHOOSE and decision.subject == event:
            return 1.0
    entry, record = setting.script[event], world.events[event]
    if record.cancelled == 1 or (entry.once == 1 and record.fired > 0):
        return 0.0
    if not truth(world, setting, entry.when) or not truth(world, setting, entry.requires):
        return 0.0
    rate = entry.rate * (max(0.0, value(world, setting, entry.times)) if entry.times > 0 else 1.0)
    wait = max(0, record.last_day + entry.cooldown - world.now[0].day) if record.fired > 0 else 0
    return hazard_probability(min(rate, HIGHEST_RATE), max(0.0, 1.0 - wait / DAYS_IN_YEAR))


@rarely_called
@rule
def review_office_risks(world: WorldRows, setting: SettingRows) -> None:
    """Compute the chance of each declared risk to office. The scenario must have at least one."""
    for index in range(world.office_risks.shape[0]):
        definition, chance = setting.office_risk_definitions[index], 0.0
        if definition.event >= 0:
            chance = chance_of_event(world, setting, definition.event)
        if chance > 0.0 and definition.options > 0:
            chance *= share_of_options(world, setting, definition.event, definition.options)
        if definition.chance > 0:
            chance += (1.0 - chance) * share(value(world, setting, definition.chance))
        world.office_risks[index].chance = chance
