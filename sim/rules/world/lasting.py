"""Changes that persist: they move the baseline to which a quantity reverts, not only its present value."""

from sim.rules.compiler import rule
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.memberships import move_affinity
from sim.rules.world.row_types import PairStretchRow, SettingRows, StretchRow, WorldRows

AFFINITY, DEPENDENCE = 0, 1
"""The indices of affinity and dependence in `setting.pair_courses`."""


@rule
def shift_baseline(world: WorldRows, setting: SettingRows, first: int, second: int, which: int, amount: float) -> None:
    """Move the baseline of a pair's affinity or dependence. A pair without a series has none: it stays where it is put."""
    course = setting.pair_courses[first, second, which].course
    if course > 0:
        world.pair_stretches[course - 1].lasting += amount


@rule
def shift_affinity_for_good(world: WorldRows, setting: SettingRows, first: int, second: int, amount: float) -> None:
    """Change a pair's affinity and its baseline by the same amount."""
    move_affinity(world, first, second, amount)
    shift_baseline(world, setting, first, second, which=AFFINITY, amount=amount)


@rule
def hold_series(stretch: StretchRow | PairStretchRow) -> None:
    """Keep a series at its last dated value from now on. Interpolation already anticipates the next value, so it is undone."""
    stretch.slope = 0.0
    stretch.until = NEVER


@rule
def hold_at(stretch: StretchRow | PairStretchRow, level: float) -> None:
    """Keep a series at a level from now on."""
    stretch.value = level - stretch.lasting
    hold_series(stretch)


@rule
def scripted_turn(world: WorldRows, setting: SettingRows, first: int, second: int) -> float:
    """Return what lasting shifts that the record lacks have added to two states' affinity; 0 if it has no series."""
    course = setting.pair_courses[first, second, AFFINITY].course
    return world.pair_stretches[course - 1].turned if course > 0 else 0.0
