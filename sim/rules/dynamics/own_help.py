"""A patron's own help: once a council has answered an invasion, or was not asked, its leading power decides for itself.

Alliances are kept or broken by states (Leeds, Alliance Reliability in Times of War, 2003). Another member's veto takes away the
flag and the other contingents, but not the patron. Its troops are an expedition, and no part of the organisation's answer.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.logistics import dispatch
from sim.rules.dynamics.staying import end_lapsed_force, force_awaiting
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.contingents import GUARD_ONLY, NO_CAVEAT, SEND, SEND_TO_GUARD
from sim.rules.vocab.theatre import CHALLENGER, HOLDER
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.expeditions import count_troops, open_own_help
from sim.rules.world.crises.memory import remember_troops
from sim.rules.world.crises.patrons import ask_for_own_help, is_patron_deciding, most_own_help, patron_to_ask
from sim.rules.world.military.belligerents import fighters_sent
from sim.rules.world.pools import close_decision, crisis_slot
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.troops import commitment_under

WORTH_ADDING = 0.5
"""The least reinforcement that a patron sends on its own, relative to its contingent in the council's force."""


@rule
def troops_to_add(world: WorldRows, setting: SettingRows, crisis: int, patron: int) -> float:
    """Return the troops that the defence lacks to match the attacker, as far as the patron can spare and carry them.

    A patron that has sent nobody yet aims at least at as many as the attacker has, up to a full collective force. The result is 0
    if it is too few to send.
    """
    p, record = setting.parameters[0], world.crises[crisis]
    holder, challenger = world.theatre_sides[record.theatre, HOLDER], world.theatre_sides[record.theatre, CHALLENGER]
    sent, lacking = fighters_sent(world, record, patron)[0], challenger.power - holder.power
    if sent <= 0.0:
        lacking = max(lacking, min(challenger.start, p.planned_collective_defence * record.intensity))
    for state in range(world.states.shape[0]):
        troops, enemy = fighters_sent(world, record, state)
        lacking -= troops if enemy == record.aggressor else 0.0
    troops = min(lacking, most_own_help(world, setting, record, patron) - sent)
    return troops if troops >= max(p.first_echelon, WORTH_ADDING * sent) else 0.0


@rarely_called
@rule
def ask_patron(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """Ask the leading power, once in an invasion, whether it sends troops of its own by tomorrow. Return True if it was asked."""
    patron = patron_to_ask(world, setting, crisis)
    troops = troops_to_add(world, setting, crisis, patron) if patron >= 0 else 0.0
    if troops <= 0.0:
        return False
    question = ask_for_own_help(world, world.crises[crisis], patron, troops)
    if question >= 0:
        world.positions[crisis, patron].asked_alone = 1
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
        and world.positions[crisis, patron].asked_alone == 1
        and world.positions[crisis, patron].deed == deeds.SENT_TROOPS
    )


@rarely_called
@rule
def send_own_troops(world: WorldRows, setting: SettingRows, crisis: int, patron: int, troops: float, caveat: int) -> None:
    """Send a patron's expedition to the target of a crisis, at its own cost."""
    record, cost = world.crises[crisis], troops * setting.parameters[0].mobilisation_cost
    force = open_own_help(world, record)
    if force < 0:
        return
    deployment, contingent = world.deployments[force], world.contingents[force, patron]
    deployment.cost = cost
    contingent.answer, contingent.troops, contingent.caveat = 1, troops, caveat
    world.states[patron].treasury = max(0.0, world.states[patron].treasury - cost)
    dispatch(world, setting, force, patron)
    count_troops(world, force)
    log_event(
        world, kinds.E_TROOPS_SENT, who=patron, whom=record.target, organisation=record.organisation, subject=record.serial,
        value=troops,
    )  # fmt: skip
    part = min(1.0, troops / setting.parameters[0].first_echelon) * commitment_under(setting, caveat)
    remember_troops(world, setting, crisis, host=record.target, state=patron, part=part)
    schedule_wakeup(world, world.now[0].day)


@rule
def take_answers(world: WorldRows, setting: SettingRows) -> None:
    """Apply and close the patrons' decisions that are due. One lapses if the war has ended overnight."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.OWN_HELP and decision.deadline <= world.now[0].day:
            crisis, patron, is_sent = crisis_slot(world, decision.subject), decision.state, decision.option >= SEND
            caveat = GUARD_ONLY if decision.option == SEND_TO_GUARD else NO_CAVEAT
            lapsed = force_awaiting(world, decision.serial)
            close_decision(world, question)
            is_moot = crisis < 0 or world.crises[crisis].stage != kinds.CRISIS_OPEN or world.states[patron].present == 0
            if lapsed >= 0:
                end_lapsed_force(world, setting, lapsed, patron, decision.value if is_sent and not is_moot else 0.0)
            if lapsed >= 0 or is_moot:
                continue
            record = world.crises[crisis]
            if is_sent:
                send_own_troops(world, setting, crisis, patron, troops=decision.value, caveat=caveat)
            elif fighters_sent(world, record, patron)[0] <= 0.0:
                log_event(
                    world, kinds.E_OWN_HELP_REFUSED, who=patron, whom=record.target, organisation=record.organisation,
                    subject=record.serial,
                )  # fmt: skip
