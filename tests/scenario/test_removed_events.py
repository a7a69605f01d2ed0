"""A shipped world that takes an event out does not silently lose those that ask whether it has happened."""

import re

import pytest

from sim.scenario.load import examine
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("world", shipped())
def test_no_event_waits_for_one_that_was_taken_out(world):
    """The worlds of June 2010 put their law in the place of that of December, and so nobody was asked to ratify it."""
    examined = examine(world)
    removed = {cut.path[1] for cut in examined.layers[-1].cuts if cut.by[0] == "remove" and cut.path[:-1] == ("events",)}
    waiting = {
        name: asked
        for name, event in examined.written.data.get("events", {}).items()
        for asked in re.findall(r"(?<!not )fired\(([\w-]+)\)", str(event.get("requires", "")))
        if asked in removed
    }
    assert not waiting
