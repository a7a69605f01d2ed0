"""The motions before a council as one seat knows them: the votes to expect and what each asks of the members."""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import NamedTuple

from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.diplomacy import motion_view
from sim.game.diplomacy.motion_commitments import Task, task_of
from sim.game.diplomacy.motion_view import Aims, MotionFork, MotionReading
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.compiler import call
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds
from sim.rules.world.crises.cases import measures_in_crisis
from sim.rules.world.facts import TROOP_MEASURES

ROUGH_DRAWS = 200
"""Vote samples for a chance that no person reads."""


class PendingMotion(NamedTuple):
    """An open motion without any forecast."""

    title: str
    deadline: date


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
            deadline = date.fromordinal(int(row.deadline))
            motions[int(row.serial)] = PendingMotion(game.motion_title(row), deadline)
        return motions

    @slow_query
    def aims(self, serial: int) -> Callable[[], Aims]:
        """How the goals of the AI states determine their votes. It is quick unless `Game.undecided` has any."""
        return partial(aims_on, self.position(), self.game.undecided, serial)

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

    def allows_some_troops(self, motion: MotionReading) -> bool:
        """Return whether the charter allows any kind of force in a motion's crisis as things stand, without a ruling."""
        space = self.game.space
        council, crisis = self.game.names.organisation(motion.organisation), open_crisis_index(space, motion.crisis)
        return crisis >= 0 and bool(call(measures_in_crisis, space.world, council, crisis)[0] & TROOP_MEASURES)

    def rough_odds(self, serial: int) -> RoughOdds:
        """Return the main numbers of `motion`, for programs that play many games."""
        game, states = self.game, (*self.game.names.states, None)
        fork = MotionFork(self.sealed_world(), game.setting, serial, self.aims(serial).result() if game.undecided else None)
        row, odds = fork.proposal, fork.odds()
        yes = {game.names.states[voter]: float(odds[voter, 0]) for voter in fork.votes()}
        return RoughOdds(kinds.MATTERS[row.matter], states[row.proposer], states[row.target], fork.chance(draws=ROUGH_DRAWS), yes)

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
