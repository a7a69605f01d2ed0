"""Compile a calendar into the rows of its static tables (`sim.world.tables.calendars`)."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.scenario.models.calendars import AskEntry, CalendarEntry
from sim.scenario.models.effects.base import Encoder
from sim.scenario.models.encoder import Instruction
from sim.script import opcodes
from sim.script.opcodes import A_TRUTH
from sim.vocab import calendars
from sim.world.rng_keys import hash_id

ORDER_IN_DAY = (
    calendars.ACT,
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
    """The rows of a calendar that hold instructions or depend on their order. Both are empty without a calendar."""

    steps: tuple[StepRow, ...] = ()
    asks: tuple[AskRow, ...] = ()


def compile_calendar(calendar: CalendarEntry, crisis_day: date, encoder: Encoder) -> CompiledCalendar:
    """Compile a calendar whose crisis comes on `crisis_day`. Errors are appended to the encoder's lookup."""
    asks = tuple(compile_ask(name, ask, encoder) for name, ask in calendar.asks.items())
    steps = [*steps_of_acts(calendar), StepRow(crisis_day.toordinal(), calendars.CRISIS)]
    if calendar.last_night is not None:
        night = (calendars.NIGHT, *[calendars.PHONE] * calendars.PHONE_CALLS)
        steps += [StepRow(crisis_day.toordinal() - 1, kind) for kind in night]
    for number, (name, ask) in enumerate(calendar.asks.items()):
        for index, call in enumerate(ask.calls):
            when = encoder.expression(call.when, ("calendar", "asks", name, "occasions", index, "if"), (A_TRUTH,))
            steps.append(StepRow(call.day.toordinal(), calendars.CALL, number, when))
    return CompiledCalendar(tuple(sorted(steps, key=lambda step: (step.day, ORDER_IN_DAY.index(step.kind)))), asks)


def steps_of_acts(calendar: CalendarEntry) -> Iterator[StepRow]:
    """Yield the beginning, the visits and the summit of each act. An act begins on the day after the previous summit."""
    begins = calendar.opens.toordinal()
    for act in calendar.acts:
        yield StepRow(begins, calendars.ACT, max(act.visits).toordinal())
        yield from (StepRow(day.toordinal(), calendars.VISIT) for day in act.visits)
        yield StepRow(act.summit.day.toordinal(), calendars.SUMMIT)
        begins = act.summit.day.toordinal() + 1


def compile_ask(name: str, ask: AskEntry, encoder: Encoder) -> AskRow:
    """Compile one ask with its effects."""
    path, encoder.rows = ("calendar", "asks", name), []
    for index, effect in enumerate(ask.do):
        effect.encode(encoder, (*path, "do"), index)
        if encoder.later:
            encoder.misstep("later-in-option", "an ask cannot have an effect that expires: write an event with `on: pledge_kept`")
            encoder.later.clear()
    encoder.path = path
    return AskRow(
        number=hash_id(name),
        holder=encoder.state(ask.holder, "holder"),
        thing=hash_id(f"thing/{ask.thing}" if ask.thing else name),
        office=ask.bill.office,
        independence=ask.bill.independence,
        troops=ask.bill.troops,
        offends=encoder.state(ask.offends, "offends"),
        effects=encoder.put([*encoder.rows, Instruction(opcodes.END)]) if encoder.rows else 0,
        when=encoder.expression(ask.when, (*path, "if"), (A_TRUTH,)),
        last_call=max(call.day for call in ask.calls).toordinal(),
    )
