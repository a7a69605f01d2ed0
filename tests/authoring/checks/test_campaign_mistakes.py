"""Mistakes in the sections of a campaign are reported with their place, cause and remedy."""

import json
import shutil
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.authoring.checks.trial_options import DynamicCheckOptions

pytestmark = pytest.mark.extended

EXAMPLE = Path(__file__).resolve().parents[3] / "docs" / "examples" / "warsaw-pact"
CHOICE = """
events:
  fork:
    at: 1995-01-01
    do: [{choice: {state: POL, title: Which, options: {east: {title: East, do: [{shift: {treasury: POL, by: 1}}]}, west: {title: West}}}}]
"""  # noqa: E501
MISTAKES = [
    # the sections of a mod, the code, a part of the cause, a part of the remedy
    ("states: {SUN: {lift: 1}}\nroutes: {sea: {name: Sea, from: SUN, to: [DDR], days: 3, through: [QQQ]}}",
     "unknown-state", 'no state "QQQ"', "declare it under `states`"),
    ("stocks: {oil: {name: Oil, state: POL, amount: 1, capacity: 1}}\nindicators: {a: {label: A, expression: stock(fuel)}}",
     "unknown-stock", 'no stock "fuel"', "declare it under `stocks`, or use oil"),
    ("budgets: {fund: {name: Fund, payer: SUN, revenue: 2, contributions: {SUN: 10, POL: 5}}}",
     "pays-itself", "SUN holds this budget", "`revenue: 12`"),
    ("budgets: {fund: {name: Fund, payer: SUN, contributions: {POL: 5000000}}}", "wrong-unit", "plain USD", "write 5"),
    ("garrisons: {west: {name: West, location: POL, commander: SUN, troops: 9, pay: 30000000}}", "wrong-unit", "USD", "write 30"),
    ("bases: {legnica: {at: [51.21, 16.16]}}", "swapped-coordinates", "from the capital of POL", "write [16.16, 51.21]"),
    ("states: {POL: {towns: {gdansk: {at: [54.35, 18.65]}}}}", "swapped-coordinates", "18.65 north", "write [18.65, 54.35]"),
    ("bookmarks: {hot-summer: {places: {Legnica: [51.21, 16.16]}}}", "swapped-coordinates", "nearest", "write [16.16, 51.21]"),
    ("events: {leipzig: {crisis: {places: {ring: {kind: city, at: [51.3, 12.4]}}}}}", "swapped-coordinates", "DDR", "[12.4, "),
    ("cards: {legnica: {place: Szczecin}}", "unknown-town", '"Szczecin"', "bookmarks.hot-summer.places"),
    ("cards: {legnica: {answers: {alow: {days: 3}}}}", "nothing-to-change", 'the answer "alow"', 'did you mean "allow"?'),
    ("endings: {a: {title: A}, b: {title: B, condition: ended(DDR)}, c: {title: C}}",
     "ending-never-holds", "endings.a: this ending has no condition and always matches, so b, c", "give it an `if`"),
    (CHOICE + "expect: {e: {share: ended(DDR), at_most: 1, set: [choices.fork=eest]}}",
     "unknown-name", 'no option "eest"', "east"),
    (CHOICE + "expect: {e: {share: ended(DDR), at_most: 1, set: [choices.frok=east]}}", "unknown-event", '"frok"', "fork"),
    ("measures: {m: {title: M, unit: '1', expression: 1 + flag(round-table)}}", "wrong-sort", "is a boolean",
     "`(1 if flag(round-table) else 0)`"),
]  # fmt: skip


@pytest.fixture
def world(tmp_path):
    return shutil.copytree(EXAMPLE, tmp_path / "warsaw-pact")


def mod_of(world: Path, sections: str) -> Path:
    (file := world.with_name("mod.yaml")).write_text(f"format: 3\nid: mod\ntitle: Mod\nextends: warsaw-pact\n{sections}\n")
    return file


def faults(path: Path, trial: DynamicCheckOptions | None = None) -> list:
    return [finding.fault for finding in report(path, trial=trial).findings]


@pytest.mark.parametrize(("sections", "code", "cause", "remedy"), MISTAKES, ids=[f"{one[1]} {one[2]}"[:40] for one in MISTAKES])
def test_a_mistake_gets_one_message_in_the_authors_file(world, sections, code, cause, remedy):
    (fault,) = faults(mod_of(world, sections))
    assert (fault.key, Path(fault.place.file).name) == (code, "mod.yaml")
    assert cause in fault.message and remedy in fault.suggestion


def test_runs_report_an_ending_that_none_of_them_has(world):
    endings = "endings: {rich: {title: A, condition: gdp(POL) > gdp(USA)}, no: {title: B, condition: year < 0}, rest: {title: C}}"
    found = faults(mod_of(world, endings), DynamicCheckOptions(runs=3))
    assert [(fault.key, fault.path[1]) for fault in found if fault.key.startswith("ending-")] == [
        ("ending-never-holds", "no"),
        ("ending-never-seen", "rich"),
    ]


def redraw(world: Path, swapped: bool = False, **properties) -> None:
    borders = json.loads((EXAMPLE / "borders.geojson").read_text(encoding="utf-8"))
    (feature,) = borders["features"]
    feature["properties"] |= properties
    feature["geometry"]["coordinates"] = [[point[::-1] if swapped else point for point in feature["geometry"]["coordinates"][0]]]
    (world / "borders.geojson").write_text(json.dumps(borders))


@pytest.mark.parametrize(
    ("changes", "code", "remedy"),
    [
        ({"swapped": True, "within": None}, "swapped-coordinates", "longitude, then latitude"),
        ({"within": ["Germany"]}, "unknown-land", "write DEU"),
        ({"id": "GDR"}, "no-land", "if the outline GDR is meant for DDR"),
        ({"id": None, "within": None, "name": "Gaul"}, "bad-border", "the id of its state"),
        ({"id": None}, "bad-border", '"properties"'),
    ],
)
def test_a_mistake_in_the_borders_gets_one_message(world, changes, code, remedy):
    redraw(world, **changes)
    (fault,) = faults(world)
    assert fault.key == code and remedy in fault.suggestion


def test_each_version_of_an_unusable_file_gets_its_own_message(world):
    picture = world / "pictures" / "shipyard.jpg"
    picture.write_text("not a picture")
    assert [fault.key for fault in faults(world)] == ["bad-picture"]
    picture.unlink()
    assert [fault.key for fault in faults(world)] == ["missing-file"]
