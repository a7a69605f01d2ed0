"""What ends with a government that falls against the record: the unrest against it, its appeals and its invitations."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds, theatre
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.forces import order_home
from sim.rules.world.pools import crisis_slot, end_crisis
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def is_unrest_against(world: WorldRows, crisis: CrisisRow, state: int) -> bool:
    """Return whether a crisis is unrest that a state's government has faced since before today."""
    is_open = crisis.stage == kinds.CRISIS_OPEN and crisis.opened < world.now[0].day
    return is_open and crisis.kind == kinds.UNREST and crisis.target == state and crisis.treaty_territory == 1


@rarely_called
@rule
def faces_unrest(world: WorldRows, state: int) -> bool:
    """Return whether there is unrest against a state's government."""
    for crisis in range(world.now[0].crises_used):
        if is_unrest_against(world, world.crises[crisis], state):
            return True
    return False


@rule
def send_guests_home(world: WorldRows, state: int) -> None:
    """Order home the troops that a fallen government had called against unrest or a rising. A script recalls its own."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        crisis = crisis_slot(world, deployment.crisis)
        is_here = deployment.stage == kinds.MOVING or deployment.stage == kinds.IN_PLACE
        if deployment.serial > 0 and is_here and crisis >= 0 and not is_scripted_expedition(deployment):
            record = world.crises[crisis]
            is_at_home = record.kind == kinds.UNREST or record.kind == kinds.INSURGENCY
            if record.target == state and is_at_home and record.against == 0 and deployment.side == theatre.HOLDER:
                order_home(world, force)
                schedule_wakeup(world, world.now[0].day + 1)


@rarely_called
@rule
def end_government(world: WorldRows, setting: SettingRows, state: int) -> None:
    """End the unrest against a fallen government as a fall. Its successors neither repeat its appeals nor keep its guests."""
    world.governments[state].appeals_ended_on = world.now[0].day
    send_guests_home(world, state)
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state and record.aggressor < 0:
            record.appeals = max(record.appeals, int(setting.parameters[0].appeals_most))
        if is_unrest_against(world, record, state):
            if record.theatre >= 0:
                world.theatres[record.theatre].ends = theatre.GOVERNMENT_FALLEN
            end_crisis(world, crisis)
