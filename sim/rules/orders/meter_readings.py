"""A state's three meters, as Python reads them from the world (`sim.rules.living_history.meters`)."""

from typing import NamedTuple

from sim.rules.living_history.meters import FULL, MIDDLE_RISK, STEEPNESS, all_meters
from sim.rules.world.layout import Setting, World


class Meters(NamedTuple):
    """Threat, Home and Trust, each from 0 to 100, or a change of them."""

    threat: float
    home: float
    trust: float

    def since(self, before: "Meters") -> "Meters":
        """Return the change from an earlier reading."""
        return Meters(self.threat - before.threat, self.home - before.home, self.trust - before.trust)


def risk_of(points: float) -> float:
    """Return the yearly risk that a reading of Threat stands for. For Home, pass 100 less the reading."""
    if not 0.0 < points < FULL:
        return float(points > 0.0)
    odds = MIDDLE_RISK / (1.0 - MIDDLE_RISK) * (points / (FULL - points)) ** (1.0 / STEEPNESS)
    return odds / (1.0 + odds)


def read_meters(world: World, setting: Setting, state: int) -> Meters:
    """Return the meters of the state with this index. The world must be writable, but is left unchanged."""
    return Meters(*map(float, all_meters(world, setting, state)))
