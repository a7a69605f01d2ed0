"""The fixed suites of games. A released suite never changes: add one with a new name instead."""

from dataclasses import dataclass
from typing import NamedTuple

from sim.game.turns.table import Table
from sim.seats.benchmark.errors import BenchmarkError


class Case(NamedTuple):
    """One game of a suite."""

    scenario: str
    bookmark: str
    seat: str
    seed: int

    @property
    def key(self) -> str:
        """Identifies the game in a suite, and names its save."""
        return f"{self.bookmark}-{self.seat}-{self.seed}"

    def start(self) -> Table:
        """Start the game, with the questions that its start puts by default."""
        return Table.start(self.scenario, self.seat, self.bookmark, self.seed)


@dataclass(frozen=True)
class Suite:
    """Some starts, each played `rounds` times.

    Attributes:
        name: The name with its version, as recorded in results.
        scenario: The scenario of all starts, or one for each.
        starts: Bookmarks of `scenario`, each with a seat.
        first_seed: The seed of the first game. Every game has its own, so that games are independent.
    """

    name: str
    scenario: str | tuple[str, ...]
    starts: tuple[tuple[str, str], ...]
    rounds: int
    first_seed: int

    @property
    def cases(self) -> list[Case]:
        """The games, round by round, so that the first few already cover many starts."""
        scenarios = [self.scenario] * len(self.starts) if isinstance(self.scenario, str) else self.scenario
        starts = [*zip(scenarios, self.starts, strict=True)] * self.rounds
        return [Case(scenario, *start, seed) for seed, (scenario, start) in enumerate(starts, self.first_seed)]


STARTS = (
    ("armenia-2021", "one-brigade", "ARM"), ("real-timeline", "bloody-january", "KAZ"), ("armenia-2020", "ceasefire", "ARM"),
    ("siberia-convoy", "one-convoy", "SIB"), ("real-timeline", "four-nights-in-june", "KGZ"),
    ("kazakhstan-2021", "two-presidents", "KAZ"), ("union-1996", "back-pay", "KAZ"), ("real-timeline", "forty-four-days", "ARM"),
    ("russia-2020", "first-among-equals", "RUS"), ("russia-2021", "last-free-brigade", "RUS"),
    ("real-timeline", "five-days-in-august", "RUS"), ("real-timeline", "who-renews", "UZB"),
)  # fmt: skip
SCENARIOS, SEATS = tuple(start[0] for start in STARTS), tuple(start[1:] for start in STARTS)
SUITES = {
    suite.name: suite for suite in (Suite("v4", SCENARIOS, SEATS, 25, 70_001), Suite("quick-v4", SCENARIOS, SEATS, 1, 80_001))
}
"""The suites share no seed, so an agent can be developed on a quick one and then measured on the full one."""


def suite_named(name: str) -> Suite:
    """Return a shipped suite. Raises BenchmarkError for an unknown name."""
    if name not in SUITES:
        raise BenchmarkError(f"there is no suite {name!r}; the suites are {', '.join(SUITES)}")
    return SUITES[name]
