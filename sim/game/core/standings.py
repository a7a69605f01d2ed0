"""What a checkpoint records of the players' results, so that later rules cannot change them."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from sim.game.core.goals import Goal
from sim.rules.orders.meter_readings import Meters


class Progress(NamedTuple):
    """The parts of a `Goal` that the rules compute from the world state."""

    value: float
    holds: bool


class Standing(NamedTuple):
    """A player's score, progress by goal id, and meters. A save of format 2 may lack the meters."""

    score: float
    goals: Mapping[str, Progress]
    meters: Meters | None

    @classmethod
    def of(cls, goals: Iterable[Goal], score: float, meters: Meters | None) -> "Standing":
        """Return the standing of a player with these goals."""
        return cls(score, {goal.name: Progress(goal.value, goal.holds) for goal in goals}, meters)

    def restore_goal(self, goal: Goal) -> Goal:
        """Return a goal with its recorded progress."""
        progress = self.goals.get(goal.name)
        return goal if progress is None else goal._replace(value=progress.value, holds=progress.holds)


class Standings(NamedTuple):
    """The standing of each player by state id, and the id of the ending that applies if the game ends here."""

    players: Mapping[str, Standing]
    ending: str | None

    def is_reproduced_by(self, other: "Standings") -> bool:
        """Return whether other standings agree with all that these record."""
        pairs = ((one, other.players[state]) for state, one in self.players.items())
        return self.ending == other.ending and all(one._replace(meters=one.meters or new.meters) == new for one, new in pairs)
