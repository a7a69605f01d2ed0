"""Independent copies of a game in progress."""

from copy import copy, deepcopy
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np

from sim.game.core.branch import GameBranch, Keyframe
from sim.game.core.setup import GameStart
from sim.game.forecasting.hidden_information import fork_rng_key, fork_without_script
from sim.game.session import Game


class GameParts(NamedTuple):
    """What a game consists of, without its caches. `assemble` takes over the branches, so call it once."""

    beginning: GameStart
    branches: list[GameBranch]
    branch_number: int
    frame: Keyframe
    attributes: dict[str, Any]

    def assemble(self) -> Game:
        """Return the game at the position of `frame`."""
        game = Game(self.beginning, is_blank=True)
        game.continue_from(self.branches, self.branch_number, self.frame)
        for name, value in self.attributes.items():
            setattr(game, name, value)
        game.govern_by_computer()
        return game


def parts_of(game: Game) -> GameParts:
    """Return the parts of a game at its present position. Later play does not change them."""
    frame = game.bare_checkpoint()
    attributes = {name: deepcopy(getattr(game, name)) for name in ("at_table", "halted_on", "thought_on", "notes")}
    return GameParts(game.beginning, [_branch_copy(branch) for branch in game.branches], game.branch.number, frame, attributes)


def copy_of(game: Game, blind: bool = False, sample: int = 0) -> Game:
    """Return a copy of a game at its present position, with all its branches.

    Args:
        blind: Hide what a player cannot know. The copy has other random numbers and no scripted future
            (`sim.game.forecasting.hidden_information`). It is for looking ahead: its past cannot be replayed.
        sample: Selects the random numbers of a blind copy. Copies made on one day with equal values share them.
    """
    parts = parts_of(game)
    if blind:
        space, setting = fork_without_script(game.space, game.setting)
        seed = fork_rng_key(game.setup.seed, game.branch.number, game.day, f"blind copy {sample}")
        space.world.now["seed"] = np.uint64(seed)
        beginning = copy(game.beginning)
        beginning.start, beginning.setup = replace(beginning.start, setting=setting), replace(game.setup, seed=seed)
        parts = parts._replace(beginning=beginning, frame=parts.frame._replace(content=space.content()))
    return parts.assemble()


def copy_at(game: Game, branch: int, day: int, orders: int) -> Game:
    """Return a copy of a game in which a branch ends after so many `orders` of an earlier day."""
    past = copy_of(game)
    past.switch(branch)
    past.rewind(day)
    past.give_again(orders)
    if past.is_past:
        past.branch_here()
        past.branches[branch] = past.branches.pop()
        past.branch.number = branch  # it selects the random numbers of forecasts
    return past


def restarted(game: Game, seed: int) -> Game:
    """Return a new game with the same scenario, start and players. The game's own seed deals the same opening again."""
    beginning = copy(game.beginning)
    beginning.setup = replace(game.setup, seed=seed)
    fresh = Game(beginning)
    fresh.govern_by_computer()
    return fresh


def reseeded_opening(game: Game, sample: int) -> Game:
    """Return a game's opening position, with the random numbers `sample` for all that follows. It cannot be rewound."""
    parts = parts_of(opening := Game(game.beginning))
    seed = fork_rng_key(game.setup.seed, 0, game.first_day, f"reseeded opening {sample}")
    opening.space.world.now["seed"] = np.uint64(seed)
    beginning = copy(game.beginning)
    beginning.setup = replace(game.setup, seed=seed)
    return parts._replace(beginning=beginning, frame=parts.frame._replace(content=opening.space.content())).assemble()


def _branch_copy(branch: GameBranch) -> GameBranch:
    """Copy a branch's lists. Their items are never modified, so they are shared."""
    branch.detach()
    new = copy(branch)
    vars(new).update({name: value.copy() for name, value in vars(branch).items() if isinstance(value, list)})
    return new
