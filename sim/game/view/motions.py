"""The motions before a council as one seat knows them: the votes to expect, and what would change them."""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import NamedTuple, TypeVar

from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.diplomacy import motion_view
from sim.game.diplomacy.levers import Lever, Mover, levers, movers
from sim.game.diplomacy.motion_commitments import Task, task_of
from sim.game.diplomacy.motion_view import Aims, MotionFork, MotionReading
from sim.game.diplomacy.vote_balance import VoterPower, vote_balance
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.vocab import kinds

T = TypeVar("T")
ROUGH_DRAWS = 200
"""Vote samples for a chance that no person reads."""


class PendingMotion(NamedTuple):
    """An open motion without any forecast. Of two motions, the one with the greater `gravity` matters more to the seat."""

    serial: int
    title: str
    deadline: date
    gravity: tuple[int, ...]


class RoughOdds(NamedTuple):
    """A motion's chance from few samples, and each voter's chance of a yes."""

    matter: str
    proposer: str | None
    target: str | None
    chance: float
    yes: dict[str, float]


class Motions(Subject):
    """The part of `Council` that reads open motions. Every method raises ValueError for a serial that is not open."""

    @cached_until_change
    def position(self) -> Rehearsal:
        """Return a copy of the game with the other players' ballots sealed, which jobs share. Do not modify it."""
        return Rehearsal(self.game, self.sealed_world())

    def is_player(self, state: str) -> bool:
        """Return whether a person decides for a state, so that no chance can be given for its answers."""
        return state in self.game.seats.people and self.game.in_office(state)

    @cached_until_change
    def pending(self) -> dict[int, PendingMotion]:
        """Return the open motions by serial, oldest first."""
        game, motions = self.game, {}
        for index in game.snapshot.open_rows("proposals"):
            row = game.snapshot.world.proposals[index]
            is_ours = self.seat is not None and game.names.state(self.seat) in (row.target, row.proposer)
            gravity = (int(row.crisis > 0), int(is_ours), int(row.business == 0), int(row.instrument))
            deadline = date.fromordinal(int(row.deadline))
            motions[int(row.serial)] = PendingMotion(int(row.serial), game.motion_title(row), deadline, gravity)
        return motions

    @slow_query
    def aims(self, serial: int) -> Callable[[], Aims]:
        """How the goals of the AI states determine their votes. It is quick unless `Game.undecided` has any."""
        return partial(aims_on, self.position(), self.game.undecided, serial)

    def _with_aims(self, serial: int, compute: Callable[..., T], **arguments: object) -> Callable[[], T]:
        """Prepare a call of `compute(space, setting, names, serial, aims=..., **arguments)` on the seat's `position`."""
        position, aims = self.position(), self.aims(serial).job()
        return lambda: compute(position.space, position.setting, position.names, serial, aims=aims(), **arguments)

    def motion_given(self, serial: int, aims: Aims | None) -> MotionReading:
        """Return `motion` without `troops_chance`, for the latest known `aims`. This is quick enough for a frame."""
        game = self.game

        def read() -> MotionReading:
            motion = motion_view.read(self.sealed_world(), game.setting, game.names, serial, aims, with_troops=False)
            return motion._replace(words=self.pending()[serial].title)

        return game.cached(("motion", self.seat, serial, None if aims is None else aims.tobytes()), read)

    def motion(self, serial: int) -> MotionReading:
        """Return a motion's rule, voters, motives and chance."""
        motion = self.motion_given(serial, self.aims(serial).result())
        return motion if motion.claim is None else motion._replace(troops_chance=self.troops_chance(serial).result())

    @slow_query
    def troops_chance(self, serial: int) -> Callable[[], float]:
        """The chance that troops of some kind pass if a ruling is upheld."""
        position, aims = self.position(), self.aims(serial).job()
        return lambda: motion_view.troop_chance(MotionFork(position.space, position.setting, serial, aims()))

    def rough_odds(self, serial: int) -> RoughOdds:
        """Return the main numbers of `motion`, for programs that play many games."""
        game, states = self.game, (*self.game.names.states, None)
        fork = MotionFork(self.sealed_world(), game.setting, serial, self.aims(serial).result() if game.undecided else None)
        row, odds = fork.proposal, fork.odds()
        yes = {game.names.states[voter]: float(odds[voter, 0]) for voter in fork.votes()}
        return RoughOdds(kinds.MATTERS[row.matter], states[row.proposer], states[row.target], fork.chance(draws=ROUGH_DRAWS), yes)

    @slow_query
    def levers(self, serial: int, about: str = "") -> Callable[[], list[Lever]]:
        """The seat's ways to influence the motion itself and the vote of the member `about`, largest effect first."""
        return self._with_aims(serial, levers, state=self.seat, about=about)

    @slow_query
    def movers(self, serial: int) -> Callable[[], list[Mover]]:
        """The votes and motives on which a motion's chance depends, largest first."""
        return self._with_aims(serial, movers)

    @slow_query
    def balance(self, serial: int) -> Callable[[], list[VoterPower]]:
        """Each voter's power over a motion and its wants, those with a veto first."""
        return self._with_aims(serial, vote_balance)

    @cached_until_change
    def task(self, serial: int) -> Task:
        """Return the troops, days and money that a motion asks of the members."""
        return task_of(self.sealed_world(), self.game.setting, self.game.names, serial)

    @cached_until_change
    def goal_bearing(self, serial: int) -> float:
        """Return a positive number if passing a motion serves the seat's goals, a negative one if it harms them, or 0."""
        if self.seat is None:
            return 0.0
        return motion_view.bearing_on_goals(self.sealed_world(), self.game.setting, serial, self.game.names.state(self.seat))
