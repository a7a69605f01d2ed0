"""Signs stay where their places lie, none on another."""

from sim.gui.kit.boxes import Box
from sim.gui.map.marker_layout import separate_markers

FREE = Box(0, 0, 1200, 800)


def around(x, y, half=20.0):
    return Box(x - half, y - half, 2 * half, 2 * half)


def test_signs_that_have_room_stay_where_they_are():
    signs = [around(600, 400), around(640.5, 400), around(600, 445)]
    assert separate_markers(signs, FREE) == signs


def test_what_is_south_of_a_town_stays_south_of_it():
    """Two towns, one below the other, and a third to the west: they give way by no more than their signs need."""
    signs = [around(600, 400), around(602, 415), around(570, 401)]
    north, south, west = separate_markers(signs, FREE)
    assert south.y >= north.bottom - 0.1 and west.right <= north.x + 0.1
    assert all(abs(a.x - b.x) < 40 and abs(a.y - b.y) < 40 for a, b in zip(signs, (north, south, west), strict=True))


def test_two_places_at_one_spot_are_both_seen():
    one, other = separate_markers([around(600, 400), around(600, 400)], FREE)
    assert one.common(other).w * one.common(other).h < 1.0
