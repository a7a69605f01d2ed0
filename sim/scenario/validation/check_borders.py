"""Check a scenario's own borders, and the total size of the files that it embeds."""

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.validation.context import ValidationContext

MAX_EMBEDDED = 2_000_000
"""Maximum characters of all borders and pictures. A save holds the scenario as one text, which the reader limits to 4 MB."""


def check_borders(review: ValidationContext) -> None:
    """Check that each region is a valid polygon that takes some land, and that no two take the same land."""
    regions = review.scenario.map.regions
    if not regions:
        return
    from sim.scenario.geography.atlas import (
        shipped_atlas,  # deferred: these import NumPy and Shapely, and few scenarios need them
    )
    from sim.scenario.geography.border_cutting import cut
    from sim.scenario.geography.outline_shapes import invalidity, self_crossing

    known, usable = {*shipped_atlas().pieces, *shipped_atlas().owners}, []
    called = {
        name.casefold(): f"write {piece}" for name, piece in zip(shipped_atlas().names, shipped_atlas().pieces, strict=True)
    }
    for region in regions:
        path, before = ("map", "borders", region.id), len(review.faults)
        if reason := invalidity(region.outline):
            review.error("bad-border", path, f"the outline is invalid: {reason}", "redraw it as a polygon, in degrees")
        for name in region.within:
            if name not in known:
                hint = called.get(name.casefold()) or did_you_mean(name, known) or "the guide lists the pieces of the map"
                review.error("unknown-land", path, f"`within` names {quote(name)}, which the shipped map lacks", hint)
        if len(review.faults) == before:
            usable.append(region)
            if crossing := self_crossing(region.outline):
                hint = "look at the result on the map, or redraw it so that it never crosses itself"
                review.warn("repaired-border", path, f"the outline was repaired: {crossing}", hint)
    if not usable:
        return
    result = cut(tuple(usable))
    for first, second, (east, north) in result.overlaps:
        where = review.written.where(("map", "borders", first))
        message = f"overlaps {first} ({where}) around longitude {east:.2f}, latitude {north:.2f}"
        hint = "give both the same points along their common border, or limit them to different countries with `within`"
        review.error("overlapping-borders", ("map", "borders", second), message, hint)
    for region in usable:
        if region.id in result.landless:
            message = f"the outline encloses no land{' of ' + ', '.join(region.within) if region.within else ''}"
            review.error("bad-border", ("map", "borders", region.id), message, "write each point as longitude, then latitude")


def check_embedded_size(review: ValidationContext) -> None:
    """Check that the borders and pictures fit into a save."""
    scenario = review.scenario
    sizes = {("map", "borders"): sum(len(entry.outline) for entry in scenario.map.borders.values())}
    sizes |= {("bookmarks", name): len(entry.scene) for name, entry in scenario.bookmarks.items()}
    sizes |= {("states", name): len(entry.flag.picture or "") for name, entry in scenario.states.items() if entry.flag}
    if (total := sum(sizes.values())) > MAX_EMBEDDED:
        message = f"the borders and pictures take {total / 10**6:.1f} MB, and a save has room for {MAX_EMBEDDED // 10**6} MB"
        hint = "simplify the outlines, or use fewer or smaller pictures; this is the largest"
        review.error("too-large", max(sizes, key=lambda path: sizes[path]), message, hint)
