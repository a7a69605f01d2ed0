"""The night before the crisis: the members make up their minds, and the state telephones those who still answer."""

from sim.rules.calendars.outlook import attends, is_ally, shift_stance
from sim.rules.calendars.pledges import DRAW_NIGHT, pay_bill, price_factor, relation_of, shift_listener, withdraw_asks
from sim.rules.compiler import rule
from sim.rules.vocab import calendars, kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.rng import L_CALENDAR, normal, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def begin_night(world: WorldRows, setting: SettingRows) -> None:
    """Draw each member's change of mind, now that the crisis is real."""
    withdraw_asks(world)
    for member in range(world.states.shape[0]):
        if is_ally(world, member):
            u = random_uniform(world.now[0].seed, L_CALENDAR, DRAW_NIGHT, world.states[member].number, 0)
            world.outcomes[member].change_of_mind = setting.parameters[0].calendar_nerves * normal(u)
            shift_stance(world, member, world.outcomes[member].change_of_mind)


@rule
def answers_phone(world: WorldRows, setting: SettingRows, member: int) -> bool:
    """Return True if a member takes a telephone call. It takes one, unless it was betrayed."""
    is_free = (
        attends(world, member) and setting.ally_definitions[member].has_phone == 1 and world.outcomes[member].has_spoken == 0
    )
    return is_free and relation_of(world, setting, member) != calendars.BETRAYED


@rule
def move_stances_by_phone(world: WorldRows, setting: SettingRows, member: int, is_friend: bool, share: float) -> None:
    """Move the stances by a share of what a telephone call does. A friend also speaks to the ally that listens to it."""
    logits = share * setting.parameters[0].calendar_phone
    for motion in range(calendars.MOST_MOTIONS):
        logits *= 1.0 + world.summit_motions[motion].passed * setting.motion_definitions[motion].strengthens_phone
    shift_stance(world, member, logits)
    if is_friend:
        shift_listener(world, setting, member, logits)


@rule
def dial(world: WorldRows, setting: SettingRows, member: int) -> None:
    """Telephone a member. A friend returns the favour for nothing; any other is paid its price at once."""
    ally, is_friend = setting.ally_definitions[member], relation_of(world, setting, member) == calendars.FRIEND
    world.outcomes[member].has_spoken = 1
    move_stances_by_phone(world, setting, member, is_friend, 1.0)
    if not is_friend:
        pay_bill(world, ally.office, ally.independence, ally.troops, price_factor(world, setting, member))
    log_event(world, kinds.E_FAVOUR_CALLED if is_friend else kinds.E_PRICE_PAID, who=world.calendar[0].state, whom=member)
