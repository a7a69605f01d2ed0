"""A difference is a consequence only if a path leads to it from the change, and the path names the real mechanism."""

import re
from datetime import date
from functools import cache

import pytest

from sim import lab
from sim.experiments.comparison import pair_search
from sim.experiments.comparison.influences import TheChange
from sim.experiments.comparison.milestones import MilestoneReader
from sim.experiments.comparison.pair_search import Term
from sim.experiments.comparison.paths import search_pair
from sim.experiments.comparison.tracing import about_milestone, commonest
from sim.scenario.build import build
from sim.scenario.load import load, load_text

pytestmark = pytest.mark.extended

HEAD = "format: 3\nid: variant\ntitle: Variant\nextends: real-timeline\nremove: [expect]\n"
LATE_MAIDAN = """events:
  calm: {at: 2013-11-01, do: [{cancel: {event: maidan_2014}}]}
  turn:
    at: 2018-02-22
    do:
      - leader: {state: UKR, how: ousted, born: 1965}
      - shift: {affinity: [UKR, RUS], by: -0.3, lasting: true}
      - shift: {affinity: [UKR, USA], by: 0.2, lasting: true}
"""
COLLAPSE = """states:
  SIB: {name: Siberia, appears: 1998-09-01, capital: {name: Novosibirsk, latitude: 55.0, longitude: 82.9},
        neighbours: [RUS], population: 1, gdp: 1, active_military: 1, democracy: 0.3, stability: 0.4}
events:
  collapse:
    at: 1998-09-01
    do:
      - leader: {state: RUS, how: ousted, regime: interim, stability: -0.3}
      - split: {state: RUS, into: {RUS: 0.5, SIB: 0.5}, violent: true}
      - war_effort: {state: RUS, engaged: 0.9}
"""
INVASION = """format: 6
id: invasion
title: Invasion
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}
"""
PLACEBOS = {
    "the ruler stays": "events: {stays: {at: 2008-03-01, do: [{cancel: {event: medvedev_2008}}]}}",
    "a like successor": "events: {heir: {at: 2005-12-04, do: [{leader: {state: KAZ, stability: 0, born: 1950}}]}}",
}


@cache
def reader(variant):
    return MilestoneReader(build(load_text(HEAD + variant) if ":" in variant else load(variant)))


@cache
def pair(variant, seed):
    return search_pair(TheChange([reader("real-timeline"), reader(variant)]), seed)


def path(variant, key, side, first_seed=1):
    """Return the path in the first pair in which only the run on `side` has a milestone."""
    search = next(one for one in (pair(variant, seed) for seed in range(first_seed, 20)) if (key, side) in keys(one))
    return " > ".join(about_milestone(key, side)(search) or ())


def keys(search):
    return [(one.key, side) for one, side in search.alone]


def test_a_defeat_is_traced_to_a_holdout_and_goes_away_when_no_motion_is_reduced():
    def ballot(burden):
        text = INVASION.replace("20000", "30000") + f"parameters: {{amend_burden: {burden}}}\n"
        return TheChange([MilestoneReader(build(load_text(text + rule))) for rule in ("", "voting: ballot\n")])

    def is_traced(side):
        return any(text.startswith(step) and "no longer blocks" in text for text in about_milestone(defeat, side)(search) or ())

    change, control = ballot(0.4), ballot(1.0)
    defeat, step = ("defeat", "event", "invasion"), "CSTO grants 100 % of the force and its mandate instead of 40 %"
    traced = []
    for seed in range(1, 60):
        search = search_pair(change, seed)
        assert not is_traced(1)
        traced += [seed] * is_traced(0)
    assert len(traced) >= 4
    assert sum((defeat, 0) in keys(search_pair(control, seed)) for seed in traced) <= len(traced) / 4, traced


def test_a_defeat_is_traced_to_an_abolished_force():
    change = TheChange([MilestoneReader(build(load_text(INVASION + force))) for force in ("", "force: none\n")])
    paths = (about_milestone(("defeat", "event", "invasion"), 1)(search_pair(change, seed)) or () for seed in range(1, 40))
    assert any("Fewer men of the rapid reaction force come" in path for path in paths)


def test_a_late_war_is_moved_and_its_path_says_why_it_waited_and_why_it_came():
    steps = path(LATE_MAIDAN, ("moved", "crimea_2014", "later"), 1, first_seed=3)
    assert re.fullmatch(
        r"Cancelled: .*Maidan.* > Affinity of Ukraine and .* > Motive of Russia against Ukraine: estrangement -\d.* > "
        r"It breaks out on 20(18|19|2\d).*, when the motive estrangement has risen by .*",
        steps,
    )


def test_a_sequel_of_a_moved_war_is_not_said_to_be_averted():
    steps = path(LATE_MAIDAN, ("event", "donbas_2022"), 0, first_seed=4)
    assert re.search(r"Moved from 2014-02-27 to .* > As a sequel, it moves too, to .*, after the last day", steps)


def test_an_exit_names_the_decline_of_the_leading_power():
    steps = path(COLLAPSE, ("membership", "KAZ", "CSTO", "leaves"), 1)
    assert re.fullmatch(r"Added \(1998-09-01\).* of Russia: .* > Membership motive of Kazakhstan: the decline of Russia.*", steps)


def test_an_undated_crisis_names_the_patron_that_its_state_followed():
    steps = path(COLLAPSE, ("crisis", "unrest", "KGZ", ""), 1)
    assert re.fullmatch(r"Added .* > Russia leaves .* > Kyrgyzstan leaves .*patron.* > Off that course.*", steps)


def test_an_earlier_difference_explains_only_the_gap_that_it_opened():
    search, day = pair(COLLAPSE, 1), date(2022, 9, 13).toordinal()
    assert "Russia invades Ukraine" in search.through_term(Term("engaged", ("RUS",)), day)[-2]  # not the war of 1999
    assert "states.SIB" not in search.through_term(Term("democracy", ("RUS",)), day)[0]  # which lists Russia as a neighbour


def test_a_quantity_that_does_not_differ_has_no_path():
    assert pair(LATE_MAIDAN, 3).through_term(Term("affinity", ("ARM", "AZE")), date(2016, 1, 1).toordinal()) is None


def test_runs_that_differ_by_chance_alone_have_no_paths(monkeypatch):
    """The second run gets another seed. Much then differs after the change, and none of it because of the change."""
    record, change = pair_search.RunRecord, TheChange([reader("real-timeline"), reader(PLACEBOS["the ruler stays"])])
    monkeypatch.setattr(pair_search, "RunRecord", lambda one, seed: record(one, seed + 100 * (one is change.readers[1])))
    search = search_pair(change, 1)
    others = [(one, side) for one, side in search.alone if "RUS" not in one.key and one.event not in change.events]
    assert len(others) > 10
    assert [one.text for one, side in others if search.path_to(one, side)] == []


def test_a_path_needs_most_of_the_examined_pairs():
    usual, rare = (("change", f"motive {value}") for value in (-1.5, -2.5)), ("change", "vote")
    found = commonest({1: rare, **dict(zip((2, 3), usual, strict=True)), 4: None})
    assert found == (("change", "motive -1.5"), 2, 4, 3, 2, "Motive -1.5.", ())
    assert commonest({1: rare, 2: None}).steps == ()


@pytest.mark.parametrize(
    ("variant", "key", "side", "expected"),
    [
        ("karabakh-settled-1997", ("event", "karabakh_2020"), 0, r"Added .*peace.* > Motive of Azerbaijan .*: stakes -\d.*"),
        ("karabakh-settled-1997", ("event", "karabakh_2023"), 0, r".* > Does not happen: War .* > Its condition outcome.*"),
        ("no-maidan-2014", ("event", "poroshenko_2014"), 0, r"Cancelled: .* > Ukraine leaves .*has not fallen > .*on_course.*"),
        ("nato-georgia-armenia", ("membership", "GEO", "NATO", "joins"), 1, r"Added .*NATO asks Georgia to join"),
        ("ballot-2010", ("help", "CSTO", "troops", "event", "kyrgyz_june_2010"), 1, r"Added .*ballot.* > .*peacekeepers.*"),
    ],
)
def test_the_shipped_variants_name_their_mechanisms(variant, key, side, expected):
    assert re.fullmatch(expected, path(variant, key, side))


@pytest.mark.parametrize(
    "mechanism",
    ["Under the other voting rule", "peacekeepers.* > Kyrgyzstan owes Armenia more .*Osh.* > Vote of Kyrgyzstan.*reciprocity"],
)
def test_a_ballot_brings_armenia_help_by_its_rule_and_by_the_memory_of_osh(mechanism):
    key = ("help", "CSTO", "a mission", "event", "armenia_sept_2022")
    searches = (one for one in (pair("ballot-2010", seed) for seed in range(1, 20)) if (key, 1) in keys(one))
    paths = (" > ".join(about_milestone(key, 1)(one) or ()) for one in searches)
    assert any(re.match(f"Added .*ballot.* > .*{mechanism}", steps) for steps in paths)


def compared(variant, folder, runs):
    (folder / "variant.yaml").write_text(HEAD + variant, encoding="utf-8")
    return lab.compare("real-timeline", folder / "variant.yaml", runs=runs, jobs=1, out=folder / "out")


@pytest.mark.parametrize("placebo", PLACEBOS)
def test_a_placebo_has_no_consequence_but_the_successors_of_its_own_ruler(placebo, tmp_path):
    events = compared(PLACEBOS[placebo], tmp_path, 40).events.filter(is_change=False)
    assert {*events["event"]} <= {f"{state} gets a new leader (generated)" for state in ("Russia", "Kazakhstan")}


def test_a_moved_war_is_reported_as_moved_even_from_finished_folders(tmp_path):
    traced = compared(LATE_MAIDAN, tmp_path, 24).events
    stored = lab.compare(tmp_path / "out" / "real-timeline", tmp_path / "out" / "variant").events
    assert "Crimea: later than its recorded date" in (tmp_path / "out" / "comparison.md").read_text(encoding="utf-8")
    for events in (traced, stored):
        [(category, share)] = events.filter(events["event"].str.contains("Crimea")).select("category", "second").rows()
        assert category == "moved" and share > 0.5
