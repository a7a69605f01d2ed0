"""Forecasts from the eve: what was recorded later reaches none of them, and history until then is as it was."""

from dataclasses import replace
from datetime import date

import numpy as np
import pytest

from sim.cli.app import run_command_line
from sim.experiments.hindcast.conditional_forecasts import forecast, forecast_origins, futures
from sim.experiments.hindcast.members import chance_of_a_yes
from sim.experiments.hindcast.questions import questions_of, record_of
from sim.rules.engine.crisis_rollouts import draw_hidden
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.record.recorded_decisions import TROOPS, WORDS, read_occasions
from sim.scenario.record.replay_record import as_recorded

WORLD = "real-timeline"
MEMBERS = {
    date(1998, 12, 31): "ARM AZE BLR GEO KAZ KGZ RUS TJK UZB",
    date(2000, 12, 31): "ARM BLR KAZ KGZ RUS TJK",
    date(2008, 12, 31): "ARM BLR KAZ KGZ RUS TJK UZB",
    date(2012, 12, 31): "ARM BLR KAZ KGZ RUS TJK",
    date(2024, 12, 31): "ARM BLR KAZ KGZ RUS TJK",
}


@pytest.fixture(scope="module")
def start():
    return build(load(WORLD))


@pytest.fixture(scope="module")
def occasions():
    return read_occasions(record_of(WORLD))


@pytest.mark.parametrize("day", MEMBERS, ids=str)
def test_members_are_those_of_the_record(start, occasions, day):
    world = as_recorded(start, occasions, day).space.world
    is_in = np.isin(world.seats["status"][int(world.now["focus"][0])], kinds.IN)
    assert sorted(np.array(start.names.states)[is_in]) == MEMBERS[day].split()


def test_every_recorded_answer_stands_in_the_past(start, occasions):
    world = as_recorded(start, occasions, date(2024, 12, 31)).space.world
    granted = {one.id: int(world.events["granted"][start.names.event(one.event)]) for one in occasions if one.type == "crisis"}
    assert granted["kazakhstan_2022"] >= kinds.PEACEKEEPERS
    assert granted["georgia_war_2008"] == kinds.STATEMENT, "nobody had asked, and it was said all the same"
    assert granted["wagner_2023"] <= kinds.CONSULTATION


def test_no_recorded_end_or_answer_reaches_its_own_forecast(start, occasions):
    """With another end and answer of a crisis, and of all later ones, its eve is the same to the last byte."""
    record = record_of(WORLD)
    told = questions_of(start, occasions, record)
    for place in (5, 11, 19, 22):
        first = told[place].occasion.first
        changed = tuple(
            replace(one, outcome="deployment" if one.answer != TROOPS else "none", end=first, decided=first, stands={})
            if one.type == "crisis" and questions_day(told, one) >= told[place].day
            else one
            for one in occasions
        )
        known, blind = (
            forecast_origins(start, rows, questions_of(start, rows, record)[place : place + 1])[0]
            for rows in (occasions, changed)
        )
        assert known.question.id == blind.question.id
        assert known.space.digest() == blind.space.digest(), known.question.id


def questions_day(told, occasion):
    return next(question.day for question in told if question.id == occasion.id)


def test_an_eve_knows_nothing_of_what_was_still_to_come(start, occasions):
    eve = forecast_origins(start, occasions, questions_of(start, occasions, record_of(WORLD))[:2])[1]
    world = eve.space.world
    assert (world.crises["until"][world.crises["stage"] == kinds.CRISIS_OPEN] == NEVER).all()
    assert (world.theatres["until"][world.theatres["crisis"] > 0] == NEVER).all()
    assert not world.theatres["ends"].any()
    assert world.events["cancelled"].all()


def test_runs_from_an_eve_differ_by_luck_and_repeat_by_seed(start, occasions):
    questions = [one for one in questions_of(start, occasions, record_of(WORLD)) if one.id == "armenia_sept_2022"]
    (eve,) = forecast_origins(start, occasions, questions)
    end = eve.question.day + 200
    first, again, other = (space.digest() for space, _ in futures(eve.space, start.setting, end, (1, 1, 2)))
    assert first == again
    assert first != other
    shown = forecast(eve, start.setting, range(1, 11))
    assert shown.answers.sum() == pytest.approx(1.0)
    assert shown.appeal is not None
    assert eve.asked


def test_what_nobody_knows_on_the_first_day_differs_from_run_to_run(start, occasions):
    """Whether the police will stand is no part of the record: each future draws it for itself."""
    questions = [one for one in questions_of(start, occasions, record_of(WORLD)) if one.id == "kazakhstan_2022"]
    (eve,) = forecast_origins(start, occasions, questions)
    theatre = int(np.flatnonzero(eve.space.world.theatres["crisis"] == eve.crisis)[0])
    drawn = set()
    for seed in range(1, 6):
        space = eve.space.fork()
        space.world.now["seed"] = np.uint64(seed)
        draw_hidden(space.world, start.setting, eve.crisis)
        drawn.add(float(space.world.theatre_sides["cause"][theatre, 0]))
    assert len(drawn) == 5
    written = start.scenario.events["kazakhstan_2022"].crisis.loyalty
    assert eve.space.world.theatre_sides["cause"][theatre, 0] == pytest.approx(written)


def test_a_member_is_asked_about_what_its_stand_is_on(start, occasions):
    """In September 2008 the members signed a statement for Russia and recognised nothing."""
    questions = [one for one in questions_of(start, occasions, record_of(WORLD)) if one.id == "georgia_war_2008"]
    (eve,) = forecast_origins(start, occasions, questions)
    as_told = eve.question.occasion
    assert as_told.measures["KAZ"] == "recognition"
    assert chance_of_a_yes(eve, start, "KAZ") < 0.1
    statement = replace(eve.question, occasion=replace(as_told, measures={"KAZ": "statement"}))
    assert chance_of_a_yes(replace(eve, question=statement), start, "KAZ") > 0.5
    unnamed = replace(eve.question, occasion=replace(as_told, measures={}))
    assert chance_of_a_yes(replace(eve, question=unnamed), start, "KAZ") < 0.1, "a stand on nothing named is one on deeds"
    assert np.isnan(chance_of_a_yes(eve, start, "GEO")), "it had left the treaty"


def test_an_answer_of_the_record_is_read_in_plain_classes(occasions):
    by_id = {one.id: one for one in occasions}
    assert by_id["kazakhstan_2022"].answer == TROOPS
    assert by_id["karabakh_2020"].answer == WORDS
    assert by_id["donbas_2014"].asked_by == ()
    assert by_id["kyrgyz_tajik_sept_2022"].asked_by == ("KGZ",)
    assert "RUS" in by_id["kyrgyz_june_2010"].reported


@pytest.mark.extended
def test_a_run_goes_on_from_the_record(capsys):
    asked = ["run", WORLD, "--from", "2022-01-04", "--until", "2022-01-08"]
    assert run_command_line([*asked, "--as-recorded"]) == 0
    told = capsys.readouterr().out
    assert told.startswith("1992-05-15  ") and "\n2022-01-04  January unrest in Kazakhstan" in told, told
    assert run_command_line(asked) == 2
    assert "--as-recorded is missing" in capsys.readouterr().err
