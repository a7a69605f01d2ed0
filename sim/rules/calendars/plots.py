"""The rival's effort, and its plots. A plot is announced when an act begins, and succeeds unless the summit stops it."""

from sim.rules.calendars.agenda import clear_agenda
from sim.rules.calendars.outlook import chance_of_ruling, is_ally, rival_strength, shift_stance
from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.row_types import SettingRows, WorldRows

LEAST_EFFORT = 0.65
"""The rival's effort against a state without a chance, as a share of its effort at even odds."""


@rule
def effort(world: WorldRows, setting: SettingRows) -> float:
    """Return the stance that the rival can take from a member. It tries harder the better the state's odds.

    The rise is quadratic: were it steep at low odds, a state would gain by wasting its first visits.
    """
    lead = 2.0 * chance_of_ruling(world, setting)
    return rival_strength(world, setting) * (LEAST_EFFORT + (1.0 - LEAST_EFFORT) * lead * lead)


@rule
def cool_targets(world: WorldRows, setting: SettingRows) -> None:
    """Move the stances as the announced plot does, if there is one, and change nothing else."""
    plot = world.calendar[0].plot
    if plot < 0:
        return
    logits = setting.parameters[0].calendar_plot * world.calendar[0].plot_effort
    for member in range(world.states.shape[0]):
        if setting.motion_interests[plot, member].is_target == 1 and is_ally(world, member):
            shift_stance(world, member, -logits)


@rule
def end_summit(world: WorldRows, setting: SettingRows) -> None:
    """Let the plot succeed unless the motion against it has passed, and clear the agenda."""
    calendar = world.calendar[0]
    if calendar.plot >= 0 and world.summit_motions[calendar.plot].passed == 0:
        cool_targets(world, setting)
        log_event(world, kinds.E_PLOT_SUCCEEDED, who=calendar.state, subject=calendar.plot)
    clear_agenda(world)
