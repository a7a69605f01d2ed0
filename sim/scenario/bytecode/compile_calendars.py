"""Compile a calendar into the rows of its static tables (`sim.rules.world.tables.calendars`)."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import count
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.script.opcodes import A_TRUTH
from sim.rules.vocab import calendars
from sim.rules.world.law import clause_name
from sim.rules.world.rng_keys import hash_id
from sim.rules.world.tables.polity import MOST_RIDERS
from sim.scenario.models.calendars import AskEntry, CalendarEntry
from sim.scenario.models.effects.base import Encoder
from sim.scenario.models.effects.organisations import clauses_changed
from sim.scenario.models.effects.registry import PlainEffect
from sim.scenario.models.encoder import Instruction
from sim.scenario.reader.document import KeyPath

ORDER_IN_DAY = (
    calendars.ACT,
    calendars.CHAPTER,
    calendars.CALL,
    calendars.VISIT,
    calendars.SUMMIT,
    calendars.NIGHT,
    calendars.PHONE,
    calendars.CRISIS,
)


class StepRow(NamedTuple):
    """A row of `calendar_steps`."""

    day: int
    kind: int
    subject: int = 0
    when: int = 0


class AskRow(NamedTuple):
    """A row of `ask_definitions`."""

    number: int
    holder: int
    thing: int
    office: float
    independence: float
    troops: float
    offends: int
    effects: int
    when: int
    last_call: int


class CompiledCalendar(NamedTuple):
    """The rows of a calendar that hold instructions or depend on their order. They are empty without a calendar.

    Attributes:
        brigade: The first instructions of the effects of the brigade's leaving, return and rest.
        reforms: For each step of the plates, the numbers and values of its clauses.
    """

    steps: tuple[StepRow, ...] = ()
    asks: tuple[AskRow, ...] = ()
    brigade: tuple[int, ...] = (0, 0, 0)
    reforms: tuple[tuple[tuple[int, float], ...], ...] = ()


def compile_calendar(calendar: CalendarEntry, days: Mapping[str, date], encoder: Encoder) -> CompiledCalendar:
    """Compile a calendar. `days` has the day of each dated event. Errors are appended to the encoder's lookup."""
    if calendar.plates or calendar.crisis is None:
        return CompiledCalendar(tuple(steps_of_campaign(calendar, days)), reforms=compile_reforms(calendar, encoder))
    crisis_day = days.get(calendar.crisis.event, calendar.crisis.until)
    asks = tuple(compile_ask(name, ask, encoder) for name, ask in calendar.asks.items())
    steps = [*steps_of_acts(calendar, days), StepRow(crisis_day.toordinal(), calendars.CRISIS)]
    if calendar.last_night is not None:
        night = (calendars.NIGHT, *[calendars.PHONE] * calendars.PHONE_CALLS)
        steps += [StepRow(crisis_day.toordinal() - 1, kind) for kind in night]
    for number, (name, ask) in enumerate(calendar.asks.items()):
        for index, call in enumerate(ask.calls):
            when = encoder.expression(call.when, ("calendar", "asks", name, "occasions", index, "if"), (A_TRUTH,))
            steps.append(StepRow(call.day.toordinal(), calendars.CALL, number, when))
    brigade = tuple(
        compile_effects(getattr(calendar.brigade, key, ()), ("calendar", "brigade", key), encoder, "the brigade")
        for key in ("leaves", "returns", "rests")
    )
    return CompiledCalendar(tuple(sorted(steps, key=lambda step: (step.day, ORDER_IN_DAY.index(step.kind)))), asks, brigade)


def steps_of_acts(calendar: CalendarEntry, days: Mapping[str, date]) -> Iterator[StepRow]:
    """Yield the steps of each act. One with a summit begins on the day after the previous summit."""
    begins = calendar.opens.toordinal()
    for number, act in enumerate(calendar.acts):
        yield from (StepRow(day.toordinal(), calendars.VISIT) for day in act.visits)
        if act.appeal is not None:
            yield StepRow(days.get(act.appeal.event, calendar.opens).toordinal(), calendars.CHAPTER, number)
        elif act.summit is not None:
            yield StepRow(begins, calendars.ACT, max(act.visits, default=calendar.opens).toordinal())
            yield StepRow(act.summit.day.toordinal(), calendars.SUMMIT)
            begins = act.summit.day.toordinal() + 1


def steps_of_campaign(calendar: CalendarEntry, days: Mapping[str, date]) -> Iterator[StepRow]:
    """Yield the steps of each act, and then all crises of its pool by date."""
    appeals, crises = count(), count()
    for act in calendar.acts:
        for step in act.steps:
            if step.summit is not None:
                yield StepRow(step.summit.day.toordinal(), calendars.SUMMIT)
            elif step.appeal is not None:
                yield StepRow(days.get(step.appeal.event, calendar.opens).toordinal(), calendars.CHAPTER, next(appeals))
        yield from sorted(
            StepRow(days.get(one.event, calendar.opens).toordinal(), calendars.CRISIS, next(crises)) for one in act.crises
        )


def compile_reforms(calendar: CalendarEntry, encoder: Encoder) -> tuple[tuple[tuple[int, float], ...], ...]:
    """Return the clauses of each step. Two steps may share one only if one rests on the other, or a repeal would undo both."""
    reforms, owners = [], {}
    for plate, name, step in calendar.plate_steps:
        encoder.path = ("calendar", "plates", plate, "steps", name)
        clauses = clauses_changed(encoder.lookup.scenario.focus, step.set, encoder)
        ladder = (plate, name if calendar.plates[plate].any_order else "")
        shared = [clause for clause, _ in clauses if owners.setdefault(clause, (ladder, name))[0] != ladder]
        if shared:
            message = f"this step and the step {owners[shared[0]][1]} both change `{clause_name(shared[0])}`"
            encoder.misstep("calendar", f"{message}: put them on one plate without `any_order`, or change it in one only")
        if len(clauses) > 1 + MOST_RIDERS:
            encoder.misstep("bad-value", f"a motion may change {1 + MOST_RIDERS} clauses, but this step has {len(clauses)}")
        reforms.append(tuple(clauses))
    return tuple(reforms)


def compile_effects(effects: Sequence[PlainEffect], path: KeyPath, encoder: Encoder, owner: str) -> int:
    """Compile a list of effects, and return its first instruction, or 0 if it is empty. `owner` names it in errors."""
    encoder.rows = []
    for index, effect in enumerate(effects):
        effect.encode(encoder, path, index)
        if encoder.later:
            remedy = "write an event with `on: pledge_kept`" if path[1] == "asks" else "undo it under `returns`"
            encoder.misstep("later-in-option", f"{owner} cannot have an effect that expires: {remedy}")
            encoder.later.clear()
    return encoder.put([*encoder.rows, Instruction(opcodes.END)]) if encoder.rows else 0


def compile_ask(name: str, ask: AskEntry, encoder: Encoder) -> AskRow:
    """Compile one ask with its effects."""
    path = ("calendar", "asks", name)
    effects = compile_effects(ask.do, (*path, "do"), encoder, "an ask")
    encoder.path = path
    return AskRow(
        number=hash_id(name),
        holder=encoder.state(ask.holder, "holder"),
        thing=hash_id(f"thing/{ask.thing}" if ask.thing else name),
        office=ask.bill.office,
        independence=ask.bill.independence,
        troops=ask.bill.troops,
        offends=encoder.state(ask.offends, "offends"),
        effects=effects,
        when=encoder.expression(ask.when, (*path, "if"), (A_TRUTH,)),
        last_call=max((call.day.toordinal() for call in ask.calls), default=0),
    )
