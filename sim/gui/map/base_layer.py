"""The data for the map's base layer: owners, controllers, state colours, allies and fronts.

It is a plain value, independent of pygame and the simulation. Equal values give the same image, so the image is rendered again
only when the value changes.
"""

from dataclasses import dataclass, field
from functools import cached_property

from sim.gui.map.atlas import SEA
from sim.gui.map.territory_styles import WASTELAND, Look, membership
from sim.scenario.models.maps import Regions

COAST, INNER, ALLIED, INTERNATIONAL, FRONT, REPUBLIC, UNION_BORDER, ERASED = range(8)
"""Classes of lines."""
THE_UNION, NOBODY = "(union)", "(wasteland)"
"""Stand-ins for a state's id, which cannot contain brackets: the scenario's union as a whole, and all wasteland."""


@dataclass(frozen=True)
class BaseLayer:
    """The colours and borders of one moment."""

    owners: tuple[str, ...]
    """Owner of each piece of the atlas: a state's id."""
    holders: tuple[str, ...]
    """De facto controller of each piece; the owner if it is undisputed."""
    looks: tuple[tuple[str, Look], ...]
    """The style of each state; unlisted states use `plain`."""
    plain: Look = field(default_factory=lambda: membership()["neutral"])
    allied: frozenset[str] = frozenset()
    """Members of the alliance in focus: borders between them are light, and a halo surrounds them."""
    fronts: frozenset[frozenset[str]] = frozenset()
    """Pairs of states at war. Their shared border is drawn as a front."""
    regions: Regions = ()
    """The pieces that the scenario draws itself."""
    united: frozenset[str] = frozenset()
    """Members of the scenario's union. They share one shade, one outer border and one name."""

    @cached_property
    def wholes(self) -> dict[str, str]:
        """Map the members of the union to `THE_UNION` and wastelands to `NOBODY`. Other states stand alone and are left out."""
        wastes = (state for state, look in self.looks if look.key == WASTELAND.key)
        return dict.fromkeys(wastes, NOBODY) | dict.fromkeys(self.united, THE_UNION)

    def merged(self, states: tuple[str, ...]) -> tuple[str, ...]:
        """Return `states` with each replaced by the whole of which it is drawn as a part."""
        return tuple(self.wholes.get(state, state) for state in states)

    def look(self, state: str) -> Look:
        """Return the style of a state's territory."""
        return dict(self.looks).get(state, self.plain)

    def line_class(self, left: int, right: int) -> int:
        """The class of a line by the pieces on its sides."""
        if SEA in (left, right):
            return COAST
        a, b = self.holders[left], self.holders[right]
        wholes = (self.wholes.get(a), self.wholes.get(b))
        if wholes == (NOBODY, NOBODY):
            return ERASED
        if a == b:
            return INNER if self.owners[left] == self.owners[right] else INTERNATIONAL
        if frozenset((a, b)) in self.fronts:
            return FRONT
        if THE_UNION in wholes:
            return REPUBLIC if wholes[0] == wholes[1] else UNION_BORDER
        return ALLIED if a in self.allied and b in self.allied else INTERNATIONAL
