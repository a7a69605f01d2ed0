"""Read a scenario's borders from GeoJSON (RFC 7946).

Features that the author drew become entries of `map.borders`. Those of a published map are kept for
`sim.scenario.geography.published_map`. Only the structure is checked here; outlines are repaired in
`sim.scenario.geography.outline_shapes`.
"""

import json
import re
from bisect import bisect_right
from collections.abc import Callable
from dataclasses import replace
from functools import lru_cache
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

from sim.scenario.errors import ID_RULE, Diagnostic, ScenarioError, Source, SourceLocation, quote
from sim.scenario.reader.document import IDENTIFIER, Document
from sim.scenario.reader.text_files import FORBIDDEN, MAX_FAULTS, bytes_of, decoded

TURN, POLE = 360, 90
"""The limits of coordinates in degrees. Longitudes may continue past 180, as on maps centred on the Pacific."""
MAX_MAP_BYTES = 16_000_000
"""The largest file, which leaves room for the rest of a packed scenario."""
MANY_COUNTRIES = 20
"""A file with this many country codes as ids is taken as a published map."""
PART = 50_000
"""Long embedded values are split into parts of this many characters, to stay below the YAML reader's limit for one value."""
_NOWHERE = SourceLocation("", 1, 1)
_FEATURES = re.compile(r'"features"\s*:\s*\[')
_BETWEEN = re.compile(r"[\s,]*")

Properties = dict[str, Any]
"""A feature's id and the properties that have a value, by lower-case key."""
Doubts = list[tuple[int, str, str]]
"""Warnings about features: the index of each, the cause and the remedy."""
PropertyFilter = Callable[[list[Properties]], tuple[list[Properties], Doubts]]
"""A hashable function that removes the columns of other programs from the features of a file."""


class InvalidFeature(ValueError):
    """A feature cannot be used. The arguments are the cause and the remedy."""


class NotOnEarth(InvalidFeature):
    """A feature's coordinates are not degrees, which usually holds for the whole file."""


class Feature(NamedTuple):
    """A feature of a published map. Its properties have lower-case keys, and its outline is well-known text."""

    id: str | None
    properties: tuple[tuple[str, str], ...]
    outline: str
    place: SourceLocation


class Borders(NamedTuple):
    """The content of a GeoJSON file."""

    drawn: dict[str, Document]
    """By id, a document for each drawn feature, whose data is its entry and whose location is the feature's."""
    published: Document | None
    """A document whose data is a tuple of the other features, if there are any."""
    faults: tuple[Diagnostic, ...]


def in_parts(text: str) -> list[str]:
    """Split a long text into parts of at most `PART` characters."""
    return [text[start : start + PART] for start in range(0, len(text), PART)]


def read_borders(file: Path, own_columns: PropertyFilter) -> Borders:
    """Return the usable features of a file and the errors of the others. Raises ScenarioError if it is not GeoJSON."""
    try:
        return _parsed(str(file), bytes_of(file, str(file), MAX_MAP_BYTES), own_columns)
    except ScenarioError as error:
        remedy = "use a less detailed edition of the map, such as 1:50 million, or simplify it in a GIS"
        raise ScenarioError(
            [replace(one, suggestion=remedy) if one.key == "too-large" else one for one in error.faults]
        ) from None


@lru_cache(maxsize=8)  # equal content must give the same documents, which key the cache of loaded scenarios
def _parsed(name: str, content: bytes, own_columns: PropertyFilter) -> Borders:
    source = Source(name, decoded(content, name))
    features = _features(source)
    columns, doubts = own_columns([_properties(feature) for _, feature in features])
    is_whole_map = is_published(columns)
    line_starts = [0, *(found.end() for found in re.finditer(r"\r\n?|\n", source.text))]
    drawn: dict[str, Document] = {}
    published: list[Feature] = []
    faults: list[Diagnostic] = []
    for (offset, feature), properties in zip(features, columns, strict=True):
        line = bisect_right(line_starts, offset)
        place = SourceLocation(name, line, offset - line_starts[line - 1] + 1)
        try:
            if not isinstance(feature, dict):
                raise InvalidFeature(
                    "a feature must be an object", 'write {"type": "Feature", "properties": ..., "geometry": ...}'
                )
            if is_whole_map and not _is_drawn(properties):
                if outline := _well_known_text("this feature", feature.get("geometry")):
                    published.append(feature_of(properties, outline, place))
                continue
            piece, entry = _entry(properties, feature.get("geometry"))
            if piece in drawn:
                first = drawn[piece].place(()).line
                raise InvalidFeature(f"the id {piece} is already used in line {first}", "join the two into one MultiPolygon")
            drawn[piece] = Document(entry, {(): place}, source.lines, {})
        except InvalidFeature as error:
            faults.append(source.fault("bad-border", place, *error.args))
            if isinstance(error, NotOnEarth):
                break
    if not (drawn or published or faults):
        remedy = "use a map of the countries' areas, not of their boundary lines or capitals"
        faults.append(source.fault("bad-border", source.place_at(0), "the file has no polygons", remedy))
    whole = Document(tuple(published), {(): source.place_at(0)}, source.lines, {}) if published and not faults else None
    for index, message, remedy in doubts:
        doubt = source.fault("foreign-column", source.place_at(features[index][0]), message, remedy)
        faults.append(replace(doubt, severity="warning"))
    return Borders(drawn, whole, tuple(faults[:MAX_FAULTS]))


def _properties(feature: Any) -> Properties:
    """Return the properties of a feature. Of two keys that differ only in case, the one in small letters wins."""
    if not isinstance(feature, dict):
        return {}
    written = feature.get("properties")
    written = written if isinstance(written, dict) else {}
    given = [(key, value) for key, value in (("id", feature.get("id")), *written.items()) if value not in (None, "")]
    properties = {key.strip().lower(): value for key, value in given}
    properties |= {key: value for key, value in given if key in properties and key in written}
    for key, value in given:
        if key.strip().lower() == "id" and id_of({"id": value}) and not id_of(properties):  # a GIS numbers its rows under `id`
            properties["id"] = value
    return properties


def feature_of(properties: Properties, outline: str = "", place: SourceLocation = _NOWHERE) -> Feature:
    """Return a feature as that of a published map. Matching it to a state needs only its properties."""
    return Feature(id_of(properties), _texts(properties), outline, place)


def lands_in(within: object) -> object:
    """Return the value of `within` as a list if it is a text, because the attribute table of a GIS holds no lists."""
    return within.replace(",", " ").split() if isinstance(within, str) else within


def _texts(properties: dict[str, Any]) -> tuple[tuple[str, str], ...]:
    """Return the texts and numbers among some properties as printable text, including names by language."""
    pairs = ((key, one) for key, value in properties.items() for one in (value.values() if isinstance(value, dict) else [value]))
    texts = ((key, str(one).removesuffix(".0")) for key, one in pairs if isinstance(one, str | int | float))
    return tuple((key, "".join(filter(str.isprintable, " ".join(text.split())))) for key, text in texts)


def id_of(properties: Properties) -> str | None:
    """Return a feature's id if it is a valid one."""
    id = properties.get("id")
    return id if isinstance(id, str) and IDENTIFIER.fullmatch(id) else None


def _is_drawn(properties: dict[str, Any]) -> bool:
    """Return whether a feature has properties that only a scenario's author would give it."""
    return "within" in properties or ("owner" in properties and id_of(properties) is not None)


def is_published(features: list[Properties]) -> bool:
    """Return whether a file, given the properties of its features, was made without a scenario in mind."""
    others = [properties for properties in features if not _is_drawn(properties)]
    without_id = [properties for properties in others if id_of(properties) is None]
    if any(properties.keys() - {"id"} for properties in without_id):
        return True
    if len(others) < MANY_COUNTRIES:
        return False
    from sim.utils.countries.known_states import ids_by  # deferred: slow to load

    codes = ids_by("id") | ids_by("iso2")
    return max(len(without_id), sum(str(one.get("id")).casefold() in codes for one in others)) >= MANY_COUNTRIES


def _features(source: Source) -> list[tuple[int, Any]]:
    """Return each feature with its offset in the text. Raises ScenarioError if there is no valid JSON or no feature."""
    try:
        whole = json.loads(source.text)
    except (ValueError, RecursionError) as error:
        place, cause = source.place_at(getattr(error, "pos", 0)), getattr(error, "msg", "a value is too long or too deep")
        remedy = "JSON needs double quotes and allows no comments or trailing commas; correct it or export the file again"
        raise ScenarioError([source.fault("bad-border", place, f"this is not valid JSON: {cause}", remedy)]) from None
    if isinstance(whole, dict) and whole.get("type") == "Feature":
        return [(0, whole)]
    features = whole.get("features") if isinstance(whole, dict) else None
    if not isinstance(features, list) or not features:
        remedy = "save the borders as a GeoJSON FeatureCollection of polygons; a GIS converts TopoJSON and other formats"
        raise ScenarioError([source.fault("bad-border", source.place_at(0), "the file has no list of `features`", remedy)])
    return list(zip(_offsets(source.text, features), features, strict=True))


def _offsets(text: str, features: list[Any]) -> list[int]:
    """Return the offset of each feature, or of the start of the file if the key `features` is spelt with escapes."""
    decoder = json.JSONDecoder()
    for key in islice(_FEATURES.finditer(text), 10):  # each one may be parsed to the end of the file
        if decoder.raw_decode(text, key.end() - 1)[0] == features:
            offsets, end = [], key.end()
            for _ in features:
                gap = _BETWEEN.match(text, end)
                offsets.append(gap.end() if gap else end)
                end = decoder.raw_decode(text, offsets[-1])[1]
            return offsets
    return [0] * len(features)


def _entry(properties: dict[str, Any], geometry: Any) -> tuple[str, dict[str, Any]]:
    """Return a drawn feature's id and its entry. Properties that other programs add are ignored. Raises InvalidFeature."""
    piece = properties.get("id")
    if piece is None or id_of(properties) is None:
        cause = "this feature has no id" if piece is None else f"{quote(piece)} is not an id: {ID_RULE}"
        raise InvalidFeature(cause, 'give it "properties": {"id": "DDR"}')
    entry = {key: properties[key] for key in ("name", "owner", "within") if key in properties}
    name = entry.get("name")
    for text in name.values() if isinstance(name, dict) else [name]:
        if isinstance(text, str) and (odd := FORBIDDEN.search(text)):
            raise InvalidFeature(
                f"the name of {piece} contains the character U+{ord(odd[0]):04X}", "delete this invisible character"
            )
    if "within" in entry:
        entry["within"] = lands_in(entry["within"])
    outline = _well_known_text(piece, geometry)
    if not outline:
        kind = geometry.get("type") if isinstance(geometry, dict) else None
        found = "no geometry" if kind is None else f"a geometry of type {quote(kind)} that encloses no area"
        raise InvalidFeature(f"{piece} has {found}", "draw it as a Polygon or a MultiPolygon of at least three different points")
    return piece, entry | {"outline": in_parts(outline)}


def _well_known_text(piece: str, geometry: Any) -> str:
    """Convert the polygons of a geometry to well-known text, or "" if it has none. Raises InvalidFeature."""
    members = geometry.get("geometries") if isinstance(geometry, dict) else None
    polygons = []
    for one in members if isinstance(members, list) else [geometry]:
        if isinstance(one, dict) and one.get("type") in ("Polygon", "MultiPolygon"):
            polygons += [one.get("coordinates")] if one["type"] == "Polygon" else _items(piece, one.get("coordinates"))
    ringed = ([_ring(piece, ring) for ring in _items(piece, polygon)] for polygon in polygons)
    parts = [f"({', '.join(filter(None, rings))})" for rings in ringed if rings and rings[0]]
    return f"MULTIPOLYGON ({', '.join(parts)})" if parts else ""


def _items(piece: str, value: Any) -> list[Any]:
    """Return a value that must be a list. Raises InvalidFeature."""
    if not isinstance(value, list):
        remedy = "a Polygon is a list of rings, each a list of points: [[[10, 50], [15, 50], [15, 54], [10, 50]]]"
        raise InvalidFeature(f"the coordinates of {piece} are missing or nested wrongly", remedy)
    return value


def _ring(piece: str, ring: Any) -> str:
    """Convert a ring to closed well-known text without heights, or "" if it has under three points. Raises InvalidFeature."""
    points = []
    for point in _items(piece, ring):
        pair = _items(piece, point)[:2]
        if len(pair) < 2 or any(type(number) not in (int, float) for number in pair):
            raise InvalidFeature(
                f"{piece} has the point {quote(json.dumps(point))}", "a point is two numbers, such as [13.4, 52.5]"
            )
        if not (abs(round(pair[0], 4)) <= TURN and abs(round(pair[1], 4)) <= POLE):
            remedy = "write longitude, then latitude, in degrees; in a GIS, export with the reference system WGS 84 (EPSG:4326)"
            raise NotOnEarth(f"the point {quote(json.dumps(pair))} of {piece} is not on Earth", remedy)
        points.append(f"{round(pair[0], 4):.10g} {round(pair[1], 4):.10g}")
    if len(set(points)) < 3:
        return ""
    return f"({', '.join(points if points[0] == points[-1] else [*points, points[0]])})"
