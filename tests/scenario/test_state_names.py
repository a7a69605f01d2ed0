"""States by name, the neighbours that enter when they are named, and the remedies for a state that does not exist."""

import re
from datetime import date

import numpy as np
import pytest
import yaml

from sim.authoring.checks.check import report
from sim.experiments.comparison.changes import scenario_changes
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.load import examine_text, load, load_text
from sim.scenario.merging.extends import read_text_with_parents, read_with_parents
from sim.scenario.merging.state_mentions import mentions_in
from sim.scenario.reader.discovery import find
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

NEIGHBOURS = ("POL", "LTU", "LVA", "EST", "FIN", "ROU", "JPN", "MNG", "IND", "PAK", "SYR", "ISR")
ALL = f"groups: {{neighbours: [{', '.join(NEIGHBOURS)}]}}\n"
WAR = "events:\n  war: {at: %s, crisis: {kind: aggression, target: %s, by: %s, men: 9000}}\n"
OWN = "{name: %s, capital: {name: Here, at: [21, 52]}, population: 1000000, gdp: 1000000000, active_military: 900}"


def text_of(lines, parent="real-timeline"):
    return f"format: 6\nextends: {parent}\n{lines}"


def merged(lines, parent="real-timeline"):
    return read_text_with_parents(text_of(lines, parent), "mine.yaml")[0]


def errors(lines, parent="real-timeline"):
    return [fault for fault in examine_text(text_of(lines, parent), "mine.yaml").faults if fault.severity == "error"]


def test_names_and_ids_give_the_same_scenario():
    lines = """play: {VAL}
states: {{{VAL}: {{stability: 0.3}}}}
pairs: {{{ESK}-{FOY}: {{dependence: 0.4}}}}
groups: {{two: [{BRE}, {COS}]}}
events:
  war: {{at: 2001-05-01, if: "member({VAL}, COMPACT) and affinity( {VAL},{ESK}) < 1", title: Valden falls,
         crisis: {{kind: aggression, target: {VAL}, by: {ESK}}}, do: [{{shift: {{affinity: [{BRE}, {ESK}], by: -0.1}}}}]}}
"""
    names = {"VAL": "Valden", "ESK": "eskaria", "FOY": "Foyle", "BRE": "Brenna", "COS": "cos"}
    by_id, by_name = (load_text(text_of(lines.format(**words), "tutorial")) for words in ({one: one for one in names}, names))
    assert by_name.scenario == by_id.scenario and by_name.scenario.events["war"].title == {"en": "Valden falls"}
    by_id, by_name = (load("tutorial", [f"states.{one}.stability=0.3", f"play={one}"]) for one in ("VAL", "Valden"))
    assert by_name.scenario == by_id.scenario


@pytest.mark.parametrize("world", ["real-timeline", "siberia", "preserved-ussr", "nato", "ecowas", "armenia-2021"])
def test_every_place_where_a_shipped_scenario_names_a_state_takes_a_name(world):
    data = read_with_parents(find(world))[0].data

    def places(node, path):
        children = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
        for key, child in children:
            yield from [(*path, key)] if key in data["states"] or (isinstance(child, str) and child in data["states"]) else ()
            yield from places(child, (*path, key))

    missed = set(places({key: one for key, one in data.items() if key not in ("reference", "map", "portraits")}, ()))
    assert missed - {mention.path for mention in mentions_in(data)} == set()


def test_a_neighbours_pair_can_be_written_in_either_order():
    first, second = (
        merged(f"pairs: {{{pair}}}\n") for pair in ("POL-USA: {dependence: 0.9}", "USA-Poland: {dependence_back: 0.9}")
    )
    assert first.data["pairs"] == second.data["pairs"]


@pytest.mark.parametrize("world", ["real-timeline", "preserved-ussr", "union-1996", "ukraine-intervention"])
def test_all_neighbours_fit_each_world_without_a_finding(world, tmp_path):
    (tmp_path / "mine.yaml").write_text(text_of(ALL, world), encoding="utf-8")
    assert [one.render() for one in report(tmp_path / "mine.yaml").findings] == []
    assert tuple(load(tmp_path / "mine.yaml").scenario.states)[-12:] == NEIGHBOURS


def test_the_neighbours_take_no_id_of_their_worlds_and_join_nato_as_on_the_map():
    own = yaml.safe_load(find("real-timeline").with_name("neighbours.yaml").read_bytes())
    for world in ("real-timeline", "preserved-ussr"):
        data = read_with_parents(find(world))[0].data
        assert {name for section in own for name in own[section] if name in data[section]} <= {
            "UN",
            "crimea_2014",
            *(code for code, entry in own["states"].items() if entry.keys() <= {"towns", "front_towns", "approaches"}),
        }
    on_the_map = {(day, state) for day, states in data["map"]["background"]["NATO"]["accessions"].items() for state in states}
    joined = {(str(event["at"]), event["do"][0]["join"]["state"]) for name, event in own["events"].items() if "_nato" in name}
    assert joined == {(day, state) for day, state in on_the_map if state in NEIGHBOURS}


@pytest.mark.parametrize(
    "lines",
    [
        "events: {x: {at: 2020-01-01, title: Poland, note: POL, do: [{message: {text: Japan (JPN) protests}}]}}\n",
        "map: {shown_as: {BLR: [BLR, POL]}}\n",
        "actors: {POL: {name: Police, men: 100}}\n" + WAR % ("2020-01-01", "BLR", "POL"),
    ],
    ids=["prose", "land", "another id"],
)
def test_a_neighbour_stays_out_unless_it_is_named_as_a_state(lines):
    assert merged(lines).neighbours == ()


@pytest.mark.parametrize("code", ["POL", "PL"])
def test_a_scenarios_own_declaration_wins(code):
    written = merged(f"states: {{{code}: {OWN % 'Poland'}}}\n" + WAR % ("2020-01-01", "BLR", "Poland"))
    assert written.neighbours == () and written.warnings == () and written.value(("events", "war", "crisis", "by")) == code


def test_neighbours_are_the_same_however_they_enter(tmp_path):
    (tmp_path / "a.yaml").write_text(text_of("states: {Poland: {playable: true}}\n"), encoding="utf-8")
    (tmp_path / "b.yaml").write_text(text_of("states: {LTU: {playable: true}}\n", "a.yaml"), encoding="utf-8")
    together = load_text(text_of("states: {Lithuania: {playable: true}, POL: {playable: true}}\n")).scenario
    for other in (
        load(tmp_path / "b.yaml"),
        load("real-timeline", ["states.POL.playable=true", "states.Lithuania.playable=true"]),
    ):
        for section in ("pairs", "events", "organisations", "bases"):
            assert getattr(other.scenario, section) == getattr(together, section)
    assert "POL-LTU" in together.pairs and "LVA" not in together.states["LTU"].neighbours


@pytest.mark.parametrize(
    ("world", "leader", "is_ally"),
    [("union-1996", "Aleksander Kwasniewski", False), ("ukraine-intervention", "Andrzej Duda", True)],
)
def test_a_later_first_day_finds_a_neighbour_as_it_was_then(world, leader, is_ally):
    data = merged("play: POL\n", world).data
    assert data["states"]["POL"]["government"]["leader"]["en"] == leader
    assert ("POL" in data["organisations"]["NATO"]["members"]) == is_ally


@pytest.fixture(scope="module")
def with_all():
    return build_at_start(load_text(text_of(ALL)))


def test_naming_the_neighbours_starts_no_crisis_and_moves_no_war(with_all):
    theirs, wars, own_crises = [with_all.names.state(code) for code in NEIGHBOURS], [], []
    for seed in range(1, 31):
        run = Run(with_all, seed)
        opened = (rows := run.finish()[0])[rows["kind"] == kinds.E_CRISIS_OPENED]
        own_crises.append(np.isin(opened["who"], theirs).sum())
        wars += [
            run.space.world.events["fired"][with_all.names.event(name)]
            for name in ("crimea_2014", "karabakh_2020", "ukraine_2022")
        ]
        assert with_all.names.state("JPN") not in opened["who"]
    assert np.mean(own_crises) < 0.5 and np.mean(wars) > 0.95


def test_poland_has_nato_behind_it_from_1999(with_all):
    run, seat = Run(with_all, 1), (with_all.names.organisation("NATO"), with_all.names.state("POL"))
    for day, status in ((date(1999, 3, 11), kinds.OUTSIDE), (date(1999, 3, 13), kinds.MEMBER)):
        list(run.live(day.toordinal()))
        assert run.space.world.seats["status"][seat] == status


def test_a_comparison_lists_a_neighbour_as_one_change(with_all):
    changes = scenario_changes(load("real-timeline").scenario, with_all.scenario)
    assert [one.path for one in changes] == [f"states.{code}" for code in NEIGHBOURS]


@pytest.mark.parametrize(
    ("parent", "lines", "cause", "remedy"),
    [
        ("real-timeline", WAR % ("2020-01-01", "BLR", "Polnad"), '"Polnad"', 'did you mean "Poland"?'),
        ("tutorial", WAR % ("2001-05-01", "Val den", "ESK"), '"Val den"', 'did you mean "Valden"?'),
        ("tutorial", WAR % ("2001-05-01", "VAL", "USA"), '"USA"', "use one of BRE (Brenna), VAL (Valden)"),
        ("tutorial", WAR % ("2001-05-01", "VAL", "ASSEMBLY"), '"ASSEMBLY"', "name one of its members"),
        ("preserved-ussr-federation", WAR % ("1991-08-25", "Latvia", "RUS"), "until 1991-09-06", "1991-09-06 or later"),
        (
            "tutorial",
            WAR % ("2001-05-01", "VAL", "Foyle") + "actors: {BAND: {name: Foyle, men: 90}}\n",
            "of FOY and of BAND",
            "FOY or BAND",
        ),
    ],
)
def test_a_mistaken_state_gets_one_error_with_its_line_cause_and_remedy(parent, lines, cause, remedy):
    (fault,) = errors(lines, parent)
    assert (fault.place.file, fault.place.line) == ("mine.yaml", 4) and cause in fault.message and remedy in fault.suggestion


@pytest.mark.parametrize(("word", "states"), [("North Korea", ""), ("VNM", "states:\n  RUS: {stability: 0.5}\n")])
def test_the_declaration_for_another_real_state_can_be_pasted(word, states):
    lines = WAR % ("2020-01-01", word, "CHN") + states
    (fault,) = errors(lines)
    pasted = re.findall("`(.+?)`", fault.suggestion)[-1]
    for placeholder, number in (("DOLLARS", "20000000000"), ("SOLDIERS", "500000"), ("INDEX", "0.1")):
        pasted = pasted.replace(placeholder, number)
    assert "neighbours: [CHN" in pasted and errors(f"{lines}{'  ' * bool(states)}{pasted}\n") == []


def test_a_late_start_retires_unrecorded_leaders_and_no_battle_group_comes_to_a_state_outside_nato():
    joins = "start: 2005-01-01\nevents: {x: {at: 2005-06-01, do: [{leave: {organisation: NATO, state: Poland}}]}}\n"
    start = build_at_start(load_text(text_of(joins, "preserved-ussr")))
    for state in ("USA", "FRA", "GBR"):
        assert start.space.world.states["leader_since"][start.names.state(state)] > date(1994, 1, 1).toordinal()
    rows = Run(start, 1).finish()[0]
    assert not np.isin(rows["kind"][rows["who"] == start.names.state("POL")], (kinds.E_BASE_OPENED, kinds.E_BASE_CLOSED)).any()


@pytest.mark.parametrize("call", ["flag(%s)", "pledge_kept(%s)", "place_held(%s)", "answered(visit, %s)", "owns(RUS, %s)"])
def test_another_thing_with_a_states_name_stays_as_it_is(call):
    others = f"{call % 'syria'} or {call % 'moldova'}"
    written = merged(f'events: {{x: {{if: "{others} or max(affinity(moldova, Russia), count(neighbours( moldova ))) > 0"}}}}\n')
    assert written.value(("events", "x", "if")) == f"{others} or max(affinity(MDA, RUS), count(neighbours( MDA ))) > 0"
    assert written.neighbours == ()


def test_what_is_to_be_recognised_stays_a_text():
    written = merged("events: {x: {at: 2020-01-01, do: [{recognition: {of: Israel, by_request_of: Russia}}]}}\n")
    assert written.value(("events", "x", "do", 0, "recognition")) == {"of": "Israel", "by_request_of": "RUS"}
    assert written.neighbours == ()
