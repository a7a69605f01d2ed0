"""Choices that a scenario offers to a government. A player picks an option, or the model samples one by weight.

A choice is stored as one instruction followed by one row per option (condition, weight, effects). The lawful options are those
whose condition holds on the day of the offer.
"""

from sim.rules.compiler import rule
from sim.rules.script.effects import apply_effects
from sim.rules.script.interpreter import truth, value
from sim.rules.script.opcodes import CHOICE, END
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import begin_decision, end_question, note_chance
from sim.rules.world.pools import close_decision, open_decision
from sim.rules.world.rng import L_SCRIPT, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def choice_of(setting, event):
    """Return the index of an event's choice instruction, or 0 if it has none."""
    line = setting.script[event].effects
    while line > 0 and line < setting.instructions.shape[0]:
        if setting.instructions[line].op == CHOICE:
            return line
        if setting.instructions[line].op == END:
            return 0
        line += 1
    return 0


@rule
def is_overtaken(world: WorldRows, setting: SettingRows, event: int) -> bool:
    """Return True if what an event's choice `presumes` no longer holds."""
    return not truth(world, setting, int(setting.instructions[choice_of(setting, event)].x))


@rule
def offer_choice(world, setting, event):
    """Open the decision for an event's choice, unless the state does not exist or no option is available."""
    line = choice_of(setting, event)
    if line == 0:
        return
    step = setting.instructions[line]
    if world.states[step.a].present == 0:
        return
    legal = 0
    for option in range(step.c):
        if truth(world, setting, setting.instructions[line + 1 + option].a):
            legal = legal | (1 << option)
    if legal > 0:
        deadline = world.now[0].day + max(1, step.b)
        open_decision(world, step.a, kind=kinds.CHOOSE, subject=event, organisation=-1, deadline=deadline, legal=legal)


@rule
def weigh_options(world, setting, line, legal, u):
    """Select a lawful option by weight using the uniform number `u`. Return (option, its probability).

    Negative weights count as 0. If all weights are 0, the lawful options are equally likely.
    """
    total, least = 0.0, least_weight(world, setting, line, legal)
    for option in range(setting.instructions[line].c):
        if (legal >> option) & 1 == 1:
            total += weight(world, setting, line + 1 + option, least)
    reached, last, own = 0.0, -1, 0.0
    for option in range(setting.instructions[line].c):
        found = weight(world, setting, line + 1 + option, least) if (legal >> option) & 1 == 1 else 0.0
        if found > 0.0:
            reached, last, own = reached + found, option, found
            if u * total < reached:
                break
    return last, own / total


@rule
def least_weight(world: WorldRows, setting: SettingRows, line: int, legal: int) -> float:
    """Return 1 if no lawful option has any weight, so that none is preferred; otherwise 0."""
    for option in range(setting.instructions[line].c):
        if (legal >> option) & 1 == 1 and weight(world, setting, line + 1 + option, 0.0) > 0.0:
            return 0.0
    return 1.0


@rule
def weight(world, setting, row, least):
    """Return an option's weight, which defaults to 1, but no less than `least`."""
    first = setting.instructions[row].b
    return max(least, value(world, setting, first)) if first > 0 else 1.0


@rule
def settle_choice(world, setting, question):
    """Resolve a choice that is due, sampling an option if none was chosen, and apply the option's effects.

    The random number is keyed by the event and how often it has fired, never by the day.
    """
    decision = world.decisions[question]
    event, state = decision.subject, decision.state
    line = choice_of(setting, event)
    if decision.option < 0:
        if begin_decision(world, question) >= 0:  # the weights are recorded, and the reader normalises them
            least = least_weight(world, setting, line, decision.legal)
            for option in range(setting.instructions[line].c):
                note_chance(world, option, weight(world, setting, line + 1 + option, least))
            end_question(world)
        occasion = derive_key(setting.script[event].number, 2, world.events[event].fired)
        u = random_uniform(world.now[0].seed, L_SCRIPT, occasion, world.states[state].number, 0)
        decision.option, decision.probability = weigh_options(world, setting, line, decision.legal, u)
        decision.chosen_by = kinds.BY_JUDGEMENT
    option = decision.option
    log_event(world, kinds.E_CHOSEN, who=state, subject=event, detail=option, value=decision.probability)
    close_decision(world, question)
    world.events[event].chosen = option
    apply_effects(world, setting, setting.instructions[line + 1 + option].c, event)
