"""Trigger scripted events: by date, when a condition becomes true, by hazard, on a hook, or after another event.

The script is sorted by trigger and dated events by date, so a day without events costs almost nothing. Hazards are sampled on
Mondays. Conditions are checked on Mondays too, but only those that may have changed (`sim.rules.script.watch`). Hooks are checked
at the end of each day and fire on the next. An event is dropped if its `requires` fails or none of its crises can begin.
"""

import numpy as np

from sim.rules.compiler import always_inlined, rule
from sim.rules.script.choices import is_overtaken, offer_choice, settle_choice
from sim.rules.script.due_days import make_due
from sim.rules.script.effects import apply_effects
from sim.rules.script.effects_crises import has_its_crisis
from sim.rules.script.effects_diplomacy import apply_base_dates, next_date_of_base
from sim.rules.script.effects_seats import take_signature
from sim.rules.script.ended_states import is_obsolete
from sim.rules.script.hooks import matches_hook
from sim.rules.script.interpreter import truth, value
from sim.rules.script.joint_acts import is_act_without_partners
from sim.rules.script.moved_wars import move_sequels
from sim.rules.script.opcodes import BY_CONDITION, BY_DATE, BY_EVENT, BY_HAZARD, BY_HOOK, CRISIS, TRIGGERS
from sim.rules.script.readings import take_dated, take_weekly
from sim.rules.script.redundant_events import is_redundant
from sim.rules.script.watch import find_due_checks
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import hazard_probability, log, logistic
from sim.rules.vocab.calendar import HIGHEST_RATE, NEVER, YEARS_IN_WEEK, is_week_start, week_of
from sim.rules.world.chronicle import fail, log_event
from sim.rules.world.layout import Setting
from sim.rules.world.pools import close_decision
from sim.rules.world.queries import appeal_organisation
from sim.rules.world.rng import L_ESCALATION, L_SCRIPT, derive_key, partial_key, random_uniform, splitmix64, uniform_for_key


@rule
def fire_due(world, setting):
    """Process everything that the script has due today. Return True if any event was due.

    An event can trigger a follow-up on the same day. An endless chain fails the run.
    """
    take_dated(world, setting)
    if world.now[0].script_due <= world.now[0].day:
        apply_base_dates(world)
    begin, today = world.now[0].next_dated, world.now[0].day
    mark_dated(world, setting)
    come = world.now[0].next_dated
    if is_week_start(today):
        mark_weekly(world, setting)
    if begin == come and world.now[0].events_due > today:
        return False
    found = False
    for _ in range(setting.script.shape[0] + 1):
        dated = process_due_events(world, setting, begin, come)
        others = world.now[0].events_due <= today and process_undated_events(world, setting, first_undated(world, setting))
        if not dated and not others:
            return found
        found = True
    fail(world, kinds.SCRIPT_OVERRUN)
    return True


@rule
def process_due_events(world, setting, begin, end):
    """Process the due events with indices from `begin` up to `end`. Return True if there were any."""
    today, found = world.now[0].day, False
    for number in range(begin, end):
        if world.due_days[number].day <= today:
            world.due_days[number].day = NEVER
            found = True
            consider(world, setting, number)
    return found


@rule
def process_undated_events(world, setting, begin):
    """Process the due undated events and record when the next is due. Return True if there were any."""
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
    """Return the first day, today or later, on which the script has something due, apart from the Monday checks."""
    today = world.now[0].day
    earliest = NEVER
    coming = world.now[0].next_dated
    if coming < setting.script.shape[0] and setting.script[coming].trigger == BY_DATE:
        earliest = setting.script[coming].at
    if world.now[0].events_due < today:
        world.now[0].events_due = earliest_due(world, first_undated(world, setting))
    earliest = min(earliest, min(world.now[0].events_due, min(world.now[0].reading_due, next_date_of_base(world))))
    return max(today, earliest)


@rule
def earliest_due(world, begin):
    """Return the earliest due day of the events from index `begin` on."""
    earliest = NEVER
    for number in range(begin, world.events.shape[0]):
        earliest = min(earliest, world.due_days[number].day)
    return earliest


@rule
def first_of(setting, trigger):
    """Return the index of the first event with this trigger, or with a later one if there is none."""
    return setting.script_parts[trigger].first


@rule
def first_undated(world, setting):
    """Return the index of the first event that can be due on another day than its date."""
    return 0 if world.now[0].events_moved > 0 else first_of(setting, BY_CONDITION)


def cut(setting: Setting) -> None:
    """Rebuild the indexes of triggers and follow-up events. Call this after every change to the script table."""
    setting.script_parts["first"] = np.searchsorted(setting.script["trigger"], range(len(TRIGGERS)))
    setting.follows["event"] = setting.script["after"]
    setting.script["followed"] = np.isin(np.arange(len(setting.script)), setting.script["after"])


@rule
def take_answers(world, setting):
    """Apply governments' answers to scripted decisions: choices and treaty signatures. An overtaken choice lapses."""
    today = world.now[0].day
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.kind == kinds.CHOOSE and decision.serial > 0 and is_overtaken(world, setting, decision.subject):
            close_decision(world, question)
        elif decision.kind >= kinds.SIGN_TREATY and decision.serial > 0 and decision.deadline <= today:
            if decision.kind == kinds.CHOOSE:
                settle_choice(world, setting, question)
            elif decision.option >= 0:
                take_signature(world, question)


@always_inlined
@rule
def hear(world, setting):
    """Match newly logged events against hooks, and schedule the hooked events for tomorrow plus their delay."""
    now = world.now[0]
    if now.heard == now.chronicle_written:
        return
    for told in range(now.heard, now.chronicle_written):
        kind = world.chronicle[told % world.chronicle.shape[0]].kind
        for listener in range(first_listener(setting, kind), setting.listeners.shape[0]):
            if setting.listeners[listener].kind != kind:
                break
            number = setting.listeners[listener].event
            if matches_hook(world, setting, number, told) and not is_spent(world, setting, number):
                if cooldown_elapsed(world, setting, number):
                    make_due(world, number, now.day + 1 + setting.script[number].delay)
    now.heard = now.chronicle_written


@rule
def first_listener(setting, kind):
    """Return the index of the first listener for an event kind, or for a later kind if there is none."""
    low, high = 0, setting.listeners.shape[0]
    while low < high:
        middle = (low + high) // 2
        if setting.listeners[middle].kind < kind:
            low = middle + 1
        else:
            high = middle
    return low


@rule
def mark_dated(world, setting):
    """Mark the events whose date has come as due. Each date is processed once."""
    now = world.now[0]
    while now.next_dated < setting.script.shape[0]:
        entry = setting.script[now.next_dated]
        if entry.trigger != BY_DATE or entry.at > now.day:
            return
        if world.events[now.next_dated].moved_by == 0:
            world.due_days[now.next_dated].day = now.day
        now.next_dated += 1


@rule
def mark_weekly(world, setting):
    """Mark as due the events whose condition has become true and those whose hazard fires."""
    check_weekly(world, setting)
    draw_hazards(world, setting)


@rule
def draw_hazards(world, setting):
    """Mark as due the events whose hazard fires this week.

    Most draws exceed the largest possible probability, so they are first compared with a precomputed bound.
    """
    if first_of(setting, BY_HAZARD) == first_of(setting, BY_HOOK):
        return
    week = partial_key(world.now[0].seed, L_SCRIPT, week_of(world.now[0].day))
    for row in range(setting.draws.shape[0]):
        if splitmix64(week + setting.draws[row].key) <= setting.draws[row].bound:
            number = setting.draws[row].event
            if not is_spent(world, setting, number) and truth(world, setting, setting.script[number].when):
                if comes_up(world, setting, number, week) and cooldown_elapsed(world, setting, number):
                    make_due(world, number, world.now[0].day)


@rule
def check_weekly(world, setting):
    """Evaluate the event conditions, measures and objectives whose result may have changed since the last check."""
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
    """Mark an event as due if its condition has become true. Return True if its cooldown forces a recheck next week."""
    event = world.events[number]
    if is_spent(world, setting, number):
        return False
    if event.was_true == 0 and not cooldown_elapsed(world, setting, number):
        return True
    holds = truth(world, setting, setting.script[number].when)
    if holds and event.was_true == 0:
        make_due(world, number, world.now[0].day)
    event.was_true = 1 if holds else 0
    return False


@rule
def comes_up(world, setting, number, week):
    """Return whether a hazard fires this week, by a weekly draw or by reaching its sampled waiting time.

    `week` is this week's RNG key. The caller has already checked the hazard's condition.
    """
    entry, event = setting.script[number], world.events[number]
    rate = entry.rate
    if entry.times > 0:
        rate = rate * max(0.0, value(world, setting, entry.times))
    if entry.waits == 1:
        event.waited += min(rate, HIGHEST_RATE) * YEARS_IN_WEEK
        occasion = derive_key(entry.number, 1, event.fired)
        if event.waited < -log(random_uniform(world.now[0].seed, L_SCRIPT, occasion, entry.number, 0)):
            return False
        event.waited = 0.0
        return True
    return uniform_for_key(week, entry.number, 0) < hazard_probability(min(rate, HIGHEST_RATE), YEARS_IN_WEEK)


@rule
def is_spent(world, setting, number):
    """Return True if an event was cancelled, or can fire only once and has done so."""
    event = world.events[number]
    return event.cancelled == 1 or (setting.script[number].once == 1 and event.fired > 0)


@rule
def cooldown_elapsed(world, setting, number):
    """Return False while a repeatable event is in its cooldown."""
    event = world.events[number]
    return event.fired == 0 or world.now[0].day >= event.last_day + setting.script[number].cooldown


@rule
def consider(world, setting, number):
    """Fire a due event, or drop it if its requirement fails, its decider declines or its crisis cannot begin."""
    entry, event = setting.script[number], world.events[number]
    if event.cancelled == 1 or (entry.is_crisis == 1 and world.now[0].crises_mode == kinds.DRAWN):
        return
    lacks_actors = is_obsolete(world, setting, number) or is_act_without_partners(world, setting, number)
    if lacks_actors or is_redundant(world, setting, number):
        event.fell_away = 1
        return
    is_possible = truth(world, setting, entry.requires) and (
        entry.is_crisis == 0 or has_its_crisis(world, setting, entry.effects, number)
    )
    if is_possible and event.averted == 0 and (entry.decided == 0 or is_decided_upon(world, setting, number)):
        event.last_day = world.now[0].day
        is_plain = not truth(world, setting, entry.presumes)
        log_event(world, kinds.E_HAPPENED, subject=number, detail=1 if is_plain else 0, value=float(event.moved_by))
        apply_effects(world, setting, entry.effects, number)
        offer_choice(world, setting, number)
        event.fired += 1
        if entry.followed == 1:
            mark_followers(world, setting, number)
        if event.moved_by != 0:
            move_sequels(world, setting, number)
    else:
        event.fell_away = 1


@rule
def mark_followers(world, setting, number):
    """Schedule an event's follow-ups after their delays. One that is already due earlier is unchanged."""
    for other in range(first_of(setting, BY_EVENT), setting.script.shape[0]):
        if setting.follows[other].event == number and not is_spent(world, setting, other):
            make_due(world, other, world.now[0].day + setting.script[other].delay)


@rule
def is_decided_upon(world, setting, number):
    """Return whether an event's decider goes ahead. Boldness encourages it; the target alliance's credibility deters it.

    The same random number is used until the event fires, so a government that declined does so again until its utility changes.
    """
    p = setting.parameters[0]
    entry = setting.script[number]
    utility = p.script_decided_habit + p.script_decided_boldness * world.states[entry.decider].boldness
    opening = setting.instructions[entry.effects]
    if opening.op == CRISIS:
        alliance = appeal_organisation(world, opening.b)
        credibility = world.organisations[alliance].credibility if alliance >= 0 else 0.0
        utility += p.script_decided_deterrence * (0.5 - credibility)
    occasion = derive_key(entry.number, 0, world.events[number].fired)
    u = random_uniform(world.now[0].seed, L_ESCALATION, occasion, world.states[entry.decider].number, 0)
    return u < logistic(utility)
