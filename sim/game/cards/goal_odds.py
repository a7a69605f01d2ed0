"""Estimate goal probabilities with and without a card answer, from rollouts with the scripted future hidden.

The engine simulates the world once per rollout. Every answer is then evaluated on the same rollouts, so comparisons are paired.
After the answer, a simple policy that attends to the nearest goals plays on.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.cards.collapse import LAST, are_beyond
from sim.game.cards.ledger import JUDGED, Ledger, LedgerBuilder, room
from sim.game.cards.meters import FOLLOWS, UNREST, drifted, reading
from sim.game.core.measures import Measure
from sim.game.core.protocols import GameView
from sim.game.forecasting.forecast import Ticket
from sim.game.forecasting.rollouts import Rollouts
from sim.scenario.models.bookmarks import AimEntry
from sim.vocab.calendar import DAYS_IN_MONTH, DAYS_IN_YEAR
from sim.vocab.cards import LEVELS
from sim.world.buffer import StateBuffer

BRANCHES, DRAWS = 60, 4
"""Engine rollouts, and meter-noise samples per rollout. Each answer is evaluated on all combinations."""
HELP = 7.0
"""The net monthly improvement of the meters, in points, under the simple policy."""
CARDS = 8.0
"""The standard deviation of a month's card effects on a meter.

This and `HELP` were fitted to 474 goals from 30 games, half played by judgement and half by addressing the worst meter: goals
forecast at 5, 34, 49, 69 and 92 % were reached in 8, 65, 55, 69 and 82 % of cases.
"""
SAFE = 14.0
"""The margin above which a goal gets less attention."""
NEAR = 14.0
"""The distance in months at which a goal gets little attention."""
ENDS = 4.0
"""The attention given to a meter past its collapse threshold, which outweighs all goals."""


class Futures(NamedTuple):
    """Meter changes from the world and noise: `moved[branch, month, level]` up to each of `days`."""

    days: np.ndarray
    moved: np.ndarray


class Outlook(NamedTuple):
    """The rollouts computed on one day: `plain`, and `own` for each (card, answer) that changes the world state."""

    plain: Futures
    own: Mapping[tuple[str, str], Futures]


class Way(NamedTuple):
    """A change of the meters on a day."""

    day: int
    moves: tuple[float, float, float]


NOTHING = Way(0, (0.0, 0.0, 0.0))


def asked(game: GameView, until: int, branches: int = BRANCHES, space: StateBuffer | None = None) -> Ticket:
    """Return the forecast ticket for the world up to a day. `Ticket.live` computes it in any thread."""
    years = max(0.1, (until - game.day + 31) / DAYS_IN_YEAR)
    return Rollouts.of(game, "cards", space, branch=0).ticket(years, branches)


def futures_of(ticket: Ticket, state: str) -> Futures:
    """Return a state's meter changes in the finished rollouts."""
    forecast = ticket.so_far()

    def column(name: str) -> np.ndarray:
        return forecast.values[:, :, forecast.places[Measure(name, state)]].astype(np.float64)

    read = reading(column("pressed"), column("stability"), column("opinion"), column("standing"))
    moved = np.tile(FOLLOWS * np.diff(read, axis=1), (DRAWS, 1, 1))
    luck = np.random.default_rng(int(ticket.seeds[0])).normal(size=moved.shape) * np.hypot(UNREST, CARDS)
    return Futures(forecast.days[1:], moved + luck)


def open_aims(ledger: Ledger) -> Mapping[str, AimEntry]:
    """Return the goals not yet assessed."""
    known = {one.aim for one in ledger.reached}
    return {name: aim for name, aim in ledger.aims.items() if name not in known}


def chances(book: LedgerBuilder, ledger: Ledger, futures: Futures, ways: Sequence[Sequence[Way]]) -> np.ndarray:
    """Return each open goal's probability for each option, as `[way, aim]`. Pending answers count in all of them.

    A government that loses office reaches no later goal. A war abroad is assumed to continue as in the last month.
    """
    aims = tuple(open_aims(ledger).values())
    branches, months, _ = futures.moved.shape
    levels = by_level(np.broadcast_to(np.array(ledger.levels), (len(ways), branches, 3)))
    moved = by_level(np.swapaxes(futures.moved, 0, 1))
    coming = [expected(book, due.act.card, due.act.answer, due.act.chance, due.worth, due.day) for due in ledger.due]
    found = np.zeros((len(ways), len(aims)))
    looked = np.zeros(len(aims), np.bool_)
    mornings = [np.broadcast_to(np.array(one), levels.shape) for _, one in ledger.past[-JUDGED:]]
    beyond = by_level(np.broadcast_to(np.array([ledger.beyond.get(level, 0) for level in LEVELS], np.int16), levels.shape))
    governs = np.ones(levels.shape[:2], np.bool_)
    before = 0
    for month in range(months):
        if looked.all():
            break
        day = int(futures.days[month])
        for place, way in enumerate(ways):
            for one in (*way, *coming):
                if before <= one.day < day or (month == 0 and one.day < day):
                    levels[place] += one.moves
        levels = drifted(np.clip(levels, 0.0, 100.0), book.drawn_to, moved[month] + ledger.war + looked_after(levels, aims, day))
        mornings = [*mornings[1 - JUDGED :], levels]
        for place, aim in enumerate(aims):
            if not looked[place] and day >= aim.day.toordinal():
                looked[place] = True
                found[:, place] = ((room(aim, np.mean(mornings, axis=0)) >= 0.0) & governs).mean(axis=1)
        beyond = (beyond + 1) * are_beyond(levels)
        governs &= ~(beyond >= LAST).any(axis=-1)
        before = day
    return found


def by_level(values: np.ndarray) -> np.ndarray:
    """Return the same `[..., level]` array with each meter contiguous in memory, which cuts the time by a third."""
    return np.moveaxis(np.ascontiguousarray(np.moveaxis(values, -1, 0)), 0, -1)


def looked_after(levels: np.ndarray, aims: Sequence[AimEntry], day: int) -> np.ndarray:
    """Return the simple policy's monthly change of the meters, weighted towards near goals and collapse thresholds."""
    weight = np.full_like(levels, 0.25)
    for aim in aims:
        away = (aim.day.toordinal() - day) / DAYS_IN_MONTH
        if away >= -1.0:
            place = ("threat", "home", "trust").index(aim.level)
            weight[..., place] += np.where(room(aim, levels) < SAFE, 1.4, 0.4) * max(0.25, 1.0 - away / NEAR)
    np.add(weight, ENDS, out=weight, where=are_beyond(levels))
    weight /= weight.sum(axis=-1, keepdims=True)
    weight *= HELP * np.array([-1.0, 1.0, 1.0])
    return weight


def expected(book: LedgerBuilder, card: str, answer: str, chance: float, worth: float, day: int) -> Way:
    """Return the expected effect of a pending answer."""
    entry = book.cards[card].answers[answer]
    good = scaled(entry.works.moves, worth)
    ill = entry.fails.moves if entry.fails is not None else (0.0, 0.0, 0.0)
    return Way(day, tuple(chance * one + (1.0 - chance) * other for one, other in zip(good, ill, strict=True)))  # type: ignore[arg-type]


def scaled(moves: tuple[float, float, float], worth: float) -> tuple[float, float, float]:
    """Scale the beneficial changes of a repeated answer by `worth`. Harmful ones are not reduced."""
    threat, home, trust = moves
    return (
        threat * worth if threat < 0.0 else threat,
        home * worth if home > 0.0 else home,
        trust * worth if trust > 0.0 else trust,
    )


def last_day_of(aims: Mapping[str, AimEntry], otherwise: date) -> int:
    """Return the ordinal of the latest goal's date, or of `otherwise` if there are none."""
    return max((aim.day for aim in aims.values()), default=otherwise).toordinal()
