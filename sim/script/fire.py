"""When an event of the script happens: at its date, when its condition turns true, by hazard, on a hook, after another.

The script is sorted by trigger, the dated events by date, so that a day without events costs next to nothing. Hazards are drawn
on Mondays, and conditions checked, but only those that may have turned since the last one (`sim.script.watch`); hooks at the
end of each day, for the next. An event whose `requires` does not hold falls away, as does one none of whose crises
can begin.
"""

import numpy as np

from sim.compiler import rule
from sim.script.choices import offer_choice, settle_choice
from sim.script.effects import carry_out
from sim.script.effects_crises import has_its_crisis
from sim.script.effects_diplomacy import keep_dates_of_bases, next_date_of_base
from sim.script.effects_seats import take_signature
from sim.script.hooks import is_meant
from sim.script.machine import truth, value
from sim.script.opcodes import BY_CONDITION, BY_DATE, BY_EVENT, BY_HAZARD, BY_HOOK, CRISIS, TRIGGERS
from sim.script.readings import take_dated, take_weekly
from sim.script.watch import find_due_checks
from sim.words import kinds
from sim.words.arithmetic import hazard_probability, log, logistic
from sim.words.calendar import HIGHEST_RATE, NEVER, YEARS_IN_WEEK, is_week_start, week_of
from sim.world.chronicle import fail, tell, wake_by
from sim.world.layout import Setting
from sim.world.luck import L_ESCALATION, L_SCRIPT, key_of, luck, luck_of, mixed, occasion_of
from sim.world.questions import appeal_organisation


@rule
def fire_due(world, setting):
    """Everything that the script has for today; True when an event's time has come.

    A follower may set off the next on the same day, but not without end.
    """
    take_dated(world, setting)
    if world.now[0].script_due <= world.now[0].day:
        keep_dates_of_bases(world)
    begin, today = world.now[0].next_dated, world.now[0].day
    mark_dated(world, setting)
    come = world.now[0].next_dated
    if is_week_start(today):
        mark_weekly(world, setting)
    if begin == come and world.now[0].events_due > today:
        return False
    waiting = first_of(setting, BY_CONDITION)
    found = False
    for _ in range(setting.script.shape[0] + 1):
        dated = bring_about(world, setting, begin, come)
        others = world.now[0].events_due <= today and bring_about_others(world, setting, waiting)
        if not dated and not others:
            return found
        found = True
    fail(world, kinds.SCRIPT_OVERRUN)
    return True


@rule
def bring_about(world, setting, begin, end):
    """Consider the events of a stretch of the script that are due; True when there was one."""
    today, found = world.now[0].day, False
    for number in range(begin, end):
        if world.due_days[number].day <= today:
            world.due_days[number].day = NEVER
            found = True
            consider(world, setting, number)
    return found


@rule
def bring_about_others(world, setting, begin):
    """Consider the events without a date that are due, and note when the next one is; True when there was one."""
    today, found, following = world.now[0].day, False, NEVER
    world.now[0].events_due = NEVER
    for number in range(begin, setting.script.shape[0]):
        due = world.due_days[number].day
        if due > today:
            following = min(following, due)
        else:
            world.due_days[number].day = NEVER
            found = True
            consider(world, setting, number)
    world.now[0].events_due = min(world.now[0].events_due, following)
    return found


@rule
def next_due(world, setting):
    """The earliest day, not before today, on which the script has something due, Mondays aside, taking today as not yet lived."""
    today = world.now[0].day
    earliest = NEVER
    coming = world.now[0].next_dated
    if coming < setting.script.shape[0] and setting.script[coming].trigger == BY_DATE:
        earliest = setting.script[coming].at
    if world.now[0].events_due < today:
        world.now[0].events_due = earliest_due(world, first_of(setting, BY_CONDITION))
    earliest = min(earliest, min(world.now[0].events_due, min(world.now[0].reading_due, next_date_of_base(world))))
    return max(today, earliest)


@rule
def earliest_due(world, begin):
    """The earliest day on which an event of the script, from a place on, is due."""
    earliest = NEVER
    for number in range(begin, world.events.shape[0]):
        earliest = min(earliest, world.due_days[number].day)
    return earliest


@rule
def first_of(setting, trigger):
    """The place of the first event of a trigger, or of a later one where there is none: the script is sorted by trigger."""
    return setting.script_parts[trigger].first


def cut(setting: Setting) -> None:
    """Note where the events of each trigger begin, and which follow which: to be called whenever the script has been written."""
    setting.script_parts["first"] = np.searchsorted(setting.script["trigger"], range(len(TRIGGERS)))
    setting.follows["event"] = setting.script["after"]
    setting.script["followed"] = np.isin(np.arange(len(setting.script)), setting.script["after"])


@rule
def take_answers(world, setting):
    """What governments have answered to the scenario's own questions: choices, and treaties to be signed."""
    today = world.now[0].day
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.kind >= kinds.SIGN_TREATY and decision.serial > 0 and decision.deadline <= today:
            if decision.kind == kinds.CHOOSE:
                settle_choice(world, setting, question)
            elif decision.option >= 0:
                take_signature(world, question)


@rule
def hear(world, setting):
    """Hooks: what the chronicle has told since the last look makes events due tomorrow, or after their delay."""
    now = world.now[0]
    if now.heard == now.chronicle_written:
        return
    for told in range(now.heard, now.chronicle_written):
        kind = world.chronicle[told % world.chronicle.shape[0]].kind
        for listener in range(first_listener(setting, kind), setting.listeners.shape[0]):
            if setting.listeners[listener].kind != kind:
                break
            number = setting.listeners[listener].event
            if is_meant(world, setting, number, told) and not is_spent(world, setting, number):
                if has_rested(world, setting, number):
                    make_due(world, number, now.day + 1 + setting.script[number].delay)
    now.heard = now.chronicle_written


@rule
def first_listener(setting, kind):
    """The first of those who listen for a kind of the chronicle, or for a later one where there is none."""
    low, high = 0, setting.listeners.shape[0]
    while low < high:
        middle = (low + high) // 2
        if setting.listeners[middle].kind < kind:
            low = middle + 1
        else:
            high = middle
    return low


@rule
def make_due(world, number, day):
    """An event becomes due on a day; one that is already due before keeps its day."""
    if day < world.due_days[number].day:
        world.due_days[number].day = day
        world.now[0].events_due = min(world.now[0].events_due, day)
        world.now[0].script_due = min(world.now[0].script_due, day)
        wake_by(world, day)


@rule
def mark_dated(world, setting):
    """The events whose date has come are due; each date comes up once."""
    now = world.now[0]
    while now.next_dated < setting.script.shape[0]:
        entry = setting.script[now.next_dated]
        if entry.trigger != BY_DATE or entry.at > now.day:
            return
        world.due_days[now.next_dated].day = now.day
        now.next_dated += 1


@rule
def mark_weekly(world, setting):
    """Due are the events whose condition holds and did not when last looked at, and those whose hazard comes up."""
    check_weekly(world, setting)
    draw_hazards(world, setting)


@rule
def draw_hazards(world, setting):
    """Due are the events whose hazard comes up this week.

    Most draws are too high for the rate, whatever multiplies it; as each week has one for each event, that is asked first.
    """
    if first_of(setting, BY_HAZARD) == first_of(setting, BY_HOOK):
        return
    week = key_of(world.now[0].seed, L_SCRIPT, week_of(world.now[0].day))
    for row in range(setting.draws.shape[0]):
        if mixed(week + setting.draws[row].key) <= setting.draws[row].bound:
            number = setting.draws[row].event
            if not is_spent(world, setting, number) and truth(world, setting, setting.script[number].when):
                if comes_up(world, setting, number, week) and has_rested(world, setting, number):
                    make_due(world, number, world.now[0].day)


@rule
def check_weekly(world, setting):
    """Check the conditions of events, and the measures and objectives, that may come out otherwise than when last checked."""
    find_due_checks(world, setting)
    for check in range(setting.checks.shape[0]):
        if world.due_checks[check].flag == 1:
            number, asked = setting.checks[check].event, setting.checks[check].reading
            is_due_again = False
            if number >= 0:
                is_due_again = check_condition(world, setting, number)
            elif asked >= 0:
                is_due_again = take_weekly(world, setting, asked)
            world.due_checks[check].flag = 1 if is_due_again else 0


@rule
def check_condition(world, setting, number):
    """An event is due when its condition turns true. True when next week needs a look whatever happens, as the event rests."""
    event = world.events[number]
    if is_spent(world, setting, number):
        return False
    if event.was_true == 0 and not has_rested(world, setting, number):
        return True
    holds = truth(world, setting, setting.script[number].when)
    if holds and event.was_true == 0:
        make_due(world, number, world.now[0].day)
    event.was_true = 1 if holds else 0
    return False


@rule
def comes_up(world, setting, number, week):
    """Whether a hazard comes up this week: by this week's draw, or because it has gathered to the waiting time drawn for it.

    `week` is the key of this week's luck. The condition of the hazard holds.
    """
    entry, event = setting.script[number], world.events[number]
    rate = entry.rate
    if entry.times > 0:
        rate = rate * max(0.0, value(world, setting, entry.times))
    if entry.waits == 1:
        event.waited += min(rate, HIGHEST_RATE) * YEARS_IN_WEEK
        occasion = occasion_of(entry.number, 1, event.fired)
        if event.waited < -log(luck(world.now[0].seed, L_SCRIPT, occasion, entry.number, 0)):
            return False
        event.waited = 0.0
        return True
    return luck_of(week, entry.number, 0) < hazard_probability(min(rate, HIGHEST_RATE), YEARS_IN_WEEK)


@rule
def is_spent(world, setting, number):
    """True for an event that may happen once only and has, or that was cancelled."""
    event = world.events[number]
    return event.cancelled == 1 or (setting.script[number].once == 1 and event.fired > 0)


@rule
def has_rested(world, setting, number):
    """False while an event that may happen again waits for its cooldown to pass."""
    event = world.events[number]
    return event.fired == 0 or world.now[0].day >= event.last_day + setting.script[number].cooldown


@rule
def consider(world, setting, number):
    """An event whose time has come happens, or falls away: its requirement or its decider says no, or its crisis cannot be."""
    entry, event = setting.script[number], world.events[number]
    if event.cancelled == 1 or (entry.is_crisis == 1 and world.now[0].crises_mode == kinds.DRAWN):
        return
    is_possible = truth(world, setting, entry.requires) and (
        entry.is_crisis == 0 or has_its_crisis(world, setting, entry.effects)
    )
    if is_possible and (entry.decided == 0 or is_decided_upon(world, setting, number)):
        event.last_day = world.now[0].day
        tell(world, kinds.E_HAPPENED, subject=number)
        carry_out(world, setting, entry.effects, number)
        offer_choice(world, setting, number)
        event.fired += 1
        if entry.followed == 1:
            mark_followers(world, setting, number)
    else:
        event.fell_away = 1


@rule
def mark_followers(world, setting, number):
    """The events that follow one become due after their delay; one that is already due keeps its day."""
    for other in range(first_of(setting, BY_EVENT), setting.script.shape[0]):
        if setting.follows[other].event == number and not is_spent(world, setting, other):
            make_due(world, other, world.now[0].day + setting.script[other].delay)


@rule
def is_decided_upon(world, setting, number):
    """Whether the decider of an event goes through with it: boldness drives, credibility of the target's alliance deters.

    The same dice are thrown until the event has happened, so a government that shrank back does so until its will changes.
    """
    p = setting.parameters[0]
    entry = setting.script[number]
    utility = p.script_decided_habit + p.script_decided_boldness * world.states[entry.decider].boldness
    opening = setting.instructions[entry.effects]
    if opening.op == CRISIS:
        alliance = appeal_organisation(world, opening.b)
        credibility = world.organisations[alliance].credibility if alliance >= 0 else 0.0
        utility += p.script_decided_deterrence * (0.5 - credibility)
    occasion = occasion_of(entry.number, 0, world.events[number].fired)
    u = luck(world.now[0].seed, L_ESCALATION, occasion, world.states[entry.decider].number, 0)
    return u < logistic(utility)
