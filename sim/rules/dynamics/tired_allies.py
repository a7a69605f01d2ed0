"""An ally that has tired of a war names its price for staying, shortly before the council votes on a new mandate."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.patron_price import LEAST_PRICE, ask_price, price_of_help
from sim.rules.world.crises.rounds import TIRED
from sim.rules.world.military.belligerents import is_fighting_force
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def most_tired(world: WorldRows, crisis: int, force: int) -> int:
    """Return the most tired computer state with troops in a force that has yet to name its price, or -1."""
    found, most = -1, TIRED
    for state in range(world.states.shape[0]):
        position, contingent = world.positions[crisis, state], world.contingents[force, state]
        is_there = contingent.troops > 0.0 and contingent.arrives <= world.now[0].day
        if is_there and world.states[state].played == 0 and position.has_priced_staying == 0 and position.weariness >= most:
            found, most = state, position.weariness
    return found


@rarely_called
@rule
def ask_to_be_kept(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """In the last round of a mandate, let one tired ally ask its host for a price. Return True if it did."""
    record, today = world.crises[crisis], world.now[0].day
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        is_ending = today + 1 < deployment.mandate_until <= today + int(setting.parameters[0].war_round)
        if is_ending and deployment.organisation >= 0 and is_fighting_force(world, force, record) and deployment.has_priced == 0:
            ally = most_tired(world, crisis, force)
            if ally >= 0:
                troops = world.contingents[force, ally].troops
                world.positions[crisis, ally].has_priced_staying, record.tired_ally, deployment.has_priced = 1, 1 + ally, 1
                price = price_of_help(world, setting, record, ally, troops)
                if price >= LEAST_PRICE:
                    ask_price(world, record, ally, troops, price)
                    return True
                record.tired_ally = 0
    return False
