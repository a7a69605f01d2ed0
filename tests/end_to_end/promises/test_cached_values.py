"""What the world keeps so as not to look it up again equals a fresh look, on any morning of a run: see `layout.NOW`."""

from itertools import islice

import numpy as np
import pytest

from sim.rules.compiler import call
from sim.rules.engine.day import next_wake
from sim.rules.engine.run import Run
from sim.rules.orders.edits import edit
from sim.rules.script.opcodes import BY_HOOK
from sim.rules.script.triggers import earliest_due, first_of
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER, month_start_from
from sim.rules.vocab.readings import AT_DAY
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

STEP = 5
"""Days between two looks: all weekdays come up in turn."""


@pytest.fixture(scope="module", params=[("real-timeline", "scripted"), ("real-timeline", "both"), ("siberia", "scripted")])
def start(request):
    scenario, crises = request.param
    return build(load(scenario), crises=crises)


@pytest.fixture
def mornings(start):
    """The world of one run as it stands on some mornings. It is lived anew for each test: copies of all would fill a gigabyte."""

    def lived():
        run = Run(start, 11)
        for day in range(run.day, run.last_day, STEP):
            for _ in run.live(day):
                pass
            yield run.space

    return lived()


def test_no_measure_with_a_date_is_due_before_the_day_that_is_kept(start, mornings):
    asked = start.setting.asked
    for space in islice(mornings, 1, None):
        is_open = (asked["way"] == AT_DAY) & (space.world.readings["taken"] == 0)
        assert space.world.now["reading_due"][0] == asked["day"][is_open].min(initial=NEVER)


def test_nothing_that_wakes_the_clock_is_due_before_the_day_that_is_kept(mornings):
    for space in mornings:
        assert space.world.now["wake"][0] <= max(call(next_wake, space.world), space.world.now["day"][0])


def test_no_event_is_due_before_the_day_that_is_kept(start, mornings):
    hooked = call(first_of, start.setting, BY_HOOK)
    for space in islice(mornings, 1, None):
        assert space.world.now["events_due"][0] <= call(earliest_due, space.world, hooked)


def test_an_event_is_marked_as_followed_when_one_follows_it(start):
    script = start.setting.script
    assert (start.setting.follows["event"] == script["after"]).all()
    assert set(np.flatnonzero(script["followed"])) == set(script["after"][script["after"] >= 0])


def test_the_seats_that_wait_for_a_date_are_counted(mornings):
    for space in islice(mornings, 1, None):
        status = space.world.seats["status"]
        assert space.world.now["seats_awaited"][0] == np.count_nonzero(np.isin(status, (kinds.SIGNATORY, kinds.LEAVING)))


def test_the_first_of_the_month_that_is_kept_is_the_next_one(mornings):
    for space in islice(mornings, 1, None):
        now = space.world.now[0]
        assert now["month_due"] == call(month_start_from, int(now["day"]))


def test_every_pair_with_something_that_fades_is_listed_once_in_order(mornings):
    for space in islice(mornings, 1, None):
        pairs, states = space.world.pairs, space.world.states.shape[0]
        listed = space.world.fading[: int(space.world.now["pairs_fading"][0])]
        places = listed["first"] * states + listed["second"]
        alive = (pairs["grievance"] != 0.0) | (pairs["debt"] != 0.0) | (pairs["pressure"] != 0.0)
        assert (np.diff(places) > 0).all()
        assert set(np.flatnonzero(alive)) <= set(places.tolist())


def test_while_anybody_is_under_pressure_the_world_says_so(mornings):
    for space in islice(mornings, 1, None):
        assert space.world.now["pressed"][0] or not (space.world.pairs["pressure"] < 0.0).any()


def test_an_edit_of_a_pair_fades_like_anything_else(start):
    run = Run(start, 12)
    for _ in run.live(run.day + 40):
        pass
    quiet = np.argwhere(run.space.world.pairs["debt"] == 0.0)
    first, second = next((int(a), int(b)) for a, b in quiet if a != b)
    assert edit(run.space, "pairs", (first, second), "debt", 0.5) is None
    for _ in run.live(run.day + 40):
        pass
    assert 0.0 < run.space.world.pairs["debt"][first, second] < 0.5
