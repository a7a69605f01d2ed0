"""The course of a calendar: it opens, takes its steps on their days, and closes when the announced crisis has ended."""

from sim.rules.calendars.acts import close_act, open_campaign
from sim.rules.calendars.agenda import deal_agenda
from sim.rules.calendars.brigade import has_appeals
from sim.rules.calendars.chapters import begin_chapter, is_fought_over, review_chapter
from sim.rules.calendars.decisions import answer_for_government, answer_in_chapter, ask_state, pending_decision, settle
from sim.rules.calendars.night import begin_night
from sim.rules.calendars.outlook import chance_of_rescue, is_ally, shift_stance
from sim.rules.calendars.pledges import DRAW_START, deal_asks, shift_outcomes, withdraw_asks
from sim.rules.calendars.summits import review_summit
from sim.rules.calendars.tokens import count_defenders
from sim.rules.compiler import entry, rarely_called, rule
from sim.rules.fights.setbacks import lose_security
from sim.rules.script.effects import apply_effects
from sim.rules.script.goals import judge_goal
from sim.rules.script.interpreter import open_crisis_of, truth
from sim.rules.vocab import calendars, goals, kinds, law
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.calendars import announced_event, has_plates, last_day_of_crisis
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.gauges import cost_of_defeat
from sim.rules.world.pools import end_crisis
from sim.rules.world.rng import L_CALENDAR, normal, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

DRAW_STANCE, DRAW_DEFENDER = range(2)


@rule
def first_draw(world: WorldRows, state: int, purpose: int) -> float:
    """Return a uniform number for the opening position."""
    return random_uniform(world.now[0].seed, L_CALENDAR, DRAW_START, world.states[state].number, purpose)


@rule
def dealt_mood(world: WorldRows, setting: SettingRows, member: int) -> float:
    """Return a member's first stance in a calendar of appeals. The smaller allies' are evenly spaced, so no deal is hopeless."""
    leading, others, cooler = world.organisations[world.now[0].focus].leading, 0, 0
    for other in range(world.states.shape[0]):
        if is_ally(world, other) and other != leading and other != member:
            others += 1
            cooler += 1 if first_draw(world, other, DRAW_STANCE) < first_draw(world, member, DRAW_STANCE) else 0
    return 0.0 if member == leading or others == 0 else setting.parameters[0].calendar_moods * (2.0 * cooler / others - 1.0)


@rule
def open_calendar(world: WorldRows, setting: SettingRows) -> None:
    """Set the outcomes, and draw the members' stances and who defends its veto."""
    calendar, plan, lowest = world.calendar[0], setting.calendar_plan[0], 1.0
    calendar.stage = calendars.OPEN
    outcomes = world.outcomes[calendar.state]
    outcomes.security, outcomes.office, outcomes.independence = calendars.FULL, plan.office, plan.independence
    if has_plates(setting):  # its members have only the motives that they have in any run
        open_campaign(world, setting)
        return
    for member in range(world.states.shape[0]):
        if is_ally(world, member):
            spread = setting.parameters[0].calendar_spread * normal(first_draw(world, member, DRAW_STANCE))
            if has_appeals(setting):
                spread = dealt_mood(world, setting, member)
            shift_stance(world, member, setting.ally_definitions[member].lean + spread)
            draw = first_draw(world, member, DRAW_DEFENDER)
            if draw < lowest and member != world.organisations[world.now[0].focus].leading:  # its veto is not at stake
                calendar.defender, lowest = member, draw


@rule
def face_crisis(world: WorldRows, setting: SettingRows) -> None:
    """Enter the stage of the crisis. A campaign's state meets each with all its security, and the tokens that are at home."""
    calendar = world.calendar[0]
    calendar.stage, calendar.chapter = calendars.IN_CRISIS, -1
    calendar.next_step = calendar.next_step + 1 if has_plates(setting) else setting.calendar_steps.shape[0]
    if has_plates(setting):
        world.outcomes[calendar.state].security = calendars.FULL
        count_defenders(world, setting)


@rule
def begin_crisis(world: WorldRows, setting: SettingRows) -> None:
    """Note the odds on the morning of the crisis. Its event opens it, except where the script's crises are switched off."""
    calendar, event = world.calendar[0], announced_event(world, setting)
    withdraw_asks(world)
    calendar.chance = chance_of_rescue(world, setting)
    face_crisis(world, setting)
    if world.now[0].crises_mode == kinds.DRAWN:
        apply_effects(world, setting, setting.script[event].effects, event)


@rule
def day_of_next_step(world: WorldRows, setting: SettingRows) -> int:
    """Return the day on which the next step begins. A decision is opened on the eve, so that a player is asked on its day."""
    step = setting.calendar_steps[world.calendar[0].next_step]
    return step.day if step.kind in (calendars.ACT, calendars.CHAPTER, calendars.CRISIS) else step.day - 1


@rule
def begin_step(world: WorldRows, setting: SettingRows, earliest: int) -> None:
    """Begin the next step, which must not be the crisis. A decision is due on the step's day, or else on `earliest`."""
    calendar = world.calendar[0]
    step = setting.calendar_steps[calendar.next_step]
    calendar.next_step += 1
    if step.kind == calendars.ACT:
        deal_asks(world, setting, step.subject)
        deal_agenda(world, setting)
    elif step.kind == calendars.CHAPTER:
        begin_chapter(world, setting, step.subject)
    elif step.kind == calendars.NIGHT:
        begin_night(world, setting)
    else:
        ask_state(world, setting, calendar.next_step - 1, max(step.day, earliest))


@rule
def take_step(world: WorldRows, setting: SettingRows, earliest: int) -> None:
    """Call `begin_step`, or skip the step if its condition does not hold."""
    if truth(world, setting, setting.calendar_steps[world.calendar[0].next_step].when):
        begin_step(world, setting, earliest)
    else:
        world.calendar[0].next_step += 1


@entry
def take_due_steps(world: WorldRows, setting: SettingRows, earliest: int) -> None:
    """Open the calendar and begin its steps, as far as they are due today and no decision is open."""
    calendar, today = world.calendar[0], world.now[0].day
    if calendar.stage == calendars.WAITING and calendar.due <= today:
        open_calendar(world, setting)
    if calendar.stage != calendars.OPEN:
        return
    while calendar.pending == 0 and day_of_next_step(world, setting) <= today:
        step = setting.calendar_steps[calendar.next_step]
        if step.kind != calendars.CRISIS:
            take_step(world, setting, earliest)
        elif step.subject != calendar.announced:
            calendar.next_step += 1
        else:
            begin_crisis(world, setting)
            return
    question = pending_decision(world)
    calendar.due = world.decisions[question].deadline if question >= 0 else day_of_next_step(world, setting)
    if calendar.chapter >= 0:
        calendar.due = today
    schedule_wakeup(world, calendar.due)


@rule
def continue_same_day(world: WorldRows, setting: SettingRows) -> None:
    """Open today's next decision at once, after a player has answered one."""
    calendar, today = world.calendar[0], world.now[0].day
    while calendar.pending == 0:
        step = setting.calendar_steps[calendar.next_step]
        if step.day > today or step.kind == calendars.CRISIS:
            return
        take_step(world, setting, today)


@rule
def appeal_as_planned(world: WorldRows, setting: SettingRows) -> None:
    """Ask for the troops that the state has prepared for, unless a player has decided on the appeal."""
    plan, now, crisis = setting.calendar_plan[0], world.now[0], open_crisis_of(world, announced_event(world, setting), 0)
    if crisis >= 0 and world.crises[crisis].second_appeal == kinds.SECOND_APPEAL_OFFERED:  # that is a risk, and so is weighed
        return
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        is_appeal = (
            decision.serial > 0
            and decision.kind == kinds.APPEAL
            and decision.subject == world.events[announced_event(world, setting)].crisis
        )
        is_left = decision.option < 0 and decision.deadline <= now.day and decision.organisation == now.focus
        if is_appeal and is_left and ((decision.legal >> plan.measure) & 1 == 1 or has_plates(setting)):
            decision.option, decision.chosen_by, decision.probability = plan.measure, kinds.BY_JUDGEMENT, 1.0


@rule
def charge_refused_ruling(world: WorldRows, setting: SettingRows) -> None:
    """Charge office, once, when the council has rejected the ruling on the announced crisis. A weaker request risks nothing."""
    calendar, crisis = world.calendar[0], open_crisis_of(world, announced_event(world, setting), 0)
    if crisis >= 0 and world.crises[crisis].ruling == law.REJECTED and calendar.is_rebuffed == 0:
        calendar.is_rebuffed = 1
        shift_outcomes(world, -setting.parameters[0].calendar_rebuff, 0.0)


@rule
def call_truce(world: WorldRows, setting: SettingRows) -> None:
    """End the announced crisis, if it goes on. Its fight is counted later today."""
    crisis = open_crisis_of(world, announced_event(world, setting), 0)
    if crisis >= 0:
        end_crisis(world, crisis)


@rarely_called
@rule
def advance_calendar(world: WorldRows, setting: SettingRows) -> None:
    """Do what the calendar has due at the start of today."""
    calendar, today = world.calendar[0], world.now[0].day
    if world.states[calendar.state].present == 0:
        calendar.stage, calendar.due, calendar.chapter = calendars.CLOSED, NEVER, -1
        return
    # The computer settles decisions of one day a day apart, except that none may delay the crisis.
    is_last_day = today >= setting.calendar_steps[setting.calendar_steps.shape[0] - 1].day
    while True:
        question = pending_decision(world)
        if question >= 0 and (world.decisions[question].deadline <= today or is_last_day):
            if world.decisions[question].option < 0:
                answer_for_government(world, setting, question)
            settle(world, setting, question)
        take_due_steps(world, setting, today + 1)
        question = pending_decision(world)
        if question < 0 or (world.decisions[question].deadline > today and not is_last_day):
            break
    if calendar.chapter >= 0:
        answer_in_chapter(world, setting)
        calendar.due = today + 1
    if calendar.stage == calendars.IN_CRISIS:
        appeal_as_planned(world, setting)
        charge_refused_ruling(world, setting)
        calendar.due = today + 1
        if has_plates(setting) and today >= last_day_of_crisis(world, setting):
            call_truce(world, setting)


@rule
def is_deposed(world: WorldRows) -> bool:
    """Return True on the day on which the government of the calendar's state loses office."""
    return world.governments[world.calendar[0].state].lost_on == world.now[0].day


@rule
def close_calendar(world: WorldRows, setting: SettingRows) -> None:
    """Count a fight that still goes on as it stands, charge the defeat to office, and end the calendar."""
    calendar, crisis = world.calendar[0], open_crisis_of(world, announced_event(world, setting), 0)
    if crisis >= 0 and world.crises[crisis].theatre >= 0:
        lose_security(world, setting, world.crises[crisis].theatre)
    cost = calendars.FULL if is_deposed(world) else cost_of_defeat(setting, world.outcomes[calendar.state].security)
    shift_outcomes(world, -cost, 0.0)
    outcomes = world.outcomes[calendar.state]  # whole points, so that an outcome that is shown as 50 has reached 50
    outcomes.security, outcomes.office = float(int(outcomes.security + 0.5)), float(int(outcomes.office + 0.5))
    outcomes.independence = float(int(outcomes.independence + 0.5))
    log_event(world, kinds.E_CALENDAR_CLOSED, who=calendar.state, value=world.outcomes[calendar.state].security)
    end_calendar(world, setting)


@rule
def end_calendar(world: WorldRows, setting: SettingRows) -> None:
    """Close the calendar for good, and judge the state's goals."""
    calendar = world.calendar[0]
    calendar.stage, calendar.due, world.known_risks[0].legal_case = calendars.CLOSED, NEVER, 0
    for goal_slot in range(world.goals.shape[1]):
        if world.goals[calendar.state, goal_slot].result == goals.OPEN:
            world.goals[calendar.state, goal_slot].due = world.now[0].day
            judge_goal(world, setting, calendar.state, goal_slot)


@rarely_called
@rule
def review_calendar(world: WorldRows, setting: SettingRows) -> None:
    """At the end of a day, follow the summit's motion, the open chapter or the announced crisis."""
    if world.calendar[0].motion > 0:
        review_summit(world, setting)
    elif world.calendar[0].chapter >= 0:
        review_chapter(world, setting)
    elif has_plates(setting):
        review_act(world, setting)
    else:
        close_if_decided(world, setting)


@rule
def close_if_decided(world: WorldRows, setting: SettingRows) -> None:
    """Close the calendar if its crisis has ended, the government has fallen, or its last day has come."""
    event = announced_event(world, setting)
    goes_on = open_crisis_of(world, event, 0) >= 0 or is_fought_over(world, event)
    if not goes_on or is_deposed(world) or world.now[0].day >= last_day_of_crisis(world, setting):
        close_calendar(world, setting)


@rule
def review_act(world: WorldRows, setting: SettingRows) -> None:
    """End a campaign's act once its fight is counted. A fallen government keeps nothing."""
    calendar, event = world.calendar[0], announced_event(world, setting)
    crisis = open_crisis_of(world, event, 0)
    if is_deposed(world):
        world.outcomes[calendar.state].security = 0.0
    if crisis < 0 and not is_fought_over(world, event):
        calendar.stage = calendars.OPEN
        if not close_act(world, setting):
            end_calendar(world, setting)
