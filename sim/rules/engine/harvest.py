"""The result arrays of a chunk of runs, which `sim.rules.engine.batch_loop` fills."""

import numpy as np

from sim.rules.compiler.tables import Tables
from sim.rules.vocab.history import ATTACK_MOTIVES
from sim.rules.world.layout import World
from sim.rules.world.records import record
from sim.rules.world.tables.deals import DEALS, PROMISES
from sim.rules.world.tables.log import RULINGS, YEAR_SEATS, YEARS


def _row(integers: tuple[str, ...], reals: tuple[str, ...] = (), keys: tuple[str, ...] = ()) -> np.dtype:
    """Return a record type with the named integer, real and unsigned fields. The unsigned ones come first."""
    groups = (("u8", keys), ("i8", integers), ("f8", reals))
    return np.dtype((np.record, [(name, kind) for kind, names in groups for name in names]))


DEPLOYMENT_ROW = _row(
    (
        "serial", "organisation", "instrument", "host", "decided", "arrived", "half_strength", "left", "gone", "patron", "crisis",
        "event",
    ),
    ("planned", "troops", "rapid_force"),
)  # fmt: skip
"""A force. For a `patron`'s own help, `organisation` is -1 and `serial` is that of the crisis; other forces have no patron (-1).

`crisis` is the serial of the crisis for which it was sent, and `event` that crisis's scripted event if a council sent it.
`rapid_force` is the part of a force for collective defence that consists of units of the rapid reaction force.
"""
RUN_ROW = _row(
    (
        "fault", "fault_day", "last_day", "rulings", "deployments", "lost_deployments", "offers", "deals", "promises_broken",
        "first_crisis", "crises",
    ),
    keys=("seed",),
)  # fmt: skip
VOTE_ROW = _row(("choice", "chosen_by", "reason", "stated"), ("probability", "own_motive"))
CRISIS_ROW = _row(
    (
        "serial",
        "opened",
        "event",
        "kind",
        "target",
        "aggressor",
        "risk",
        "first_asked",
        "reaction",
        "ended",
        "outcome",
        "bought",
        "renewals",
        "lapsed",
        "departures",
    ),
    ("intensity", "peak", "chance", "belief", "dead", "advance", "price"),
)
"""`outcome` is -1 for a crisis that is not fought, `advance` for one without a front, and `belief` for one whose attacker did
not weigh the target's allies."""
DEPLOYMENTS_KEPT = 24
"""Maximum deployments stored per run. Further ones are counted in `lost_deployments`."""
DEALS_KEPT = 96
"""Maximum offers and deals stored per run. Further ones are counted in `lost_deals`."""
LAYOUT = {
    "runs": (RUN_ROW, 1),
    "years": (record(YEARS), 2),
    "seats": (record(YEAR_SEATS), 3),
    "refusals": (np.dtype("f8"), 2),
    "deployments": (DEPLOYMENT_ROW, 2),
    "senders": (np.dtype("f8"), 3),
    "rulings": (record(RULINGS), 1),
    "ruling_runs": (np.dtype("i8"), 1),
    "votes": (VOTE_ROW, 2),
    "deals": (record(DEALS), 2),
    "promises": (record(PROMISES), 3),
    "crises": (CRISIS_ROW, 1),
    "motives": (np.dtype("f8"), 2),
    "requests": (np.dtype("i8"), 2),
    "captures": (np.dtype("i8"), 3),
}
PER_RULING, PER_CRISIS = ("rulings", "ruling_runs", "votes"), ("crises", "motives", "requests", "captures")
"""The arrays whose rows all runs share, and which grow when they are full."""


class Harvest(Tables):
    """Result arrays for a chunk of runs: one row per run, per run and year, per council decision, and so on."""

    _fields = tuple(LAYOUT)
    runs: np.ndarray
    years: np.ndarray
    seats: np.ndarray
    refusals: np.ndarray
    """For each run and each state that was a member in it, the chance that it would refuse the terms of the last day."""
    deployments: np.ndarray
    senders: np.ndarray
    """For each force and state, the troops that arrived."""
    rulings: np.ndarray
    ruling_runs: np.ndarray
    votes: np.ndarray
    deals: np.ndarray
    promises: np.ndarray
    crises: np.ndarray
    motives: np.ndarray
    """For each crisis, the attacker's motives in the order of `ATTACK_MOTIVES`."""
    requests: np.ndarray
    """For each crisis and organisation, the highest measure that the target asked of it."""
    captures: np.ndarray
    """For each crisis, the numbers of the places that fell (row 0) and that were retaken (row 1), in order and padded with 0."""


Harvest.register(LAYOUT)


def harvest(world: World, runs: int, rulings: int, crises: int) -> Harvest:
    """Allocate zeroed result arrays for the given numbers of runs of a world, and of their council decisions and crises."""
    years, states = world.years.shape[0], world.states.shape[0]
    shapes = {
        "runs": runs, "years": (runs, years), "seats": (runs, years, states), "deployments": (runs, DEPLOYMENTS_KEPT),
        "refusals": (runs, states), "senders": (runs, DEPLOYMENTS_KEPT, states),
        "rulings": rulings, "ruling_runs": rulings, "votes": (rulings, states),
        "deals": (runs, DEALS_KEPT), "promises": (runs, DEALS_KEPT, 2),
        "crises": crises, "motives": (crises, len(ATTACK_MOTIVES)), "requests": (crises, world.organisations.shape[0]),
        "captures": (crises, 2, world.theatre_places.shape[1]),
    }  # fmt: skip
    return Harvest(*(np.zeros(shapes[name], dtype) for name, (dtype, _) in LAYOUT.items()))


def with_room(found: Harvest, names: tuple[str, ...], rows: int) -> Harvest:
    """Return the result arrays with at least `rows` rows in those that are named: `PER_RULING` or `PER_CRISIS`."""
    arrays = dict(zip(found._fields, found, strict=True))
    if len(arrays[names[0]]) >= rows:
        return found
    for name in names:
        old = arrays[name]
        arrays[name] = np.zeros((max(rows, 2 * len(old)), *old.shape[1:]), old.dtype)
        arrays[name][: len(old)] = old
    return Harvest(*arrays.values())


def crises_through(found: Harvest, runs: int) -> int:
    """Return the number of rows of crises that the first `runs` runs need."""
    return int(found.runs["first_crisis"][runs - 1] + found.runs["crises"][runs - 1]) if runs else 0
