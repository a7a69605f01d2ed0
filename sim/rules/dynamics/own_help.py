"""A patron's own help: once a council has answered an invasion, or was not asked, its leading power decides for itself.

Alliances are kept or broken by states (Leeds, Alliance Reliability in Times of War, 2003). Another member's veto takes away the
flag and the other contingents, but not the patron. Its troops are an expedition, and no part of the organisation's answer.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.logistics import dispatch
from sim.rules.dynamics.patron_price import LEAST_PRICE, ask_price, lift_caveat, pay_price, price_of_help
from sim.rules.dynamics.staying import end_lapsed_force, force_awaiting
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.contingents import (
    ASKED,
    GUARD_ONLY,
    HAS_REFUSED,
    NO_CAVEAT,
    NOT_ASKED,
    SEA,
    SEND,
    SEND_AT_A_PRICE,
    SEND_TO_GUARD,
    UNPAID,
)
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.expeditions import count_troops, is_own_help, open_own_help
from sim.rules.world.crises.memory import remember_troops
from sim.rules.world.crises.patrons import ask_for_own_help, is_patron_deciding, most_own_help, patron_to_ask
from sim.rules.world.crises.rounds import appease
from sim.rules.world.crises.stakes import waives_price
from sim.rules.world.forces import order_home
from sim.rules.world.military.arrivals import extend_flow
from sim.rules.world.military.belligerents import fighters_in, fighters_sent, is_fighting_force
from sim.rules.world.military.reach import relief_from
from sim.rules.world.pools import close_decision, crisis_slot, deployment_slot
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.troops import commitment_under
from sim.rules.world.yearly_counters import count_cost

WORTH_ADDING = 0.5
"""The least reinforcement that a patron sends on its own, relative to its contingent in the council's force."""


@rule
def troops_to_add(world: WorldRows, setting: SettingRows, crisis: int, patron: int) -> float:
    """Return the troops that the defence lacks to match the attacker, as far as the patron can spare and carry them.

    A patron that has sent nobody yet aims at least at as many as the attacker has, up to a full collective force. The result is 0
    if it is too few to send. Assigned units beyond the plan never talk a patron out of its help: it counts on an ally for no more
    than its quota, and asks whether the help is worth adding to the planned force.
    """
    p, record = setting.parameters[0], world.crises[crisis]
    holder, challenger = world.theatre_sides[record.theatre, HOLDER], world.theatre_sides[record.theatre, CHALLENGER]
    sent, wanted = fighters_sent(world, record, patron)[0], challenger.power - holder.power
    if sent <= 0.0:
        wanted = max(wanted, min(challenger.start, p.planned_collective_defence * record.intensity))
    planned = sent
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        for state in range(world.states.shape[0] if is_fighting_force(world, force, record) and deployment.side == HOLDER else 0):
            troops, quota = fighters_in(world, force, state), world.contingents[force, state].quota
            if state != patron:
                wanted -= min(troops, quota) if quota > 0.0 else troops
            elif deployment.organisation >= 0:
                planned -= max(0.0, troops - deployment.planned)
    wanted = min(wanted, most_own_help(world, setting, record, patron))
    return wanted - sent if wanted >= max(sent + p.first_echelon, (1.0 + WORTH_ADDING) * planned) else 0.0


@rarely_called
@rule
def ask_patron(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """Ask the leading power, if its decision is due, whether it sends troops of its own by tomorrow. Return True if asked."""
    patron = patron_to_ask(world, setting, crisis)
    troops = troops_to_add(world, setting, crisis, patron) if patron >= 0 else 0.0
    if troops <= 0.0:
        return False
    question = ask_for_own_help(world, world.crises[crisis], patron, troops)
    if question >= 0:
        world.positions[crisis, patron].asked_alone = ASKED
    return question >= 0


@rule
def awaits_patron(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """Return True until the leading power has decided on its own help in a crisis whose appeal is concluded."""
    record = world.crises[crisis]
    if record.kind != kinds.AGGRESSION:
        return False
    return is_patron_deciding(world, record.serial) or ask_patron(world, setting, crisis)


@rule
def has_come_alone(world: WorldRows, crisis: int, patron: int) -> bool:
    """Return True if a patron has sent troops to a crisis in which its council granted none."""
    is_refused = not kinds.PEACEKEEPERS <= world.crises[crisis].granted <= kinds.COLLECTIVE_DEFENCE
    return (
        is_refused
        and world.positions[crisis, patron].asked_alone != NOT_ASKED
        and world.positions[crisis, patron].deed == deeds.SENT_TROOPS
    )


@rule
def force_to_join(world: WorldRows, crisis: CrisisRow, patron: int, caveat: int) -> int:
    """Return the patron's own force in a war that has arrived in full and has this caveat, or -1. One at sea keeps its lift."""
    for force in range(world.now[0].deployments_used):
        contingent = world.contingents[force, patron]
        if is_own_help(world.deployments[force]) and is_fighting_force(world, force, crisis) and contingent.troops > 0.0:
            if contingent.complete < world.now[0].day and contingent.caveat == caveat and contingent.route != SEA:
                return force
    return -1


@rarely_called
@rule
def send_own_troops(world: WorldRows, setting: SettingRows, crisis: int, patron: int, troops: float, caveat: int) -> None:
    """Send a patron's expedition to the target of a crisis, at its own cost."""
    record, cost = world.crises[crisis], troops * setting.parameters[0].mobilisation_cost
    earlier = force_to_join(world, record, patron, caveat)
    force = open_own_help(world, record) if earlier < 0 else earlier
    if force < 0:
        return
    contingent = world.contingents[force, patron]
    count_cost(world, force, cost)
    world.states[patron].treasury = max(0.0, world.states[patron].treasury - cost)
    if earlier < 0:
        contingent.answer, contingent.troops, contingent.caveat = 1, troops, caveat
        dispatch(world, setting, force, patron)
    else:
        lift = max(troops, relief_from(world, setting, record.organisation, patron, record.target))
        extend_flow(setting, contingent, world.now[0].day, sent=contingent.troops, troops=troops, lift=lift)
        contingent.troops, contingent.unreported = contingent.troops + troops, contingent.unreported + troops
        world.states[patron].troops_abroad += troops
    count_troops(world, force)
    log_event(
        world, kinds.E_TROOPS_SENT, who=patron, whom=record.target, organisation=record.organisation, crisis=record.serial,
        value=troops,
    )  # fmt: skip
    part = min(1.0, troops / setting.parameters[0].first_echelon) * commitment_under(setting, caveat)
    remember_troops(world, setting, crisis, host=record.target, state=patron, part=part)
    schedule_wakeup(world, world.now[0].day)


@rarely_called
@rule
def take_patrons_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply and close a patron's decision. The built-in judgement asks a price unless it waives that, and a player may."""
    decision = world.decisions[question]
    crisis, patron, option, troops = crisis_slot(world, decision.subject), decision.state, decision.option, decision.value
    is_judged, lapsed = decision.chosen_by == kinds.BY_JUDGEMENT, force_awaiting(world, decision.serial)
    close_decision(world, question)
    is_over = is_moot(world, crisis, patron)
    staying = -1
    if lapsed >= 0:
        staying = end_lapsed_force(world, setting, lapsed, patron, troops if option >= SEND and not is_over else 0.0)
    if is_over or (lapsed >= 0 and staying < 0):
        return
    record = world.crises[crisis]
    if option < SEND:
        world.positions[crisis, patron].asked_alone = HAS_REFUSED
        if fighters_sent(world, record, patron)[0] <= 0.0:
            log_event(
                world, kinds.E_OWN_HELP_REFUSED, who=patron, whom=record.target, organisation=record.organisation,
                crisis=record.serial,
            )  # fmt: skip
        return
    has_price = option == SEND_AT_A_PRICE or (is_judged and not waives_price(world, setting, record, patron))
    price = price_of_help(world, setting, record, patron, troops) if has_price else 0.0
    if price >= LEAST_PRICE:
        record.force_at_a_price = world.deployments[staying].serial if staying >= 0 else 0
        ask_price(world, record, patron, troops, price)
    elif staying < 0:
        send_own_troops(world, setting, crisis, patron, troops, caveat=GUARD_ONLY if option == SEND_TO_GUARD else NO_CAVEAT)


@rarely_called
@rule
def take_hosts_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply and close a host's reply to a price."""
    decision = world.decisions[question]
    crisis, patron, option, troops = crisis_slot(world, decision.subject), decision.whom, decision.option, decision.value
    close_decision(world, question)
    if is_moot(world, crisis, patron):
        return
    record = world.crises[crisis]
    staying = deployment_slot(world, record.force_at_a_price) if record.force_at_a_price > 0 else -1
    if option == 1:
        pay_price(world, setting, record, patron)
        if record.tired_ally > 0:
            appease(world, crisis, 1.0)
        elif record.is_price_of_caveat == 1:
            lift_caveat(world, record, patron)
        elif record.force_at_a_price == 0:
            send_own_troops(world, setting, crisis, patron, troops, caveat=NO_CAVEAT)
    else:
        kind = kinds.E_ALLY_UNPAID if record.tired_ally > 0 else kinds.E_PRICE_REFUSED
        log_event(world, kind, who=record.target, whom=patron, organisation=record.organisation, crisis=record.serial)
        if record.is_price_of_caveat == 0 and record.tired_ally == 0:
            world.positions[crisis, patron].asked_alone = UNPAID
        if staying >= 0:
            world.deployments[staying].leaves = world.now[0].day
            order_home(world, staying)
    record.is_price_of_caveat, record.force_at_a_price, record.tired_ally = 0, 0, 0


@rule
def is_moot(world: WorldRows, crisis: int, patron: int) -> bool:
    """Return True if the war, the patron or its part in the war has ended overnight, so that a decision on its help lapses."""
    if crisis < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN:
        return True
    return world.states[patron].present == 0 or world.positions[crisis, patron].has_made_peace == 1


@rule
def take_answers(world: WorldRows, setting: SettingRows) -> None:
    """Apply and close the decisions of patrons and of their hosts that are due."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.deadline <= world.now[0].day:
            if decision.kind == kinds.OWN_HELP:
                take_patrons_answer(world, setting, question)
            elif decision.kind == kinds.PRICE:
                take_hosts_answer(world, setting, question)
