"""What a reader of a comparison is told: the change, the main result in natural units, and the chain of consequences."""

import json
import re
import shutil
import sys
from datetime import date
from pathlib import Path

import numpy as np
import pytest

sys.path.insert(0, str(Path(__file__).parents[2] / "experiments" / "batch"))

from experiments.batch.batch_world import MINIMAL

from sim import lab
from sim.cli.app import run_command_line
from sim.experiments.comparison.chain import Pair, consequences, typical_pair, unmatched
from sim.experiments.comparison.changes import changed_events, scenario_changes
from sim.experiments.comparison.divergence import differences
from sim.experiments.comparison.milestones import CRISIS, Milestone, MilestoneReader
from sim.experiments.comparison.outcomes import Outcome
from sim.experiments.formatting.charts import IntervalRow, Panel, forest_panels
from sim.experiments.pages.figures import write_figures
from sim.experiments.pages.report import drawings_of, page
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.utils.input_warnings import InputWarning

pytestmark = pytest.mark.extended

BASE = (
    MINIMAL.read_text(encoding="utf-8")
    .replace("crisis: {kind:", "crisis: {clarity: 0.7, kind:")  # cases so clear that one gets the same answer in every run
    .replace("kind: aggression,", "kind: aggression, delimited: true,")
    + """
  rising:
    title: "A rising in <b>Gamma</b>"
    at: 2001-09-01
    requires: "fired(elections)"
    crisis: {kind: unrest, target: GAM, intensity: 0.3, external: 0.1}
  departure: {at: 2001-10-01, requires: "fired(elections)", do: [{leave: {organisation: PACT, state: BET}}]}
measures:
  stays: {title: "Beta stays", unit: share, expression: "member(BET, PACT)"}
"""
)
POSTPONED = BASE.replace("id: minimal", "id: postponed").replace(
    "measures:", '  delay: {title: "The election is called off", at: 2001-02-01, do: [{cancel: {event: elections}}]}\nmeasures:'
)
DAY = date(2000, 1, 1).toordinal()


def forest(title, rows):
    return forest_panels(title, [Panel("", rows)])


@pytest.fixture(scope="module")
def compared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("compared")
    for name, text in (("base", BASE), ("postponed", POSTPONED)):
        (folder / f"{name}.yaml").write_text(text, encoding="utf-8")
    command = ["compare", str(folder / "base.yaml"), str(folder / "postponed.yaml"), "--runs", "12", "--jobs", "1"]
    command += ["--out", str(folder / "out")]
    assert run_command_line([*command, "--quiet"]) == 0
    return folder / "out", command


def in_order(text, *parts):
    places = [text.index(part) for part in parts]
    return places == sorted(places)


def test_the_terminal_opens_with_the_change_and_the_main_result_in_titles(compared, capsys):
    assert run_command_line([*compared[1], "--partings", "100"]) == 0
    answer, _, text = capsys.readouterr().out.partition("in detail")
    assert in_order(answer, "Changed: The election is called off", "Beta leaves the Pact", "A rising in <b>Gamma</b>")
    assert in_order(
        text, "Added (2001-02-01): The election is called off", "Cancelled: Beta: a new leader takes office", "Main result"
    )
    assert in_order(text, "Main result", "Gamma</b> (2001): from 100 % to 0 %", "Beta stays: from 0 % to 100 %", "date order")
    assert not re.search("members_end|granted_|Something happens", text)


def test_the_page_opens_with_the_change_and_keeps_scenario_text_as_text(compared):
    text = page(compared[0])
    assert in_order(text, "What was changed", "Beta stays: from 0 % to 100 %", "Chain of consequences", "A typical pair")
    assert "<b>Gamma" not in text and "&lt;b&gt;Gamma" in text
    assert {"against-postponed", "consequences-postponed"} <= drawings_of(compared[0]).keys()


def test_the_chain_lists_governments_crises_and_memberships_in_date_order(compared):
    found = json.loads((compared[0] / "consequences.json").read_text(encoding="utf-8"))["others"]["postponed"]
    assert [(one["date"], one["category"], one["value"], one["is_change"]) for one in found["chain"]] == [
        ("2001-03-01", "government", -1.0, True),
        ("2001-09-01", "crisis", -1.0, False),
        ("2001-10-01", "membership", -1.0, False),
    ]
    first = found["typical"]["lines"][0]
    assert (first["text"], first["in_second"], first["is_change"]) == ("The election is called off", True, True)
    reasons = {line["text"]: line["why"] for line in found["typical"]["lines"]}
    assert (
        reasons["A rising in <b>Gamma</b>"]
        == reasons["Beta leaves the Pact"]
        == "(Its condition fired(elections) no longer holds)"
    )


def test_finished_folders_still_show_the_change_and_the_crises_and_say_what_is_not_traced(compared, tmp_path):
    folders = [str(compared[0] / name) for name in ("minimal", "postponed")]
    assert run_command_line(["compare", *folders, "--quiet", "--out", str(tmp_path)]) == 0
    assert in_order(page(tmp_path), "The election is called off", "Gamma&lt;/b&gt; (2001): from 100 % to 0 %", "Beta stays</td>")
    assert "Beta is a member at the end: from 0 % to 100 %" in page(tmp_path) and "Beta stays: from" not in page(tmp_path)
    assert "Paths, governments, membership and assumed parameters are traced only when" in page(tmp_path)
    assert in_order(page(tmp_path), "none was traced to the change", "result folders do not store", "Events before and after")
    assert "Differences whose path was not traced" in page(tmp_path) and "Consequences, in date order" not in page(tmp_path)


def test_a_comparison_from_before_scenario_copies_says_that_the_change_is_unknown(compared, tmp_path):
    old = shutil.copytree(compared[0], tmp_path / "old", ignore=shutil.ignore_patterns("consequences.json", "scenario-used"))
    assert in_order(page(old), "their differences cannot be listed", "is a member at the end: from 0 % to 100 %")


def test_the_first_divergence_is_not_the_change_itself_and_no_line_is_a_placeholder():
    first, second = (build(load_text(text)) for text in (BASE, POSTPONED))
    assert changed_events(first.scenario, second.scenario) == {"delay", "elections"}
    lines = list(differences(first, second, 1))
    assert lines[0].date > date(2001, 3, 1)
    assert "A rising in <b>Gamma</b>" in [line.text for line in lines]
    assert not [line for line in lines if "omething happens" in line.text]


def test_changes_name_values_before_and_after_and_ignore_texts():
    overrides = ("states.BET.stability=0.9", "events.riots.at=2000-11-15", "parameters.vote_habit=0.9", "events.raid.note=x")
    changes = {one.path: one.text for one in scenario_changes(load(MINIMAL).scenario, load(MINIMAL, overrides).scenario)}
    assert changes.pop("states.BET.stability") == "Beta: stability from 0.5 to 0.9"
    assert changes.pop("events.riots.at") == "Changed: Beta: unrest (on 2000-11-15 instead of 2000-10-01)"
    assert re.fullmatch(r"Parameter vote_habit \(.+\) from [\d.]+ to 0.9", changes.pop("parameters.vote_habit"))
    assert not changes


def test_a_changed_list_shows_only_the_items_that_differ():
    shorter = load_text(BASE.replace("      - shift: {opinion: [BET, PACT], by: -0.05}\n", ""))
    (change,) = scenario_changes(load_text(BASE).scenario, shorter.scenario)
    assert change.text == "Changed: Beta: a new leader takes office (do: without {shift: {opinion: [BET, PACT], by: -0.05}})"


def test_a_scripted_crisis_is_one_milestone():
    reader = MilestoneReader(build(load(MINIMAL)))
    milestones = reader.read(reader.chronicle(1))
    assert [one.key for one in milestones if one.category == CRISIS][:2] == [("event", "raid"), ("event", "riots")]


def test_a_consequence_has_its_path_in_the_terminal_on_the_page_and_in_python(compared, capsys):
    steps = ["Cancelled: Beta: a new leader takes office", "Its condition fired(elections) no longer holds"]
    assert run_command_line([*compared[1], "--tables"]) == 0
    assert f"Path (5 of 5 pairs, as seed 1): {' > '.join(steps)}" in " ".join(capsys.readouterr().out.split())
    assert " &gt; ".join(steps) in page(compared[0])
    events = lab.compare(*compared[1][1:3], runs=12, jobs=1, out=compared[0]).events
    assert events.select("is_change", "path").rows() == [(True, None), (False, steps), (False, steps)]


def test_a_clear_difference_without_a_path_is_listed_apart(compared, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("sim.experiments.comparison.paths._reasons_missing", lambda *_: iter(()))
    assert run_command_line([*compared[1][:-1], str(shutil.copytree(compared[0], tmp_path / "out")), "--tables"]) == 0
    text = " ".join(capsys.readouterr().out.split())
    assert "No cause was found." in text
    assert in_order(text[text.index("The change itself") :], "Differences whose path was not found", "A rising in <b>Gamma</b>")
    assert "Not counted as a consequence: a path from the change was found in none of 5 pairs." in text
    chain = json.loads((tmp_path / "out" / "consequences.json").read_text(encoding="utf-8"))["others"]["postponed"]["chain"]
    assert [one["is_consequence"] for one in chain] == [False] * 3


def test_a_stored_comparison_without_paths_opens_and_claims_none(compared, tmp_path):
    file = shutil.copytree(compared[0], tmp_path / "old") / "consequences.json"
    stored = json.loads(file.read_text(encoding="utf-8"))
    del stored["others"]["postponed"]["paths"], stored["others"]["postponed"]["moved"]
    file.write_text(json.dumps(stored), encoding="utf-8")
    assert in_order(
        page(file.parent).partition("Events before and after")[2],
        "Differences whose path was not traced",
        "Beta leaves the Pact",
    )


def test_a_recorded_attack_that_opens_no_crisis_counts_as_one():
    reader = MilestoneReader(build(load("real-timeline")))
    milestones = reader.read(reader.chronicle(1))
    assert [one.category for one in milestones if one.event == "crimea_2014"] == [CRISIS]


def crisis(name, day=DAY):
    return Milestone((name,), day, CRISIS, name, name)


def test_noise_among_many_events_is_not_reported():
    generator = np.random.default_rng(1)

    def side():
        return [crisis(str(number)) for number in np.flatnonzero(generator.random(200) < 0.4)]

    assert consequences([Pair(seed, side(), side()) for seed in range(100)]) == ([], 200)


def test_frequent_events_are_counted_and_rare_ones_left_out():
    clashes = [crisis("clash", DAY + 400 * year) for year in range(4)]
    pairs = [Pair(seed, clashes, [clashes[0], *([crisis("coup")] if seed < 3 else [])]) for seed in range(30)]
    ((one,), _) = consequences(pairs)
    assert (one.title, one.sort, one.first, one.second) == ("clash", "mean", 4.0, 1.0)


def test_the_typical_pair_has_the_usual_differences_and_few_others():
    usual = [Pair(seed, [crisis("war")], [crisis(f"other {seed}")] if seed != 9 else []) for seed in range(2, 20)]
    pairs = [Pair(1, [crisis("war")], [crisis("war", DAY + 3)]), *usual]
    assert not list(unmatched(pairs[0]))
    assert typical_pair(pairs, consequences(pairs)[0]).seed == 9


def test_rows_of_a_plot_share_a_scale(compared):
    def offsets(drawing):
        zero = float(re.search(r'x1="([\d.]+)"[^>]*class="zero"', drawing)[1])
        return [float(x) - zero for x in re.findall(r'<circle cx="([\d.]+)"', drawing)]

    large, small = offsets(forest("", [IntervalRow("a", 0.96, 0.94, 0.97, ""), IntervalRow("b", 0.013, 0.012, 0.014, "")]))
    assert small / large == pytest.approx(0.013 / 0.96, abs=0.002)
    assert "Shares, in percentage points" in drawings_of(compared[0])["against-postponed"]


@pytest.mark.parametrize(
    ("unit", "numbers", "sentence", "difference"),
    [
        ("share", (0.0, 0.96, 0.96, 0.94, 0.97), "X: from 0 % to 96 %", "+96 points [+94, +97]"),
        ("share", (0.211, 0.213, 0.002, 0.0002, 0.004), "X: from 21.1 % to 21.3 %", "+0.20 points [+0.02, +0.40]"),
        ("index", (0.52, 0.507, -0.013, -0.014, -0.012), "X: from 0.520 to 0.507", "-0.013 [-0.014, -0.012]"),
        ("days", (10.3, 18.3, 8.0, None, None), "X: from 10.3 days to 18.3 days", "+8.0"),
        ("share", (3.0, 4.0, 1.0, -1.0, 3.0), "X: from 3.00 to 4.00", "+1.00 [-1.00, +3.00]"),
    ],
)
def test_outcomes_are_given_in_natural_units(unit, numbers, sentence, difference):
    outcome = Outcome.of("x", unit, dict(zip(("first", "second", "value", "low", "high"), numbers, strict=True)))
    assert (outcome.sentence(), outcome.difference()) == (sentence, difference)


def test_an_exported_picture_shows_its_labels(tmp_path):
    write_figures({name: forest("", [IntervalRow(name, 0.5, 0.4, 0.6, "")]) for name in ("war", "peace")}, tmp_path)
    assert (tmp_path / "war.png").read_bytes() != (tmp_path / "peace.png").read_bytes()


def labelled(name):
    return forest_panels("", [Panel(name, [IntervalRow(name, 0.5, 0.4, 0.6, "")])])


@pytest.mark.filterwarnings("error::sim.utils.input_warnings.InputWarning")
def test_exported_figures_have_the_letters_of_many_alphabets(tmp_path):
    write_figures({"names": labelled("Chișinău Қазақстан Հայաստան საქართველო")}, tmp_path)
    fonts = set(re.findall(rb"/BaseFont /(?:\w+\+)?([\w-]+)", (tmp_path / "names.pdf").read_bytes()))
    assert fonts - {b"Helvetica", b"Times-Roman"} == {b"DejaVuSans"}  # ReportLab declares these two, used or not


def test_letters_that_a_figure_cannot_show_get_a_warning(tmp_path):
    with pytest.warns(InputWarning) as caught:
        write_figures({"china": labelled("中国"), "egypt": labelled("مصر")}, tmp_path)
    missing, reordered = (str(warning.message) for warning in caught if warning.category is InputWarning)
    assert "in china, the letters 中, 国 are not in DejaVu Sans" in missing
    assert "in egypt, the letters" in reordered and "right to left" in reordered
    assert "中国" in (tmp_path / "china.svg").read_text(encoding="utf-8")
