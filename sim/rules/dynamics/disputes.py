"""Random generation of crises: clashes over declared disputes, and internal crises."""

from sim.rules.compiler import rule
from sim.rules.dynamics.hazards import WHO_BEGINS, comes_up, decay_of, drawn_intensity, drawn_rate, is_running, may_come_up
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import log, logistic, share
from sim.rules.vocab.calendar import NEVER, week_of
from sim.rules.world.pools import open_crisis
from sim.rules.world.queries import (
    appeal_organisation,
    can_attack,
    governs_no_land,
    has_ended,
    is_member,
    rebels_govern,
    strength,
)
from sim.rules.world.rng import L_DISPUTE, L_HAZARD, derive_key, partial_key, random_uniform, uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

MODELLED = sum(1 << kind for kind in (kinds.AGGRESSION, kinds.BORDER_CLASH, kinds.UNREST, kinds.INSURGENCY, kinds.COUP))
"""The kinds of crisis that living history generates itself, as a bit mask. Hazards of these kinds are then not used."""


@rule
def deterred(world: WorldRows, setting: SettingRows, aggressor: int, target: int) -> float:
    """Return the share of an outsider's attacks that the target's alliance deters by credibility, air defence and command."""
    p = setting.parameters[0]
    organisation = appeal_organisation(world, target)
    if organisation < 0 or is_member(world, organisation, aggressor):
        return 0.0
    if world.rungs[organisation, kinds.COLLECTIVE_DEFENCE].rung == 0:
        return 0.0
    group = world.organisations[organisation]
    means = 1.0 + p.deterrence_air_defence * group.air_defence + p.deterrence_command * group.interoperability
    return share(p.deterrence * group.credibility * means)


@rule
def first_shot_by(world: WorldRows, setting: SettingRows, dispute: int, u: float) -> int:
    """Return the side of a dispute that opens fire: the designated initiator, else more often the stronger and bolder."""
    record = world.disputes[dispute]
    first, second = record.first, record.second
    forces = log((1.0 + strength(world, first)) / (1.0 + strength(world, second)))
    leaning = setting.parameters[0].clash_strength * forces + world.states[first].boldness - world.states[second].boldness
    if record.first_initiates == 1 or u < logistic(leaning):
        return first
    return second


@rule
def clash(world: WorldRows, setting: SettingRows, dispute: int, hazard: int, rate: float, key: int) -> None:
    """Sample this week's clash over a dispute. Severity, tension and boldness raise the rate; the target's alliance lowers it.

    `key` is the RNG key that all disputes share this week.
    """
    record = world.disputes[dispute]
    p = setting.parameters[0]
    row = setting.hazards[hazard]
    u = uniform_for_key(key, record.number, row.number)
    heat = max(0.0, 1.0 + p.clash_tension * (2.0 * record.tension - 1.0))
    rate *= record.severity * heat
    if not comes_up(u, rate * (1.0 + p.clash_boldness)):
        return
    if world.states[record.first].present == 0 or world.states[record.second].present == 0:
        return
    occasion = derive_key(record.number, week_of(world.now[0].day), row.number)
    begins = random_uniform(world.now[0].seed, L_DISPUTE, occasion, record.number, WHO_BEGINS)
    aggressor = first_shot_by(world, setting, dispute, begins)
    target = record.second if aggressor == record.first else record.first
    rate *= max(0.0, 1.0 + p.clash_boldness * world.states[aggressor].boldness)
    rate *= 1.0 - deterred(world, setting, aggressor, target)
    if not comes_up(u, rate) or is_running(world, row.kind, target, dispute):
        return
    clarity = p.drawn_clarity if record.delimited == 1 else p.disputed_clarity
    intensity = drawn_intensity(world, setting, hazard, occasion, record.number)
    if not can_attack(world, setting, aggressor, row.kind, intensity) or world.states[target].occupied == 1:
        return
    decay = decay_of(setting, row.kind)
    record.last_clash = world.now[0].day
    record.tension = share(record.tension + p.tension_clash)
    record.usual_tension = share(record.usual_tension + p.tension_clash)
    open_crisis(
        world,
        row.kind,
        target,
        aggressor,
        intensity,
        external=row.external,
        clarity=clarity,
        on_territory=1,
        delimited=record.delimited,
        until=NEVER,
        decay=decay,
        event=-1,
        dispute=dispute,
        occasion=occasion,
    )


@rule
def instability(world: WorldRows, setting: SettingRows, hazard: int, state: int) -> float:
    """Return the multiplier on a hazard's rate for a state's condition: 1 at medium stability, and always for disasters."""
    p = setting.parameters[0]
    kind = setting.hazards[hazard].kind
    if kind == kinds.DISASTER:
        return 1.0
    record = world.states[state]
    factor = max(0.0, 1.0 + p.hazard_instability * (1.0 - 2.0 * record.stability))
    if kind == kinds.UNREST:
        factor *= 1.0 + p.hazard_protest * record.protest
    if kind == kinds.TRAFFICKING and is_member(world, world.now[0].focus, state):
        factor *= 1.0 - p.hazard_channel * world.organisations[world.now[0].focus].channel
    return factor


@rule
def worst_instability(setting: SettingRows) -> float:
    """Return the maximum of `instability`, reached at zero stability and full protest."""
    p = setting.parameters[0]
    return (1.0 + p.hazard_instability) * (1.0 + p.hazard_protest)


@rule
def maybe_open_crisis(world: WorldRows, setting: SettingRows, hazard: int, state: int, rate: float, u: float) -> None:
    """Open a crisis of one hazard in one state if its uniform number `u` triggers it this week."""
    row, number = setting.hazards[hazard], world.states[state].number
    if not comes_up(u, rate * instability(world, setting, hazard, state)) or is_running(world, row.kind, state, -1):
        return
    occasion = derive_key(number, week_of(world.now[0].day), row.number)
    intensity = drawn_intensity(world, setting, hazard, occasion, number)
    if has_ended(world, row.aggressor) or governs_no_land(world, setting, state):
        return
    if not can_attack(world, setting, row.aggressor, row.kind, intensity) or rebels_govern(world, state, row.aggressor, row.kind):
        return
    clarity = setting.parameters[0].drawn_clarity
    decay = decay_of(setting, row.kind)
    open_crisis(
        world,
        row.kind,
        target=state,
        aggressor=row.aggressor,
        intensity=intensity,
        external=row.external,
        clarity=clarity,
        on_territory=1,
        delimited=1,
        until=NEVER,
        decay=decay,
        event=-1,
        dispute=-1,
        occasion=occasion,
    )


@rule
def is_watched(world: WorldRows, state: int) -> bool:
    """Return True for a state that gets random crises: a member of the focus organisation, or a player-controlled state.

    A player's state is included so that it cannot escape crises by leaving the alliance.
    """
    return world.states[state].played == 1 or is_member(world, world.now[0].focus, state)


@rule
def sample_internal_crises(world: WorldRows, setting: SettingRows, hazard: int, rate: float, key: int) -> None:
    """Sample this week's crises of one hazard in every eligible state. `key` is their shared RNG key.

    Most draws exceed the probability for even the least stable state, so the state's own rate is rarely computed.
    """
    row = setting.hazards[hazard]
    highest = rate * worst_instability(setting)
    for state in range(world.states.shape[0]):
        if row.state == state or (row.state < 0 and is_watched(world, state)):
            u = uniform_for_key(key, world.states[state].number, row.number)
            if may_come_up(u, highest) and world.states[state].present == 1:
                maybe_open_crisis(world, setting, hazard, state=state, rate=rate, u=u)


@rule
def draw(world: WorldRows, setting: SettingRows) -> None:
    """Sample this week's new crises, unless the run uses scripted crises only."""
    now = world.now[0]
    if now.crises_mode == kinds.SCRIPTED:
        return
    week = week_of(now.day)
    clashes, troubles = partial_key(now.seed, L_DISPUTE, week), partial_key(now.seed, L_HAZARD, week)
    for hazard in range(setting.hazards.shape[0]):
        row = setting.hazards[hazard]
        if row.rate <= 0.0 or now.day < row.since or now.day > row.until:
            continue
        if setting.history[0].mode != history.SCRIPTED and (1 << row.kind) & MODELLED != 0:
            continue
        rate = drawn_rate(world, setting, hazard)
        if row.by_dispute == 0:
            sample_internal_crises(world, setting, hazard, rate, troubles)
            continue
        for dispute in range(world.disputes.shape[0]):
            if world.disputes[dispute].since <= now.day <= world.disputes[dispute].until:
                clash(world, setting, dispute, hazard, rate=rate, key=clashes)


@rule
def cool(world: WorldRows, setting: SettingRows) -> None:
    """Apply a month of decay to dispute tension, towards its floor, and to boldness."""
    p = setting.parameters[0]
    retention = world.retention[0]
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.first < 0:
            break
        excess = record.tension - record.usual_tension
        if record.usual_tension > p.tension_floor:
            record.usual_tension = p.tension_floor + (record.usual_tension - p.tension_floor) * retention.tension
        record.tension = share(record.usual_tension + excess * retention.tension)
    for state in range(world.states.shape[0]):
        world.states[state].boldness *= retention.boldness
