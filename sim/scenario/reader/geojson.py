"""Read a scenario's own borders from GeoJSON (RFC 7946) into the entries of `map.borders`.

Only the structure is checked here. Whether outlines are valid and disjoint is checked in `sim.scenario.validation.check_borders`.
"""

import json
import re
from functools import lru_cache
from itertools import islice
from typing import Any

from sim.scenario.errors import ID_RULE, Diagnostic, ScenarioError, Source, quote
from sim.scenario.reader.document import Document
from sim.scenario.reader.text_files import FORBIDDEN, MAX_FAULTS, decoded, source_of

WEST, EAST, POLE = -180, 191, 90
"""The limits of coordinates in degrees. Longitudes may continue past 180 to the Bering Strait, where the map is cut."""
PART = 50_000
"""Long embedded values are split into parts of this many characters, to stay below the YAML reader's limit for one value."""
_ID = re.compile(r"[A-Za-z][A-Za-z0-9_-]{0,63}")
_FEATURES = re.compile(r'"features"\s*:\s*\[')
_BETWEEN = re.compile(r"[\s,]*")


class InvalidFeature(ValueError):
    """A feature cannot be used. The arguments are the cause and the remedy."""


def in_parts(text: str) -> list[str]:
    """Split a long text into parts of at most `PART` characters."""
    return [text[start : start + PART] for start in range(0, len(text), PART)]


@lru_cache(maxsize=8)  # equal content must give the same documents, which key the cache of loaded scenarios
def read_borders(name: str, content: bytes) -> tuple[dict[str, Document], tuple[Diagnostic, ...]]:
    """Parse a GeoJSON file.

    Returns:
        By id, a document for each usable feature, whose data is its entry and whose location is the feature's; and the errors.

    Raises:
        ScenarioError: The file is not GeoJSON.
    """
    source = source_of(name, decoded(content, name))
    found: dict[str, Document] = {}
    faults: list[Diagnostic] = []
    for offset, feature in _features(source):
        place = source.place_at(offset)
        try:
            piece, entry = _entry(feature)
            if piece in found:
                first = found[piece].place(()).line
                raise InvalidFeature(f"the id {piece} is already used in line {first}", "join the two into one MultiPolygon")
            found[piece] = Document(entry, {(): place}, source.lines, {})
        except InvalidFeature as error:
            faults.append(source.fault("bad-border", place, *error.args))
    return found, tuple(faults[:MAX_FAULTS])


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
        remedy = "save the borders as a GeoJSON FeatureCollection of polygons"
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


def _entry(feature: Any) -> tuple[str, dict[str, Any]]:
    """Return a feature's id and its entry. Properties that other programs add are ignored. Raises InvalidFeature."""
    if not isinstance(feature, dict):
        raise InvalidFeature("a feature must be an object", 'write {"type": "Feature", "properties": ..., "geometry": ...}')
    written = feature.get("properties")
    given = written.items() if isinstance(written, dict) else ()
    properties = {key.strip().lower(): value for key, value in given if value not in (None, "")}
    piece = properties.get("id", feature.get("id"))
    if not isinstance(piece, str) or not _ID.fullmatch(piece):
        cause = "this feature has no id" if piece is None else f"{quote(piece)} is not an id: {ID_RULE}"
        raise InvalidFeature(cause, 'give it "properties": {"id": "DDR"}')
    entry = {key: properties[key] for key in ("name", "owner", "within") if key in properties}
    name = entry.get("name")
    for text in name.values() if isinstance(name, dict) else [name]:
        if isinstance(text, str) and (odd := FORBIDDEN.search(text)):
            raise InvalidFeature(
                f"the name of {piece} contains the character U+{ord(odd[0]):04X}", "delete this invisible character"
            )
    if isinstance(entry.get("within"), str):  # the attribute table of a GIS holds no lists
        entry["within"] = entry["within"].replace(",", " ").split()
    return piece, entry | {"outline": in_parts(_well_known_text(piece, feature.get("geometry")))}


def _well_known_text(piece: str, geometry: Any) -> str:
    """Convert a Polygon or MultiPolygon to well-known text. Raises InvalidFeature."""
    kind = geometry.get("type") if isinstance(geometry, dict) else None
    if kind not in ("Polygon", "MultiPolygon"):
        found = "no geometry" if kind is None else f"a geometry of type {quote(kind)}"
        raise InvalidFeature(f"{piece} has {found}", "draw it as a Polygon or a MultiPolygon")
    polygons = [geometry.get("coordinates")] if kind == "Polygon" else geometry.get("coordinates")
    parts = (", ".join(_ring(piece, ring) for ring in _items(piece, polygon)) for polygon in _items(piece, polygons))
    return f"MULTIPOLYGON ({', '.join(f'({part})' for part in parts)})"


def _items(piece: str, value: Any) -> list[Any]:
    """Return a value that must be a list with items. Raises InvalidFeature."""
    if not isinstance(value, list) or not value:
        remedy = "a Polygon is a list of rings, each a list of points: [[[10, 50], [15, 50], [15, 54], [10, 50]]]"
        raise InvalidFeature(f"the coordinates of {piece} are empty or nested wrongly", remedy)
    return value


def _ring(piece: str, ring: Any) -> str:
    """Convert a ring to well-known text, closing it if necessary. Heights are dropped. Raises InvalidFeature."""
    points = []
    for point in _items(piece, ring):
        pair = _items(piece, point)[:2]
        if len(pair) < 2 or any(type(number) not in (int, float) for number in pair):
            raise InvalidFeature(
                f"{piece} has the point {quote(json.dumps(point))}", "a point is two numbers, such as [13.4, 52.5]"
            )
        if not (WEST <= pair[0] <= EAST and abs(pair[1]) <= POLE):
            remedy = "write longitude, then latitude, in degrees; in a GIS, export with the reference system WGS 84 (EPSG:4326)"
            raise InvalidFeature(f"the point {quote(json.dumps(pair))} of {piece} is not on Earth", remedy)
        points.append(f"{round(pair[0], 4):.10g} {round(pair[1], 4):.10g}")
    if len(set(points)) < 3:
        raise InvalidFeature(f"a ring of {piece} has fewer than three different points", "add points, or delete the ring")
    return f"({', '.join(points if points[0] == points[-1] else [*points, points[0]])})"
