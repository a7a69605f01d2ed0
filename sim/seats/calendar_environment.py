"""One seat of a calendar as a Gymnasium environment. Import it through its versioned name, `sim.seats.summits_v0`."""

from typing import Any

import numpy as np
from gymnasium import Env, error, logger, spaces

from sim.game.turns.baselines import is_calendar_question
from sim.game.turns.questions import DECISION, PASS, VOTE
from sim.game.turns.table import Table
from sim.game.view.appeals import calendar_of
from sim.game.view.calendar import Answer
from sim.seats import briefing, calendar_features
from sim.seats.calendar_features import DECLINING, MOVE_FEATURES, SEAT_FEATURES

Observation = dict[str, np.ndarray]


class SummitsEnv(Env):
    """The visits, calls and summits of one start, or its appeals and visits. Ministers and commanders answer the rest.

    The reward is the final score, paid at the last step. If the simulation fails, the episode is truncated without a reward,
    and `info["failure"]` has the day, cause and remedy.

    Attributes:
        actions: The name of each action (`calendar_features.actions_of`).
        table: The game of the present episode.
    """

    metadata = {"render_modes": ["ansi"], "render_fps": 1}  # noqa: RUF012

    def __init__(
        self,
        world: str = "armenia-2020",
        seat: str = "ARM",
        bookmark: str = "ceasefire",
        render_mode: str | None = None,
        **options: Any,
    ) -> None:
        """Load a start.

        Args:
            world: A scenario's id, folder or file.
            seat: The state that follows its calendar.
            bookmark: Where the game starts.
            render_mode: "ansi" makes `render` return the open question as text.
            options: Further arguments of `Game.start`, such as `overrides`.

        Raises:
            ValueError: The seat follows no calendar, the bookmark or render mode is unknown.
            ScenarioError: The scenario is invalid.
        """
        if render_mode not in (None, *self.metadata["render_modes"]):
            raise ValueError(f'render_mode must be None or "ansi", not {render_mode!r}')
        self.table = Table.start(world, seat, bookmark, 1, (DECISION,), **options)
        seat = self.table.game.names.state_id(seat)
        self.world, self.seat, self.bookmark, self.options, self.render_mode = world, seat, bookmark, options, render_mode
        entry = self.table.game.scenario.calendar
        if entry is None or entry.state != seat:
            raise ValueError(f"{seat} follows no calendar in {world}; choose a featured start, or use article4_v0")
        hosts = self.table.game.setting.appeal_definitions["host"][: len(entry.appeals)]
        appellants = [self.table.game.names.states[host] for host in hosts]
        self._asked = (DECISION, VOTE) if entry.appeals else (DECISION,)
        self.actions = calendar_features.actions_of(entry, appellants)
        self.action_space = spaces.Discrete(len(self.actions))
        self.observation_space = spaces.Dict(
            seat=spaces.Box(-1.0, 1.0, (len(SEAT_FEATURES),), np.float32),
            moves=spaces.Box(-1.0, 1.0, (len(self.actions), len(MOVE_FEATURES)), np.float32),
            action_mask=spaces.MultiBinary(len(self.actions)),
        )
        self._answers: dict[int, Answer] = {}

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[Observation, dict[str, Any]]:
        """Start the game with this seed, or else with the next of a sequence that the last seed determines. It has no options.

        Raises:
            ValueError: The game ends without a visit, call or summit.
            SimulationError: The simulation fails before the first one.
        """
        super().reset(seed=seed)
        seed = int(self.np_random.integers(2**63)) if seed is None else seed
        self.table = Table.start(self.world, self.seat, self.bookmark, seed, self._asked, **self.options)
        self._advance()
        if self.table.question is None:
            raise ValueError(f"the bookmark {self.bookmark!r} of {self.world} has no visit, call or summit; choose another")
        return self._observe(), self._info()

    def step(self, action: int) -> tuple[Observation, float, bool, bool, dict[str, Any]]:
        """Answer the open decision. A masked action declines it and sets `info["illegal"]`, since most learners ignore masks.

        Raises:
            ValueError: The action is outside the action space. Nothing has changed.
            ResetNeeded: No episode is in progress.
        """
        if not self._answers:
            raise error.ResetNeeded("no episode is in progress; call reset() first")
        if not self.action_space.contains(action):
            raise ValueError(f"an action is an integer from 0 to {len(self.actions) - 1}, not {action!r}")
        is_illegal = int(action) not in self._answers
        self.table.play(self._answers[0 if is_illegal else int(action)].id)
        self._advance()
        info = self._info() | {"illegal": is_illegal}
        if (failure := self.table.game.failure) is not None:
            logger.warn("%s", failure.text)  # training loops take a truncation for a time limit
            return self._observe(), 0.0, False, True, info | {"failure": failure.facts}
        is_over = not self._answers
        return self._observe(), self.table.score(self.seat) if is_over else 0.0, is_over, False, info

    def action_masks(self) -> np.ndarray:
        """Return which actions are legal, under the name that sb3-contrib's `MaskablePPO` calls."""
        return np.array([action == 0 or action in self._answers for action in range(len(self.actions))])

    def render(self) -> str | None:
        """Return the open question or the result as a text seat reads it, or None without a render mode."""
        if self.render_mode is None:
            return None
        question = self.table.advance()
        return briefing.outcome(self.table.game, self.seat).text if question is None else question.text

    def _advance(self) -> None:
        """Pass until the calendar asks again or the game ends, and note the answers by action."""
        while (question := self.table.advance()) is not None and not is_calendar_question(self.table):
            self.table.play(PASS)
        answers = calendar_of(self.table.game, self.seat).answers() if question is not None else ()
        self._answers = {0 if one.id in DECLINING else self.actions.index(one.id): one for one in answers}

    def _observe(self) -> Observation:
        seen, moves = calendar_of(self.table.game, self.seat), np.zeros((len(self.actions), len(MOVE_FEATURES)), np.float32)
        for action, answer in self._answers.items():
            moves[action] = calendar_features.move_features(seen, answer)
        return {"seat": calendar_features.seat_features(seen), "moves": moves, "action_mask": self.action_masks().astype(np.int8)}

    def _info(self) -> dict[str, Any]:
        return {"day": self.table.game.today.isoformat()}
