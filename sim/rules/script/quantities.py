"""Read registered quantities for conditions, and write them for the `shift` and `set` effects."""

from sim.rules.compiler import rule
from sim.rules.living_history.course import note_recorded_shift, note_turn
from sim.rules.script import opcodes
from sim.rules.script.state_quantities import (
    begin_year_early,
    change_democracy,
    change_size,
    changed,
    read_from_date,
    set_orientation,
    set_regime,
    write_as_date,
)
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.lasting import AFFINITY, DEPENDENCE, hold_at, shift_baseline
from sim.rules.world.memberships import register_for_decay
from sim.rules.world.row_types import InstructionRow, SettingRows, WorldRows
from sim.rules.world.tables.setting import T_READINESS, T_STABILITY, T_SUPPORT


@rule
def quantity(world, setting, op, a, b):
    """Return the quantity with op-code `op` for the arguments `a` and `b`."""
    known = setting.quantities[op - opcodes.FIRST_QUANTITY]
    word = known.word + a * known.step_a + b * known.step_b
    if known.is_whole == 0:
        return world.reals[word]
    if known.names_first == 0:
        return float(world.wholes[word])
    return 1.0 if world.wholes[word] == a else 0.0


@rule
def change_quantity(world: WorldRows, setting: SettingRows, step: InstructionRow, amount: float, is_recorded: bool) -> None:
    """Apply `shift` or `set` to a quantity, clamping it to its range. A recorded change is no change of course."""
    if step.c == opcodes.BALANCE:  # a copy of its holder's treasury
        holder = world.states[setting.budget_definitions[step.a].payer]
        holder.treasury = max(0.0, changed(step.op, holder.treasury, amount))
        world.budgets[step.a].balance = holder.treasury
    elif step.c > opcodes.LAST_QUANTITY:
        write_as_date(world, step.c, step.a, changed(step.op, read_from_date(world, step.c, step.a), amount))
    elif step.c == opcodes.POPULATION or step.c == opcodes.GDP or step.c == opcodes.ACTIVE_MILITARY:
        begin_year_early(world, setting, step.a)
        change_size(world, step.op, which=step.c, state=step.a, amount=amount)
    else:
        change_stored(world, setting, step, amount, is_recorded)


@rule
def change_stored(world: WorldRows, setting: SettingRows, step: InstructionRow, amount: float, is_recorded: bool) -> None:
    """Change a quantity of the register. An integer is rounded."""
    known, before = setting.quantities[step.c - opcodes.FIRST_QUANTITY], quantity(world, setting, step.c, step.a, step.b)
    held = clamp(changed(step.op, before, amount), known.low, known.high)
    word, now = known.word + step.a * known.step_a + step.b * known.step_b, world.now[0]
    if step.c == opcodes.DEMOCRACY:
        change_democracy(world, step.op, step.a, held)
    elif step.c == opcodes.REGIME:
        set_regime(world, setting, step.a, int(held), is_recorded)
    elif step.c == opcodes.ORIENTATION:
        set_orientation(world, setting, step.a, held, is_recorded)
    elif step.c == opcodes.NEXT_ELECTION:
        world.wholes[word] = max(int(held), now.day)
        now.election_due = min(now.election_due, world.wholes[word])
    elif known.is_whole == 1:
        world.wholes[word] = int(held + 0.5)
    else:
        world.reals[word] = held
    if step.c == opcodes.ENGAGED and step.op == opcodes.SET:  # the scenario says what is still tied down
        world.states[step.a].demobilising = 0.0
    if known.is_mirrored == 1:
        world.reals[known.word + step.b * known.step_a + step.a * known.step_b] = held
    if known.is_of_pair == 1:
        register_for_decay(world, step.a, step.b)
    if step.y > 0.0 and known.is_of_pair == 1:
        move_pair_baseline(world, setting, step, amount if step.op == opcodes.SHIFT else held - before, is_recorded)
    elif step.y > 0.0 and (step.c != opcodes.OPINION or step.b == now.focus):  # no other opinion has a series
        series = T_STABILITY if step.c == opcodes.STABILITY else T_READINESS if step.c == opcodes.READINESS else T_SUPPORT
        stretch = world.stretches[step.a, series]
        stretch.lasting += held - before
        if step.op == opcodes.SET:
            hold_at(stretch, held)


@rule
def move_pair_baseline(world: WorldRows, setting: SettingRows, step: InstructionRow, change: float, is_recorded: bool) -> None:
    """Make a change of affinity or dependence last. `set` also ends the series."""
    which = AFFINITY if setting.quantities[step.c - opcodes.FIRST_QUANTITY].is_mirrored == 1 else DEPENDENCE
    shift_baseline(world, setting, step.a, step.b, which=which, amount=change)
    course = setting.pair_courses[step.a, step.b, which].course
    if step.op == opcodes.SET and course > 0:
        hold_at(world.pair_stretches[course - 1], quantity(world, setting, step.c, step.a, step.b))
        world.pair_stretches[course - 1].bound_side = 0
    if is_recorded and which == AFFINITY:
        note_recorded_shift(world, setting, step.a, step.b, change)
        note_recorded_shift(world, setting, step.b, step.a, change)
    elif which == AFFINITY:
        note_turn(world, setting, step.a, step.b, change)
