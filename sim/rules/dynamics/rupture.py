"""What a war between two members does to their alliance: one of them gives up its seat. Border clashes do not count.

The victim first has its appeal heard. If the leading power invaded it, it then leaves without notice, as a party may after a
material breach of a treaty. Otherwise it freezes its participation. The attacker freezes its own instead if the victim leads the
alliance or was granted troops. These are assumptions. A player decides for their own state.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.patrons import is_invasion
from sim.rules.world.lasting import hold_at
from sim.rules.world.memberships import set_status
from sim.rules.world.queries import in_force, is_member
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.tables.setting import T_SUPPORT


@rule
def split_alliances(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> None:
    """Apply an invasion to every alliance of which both sides are members. Repeated calls keep the seat frozen."""
    if not is_invasion(setting, crisis):
        return
    for organisation in range(world.organisations.shape[0]):
        if world.organisations[organisation].kind == kinds.ALLIANCE and in_force(world, organisation):
            if is_member(world, organisation, crisis.target) and is_member(world, organisation, crisis.aggressor):
                give_up_seat(world, setting, organisation, crisis)


@rule
def alarm_members(world: WorldRows, setting: SettingRows, organisation: int, victim: int) -> None:
    """After the leading power has invaded a member, give the others half of its grievance, and end its public's support."""
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state) and state != world.organisations[organisation].leading:
            seat = world.seats[organisation, state]
            seat.grievance = max(seat.grievance, 0.5 * setting.parameters[0].rupture_grievance)
    world.seats[organisation, victim].opinion *= 1.0 - setting.parameters[0].rupture_grievance
    if organisation == world.now[0].focus:
        hold_at(world.stretches[victim, T_SUPPORT], world.seats[organisation, victim].opinion)


@rule
def give_up_seat(world: WorldRows, setting: SettingRows, organisation: int, crisis: CrisisRow) -> None:
    """End or freeze the membership of one side of an invasion, and give it a grievance that delays its return."""
    leading, state, enemy = world.organisations[organisation].leading, crisis.target, crisis.aggressor
    is_defended = crisis.organisation == organisation and crisis.granted >= kinds.PEACEKEEPERS
    if state == leading or (is_defended and enemy != leading):
        state, enemy = enemy, state
    seat = world.seats[organisation, state]
    seat.grievance = max(seat.grievance, setting.parameters[0].rupture_grievance)
    leaves = crisis.aggressor == leading and world.charters[organisation].no_exit == 0
    is_apart = seat.status != kinds.MEMBER or world.seats[organisation, enemy].status != kinds.MEMBER
    if world.states[state].played == 1 or (is_apart and not leaves):
        return
    log_event(world, kinds.E_RUPTURE, who=state, whom=enemy, organisation=organisation, crisis=crisis.serial)
    set_status(world, organisation, state, kinds.LEFT if leaves else kinds.FROZEN, kinds.E_LEFT if leaves else kinds.E_FROZE)
    if enemy == leading:
        alarm_members(world, setting, organisation, state)
    seat.moved_on = world.now[0].day
    schedule_wakeup(world, world.now[0].day + 1)  # an office that it held falls vacant
