"""The one place where a state changes its leader, whether by script, by defeat or by the model of living history."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.chronicle import log_event
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import WorldRows

AGE_AT_ACCESSION = 54.0
"""Years. The age of a new leader whose date of birth is not given."""
ONE_UPHEAVAL = 62
"""Days within which two losses of office count as one, as when a scripted exit follows the fight that caused it."""


@rule
def install_leader(world: WorldRows, state: int, event: int, how: int, backer: int, stability: float) -> None:
    """Give a state a new leader today, and log it.

    Args:
        event: The scripted event behind it, or -1.
        how: How the model removed the predecessor (`kinds.EXITS`), or `NO_EXIT` if the scenario did. Living history draws the
            new regime and orientation only for the former.
        backer: The state that supported the winner, or -1.
        stability: The change of stability to report. The caller applies it.
    """
    today = world.now[0].day
    world.states[state].leader_since, world.governments[state].term = today, 1
    if how == kinds.OUSTED or how == kinds.DEPOSED:
        world.setbacks[state].overthrown = 1
    world.governments[state].leader_born = max(1, today - int(AGE_AT_ACCESSION * DAYS_IN_YEAR))
    log_event(world, kinds.E_LEADER, who=state, whom=backer, subject=event, detail=how, value=stability)


@rule
def count_fall(world: WorldRows, state: int) -> None:
    """Record that a state's government fell today, which makes another fall more likely."""
    government = world.governments[state]
    world.setbacks[state].overthrown = 1
    government.fall_heat += 1.0
    government.last_fall = world.now[0].day


@rule
def lose_office(world: WorldRows, state: int, how: int) -> None:
    """Record that a state's government lost office today (`history.LOSSES`).

    Its successors inherit neither the blame nor the credit.
    """
    now, government = world.now[0], world.governments[state]
    if government.lost_on > 0 and now.day - government.lost_on < ONE_UPHEAVAL:
        return
    government.lost_on, government.lost_by = now.day, how
    world.states[state].legitimacy, world.states[state].victors_sponsor = government.usual_legitimacy, 0


@rule
def has_installed(world: WorldRows, backer: int, state: int) -> bool:
    """Return True while a state is governed by those whom another's army or rebels brought to power."""
    return world.states[state].victors_sponsor == world.states[backer].number


@rule
def serves_outsider(world: WorldRows, organisation: int, state: int) -> bool:
    """Return True if a state's government was imposed by one that is outside an alliance or bloc, and so will not join it."""
    is_military = world.organisations[organisation].kind == kinds.ALLIANCE or world.organisations[organisation].kind == kinds.BLOC
    for backer in range(world.states.shape[0] if is_military and world.states[state].victors_sponsor != 0 else 0):
        if has_installed(world, backer, state):
            return world.states[backer].present == 1 and not is_member(world, organisation, backer)
    return False
