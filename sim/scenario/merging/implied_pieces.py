"""Declare the pieces of the map that a scenario names without declaring them: its states, and the countries of the atlas.

They are looked for only after an unknown piece has been reported, so other scenarios neither load the atlas nor get more rows.
"""

import re
from collections.abc import Iterable

from sim.rules.vocab.cards import LEADER, ME, WHOM
from sim.scenario.errors import Diagnostic
from sim.scenario.models.maps import PieceEntry
from sim.scenario.models.schema import Scenario

_QUOTED = re.compile(r'"([^"]+)"')


def implied_pieces(scenario: Scenario, faults: Iterable[Diagnostic]) -> dict[str, PieceEntry]:
    """Return an entry for each unknown piece among `faults` that is a state of the scenario or a piece of its map."""
    named = {name for fault in faults if fault.key == "unknown-piece" for name in _QUOTED.findall(fault.message)}
    if named & {ME, WHOM, LEADER}:  # on a card, these can be any state
        named |= scenario.states.keys()
    names = {name: entry.name for name, entry in (*scenario.map.borders.items(), *scenario.states.items())}
    if named - names.keys():
        from sim.scenario.geography.atlas import shipped_atlas  # deferred: imports NumPy

        atlas = shipped_atlas()
        names = dict.fromkeys(atlas.owners) | dict(zip(atlas.pieces, atlas.names, strict=True)) | names
    missing = sorted((named & names.keys()) - scenario.map.pieces.keys())
    return {name: PieceEntry.model_validate({"name": names[name]}) for name in missing}


def with_pieces(scenario: Scenario, pieces: dict[str, PieceEntry]) -> Scenario:
    """Return the scenario with more pieces, after those that it has."""
    return scenario.model_copy(update={"map": scenario.map.model_copy(update={"pieces": scenario.map.pieces | pieces})})
