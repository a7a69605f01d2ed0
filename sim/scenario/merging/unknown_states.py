"""The remedy for a state that a scenario does not have: its spelling, a declaration to paste, or the states that there are."""

import re
from dataclasses import replace

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.neighbours import waiting_states
from sim.scenario.merging.state_mentions import STATE_KEYS
from sim.scenario.merging.state_names import names_of
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.pydantic_errors import dotted
from sim.utils.countries.known_states import known_states
from sim.utils.countries.state_lookup import real_state

NO_STATE = re.compile(r'there is no (?:actor or )?state(?: or [a-z ]+)? "([^"]+)"')
MOST_LISTED = 40
"""The most states that a remedy lists."""


def with_state_remedy(fault: Diagnostic, written: MergedSource, own: MergedSource) -> Diagnostic:
    """Return an error about an unknown state with the best remedy, and any other diagnostic as it is.

    Args:
        fault: The diagnostic.
        written: The merged scenario.
        own: What its own files write.
    """
    if hit := NO_STATE.search(fault.message):
        word = hit[1]
    elif fault.key == "bad-id" and isinstance(word := written.value(fault.path), str) and _is_for_a_state(fault, word):
        fault = replace(
            fault, key="unknown-state", message=f"{dotted(fault.path)}: there is no state {quote(word)}", suggestion=None
        )
    else:
        return fault
    if word in as_mapping(written.data.get("groups")):
        return fault
    if word in as_mapping(written.data.get("organisations")) and fault.path[-1:] in (("by",), ("aggressor",), ("target",)):
        return replace(
            fault, suggestion=f"{word} is an organisation, and only a state attacks or is attacked: name one of its members"
        )
    if word in as_mapping(written.data.get("organisations")):
        return fault
    states = as_mapping(written.data.get("states"))
    reachable = waiting_states(written) | states
    if (code := real_state(word)) and code not in reachable:
        is_real_world = bool(written.neighbours_file) or states.keys() <= known_states().keys()
        return replace(fault, suggestion=_declaration(code, written, own) if is_real_world else _listing(written))
    others = [*as_mapping(written.data.get("actors")), *as_mapping(written.data.get("groups"))] if " or " in fault.message else []
    spellings = [*reachable, *others] if word.isupper() else [name for entry in reachable.values() for name in names_of(entry)]
    is_kept = fault.suggestion is not None and not fault.suggestion.startswith("declare it")
    if (spelling := did_you_mean(word, spellings)) is None and fault.path[-1:] in (("by",), ("aggressor",)):
        return replace(fault, suggestion=_armed_group(word, fault.path, written))
    return replace(fault, suggestion=spelling or (fault.suggestion if is_kept else _listing(written)))


def _armed_group(word: str, path: KeyPath, written: MergedSource) -> str:
    """Return the remedy for an attacker that is no known state, and so may be an armed group."""
    code = "-".join(re.findall(r"[a-z0-9]+", word.lower())) or "rebels"
    use = "" if path[-1] == "by" else f" in place of `{path[-1]}`"
    return (
        f"for an armed group, add `actors: {{{code}: {{name: {quote(word)}, men: 5000}}}}` and write `by: {code}`{use}; "
        f"for one that rules a state, name that state; for a new state, {_listing(written)}"
    )


def _is_for_a_state(fault: Diagnostic, value: str) -> bool:
    """Return whether a value that is no id stands where a state does, and is no expression, which has a remedy of its own."""
    return "(" not in value and next((part for part in reversed(fault.path) if isinstance(part, str)), "") in STATE_KEYS


def _listing(written: MergedSource) -> str:
    """Return the remedy that lists the scenario's states."""
    states = as_mapping(written.data.get("states"))
    listed = [f"{code} ({name})" if (name := next(names_of(entry), "")) else code for code, entry in states.items()]
    listed[MOST_LISTED:] = ["…"] * (len(listed) > MOST_LISTED)
    neighbours = f"; these enter when named: {', '.join(waiting)}" if (waiting := waiting_states(written)) else ""
    keys = "name, capital, neighbours, population, gdp, active_military and democracy"
    return f"declare it under `states`, with its {keys}, or use one of {', '.join(listed)}{neighbours}"


def _declaration(code: str, written: MergedSource, own: MergedSource) -> str:
    """Return the remedy that declares a real state, with a capitalised placeholder for each figure that is not known."""
    state = known_states()[code]
    borders = ", ".join(other for other in state.borders if other in as_mapping(written.data.get("states")))
    capital = f"{{name: {quote(state.capital)}, at: [{state.longitude:g}, {state.latitude:g}]}}"
    figures = f"population: {state.population}, gdp: DOLLARS, active_military: SOLDIERS, democracy: INDEX"
    entry = f"{code}: {{name: {quote(state.name)}, capital: {capital}, neighbours: [{borders}], {figures}}}"
    where, line = ("under `states`", entry) if "states" in own.data else ("as a new line", f"states: {{{entry}}}")
    numbers = "with numbers for DOLLARS, SOLDIERS and INDEX (0 to 1)"
    return f"to declare {state.name}, list its friends and enemies under `pairs`, and add this {where}, {numbers}: `{line}`"
