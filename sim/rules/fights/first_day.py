"""Who stands at the front on a fight's first day, once the size of the attack or the rising is known."""

from sim.rules.compiler import rule
from sim.rules.fights.front_setup import is_linked
from sim.rules.fights.marches import squared_distance
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, square_root
from sim.rules.world.crises.occupation import country_of
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.military.reach import reach_in_attack
from sim.rules.world.row_types import CrisisRow, GroundRow, SettingRows, TheatreSideRow, WorldRows

FOR_CAPITAL = 0.8
"""The intensity from which a generated war aims at the capital. That is one in six, as among the real timeline's wars."""
LIMITED_AIM = 0.5
"""The share of a front at which one great power halts in another's own land, for fear of a total war. An assumption."""
BORDER_TROOPS = 7000.0
"""The defenders that even the smallest incursion meets at once, if the country has them: a brigade with its supports."""


@rule
def bring(side: TheatreSideRow, men: float) -> None:
    """Set a side's troops to another number, and scale its reserves in proportion."""
    side.reserve *= ratio(men, side.men)
    side.men, side.start = men, men


@rule
def deliverable(world: WorldRows, setting: SettingRows, state: int, country: int, away: float) -> float:
    """Return the most troops with which a state can attack a country, if the share `away` of its army is busy elsewhere."""
    return world.states[state].active_military * (1.0 - away) * reach_in_attack(world, setting, state, country)


@rule
def limit_attacker(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow, written: GroundRow) -> None:
    """Cut an attacking army to what its state has and can bring there. The record and a written end keep their numbers.

    A scenario that gives the `men` has decided to take them from the state's other wars.
    """
    challenger = world.theatre_sides[theatre, words.CHALLENGER]
    if challenger.state >= 0 and written.ends == words.RUNNING and not is_in_record(setting, crisis):
        away = 0.0 if written.men > 0.0 else crisis.aggressor_away
        most = deliverable(world, setting, challenger.state, country_of(setting, crisis), away)
        bring(challenger, min(challenger.men, most))
        are_great = world.states[challenger.state].great_power == world.states[country_of(setting, crisis)].great_power == 1
        if are_great and written.enough >= 1.0:
            world.theatres[theatre].enough = LIMITED_AIM


@rule
def share_in_reach(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> float:
    """Return the share of its defenders that a state gets to a front in time. It falls beyond `lift_range` from the capital."""
    if not is_linked(world, theatre) or is_in_record(setting, crisis):
        return 1.0
    km = square_root(squared_distance(setting.traits[crisis.target], world.theatre_places[theatre, 0]))
    return setting.parameters[0].lift_range / max(km, setting.parameters[0].lift_range)


@rule
def meet_challenger(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Fit the government's troops to the enemy that it faces.

    It answers a rising in proportion, as far as its reserve allows. It sees an invader gather and matches it, but the rest of a
    larger army stands elsewhere in the country and has to be brought up.
    """
    holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    if crisis.kind == kinds.INSURGENCY and world.theatres[theatre].aim != words.PROTEST:
        holder.men = max(holder.men, min(holder.reserve, setting.parameters[0].soldiers_a_fighter * challenger.men))
        holder.start = holder.men
    elif crisis.kind == kinds.AGGRESSION and challenger.state >= 0:
        at_hand = min(holder.men, max(challenger.men, BORDER_TROOPS)) * share_in_reach(world, setting, theatre, crisis)
        holder.distant = holder.men - at_hand
        bring(holder, at_hand)


@rule
def count_reserves(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Before the rounds, note what other wars tie down. An invading state may call up the rest of what it can bring."""
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    holder.away = crisis.target_away
    if invader.state >= 0:
        invader.away = crisis.aggressor_away
        army = deliverable(world, setting, invader.state, country_of(setting, crisis), invader.away)
        invader.reserve = max(0.0, setting.parameters[0].army_at_front * army - invader.men)
