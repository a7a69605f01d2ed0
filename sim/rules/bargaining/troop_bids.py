"""Computer states bid for doubtful contingents on the day of a vote for troops: first the host, then the leading power.

They promise their support on a later motion. Allies do not hire each other's soldiers, but lift is offered by
`sim.rules.judgement.arrangements`.
"""

from sim.rules.bargaining import prices
from sim.rules.bargaining.obstacles import payment_obstacle, request_obstacle
from sim.rules.bargaining.offers import draft, submit
from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.contribution import is_unable, marches_on_its_host, willingness
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.calendars import visits_left
from sim.rules.world.promises import pull_to_send
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def worth_of_contingent(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return what a contingent is worth to a sponsor, in logits: half for its share of the troops, and half for its flag."""
    flags = 0.0
    for other in range(world.states.shape[0]):
        flags += 1.0 if world.contingents[force, other].asked > 0.0 else 0.0
    part = ratio(world.contingents[force, state].asked, world.deployments[force].planned)
    return setting.parameters[0].force_worth * 0.5 * (part + ratio(1.0, flags))


@rule
def bid_for_contingent(world: WorldRows, setting: SettingRows, force: int, buyer: int, seller: int) -> None:
    """Let a computer state offer its support for a contingent, if that costs less than the expected gain."""
    p, deployment = setting.parameters[0], world.deployments[force]
    if buyer < 0 or buyer == seller or world.states[buyer].played == 1 or world.states[buyer].influence < p.deal_influence:
        return
    organisation, serial = deployment.organisation, deployment.serial
    obstacle = request_obstacle(world, setting, organisation, buyer, seller, term=deals.TROOPS, subject=serial)
    if obstacle != deals.NO_OBSTACLE or visits_left(world, buyer) == 0 or pull_to_send(world, setting, seller, force) > 0.0:
        return
    gain = worth_of_contingent(world, setting, force, seller) * (1.0 - willingness(world, setting, force, seller))
    price = prices.reluctance(world, setting, organisation, seller, term=deals.TROOPS, subject=serial)
    price = max(0.0, price - prices.relations(world, setting, seller, buyer)) + p.deal_margin
    worth, _ = prices.terms_of_payment(world, setting, organisation, buyer, seller, term=deals.SUPPORT, motion=-1)
    cost = prices.promise_cost(world, setting, organisation, buyer, deals.SUPPORT, subject=0, value=0.0)
    can_owe = payment_obstacle(world, setting, organisation, buyer, seller, term=deals.SUPPORT, motion=-1) == deals.NO_OBSTACLE
    if can_owe and price <= worth and cost < gain and price < p.deal_most_worth:
        deal = draft(
            world, setting, organisation, buyer, seller, proposer=buyer, give=deals.SUPPORT, get=deals.TROOPS, subject=serial,
            money=0.0,
        )  # fmt: skip
        submit(world, setting, deal)


@rarely_called
@rule
def bid_for_force(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Bid for each contingent of a force whose government is free to refuse and might."""
    deployment = world.deployments[force]
    leading = world.organisations[deployment.organisation].leading
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONTRIBUTE and decision.subject == deployment.serial:
            seller, may_refuse = decision.state, decision.legal & 1 == 1
            if may_refuse and not is_unable(world, force, seller):
                if willingness(world, setting, force, seller) < setting.parameters[0].deal_enough:
                    if not marches_on_its_host(world, force):
                        bid_for_contingent(world, setting, force, deployment.host, seller)
                    if leading >= 0 and world.contingents[force, leading].asked > 0.0:
                        bid_for_contingent(world, setting, force, leading, seller)


@rule
def bid_for_troops(world: WorldRows, setting: SettingRows) -> None:
    """Bid for the contingents of each force that was voted today."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.stage == kinds.MOBILISING and deployment.decided == world.now[0].day:
            bid_for_force(world, setting, force)
