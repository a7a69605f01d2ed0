"""What follows the loss of a place: a refused state may appeal once more, and its allies offer more at a price.

The members keep their reluctance, so only the new facts can change a vote. A crisis of the record keeps its answers.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.escalation import is_attack
from sim.rules.dynamics.own_help import ask_patron
from sim.rules.dynamics.patron_price import offer_to_lift_caveat
from sim.rules.dynamics.tired_allies import ask_to_be_kept
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.calendars import FULL
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.appeals import count_places_lost, is_before_council
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.crises.patrons import ask_for_own_help, patron_of_war
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.gauges import charge_gauges
from sim.rules.world.military.belligerents import fighters_sent
from sim.rules.world.pools import help_received, open_decision, turn_to
from sim.rules.world.queries import help_on_ladder, is_member
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def note_refusal(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> None:
    """Note a final answer that refuses the troops for which the target asked. The second costs its government at home."""
    is_refused = crisis.granted < kinds.PEACEKEEPERS <= crisis.sought <= kinds.COLLECTIVE_DEFENCE
    if is_refused and crisis.refused_by == 0:
        crisis.refused_by = 1 + crisis.organisation
    if crisis.second_appeal != kinds.SECOND_APPEAL_MADE:
        return
    crisis.second_appeal = kinds.SECOND_APPEAL_ANSWERED
    if is_refused:
        target, loss = world.states[crisis.target], setting.parameters[0].second_refusal
        target.legitimacy = share(target.legitimacy - loss)
        charge_gauges(world, crisis.target, FULL * loss, 0.0)
        log_event(world, kinds.E_REFUSED_AGAIN, who=crisis.target, organisation=crisis.organisation, crisis=crisis.serial)


@rule
def may_appeal_again(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True for a member that has been refused troops, has none from another council, and has an appeal left."""
    if crisis.refused_by == 0 or crisis.second_appeal != kinds.NO_SECOND_APPEAL or help_received(crisis) >= kinds.PEACEKEEPERS:
        return False
    return crisis.appeals < int(setting.parameters[0].appeals_most) and is_member(world, crisis.refused_by - 1, crisis.target)


@rarely_called
@rule
def reconsider(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Let the target of a war whose appeal is settled ask again after losing a place, and then hear its allies' offers."""
    record = world.crises[crisis]
    is_war = is_attack(record.kind) or world.theatres[record.theatre].is_front == 1
    is_recorded = record.until < NEVER or is_in_record(setting, record)
    if not is_war or is_recorded or record.against == 1 or is_before_council(world, record.serial):
        return
    lost, patron = count_places_lost(world, record), patron_of_war(world, setting, crisis)
    if lost > record.places_lost:
        record.places_lost = lost
        if patron >= 0 and world.positions[crisis, patron].asked_alone != contingents.HAS_REFUSED:
            is_in_rounds = has_rounds(world.theatres[record.theatre]) and fighters_sent(world, record, patron)[0] > 0.0
            world.positions[crisis, patron].asked_alone = contingents.ASKED if is_in_rounds else contingents.DUE_AGAIN
        if may_appeal_again(world, setting, record):
            turn_to(record, record.refused_by - 1)
            record.second_appeal = kinds.SECOND_APPEAL_OFFERED
            open_decision(
                world, record.target, kind=kinds.APPEAL, subject=record.serial, organisation=record.organisation,
                deadline=world.now[0].day + 1, legal=help_on_ladder(world, record.organisation),
            )  # fmt: skip
            return
    if patron >= 0 and world.positions[crisis, patron].asked_alone == contingents.DUE_AGAIN:
        ask_patron(world, setting, crisis)
        world.positions[crisis, patron].asked_alone = contingents.ASKED
    elif patron >= 0 and world.positions[crisis, patron].would_add > 0.0:
        ask_for_own_help(world, record, patron, world.positions[crisis, patron].would_add)
        world.positions[crisis, patron].would_add, world.positions[crisis, patron].asked_alone = 0.0, contingents.ASKED
    elif has_rounds(world.theatres[record.theatre]) and ask_to_be_kept(world, setting, crisis):
        return
    elif lost > 0 and world.theatres[record.theatre].is_front == 1:
        offer_to_lift_caveat(world, setting, crisis)
