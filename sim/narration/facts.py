"""The lasting results of a stretch of history, in a form that can be compared between runs of one scenario."""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.clauses import declared_clauses
from sim.narration.crises import read_crises, read_forces, rows_before
from sim.narration.events import event_from_row
from sim.narration.names import describe_clause
from sim.rules.vocab import kinds, theatre
from sim.rules.world.law import FIRST_DECLARED, clause_name
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import translate

VOID = "void"
"""The value of a declared clause whose organisation has no members."""
SEAT, STATE, CLAUSE, FIGHT, FORCE, LAND, BASE, DISPUTE, SECRETARY = CATEGORIES = (
    "seat", "state", "clause", "fight", "force", "land", "base", "dispute", "secretary",
)  # fmt: skip
"""The categories of facts, most important first."""
FOUGHT = (kinds.AGGRESSION, kinds.BORDER_CLASH, kinds.UNREST, kinds.INSURGENCY, kinds.COUP)
OVER = "over"
"""The result of a crisis that ended without a battle."""

Key = tuple[str, ...]
"""A category, followed by the ids that say what a fact is about."""


class Fact(NamedTuple):
    """One result. Two histories agree on it if the values are equal."""

    value: str
    text: str = ""
    """For a fight, its title; for a clause, its new content. Both are in the language of the names."""
    day: int = 0
    """The day on which it began, if it is an event."""
    size: float = 0.0
    """The deaths in a fight, or the troops that arrived."""
    event: str = ""
    """The id of the scenario event that began a fight, if any."""


def facts(world: World, rows: np.ndarray, names: Names, start: World | None = None) -> dict[Key, Fact]:
    """Return the results of a history.

    Args:
        world: The world state at its end.
        rows: Its chronicle. Fights, forces, amendments and transfers of land count only if they are in it.
        names: The scenario's ids and names.
        start: The world state at its beginning. Scenario fights that are under way in it count too.

    Returns:
        The facts by key. A missing key means the usual case: no seat, no such fight, no amendment, no open base or dispute.
    """
    changes = (*_changes(rows, names), *_clauses(world, rows, names))
    return dict((*_standing(world, names), *_fights(rows, names, start), *_forces(rows, names), *changes))


def _clauses(world: World, rows: np.ndarray, names: Names) -> Iterator[tuple[Key, Fact]]:
    """Yield each declared clause as it stands, since an effect can set one without an amendment. Only a vote gives it a day."""
    votes = [row for row in rows if row["kind"] == kinds.E_AMENDED and row["who"] < 0] if names.clauses else []
    latest = {int(row["detail"]): row for row in votes}
    for clause in declared_clauses(world, names):
        if not (world.seats["status"][names.organisation(clause.organisation)] == kinds.MEMBER).any():
            yield (CLAUSE, clause.organisation, clause.id), Fact(VOID, translate("no treaty is in force", names.language))
            continue
        vote = latest.get(clause.number)
        day = int(vote["day"]) if vote is not None and vote["value"] == clause.level else 0
        yield (CLAUSE, clause.organisation, clause.id), Fact(str(clause.level), clause.text, day)


def _standing(world: World, names: Names) -> Iterator[tuple[Key, Fact]]:
    states, today = names.states, int(world.now["day"][0])
    for state in np.flatnonzero(world.states["ended"]):
        yield (STATE, states[state]), Fact("ended")
    for organisation, state in np.argwhere(~np.isin(world.seats["status"], (kinds.OUTSIDE, kinds.LEFT))):
        status = kinds.SEAT_STATUSES[world.seats["status"][organisation, state]]
        yield (SEAT, names.organisations[organisation], states[state]), Fact(status)
    focus = int(world.now["focus"][0])
    if (secretary := int(world.organisations["secretary"][focus])) >= 0:
        yield (SECRETARY, names.organisations[focus]), Fact(states[secretary])
    for base in np.flatnonzero(world.bases["status"][: len(names.bases)] == kinds.BASE_OPEN):
        yield (BASE, names.bases[base]), Fact("open")
    disputes = world.disputes
    for row in disputes[(disputes["first"] >= 0) & (disputes["since"] < today) & (disputes["until"] >= today)]:
        yield (DISPUTE, *sorted((states[row["first"]], states[row["second"]]))), Fact("open")


def _numbered(seen: Counter[Key], key: Key, day: int) -> Key:
    """Extend a key by the year and a count within it, so that a fight that begins a few days later is still the same one."""
    in_year = (*key, str(date.fromordinal(day).year))
    seen[in_year] += 1
    return (*in_year, str(seen[in_year]))


def _fights(rows: np.ndarray, names: Names, start: World | None) -> Iterator[tuple[Key, Fact]]:
    """Yield the fights, beginning with the scenario's that opened before the chronicle, such as the war of a bookmark."""
    seen: Counter[Key] = Counter()
    before = rows[:0] if start is None else rows_before(start)
    events = np.concatenate((before[before["event"] >= 0], rows))
    for record in read_crises(events, (), -1, lambda row: row["detail"] in FOUGHT):
        outbreak, event, headline = event_from_row(record.opening, names), int(record.opening["event"]), record.headline
        key = _numbered(seen, (FIGHT, kinds.CRISIS_KINDS[record.kind], outbreak.who or "", outbreak.whom or ""), record.day)
        is_named = (headline is not None or outbreak.serial < 0) and event < len(names.events)
        title = names.title(event, is_plain=None if headline is None else bool(headline["detail"])) if is_named else ""
        result = OVER if record.outcome is None else theatre.OUTCOMES[record.outcome]
        yield key, Fact(result, title or outbreak.text, record.day, record.dead, names.events[event] if is_named else "")


def _forces(rows: np.ndarray, names: Names) -> Iterator[tuple[Key, Fact]]:
    """Yield a fact for each force of which at least one contingent arrived."""
    seen: Counter[Key] = Counter()
    for force in (one for one in read_forces(rows).values() if one.arrivals):
        row, size = force.raised, sum(round(float(one["value"])) for one in force.arrivals)  # as each arrival is reported
        key = _numbered(seen, (FORCE, names.organisations[row["organisation"]], names.states[row["who"]]), int(row["day"]))
        yield key, Fact("sent", day=int(row["day"]), size=float(size))


def _changes(rows: np.ndarray, names: Names) -> Iterator[tuple[Key, Fact]]:
    """Yield amendments and transfers of land in date order, so that the last one of each stands."""
    for row in rows:
        kind, day, detail, value = int(row["kind"]), int(row["day"]), int(row["detail"]), float(row["value"])
        # With a state, the row is about a reduced motion.
        if kind == kinds.E_AMENDED and int(row["who"]) < 0 and detail < FIRST_DECLARED:
            key = (CLAUSE, names.organisations[row["organisation"]], clause_name(detail))
            yield key, Fact(f"{value:g}", describe_clause(detail, value, names, names.language), day)
        elif kind == kinds.E_LAND:
            holder = names.states[row["who"]] if int(row["who"]) >= 0 else ""
            yield (LAND, names.pieces[row["subject"]], kinds.CLAIMS[detail]), Fact(holder, day=day)
