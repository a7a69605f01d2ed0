"""Which state could help an invaded ally without its council, and with how many troops."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import contingents, deeds, kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.crises.stakes import stake_in_war
from sim.rules.world.military.at_hand import stands_by
from sim.rules.world.military.belligerents import fighters_in, fighters_sent, fights_at_home, free_for_war, is_fighting_force
from sim.rules.world.military.reach import relief_from
from sim.rules.world.pools import crisis_slot, has_made_peace, open_decision
from sim.rules.world.queries import keeps_troops_home, strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

NO_OR_YES = 0b11


@rule
def is_invasion(setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True for a large attack by a state's own army, unless on land outside the treaty that has no agreed border."""
    if crisis.kind != kinds.AGGRESSION or crisis.aggressor < 0 or crisis.peak < setting.parameters[0].rupture_intensity:
        return False
    if crisis.ground >= 0 and setting.grounds[crisis.ground].actor >= 0:
        return False
    return crisis.treaty_territory == 1 or crisis.delimited == 1


@rule
def most_own_help(world: WorldRows, setting: SettingRows, crisis: CrisisRow, patron: int) -> float:
    """Return the most troops that a patron would have in a war: what it can carry, within its stake's share of its free army."""
    spare = strength(world, patron) * free_for_war(world, setting, patron, crisis.aggressor)
    spare *= stake_in_war(world, setting, crisis.organisation, patron, crisis)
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
    if keeps_troops_home(world, patron) or fights_at_home(world, patron) or has_made_peace(world, crisis.serial, patron):
        return -1
    return patron if most_own_help(world, setting, crisis, patron) >= setting.parameters[0].first_echelon else -1


@rarely_called
@rule
def patron_of_war(world: WorldRows, setting: SettingRows, crisis: int) -> int:
    """Return the `able_patron` of an invasion that is being fought; -1 for any other crisis, or for the index -1."""
    if crisis < 0:
        return -1
    record = world.crises[crisis]
    is_fought = record.stage == kinds.CRISIS_OPEN and record.theatre >= 0
    return able_patron(world, setting, record) if is_fought and is_invasion(setting, record) else -1


@rule
def patron_to_ask(world: WorldRows, setting: SettingRows, crisis: int) -> int:
    """Return the patron that has yet to be asked for troops of its own in an invasion, or -1.

    One that has itself refused the request or a contingent, or has left the fight, has given its answer.
    """
    patron = patron_of_war(world, setting, crisis)
    if patron < 0:
        return -1
    position = world.positions[crisis, patron]
    has_refused = position.deed in (deeds.VOTED_AGAINST, deeds.STOOD_ASIDE, deeds.LEFT_EARLY)
    return -1 if has_refused or position.asked_alone not in (contingents.NOT_ASKED, contingents.DUE_AGAIN) else patron


@rule
def patron_in_force(world: WorldRows, setting: SettingRows, force: int) -> int:
    """Return the patron whose contingent in its council's force could fight on without a mandate, or -1."""
    crisis = crisis_slot(world, world.deployments[force].crisis)
    patron = patron_of_war(world, setting, crisis)
    if patron < 0 or world.deployments[force].organisation != world.crises[crisis].organisation:
        return -1
    return patron if is_fighting_force(world, force, world.crises[crisis]) and fighters_in(world, force, patron) > 0.0 else -1


@rule
def ask_for_own_help(world: WorldRows, crisis: CrisisRow, patron: int, troops: float) -> int:
    """Ask a patron by tomorrow whether so many troops fight on its own account. Return the decision's index, or -1."""
    question = open_decision(
        world, patron, kind=kinds.OWN_HELP, subject=crisis.serial, organisation=crisis.organisation,
        deadline=world.now[0].day + 1, legal=NO_OR_YES,
    )  # fmt: skip
    if question >= 0:
        world.decisions[question].value, world.decisions[question].whom = troops, crisis.target
    return question


@rule
def share_of_help(world: WorldRows, crisis: CrisisRow, troops: float) -> float:
    """Return what some troops that are on offer would add to a war, as a share of all foreign help.

    Troops that already guard add half as much when their caveat is lifted.
    """
    help = 0.0 if crisis.is_price_of_caveat == 1 or crisis.tired_ally > 0 else troops
    for state in range(world.states.shape[0]):
        sent, enemy = fighters_sent(world, crisis, state)
        help += sent if enemy == crisis.aggressor else 0.0
    return share(ratio(troops, help)) * (0.5 if crisis.is_price_of_caveat == 1 else 1.0)


@rule
def is_patron_deciding(world: WorldRows, serial: int) -> bool:
    """Return True while a decision on own help, or on its price, is open in the crisis with this serial."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind in (kinds.OWN_HELP, kinds.PRICE) and decision.subject == serial:
            return True
    return False


@rarely_called
@rule
def is_own_help_open(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """Return True from a council's answer to an invasion until the patron has given its own. False for the index -1."""
    if crisis < 0 or world.crises[crisis].settled == 1 or world.crises[crisis].appeal != kinds.APPEAL_ANSWERED:
        return False
    return is_patron_deciding(world, world.crises[crisis].serial) or patron_to_ask(world, setting, crisis) >= 0
