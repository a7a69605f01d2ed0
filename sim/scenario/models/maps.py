"""Schema of a scenario's map: its projection, and the dated ownership of its pieces."""

from datetime import date
from typing import Annotated, Any, Literal, NamedTuple

from pydantic import BeforeValidator, Field, model_validator

from sim.scenario.models.common import Called, Day, Identifier, Moment, Strict, Text, expand_undated, first_day_of
from sim.scenario.models.crises import Located
from sim.scenario.models.pictures import LongText

Projection = Literal["albers", "natural_earth", "equirectangular"]
CONIC = ("albers",)


Owner = Annotated[
    dict[Moment, Identifier | None],
    Field(min_length=1),
    BeforeValidator(
        expand_undated, json_schema_input_type=Identifier | Annotated[dict[Moment, Identifier | None], Field(min_length=1)]
    ),
]
"""A state, or states keyed by the year or date from which each is the owner. Null means unowned."""


class Extent(Strict):
    """The initial view of the map, in degrees. West may exceed east when it crosses the date line."""

    west: Annotated[float, Field(ge=-180, le=180)]
    south: Annotated[float, Field(ge=-90, le=90)]
    east: Annotated[float, Field(ge=-180, le=180)]
    north: Annotated[float, Field(ge=-90, le=90)]

    @model_validator(mode="after")
    def _upright(self) -> "Extent":
        if self.south >= self.north:
            raise ValueError(f"south {self.south:g} is not below north {self.north:g}")
        return self


class PieceEntry(Strict):
    """A piece of the map (a province, an island, a strip of land) with its own ownership or control."""

    name: Text | None = None
    owner: Owner | None = Field(None, description="the legal owner, by date; defaults to the owner in the map data")
    control: Owner | None = Field(None, description="the de facto holder, by date; defaults to the owner")
    source: str | None = None


class BackgroundEntry(Strict):
    """Members of an organisation that are not states of the scenario. They are only shown on the map."""

    accessions: Annotated[dict[Moment, Annotated[list[str], Field(min_length=1)]], Field(min_length=1)] = Field(
        description="countries of the map by the year or date from which they are members"
    )
    source: str | None = None


class BorderEntry(Strict):
    """A piece of the map that the scenario draws itself, usually as a feature of a GeoJSON file."""

    name: Text | None = Field(None, description="the label of land that belongs to no state of the scenario")
    owner: Identifier | None = Field(None, description="the state or country to which it belongs; defaults to its own id")
    within: list[str] = Field(
        default_factory=list, description="the countries or pieces from which it takes land; by default from any"
    )
    outline: LongText = Field(description="its polygons as well-known text, in degrees")


class LandEntry(Strict):
    """A country or a wasteland that is no state of the scenario. It is only shown on the map."""

    name: Text = Field(description="its label on the map")
    pieces: Annotated[list[str], Field(min_length=1)] = Field(description="the countries or pieces of the map that form it")
    wasteland: bool = Field(False, description="nobody governs it: it is hatched and has no borders inside")


class FormerCapital(Located):
    """The city from which a state was governed before its `capital`. Distances are still measured from the `capital`."""

    name: Text = Field(description="the city's name")
    until: Day = Field(description="the day on which the government moves")


class Region(NamedTuple):
    """A `BorderEntry` with its id and defaults, as a hashable value."""

    id: str
    owner: str
    name: str
    within: tuple[str, ...]
    outline: str


Regions = tuple[Region, ...]


def _with_file_name(schema: dict[str, Any]) -> None:
    """Let editors accept a file name, which the reader replaces by the file's entries."""
    schema["type"] = ["string", "object"]


class MapEntry(Strict):
    """The map of a scenario."""

    projection: Projection | None = None
    longitude: Annotated[float, Field(ge=-180, le=180)] | None = Field(
        None, description="longitude of the centre; the central meridian of a conic map, and of a world map beyond ±120"
    )
    latitude: Annotated[float, Field(ge=-90, le=90)] | None = Field(None, description="latitude of the centre, degrees")
    parallels: Annotated[tuple[float, float], Field(strict=False)] | None = Field(
        None, description="standard parallels of a conic projection, degrees"
    )
    extent: Extent | None = Field(
        None,
        description="the initial view; by default it fits the members and the playable states. With a centre, "
        "it is the whole of a named world projection, or else 9,600 km across",
    )
    shown_as: dict[Identifier, Annotated[list[str], Field(min_length=1)]] = Field(
        default_factory=dict,
        description="the map pieces that form each state's territory, where its id differs from the map's code",
    )
    borders: dict[Identifier, BorderEntry] = Field(
        default_factory=dict,
        description="the name of a GeoJSON file in the scenario's folder, whose polygons become pieces of the map",
        json_schema_extra=_with_file_name,
    )
    lands: dict[Identifier, LandEntry] = Field(
        default_factory=dict, description="countries and wastelands that are not states of the scenario; used only on the map"
    )
    union: Identifier | None = Field(
        None, description="an organisation that is drawn as one country, with its members of the day inside"
    )
    pieces: dict[Identifier, PieceEntry] = Field(default_factory=dict)
    background: dict[Identifier, BackgroundEntry] = Field(
        default_factory=dict, description="each organisation's members that are not states of the scenario; used only on the map"
    )

    place_names: dict[str, Called] = Field(
        default_factory=dict,
        description=(
            "the names that a capital, town or other place has by date, keyed by its English name elsewhere in the scenario. "
            "Before the first date it keeps that name"
        ),
    )
    former_capitals: dict[str, FormerCapital] = Field(
        default_factory=dict, description="earlier seats of government, keyed by the English name of the later capital"
    )

    def name_on(self, name: Text, day: date) -> Text:
        """Return what a place is called on a day, given its name elsewhere in the scenario."""
        dated = self.place_names.get(name.get("en", ""), {})
        begun = [moment for moment in dated if first_day_of(moment) <= day]
        return dated[max(begun, key=first_day_of)] if begun else name

    @property
    def regions(self) -> Regions:
        """The pieces that the scenario draws itself."""
        return tuple(
            Region(piece, one.owner or piece, (one.name or {}).get("en", piece), tuple(one.within), one.outline)
            for piece, one in self.borders.items()
        )

    @property
    def wastelands(self) -> tuple[str, ...]:
        """The ids of the lands that nobody governs."""
        return tuple(name for name, land in self.lands.items() if land.wasteland)

    @model_validator(mode="after")
    def _parallels(self) -> "MapEntry":
        if self.parallels is not None and self.projection not in (None, *CONIC):
            raise ValueError(f"standard parallels apply to {' and '.join(CONIC)}, not to {self.projection}")
        return self
