"""Which state could help an invaded ally without its council, and with how many troops."""

from sim.compiler import rule
from sim.vocab import kinds
from sim.world.crises.stakes import stake_in
from sim.world.military.at_hand import stands_by
from sim.world.military.belligerents import fights_at_home, free_for_war
from sim.world.military.reach import relief_from
from sim.world.queries import keeps_troops_home, strength
from sim.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def most_own_help(world: WorldRows, setting: SettingRows, crisis: CrisisRow, patron: int) -> float:
    """Return the most troops that a patron would have in a war: what it can carry, within its stake's share of its free army."""
    spare = strength(world, patron) * free_for_war(world, setting, patron, crisis.aggressor)
    spare *= stake_in(world, setting, crisis.organisation, patron, crisis.target)
    return setting.parameters[0].own_help * min(spare, relief_from(world, setting, crisis.organisation, patron, crisis.target))


@rule
def able_patron(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> int:
    """Return the leading power of the alliance that hears an attack on treaty territory, if it could send troops; else -1."""
    if crisis.organisation < 0 or crisis.treaty_territory == 0 or crisis.against == 1:
        return -1
    group = world.organisations[crisis.organisation]
    patron = group.leading
    if group.kind != kinds.ALLIANCE or not stands_by(world, patron, crisis.target, crisis.aggressor):
        return -1
    if keeps_troops_home(world, patron) or fights_at_home(world, patron):
        return -1
    return patron if most_own_help(world, setting, crisis, patron) >= setting.parameters[0].first_echelon else -1
