"""One seat as a Gymnasium environment. Import it through its versioned name, `sim.seats.summits_v1`."""

from collections.abc import Collection
from typing import Any

import numpy as np
from gymnasium import Env, error, logger, spaces

from sim.game.turns.kinds.listing import KINDS
from sim.game.turns.questions import IllegalMove, Move
from sim.game.turns.table import Table
from sim.seats import briefing, features
from sim.seats.features import Observation
from sim.seats.pages import TURN_PAGE, check_slots, describe_page, slots_of

SLOTS = 16


class SingleSeatEnv(Env):
    """A game for one seat, with the slots and the observation of the PettingZoo environment, and without initiatives.

    The reward is the final score, paid at the last step. If the simulation fails, the episode is truncated without a reward,
    and `info["failure"]` has the day, cause and remedy.

    Attributes:
        table: The game of the present episode.
    """

    metadata = {"render_modes": ["ansi"], "render_fps": 1}  # noqa: RUF012

    def __init__(
        self,
        world: str = "armenia-2020",
        seat: str = "ARM",
        bookmark: str = "ceasefire",
        render_mode: str | None = None,
        ask: Collection[str] = KINDS,
        slots: int = SLOTS,
        **options: Any,
    ) -> None:
        """Load a start.

        Args:
            world: A scenario's id, folder or file.
            seat: The state that the agent governs.
            bookmark: Where the game starts.
            render_mode: "ansi" makes `render` return the open question as text.
            ask: The kinds of question to put. Ministers and commanders answer the others.
            slots: The size of the action space.
            options: Further arguments of `Game.start`, such as `overrides`.

        Raises:
            ValueError: The seat, the bookmark, a kind or the render mode is unknown, or there are too few slots.
            ScenarioError: The scenario is invalid.
        """
        if render_mode not in (None, *self.metadata["render_modes"]):
            raise ValueError(f'render_mode must be None or "ansi", not {render_mode!r}')
        check_slots(slots)
        self.table = Table.start(world, seat, bookmark, 1, ask, **options)
        self.world, self.seat, self.bookmark, self.options = world, self.table.game.names.state_id(seat), bookmark, options
        self.render_mode, self.ask, self.slots = render_mode, tuple(ask), slots
        self.action_space, self.observation_space = spaces.Discrete(slots), features.space_for(slots)
        self._is_running, self._turns, self._refused = False, 0, set[str]()

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[Observation, dict[str, Any]]:
        """Start the game with this seed, or else with the next of a sequence that the last seed determines. It has no options.

        Raises:
            ValueError: The game ends without a question.
            SimulationError: The simulation fails before the first one.
        """
        super().reset(seed=seed)
        seed = int(self.np_random.integers(2**63)) if seed is None else seed
        self.table = Table.start(self.world, self.seat, self.bookmark, seed, self.ask, **self.options)
        if self.table.question is None:
            raise ValueError(f"the bookmark {self.bookmark!r} of {self.world} puts no question of these kinds; choose others")
        self._is_running, self._turns, self._refused = True, 0, set()
        return self._observe()

    def step(self, action: int) -> tuple[Observation, float, bool, bool, dict[str, Any]]:
        """Play the move in a slot. A masked slot passes and sets `info["illegal"]`, since most learners ignore masks.

        If the rules refuse a listed move, nothing changes, and its slot is masked.

        Raises:
            ValueError: The action is outside the action space. Nothing has changed.
            ResetNeeded: No episode is in progress.
        """
        if not self._is_running:
            raise error.ResetNeeded("no episode is in progress; call reset() first")
        if not self.action_space.contains(action):
            raise ValueError(f"an action is an integer from 0 to {self.slots - 1}, not {action!r}")
        moves = self._page()
        self._play(moves.get(int(action), moves[0]))
        observation, info = self._observe()
        info["illegal"], self._is_running = int(action) not in moves, self.table.advance() is not None
        if (failure := self.table.game.failure) is not None:
            logger.warn("%s", failure.text)  # training loops take a truncation for a time limit
            return observation, 0.0, False, True, info | {"failure": failure.facts}
        return observation, 0.0 if self._is_running else self.table.score(self.seat), not self._is_running, False, info

    def action_masks(self) -> np.ndarray:
        """Return which actions are legal, under the name that sb3-contrib's `MaskablePPO` calls."""
        return np.isin(np.arange(self.slots), [0, *self._page()])

    def render(self) -> str | None:
        """Return the open question or the result as a text seat reads it, or None without a render mode."""
        if self.render_mode is None:
            return None
        question = self.table.advance()
        return briefing.outcome(self.table.game, self.seat).text if question is None else describe_page(question, self._page())

    def _play(self, move: Move) -> None:
        if move is TURN_PAGE:
            self._turns += 1
            return
        try:
            self.table.play(move)
            self._turns, self._refused = 0, set()
        except IllegalMove:
            self._refused.add(move.id)

    def _page(self) -> dict[int, Move]:
        question = self.table.advance()
        return {} if question is None else slots_of(question, self.slots, False, self._turns, self._refused)

    def _observe(self) -> tuple[Observation, dict[str, Any]]:
        moves = self._page()
        info = {
            "day": self.table.game.today.isoformat(),
            "moves": tuple(moves[slot].id if slot in moves else "" for slot in range(self.slots)),
        }
        return features.observe(self.table, self.seat, moves, self.slots), info
