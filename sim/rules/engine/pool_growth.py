"""Enlarge the pools of a world state that ran out of rows, so that the run can be repeated and `capacity` changes no result.

An enlarged table moves to the end of the buffer and leaves its old place unused. Every other table thus keeps its offset, which
the static data holds, and one `Setting` serves worlds of all sizes.
"""

from collections.abc import Callable, Mapping
from typing import NamedTuple, TypeVar

import numpy as np

from sim.rules.compiler.tables import WORDS, directory_of
from sim.rules.vocab import kinds
from sim.rules.world.buffer import BufferLayout, StateBuffer, over, plan
from sim.rules.world.layout import WORLD


class Pool(NamedTuple):
    """A table whose length a key of `capacity` gives."""

    name: str
    """The name of the table, and of the key."""
    dimension: str
    most: int
    """Its largest size, which is also the limit of the key."""


POOLS = {
    kinds.FULL_CRISES: Pool("crises", "C", 512),
    kinds.FULL_PROPOSALS: Pool("proposals", "P", 256),
    kinds.FULL_DECISIONS: Pool("decisions", "D", 4096),
    kinds.FULL_DEPLOYMENTS: Pool("deployments", "M", 64),
    kinds.FULL_THEATRES: Pool("theatres", "t", 256),
    kinds.CHRONICLE_OVERRUN: Pool("chronicle", "R", 65536),
    kinds.RULINGS_OVERRUN: Pool("rulings", "N", 4096),
}
"""By the error that a run has when the pool is full."""
RINGS = {"chronicle": "chronicle_written", "rulings": "rulings_written", "ruling_votes": "rulings_written"}
UNUSED = "unused_"

Result = TypeVar("Result")


def larger_layout(lived: StateBuffer) -> BufferLayout | None:
    """Return a layout with twice the rows in the pools that a run lacked, or None if it lacked none that can grow.

    A state imagines a crisis or a motion in a free row, and without one it expects no help. So those two pools are too small
    once their last row has been used, although the run has not failed.
    """
    world = lived.world
    full = {world.now["fault"].item(0)}
    if world.crises["opened"].item(-1):
        full.add(kinds.FULL_CRISES)
    if world.proposals["opened"].item(-1):
        full.add(kinds.FULL_PROPOSALS)
    if full.isdisjoint(POOLS):
        return None
    drawn = layout_with(
        lived.drawn, {pool.name: 2 * len(getattr(world, pool.name)) for one, pool in POOLS.items() if one in full}
    )
    return None if drawn is lived.drawn else drawn


def layout_with(drawn: BufferLayout, rows: Mapping[str, int]) -> BufferLayout:
    """Return a layout whose pools have at least these rows, by name, as far as they can grow."""
    old = dict(drawn.sizes)
    sizes = old | {pool.dimension: max(old[pool.dimension], min(rows.get(pool.name, 0), pool.most)) for pool in POOLS.values()}
    if sizes == old:
        return drawn
    if sizes["N"] <= sizes["P"]:  # all motions may be decided on one day
        sizes["N"] = 2 * sizes["P"]
    if sizes["M"] > old["M"] and sizes["voyage_states"] > 1:
        sizes["voyage_forces"] = sizes["M"]
    kept, moved = [], []
    for table, slot, part in zip(WORLD, drawn.tables, drawn.parts, strict=False):
        if table.lengths(sizes) != part.shape:
            slot = table._replace(name=UNUSED + table.name, shape=tuple(map(str, part.shape)))
            moved.append(table)
        kept.append(slot)
    planned = plan((*kept, *moved), sizes)
    # Compiled code finds a table by its position in the directory.
    places = {name: planned.places[name] for name in (*(table.name for table in WORLD), *WORDS, *planned.places)}
    return planned._replace(places=places, directory=directory_of(places))


def resized(space: StateBuffer, drawn: BufferLayout) -> StateBuffer:
    """Return a copy of a world state in its own layout, or in a larger one."""
    if drawn.sizes == space.drawn.sizes:
        return space.fork()
    larger = over(np.zeros(drawn.bytes, np.uint8), drawn)
    larger.world.contingents["unit"] = larger.world.contingents["lifter"] = -1
    for table in WORLD:
        old, new = getattr(space.world, table.name), getattr(larger.world, table.name)
        written = space.world.now[RINGS[table.name]].item(0) if table.name in RINGS else len(old)
        rows = np.arange(max(0, written - len(old)), written)
        new[rows % len(new)] = old[rows % len(old)]
    return larger


def with_enough_rows(
    origin: StateBuffer, space: StateBuffer, work: Callable[[StateBuffer], Result]
) -> tuple[StateBuffer, Result]:
    """Call `work` on `space`, and again on larger copies of `origin` while a pool runs out. Return the last world and result.

    Args:
        origin: The world state before the work. It is not changed.
        space: A copy of it.
        work: Simulates the world that it is given, and leaves no other trace.
    """
    result = work(space)
    while (drawn := larger_layout(space)) is not None:
        space = resized(origin, drawn)
        result = work(space)
    return space, result
