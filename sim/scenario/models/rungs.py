"""The names of the ladder's rungs. A scenario writes the short ones everywhere; the engine and results have long ones."""

from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import AfterValidator, BeforeValidator, PlainSerializer

from sim.rules.vocab import kinds

WRITTEN = {"material_aid": "aid", "rapid_reaction_force": "force", "collective_defence": "defence"}
"""The name in a scenario for each of `kinds.INSTRUMENTS` that differs. The long names of formats 1 to 3 are still read."""
IN_ENGINE = {short: long for long, short in WRITTEN.items()}


def shorten(name: Any) -> Any:
    """Return a rung's name as a scenario writes it, and any other value unchanged."""
    return WRITTEN.get(name, name) if isinstance(name, str) else name


def lengthen(name: str) -> str:
    """Return a rung's name in `kinds.INSTRUMENTS`."""
    return IN_ENGINE.get(name, name)


MEASURES: tuple[str, ...] = tuple(map(shorten, kinds.INSTRUMENTS))
HELP: tuple[str, ...] = MEASURES[: len(kinds.HELP)]

if TYPE_CHECKING:  # a type checker cannot evaluate these Literal values
    Rung = str
    StandingForce = str
    TroopRung = str
else:
    _CONVERTED = BeforeValidator(shorten), AfterValidator(lengthen), PlainSerializer(shorten)
    Rung = Annotated[Literal[HELP[1:]], *_CONVERTED]
    StandingForce = Annotated[Literal["peacekeepers", "force"], *_CONVERTED]
    TroopRung = Annotated[Literal["peacekeepers", "force", "defence"], *_CONVERTED]
