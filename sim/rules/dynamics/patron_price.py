"""The price of help beyond what an alliance grants: a patron's own troops, or an attack by troops that only guard.

A weak state buys security from a strong one with its autonomy (Morrow, Alliances and Asymmetry, 1991). Here that is a lasting
rise in the host's dependence on the helper, which every pair of states has.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendars import FULL
from sim.rules.vocab.contingents import GUARD_ONLY, NO_CAVEAT
from sim.rules.world.calendars import has_plates
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.patrons import NO_OR_YES, share_of_help
from sim.rules.world.deals import add_favour
from sim.rules.world.gauges import charge_gauges
from sim.rules.world.lasting import DEPENDENCE, shift_baseline
from sim.rules.world.pools import deployment_slot, open_decision
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

LEAST_PRICE = 0.01
"""The dependence below which a price is not worth a day's delay."""
APPLAUSE = 0.4
"""The office that a patron gains for each point of independence that its ally gives up. An assumption."""
PAID_OFF = 6.0
"""The favours that a unit of dependence pays off, so that a usual price halves the gratitude for troops. An assumption."""


@rule
def price_of_help(world: WorldRows, setting: SettingRows, crisis: CrisisRow, patron: int, troops: float) -> float:
    """Return the dependence that some troops cost: more the larger their share of all help, and the more ground is lost.

    A campaign has no such price: only tokens and promises pay for anything there.
    """
    if has_plates(setting):
        return 0.0
    contest = world.theatres[crisis.theatre]
    price = (
        setting.parameters[0].patron_price * share_of_help(world, crisis, troops) * (1.0 + ratio(contest.taken, contest.wanted))
    )
    return min(price, 1.0 - world.pairs[crisis.target, patron].dependence)


@rule
def ask_price(world: WorldRows, crisis: CrisisRow, patron: int, troops: float, price: float) -> None:
    """Ask the target by tomorrow whether it pays a price for a patron's troops."""
    question = open_decision(
        world, crisis.target, kind=kinds.PRICE, subject=crisis.serial, organisation=crisis.organisation,
        deadline=world.now[0].day + 1, legal=NO_OR_YES,
    )  # fmt: skip
    if question >= 0:
        crisis.price, world.decisions[question].value, world.decisions[question].whom = price, troops, patron
        kind = kinds.E_ALLY_TIRED if crisis.tired_ally > 0 else kinds.E_PRICE_ASKED
        log_event(
            world, kind, who=patron, whom=crisis.target, organisation=crisis.organisation, crisis=crisis.serial, value=troops
        )


@rule
def pay_price(world: WorldRows, setting: SettingRows, crisis: CrisisRow, patron: int) -> None:
    """Make the target more dependent on its patron for good. It owes less gratitude for what it has paid for."""
    pair = world.pairs[crisis.target, patron]
    pair.dependence = min(1.0, pair.dependence + crisis.price)
    shift_baseline(world, setting, crisis.target, patron, which=DEPENDENCE, amount=crisis.price)
    add_favour(world, crisis.target, patron, -PAID_OFF * crisis.price)
    charge_gauges(world, crisis.target, 0.0, FULL * crisis.price)
    charge_gauges(world, patron, -APPLAUSE * FULL * crisis.price, 0.0)
    kind = kinds.E_CAVEAT_BOUGHT if crisis.is_price_of_caveat == 1 else kinds.E_HELP_BOUGHT
    kind = kinds.E_ALLY_KEPT if crisis.tired_ally > 0 else kind
    log_event(
        world, kind, who=crisis.target, whom=patron, organisation=crisis.organisation, crisis=crisis.serial, value=crisis.price
    )


@rule
def offer_to_lift_caveat(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Let one computer state whose troops only guard an invaded ally offer to attack, at a price. Each does so once."""
    record = world.crises[crisis]
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[record.theatre, index]
        force = deployment_slot(world, guest.deployment) if guest.owner >= 0 and guest.caveat == GUARD_ONLY else -1
        if force < 0 or guest.arrives > world.now[0].day or guest.side != words.HOLDER or world.states[guest.owner].played == 1:
            continue
        position, deployment = world.positions[crisis, guest.owner], world.deployments[force]
        if position.has_priced_caveat == 0 and deployment.organisation >= 0 and deployment.instrument != kinds.PEACEKEEPERS:
            position.has_priced_caveat, record.is_price_of_caveat = 1, 1
            price = price_of_help(world, setting, record, guest.owner, guest.men)
            if price >= LEAST_PRICE:
                ask_price(world, record, guest.owner, guest.men, price)
                return
            record.is_price_of_caveat = 0


@rule
def lift_caveat(world: WorldRows, crisis: CrisisRow, state: int) -> None:
    """Let a state's troops in a war do all that their mandate allows."""
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0 and world.deployments[force].crisis == crisis.serial:
            world.contingents[force, state].caveat = NO_CAVEAT
