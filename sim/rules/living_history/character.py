"""A government's character, and the direction in which it differs from the recorded government.

Only a stated character moves attacks, votes and memberships. The direction is for a scenario's conditions and weights, so it also
reads a government without one from its regime and its turn.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.course import leave_course, note_turn, review_direction
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.alignment import is_patron
from sim.rules.world.chronicle import log_event
from sim.rules.world.lasting import shift_affinity_for_good
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def shift_with_patron(world: WorldRows, setting: SettingRows, state: int, patron: int, amount: float) -> None:
    """Shift a state's affinity with a patron for good, as an author's lasting `shift` does."""
    shift_affinity_for_good(world, setting, state, patron, amount)
    note_turn(world, setting, state, patron, amount)


@rarely_called
@rule
def give_character(world: WorldRows, setting: SettingRows, state: int, character: int) -> None:
    """Give a government a character (`history.CHARACTERS`), and turn it between the patrons.

    A character is measured against the record, so the turn of an earlier one is not made twice.
    """
    first, second, government = setting.history[0].first_patron, setting.history[0].second_patron, world.governments[state]
    government.character, government.character_since = character, world.now[0].day
    log_event(world, kinds.E_CHARACTER, who=state, detail=character)
    if first >= 0 and second >= 0:
        wanted = history.HAWKISH_PATRON if character == history.HAWK and is_patron(setting, state) else history.TURN[character]
        turn = setting.parameters[0].character_turn * wanted - government.applied_turn
        government.applied_turn += turn
        if is_patron(setting, state):
            shift_with_patron(world, setting, first, second, turn)
        else:
            government.orientation = clamp(government.orientation + turn, -1.0, 1.0)
            shift_with_patron(world, setting, state, first, -turn)
            shift_with_patron(world, setting, state, second, turn)
    if setting.history[0].mode == history.SCRIPTED:  # living history reviews the course when the event has done all its shifts
        leave_course(world, setting, state, history.OTHER_CHARACTER, patron=-1)
        review_direction(world, setting, state)


@rarely_called
@rule
def end_character(world: WorldRows, setting: SettingRows, state: int) -> None:
    """End a government's character, which an heir keeps but an opposition does not. Its turn stays."""
    if world.governments[state].character != history.NO_CHARACTER:
        world.governments[state].character = history.NO_CHARACTER
        review_direction(world, setting, state)
