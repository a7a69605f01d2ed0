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


STARTS_V1 = (
    ("bloody-january", "KAZ"), ("four-nights-in-june", "KGZ"), ("forty-four-days", "ARM"),
    ("five-days-in-august", "RUS"), ("who-renews", "UZB"), ("six-signatures", "TJK"),
    ("bloody-january", "RUS"), ("four-nights-in-june", "UZB"), ("forty-four-days", "BLR"),
    ("five-days-in-august", "KAZ"), ("who-renews", "KGZ"), ("six-signatures", "ARM"),
)  # fmt: skip
SCENARIOS_V2 = ("armenia-2020", "kazakhstan-2021", "russia-2020")
STARTS_V2 = (("ceasefire", "ARM"), ("two-presidents", "KAZ"), ("first-among-equals", "RUS"))
SCENARIOS_V3 = ("armenia-2021", "siberia-convoy", "union-1996", "russia-2021")
STARTS_V3 = (("one-brigade", "ARM"), ("one-convoy", "SIB"), ("back-pay", "KAZ"), ("last-free-brigade", "RUS"))
SUITES = {
    suite.name: suite
    for suite in (
        Suite("v1", "real-timeline", STARTS_V1, 20, 10_001),
        Suite("quick-v1", "real-timeline", STARTS_V1, 1, 20_001),
        Suite("v2", SCENARIOS_V2, STARTS_V2, 300 // len(STARTS_V2), 30_001),
        Suite("quick-v2", SCENARIOS_V2, STARTS_V2, 12 // len(STARTS_V2), 40_001),
        Suite("v3", SCENARIOS_V3, STARTS_V3, 300 // len(STARTS_V3), 50_001),
        Suite("quick-v3", SCENARIOS_V3, STARTS_V3, 12 // len(STARTS_V3), 60_001),
    )
}
"""The suites share no seed, so an agent can be developed on a quick one and then measured on the full one."""


def suite_named(name: str) -> Suite:
    """Return a shipped suite. Raises BenchmarkError for an unknown name."""
    if name not in SUITES:
        raise BenchmarkError(f"there is no suite {name!r}; the suites are {', '.join(SUITES)}")
    return SUITES[name]
