"""The game as a PettingZoo AEC environment. Import it through its versioned name, `sim.seats.article4_v1`."""

import operator
from collections.abc import Collection, Iterable
from contextlib import suppress
from copy import copy, deepcopy
from pathlib import Path
from typing import Any

import numpy as np
from gymnasium import logger, spaces
from pettingzoo import AECEnv

from sim.game.core.setup import start_of
from sim.game.turns.kinds.listing import KINDS
from sim.game.turns.questions import IllegalMove, Move
from sim.game.turns.schedule import check_kinds
from sim.game.turns.table import Table
from sim.scenario.errors import ScenarioError
from sim.seats import features
from sim.seats.features import Observation
from sim.seats.pages import TURN_PAGE, check_slots, describe_page, slots_of

SLOTS = 128


class Article4Env(AECEnv):
    """One game for one or more seats. The agents are the ids of their states.

    An action is a slot (`sim.seats.pages`), and `infos[agent]["moves"]` maps the legal slots to the ids of their moves.
    The observation is described in `sim.seats.features`. A reward is the change of the seat's score in points. The first one
    includes the score at the start, so that the rewards of a game add up to the final score.

    If the simulation fails, all seats are truncated with no reward, and `infos[agent]["failure"]` has the day, cause and remedy.

    Attributes:
        table: The game, from the first `reset` on.
    """

    metadata = {"name": "article4_v1", "render_modes": ["ansi", "human"], "is_parallelizable": False}  # noqa: RUF012

    def __init__(
        self,
        world: str = "real-timeline",
        seats: str | Iterable[str] = "KAZ",
        bookmark: str = "bloody-january",
        ask: Collection[str] = KINDS,
        initiatives: bool = True,
        slots: int = SLOTS,
        render_mode: str | None = None,
        **options: Any,
    ) -> None:
        """Define the game. It is started by `reset`.

        Args:
            world: A scenario's id, folder or file.
            seats: The states that agents govern, by id or name. The agents are called by the ids.
            bookmark: Where the game starts; "first-day" exists in every scenario.
            ask: The kinds of question to put. Ministers and commanders answer the others.
            initiatives: Whether further pages offer the moves that are open at any time, such as tabling a motion.
            slots: The size of the action space.
            render_mode: "ansi" makes `render` return the open question as text; "human" prints it after `reset` and each move.
            options: Further arguments of `Game.start`, such as `length`.

        Raises:
            ValueError: There is no seat, no bookmark, too few slots, or an unknown render mode.
        """
        super().__init__()
        self.possible_agents = [*dict.fromkeys([seats] if isinstance(seats, str) else seats)]
        if not self.possible_agents or not bookmark:
            raise ValueError('the environment needs at least one seat and a bookmark, such as "first-day"')
        check_slots(slots)
        if render_mode not in (None, *self.metadata["render_modes"]):
            raise ValueError(f'render_mode must be None, "ansi" or "human", not {render_mode!r}')
        check_kinds(ask)
        self.world, self.bookmark, self.ask, self.options = world, bookmark, tuple(ask), options
        with suppress(ScenarioError, ValueError):  # `reset` reports these, and finds the scenario in the cache
            overrides, crises = tuple(options.get("overrides", ())), options.get("crises", "scripted")
            names = start_of(str(world), overrides, crises, options.get("uncertain", False)).names
            self.possible_agents = [*dict.fromkeys(map(names.state_id, self.possible_agents))]
        self.has_initiatives, self.slots, self.render_mode = initiatives, slots, render_mode
        self.action_spaces = {seat: spaces.Discrete(slots) for seat in self.possible_agents}
        self.observation_spaces = {seat: features.space_for(slots) for seat in self.possible_agents}
        self._seeds = np.random.default_rng()

    def observation_space(self, agent: str) -> spaces.Space:
        """Return a seat's space of `observation` and `action_mask`."""
        return self.observation_spaces[agent]

    def action_space(self, agent: str) -> spaces.Space:
        """Return a seat's space of slots."""
        return self.action_spaces[agent]

    def reset(self, seed: int | None = None, options: dict[str, Any] | None = None) -> None:
        """Start the game with this seed. Without one, the seed is the next of a sequence that the last given seed determines.

        Args:
            options: `{"load": path}` continues a saved game of the same seats instead. Other keys are ignored.

        Raises:
            ValueError: The seats, bookmark or seed are invalid (`Game.start`), or the save is (`SaveError`).
            ScenarioError: The scenario is invalid.
        """
        if seed is not None:
            self._seeds = np.random.default_rng(seed)
        if options and "load" in options:
            table = Table.load(options["load"], self.ask)
            if set(table.game.cabinets) != set(self.possible_agents):
                saved, own = (", ".join(seats) or "nobody" for seats in (table.game.cabinets, self.possible_agents))
                raise ValueError(f"{options['load']} deals cards to {saved}, but the seats of this environment are {own}")
        else:
            seed = int(self._seeds.integers(2**63)) if seed is None else seed
            table = Table.start(self.world, self.possible_agents, self.bookmark, seed, self.ask, **self.options)
        self.table, self.agents = table, [*self.possible_agents]
        self.rewards, self._cumulative_rewards, self._paid = (dict.fromkeys(self.agents, 0.0) for _ in range(3))
        self.terminations, self.truncations = (dict.fromkeys(self.agents, False) for _ in range(2))
        self._skip_agent_selection = None
        self._turns, self._refused = 0, {}
        self._show()
        self._settle([seat for seat in self.agents if self._is_out(seat)])
        if self.render_mode == "human":
            self.render()

    def observe(self, agent: str) -> Observation:
        """Return a seat's features and its mask of legal slots. Only the seat that is asked sees a question and moves."""
        question = self.table.advance()
        moves = self._moves if question is not None and question.seat == agent else {}
        return features.observe(self.table, agent, moves, self.slots)

    def step(self, action: int | None) -> None:
        """Play the move in a slot for the selected seat. A seat whose game has ended takes None.

        If the rules refuse a listed move, nothing changes, its slot is masked, and `infos[agent]["refused"]` says why.

        Raises:
            IllegalMove: The slot is masked. Nothing has changed.
        """
        seat = self.agent_selection
        if self.terminations[seat] or self.truncations[seat]:
            self._was_dead_step(action)
            return
        move = self._move_in(action)
        self._cumulative_rewards[seat] = 0.0
        if move is TURN_PAGE:
            self._turns += 1
        else:
            try:
                self.table.play(move)
                self._turns, self._refused = 0, {}
            except IllegalMove as error:
                self._refused[move.id] = error.reason
        self._show()
        self._clear_rewards()
        self._settle(() if move is TURN_PAGE else self.agents)
        if self.render_mode == "human":
            self.render()

    def render(self) -> str | None:
        """Return the open question with its slots as text, or print it if the render mode is "human"."""
        if self.render_mode == "ansi":
            return self._describe_question()
        if self.render_mode == "human":
            print(self._describe_question(), end="\n\n")
        else:
            logger.warn('render() shows nothing unless the environment is made with render_mode="ansi" or "human"')
        return None

    def _describe_question(self) -> str:
        question = self.table.advance()
        if (failure := self.table.game.failure) is not None:
            return failure.text
        if question is None:
            return "The game is over. " + ", ".join(f"{seat}: {self.table.score(seat):.1f}" for seat in self.possible_agents)
        return describe_page(question, self._moves)

    def close(self) -> None:
        """Do nothing, because the environment holds no resources."""

    def clone(self, blind: bool = False, sample: int = 0) -> "Article4Env":
        """Return an independent environment in the same state. See `Table.clone` for `blind` and `sample`."""
        new = object.__new__(type(self))
        vars(new).update(deepcopy({name: value for name, value in vars(self).items() if name not in ("table", "_moves")}))
        new.table = self.table.clone(blind, sample)
        new._moves = new._page()
        return new

    def __deepcopy__(self, memo: dict[int, Any]) -> "Article4Env":
        """Make `copy.deepcopy` work, also through wrappers."""
        if hasattr(self, "table"):
            return self.clone()
        new = copy(self)
        vars(new).update(deepcopy(vars(self), memo))
        return new

    def __getstate__(self) -> dict[str, Any]:
        """Return the state for `pickle`, without the moves, which are bound to this game."""
        return {name: value for name, value in vars(self).items() if name != "_moves"}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Restore the state, and fill the slots again."""
        vars(self).update(state)
        if "table" in state:
            self._moves = self._page()

    def save(self, path: str | Path) -> Path:
        """Write the game as an ordinary save, and return its path. Raises SaveError if that fails."""
        return self.table.save(path)

    def _move_in(self, action: int | None) -> Move:
        try:
            return self._moves[operator.index(action)]  # type: ignore[arg-type]
        except KeyError, TypeError:
            legal = tuple(f"{slot} ({move.id})" for slot, move in self._moves.items())
            raise IllegalMove(str(action), "no legal move is in that slot", legal) from None

    def _page(self) -> dict[int, Move]:
        question = self.table.advance()
        return {} if question is None else slots_of(question, self.slots, self.has_initiatives, self._turns, self._refused)

    def _is_out(self, seat: str) -> bool:
        return self.table.advance() is None or self.table.game.is_out(seat)

    def _show(self) -> None:
        """Advance to the next question, select its seat and fill the slots."""
        question, self._moves = self.table.advance(), self._page()
        day = self.table.game.today.isoformat()
        self.infos = {seat: {"day": day, "moves": {}} for seat in self.agents}
        self.agent_selection = self.agents[0] if question is None else question.seat
        if question is not None:
            info = {"kind": question.kind, "moves": {slot: move.id for slot, move in self._moves.items()}}
            self.infos[question.seat] |= info | ({"refused": dict(self._refused)} if self._refused else {})

    def _settle(self, seats: Iterable[str]) -> None:
        """Pay some seats the change of their scores, and end the games of those that are out. A failure truncates all."""
        if (failure := self.table.game.failure) is not None:
            logger.warn("%s", failure.text)  # training loops take a truncation for a time limit
            seats, self.truncations = (), dict.fromkeys(self.agents, True)
            self.infos = {seat: info | {"failure": failure.facts} for seat, info in self.infos.items()}
        for seat in seats:
            score = self.table.score(seat)
            self.rewards[seat], self._paid[seat] = score - self._paid[seat], score
            self.terminations[seat] = self._is_out(seat)
        self._accumulate_rewards()
        self._deads_step_first()
