"""An attacker's periodic decision to stand down, hold or escalate."""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import NEVER, WEEK, next_week_start
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.crises.standoff import widen
from sim.rules.world.pools import close_decision, crisis_slot, open_decision
from sim.rules.world.queries import may_escalate

OPTIONS = (1 << kinds.STAND_DOWN) | (1 << kinds.HOLD) | (1 << kinds.DO_ESCALATE)


@rule
def is_attack(kind):
    """Return True for the kinds of crisis in which one state attacks another."""
    return kind == kinds.AGGRESSION or kind == kinds.BORDER_CLASH


@rule
def is_fixed(setting, crisis):
    """Return True for a crisis scripted as a historical fact, which follows its own decay and end date.

    In living history, an author's war without an end is none: its attacker reviews it like a generated one.
    """
    if crisis.event < 0 or setting.script[crisis.event].decided == 1:
        return False
    return setting.history[0].mode == history.SCRIPTED or crisis.until < NEVER or is_in_record(setting, crisis)


@rule
def ask_attacker(world, setting, crisis):
    """Every few weeks, ask the attacker to decide by next Monday whether to escalate. Not in a fixed crisis or in rounds."""
    record = world.crises[crisis]
    today = world.now[0].day
    if not is_attack(record.kind) or record.aggressor < 0 or is_fixed(setting, record):
        return
    if record.theatre >= 0 and world.theatres[record.theatre].reacts_on != 0:  # it waits for the council's answer
        return
    if record.theatre >= 0 and (world.theatres[record.theatre].has_ceasefire == 1 or has_rounds(world.theatres[record.theatre])):
        return
    if today - record.reviewed >= int(setting.parameters[0].review_weeks) * WEEK:
        record.reviewed = today
        open_decision(
            world,
            record.aggressor,
            kind=kinds.ESCALATE,
            subject=record.serial,
            organisation=-1,
            deadline=next_week_start(today),
            legal=OPTIONS if may_escalate(world, setting, record) else OPTIONS & ~(1 << kinds.DO_ESCALATE),
        )


@rule
def change_course(world, setting, crisis, option, organisation=-1):
    """Apply an attacker's decision to stand down or escalate.

    Standing down lowers the intensity and ends the crisis soon. Escalating raises intensity and evidence, and can turn a clash
    into a war, unless the attacker is unable to wage one. `organisation` is the one whose answer it reacts to, if any.
    """
    p = setting.parameters[0]
    record = world.crises[crisis]
    widened = share(record.intensity + p.escalation_step)
    event = kinds.E_CEASEFIRE
    if option == kinds.STAND_DOWN:
        record.intensity *= p.stand_down_keeps
        if record.theatre >= 0 and world.theatres[record.theatre].is_front == 1:
            world.theatres[record.theatre].has_ceasefire = 1  # the defender may refuse it, and fight for its land
            event = kinds.E_CEASEFIRE_OFFERED
        else:
            record.until = min(record.until, world.now[0].day + int(p.stand_down_days))
            schedule_wakeup(world, record.until)
    elif option == kinds.DO_ESCALATE and may_escalate(world, setting, record):
        event = kinds.E_ESCALATED
        record.intensity = widened
        record.peak = max(record.peak, record.intensity)
        record.external = share(record.external + p.escalation_evidence)
        if record.intensity >= p.clash_to_war:
            record.kind = kinds.AGGRESSION
        if record.theatre >= 0:
            widen(world, record.theatre, record.kind == kinds.AGGRESSION, p.escalation_step)
    else:
        return
    log_event(
        world, event, who=record.aggressor, whom=record.target, organisation=organisation, crisis=record.serial,
        detail=0 if event == kinds.E_CEASEFIRE_OFFERED else record.kind, value=record.intensity,
    )  # fmt: skip


@rule
def carry_out_escalations(world, setting):
    """Apply and close attackers' answered decisions."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.ESCALATE and decision.deadline <= world.now[0].day:
            crisis = crisis_slot(world, decision.subject)
            if crisis >= 0 and world.crises[crisis].stage == kinds.CRISIS_OPEN:
                change_course(world, setting, crisis, decision.option)
            close_decision(world, question)
