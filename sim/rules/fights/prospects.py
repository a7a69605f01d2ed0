"""Each side's prospects of winning, which can end a conflict before either side's will is exhausted."""

from sim.rules.compiler import rule
from sim.rules.fights.insurgency import NARROWLY, WIDELY, around, can_hide, has_front
from sim.rules.fights.positional_war import is_positional
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import log, ratio, square_root
from sim.rules.world.pools import crisis_slot
from sim.rules.world.row_types import TheatrePlaceRow, TheatreRow, TheatreSideRow, WorldRows

ALL = 0.99
"""Share of the objectives that counts as all of them, allowing for rounding."""
SPENT = 0.1
"""The will, and the share of initial strength, below which a side gives up."""
OUTMATCHED = 0.8
"""An invader gives up after the first days if the defender's power ratio times its own doubt exceeds this.

An assumption: in 2008 Georgia withdrew on the fifth day.
"""
COMMITTED_A_DAY = 20000.0
"""Invaders that enter the battle in a day. An invader knows that it is outmatched only when all have. An assumption."""
STALEMATE = 4
"""Number of turns without an assault that counts as a stalemate."""
LONG_HELD = 0.55
"""Initial share of the objectives at or above which an invader counts as having held them beforehand.

It is above one half, the share of an invader that has just made every location contested.
"""
MOST = 0.5
"""Share of the objectives above which an invader has won and returns nothing in negotiations.

An assumption: winners rarely leave, as Israel left Sinai in 1957; those in Cyprus, the Golan and Western Sahara stayed.
"""
MATCH = 3.0
"""Ratio of army sizes at or above which an invader can ignore outside opinion. An assumption."""
A_WAR = 5000.0
"""Invading troops above which an incursion counts as a war. An assumption."""
SETTLED_LAND = 0.25
"""Civilian exposure above which land counts as inhabited. Islands and deserts have less; villages 0.4 (`battlefields`)."""
OUTSIDE_HAND = 0.5
"""Evidence of foreign involvement at or above which rebels count as backed: as likely as not."""


@rule
def is_spent(side: TheatreSideRow) -> bool:
    """Return True if a side has run out of will or troops."""
    return side.will < SPENT or side.men < SPENT * side.start


@rule
def share_taken(contest: TheatreRow, place: TheatrePlaceRow, status: int) -> float:
    """Return the challenger's share of a location with this status. A contested one counts half, or on a front by the km."""
    if contest.is_front == 1 and status == place.status:
        return place.gained
    return 0.5 * float(words.HELD - status)


@rule
def in_all(side):
    """Return a side's potential power, including its remaining reserves and the allies who fight for it.

    Reserves count only by the share of its army that has reached the front. The others stand as far away as the rest.
    """
    reserve = side.reserve * side.start / (side.start + side.distant) if side.distant > 0.0 else side.reserve
    return side.power * (1.0 + ratio(reserve, side.men)) + side.allied


@rule
def has_refuge(world, side):
    """Return True for an armed group with a foreign sanctuary, from which it can return after a defeat."""
    return side.actor >= 0 and world.actors[side.actor].refuge >= 0


@rule
def has_homeland(world, side):
    """Return True for an armed group that represents a people with its own territory, part of which it could be granted.

    Such wars last longest, and many end in autonomy (Fearon, Why Do Some Civil Wars Last So Much Longer Than Others?, 2004). No
    such compromise exists for groups that want the whole state or have religious aims.
    """
    return side.actor >= 0 and world.actors[side.actor].homeland == 1


@rule
def let_rebels_recover(world, setting, theatre):
    """Let defeated rebels recover in a sanctuary or in rough terrain, and return True if they do.

    Return False if they have neither, are foreign invaders or raiders, or have lost every foothold in the country.
    """
    contest, side = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    is_at_home = contest.kind == kinds.INSURGENCY and contest.aim != words.RAID
    if not is_at_home or contest.taken <= 0.0 or not (has_refuge(world, side) or can_hide(world, theatre)):
        return False
    least = setting.parameters[0].mark_sheltered * side.start / words.EACH_SIDE
    for index in range(words.FIRST[words.CHALLENGER], words.FIRST[2]):
        world.formations[theatre, index].men = max(least, world.formations[theatre, index].men)
    side.will = max(side.will, 0.5 * side.cause)
    return True


@rule
def is_backed(world, contest, challenger):
    """Return True for rebels that a state funds, arms or shelters."""
    if challenger.actor >= 0 and (world.actors[challenger.actor].sponsor >= 0 or world.actors[challenger.actor].refuge >= 0):
        return True
    crisis = crisis_slot(world, contest.crisis)
    return crisis >= 0 and (world.crises[crisis].aggressor >= 0 or world.crises[crisis].external >= OUTSIDE_HAND)


@rule
def has_whole(world, theatre, status):
    """Return True if any wanted location has this status: `LOST` for the challenger's, `HELD` for the holder's."""
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0 and place.wanted == 1 and place.status == status:
            return True
    return False


@rule
def is_border_village(world, theatre):
    """Return True if a state has seized inhabited territory from another with a force too small to count as a war.

    Such gains are not retained: nearly all lasting conquests since 1945 were small and uninhabited (Altman, The Evolution of
    Territorial Conquest after 1945, 2020). The loser cedes nothing, and other states insist on a withdrawal.
    """
    contest = world.theatres[theatre]
    holder, invader = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    if contest.aim != words.LAND or invader.state < 0 or holder.state < 0 or invader.start > around(contest, A_WAR, WIDELY):
        return False
    if invader.start > around(contest, world.states[holder.state].active_military, NARROWLY):  # to so small a state, a war
        return False
    peopled, taken = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.worth > 0.0 and place.status < words.HELD:
            taken += place.worth
            peopled += place.worth * place.people
    return peopled > SETTLED_LAND * taken


@rule
def has_line(world, theatre):
    """Return True if a ceasefire would leave a front line. Armies have one; guerrillas do not."""
    contest = world.theatres[theatre]
    if contest.aim != words.LAND or contest.taken <= 0.0 or is_border_village(world, theatre):
        return False
    gained = world.theatre_sides[theatre, 1].state >= 0 and contest.taken > contest.begun * contest.wanted
    return gained or has_front(world, theatre)


@rule
def withdraws(world, theatre):
    """Return True if an invader gives up its gains in a settlement.

    Hardly any war since 1945 has permanently moved a border (Zacher, The Territorial Integrity Norm, 2001). An invader still
    stays, without a treaty, if it has most of its objectives or mostly held them before. On an undelimited border it also stays
    if it is much stronger, or if the land is not the holder's treaty territory.
    """
    contest = world.theatres[theatre]
    crisis = crisis_slot(world, contest.crisis)
    holder, invader = world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state
    if crisis < 0 or invader < 0 or contest.begun >= LONG_HELD or contest.taken > MOST * contest.wanted:
        return False
    if is_positional(world, theatre):  # it has held its gains for over a year
        return False
    if world.crises[crisis].delimited == 1:
        return True
    if holder < 0 or world.crises[crisis].treaty_territory == 0:
        return False
    return world.states[invader].active_military < around(contest, MATCH, NARROWLY) * world.states[holder].active_military


@rule
def is_advancing(world: WorldRows, theatre: int) -> bool:
    """Return True for a challenger that fights for land or power, and has just begun or expects to win its next assault."""
    contest, challenger = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    is_confident = contest.turn == 0 or (challenger.target >= 0 and challenger.odds > 0.5)
    return is_confident and contest.kind != kinds.COUP and (contest.aim == words.LAND or contest.aim == words.POWER)


@rule
def stays_on(world, theatre):
    """Return True if the stronger of two states occupies uninhabited land on a border that was never agreed.

    Since 1945, small uninhabited places are what states seize and retain, because they are not worth a war (Altman, The Evolution
    of Territorial Conquest after 1945, 2020). Posts, wells and villages are given back.
    """
    crisis = crisis_slot(world, world.theatres[theatre].crisis)
    holder, invader = world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state
    if crisis < 0 or holder < 0 or invader < 0 or world.crises[crisis].delimited == 1:
        return False
    if (
        world.states[invader].active_military
        <= around(world.theatres[theatre], 1.0, NARROWLY) * world.states[holder].active_military
    ):
        return False
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.worth > 0.0 and place.status < words.HELD and place.people <= 0.0:
            return True
    return False


@rule
def is_outmatched(contest, holder, challenger):
    """Return True if, after the first days, an invader faces far greater power than its resolve can sustain.

    This does not apply to rebels, who cannot withdraw from their own country (see `rebel_defeat_probability`).
    """
    if challenger.state < 0 or contest.turn < words.DAILY or contest.taken >= ALL * contest.wanted:
        return False
    if float(contest.next_turn - contest.opened) * COMMITTED_A_DAY < challenger.start:
        return False
    return (1.0 - challenger.cause) * in_all(holder) > OUTMATCHED * in_all(challenger)


@rule
def has_failed(world, theatre):
    """Return True for an invader that fully controls no location after two months, which erodes its resolve."""
    contest = world.theatres[theatre]
    if contest.aim != words.LAND or contest.turn < words.WEEKLY or world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return False
    return not has_whole(world, theatre, words.LOST)


@rule
def is_hopeless(contest, holder, challenger):
    """Return True if the challenger cannot achieve or retain its objectives.

    Either it is outmatched (when fighting for territory or power), or it holds nothing, is in a stalemate and has no target.
    """
    if contest.turn < words.DAILY or (contest.aim != words.LAND and contest.aim != words.POWER):
        return False
    has_nothing = contest.aim == words.LAND and contest.quiet >= STALEMATE and contest.taken <= 0.0 and challenger.target < 0
    return has_nothing or is_outmatched(contest, holder, challenger)


@rule
def rebel_defeat_probability(world, setting, theatre):
    """Return the probability per 28 days that outmatched rebels are defeated.

    Civil wars last for years and depend on outside support: hardly any breakaway state has survived without a patron (Caspersen,
    Unrecognized States, 2012). Rebels that hold all their objectives are never defeated this way, and those with a foreign
    sanctuary rarely. Rough terrain protects them: the median odds at which recorded uprisings were beaten were eighty to one in
    hills and five to one in towns.
    """
    p, contest = setting.parameters[0], world.theatres[theatre]
    holder, challenger = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    if challenger.state >= 0 or (contest.aim != words.LAND and contest.aim != words.POWER):
        return 0.0
    if contest.turn < words.DAILY or contest.taken >= ALL * contest.wanted:
        return 0.0
    odds = ratio(in_all(holder), in_all(challenger))
    backed = p.rebels_backed if is_backed(world, contest, challenger) else 1.0
    backed *= p.rebels_backed if has_refuge(world, challenger) else 1.0
    backed *= p.rebels_hidden if can_hide(world, theatre) else 1.0
    backed *= p.rebels_for_power if contest.aim == words.POWER else 1.0
    backed *= p.rebels_at_home if has_homeland(world, challenger) else 1.0
    return min(1.0, p.rebels_broken * square_root(max(0.0, odds - p.rebels_match)) * backed * (1.0 - challenger.cause))


@rule
def is_stalemate(world: WorldRows, theatre: int) -> bool:
    """Return True for a months-old territorial war with a front line that neither side attacks any more."""
    contest = world.theatres[theatre]
    if contest.turn < words.WEEKLY or contest.quiet < STALEMATE:
        return False
    return world.theatre_sides[theatre, 0].target < 0 and world.theatre_sides[theatre, 1].target < 0 and has_line(world, theatre)


@rule
def mean_lull(contest: TheatreRow) -> float:
    """Return the mean turns of stalemate that end a war. A war of years outlasts longer ones, as Korea did from 1951 to 1953."""
    age = (contest.turn - contest.quiet) / words.WEEKLY
    return max(0.0, age * age - 1.0)


@rule
def is_frozen(world, theatre):
    """Return True if a stalemate has lasted long enough to end the war. That length is exponentially distributed."""
    contest = world.theatres[theatre]
    if not is_stalemate(world, theatre) or is_positional(world, theatre):
        return False
    return contest.margin <= 0.0 or contest.quiet >= STALEMATE - mean_lull(contest) * log(contest.margin)


@rule
def freeze_probability(world: WorldRows, theatre: int) -> float:
    """Return the probability per turn that a stalemate ends a positional war.

    It replaces `is_frozen`, whose one draw dates from the war's first day and so is shared by all runs from a later start.
    """
    if not is_positional(world, theatre) or not is_stalemate(world, theatre):
        return 0.0
    return 1.0 / (1.0 + mean_lull(world.theatres[theatre]))
