"""Distances on the globe."""

import math

EARTH_RADIUS = 6371.0
"""In km, for the sphere of equal volume."""


def great_circle(latitude: float, longitude: float, other_latitude: float, other_longitude: float) -> float:
    """Length of the great circle between two places (radians) in km, by the haversine formula (Sinnott 1984).

    The result is rounded to the metre, because the last bits of sin, cos and asin differ between systems.
    """
    across = math.sin((other_latitude - latitude) / 2.0) ** 2
    along = math.cos(latitude) * math.cos(other_latitude) * math.sin((other_longitude - longitude) / 2.0) ** 2
    return round(2.0 * EARTH_RADIUS * math.asin(math.sqrt(min(1.0, across + along))), 3)
