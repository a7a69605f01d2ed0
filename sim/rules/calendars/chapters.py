"""A chapter: an ally appeals for troops, and the calendar's state takes one position on it.

The council, the contingents, the fight and the appellant's memory (`sim.rules.world.crises.memory`) are the model's own. A
chapter adds an objector, a view at home, the brigade's tour and the appellant's fate. A campaign lends a token instead.
"""

from sim.rules.calendars.acts import note_known_risks, send_forces_home
from sim.rules.calendars.brigade import begin_tour, end_tour, favour_of_brigade, wear_brigade
from sim.rules.calendars.outlook import is_ally
from sim.rules.calendars.pledges import DRAW_TERMS, shift_outcomes
from sim.rules.calendars.tokens import add_tokens, tokens_at_home
from sim.rules.charter.charter_12_decisions import note_bars
from sim.rules.compiler import rule
from sim.rules.fights.losses import KILLED
from sim.rules.judgement.headcount import chance_of_adoption, record_declared_votes
from sim.rules.judgement.vote import leaning_of, weigh
from sim.rules.script.interpreter import open_crisis_of
from sim.rules.vocab import deeds, kinds
from sim.rules.world.calendars import compels_all, has_plates, is_chapter
from sim.rules.world.chronicle import log_event
from sim.rules.world.deals import add_favour, name_deed
from sim.rules.world.pools import deployment_slot, end_crisis, proposal_slot
from sim.rules.world.queries import is_in_voting_body
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

OBJECTOR, BILL, TOUR, VERDICT = range(4)
"""The purposes of a chapter's random numbers. The last is used only in forecasts."""


@rule
def draw_for_chapter(world: WorldRows, chapter: int, purpose: int) -> float:
    """Return a uniform number."""
    return random_uniform(world.now[0].seed, L_CALENDAR, derive_key(DRAW_TERMS, chapter, 0), purpose, 0)


@rule
def begin_chapter(world: WorldRows, setting: SettingRows, number: int) -> None:
    """Open a chapter and deal its terms. Its event opens the crisis later today."""
    definition, chapter = setting.appeal_definitions[number], world.chapters[number]
    world.calendar[0].chapter = number
    world.setbacks[definition.host].ground_lost = 0.0  # until this crisis's theatre closes
    chapter.bill = setting.appeal_terms[number, int(draw_for_chapter(world, number, BILL) * definition.bills)].bill
    chapter.is_long = setting.appeal_terms[number, int(draw_for_chapter(world, number, TOUR) * definition.tours)].is_long
    objector = setting.appeal_terms[number, int(draw_for_chapter(world, number, OBJECTOR) * definition.objectors)].objector
    chapter.objector = objector if objector >= 0 and is_ally(world, objector) else -1


@rule
def motion_of_chapter(world: WorldRows, setting: SettingRows, question: int) -> int:
    """Return the row of the motion if a decision is a vote on troops, or on their claim, in the open chapter; else -1."""
    decision = world.decisions[question]
    motion = proposal_slot(world, decision.subject) if decision.serial > 0 and decision.kind == kinds.VOTE else -1
    if motion < 0 or not is_chapter(world, setting, world.proposals[motion].crisis):
        return -1
    proposal = world.proposals[motion]
    return motion if proposal.matter == kinds.USE_OF_FORCE and proposal.organisation == world.now[0].focus else -1


@rule
def position_due(world: WorldRows, setting: SettingRows) -> int:
    """Return the row of the vote by which the state is to take its position in the open chapter, or -1."""
    calendar = world.calendar[0]
    if calendar.chapter < 0 or world.chapters[calendar.chapter].choice != kinds.NO_CHOICE:
        return -1
    for question in range(world.now[0].decisions_used):
        if world.decisions[question].state == calendar.state and motion_of_chapter(world, setting, question) >= 0:
            return question
    return -1


@rule
def chance_of_appeal(world: WorldRows, setting: SettingRows, question: int, choice: int) -> float:
    """Return the chance that the motion of `position_due` passes if the state casts this ballot."""
    motion, state = motion_of_chapter(world, setting, question), world.calendar[0].state
    note_bars(world, motion)
    for member in range(world.states.shape[0]):
        if is_in_voting_body(world, motion, member):
            weigh(world, setting, motion, member, leaning_of(world, setting, motion, member))
    record_declared_votes(world, motion)
    before, world.votes[motion, state].choice = world.votes[motion, state].choice, choice
    chance = chance_of_adoption(world, setting, motion)
    world.votes[motion, state].choice = before
    return chance


@rule
def office_for_position(world: WorldRows, setting: SettingRows, choice: int) -> float:
    """Return the office that a ballot gains at once. A yes pays the other half of its bill when the brigade leaves."""
    bill = world.chapters[world.calendar[0].chapter].bill
    if choice == kinds.YES:
        return -0.5 * bill
    return setting.parameters[0].calendar_applause * bill if choice == kinds.NO else 0.0


@rule
def enter_side_favours(world: WorldRows, setting: SettingRows, choice: int) -> None:
    """Enter what a ballot does with the objector, and as a breach of a pledge, and change nothing else."""
    p, calendar = setting.parameters[0], world.calendar[0]
    chapter = world.chapters[calendar.chapter]
    if chapter.objector >= 0 and (choice == kinds.YES or choice == kinds.NO):
        add_favour(world, chapter.objector, calendar.state, p.calendar_objection * (1.0 if choice == kinds.NO else -0.5))
    if chapter.is_pledged == 1 and choice != kinds.YES:
        add_favour(world, setting.appeal_definitions[calendar.chapter].host, calendar.state, -p.slight_of_breach)


@rule
def foresee_thanks(world: WorldRows, setting: SettingRows, choice: int, is_sent: bool) -> None:
    """Enter what the appellant will enter for a position once the council has answered. Only forecasts call this."""
    p, calendar = setting.parameters[0], world.calendar[0]
    worth = -p.slight_of_vote if choice == kinds.NO else -p.slight_of_standing_aside
    if choice == kinds.YES:
        worth = favour_of_brigade(world, setting) if is_sent else p.favour_of_backing
    add_favour(world, setting.appeal_definitions[calendar.chapter].host, calendar.state, worth)


@rule
def take_position(world: WorldRows, setting: SettingRows, choice: int) -> None:
    """Record the state's position in the open chapter, with what follows from the ballot alone."""
    calendar = world.calendar[0]
    chapter, host = world.chapters[calendar.chapter], setting.appeal_definitions[calendar.chapter].host
    chapter.choice = choice
    shift_outcomes(world, office_for_position(world, setting, choice), 0.0)
    enter_side_favours(world, setting, choice)
    if chapter.is_pledged == 1 and choice != kinds.YES:
        name_deed(world, host, calendar.state, deeds.BROKE_PROMISE, -setting.parameters[0].slight_of_breach)
        log_event(world, kinds.E_BRIGADE_WITHHELD, who=calendar.state, whom=host)


@rule
def send_brigade(world: WorldRows, setting: SettingRows) -> None:
    """Begin the tour, and pay the rest of its bill."""
    begin_tour(world, setting)
    shift_outcomes(world, office_for_position(world, setting, kinds.YES), 0.0)


@rule
def lends_token(world: WorldRows, setting: SettingRows, choice: int) -> bool:
    """Return True if the state has a token for a force, and sends it: after a yes, or if the charter binds all."""
    return (choice == kinds.YES or compels_all(world, setting, world.now[0].focus)) and tokens_at_home(world) > 0


@rule
def answer_request(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Answer the request for a contingent by the position: all the fit men after a yes, and otherwise none if the law allows."""
    decision, calendar = world.decisions[question], world.calendar[0]
    force, chapter = deployment_slot(world, decision.subject), world.chapters[calendar.chapter]
    if force < 0 or not is_chapter(world, setting, world.deployments[force].crisis):
        return
    may_refuse = decision.legal & 1 == 1
    if has_plates(setting):
        is_lent = chapter.sent == 0.0 and lends_token(world, setting, chapter.choice)
        decision.option, decision.chosen_by = 1 if is_lent else 0, kinds.BY_POLICY
        decision.probability = float(decision.option)
        if is_lent:
            chapter.sent = decision.value
            add_tokens(world, -1)
        return
    decision.option = 0 if may_refuse and (chapter.choice != kinds.YES or chapter.sent > 0.0) else 1
    decision.chosen_by, decision.probability = kinds.BY_POLICY, float(decision.option)
    if decision.option == 1 and chapter.sent == 0.0:
        send_brigade(world, setting)
        contingent = world.contingents[force, calendar.state]
        contingent.unit, contingent.asked = setting.calendar_plan[0].brigade, setting.calendar_plan[0].brigade_men
        decision.value = chapter.sent


@rule
def follow_position(world: WorldRows, setting: SettingRows) -> None:
    """Give the answers that are due in the open chapter: the appellant asks for the force, and the state keeps its position."""
    calendar, now = world.calendar[0], world.now[0]
    choice, measure = world.chapters[calendar.chapter].choice, setting.calendar_plan[0].measure
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        if decision.serial == 0 or decision.deadline > now.day:
            continue
        if decision.kind == kinds.APPEAL and decision.option < 0 and is_chapter(world, setting, decision.subject):
            decision.chosen_by, decision.probability = kinds.BY_JUDGEMENT, 1.0
            if choice == kinds.NO_CHOICE:  # even if the appellant has another protector
                decision.option, decision.organisation = measure, now.focus
            else:  # the council has answered, and nobody is asked again
                decision.option = kinds.NO_INSTRUMENT
        elif decision.state == calendar.state and decision.kind == kinds.CONTRIBUTE:
            answer_request(world, setting, question)
        elif decision.state == calendar.state and decision.option < 0 and motion_of_chapter(world, setting, question) >= 0:
            decision.option, decision.chosen_by = choice, kinds.BY_POLICY


@rule
def prepare_votes(world: WorldRows, setting: SettingRows) -> None:
    """Let the objector declare that it abstains: it wants another to cast the veto. The state itself cannot stay away."""
    calendar = world.calendar[0]
    chapter = world.chapters[calendar.chapter]
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.option >= 0 or decision.opened < world.now[0].day or motion_of_chapter(world, setting, question) < 0:
            continue
        if decision.state == calendar.state:
            decision.legal &= ~(1 << kinds.ABSENT)
            if chapter.objector >= 0 and chapter.choice == kinds.NO_CHOICE:
                log_event(world, kinds.E_OBJECTED, who=chapter.objector, whom=setting.appeal_definitions[calendar.chapter].host)
        elif decision.state == chapter.objector and world.states[decision.state].played == 0:
            decision.option, decision.chosen_by = kinds.ABSTAIN, kinds.BY_JUDGEMENT


@rule
def close_chapter(world: WorldRows, setting: SettingRows, casualties: float) -> None:
    """Close the open chapter. The brigade comes home, unless this chapter's tour is long."""
    calendar = world.calendar[0]
    number, chapter = calendar.chapter, world.chapters[calendar.chapter]
    calendar.chapter = -1
    if calendar.tour == number:
        chapter.casualties = casualties
        wear_brigade(world, setting, casualties)
    if calendar.tour == number and chapter.is_long == 1:
        log_event(world, kinds.E_BRIGADE_STAYS, who=calendar.state, whom=setting.appeal_definitions[number].host)
    elif calendar.tour >= 0:
        end_tour(world, setting)


@rule
def is_fought_over(world: WorldRows, event: int) -> bool:
    """Return True until the theatre of an event's crisis has closed, which can be a day after the crisis has ended."""
    for theatre in range(world.theatres.shape[0]):
        if world.theatres[theatre].crisis > 0 and world.theatres[theatre].crisis == world.events[event].crisis:
            return True
    return False


@rule
def is_asked_for_brigade(world: WorldRows) -> bool:
    """Return True while the state has yet to answer a request for a contingent."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONTRIBUTE and decision.state == world.calendar[0].state:
            return True
    return False


@rule
def keep_troops_at_home(world: WorldRows, setting: SettingRows, host: int, lost: float) -> None:
    """Take from an ally's assigned units the share that matches the ground which it has lost."""
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        if unit.owner == host and unit.organisation == world.now[0].focus and unit.force == setting.calendar_plan[0].measure:
            unit.personnel *= 1.0 - lost


@rule
def review_chapter(world: WorldRows, setting: SettingRows) -> None:
    """At the end of a day, prepare the new votes of the open chapter, end its crisis on its last day, and close it after that."""
    calendar = world.calendar[0]
    definition, chapter = setting.appeal_definitions[calendar.chapter], world.chapters[calendar.chapter]
    crisis = open_crisis_of(world, definition.event, 0)
    prepare_votes(world, setting)
    if crisis >= 0 and world.now[0].day >= definition.last_day:
        end_crisis(world, crisis)
    if crisis >= 0 or is_fought_over(world, definition.event) or is_asked_for_brigade(world):
        return
    chapter.ground_lost = world.setbacks[definition.host].ground_lost
    if has_plates(setting):
        send_forces_home(world, world.events[definition.event].crisis)
        note_known_risks(world, setting)
    else:
        keep_troops_at_home(world, setting, definition.host, chapter.ground_lost)
    close_chapter(world, setting, (world.setbacks[calendar.state].soldiers_lost - chapter.dead_before) / KILLED)


@rule
def suppose_position(world: WorldRows, setting: SettingRows, choice: int, is_granted: bool) -> None:
    """Play the open chapter to its end without the council and the fight: nobody falls, and the appellant holds its ground."""
    is_sent = is_granted and (lends_token(world, setting, choice) if has_plates(setting) else choice == kinds.YES)
    take_position(world, setting, choice)
    foresee_thanks(world, setting, choice, is_sent)
    if is_sent and has_plates(setting):
        add_tokens(world, -1)
    elif is_sent:
        send_brigade(world, setting)
    close_chapter(world, setting, 0.0)
