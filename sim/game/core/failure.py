"""A simulation that the engine stopped with an error: its day, cause and remedy, the same for every way of playing."""

from datetime import date
from typing import NamedTuple

from sim.rules.engine.pool_growth import POOLS
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.utils.language.messages import Message

CAPACITIES = {
    kinds.FULL_CRISES: Message("Too many crises were open at once."),
    kinds.FULL_PROPOSALS: Message("Too many motions were pending at once."),
    kinds.FULL_DECISIONS: Message("Too many decisions were pending at once."),
    kinds.FULL_DEPLOYMENTS: Message("Too many forces were deployed at once."),
    kinds.FULL_THEATRES: Message("Too many fights were under way at once."),
    kinds.CHRONICLE_OVERRUN: Message("Too many events happened on one day."),
    kinds.RULINGS_OVERRUN: Message("Too many motions were decided on one day."),
}
"""For each error that a scenario can prevent with `capacity`: the cause."""
OTHERS = {
    kinds.SCRIPT_OVERRUN: (
        Message("The scenario's events triggered each other without end."),
        Message("Break the loop in the scenario's events, and start a new game."),
    ),
    kinds.FULL_DEALS: (
        Message("Too many deals were unfinished at once."),
        Message("Have the scenario's events and cards make fewer deals, and start a new game."),
    ),
}
"""The cause and remedy of the other errors that a scenario can cause."""


class Failure(NamedTuple):
    """Why a simulation stopped early. A failed game has no result, but its past can be saved and rewound to.

    Attributes:
        day: The day that could not be simulated.
        cause: What went wrong, as a sentence.
        remedy: What the user can do about it, as a sentence.
    """

    day: date
    cause: str
    remedy: str

    @property
    def text(self) -> str:
        """The day, cause and remedy as a message."""
        return Message("The simulation failed on {}, so the game has no result. {} {}", self.day, self.cause, self.remedy)

    @property
    def facts(self) -> dict[str, str]:
        """The day, cause and remedy as JSON data."""
        return {"day": self.day.isoformat(), "cause": str(self.cause), "remedy": str(self.remedy)}


class SimulationError(RuntimeError):
    """The simulation of a game has failed.

    Attributes:
        failure: Its day, cause and remedy.
    """

    def __init__(self, failure: Failure) -> None:
        """Keep the failure as the only argument, so that the error can be sent between processes."""
        super().__init__(failure)
        self.failure = failure

    def __str__(self) -> str:
        """Return the failure's text."""
        return self.failure.text


def failure_of(world: World) -> Failure | None:
    """Return the error that stopped a world's simulation, or None."""
    fault = world.now["fault"].item(0)
    if fault == kinds.NO_FAULT:
        return None
    day = date.fromordinal(world.now["fault_day"].item(0))
    if fault in CAPACITIES:
        key, cause = POOLS[fault].name, CAPACITIES[fault]
        setting, size = f"capacity.{key}", len(getattr(world, key))
        return Failure(day, cause, Message("Raise {} in the scenario above {}, and start a new game.", setting, size))
    unknown = Message("Internal error: {}.", kinds.FAULTS[fault]), Message("Please report this bug, with a save of the game.")
    return Failure(day, *OTHERS.get(fault, unknown))
