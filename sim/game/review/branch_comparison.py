"""The events of a game's branch, for a comparison with another."""

from typing import TYPE_CHECKING

from sim.narration.events import ChronicleEvent, event_from_row
from sim.rules.vocab.calendar import NEVER
from sim.scenario.models.name_index import Names

if TYPE_CHECKING:
    from sim.game.core.branch import GameBranch


def branch_events(course: "GameBranch", names: Names, until: int = NEVER) -> list[ChronicleEvent]:
    """Return a branch's events before day `until`, with the names that states had in that branch."""
    names = names.without_renames().with_renames(course.events)
    return [event_from_row(row, names) for row in course.events if int(row["day"]) < until]
