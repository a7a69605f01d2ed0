"""Effects that open, end or modify crises, or involve an arbiter or peacekeepers."""

from sim.rules.compiler import rule
from sim.rules.fights.commands import enlist
from sim.rules.fights.recorded_end import open_end
from sim.rules.script.effects_troops import leave_war
from sim.rules.script.interpreter import open_crisis_of
from sim.rules.script.occasions import occasion_of
from sim.rules.script.opcodes import (
    APPEAR,
    ASK_MANDATE,
    CEASEFIRE,
    CHOICE,
    CRISIS,
    DELIMITED,
    END,
    END_CRISIS,
    ENLIST,
    GUESTS,
    INTENSIFY,
    MANDATE,
    ON_TERRITORY,
    ONLY_IF,
    OPEN_END,
    SELF_INFLICTED,
    SPLIT,
    YES_OR_NO,
)
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.forces import order_home
from sim.rules.world.pools import end_crisis, open_crisis, open_decision, open_proposal
from sim.rules.world.queries import can_attack, in_force, rebels_govern
from sim.rules.world.rng import L_CODING, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows
from sim.rules.world.succession import has_installed


@rule
def change_crises(world, setting, line, event, amount):
    """Dispatch a crisis effect. `crisis` opens one; most others act on every open crisis of the event they name."""
    step = setting.instructions[line]
    if step.op == CRISIS:
        begin_crisis(world, setting, line, event)
        return
    if step.op == CEASEFIRE:
        cease_fire(world, step.a, step.b, step.c)
        leave_war(world, step.a, step.b)
        leave_war(world, step.b, step.a)
        return
    if step.op == GUESTS:
        apply_guests_effect(world, step.a, step.x > 0.0)
        return
    of_event = step.a
    if step.op > MANDATE:
        of_event = step.b
    crisis = open_crisis_of(world, of_event, 0)
    while crisis >= 0:
        if step.op == ASK_MANDATE:
            ask_for_mandate(world, step, crisis)
        else:
            change_crisis(world, step, crisis, amount)
        crisis = open_crisis_of(world, of_event, crisis + 1)


@rule
def is_gone(world, actor):
    """Return True for an armed group that does not exist yet, has made peace or has no fighters left."""
    group, today = world.actors[actor], world.now[0].day
    return group.men <= 0.0 or not group.since <= today < group.until


@rule
def is_above_law(setting: SettingRows, kind: int, event: int) -> bool:
    """Return True for a war that an author has added to a record. It outranks a recorded law that keeps troops at home."""
    is_added = event >= 0 and setting.recorded[event].is_added == 1
    return kind == kinds.AGGRESSION and is_added and setting.history[0].mode != history.SCRIPTED


@rule
def can_begin(world, setting, line, event):
    """Return False if a party to a scripted crisis does not exist, cannot make such an attack, or already governs."""
    step = setting.instructions[line]
    if world.states[step.b].present == 0 or (step.c >= 0 and world.states[step.c].present == 0):
        return False
    if step.a == kinds.BORDER_CLASH and world.states[step.b].occupied == 1:
        return False
    is_recorded = event >= 0 and setting.recorded[event].is_added == 0 and setting.history[0].mode == history.LIVING
    if step.c >= 0 and is_recorded and has_installed(world, step.c, step.b):
        return False  # the world's script was written for a government of the target's own
    ground = setting.instructions[line + 2].a
    actor = setting.grounds[ground].actor if ground >= 0 else -1
    if actor >= 0:
        return not is_gone(world, actor)  # its sponsor sends no troops
    kind, intensity = (
        (kinds.BORDER_CLASH, 0.0) if is_above_law(setting, step.a, event) else (step.a, step.x)
    )  # needs only an army
    return can_attack(world, setting, step.c, kind, intensity) and not rebels_govern(world, step.b, step.c, step.a)


@rule
def has_its_crisis(world, setting, first, event):
    """Return False if the effects contain crises and none of them can begin today.

    Crises that follow an `appear` or `split` effect cannot be checked in advance and are assumed to be possible. One with
    an `if` is optional, and does not count.
    """
    line, is_barred = first, False
    while line < setting.instructions.shape[0] and setting.instructions[line].op != END:
        step = setting.instructions[line]
        if step.op == APPEAR or step.op == SPLIT or (step.op == CRISIS and can_begin(world, setting, line, event)):
            return True
        is_barred = is_barred or step.op == CRISIS
        line += 1 + (step.c if step.op == CHOICE else step.b if step.op == ONLY_IF else 0)
    return not is_barred


@rule
def begin_crisis(world, setting, line, event):
    """Apply `crisis`: open an exogenous crisis, if it can begin."""
    step, more = setting.instructions[line], setting.instructions[line + 1]
    if not can_begin(world, setting, line, event):
        return
    if step.c >= 0 and is_above_law(setting, step.a, event) and world.states[step.c].at_home_since <= world.now[0].day:
        world.states[step.c].at_home_since = 0
    number = setting.script[event].number if event >= 0 else world.states[step.b].number
    intensity = step.x
    if world.now[0].uncertain & 1 == 1:
        low, high = setting.instructions[line + 2].x, setting.instructions[line + 2].y
        intensity = low + (high - low) * random_uniform(world.now[0].seed, L_CODING, number, number, more.c)
    territory = 1 if more.b & ON_TERRITORY else 0
    delimited = 1 if more.b & DELIMITED else 0
    occasion = occasion_of(world, setting, event, more.c, step.b)
    crisis = open_crisis(
        world,
        step.a,
        target=step.b,
        aggressor=step.c,
        intensity=intensity,
        external=more.x,
        clarity=more.y,
        on_territory=territory,
        delimited=delimited,
        until=more.a + world.events[event].moved_by if event >= 0 and more.a < NEVER else more.a,
        decay=step.y,
        event=event,
        dispute=-1,
        occasion=occasion,
    )
    if crisis >= 0:
        if event >= 0:
            world.events[event].crisis = world.crises[crisis].serial
            world.events[event].outcome = words.RUNNING
        world.crises[crisis].ground = setting.instructions[line + 2].a
        if more.b & SELF_INFLICTED:
            world.crises[crisis].self_inflicted = 1


@rule
def change_crisis(world, step, crisis, amount):
    """Apply `end_crisis`, `open_end`, `intensify`, `enlist`, `mandate` or `offer_peacekeepers` to one open crisis."""
    record = world.crises[crisis]
    if step.op == END_CRISIS:
        end_crisis(world, crisis)
    elif step.op == OPEN_END:
        open_end(world, record)
    elif step.op == INTENSIFY:
        record.intensity = share(record.intensity + amount)
        if record.theatre >= 0:
            world.theatres[record.theatre].level = share(world.theatres[record.theatre].level + amount)
        record.peak = max(record.peak, record.intensity)
    elif step.op == ENLIST:
        if record.theatre >= 0:
            enlist(world, record.theatre, step.b, amount)
    elif step.op == MANDATE:
        record.mandated = 1
        log_event(
            world, kinds.E_MANDATE_GRANTED, who=record.target, whom=record.aggressor, organisation=step.b, crisis=record.serial
        )
    elif in_force(world, step.a):
        offer_peacekeepers(world, step.a, crisis)


@rule
def offer_peacekeepers(world, organisation, crisis):
    """Apply `offer_peacekeepers`: the host answers by tomorrow. If it consents, the law and the council decide."""
    record = world.crises[crisis]
    tomorrow = world.now[0].day + 1
    question = open_decision(
        world,
        record.target,
        kind=kinds.CONSENT,
        subject=record.serial,
        organisation=organisation,
        deadline=tomorrow,
        legal=YES_OR_NO,
    )
    if question >= 0:
        world.decisions[question].whom = world.organisations[organisation].leading


@rule
def cease_fire(world, first, second, ends):
    """Apply `ceasefire`: end every open aggression and border clash between two states.

    `ends` is the agreed outcome (`theatre.OUTCOMES`). With 0, the recorded outcome or the current positions decide.
    """
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        fought = record.kind == kinds.AGGRESSION or record.kind == kinds.BORDER_CLASH
        if record.serial > 0 and record.stage == kinds.CRISIS_OPEN and fought:
            if (record.target == first and record.aggressor == second) or (record.target == second and record.aggressor == first):
                log_event(
                    world,
                    kinds.E_CEASEFIRE,
                    who=record.aggressor,
                    whom=record.target,
                    crisis=record.serial,
                    detail=record.kind,
                    value=record.intensity,
                )
                if ends > 0 and record.theatre >= 0:
                    world.theatres[record.theatre].ends = ends
                end_crisis(world, crisis)


@rule
def apply_guests_effect(world, host, stays):
    """Apply `guests`: allied troops in the host stay for their mandate, detached from any crisis, or leave now. Clause PK.1."""
    today = world.now[0].day
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        is_here = deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE
        if deployment.serial > 0 and deployment.host == host and is_here and deployment.side == words.HOLDER:
            if stays:
                deployment.crisis = 0
                deployment.leaves = deployment.mandate_until
            else:
                order_home(world, force)
    schedule_wakeup(world, today)


@rule
def ask_for_mandate(world, step, crisis):
    """Apply `ask_mandate`: the arbiter votes, and the acting organisation then offers the measure that it authorises."""
    arbiter, acting, instrument = step.a, step.c, int(step.x)
    record = world.crises[crisis]
    if not in_force(world, arbiter) or not in_force(world, acting) or record.mandated == 1:
        return
    if record.organisation < 0:
        record.organisation = acting
    if record.organisation != acting or arbiter == acting:
        return
    deadline = world.now[0].day + max(1, int(world.charters[arbiter].days))
    occasion = derive_key(record.occasion, instrument + len(kinds.HELP), record.appeals)
    open_proposal(
        world,
        arbiter,
        matter=kinds.USE_OF_FORCE,
        instrument=instrument,
        sought=instrument,
        crisis=record.serial,
        target=record.target,
        proposer=world.organisations[acting].chair,
        subject=-1,
        value=0.0,
        deadline=deadline,
        occasion=occasion,
        attempt=record.appeals,
    )
