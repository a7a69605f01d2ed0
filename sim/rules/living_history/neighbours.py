"""How other states answer a war, a conquest or a defection that the record lacks."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.course import note_recorded_shift, review_course
from sim.rules.living_history.sanctions import answer_turn, consider_ban, rival_of
from sim.rules.vocab import history, kinds
from sim.rules.world.alignment import is_patron, lean, resentment
from sim.rules.world.chronicle import log_event
from sim.rules.world.disputes import dispute_between
from sim.rules.world.lasting import shift_affinity_for_good
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.queries import allied, governs_no_land, is_in_alliance, strength
from sim.rules.world.row_types import SettingRows, WorldRows

CONQUEST = 2.0
"""How many wars' worth of alarm an annexation or an imposed government causes. An assumption."""
SETTLED_AFFINITY = 0.8
"""Beyond this affinity, either way, no deed changes a mind: a close friend excuses it, and an enemy expects it. An assumption."""
WELCOME = 0.5
"""What a defector gains with its new patron, as a share of what an exit costs it with the old one. An assumption."""


@rule
def shift_without_turning(world: WorldRows, setting: SettingRows, state: int, other: int, amount: float) -> None:
    """Shift two states' affinity for good. That is no defection, or each war would be the cause of the next."""
    before, before_other = lean(world, setting, state), lean(world, setting, other)
    shift_affinity_for_good(world, setting, other, state, amount)
    note_recorded_shift(world, setting, state, other, amount)
    note_recorded_shift(world, setting, other, state, amount)
    world.governments[state].usual_lean += lean(world, setting, state) - before
    world.governments[other].usual_lean += lean(world, setting, other) - before_other


@rule
def is_exposed(world: WorldRows, setting: SettingRows, state: int, actor: int, victim: int) -> bool:
    """Return whether a state could be next: it borders on the actor or its victim, and is the weaker and no great power.

    The actor's closest friends and worst enemies do not count, nor does a state that has a dispute with the victim.
    """
    if state in (actor, victim) or world.states[state].present == 0 or world.states[state].great_power == 1:
        return False
    if abs(world.pairs[state, actor].affinity) > SETTLED_AFFINITY or dispute_between(world, state, victim) >= 0:
        return False
    is_near = setting.roads[actor, state].neighbours == 1 or setting.roads[victim, state].neighbours == 1
    return is_near and strength(world, state) < strength(world, actor) and not governs_no_land(world, setting, state)


@rarely_called
@rule
def alarm_neighbours(world: WorldRows, setting: SettingRows, actor: int, victim: int, cause: int) -> None:
    """Let the exposed states draw back from one that has attacked or subdued another. `cause` is one of `history.ALARMS`.

    A patron that is no ally of the actor also bans trade: surely after a conquest, and perhaps after its rival's war.
    """
    loss = setting.parameters[0].alarm_affinity * (1.0 if cause == history.OF_WAR else CONQUEST)
    if loss == 0.0 or setting.history[0].mode != history.LIVING:
        return
    for state in range(world.states.shape[0]):
        if is_exposed(world, setting, state, actor, victim):
            shift_without_turning(world, setting, state, actor, -loss)
            log_event(world, kinds.E_ALARMED, who=state, whom=actor, subject=victim, detail=cause, value=-loss)
    if cause == history.OF_WAR and not is_patron(setting, actor):
        return
    for side in range(2):
        patron = setting.history[0].first_patron if side == 0 else setting.history[0].second_patron
        if patron >= 0 and patron not in (actor, victim) and not allied(world, actor, patron):
            resented = 1.0 / CONQUEST if cause == history.OF_WAR else 1.0
            consider_ban(world, setting, patron, actor, resented=resented, cause=cause, about=victim)


@rarely_called
@rule
def welcome(world: WorldRows, setting: SettingRows, patron: int, state: int) -> None:
    """Let a computer patron draw closer to a state that has left its rival, once. An enemy or a close friend does not."""
    gain, government = WELCOME * setting.parameters[0].exit_resentment, world.governments[state]
    if patron < 0 or gain == 0.0 or world.states[patron].present == 0 or world.states[patron].played == 1:
        return
    is_settled = abs(world.pairs[patron, state].affinity) > SETTLED_AFFINITY or at_war_with(world, patron, state)
    is_rivalry = not allied(world, patron, rival_of(setting, patron))
    if is_rivalry and not is_settled and government.courted_by != world.states[patron].number:
        government.courted_by = world.states[patron].number
        shift_without_turning(world, setting, state, patron, gain)
        log_event(world, kinds.E_COURTED, who=patron, whom=state, value=gain)


@rarely_called
@rule
def notice_turns(world: WorldRows, setting: SettingRows) -> None:
    """Review each state's course on the day of an author's event, and not only at the new year. Both patrons answer a turn."""
    for state in range(world.states.shape[0]):
        if world.states[state].present == 1:
            was_on_course = world.governments[state].on_course == 1
            review_course(world, setting, state)
            if was_on_course and world.governments[state].on_course == 0:
                answer_turn(world, setting, state)
            government, patrons = world.governments[state], setting.history[0]
            has_turned = abs(government.turn) > setting.parameters[0].course_tolerance and not is_patron(setting, state)
            changes = (government.left_course_on, government.character_since, world.states[state].leader_since)
            if has_turned and world.now[0].day in changes:
                welcome(world, setting, patrons.second_patron if government.turn > 0.0 else patrons.first_patron, state)


@rarely_called
@rule
def resent_exit(world: WorldRows, setting: SettingRows, state: int, organisation: int) -> None:
    """Let a patron answer a state that has left or frozen its seat today, by an author's event or by its character.

    Other exits are the model's own account of the record. Call this at the end of the day, when it is known whether the patron
    has left too.
    """
    government, patron = world.governments[state], world.organisations[organisation].leading
    loss = setting.parameters[0].exit_resentment
    is_defection = government.taken_out_on == world.now[0].day or government.character != history.NO_CHARACTER
    if not is_defection or loss == 0.0 or setting.history[0].mode != history.LIVING or world.states[state].present == 0:
        return
    is_answered = government.defected_from == world.states[max(0, patron)].number
    if is_patron(setting, patron) and not is_patron(setting, state) and not is_answered:
        if is_in_alliance(world, organisation, patron) and not at_war_with(world, patron, state):  # its victim is no defector
            government.defected_from = world.states[patron].number
            shift_affinity_for_good(world, setting, state, patron, -loss)
            log_event(world, kinds.E_EXIT_RESENTED, who=patron, whom=state, organisation=organisation, value=-loss)
            resented = resentment(world, setting, patron)  # as much as a full turn
            consider_ban(world, setting, patron, state, resented=resented, cause=history.OF_EXIT, about=patron)
            welcome(world, setting, rival_of(setting, patron), state)
