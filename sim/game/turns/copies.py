"""Independent copies of a game in progress."""

from copy import copy, deepcopy
from dataclasses import replace

import numpy as np

from sim.game.core.branch import GameBranch
from sim.game.forecasting.hidden_information import fork_rng_key, fork_without_script
from sim.game.session import Game


def copy_of(game: Game, blind: bool = False, sample: int = 0) -> Game:
    """Return a copy of a game at its present position, with all its branches.

    Args:
        blind: Hide what a player cannot know. The copy has other random numbers and no scripted future
            (`sim.game.forecasting.hidden_information`). It is for looking ahead: its past cannot be replayed.
        sample: Selects the random numbers of a blind copy. Copies made on one day with equal values share them.
    """
    beginning, frame = game.beginning, game.checkpoint()
    if blind:
        space, setting = fork_without_script(game.space, game.setting)
        seed = fork_rng_key(game.setup.seed, game.course.number, game.day, f"blind copy {sample}")
        space.world.now["seed"] = np.uint64(seed)
        frame = frame._replace(content=space.content())
        beginning = copy(beginning)
        beginning.start, beginning.setup = replace(beginning.start, setting=setting), replace(game.setup, seed=seed)
    new = Game(beginning, is_blank=True)
    new.continue_from([_branch_copy(branch) for branch in game.courses], game.course.number, frame)
    new.at_table, new.halted_on, new.thought_on = game.at_table, game.halted_on, game.thought_on
    new.notes = deepcopy(game.notes)
    new.govern_by_computer()
    return new


def _branch_copy(branch: GameBranch) -> GameBranch:
    """Copy a branch's lists. Their items are never modified, so they are shared."""
    branch.detach()
    new = copy(branch)
    vars(new).update({name: value.copy() for name, value in vars(branch).items() if isinstance(value, list)})
    return new
