"""A campaign's acts. Each announces a crisis from its pool, and ends with the security that this crisis leaves."""

from sim.rules.calendars.outlook import imagine_scripted, is_ally
from sim.rules.calendars.plates import note_first_charter
from sim.rules.calendars.pledges import DRAW_CRISIS
from sim.rules.calendars.tokens import return_tokens
from sim.rules.compiler import rule
from sim.rules.living_history.deterrence import forget_attack
from sim.rules.vocab import calendars, kinds
from sim.rules.world.calendars import announced_event, appeal_to_come
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.cases import case_of
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def draw_crisis(world: WorldRows, setting: SettingRows, act: int) -> None:
    """Draw an act's crisis from its pool, unless that is done or the campaign has no such act. Only its event will fire."""
    if act >= world.acts.shape[0] or world.acts[act].crisis >= 0:
        return
    first, size = 0, 0
    for index in range(setting.crisis_definitions.shape[0]):
        first += 1 if setting.crisis_definitions[index].act < act else 0
        size += 1 if setting.crisis_definitions[index].act == act else 0
    drawn = first + int(size * random_uniform(world.now[0].seed, L_CALENDAR, derive_key(DRAW_CRISIS, act, 0), 0, 0))
    world.acts[act].crisis = drawn
    for index in range(first, first + size):
        if index != drawn:
            world.events[setting.crisis_definitions[index].event].cancelled = 1


@rule
def note_known_risk(world: WorldRows, setting: SettingRows, row: int, event: int) -> int:
    """Enter an event's crisis in a row of `known_risks`, and return the next free row."""
    crisis = imagine_scripted(world, setting, event)
    if crisis < 0:
        return row
    known, record = world.known_risks[row], world.crises[crisis]
    known.event, known.target, known.foe = event, record.target, record.aggressor
    known.legal_case = case_of(world, world.now[0].focus, crisis)
    forget_attack(world, crisis)
    return row + 1


@rule
def note_known_risks(world: WorldRows, setting: SettingRows) -> None:
    """Tell the members what is coming: the crises that are announced, and the remaining appeals of this act."""
    used = 0
    for act in range(world.calendar[0].act, world.acts.shape[0]):
        if world.acts[act].crisis >= 0:
            used = note_known_risk(world, setting, used, setting.crisis_definitions[world.acts[act].crisis].event)
    for place in range(calendars.MOST_STEPS):
        number = appeal_to_come(world, setting, place)
        if number >= 0:
            used = note_known_risk(world, setting, used, setting.appeal_definitions[number].event)
    for row in range(used, world.known_risks.shape[0]):
        world.known_risks[row].legal_case = 0


@rule
def begin_act(world: WorldRows, setting: SettingRows, act: int) -> None:
    """Announce an act's crisis, and bring the lent tokens home."""
    calendar = world.calendar[0]
    draw_crisis(world, setting, act)
    calendar.act, calendar.announced = act, world.acts[act].crisis
    return_tokens(world, setting)
    note_known_risks(world, setting)


@rule
def open_campaign(world: WorldRows, setting: SettingRows) -> None:
    """Note the first charter and the first members, and begin the first act."""
    note_first_charter(world, setting)
    for member in range(world.states.shape[0]):
        world.outcomes[member].was_ally = 1 if is_ally(world, member) else 0
    begin_act(world, setting, 0)


@rule
def open_summit(world: WorldRows, setting: SettingRows) -> None:
    """At an act's last summit, announce the next act's crisis too, since two summits cannot rebuild a charter."""
    following = world.calendar[0].next_step
    while setting.calendar_steps[following].kind == calendars.CHAPTER:
        following += 1
    if setting.calendar_steps[following].kind == calendars.CRISIS:
        draw_crisis(world, setting, world.calendar[0].act + 1)
    note_known_risks(world, setting)


@rule
def is_lost(world: WorldRows, member: int) -> bool:
    """Return True for one of the first allies that has left, frozen its seat or given notice."""
    return world.outcomes[member].was_ally == 1 and world.seats[world.now[0].focus, member].status != kinds.MEMBER


@rule
def campaign_score(world: WorldRows, setting: SettingRows, acts: int) -> float:
    """Return the mean security in the first so many acts, less the price of each ally that was lost."""
    score = 0.0
    for act in range(acts):
        score += world.acts[act].kept / acts
    for member in range(world.states.shape[0]):
        score -= setting.parameters[0].calendar_lost_ally if is_lost(world, member) else 0.0
    return max(0.0, score)


@rule
def send_forces_home(world: WorldRows, crisis: int) -> None:
    """Let the forces in the crisis with this serial leave the day after tomorrow, so that they are free for the next."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == crisis:
            deployment.leaves = min(deployment.leaves, world.now[0].day + 2)
            schedule_wakeup(world, world.now[0].day + 2)


@rule
def close_act(world: WorldRows, setting: SettingRows) -> bool:
    """Enter what the act's crisis has left in whole points, and begin the next act. Return False after the last."""
    calendar = world.calendar[0]
    outcomes = world.outcomes[calendar.state]
    world.acts[calendar.act].kept = float(int(outcomes.security + 0.5))
    log_event(world, kinds.E_CALENDAR_CLOSED, who=calendar.state, value=world.acts[calendar.act].kept)
    send_forces_home(world, world.events[announced_event(world, setting)].crisis)
    outcomes.security = float(int(campaign_score(world, setting, calendar.act + 1) + 0.5))
    if calendar.act + 1 == world.acts.shape[0]:
        return False
    begin_act(world, setting, calendar.act + 1)
    return True
