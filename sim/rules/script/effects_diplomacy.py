"""Effects on bases, pressure and recognition, and effects that only log an event."""

from sim.rules.compiler import rule
from sim.rules.script.opcodes import (
    ASK_BASE,
    LIFT_PRESSURE,
    MESSAGE,
    POLL,
    PRESSURE,
    RECOGNITION,
    SET_BASE,
    YES_OR_NO,
)
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.bases import set_base
from sim.rules.world.chronicle import log_event
from sim.rules.world.pools import open_decision, open_proposal
from sim.rules.world.queries import in_force
from sim.rules.world.rng import derive_key


@rule
def apply_diplomatic_effect(world, setting, step, event, amount):
    """Dispatch a diplomatic effect, poll or message."""
    if step.op == SET_BASE:
        set_base(world, step.a, step.b)
    elif step.op == ASK_BASE:
        ask_for_base(world, step.a)
    elif step.op == PRESSURE:
        put_pressure(world, step, amount)
    elif step.op == LIFT_PRESSURE:
        lift_pressure(world, step, amount)
    elif step.op == RECOGNITION:
        ask_for_recognition(world, setting, step, event)
    elif step.op == POLL:
        log_event(world, kinds.E_POLL, who=step.a, organisation=step.b, subject=event, value=world.seats[step.b, step.a].opinion)
    elif step.op == MESSAGE:
        log_event(world, kinds.E_MESSAGE, subject=event, detail=step.a)


@rule
def apply_base_dates(world):
    """Open and close bases on their dates. A base that an event opens or closes has no such date (`scenario.tables.world`)."""
    today = world.now[0].day
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.until == today and record.status == kinds.BASE_OPEN:
            set_base(world, base, kinds.BASE_CLOSED)
        elif record.since == today and record.status == kinds.BASE_NOT_YET and world.states[record.host].present == 1:
            if record.holder < 0 or world.states[record.holder].present == 1:
                set_base(world, base, kinds.BASE_OPEN)


@rule
def next_date_of_base(world):
    """Return the next day, today or later, on which a base opens or closes by date, or NEVER."""
    today, due = world.now[0].day, NEVER
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.since >= today:
            due = min(due, record.since)
        if record.until >= today:
            due = min(due, record.until)
    return due


@rule
def ask_for_base(world, base):
    """Apply `ask_base`: the host decides by tomorrow, followed by its council if the charter requires that."""
    record = world.bases[base]
    if record.status != kinds.BASE_OPEN:
        question = open_decision(
            world, record.host, kind=kinds.CONSENT, subject=base, organisation=-1, deadline=world.now[0].day + 1, legal=YES_OR_NO
        )
        if question >= 0:
            world.decisions[question].whom = max(-1, record.holder)


@rule
def put_pressure(world, step, amount):
    """Apply `pressure`: record it as the sender's answered decision, so that it is applied and logged like any other."""
    sender, on, kind = step.a, step.b, step.c
    if world.states[sender].present == 0 or world.states[on].present == 0:
        return
    sort = kinds.PRESS if kind == kinds.GAS_CUT or kind == kinds.TRADE_BAN else kinds.PAY
    question = open_decision(world, sender, kind=sort, subject=0, organisation=-1, deadline=world.now[0].day + 1, legal=1 << kind)
    if question >= 0:
        decision = world.decisions[question]
        decision.whom = on
        decision.option = kind
        decision.value = amount
        decision.chosen_by = kinds.BY_SCRIPT


@rule
def lift_pressure(world, step, amount):
    """Apply `lift_pressure`: reduce a pressure or reward by the given strength, stopping at zero."""
    pair = world.pairs[step.b, step.a]
    if step.c == kinds.GAS_CUT or step.c == kinds.TRADE_BAN:
        pair.pressure = max(pair.pressure, min(0.0, pair.pressure + amount))
    else:
        pair.pressure = min(pair.pressure, max(0.0, pair.pressure - amount))


@rule
def ask_for_recognition(world, setting, step, event):
    """Apply `recognition`: table a motion that binds only the members that vote for it."""
    organisation, asking = step.a, step.b
    if not in_force(world, organisation):
        return
    deadline = world.now[0].day + max(1, int(world.charters[organisation].days))
    occasion = derive_key(setting.script[event].number, 0, world.events[event].fired)
    none = kinds.NO_INSTRUMENT
    open_proposal(
        world,
        organisation,
        matter=kinds.RECOGNITION,
        instrument=none,
        sought=none,
        crisis=0,
        target=asking,
        proposer=asking,
        subject=asking,
        value=0.0,
        deadline=deadline,
        occasion=occasion,
        attempt=0,
    )
