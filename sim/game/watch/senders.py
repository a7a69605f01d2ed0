"""The troops that set out for a crisis. The logs have only those that arrived, so these are read from the world state."""

from collections.abc import Callable, Iterator

import numpy as np

from sim.narration.crises import MUSTER, Contingent, CrisisRecord, merge_contingents
from sim.rules.charter.contributions import ANSWER_YES
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import World


def force_index(world: World, order: np.record) -> int:
    """Return the row in `deployments` of the force that an `E_MOBILISED` or a patron's `E_TROOPS_SENT` ordered, or -1."""
    forces = world.deployments
    is_its = forces["serial"] == order["subject"]
    if order["kind"] == kinds.E_TROOPS_SENT:
        is_its = (forces["serial"] > 0) & (forces["organisation"] < 0) & (forces["crisis"] == order["subject"])
        is_its &= world.contingents["answer"][:, order["who"]] == ANSWER_YES
    return next(iter(np.flatnonzero(is_its).tolist()), -1)


def with_senders(episode: CrisisRecord, world_on: Callable[[int], World], last_day: int) -> CrisisRecord:
    """Return an episode with each contingent as it set out, whether or not it arrived.

    Args:
        episode: It has the arrivals in the logs, which stand in for a force that the world no longer holds.
        world_on: Returns the world on the morning of a day.
        last_day: The last day of the logs.
    """
    end = last_day if episode.ending is None else int(episode.ending["day"])
    sent = merge_contingents(one for order in episode.forces for one in _departures(order, world_on, end))
    episode = episode._replace(contingents=_largest([*sent, *episode.contingents]))
    if (order := episode.patron_sent) is None:
        return episode
    own = [one for one in (*_departures(order, world_on, end), episode.own_help) if one is not None and one.state == order["who"]]
    if own and own[0].first_day <= order["day"]:  # the force also holds troops that the council had brought, and that stay on
        own = [own[0]._replace(troops=float(order["value"]), first_day=int(order["day"]) + 1)]
    return episode._replace(own_help=next(iter(_largest(own)), None))


def _largest(counts: list[Contingent]) -> tuple[Contingent, ...]:
    """Return each state's largest count. One that is read late lacks its losses, and one of arrivals those that stayed home."""
    return merge_contingents({one.state: one for one in sorted(reversed(counts), key=lambda one: round(one.troops))}.values())


def _departures(order: np.record, world_on: Callable[[int], World], end: int) -> Iterator[Contingent]:
    """Yield a force's contingents as first seen: after the muster or, for those that wait for ships, on the crisis's `end`."""
    day, seen = int(order["day"]), set()
    for morning in (*range(day + 1, day + MUSTER + 2), max(end, day + MUSTER + 1)):
        world = world_on(morning)
        if (force := force_index(world, order)) < 0:
            return
        rows = world.contingents[force]
        for state in np.flatnonzero((rows["route"] > 0) & (rows["arrives"] < NEVER) & (rows["troops"] > 0.0)).tolist():
            if state not in seen:
                seen.add(state)
                row = rows[state]
                yield Contingent(state, float(row["troops"]), int(row["arrives"]), int(row["complete"]))
        if seen and len(seen) == (rows["answer"] == ANSWER_YES).sum():
            return
