"""The lasting results of a stretch of history, in a form that can be compared between runs of one scenario."""

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.clauses import declared_clauses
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


def facts(world: World, rows: Iterable[np.record], names: Names, start: World | None = None) -> dict[Key, Fact]:
    """Return the results of a history.

    Args:
        world: The world state at its end.
        rows: Its chronicle. Fights, forces, amendments and transfers of land count only if they are in it.
        names: The scenario's ids and names.
        start: The world state at its beginning. Scenario fights that are under way in it count too.

    Returns:
        The facts by key. A missing key means the usual case: no seat, no such fight, no amendment, no open base or dispute.
    """
    chronicle = list(rows)
    fights = _fights(chronicle, names, start)
    changes = (*_changes(chronicle, names), *_clauses(world, chronicle, names))
    return dict((*_standing(world, names), *fights, *_forces(chronicle, names), *changes))


def _clauses(world: World, rows: list[np.record], names: Names) -> Iterator[tuple[Key, Fact]]:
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


def _scripted_cause(before: np.record | None, day: int, names: Names) -> str:
    """Return the id of the scenario event in the row before the opening of a crisis, or "" for a generated crisis."""
    if before is None or int(before["kind"]) != kinds.E_HAPPENED or int(before["day"]) != day:
        return ""
    return names.events[before["subject"]] if before["subject"] < len(names.events) else ""


def _under_way(start: World, names: Names, seen: Counter[Key]) -> Iterator[tuple[int, tuple[Key, Fact]]]:
    """Yield the scenario fights that opened before the chronicle, such as the war with which a bookmark begins, by serial."""
    crises = start.crises
    for row in crises[(crises["stage"] == kinds.CRISIS_OPEN) & np.isin(crises["kind"], FOUGHT) & (crises["event"] >= 0)]:
        parties = (names.states[state] if state >= 0 else "" for state in (row["target"], row["aggressor"]))
        day, cause = int(row["opened"]), names.events[row["event"]]
        key = _numbered(seen, (FIGHT, kinds.CRISIS_KINDS[row["kind"]], *parties), day)
        yield int(row["serial"]), (key, Fact(theatre.OUTCOMES[theatre.RUNNING], names.title(int(row["event"])), day, event=cause))


def _fights(rows: list[np.record], names: Names, start: World | None) -> Iterator[tuple[Key, Fact]]:
    seen: Counter[Key] = Counter()
    found: dict[int, tuple[Key, Fact]] = {} if start is None else dict(_under_way(start, names, seen))
    for before, row in zip([None, *rows], rows, strict=False):
        kind, serial = int(row["kind"]), int(row["subject"])
        if kind == kinds.E_CRISIS_OPENED and int(row["detail"]) in FOUGHT:
            event = event_from_row(row, names)
            key = _numbered(seen, (FIGHT, kinds.CRISIS_KINDS[event.detail], event.who or "", event.whom or ""), event.day)
            cause = _scripted_cause(before, event.day, names)
            title = names.title(names.event(cause), is_plain=bool(before["detail"])) if cause and before is not None else ""
            found[serial] = key, Fact(theatre.OUTCOMES[theatre.RUNNING], title or event.text, event.day, event=cause)
        elif kind == kinds.E_OUTCOME and serial in found:
            key, fact = found[serial]
            found[serial] = key, fact._replace(value=theatre.OUTCOMES[int(row["detail"])], size=float(row["value"]))
        elif kind == kinds.E_CRISIS_ENDED and serial in found and found[serial][1].value == theatre.OUTCOMES[theatre.RUNNING]:
            key, fact = found[serial]
            found[serial] = key, fact._replace(value=OVER)
    yield from found.values()


def _forces(rows: list[np.record], names: Names) -> Iterator[tuple[Key, Fact]]:
    """Yield a fact for each force of which at least one contingent arrived."""
    seen: Counter[Key] = Counter()
    mobilised: dict[int, np.record] = {}
    troops: dict[int, float] = {}
    for row in rows:
        serial = int(row["subject"])
        if int(row["kind"]) == kinds.E_MOBILISED:
            mobilised[serial] = row
        elif int(row["kind"]) == kinds.E_ARRIVED and serial in mobilised:
            troops[serial] = troops.get(serial, 0.0) + round(float(row["value"]))  # as each arrival is reported
    for serial, size in troops.items():
        row = mobilised[serial]
        key = _numbered(seen, (FORCE, names.organisations[row["organisation"]], names.states[row["who"]]), int(row["day"]))
        yield key, Fact("sent", day=int(row["day"]), size=size)


def _changes(rows: list[np.record], names: Names) -> Iterator[tuple[Key, Fact]]:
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
