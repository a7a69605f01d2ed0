"""Occasions of other organisations: small worlds from coded facts, which know nothing of the answer."""

import json
from dataclasses import replace

import numpy as np
import pytest

from sim.cli.app import run_command_line
from sim.experiments.hindcast.alliances import forecast_alliances, origin_of_case, perceived_intensity, recalibrate, small_world
from sim.experiments.hindcast.appeal_model import ASKING, weights_without
from sim.experiments.hindcast.cases import read_cases, rule_of
from sim.experiments.hindcast.conditional_forecasts import count_outcomes, forecast
from sim.experiments.hindcast.questions import RECORD, alliances_beside
from sim.rules.charter.powers import unrequested_measures
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import find

FILE = find("real-timeline").parent / RECORD.parent / "alliances" / "alliances.yaml"


@pytest.fixture(scope="module")
def cases():
    return {case.id: case for case in read_cases(FILE)}


@pytest.fixture(scope="module")
def parameters():
    dtype = [(one.name, "f8") for one in PARAMETERS]
    return np.array([tuple(one.default for one in PARAMETERS)], dtype)


def test_a_small_world_knows_nothing_of_the_answer(cases):
    case = cases["kuwait_1961"]
    assert small_world(case) == small_world(replace(case, outcome="none", asked_for="none"))


def test_the_facts_of_a_case_stand_in_its_world(cases, parameters):
    case = cases["honduras_1969"]
    start, eve = origin_of_case(case, parameters)
    world = eve.space.world
    crisis = world.crises[world.crises["serial"] == eve.crisis][0]
    assert start.names.states[crisis.target] == "HND"
    assert start.names.states[crisis.aggressor] == "SLV"
    assert (crisis.kind, crisis.delimited) == (kinds.AGGRESSION, 0)
    assert crisis.intensity == case.cause["intensity"]
    assert world.seats["status"][0, crisis.aggressor] == kinds.MEMBER, "El Salvador was a member too"
    assert start.names.states[world.organisations["leading"][0]] == "USA"
    assert eve.can_ask


def test_under_a_threat_it_is_the_attack_that_counts(cases, parameters):
    """In 1961 no shot had fallen at the border of Kuwait, and it asked for troops all the same."""
    case = cases["kuwait_1961"]
    _, eve = origin_of_case(case, parameters)
    assert eve.space.world.crises["intensity"].max() == pytest.approx(0.5 + 0.5 * case.cause["intensity"])
    assert perceived_intensity(cases["honduras_1969"]) == cases["honduras_1969"].cause["intensity"]


def test_who_mediates_waits_for_no_letter(cases, parameters):
    """A secretary general may offer himself between two members; observers and aid have to be asked for."""
    _, eve = origin_of_case(cases["iceland_1973"], parameters)
    world = eve.space.world
    row = int(np.flatnonzero(world.crises["serial"] == eve.crisis)[0])
    assert call(unrequested_measures, world, 0, row) == (1 << kinds.STATEMENT) | (1 << kinds.MEDIATION)


def test_counting_futures_gives_what_living_them_gives(cases, parameters):
    start, eve = origin_of_case(cases["congo_1964"], parameters)
    answers, asked = count_outcomes(eve, start.setting, range(1, 21))
    told = forecast(eve, start.setting, range(1, 21))
    assert answers.tolist() == told.answers.tolist()
    assert asked == told.appeal


@pytest.mark.parametrize(
    ("words", "rule"),
    {
        "consensus": "consensus",
        "consensus, failing that two thirds of a council of fifteen": "consensus",
        "two thirds on paper, consensus in practice": "consensus",
        "two thirds; nobody must use force against his will": "2/3",
        "unanimity of those present": "unanimity",
    }.items(),
)
def test_a_rule_in_words_has_the_nearest_rule_of_the_law(words, rule):
    assert rule_of(words) == rule


def test_the_level_of_a_forecast_is_learned_from_other_organisations_alone(cases):
    known = list(cases.values())
    organisations, crises = [case.organisation for case in known], [case.crisis for case in known]
    outcomes, generator = np.array([case.answer for case in known]), np.random.default_rng(2)
    chances = generator.dirichlet(np.ones(5), len(known))
    told = recalibrate(chances, outcomes, organisations, crises)
    own = np.array(organisations) == "NATO"
    other = recalibrate(chances, np.where(own, 4 - outcomes, outcomes), organisations, crises)
    assert np.allclose(told[own], other[own]) and not np.allclose(told[~own], other[~own])
    assert np.allclose(told.mean(axis=0), np.bincount(outcomes, minlength=5) / len(known), atol=0.05), "as often as they come"


def test_how_readily_states_ask_is_learned_from_other_organisations_alone(cases, parameters):
    known = [case for case in cases.values() if case.organisation in ("NATO", "Arab League", "ASEAN")][::2]
    made = [origin_of_case(case, parameters) for case in known]
    eves, settings = [eve for _, eve in made], [start.setting for start, _ in made]
    organisations, crises = [case.organisation for case in known], [case.crisis for case in known]
    habit, own = [one.name for one in ASKING].index("appeal_habit"), np.array(organisations) == "NATO"
    shy, keen = (
        weights_without(eves, settings, np.where(own, 0, asked), organisations, crises)[:, habit]
        for asked in (np.zeros(len(known), int), np.ones(len(known), int))
    )
    assert (shy[own] < parameters["appeal_habit"][0]).all() and (keen[own] > parameters["appeal_habit"][0]).all()
    other = weights_without(eves, settings, np.ones(len(known), int), organisations, crises)[:, habit]
    assert np.allclose(other[own], keen[own]), "whether its own members asked changes nothing"


def test_who_strikes_hard_is_strong_and_home_affairs_were_nobodys_business_once(cases):
    weak, strong = (small_world(cases[name])["states"] for name in ("tunisia_1985", "iraq_2003"))
    forces = [world[cases[name].author]["active_military"] for name, world in (("tunisia_1985", weak), ("iraq_2003", strong))]
    assert forces[0] < forces[1]
    revolts = {
        case.year >= 1991: small_world(case)["organisations"]["PACT"]["charter"]["in_case_of"]["revolt"]
        for case in cases.values()
    }
    assert revolts == {True: "force", False: "statement"}


def test_the_generic_charter_promises_no_troops_for_disputed_land(cases):
    start, origin = origin_of_case(cases["berlin_1961"], build(load("real-timeline")).setting.parameters)
    *_, troops = count_outcomes(origin, start.setting, range(200))[0]
    assert troops < 0.3


def few(folder, rows, old="", new=""):
    """A record of some of the first occasions, with something in it replaced."""
    head, _, every = FILE.read_text(encoding="utf-8").partition("records:\n")
    text = "".join(f"- id:{row}" for row in every.split("- id:")[1:][rows])
    assert old in text
    (folder / "few.yaml").write_text(f"{head}records:\n{text.replace(old, new, 1)}", encoding="utf-8")
    return folder / "few.yaml"


def hindcast(file, *more):
    """In a world without a record of its own, so that there is nothing to learn from but the file."""
    return run_command_line(["hindcast", "tutorial", "--quiet", "--runs", "3", "--alliances", str(file), *map(str, more)])


def test_the_command_forecasts_other_organisations(cases, tmp_path, capsys):
    out, page = tmp_path / "few.json", tmp_path / "page.md"
    assert hindcast(few(tmp_path, slice(6)), "--out", out, "--json", "--page", page, "--report", tmp_path / "out") == 0
    told = json.loads(capsys.readouterr().out)
    assert len(told["occasions"]) == 6
    forecasts = json.loads(out.read_text(encoding="utf-8"))
    assert set(forecasts) <= set(cases)
    assert all(len(chances) == 5 for chances in forecasts.values())
    assert "| regression on the other cases" in page.read_text(encoding="utf-8")
    assert "<circle" in (tmp_path / "hindcast.svg").read_text(encoding="utf-8")
    assert run_command_line(["report", str(tmp_path / "out")]) == 0
    assert "Results by organisation" in (tmp_path / "out" / "report.html").read_text(encoding="utf-8")


@pytest.mark.extended
def test_one_organisation_alone_is_forecast_as_among_those_that_are_known(cases, parameters):
    known = list(cases.values())[:12]
    own = [place for place, case in enumerate(known) if case.organisation == "OAS"]
    among, alone = (
        forecast_alliances(asked, others, parameters, range(1, 5), lambda *_: None)
        for asked, others in ((known, ()), ([known[place] for place in own], known))
    )
    assert np.allclose(alone.chances, among.chances[own], atol=0.001)
    assert alone.every[0].log.n == len(own) < len(known)
    assert alliances_beside("ballot-2010") == FILE


BAD = {
    "no rows": ((slice(0),), "records must be a list"),
    "nobody to learn from": ((slice(1),), "OAS is forecast from what other organisations did"),
    "a kind": ((slice(6), "kind: insurgency", "kind: quarrel"), 'costa_rica_1948.cause.kind cannot be "quarrel"'),
    "a missing field": ((slice(6), "intensity:", "force:"), 'cause lacks the key "intensity"'),
    "out of range": ((slice(6), "external: 0.75", "external: 75"), "must be a number from 0 to 1"),
    "an outcome": ((slice(6), "outcome: mission", "outcome: sermon"), 'answer.outcome cannot be "sermon"'),
    "an organisation": ((slice(6), "organisation: OAS", "organisation: OSA"), '"OSA", which is not listed under `organisations`'),
    "a repeated id": ((slice(6), "id: haiti_1950", "id: costa_rica_1948"), "costa_rica_1948.id is given twice"),
    "a misspelt request": ((slice(6), "asked_for: aid", "asked_for: non"), 'did you mean "none"'),
    "a misspelt optional key": ((slice(6), "  target:", "  crises: war\n  target:"), 'did you mean "crisis"'),
}


@pytest.mark.parametrize("case", BAD)
def test_a_bad_record_of_alliances_is_told_in_one_message(tmp_path, capsys, case):
    written, words = BAD[case]
    assert hindcast(few(tmp_path, *written)) == 1
    told = capsys.readouterr().err
    assert words in told
    assert told.count("error: ") == 1


def test_no_armed_group_is_read_as_a_state():
    authors = {case.id: case.author for case in read_cases(alliances_beside("real-timeline"))}
    assert not {"FLN", "IRA", "RPF", "RUF", "FDD", "FNL", "RCD"} & set(authors.values())
    assert (authors["rwanda_1990"], authors["burundi_2003"]) == ("UGA", None)
