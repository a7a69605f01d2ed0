"""Effects that end, merge, split and rename states.

The rows of `world.states` are fixed: a successor is declared beforehand and absent until it is needed, and a state that has ended
keeps its row. Population, GDP and forces move by `sim.rules.world.transfers`, so they persist when the dated series are reloaded.
"""

from sim.rules.compiler import rule
from sim.rules.living_history.holdings import note_deed
from sim.rules.script.opcodes import DISSOLVE, MERGE, RENAME
from sim.rules.script.state_business import close_business
from sim.rules.script.state_estate import close_for_good, end_relations, pass_bases, pass_claims, pass_memberships, pass_units
from sim.rules.vocab import history, kinds
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.disputes import leave_dispute
from sim.rules.world.garrisons import own_army, pass_garrisons
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import has_installed
from sim.rules.world.transfers import peacetime_army, resize


@rule
def change_state(world: WorldRows, setting: SettingRows, line: int, event: int) -> None:
    """Apply `dissolve`, `merge`, `split` or `rename`. Do nothing if the state or its heir does not exist today."""
    step = setting.instructions[line]
    if world.states[step.a].present == 0:
        return
    if step.op == RENAME:
        world.states[step.a].name_number = step.b + 1
        if step.c == 1:
            world.states[step.a].flag_number = step.b + 1
        log_event(world, kinds.E_RENAMED, who=step.a, detail=step.b)
    elif step.op != DISSOLVE and step.op != MERGE:
        split(world, setting, line, event)
    elif step.b < 0 or world.states[step.b].present == 1:
        if step.op == MERGE:
            add_share(world, step.b, step.a, 1.0)
        log_event(world, kinds.E_MERGED if step.op == MERGE else kinds.E_DISSOLVED, who=step.a, whom=step.b)
        is_added = step.op == MERGE and event >= 0 and setting.recorded[event].is_added == 1
        if is_added and not has_installed(world, step.b, step.a):  # that conquest has been answered
            note_deed(world, setting, step.b, history.OF_ANNEXATION, step.a)
        end_state(world, step.a, step.b, step.c == 1)


@rule
def add_share(world: WorldRows, state: int, source: int, share: float) -> None:
    """Add a share of the population, GDP, forces and treasury of `source` to a state. The source is left unchanged."""
    to, of = world.states[state], world.states[source]
    kept = float(to.present)  # a new state's own series give only the trend
    population, gdp = kept * to.population + share * of.population, kept * to.gdp + share * of.gdp
    resize(world, state, population, gdp, kept * peacetime_army(world, state) + share * own_army(world, source))
    to.treasury = kept * to.treasury + share * of.treasury


@rule
def end_state(world: WorldRows, state: int, heir: int, passes_seats: bool) -> None:
    """End a state today. `heir` (-1 for none) gets its land, bases and disputes, and with `passes_seats` its memberships."""
    record = world.states[state]
    pass_memberships(world, state, heir if passes_seats else -1)
    close_business(world, state)
    pass_bases(world, state, heir)
    pass_units(world, state, heir)
    pass_garrisons(world, state, heir)
    pass_claims(world, state, heir)
    end_relations(world, state)
    resize(world, state, 0.0, 0.0, 0.0)
    record.treasury, record.troops_abroad = 0.0, 0.0
    record.present, record.ended, record.ended_on, record.heir = 0, 1, world.now[0].day, heir
    world.now[0].states_ended += 1
    log_event(world, kinds.E_STATE_ENDED, who=state, whom=heir)
    schedule_wakeup(world, world.now[0].day)


@rule
def split(world: WorldRows, setting: SettingRows, line: int, event: int) -> None:
    """Apply `split`: create the successors with their shares and land. The state keeps the rest, or ends if it has an heir."""
    step = setting.instructions[line]
    state, record, rest = step.a, world.states[step.a], 1.0
    for part in range(line + 1, line + 1 + step.b):
        more = setting.instructions[part]
        if more.b >= 0:
            hand_on_piece(world, more.b, state, more.a)
            continue
        rest -= more.x
        add_share(world, more.a, state, more.x)
        log_event(world, kinds.E_SPLIT, who=more.a, whom=state, value=more.x)
        if world.states[more.a].present == 0:
            found_state(world, more.a, event)
        rival = step.c if step.c >= 0 else state
        if step.x > 0.0 and more.a != rival:
            leave_dispute(world, setting, rival, more.a)
    if step.c >= 0:
        log_event(world, kinds.E_DISSOLVED, who=state, whom=step.c if step.y > 0.0 else -1)
        end_state(world, state, step.c, step.y > 0.0)
    else:
        resize(world, state, rest * record.population, rest * record.gdp, rest * peacetime_army(world, state))
        record.treasury *= rest


@rule
def found_state(world: WorldRows, state: int, event: int) -> None:
    """Create a successor state under an interim government."""
    world.states[state].present = 1
    world.states[state].leader_since = world.now[0].day
    world.governments[state].regime, world.governments[state].on_record = history.INTERIM, 0
    log_event(world, kinds.E_APPEARED, who=state, subject=event)


@rule
def hand_on_piece(world: WorldRows, index: int, state: int, successor: int) -> None:
    """Give a successor a piece of the map with the foreign bases on it. An occupier keeps control."""
    piece, today = world.pieces[index], world.now[0].day
    piece.owner, piece.owned_since = successor, today
    if piece.control == state:
        piece.control, piece.held_since = successor, today
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.piece == index and record.host == state:
            if record.holder == successor:
                close_for_good(world, base, False)
            else:
                record.host = successor
