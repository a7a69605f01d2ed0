"""Schema of bookmarks (days on which a game can start), their seats and the seats' goals."""

from datetime import date
from typing import Annotated

from pydantic import Field, model_validator

from sim.scenario.models.common import Day, Identifier, Share, Strict
from sim.scenario.models.crises import At
from sim.scenario.models.objectives import DIFFICULTIES, Difficulty, GoalEntry
from sim.scenario.models.pictures import SCENES, Scene
from sim.scenario.models.short_text import Line, Said, Story, Title

ADDED_CRISIS = "added-crisis"
"""The id of the bookmark that a what-if has on the day of its author's crisis (`sim.game.core.added_crisis`)."""


class AimEntry(GoalEntry):
    """A goal of a seat in games from a bookmark. It has a date, and its texts must fit the goal panel."""

    title: Line
    won: Said = Field(description="closing text if the goal was achieved")
    lost: Said = Field(description="closing text if the goal was missed")
    headline: Line | None = Field(None, description="title of an ending in which the goal was achieved")
    missed: Line | None = Field(None, description="title of an ending in which the goal was missed")

    @model_validator(mode="after")
    def _dated(self) -> "AimEntry":
        if self.deadline is None:
            raise ValueError("a seat's goal needs a date under `at` or `by`")
        return self

    @property
    def day(self) -> date:
        """The day on which it is judged at the latest."""
        assert self.deadline is not None
        return self.deadline


class SeatStart(Strict):
    """A country that can be played from a bookmark."""

    line: Line = Field(alias="summary", description="description of the country on the selection screen")
    aims: Annotated[dict[Identifier, AimEntry], Field(min_length=1, max_length=7)] = Field(alias="goals")


class BookmarkEntry(Strict):
    """A day on which a game can start. Until then the scenario follows recorded history."""

    day: Day
    until: Day = Field(description="the last day of the shortest (one-hour) game")
    evening: Day | None = Field(
        None,
        description="the last day of an evening's game; by default the end of the fourth year after the bookmark's, "
        "or twice the years of an hour that lasts as long, but within the span",
    )
    title: Title
    line: Line = Field(alias="summary", description="summary shown below the picture")
    story: Story = Field(alias="briefing", description="briefing shown to the player before the first day")
    scene: Scene = Field(
        "square",
        alias="picture",
        description=f"its picture: a PNG, JPEG or WebP file in the scenario's folder, or one of {', '.join(SCENES)}",
    )
    differs_since: Day | None = Field(
        None,
        description="the day from which history differs from what `briefing` assumes; `extends` sets it, and the game says so",
    )
    difficulty: Difficulty = Field("middling", description="shown as one to three flames")
    places: dict[str, At] = Field(default_factory=dict, description="card locations other than capitals and towns")
    more: bool = Field(True, alias="generic_cards", description="whether the game adds generic cards that suit any state")
    more_share: Share = Field(
        1.0,
        alias="generic_share",
        description="the largest share of generic cards among a seat's cards; urgent ones, as in a war, may exceed it",
    )
    fight: Identifier | None = Field(
        None, description="the event that opens the game's main fight, whose cost goals can read (`fight_ground_lost` and others)"
    )
    ends_with_fight: bool = Field(
        False, description="whether the goals that are due on `until` are judged, and the hour's game ends, once `fight` is over"
    )
    seats: Annotated[dict[Identifier, SeatStart], Field(min_length=1)]

    @model_validator(mode="after")
    def _evening_is_longer(self) -> "BookmarkEntry":
        if self.evening is not None and self.evening < self.until:
            raise ValueError(f"the evening's game ends on {self.evening}, before the hour's: write {self.until} or a later day")
        if self.ends_with_fight and self.fight is None:
            raise ValueError("`ends_with_fight` needs a fight: name its event under `fight`")
        return self

    @property
    def heat(self) -> int:
        """The difficulty as a number of flames."""
        return DIFFICULTIES.index(self.difficulty) + 1
