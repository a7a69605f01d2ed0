"""The Gulf scenario does what its author wrote. Each behaviour is compared with a run that lacks its cause."""

import re
from functools import cache
from pathlib import Path

import pytest
from test_resource_cards import value
from watched_run import WatchedRun

from sim.authoring.checks.check import report
from sim.game.article.timeline import timeline_of_run
from sim.game.turns.table import Table
from sim.gui.article_file import write_article
from sim.rules.vocab import kinds
from sim.scenario.build import Start, build
from sim.scenario.load import load

GULF = Path(__file__).resolve().parents[2] / "worlds" / "gulf"


@cache
def gulf(*overrides: str) -> Start:
    return build(load(GULF, overrides))


def without(event: str) -> Start:
    return gulf(f"events.{event}.if=year < 1900")


def at_card(seat: str, move: str) -> Table:
    """Return a game that has been left alone until a move is offered."""
    table = Table.start(str(GULF), seat, bookmark="spring", seed=1, ask=("hand", "card"))
    while move not in {one.id for one in table.question.moves}:
        table.play("pass")
    return table


def test_check_finds_nothing():
    assert [finding.fault.render() for finding in report(GULF).findings] == []


@pytest.mark.extended
def test_the_oil_glut_has_one_headline_and_lasts():
    run, control = (WatchedRun(start).through("1989-06-01") for start in (gulf(), without("oil-glut-OMN")))
    assert run["gdp(OMN)"] == pytest.approx(0.8 * control["gdp(OMN)"])
    assert run.chronicle().count("The price of oil collapses") == 1


def test_kuwait_is_freed_by_winning_the_war_and_not_by_a_date():
    def count_freed(start: Start) -> tuple[int, int]:
        runs = [run for seed in range(20) if (run := WatchedRun(start, seed).through("1991-01-10"))["occupied(KWT)"]]
        assert len(runs) >= 15 and not any(run["active_military(KWT)"] for run in runs)
        return sum(run.through("1994-01-01")["active_military(KWT)"] > 16000 for run in runs), len(runs)

    freed, occupied = count_freed(gulf())
    assert freed >= 0.8 * occupied
    assert count_freed(without("desert-storm"))[0] == 0
    assert count_freed(gulf("events.desert-storm.do.0.war.troops={USA: 9000, SAU: 1000, IRQ: 300000}"))[0] <= 0.2 * occupied


@pytest.mark.parametrize("state", ["USA", "SAU"])
def test_the_coalition_travels_takes_losses_and_returns(state):
    run = WatchedRun(gulf()).through("1994-01-01")
    (sent,) = run.rows(kinds.E_TROOPS_SENT, state) + run.rows(kinds.E_FIGHT_JOINED, state)
    (returned,) = run.rows(kinds.E_TROOPS_RETURNED, state)
    assert sent.day < run.rows(kinds.E_TROOPS_ARRIVED, state)[0].day < returned.day
    assert 0 < run[f"soldiers_lost({state})"] < sent.value - returned.value and run[f"troops_abroad({state})"] < 1


def test_two_members_fight_in_yemen_without_the_council():
    run, control = (WatchedRun(start).through("2015-04-15") for start in (gulf(), without("decisive-storm")))
    assert run["troops_sent(SAU, YEM) > troops_sent(ARE, YEM) > 0 and deployed(GCC) == 0"]
    assert control["troops_hosted(YEM)"] == 0


def test_three_states_blockade_qatar():
    run = WatchedRun(gulf("events.blockade.if=year > 1900")).through("2017-06-07")
    assert [run[f"pressure(QAT, {state}) < -0.5"] for state in ("SAU", "ARE", "BHR", "OMN")] == [1, 1, 1, 0]


def test_a_ruler_born_in_1902_does_not_see_2017():
    assert WatchedRun(gulf()).through("2017-01-01")["leader_age(IRN)"] < 100


@pytest.mark.parametrize(("answer", "troops"), [("send", [1200]), ("pay", [])])
def test_a_card_sends_the_guard_to_bahrain(answer, troops, tmp_path):
    table = at_card("SAU", "causeway:send")
    assert (
        table.question.move("causeway:send").facts["effects"][0].endswith("your country joins the defence (up to 1,200 troops)")
    )
    table.play(f"causeway:{answer}")
    table = Table.load(table.save(tmp_path / "gulf.a4save"), ask=("hand", "card"))
    while table.question is not None and table.game.today.year == 2011:
        table.play("pass")
    assert [one.value for one in table.game.events if (one.kind, one.whom) == ("troops sent", "BHR")] == troops


@pytest.mark.parametrize(("answer", "is_larger"), [("recruit", 1), ("invest", 0)])
def test_a_card_enlarges_the_army(answer, is_larger):
    table = at_card("QAT", "conscription:recruit")
    assert table.game.leader_name("QAT") == {"en": "Hamad Al Thani"}
    table.play(f"conscription:{answer}")
    while table.question is not None and table.game.today.year == 2011:
        table.play("pass")
    assert value(table.game, "active_military(QAT) > 20000") == is_larger


@pytest.mark.extended
@pytest.mark.parametrize(
    ("language", "phrases"),
    [
        (
            "en",
            (
                "Iraq occupied the whole of Kuwait",
                "sent 50,000 troops against Iraq",
                "occupation of Kuwait ended",
                "Hamad Al Thani",
            ),
        ),
        ("ru", ("всю территорию", "контингент численностью")),
    ],
)
def test_the_article_tells_of_the_war(language, phrases, tmp_path):
    write_article(timeline_of_run(gulf(), 1), tmp_path / "gulf.html", language)
    text = re.sub("<[^>]*>", "", (tmp_path / "gulf.html").read_text(encoding="utf-8"))
    assert [phrase for phrase in phrases if phrase not in text] == []
