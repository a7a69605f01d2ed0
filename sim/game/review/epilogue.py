"""What an ending recalls: each goal's result, who helped whom, and a state's deadliest war."""

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from sim.game.cards.ledger import Reached, Turn
from sim.game.core.monthly_samples import TerritorialWar, waged
from sim.rules.vocab import deeds, kinds
from sim.scenario.models.bookmarks import AimEntry

if TYPE_CHECKING:
    from sim.game.cards.cabinet import Cabinet
    from sim.game.core.position import GamePosition

BARELY = 4.0
"""The margin, in meter points, below which a goal was narrowly reached or missed."""
FAILED = ("fails", "broken")
"""The act parts that report a failed answer."""
GREAT = 1000.0
"""The deaths from which an interstate fight counts as a war, following the usual convention."""


class GoalResult(NamedTuple):
    """A goal's result, and the answer that helped it most or, if it was missed, harmed it most."""

    name: str
    entry: AimEntry
    reached: Reached
    turn: Turn | None

    @property
    def is_won(self) -> bool:
        """Whether the goal was reached."""
        return self.reached.room >= 0.0

    @property
    def is_close(self) -> bool:
        """Whether the margin was narrow."""
        return abs(self.reached.room) < BARELY


def goal_results(cabinet: "Cabinet") -> list[GoalResult]:
    """Return the goals assessed so far, in date order."""
    ledger, found = cabinet.ledger, []
    for one in ledger.reached:
        aim = ledger.aims[one.aim]
        if aim.level is None:
            found.append(GoalResult(one.aim, aim, one, None))
            continue
        sign = 1.0 if one.room >= 0.0 else -1.0
        place = ("threat", "home", "trust").index(aim.level)
        helped = -1.0 if aim.level == "threat" else 1.0
        parts = ("works", "kept") if one.room >= 0.0 else ("works", "kept", *FAILED)  # a failed answer gets no credit for a goal
        told = [tell for tell in ledger.told if tell.day < one.day and tell.part in parts]
        best = max(told, key=lambda tell: sign * helped * tell.moves[place], default=None)
        turn = None
        if best is not None and sign * helped * best.moves[place] > 0.0:
            turn = next((turn for turn in reversed(ledger.turns) if turn.card == best.card and turn.day <= best.day), None)
        found.append(GoalResult(one.aim, aim, one, turn))
    return found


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
