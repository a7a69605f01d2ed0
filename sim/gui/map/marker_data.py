"""Plain data for map markers: capitals, bases, units, deployments and crises. Locations are in degrees."""

from dataclasses import dataclass, field
from typing import NamedTuple

Place = tuple[float, float]
"""Longitude and latitude, degrees."""


class Capital(NamedTuple):
    """The capital of a state."""

    state: str
    name: str
    at: Place


class Base(NamedTuple):
    """A base on foreign land."""

    id: str
    name: str
    at: Place


class ForceMarker(NamedTuple):
    """A state's contribution to collective forces: number of units, personnel and readiness."""

    state: str
    at: Place
    units: int
    people: float
    readiness: float
    away: bool = False
    """Part of it is deployed."""


class GarrisonMarker(NamedTuple):
    """A garrison. `anger` is its back pay as a share of its patience."""

    number: int
    name: str
    commander: str
    at: Place
    troops: float
    anger: float


class Deployment(NamedTuple):
    """A contingent on its way or in place."""

    id: str
    title: str
    detail: str
    origin: Place
    goal: Place
    progress: float
    """0 to 1; below 0 when it is only planned."""
    homeward: bool = False
    icon: str = "plane"
    """How it travels."""
    course: tuple[Place, ...] = ()
    """The points of its route. Without any, it follows the great circle."""


class Lane(NamedTuple):
    """The course of a route to one of its ends."""

    course: tuple[Place, ...]
    is_open: bool


class Passage(NamedTuple):
    """A place at which a route can be closed, such as a canal."""

    id: str
    title: str
    at: Place
    is_open: bool


class Convoy(NamedTuple):
    """A convoy of a supply line, `progress` (0 to 1) along its course, with its receiver's flag."""

    id: str
    title: str
    course: tuple[Place, ...]
    progress: float
    flag: str
    is_fixed: bool


class Mission(NamedTuple):
    """A deployed force; `at` is the location of its host's crisis."""

    serial: int
    title: str
    at: Place
    is_attacking: bool = False


class CrisisMarker(NamedTuple):
    """A crisis."""

    id: str
    title: str
    at: Place
    intensity: float
    """0 to 1."""


@dataclass(frozen=True)
class Marks:
    """Everything that is drawn over the ground."""

    capitals: tuple[Capital, ...] = ()
    bases: tuple[Base, ...] = ()
    forces: tuple[ForceMarker, ...] = ()
    deployments: tuple[Deployment, ...] = ()
    missions: tuple[Mission, ...] = ()
    crises: tuple[CrisisMarker, ...] = ()
    garrisons: tuple[GarrisonMarker, ...] = ()
    values: dict[str, str] = field(default_factory=dict)
    """A figure under a state's name, by its id: the map mode's quantity."""
    flags: dict[str, str] = field(default_factory=dict)
    """The flag of a state, by its id."""
    chosen: str = ""
    """The state whose outline is drawn in gold."""
    lanes: tuple[Lane, ...] = ()
    passages: tuple[Passage, ...] = ()
    convoys: tuple[Convoy, ...] = ()
