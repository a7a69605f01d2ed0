"""What a state has at stake in an ally: their dependence, a common border, its garrison there, and the word that it has given."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, theatre
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def word_given(world: WorldRows, setting: SettingRows, organisation: int, state: int, ally: int) -> float:
    """Return what one member's word to another is worth, from 0 to 1: their organisation's credibility.

    That counts once more for a newcomer, for whom nobody has stood up yet, and once more for a member that does not lead, which
    feels bound only as far as it trusts the others to come.
    """
    if organisation < 0 or not is_member(world, organisation, state) or not is_member(world, organisation, ally):
        return 0.0
    now, group, joined = world.now[0], world.organisations[organisation], world.seats[organisation, ally].joined
    years = float(now.day - joined) / DAYS_IN_YEAR
    tenure = 1.0 if joined <= max(now.first_day, group.in_force) else share(years / setting.parameters[0].word_years)
    word = group.credibility * (group.credibility + (1.0 - group.credibility) * tenure)
    return word if group.leading == state else word * group.credibility


@rule
def weight_of_bases(world: WorldRows, setting: SettingRows, holder: int, host: int) -> float:
    """Return what a state's bases in another put at stake, from 0 to 1. Even a few thousand men are a pledge."""
    men = 0.0
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        men += record.personnel if record.host == host and record.holder == holder and record.status == kinds.BASE_OPEN else 0.0
    return men / (men + setting.parameters[0].stake_of_base)


@rule
def stake_in(world: WorldRows, setting: SettingRows, organisation: int, state: int, ally: int) -> float:
    """Return what a state has at stake in another, from 0 to 1. Any one of the three grounds can make it complete."""
    tie = max(world.pairs[state, ally].dependence, world.pairs[ally, state].dependence)
    border = setting.parameters[0].stake_of_border * setting.roads[state, ally].neighbours
    return 1.0 - (1.0 - tie) * (1.0 - border) * (1.0 - word_given(world, setting, organisation, state, ally))


@rule
def is_for_capital(setting: SettingRows, ground: int) -> bool:
    """Return True if a written attack aims at the capital. A generated one has no `ground`."""
    if ground < 0 or setting.grounds[ground].enough < 1.0:
        return False
    for index in range(theatre.PLACES):
        place = setting.ground_places[ground, index]
        if place.kind == theatre.CAPITAL and place.wanted == 1:
            return True
    return False


@rule
def stake_in_war(world: WorldRows, setting: SettingRows, organisation: int, state: int, crisis: CrisisRow) -> float:
    """Return `stake_in` the target of an attack, with the state's garrison there. A fight over a border spares that."""
    stake = stake_in(world, setting, organisation, state, crisis.target)
    is_for_country = crisis.delimited == 1 or is_for_capital(setting, crisis.ground)
    is_in_danger = crisis.kind == kinds.AGGRESSION and crisis.treaty_territory == 1 and is_for_country
    return stake + (1.0 - stake) * weight_of_bases(world, setting, state, crisis.target) if is_in_danger else stake


@rule
def waives_price(world: WorldRows, setting: SettingRows, crisis: CrisisRow, patron: int) -> bool:
    """Return True if a patron's own stake in its ally is reason enough to come. Its garrison, which is also a hold, is not."""
    return stake_in(world, setting, crisis.organisation, patron, crisis.target) >= setting.parameters[0].price_waived_stake


@rule
def stake_in_force(world: WorldRows, setting: SettingRows, force: int, state: int) -> float:
    """Return a sender's stake in the host of a force. It is 0 for a scenario's own expedition, which may be the host's enemy."""
    deployment = world.deployments[force]
    if is_scripted_expedition(deployment):
        return 0.0
    organisation, crisis = deployment.organisation, crisis_slot(world, deployment.crisis)
    if organisation < 0 and crisis >= 0:
        organisation = world.crises[crisis].organisation
    if crisis >= 0 and world.crises[crisis].target == deployment.host:
        return stake_in_war(world, setting, organisation, state, world.crises[crisis])
    return stake_in(world, setting, organisation, state, deployment.host)
