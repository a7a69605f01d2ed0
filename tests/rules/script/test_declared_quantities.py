"""Whatever a state declares, conditions can read and effects can change for good."""

import pytest
from script_world import BASE
from watched_run import WatchedRun, event

from sim.scenario.build import build
from sim.scenario.load import load_text
from sim.scenario.models.history_entries import ElectionsEntry, GovernmentEntry
from sim.scenario.models.schema import StateEntry

CHANGES = {
    "population": ("shift: {population: CEL, by: 1000000}", "population(CEL) > 5999999"),
    "gdp": ("shift: {gdp: CEL, by: -20%}", "1599999999 < gdp(CEL) < 1600000001"),
    "active_military": ("set: {active_military: CEL, to: 2 * active_military(BOR)}", "139999 < active_military(CEL) < 140001"),
    "democracy": ("set: {democracy: CEL, to: 0.9}", "democracy(CEL) == 0.9"),
    "stability": ("set: {stability: CEL, to: 0.9, lasting: true}", "stability(CEL) > 0.8"),
    "readiness": ("shift: {readiness: CEL, by: 0.5, lasting: true}", "readiness(CEL) > 0.75"),
    "opinion": ("shift: {opinion: [FEN, PACT], by: -0.3, lasting: true}", "opinion(FEN, PACT) < 0.25"),
    "engaged": ("set: {engaged: CEL, to: 1}", "engaged(CEL) > 0"),
    "lift": ("shift: {lift: CEL, by: 2}", "lift(CEL) == 2"),
    "neutral": ("set: {neutral: FEN, to: true}", "neutral(FEN)"),
    "great_power": ("set: {great_power: ARD, to: false}", "not great_power(ARD)"),
    "troops_at_home": ("set: {troops_at_home: CEL, to: true}", "troops_at_home(CEL)"),
    "party_army": ("set: {party_army: CEL, to: stability(CEL) < 0.5}", "party_army(CEL)"),
    "regime": ("set: {regime: CEL, to: military}", "regime(CEL) == 'military'"),
    "born": ("set: {leader_age: CEL, to: 80}", "80 <= leader_age(CEL) <= 83"),
    "orientation": ("shift: {orientation: CEL, by: 0.5}", "orientation(CEL) == 0.5"),
    "years": ("shift: {term_years: CEL, by: 2}", "term_years(CEL) == 6"),
    "term_limit": ("set: {term_limit: CEL, to: 0}", "term_limit(CEL) == 0"),
    "term": ("set: {term: CEL, to: 5}", "term(CEL) == 5"),
    "next": ("set: {next_election: CEL, to: 2008-05-01}", "next_election(CEL) == '2008-05-01'"),
}
"""For each key, an effect and a condition that only it makes true."""
WITH_OWN_EFFECTS = {"name", "flag", "appears", "leader", "character"}
GEOGRAPHY = {"capital", "neighbours", "towns", "front_towns", "approaches", "territory"}
NO_FACTS = {
    "government",
    "elections",
    "playable",
    "difficulty",
    "briefing",
    "objectives",
    "source",
    "successors",
    "invented_names",
}


def run_of(old: str, new: str, events: str) -> WatchedRun:
    assert old in BASE
    return WatchedRun(build(load_text(BASE.replace(old, new) + events, "test.yaml")))


def test_no_key_of_a_state_is_forgotten():
    declared = {key for model in (StateEntry, GovernmentEntry, ElectionsEntry) for key in model.model_fields}
    assert declared == {*CHANGES, *WITH_OWN_EFFECTS, *GEOGRAPHY, *NO_FACTS}, "register it in sim/rules/world/tables/quantities.py"


@pytest.mark.parametrize("key", CHANGES)
def test_a_change_is_read_at_once_and_years_later(key):
    effect, condition = CHANGES[key]
    changed, control = WatchedRun(event(f"{{{effect}}}")), WatchedRun(event("{message: {text: Nothing}}"))
    for day in ("2000-02-01", "2003-02-01"):
        assert (changed.through(day)[condition], control.through(day)[condition]) == (1, 0), day


def test_a_size_follows_its_series_in_proportion_even_if_it_is_set_on_new_years_day():
    series = "active_military: {2000: 9000, 2001: 10000, 2003: 20000},"
    run = run_of("active_military: 9000,", series, event("{set: {active_military: CEL, to: 5000}}", "2001-01-01"))
    assert [run.through(day)["active_military(CEL)"] for day in ("2001-01-05", "2003-01-05")] == pytest.approx([5000, 10000])


@pytest.mark.parametrize(
    ("effect", "later"), [("set: {democracy: CEL, to: 0.8}", 0.8), ("shift: {democracy: CEL, by: 0.3}", 0.4)]
)
def test_set_ends_the_series_of_an_index_and_shift_moves_it(effect, later):
    run = run_of("democracy: 0.5,", "democracy: {2000: 0.5, 2002: 0.1},", event(f"{{{effect}}}"))
    assert run.through("2003-01-05")["democracy(CEL)"] == pytest.approx(later)


def test_a_new_orientation_moves_the_ties_with_both_patrons():
    run = run_of("focus: PACT", "focus: PACT\npatrons: [ARD, FEN]", event("{shift: {orientation: CEL, by: 0.3}}"))
    run.through("2000-02-01")
    assert (run["affinity(CEL, ARD)"], run["affinity(CEL, FEN)"]) == pytest.approx((0.1, 0.3), abs=0.01)


@pytest.mark.parametrize("effect", ["{set: {troops_at_home: FEN, to: true}}", "{shift: {active_military: FEN, by: -100%}}"])
def test_the_model_obeys_a_change(effect):
    war = event("{war: {from: FEN, on: BOR}}", "2001-03-01")
    assert [WatchedRun(before + war).through("2001-03-01")["at_war(FEN, BOR)"] for before in ("", event(effect))] == [1, 0]


def test_a_trigger_notices_a_birthday():
    run = WatchedRun("  old: {when: leader_age(CEL) >= 56 and territory(CEL), do: [{message: {text: Old}}]}\n")
    assert [run.through(day)["fired(old)"] for day in ("2001-12-01", "2002-02-01")] == [0, 1]
