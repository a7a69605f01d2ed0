"""Compute the array dimensions of a scenario's world state, and its memory use."""

from collections.abc import Iterable

from pydantic import BaseModel

from sim.rules.script.opcodes import OPCODES, SEND_TROOPS
from sim.rules.vocab import kinds
from sim.rules.vocab.calendars import MOST_ACTS
from sim.rules.world.parameters import SETTING
from sim.rules.world.tables.order import WORLD
from sim.rules.world.tables.quantities import RESOURCE_SORTS
from sim.rules.world.tables.setting import TREND_NAMES
from sim.scenario.bytecode.compile_script import Script
from sim.scenario.models.battlefields import most_grounds
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.states import Split
from sim.scenario.models.goals import goal_slots
from sim.scenario.models.places import named_places
from sim.scenario.models.readings import readings_of
from sim.scenario.models.schema import Scenario
from sim.scenario.validation.risks import explained

MAX_BYTES = 400_000_000
"""Maximum combined size of the world state and the static data."""
NEW_DISPUTES = 4
"""Spare rows for disputes that wars create between states that had none."""
MOST_EXPEDITIONS = 16
"""The most rows that are added to `capacity.deployments` for the troops that events send."""
RISKS_AT_HOME = 5
"""Openings of a state in a year of living history."""
COURSES = {"affinity", "dependence", "dependence_back"}
"""The fields of a pair that can be time series."""


def sizes(scenario: Scenario, script: Script | None = None) -> dict[str, int]:
    """Return the length (at least 1) of each dimension letter of `sim.rules.world.layout`.

    Without `script`, the script's tables get no space. A compiled script can have more events than the scenario, because expiring
    effects add follow-up events.
    """
    capacity, is_living = scenario.capacity, scenario.history == "living"
    splits = [body for event in scenario.events.values() for body in bodies(event.do) if isinstance(body, Split)]
    borders = len({frozenset((name, other)) for name, state in scenario.states.items() for other in state.neighbours})
    disputes = len(scenario.disputes) + sum(len(split.into) for split in splits if split.violent) + NEW_DISPUTES
    disputes += len(scenario.states) * is_living
    lengths = {
        "S": len(scenario.states),
        "O": len(scenario.organisations),
        "X": disputes,
        "C": capacity.crises,
        "P": capacity.proposals,
        "D": capacity.decisions,
        "M": capacity.deployments
        + min(MOST_EXPEDITIONS, sum(row.op == SEND_TROOPS for row in script.instructions) if script else 0),
        "R": capacity.chronicle,
        "N": capacity.rulings,
        "U": len(scenario.units),
        "B": len(scenario.bases),
        "V": len(scenario.flags) + len(scenario.variables),
        "E": max(len(script.events) if script else 0, len(scenario.events)),
        "Y": scenario.span.last.year - scenario.span.first.year + 2,
        "K": len(kinds.MATTERS),
        "Q": len(TREND_NAMES),
        "T": longest_series(scenario.states.values()),
        "G": longest_series(scenario.pairs.values()),
        "L": sum(len(COURSES & pair.model_fields_set) for pair in scenario.pairs.values()),
        "H": len(scenario.hazards),
        "I": len(script.instructions) if script else 0,
        "c": len(script.checks) if script else 0,
        "J": len(script.watched) if script else 0,
        "j": sum(len(levels) for _, levels in script.watched) if script else 0,
        "w": sum(OPCODES[subject[0]].stored_in is None for subject, _ in script.watched) if script else 0,
        "h": len(script.draws) if script else 0,
        "A": len(script.listeners()) if script else 0,
        "t": capacity.theatres,
        "a": len(scenario.actors),
        "g": len(script.grounds if script else crises_of(scenario)) + most_grounds(scenario.states),
        "Z": len(scenario.map.pieces),
        "f": len(scenario.states) * is_living,
        "y": (scenario.span.last.year - scenario.span.first.year + 1) * is_living,
        "o": (RISKS_AT_HOME * len(scenario.states) + 2 * borders + 3 * disputes) * is_living,
        "x": sum(len([*explained(event.explains)]) for event in scenario.events.values() if event.explains) * is_living,
        "reference_inputs": _input_rows(scenario) * is_living,
        "goal_slots": goal_slots(scenario),
        "named_places": len(named_places(scenario)),
        "goal_definitions": len(script.goals.definitions) if script else 0,
        "goal_wants": len(script.goals.wants) if script else 0,
        **{key: len(getattr(scenario, key)) for key in RESOURCE_SORTS.values()},
        "clauses": len(scenario.clauses),
        "clause_levels": max((len(clause.levels) for clause in scenario.clauses.values()), default=0),
        "office_risks": len(scenario.office_risks),
        "asks": len(scenario.calendar.asks) if scenario.calendar else 0,
        "acts": len(calendar.acts) if (calendar := scenario.calendar) and calendar.plates else 0,
        "appeals": max(MOST_ACTS, len(calendar.appeals) if calendar else 0),
        "plate_steps": len(calendar.plate_steps) if calendar else 0,
        "announced_crises": len(calendar.pool) if calendar else 0,
        "calendar_steps": len(script.calendar.steps) if script else 0,
        "voyage_forces": capacity.deployments * bool(scenario.routes),
        "voyage_states": len(scenario.states) * bool(scenario.routes),
        "F": len(scenario.states) ** 2,
        "W": sum(1 for _ in readings_of(scenario)),
    }
    return {letter: max(1, length) for letter, length in lengths.items()}


def longest_series(entries: Iterable[BaseModel]) -> int:
    """Return the length of the longest series, allowing one extra knot for a membership's initial `opinion`."""
    longest = 1
    for entry in entries:
        for name in type(entry).model_fields:
            value = getattr(entry, name)
            if isinstance(value, dict) and name != "name":
                longest = max(longest, len(value) + (name == "opinion"))
    return longest


def bytes_needed(scenario: Scenario) -> int:
    """Return the size in bytes of the world state and the static data, excluding the script."""
    lengths = sizes(scenario)
    return sum(table.bytes(lengths) for table in (*WORLD, *SETTING))


def crises_of(scenario: Scenario) -> list[str]:
    """Return the ids of the events that have a `crisis` key."""
    return [name for name, event in scenario.events.items() if event.crisis is not None]


def _input_rows(scenario: Scenario) -> int:
    """Return the length of `reference_inputs`: an empty row, one for each event, and one a year for each pair and state."""
    reference, years = scenario.reference, scenario.span.last.year - scenario.span.first.year + 1
    if reference is None:
        return 1
    return 1 + len(reference.event_inputs) + years * (len(reference.pair_inputs) + len(reference.state_inputs))
