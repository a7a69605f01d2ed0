"""The quantities of a state that are more than a stored number: a dated series, a calendar or its ties depend on them."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.dynamics.trends import reload_state
from sim.rules.living_history.course import hold_democracy, note_recorded_shift, note_turn, review_course
from sim.rules.living_history.new_governments import change_regime, turn_between_patrons
from sim.rules.script import opcodes
from sim.rules.vocab import history
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.vocab.calendar import civil, is_new_year, ordinal
from sim.rules.world.alignment import is_patron
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.tables.setting import T_DEMOCRACY
from sim.rules.world.transfers import peacetime_army, resize

BLAME = 0.5
"""The legitimacy that a government loses or gains with a sudden change of GDP, per share of the larger value. An assumption.

The fitted risks count growth only up to that of an ordinary recession, so they would hardly notice a crash.
"""
LARGEST = 1e18
"""The most persons or USD of a state, so that growth that an event repeats cannot overflow."""


@rarely_called
@rule
def read_from_date(world: WorldRows, op: int, state: int) -> float:
    """Return `leader_age`, `troops_at_home` or `party_army`."""
    today, record = world.now[0].day, world.states[state]
    if op == opcodes.LEADER_AGE:
        year, month, day = civil(today)
        born, birth_month, birth_day = civil(world.governments[state].leader_born)
        is_early = month < birth_month or (month == birth_month and day < birth_day)
        return float(max(0, year - born - (1 if is_early else 0)))
    since = record.at_home_since if op == opcodes.TROOPS_AT_HOME else record.party_army_since
    return 1.0 if 0 < since <= today else 0.0


@rule
def write_as_date(world: WorldRows, op: int, state: int, value: float) -> None:
    """Set `leader_age`, `troops_at_home` or `party_army`. A later day that the state declares no longer applies."""
    today, record = world.now[0].day, world.states[state]
    if op == opcodes.LEADER_AGE:
        born, month, day = civil(world.governments[state].leader_born)
        older = min(max(0.0, value) - read_from_date(world, op, state), float(born - 1))
        world.governments[state].leader_born = ordinal(int(float(born) - older + 0.5), month, day)
    elif value == 0.0 or read_from_date(world, op, state) == 0.0:
        if op == opcodes.TROOPS_AT_HOME:
            record.at_home_since = today if value != 0.0 else 0
        else:
            record.party_army_since = today if value != 0.0 else 0


@rule
def changed(op: int, before: float, amount: float) -> float:
    """Return a value after `set`, `shift` or a shift by a share of itself."""
    if op == opcodes.SET:
        return amount
    return before + (amount * before if op == opcodes.SCALE else amount)


@rule
def begin_year_early(world: WorldRows, setting: SettingRows, state: int) -> None:
    """On 1 January, load a state's new figures now. The script runs first, and they would replace its result the same day."""
    if is_new_year(world.now[0].day):
        reload_state(world, setting, state)


@rule
def change_size(world: WorldRows, op: int, which: int, state: int, amount: float) -> None:
    """Change population, GDP or forces for good. Garrisons stay as they are; an occupied state gets its new army when freed."""
    record, garrisons = world.states[state], world.resources[state].troops_commanded
    population, gdp, forces = record.population, record.gdp, peacetime_army(world, state)
    if which == opcodes.POPULATION:
        population = changed(op, population, amount)
    elif which == opcodes.GDP:
        gdp = changed(op, gdp, amount)
        record.legitimacy = share(record.legitimacy + BLAME * ratio(max(0.0, gdp) - record.gdp, max(gdp, record.gdp)))
    else:
        forces = changed(op, forces + garrisons, amount) - garrisons
    resize(world, state, clamp(population, 0.0, LARGEST), clamp(gdp, 0.0, LARGEST), clamp(forces, 0.0, LARGEST))


@rule
def change_democracy(world: WorldRows, op: int, state: int, index: float) -> None:
    """Give a state another democracy index. `set` ends its series, and `shift` moves all of it."""
    if op == opcodes.SET:
        hold_democracy(world, state, index)
    else:
        world.stretches[state, T_DEMOCRACY].lasting += index - world.states[state].democracy
        world.states[state].democracy = index


@rule
def set_regime(world: WorldRows, setting: SettingRows, state: int, regime: int, is_recorded: bool) -> None:
    """Give a state another regime under the same leader. Unless the record has that change, it may be a change of course."""
    change_regime(world, state, regime)
    if is_recorded:
        world.governments[state].recorded_regime = regime
    if setting.history[0].mode == history.LIVING:
        review_course(world, setting, state)


@rule
def set_orientation(world: WorldRows, setting: SettingRows, state: int, orientation: float, is_recorded: bool) -> None:
    """Give a state another orientation, which moves its affinities with both patrons for good."""
    patrons, turn = setting.history[0], orientation - world.governments[state].orientation
    if patrons.first_patron >= 0 and not is_patron(setting, state):
        turn_between_patrons(world, setting, state, turn)
        if is_recorded:
            note_recorded_shift(world, setting, state, patrons.first_patron, -turn)
            note_recorded_shift(world, setting, state, patrons.second_patron, turn)
        else:
            note_turn(world, setting, state, patrons.first_patron, -turn)
            note_turn(world, setting, state, patrons.second_patron, turn)
    world.governments[state].orientation = orientation
