"""Organisations, their law and their seats as they are on the first day."""

from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.scenario.charters import MATTERS, Charter, bits_of
from sim.scenario.clauses import clauses_of
from sim.scenario.effects.organisations import Force
from sim.scenario.names import Names
from sim.scenario.schema import OrganisationEntry, Scenario, SeatEntry
from sim.scenario.series import knots, ordinal, value_on
from sim.words import kinds, law
from sim.words.calendar import NEVER
from sim.world.law import CLAUSE, NUMBER
from sim.world.layout import World
from sim.world.layout_polity import CHARTERS, POWERS, PROCEDURES, RUNGS
from sim.world.luck import number_of
from sim.world.records import record

NOBODY = -1
LONG_AGO = 1
"""The day of what has not happened yet but is looked back on (1 January 1): every pause since then is over."""
MONTHS_IN_YEAR = 12
LAST_DAY_OF_EVERY_MONTH = 28


class LawRows(NamedTuple):
    """The law of one organisation as it stands in the tables of the world."""

    charter: np.ndarray
    procedures: np.ndarray
    powers: np.ndarray
    rungs: np.ndarray

    def clauses(self) -> list[float]:
        """The value of every clause, by its number (`sim.world.law`)."""
        return [float(row[name]) for table in self for row in np.atleast_1d(table) for name in row.dtype.names]


def law_of(charter: Charter, names: Names) -> LawRows:
    """A charter as rows of the world."""
    rows = LawRows(*(np.zeros(size, record(table)) for table, size in (
        (CHARTERS, 1), (PROCEDURES, len(kinds.MATTERS)), (POWERS, len(law.POWERS)), (RUNGS, len(kinds.INSTRUMENTS)),
    )))  # fmt: skip
    tables = {"charters": rows.charter, "procedures": rows.procedures, "powers": rows.powers, "rungs": rows.rungs}
    rows.powers["needs"] = law.NEEDS_AS_USUAL
    for name, value in clauses_of(charter, names).items():
        table, row, field, _ = CLAUSE[NUMBER[name]]
        tables[table.name][row][field.name] = value
    return rows


def fill_organisations(world: World, scenario: Scenario, names: Names) -> None:
    """Each organisation: who leads it, and the dates of its offices, terms and sessions."""
    first = scenario.span.first
    for index, (name, entry) in enumerate(scenario.organisations.items()):
        row = world.organisations[index]
        row.number = number_of(name)
        row.kind = kinds.ORGANISATION_KINDS.index(entry.kind)
        row.present = entry.appears is None or entry.appears <= first
        row.in_force = in_force_day(entry, first)
        row.credibility, row.cohesion, row.interoperability = entry.credibility, entry.cohesion, entry.interoperability
        row.leading = names.state(entry.leading)
        row.chair, row.secretary = names.state(entry.chair), names.state(entry.secretary)
        begun = row.in_force <= first.toordinal()  # offices of a treaty to come are held from its entry into force
        row.chair_until = term_of(entry, "chair", first) if entry.chair and begun else NEVER
        row.secretary_until = term_of(entry, "secretary", first) if entry.secretary and begun else NEVER
        row.next_renewal = renewal_day(entry, row.in_force)
        row.next_session = session_day(first, entry.charter.session_month)
        row.budget_paid = 1.0
        asleep = founded_later(scenario, name)
        row.force_created = "force" in entry.charter.ladder and "rapid_reaction_force" not in asleep
        row.peacekeepers_created = "peacekeepers" in entry.charter.ladder and "peacekeepers" not in asleep
        row.channel, row.air_defence, row.arms_discount = entry.channel, entry.air_defence, entry.arms_discount


def term_of(entry: OrganisationEntry, office: str, first: date) -> int:
    """The day on which whoever holds an office on the first day gives it up; NEVER where the charter knows no term."""
    organ = entry.charter.organs.get(office)
    return months_on(first.toordinal(), organ.months) if organ is not None and organ.months else NEVER


def in_force_day(entry: OrganisationEntry, first: date) -> int:
    """When the treaty takes effect: as documented; else from the beginning, unless it still waits for ratifications."""
    if entry.in_force is not None:
        return entry.in_force.toordinal()
    if entry.charter.ratification.needed > 0:
        return NEVER
    return ordinal(entry.appears, first.toordinal())


def renewal_day(entry: OrganisationEntry, in_force: int) -> int:
    """When the treaty's term ends: as documented, else a term after it took effect; never without a term."""
    if entry.next_renewal is not None:
        return entry.next_renewal.toordinal()
    term = entry.charter.term
    if term is not None and term.years > 0.0 and in_force < NEVER:
        return months_on(in_force, term.years * MONTHS_IN_YEAR)
    return NEVER


def session_day(first: date, month: int) -> int:
    """The first day of the month of the yearly session, on or after the first day."""
    this_year = date(first.year, month, 1)
    return (this_year if this_year >= first else date(first.year + 1, month, 1)).toordinal()


def months_on(day: int, months: float) -> int:
    """The same day of the month some whole months later; as `sim.words.calendar.add_months`, without compiling it."""
    begun = date.fromordinal(day)
    years, month = divmod(begun.year * MONTHS_IN_YEAR + begun.month - 1 + round(months), MONTHS_IN_YEAR)
    return date(years, month + 1, min(begun.day, LAST_DAY_OF_EVERY_MONTH)).toordinal()


def fill_law(world: World, scenario: Scenario, names: Names) -> None:
    """The law of each organisation, and its organs."""
    for index, organisation in enumerate(scenario.organisations.values()):
        charter = organisation.charter
        found = law_of(charter, names)
        world.charters[index], world.procedures[index] = found.charter[0], found.procedures
        world.powers[index], world.rungs[index] = found.powers, found.rungs
        _fill_organs(world, charter, index, scenario)


def founded_later(scenario: Scenario, organisation: str) -> list[str]:
    """The forces that events found: until then their rungs sleep."""
    bodies = [effect.body() for event in scenario.events.values() for effect in event.do]  # type: ignore[attr-defined]
    return [body.kind for body in bodies if isinstance(body, Force) and body.organisation == organisation]


def _fill_organs(world: World, charter: Charter, place: int, scenario: Scenario) -> None:
    """Bodies and offices. On the first day those sit in them who always do, then the first full members of the table."""
    first = scenario.span.first.toordinal()
    members = np.flatnonzero(world.seats["status"][place] == kinds.MEMBER).tolist()
    great = [number for number, state in enumerate(scenario.states.values()) if state.great_power]
    always_there = {0: (), 1: (int(world.organisations["chair"][place]),), 2: great}
    for number, organ in enumerate(charter.organs.values()):
        row = world.organs[place, number]
        row.seats, row.months = organ.seats or 0, organ.months
        row.always = 2 if organ.always == "great_powers" else int("chair" in organ.always)
        row.may, row.may_propose = bits_of(one for one in organ.may if one != "propose"), "propose" in organ.may
        row.until = months_on(first, organ.months) if organ.seats and organ.months else NEVER
        own = [state for state in members if state in always_there[int(row.always)]]
        sitting = (own + [state for state in members if state not in own])[: organ.seats or 0]
        world.seats["sits_in"][place, sitting] |= 1 << number
        row.turn = max((state for state in sitting if state not in own), default=0)
    for number, matter in enumerate(MATTERS):
        veto = charter.vote_on(matter).veto
        for state in veto if isinstance(veto, list) and len(veto) > 1 else []:
            world.seats["vetoes"][place, [*scenario.states].index(state)] |= 1 << number
    if isinstance(charter.open_to, list):
        world.seats["closed"][place] = [state not in charter.open_to for state in scenario.states]


def fill_seats(world: World, scenario: Scenario) -> None:
    """Each state's seat in each organisation; support at home begins at the state's own series unless the seat says it."""
    first_day = scenario.span.first.toordinal()
    table = world.seats
    table["since"] = table["moved_on"] = table["boycott_until"] = LONG_AGO
    table["joined"] = table["ratify_on"] = table["leaves_on"] = NEVER
    for index, state in enumerate(scenario.states.values()):
        table["opinion"][:, index] = value_on(knots(state.opinion, first_day), first_day)
    order = {name: index for index, name in enumerate(scenario.states)}
    for group, organisation in enumerate(scenario.organisations.values()):
        table["weight"][group] = 1.0
        for name, seat in organisation.members.items():
            _fill_seat(table[group, order[name]], seat, organisation.charter, first_day)


def _fill_seat(row: Any, seat: SeatEntry, charter: Charter, first_day: int) -> None:
    """One seat that the scenario gives."""
    row.status = kinds.SEAT_STATUSES.index(seat.status)
    row.since = first_day
    if row.status in kinds.BELONGING:
        row.joined = first_day
        row.pays = 1
    elif row.status == kinds.SIGNATORY:
        row.ratify_on = months_on(first_day, charter.ratification.months)
    if row.status == kinds.LEAVING:
        row.leaves_on = months_on(first_day, charter.exit_months or 0.0)
    row.weight, row.dues_share, row.grievance = seat.weight, seat.dues_share, seat.grievance
    row.signed_force, row.case_by_case = seat.signed_force, seat.case_by_case
    if seat.opinion is not None:
        row.opinion = seat.opinion
