"""What a change of leader brings: a regime, an orientation and a calendar."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history import coefficients
from sim.rules.living_history.character import end_character
from sim.rules.living_history.course import follows_record, hold_democracy, leave_course, review_course
from sim.rules.living_history.falls import end_government
from sim.rules.living_history.governments import establishment
from sim.rules.living_history.holdings import watch
from sim.rules.living_history.successions import schedule_election
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import clamp, share
from sim.rules.vocab.calendar import year_of
from sim.rules.world.alignment import is_patron, lean, sides_with_rival, turn_from
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.lasting import DEPENDENCE, shift_affinity_for_good, shift_baseline
from sim.rules.world.memberships import set_status
from sim.rules.world.queries import in_force
from sim.rules.world.rng import L_LEADER, derive_key, normal, random_uniform
from sim.rules.world.row_types import ChronicleRow, SettingRows, WorldRows
from sim.rules.world.succession import count_fall, has_installed, serves_outsider

REGIME, ORIENTATION = 1, 2
"""RNG steps."""
NOTICEABLE_TURN = 0.1
"""The smallest change of orientation that the chronicle reports."""
SERVILE = 0.8
"""The least dependence of an imposed government on its maker, whatever its country feels. An assumption."""
LEAST_DEMOCRACY, MOST_AUTOCRACY = 0.35, 0.6
"""The democracy index below which a democracy has become personal rule, and above which any other regime is a democracy."""


@rule
def change_regime(world: WorldRows, state: int, regime: int) -> None:
    """Give a state another regime, and log it."""
    if world.governments[state].regime != regime:
        world.governments[state].regime = regime
        schedule_election(world, state, world.now[0].day)
        log_event(world, kinds.E_REGIME, who=state, detail=regime)


@rule
def found_regime(world: WorldRows, state: int, regime: int) -> None:
    """Change a state's regime. Its democracy index takes the new regime's typical value."""
    if world.governments[state].regime != regime:
        change_regime(world, state, regime)
        hold_democracy(world, state, coefficients.USUAL_DEMOCRACY[regime])


@rule
def follow_democracy_index(world: WorldRows, state: int) -> None:
    """Without recorded leaders, change the regime when the democracy index crosses a threshold."""
    government, index = world.governments[state], world.states[state].democracy
    is_democracy, last = government.regime == history.DEMOCRACY, government.last_democracy
    if (is_democracy and index < LEAST_DEMOCRACY <= last) or (not is_democracy and 0.0 < last <= MOST_AUTOCRACY < index):
        change_regime(world, state, history.PERSONAL if is_democracy else history.DEMOCRACY)
        government.recorded_regime = government.regime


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
def turn_between_patrons(world: WorldRows, setting: SettingRows, state: int, turn: float) -> None:
    """Add `turn` to a state's orientation and to its affinity with the second patron, and take it from that with the first."""
    world.governments[state].orientation += turn
    shift_affinity_for_good(world, setting, state, setting.history[0].first_patron, -turn)
    shift_affinity_for_good(world, setting, state, setting.history[0].second_patron, turn)


@rule
def reorient(world: WorldRows, setting: SettingRows, state: int, turn: float) -> None:
    """Move a state towards the second patron (`turn` above 0) or the first, which changes its affinity with both for good."""
    first, second, government = setting.history[0].first_patron, setting.history[0].second_patron, world.governments[state]
    if first < 0 or state in (first, second) or world.states[state].great_power == 1:
        return
    turn = clamp(government.orientation + turn, -1.0, 1.0) - government.orientation
    turn_between_patrons(world, setting, state, turn)
    if abs(turn) >= NOTICEABLE_TURN and world.states[second if turn > 0.0 else first].ended == 0:
        log_event(world, kinds.E_REALIGNED, who=state, whom=second if turn > 0.0 else first, value=abs(turn))


@rule
def last_attacker(world: WorldRows, state: int) -> int:
    """Return the state that has most recently attacked another in this run, or -1."""
    attacker, latest = -1, world.now[0].first_day - 1
    for other in range(world.states.shape[0]):
        if world.feuds[other, state].last_attack > latest:
            attacker, latest = other, world.feuds[other, state].last_attack
    return attacker


@rule
def succeed(world: WorldRows, setting: SettingRows, state: int, how: int, backer: int) -> None:
    """Draw the regime and orientation of a leader whom the scenario did not script."""
    p, now, government = setting.parameters[0], world.now[0], world.governments[state]
    occasion = derive_key(world.states[state].number, year_of(now.day), how)
    has_fallen = how == kinds.OUSTED or how == kinds.DEPOSED
    if has_fallen or not follows_record(world, setting, state):
        watch(world, setting, state)
    if has_fallen:
        leave_course(world, setting, state, history.UNRECORDED_FALL, patron=-1)
        count_fall(world, state)
        end_government(world, setting, state)
        schedule_election(world, state, now.day)
        world.states[state].stability = share(world.states[state].stability - p.fall_stability)
    if has_fallen or how == kinds.VOTED_OUT:
        end_character(world, setting, state)
    if follows_record(world, setting, state) and government.regime != history.INTERIM:
        return  # the record says that the course was kept; an interim government, as that of a new state, has none
    is_beaten = government.lost_on == now.day and government.lost_by == history.BY_DEFEAT
    is_orderly = is_beaten and government.regime == history.DEMOCRACY  # a lost war ends a cabinet, not the constitution
    if how == kinds.DEPOSED:
        found_regime(world, state, history.MILITARY)
    elif is_beaten and backer >= 0:  # a conqueror installs a caretaker if it is a democracy, and else a strongman
        found_regime(world, state, history.INTERIM if world.governments[backer].regime == history.DEMOCRACY else history.PERSONAL)
    elif (how == kinds.OUSTED and not is_orderly) or government.regime == history.INTERIM:
        found_regime(world, state, regime_after_fall(random_uniform(now.seed, L_LEADER, occasion, REGIME, 0)))
    turn, invader = normal(random_uniform(now.seed, L_LEADER, occasion, ORIENTATION, 0)), last_attacker(world, state)
    if is_patron(setting, backer):
        turn = -abs(turn) if backer == setting.history[0].first_patron else abs(turn)
    elif backer >= 0:
        turn = -abs(turn) if lean(world, setting, backer) < lean(world, setting, state) else abs(turn)
    elif is_patron(setting, invader) and (is_beaten or world.pairs[invader, state].invaders > 0.0):  # nobody turns to an invader
        turn = abs(turn) if invader == setting.history[0].first_patron else -abs(turn)
    spread = p.orientation_after_fall if has_fallen else p.orientation_after_succession
    if how == kinds.VOTED_OUT:  # an opposition breaks with the past, except where both parties share a foreign policy
        spread += (p.orientation_after_fall - spread) * (1.0 - establishment(world.states[state], government, year_of(now.day)))
    before = lean(world, setting, state)
    reorient(world, setting, state, turn * spread)
    if is_beaten:  # a turn that a war brings is no defection, or each war would be the cause of the next
        government.usual_lean += lean(world, setting, state) - before
    if backer >= 0 and has_installed(world, backer, state):
        more = max(0.0, SERVILE - world.pairs[state, backer].dependence)
        world.pairs[state, backer].dependence += more
        shift_baseline(world, setting, state, backer, which=DEPENDENCE, amount=more)


@rarely_called
@rule
def break_with_allies(world: WorldRows, setting: SettingRows, state: int) -> None:
    """After a fall, freeze the seat of a government that defects from an alliance's leader, or that an outsider installed."""
    for organisation in range(world.organisations.shape[0]):
        group, seat = world.organisations[organisation], world.seats[organisation, state]
        is_imposed = serves_outsider(world, organisation, state)
        if is_imposed and seat.status == kinds.SIGNATORY:
            set_status(world, organisation, state, kinds.OUTSIDE, kinds.E_STATUS_LAPSED)
        elif group.kind == kinds.ALLIANCE and seat.status == kinds.MEMBER and group.leading != state:
            if in_force(world, organisation) and (is_imposed or turn_from(world, setting, state, group.leading) >= 1.0):
                seat.grievance, seat.moved_on = max(seat.grievance, setting.parameters[0].rupture_grievance), world.now[0].day
                set_status(world, organisation, state, kinds.FROZEN, kinds.E_FROZE)
                schedule_wakeup(world, world.now[0].day + 1)  # an office that it held falls vacant


@rule
def note_scripted_change(world: WorldRows, setting: SettingRows, state: int, event: int) -> None:
    """Note whether a scripted arrival or exit of a leader is the recorded one. `event` is -1 for a card's effect."""
    government = world.governments[state]
    if event >= 0 and setting.recorded[event].in_record == 1:
        government.on_record = 1
        if government.on_course == 1 and setting.recorded[event].regime != history.NO_REGIME:
            government.recorded_regime = government.regime
        return
    government.on_record = 0
    if government.last_fall == world.now[0].day:
        leave_course(world, setting, state, history.UNRECORDED_FALL, patron=-1)


@rule
def note_leader(world: WorldRows, setting: SettingRows, row: ChronicleRow) -> None:
    """Apply what follows from a new leader."""
    state, government = row.who, world.governments[row.who]
    if row.detail == kinds.NO_EXIT:
        note_scripted_change(world, setting, state, row.subject)
        schedule_election(world, state, world.now[0].day)
    else:
        government.on_record = 0
        succeed(world, setting, state, row.detail, row.whom)
    review_course(world, setting, state)
    seat = world.seats[world.now[0].focus, state]
    if seat.attachment > 0.0 and sides_with_rival(world, setting, state, world.organisations[world.now[0].focus].leading):
        seat.attachment = 0.0  # those were its predecessor's reasons to belong
    if government.last_fall == world.now[0].day and world.states[state].played == 0:
        break_with_allies(world, setting, state)
    if government.on_course == 0 and row.detail == kinds.NO_EXIT and government.regime_set_on == world.now[0].day:
        hold_democracy(world, state, coefficients.USUAL_DEMOCRACY[government.regime])
