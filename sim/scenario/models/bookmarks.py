"""Schema of bookmarks (days on which a game can start), their seats and the seats' goals."""

from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field, model_validator

from sim.scenario.models.common import Day, Identifier, Strict
from sim.scenario.models.crises import At
from sim.scenario.models.objectives import Expression
from sim.scenario.models.short_text import Line, Said, Story, Title
from sim.vocab import cards as words

if TYPE_CHECKING:
    Office = str
    Level = str
    Scene = str
else:
    Office = Literal[words.OFFICES]
    Level = Literal[words.LEVELS]
    Scene = Literal[words.SCENES]

Level100 = Annotated[float, Field(ge=0, le=100)]


class Levels(Strict):
    """The three meters of a country."""

    threat: Level100 = Field(description="threat to the country, 0 to 100")
    home: Level100 = Field(description="the government's domestic standing, 0 to 100")
    trust: Level100 = Field(description="the allies' trust in the country, 0 to 100")


MIDDLE = Levels(threat=50, home=50, trust=50)


class AimEntry(Strict):
    """A goal: a meter must be on one side of a threshold by a given day."""

    title: Line
    day: Day = Field(
        description="the deadline; the goal is judged on the meter's mean on the first days of three months, ending with this one"
    )
    condition: Expression | None = Field(None, description="the fact to bring about, as in the conditions of events")
    level: Level | None = Field(None, description="the meter that the goal is judged on, instead of a `condition`")
    at_most: Level100 | None = Field(None, description="for `threat`: the maximum allowed")
    at_least: Level100 | None = Field(None, description="for `home` and `trust`: the minimum required")
    won: Said = Field(description="closing text if the goal was achieved")
    lost: Said = Field(description="closing text if the goal was missed")
    headline: Line | None = Field(None, description="title of the ending if this was the hardest goal and was achieved")
    missed: Line | None = Field(None, description="title of the ending if this was the hardest goal and was missed")

    @model_validator(mode="after")
    def _one_line(self) -> "AimEntry":
        if (self.condition is None) == (self.level is None):
            raise ValueError("a goal needs exactly one of `condition` and `level`")
        if self.level is not None and (self.at_most is None) == (self.at_least is None):
            raise ValueError("a goal needs exactly one of `at_most` and `at_least`")
        return self


class SeatStart(Strict):
    """A country that can be played from a bookmark."""

    line: Line = Field(description="description of the country on the selection screen")
    office: Office = Field("minister", description="the portrait that represents the country")
    begins: Levels = Field(MIDDLE, description="accepted for older files; the meters are readings of the world")
    drawn_to: Levels = Field(MIDDLE, description="accepted for older files; the meters are readings of the world")
    treasury: Annotated[float, Field(ge=0, le=20)] = Field(2.0, description="starting budget, in months of discretionary funds")
    income: Annotated[float, Field(ge=0, le=5)] = Field(1.0, description="monthly income, in months of discretionary funds")
    aims: Annotated[dict[Identifier, AimEntry], Field(min_length=1, max_length=7)]


class BookmarkEntry(Strict):
    """A day on which a game can start. Until then the scenario follows recorded history."""

    day: Day
    until: Day = Field(description="the last day of the shortest (one-hour) game")
    title: Title
    line: Line = Field(description="summary shown below the picture")
    story: Story = Field(description="briefing shown to the player before the first day")
    scene: Scene = Field("square", description="its picture")
    heat: Annotated[int, Field(ge=1, le=3)] = Field(2, description="difficulty, shown as flames")
    places: dict[str, At] = Field(default_factory=dict, description="card locations other than capitals and towns")
    more: bool = Field(True, description="whether the game adds generic cards that suit any state")
    seats: Annotated[dict[Identifier, SeatStart], Field(min_length=1)]
