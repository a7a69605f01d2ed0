"""Fill the initial organisations, charters and memberships."""

from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.rules.vocab import kinds, law
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.law import CLAUSE, NUMBER
from sim.rules.world.layout import World
from sim.rules.world.records import record
from sim.rules.world.rng import hash_id
from sim.rules.world.tables.polity import CHARTERS, POWERS, PROCEDURES, RUNGS
from sim.scenario.models.charter_clauses import clauses_of
from sim.scenario.models.charters import MATTERS, Charter, bits_of
from sim.scenario.models.effects.organisations import Force
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import OrganisationEntry, Scenario, SeatEntry
from sim.scenario.models.series import knots, ordinal, value_on

NOBODY = -1
LONG_AGO = 1
"""The date (1 January of year 1) of something that has not happened yet, so that every cooldown has expired."""
MONTHS_IN_YEAR = 12
LAST_DAY_OF_EVERY_MONTH = 28


class LawRows(NamedTuple):
    """One organisation's charter as rows of the world state."""

    charter: np.ndarray
    procedures: np.ndarray
    powers: np.ndarray
    rungs: np.ndarray

    def clauses(self) -> list[float]:
        """Return the value of every clause, indexed by clause number (`sim.rules.world.law`)."""
        tables = {"charters": self.charter, "procedures": self.procedures, "powers": self.powers, "rungs": self.rungs}
        return [float(np.atleast_1d(tables[table.name])[field.name][row]) for table, row, field, _ in CLAUSE]


def law_of(charter: Charter, names: Names) -> LawRows:
    """Convert a charter to rows of the world state."""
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
    """Fill each organisation's leadership and the dates of its offices, terms and sessions."""
    first = scenario.span.first
    for index, (name, entry) in enumerate(scenario.organisations.items()):
        row = world.organisations[index]
        row.number = hash_id(name)
        row.kind = kinds.ORGANISATION_KINDS.index(entry.kind)
        row.present = entry.appears is None or entry.appears <= first
        row.in_force = in_force_day(entry, first)
        row.credibility, row.cohesion, row.interoperability = entry.credibility, entry.cohesion, entry.interoperability
        row.leading, row.absent_leader = names.state(entry.leading), -1
        row.chair, row.secretary = names.state(entry.chair), names.state(entry.secretary)
        begun = row.in_force <= first.toordinal()  # terms of office start only when the treaty enters into force
        row.chair_until = term_of(entry, "chair", first) if entry.chair and begun else NEVER
        row.secretary_until = term_of(entry, "secretary", first) if entry.secretary and begun else NEVER
        row.next_renewal = renewal_day(entry, row.in_force)
        row.next_session = session_day(first, entry.charter.session_month)
        row.budget_paid = 1.0
        asleep = founded_later(scenario, name)
        row.force_created = "force" in entry.charter.ladder and "rapid_reaction_force" not in asleep
        row.peacekeepers_created = "peacekeepers" in entry.charter.ladder and "peacekeepers" not in asleep
        row.channel, row.air_defence, row.arms_discount = entry.channel, entry.air_defence, entry.arms_discount
        row.appeal_habit, row.help_habit = entry.habits.appeal, entry.habits.help


def term_of(entry: OrganisationEntry, office: str, first: date) -> int:
    """Return the day on which an office's first term ends, or NEVER if the charter sets no term."""
    organ = entry.charter.organs.get(office)
    return months_later(first.toordinal(), organ.months) if organ is not None and organ.months else NEVER


def in_force_day(entry: OrganisationEntry, first: date) -> int:
    """Return the day of entry into force: the given date, else NEVER if ratifications are needed, else the founding day."""
    if entry.in_force is not None:
        return entry.in_force.toordinal()
    if entry.charter.ratification.needed > 0:
        return NEVER
    return ordinal(entry.appears, first.toordinal())


def renewal_day(entry: OrganisationEntry, in_force: int) -> int:
    """Return the end of the treaty's term: the given date, else one term after entry into force, else NEVER."""
    if entry.next_renewal is not None:
        return entry.next_renewal.toordinal()
    term = entry.charter.term
    if term is not None and term.years > 0.0 and in_force < NEVER:
        return months_later(in_force, term.years * MONTHS_IN_YEAR)
    return NEVER


def session_day(first: date, month: int) -> int:
    """Return the first day of the annual session's month, on or after `first`."""
    this_year = date(first.year, month, 1)
    return (this_year if this_year >= first else date(first.year + 1, month, 1)).toordinal()


def months_later(day: int, months: float) -> int:
    """Add whole months to an ordinal day, like `sim.rules.vocab.calendar.add_months` but without triggering its compilation."""
    begun = date.fromordinal(day)
    years, month = divmod(begun.year * MONTHS_IN_YEAR + begun.month - 1 + round(months), MONTHS_IN_YEAR)
    return date(years, month + 1, min(begun.day, LAST_DAY_OF_EVERY_MONTH)).toordinal()


def fill_law(world: World, scenario: Scenario, names: Names) -> None:
    """Fill the charter and the organs of each organisation."""
    for index, organisation in enumerate(scenario.organisations.values()):
        charter = organisation.charter
        found = law_of(charter, names)
        world.charters[index], world.procedures[index] = found.charter[0], found.procedures
        world.powers[index], world.rungs[index] = found.powers, found.rungs
        _fill_organs(world, charter, index, scenario)


def founded_later(scenario: Scenario, organisation: str) -> list[str]:
    """Return the forces that are created by events. Their instruments are unavailable until then."""
    bodies = [effect.body() for event in scenario.events.values() for effect in event.do]  # type: ignore[attr-defined]
    return [body.kind for body in bodies if isinstance(body, Force) and body.organisation == organisation]


def _fill_organs(world: World, charter: Charter, place: int, scenario: Scenario) -> None:
    """Fill the bodies and offices. Initial seats go to permanent members, then to full members in table order."""
    first = scenario.span.first.toordinal()
    members = np.flatnonzero(world.seats["status"][place] == kinds.MEMBER).tolist()
    great = [number for number, state in enumerate(scenario.states.values()) if state.great_power]
    always_there = {0: (), 1: (int(world.organisations["chair"][place]),), 2: great}
    for number, organ in enumerate(charter.organs.values()):
        row = world.organs[place, number]
        row.seats, row.months = organ.seats or 0, organ.months
        row.always = 2 if organ.always == "great_powers" else int("chair" in organ.always)
        row.may, row.may_propose = bits_of(one for one in organ.may if one != "propose"), "propose" in organ.may
        row.until = months_later(first, organ.months) if organ.seats and organ.months else NEVER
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
    """Fill each state's membership in each organisation. Domestic support defaults to the state's own series."""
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
    """Fill one membership given in the scenario."""
    row.status = kinds.SEAT_STATUSES.index(seat.status)
    row.since = first_day
    if row.status in kinds.BELONGING:
        row.joined = first_day
        row.pays = 1
    elif row.status == kinds.SIGNATORY:
        row.ratify_on = months_later(first_day, charter.ratification.months)
    if row.status == kinds.LEAVING:
        row.leaves_on = months_later(first_day, charter.exit_months or 0.0)
    row.weight, row.dues_share, row.grievance = seat.weight, seat.dues_share, seat.grievance
    row.signed_force, row.case_by_case = seat.signed_force, seat.case_by_case
    if seat.opinion is not None:
        row.opinion = seat.opinion
