"""Keep the places that shipped wars gained in format 7 from an older file that says where those wars are fought.

Merged with the file's own places, they would be more than a fight can have.
"""

from collections.abc import Iterable

from sim.scenario.reader.merged_source import MergedSource

WRITTEN_OUT_IN = 7
WRITTEN_OUT = {"ukraine-intervention": ("invasion_2022", "armenia_attacked_2022", "karabakh_falls_2023", "kursk_2024")}
"""By scenario, the recorded wars that earlier formats gave the default places of a war."""


def drop_later_places(base: MergedSource, own: MergedSource, own_format: object, shipped: Iterable[MergedSource]) -> None:
    """Drop those places from `base` if `own` has an older format, and gives the war other places or another country."""
    for layer in shipped if isinstance(own_format, int) and own_format < WRITTEN_OUT_IN else ():
        for event in WRITTEN_OUT.get(str(layer.data.get("id")), ()):
            places, *sides = (("events", event, "crisis", key) for key in ("places", "target", "in"))
            is_moved = any(own.value(path) not in (None, base.value(path)) for path in (places, *sides))
            if is_moved and base.value(places) == layer.value(places):
                base.drop(places)
