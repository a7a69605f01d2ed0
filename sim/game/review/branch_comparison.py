"""What a comparison of a game's branches needs: their events, and the day on which two of them diverge."""

from datetime import date
from typing import TYPE_CHECKING

from sim.narration.events import ChronicleEvent, event_from_row
from sim.rules.vocab.calendar import NEVER
from sim.scenario.models.name_index import Names

if TYPE_CHECKING:
    from sim.game.core.branch import GameBranch
    from sim.game.session import Game


def course_of(game: "Game", number: int) -> "GameBranch":
    """Return a branch by number. Raises ValueError if it does not exist."""
    if not 0 <= number < len(game.branches):
        raise ValueError(f"there is no branch {number}; there are {len(game.branches)}")
    return game.branches[number]


def simulated_branch(game: "Game", number: int) -> "GameBranch":
    """Return a branch, first simulating it to its tip if it was only loaded. The game's position is preserved."""
    course = course_of(game, number)
    if not course.tip.content:
        here, day, given = game.branch.number, game.day, game.given_today
        game.switch(number)
        game.switch(here)
        if game.day != day or game.given_today != given:
            game.rewind(day)
            game.give_again(given)
    return course


def divergence_day(one: "GameBranch", other: "GameBranch") -> int:
    """Return the first day on which two branches' orders differ, or the later tip if they never do."""
    for mine, its in zip(one.entries, other.entries, strict=False):
        if mine != its:
            return min(date.fromisoformat(mine["day"]).toordinal(), date.fromisoformat(its["day"]).toordinal())
    longer = max(one, other, key=lambda course: len(course.entries))
    shared = min(len(one.entries), len(other.entries))
    return longer.order_days[shared] if len(longer.entries) > shared else max(one.tip.day, other.tip.day)


def branch_events(course: "GameBranch", names: Names, since: int = 0, until: int = NEVER) -> list[ChronicleEvent]:
    """Return a branch's events from day `since` to before `until`, with the names that states had in that branch."""
    names = names.without_renames().with_renames(course.events)
    return [event_from_row(row, names) for row in course.events if since <= int(row["day"]) < until]
