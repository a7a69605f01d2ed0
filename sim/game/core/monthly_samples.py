"""Monthly time series for charts: states, organisations and the world on the first of each month."""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

import numpy as np

from sim.engine.branches import note_states
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.cards import LEVELS
from sim.world.layout import World

STATE_COLUMNS = (
    "stability", "readiness", "influence", "treasury", "legitimacy", "reputation", "boldness", "engaged", "protest",
    "troops_abroad", "outside_patron",
)  # fmt: skip
JUDGED_COLUMNS = ("pressed", "standing", "at_hand")
"""Derived per-state values: the intensity of its worst open crisis, the mean affinity towards it among members of the
organisation in focus, and how far its influence and money cover likely needs (`sim.engine.branches`).
"""
SEAT_COLUMNS = ("opinion", "grievance", "status", "arrears")
"""Fields of each state's membership in the organisation in focus."""
ORGANISATION_COLUMNS = ("credibility", "cohesion", "interoperability", "budget_paid")


def tension(world: World) -> float:
    """Return the highest tension of any declared dispute, from 0 to 1."""
    return float(world.disputes["tension"].max())


def crises_open(world: World) -> float:
    """Return the number of open crises."""
    return float((world.crises["stage"] == kinds.CRISIS_OPEN).sum())


def are_in(statuses: np.ndarray) -> np.ndarray:
    """Return which statuses count as membership. For arrays this small, `np.isin` is ten times slower."""
    return np.asarray(np.equal.outer(kinds.IN, statuses).any(axis=0))


def who_is_in(world: World) -> np.ndarray:
    """Return a mask of the members of the organisation in focus."""
    return are_in(world.seats["status"][int(world.now["focus"][0])])


def members(world: World) -> float:
    """Return the number of members of the organisation in focus."""
    return float(who_is_in(world).sum())


def member_mean(column: str) -> Callable[[World], float]:
    """Return a function that averages a state field over the members of the organisation in focus, or gives 0 if none."""

    def mean(world: World) -> float:
        who = who_is_in(world)
        return float(world.states[column][who].mean()) if who.any() else 0.0

    return mean


def support(world: World) -> float:
    """Return the members' mean domestic support for the organisation in focus, or 0 if it has none."""
    who = who_is_in(world)
    return float(world.seats["opinion"][int(world.now["focus"][0])][who].mean()) if who.any() else 0.0


WORLD_COLUMNS: dict[str, Callable[[World], float]] = {
    "tension": tension,
    "crises": crises_open,
    "members": members,
    "member_stability": member_mean("stability"),
    "member_readiness": member_mean("readiness"),
    "member_opinion": support,
}
"""World-level quantities, with the function that reads each."""


class TerritorialWar(NamedTuple):
    """A territorial war: the indices of the attacker and defender, and the deaths so far."""

    by: int
    on: int
    dead: float


def waged(world: World) -> dict[int, TerritorialWar]:
    """Return the territorial wars between states, by crisis serial."""
    theatres, sides = world.theatres, world.theatre_sides["state"]
    rows = np.flatnonzero((theatres["crisis"] > 0) & (theatres["aim"] == words.LAND) & (sides[:, words.CHALLENGER] >= 0))
    dead = theatres["dead"] + theatres["civilians"]
    return {
        int(theatres["crisis"][row]): TerritorialWar(
            int(sides[row, words.CHALLENGER]), int(sides[row, words.HOLDER]), float(dead[row])) for row in rows
    }  # fmt: skip


class Sample:
    """One day's values: `states` and `seats` have one per state, and `organisations` one per organisation."""

    def __init__(self, world: World, meters: Mapping[int, Sequence[float]] | None = None) -> None:
        """Copy the charted columns from the world state. `meters` has those of the players by index; the others are 0."""
        focus = int(world.now["focus"][0])
        self.day = int(world.now["day"][0])
        self.states = {name: world.states[name].copy() for name in STATE_COLUMNS}
        looked_at = np.zeros((len(JUDGED_COLUMNS), len(world.states)))
        note_states(world, looked_at.reshape(-1))
        self.states |= dict(zip(JUDGED_COLUMNS, looked_at, strict=True))
        readings = np.zeros((len(world.states), len(LEVELS)))
        for state, reading in (meters or {}).items():
            readings[state] = reading
        self.states |= dict(zip(LEVELS, readings.T, strict=True))
        self.seats = {name: world.seats[name][focus].copy() for name in SEAT_COLUMNS}
        self.organisations = {name: world.organisations[name].copy() for name in ORGANISATION_COLUMNS}
        self.world = {name: read(world) for name, read in WORLD_COLUMNS.items()}
        self.waged = waged(world)


class History:
    """Samples by month, read as series."""

    def __init__(self, samples: list[Sample]) -> None:
        """Wrap a list of samples without copying it, so it may grow."""
        self.samples = samples

    def last(self, months: int) -> "History":
        """Return the history of the last `months` months."""
        return History(self.samples[-months:])

    @property
    def days(self) -> np.ndarray:
        """The ordinal day of each sample."""
        return np.array([sample.day for sample in self.samples], np.int64)

    def state(self, column: str, place: int) -> np.ndarray:
        """Return the series of a field of a state (`STATE_COLUMNS`, `JUDGED_COLUMNS`) or of its membership (`SEAT_COLUMNS`)."""
        part = "states" if column in STATE_COLUMNS + JUDGED_COLUMNS + LEVELS else "seats"
        return np.array([getattr(sample, part)[column][place] for sample in self.samples], np.float64)

    def organisation(self, column: str, place: int) -> np.ndarray:
        """Return the series of a field of an organisation (`ORGANISATION_COLUMNS`)."""
        return np.array([sample.organisations[column][place] for sample in self.samples], np.float64)

    def world(self, column: str) -> np.ndarray:
        """Return the series of a world-level quantity (`WORLD_COLUMNS`)."""
        return np.array([sample.world[column] for sample in self.samples], np.float64)
