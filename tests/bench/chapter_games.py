"""Games of a calendar of appeals without a table, and players that see only the previews. `chapter_targets.py` measures them."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from random import Random
from typing import Any, NamedTuple

import numpy as np

from sim.game import Table
from sim.game.briefs.wording import help_arrows
from sim.game.forecasting.chapter_previews import Case, after_ballot, after_visit, help_in_sight
from sim.rules.engine import calendar_forecasts
from sim.rules.engine.day import AT_AN_ERROR, OF_NOBODY, OF_PEOPLE, TO_BE_ANSWERED, simulate_until
from sim.rules.orders.calendar_orders import appellant_to_come
from sim.rules.orders.dispatch import order
from sim.rules.vocab import calendars, kinds, theatre
from sim.scenario.load import load

BALLOTS = {"send": kinds.YES, "aside": kinds.ABSTAIN, "veto": kinds.NO}
POSITIONS = tuple(BALLOTS)
Line = Sequence[str] | None
Weights = Mapping[int, np.ndarray]


class Option(NamedTuple):
    """An answer: one of `POSITIONS` or `calendars.VISITS`, with the numbers of its order."""

    name: str
    option: int
    whom: int = -1


class Result(NamedTuple):
    """A finished game. `shown` has the chance of help at each question, and `previewed` that after the answer."""

    score: float
    security: float
    paid: float
    is_helped: bool
    """Whether the first appeal won troops. That is what `chance` forecasts."""
    chance: float
    moves: tuple[str, ...]
    shown: tuple[float, ...]
    previewed: tuple[float, ...]
    chapters: np.ndarray


Player = Callable[["Games", int, Sequence[Option]], Option]


class Games:
    """Plays one start under any seed, by the orders that a player gives. Ministers conduct the last crisis."""

    def __init__(self, world: str, overrides: Iterable[str] = ()) -> None:
        scenario = load(world).scenario
        assert scenario.calendar is not None
        self.seat, self.opens = scenario.calendar.state, scenario.calendar.opens
        self.bookmark = next(name for name, mark in scenario.bookmarks.items() if mark.day == self.opens)
        game = Table.start(world, self.seat, self.bookmark, overrides=tuple(overrides)).game
        self.beginning, self.setting, self.me = game.beginning, game.setting, game.names.state(self.seat)
        self.space, self.states = game.space.fork(), game.names.states
        self.allies = [int(state) for state in np.flatnonzero(help_in_sight(game.space.fork(), self.setting).odds[:, 0] >= 0)]
        self.allies.remove(self.me)

    def options(self) -> tuple[int, int, list[Option]]:
        """Return the kind and the subject of the open question, and its answers; none if another decision is due."""
        world = self.space.world
        if (row := calendar_forecasts.read_position_due(world, self.setting)) >= 0:
            is_due = world.decisions["deadline"][row] <= world.now["day"][0]
            return kinds.VOTE, world.decisions["subject"][row], [Option(*ballot) for ballot in BALLOTS.items() if is_due]
        if not world.calendar["pending"][0]:
            return 0, 0, []
        (decision,) = world.decisions[world.decisions["serial"] == world.calendar["pending"][0]]
        whom = {
            calendars.PLEDGE: [appellant_to_come(world, self.setting)],
            calendars.PAY: self.setting.ask_definitions["holder"][world.asks["status"] == calendars.OFFERED].tolist(),
        }
        lawful = [option for option in range(len(calendars.VISITS)) if decision["legal"] >> option & 1]
        options = [Option(calendars.VISITS[option], option, state) for option in lawful for state in whom.get(option, [-1])]
        return kinds.VISIT, decision["subject"], options

    def cases(self, option: Option) -> tuple[Case, ...]:
        """Return what the player is shown of an answer."""
        if option.name in BALLOTS:
            return after_ballot(self.space, self.setting, option.option)
        return after_visit(self.space, self.setting, option.option, option.whom)

    def play(self, seed: int, player: Player, until_crisis: bool = False, sues_after: int | None = None) -> Result:
        """Play a game to its end, or to the morning of the crisis.

        With `sues_after`, the player asks for no help, and offers terms once the crisis is that many days old.
        """
        self.space = self.beginning.world(seed)
        world, setting, last = self.space.world, self.setting, int(self.setting.calendar_steps["day"][-1])
        moves, shown, previewed = [], [], []
        while world.now["day"][0] < last:
            if self._advance(last, OF_PEOPLE) != TO_BE_ANSWERED:
                continue
            kind, subject, options = self.options()
            if options:
                chosen = player(self, len(moves), options)
                moves.append(chosen.name)
                shown.append(help_in_sight(self.space.fork(), setting).chance)
                cases = [help_in_sight(case.space, setting).chance for case in self.cases(chosen)]
                previewed.append(cases)
                assert order(self.space, setting, self.me, kind, subject, chosen.option, whom=chosen.whom) is None
            self._advance(int(world.now["day"][0]) + 1, OF_NOBODY)
        outcomes, plan = world.outcomes[self.me], setting.calendar_plan[0]
        paid = float(plan["office"] + plan["independence"] - outcomes["office"] - outcomes["independence"])
        while not until_crisis and world.calendar["stage"][0] != calendars.CLOSED:
            if sues_after is not None:
                self._sue(last + sues_after)
            self._advance(int(world.now["day"][0]) + (30 if sues_after is None else 1), OF_NOBODY)
        sent = iter(world.chapters["sent"].tolist())
        came = [cases[0 if move not in BALLOTS or next(sent) else -1] for move, cases in zip(moves, previewed, strict=True)]
        event = setting.crisis_definitions["event"][0]
        was_refused = world.crises["refused_by"][world.crises["serial"] == world.events["crisis"][event]].any()
        return Result(
            sum(float(outcomes[name]) for name in calendars.OUTCOMES) / 3, float(outcomes["security"]), paid,
            bool(world.events["granted"][event] >= kinds.PEACEKEEPERS and not was_refused),
            float(world.calendar["chance"][0]), tuple(moves), tuple(shown), tuple(came), world.chapters.copy(),
        )  # fmt: skip

    def _sue(self, first_day: int) -> None:
        """Decline to appeal, and offer terms from a day on. An order that is not due is refused."""
        crisis = int(self.space.world.events["crisis"][self.setting.crisis_definitions["event"][0]])
        order(self.space, self.setting, self.me, kinds.APPEAL, crisis, kinds.NO_INSTRUMENT)
        if self.space.world.now["day"][0] >= first_day:
            order(self.space, self.setting, self.me, kinds.COMMAND, crisis, theatre.COMMANDS.index("talks"))

    def _advance(self, day: int, stop_for: int) -> int:
        why = simulate_until(self.space.world, self.setting, day, stop_for)
        assert why != AT_AN_ERROR
        now = self.space.world.now
        now["chronicle_drained"], now["rulings_drained"] = now["chronicle_written"], now["rulings_written"]
        return why


def features(games: Games, option: Option) -> np.ndarray:
    """Return an answer's preview as numbers, averaged over the council's answers. The first is its bill, the third the help."""
    before, total = games.space.world.outcomes[games.me], np.zeros(1)
    for case in games.cases(option):
        world, seen = case.space.world, help_in_sight(case.space, games.setting)
        after, men = world.outcomes[games.me], seen.troops / 5000
        bill = before["office"] + before["independence"] - after["office"] - after["independence"]
        absent, chance, yes = after["troops_away"], seen.chance, seen.odds[games.allies, 0]
        row = [
            bill,
            1,
            chance,
            chance**2,
            chance**0.5,
            men,
            chance * men,
            world.calendar["wear"][0],
            world.calendar["tour"][0] >= 0,
        ]
        row += [absent**2, absent * chance, option.name == "pledge", option.name == "veto", *yes, *seen.odds[games.allies, 1]]
        total = total + case.chance * np.array(row, float)
    return total


def allowed(line: Line, step: int, names: np.ndarray) -> np.ndarray:
    """Return which answers fit a fixed line of positions. Its visits stay free, which makes it a strong opponent."""
    if line is None or step == 2 * len(line) - 1:
        return np.ones(len(names), bool)
    return names == line[step // 2] if step % 2 == 0 else (names != "pledge") | (line[step // 2 + 1] == "send")


def worth(rows: np.ndarray, weights: np.ndarray) -> np.ndarray:
    """Return the fitted score after each answer. A point of a bill costs a third of a point."""
    return rows[:, 1:] @ weights - rows[:, 0] / 3


def fitted_player(
    weights: Weights, line: Line = None, slips: Callable[[int], bool] = lambda step: False, log: list[Any] | None = None
) -> Player:
    """Return the player that takes the best fitted answer within a line, and a random one at the steps at which it slips."""
    dice = Random(1)

    def player(games: Games, step: int, options: Sequence[Option]) -> Option:
        rows, names = np.array([features(games, one) for one in options]), np.array([one.name for one in options])
        if slips(step):
            pick = int(dice.choice(np.flatnonzero(names == dice.choice(sorted(set(names))))))
        else:
            pick = int(np.argmax(np.where(allowed(line, step, names), worth(rows, weights[step]), -np.inf)))
        if log is not None:
            log.append((rows, names, pick))
        return options[pick]

    return player


def habit(position: str, visit: str) -> Player:
    """Return the player that always takes one position, and makes one kind of visit where it can."""
    return lambda games, step, options: next((one for one in options if one.name in (position, visit)), options[0])


def best_odds(games: Games, step: int, options: Sequence[Option]) -> Option:
    """Take the answer with the best printed chance of help, whatever it costs."""
    return max(options, key=lambda option: features(games, option)[2])


def tiles(games: Games, options: Sequence[Option]) -> np.ndarray:
    """Return what each answer's tile shows, so that more is better: arrows, points kept, defenders, and freedom from a pledge."""
    stay = next((one for one in options if one.name == "stay"), None)
    before, rows = help_in_sight(games.cases(stay)[0].space if stay else games.space.fork(), games.setting).chance, []
    for option in options:
        space = games.cases(option)[0].space
        arrows, after = help_arrows(before, help_in_sight(space, games.setting).chance), space.world.outcomes[games.me]
        points = after["office"] + after["independence"]
        rows.append((arrows.count("↑") - arrows.count("↓"), points, -after["troops_away"], option.name != "pledge"))
    return np.array(rows, float)


def most_arrows(games: Games, step: int, options: Sequence[Option]) -> Option:
    """Take the answer with the most upward arrows, and of several the cheapest."""
    rows = tiles(games, options).tolist()
    return options[rows.index(max(rows))]


def rule_of_thumb(games: Games, step: int, options: Sequence[Option]) -> Option:
    """Answer as a computer state does."""
    resolve = float(games.setting.parameters["calendar_resolve"][0])
    advised = tuple(calendar_forecasts.read_advice(games.space.fork().world, games.setting, resolve))
    return next(one for one in options if (one.option, one.whom) == advised)


class Fit:
    """Backward induction by ridge regression on the previews of played games."""

    def __init__(self, games: Games, seeds: range) -> None:
        """Play half of the seeds at random, and the others mostly by what the first half teaches."""
        self.steps = 2 * int((games.setting.calendar_steps["kind"] == calendars.CHAPTER).sum())
        self.logs: list[list[Any]] = []
        self.scores: list[float] = []
        self._collect(games, seeds[::2], {}, 1.0)
        self._collect(games, seeds[1::2], self.weights()[0], 0.35)

    def _collect(self, games: Games, seeds: range, weights: Weights, share: float) -> None:
        dice, log = Random(2), []
        player = fitted_player(weights, slips=lambda step: dice.random() < share, log=log)
        for seed in seeds:
            log.clear()
            result = games.play(seed, player)
            if len(log) == self.steps:
                self.logs.append(list(log))
                self.scores.append(result.score + result.paid / 3)

    def weights(self, line: Line = None) -> tuple[Weights, float]:
        """Return the weights of each step for a line, and the score that they predict."""
        weights, target = {}, np.array(self.scores)
        for step in reversed(range(self.steps)):
            shown, names, picks = zip(*(log[step] for log in self.logs), strict=True)
            starts, rows = np.cumsum([0, *map(len, shown[:-1])]), np.concatenate(shown)
            taken = rows[starts + picks, 1:]
            weights[step] = np.linalg.solve(taken.T @ taken + np.diag([0.0] + [1.0] * (taken.shape[1] - 1)), taken.T @ target)
            values = np.where(allowed(line, step, np.concatenate(names)), worth(rows, weights[step]), -np.inf)
            target = np.maximum.reduceat(values, starts)
        return weights, float(target.mean())
