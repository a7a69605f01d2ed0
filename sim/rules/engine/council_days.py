"""Run the council, its patron and the raising of troops ahead of the fighting, for forecasts of what they would change."""

from sim.rules.bargaining.keeping import answer_deals
from sim.rules.bargaining.troop_bids import bid_for_troops
from sim.rules.calendars.schedule import appeal_as_planned, charge_refused_ruling
from sim.rules.charter import enact as charter
from sim.rules.charter.renewal import is_renewed_without_vote
from sim.rules.compiler import entry, rule
from sim.rules.dynamics import logistics, own_help
from sim.rules.dynamics.aftermath import awaits_troops
from sim.rules.engine.calendar_forecasts import force_votes
from sim.rules.fights.briefing import brief
from sim.rules.fights.order_preview import Seen
from sim.rules.judgement.answers import answer_due
from sim.rules.judgement.arrangements import arrange_new_forces
from sim.rules.living_history.reaction import await_answer, is_fought_by_attacker, weigh_reaction
from sim.rules.script.triggers import fire_due
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.calendars import is_announced
from sim.rules.world.crises.appeals import is_before_council
from sim.rules.world.crises.patrons import patron_in_force
from sim.rules.world.pools import deployment_slot
from sim.rules.world.row_types import SettingRows, WorldRows

LONGEST = 120
"""Days after which an answer that is still pending is left out of a forecast."""
FREE, REFUSED, GRANTED = range(3)
"""How the council is made to vote on troops."""


@rule
def fire_known_events(world: WorldRows, setting: SettingRows, theatre: int, joining: Seen, days: int) -> None:
    """Fire the day's events, and move the troops that they enlist from the theatre to the row `days` of `joining`."""
    for index in range(words.FIRST[2] if theatre >= 0 else 0):
        joining[days, index // words.EACH_SIDE] -= world.formations[theatre, index].men
    fire_due(world, setting)
    for index in range(words.FIRST[2] if theatre >= 0 else 0):
        joining[days, index // words.EACH_SIDE] += world.formations[theatre, index].men
    for index in range(words.FIRST[2] if theatre >= 0 else 0):
        formation, more = world.formations[theatre, index], joining[days, index // words.EACH_SIDE] / words.EACH_SIDE
        if more > 0.0:
            formation.men, formation.ready = formation.men - more, min(1.0, formation.ready + 0.5 * more / formation.men)


@rule
def decide_due(world: WorldRows, setting: SettingRows) -> None:
    """Make and apply today's decisions of members, councils and patrons."""
    answer_deals(world, setting)
    answer_due(world, setting)
    charter.enact(world, setting)
    own_help.take_answers(world, setting)


@rule
def conclude_appeal(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Turn to the patron when `aftermath.settle` would. The appeal's political aftermath is no part of a fight's forecast."""
    record = world.crises[crisis]
    is_answered = record.appeal == kinds.APPEAL_ANSWERED and not awaits_troops(world, record.serial)
    if record.settled == 0 and (is_answered or record.appeal == kinds.APPEAL_NOT_ASKED):
        record.settled = 0 if own_help.awaits_patron(world, setting, crisis) else 1


@entry
def answer_ahead(world: WorldRows, setting: SettingRows, crisis: int, verdict: int, joining: Seen) -> None:
    """Decide everything that is pending in a crisis on its due day, tell the theatre, and turn the clock back to today.

    The theatre then holds the future dates of the answer and of each arrival, and the odds of the attacker's reaction. Call this
    on a copy of the world. In a calendar's announced crisis, that copy must be without the script but for the fight's own events.

    Args:
        verdict: `FREE`, `REFUSED` or `GRANTED`.
        joining: Output of `LONGEST` rows: the troops that those events give the holder and the challenger on each day from today.
    """
    now, record = world.now[0], world.crises[crisis]
    today, may_react, has_events = now.day, is_fought_by_attacker(world, record), is_announced(world, setting, record.serial)
    while now.day < today + LONGEST and (is_before_council(world, record.serial) or (has_events and now.events_due < NEVER)):
        if has_events:
            appeal_as_planned(world, setting)
        if verdict != FREE:
            force_votes(world, setting, record.serial, verdict == GRANTED)
        decide_due(world, setting)
        if has_events:
            charge_refused_ruling(world, setting)
            fire_known_events(world, setting, record.theatre, joining, now.day - today)
        logistics.move(world, setting)
        arrange_new_forces(world, setting)
        bid_for_troops(world, setting)
        conclude_appeal(world, setting, crisis)
        if record.theatre >= 0:
            brief(world, setting, record.theatre, crisis)
        if may_react:
            await_answer(world, setting, crisis)
        now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written
        now.day += 1
    if may_react and world.theatres[record.theatre].reacts_on == NEVER:
        weigh_reaction(world, setting, crisis)
    now.day = today


@entry
def force_to_renew(world: WorldRows, setting: SettingRows, serial: int) -> int:
    """Return a force in the crisis with this serial that faces a vote within `LONGEST` days and whose patron may stay, or -1."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == serial and patron_in_force(world, setting, force) >= 0:
            is_due = deployment.mandate_until <= min(deployment.leaves, world.now[0].day + LONGEST)
            if is_due and not is_renewed_without_vote(world, deployment, deployment.mandate_until):
                return force
    return -1


@entry
def renew_ahead(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Hold the next vote on `force_to_renew` and the patron's decision, and date the departure of the formations that leave.

    Both are decided as the war stands today. Call this on a copy of the world, after its last `brief`, which would remove those
    formations at once.
    """
    now, record = world.now[0], world.crises[crisis]
    today, force = now.day, force_to_renew(world, setting, record.serial)
    if force < 0:
        return
    deployment = world.deployments[force]
    ends = max(today, deployment.mandate_until)
    now.day = ends
    while now.day == ends or (now.day < ends + LONGEST and is_before_council(world, record.serial)):
        decide_due(world, setting)
        now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written
        now.day += 1
    now.day = today
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[record.theatre, index]
        own = deployment_slot(world, guest.deployment) if guest.deployment > 0 else -1
        if own >= 0 and world.deployments[own].stage == kinds.WITHDRAWING:
            guest.leaves = world.deployments[own].leaves
