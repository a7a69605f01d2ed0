"""A file that extends a scenario still loads when the parent gains states that the file does not know."""

import pytest

from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_text

pytestmark = pytest.mark.extended

HEAD = "format: 2\nid: mod\ntitle: Mod\nextends: real-timeline\n"
BRITAIN = (
    "name: Britain, capital: {name: London, latitude: 51, longitude: 0}, population: 5000000, gdp: 1e12, active_military: 1000"
)


def test_a_file_that_defines_an_inherited_state_keeps_its_own_figures_and_pairs():
    scenario = load_text(f"{HEAD}states: {{GBR: {{{BRITAIN}}}}}\npairs: {{GBR-USA: {{affinity: -0.5}}}}").scenario
    assert scenario.states["GBR"].population == 5_000_000
    assert scenario.pairs["GBR-USA"].affinity == -0.5 and "USA-GBR" not in scenario.pairs
    assert "GBR-FRA" in scenario.pairs and "GBR" in scenario.organisations["NATO"].members


def test_a_state_that_the_file_lets_appear_later_inherits_no_seat():
    scenario = load_text(f"{HEAD}states: {{GBR: {{{BRITAIN}, appears: 1995-01-01}}}}").scenario
    assert not any("GBR" in organisation.members for organisation in scenario.organisations.values())


def test_a_pair_of_inherited_states_in_the_other_order_is_still_an_error():
    with pytest.raises(ScenarioError, match="in the other order"):
        load_text(f"{HEAD}pairs: {{GBR-USA: {{affinity: -0.5}}}}")


def test_a_removed_state_takes_its_pairs_along():
    seats = [f"organisations.{name}.members.GBR" for name in ("UN", "NATO")]
    removed = ", ".join(["states.GBR", *seats, "reference", "events.starmer_2024", "events.crimea_2014"])
    scenario = load_text(f"{HEAD}remove: [{removed}]").scenario
    assert "USA-FRA" in scenario.pairs and not any("GBR" in pair for pair in scenario.pairs)


def test_a_removed_state_takes_its_changes_of_leader_along():
    events = ("serbia_observes_2013", "slavic_brotherhood_2015", "belgrade_stops_exercises_2020")
    removed = ", ".join(["states.SRB", "organisations.UN.members.SRB", *(f"events.{name}" for name in events)])
    scenario = load_text(f"{HEAD}remove: [{removed}]").scenario
    assert "vucic_2017" not in scenario.events and "macron_2017" in scenario.events
