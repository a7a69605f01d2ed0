"""The key of the random numbers that an effect uses."""

from sim.rules.compiler import rule
from sim.rules.vocab.calendar import week_of
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def occasion_of(world: WorldRows, setting: SettingRows, event: int, part: int, state: int) -> int:
    """Return the key for one part of an event's effects. A card has no event (-1), so its key is the state and the week."""
    if event < 0:
        return derive_key(world.states[state].number, part, week_of(world.now[0].day))
    return derive_key(setting.script[event].number, part, world.events[event].fired)
