"""Weigh a risk on its day, and open the attack, uprising, rising or coup that comes of it."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.hazards import decay_of, is_running
from sim.rules.living_history.attack import answer_to, assess, assess_allies, attack_chance, log_motives, note_attack_motives
from sim.rules.living_history.borrowed_rows import borrow_rows, return_rows
from sim.rules.living_history.deterrence import FOREIGN_HAND_IN_RISING
from sim.rules.living_history.governments import chance_at_home, strongest_cause, uprising_chance
from sim.rules.living_history.record import has_lost_its_war, unrecorded_at_home, unrecorded_chance
from sim.rules.living_history.reference import reference_of_attack
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import DAYS_IN_YEAR, NEVER, year_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import advance_answer, begin_question, end_question, is_consulted, note_chance
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.pools import open_crisis
from sim.rules.world.queries import can_attack, governs_no_land
from sim.rules.world.rng import L_OUTBREAK, derive_key, random_uniform
from sim.rules.world.row_types import OpeningRow, SettingRows, WorldRows
from sim.rules.world.succession import has_installed

LOWEST = (0.0, 0.1, 0.3, 0.55, 0.5, 0.4, 0.4)
"""The least intensity of a generated crisis, by risk. Assumed from the recorded crises of the real timeline."""
HIGHEST = (0.0, 0.2, 0.5, 0.85, 0.8, 0.7, 0.7)
"""The greatest intensity of a generated crisis, by risk. Assumed from the same crises."""
FOREIGN_HAND = (0.0, 1.0, 1.0, 1.0, 0.1, FOREIGN_HAND_IN_RISING, 0.0)
"""Its evidence of foreign involvement, likewise."""
KINDS = (kinds.NO_CRISIS, kinds.BORDER_CLASH, kinds.BORDER_CLASH, kinds.AGGRESSION, kinds.UNREST, kinds.INSURGENCY, kinds.COUP)
INTENSITY, SUCCESS = 1, 2
"""RNG steps of an outbreak."""


@rule
def occasion_for(world: WorldRows, opening: OpeningRow) -> int:
    """Return the RNG key of everything that follows from an opening. It depends on the year, the risk and the states only."""
    second = world.states[opening.second].number if opening.second >= 0 else world.states[opening.first].number
    return derive_key(derive_key(world.states[opening.first].number, second, 0), opening.risk, year_of(world.now[0].day))


@rule
def intensity_of(world: WorldRows, opening: OpeningRow, risk: int) -> float:
    """Sample the intensity of a generated crisis."""
    u = random_uniform(world.now[0].seed, L_OUTBREAK, occasion_for(world, opening), INTENSITY, 0)
    return LOWEST[risk] + u * (HIGHEST[risk] - LOWEST[risk])


@rule
def break_out(world: WorldRows, setting: SettingRows, opening: OpeningRow, risk: int, dispute: int) -> None:
    """Open the crisis of a risk. An attack is fought on the territory of its dispute, if it has one."""
    p, is_attack = setting.parameters[0], opening.second >= 0
    delimited = world.disputes[dispute].delimited if dispute >= 0 else 1
    is_off = risk == history.WAR and dispute >= 0 and world.disputes[dispute].off_territory == 1
    open_crisis(
        world,
        KINDS[risk],
        target=opening.second if is_attack else opening.first,
        aggressor=opening.first if is_attack else -1,
        intensity=intensity_of(world, opening, risk),
        external=FOREIGN_HAND[risk],
        clarity=p.drawn_clarity if delimited == 1 else p.disputed_clarity,
        on_territory=0 if is_off else 1,
        delimited=delimited,
        until=NEVER,
        decay=decay_of(setting, KINDS[risk]),
        event=-1,
        dispute=dispute,
        occasion=occasion_for(world, opening),
    )


@rule
def is_exhausted(world: WorldRows, first: int, second: int) -> bool:
    """Return True if the first state begins no war on the second: it is fighting on a front, or their own war has just ended.

    The data would count new fighting within a year as part of that war.
    """
    for theatre in range(world.theatres.shape[0]):
        is_party = first in (world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state)
        if is_party and world.theatres[theatre].crisis > 0 and world.theatres[theatre].is_front == 1:
            return True
    ended = max(world.feuds[first, second].war_ended_on, world.feuds[second, first].war_ended_on)
    return ended > 0 and float(world.now[0].day - ended) < DAYS_IN_YEAR


@rule
def unrecorded_war(world: WorldRows, setting: SettingRows, attacker: int, target: int, usual: float) -> float:
    """Return the chance of the war in `world.situation` that the record, with its `usual` chance, does not account for."""
    chance = attack_chance(world.situation[0], setting, history.WAR)
    return chance if has_lost_its_war(world, setting, attacker, target) else unrecorded_chance(world, setting, chance, usual)


@rule
def gravest_attack(world: WorldRows, setting: SettingRows, opening: OpeningRow, dispute: int) -> int:
    """Return what the attacker decides on: `WAR`, `CLASH`, `FORCE` or `NO_RISK`. One random number decides all three."""
    attacker, target, situation = opening.first, opening.second, world.situation[0]
    assess(world, setting, attacker, target, dispute)
    force = attack_chance(situation, setting, history.FORCE)
    if opening.draw >= force:  # none of the chances below is higher
        return history.NO_RISK
    usual_force, usual_war = reference_of_attack(world, setting, attacker, target)
    force = unrecorded_chance(world, setting, force, usual_force)
    if opening.draw < unrecorded_war(world, setting, attacker, target, usual_war) and not is_exhausted(world, attacker, target):
        assess_allies(world, setting, attacker, target, dispute, event=-1)
        if opening.draw < unrecorded_war(world, setting, attacker, target, usual_war):
            return history.WAR
    if opening.draw >= force:
        return history.NO_RISK
    return history.CLASH if opening.draw < force * answer_to(situation, setting, history.CLASH) else history.FORCE


@rule
def may_attack(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int) -> bool:
    """Return whether a state has an occasion to attack another: a border or their open `dispute`, and no fighting yet."""
    if dispute < 0 and setting.roads[attacker, target].neighbours == 0:
        return False
    if (
        governs_no_land(world, setting, target)
        or has_installed(world, attacker, target)
        or has_installed(world, target, attacker)
    ):
        return False
    if dispute >= 0 and world.disputes[dispute].first_initiates == 1 and world.disputes[dispute].first != attacker:
        return False
    return world.states[attacker].present == 1 and world.states[target].present == 1 and not at_war_with(world, attacker, target)


@rarely_called
@rule
def note_attack(world: WorldRows, setting: SettingRows, opening: OpeningRow, dispute: int) -> None:
    """Record an occasion for an attack as a question, with the chances that `gravest_attack` gives its options."""
    attacker, target, situation = opening.first, opening.second, world.situation[0]
    borrow_rows(world)
    assess(world, setting, attacker, target, dispute)
    assess_allies(world, setting, attacker, target, dispute, event=-1)
    usual_force, usual_war = reference_of_attack(world, setting, attacker, target)
    force = unrecorded_chance(world, setting, attack_chance(situation, setting, history.FORCE), usual_force)
    war = 0.0 if is_exhausted(world, attacker, target) else unrecorded_war(world, setting, attacker, target, usual_war)
    clash = max(war, force * answer_to(situation, setting, history.CLASH))
    legal = 1 << history.NO_RISK
    for risk in range(history.FORCE, history.WAR + 1):
        if can_attack(world, setting, attacker, KINDS[risk], intensity_of(world, opening, risk)):
            legal |= 1 << risk
    if legal != 1 << history.NO_RISK:
        begin_question(world, kinds.ATTACK, attacker, 0, whom=target, organisation=-1, legal=legal)
        if world.states[attacker].played == 0:
            note_chance(world, history.WAR, war)
            note_chance(world, history.CLASH, clash - war)
            note_chance(world, history.FORCE, max(0.0, force - clash))
        note_attack_motives(world, setting)
        end_question(world)
    return_rows(world)


@rule
def consider_attack(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Let a computer state decide on an attack. A player's state attacks only where the scenario or its agent has it do so.

    A user's agent is asked about each of its disputes, and about any other attack that the built-in judgement would make.
    """
    attacker, target = opening.first, opening.second
    dispute = dispute_between(world, attacker, target)
    if not may_attack(world, setting, attacker, target, dispute):
        return
    given, risk = advance_answer(world, kinds.ATTACK, attacker, 0, target), history.NO_RISK
    if world.states[attacker].played == 0 or given >= 0:  # an agent's attack needs the assessment too, to log its motives
        risk = gravest_attack(world, setting, opening, dispute)
    if given >= 0:
        risk = given
    elif is_consulted(world, attacker, kinds.ATTACK) and (dispute >= 0 or risk != history.NO_RISK):
        note_attack(world, setting, opening, dispute)
    if risk == history.NO_RISK or not can_attack(world, setting, attacker, KINDS[risk], intensity_of(world, opening, risk)):
        return
    log_motives(world, setting, attacker, target, risk=risk, event=-1)
    break_out(world, setting, opening, risk, dispute)


@rule
def chance_of_uprising(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's chance of a mass uprising this year that the record does not have."""
    fall = unrecorded_at_home(world, setting, state, history.FALL)
    if fall == 0.0:
        return 0.0
    rising = unrecorded_at_home(world, setting, state, history.RISING)
    return uprising_chance(setting, fall, rising, unrecorded_at_home(world, setting, state, history.COUP))


@rule
def attempt_coup(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Decide whether a coup attempt seizes power. That opens a crisis, in which the seizure holds or is reversed.

    Attempts fail at once only as far as the fighting alone would let more succeed than `coup_succeeds`.
    """
    p, state = setting.parameters[0], opening.first
    world.governments[state].coup_heat += 1.0
    if random_uniform(world.now[0].seed, L_OUTBREAK, occasion_for(world, opening), SUCCESS, 0) >= p.coup_succeeds / p.coup_holds:
        world.states[state].stability = share(world.states[state].stability - 0.5 * p.fall_stability)
        log_event(world, kinds.E_COUP_FAILED, who=state)
        return
    break_out(world, setting, opening, history.COUP, -1)


@rule
def consider_upheaval(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Weigh the risk of an uprising, an armed rising or a coup attempt in today's world."""
    state, risk = opening.first, opening.risk
    if governs_no_land(world, setting, state) or is_running(world, KINDS[risk], state, -1):
        return
    is_fall = risk == history.FALL
    chance = chance_of_uprising(world, setting, state) if is_fall else unrecorded_at_home(world, setting, state, risk)
    if opening.draw >= chance:
        return
    log_event(world, kinds.E_RISK_WEIGHED, who=state, subject=-1, detail=risk, value=chance_at_home(world, setting, state, risk))
    log_event(world, kinds.E_RISK_CAUSE, who=state, detail=strongest_cause(world, setting, state, risk))
    if risk == history.COUP:
        attempt_coup(world, setting, opening)
    else:
        break_out(world, setting, opening, risk, -1)
