"""Fit the inherited axes of an invasion to a variant that has removed some of their towns."""

from contextlib import suppress
from itertools import pairwise
from typing import Any

from sim.scenario.models.crises import LONGEST_LINK
from sim.scenario.models.fronts import CAPITAL_ID, km_between
from sim.scenario.reader.document import as_mapping
from sim.scenario.reader.merged_source import MergedSource

Positions = dict[str, dict[str, Any]]
"""The `at` of each town, by state and id."""


def town_positions(written: MergedSource) -> Positions:
    """Return the positions, as written, of the towns of the states that have approaches."""
    positions = {}
    for name, state in as_mapping(written.data.get("states")).items():
        if as_mapping(state).get("approaches"):
            towns = {CAPITAL_ID: state.get("capital")} | as_mapping(state.get("front_towns")) | as_mapping(state.get("towns"))
            positions[name] = {id: as_mapping(town).get("at") for id, town in towns.items()}
    return positions


def shorten_axes(merged: MergedSource, own: MergedSource, before: Positions) -> None:
    """Take the towns that `own` has removed out of the inherited axes, so that the others stay as far from the border."""
    for name, towns in town_positions(merged).items():
        gone = before.get(name, {}).keys() - towns.keys()
        for side, axes in [*as_mapping(merged.value(("states", name, "approaches"))).items()] if gone else ():
            path = ("states", name, "approaches", side)
            if own.value(path) is None:
                with suppress(AttributeError, LookupError, TypeError, ValueError):  # validation reports malformed values
                    axes[:] = [_shortened(axis, gone, before[name]) for axis in axes if not gone.issuperset(axis["via"])]
                if not axes:
                    merged.drop(path)


def _shortened(axis: dict[str, Any], gone: set[str], positions: dict[str, Any]) -> dict[str, Any]:
    via = [town for town in axis["via"] if town not in gone]
    lost = axis["via"][: axis["via"].index(via[0]) + 1]
    way = sum(km_between(positions[first], positions[second]) for first, second in pairwise(lost))
    return axis | {"km": min(axis["km"] + round(way), LONGEST_LINK), "via": via}
