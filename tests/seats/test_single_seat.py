"""The Gymnasium environment for one seat."""

import numpy as np
import pytest
from gymnasium.error import ResetNeeded
from gymnasium.utils.env_checker import check_env

from sim.game import Table, autopilot
from sim.seats import summits_v1

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def env():
    return summits_v1.env(render_mode="ansi").unwrapped


def test_gymnasiums_checker_passes(env):
    check_env(env, skip_render_check=True, skip_close_check=True)


def test_the_mask_and_the_features_agree_with_the_text_seat(env):
    observation, info = env.reset(seed=1)
    legal, rows = (
        [info["moves"][slot] for slot in np.flatnonzero(observation["action_mask"])],
        summits_v1.split(observation["observation"])[2],
    )
    assert legal == [*(move.id for move in env.table.question.moves), "more"]
    assert not rows[~env.action_masks()].any() and all(id in env.render() for id in legal)
    pledges = [id for id in legal if id.startswith("visit:pledge")]
    for id in pledges:
        facts = env.table.question.move(id).facts
        row = dict(zip(summits_v1.MOVE_FEATURES, rows[info["moves"].index(id)], strict=True))
        gain = facts["outlook"]["after"]["troops"] - facts["outlook"]["before"]["troops"]
        assert (row["change_troops"], 100 * row["bill_office"]) == pytest.approx((gain, facts["bill"]["office"]), abs=0.002)
    assert pledges


def test_the_same_answers_give_the_game_of_a_table_with_its_war():
    env = summits_v1.raw_env("armenia-2021", "ARM", "one-brigade")
    _, info = env.reset(seed=3)
    table, kinds, is_over = Table.start("armenia-2021", "ARM", "one-brigade", 3), set(), False
    while not is_over:
        kinds.add(table.question.kind)
        table.play(info["moves"][1])
        _, reward, is_over, _, info = env.step(1)
    assert table.question is None and (reward, env.table.game.digest()) == (table.score("ARM"), table.game.digest())
    assert {"decision", "plan"} <= kinds


def test_masked_actions_pass_and_the_only_reward_is_the_score_of_passing(env):
    env.reset(seed=2)
    rewards, is_over = [], False
    while not is_over:
        observation, reward, is_over, is_truncated, info = env.step(env.slots - 2)
        assert info["illegal"] and not is_truncated and observation in env.observation_space
        rewards.append(reward)
    passing = Table.start("armenia-2020", "ARM", "ceasefire", 2).play_out(autopilot)
    assert rewards[-1] == passing.score("ARM") > 0 and not any(rewards[:-1])
    with pytest.raises(ResetNeeded):
        env.step(0)


def test_bad_input_gets_a_clear_message_and_changes_nothing(env):
    env.reset(seed=1)
    digest = env.table.game.digest()
    with pytest.raises(ValueError, match="an action is an integer from 0 to"):
        env.step(99)
    assert env.table.game.digest() == digest
    with pytest.raises(ValueError, match="no kind of question 'terms'; 'plan' has replaced it"):
        summits_v1.raw_env(ask=("terms",))
