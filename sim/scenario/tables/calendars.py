"""Fill the tables of a scenario's calendar."""

from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import Setting, World
from sim.rules.world.rng_keys import hash_id
from sim.scenario.load import LoadedScenario
from sim.scenario.models.calendars import BillEntry, CalendarEntry
from sim.scenario.models.charters import MEASURES
from sim.scenario.tables.law import NOBODY


def fill_calendar(world: World, setting: Setting, loaded: LoadedScenario) -> None:
    """Fill the calendar's static data, and let it wait for its first day. Without one, it is never due."""
    calendar, names = loaded.scenario.calendar, loaded.names
    world.calendar["due"] = NEVER
    world.calendar["state"] = world.calendar["defender"] = world.calendar["courted"] = world.calendar["plot"] = NOBODY
    world.calendar["chapter"] = world.calendar["tour"] = world.chapters["objector"] = NOBODY
    setting.ally_definitions["sways"] = setting.calendar_plan["brigade"] = setting.appeal_terms["objector"] = NOBODY
    world.calendar["tabled"] = world.acts["crisis"] = setting.step_definitions["needs"] = NOBODY
    if calendar is None:
        return
    world.calendar["stage"], world.calendar["state"] = calendars.WAITING, names.state(calendar.state)
    world.calendar["due"] = calendar.opens.toordinal()
    tokens = calendar.tokens
    setting.calendar_plan[0] = (
        names.state(calendar.rival.state if calendar.rival else None),
        names.state(calendar.abroad.to if calendar.abroad else None),
        kinds.INSTRUMENTS.index(calendar.crisis.measure) if calendar.crisis else troops_of_campaign(loaded),
        calendar.office,
        calendar.independence,
        *brigade_fields(loaded, calendar),
        *loaded.script.calendar.brigade,
        *((tokens.count, tokens.share) if tokens else (0, 0.0)),
    )
    fill_crises(setting, loaded, calendar)
    fill_plates(setting, loaded, calendar)
    setting.calendar_steps[:] = [*map(tuple, loaded.script.calendar.steps)]
    setting.ask_definitions["holder"] = NOBODY  # of the placeholder row, if there are no asks
    for index, ask in enumerate(loaded.script.calendar.asks):
        setting.ask_definitions[index] = tuple(ask)
    fill_appeals(setting, loaded, calendar)
    fill_motions(setting, loaded, calendar)
    for state, ally in calendar.allies.items():
        bill = ally.phone.bill if ally.phone else BillEntry()
        row = (ally.lean, names.state(ally.sways), ally.phone is not None, bill.office, bill.independence, bill.troops)
        setting.ally_definitions[names.state(state)] = row


def troops_of_campaign(loaded: LoadedScenario) -> int:
    """Return the troops that a campaign's appeals ask for: the rapid reaction force, or else the strongest on the ladder."""
    ladder = [MEASURES.index(rung) for rung in loaded.scenario.organisations[loaded.scenario.focus].charter.ladder]
    return kinds.RAPID_REACTION_FORCE if kinds.RAPID_REACTION_FORCE in ladder else max({*ladder} & {*kinds.TROOPS})


def fill_crises(setting: Setting, loaded: LoadedScenario, calendar: CalendarEntry) -> None:
    """Fill the definition of the announced crisis, or of a campaign's pools."""
    days = {name: event.at.toordinal() for name, event in loaded.scenario.events.items() if event.at}
    rows = [(one.event, days[one.event] + one.days, number) for number, act in enumerate(calendar.acts) for one in act.crises]
    rows += [(calendar.crisis.event, calendar.crisis.until.toordinal(), 0)] if calendar.crisis else []
    setting.crisis_definitions[:] = [(loaded.names.event(event), days[event], last, act) for event, last, act in rows]


def fill_plates(setting: Setting, loaded: LoadedScenario, calendar: CalendarEntry) -> None:
    """Fill the definitions of the plates' steps."""
    for index, ((plate, name, step), clauses) in enumerate(
        zip(calendar.plate_steps, loaded.script.calendar.reforms, strict=True)
    ):
        is_free = calendar.plates[plate].any_order or name == next(iter(calendar.plates[plate].steps))
        setting.step_definitions[index] = NOBODY if is_free else index - 1, step.ties, len(clauses)
        setting.step_clauses[index, : len(clauses)] = [*clauses]


def brigade_fields(loaded: LoadedScenario, calendar: CalendarEntry) -> tuple[int, float, float, float]:
    """Return the brigade's row in `units`, its strength, its share of the defenders and a tour's wear."""
    brigade, units = calendar.brigade, loaded.scenario.units
    if brigade is None:
        return NOBODY, 0.0, 0.0, 0.0
    return [*units].index(brigade.unit), units[brigade.unit].personnel, brigade.share, brigade.wear


def fill_appeals(setting: Setting, loaded: LoadedScenario, calendar: CalendarEntry) -> None:
    """Fill the definitions of a calendar's appeals, and the lists from which their terms are dealt."""
    names = loaded.names
    for index, appeal in enumerate(calendar.appeals):
        event, terms = loaded.scenario.events[appeal.event], setting.appeal_terms[index]
        assert event.at is not None and event.crisis is not None
        setting.appeal_definitions[index] = (
            names.event(appeal.event), names.state(event.crisis.target), event.at.toordinal() + appeal.days,
            len(appeal.objectors), len(appeal.bills), len(appeal.tours),
        )  # fmt: skip
        terms["objector"][: len(appeal.objectors)] = [names.state(state) for state in appeal.objectors]
        terms["bill"][: len(appeal.bills)] = appeal.bills
        terms["is_long"][: len(appeal.tours)] = [tour == "long" for tour in appeal.tours]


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
