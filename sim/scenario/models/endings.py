"""Schema of a scenario's named endings, and of the indicators that the game shows."""

from pydantic import Field

from sim.scenario.models.common import Day, Identifier, Strict, Text
from sim.scenario.models.objectives import Expression

MOST_INDICATORS = 6
"""The most indicators that one seat can be shown."""


class EndingEntry(Strict):
    """A named ending. A run has the first one whose condition holds on its last day."""

    title: Text
    text: Text | None = Field(None, description="what has become of the world, in a few sentences")
    narrative: Text | None = Field(None, description="what the article says instead of `text`, in an encyclopedia's voice")
    condition: Expression | None = Field(
        None, alias="if", description="when it applies; the last ending may omit it, to cover all other runs"
    )
    games_from: Day | None = Field(
        None, description="a game that ends before this day is not named after it; batches ignore this"
    )


class IndicatorEntry(Strict):
    """A number that the game shows to a player at all times. In its expressions, `me` is the player's state."""

    label: Text = Field(description="one or two words")
    expression: Expression = Field(description="the number, or a condition that is shown as yes or no")
    out_of: Expression | None = Field(None, description="a second number, shown as in `2 / 6`")
    unit: Text | None = Field(None, description="shown after the number")
    states: list[Identifier] = Field(default_factory=list, description="the states whose players see it; defaults to all")
    warn_below: float | None = Field(None, description="below this value it is shown as a warning")
    text: Text | None = Field(None, description="explanation shown in its tooltip")
