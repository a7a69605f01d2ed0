"""The reference chances of the unchanged scenario, under the parameters of this run.

The record is a fact under any assumption. So the reference also stores what the assumed weights multiplied when it was measured,
and a chance moves by the difference between this run's weights and those. A weight then acts only on what a run has changed.
"""

from sim.rules.compiler import rule
from sim.rules.living_history import coefficients
from sim.rules.living_history.attack import counted_feud, deterrence_term, stakes_term
from sim.rules.vocab import history
from sim.rules.vocab.arithmetic import clamp, exp, ratio, share
from sim.rules.vocab.calendar import year_of
from sim.rules.world.alignment import noticed_turn
from sim.rules.world.row_types import ParameterRow, ReferenceInputRow, SettingRows, WorldRows
from sim.rules.world.uncertainty import MEASURED

SLOWER, FASTER = 0.3, 2.0
"""The factors on `habituation_rate` under which turns are measured as well. Others are interpolated."""
FADING = 3.0
"""The multiple of `estrangement_margin` from which a difference counts in full."""


@rule
def reference_year(setting: SettingRows, day: int) -> int:
    """Return the index of a day's year in the reference tables. Beyond them there is no record, so the last row does no harm."""
    return min(setting.state_reference.shape[1] - 1, max(0, year_of(day) - setting.history[0].first_year))


@rule
def shift_odds(chance: float, logits: float) -> float:
    """Return a chance after adding to its log-odds."""
    if logits == 0.0:
        return chance
    raised = chance * exp(logits)
    return raised / (1.0 - chance + raised)


@rule
def recorded_estrangement(p: ParameterRow, measured: ParameterRow, inputs: ReferenceInputRow) -> float:
    """Return the estrangement that the record has under the parameters `p`."""
    change = ratio(p.habituation_rate - measured.habituation_rate, measured.habituation_rate)
    extra = inputs.turn_if_faster * change / (FASTER - 1.0) if change > 0.0 else inputs.turn_if_slower * change / (SLOWER - 1.0)
    return noticed_turn(p, inputs.turn + extra) * inputs.resentment


@rule
def forgiven(difference: float, margin: float) -> float:
    """Return the part of a difference from the record's estrangement that does not count.

    Estrangement is steep, so without a margin one card could decide a war. The margin fades, so that it blunts no real cause.
    """
    return clamp((FADING * margin - difference) / (FADING - 1.0), 0.0, max(0.0, difference))


@rule
def assumed_log_odds(p: ParameterRow, inputs: ReferenceInputRow, estranged: float, feud: float) -> tuple[float, float]:
    """Return the terms of the log-odds of force, and of war given force, that depend on parameters. See `counted_feud`."""
    force = p.estrangement_force * estranged + stakes_term(p, inputs.gravity, inputs.tension, inputs.power_share)
    war = p.estrangement_war * estranged + p.war_dispute * inputs.gravity + deterrence_term(p, inputs.allies_share, inputs.belief)
    return force + coefficients.ATTACK_WEIGHTS[history.FEUD] * feud, war


@rule
def adjust_attack(
    world: WorldRows, setting: SettingRows, inputs: ReferenceInputRow, force: float, war: float, side: float
) -> tuple[float, float]:
    """Return the measured chances of force and of war under this run's parameters, for the attack in `world.situation`.

    `side` is -1 if a little less estrangement must not avert a recorded attack, and 1 if a little more must not add one.
    """
    p, measured = setting.parameters[0], setting.parameters[MEASURED]
    before, after = recorded_estrangement(measured, measured, inputs), recorded_estrangement(p, measured, inputs)
    # A card shifts a state by the same distance however far it has turned, so the margin is a share of a full turn.
    after += side * forgiven(side * (world.situation[0].estrangement - after), p.estrangement_margin * inputs.resentment)
    feud = counted_feud(measured, inputs.heat)
    then = assumed_log_odds(measured, inputs, before, feud)
    now = assumed_log_odds(p, inputs, after, feud if p.feud_cap == measured.feud_cap else counted_feud(p, inputs.heat))
    to_force, to_war = now[0] - then[0], now[1] - then[1]
    if to_force == 0.0 and to_war == 0.0:
        return force, war
    adjusted = shift_odds(force, to_force)
    return adjusted, adjusted * shift_odds(share(ratio(war, force)), to_war)


@rule
def adjust_at_home(setting: SettingRows, inputs: ReferenceInputRow, chance: float) -> float:
    """Return the measured chance of a fall, a rising or a coup under this run's parameters."""
    p, measured = setting.parameters[0], setting.parameters[MEASURED]
    logits = (p.hold_legitimacy - measured.hold_legitimacy) * inputs.lost_legitimacy
    return shift_odds(chance, logits + (p.hold_stability - measured.hold_stability) * inputs.lost_stability)


@rule
def reference_of_attack(world: WorldRows, setting: SettingRows, attacker: int, target: int) -> tuple[float, float]:
    """Return this year's reference chances of force and of war, for the attack that has just been assessed."""
    row = setting.pair_reference[attacker, target, reference_year(setting, world.now[0].day)]
    return adjust_attack(world, setting, setting.reference_inputs[row.inputs], force=row.force, war=row.war, side=1.0)


@rule
def reference_at_home(setting: SettingRows, state: int, risk: int, year: int) -> float:
    """Return a state's reference chance of a `FALL`, `RISING` or `COUP`. `year` is an index from `reference_year`."""
    row = setting.state_reference[state, year]
    chance = row.fall if risk == history.FALL else row.rising if risk == history.RISING else row.coup
    return adjust_at_home(setting, setting.reference_inputs[row.inputs], chance)


@rule
def reference_of_recorded(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return a conditioned event's reference chance; 0 if it has none. An attack must just have been assessed."""
    recorded = setting.recorded[event]
    inputs = setting.reference_inputs[recorded.inputs]
    if recorded.risk > history.WAR:
        return adjust_at_home(setting, inputs, recorded.chance)
    if inputs.force == 0.0:
        return recorded.chance
    force, war = adjust_attack(world, setting, inputs, force=inputs.force, war=recorded.chance, side=-1.0)
    return war if recorded.risk == history.WAR else recorded.chance * force / inputs.force
