"""The progress of an appeal: what is still before a council, and which alliance the target turns to next."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import CHALLENGER, HOLDER, LOST, PLACES
from sim.rules.world.pools import help_received, is_fought_at_home
from sim.rules.world.queries import is_in_alliance
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def is_pending(world: WorldRows, serial: int) -> bool:
    """Return True while a motion, a host's consent or a request for contingents is open in the crisis with this serial."""
    now = world.now[0]
    for motion in range(now.proposals_used):
        if world.proposals[motion].serial > 0 and world.proposals[motion].crisis == serial:
            return True
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONSENT and decision.organisation >= 0 and decision.subject == serial:
            return True
    for force in range(now.deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == serial and deployment.stage == kinds.MOBILISING:
            return True
    return False


@rule
def is_before_council(world: WorldRows, serial: int) -> bool:
    """Return True while `is_pending`, or while the target, an official or a patron is deciding what to do about the crisis."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_about_help = decision.kind in (kinds.APPEAL, kinds.SPEAK, kinds.OWN_HELP, kinds.PRICE)
        if decision.serial > 0 and decision.subject == serial and is_about_help:
            return True
    return is_pending(world, serial)


@rule
def next_alliance(world: WorldRows, crisis: CrisisRow) -> int:
    """Return an alliance of the target that it has yet to approach in this appeal, or -1.

    Fighting at home that went to a union's peacekeepers reaches the alliances only if the target asked there and got no troops.
    """
    if crisis.stage != kinds.CRISIS_OPEN or crisis.appeals == 0 or crisis.organisation < 0:
        return -1
    if world.organisations[crisis.organisation].kind == kinds.UNION and is_fought_at_home(crisis):
        if crisis.appeal == kinds.APPEAL_NOT_ASKED or help_received(crisis) >= kinds.PEACEKEEPERS:
            return -1
    for organisation in range(crisis.asked_below, world.organisations.shape[0]):
        is_new = organisation != crisis.organisation and organisation != crisis.first_asked
        if is_new and is_in_alliance(world, organisation, crisis.target):
            return organisation
    return -1


@rule
def is_losing_rising(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if a government's troops are near collapse in an armed rising, and have less will to fight than the rebels."""
    if crisis.kind != kinds.INSURGENCY or crisis.theatre < 0 or crisis.against == 1 or crisis.until < NEVER:
        return False
    will = world.theatre_sides[crisis.theatre, HOLDER].will
    return will < setting.parameters[0].losing_will and will < world.theatre_sides[crisis.theatre, CHALLENGER].will


@rule
def count_places_lost(world: WorldRows, crisis: CrisisRow) -> int:
    """Return the number of places that the challenger holds in a crisis."""
    lost = 0
    for index in range(PLACES if crisis.theatre >= 0 else 0):
        place = world.theatre_places[crisis.theatre, index]
        lost += 1 if place.worth > 0.0 and place.status == LOST else 0
    return lost


@rule
def is_second_appeal(crisis: CrisisRow) -> bool:
    """Return True while a refused target weighs its second appeal, or the council does."""
    return kinds.SECOND_APPEAL_OFFERED <= crisis.second_appeal <= kinds.SECOND_APPEAL_MADE


@rule
def has_force(world: WorldRows, serial: int) -> bool:
    """Return True while a collective force is being raised for the crisis with this serial, on its way or in place."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == serial and deployment.organisation >= 0:
            if deployment.stage != kinds.WITHDRAWING and deployment.stage != kinds.GONE:
                return True
    return False
