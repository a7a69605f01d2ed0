"""What attacks and changes of government leave behind. They are read from the chronicle, whoever caused them."""

from sim.compiler import rule
from sim.living import coefficients
from sim.living.record import diverge
from sim.vocab import history, kinds, theatre
from sim.vocab.arithmetic import clamp, share
from sim.vocab.calendar import year_of
from sim.world.chronicle import log_event
from sim.world.disputes import dispute_between, leave_dispute
from sim.world.lasting import hold_series, shift_affinity_for_good
from sim.world.pools import crisis_slot
from sim.world.rng import L_LEADER, L_RECORD, derive_key, normal, random_uniform
from sim.world.row_types import ChronicleRow, SettingRows, WorldRows
from sim.world.succession import count_fall, install_leader, lose_office
from sim.world.tables import setting as layout_setting

REGIME, ORIENTATION, RIVALRY = 1, 2, 3
"""RNG steps."""
DEADLY = 0.3
"""The intensity from which a clash has deaths."""
NOTICEABLE_TURN = 0.1
"""The smallest change of orientation that the chronicle reports."""


@rule
def change_regime(world: WorldRows, state: int, regime: int) -> None:
    """Give a state another regime. Its democracy index leaves the record for the regime's typical value."""
    if world.governments[state].regime == regime:
        return
    world.governments[state].regime = regime
    world.states[state].democracy = coefficients.USUAL_DEMOCRACY[regime]
    stretch = world.stretches[state, layout_setting.T_DEMOCRACY]
    stretch.value, stretch.lasting = coefficients.USUAL_DEMOCRACY[regime], 0.0
    hold_series(stretch)
    log_event(world, kinds.E_REGIME, who=state, detail=regime)


@rule
def regime_after_fall(u: float) -> int:
    """Return the regime that follows a fall, for a uniform number."""
    rest = u * float(coefficients.FALLS)
    for regime in range(history.INTERIM):
        rest -= float(coefficients.REGIME_AFTER_FALL[regime])
        if rest < 0.0:
            return regime
    return history.INTERIM


@rule
def reorient(world: WorldRows, setting: SettingRows, state: int, turn: float) -> None:
    """Move a state towards the second patron (`turn` above 0) or the first, which changes its affinity with both for good."""
    first, second, government = setting.history[0].first_patron, setting.history[0].second_patron, world.governments[state]
    if first < 0 or state in (first, second) or setting.traits[state].great_power == 1:
        return
    turn = clamp(government.orientation + turn, -1.0, 1.0) - government.orientation
    government.orientation += turn
    shift_affinity_for_good(world, setting, state, first, -turn)
    shift_affinity_for_good(world, setting, state, second, turn)
    if abs(turn) >= NOTICEABLE_TURN:
        log_event(world, kinds.E_REALIGNED, who=state, whom=second if turn > 0.0 else first, value=abs(turn))


@rule
def end_appeals(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Keep a fallen government's successors from repeating its appeals in the crises at home."""
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target == state and record.aggressor < 0:
            record.appeals = max(record.appeals, int(setting.parameters[0].appeals_most))


@rule
def succeed(world: WorldRows, setting: SettingRows, state: int, how: int, backer: int) -> None:
    """Draw the regime and orientation of a leader that the record does not have."""
    p, now, government = setting.parameters[0], world.now[0], world.governments[state]
    occasion = derive_key(world.states[state].number, year_of(now.day), how)
    has_fallen = how == kinds.OUSTED or how == kinds.DEPOSED
    government.on_record = 0
    diverge(world, state)
    if has_fallen:
        count_fall(world, state)
        end_appeals(world, setting, state)
        world.states[state].stability = share(world.states[state].stability - p.fall_stability)
    if how == kinds.DEPOSED:
        change_regime(world, state, history.MILITARY)
    elif how == kinds.OUSTED or (not has_fallen and government.regime == history.INTERIM):
        change_regime(world, state, regime_after_fall(random_uniform(now.seed, L_LEADER, occasion, REGIME, 0)))
    turn = normal(random_uniform(now.seed, L_LEADER, occasion, ORIENTATION, 0))
    if backer >= 0 and (backer == setting.history[0].first_patron or backer == setting.history[0].second_patron):
        turn = -abs(turn) if backer == setting.history[0].first_patron else abs(turn)
    reorient(world, setting, state, turn * (p.orientation_after_fall if has_fallen else p.orientation_after_succession))


@rule
def note_attack(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Add an attack to the pair's feud, once a year. An unrecorded war opens a dispute, and a deadly clash may begin a
    rivalry."""
    attacker, target, now = row.whom, row.who, world.now[0]
    feud = world.feuds[attacker, target]
    if feud.heat == 0.0 or year_of(feud.last_attack) < year_of(now.day):
        feud.heat += 1.0
    feud.last_attack = now.day
    crisis = crisis_slot(world, row.subject)
    if crisis < 0 or world.crises[crisis].event >= 0 or row.value < DEADLY:
        return
    becomes_rival = (
        random_uniform(now.seed, L_RECORD, world.crises[crisis].occasion, RIVALRY, 0) < setting.parameters[0].rivalry_after_clash
    )
    if (becomes_rival or row.detail == kinds.AGGRESSION) and dispute_between(world, attacker, target) < 0:
        leave_dispute(world, setting, target, attacker)
        if dispute_between(world, attacker, target) >= 0:  # the table may be full
            log_event(world, kinds.E_DISPUTE_OPENED, who=target, whom=attacker)
    dispute = dispute_between(world, attacker, target)
    if becomes_rival and dispute >= 0:
        world.disputes[dispute].rivals = 1


@rule
def note_conflict(world: WorldRows, row: ChronicleRow) -> None:
    """Note the beginning or end of an armed conflict at home. It is a new one after two quiet years."""
    crisis, government, today = crisis_slot(world, row.subject), world.governments[row.who], world.now[0].day
    if crisis >= 0 and world.crises[crisis].treaty_territory == 0:
        return
    if row.kind == kinds.E_CRISIS_OPENED and year_of(today) - year_of(government.last_conflict) > 2:
        government.rising_heat += 1.0
    government.last_conflict = today


@rule
def note_outcome(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Install the junta of a generated coup that holds. The parties to a recorded war leave the record if it ends otherwise."""
    crisis = crisis_slot(world, row.subject)
    if crisis >= 0 and world.crises[crisis].kind == kinds.COUP and world.crises[crisis].event < 0:
        if row.detail == theatre.HELD_OUT:
            lose_office(world, row.who, history.BY_COUP)
            install_leader(world, row.who, event=-1, how=kinds.DEPOSED, backer=-1, stability=0.0)
    if crisis >= 0 and world.crises[crisis].ground >= 0 and world.crises[crisis].kind == kinds.AGGRESSION:
        ends = setting.grounds[world.crises[crisis].ground].ends
        if ends != theatre.RUNNING and ends != row.detail:
            diverge(world, row.who)
            diverge(world, row.whom)


@rule
def note_events(world: WorldRows, setting: SettingRows) -> None:
    """Apply the consequences of the chronicle's new rows."""
    now = world.now[0]
    while now.history_heard < now.chronicle_written:
        row = world.chronicle[now.history_heard % world.chronicle.shape[0]]
        now.history_heard += 1
        is_opened = row.kind == kinds.E_CRISIS_OPENED
        if (is_opened or row.kind == kinds.E_CRISIS_ENDED) and row.detail == kinds.INSURGENCY:
            note_conflict(world, row)
        elif is_opened and row.whom >= 0 and (row.detail == kinds.AGGRESSION or row.detail == kinds.BORDER_CLASH):
            note_attack(world, setting, row)
        elif row.kind == kinds.E_OUTCOME:
            note_outcome(world, setting, row)
        elif row.kind == kinds.E_LEADER and row.detail != kinds.NO_EXIT:
            succeed(world, setting, row.who, row.detail, row.whom)
