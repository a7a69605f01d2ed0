"""Bring a neighbour into a scenario that names it.

A shipped scenario may keep further states in `neighbours.yaml`, a file that it does not include. Such a state enters below the
file that names it, as if the parent had always had it, so that file can change or remove whatever the state brings.
"""

from collections.abc import Collection, Iterator
from pathlib import Path
from typing import Any

from sim.scenario.merging.overlay import merge_over
from sim.scenario.merging.state_mentions import mentions_in
from sim.scenario.reader.cache import read
from sim.scenario.reader.document import as_mapping
from sim.scenario.reader.merged_source import MergedSource, merge_documents


def waiting_states(base: MergedSource) -> dict[str, Any]:
    """Return the entries of the neighbours that may still enter a scenario, by id."""
    known = as_mapping(read(Path(base.neighbours_file)).data.get("states")) if base.neighbours_file else {}
    return {code: entry for code, entry in known.items() if "name" in entry and code not in base.neighbours}


def entry_override(code: str) -> str:
    """Return an override that brings a neighbour in. Any override of its entry does, and this one changes no run."""
    return f"states.{code}.playable=false"


def add_neighbours(base: MergedSource, codes: Collection[str], upper: MergedSource) -> None:
    """Add some of `waiting_states` to a scenario in place, with every entry that concerns them and no absent state.

    Args:
        base: The scenario.
        codes: The ids of the states.
        upper: What is going to be merged over it. Its states count as present, and its span as the scenario's.
    """
    added = merge_documents([read(Path(base.neighbours_file))])
    new = [code for code in added.data["states"] if code in codes]  # in one order, however they were named
    present = {*new, *as_mapping(base.data.get("states")), *as_mapping(upper.data.get("states"))}
    states = added.data["states"]
    # The entries without a name add the towns that face the neighbours. They come once, with the first to enter.
    towns = [code for code in states if "name" not in states[code] and base.value(("states", code)) and not base.neighbours]
    added.data["states"] = {code: states[code] for code in (*new, *towns)}
    for code in new:
        states[code]["neighbours"] = [other for other in states[code].get("neighbours", ()) if other in present]
    for section in added.data.keys() - {"states"}:
        for name, entry in list(added.data[section].items()):
            if not _fit(entry, as_mapping(base.value((section, name))), (section, name), set(new), present):
                del added.data[section][name]
    for name, event in list(added.data["events"].items()):
        if (base_effect := _base_effect(event)) and base_effect["base"] not in added.data["bases"]:
            del added.data["events"][name]
    organisations = {*as_mapping(base.data.get("organisations")), *added.data["organisations"]}
    first_day, last_day = (str(upper.value(("span", key)) or base.value(("span", key))) for key in ("from", "to"))
    _fit_to_span(added, first_day, last_day, organisations)
    merge_over(base, added)
    base.neighbours += tuple(new)


def _fit(entry: dict[str, Any], inherited: dict[str, Any], path: tuple[str, str], new: set[str], present: set[str]) -> bool:
    """Cut an addition to an inherited entry down to the new states. Return whether any entry is to be added."""
    if entry.keys() == {"members"}:
        entry["members"] = {state: seat for state, seat in entry["members"].items() if state in new}
        return bool(inherited)
    if entry.keys() == {"explains"}:
        own = [pair for pair in entry["explains"]["affinity"] if new & {*pair}]
        entry["explains"]["affinity"] = [*as_mapping(inherited.get("explains")).get("affinity", ()), *own]
        return "explains" in inherited
    if _base_effect(entry):  # it comes with its base
        return not inherited
    states = set(path[1].split("-") if path[0] == "pairs" else _states_in(entry, path))
    return not inherited and bool(states & new) and states <= present


def _base_effect(entry: dict[str, Any]) -> dict[str, Any] | None:
    return entry["do"][0].get("base") if "do" in entry else None


def _states_in(entry: dict[str, Any], path: tuple[str, str]) -> Iterator[str]:
    return (mention.word for mention in mentions_in(entry, path) if mention.form != "argument")


def _fit_to_span(added: MergedSource, first_day: str, last_day: str, organisations: Collection[str]) -> None:
    """Turn the leaders and accessions up to the first day into starting values, and drop accessions to what does not exist."""
    events = added.data["events"]
    for name in sorted((name for name in events if "at" in events[name]), key=lambda name: events[name]["at"]):
        ((effect, body),) = events[name]["do"][0].items()
        if effect != "leader" and body.get("organisation", "NATO") not in organisations:
            del events[name]
        elif events[name]["at"] > last_day:
            events[name]["beyond_span"] = True
        elif events[name]["at"] <= first_day:
            del events[name]
            if effect == "join":
                added.data["organisations"].setdefault(body["organisation"], {"members": {}})["members"][body["state"]] = {}
            elif effect == "leader":
                government = added.data["states"][body["state"]]["government"]
                government |= {"leader": body["name"], "born": body["born"], "regime": body.get("regime", government["regime"])}
                government["elections"].pop("next", None)
