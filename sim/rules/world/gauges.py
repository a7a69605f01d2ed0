"""The gauges by which a short start and a what-if's fight are scored: security, office and independence.

They only keep the score. What a bill does to the world is applied where it is incurred, for every state alike.
"""

from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import clamp
from sim.rules.vocab.calendars import FULL
from sim.rules.world.calendars import has_calendar
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def has_gauges(world: WorldRows, state: int) -> bool:
    """Return True for a state that follows a calendar, and for every state in a what-if's game."""
    return state >= 0 and (world.main_fight[0].has_gauges == 1 or has_calendar(world, state))


@rule
def charge_gauges(world: WorldRows, state: int, office: float, independence: float) -> None:
    """Take points from a state's gauges, if it has any. Negative points are a gain."""
    if has_gauges(world, state):
        outcomes = world.outcomes[state]
        outcomes.office = clamp(outcomes.office - office, 0.0, FULL)
        outcomes.independence = clamp(outcomes.independence - independence, 0.0, FULL)


@rule
def charge_call_up(world: WorldRows, setting: SettingRows, state: int, share: float) -> None:
    """Charge a government for calling up a share of the troops with which it began a fight."""
    p = setting.parameters[0]
    charge_gauges(world, state, share * (p.gauge_call_up if world.main_fight[0].has_gauges == 1 else p.calendar_call_up), 0.0)


@rule
def cost_of_defeat(setting: SettingRows, security: float) -> float:
    """Return the office that a crisis costs if it leaves this much security."""
    return setting.parameters[0].calendar_defeat * max(0.0, setting.parameters[0].calendar_safe - security)
