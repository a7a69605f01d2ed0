"""Fork the world state with the scripted future hidden, for fair forecasts.

A plain fork still holds the game's seed, the scripted events and the documented future of every series. A blind fork uses other
seeds, replaces the script with randomly generated crises, lets open crises end by their own dynamics rather than on a scripted
date, and holds every documented series at today's value. What remains could be known today.
"""

import hashlib
from typing import NamedTuple

import numpy as np

from sim.rules.engine.day import OF_NOBODY, simulate_until
from sim.rules.script.opcodes import BY_DATE, BY_EVENT, BY_HOOK
from sim.rules.script.triggers import cut
from sim.rules.vocab import calendars, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer, laid, plan
from sim.rules.world.layout import Setting
from sim.rules.world.parameters import SETTING

DECAYS = {
    kinds.UNREST: "decay_unrest",
    kinds.INSURGENCY: "decay_insurgency",
    kinds.TERROR: "decay_terror",
    kinds.TRAFFICKING: "decay_trafficking",
    kinds.DISASTER: "decay_disaster",
}
"""The decay parameter of each crisis kind when its course is not scripted. Attacks use `decay_attack`."""


class MaskedWorld(NamedTuple):
    """A world state and static data with no information about the future."""

    space: StateBuffer
    setting: Setting


def fork_rng_key(seed: int, branch: int, day: int, purpose: str = "forecast") -> int:
    """Return the RNG key for forks on a day of a branch. It is reproducible and independent of the game's own numbers."""
    text = f"{purpose} {seed} {branch} {day}".encode()
    return int.from_bytes(hashlib.sha256(text).digest()[:8], "little")


def seeds_of(key: int, count: int) -> np.ndarray:
    """Return `count` seeds derived from a key with SplitMix64."""
    with np.errstate(over="ignore"):
        z = np.uint64(key) + np.arange(1, count + 1, dtype=np.uint64) * np.uint64(0x9E3779B97F4A7C15)
        z = (z ^ (z >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
        z = (z ^ (z >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
    return z ^ (z >> np.uint64(31))


def fork_without_script(space: StateBuffer, setting: Setting) -> MaskedWorld:
    """Return a fork of the world state and a copy of the static data, both without knowledge of the future."""
    fork = space.fork()
    today = int(fork.world.now["day"][0])
    silence_script(fork, setting)
    open_ends(fork, setting, today)
    return MaskedWorld(fork, setting_today(setting, dict(fork.drawn.sizes), today))


def silence_script(space: StateBuffer, setting: Setting) -> None:
    """Disable dated and follow-up events and switch to random crises. `setting_today` handles conditions and hazards."""
    world = space.world
    world.now["crises_mode"] = kinds.DRAWN
    world.now["next_dated"] = len(world.events)
    world.due_days["day"][~reacts_to_announced_crisis(setting)] = NEVER
    world.now["events_due"] = world.due_days["day"].min(initial=NEVER)
    world.now["script_due"] = world.now["day"]  # the script still tracks granted measures and takes readings


def open_ends(space: StateBuffer, setting: Setting, today: int) -> None:
    """Remove the scripted end dates of crises, series, disputes, units and bases, and any future start dates."""
    world = space.world
    written = (world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["event"] >= 0)
    # A calendar's crisis is announced, and is rehearsed with its own decay before it begins.
    announced = setting.crisis_definitions["event"][world.calendar["announced"][0]]
    announced = announced if world.calendar["stage"][0] == calendars.IN_CRISIS else -1
    for place in np.flatnonzero(written & (world.crises["event"] != announced)):
        name = DECAYS.get(int(world.crises["kind"][place]), "decay_attack")
        world.crises["decay"][place] = setting.parameters[name][0]
    world.crises["until"][written] = NEVER
    world.theatres["ends"] = 0  # the fighting decides the outcome
    for table in (world.stretches, world.pair_stretches):
        table["until"] = 0  # forces a new lookup in the truncated static data
    for table in (world.disputes, world.units, world.bases):
        table["until"][table["until"] >= today] = NEVER
        table["since"][table["since"] > today] = NEVER


def setting_today(setting: Setting, sizes: dict[str, int], today: int) -> Setting:
    """Return a copy of the static data whose series and hazards contain nothing after today."""
    drawn = plan(SETTING, sizes)
    fresh = laid(Setting, np.zeros(drawn.bytes, np.uint8), drawn)
    for own, table in zip(fresh, setting, strict=True):
        own.view(np.uint8)[...] = table.view(np.uint8)  # copying as records would go field by field
    cut_series(fresh.trends, today)
    cut_series(fresh.pair_trends, today)
    hazards = fresh.hazards
    hazards["rate"][hazards["since"] > today] = 0.0
    hazards["until"][hazards["until"] >= today] = NEVER
    fresh.script["at"] = NEVER
    fresh.script["trigger"][fresh.script["trigger"] != BY_DATE] = BY_EVENT
    fresh.script["after"] = -1
    cut(fresh)
    fresh.checks["event"] = -1  # disables conditional events; measures and objectives continue
    # Open crises continue as the parties decide; their known initial conditions stay.
    fresh.script["decided"][~reacts_to_announced_crisis(setting)] = 1
    return fresh


def reacts_to_announced_crisis(setting: Setting) -> np.ndarray:
    """Return for each event whether its hook names a calendar's crisis. Such events are known rules of that fight."""
    return (setting.script["trigger"] == BY_HOOK) & np.isin(setting.script["hook_event"], setting.crisis_definitions["event"])


def cut_series(series: np.ndarray, today: int) -> None:
    """Hold every dated series (last axis) at today's value from today onwards. Undated series are unchanged."""
    flat = series.reshape(-1, series.shape[-1])
    days = flat["day"]
    known = days < NEVER
    past = ((days <= today) & known).sum(axis=1)
    rows = np.flatnonzero(known.any(axis=1) & (past < known.sum(axis=1)))
    coming = past[rows]
    before = np.maximum(coming - 1, 0)
    length = days[rows, coming] - days[rows, before]
    way = np.where(coming > 0, (today - days[rows, before]) / np.maximum(length, 1), 0.0)
    for name in ("value", "spread"):
        level = flat[name]
        level[rows, coming] = level[rows, before] + way * (level[rows, coming] - level[rows, before])
    ahead = np.arange(days.shape[1]) >= coming[:, None]
    days[rows] = np.where(ahead, NEVER, days[rows])
    days[rows, coming] = today


def troops_before_turn(space: StateBuffer, setting: Setting, slot: int) -> np.ndarray:
    """Return the formations of a theatre after today's orders and the known rules of its fight, but before any fighting."""
    fork, known = fork_without_script(space, setting)
    now, tomorrow = fork.world.now, space.world.now["day"].item(0) + 1
    now["seed"], now["chronicle_drained"], now["rulings_drained"] = 0, now["chronicle_written"], now["rulings_written"]
    fork.world.theatres["next_turn"][slot] = fork.world.theatres["next_step"][slot] = tomorrow
    simulate_until(fork.world, known, tomorrow, OF_NOBODY)
    return fork.world.formations[slot].copy()
