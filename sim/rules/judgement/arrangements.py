"""What governments arrange on the day of a vote for troops: which unit each would send, and who would fly it."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.journeys import is_available, journey, travel_days
from sim.rules.world.queries import is_boycotting, is_member
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def choose_unit(world: WorldRows, setting: SettingRows, force: int, state: int) -> None:
    """Pick the unit that is large enough and arrives first, the readier of equals. Without one, troops come from several."""
    contingent = world.contingents[force, state]
    best, soonest = -1, NEVER
    for unit in range(world.units.shape[0]):
        if is_available(world, force, state, unit) and world.units[unit].personnel >= contingent.asked:
            contingent.unit = unit
            days = travel_days(world, setting, force, state, contingent.asked)
            if days < soonest or (days == soonest and world.units[unit].readiness > world.units[best].readiness):
                best, soonest = unit, days
    contingent.unit = best


@rule
def offer_lift(world: WorldRows, setting: SettingRows, force: int, lifter: int, state: int) -> None:
    """Offer to fly a friend's contingent, unless it goes faster overland or would delay the lifter's own by more than a day."""
    contingent = world.contingents[force, state]
    cost = setting.parameters[0].lift_cost * contingent.asked
    if world.pairs[lifter, state].affinity < 0.0 or world.states[lifter].treasury < cost:
        return
    own = world.contingents[force, lifter].asked
    alone, undelayed = (
        travel_days(world, setting, force, state, contingent.asked),
        travel_days(world, setting, force, lifter, own),
    )
    contingent.lifter = lifter
    route, days = journey(world, setting, force, state, contingent.asked)
    if route != contingents.AIR or days > alone or travel_days(world, setting, force, lifter, own) > undelayed + 1:
        contingent.lifter = -1


@rarely_called
@rule
def arrange(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Choose every requested contingent's unit, and make the offers of lift of a leading power that takes part."""
    deployment = world.deployments[force]
    leading = world.organisations[deployment.organisation].leading
    for state in range(world.states.shape[0]):
        if world.contingents[force, state].asked > 0.0:
            choose_unit(world, setting, force, state)
    if leading < 0 or not is_member(world, deployment.organisation, leading):
        return
    takes_part = world.contingents[force, leading].asked > 0.0 or leading == deployment.host
    if takes_part and not is_boycotting(world, deployment.organisation, leading):
        for state in range(world.states.shape[0]):
            if state != leading and world.contingents[force, state].asked > 0.0:
                offer_lift(world, setting, force, leading, state)


@rule
def arrange_new_forces(world: WorldRows, setting: SettingRows) -> None:
    """Arrange each force that was voted today. A player can change any of it until the answers are due tomorrow."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.stage == kinds.MOBILISING and deployment.decided == world.now[0].day:
            arrange(world, setting, force)
