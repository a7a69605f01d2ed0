"""The months after a war: freed troops come home, guards thin out, a defeat fades, and a fallen leader is replaced."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.decay import left_after_a_month
from sim.rules.vocab import kinds
from sim.rules.world.military.belligerents import enemy_of
from sim.rules.world.military.guards import count_guards
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import install_leader

DEMOBILISING_YEARS, DEFEAT_YEARS, GUARD_YEARS = 0.25, 5.0, 10.0
"""The half-lives of the troops that a peace has freed, of the weight of a defeat, and of the guards on a border. Assumptions."""


@rule
def is_at_war(world: WorldRows, state: int) -> bool:
    """Return True if a state fights another in an open aggression."""
    for index in range(world.now[0].crises_used):
        if world.crises[index].kind == kinds.AGGRESSION and enemy_of(world, world.crises[index], state) >= 0:
            return True
    return False


@rule
def thin_guards(world: WorldRows, state: int) -> None:
    """Reduce a state's guards by a month's share, and dismiss those whose dispute or enemy is gone."""
    left = left_after_a_month(GUARD_YEARS)
    for index in range(world.disputes.shape[0]):
        dispute = world.disputes[index]
        if dispute.first < 0:
            break
        if state in (dispute.first, dispute.second):
            is_open = world.now[0].day < dispute.until and world.states[dispute.first + dispute.second - state].present == 1
            if dispute.first == state:
                dispute.first_guards *= left if is_open else 0.0
                dispute.first_edge *= left if is_open else 0.0
            else:
                dispute.second_guards *= left if is_open else 0.0
    count_guards(world, state)


@rarely_called
@rule
def recover(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Apply a month to what past wars have left to a state."""
    record, floor = world.states[state], setting.parameters[0].engaged_floor
    record.defeat = record.defeat * left_after_a_month(DEFEAT_YEARS) if record.defeat > floor else 0.0
    if not is_at_war(world, state):
        left = record.demobilising * left_after_a_month(DEMOBILISING_YEARS) if record.demobilising > floor else 0.0
        record.engaged, record.demobilising = max(0.0, record.engaged - record.demobilising + left), left
    thin_guards(world, state)
    if record.fell_on > 0 and world.now[0].day > record.successor_due:
        if record.leader_since < record.fell_on:
            install_leader(world, state, event=-1, how=kinds.OUSTED, backer=-1, stability=0.0)
        record.fell_on = 0
