"""Troops that are lost abroad no longer count as abroad."""

import numpy as np

from sim.model import start_of
from sim.rules.engine.run import Run


def test_no_troops_are_abroad_once_every_force_is_home():
    start, with_losses = start_of("ecowas"), 0
    for seed in range(1, 9):
        run = Run(start, seed)
        run.finish()
        world = run.space.world
        if not world.deployments["serial"].any():
            with_losses += bool(world.setbacks["soldiers_lost"].any())
            assert np.allclose(world.states["troops_abroad"], 0.0, atol=1e-6)
    assert with_losses
