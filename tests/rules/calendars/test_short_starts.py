"""The shipped calendars of appeals put every appeal to their seat, and to programs."""

from datetime import date
from statistics import fmean

import pytest
from bench.chapter_games import Games, habit, rule_of_thumb

from sim.game import Table
from sim.game.turns.baselines import judgement
from sim.game.turns.idle_play import expected_when_idle
from sim.game.view.appeals import Appeals
from sim.game.view.wars import Wars
from sim.seats.benchmark.suites import SUITES

pytestmark = pytest.mark.extended

SHORT = ("armenia-2021", "siberia-convoy", "union-1996", "russia-2021")
CASES = [case for case in SUITES["quick-v4"].cases if case.scenario in SHORT]


@pytest.mark.parametrize("case", CASES, ids=[case.scenario for case in CASES])
def test_three_appeals_and_three_visits_lead_to_the_seats_own_appeal(case):
    table, asked = case.start(), []
    while Appeals(table.game, case.seat).stage == "open":
        (brief,) = table.question.briefs
        captions = [(caption.price, caption.effects) for caption in brief.captions.values()]
        assert 3 <= len(set(captions)) == len(captions) <= 4 and all(len(effects) >= 2 for _, effects in captions)
        assert all(move.text in table.question.text for move in table.question.moves)
        asked.append(table.question.kind)
        table.play(table.question.answers[1])
        table.advance()
    assert asked == ["vote", "decision"] * 3
    assert "appeal:rapid_reaction_force" in [move.id for move in table.question.answers]
    own = {one.crisis: one.organisation for one in table.game.rulings if any(vote.chosen_by == "person" for vote in one.votes)}
    assert [*own.values()] == ["CSTO"] * 3


@pytest.mark.parametrize(
    ("case", "change"), [(CASES[1], "Supply convoys\u00a0\N{MINUS SIGN}1"), (CASES[2], "Months unpaid\u00a0+2")]
)
def test_a_tour_takes_siberias_convoy_and_the_unions_wages(case, change):
    table = Table.start(case.scenario, case.seat, case.bookmark, 1, overrides=["calendar.acts.0.appeal.tours=[long]"])
    assert change in table.question.briefs[0].captions["vote:yes"].price
    before = table.game.indicators(case.seat)[0].value
    table.play("vote:yes")
    table.advance()
    assert table.game.indicators(case.seat)[0].value - before == pytest.approx(-1 if case.seat == "SIB" else 2)


def test_the_tutorials_ally_remembers():
    chances = {}
    for move in ("vote:yes", "vote:abstain"):
        table = Table.start("first-appeal", "ARM", "one-good-turn", 1)
        table.play(move)
        assert table.question.answers[1].category == "appeal"
        chances[move] = Appeals(table.game, "ARM").chance_at_crisis()
        assert table.play_out(judgement).score("ARM") > 0 and Appeals(table.game, "ARM").asks() == ()
    assert chances["vote:yes"] > 0.8 and chances["vote:abstain"] < 0.2


def test_idling_is_the_yardstick_of_a_deal():
    table = Table.start("first-appeal", "ARM", "one-good-turn", 1)
    expected = {}
    for move in ("vote:yes", "vote:abstain"):
        played = Table.start("first-appeal", "ARM", "one-good-turn", 1, ["vote"])
        played.play(move)
        played.schedule.pass_time(date(2022, 9, 12).toordinal())
        expected[move] = Appeals(played.game, "ARM").expected().result()
    assert expected_when_idle(table.game, "ARM") == expected["vote:abstain"]
    assert expected["vote:yes"].score > expected["vote:abstain"].score + 3


def test_the_environment_puts_the_same_six_questions():
    from sim.seats import summits_v1

    env = summits_v1.raw_env("armenia-2021", "ARM", "one-brigade")
    observation, info = env.reset(seed=1)
    for step in range(6):
        assert env.observation_space.contains(observation)
        assert {*info["moves"]} - {"", "more"} == {move.id for move in env.table.question.answers}
        observation, *_, info = env.step(info["moves"].index("visit:stay" if step % 2 else "vote:yes"))
    assert "appeal:none" in info["moves"]


def test_a_friendless_armenia_gains_nothing_by_keeping_silent():
    table = Table.start("armenia-2021", "ARM", "one-brigade", 1)
    for move in ["vote:no", "visit:stay"] * 3:
        table.play(move)
    table.advance()
    wars = Wars(table.game, "ARM")
    forecasts = wars.rehearse(wars.appeal().subject).result()
    refused, helped = forecasts["appeal:rapid_reaction_force"].stakes
    assert forecasts["appeal:none"].outcomes.security < refused + 2 < helped


@pytest.mark.parametrize("scenario", [case.scenario for case in CASES])
def test_the_odds_of_help_are_true_and_suing_for_peace_does_not_replace_the_allies(scenario):
    games, seeds = Games(scenario), range(200)
    careful = [games.play(seed, rule_of_thumb) for seed in seeds]
    suing = [games.play(seed, habit("veto", "stay"), sues_after=(2, 6, 16)[seed % 3]) for seed in seeds]
    assert abs(fmean(one.is_helped - one.chance for one in careful)) < 0.07
    assert fmean(one.score for one in careful) > fmean(one.score for one in suing) + 5


def test_the_forecast_of_help_weighs_the_announced_number_of_attackers():
    def chance(men):
        table = Table.start("armenia-2021", "ARM", "one-brigade", 1, overrides=[f"events.armenia_sept_2022.crisis.men={men}"])
        return Appeals(table.game, "ARM").position().help

    assert chance(5900) > 1.1 * chance(60000)


def test_the_seats_own_appeal_names_the_ally_that_is_hardest_to_win():
    table = Table.start("first-appeal", "ARM", "one-good-turn", 1)
    while Appeals(table.game, "ARM").stage == "open":
        table.play("vote:no" if table.question.kind == "vote" else "visit:stay")
        table.advance()
    assert table.question.briefs[0].text.endswith("men ready. The hardest vote to win: Kazakhstan.")
