"""A state's course: whether its government is still of the kind that the record has.

Dated series and deeds describe the recorded governments. They hold for any government of the same kind, whatever its leader's
name, and end with one of another kind. Time alone changes nothing.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.living_history.governments import establishment
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.alignment import is_patron, lean
from sim.rules.world.chronicle import log_event
from sim.rules.world.lasting import AFFINITY, hold_at, hold_series, shift_affinity_for_good
from sim.rules.world.rng import L_RECORD, derive_key, random_uniform
from sim.rules.world.row_types import GovernmentRow, PairStretchRow, SettingRows, WorldRows
from sim.rules.world.tables.setting import T_DEMOCRACY

CONTAGION = 5
"""An RNG step."""
WIDEST_TURN = 2.0
"""The largest turn that conditions read: from the side of one patron to that of the other."""


@rule
def has_record(world: WorldRows, setting: SettingRows) -> bool:
    """Return True while history is conditioned on a record, and False when it runs free."""
    return world.now[0].crises_mode != kinds.DRAWN and world.now[0].day <= setting.history[0].record_until


@rule
def follows_record(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return whether there is a record, and it describes this state's government."""
    return world.governments[state].on_course == 1 and has_record(world, setting)


@rule
def affinity_series(setting: SettingRows, state: int, other: int) -> int:
    """Return the index of the series of two states' affinity, or -1 if they have none. `other` may be -1."""
    return setting.pair_courses[state, other, AFFINITY].course - 1 if other >= 0 and other != state else -1


@rule
def lasting_turn(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return what unrecorded lasting shifts add to a state's affinity with the second patron, less that with the first."""
    first = affinity_series(setting, state, setting.history[0].first_patron)
    second = affinity_series(setting, state, setting.history[0].second_patron)
    turn = world.pair_stretches[second].lasting if second >= 0 else 0.0
    return turn - (world.governments[state].recorded_turn + (world.pair_stretches[first].lasting if first >= 0 else 0.0))


@rule
def unrecorded_turn(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return how far a state has turned between the patrons for good, beyond what the record has.

    The two patrons share one affinity, so a shift of it is the turn of whichever has an unrecorded leader.
    """
    government, turn = world.governments[state], lasting_turn(world, setting, state)
    if is_patron(setting, state):
        return abs(turn) if government.on_record == 0 else 0.0
    return 0.5 * abs(turn)


@rule
def note_recorded_shift(world: WorldRows, setting: SettingRows, state: int, other: int, amount: float) -> None:
    """Note a lasting shift of a state's affinity with another that is no change of course: the record's own, or a war's."""
    if is_patron(setting, other) and affinity_series(setting, state, other) >= 0:
        world.governments[state].recorded_turn += amount if other == setting.history[0].second_patron else -amount


@rule
def shift_without_turning(world: WorldRows, setting: SettingRows, state: int, other: int, amount: float) -> None:
    """Shift two states' affinity for good. That is no defection, or each war would be the cause of the next."""
    before, before_other = lean(world, setting, state), lean(world, setting, other)
    affinity = world.pairs[state, other].affinity
    shift_affinity_for_good(world, setting, other, state, amount)
    world.feuds[state, other].affinity += world.pairs[state, other].affinity - affinity  # so that nobody answers it
    world.feuds[other, state].affinity += world.pairs[state, other].affinity - affinity
    note_recorded_shift(world, setting, state, other, amount)
    note_recorded_shift(world, setting, other, state, amount)
    world.governments[state].usual_lean += lean(world, setting, state) - before
    world.governments[other].usual_lean += lean(world, setting, other) - before_other


@rule
def note_turn(world: WorldRows, setting: SettingRows, state: int, other: int, amount: float) -> None:
    """Note a lasting shift of two states' affinity that the script makes and the record lacks."""
    series = affinity_series(setting, state, other)
    if series >= 0:
        world.pair_stretches[series].turned += amount


@rule
def leave_series(setting: SettingRows, stretch: PairStretchRow, level: float) -> None:
    """Keep a pair's series at a level. After a scripted turn, it still moves wherever the record goes beyond that level.

    Otherwise the record would overtake the turn, and a shift towards hostility would leave two states friendlier.
    """
    if abs(stretch.turned) <= setting.parameters[0].course_tolerance:
        hold_at(stretch, level)
    elif stretch.bound_side == 0:
        stretch.bound, stretch.bound_side = level - stretch.lasting, 1 if stretch.turned > 0.0 else -1


@rule
def has_later_regime(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return whether the last regime that the record will give a state is of the kind that it already has."""
    day, regime = world.now[0].day, history.NO_REGIME
    for event in range(setting.script.shape[0]):
        recorded = setting.recorded[event]
        if recorded.leader_of == state and recorded.regime != history.NO_REGIME and day < setting.script[event].at < NEVER:
            day, regime = setting.script[event].at, recorded.regime
    return regime != history.NO_REGIME and (regime == history.DEMOCRACY) == (world.governments[state].regime == history.DEMOCRACY)


@rule
def anticipates_record(world: WorldRows, setting: SettingRows, patron: int, reason: int) -> bool:
    """Return whether a patron's turn, or without one its new regime, points the way that the record went."""
    series = affinity_series(setting, setting.history[0].first_patron, setting.history[0].second_patron)
    if series < 0 or abs(world.pair_stretches[series].turned) <= setting.parameters[0].course_tolerance:
        return reason == history.OTHER_REGIME and has_later_regime(world, setting, patron)
    stretch, change = world.pair_stretches[series], 0.0
    for knot in range(setting.pair_trends.shape[1]):
        if setting.pair_trends[series, knot].day < NEVER:
            change = setting.pair_trends[series, knot].value - stretch.value
    return change * stretch.turned > 0.0


@rule
def hold_democracy(world: WorldRows, state: int, index: float) -> None:
    """Set a state's democracy index, and stop it from following its series."""
    stretch = world.stretches[state, T_DEMOCRACY]
    world.states[state].democracy, stretch.value, stretch.lasting = index, index, 0.0
    hold_series(stretch)


@rule
def character_of_regime(government: GovernmentRow) -> int:
    """Return the character as which conditions read a government without one: a new democracy is liberal, and a junta a hawk."""
    usual = government.regime_left if government.regime_left != history.NO_REGIME else government.recorded_regime
    if government.regime == usual:
        return history.NO_CHARACTER
    if government.regime == history.DEMOCRACY:
        return history.LIBERAL
    return history.HAWK if government.regime == history.MILITARY else history.NO_CHARACTER


@rarely_called
@rule
def review_direction(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Note for conditions in which direction a government has left its course. On course, all three values stay 0."""
    government, patrons = world.governments[state], setting.history[0]
    if government.on_course == 1:
        return
    character, turn = government.character, lasting_turn(world, setting, state)
    if is_patron(setting, state):  # it has one series, and not two
        turn *= 2.0 if state == patrons.first_patron else -2.0
    if character == history.NO_CHARACTER:
        character = character_of_regime(government)
        turn += history.TURN[character] if government.applied_turn == 0.0 else 0.0
    elif patrons.first_patron < 0:
        turn = history.TURN[character]
    government.hardness, government.loyalty = history.HARDNESS[character], history.LOYALTY[character]
    government.turn = clamp(turn, -WIDEST_TURN, WIDEST_TURN)


@rarely_called
@rule
def leave_course(world: WorldRows, setting: SettingRows, state: int, reason: int, patron: int) -> None:
    """Take a state off its recorded course: its democracy index and its affinities with the patrons leave their series.

    They are held at their actual values, because a series already anticipates the events that may now not come. A patron that
    only anticipates the record keeps its series until its government falls. `reason` is one of `history.COURSE_CHANGES`, and
    `patron` the state whose change it follows, or -1.
    """
    government = world.governments[state]
    if government.on_course == 1:
        government.on_course, government.left_course_on = 0, world.now[0].day
        government.regime_left = government.recorded_regime
        review_direction(world, setting, state)
        if has_record(world, setting) and world.states[state].ended == 0:
            log_event(world, kinds.E_COURSE_LEFT, who=state, whom=patron, detail=reason)
            if is_patron(setting, state) and anticipates_record(world, setting, state, reason):
                government.is_ahead = 1
                return
    elif government.is_ahead == 0 or reason != history.UNRECORDED_FALL:
        return
    government.is_ahead = 0
    hold_democracy(world, state, world.states[state].democracy)
    for other in range(world.states.shape[0]):
        series = affinity_series(setting, state, other)
        if series >= 0 and (is_patron(setting, state) or is_patron(setting, other)):
            leave_series(setting, world.pair_stretches[series], world.pairs[state, other].affinity)


@rule
def has_other_regime(government: GovernmentRow) -> bool:
    """Return whether a state is a democracy where the record has none, or the reverse."""
    return (government.regime == history.DEMOCRACY) != (government.recorded_regime == history.DEMOCRACY)


@rule
def review_course(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Take a state off its course if its character, kind of regime or position between the patrons is not the recorded one."""
    government = world.governments[state]
    if government.character != history.NO_CHARACTER:
        reason = history.OTHER_REGIME if has_other_regime(government) else history.OTHER_CHARACTER
        leave_course(world, setting, state, reason, patron=-1)
    elif has_other_regime(government):
        leave_course(world, setting, state, history.OTHER_REGIME, patron=-1)
    elif unrecorded_turn(world, setting, state) > setting.parameters[0].course_tolerance:
        leave_course(world, setting, state, history.TURNED, patron=-1)
    if government.on_course == 0:
        review_direction(world, setting, state)


@rule
def follow_patron(world: WorldRows, setting: SettingRows, state: int, patron: int, year: int) -> None:
    """Let a state lose its course this year, as far as it depends on a patron that has lost its own. `patron` may be -1.

    Great powers and established democracies are nobody's dependants, whatever they buy.
    """
    if patron < 0 or world.governments[patron].on_course == 1 or world.states[state].great_power == 1:
        return
    if world.governments[patron].is_ahead == 1:  # it is the patron that the record's dependants came to have
        return
    occasion = derive_key(world.states[state].number, world.states[patron].number, year)
    chance = setting.parameters[0].course_contagion * world.pairs[state, patron].dependence
    chance *= 1.0 - establishment(world.states[state], world.governments[state], year)
    if random_uniform(world.now[0].seed, L_RECORD, occasion, CONTAGION, 0) < chance:
        leave_course(world, setting, state, history.PATRON_CHANGED, patron=patron)
