"""Monthly time series for charts: states, organisations and the world on the first of each month."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import numpy as np

from sim.rules.engine.branches import note_states
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.cards import LEVELS
from sim.rules.world.layout import World

STATE_COLUMNS = (
    "stability", "readiness", "influence", "treasury", "legitimacy", "reputation", "boldness", "engaged", "protest",
    "troops_abroad", "outside_patron",
)  # fmt: skip
JUDGED_COLUMNS = ("pressed", "standing", "at_hand")
"""Derived per-state values: the intensity of its worst open crisis, the mean affinity towards it among members of the
organisation in focus, and how far its influence and money cover likely needs (`sim.rules.engine.branches`).
"""
SEAT_COLUMNS = ("opinion", "grievance", "status", "arrears")
"""Fields of each state's membership in the organisation in focus."""
ORGANISATION_COLUMNS = ("credibility", "cohesion", "interoperability", "budget_paid")


def are_in(statuses: np.ndarray) -> np.ndarray:
    """Return which statuses count as membership. For arrays this small, `np.isin` is ten times slower."""
    return np.asarray(np.equal.outer(kinds.IN, statuses).any(axis=0))


def read_world_columns(world: World) -> dict[str, float]:
    """Return the world-level quantities. The means are over the members of the organisation in focus, and 0 if it has none."""
    focus = int(world.now["focus"][0])
    members = are_in(world.seats["status"][focus])
    count = int(members.sum())

    def mean(column: np.ndarray) -> float:
        return float(column[members].sum()) / count if count else 0.0

    return {
        "tension": float(world.disputes["tension"].max()),
        "crises": float((world.crises["stage"] == kinds.CRISIS_OPEN).sum()),
        "members": float(count),
        "member_stability": mean(world.states["stability"]),
        "member_readiness": mean(world.states["readiness"]),
        "member_opinion": mean(world.seats["opinion"][focus]),
    }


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
        self.world = read_world_columns(world)
        self.waged = waged(world)


class History:
    """Samples by month, read as series."""

    def __init__(self, samples: list[Sample]) -> None:
        """Wrap a list of samples without copying it, so it may grow."""
        self.samples = samples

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
        """Return the series of a world-level quantity (`read_world_columns`)."""
        return np.array([sample.world[column] for sample in self.samples], np.float64)
