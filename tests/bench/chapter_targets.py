"""Measure the balance of a start whose calendar has appeals: `python tests/bench/chapter_targets.py SCENARIO`.

`--tuning` uses other seeds than the published figures, and leaves out the slow controls. `--set PATH=VALUE` changes the scenario.
"""

import argparse
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import product
from pathlib import Path

import numpy as np

sys.path.insert(0, str(Path(__file__).parents[1]))

from bench.chapter_games import (
    POSITIONS,
    Fit,
    Games,
    Option,
    Player,
    Result,
    best_odds,
    fitted_player,
    habit,
    most_arrows,
    rule_of_thumb,
    tiles,
)
from bench.measures.figure import number, percent

from sim.game.briefs.wording import BANDS
from sim.game.forecasting.chapter_previews import help_in_sight
from sim.game.forecasting.crisis_rehearsals import forecast_crisis
from sim.game.forecasting.hidden_information import fork_without_script

GAMES = 600
TRAINING, CHOOSING, TUNING, FRESH = 100_000, 200_000, 300_000, 400_000
"""The first seeds for fitting the players, for choosing the best line, for tuning the scenario, and for published figures."""
SUING_DAYS = (2, 6, 16)
"""The days of the last crisis from which terms are offered. The best of them counts."""
Row = tuple[str, str]


def column(results: Sequence[Result], name: str = "score") -> np.ndarray:
    """Return one field of some games."""
    return np.array([getattr(one, name) for one in results], float)


def lead(own: Sequence[Result], other: Sequence[Result]) -> str:
    """Format the mean lead of some games over others with the same seeds, with its standard error."""
    difference = column(own) - column(other)
    return f"{number(difference.mean(), 1)} ± {difference.std() / len(difference) ** 0.5:.1f}"


class Study:
    """Fits the players of one start, and compares them on the same seeds."""

    def __init__(self, games: Games, count: int, is_tuning: bool = False) -> None:
        self.games, self.is_tuning = games, is_tuning
        self.seeds = range(TUNING, TUNING + count) if is_tuning else range(FRESH, FRESH + count)
        self.fit = Fit(games, range(TRAINING, TRAINING + 5 * count))
        self.weights = self.fit.weights()[0]
        self.lines = {line: self.fit.weights(line) for line in product(POSITIONS, repeat=self.fit.steps // 2)}
        self.own, self.idle = self.play(fitted_player(self.weights)), self.play(habit("aside", "stay"))
        self.steady = {name: self.play(self.player_of((name,) * (self.fit.steps // 2))) for name in POSITIONS}

    def play(self, player: Player, seeds: range | None = None) -> list[Result]:
        """Play one game for each seed."""
        return [self.games.play(seed, player) for seed in seeds or self.seeds]

    def player_of(self, line: tuple[str, ...]) -> Player:
        """Return the player of a fixed line of positions, with adaptive visits."""
        return fitted_player(self.lines[line][0], line)

    def figures(self) -> Iterator[Row]:
        """Yield each figure with its name, which has Armenia's target in brackets."""
        yield from self._course()
        yield from self._leads()
        yield from self._shortcuts()
        yield from self._truth()
        if not self.is_tuning:
            yield from self._controls()

    def _course(self) -> Iterator[Row]:
        scores, helped, chance, security = (column(self.own, name) for name in ("score", "is_helped", "chance", "security"))
        lines = [one.moves[::2] for one in self.own]
        positions, loyal = Counter(move for line in lines for move in line), self.play(habit("send", "stay"))
        yield "Appeals answered in a game (3)", f"{positions.total() / len(lines):.2f}"
        yield "Score, and its standard deviation", f"{scores.mean():.1f}, {scores.std():.1f}"
        yield (
            "Sends, stands aside, says no (10 % each)",
            ", ".join(percent(positions[name] / positions.total()) for name in POSITIONS),
        )
        yield "Commonest line (under 30 %)", percent(Counter(lines).most_common(1)[0][1] / len(lines))
        gained = column(loyal, "chance") - column(self.idle, "chance")
        yield "Chance of help gained by sending every time (25 points)", f"{100 * gained.mean():.0f}"
        yield "Last vote between 20 % and 85 % (60 %)", percent(((chance >= 0.2) & (chance <= 0.85)).mean())
        yield "Variance explained by the last vote (at most 50 %)", percent(np.corrcoef(scores, helped)[0, 1] ** 2)
        yield "Security that troops add (15)", f"{security[helped > 0].mean() - security[helped == 0].mean():.0f}"
        yield "Idling gets troops (under 40 %)", percent(column(self.idle, "is_helped").mean())

    def _leads(self) -> Iterator[Row]:
        means = {line: predicted for line, (_, predicted) in self.lines.items()}
        if not self.is_tuning:
            seeds = range(CHOOSING, CHOOSING + len(self.seeds) // 5)
            means = {line: column(self.play(self.player_of(line), seeds)).mean() for line in means}
        finalists = [self.play(self.player_of(line)) for line in sorted(means, key=means.__getitem__)[-3:]]
        best = max((*finalists, *self.steady.values()), key=lambda results: column(results).mean())
        yield "Lead over the best fixed line (2)", lead(self.own, best)
        yield "Lead over always sending (2)", lead(self.own, self.steady["send"])
        yield "Lead of always sending over always saying no (0)", lead(self.steady["send"], self.steady["veto"])
        yield "Lead over idling", lead(self.own, self.idle)
        yield "Lead over the computer's rule of thumb", lead(self.own, self.play(rule_of_thumb))

    def _shortcuts(self) -> Iterator[Row]:
        careful, visits = fitted_player(self.weights), []

        def visits_by_arrows(games: Games, step: int, options: Sequence[Option]) -> Option:
            best = careful(games, step, options)
            if best.name in POSITIONS:
                return best
            rows, chosen = tiles(games, options), most_arrows(games, step, options)
            visits.append((chosen == best, (rows == rows.max(axis=0)).all(axis=1).any()))
            return chosen

        yield "Lead over following the arrows (2)", lead(self.own, self.play(most_arrows))
        yield "Lead over following them at visits only (1)", lead(self.own, self.play(visits_by_arrows))
        agreed, dominated = np.mean(visits, axis=0)
        yield "Visits at which the arrows point to the subject's answer (under 60 %)", percent(agreed)
        yield "Visits at which one answer is worse in nothing (under 10 %)", percent(dominated)
        timings = ([self.games.play(seed, habit("veto", "stay"), sues_after=days) for seed in self.seeds] for days in SUING_DAYS)
        suing = max(timings, key=lambda results: column(results).mean())
        yield "Lead over vetoing everything, asking nobody and offering terms (5)", lead(self.own, suing)

    def _truth(self) -> Iterator[Row]:
        results = [one for results in (self.own, self.idle, *self.steady.values()) for one in results]
        shown, helped = np.array([one.previewed[-1] for one in results]), column(results, "is_helped")
        for band, word in ((1, "unlikely"), (2, "a toss-up"), (3, "likely")):
            cases = np.digitize(shown, BANDS) == band
            figures = f"{percent(shown[cases].mean())}, {percent(helped[cases].mean())}" if cases.any() else ""
            yield f"Help shown as {word} after the last visit: chance shown, and granted", figures
        gaps = [after - seen for one in results for seen, after in zip(one.previewed, (*one.shown[1:], one.chance), strict=True)]
        yield "Points of chance between a preview and the next question", f"{100 * np.abs(gaps).mean():.1f}"

    def _controls(self) -> Iterator[Row]:
        games, own, steps = self.games, self.own, range(self.fit.steps)
        yield "Lead over pledging and breaking (2)", lead(own, self.play(habit("aside", "pledge")))
        yield "Lead over the best printed odds (2)", lead(own, self.play(best_odds))
        lines = [one.moves[::2] for one in own if len(one.moves) == len(steps)]
        swapped = [games.play(seed, self.player_of(lines[(index + 1) % len(lines)])) for index, seed in enumerate(self.seeds)]
        yield "Lead over the line of another deal (2)", lead(own, swapped)
        losses = [(column(own) - column(self.play(fitted_player(self.weights, slips=at.__eq__)))).mean() for at in steps]
        yield "Loss from a random answer to each question", ", ".join(number(loss, 1) for loss in losses)
        yield "The largest one's share of their sum (under 50 %)", percent(max(losses) / sum(losses))
        good, idle = (self._expected(player) for player in (fitted_player(self.weights), habit("aside", "stay")))
        yield "Expected score before the crisis, and its standard deviation", f"{good.mean():.1f}, {good.std():.1f}"
        yield "The same for idling", f"{idle.mean():.1f}, {idle.std():.1f}"
        yield "Games with an expected score above idling's", percent((good > idle).mean())
        yield "Games with a result above idling's", percent((column(own) > column(self.idle)).mean())

    def _expected(self, player: Player) -> np.ndarray:
        """Return for a third of the seeds the score to expect on the morning of the crisis."""
        games, scores = self.games, []
        for seed in self.seeds[::3]:
            games.play(seed, player, until_crisis=True)
            chance = help_in_sight(games.space.fork(), games.setting).chance
            case = forecast_crisis(fork_without_script(games.space, games.setting), 32).expected(chance)
            outcomes = games.space.world.outcomes[games.me]
            scores.append((case.security + max(0.0, outcomes["office"] - case.office_lost) + outcomes["independence"]) / 3)
        return np.array(scores)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenario")
    parser.add_argument("--tuning", action="store_true")
    parser.add_argument("--games", type=int, default=GAMES)
    parser.add_argument("--set", action="append", default=[], metavar="PATH=VALUE")
    given = parser.parse_args()
    for name, figure in Study(Games(given.scenario, given.set), given.games, given.tuning).figures():
        print(f"{name}: {figure}", flush=True)
