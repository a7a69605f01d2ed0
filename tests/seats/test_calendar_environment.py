"""The Gymnasium environment for one seat of a calendar."""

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
    observation, _ = env.reset(seed=1)
    legal = [env.actions[action] for action in np.flatnonzero(observation["action_mask"])]
    assert {*legal, "visit:stay", "pass"} == {"decline", *(move.id for move in env.table.question.moves)}
    assert not observation["moves"][~env.action_masks()].any() and all(id in env.render() for id in legal[1:])
    for id in legal[2:]:
        facts = env.table.question.move(id).facts
        row = dict(zip(summits_v1.MOVE_FEATURES, observation["moves"][env.actions.index(id)], strict=True))
        gain = facts["outlook"]["after"]["troops"] - facts["outlook"]["before"]["troops"]
        assert (row["troops"], 100 * row["owed_office"]) == pytest.approx((gain, facts["bill"]["office"]), abs=0.002)


def test_masked_actions_decline_and_the_only_reward_is_the_score_of_passing(env):
    env.reset(seed=2)
    rewards, is_over = [], False
    while not is_over:
        observation, reward, is_over, is_truncated, info = env.step(env.actions.index("call:keep"))
        assert info["illegal"] and not is_truncated and observation in env.observation_space
        rewards.append(reward)
    passing = Table.start("armenia-2020", "ARM", "ceasefire", 2, ("decision",)).play_out(autopilot)
    assert rewards[-1] == passing.score("ARM") > 0 and not any(rewards[:-1])
    with pytest.raises(ResetNeeded):
        env.step(0)


def test_bad_input_gets_a_clear_message_and_changes_nothing(env):
    env.reset(seed=1)
    digest = env.table.game.digest()
    with pytest.raises(ValueError, match="an action is an integer from 0 to"):
        env.step(99)
    assert env.table.game.digest() == digest
    with pytest.raises(ValueError, match="VAL follows no calendar in tutorial"):
        summits_v1.raw_env("tutorial", "VAL", "first-quarter")
