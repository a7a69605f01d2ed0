"""The record after 2024, and forecasts beyond it."""

import json
import shlex
from datetime import date

import numpy as np
import pytest

from sim import lab
from sim.cli import main
from sim.experiments.forecast.runner import estimate, forecast, load_for_forecast
from sim.game.session import Game
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text

pytestmark = pytest.mark.extended

UNTIL = date(2035, 12, 31)
FIRST_DAY = date(2026, 3, 11)


@pytest.fixture(scope="module")
def result():
    return forecast("real-timeline", load_for_forecast("real-timeline", UNTIL), UNTIL, range(1, 121))


def series(result, question, state, attacker=None):
    return [one.probability for one in result.chances if one[:3] == (question, state, attacker)]


def test_the_forecast_starts_from_the_recorded_present(result):
    world, names = result.origin.space.world, result.origin.names
    csto = names.organisation("CSTO")
    assert result.first_day == FIRST_DAY == date.fromordinal(int(world.now["day"][0]))
    members = {state for state, status in zip(names.states, world.seats["status"][csto], strict=True) if status in kinds.IN}
    assert members == {"RUS", "ARM", "BLR", "KAZ", "KGZ", "TJK"}
    armenia = world.seats[csto, names.state("ARM")]
    assert (armenia["status"], armenia["vote_lost"]) == (kinds.FROZEN, 0)
    assert names.states[world.organisations["chair"][csto]] == "RUS"
    assert {one[1:3] for one in result.chances if one.question == "war_ends"} == {("UKR", "RUS")}


def test_armenia_may_leave_or_return_and_the_war_has_no_set_end(result):
    assert 0.0 < series(result, "leaves", "ARM")[-1] < 1.0
    assert 0.0 < series(result, "returns", "ARM")[-1] < 1.0
    assert len(set(series(result, "war_ends", "UKR", "RUS"))) > 5
    assert series(result, "leaves", "RUS") == [0.0] * 10


def test_chances_grow_with_time_and_lie_within_their_intervals(result):
    assert result.horizons == tuple(date(year, 12, 31) for year in range(2026, 2036))
    table = np.array([(one.low, one.probability, one.high) for one in result.chances]).reshape(-1, len(result.horizons), 3)
    assert (np.diff(table, axis=1) >= 0.0).all()
    assert (np.diff(table, axis=2) >= 0.0).all()


def test_each_run_draws_the_risks_of_the_first_year_itself(result):
    """The replay has drawn them on 1 January with its own seed."""
    days = set()
    for seed in range(1, 11):
        for part in Run(result.origin, seed).live(date(2027, 1, 1).toordinal()):
            days.update(part.events["day"][part.events["kind"] == kinds.E_LEADER].tolist())
    assert len(days) > 8


def test_a_forecast_counts_what_the_chronicle_of_its_run_shows():
    chances = lab.forecast("real-timeline", UNTIL, runs=1, seed=5).filter(by=UNTIL, probability=1.0)
    events = lab.run("real-timeline", 5, change=f"span.to={UNTIL}", as_recorded_until=FIRST_DAY)
    for question, kind in (("new_leader", "leader changed"), ("asks", "appeal made")):
        rows = events.filter(kind=kind, **({"organisation": "CSTO"} if question == "asks" else {}))
        assert set(chances.filter(question=question)["state"]) == set(rows["who"]) != set()


@pytest.mark.parametrize(("how", "falls"), [("ousted", [1.0]), ("resigned", [])])
def test_a_scripted_overthrow_counts_as_a_fall(how, falls, tmp_path):
    event = f"change: {{at: 2026-03-12, beyond_span: true, do: [{{leader: {{state: FRA, how: {how}}}}}]}}"
    (tmp_path / "v.yaml").write_text(
        f"format: 3\nid: v\ntitle: V\nextends: real-timeline\nevents:\n  {event}\n", encoding="utf-8"
    )
    chances = lab.forecast(tmp_path / "v.yaml", "2026-03-20", runs=1).filter(state="FRA")
    assert chances.filter(question="falls")["probability"].to_list() == falls
    assert chances.filter(question="new_leader")["probability"].to_list() == [1.0]


def test_runs_that_share_parameters_widen_the_interval():
    seeds = np.arange(200, dtype=np.uint64)
    by_sample = seeds // 20 % 2 == 0
    _, low, high, least, most = estimate(by_sample, seeds)
    _, plain_low, plain_high, *no_range = estimate(by_sample, None)
    assert high - low > 3 * (plain_high - plain_low)
    assert (least, most, no_range) == (0.0, 1.0, [None, None])
    assert estimate(seeds % 2 == 0, seeds)[1:] == (plain_low, plain_high, 0.5, 0.5)


def test_the_command_prints_tables_the_caveat_and_a_command_that_works(capsys):
    assert main(["forecast", "real-timeline", "--until", "2027-06-30", "--runs", "10"]) == 0
    text = capsys.readouterr().out
    assert "Who leaves" in text and "by 2027-06-30" in text and "not been validated" in " ".join(text.split())
    assert main(shlex.split(text.splitlines()[-1].removeprefix("To read one run: article4"))) == 0
    assert "\n2026-" in capsys.readouterr().out  # after the recorded course


def test_json_has_parameter_ranges_and_does_not_depend_on_threads(capsys):
    command = ["forecast", "real-timeline", "--until", "2026-12-31", "--runs", "120", "--uncertain", "parameters", "--json"]
    outputs = []
    for jobs in ("1", "2"):
        assert main([*command, "--jobs", jobs]) == 0
        outputs.append(json.loads(capsys.readouterr().out))
    assert outputs[0] == outputs[1]
    assert (outputs[0]["first_day"], outputs[0]["uncertain"]) == ("2026-03-11", ["parameters"])
    assert all(0.0 <= one["parameter_low"] <= one["parameter_high"] <= 1.0 for one in outputs[0]["chances"])


@pytest.mark.parametrize(
    ("scenario", "until", "message"),
    [("real-timeline", "2026-03-10", "forecasts begin on 2026-03-11"), ("tutorial", "2035-12-31", "add `history: living`")],
)
def test_an_impossible_forecast_gets_one_message(scenario, until, message, capsys):
    assert main(["forecast", scenario, "--until", until]) == 1
    output = capsys.readouterr()
    assert output.out == "" and message in output.err and len(output.err.splitlines()) == 1
    with pytest.raises(ValueError, match=message):
        lab.forecast(scenario, until)


def test_later_events_change_nothing_within_the_default_span():
    later = [name for name, event in load("real-timeline").scenario.events.items() if event.beyond_span]
    text = f"format: 3\nid: without\ntitle: Without\nextends: real-timeline\nremove: [events.{', events.'.join(later)}]\n"
    chronicles = [Run(build(loaded), 3).finish()[0] for loaded in (load("real-timeline"), load_text(text))]
    assert len(later) > 15
    with_them, without = (rows[["day", "kind", "who", "whom", "value"]].tolist() for rows in chronicles)
    assert with_them == without


def test_a_longer_span_follows_the_record_of_the_chair():
    events = lab.run("real-timeline", change="span.to=2027-06-30", as_recorded_until="2024-12-31").filter(kind="chair passed")
    chairs = events.filter(organisation="CSTO")
    assert [(day.year, who) for day, who in chairs["date", "who"].rows()][:2] == [(2025, "KGZ"), (2026, "RUS")]
    assert chairs["date"][-1] == date(2027, 1, 1)


def test_only_an_event_marked_beyond_span_may_follow_the_span():
    with pytest.raises(ScenarioError, match="outside the span"):
        load("real-timeline", ["events.chair_2026.beyond_span=false"])
    with pytest.raises(ScenarioError, match="outside the span"):
        load("real-timeline", ["events.chair_2026.at=1980-01-01"])


@pytest.mark.parametrize("state", ["ARM", "TJK", "KAZ"])
def test_a_game_starts_in_the_present(state):
    game = Game.start("present", 3, {state: "person"}, bookmark="the-empty-chair")
    assert game.today == FIRST_DAY
    assert game.cabinet.deal()
