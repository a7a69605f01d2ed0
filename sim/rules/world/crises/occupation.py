"""The occupation of a whole country. It lasts while another state holds the piece of the map that has the state's id."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.contingents import AS_ORDERED
from sim.rules.vocab.theatre import RUNNING, TERRITORY_LOST
from sim.rules.world.chronicle import log_event
from sim.rules.world.forces import withdraw_contingent
from sim.rules.world.pools import end_crisis
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.transfers import peacetime_army, set_army


@rule
def country_of(setting: SettingRows, crisis: CrisisRow) -> int:
    """Return the state in which a crisis is fought: its target, unless the scenario names another."""
    country = setting.grounds[crisis.ground].country if crisis.ground >= 0 else 0
    return country - 1 if country > 0 else crisis.target


@rule
def holder_of(world: WorldRows, piece: int) -> int:
    """Return the state to which this run has given control, or else ownership, of a piece. Negative if there is none."""
    record = world.pieces[piece]
    return record.control if record.control >= -1 else record.owner


@rule
def lay_down_arms(world: WorldRows, state: int, occupier: int) -> None:
    """End the wars and clashes of a state that has lost its army, and take its contingents out of all forces."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        is_war = record.kind == kinds.AGGRESSION or record.kind == kinds.BORDER_CLASH
        if record.stage == kinds.CRISIS_OPEN and is_war and (record.target == state or record.aggressor == state):
            is_running = record.theatre >= 0 and world.theatres[record.theatre].outcome == RUNNING
            if is_running and record.aggressor == occupier:
                world.theatres[record.theatre].ends = TERRITORY_LOST
            end_crisis(world, crisis)
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0 and world.contingents[force, state].troops > 0.0:
            withdraw_contingent(world, force, state, reason=AS_ORDERED)


@rarely_called
@rule
def review_occupation(world: WorldRows, piece: int) -> None:
    """Begin or end an occupation after a piece has changed hands, if it is a whole country."""
    holder = holder_of(world, piece)
    for state in range(world.states.shape[0]):
        record = world.states[state]
        if record.number != world.pieces[piece].number:
            continue
        occupied = 1 if record.present == 1 and holder >= 0 and holder != state else 0
        if occupied != record.occupied:
            record.occupied = occupied
            set_army(world, state, peacetime_army(world, state))
            if occupied == 1:
                log_event(world, kinds.E_OCCUPIED, who=state, whom=holder)
                lay_down_arms(world, state, holder)
            elif record.present == 1:
                log_event(world, kinds.E_LIBERATED, who=state)


@rule
def review_occupations(world: WorldRows) -> None:
    """Review every country after a state has ended or split, which passes on its land."""
    for piece in range(world.pieces.shape[0]):
        review_occupation(world, piece)
