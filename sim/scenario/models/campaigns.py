"""Schema of what makes a calendar a campaign: its tokens, its plates, and each act's pool of crises."""

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from sim.scenario.models.charters import Charter, Covers, WrittenForce
from sim.scenario.models.common import Identifier, Strict
from sim.scenario.models.short_text import AnswerTitle, Label, Said, Title


class TokensEntry(Strict):
    """What pays for everything in a campaign. Each token that is not at home is missing from the defenders."""

    title: Title = Field(description="their name in the header, such as `Battalions at home`")
    one: Title = Field(description="one of them as the object of a sentence, such as `one battalion`")
    count: Annotated[int, Field(ge=1, le=12)] = Field(6, description="how many the state has")
    share: Annotated[float, Field(gt=0, le=0.9)] = Field(0.14, description="each one's share of the defenders")
    icon: Literal["shield", "coins", "ship"] = Field("shield", description="how the header draws them")


class PlateStepEntry(Strict):
    """One change to the charter, which a summit can adopt and later repeal."""

    label: Label = Field(description="its name on the plate, such as `Rebels`")
    title: Title = Field(description="the proposal, such as `Cover rebels too`")
    ties: Annotated[int, Field(ge=0, le=1)] = Field(0, description="1 if it ties a token to the alliance while it is in force")
    covers: Covers | None = Field(None, description="the cases that it adds, named as in the scenario's own key `covers`")
    voting: str | None = Field(None, description="as the scenario's own key `voting`")
    force: WrittenForce | None = Field(None, description="as the scenario's own key `force`")
    set: Charter = Field(default_factory=Charter, description="further keys of the charter")

    @model_validator(mode="after")
    def _changes_something(self) -> Self:
        if not (self.set.model_fields_set or self.covers or self.voting or self.force):  # a faulty charter leaves them unmoved
            raise ValueError("this step changes nothing: write `covers`, `voting`, `force`, or keys of the charter under `set`")
        return self


class PlateEntry(Strict):
    """One lever of the treaty, as a row of steps."""

    title: Title = Field(description="its heading, such as `Who decides`")
    plain: Label = Field(description="the name of the law on the first day, such as `Any can veto`")
    steps: Annotated[dict[Identifier, PlateStepEntry], Field(min_length=1, max_length=3)] = Field(
        description="its steps, each of which rests on the one before"
    )
    any_order: bool = Field(False, description="whether its steps are independent instead")


class PoolCrisis(Strict):
    """A crisis that an act may announce."""

    event: Identifier = Field(description="a dated event with a `crisis` whose target is the calendar's state")
    label: Label = Field(description="the place at stake, such as `Batken`")
    title: AnswerTitle = Field(description="the announcement, such as `Rebels will raid Batken`")
    text: Said = Field(description="what is known of it")
    recorded: bool = Field(False, description="whether it follows a recorded crisis; otherwise the screen calls it invented")
    days: Annotated[int, Field(ge=7, le=180)] = Field(40, description="days after which a truce ends it")
