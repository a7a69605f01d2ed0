"""The Gymnasium environment with a calendar of appeals. A trained policy needs the same actions and spaces."""
import gymnasium

from sim.seats import summits_v0

env = summits_v0.env(world="worlds/brigade", seat="CEL", bookmark="eve")
assert gymnasium.spec("article4/Summits-v0")
assert list(env.unwrapped.actions) == ["decline", "vote:yes", "vote:no", "visit:recall", "visit:pledge:EST", "visit:pay:ARD", "visit:pay:BOR"]
observation, info = env.reset(seed=1)
assert (observation["seat"].shape, observation["moves"].shape) == ((13,), (7, 14))
terminated = truncated = False
while not (terminated or truncated):
    assert list(env.unwrapped.action_masks()) == list(observation["action_mask"])
    observation, reward, terminated, truncated, info = env.step(observation["action_mask"].nonzero()[0][-1])
    assert not info["illegal"]
assert terminated and 0 < reward <= 100
