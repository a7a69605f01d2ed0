"""A campaign's plates. Each step of a plate is a set of charter clauses, which a summit can adopt or repeal."""

from sim.rules.calendars.tokens import add_tokens, tokens_at_home
from sim.rules.compiler import rule
from sim.rules.world.law import set_clause, value_of_clause
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def note_first_charter(world: WorldRows, setting: SettingRows) -> None:
    """Remember today's value of every clause that a step changes, so that a repeal can restore it."""
    for step in range(world.plate_steps.shape[0]):
        for index in range(setting.step_definitions[step].clauses):
            clause = setting.step_clauses[step, index].clause
            world.first_clauses[step, index].value = value_of_clause(world, world.now[0].focus, clause)


@rule
def value_after(world: WorldRows, setting: SettingRows, step: int, index: int) -> float:
    """Return the value of a step's clause once the step is adopted or, if it is in force, repealed."""
    change = setting.step_clauses[step, index]
    if world.plate_steps[step].in_force == 0:
        return change.value
    below = setting.step_definitions[step].needs
    while below >= 0:
        for other in range(setting.step_definitions[below].clauses):
            if setting.step_clauses[below, other].clause == change.clause:
                return setting.step_clauses[below, other].value
        below = setting.step_definitions[below].needs
    return world.first_clauses[step, index].value


@rule
def tokens_after(world: WorldRows, setting: SettingRows, step: int) -> int:
    """Return the tokens at home once a step is adopted or repealed, before any payment. Negative if they do not suffice."""
    return tokens_at_home(world) + (2 * world.plate_steps[step].in_force - 1) * setting.step_definitions[step].ties


@rule
def can_table(world: WorldRows, setting: SettingRows, step: int) -> bool:
    """Return True for an affordable step whose foundation is in force, or for one in force on which no other rests."""
    for other in range(world.plate_steps.shape[0]):
        if setting.step_definitions[other].needs == step and world.plate_steps[other].in_force == 1:
            return False
    below = setting.step_definitions[step].needs
    return (below < 0 or world.plate_steps[below].in_force == 1) and tokens_after(world, setting, step) >= 0


@rule
def draft_motion(world: WorldRows, setting: SettingRows, motion: int, step: int) -> None:
    """Write the clauses that adopting or repealing a step would change into a motion."""
    proposal, is_first = world.proposals[motion], True
    proposal.subject, proposal.value = setting.step_clauses[step, 0].clause, value_after(world, setting, step, 0)
    proposal.riders = 0
    for index in range(setting.step_definitions[step].clauses):
        clause, value = setting.step_clauses[step, index].clause, value_after(world, setting, step, index)
        if value_of_clause(world, world.now[0].focus, clause) == value:
            continue
        if is_first:
            proposal.subject, proposal.value, is_first = clause, value, False
        else:
            rider = world.riders[motion, proposal.riders]
            rider.clause, rider.value = clause, value
            proposal.riders += 1


@rule
def enter_step(world: WorldRows, setting: SettingRows, step: int, paid: int) -> None:
    """Note that a step was adopted or repealed. The tokens that bought its votes are away until the act ends."""
    add_tokens(world, tokens_after(world, setting, step) - tokens_at_home(world) - paid)
    world.plate_steps[step].in_force = 1 - world.plate_steps[step].in_force


@rule
def suppose_step(world: WorldRows, setting: SettingRows, step: int, paid: int) -> None:
    """Adopt or repeal a step without a vote, and without a word in the chronicle."""
    for index in range(setting.step_definitions[step].clauses):
        set_clause(world, world.now[0].focus, setting.step_clauses[step, index].clause, value_after(world, setting, step, index))
    enter_step(world, setting, step, paid)
