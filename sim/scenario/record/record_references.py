"""Match the states that a record names with those of a scenario."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.models.schema import Scenario
from sim.scenario.record.record_reader import RecordSource
from sim.scenario.record.record_values import STATE, folded, misspelling_of
from sim.scenario.record.recorded_decisions import Occasion


def with_state_ids(occasions: Iterable[Occasion], scenario: Scenario) -> tuple[Occasion, ...]:
    """Return the rows with each state under its id, if it was written by name or in another case. Other names are kept."""
    ids = _ids_by_spelling(scenario)

    def id_of(name: str) -> str:
        return name if name in scenario.states else ids.get(folded(name), name)

    return tuple(
        replace(
            one,
            targets=tuple(map(id_of, one.targets)),
            asked_by=tuple(map(id_of, one.asked_by)),
            contributors=tuple(map(id_of, one.contributors)),
            stands={id_of(state): stand for state, stand in one.stands.items()},
            measures={id_of(state): measure for state, measure in one.measures.items()},
            reported=frozenset(map(id_of, one.reported)),
        )
        for one in occasions
    )


def unknown_state_diagnostics(occasions: Iterable[Occasion], scenario: Scenario, is_scored: bool) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each name that matters to the replay or the scores and is no state of the scenario.

    Args:
        occasions: Rows from `with_state_ids`. Those that were not read from a file are skipped.
        scenario: The scenario.
        is_scored: Whether the rows are forecast. A mere replay only warns, and not about three-letter codes, because a scenario
            may inherit a record and remove some of its states.
    """
    known, spellings = {*scenario.states, *scenario.organisations, "others"}, _ids_by_spelling(scenario)
    for one in occasions:
        if one.source is None or one.type not in ("crisis", "membership"):
            continue
        named: list[tuple[RecordSource, Iterable[str]]] = [
            (one.source.at("requested_by"), one.asked_by if one.type == "crisis" else ()),
            (one.source.at("target"), one.targets if one.type == "membership" or one.reported else ()),
            (one.source.at("troops", "contributors"), one.contributors),
            *((one.source.at("positions", state), (state,)) for state in one.stands),
        ]
        for source, names in named:
            for name in names:
                # A crisis takes its target from its event, and may concern a state that is not simulated.
                matters = one.type == "membership" or source.path[-1] != "target"
                is_code = STATE.fullmatch(name) is not None
                if name in known or (is_code and not (is_scored and matters)):
                    continue
                meant = misspelling_of(name, spellings)
                loses_appeal = source.path[-1] == "requested_by" and not known.intersection(names)
                is_error = is_scored and loses_appeal and (is_code or meant is not None)
                cause = f"names {quote(name)}, and the scenario has no such state"
                effect = "" if is_error else ", so this counts as no appeal" if loses_appeal else ", so it is left out"
                hint = f"did you mean {quote(spellings[meant])}?" if meant else did_you_mean(name, scenario.states)
                remedy = hint or f"write one of {', '.join(scenario.states)}"
                code = "unknown-name" if is_error or meant is not None else "state-left-out"
                yield source.fault(code, cause + effect, remedy, "error" if is_error else "warning")


def _ids_by_spelling(scenario: Scenario) -> dict[str, str]:
    """Return each state's id by its folded id and names. A spelling that two states share is left out."""
    owners: dict[str, set[str]] = {}
    for state, entry in scenario.states.items():
        for spelling in (state, *entry.name.values()):
            owners.setdefault(folded(spelling), set()).add(state)
    return {spelling: states.pop() for spelling, states in owners.items() if len(states) == 1}
