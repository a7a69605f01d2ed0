"""Which decisions a promise bears on, how strongly it pulls a government, and how votes settle it."""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds
from sim.rules.world.deals import is_vote, settle_promise
from sim.rules.world.facts import is_invading
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import is_sanction
from sim.rules.world.row_types import PromiseRow, SettingRows, WorldRows

MIDDLING = 0.5
"""The reputation with which a state starts."""


@rule
def deals_to_scan(world: WorldRows) -> int:
    """Return how many rows can hold an unfinished deal. It is 0 on most days, which keeps votes cheap."""
    return world.now[0].deals_used if world.now[0].deals_open > 0 else 0


@rule
def binds(world: WorldRows, promise: PromiseRow, debtor: int) -> bool:
    """Return True if a state owes this promise today."""
    return promise.status == deals.OWED and promise.debtor == debtor and world.now[0].day <= promise.due


@rule
def owes(world: WorldRows, debtor: int, creditor: int, term: int) -> bool:
    """Return True if one state owes another a promise of this term; of any term for `deals.NOTHING`."""
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            promise = world.promises[deal, side]
            if binds(world, promise, debtor) and promise.creditor == creditor and (term == deals.NOTHING or promise.term == term):
                return True
    return False


@rule
def weight_of_promise(setting: SettingRows, compensated: float, honour: float, worth: float) -> float:
    """Return a promise's weight in logits: the reluctance that was paid for, and the debtor's honour.

    Neither counts for more than the payment was worth, so a small favour binds little. A `worth` of 0 sets no limit.
    """
    pride = setting.parameters[0].deal_honour * max(0.0, honour)
    return min(compensated, worth) + min(pride, worth) if worth > 0.0 else compensated + pride


@rule
def honour_of(world: WorldRows, debtor: int, creditor: int) -> float:
    """Return a debtor's honour, usually 1. It grows with the reputation at stake and falls with grievance."""
    return MIDDLING + world.states[debtor].reputation - world.pairs[debtor, creditor].grievance


@rule
def bond(world: WorldRows, setting: SettingRows, promise: PromiseRow) -> float:
    """Return the weight of a promise that was made, in logits, before `discount_for_stakes`."""
    return weight_of_promise(setting, promise.compensated, honour_of(world, promise.debtor, promise.creditor), promise.worth)


@rule
def discount_for_stakes(world: WorldRows, setting: SettingRows, serial: int) -> float:
    """Return the share of a promise's weight that is left in a vote on the crisis with this serial; 1 without a crisis.

    The more lives a vote concerns, the less a favour counts beside the government's own motives.
    """
    crisis = crisis_slot(world, serial)
    return 1.0 / (1.0 + setting.parameters[0].deal_stake * world.crises[crisis].peak) if crisis >= 0 else 1.0


@rule
def is_aimed_at(world: WorldRows, motion: int, state: int) -> bool:
    """Return True if a motion names a state as the aggressor or culprit, or penalises or opposes its government."""
    proposal = world.proposals[motion]
    crisis = crisis_slot(world, proposal.crisis)
    if crisis >= 0 and (
        world.crises[crisis].aggressor == state or (world.crises[crisis].against == 1 and proposal.target == state)
    ):
        return True
    if proposal.matter == kinds.DECLARATION and proposal.crisis == 0:
        return proposal.subject == state
    return proposal.target == state and is_sanction(world, motion)


@rule
def choice_promised(world: WorldRows, deal: int, side: int, motion: int) -> int:
    """Return the vote (`kinds.YES` or `kinds.NO`) that a promise requires on a motion, or `kinds.NO_CHOICE`.

    A general promise does not cover a motion against the debtor itself.
    """
    promise, proposal = world.promises[deal, side], world.proposals[motion]
    if is_vote(promise.term):
        if promise.subject != proposal.serial:
            return kinds.NO_CHOICE
        return kinds.YES if promise.term == deals.YES else kinds.NO
    if proposal.organisation != world.deals[deal].organisation or proposal.serial < world.deals[deal].first_serial:
        return kinds.NO_CHOICE
    is_meant = False
    if promise.term == deals.SUPPORT:
        is_meant = proposal.proposer == promise.creditor and not is_aimed_at(world, motion, promise.debtor)
    elif promise.term == deals.CLAUSE:
        is_meant = proposal.matter == kinds.AMENDMENT and proposal.subject == promise.subject and proposal.value == promise.value
    elif promise.term == deals.OFFICE:
        is_meant = proposal.business == deals.SECRETARY and proposal.target == promise.creditor
    return kinds.YES if is_meant else kinds.NO_CHOICE


@rule
def pull_on_vote(world: WorldRows, setting: SettingRows, motion: int, voter: int) -> float:
    """Return the logits that a voter's promises add to a yes on a motion; negative for a promised no."""
    total = 0.0
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            promise = world.promises[deal, side]
            if binds(world, promise, voter):
                choice = choice_promised(world, deal, side, motion)
                if choice != kinds.NO_CHOICE:
                    total += bond(world, setting, promise) * (1.0 if choice == kinds.YES else -1.0)
    return total * discount_for_stakes(world, setting, world.proposals[motion].crisis) if total != 0.0 else 0.0


@rule
def covers_force(world: WorldRows, deal: int, side: int, force: int) -> bool:
    """Return True if a promise is of troops for this force: the one that it names, or else a later one for the creditor."""
    promise, deployment = world.promises[deal, side], world.deployments[force]
    if promise.term != deals.TROOPS or deployment.serial == 0:
        return False
    if promise.subject > 0:
        return promise.subject == deployment.serial
    crisis = crisis_slot(world, deployment.crisis)
    is_help = (crisis < 0 or world.crises[crisis].against == 0) and not is_invading(world, force)
    return is_help and deployment.host == promise.creditor and deployment.serial >= world.deals[deal].first_serial


@rule
def pull_to_send(world: WorldRows, setting: SettingRows, state: int, force: int) -> float:
    """Return the logits that a state's promises add to sending its contingent to a force."""
    total = 0.0
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            if binds(world, world.promises[deal, side], state) and covers_force(world, deal, side, force):
                total += bond(world, setting, world.promises[deal, side])
    return total


@rule
def pull_to_stay(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> float:
    """Return the logits that a promise to stay adds to a state's tie to an organisation."""
    strongest = 0.0
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            promise = world.promises[deal, side]
            if binds(world, promise, state) and promise.term == deals.STAY and world.deals[deal].organisation == organisation:
                strongest = max(strongest, bond(world, setting, promise))
    return strongest


@rule
def settle_votes(world: WorldRows, setting: SettingRows, motion: int, is_counted: bool) -> None:
    """Settle the promises that bear on a motion by the votes cast.

    If the motion was not counted or the debtor had no vote, a promise on this motion lapses and a general one remains.
    """
    for deal in range(deals_to_scan(world)):
        for side in range(2):
            promise = world.promises[deal, side]
            promised = choice_promised(world, deal, side, motion) if binds(world, promise, promise.debtor) else kinds.NO_CHOICE
            if promised != kinds.NO_CHOICE:
                choice = world.votes[motion, promise.debtor].choice
                if is_counted and kinds.YES <= choice <= kinds.ABSENT:
                    settle_promise(world, setting, deal, side, deals.KEPT if choice == promised else deals.BROKEN)
                elif is_vote(promise.term):
                    settle_promise(world, setting, deal, side, deals.LAPSED)
