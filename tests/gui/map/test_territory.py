"""Whose land is whose: every shipped scenario has a map, every state land, and control changes on its day."""

from datetime import date

import pytest
from project.gate.cases import variants_for_release

from sim.game.core.snapshot import Snapshot
from sim.gui.map.atlas import atlas
from sim.gui.map.framing import framing_of
from sim.gui.map.territory import Territory
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.models.maps import MapEntry
from sim.scenario.reader.discovery import find, shipped

CONTROL = {"UA-CRIMEA": {"control": {"2014-03-18": "RUS"}}, "GE-ABKHAZIA": {"control": {"1993": None, "2008-08-26": "RUS"}}}


def _splits(written):
    """Yield the `split` effects anywhere in an event, which give new states their land."""
    if isinstance(written, dict) and written.get("split"):
        yield written["split"]
    for part in written.values() if isinstance(written, dict) else written if isinstance(written, list | tuple) else ():
        yield from _splits(part)


@variants_for_release
@pytest.mark.parametrize("scenario", shipped())
def test_every_state_of_a_shipped_scenario_has_land(scenario):
    loaded = load(find(scenario))
    territory = Territory(loaded.scenario.map, loaded.names.states)
    scenario = loaded.scenario
    splits = [one for event in scenario.events.values() for one in _splits(event.model_dump(by_alias=True))]
    later = {state for split in splits for state, pieces in split["pieces"].items() if {*pieces} & {*territory.atlas.pieces}}
    assert [state for state in territory.landless() if scenario.states[state].territory and state not in later] == []
    _, (longitude, latitude), width = framing_of(scenario)
    assert -180 <= longitude <= 190 and -90 <= latitude <= 90 and width >= 0


def holder(territory: Territory, piece: str, day: date) -> str:
    """Who holds a piece on a day."""
    return territory.on(day.toordinal())[1][atlas().place(piece)]


def test_control_changes_on_its_day_and_ownership_does_not():
    territory = Territory(MapEntry.model_validate({"pieces": CONTROL}), ("RUS", "UKR", "GEO"))
    assert holder(territory, "UA-CRIMEA", date(2014, 3, 17)) == "UKR"
    assert holder(territory, "UA-CRIMEA", date(2014, 3, 18)) == "RUS"
    assert holder(territory, "GE-ABKHAZIA", date(1992, 12, 31)) == "GEO"
    assert holder(territory, "GE-ABKHAZIA", date(1993, 1, 1)) == "", "held by nobody's state"
    owners = territory.on(date(2020, 1, 1).toordinal())[0]
    assert owners[atlas().place("UA-CRIMEA")] == "UKR" and owners[atlas().place("GE-ABKHAZIA")] == "GEO"


def test_a_state_may_be_made_of_other_pieces():
    entry = MapEntry.model_validate({"shown_as": {"SIB": ["KAZ", "RU-OMS"], "NCY": ["CR-GUANACASTE"]}})
    owners = Territory(entry, ("SIB", "NCY", "RUS", "CRI")).on(1)[0]
    found = {piece: owners[atlas().place(piece)] for piece in ("KAZ", "RU-OMS", "RU-TA", "CR-GUANACASTE", "CRI")}
    assert found == {"KAZ": "SIB", "RU-OMS": "SIB", "RU-TA": "RUS", "CR-GUANACASTE": "NCY", "CRI": "CRI"}


def test_a_whole_country_may_change_hands():
    entry = MapEntry.model_validate({"pieces": {"DEU": {"owner": {"1990-10-03": "EUR"}}}})
    territory = Territory(entry, ("EUR",))
    assert territory.on(date(1990, 10, 2).toordinal())[0][atlas().place("DEU")] == "DEU"
    assert territory.on(date(1990, 10, 3).toordinal())[0][atlas().place("DEU")] == "EUR"


def test_an_unknown_piece_is_refused_where_it_is_there_for_the_drawing_alone():
    with pytest.raises(ValueError, match="no piece 'ATLANTIS'"):
        Territory(MapEntry.model_validate({"shown_as": {"RUS": ["ATLANTIS"]}}), ("RUS",))


def test_land_that_the_map_lacks_is_passed_over():
    entry = MapEntry.model_validate({"pieces": {"ATLANTIS": {"owner": "RUS"}, "UKR": {"owner": "RUS"}}})
    owners, _ = Territory(entry, ("RUS",)).on(1)
    assert owners[atlas().place("UKR")] == "RUS" and len(owners) == len(atlas().pieces)


def test_a_state_without_land_is_named():
    assert Territory(MapEntry(), ("RUS", "XYZ")).landless() == ("XYZ",)


def test_what_a_run_has_handed_over_stands_before_the_dates():
    start = build(load("real-timeline"))
    run, territory = Run(start, 1), Territory(start.scenario.map, start.names.states)

    def shown(piece: str) -> tuple[str, str]:
        owners, holders = territory.in_run(Snapshot(run.space, start.names))
        return owners[atlas().place(piece)], holders[atlas().place(piece)]

    for _ in run.live(date(2020, 11, 20).toordinal()):
        pass
    assert (shown("AZ-AROUND-KARABAKH"), shown("AZ-KARABAKH")) == (("AZE", "AZE"), ("AZE", "ARM")), "by the war"
    assert shown("MD-TRANSNISTRIA") == ("MDA", ""), "as it is dated"
    for _ in run.live(date(2024, 1, 1).toordinal()):
        pass
    dated = Territory(load("ukraine-intervention").scenario.map, start.names.states)  # the same history, written as dates
    assert territory.in_run(Snapshot(run.space, start.names)) == dated.on(run.day), "a run like history has its map"
    pieces, place = run.space.world.pieces, start.names.pieces.index
    pieces["control"][place("AZ-KARABAKH")], pieces["control"][place("UA-CRIMEA")] = start.names.state("ARM"), -1
    pieces["owner"][place("MD-TRANSNISTRIA")] = start.names.state("UKR")
    assert [shown(one) for one in ("AZ-KARABAKH", "UA-CRIMEA", "MD-TRANSNISTRIA")] == [("AZE", "ARM"), ("UKR", ""), ("UKR", "")]
