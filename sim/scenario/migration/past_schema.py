"""The schema of `past`, a card's second guard in formats 2 and 3."""

from typing import Annotated, Literal

from pydantic import Field

from sim.scenario.models.common import Identifier, Strict


class PastEntry(Strict):
    """Conditions on what has happened to the country since the game began. `upgrade_past` gives the meaning of each."""

    member: bool | None = None
    left: bool | None = None
    called: bool | None = None
    refused: bool | None = None
    guests: bool | None = None
    lost: bool | None = None
    came: list[Identifier] = Field(default_factory=list)
    stayed_away: list[Identifier] = Field(default_factory=list)
    sent: list[Identifier] = Field(default_factory=list)
    fallen: list[Identifier] = Field(default_factory=list)
    stands: list[Identifier] = Field(default_factory=list)
    dead: Annotated[int, Field(ge=0)] = 0
    fight: Literal["on", "lost", "held"] | None = None
    answered: dict[Identifier, Identifier] = Field(default_factory=dict)
