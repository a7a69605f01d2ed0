"""Simulate many rollouts from one state in a single call, counting only the outcomes of one crisis.

Fitting the model's weights evaluates a hundred runs of two hundred crises thousands of times. If each rollout were driven from
Python, nearly all the time would go into reading its results.
"""

from typing import Annotated

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, simulate_until
from sim.rules.fights.setup import hide
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, log
from sim.rules.world.layout import Setting, World
from sim.rules.world.pools import crisis_slot
from sim.rules.world.rng import L_CODING, random_uniform
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

Words = Annotated[np.ndarray, "i8[1]"]
"""A buffer viewed as 8-byte words, or an array of counts."""
ASKED = len(kinds.INSTRUMENTS)
"""Index in `counts` of the number of runs in which the target appealed. Lower indices count the instrument granted."""
FAINTEST = 0.05
"""The least intensity that an error of coding leaves to a crisis."""


@rule
def has_asked(world, crisis):
    """Drain the event buffer and return True if it held an appeal in this crisis. Rulings are discarded."""
    now = world.now[0]
    size, found = world.chronicle.shape[0], False
    while now.chronicle_drained < now.chronicle_written:
        told = world.chronicle[now.chronicle_drained % size]
        found = found or (told.kind == kinds.E_APPEAL and told.subject == crisis)
        now.chronicle_drained += 1
    now.rulings_drained = now.rulings_written
    return found


@rule
def coding_error(world: WorldRows, setting: SettingRows, crisis: CrisisRow, fact: int) -> float:
    """Return how far a fact of a crisis is from its coded value in this rollout. Every state sees the same facts."""
    u = random_uniform(world.now[0].seed, L_CODING, crisis.occasion, world.states[crisis.target].number, fact)
    return setting.parameters[0].coding_doubt * log(u / (1.0 - u))


@entry
def draw_hidden(world: World, setting: Setting, serial: int) -> None:
    """Sample, with this rollout's seed, what is unknown on the first day of a crisis: its facts, and each side's resolve.

    This is for a world replayed from recorded history, where these values are not yet sampled
    (`sim.scenario.record.replay_record.NOT_DRAWN`). `serial` identifies the crisis. Nothing is sampled for an older crisis or for
    serial 0.
    """
    crisis = crisis_slot(world, serial) if serial > 0 else -1
    if crisis >= 0:
        record = world.crises[crisis]
        if record.opened >= world.now[0].day - 1:
            record.intensity = clamp(record.intensity + coding_error(world, setting, record, 0), FAINTEST, 1.0)
            record.peak = record.intensity
            record.clarity = clamp(record.clarity + coding_error(world, setting, record, 1), 0.0, 1.0)
            record.external = clamp(record.external + coding_error(world, setting, record, 2), 0.0, 1.0)
        theatre = record.theatre
        if theatre >= 0 and world.theatres[theatre].turn == 0:
            hide(world, setting, theatre, world.now[0].seed, 1.0)


@entry
def count_futures(
    world: World,
    setting: Setting,
    here: Words,
    origin: Words,
    day: int,
    seed: int,
    runs: int,
    crisis: int,
    event: int,
    counts: Words,
) -> None:
    """Simulate from `origin` up to, but not including, `day` once per seed, and count the outcomes of a crisis.

    Args:
        here: The state buffer of `world`; overwritten by each run.
        origin: The state buffer to start from.
        seed: The first of `runs` consecutive seeds.
        crisis: The serial number of the crisis.
        event: The index of the scripted event that caused the crisis.
        counts: Output, one counter for each of `kinds.INSTRUMENTS` and one at `ASKED`.
    """
    for run in range(runs):
        for word in range(origin.shape[0]):
            here[word] = origin[word]
        world.now[0].seed = seed + run
        draw_hidden(world, setting, crisis)
        asked, why = False, TO_BE_DRAINED
        while why == TO_BE_DRAINED:
            why = simulate_until(world, setting, day, OF_NOBODY)
            asked = has_asked(world, crisis) or asked
        counts[world.events[event].granted] += 1
        if asked:
            counts[ASKED] += 1
