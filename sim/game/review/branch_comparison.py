"""The tree of a game's branches, and the comparison of two branches."""

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

import numpy as np

from sim.game.review.scoring import Change, changes
from sim.report.events import ChronicleEvent, event_from_row
from sim.scenario.models.name_index import Names
from sim.vocab.calendar import NEVER

if TYPE_CHECKING:
    from sim.game.core.branch import GameBranch
    from sim.game.session import Game


class Node(NamedTuple):
    """A branch in the tree. `depth` counts its ancestors, and `orders` the orders given since it forked."""

    number: int
    name: str
    parent: int | None
    depth: int
    forked_on: date
    tip: date
    orders: int
    is_present: bool


class Compared(NamedTuple):
    """A comparison of two branches up to the last day that both have reached."""

    first: str
    second: str
    parted_on: date
    until: date
    orders: tuple[tuple[str, str], ...]
    """(branch name, order text) for each order that only one branch has."""
    changes: tuple[Change, ...]
    """Events that only one has; `is_yours` for those of the first."""
    gaps: tuple[tuple[str, str | None, float, float], ...]
    """(quantity, subject, first value, second value) in the last common month, largest difference first."""


def tree(game: "Game") -> list[Node]:
    """Return all branches, each after its parent."""
    found: list[Node] = []

    def add(parent: int | None, depth: int) -> None:
        for course in game.branches:
            if course.parent == parent:
                later = len(course.entries) - course.orders_before(course.forked_on)
                found.append(
                    Node(
                        course.number, course.name, parent, depth, date.fromordinal(course.forked_on),
                        date.fromordinal(course.tip.day), later, course.number == game.branch.number,
                    )
                )  # fmt: skip
                add(course.number, depth + 1)

    add(None, 0)
    return found


def rename(game: "Game", number: int, name: str) -> None:
    """Rename a branch. Raises ValueError for an empty name or an unknown branch."""
    if not name.strip():
        raise ValueError("a branch needs a name")
    course_of(game, number).name = name.strip()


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


WIDEST = 12
"""How many quantities a comparison shows."""


def compare(game: "Game", first: int, second: int) -> Compared:
    """Compare two branches by number. Raises ValueError if either does not exist."""
    one, other = simulated_branch(game, first), simulated_branch(game, second)
    until = min(one.tip.day, other.tip.day)
    parted = divergence_day(one, other)
    told = [branch_events(course, game.names, parted, until) for course in (one, other)]
    return Compared(
        one.name, other.name, date.fromordinal(min(parted, until)), date.fromordinal(until),
        tuple(own_orders(one, other)) + tuple(own_orders(other, one)),
        tuple(changes(told[0], told[1])), tuple(gaps(game, one, other, until)),
    )  # fmt: skip


def divergence_day(one: "GameBranch", other: "GameBranch") -> int:
    """Return the first day on which two branches' orders differ, or the later tip if they never do."""
    for mine, its in zip(one.entries, other.entries, strict=False):
        if mine != its:
            return min(date.fromisoformat(mine["day"]).toordinal(), date.fromisoformat(its["day"]).toordinal())
    longer = max(one, other, key=lambda course: len(course.entries))
    shared = min(len(one.entries), len(other.entries))
    return longer.order_days[shared] if len(longer.entries) > shared else max(one.tip.day, other.tip.day)


def own_orders(one: "GameBranch", other: "GameBranch") -> list[tuple[str, str]]:
    """Return (branch name, order text) for the orders that only `one` has."""
    return [(one.name, order_in_words(entry)) for entry in one.entries if entry not in other.entries]


def order_in_words(entry: dict) -> str:
    """Format an order log entry as one line."""
    if "card" in entry:
        said = " ".join(filter(None, (entry["card"], entry["answer"], entry["part"])))
        return f"{entry['day']}  {entry['state']}: {said.replace('_', ' ').replace('-', ' ')}"
    if "option" not in entry:
        return f"{entry['day']}  {entry['field']} of {' and '.join(entry['row'])} is set to {entry['value']:g}"
    parts = [entry["day"], f" {entry['state']}:", entry["kind"], entry["option"].replace("_", " ")]
    parts += [f"({entry['value']:g})"] if entry["value"] else []
    parts += [f"towards {entry['whom']}"] if entry["whom"] else []
    parts += [f"in {entry['organisation']}"] if entry["organisation"] else []
    return " ".join(parts)


def gaps(game: "Game", one: "GameBranch", other: "GameBranch", until: int) -> "list[Gap]":
    """Return the quantities (each from 0 to 1) that differ most in the last common month."""
    months = [[sample for sample in course.samples if sample.day <= until] for course in (one, other)]
    last = min(len(part) for part in months) - 1
    first, second = months[0][last], months[1][last]
    found: list[Gap] = []
    for column in ("stability", "readiness", "legitimacy", "reputation"):
        found += pairs(column, game.names.states, first.states[column], second.states[column])
    found += pairs("opinion", game.names.states, first.seats["opinion"], second.seats["opinion"])
    for column in ("credibility", "cohesion"):
        found += pairs(column, game.names.organisations, first.organisations[column], second.organisations[column])
    return sorted((gap for gap in found if gap[2] != gap[3]), key=lambda gap: -abs(gap[2] - gap[3]))[:WIDEST]


Gap = tuple[str, str | None, float, float]


def pairs(column: str, names: tuple[str, ...], first: np.ndarray, second: np.ndarray) -> list[Gap]:
    """Return a column's values in both branches, with the name of each row."""
    return [(column, name, float(a), float(b)) for name, a, b in zip(names, first, second, strict=True)]


def branch_events(course: "GameBranch", names: Names, since: int = 0, until: int = NEVER) -> list[ChronicleEvent]:
    """Return a branch's events from day `since` to before `until`, with the names that states had in that branch."""
    names = names.without_renames().with_renames(course.events)
    return [event_from_row(row, names) for row in course.events if since <= int(row["day"]) < until]
