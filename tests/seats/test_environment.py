"""The PettingZoo environment: its contract, slots, features, rewards, copies and saves."""

import copy
import pickle
import sys
from random import Random

import numpy as np
import pytest

from sim.game import KINDS
from sim.game.storage import saves
from sim.game.turns.kinds.vote import motion_numbers
from sim.game.turns.questions import IllegalMove
from sim.game.view.council import Council
from sim.rules.orders.edits import Refusal
from sim.rules.vocab import history
from sim.seats.pages import MORE

pettingzoo = pytest.importorskip("pettingzoo", reason="no release of PettingZoo allows Python 3.15")

from pettingzoo.test import api_test, render_test, seed_test  # noqa: E402

from sim.seats import article4_v1  # noqa: E402

pytestmark = pytest.mark.extended

NO_FIGHTS = ("hand", "card", "decision", "vote")
APPEAL = "the-airport-is-gone:call"


def started(seats="KAZ", ask=NO_FIGHTS, **options):
    env = article4_v1.env(seats=seats, ask=ask, **options)
    env.reset(seed=1)
    return env


def slots(env) -> dict[str, int]:
    return {id: slot for slot, id in env.infos[env.agent_selection]["moves"].items()}


def play(env, *ids: str):
    for id in ids:
        while id not in slots(env):
            env.step(slots(env)[MORE])
        env.step(slots(env)[id])
    return env


def at_vote(seats="KAZ", **options):
    env = play(started(seats, **options), APPEAL)
    while env.table.question.kind != "vote":
        env.step(0)
    return env


def row_of(env, id: str) -> dict[str, float]:
    rows = article4_v1.split(env.last()[0]["observation"])[2]
    return dict(zip(article4_v1.MOVE_FEATURES, rows[slots(env)[id]].tolist(), strict=True))


def finish(env, seed: int) -> dict[str, float]:
    """Answer at random until the end, and return each seat's sum of rewards."""
    dice, earned = Random(seed), dict.fromkeys(env.agents, 0.0)
    for seat in env.agent_iter():
        _, reward, is_over, _, info = env.last(observe=False)
        earned[seat] += reward
        env.step(None if is_over else dice.choice([slot for slot, id in info["moves"].items() if id != MORE]))
    return earned


@pytest.mark.filterwarnings("ignore::UserWarning")  # advice on the names of agents and on Dict spaces
@pytest.mark.parametrize("seats", [("KAZ",), ("KAZ", "RUS")])
def test_pettingzoos_own_tests_pass(seats):
    api_test(article4_v1.env(seats=seats, ask=NO_FIGHTS, initiatives=False), num_cycles=100 // len(seats) ** 3)
    seed_test(lambda: article4_v1.env(seats=seats, ask=NO_FIGHTS), num_cycles=5)


def test_every_move_and_initiative_is_on_some_page_and_the_pages_end():
    env = at_vote(slots=12)
    question, digest, first, seen = env.table.question, env.table.game.digest(), slots(env), set()
    while MORE in slots(env):
        assert slots(env)["pass"] == 0 and slots(env)["vote:no"] == first["vote:no"]
        assert np.flatnonzero(env.last()[0]["action_mask"]).tolist() == sorted(slots(env).values())
        seen |= set(slots(env))
        env.step(slots(env)[MORE])
    assert seen - {MORE} == {move.id for move in (*question.moves, *question.initiatives)} and len(seen) > 128
    assert {**slots(env), MORE: 11} == first and env.table.game.digest() == digest


def test_answers_that_exceed_a_page_are_all_reachable():
    env, seen = started(slots=4, initiatives=False), set()
    while MORE in slots(env):
        seen |= set(slots(env))
        env.step(3)
    assert seen - {MORE} == {move.id for move in env.table.question.moves} and len(seen) > 8


def test_a_masked_slot_changes_nothing_and_names_the_legal_ones():
    env = started()
    digest = env.table.game.digest()
    for action in (100, -1, 1.5, None):
        with pytest.raises(IllegalMove, match=rf"Legal moves: 0 \(pass\), 1 \({APPEAL}\)"):
            env.step(action)
    assert env.table.game.digest() == digest


def test_a_listed_move_that_the_rules_refuse_is_masked_and_reported():
    env = started()
    env.table.question.move(APPEAL).make = lambda: Refusal(None, "not today")
    play(env, APPEAL)
    assert APPEAL not in slots(env) and env.infos["KAZ"]["refused"] == {APPEAL: "not today"}


def test_the_quick_numbers_are_those_of_the_screen():
    cards, env = started().table.question, at_vote()
    play(env, "offer:ARM:support_for_no")  # a refusal lowers the chance of later offers
    vote = env.table.question
    for move in (*cards.moves, *vote.moves):
        assert move.numbers == {key: move.facts[key] for key in move.numbers}
    quick = motion_numbers(Council(env.table.game, "KAZ"), vote.turn.subject)["motion"]
    shown = {key: vote.facts["motion"][key] for key in quick}
    assert quick == {**shown, "chance": pytest.approx(shown["chance"], abs=0.1)}


def test_features_describe_the_seat_the_question_and_each_move():
    env = started(ask=KINDS)
    seat, question, _ = article4_v1.split(env.last()[0]["observation"])
    assert seat[:3] * 100 == pytest.approx(env.table.game.meters("KAZ"), abs=0.01)
    assert [name for name, value in zip(article4_v1.QUESTION_FEATURES, question, strict=True) if value] == ["kind_hand"]
    row, facts = row_of(env, "the-order:speak"), env.table.question.move("the-order:speak").facts
    assert (30 * row["works_threat"], 24 * row["money"]) == pytest.approx((facts["works"]["threat"], 3.0)) and row["legal"]
    env = article4_v1.env(world="armenia-2021", seats="ARM", bookmark="one-brigade", ask=["plan"])
    env.reset(seed=1)
    plan = env.table.question.answers[1]
    row = row_of(env, plan.id)
    assert row[f"plan_{plan.facts['plan']}"] == 1.0 and row["outlook_ground"] == pytest.approx(plan.facts["outlook"]["ground"])
    row = row_of(play(env, MORE), "unit:1:3")
    assert row["plan_guard"] == row["place_yours"] == 1.0 and row["place_enemy"] == 0.0 < row["unit_troops"]
    row = row_of(play(at_vote(), MORE), "offer:ARM:money_for_yes")
    assert row["give_money"] == row["get_yes"] == 1.0 and 0.0 < row["whom_yes"] < row["acceptance"] < 1.0


def test_a_ballot_is_sealed_from_the_next_seats_observations():
    env, seen = at_vote(("KAZ", "RUS")), []
    assert not article4_v1.split(env.observe("RUS")["observation"])[2].any() and env.infos["RUS"]["moves"] == {}
    for choice in ("yes", "no"):
        other = play(env.clone(), f"vote:{choice}")
        assert other.agent_selection == "RUS"
        seen.append([other.last()[0]["observation"], play(other, MORE).last()[0]["observation"]])
    assert np.array_equal(*seen)


def test_rewards_add_up_to_the_score_also_for_a_seat_that_falls_early():
    env = started(("BLR", "KAZ"), ask=("hand",))
    game = env.table.game
    governments = game.space.world.governments
    governments["lost_on"][game.names.state("KAZ")], governments["lost_by"][game.names.state("KAZ")] = game.day, history.BY_COUP
    earned = finish(env, 1)
    assert game.day > game.last_day and not env.agents
    assert earned == pytest.approx({"KAZ": 0.0, "BLR": game.score("BLR")}) and game.score("KAZ") == 0.0 < earned["BLR"]
    assert any(goal.is_won for goal in game.beginning.goal_book.read(game.space.world, "KAZ"))  # by the successors


def test_a_clone_and_a_save_continue_as_the_original(tmp_path):
    env = play(at_vote(), MORE)
    clone, loaded = copy.deepcopy(env), article4_v1.env(ask=NO_FIGHTS)
    assert np.array_equal(clone.last()[0]["observation"], env.last()[0]["observation"]) and clone.infos == env.infos
    loaded.reset(options={"load": env.save(tmp_path / "one.article4")})
    digest = env.table.game.digest()
    finish(clone, 2)
    assert env.table.game.digest() == digest and env.agents == ["KAZ"]
    finish(play(loaded, MORE), 2)
    assert saves.replay(loaded.save(tmp_path / "end.article4")).digest == clone.table.game.digest()
    with pytest.raises(ValueError, match="deals cards to KAZ, but the seats of this environment are RUS"):
        article4_v1.env(seats="RUS").reset(options={"load": tmp_path / "one.article4"})


def test_a_pickled_environment_continues_as_the_original():
    env = play(at_vote(("KAZ", "RUS")), "vote:yes")
    env.step(slots(env)[MORE])
    twin = pickle.loads(pickle.dumps(env))
    assert np.array_equal(twin.last()[0]["observation"], env.last()[0]["observation"]) and twin.infos == env.infos
    for one in (env, twin):
        play(one, "vote:no", "pass", "pass")
    assert twin.table.game.digest() == env.table.game.digest() and twin.rewards == env.rewards
    assert pickle.loads(pickle.dumps(article4_v1.env(seats="RUS"))).possible_agents == ["RUS"]


@pytest.mark.parametrize("blind", [False, True])
def test_a_pickled_table_continues_as_the_original(blind, tmp_path):
    table = at_vote(ask=KINDS).table.clone(blind)
    twin = pickle.loads(pickle.dumps(table))
    assert twin.game.scenario == table.game.scenario and twin.game.events == table.game.events
    for _ in range(6):
        assert twin.question.turn == table.question.turn and twin.question.matter == table.question.matter
        for one in (table, twin):
            one.play(one.question.moves[-1].id)
    assert (twin.game.digest(), twin.score("KAZ")) == (table.game.digest(), table.score("KAZ"))
    assert blind or saves.replay(twin.save(tmp_path / "twin.article4")).digest == table.game.digest()


def test_rendering_for_humans_prints_what_ansi_returns(capsys):
    text = started(render_mode="ansi").render()
    assert capsys.readouterr().out == ""
    started(render_mode="human")
    assert capsys.readouterr().out.strip() == text
    render_test(lambda render_mode: article4_v1.env(ask=NO_FIGHTS, initiatives=False, render_mode=render_mode))


def test_the_registry_makes_the_environment():
    assert pettingzoo.make("aec", "article4-v1", seats="RUS").possible_agents == ["RUS"]


def test_without_the_extra_the_import_says_how_to_install_it(monkeypatch):
    monkeypatch.setitem(sys.modules, "pettingzoo", None)
    monkeypatch.delitem(sys.modules, "sim.seats.article4_v1")
    with pytest.raises(ImportError, match=r'needs the package pettingzoo: pip install "\.\[agents\]"'):
        __import__("sim.seats.article4_v1")
