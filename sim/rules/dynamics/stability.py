"""Government stability and legitimacy, and the political cost of using foreign troops against a population."""

from sim.rules.compiler import rule
from sim.rules.dynamics.decay import MONTH
from sim.rules.dynamics.trends import documented
from sim.rules.vocab.arithmetic import clamp, share
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.tables import setting as layout_setting

LARGE_FORCE = 0.01
"""The troops sent or received, as a share of a state's own army, from which an intervention costs it in full. An assumption."""
WEEKS_CHARGED = 6.0
"""The most weekly charges that weigh on a government at once. A longer stay only delays its recovery. An assumption."""


@rule
def note_usual_levels(world: WorldRows) -> None:
    """Take today's legitimacy, stability and tension as the usual ones. Only deviations from them change any risk."""
    for state in range(world.states.shape[0]):
        government = world.governments[state]
        government.usual_legitimacy, government.usual_stability = world.states[state].legitimacy, world.states[state].stability
    for dispute in range(world.disputes.shape[0]):
        world.disputes[dispute].usual_tension = world.disputes[dispute].tension


@rule
def monthly(world: WorldRows, setting: SettingRows) -> None:
    """Move stability towards its documented series, less the effect of protest, and legitimacy towards its resting level.

    The usual levels take the same steps, so they differ from the actual ones only by what is left of past shocks.
    """
    p = setting.parameters[0]
    for state in range(world.states.shape[0]):
        record, government = world.states[state], world.governments[state]
        due = documented(world, setting, state, layout_setting.T_STABILITY, record.stability)
        change = p.stability_pull * (due - record.stability) - p.stability_protest * record.protest
        record.stability = clamp(record.stability + change * MONTH, 0.0, 1.0)
        change = p.stability_pull * (due - government.usual_stability) - p.stability_protest * record.protest
        government.usual_stability = clamp(government.usual_stability + change * MONTH, 0.0, 1.0)
        rest = p.legitimacy_floor + p.legitimacy_democracy * record.democracy
        record.legitimacy += p.legitimacy_pull * MONTH * (rest - record.legitimacy)
        government.usual_legitimacy += p.legitimacy_pull * MONTH * (rest - government.usual_legitimacy)


@rule
def charge_government(world: WorldRows, state: int, troops: float, cost: float, anger: float) -> None:
    """Charge a state a week's legitimacy and protest, scaled by the troops involved and limited to `WEEKS_CHARGED` such weeks."""
    record = world.states[state]
    size = share(troops / max(1.0, LARGE_FORCE * record.active_military))
    lowest = world.governments[state].usual_legitimacy - WEEKS_CHARGED * size * cost
    record.legitimacy = share(record.legitimacy - clamp(record.legitimacy - lowest, 0.0, size * cost))
    record.protest = share(record.protest + clamp(WEEKS_CHARGED * size * anger - record.protest, 0.0, size * anger))


@rule
def pay_for_intervention(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Charge a week of intervention against the host's people to the legitimacy of host and senders (by their democracy)."""
    p, host, total = setting.parameters[0], world.deployments[force].host, 0.0
    for state in range(world.states.shape[0]):
        troops, democracy = world.contingents[force, state].troops, world.states[state].democracy
        if state != host and troops > 0.0:
            total += troops
            charge_government(world, state, troops, p.intervention_sender_cost * democracy, p.intervention_protest * democracy)
    charge_government(world, host, total, p.intervention_host_cost, p.intervention_protest)
