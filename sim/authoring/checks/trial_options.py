"""Options for the dynamic layer, in a separate module so that a check without runs does not import the engine."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from sim.scenario.build import Start
    from sim.scenario.lint.context import LintContext


@dataclass(frozen=True)
class DynamicCheckOptions:
    """The number of runs, the first seed and a progress callback."""

    runs: int
    seed: int = 1
    progress: Callable[[int, int], None] = lambda _done, _of: None
    play_seats: "Callable[[LintContext, Start, DynamicCheckOptions], list[str]] | None" = None
    """Plays games, revises the findings and returns notes: `sim.authoring.playtest.play_seats`, in a higher layer."""
    seat_progress: Callable[[int, int], None] = lambda _done, _of: None
