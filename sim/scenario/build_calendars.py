"""Fill the tables of a scenario's calendar."""

from sim.scenario.build_law import NOBODY
from sim.scenario.load import LoadedScenario
from sim.scenario.models.calendars import BillEntry, CalendarEntry
from sim.vocab import calendars, kinds
from sim.vocab.calendar import NEVER
from sim.world.layout import Setting, World
from sim.world.rng_keys import hash_id


def fill_calendar(world: World, setting: Setting, loaded: LoadedScenario) -> None:
    """Fill the calendar's static data, and let it wait for its first day. Without one, it is never due."""
    calendar, names = loaded.scenario.calendar, loaded.names
    world.calendar["due"] = NEVER
    world.calendar["state"] = world.calendar["defender"] = world.calendar["courted"] = world.calendar["plot"] = NOBODY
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
    fill_motions(setting, loaded, calendar)
    for state, ally in calendar.allies.items():
        bill = ally.phone.bill if ally.phone else BillEntry()
        row = (ally.lean, names.state(ally.sways), ally.phone is not None, bill.office, bill.independence, bill.troops)
        setting.ally_definitions[names.state(state)] = row


def fill_motions(setting: Setting, loaded: LoadedScenario, calendar: CalendarEntry) -> None:
    """Fill the definitions of a calendar's motions, and the members' interests in them."""
    for index, (name, motion) in enumerate(calendar.motions.items()):
        bill, acts = motion.bill, set(motion.acts or range(1, len(calendar.acts) + 1))
        setting.motion_definitions[index] = (
            1, motion.ease, motion.stance, motion.dissent, motion.weakens_rival, motion.strengthens_phone, bill.office,
            bill.independence, bill.troops, motion.plot is not None, sum(1 << (act - 1) for act in acts), hash_id(name),
        )  # fmt: skip
        for state, interest in motion.interests.items():
            setting.motion_interests["interest"][index, loaded.names.state(state)] = interest
        for state in motion.plot.targets if motion.plot else ():
            setting.motion_interests["is_target"][index, loaded.names.state(state)] = 1
