"""Update each side's will after a turn, and decide whether the conflict has ended and with which outcome."""

from sim.rules.compiler import rule
from sim.rules.fights.coups import received
from sim.rules.fights.governments import taste_for_war
from sim.rules.fights.losses import aid_of, is_pogrom, lethality
from sim.rules.fights.positional_war import is_positional
from sim.rules.fights.prospects import (
    ALL,
    SPENT,
    STALEMATE,
    freeze_probability,
    has_failed,
    has_homeland,
    has_line,
    is_advancing,
    is_border_village,
    is_frozen,
    is_hopeless,
    is_spent,
    let_rebels_recover,
    rebel_defeat_probability,
    share_taken,
    stays_on,
    withdraws,
)
from sim.rules.fights.protests import heard, is_crowd, refuses, stay_at_home
from sim.rules.fights.rising_size import is_too_small_to_rule
from sim.rules.fights.setup import deployed_share
from sim.rules.fights.standoff import has_enough, holds_out_for_more, is_relieved
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

DRAW_TALKS, DRAW_HOME, DRAW_BROKEN = 48, 49, 52
"""RNG indices, within a turn, for talks, voluntary withdrawal and the defeat of rebels."""
TURNS_TO_LEARN = 52.0
"""Turns, mostly of four weeks, after which both sides of a civil war accept that neither can win. An assumption."""
DREADED, TO_DESPAIR = 0.7, 3.3
"""The enemy's assault probability above which a side loses will, and the factor that scales certainty to 1."""
HELD_TO_IT = 0.15
"""Minimum will before a recorded end."""
GOING_HOME = 0.15
"""Probability of voluntary withdrawal, per quiet turn in a border clash and per turn after the first week in a raid.

An assumption: hardly any clash on the Kyrgyz, Tajik and Uzbek borders lasted a week, while the raiders of Batken, Rasht and the
Tajik border stayed for one to five months.
"""

CROWD_SPENT, CROWD_RAGES = 0.4, 2
"""Daily probability that a pogrom ends when police dominate, and the minimum number of days it lasts.

The probability is lower with weak police and higher with aid. An assumption: the violence in Osh in 1990 and 2010 lasted four to
six days.
"""


@rule
def shock_of_losses(world: WorldRows, setting: SettingRows, theatre: int, side: int, lost_before: float) -> float:
    """Return the will that a side loses by its losses since they stood at `lost_before`."""
    p, record = setting.parameters[0], world.theatre_sides[theatre, side]
    return p.will_losses * ratio(record.lost - lost_before, record.men + 1.0) / lethality(world, setting, theatre)


@rule
def feel(world, setting, theatre, side, lost_before, days):
    """Update a side's will for losses, weariness and the threat of assault, then move it back towards its cause."""
    p, record = setting.parameters[0], world.theatre_sides[theatre, side]
    doubt, before = 1.0 - record.cause, record.will
    record.cause -= p.cause_weary * doubt
    if side == words.CHALLENGER and has_failed(world, theatre):
        record.cause -= p.cause_of_failure
    record.will -= shock_of_losses(world, setting, theatre, side, lost_before)
    threat = max(0.0, world.theatre_sides[theatre, 1 - side].odds - DREADED) * TO_DESPAIR
    if world.theatres[theatre].aim == words.PROTEST:  # unguarded locations are easily retaken
        threat *= ratio(world.theatre_sides[theatre, 1 - side].power, record.power)
    record.will -= p.will_dread * min(1.0, threat) * doubt * doubt
    record.will = share(record.will + min(1.0, p.will_return * days / words.LONG_TURN) * (record.cause - record.will))
    record.moved_by_losses += record.will - before


@rule
def count_places(world, theatre):
    """Update the total value of the wanted locations and the part taken."""
    contest = world.theatres[theatre]
    contest.taken, contest.wanted = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1:
            contest.wanted += place.worth
            contest.taken += place.worth * share_taken(contest, place, place.status)


@rule
def as_it_stands(contest):
    """Return the outcome implied by the current positions, for a crisis that is ended from outside."""
    if contest.aim == words.LAND and contest.taken > 0.0:
        return words.TERRITORY_LOST if contest.taken >= ALL * contest.wanted else words.FROZEN_LINE
    if contest.aim == words.POWER and contest.taken >= ALL * contest.wanted:
        return words.GOVERNMENT_FALLEN
    if contest.taken <= contest.begun * contest.wanted and contest.aim != words.CLASH:
        return words.HELD_OUT
    return words.SETTLED


@rule
def with_ground_kept(world, theatre, outcome):
    """Return `outcome`, or a frozen line in place of a settled clash if the challenger is not exhausted and stays."""
    if outcome != words.SETTLED or world.theatres[theatre].aim != words.CLASH:
        return outcome
    challenger = world.theatre_sides[theatre, words.CHALLENGER]
    return words.FROZEN_LINE if not is_spent(challenger) and stays_on(world, theatre) else outcome


@rule
def ended_by_others(world, theatre):
    """Return the outcome of a crisis ended from outside: the recorded one, else that of its standoff or positions."""
    contest = world.theatres[theatre]
    if contest.ends == words.RUNNING and contest.standoff != words.RUNNING:
        return contest.standoff
    return contest.ends if contest.ends != words.RUNNING else with_ground_kept(world, theatre, as_it_stands(contest))


@rule
def outcome_of_rout(world: WorldRows, setting: SettingRows, theatre: int) -> int:
    """Return the outcome of a fight for land in which the holder is beaten, or `RUNNING`.

    Ceasing to fight stops no advance: the beaten troops scatter, and the challenger takes what the allies cannot hold. A state
    cedes land to another state, but hardly any since 1945 has recognised the rebels who beat it.
    """
    contest = world.theatres[theatre]
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    has_stalled = contest.turn >= words.WEEKLY and contest.quiet >= STALEMATE
    is_regrouping = challenger.power > holder.allied and not has_stalled
    if contest.taken < ALL * contest.wanted and (is_regrouping or is_advancing(world, theatre)):
        for index in range(words.FIRST[words.HOLDER], words.FIRST[words.CHALLENGER]):
            world.formations[theatre, index].men *= 1.0 - setting.parameters[0].rout_scatters
        holder.strike, holder.flow = min(holder.strike, holder.allied), 0.0
        return words.RUNNING
    if contest.taken <= 0.0 or is_border_village(world, theatre):
        return words.SETTLED
    return words.TERRITORY_LOST if challenger.state >= 0 else words.FROZEN_LINE


@rule
def resistance(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return how far the holder still gives an invader a reason to talk: 1 up to the odds `talks_odds`, then falling to 0."""
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    defence = setting.parameters[0].talks_odds * (holder.power * holder.will + holder.allied)
    return share(ratio(defence, challenger.power * challenger.will))


@rule
def outcome_of_exhaustion(world, setting, theatre):
    """Return the outcome if a side has run out of will, troops or prospects, else `RUNNING`."""
    contest, holder, challenger = world.theatres[theatre], world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    if contest.aim == words.PROTEST and is_crowd(world, theatre):
        return words.RUNNING  # a dispersed crowd returns; protests end in other ways
    all_taken = contest.taken >= ALL * contest.wanted
    if (is_spent(challenger) and not let_rebels_recover(world, setting, theatre)) or is_hopeless(contest, holder, challenger):
        return words.SETTLED if contest.aim == words.CLASH else words.HELD_OUT  # withdrawing from a clash is no defeat
    if is_frozen(world, theatre):
        return words.FROZEN_LINE
    if has_enough(contest) and not is_relieved(world, theatre):
        return words.FROZEN_LINE  # a limited offensive stops at its objective, unless allies have come to undo it
    if all_taken and (holder.target < 0 or contest.aim == words.LAND):
        holder.will -= SPENT  # the holder has nothing left to defend
        if holder.target < 0 and is_positional(world, theatre):  # in turns this long, its will would recover as fast
            holder.will = 0.0
    if is_spent(holder) or (all_taken and contest.aim == words.POWER):
        if (contest.aim == words.PROTEST and contest.modest == 1) or is_too_small_to_rule(world, setting, theatre):
            return words.SETTLED  # limited demands are met; the government stays
        if contest.aim == words.POWER or contest.aim == words.PROTEST:
            return words.GOVERNMENT_FALLEN
        return outcome_of_rout(world, setting, theatre) if contest.aim == words.LAND else words.SETTLED
    return words.RUNNING


@rule
def outcome_without_front(contest):
    """Return the outcome when both sides stop without a front line.

    Raiders have no demands to settle, so the holder prevails. A coup ends in power sharing only under outside mediation;
    otherwise one side wins.
    """
    if contest.aim == words.RAID:
        return words.HELD_OUT
    if contest.kind == kinds.COUP and contest.mediation <= 0.0:
        return words.GOVERNMENT_FALLEN if contest.taken > 0.5 * contest.wanted else words.HELD_OUT
    return words.SETTLED


@rule
def order_of(world, theatre):
    """Return the share of all power in the streets that police and their allies have, from 0 to 1."""
    police, crowd = world.theatre_sides[theatre, words.HOLDER].power, world.theatre_sides[theatre, words.CHALLENGER].power
    police += world.theatre_sides[theatre, words.HOLDER].allied
    return ratio(police, police + crowd)


@rule
def readiness_to_talk(world, setting, theatre):
    """Return the multiplier on the probability of agreement, relative to an unmediated territorial war.

    Sharing a country with a former enemy is hard without a guarantor or years of stalemate (Walter, Committing to Peace, 2002: a
    fifth of the civil wars of 1940 to 1990 ended by treaty). Mutineers settle readily, since they mainly want a hearing.
    """
    p, contest, challenger = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, 1]
    is_heard = contest.offer > 0 and not (contest.offer == 1 << words.HOLDER and is_advancing(world, theatre))
    eager = (1.0 + contest.mediation) * (p.talks_offered if is_heard else 1.0)
    eager /= taste_for_war(world, setting, challenger.state) * taste_for_war(
        world, setting, world.theatre_sides[theatre, 0].state
    )
    if contest.aim == words.PROTEST and challenger.actor >= 0:
        return eager * p.talks_of_mutineers
    if contest.kind == kinds.INSURGENCY and not has_homeland(world, challenger):
        eager *= p.talks_without_land
    if contest.aim == words.POWER and contest.mediation <= 0.0:
        return eager * min(1.0, p.talks_for_power + contest.turn / TURNS_TO_LEARN)
    return eager


@rule
def ripe_for_talks(world, setting, theatre, days):
    """Return the probability per turn that talks succeed. It rises with mutual exhaustion, stalemate and duration.

    After a week, other states also press to end a small interstate war: most since 1945 ended in a ceasefire that others had
    called for (Fortna, Peace Time, 2004). Such pressure does not stop a full-scale war. Before that, a challenger that is
    advancing stops only by its own offer: it chose the moment, and has learned nothing against its plan.
    """
    p, contest = setting.parameters[0], world.theatres[theatre]
    if contest.offer == words.BOTH_OFFER:
        return 1.0
    if contest.aim == words.PROTEST and is_crowd(world, theatre):
        return heard(world, setting, theatre, days)
    if contest.turn < words.DAILY and contest.offer != 1 << words.CHALLENGER and is_advancing(world, theatre):
        return 0.0
    holder, challenger = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    hurt = (1.0 - holder.will) * (1.0 - challenger.will)
    stuck = min(contest.quiet, STALEMATE) / STALEMATE
    ripe = p.talks_ripe * hurt * hurt * (p.talks_fighting + p.talks_stalemate * stuck)
    ripe += p.talks_of_the_weary if contest.turn >= words.WEEKLY else 0.0
    if contest.aim == words.LAND and challenger.state >= 0:
        ripe += p.talks_of_others * (1.0 - deployed_share(contest.level)) if contest.turn >= words.DAILY else 0.0
        ripe *= resistance(world, setting, theatre)
    return ripe * readiness_to_talk(world, setting, theatre)


@rule
def withdrawal_probability(world, setting, theatre, days):
    """Return the probability per turn that a border patrol, raiders or a crowd leave voluntarily; 0 for other challengers."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    if contest.aim == words.CLASH:
        return GOING_HOME * float(contest.quiet) * readiness_to_talk(world, setting, theatre)
    order = order_of(world, theatre)
    if is_pogrom(contest):
        return CROWD_SPENT * days * order * aid_of(contest) if contest.turn >= CROWD_RAGES else 0.0
    if contest.aim == words.RAID and contest.turn >= words.DAILY:
        return GOING_HOME
    if contest.aim != words.PROTEST:
        return 0.0
    pressed = p.crowd_weary + (1.0 - p.crowd_weary) * order  # some leave even without police pressure
    return p.crowd_tired * days * pressed * aid_of(contest) * stay_at_home(world, setting, theatre)


@rule
def agreed(world, setting, theatre, key, days):
    """Return the outcome if talks succeed, the challenger leaves or rebels are defeated in this turn, else `RUNNING`."""
    contest = world.theatres[theatre]
    if uniform_for_key(key, DRAW_TALKS, 0) < ripe_for_talks(world, setting, theatre, days):
        if not has_line(world, theatre) or withdraws(world, theatre):
            return outcome_without_front(contest)
        if not holds_out_for_more(world, theatre):
            return words.FROZEN_LINE
    if uniform_for_key(key, DRAW_TALKS, 1) < freeze_probability(world, theatre):
        return words.FROZEN_LINE
    if uniform_for_key(key, DRAW_BROKEN, 0) < rebel_defeat_probability(world, setting, theatre) * days / words.LONG_TURN:
        return words.HELD_OUT
    if uniform_for_key(key, DRAW_HOME, 0) < withdrawal_probability(world, setting, theatre, days):
        return words.HELD_OUT if contest.aim == words.PROTEST else outcome_without_front(contest)
    return words.RUNNING


@rule
def verdict(world, setting, theatre, key, days):
    """Return the outcome after this turn (`theatre.OUTCOMES`), or `RUNNING`.

    Before a recorded end date, neither side gives up and talks fail, unless help lets the recorded winner win sooner.
    """
    contest = world.theatres[theatre]
    count_places(world, theatre)
    if contest.until < NEVER:
        loser = words.CHALLENGER if contest.ends == words.HELD_OUT else words.HOLDER
        for side in range(2):
            if contest.is_hastened == 0 or side != loser:
                world.theatre_sides[theatre, side].will = max(HELD_TO_IT, world.theatre_sides[theatre, side].will)
        if world.now[0].day >= contest.until:
            return ended_by_others(world, theatre)
        is_won = contest.is_hastened == 1 and outcome_of_fighting(world, setting, theatre, key, days) == contest.ends
        return contest.ends if is_won else words.RUNNING
    return outcome_of_fighting(world, setting, theatre, key, days)


@rule
def outcome_of_fighting(world: WorldRows, setting: SettingRows, theatre: int, key: int, days: float) -> int:
    """Return the outcome after this turn of a fight that no record binds, or `RUNNING`."""
    outcome = outcome_of_exhaustion(world, setting, theatre)
    if outcome == words.RUNNING and refuses(world, setting, theatre, key, days):
        outcome = words.GOVERNMENT_FALLEN
    if outcome == words.RUNNING:
        outcome = agreed(world, setting, theatre, key, days)
    return received(world, setting, theatre, key, days=days, outcome=with_ground_kept(world, theatre, outcome))
