"""What an ending recalls: who helped whom, and a state's deadliest war."""

from datetime import date
from typing import TYPE_CHECKING

from sim.game.core.monthly_samples import TerritorialWar, waged
from sim.rules.vocab import deeds, kinds

if TYPE_CHECKING:
    from sim.game.core.position import GamePosition

GREAT = 1000.0
"""The deaths from which an interstate fight counts as a war, following the usual convention."""


def troops_arrived(game: "GamePosition") -> dict[tuple[str, str], set[int]]:
    """Return the years in which a council's or a patron's troops have come during the game, by sender and host.

    Observers do not count. Nor do a scenario's expeditions, which may fight against their host.
    """
    states, years = game.names.states, dict[tuple[str, str], set[int]]()
    for row in game.branch.events[: game.seen_events]:
        is_troops = row["kind"] == kinds.E_ARRIVED and row["detail"] in kinds.TROOPS
        is_troops |= row["kind"] == kinds.E_TROOPS_SENT and row["organisation"] >= 0
        if is_troops and row["day"] >= game.first_day and row["who"] != row["whom"]:
            years.setdefault((states[row["who"]], states[row["whom"]]), set()).add(date.fromordinal(int(row["day"])).year)
    return years


def remembered_deed(game: "GamePosition", by: str, towards: str) -> int:
    """Return the deed that weighs most in a state's ledger, or `NO_DEED` if it precedes the game."""
    entry = game.space.world.pairs[game.names.state(towards), game.names.state(by)]
    return int(entry["deed"]) if entry["deed_day"] >= game.first_day else deeds.NO_DEED


def deadliest_war(game: "GamePosition", place: int) -> TerritorialWar | None:
    """Return a state's deadliest interstate war, counting deaths during the game only; None if below `GREAT`."""
    samples = game.branch.samples
    first, last = samples[0].waged, dict[int, TerritorialWar]()
    for known in (*(sample.waged for sample in samples if sample.day <= game.day), waged(game.space.world)):
        last |= {serial: war for serial, war in known.items() if place in (war.by, war.on)}
    for row in game.branch.events[: game.seen_events]:  # a war's last sample can precede its end by a month
        if row["kind"] == kinds.E_OUTCOME and (serial := int(row["subject"])) in last:
            last[serial] = last[serial]._replace(dead=float(row["value"]))
    since = [war._replace(dead=war.dead - (first[serial].dead if serial in first else 0.0)) for serial, war in last.items()]
    worst = max(since, key=lambda war: war.dead, default=None)
    return worst if worst is not None and worst.dead >= GREAT else None
