"""Loading refuses impossible geography and entries that it would skip, and so does every command that runs a scenario."""

import pytest

from sim.authoring.checks.check import report_text
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.scenario.load import examine_text, load, load_text
from sim.scenario.models.battlefields import sites_of
from sim.scenario.models.fronts import Country
from sim.utils.input_warnings import InputWarning

pytestmark = pytest.mark.extended

HEAD = "format: 9\nextends: real-timeline\nstart: 2023-03-01\n"
WAR = "events: {war: {at: 2023-05-01, crisis: {kind: aggression, target: KAZ, by: CHN, places: {%s}}}}"
GATE = "gate: {kind: crossing, at: [80.38, 44.22], km: 2}, "


def axis(via, at="[79.8, 44.14]", side="CHN", second=""):
    towns = f"front_towns: {{koktal: {{name: Көктал, at: {at}}}}}"
    return f"states: {{KAZ: {{{towns}, approaches: {{{side}: [{{km: 27, via: [{via}]}}{second}]}}}}}}"


def faults_of(lines):
    return examine_text(HEAD + lines, "mine.yaml").faults


WARNINGS = [
    (axis("zharkent, koktal, almaty", "[97.8, 44.14]"), "misplaced", "km outside KAZ", "`at`"),
    (axis("zharkent, koktal, almaty", "[69.8, 44.14]"), "misplaced", "through koktal", "order"),
    (axis("zharkent, koktal", "[44.14, 79.8]"), "swapped-coordinates", "if swapped", "[79.8, 44.14]"),
    (axis("almaty, shelek, zharkent"), "misplaced", "begins at almaty", "[zharkent, shelek, almaty]"),
    (axis("aktau, zhetybay"), "misplaced", "begins at aktau", "near the border"),
    (axis("astana", side="sea"), "misplaced", "from the sea", "near the border"),
    ("states: {KAZ: {front_towns: {zharkent: {at: [76.3, 43.9]}}}}", "misplaced", "begins at zharkent", "`at`"),
    ("bases: {b: {name: B, host: ARM, holder: RUS, since: 2023-04-01, personnel: 9, at: [54, 40]}}", "misplaced", "ARM", "`at`"),
    (WAR % (GATE + "b: {kind: town, at: [97.8, 64.1], behind: gate}"), "misplaced", "outside KAZ and CHN", "`at`"),
    (WAR % (GATE + "farms: {kind: villages, behind: gate}"), "misplaced", "lies at the capital", "`km`"),
    (axis("Zharkent, Koktal"), "unusable-approach", "is ignored", "[zharkent, koktal]"),
    (axis("zharkent, koktal, shelek, almaty", second=", {km: 11, via: [dostyk, usharal]}"), "unusable-approach", "room", "two"),
    ("states: {KAZ: {front_towns: {almaty: {name: Verny, at: [76.9, 43.24]}}}}", "unused-town", "under `towns`", "move"),
]  # fmt: skip


@pytest.mark.parametrize(("lines", "code", "cause", "remedy"), WARNINGS)
def test_loading_refuses_once_with_line_cause_and_remedy(lines, code, cause, remedy):
    (fault,) = examine_text(HEAD + lines, "mine.yaml").refusals
    assert (fault.key, *fault.place[:2]) == (code, "mine.yaml", 4)
    assert cause in fault.message and remedy in fault.suggestion


def test_an_axis_that_is_somewhat_shorter_than_on_the_map_runs_as_written_and_says_so():
    with pytest.warns(InputWarning, match="not 27 km"):
        loaded = load_text(HEAD + axis("koktal", "[79.0, 43.9]"))
    assert [one.key for one in loaded.warnings] == ["short-approach"]


@pytest.mark.parametrize(
    ("lines", "remedy"),
    [
        (axis("koktal", "[79,8, 44,05]"), "write [79.8, 44.05]"),
        (axis("koktal", "[79,8; 44,14]"), "write [79.8, 44.14]"),
        (axis("koktal", "[79, 8, 44]"), "two numbers"),
        (axis("koktal", "[44.14° N, 79.8° W]"), "write [-79.8, 44.14]"),
        (axis("koktal", "{lat: 44.14, lon: 79.8}"), "write [79.8, 44.14]"),
        (axis("Көктал"), "write koktal"),
        (axis("ｋoktal"), "write koktal"),  # noqa: RUF001
        (axis("a, b, c, d, e, f"), "at most 5 items"),
        ("states: {KAZ: {front_towns: {almaty: {terrain: rugged}}}}", "under `towns`"),
        ("organisations: {NATO: {until: 2024-01-01}}", "members(NATO), at: 2024-01-01"),
        ("events: {e: {at: 2024-01-01, dissolve: NATO}}", "members(NATO)"),
        ("events: {e: {at: 2024-01-01, do: [{dissolve: {state: NATO}}]}}", "members(NATO)"),
        ("events: {e: {at: 2024-01-01, do: [{leave: {organisation: NATO, state: all}}]}}", "members(NATO)"),
    ],
)
def test_an_error_has_the_remedy_that_works(lines, remedy):
    assert remedy in faults_of(lines)[0].render()


def test_an_entry_is_skipped_if_the_author_ignores_it():
    assert not load_text(f"{HEAD}# article4: ignore[unusable-approach] for later\n{axis('Zharkent, koktal')}").warnings


def test_a_place_without_a_position_lies_between_its_neighbours():
    lines = WAR % (GATE + "farms: {kind: villages, behind: gate}, market: {kind: town, at: [80.0, 44.22], behind: farms}")
    loaded = load_text(HEAD + lines)
    assert [site.km for site in sites_of(loaded.scenario, loaded.scenario.events["war"].crisis)] == [2, 15, 15]
    assert not loaded.warnings


def test_the_towns_behind_a_removed_one_stay_as_far_from_the_border():
    whole, cut = (load_text(HEAD + lines) for lines in ("", "remove: [states.KAZ.front_towns.zharkent]"))
    way = 27 + Country(whole.scenario.states, "KAZ").km("zharkent", "shelek")
    assert cut.scenario.states["KAZ"].approaches["CHN"][0].km == round(way) and not cut.warnings


@pytest.mark.parametrize("name", ["real-timeline", "siberia", "union-1996"])
def test_the_copy_of_a_shipped_scenario_is_not_refused_for_its_geography(name):
    assert examine_text(flat_scenario(load(name)).decode()).refusals == ()


def test_only_the_full_check_has_the_note_on_later_bookmarks():
    text = "format: 9\nextends: real-timeline\nevents: {e: {at: 1996-01-01, do: [{shift: {stability: RUS, by: 0.1}}]}}"
    report = report_text(text, "mine.yaml")
    assert any("bookmarks" in note for note in report.notes) and not report.brief_notes
