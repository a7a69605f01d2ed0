"""Give the states of a scenario their land from a published map.

The map is reduced to its differences from the shipped atlas. Whole pieces are added to `map.shown_as`, so that they keep their
ids for effects such as `split`, and parts of pieces become entries of `map.borders`. A save holds only this result.
"""

import marshal
from collections.abc import Container, Iterable
from functools import reduce
from pathlib import Path
from typing import Any, NamedTuple

import shapely

from sim.scenario.errors import Diagnostic
from sim.scenario.geography import border_fitting, outline_shapes
from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.geography.border_fitting import NOBODY, shares_of
from sim.scenario.geography.feature_matching import StateMatcher, label_of
from sim.scenario.geography.foreign_columns import names_of
from sim.scenario.geography.outline_shapes import GRID, SLIVER, Shape, invalidity, land_of, pieces_under, polygons_of, shape_of
from sim.scenario.reader.attachments import BORDERS
from sim.scenario.reader.cache import stored_on_disk
from sim.scenario.reader.document import Document, as_mapping
from sim.scenario.reader.geojson import MANY_COUNTRIES, Feature, in_parts
from sim.scenario.reader.merged_source import MergedSource
from sim.utils.countries.known_states import ids_by

SHOWN = 5
"""Maximum number of names in one list of the note. The rest are counted."""
ISLAND = 5.0
"""A nameless feature of fewer square degrees is taken as an island of whoever is nearest."""


class Division(NamedTuple):
    """What a map gives to its claimants."""

    shares: dict[int, dict[str, bytes | None]]
    """For each piece that is claimed, the land of each claimant as well-known binary, or None for the whole piece."""
    repeated: list[str]
    """The names of features that cover much the same land as another of the same name."""


def apply_published_map(written: MergedSource, document: Document, newer: Container[str]) -> list[Diagnostic]:
    """Add the land of a published map to a merged scenario, with one note on what was used.

    Args:
        written: The scenario, which is changed. It is not validated yet.
        document: The file, whose data are its features.
        newer: The entries of `map.borders` that stay in any case. An inherited one gives way to the feature of its state.

    Returns:
        The errors and warnings about the file as a whole.
    """
    entry, states = written.data["map"], as_mapping(written.data.get("states"))
    if not isinstance(entry.get("shown_as", {}), dict):
        return []  # validation reports it
    features: tuple[Feature, ...] = document.data
    matcher = StateMatcher({id: names_of(state) for id, state in states.items()})
    claimants = tuple(matcher.state_of(feature) or _own_id(feature) for feature in features)
    skipped = [label_of(feature) for feature, claimant in zip(features, claimants, strict=True) if not claimant]
    if not any(claimants):
        message = f"no feature has the name or code of a state; the file has {_listed(skipped) or 'no names'}"
        hint = 'give a feature the id of its state, as in "properties": {"id": "DDR"}'
        fault = document.fault("bad-border", (), message, hint, severity="warning" if entry["borders"] else "error")
        written.warnings += (fault,)  # so that `check` does not also report each state without land
        return [fault]
    division = _stored_division([(id, label_of(one), one.outline) for id, one in zip(claimants, features, strict=True)])
    entry = entry | {"borders": {id: one for id, one in entry["borders"].items() if id in newer or id not in claimants}}
    whole, parts = _changes(division, entry, states)
    shown_as = dict(entry.get("shown_as", {}))
    for piece, state in whole.items():
        if isinstance(own := shown_as.get(state, []), list):
            shown_as[state] = [*own, piece]
    borders = dict(entry["borders"])
    for claimant, own in parts.items():
        feature, id = features[claimants.index(claimant)], f"{claimant}-REST" if claimant in borders else claimant
        area = shapely.MultiPolygon(polygons_of(shapely.union_all(list(own.values()), grid_size=GRID)))
        borders[id] = {"owner": claimant, "within": list(own), "outline": in_parts(shapely.to_wkt(area, rounding_precision=4))}
        if name := states[claimant].get("name") if as_mapping(states.get(claimant)) else label_of(feature):
            borders[id]["name"] = name
        written.origins[(*BORDERS, id)] = (Document(borders[id], {(): feature.place}, document.lines, {}), (*BORDERS, id))
    written.data["map"] = entry | {"shown_as": shown_as, "borders": borders}
    told = {
        "land goes to": _listed([*parts, *whole.values()]),
        "no feature was found for": _listed(id for id in states if id not in claimants and id not in borders),
        "another state has the land of": _listed(piece for piece in whole if piece in states and piece not in claimants),
        "skipped:": _listed(skipped),
    }
    count = f"map.borders: {len(features) - len(skipped)} of {len(features)} features are used"
    written.notes += ("; ".join([count, *(f"{words} {names}" for words, names in told.items() if names)]),)
    if not division.repeated:
        return []
    message = f"the file has several outlines of the same land for {_listed(division.repeated)}, and all are used"
    hint = "if they are the borders of different years, export only those of one date"
    return [document.fault("repeated-outline", (), message, hint, severity="warning")]


def _own_id(feature: Feature) -> str:
    """Return the country or new piece that a feature of no state asks for with its id, or `NOBODY`."""
    return ids_by("iso2").get(feature.id.casefold(), feature.id) if feature.id else NOBODY


def _stored_division(features: list[tuple[str, str, str]]) -> Division:
    """Return `_divided` from the disk cache, because a map of the world takes seconds."""
    code = [Path(str(file)).read_bytes() for file in (__file__, border_fitting.__file__, outline_shapes.__file__)]
    key = b"".join([*code, shipped_atlas().lines.points.tobytes(), repr((shipped_atlas().pieces, features)).encode()])
    return Division(*marshal.loads(stored_on_disk(key, lambda: marshal.dumps(tuple(_divided(features))))))


def _divided(features: list[tuple[str, str, str]]) -> Division:
    """Divide the pieces among features, each a claimant, a name and an outline. Skipped ones show where a claim ends."""
    groups: dict[tuple[str, str], list[Shape]] = {}
    for claimant, label, outline in features:
        shape = shape_of(outline)
        if claimant or label or shape.area > ISLAND:
            groups.setdefault((claimant, label), []).append(shape)
    division, lands = Division({}, []), []
    for (claimant, label), shapes in groups.items():
        lands.append((claimant, land := reduce(shapely.union, shapes)))
        if claimant and shapely.area(shapes).sum() > 1.5 * land.area:
            division.repeated.append(label)
    tree = shapely.STRtree([land for _, land in lands])
    for piece in pieces_under(land for claimant, land in lands if claimant):
        meeting = [lands[index] for index in sorted(tree.query(land_of(piece), predicate="intersects"))]
        shares = shares_of(piece, meeting, len(features) >= MANY_COUNTRIES)
        division.shares[piece] = {claimant: land.wkb if len(shares) > 1 else None for claimant, land in shares.items()}
    return division


def _changes(
    division: Division, entry: dict[str, Any], states: dict[str, Any]
) -> tuple[dict[str, str], dict[str, dict[str, Shape]]]:
    """Return the new owners of whole pieces, and each claimant's parts by piece. What the scenario assigns or draws stays."""
    base = shipped_atlas()
    lists = entry.get("shown_as", {}) | {
        id: as_mapping(land).get("pieces") for id, land in as_mapping(entry.get("lands")).items()
    }
    assigned = {str(piece): owner for owner, pieces in lists.items() if isinstance(pieces, list) for piece in pieces}
    whole: dict[str, str] = {}
    parts: dict[str, dict[str, Shape]] = {}
    # Countries come first, because their regions follow them.
    for index in sorted(division.shares, key=lambda index: base.pieces[index] != base.owners[index]):
        piece, country, shares = base.pieces[index], base.owners[index], division.shares[index]
        holder = assigned.get(piece) or assigned.get(country) or whole.get(country, country)
        keepers = {NOBODY, holder, *([] if country in whole else [country]), *([] if piece in states else [piece])}
        others = {id: shapely.from_wkb(land) if land else land_of(index) for id, land in shares.items() if id not in keepers}
        if len(others) == len(shares):  # the largest share keeps the piece's id
            heir = max(others, key=lambda claimant: others[claimant].area)
            if piece in assigned and (len(shares) == 1 or heir == piece):
                del others[heir]
            elif heir in states and piece not in assigned:
                whole[piece] = heir
                del others[heir]
        for claimant, land in others.items():
            drawn = (_drawn_in(one, piece, country) for one in entry["borders"].values())
            left = reduce(shapely.difference, filter(None, drawn), land)
            if left.area > min(SLIVER, land.area / 2):
                parts.setdefault(claimant, {})[piece] = left
    return whole, parts


def _drawn_in(border: object, *lands: str) -> Shape | None:
    """Return the shape of an entry of `map.borders` if it is usable and may take from one of some lands."""
    outline, within = as_mapping(border).get("outline"), as_mapping(border).get("within")
    if within and isinstance(within, list) and not any(land in within for land in lands):
        return None
    text = "".join(map(str, outline)) if isinstance(outline, list) else str(outline)
    return None if invalidity(text) else shape_of(text)


def _listed(names: Iterable[str]) -> str:
    different = list(dict.fromkeys(filter(None, names)))
    return ", ".join(different[:SHOWN]) + (f" and {len(different) - SHOWN} more" if len(different) > SHOWN else "")
