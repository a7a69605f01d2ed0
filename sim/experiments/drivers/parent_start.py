"""Build the parent of a what-if so that the two can be run in pairs."""

from collections.abc import Sequence
from dataclasses import replace

from sim.experiments.batch.errors import BatchError
from sim.experiments.drivers.batches import follow_record
from sim.experiments.drivers.periods import aligning_overrides
from sim.experiments.drivers.shared_questions import asking
from sim.scenario.load import load_for_runs
from sim.scenario.reader.discovery import find, find_beside
from sim.scenario.record.late_start import build_at_start
from sim.scenario.start import Start

MOST_DAYS_APART = 365
"""A variant may begin a little before its parent, to tell how it diverges. Beyond a year, their counts do not compare."""


def parent_start(
    world: str, name: str, variant: Start, overrides: Sequence[str], crises: str, uncertain: int, since: str | None = None
) -> Start:
    """Return a variant's parent with the same options, period, neighbours and questions, but without the variant's overrides.

    Args:
        world: The variant, by id or path.
        name: Its parent, as it names it under `extends`.
        variant: Its initial state.
        overrides: Its overrides.
        crises: One of `kinds.CRISES_MODES`.
        uncertain: What each run samples.
        since: The day until which both follow the record, if any.

    Raises:
        ScenarioError: The parent cannot be loaded.
        BatchError: It cannot cover the variant's period.
    """
    last = variant.scenario.span.last
    parent = str(find_beside(name, find(world)) or name)
    more, own = aligning_overrides([(parent, ()), (world, overrides)])
    more += asking((parent, more), variant.scenario.questions)
    start = build_at_start(load_for_runs(parent, more), crises=crises, uncertain=uncertain)
    gap = abs((start.scenario.first_day - variant.scenario.first_day).days)
    if own or gap > MOST_DAYS_APART or start.scenario.span.last < last:
        raise BatchError("it covers other years")
    start = start if since is None else follow_record(start, parent, since)
    space = start.space.fork()
    space.world.now["last_day"] = last.toordinal()  # the variant may end earlier
    return replace(start, space=space)
