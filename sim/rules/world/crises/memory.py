"""The memory of deeds: a state judges each member once per crisis, by its answer to what was asked.

The council notes deeds as they happen (`positions.deed`). They enter the ledger of favours (`pairs.debt`) when the appeal is
settled or the troops set out. A later deed in the same crisis replaces the earlier entry.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import contingents, deeds, kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.deals import add_favour, add_grievance, name_deed
from sim.rules.world.pools import crisis_slot
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.troops import commitment_under


@rule
def note_deed(world: WorldRows, crisis: int, state: int, deed: int) -> None:
    """Note a member's answer. Only troops undo a vote against, and only leaving undoes troops."""
    position = world.positions[crisis, state]
    if position.deed != deeds.VOTED_AGAINST and position.deed != deeds.SENT_TROOPS:
        position.deed = deed


@rule
def note_votes(world: WorldRows, motion: int, crisis: int) -> None:
    """Note each member's vote, if the motion is what the target asked for: the measure, any kind of troops, or their claim."""
    proposal, record = world.proposals[motion], world.crises[crisis]
    are_troops = proposal.matter == kinds.USE_OF_FORCE and kinds.PEACEKEEPERS <= record.sought <= kinds.COLLECTIVE_DEFENCE
    is_asked = record.appeal == kinds.APPEAL_ASKED and (are_troops or proposal.instrument == record.sought)
    if not is_asked or proposal.organisation != record.organisation:
        return
    for state in range(world.states.shape[0]):
        choice = world.votes[motion, state].choice
        if choice == kinds.YES:
            note_deed(world, crisis, state, deeds.BACKED)
        elif choice == kinds.NO:
            note_deed(world, crisis, state, deeds.VOTED_AGAINST)
        elif choice == kinds.ABSTAIN or choice == kinds.ABSENT:
            note_deed(world, crisis, state, deeds.STOOD_ASIDE)


@rule
def size_of_request(setting: SettingRows, crisis: CrisisRow) -> float:
    """Return how much a request counts, from 0 to 1: troops in full, and less by the square of its burden relative to theirs."""
    p, burden = setting.parameters[0], 0.0
    if crisis.sought == kinds.STATEMENT:
        burden = p.weight_statement
    elif crisis.sought == kinds.MATERIAL_AID:
        burden = p.weight_material_aid
    elif kinds.PEACEKEEPERS <= crisis.sought <= kinds.COLLECTIVE_DEFENCE:
        burden = p.weight_peacekeepers
    elif crisis.sought > kinds.CONSULTATION:
        burden = p.weight_mission
    return share(ratio(burden * burden, p.weight_peacekeepers * p.weight_peacekeepers))


@rule
def enter_deed(world: WorldRows, crisis: int, state: int, worth: float, reputation: float) -> None:
    """Make `worth` the target's one entry for a state in this crisis. If that changes the entry, add to its reputation."""
    target, position = world.crises[crisis].target, world.positions[crisis, state]
    if state == target or worth == position.entry:
        return
    if world.pairs[target, state].deed_day >= world.crises[crisis].opened and position.entry != 0.0:
        world.pairs[target, state].deed_worth = 0.0  # the named deed is the one that is replaced
    add_favour(world, target, state, worth - position.entry)
    name_deed(world, target, state, position.deed, worth)
    position.entry = worth
    world.states[state].reputation = share(world.states[state].reputation + reputation)


@rule
def remember_answers(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Enter the deeds of the members that sent no troops. A vote against also costs reputation if help was owed."""
    p, record = setting.parameters[0], world.crises[crisis]
    size = size_of_request(setting, record)
    for state in range(world.states.shape[0]):
        deed = world.positions[crisis, state].deed
        if deed == deeds.BACKED:
            enter_deed(world, crisis, state, size * p.favour_of_backing, size * p.reputation_kept)
        elif deed == deeds.STOOD_ASIDE:
            enter_deed(world, crisis, state, -size * p.slight_of_standing_aside, 0.0)
        elif deed == deeds.VOTED_AGAINST:
            enter_deed(world, crisis, state, -size * p.slight_of_vote, -p.reputation_shirked * record.peak * record.owed)


@rule
def remember_troops(world: WorldRows, setting: SettingRows, crisis: int, host: int, state: int, part: float) -> None:
    """Credit a state with troops for a host. `part`, from 0 to 1, is the share of a full contingent. `crisis` may be -1."""
    p = setting.parameters[0]
    if crisis >= 0 and world.crises[crisis].target == host:
        position = world.positions[crisis, state]
        position.deed = deeds.SENT_TROOPS
        enter_deed(world, crisis, state, max(position.entry, part * p.favour_of_troops), part * p.reputation_kept)
    else:
        add_favour(world, host, state, part * p.favour_of_troops)
        name_deed(world, host, state, deeds.SENT_TROOPS, part * p.favour_of_troops)


@rule
def remember_senders(world: WorldRows, setting: SettingRows, force: int) -> None:
    """Credit each sender by the share of its quota that it sent, and less under a caveat. A refusal costs reputation.

    If the force opposes the host's government, that government owes nothing and resents the senders as it would attackers.
    """
    p, deployment = setting.parameters[0], world.deployments[force]
    crisis = crisis_slot(world, deployment.crisis)
    is_enemy = crisis >= 0 and world.crises[crisis].against == 1
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if state == deployment.host or contingent.answer == 0:
            continue
        awaiting_lift = world.voyages[force, state].waiting if contingent.route == contingents.SEA else 0.0
        troops = contingent.troops + awaiting_lift if contingent.answer == 1 else 0.0
        if is_enemy:
            add_grievance(world, deployment.host, state, p.slight_of_troops if troops > 0.0 else 0.0)
        elif troops > 0.0:
            part = troops / max(troops, contingent.asked) * commitment_under(setting, contingent.caveat)
            remember_troops(world, setting, crisis, host=deployment.host, state=state, part=part)
        else:
            world.states[state].reputation = share(world.states[state].reputation - p.reputation_shirked)


@rule
def remember_leaving(world: WorldRows, force: int, state: int) -> None:
    """Take back what a contingent earned, because it leaves before its mandate ends."""
    crisis = crisis_slot(world, world.deployments[force].crisis)
    if crisis >= 0 and world.positions[crisis, state].deed == deeds.SENT_TROOPS:
        world.positions[crisis, state].deed = deeds.LEFT_EARLY
        enter_deed(world, crisis, state, 0.0, 0.0)
