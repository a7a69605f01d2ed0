"""Turn alliances into a scenario's organisations, with events for later accessions and exits."""

from collections.abc import Container, Mapping
from datetime import timedelta
from typing import Any

from sim.authoring.table_import.alliances import Pact, default_pact, read_pacts
from sim.authoring.table_import.columns import ascii_id
from sim.authoring.table_import.notes import Notes
from sim.authoring.table_import.quantities import is_assumed
from sim.authoring.table_import.series import at
from sim.authoring.table_import.states import States
from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.utils.countries.known_states import Period
from sim.utils.tables.table import Table

MOST = 12
"""Maximum number of alliances in a scenario; the largest are used. The Correlates of War list 414, mostly bilateral."""
DAY = timedelta(1)


def organisations_of(
    table: Table | None, states: States, span: Period, notes: Notes, focus: str | None = None
) -> tuple[str, dict[str, Any], dict[str, Any]]:
    """Return the focus organisation's id, all organisations, and the events for later accessions and exits.

    `focus` is an alliance's name or identifier in the table, and defaults to the largest defence pact.

    Raises:
        TableError: The table is invalid.
        ScenarioError: It has no alliance called `focus`.
    """
    pacts: dict[str, Pact] = {}
    for pact in read_pacts(table, states, span) if table else [default_pact(states, notes)]:
        id = ascii_id(pact.label)
        id = id if id[:1].isalpha() and id not in states.entries else f"pact-{id}".strip("-")
        pacts[_unused(id, pacts.keys() | states.entries.keys())] = pact
    ranked = sorted(pacts, key=lambda id: ("defence" not in pacts[id].promises, -len(pacts[id].periods), id))
    if focus is not None:
        names = {id: [name.casefold() for name in (id, pacts[id].name, pacts[id].label, pacts[id].key)] for id in ranked}
        wanted = next((id for id in ranked if focus.casefold() in names[id]), None)
        if wanted is None:
            remedy = did_you_mean(focus, [pact.name for pact in pacts.values()])
            remedy = remedy or f"there are {', '.join(pacts[id].name for id in ranked[:MOST])}"
            message = f"no alliance of two states is called {quote(focus)}"
            raise ScenarioError([Diagnostic("error", "bad-table", None, message, remedy)])
        ranked = [wanted, *(id for id in ranked if id != wanted)]
    elif len(ranked) > 1:
        notes.told.append(f"the organisation in focus is {pacts[ranked[0]].name}, the largest; --focus chooses another")
    for id in ranked[MOST:]:
        notes.add(f"left out, as only the {MOST} largest alliances are included", pacts[id].name)
    events: dict[str, Any] = {}
    organisations = {id: _organisation(id, pacts[id], states, span, events, notes) for id in ranked[:MOST]}
    if any("leave" in event["do"][0] for event in events.values()):
        notes.told.append("members leave on the table's dates; delete these events in events.yaml to let the simulation decide")
    return ranked[0], organisations, dict(sorted(events.items(), key=lambda item: item[1]["at"]))


def _unused(id: str, taken: Container[str]) -> str:
    """Return an id, shortened and numbered as needed to be valid and new."""
    candidate, count = id[:64], 1
    while candidate in taken:
        count += 1
        candidate = f"{id[:58]}-{count}"
    return candidate


def _organisation(id: str, pact: Pact, states: States, span: Period, events: dict[str, Any], notes: Notes) -> dict[str, Any]:
    """Return an organisation with its initial members, and add its later accessions and exits to `events`."""
    members: dict[str, Any] = {}
    arrivals = []
    for state, periods in pact.periods.items():
        entry = states.entries[state]
        for first, last in periods:
            changes = []
            if first > span[0]:
                # A state must exist before it can join.
                first = min(max(first, states.periods[state][0] + DAY), last)
                arrivals.append(first)
                changes.append(("join", "in", first))
            else:
                members[state] = {}
            if last < span[1]:
                changes.append(("leave", "leaves", max(last, first + DAY)))
            for effect, word, day in changes:
                events[_unused(f"{state}-{word}-{id}", events)] = {
                    "title": f"{entry['name']} {effect}s {pact.name}",
                    "at": str(day),
                    "do": [{effect: {"organisation": id, "state": state}}],
                }
    organisation = {"name": pact.name, "leading": pact.leader or _strongest(pact, states.entries, notes)}
    if not members:
        organisation["appears"] = str(min(arrivals))
    return {**organisation, "members": members, "charter": _charter(pact.promises)}


def _strongest(pact: Pact, entries: Mapping[str, Any], notes: Notes) -> str:
    """Guess the leader: the strongest long-standing member, by the first measure that a table gives for most of them."""
    year = min(periods[0][0] for periods in pact.periods.values()).year
    days = {state: sum((last - first).days for first, last in periods) for state, periods in pact.periods.items()}
    lasting = [state for state in days if 2 * days[state] >= max(days.values())]
    given = (
        name for name in ("gdp", "active_military") if 2 * sum(is_assumed(entries[id][name]) for id in lasting) < len(lasting)
    )
    measure = next(given, "population")
    leader = max(lasting, key=lambda state: at(entries[state][measure], year))
    notes.assumed(f"the leader, the member with the largest {measure.replace('_', ' ')}", f"{leader} of {pact.name}")
    return leader


def _charter(promises: set[str]) -> dict[str, Any]:
    """Return the simplest charter that implements an alliance's commitments."""
    charter: dict[str, Any] = {"ladder": ["consultation", "statement"], "in_case_of": {"otherwise": "statement"}}
    if "defence" in promises:
        charter = {
            "ladder": ["consultation", "statement", "aid", "defence"],
            "in_case_of": {"attack": "defence", "otherwise": "aid"},
            "needs": "request",
            "votes": {"default": "consensus", "statement": "majority"},
        }
    return {**charter, **({"peace": True} if "no attack" in promises else {}), "exit_months": 12}
