"""What `appears` on a day of the span begins on that day, unless an event of the author's own lets it begin."""

from datetime import date
from pathlib import Path

from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.scenario.start_dates import day_of_beginning

MINIMAL = (Path(__file__).resolve().parents[1] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
LATE = Path(__file__).resolve().parents[1] / "worlds" / "late-gamma.yaml"


def there(run: Run, day: date, sort: str = "states") -> list[int]:
    """Which states or organisations exist on the morning after a day."""
    for _ in run.live(day.toordinal() + 1):
        pass
    return list(getattr(run.space.world, sort)["present"])


def test_states_and_organisations_come_about_on_their_day():
    run = Run(build(load(LATE)), 1)
    assert there(run, date(2000, 2, 29), "organisations") == [1, 0]
    assert there(run, date(2000, 3, 1), "organisations") == [1, 1]
    assert there(run, date(2000, 12, 31)) == [1, 1, 0]
    assert there(run, date(2001, 1, 1)) == [1, 1, 1]


def test_an_event_of_the_author_counts_alone():
    later = MINIMAL.replace("stability: {value: 0.6,", "appears: 2001-01-01\n    stability: {value: 0.6,")
    raid = later.index("  raid:"), later.index("  riots:")
    mine = later[: raid[0]] + "  birth:\n    at: 2000-06-01\n    do: [{appear: {state: GAM}}]\n" + later[raid[1] :]
    loaded = load_text(mine)
    assert day_of_beginning(loaded.scenario, "GAM") is None and len(loaded.scenario.events) == 4
    run = Run(build(loaded), 1)
    assert there(run, date(2000, 5, 31)) == [1, 1, 0] and there(run, date(2000, 6, 1)) == [1, 1, 1]


def test_in_the_preserved_union_there_is_a_european_one():
    """Its parent's events let it begin, and were taken out with the memberships."""
    loaded = load("preserved-ussr")
    place = loaded.names.organisation("EU")
    assert there(Run(build(loaded), 1), date(1993, 11, 1), "organisations")[place] == 1
