"""Mean scores and paired differences, with 95 % intervals."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from statistics import fmean, stdev

from scipy.special import stdtrit

from sim.seats.benchmark.results import GameResult, Header


@dataclass(frozen=True)
class Estimate:
    """A mean and the half-width of its 95 % Student interval, which is None for a single value."""

    mean: float
    margin: float | None

    @classmethod
    def of(cls, values: Sequence[float]) -> "Estimate":
        """Estimate the mean of at least one value."""
        count = len(values)
        return cls(fmean(values), float(stdtrit(count - 1, 0.975)) * stdev(values) / count**0.5 if count > 1 else None)


@dataclass(frozen=True)
class Standing:
    """One player's results on games that the agent has played.

    Attributes:
        lead: The agent's score minus this player's, game by game. None for the agent itself.
        characters: The mean number of characters read in a game.
    """

    player: str
    games: int
    score: Estimate
    lead: Estimate | None
    falls: int
    illegal: int
    characters: float


@dataclass(frozen=True)
class Summary:
    """The result of a benchmark.

    Attributes:
        suite_games: The size of the whole suite, of which `agent.games` were played.
        sources: The digests of the agent's source in those games. There are several if it was edited between them.
        against: The baselines and other results with which the agent was compared.
    """

    header: Header
    suite_games: int
    sources: tuple[str, ...]
    agent: Standing
    against: tuple[Standing, ...]


def standing(player: str, games: Sequence[GameResult], agents: Mapping[str, GameResult] | None = None) -> Standing:
    """Summarise a player's games, and pair each with the agent's game of the same key if `agents` is given."""
    lead = None if agents is None else Estimate.of([agents[one.game].score - one.score for one in games])
    falls, illegal = sum(one.fell for one in games), sum(one.illegal for one in games)
    score, characters = Estimate.of([one.score for one in games]), fmean(one.characters for one in games)
    return Standing(player, len(games), score, lead, falls, illegal, characters)
