"""Effects on the scenario itself: new states, units, territory, cancelled events and the end of the game."""

from sim.rules.compiler import rule
from sim.rules.script.opcodes import APPEAR, CANCEL, END_GAME, LAND, SET_UNIT, SETTLE
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.bases import clear_bases
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.occupation import review_occupation
from sim.rules.world.row_types import WorldRows

FORMED, MOVED, DISBANDED = range(3)


@rule
def change_stage(world, step, event, amount):
    """Dispatch one of this module's effects. Choices are handled in `sim.rules.script.choices`."""
    if step.op == APPEAR:
        if world.states[step.a].present == 0:
            world.states[step.a].present = 1
            log_event(world, kinds.E_APPEARED, who=step.a, subject=event)
    elif step.op == SET_UNIT:
        change_unit(world, step, amount)
    elif step.op == LAND:
        hand_over(world, step, event)
    elif step.op == CANCEL:
        world.events[step.a].cancelled = 1
        world.due_days[step.a].day = NEVER
    elif step.op == END_GAME:
        end_game(world, step, event)
    elif step.op == SETTLE:
        settle(world, step.a, step.b, event)


@rule
def settle(world: WorldRows, first: int, second: int, event: int) -> None:
    """Apply `settle`: end two states' disputes, also those dated later, and clear their feud. A war under way goes on."""
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if (record.first == first and record.second == second) or (record.first == second and record.second == first):
            record.until, record.rivals, record.delimited = min(record.until, world.now[0].day), 0, 1
    if world.feuds.shape[0] > 1:
        world.feuds[first, second].heat, world.feuds[second, first].heat = 0.0, 0.0
    log_event(world, kinds.E_DISPUTE_SETTLED, who=first, whom=second, subject=event)


@rule
def change_unit(world, step, amount):
    """Apply `unit`: form a unit, station it in a state, or disband it. Troops on a mission return home first."""
    unit = world.units[step.a]
    today = world.now[0].day
    told = kinds.E_UNIT_FORMED
    if step.b == FORMED:
        unit.since = today
        unit.until = NEVER
        if amount > 0.0:
            unit.personnel = amount
        if step.c >= 0:
            unit.home = step.c
    elif step.b == MOVED:
        unit.home = step.c
        told = kinds.E_UNIT_MOVED
    else:
        unit.until = today
        told = kinds.E_UNIT_DISBANDED
    log_event(world, told, who=unit.owner, whom=unit.home, organisation=unit.organisation, subject=step.a, value=unit.personnel)


@rule
def hand_over(world, step, event):
    """Apply `land`: give ownership or control of a map piece to a state, or to none (-1), as of today."""
    piece = world.pieces[step.a]
    today = world.now[0].day
    if step.b == kinds.OWNER:
        piece.owner = step.c
        piece.owned_since = today
    else:
        piece.control = step.c
        piece.held_since = today
    log_event(world, kinds.E_LAND, who=step.c, subject=step.a, detail=step.b, value=float(event))
    if step.b == kinds.CONTROL:
        clear_bases(world, step.a, step.c)
    review_occupation(world, step.a)


@rule
def end_game(world, step, event):
    """Apply `end_game`; only the first outcome counts. The run continues to its last day so that measures stay comparable."""
    now = world.now[0]
    if now.over_on == 0:
        now.over_on = now.day
        now.outcome = step.b
        now.outcome_state = step.a
        now.outcome_event = event
        log_event(world, kinds.E_GAME_OVER, who=step.a, subject=event, detail=step.b)
