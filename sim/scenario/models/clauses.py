"""Schema of a scenario's own treaty clauses, and of its own ways for a government to lose office."""

from typing import Annotated, Self

from pydantic import Field, model_validator

from sim.scenario.models.common import Identifier, Strict, Text

MOST_LEVELS = 8
OTHERS = "others"
"""The key of `interests` that stands for every state without an entry."""


class ClauseLevelEntry(Strict):
    """One thing that a declared clause can say. Levels are numbered from 0 in the order of the file."""

    title: Text = Field(description="what the clause then says, as a sentence without a capital: `the Union levies its own tax`")
    interests: dict[Identifier, str | float] = Field(
        default_factory=dict,
        description="by member, or for all `others`: what the level is worth to it in logits, as an expression that may use `me`",
    )
    condition: str | None = Field(None, alias="if", description="the level cannot be tabled while this is false")
    votable: bool = Field(True, description="false for a level that only the scenario's start or an effect can set")


class ClauseEntry(Strict):
    """A clause of an organisation's treaty that its council can amend. The variable with the same id holds its level."""

    organisation: Identifier = Field(description="the organisation whose rule for amendments applies")
    title: Text = Field(description="its subject, in a few words")
    levels: Annotated[dict[Identifier, ClauseLevelEntry], Field(min_length=2, max_length=MOST_LEVELS)] = Field(
        description="what it can say"
    )
    tabled_by: list[Identifier] | None = Field(None, description="the members that may table it; defaults to all")
    condition: str | None = Field(None, alias="if", description="no level can be tabled while this is false")
    initiative: Annotated[float, Field(ge=0, le=12)] = Field(
        0.2, description="how often in a year computer states consider tabling it of their own accord"
    )
    pause: Annotated[int, Field(ge=0, le=36500)] = Field(
        365, description="days after a vote on it before a government may table it again; events need not wait"
    )


class OfficeRiskEntry(Strict):
    """A way to lose office that the scenario's events bring about. It lowers the state's Home, and causes nothing itself."""

    state: Identifier = Field(description="the state whose government is at risk")
    title: Text = Field(description="the cause as Home's tooltip names it, without a capital")
    event: Identifier | None = Field(None, description="an event with a `hazard`, whose own chance within a year counts")
    options: list[Identifier] = Field(
        default_factory=list, description="the options of that event's choice that end the government; by default it always does"
    )
    chance: str | None = Field(None, description="a further chance within a year, from 0 to 1, as an expression")

    @model_validator(mode="after")
    def _has_a_chance(self) -> Self:
        if self.event is None and self.chance is None:
            raise ValueError("the risk has no chance: add `event` or `chance`")
        if self.options and self.event is None:
            raise ValueError("`options` are those of an event's choice: add `event`")
        return self
