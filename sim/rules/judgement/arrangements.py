"""What governments arrange on the day of a vote for troops: who would fly whom, and whether the outvoted will comply."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.outvoted import review_outvoted
from sim.rules.vocab import contingents, kinds
from sim.rules.world.journeys import days_to_half_strength, flow_of
from sim.rules.world.queries import is_boycotting, is_member
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def offer_lift(world: WorldRows, setting: SettingRows, force: int, lifter: int, state: int) -> None:
    """Offer to fly a friend's contingent, unless it goes faster overland or on its own aircraft."""
    contingent = world.contingents[force, state]
    cost = setting.parameters[0].lift_cost * contingent.asked
    if world.pairs[lifter, state].affinity < 0.0 or world.states[lifter].treasury < cost:
        return
    alone = days_to_half_strength(world, setting, force, state, contingent.asked)
    contingent.lifter = lifter
    is_flown = flow_of(world, setting, force, state, contingent.asked)[0] == contingents.AIR
    if not is_flown or days_to_half_strength(world, setting, force, state, contingent.asked) > alone:
        contingent.lifter = -1


@rarely_called
@rule
def arrange(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Make the offers of lift of a leading power that takes part."""
    deployment = world.deployments[force]
    leading = world.organisations[deployment.organisation].leading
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
            review_outvoted(world, setting, force)
