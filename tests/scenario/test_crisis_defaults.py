"""What an author omits from a crisis or an accession follows from what the author wrote."""

import json
from pathlib import Path

import pytest

from sim.cli import main
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_saved, load_text
from sim.scenario.reader.discovery import shipped
from sim.scenario.reader.strict_yaml import read_text
from sim.scenario.record.late_start import build_at_start

MINIMAL = (Path(__file__).resolve().parents[1] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
PARTIES = """
actors:
  paid: {name: Paid, sponsor: GAM, men: 30000}
  exiles: {name: Exiles, base: GAM, men: 300}
"""


def text_with(effect):
    more = read_text(f"{PARTIES}events: {{it: {{at: 2000-03-01, do: [{{{effect}}}]}}}}", "more.yaml").data
    data = read_text(MINIMAL, "minimal.yaml").data
    return json.dumps(data | {key: data.get(key, {}) | value for key, value in more.items()})


def crisis(keys, read=load_text):
    return read(text_with(f"crisis: {{target: BET, {keys}}}"), "mine").scenario.events["it"].do[0].body()


@pytest.mark.parametrize("kind", ["aggression", "border_clash", "insurgency", "terror", "unrest"])
def test_more_men_make_a_graver_crisis(kind):
    few, some, many = (crisis(f"kind: {kind}, by: GAM, men: {men}").intensity for men in (500, 5000, 100000))
    assert few < some < many and few < 0.55 < many


def test_a_war_is_as_grave_as_the_same_aggression():
    war = load_text(text_with("war: {from: GAM, on: BET, troops: {GAM: 500, BET: 9000}}")).scenario.events["it"].do[0].body()
    assert war.intensity == crisis("kind: aggression, by: GAM, men: 500").intensity


def test_the_parties_give_the_foreign_hand_the_strength_and_the_border():
    paid, exiles, locals_ = (crisis(f"kind: insurgency{by}") for by in (", by: paid", ", by: exiles", ""))
    assert crisis("kind: aggression, by: GAM").external > paid.external > exiles.external > locals_.external == 0
    assert crisis("kind: aggression, by: GAM").clarity < crisis("kind: aggression, by: GAM, delimited: true").clarity
    assert paid.intensity > exiles.intensity
    assert not crisis("kind: border_clash, by: GAM").delimited and crisis("kind: border_clash, by: ALF").delimited


@pytest.mark.parametrize(("keys", "read"), [(", intensity: 0.5, external: 0, clarity: 0.7", load_text), ("", load_saved)])
def test_written_values_and_those_of_a_save_are_kept(keys, read):
    kept = crisis(f"kind: aggression, by: GAM, men: 100000{keys}", read)
    assert (kept.intensity, kept.external, kept.clarity) == (0.5, 0.0, 0.7)


@pytest.mark.parametrize("keys", ["kind: [coup]", "kind: coup, men: many", "kind: unrest, men: 0", "kind: unrest, by: [GAM]"])
def test_an_invalid_crisis_is_reported_and_not_derived_from(keys):
    with pytest.raises(ScenarioError, match="crisis"):
        crisis(keys)


@pytest.mark.extended
@pytest.mark.parametrize("name", shipped())
def test_shipped_crises_have_their_values_written_out(name):
    assert load(name).written.derived.keys() <= {("start",)}


def test_show_says_what_was_derived(tmp_path, capsys):
    file = tmp_path / "mine.yaml"
    file.write_text(text_with("crisis: {target: BET, kind: aggression, by: GAM, men: 20000, clarity: 0.2}"))
    assert main(["show", "scenario", str(file)]) == 0
    told = capsys.readouterr().out.partition("# Derived for events.it")[2]
    assert "20,000 men against an army of" in told and "places:" in told and "clarity" not in told
    assert main(["show", "scenario", str(file), "--why", "events.it.do.0.crisis.external"]) == 0
    assert "derived from its kind: 1.0" in capsys.readouterr().out


def test_a_state_that_joins_stays_and_can_be_asked_for_troops():
    joins = "events: {joins: {at: 2011-06-01, do: [{join: {organisation: CSTO, state: IRN}}]}}"
    start = build_at_start(load_text(f"format: 5\nextends: real-timeline\nstart: 2011-01-01\n{joins}"))
    seats = []
    for seed in range(20):
        run = Run(start, seed)
        run.finish()
        seats.append(run.space.world.seats[start.names.organisation("CSTO"), start.names.state("IRN")].copy())
    assert sum(seat["status"] == kinds.MEMBER for seat in seats) >= 14 and all(seat["case_by_case"] for seat in seats)
