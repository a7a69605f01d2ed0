"""The pause in which an attacker holds its gains while the target's allies decide on troops, or send them.

A fight that the attacker has won in days would otherwise be over before any council could vote. Nobody dies in a standoff. If no
troops come, it ends as the fight would have ended.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import has_lost_capital
from sim.rules.fights.commitment import engaged_by, is_being_raised
from sim.rules.fights.entry_points import is_stranded
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.standoff import holds_gains, reaction_at, widen, withdraw
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import SettingRows, TheatreRow, WorldRows
from sim.rules.world.troops import side_helped

DRAW_REACTION = 56
"""RNG index, within a turn, for the attacker's reaction in a forecast."""


@rule
def first_relief(world: WorldRows, theatre: int) -> int:
    """Return the day on which the first allied troops arrive that may attack for the holder; NEVER if none will.

    The enemy must be a state, or rebels that fight for land. Other rebels have no line on which they could wait. The chance that
    the troops are enough to be heeded is the share of their senders' might that they commit.
    """
    contest, day, men = world.theatres[theatre], NEVER, 0.0
    if contest.need == 0.0:
        return NEVER
    if world.theatre_sides[theatre, words.CHALLENGER].state >= 0 or world.theatres[theatre].aim == words.LAND:
        for index in range(words.FIRST[2], words.FIRST[3]):
            guest = world.formations[theatre, index]
            if guest.guest == 1 and guest.men > 0.0 and guest.may_assault == 1 and guest.side == words.HOLDER:
                if not is_stranded(world, theatre, guest):
                    day, men = min(day, guest.arrives), men + guest.men + guest.lost
    return day if engaged_by(men, contest.need) >= contest.margin else NEVER


@rule
def is_relieved(world: WorldRows, theatre: int) -> bool:
    """Return True if such troops are in the theatre."""
    return first_relief(world, theatre) <= world.now[0].day


@rarely_called
@rule
def holds_out_for_more(world: WorldRows, theatre: int) -> bool:
    """Return True if a relieved holder refuses to stop along the front, because more such troops are coming.

    One that has offered talks itself does not refuse.
    """
    if world.theatres[theatre].offer & 1 << words.HOLDER != 0 or not is_relieved(world, theatre):
        return False
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.men > 0.0 and guest.guest == 1 and guest.may_assault == 1 and world.now[0].day < guest.complete < NEVER:
            if not is_stranded(world, theatre, guest):
                return True
    return False


@rarely_called
@rule
def is_mustering(world: WorldRows, contest: TheatreRow) -> bool:
    """Return True from the vote on a fighting force for the holder until its contingents set out, which dates their arrival."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == contest.crisis and deployment.instrument != kinds.PEACEKEEPERS:
            if is_being_raised(world, force):
                return side_helped(contest) == words.HOLDER
    return False


@rule
def awaits_allies(world: WorldRows, theatre: int) -> bool:
    """Return True while the answer or the attacker's reaction is open, or the first troops are raised or on their way."""
    contest = world.theatres[theatre]
    if contest.offer == words.BOTH_OFFER:  # a ceasefire that both governments have asked for waits for nobody
        return False
    if has_lost_capital(world, theatre):  # the council still answers, but its troops would be too late
        return contest.reacts_on != 0
    return contest.reacts_on != 0 or world.now[0].day < first_relief(world, theatre) < NEVER or is_mustering(world, contest)


@rule
def has_enough(contest: TheatreRow) -> bool:
    """Return True if a limited offensive has reached its objective."""
    return contest.aim == words.LAND and contest.enough < 1.0 and contest.taken >= contest.enough * contest.wanted


@rule
def is_on_defensive(world: WorldRows, theatre: int) -> bool:
    """Return True if allied troops have ended an offensive for land: it has its objective, or they alone outmatch its spearhead.

    An attacker that went on would have to leave its gains unguarded before a stronger force.
    """
    contest = world.theatres[theatre]
    is_outmatched = world.theatre_sides[theatre, words.HOLDER].allied > world.theatre_sides[theatre, words.CHALLENGER].strike
    return (has_enough(contest) or (contest.aim == words.LAND and is_outmatched)) and is_relieved(world, theatre)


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
        if is_relieved(world, theatre) and contest.offer != words.BOTH_OFFER and not has_lost_capital(world, theatre):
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
