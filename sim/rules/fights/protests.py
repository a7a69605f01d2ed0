"""Mass protest: a crowd grows or disperses, wins concessions, or persists until the security forces refuse to act.

Crowds do not defeat the police by force. Defection by the security forces is what distinguishes successful campaigns (Chenoweth
and Stephan, Why Civil Resistance Works, 2011).
"""

from sim.rules.compiler import rule
from sim.rules.fights.commitment import engaged_by
from sim.rules.fights.marches import NEXT_DOOR, UNARMED, is_within
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import logistic, ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

MOST_IN_STREETS = 100000.0
"""Maximum size to which a crowd grows. More people make no difference once the streets are full."""
DRAW_REFUSAL = 50
"""RNG index, within a turn, for whether the security forces refuse to act."""


@rule
def ties(world, setting, state):
    """Return the adjustment to the security forces' loyalty against a crowd. Negative values make them defect sooner.

    Loyalty depends on their number and pay (Bellin, The Robustness of Authoritarianism in the Middle East, 2004). Both are
    captured by the annual cost per inhabitant, in USD, if soldiers earn the average income. An army that brought the ruling party
    to power, or that belongs to a ruling people, is more loyal (Levitsky and Way, Revolution and Dictatorship, 2022). Elected
    governments can rarely order repression.
    """
    if state < 0:
        return 0.0
    p, record, since = setting.parameters[0], world.states[state], world.states[state].party_army_since
    pay = ratio(record.active_military, record.population) * ratio(record.gdp, record.population)
    firmness = p.police_paid * (ratio(pay, pay + p.police_pay) - 0.5) - p.police_elected * record.democracy
    return firmness + p.police_partisan if 0 < since <= world.now[0].day else firmness


@rule
def call_out(setting, crowd):
    """Give extra reserves and resolve to a crowd mobilised by several parties, or by one with unions or churches.

    Broad movements survive the first repression; narrow ones rarely do (Schock, Unarmed Insurrections, 2005).
    """
    p = setting.parameters[0]
    crowd.reserve = p.united_reserve * crowd.men
    crowd.cause += p.united_cause
    crowd.will = crowd.cause


@rule
def seat_taken(world, setting, theatre):
    """Return the crowd's control of the locations at the capital, from 0 to 1. A government can be toppled only there."""
    state = world.theatre_sides[theatre, words.HOLDER].state
    if state < 0:
        return 0.0
    taken, wanted = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.worth > 0.0 and is_within(setting.traits[state], place, NEXT_DOOR):
            wanted += place.worth
            taken += place.worth * 0.5 * float(words.HELD - place.status)
    return ratio(taken, wanted)


@rule
def is_crowd(world, theatre):
    """Return True if the challenger is unarmed."""
    return world.formations[theatre, words.FIRST[words.CHALLENGER]].skill < UNARMED


@rule
def swell(world, setting, theatre, days):
    """Grow or shrink a crowd towards the size that its resolve supports.

    Participation cascades, so the initial size does not predict the result (Kuran, Now Out of Never, 1991). A crisis with a
    recorded end retains its initial crowd.
    """
    contest, crowd = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    if contest.aim != words.PROTEST or contest.until < NEVER or not is_crowd(world, theatre):
        return
    p = setting.parameters[0]
    coming = MOST_IN_STREETS * share(0.5 + p.crowd_contagion * (crowd.cause - p.crowd_daring))
    growth = 1.0 + min(1.0, p.crowd_growth * days) * (ratio(coming, crowd.men) - 1.0)
    for index in range(words.FIRST[words.CHALLENGER], words.FIRST[2]):
        world.formations[theatre, index].men *= growth
    crowd.men, crowd.power, crowd.strike = crowd.men * growth, crowd.power * growth, crowd.strike * growth


@rule
def let_go(world, setting, theatre):
    """Return the daily probability that an elected leader is removed by parliament or party, whatever the police do.

    Nearly all presidents toppled by protests in democracies lacked a majority (Perez-Linan, Presidential Impeachment and the New
    Political Instability in Latin America, 2007).
    """
    p, contest, state = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    if state < 0:
        return 0.0
    votes = world.states[state].democracy
    return p.ruler_dropped * votes * votes * (1.0 if contest.minority == 1 else p.dropped_by_majority)


@rule
def allies_awaited(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return how far the troops that are being raised for the government, or are due in `promise_days`, meet its need: 0 to 1."""
    contest, today, first, troops = world.theatres[theatre], world.now[0].day, NEVER, 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.deployment > 0 and guest.men > 0.0 and guest.side == words.HOLDER and guest.promised <= today:
            first, troops = min(first, guest.arrives), troops + guest.men
    troops = troops if today <= first <= today + setting.parameters[0].promise_days else 0.0
    return engaged_by(troops + (contest.mobilising if contest.against == 0 else 0.0), contest.need)


@rule
def refuses(world, setting, theatre, key, days):
    """Return True if police and soldiers refuse to act against a crowd in this turn, which topples the government.

    The probability grows with the crowd's control of the capital, its relative power, and the forces' doubt. Resolute forces
    rarely refuse, whatever the crowd's size, and their resolve is not known in advance. Limited demands lower the probability.
    Officers who expect enough allies within days wait to see them before they change sides.
    """
    contest, police, crowd = world.theatres[theatre], world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    if contest.aim != words.PROTEST or contest.turn == 0 or not is_crowd(world, theatre):
        return False  # the forces always obey on the first day
    p, mass = setting.parameters[0], ratio(crowd.power, crowd.power + police.power + police.allied)
    firm = police.will + ties(world, setting, police.state)
    doubt = logistic(p.police_doubt * (p.police_firm - firm))
    seat = seat_taken(world, setting, theatre)
    if seat > 0.0:
        seat += (1.0 - seat) * mass * mass  # a huge crowd controls the whole capital
    elif contest.turn >= words.DAILY:
        seat = p.crowd_spread * mass * mass  # after a week, unrest spreads to the capital
    chance = (1.0 - allies_awaited(world, setting, theatre)) * p.police_refusal * doubt * seat * mass
    chance += let_go(world, setting, theatre)
    if contest.modest == 1:
        chance *= p.modest_fall
    return uniform_for_key(key, DRAW_REFUSAL, 0) < chance * days


@rule
def heard(world, setting, theatre, days):
    """Return the probability per turn that a government settles with a crowd and stays in office.

    Limited demands succeed sooner than demands for its removal (Gamson, The Strategy of Social Protest, 1975), especially against
    a government that faces elections.
    """
    p, contest, state = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    votes = world.states[state].democracy if state >= 0 else 0.0
    chance = p.crowd_heard * days * (p.heard_unfree + votes * votes)
    if contest.modest == 0:
        chance *= p.heard_of_power
    return chance * (p.talks_offered if contest.offer == 1 else 1.0)


@rule
def stay_at_home(world, setting, theatre):
    """Return the multiplier on the rate at which protesters give up.

    It rises as their will falls and when they hold no location, and falls while they have reserves.
    """
    contest, crowd = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    if not is_crowd(world, theatre):
        return 1.0 if contest.taken <= 0.0 else 0.0
    called = 2.0 * (1.0 - crowd.will) * ratio(crowd.men, crowd.men + crowd.reserve)
    return called if contest.taken <= 0.0 else called * setting.parameters[0].crowd_patient
