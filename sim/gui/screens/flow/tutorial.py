"""The tutorial's game. It teaches through its own questions, in the council scene."""

from sim.game.core.players import PERSON
from sim.game.core.setup import Setup
from sim.game.session import Game
from sim.gui.screens.flow.featured_starts import TUTORIAL, tutorial_start

STATE = "ARM"
SEED = 7
"""Fixed, so that the manual describes the game that a newcomer sees. It has no stroke of luck that would hide the lesson."""


def begin() -> Game:
    """Start the tutorial game."""
    return Game.of(Setup(TUTORIAL, SEED, {STATE: PERSON}, bookmark=tutorial_start().bookmark))
