"""Schema of a crisis: its sides, its locations, the armed groups involved and its recorded end."""

from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field, model_validator

from sim.rules.vocab import theatre as words
from sim.scenario.models.common import CrisisKind, Day, Identifier, Positive, Quantity, Share, Strict, Text

LONGEST_LINK = 5000
"""The most km that a scenario may state for a link of a front."""
At = Annotated[
    tuple[Annotated[float, Field(ge=-180, le=180)], Annotated[float, Field(ge=-90, le=90)]],
    Field(strict=False, description="longitude and latitude in degrees"),
]
Country = Annotated[
    Identifier | None,
    Field(description="another state in which the target's army is attacked; if it occupies that one, its defeat frees it"),
]
if TYPE_CHECKING:
    PlaceKind = str
    Status = str
    Aim = str
    Outcome = str
    Troops = str
else:
    PlaceKind = Literal[words.PLACE_KINDS[1:]]
    Status = Literal[words.STATUSES]
    Aim = Literal[words.AIMS[1:]]
    Outcome = Literal[words.OUTCOMES[1:]]
    Troops = Literal[words.TROOPS]


class Located(Strict):
    """Something with a fixed location."""

    at: At

    @property
    def longitude(self) -> float:
        """Degrees east."""
        return self.at[0]

    @property
    def latitude(self) -> float:
        """Degrees north."""
        return self.at[1]


class FrontTownEntry(Strict):
    """A town that only invasions are fought over. One at the capital's position describes the capital."""

    name: Text
    at: At
    inhabitants: Positive | None = Field(None, description="its population in an invasion; from 100,000 it is a city")
    terrain: Literal["flat", "rolling", "rugged"] = Field("flat", description="the ground around it, which covers its defenders")
    airfield: bool = Field(False, description="whether allies can land there; they always can at the capital")


class AxisEntry(Strict):
    """A way by which an invader advances from a border or coast."""

    km: Annotated[float, Field(ge=1, le=LONGEST_LINK)] = Field(description="distance from the border or coast to the first town")
    via: list[Identifier] = Field(
        min_length=1,
        max_length=words.PLACES,
        description="ids from the state's `towns` or `front_towns`, or `capital`, from the border inland",
    )


class TownEntry(FrontTownEntry):
    """A town of a state. List the largest first. Crises that name no places are fought over these towns."""

    restive: bool = Field(
        False,
        description="risings without a state sponsor start at such a town; if none is marked, far from the capital",
    )


class PlaceEntry(Strict):
    """A location that a crisis is fought over. Omitted values default by its kind."""

    kind: PlaceKind
    name: Text | None = Field(None, description="display name; defaults to the id")
    at: At | None = Field(None, description="longitude and latitude; by default between its linked places, else the capital's")
    status: Status | None = Field(None, description="initial control; derived from the intensity if omitted")
    worth: Share | None = Field(None, description="share of the total stake")
    cover: Annotated[float, Field(ge=1, le=3)] | None = Field(None, description="how much the terrain favours the defender")
    people: Share | None = Field(None, description="how exposed civilians are")
    gate: bool | None = Field(None, description="whether the challenger's supplies come through it")
    wanted: bool = Field(True, description="whether the challenger wants it")
    kept: bool = Field(False, description="it never changed hands historically, so it cannot fall before a recorded end")
    piece: Identifier | None = Field(None, description="the map piece that goes to the side holding this place at the end")
    inhabitants: Positive | None = Field(None, description="population of the place")
    behind: Identifier | None = Field(None, description="the place that must be taken before this one can be reached")
    km: Annotated[float, Field(ge=0, le=LONGEST_LINK)] | None = Field(
        None, description="distance from the place in `behind` (by default the straight line), or else from the border (0)"
    )


class ActorEntry(Strict):
    """A named armed group, which persists across the crises that it fights in."""

    name: Text
    sponsor: Identifier | None = Field(None, description="the state that funds it")
    base: Identifier | None = Field(None, description="the state whose territory gives it sanctuary")
    men: Positive = Field(description="fighters")
    troops: Troops = "militia"
    cause: Share = Field(words.GROUP_CAUSE, description="0.2 wavering, 0.4 indifferent, 0.6 solid, 0.8 determined")
    homeland: bool = Field(
        False, description="whether it fights for a people with its own homeland, which could be ceded in part"
    )
    since: Day | None = None
    until: Day | None = None
    source: str | None = None

    @model_validator(mode="after")
    def _has_men(self) -> "ActorEntry":
        if self.men <= 0:
            raise ValueError("a group needs fighters: set `men` above 0, or remove the group")
        if self.since and self.until and self.until <= self.since:
            raise ValueError(f"the group ends on {self.until}, which is not after {self.since}")
        return self


class CrisisEffect(Strict):
    """Opens a crisis as an exogenous event, with its kind, sides, intensity and clarity."""

    kind: CrisisKind
    target: Identifier
    aggressor: Identifier | None = Field(None, description="the aggressor or sponsoring state")
    by: Identifier | None = Field(None, description="the challenger: an armed group from `actors`, or the aggressor")
    country: Country = Field(None, alias="in")
    # Only saves use the defaults of these three (see `crisis_defaults`). A factory keeps them out of the JSON Schema.
    intensity: Quantity = Field(
        default_factory=lambda: 0.5, description="its gravity, 0 to 1; derived from kind, `men` and the target's army if omitted"
    )
    external: Share = Field(
        default_factory=lambda: 0.0, description="evidence of foreign involvement; derived from kind and parties if omitted"
    )
    clarity: Share = Field(
        default_factory=lambda: 0.7, description="how clear the facts are to the other members; derived from the kind if omitted"
    )
    treaty_territory: bool = True
    delimited: bool = Field(True, description="whether the border in question is agreed; by default as in `disputes`")
    self_inflicted: bool = Field(False, description="whether the target started the war that this crisis is part of")
    until: Day | None = Field(None, description="day on which external circumstances end it")
    decay: Share = Field(0.1, description="weekly decay as a share; 0 for a crisis that specifies its places or its end")
    aim: Aim | None = Field(None, description="the challenger's aim; derived from the kind if omitted")
    enough: Share = Field(1.0, description="share of the aim at which a limited strike stops")
    fire: Share | None = Field(
        None,
        description="how much weapons are used (0.01 for almost no shooting); derived from kind and intensity if omitted",
    )
    men: Positive | None = Field(
        None, description="the challenger's personnel; derived from kind, intensity and armies if omitted"
    )
    troops: Troops | None = Field(None, description="combat quality of the challenger's forces")
    cause: Share | None = Field(None, description="how determined the challenger is: 0.2 wavering to 0.8 determined")
    united: bool = Field(
        False, description="unrest: whether several parties, or one party with unions or churches, called the protests jointly"
    )
    modest: bool = Field(
        False, description="unrest: whether the government can meet the demands and stay in power (a price, a law, a prisoner)"
    )
    aged_ruler: bool = Field(
        False, description="unrest: whether the head of the government is seventy or older, or known to be ill"
    )
    minority: bool = Field(False, description="unrest: whether an elected government has no majority in parliament")
    holders: Positive | None = Field(None, description="personnel of the side that holds the places, if its garrisons are paid")
    loyalty: Share | None = Field(None, description="how determined the holder is: 0.2 wavering to 0.8 determined")
    places: dict[Identifier, PlaceEntry] = Field(
        default_factory=dict, max_length=words.PLACES, description="the contested places; defaults to the state's towns"
    )
    against: Literal["government", "challenger"] | None = Field(
        None,
        description=(
            "the side that the alliance's help is directed against; the government in a coup or atrocities, otherwise "
            "the challenger"
        ),
    )
    ends: Outcome | None = Field(None, description="the documented outcome on `until`")
    unless: str | None = Field(
        None, description="a condition that cancels the recorded end, such as a response that differs from the historical one"
    )

    @model_validator(mode="after")
    def _has_sides(self) -> "CrisisEffect":
        for key in ("men", "holders"):
            if getattr(self, key) == 0:
                raise ValueError(f"a side needs fighters: set `{key}` above 0, or omit it to use the default")
        for key in ("cause", "loyalty"):
            if getattr(self, key) == 0:
                raise ValueError(f"a side needs some will to fight: set `{key}` above 0 (0.2 is wavering), or omit it")
        return self

    @model_validator(mode="after")
    def _is_a_war_abroad(self) -> "CrisisEffect":
        if self.country is not None and self.kind != "aggression":
            raise ValueError("only an aggression can be fought `in` another country: remove `in`")
        return self

    @model_validator(mode="after")
    def _calls_a_crowd(self) -> "CrisisEffect":
        for key in ("united", "modest", "aged_ruler", "minority"):
            if getattr(self, key) and self.kind != "unrest":
                raise ValueError(f"`{key}` describes protests and requires `kind: unrest`; remove it here")
        return self

    @model_validator(mode="after")
    def _ends_some_day(self) -> "CrisisEffect":
        if self.ends is not None and self.until is None:
            raise ValueError("`ends` gives the outcome on the day `until`, but `until` is missing")
        if self.unless is not None and self.until is None:
            raise ValueError("`unless` cancels the end on the day `until`, but `until` is missing")
        return self
