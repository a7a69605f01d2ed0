"""How tired the allies are of a war on a front, and who goes home in a round.

Allies leave when the fighting goes badly (Weisiger, Exiting the Coalition, 2016). The scenario's own expeditions hold no rounds.
"""

import numpy as np

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.allied_forces import bring_home, is_by_choice, row_of, strength_at_home
from sim.rules.fights.front.comparison import DRAW_ZEAL, LEAST, ZEAL, price_of_soldier, prospects_of, share_won
from sim.rules.fights.governments import taste_for_war
from sim.rules.fights.losses import KILLED
from sim.rules.vocab import contingents, deeds, kinds
from sim.rules.vocab.arithmetic import log, ratio
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.rounds import is_round
from sim.rules.world.crises.stakes import stake_in_force
from sim.rules.world.pools import crisis_slot, deployment_slot
from sim.rules.world.rng import L_COURSE, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.troops import side_helped


@rarely_called
@rule
def weariness_of(world: WorldRows, setting: SettingRows, theatre: int, state: int, power: float, bled: float) -> float:
    """Return how much worse a war is for an ally than a sure victory on its first day, as the log of price over gain.

    By staying, it gains what its `power` adds to the prospects, and keeps its word. To leave a lost war is half the disgrace.
    """
    side, word = side_helped(world.theatres[theatre]), setting.parameters[0].war_word
    prospects = prospects_of(world, setting, theatre, side, 0.0)
    gain = max(0.0, prospects - prospects_of(world, setting, theatre, side, -power))
    gain += word * 0.5 * (1.0 + share_won(world, theatre, side) + prospects)
    gain *= taste_for_war(world, setting, state)
    crisis = crisis_slot(world, world.theatres[theatre].crisis)
    appeased = world.positions[crisis, state].appeased if crisis >= 0 else 0.0
    return log(price_of_soldier(world, setting, theatre, state, bled) * word / gain) - appeased


@rule
def gives_up(
    world: WorldRows, setting: SettingRows, theatre: int, force: int, state: int, weariness: float, seed: int | np.uint64
) -> bool:
    """Return True if a computer state takes its contingent out of a force in today's round. It first serves for one round."""
    contest, today = world.theatres[theatre], world.now[0].day
    if not is_round(contest, today) or world.states[state].played == 1:
        return False
    if today - world.contingents[force, state].arrives < setting.parameters[0].war_round:
        return False
    u = random_uniform(seed, L_COURSE, contest.occasion, world.states[state].number, DRAW_ZEAL)
    # Its zeal is at least 1, since it has chosen to come.
    return weariness > -ZEAL * log(max(LEAST, u)) - log(max(LEAST, 1.0 - stake_in_force(world, setting, force, state)))


@rule
def sent_by(world: WorldRows, theatre: int, state: int) -> tuple[float, float, float]:
    """Return an ally's troops in a war, their power and their losses. It bears its share of a pooled formation's."""
    troops, power, lost = 0.0, 0.0, 0.0
    for force in range(world.now[0].deployments_used):
        men = world.contingents[force, state].troops if is_by_choice(world, theatre, force) else 0.0
        row = row_of(world, theatre, world.deployments[force].serial, state) if men > 0.0 else -1
        if row >= 0:
            guest, troops = world.formations[theatre, row], troops + men
            power += 0.0 if world.contingents[force, state].caveat == contingents.NO_COMBAT else men * guest.skill
            lost += guest.lost * ratio(men, strength_at_home(world, theatre, row, force))
    return troops, power, lost


@rarely_called
@rule
def review_allies(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Note each state's weariness for its votes, and let those that give up go home."""
    record = world.crises[crisis]
    for state in range(world.states.shape[0]):
        position = world.positions[crisis, state]
        troops, power, lost = sent_by(world, theatre, state)
        is_member = record.organisation >= 0 and world.seats[record.organisation, state].status == kinds.MEMBER
        if state == record.target or position.deed == deeds.LEFT_EARLY or (troops <= 0.0 and not is_member):
            continue
        position.weariness = weariness_of(world, setting, theatre, state, power=power, bled=ratio(lost, lost + troops))
        position.dead, has_left = max(position.dead, KILLED * lost), False
        for force in range(world.now[0].deployments_used if troops > 0.0 else 0):
            if is_by_choice(world, theatre, force) and world.contingents[force, state].troops > 0.0:
                if has_left or gives_up(
                    world, setting, theatre, force, state, weariness=position.weariness, seed=world.now[0].seed
                ):
                    if not has_left:
                        log_event(
                            world, kinds.E_GAVE_UP, who=state, whom=record.target, crisis=record.serial, value=KILLED * lost
                        )
                    bring_home(world, theatre, force, state, reason=contingents.AS_ORDERED)
                    has_left = True


@rule
def is_expected_to_give_up(world: WorldRows, setting: SettingRows, theatre: int, index: int, seed: int | np.uint64) -> bool:
    """In a forecast, return `gives_up` for the owner of a formation. A pooled formation stays."""
    guest = world.formations[theatre, index]
    force = (
        deployment_slot(world, guest.deployment)
        if guest.owner >= 0 and is_round(world.theatres[theatre], world.now[0].day)
        else -1
    )
    if force < 0 or not is_by_choice(world, theatre, force):
        return False
    power = 0.0 if guest.caveat == contingents.NO_COMBAT else guest.men * guest.skill
    weariness = weariness_of(world, setting, theatre, guest.owner, power=power, bled=ratio(guest.lost, guest.lost + guest.men))
    return gives_up(world, setting, theatre, force, guest.owner, weariness=weariness, seed=seed)
