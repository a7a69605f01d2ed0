"""Compiled queries about living history, for measuring a reference and for scoring the rules on tables."""

from sim.rules.compiler import entry, rule
from sim.rules.living_history.attack import assess, assess_allies, attack_chance
from sim.rules.living_history.coefficients import ESTABLISHED
from sim.rules.living_history.governments import chance_at_home, establishment, exit_chance, home_log_odds
from sim.rules.vocab import history
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.alignment import distance_turned, is_patron, resentment
from sim.rules.world.disputes import dispute_between
from sim.rules.world.row_types import ReferenceInputRow, SettingRows, WorldRows


@rule
def write_attack_inputs(world: WorldRows, setting: SettingRows, attacker: int, target: int, row: ReferenceInputRow) -> None:
    """Write what the parameters act on in the attack that has just been assessed."""
    situation = world.situation[0]
    row.force, row.turn = attack_chance(situation, setting, history.FORCE), distance_turned(world, setting, target, attacker)
    row.resentment = resentment(world, setting, attacker) if is_patron(setting, attacker) else 0.0
    row.gravity, row.tension, row.power_share = situation.gravity, situation.tension, situation.power_share
    row.heat, row.allies_share, row.belief = situation.heat, situation.allies_share, situation.belief


@rule
def write_home_inputs(world: WorldRows, state: int, row: ReferenceInputRow) -> None:
    """Write what the parameters act on in a state's risks at home."""
    row.lost_legitimacy = world.governments[state].usual_legitimacy - world.states[state].legitimacy
    row.lost_stability = world.governments[state].usual_stability - world.states[state].stability


@entry
def raise_to_present_chances(world: WorldRows, setting: SettingRows, readings: SettingRows, year: int) -> None:
    """Raise a year's reference chances in `readings` to today's, so that repeated calls collect the year's maximum.

    Each keeps the inputs of the day on which war, or a fall, was likeliest. Pairs with neither a border nor a dispute are left
    alone.
    """
    for first in range(world.states.shape[0]):
        home, fall = readings.state_reference[first, year], chance_at_home(world, setting, first, history.FALL)
        if fall > home.fall:
            home.fall = fall
            write_home_inputs(world, first, readings.reference_inputs[home.inputs])
        home.rising = max(home.rising, chance_at_home(world, setting, first, history.RISING))
        home.coup = max(home.coup, chance_at_home(world, setting, first, history.COUP))
        for second in range(world.states.shape[0]):
            dispute = dispute_between(world, first, second)
            if dispute >= 0 or setting.roads[first, second].neighbours == 1:
                assess(world, setting, first, second, dispute)
                assess_allies(world, setting, first, second, dispute, event=-1)
                pair, war = readings.pair_reference[first, second, year], attack_chance(world.situation[0], setting, history.WAR)
                pair.force = max(pair.force, attack_chance(world.situation[0], setting, history.FORCE))
                if war > pair.war:
                    pair.war = war
                    write_attack_inputs(world, setting, first, second, readings.reference_inputs[pair.inputs])


@entry
def read_event_inputs(world: WorldRows, setting: SettingRows, readings: SettingRows, event: int) -> None:
    """Write what the parameters act on today in a conditioned event's risk into `readings`."""
    recorded, row = setting.recorded[event], readings.reference_inputs[readings.recorded[event].inputs]
    if recorded.risk > history.WAR:
        write_home_inputs(world, recorded.first, row)
        return
    dispute = dispute_between(world, recorded.first, recorded.second)
    assess(world, setting, recorded.first, recorded.second, dispute)
    if recorded.risk == history.WAR:
        assess_allies(world, setting, recorded.first, recorded.second, dispute, event=event)
    write_attack_inputs(world, setting, recorded.first, recorded.second, row)


@entry
def chance_in_situation(world: WorldRows, setting: SettingRows, risk: int) -> float:
    """Return the yearly chance of an attack (`FORCE`, `CLASH` or `WAR`) in `world.situation`, as the caller has filled it."""
    return attack_chance(world.situation[0], setting, risk)


@entry
def chance_for_state(world: WorldRows, state: int, risk: int, year: int, conflict: float) -> float:
    """Return a state's yearly chance of a risk at home, from its rows as the caller has filled them."""
    if risk >= history.SUCCESSION:
        return exit_chance(world.states[state], world.governments[state], risk, world.now[0].day)
    record, government = world.states[state], world.governments[state]
    established = ESTABLISHED * establishment(record, government, year)
    return logistic(home_log_odds(record, government, risk, year, conflict) + established)
