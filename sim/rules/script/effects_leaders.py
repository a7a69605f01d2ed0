"""The effects `leader`, `leader_exit` and `character`."""

from sim.rules.compiler import rule
from sim.rules.living_history.character import end_character, give_character
from sim.rules.living_history.falls import end_government, faces_unrest
from sim.rules.script.opcodes import LEADER, MORE
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import share
from sim.rules.world.chronicle import log_event
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import count_fall, install_leader, lose_office


@rule
def is_against_record(setting: SettingRows, event: int) -> bool:
    """Return whether the record lacks an event's change of leader. One that it has is followed by the record's own sequel."""
    if event < 0 or setting.recorded[event].is_added == 1:
        return True
    return setting.history[0].mode != history.SCRIPTED and setting.recorded[event].in_record == 0


@rule
def remove_leader(world: WorldRows, setting: SettingRows, state: int, how: int, event: int) -> None:
    """Apply what follows from the way in which a leader leaves (`kinds.EXITS`)."""
    if how == kinds.OUSTED or how == kinds.DEPOSED:
        count_fall(world, state)
        lose_office(world, state, history.BY_OVERTHROW if how == kinds.OUSTED else history.BY_COUP)
        end_character(world, setting, state)
        if is_against_record(setting, event):
            end_government(world, setting, state)
    elif how == kinds.VOTED_OUT:
        lose_office(world, state, history.BY_ELECTION)
        end_character(world, setting, state)


@rule
def turn_leader(world: WorldRows, setting: SettingRows, state: int, character: int, event: int) -> None:
    """Apply `character`: the leader in office stays, and governs with another."""
    log_event(world, kinds.E_LEADER_TURNED, who=state, subject=event, detail=character)
    give_character(world, setting, state, character)


@rule
def change_leader(world: WorldRows, setting: SettingRows, line: int, event: int, amount: float) -> None:
    """Apply `leader` (a new leader takes power) or `leader_exit` (the leader leaves; a later `leader` logs the successor).

    An author who names a new leader during unrest, and does not say how the old one left, has written a fall.
    """
    step, more = setting.instructions[line], setting.instructions[line + 1]
    state, government, how = world.states[step.a], world.governments[step.a], step.b
    state.stability = share(state.stability + amount)
    is_added = event >= 0 and setting.recorded[event].is_added == 1
    if step.op == LEADER and how == kinds.NO_EXIT and is_added and faces_unrest(world, step.a):
        how = kinds.OUSTED
    if step.op != LEADER:
        log_event(world, kinds.E_LEADER_LEFT, who=step.a, subject=event, detail=how, value=amount)
        remove_leader(world, setting, step.a, how, event)
        return
    install_leader(world, step.a, event=event, how=kinds.NO_EXIT, backer=-1, stability=amount)
    remove_leader(world, setting, step.a, how, event)
    government.regime = step.c if step.c > 0 else government.regime
    government.regime_set_on = world.now[0].day if step.c > 0 else government.regime_set_on
    government.leader_born = int(step.y) if step.y > 0.0 else government.leader_born
    if more.op == MORE:
        government.term = more.a
        if more.b != history.NO_CHARACTER:
            give_character(world, setting, step.a, more.b)
