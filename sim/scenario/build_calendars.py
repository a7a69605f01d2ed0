"""Fill the tables of a scenario's calendar."""

from sim.scenario.build_law import NOBODY
from sim.scenario.load import LoadedScenario
from sim.scenario.models.calendars import BillEntry
from sim.vocab import calendars, kinds
from sim.vocab.calendar import NEVER
from sim.world.layout import Setting, World


def fill_calendar(world: World, setting: Setting, loaded: LoadedScenario) -> None:
    """Fill the calendar's static data, and let it wait for its first day. Without one, it is never due."""
    calendar, names = loaded.scenario.calendar, loaded.names
    world.calendar["due"] = NEVER
    world.calendar["state"] = world.calendar["defender"] = world.calendar["courted"] = NOBODY
    setting.ally_definitions["sways"] = NOBODY
    if calendar is None:
        return
    world.calendar["stage"], world.calendar["state"] = calendars.WAITING, names.state(calendar.state)
    world.calendar["due"] = calendar.opens.toordinal()
    event = names.event(calendar.crisis.event)
    setting.calendar_plan[0] = (
        names.state(calendar.rival.state),
        names.state(calendar.abroad.to if calendar.abroad else None),
        event,
        setting.script["effects"][event],  # an event's `crisis` is its first effect
        kinds.INSTRUMENTS.index(calendar.crisis.measure),
        calendar.crisis.until.toordinal(),
        calendar.office,
        calendar.independence,
    )
    setting.calendar_steps[:] = [*map(tuple, loaded.script.calendar.steps)]
    setting.ask_definitions[:] = [*map(tuple, loaded.script.calendar.asks)]
    for index, motion in enumerate(calendar.motions.values()):
        setting.motion_definitions[index] = (1, motion.ease, motion.stance, motion.dissent)
    for state, ally in calendar.allies.items():
        bill = ally.phone.bill if ally.phone else BillEntry()
        row = (ally.lean, names.state(ally.sways), ally.phone is not None, bill.office, bill.independence, bill.troops)
        setting.ally_definitions[names.state(state)] = row
