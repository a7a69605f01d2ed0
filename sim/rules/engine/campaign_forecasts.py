"""Compiled queries about a campaign, for its views. They modify the world, so call them on a copy."""

from sim.rules.calendars import plates, schedule, summits
from sim.rules.calendars.acts import is_lost, send_forces_home
from sim.rules.calendars.decisions import pending_decision
from sim.rules.compiler import entry, rule
from sim.rules.engine.calendar_forecasts import discard_events, start_future
from sim.rules.engine.crisis_rollouts import Words
from sim.rules.engine.day import AT_AN_ERROR, OF_NOBODY, simulate_until
from sim.rules.engine.motions import Shares
from sim.rules.judgement.terms import can_block
from sim.rules.judgement.treaty import judge_terms
from sim.rules.script.choices import settle_choice
from sim.rules.script.effects import apply_effects
from sim.rules.script.interpreter import open_crisis_of
from sim.rules.vocab import calendars, kinds
from sim.rules.world.calendars import announced_event
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.pools import close_decision, end_crisis, free_proposal
from sim.rules.world.row_types import SettingRows, WorldRows

KEPT, IS_HELPED = range(2)
"""The columns of a result of `rehearse_act`."""


@entry
def read_loss(world: WorldRows, member: int) -> bool:
    """Return whether a member `is_lost`, without changing the world."""
    return is_lost(world, member)


@entry
def read_veto(world: WorldRows) -> bool:
    """Return whether the campaign's state can block troops, without changing the world."""
    return can_block(world, world.now[0].focus, kinds.USE_OF_FORCE, world.calendar[0].state)


@entry
def read_terms(world: WorldRows, setting: SettingRows, member: int) -> tuple[float, float]:
    """Return `judge_terms` for a member, without changing the world."""
    return judge_terms(world, setting, world.now[0].focus, member)


@entry
def read_demands(world: WorldRows, setting: SettingRows, step: int) -> int:
    """Call `hear_demands`, and return the lawful payments."""
    summits.hear_demands(world, setting, step)
    return summits.payments_available(world, setting, step)


@entry
def read_payment(world: WorldRows, setting: SettingRows, step: int, payment: int) -> tuple[float, int]:
    """Return the chance that a step passes with a payment, and the tokens that this takes. Requires `read_demands`."""
    paid = summits.choose_payees(world, payment)
    return summits.chance_of_step(world, setting, step), paid


@entry
def suppose_reform(world: WorldRows, setting: SettingRows, step: int, paid: int) -> None:
    """Call `suppose_step`."""
    plates.suppose_step(world, setting, step, paid)


@entry
def suppose_first_charter(world: WorldRows, setting: SettingRows) -> None:
    """Repeal every step, which brings home the tokens that they tie."""
    for step in range(world.plate_steps.shape[0] - 1, -1, -1):
        if world.plate_steps[step].in_force == 1:
            plates.suppose_step(world, setting, step, 0)


@entry
def suppose_choice(world: WorldRows, setting: SettingRows, question: int, option: int) -> None:
    """Apply an option of the scenario's choice in a row of `decisions`."""
    world.decisions[question].option = option
    settle_choice(world, setting, question)


@rule
def clear_the_table(world: WorldRows, setting: SettingRows) -> None:
    """Drop the open summit, the council's motions and the allies' crises, which will all be over before the act's crisis."""
    calendar, question = world.calendar[0], pending_decision(world)
    if question >= 0:
        close_decision(world, question)
    calendar.pending, calendar.tabled, calendar.motion, calendar.chapter = 0, -1, 0, -1
    for motion in range(world.now[0].proposals_used):
        if world.proposals[motion].serial > 0:
            free_proposal(world, motion)
    for crisis in range(world.now[0].crises_used):
        if world.crises[crisis].serial > 0:
            world.crises[crisis].settled = 1  # or the appellant would blame a council that has not answered
            send_forces_home(world, world.crises[crisis].serial)
            end_crisis(world, crisis)


@entry
def rehearse_act(world: WorldRows, setting: SettingRows, here: Words, origin: Words, seed: int, results: Shares) -> None:
    """Let the announced crisis come today, and the council answer it, once for each row of `results`.

    `origin` must be a fork without the script's events.
    """
    for run in range(results.shape[0]):
        start_future(world, here, origin, seed + run)
        now, calendar, event = world.now[0], world.calendar[0], announced_event(world, setting)
        definition, act = setting.crisis_definitions[calendar.announced], calendar.act
        last = now.day + definition.last_day - definition.day
        clear_the_table(world, setting)
        schedule.face_crisis(world, setting)
        apply_effects(world, setting, setting.script[event].effects, event)
        calendar.due = now.day
        results[run, IS_HELPED] = 0.0
        schedule_wakeup(world, now.day)
        while calendar.stage == calendars.IN_CRISIS:
            crisis = open_crisis_of(world, event, 0)
            if crisis >= 0:
                results[run, IS_HELPED] = 1.0 if world.crises[crisis].granted in kinds.TROOPS else 0.0
            if now.day >= last:
                schedule.call_truce(world, setting)
            discard_events(world)
            why = simulate_until(world, setting, now.day + 1, OF_NOBODY)  # pyrefly: ignore[bad-argument-type]
            if why == AT_AN_ERROR or now.day > now.last_day:
                break
        results[run, KEPT] = world.acts[act].kept
