"""An attacker's reaction to the council: it notes what it expects, waits for the answer, and withdraws, holds or presses on.

The reaction is an `ESCALATE` decision that names the organisation. It turns on the troops that are coming, never on a ruling or a
vote as such. There is none while a recorded end holds (`sim.rules.fights.recorded_end`).
A patron's own troops count as an answer. The script's expeditions do not.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.escalation import OPTIONS, change_course, is_attack
from sim.rules.fights.briefing import brief
from sim.rules.fights.commitment import backing_of, belief_in_announcement
from sim.rules.fights.recorded_end import review_recorded_end
from sim.rules.fights.standoff import first_relief
from sim.rules.judgement.escalation import reaction_odds
from sim.rules.judgement.terms import is_troops
from sim.rules.living_history.deterrence import belief_in_help
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.appeals import is_before_council, next_alliance
from sim.rules.world.crises.expeditions import is_scripted_expedition
from sim.rules.world.crises.standoff import withdraw
from sim.rules.world.pools import close_decision, crisis_slot, deployment_slot, end_crisis, open_decision
from sim.rules.world.queries import may_escalate, strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def is_fought_by_attacker(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True for an open attack in which the aggressor's own army fights."""
    if crisis.stage != kinds.CRISIS_OPEN or crisis.theatre < 0 or crisis.aggressor < 0 or not is_attack(crisis.kind):
        return False
    return crisis.against == 0 and world.theatre_sides[crisis.theatre, words.CHALLENGER].state == crisis.aggressor


@rule
def await_answer(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """If troops have just been requested, note the chance that the attacker gives them, and let it wait for the answer.

    It does not wait for a council that it leads itself, whose answer is known.
    """
    record = world.crises[crisis]
    contest = world.theatres[record.theatre]
    is_hopeless = record.organisation >= 0 and world.organisations[record.organisation].leading == record.aggressor
    if contest.reacts_on == 0 and not is_hopeless and is_troops(record.sought) and record.granted < kinds.PEACEKEEPERS:
        if is_before_council(world, record.serial) and record.appeal != kinds.APPEAL_DECIDING:
            contest.reacts_on = NEVER
            contest.feared = belief_in_help(
                world, setting, record.aggressor, record.target, intensity=record.intensity, clarity=record.clarity,
                delimited=record.delimited, covered=record.treaty_territory,
            )  # fmt: skip


@rule
def may_press_on(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if an attacker has something left to take, and may wage the wider war."""
    has_everything = world.theatres[crisis.theatre].standoff == words.TERRITORY_LOST
    return not has_everything and may_escalate(world, setting, crisis)


@rule
def weight_of_allies(world: WorldRows, crisis: CrisisRow) -> float:
    """Return how far the allies' answer is news, from 0 to 1. Who dares to attack a great power is not put off by its clients."""
    contest = world.theatres[crisis.theatre]
    allies = contest.rival * ratio(contest.reach, 1.0 - contest.reach)
    return share(allies / max(1.0, strength(world, crisis.target)))


@rule
def has_allied_troops(world: WorldRows, theatre: int) -> bool:
    """Return True if troops other than the script's expeditions have been sent to a theatre."""
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if guest.guest == 1 and guest.men > 0.0 and guest.stationed == 0:
            force = deployment_slot(world, guest.deployment)
            if force < 0 or not is_scripted_expedition(world.deployments[force]):
                return True
    return False


@rarely_called
@rule
def weigh_reaction(world: WorldRows, setting: SettingRows, crisis: int) -> bool:
    """Store the odds of the attacker's reaction to the final answer, due tomorrow. Return False if it has nothing to decide."""
    record = world.crises[crisis]
    contest = world.theatres[record.theatre]
    brief(world, setting, record.theatre, crisis)
    if record.until < NEVER:
        review_recorded_end(world, setting, record.theatre, record, 1)
    if record.until < NEVER:
        contest.reacts_on = 0
        return False
    # Until now `feared` was the chance of troops. A full force would have brought the alliance's whole reach.
    feared = contest.feared * belief_in_announcement(setting, contest.shield) * contest.reach
    contest.feared = backing_of(world, setting, record.theatre) if contest.answered > 0 else 0.0
    faced = feared + weight_of_allies(world, record) * (contest.feared - feared)
    if contest.has_expedition == 1 and not has_allied_troops(world, record.theatre):
        faced = min(faced, feared)  # expeditions can make up for a refusal, but a refusal is no reason to withdraw
    contest.withdraws, contest.presses = reaction_odds(world, setting, crisis, feared, faced=faced)
    if not may_press_on(world, setting, record):
        contest.presses = 0.0
    contest.reacts_on = world.now[0].day + 1
    return True


@rule
def follow_appeals(world: WorldRows, setting: SettingRows) -> None:
    """Let each attacker note a new request for troops against it, and ask for its reaction once every council has answered."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if not is_fought_by_attacker(world, record):
            if record.serial > 0 and record.theatre >= 0:
                world.theatres[record.theatre].reacts_on = 0  # the attacker may have ceased to exist while it waited
            continue
        await_answer(world, setting, crisis)
        if world.theatres[record.theatre].reacts_on != NEVER or record.settled == 0:
            continue
        if not is_before_council(world, record.serial) and next_alliance(world, record) < 0:
            if weigh_reaction(world, setting, crisis):
                ask_for_reaction(world, setting, record)


@rule
def ask_for_reaction(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> None:
    """Ask the attacker to decide by tomorrow."""
    contest = world.theatres[crisis.theatre]
    legal = OPTIONS if may_press_on(world, setting, crisis) else OPTIONS & ~(1 << kinds.DO_ESCALATE)
    question = open_decision(
        world, crisis.aggressor, kind=kinds.ESCALATE, subject=crisis.serial, organisation=crisis.organisation,
        deadline=contest.reacts_on, legal=legal,
    )  # fmt: skip
    if question >= 0:
        world.decisions[question].whom = crisis.target


@rarely_called
@rule
def react(world: WorldRows, setting: SettingRows, crisis: int, option: int) -> None:
    """Apply an attacker's reaction. A standoff that no troops will break ends at once."""
    record = world.crises[crisis]
    contest = world.theatres[record.theatre]
    contest.reacts_on, record.reviewed = 0, world.now[0].day
    if option == kinds.DO_ESCALATE:
        change_course(world, setting, crisis, option, organisation=record.organisation)
        return
    event = kinds.E_ATTACKER_WITHDREW if option == kinds.STAND_DOWN else kinds.E_ATTACKER_HELD
    log_event(
        world, event, who=record.aggressor, whom=record.target, organisation=record.organisation, crisis=record.serial,
        value=contest.feared,
    )  # fmt: skip
    if option == kinds.STAND_DOWN:
        withdraw(contest)
        end_crisis(world, crisis)
    elif contest.standoff != words.RUNNING and first_relief(world, record.theatre) == NEVER:
        end_crisis(world, crisis)


@rule
def carry_out_reactions(world: WorldRows, setting: SettingRows) -> None:
    """Apply and close the reactions that are due."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_reaction = decision.serial > 0 and decision.kind == kinds.ESCALATE and decision.organisation >= 0
        if is_reaction and decision.deadline <= world.now[0].day:
            crisis, option = crisis_slot(world, decision.subject), decision.option
            close_decision(world, question)
            if crisis >= 0 and is_fought_by_attacker(world, world.crises[crisis]):
                react(world, setting, crisis, option)
