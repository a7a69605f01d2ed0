"""A game's forecasts: the baseline, the effect of an order, and the effect of a motion passing.

All start from today's state with common random numbers (`sim.game.forecasting.rollouts`), so they can be compared rollout by
rollout. Pending forecasts are cancelled when the game moves on, except the watched one, which is renewed monthly.
"""

import threading
from collections.abc import Callable, Hashable
from datetime import date
from typing import NamedTuple, Protocol, TypeVar

import numpy as np

from sim.game.core.forks import fork_with_orders
from sim.game.core.goals import Goal
from sim.game.core.protocols import Played
from sim.game.diplomacy.motion_view import Aims, MotionFork, draw_until
from sim.game.forecasting.crisis_outcomes import Fight, FightForecast
from sim.game.forecasting.forecast import Forecaster, Prepare, Ticket
from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.hidden_information import MaskedWorld, fork_rng_key
from sim.game.forecasting.rollouts import Rollouts
from sim.orders.edits import Refusal
from sim.orders.order import Order
from sim.orders.order_log import OrderRefused
from sim.vocab import kinds
from sim.world.buffer import StateBuffer

T = TypeVar("T")
YEARS, BRANCHES = 3.0, 500
"""The default horizon and number of rollouts."""
IF_BRANCHES = 250
"""Rollouts for each side of a what-if."""
FEW, APART = 50, 0.1
"""Rollouts per side for testing whether a vote matters, and the minimum difference in proportions."""
PARTS = [kinds.E_CRISIS_OPENED, kinds.E_MOBILISED, kinds.E_LEFT, kinds.E_NOTICE, kinds.E_FROZE, kinds.E_JOINED, kinds.E_SUSPENDED]
"""The event kinds that count as a materially different year."""
SOON = 10
"""Days until the first sample after a vote.

Help has arrived by then, and an urban uprising ends before the next monthly sample with or without it.
"""


class ForecastSource(Played, Protocol):
    """A game that can predict the votes on a motion (`sim.game.session.Game`)."""

    @property
    def today(self) -> date: ...
    def goals(self, state: str) -> tuple[Goal, ...]: ...
    def aims(self, serial: int) -> Aims: ...
    def cached(self, key: Hashable, compute: Callable[[], T]) -> T: ...
    def seen_by(self, state: str) -> StateBuffer: ...


class Pair(NamedTuple):
    """Two forecasts with the same seeds, to be compared with `sim.game.forecasting.forecast.difference`."""

    first: Ticket
    second: Ticket
    fates: tuple[FightForecast, FightForecast] | None = None
    """The forecast of the motion's fight in both cases, if it has a theatre."""


class Foresight:
    """Starts and tracks a game's forecasts. Close it when leaving the game."""

    def __init__(self, game: ForecastSource, forecaster: Forecaster | None = None) -> None:
        """Create the service. No thread starts before the first forecast."""
        self.game = game
        self.forecaster = forecaster or Forecaster()
        self._started: list[Ticket] = []
        self._watched: tuple[tuple[int, int, int, bytes], Ticket] | None = None

    def _start(self, ticket: Ticket) -> Ticket:
        """Start a forecast that is cancelled when the game moves on."""
        self._started.append(ticket)
        return self.forecaster.start(ticket)

    def ask(self, years: float = YEARS, branches: int = BRANCHES) -> Ticket:
        """Start a baseline forecast."""
        return self._start(Rollouts.of(self.game).ticket(years, branches))

    def goal_odds(self, state: str, space: StateBuffer | None = None) -> GoalOdds:
        """Start a forecast of a state's goals, from today's world as it knows it or from `space`, a changed copy of that.

        All forecasts of one day have the same seeds, so `GoalOdds.changes_from` can compare them. Unlike other forecasts,
        these keep the scenario's future events: many goals are about them, and would otherwise show as certain or hopeless.
        """
        game = self.game
        world = MaskedWorld((space or game.seen_by(state)).fork(), game.setting)
        odds = GoalOdds(Rollouts(world, game.names, fork_rng_key(game.setup.seed, 0, game.day, "goals")), game.goals(state))
        self._start(odds.ticket)
        return odds

    def fight(self, crisis: int, state: str | None = None) -> FightForecast | None:
        """Return the forecast of a crisis's fight as things stand, or None if it has no theatre. Runs synchronously.

        `state` is the viewer, who knows its own side's plans but not the enemy's. The default is the holder.
        """
        fight = Fight.of(self.game, crisis, state)
        return None if fight is None else self.game.cached(("fight forecast", crisis, state), fight.forecast)

    def fight_stakes(
        self, serial: int, state: str | None = None, aims: Aims | None = None
    ) -> tuple[FightForecast, FightForecast] | None:
        """Return the forecasts of a motion's fight if it is (blocked, passed), or None without a fight. Runs synchronously.

        After a blocked motion, the council still votes on the lesser measures.
        """
        game, rows = self.game, self.game.space.world.proposals
        fight = Fight.of(game, int(rows["crisis"][rows["serial"] == serial].max(initial=0)), state)
        if fight is None:
            return None

        def forecast(passes: bool) -> FightForecast:
            known = game.aims(serial) if aims is None else aims
            seen = game.space if state is None else game.seen_by(state)
            return fight.forecast(self._voting(MaskedWorld(seen.fork(), game.setting), serial, passes, known))

        return game.cached(("fight stakes", serial, state), lambda: (forecast(False), forecast(True)))

    def if_ordered(self, order: Order, years: float = YEARS, branches: int = IF_BRANCHES) -> Pair | Refusal:
        """Start forecasts without and with an order, or return its refusal."""
        game = self.game
        try:  # checked before the script is hidden, so that the refusal is the game's own
            fork = fork_with_orders(game.space, game.setting, game.names, [order])
        except OrderRefused as error:
            return error.refusal
        return Pair(self.ask(years, branches), self._start(Rollouts.of(game, space=fork).ticket(years, branches)))

    def if_blocked_or_passed(
        self, serial: int, years: float = YEARS, branches: int = IF_BRANCHES, aims: Aims | None = None, state: str | None = None
    ) -> Pair:
        """Start forecasts for an open motion being blocked (first) and passing (second).

        Both are also sampled after `SOON` days. In each rollout, votes are sampled conditional on that result. `aims` defaults to
        those of the game's AI states. `state` is the viewer of the motion's fight, as in `fight`.

        Raises:
            ValueError: The motion is not open.
        """
        pair = self._vote_pair(serial, years, branches, aims, state)
        self._start(pair.first)
        self._start(pair.second)
        return pair

    def hangs_on(self, serial: int, branches: int = FEW) -> bool:
        """Return whether the following year differs if a motion passes. Runs synchronously.

        It compares the outcome of the motion's crisis and the events in `PARTS`.

        Raises:
            ValueError: The motion is not open.
        """
        pair, seen = self._vote_pair(serial, 1.0, branches), []
        for ticket, fates in zip((pair.first, pair.second), pair.fates or (None, None), strict=True):
            ticket.live()
            ends = [chance.value for chance in fates.ends.values()] if fates is not None else []
            seen.append(np.concatenate([ends, (ticket.told[:, PARTS] > 0).any(axis=2).mean(axis=0)]))
        return bool(np.abs(seen[1] - seen[0]).max(initial=0.0) >= APART)

    def _vote_pair(self, serial: int, years: float, branches: int, aims: Aims | None = None, state: str | None = None) -> Pair:
        """Return the forecasts for a motion being blocked and passing, not yet started."""
        rollouts = Rollouts.of(self.game)
        masked, known = rollouts.masked, self.game.aims(serial) if aims is None else aims
        tickets = (
            rollouts.ticket(years, branches, self._voting(masked, serial, passes, known), soon=SOON) for passes in (False, True)
        )
        return Pair(next(tickets), next(tickets), self.fight_stakes(serial, state, known))

    def _voting(self, blind: MaskedWorld, serial: int, passes: bool, aims: Aims) -> Prepare:
        """Return a callback that sets the members' votes so that the motion passes or fails."""
        reading, lock = MotionFork(blind.space, blind.setting, serial, aims), threading.Lock()

        def vote(space: StateBuffer, branch: int) -> None:
            with lock:
                choices = draw_until(reading, passes, branch)
            rows = space.world.decisions
            mine = (rows["serial"] > 0) & (rows["kind"] == kinds.VOTE) & (rows["subject"] == serial)
            mine &= np.isin(choices[rows["state"]], (kinds.YES, kinds.NO, kinds.ABSTAIN, kinds.ABSENT))
            rows["option"][mine] = choices[rows["state"][mine]]
            rows["chosen_by"][mine] = kinds.BY_POLICY

        return vote

    def watch(self, years: float = YEARS, branches: int = BRANCHES) -> Ticket:
        """Return the monthly forecast, restarting it after a new month, branch, crisis or membership change."""
        today, world = self.game.today, self.game.space.world
        newest, seats = int(world.crises["serial"].max(initial=0)), world.seats["status"].tobytes()
        asked_of = (self.game.course.number, today.year * 12 + today.month, newest, seats)
        if self._watched is None or self._watched[0] != asked_of:
            if self._watched is not None:
                self._watched[1].cancel()
            self._watched = (asked_of, self.forecaster.start(Rollouts.of(self.game).ticket(years, branches)))
        return self._watched[1]

    def drop_stale(self) -> None:
        """Cancel all forecasts except the watched one. The game calls this whenever its position changes."""
        while self._started:
            self._started.pop().cancel()

    def close(self) -> None:
        """Cancel all forecasts and join the threads."""
        self.forecaster.close()
