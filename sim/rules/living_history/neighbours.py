"""How other states answer a war, a conquest or a defection that the record lacks."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.course import note_recorded_shift
from sim.rules.living_history.new_governments import answer_defection
from sim.rules.vocab import history, kinds
from sim.rules.world.alignment import is_patron, lean
from sim.rules.world.chronicle import log_event
from sim.rules.world.lasting import shift_affinity_for_good
from sim.rules.world.queries import governs_no_land, is_in_alliance, strength
from sim.rules.world.row_types import SettingRows, WorldRows

CONQUEST = 2.0
"""How many wars' worth of alarm an annexation or an imposed government causes. An assumption."""


@rule
def cool_without_turning(world: WorldRows, setting: SettingRows, state: int, other: int, loss: float) -> None:
    """Lower two states' affinity for good. That is no defection, or each war would be the cause of the next."""
    before, before_other = lean(world, setting, state), lean(world, setting, other)
    shift_affinity_for_good(world, setting, other, state, -loss)
    note_recorded_shift(world, setting, state, other, -loss)
    note_recorded_shift(world, setting, other, state, -loss)
    world.governments[state].usual_lean += lean(world, setting, state) - before
    world.governments[other].usual_lean += lean(world, setting, other) - before_other


@rule
def is_exposed(world: WorldRows, setting: SettingRows, state: int, actor: int, victim: int) -> bool:
    """Return whether a state could be next: it borders on the actor or its victim, and is the weaker and no great power."""
    if state in (actor, victim) or world.states[state].present == 0 or world.states[state].great_power == 1:
        return False
    is_near = setting.roads[actor, state].neighbours == 1 or setting.roads[victim, state].neighbours == 1
    return is_near and strength(world, state) < strength(world, actor) and not governs_no_land(world, setting, state)


@rarely_called
@rule
def alarm_neighbours(world: WorldRows, setting: SettingRows, actor: int, victim: int, cause: int) -> None:
    """Let the exposed states draw back from one that has attacked or subdued another. `cause` is one of `history.ALARMS`."""
    loss = setting.parameters[0].alarm_affinity * (1.0 if cause == history.OF_WAR else CONQUEST)
    if loss == 0.0 or setting.history[0].mode != history.LIVING:
        return
    for state in range(world.states.shape[0]):
        if is_exposed(world, setting, state, actor, victim):
            cool_without_turning(world, setting, state, actor, loss)
            log_event(world, kinds.E_ALARMED, who=state, whom=actor, subject=victim, detail=cause, value=-loss)


@rarely_called
@rule
def resent_exit(world: WorldRows, setting: SettingRows, state: int, organisation: int) -> None:
    """Let a patron answer a state that has left its alliance today, by an author's event or under a government with a character.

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
        if is_in_alliance(world, organisation, patron):
            government.defected_from = world.states[patron].number
            shift_affinity_for_good(world, setting, state, patron, -loss)
            log_event(world, kinds.E_EXIT_RESENTED, who=patron, whom=state, organisation=organisation, value=-loss)
            answer_defection(world, setting, patron, state)
