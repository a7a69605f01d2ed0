"""The map under a card shows the place that the card is about, wherever in the country that lies."""

from types import SimpleNamespace

import pytest

from sim.gui.map.framing import framing_of
from sim.gui.map.view import MapView
from sim.gui.screens.cards.card_map import CardMap
from sim.scenario.load import load

BLAGOVESHCHENSK, NEW_YORK = (127.5, 50.3), (-74.0, 40.7)


@pytest.mark.parametrize(("spot", "is_there"), [(BLAGOVESHCHENSK, True), (NEW_YORK, False)], ids=["the far east", "overseas"])
def test_the_map_goes_to_a_card_that_it_reaches(spot, is_there):
    view = MapView(framing_of(load("real-timeline").scenario).kind)
    assert CardMap(None, SimpleNamespace(map=view), None).reaches(spot) == is_there
    view.close()
