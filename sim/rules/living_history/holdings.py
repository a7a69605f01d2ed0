"""What each state holds and fears in another. It is noted before a change that the record lacks, and answered on the same day."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.crises.expeditions import is_on_expedition
from sim.rules.world.crises.stakes import weight_of_bases
from sim.rules.world.queries import in_force, strength
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def alliance_led(world: WorldRows, leader: int, state: int) -> int:
    """Return an alliance that one state leads and in which another is an active member, or -1."""
    for organisation in range(world.organisations.shape[0]):
        group = world.organisations[organisation]
        if group.leading == leader and group.kind == kinds.ALLIANCE and in_force(world, organisation):
            if world.seats[organisation, state].status == kinds.MEMBER:
                return organisation
    return -1


@rule
def menace_of(world: WorldRows, setting: SettingRows, state: int, observer: int) -> float:
    """Return the share of a state's troops in the strength of both, as far as they stand in a country next to the observer."""
    near = strength(world, state) * setting.roads[state, observer].neighbours
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.holder == state and record.status == kinds.BASE_OPEN and record.host != observer:
            near += record.personnel * setting.roads[record.host, observer].neighbours
    for force in range(world.now[0].deployments_used):
        host = world.deployments[force].host
        if is_on_expedition(world.deployments[force]) and host != observer:
            near += world.contingents[force, state].troops * setting.roads[host, observer].neighbours
    return ratio(near, near + strength(world, observer))


@rarely_called
@rule
def watch(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Note where all others stand with a state that is about to change, unless they have already done so today."""
    government = world.governments[state]
    if government.is_watched == 1 or setting.history[0].mode != history.LIVING or world.states[state].present == 0:
        return
    government.is_watched, government.deed, world.now[0].is_watching = 1, history.NO_ALARM, 1
    government.noted_hardness = history.HARDNESS[government.character]
    for observer in range(world.states.shape[0]):
        noted = world.feuds[observer, state]
        noted.bases, noted.alliance = weight_of_bases(world, setting, observer, state), alliance_led(world, observer, state)
        noted.menace, noted.affinity = menace_of(world, setting, state, observer), world.pairs[observer, state].affinity


@rarely_called
@rule
def watch_all(world: WorldRows, setting: SettingRows) -> None:
    """Call `watch` before an author's event, which may change any state."""
    for state in range(world.states.shape[0]):
        watch(world, setting, state)


@rarely_called
@rule
def watch_seat(world: WorldRows, setting: SettingRows, state: int, organisation: int, before: int) -> None:
    """Call `watch` for a state whose status in an organisation has already changed today."""
    seat = world.seats[organisation, state]
    status, seat.status = seat.status, before
    watch(world, setting, state)
    seat.status = status


@rarely_called
@rule
def note_deed(world: WorldRows, setting: SettingRows, state: int, deed: int, victim: int) -> None:
    """Note a war or a conquest (`history.ALARMS`), which shows what a state's army is for."""
    watch(world, setting, state)
    government = world.governments[state]
    if government.is_watched == 1 and government.deed <= history.OF_WAR:
        government.deed, government.victim = deed, victim
