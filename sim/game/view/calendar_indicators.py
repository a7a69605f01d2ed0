"""What a calendar's pledges and cards do to the scenario's own indicators, such as a deficit or a stock of oil."""

from collections.abc import Iterable

from sim.game.core.story_readings import Indicator
from sim.game.session import Game
from sim.game.view.situation import format_indicator, localise
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names

NOTICEABLE = 0.05
"""The least change that is reported, since indicators are shown with at most one decimal."""


def indicator_changes(game: Game, seat: str, after: World) -> tuple[Indicator, ...]:
    """Return the seat's indicators that differ in another world state.

    Returns:
        Each with the difference as its value, or with its new value if it is a condition.
    """
    pairs = zip(game.indicators(seat), game.indicators(seat, after), strict=True) if game.scenario.indicators else ()
    return tuple(
        new if new.is_truth else new._replace(value=new.value - old.value, out_of=None)
        for old, new in pairs
        if abs(new.value - old.value) >= NOTICEABLE
    )


def describe_changes(changes: Iterable[Indicator], names: Names) -> list[str]:
    """Describe each result of `indicator_changes`, as in `Deficit +40 million`."""
    phrases = []
    for change in changes:
        sign = "" if change.is_truth else "+" if change.value > 0 else "\N{MINUS SIGN}"
        amount = format_indicator(names, change._replace(value=round(abs(change.value), 1)))
        phrases.append(f"{localise(names, change.entry.label)}\u00a0{sign}{amount}")
    return phrases
