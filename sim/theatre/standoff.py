"""The pause in which an attacker holds its gains while the target's allies decide on troops, or send them.

A fight that the attacker has won in days would otherwise be over before any council could vote. Nobody dies in a standoff. If no
troops come, it ends as the fight would have ended.
"""

from sim.compiler import rule
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER
from sim.world.crises.standoff import holds_gains, reaction_at, widen, withdraw
from sim.world.rng import uniform_for_key
from sim.world.row_types import SettingRows, TheatreRow, WorldRows

DRAW_REACTION = 56
"""RNG index, within a turn, for the attacker's reaction in a forecast."""


@rule
def first_relief(world: WorldRows, theatre: int) -> int:
    """Return the day on which the first allied troops arrive that may attack a state for the holder; NEVER if none will."""
    day = NEVER
    if world.theatre_sides[theatre, words.CHALLENGER].state >= 0:
        for index in range(words.FIRST[2], words.FIRST[3]):
            guest = world.formations[theatre, index]
            if guest.guest == 1 and guest.men > 0.0 and guest.may_assault == 1 and guest.side == words.HOLDER:
                day = min(day, guest.arrives)
    return day


@rule
def is_relieved(world: WorldRows, theatre: int) -> bool:
    """Return True if such troops are in the theatre."""
    return first_relief(world, theatre) <= world.now[0].day


@rule
def awaits_allies(world: WorldRows, theatre: int) -> bool:
    """Return True while the council's answer or the attacker's reaction is open, or the first such troops are on their way."""
    return world.theatres[theatre].reacts_on != 0 or world.now[0].day < first_relief(world, theatre) < NEVER


@rule
def has_enough(contest: TheatreRow) -> bool:
    """Return True if a limited offensive has reached its objective."""
    return contest.aim == words.LAND and contest.enough < 1.0 and contest.taken >= contest.enough * contest.wanted


@rule
def pause_if_awaited(world: WorldRows, theatre: int) -> None:
    """Turn the attacker's victory in this turn into a standoff if allies may still come. Both sides stop their assaults."""
    contest = world.theatres[theatre]
    if not holds_gains(contest.outcome) or contest.until < NEVER or not awaits_allies(world, theatre):
        return
    contest.standoff, contest.outcome = contest.outcome, words.RUNNING
    for side in range(2):
        record = world.theatre_sides[theatre, side]
        record.target, record.shown, record.odds = -1, -1, 0.0
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.task == words.ASSAULT:
            formation.task, formation.ordered = words.GUARD, 0


@rule
def is_assault_ordered(world: WorldRows, theatre: int) -> bool:
    """Return True if a government has ordered troops in the theatre to attack."""
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men > 0.0 and formation.task == words.ASSAULT and formation.arrives <= world.now[0].day:
            return True
    return False


@rule
def keeps_standing_off(world: WorldRows, theatre: int) -> bool:
    """Take a turn of a standoff, which may set the outcome. Return False if there is none, or the fighting resumes.

    It resumes when a government orders an assault, or when allied troops arrive, who restore the holder's will.
    """
    contest, holder = world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER]
    if contest.standoff == words.RUNNING:
        return False
    if holds_gains(contest.standoff):
        if is_assault_ordered(world, theatre):
            contest.standoff = words.RUNNING
            return False
        if awaits_allies(world, theatre):
            return True
        if is_relieved(world, theatre):
            contest.standoff, holder.will = words.RUNNING, max(holder.will, holder.cause)
            return False
    contest.outcome = contest.standoff
    return True


@rule
def sample_reaction(world: WorldRows, setting: SettingRows, theatre: int, key: int) -> None:
    """In a forecast, sample a reaction that is due. In a run the attacker has decided it before the turn."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    if not 0 < contest.reacts_on <= world.now[0].day:
        return
    contest.reacts_on = 0
    reaction = reaction_at(contest, uniform_for_key(key, DRAW_REACTION, 0))
    if reaction == kinds.STAND_DOWN:
        withdraw(contest)
    elif reaction == kinds.DO_ESCALATE:
        is_war = contest.kind == kinds.AGGRESSION or contest.level + p.escalation_step >= p.clash_to_war
        widen(world, theatre, is_war, p.escalation_step)


@rule
def expect_no_answer(contest: TheatreRow) -> None:
    """In a forecast that leaves the council's answer open, let the fight end as if none came."""
    if contest.reacts_on == NEVER:
        contest.reacts_on = 0
