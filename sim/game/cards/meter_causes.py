"""Why a player's meters have changed: the difference between their terms on two days (`sim.game.core.meters`)."""

from weakref import WeakKeyDictionary

from sim.game.cards.government import Government
from sim.game.core.meters import UNEXPLAINED, Cause, Explanation, causes_of_change, explain_meters
from sim.game.core.monthly_samples import Sample
from sim.rules.orders.meter_readings import Meters
from sim.rules.vocab.cards import LEVELS

SAME = 1e-6

_explained: WeakKeyDictionary[Sample, dict[str, tuple[Explanation, ...]]] = WeakKeyDictionary()


def since(cabinet: Government) -> list[Cause]:
    """Return the causes of the changes since the start of last month, or of the game."""
    game, ledger = cabinet.game, cabinet.ledger
    month = max(0, len(ledger.past) - 2)
    today = explain_meters(game.space, game.setting, game.names, cabinet.state)
    return _between(ledger.past[month][1], at_start_of(cabinet, month), ledger.levels, today)


def of_level(found: list[Cause], level: str) -> list[Cause]:
    """Return one meter's causes."""
    return [cause for cause in found if cause.level == level]


def at_start_of(cabinet: Government, month: int) -> tuple[Explanation, ...]:
    """Return the explanations of the meters at the start of month `month` of the game."""
    game = cabinet.game
    sample = game.branch.samples[month]
    known = _explained.setdefault(sample, {})
    if cabinet.state not in known:
        space = game.space.fork()
        space.take(game.branch.before(sample.day).unpacked())
        known[cabinet.state] = explain_meters(space, game.setting, game.names, cabinet.state)
    return known[cabinet.state]


def _between(first: Meters, before: tuple[Explanation, ...], last: Meters, after: tuple[Explanation, ...]) -> list[Cause]:
    found = []
    for level, began, old, ended, new in zip(LEVELS, first, before, last, after, strict=True):
        if abs(began - old.reading) < SAME and abs(ended - new.reading) < SAME:
            found += causes_of_change(old, new)
        elif began != ended:
            found.append(Cause(level, UNEXPLAINED, "", ended - began))
    return found
