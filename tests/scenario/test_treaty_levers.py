"""The keys `covers` and `force`, beside `voting`."""

import pytest

from sim.narration.levers import describe_cover, describe_force, summarise_force
from sim.rules.engine.run import Run
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_text
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended


def on_the_morrow(lines, world="real-timeline", start="2023-03-01"):
    built = build_at_start(load_text(f"format: 9\nextends: {world}\nstart: {start}\n{lines}\n"))
    run = Run(built, 1)
    [*run.live(run.day + 1)]
    return run.space.world, built.names.organisation(built.scenario.focus), built.names


@pytest.mark.parametrize(
    ("world", "start", "station"),
    [("real-timeline", "2005-01-01", "TJK"), ("siberia", "2013-01-01", "NIC"), ("preserved-ussr", "2010-01-01", "KGZ"),
     ("nato", "2012-01-01", "EST"), ("ecowas", "1995-01-01", "GHA"), ("fourteen-votes", "1962-01-01", "PAN")],
)  # fmt: skip
def test_a_force_has_its_men_readiness_and_station_in_any_alliance(world, start, station):
    tables, focus, names = on_the_morrow(f"force: {{men: 6000, readiness: 0.9, station: {station}}}", world, start)
    assert summarise_force(tables, focus) == (pytest.approx(6000), pytest.approx(0.9), [names.state(station)])


@pytest.mark.parametrize("written", ["none", "None", "no", "0", "{men: 0}"])
def test_a_force_is_abolished_in_any_spelling(written):
    assert describe_force(*on_the_morrow(f"force: {written}")) == "no rapid reaction force"


def test_no_member_gives_more_than_its_army():
    tables, focus, _ = on_the_morrow("force: 1000000")
    assert 100_000 < summarise_force(tables, focus).men < 900_000


def test_the_units_stay_at_home_while_their_station_is_no_member():
    assert "as long as its station is no member: China" in describe_force(*on_the_morrow("force: {station: China}"))


@pytest.mark.parametrize("written", ["[attack, border]", "Border wars", "attack + border", "invasion and border"])
def test_cover_is_read_in_any_spelling(written):
    covered = describe_cover(*on_the_morrow(f"covers: {written}")[:2])
    assert covered.startswith("attacks, border wars and foreign-backed unrest;")


@pytest.mark.parametrize(
    ("lines", "message"),
    [("covers: [atack]", 'did you mean "attack"'), ("force: {men: -3}", "force.men must be a number from 0"),
     ("force: {size: 3}", "men, readiness, station"), ("force: {station: TJX}", "TJK"), ("force: {}", "it says nothing")],
)  # fmt: skip
def test_a_mistake_is_named_at_its_line(lines, message):
    with pytest.raises(ScenarioError, match=rf"(?s):4:\d+: error.*{message}"):
        on_the_morrow(lines)
