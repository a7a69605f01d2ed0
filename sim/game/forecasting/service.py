"""A game's forecasts: the watched one, the chances of goals, and the end of a fight.

All start from today's state with common random numbers (`sim.game.forecasting.rollouts`), so they can be compared rollout by
rollout. Pending forecasts are cancelled when the game moves on, except the watched one, which is renewed monthly.
"""

from collections.abc import Callable, Hashable
from datetime import date
from typing import Protocol, TypeVar

from sim.game.core.goals import Goal
from sim.game.core.protocols import Played
from sim.game.diplomacy.motion_view import Aims
from sim.game.forecasting.crisis_outcomes import Fight, FightForecast
from sim.game.forecasting.forecast import Forecaster, Ticket
from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.hidden_information import MaskedWorld, fork_rng_key
from sim.game.forecasting.rollouts import Rollouts
from sim.game.forecasting.vote_stakes import forecast_fight
from sim.rules.world.buffer import StateBuffer

T = TypeVar("T")
YEARS, BRANCHES = 3.0, 500
"""The default horizon and number of rollouts."""


class ForecastSource(Played, Protocol):
    """A game that can predict the votes on a motion (`sim.game.session.Game`)."""

    @property
    def today(self) -> date: ...
    def goals(self, state: str) -> tuple[Goal, ...]: ...
    def aims(self, serial: int, seat: str | None = None) -> Aims: ...
    def cached(self, key: Hashable, compute: Callable[[], T]) -> T: ...


class Foresight:
    """Starts and tracks a game's forecasts. Close it when leaving the game."""

    def __init__(self, game: ForecastSource, forecaster: Forecaster | None = None) -> None:
        """Create the service. No thread starts before the first forecast."""
        self.game = game
        self.forecaster = forecaster or Forecaster()
        self._started: list[Ticket] = []
        self._watched: tuple[Hashable, Ticket] | None = None

    def goal_odds(self, state: str, space: StateBuffer | None = None) -> GoalOdds:
        """Start a forecast of a state's goals, from today's world as it knows it or from `space`, a changed copy of that.

        All forecasts of one day have the same seeds, so that they can be compared. Unlike other forecasts,
        these keep the scenario's future events: many goals are about them, and would otherwise show as certain or hopeless.
        """
        game = self.game
        world = MaskedWorld((space or game.seen_by(state)).fork(), game.setting)
        odds = GoalOdds(Rollouts(world, game.names, fork_rng_key(game.setup.seed, 0, game.day, "goals")), game.goals(state))
        self._started.append(self.forecaster.start(odds.ticket))
        return odds

    def fight(self, crisis: int, state: str | None = None) -> FightForecast | None:
        """Return the forecast of a crisis's fight as things stand, or None if it has no theatre. Runs synchronously.

        `state` is the viewer, who knows its own side's plans but not the enemy's. The default is the holder.
        """
        fight = Fight.of(self.game, crisis, state)
        return None if fight is None else self.game.cached(("fight forecast", crisis, state), fight.forecast)

    def fight_stakes(self, serial: int, state: str | None = None) -> tuple[FightForecast, FightForecast] | None:
        """Return the forecasts of a motion's fight if it is (blocked, passed), or None without a fight. Runs synchronously."""
        game, key = self.game, ("fight stakes", serial, state)
        return game.cached(key, lambda: forecast_fight(game, game.seen_by(state), serial, state, game.aims(serial, state)))

    def watch(self, years: float = YEARS, branches: int = BRANCHES, state: str | None = None) -> Ticket:
        """Return the monthly forecast as `state` knows it. A new month, branch, crisis, membership or viewer restarts it."""
        today, world = self.game.today, self.game.space.world
        newest, seats = int(world.crises["serial"].max(initial=0)), world.seats["status"].tobytes()
        asked_of = (self.game.branch.number, today.year * 12 + today.month, newest, seats, state)
        if self._watched is None or self._watched[0] != asked_of:
            if self._watched is not None:
                self._watched[1].cancel()
            rollouts = Rollouts.of(self.game, space=self.game.seen_by(state))
            self._watched = (asked_of, self.forecaster.start(rollouts.ticket(years, branches)))
        return self._watched[1]

    def drop_stale(self) -> None:
        """Cancel all forecasts except the watched one. The game calls this whenever its position changes."""
        while self._started:
            self._started.pop().cancel()

    def close(self) -> None:
        """Cancel all forecasts and join the threads."""
        self.forecaster.close()
