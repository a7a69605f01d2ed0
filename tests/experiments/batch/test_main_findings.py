"""The first output of a batch: one screen, whose numbers are those of the tables, the summary and the report."""

import html
import json
import re
import shutil

import polars as pl
import pytest
from batch_world import MINIMAL, ROOT, command, table

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.council.crises_block import crises_block
from sim.experiments.batch.council.findings import council_text, findings_block
from sim.experiments.batch.council.voting_rule import voting_sentence
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.batch.render import headline
from sim.experiments.pages.report import notebook_html, page
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped
from sim.utils.escaping import for_markdown

pytestmark = pytest.mark.extended

RUNS = 30
VARIANT = """
format: 4
id: mine
title: Mine
extends: tutorial
events:
  flood: {title: A small flood, at: 2000-11-01, crisis: {kind: disaster, target: FOY, intensity: 0.05}}
  never: {title: A phantom, at: 2000-11-02, do: [{if: "1 > 2", crisis: {kind: disaster, target: VAL}}]}
measures:
  kept: {title: Border kept, unit: share, expression: "1 > 0"}
  size: {title: Size, unit: states, expression: "3"}
"""


@pytest.fixture(scope="module")
def batch(tmp_path_factory):
    folder = tmp_path_factory.mktemp("first")
    # A long path would wrap, and take the room of a crisis.
    done = command("batch", "real-timeline", "--runs", RUNS, "--jobs", 1, "--out", "out", cwd=folder)
    folder /= "out"
    return folder, done.stdout, read_summary(folder)


def screen_of(folder, scenario, *options):
    done = command("batch", scenario, "--runs", 4, "--jobs", 1, "--out", "out", *options, cwd=folder)
    assert done.returncode == 0, done.stderr
    return done.stdout


def assert_one_screen(printed):
    lines = printed.splitlines()  # the last names the folder, whose path varies
    # A command is left for the terminal to wrap, so that it can be copied. Its further rows count.
    wrapped = [line for line in lines[:-1] if len(line) > 80]
    assert all(line.startswith("article4 ") for line in wrapped), printed
    assert len(lines) + sum((len(line) - 1) // 80 for line in wrapped) <= 24, printed


def test_it_answers_the_mission_on_one_screen(batch):
    folder, printed, summary = batch
    assert_one_screen(printed)
    assert "voting by consensus" in printed
    runs = table(folder, "runs")
    assert summary["runs_with"] == {name: (runs[name] > 0).sum() for name in summary["runs_with"]}
    assert re.findall(r"^(\d{4}) .*\n +(\w+) .*asks for troops", printed, re.MULTILINE) == [
        ("2010", "Kyrgyzstan"), ("2022", "Kazakhstan"), ("2022", "Armenia"),
    ]  # fmt: skip
    assert "on record: " in printed and "source" not in printed


def test_the_summary_and_the_report_keep_the_tables_and_a_notebook_has_the_answer(batch):
    folder, _, summary = batch
    markdown, content = (folder / "summary.md").read_text(encoding="utf-8"), page(folder)
    for text in (cell for block in (findings_block(summary), crises_block(summary)) for row in block.rows for cell in row):
        assert for_markdown(text) in markdown and html.escape(text) in content
    answer, notebook = batch_answer(summary), html.unescape(html.unescape(notebook_html(folder)))
    assert all(text in notebook for text in (answer.sentence, *(one.vote for one in answer.crises)))


def test_the_totals_are_those_of_the_tables(batch):
    folder, _, summary = batch
    crises, decisions = table(folder, "crises"), table(folder, "decisions").filter(organisation="CSTO")
    for entry in (entry for entry in summary["crisis_totals"] if entry["event"]):
        rows = crises.filter(event=entry["event"], target=entry["target"])
        assert (entry["crises"], entry["date"]) == (len(rows), str(rows["date"].sort()[(len(rows) - 1) // 2]))
        assert sum(request["appeals"] for request in entry["requests"]) == len(rows.filter("appealed", organisation="CSTO"))
        assert entry["answers"].get("troops", 0) == rows["troops_arrived"].sum()
        assert entry["outcomes"] == dict(rows["outcome"].drop_nulls().value_counts().rows())
        for state, count in (pair for request in entry["requests"] for pair in request["objectors"].items()):
            assert count <= len(decisions.filter(pl.col(f"vote_{state}") == "no", event=entry["event"]))


def test_the_gravest_appeals_are_those_of_the_tables(batch):
    folder, _, summary = batch
    appeals = table(folder, "crises").filter("appealed", organisation="CSTO")
    assert sum(entry["appeals"] for entry in summary["gravest_appeals"]) == len(appeals)
    for entry in (entry for entry in summary["gravest_appeals"] if entry["event"]):
        own = appeals.filter(event=entry["event"], target=entry["target"])
        assert entry["peak"] == pytest.approx(own["peak"].mean(), abs=1e-6)
        assert entry["runs"]["value"] == pytest.approx(own["seed"].n_unique() / RUNS)
        assert entry["responses"] == dict(own["best_response"].value_counts().rows())
        assert entry["troops_arrived"] == own["troops_arrived"].sum()


def test_only_history_is_on_record(batch):
    summary = batch[2]
    rows = {row[0][:4] + row[1][:3].upper(): row[-1] for row in reversed(crises_block(summary).rows)}
    assert [rows[key] for key in ("2022KAZ", "2022ARM", "2020ARM")] == ["troops", "mission", "no appeal"]
    fiction = summary | {"record": {event: row | {"historical": False} for event, row in summary["record"].items()}}
    assert "on record" not in repr([batch_answer(fiction), crises_block(fiction)])


def test_the_report_dates_a_crisis_by_most_runs(batch, tmp_path):
    folder = shutil.copytree(batch[0], tmp_path / "copy")
    early = [entry | {"first": "1066-10-14"} for entry in batch[2]["appeals"]]
    (folder / "summary.json").write_text(json.dumps(batch[2] | {"appeals": early}), encoding="utf-8")
    assert "1066-10-14" not in page(folder) and "2022 January unrest" in page(folder)


def test_a_variants_own_crises_and_measures_always_appear(tmp_path):
    (tmp_path / "mine.yaml").write_text(VARIANT, encoding="utf-8")
    printed = screen_of(tmp_path, tmp_path / "mine.yaml")
    assert_one_screen(printed)
    for text in (
        "A small flood, 2000",
        "Warning: “A phantom” happens in no run: ",
        "Border kept: 100 % of runs.\nSize: 3.00 states on average.",
    ):
        assert text in printed
    assert read_summary(tmp_path / "out")["own"] == {"events": ["flood", "never"], "measures": ["kept", "size"]}


@pytest.mark.parametrize("crises", [1, 4])
def test_measures_give_way_to_ones_own_crises_and_are_counted(tmp_path, crises):
    flood = {"kind": "disaster", "target": "FOY", "intensity": 0.05}
    events = {f"flood{n}": {"title": f"Flood {n}", "at": f"2001-{2 * n + 1:02}-01", "crisis": flood} for n in range(crises)}
    measures = {f"size{n}": {"title": f"Size {n} of the whole alliance", "unit": "states", "expression": "3"} for n in range(30)}
    variant = {"format": 5, "extends": "tutorial", "events": events, "measures": measures}
    (tmp_path / "mine.yaml").write_text(json.dumps(variant), encoding="utf-8")
    printed = screen_of(tmp_path, tmp_path / "mine.yaml")
    assert_one_screen(printed)
    assert len({*re.findall(r"Flood \d", printed)}) == crises and ("Appeal " in printed) == (crises == 1)
    assert f"The page has {len(measures) - printed.count('Size')} more measures." in " ".join(printed.split())
    markdown = (tmp_path / "out" / "summary.md").read_text(encoding="utf-8")
    assert all(f"{measure['title']}: 3.00" in markdown for measure in measures.values())


def test_an_override_makes_a_crisis_ones_own(tmp_path):
    screen_of(tmp_path, "tutorial", "--set", "events.examination.title=Mine")
    assert read_summary(tmp_path / "out")["own"] == {"events": ["examination"]}


@pytest.mark.parametrize(
    ("scenario", "texts"),
    [("siberia", ["KSOR is", "Rebels of Nicoya"]), ("preserved-ussr", ["The Union ends in", "Civil war in Tajikistan"])],
)
def test_an_invented_world_has_a_source(tmp_path, scenario, texts):
    printed = screen_of(tmp_path, scenario, "--runs", RUNS)
    assert_one_screen(printed)
    assert all(text in " ".join(printed.split()) for text in (*texts, "in the story: ")) and "on record" not in printed


@pytest.mark.parametrize(
    ("scenario", "votes", "expected"),
    [
        ("ballot-2010", None, "consensus, or a majority of two thirds once amended in 2010."),
        ("tutorial", "{default: majority}", "a simple majority."),
        ("tutorial", "{default: {rule: majority, veto: great_powers}}", "a simple majority with a veto."),
    ],
)
def test_the_voting_rule_is_named(scenario, votes, expected):
    overrides = [f"organisations.{load(scenario).scenario.focus}.charter.votes={votes}"] if votes else []
    assert voting_sentence(build(load(scenario, overrides))).endswith(f": {expected}")


def test_a_result_of_format_3_gets_its_findings_from_its_tables():
    summary = read_summary(ROOT / "tests/released/f5acd91/results/batch")
    assert crises_block(summary).rows and "Voting rule" not in council_text(summary)


def test_an_officials_remark_invokes_no_commitment(batch):
    folder, _, summary = batch
    answers = table(folder, "decisions").filter("last", pl.col("crisis") > 0, pl.col("reason").is_null())
    requested = answers.filter(pl.col("asked") != "none")
    counts = [rows.n_unique(["seed", "crisis", "organisation", "crisis_kind"]) for rows in (requested, answers)]
    assert sum(entry["invoked"] for entry in summary["reliability"]) == counts[0] < counts[1] - RUNS


def test_the_objectors_are_those_of_the_decisions(batch):
    folder, _, summary = batch
    stopped = table(folder, "decisions").filter(pl.col("yes") > pl.col("no"), organisation="CSTO", verdict="objection")
    assert summary["objectors"]
    for entry in summary["objectors"]:
        noes = stopped.filter(pl.col(f"vote_{entry['state']}") == "no")
        assert (entry["blocked"], entry["blocked_force"]) == (len(noes), len(noes.filter(matter="use_of_force")))


@pytest.mark.parametrize(
    ("citation", "topic"),
    [
        ("North Atlantic Treaty 5", "Article 5"), ("Art. 7", "Article 7"), ("the Pact, Art. 3", "Article 3"),
        ("Preamble", "Collective defence"), ("", "Collective defence"),
    ],
)  # fmt: skip
def test_the_charters_own_article_is_cited(batch, citation, topic):
    assert f". {topic} is invoked" in council_text(batch[2] | {"charter": batch[2]["charter"] | {"article": citation}})


def test_the_first_day_is_named_if_the_title_hides_it(batch):
    assert "from" not in headline(batch[2]) and ", from 2022-01-04," in headline(batch[2] | {"first_day": "2022-01-04"})


def test_a_rare_event_does_not_read_as_none(batch):
    counts = {"counts": {"runs": 1000, "faulted": 0}}
    text = council_text(
        batch[2] | counts | {"runs_with": {"defence_invoked": 500, "defence_adopted": 1, "rapid_force_deployed": 0}}
    )
    assert text.endswith("invoked in 50 % of runs and adopted in 0.1 %. The rapid reaction force KSOR is deployed in no run.")


def test_a_damaged_record_costs_only_its_column(tmp_path):
    (tmp_path / "record").mkdir()
    (tmp_path / "record" / "decisions.yaml").write_text("records: 3\n", encoding="utf-8")
    shutil.copy(MINIMAL, tmp_path / "scenario.yaml")
    done = command("batch", tmp_path, "--runs", 2, "--jobs", 1, "--out", tmp_path / "out")
    assert done.returncode == 0 and "omits what really happened; article4 hindcast says why" in done.stderr
    assert "states ask for help" in done.stdout and "on record" not in done.stdout


@pytest.mark.release
@pytest.mark.parametrize("crises", ["scripted", "drawn"])
@pytest.mark.parametrize("scenario", shipped())
def test_every_shipped_scenario_fits_the_screen(tmp_path, scenario, crises):
    done = command("batch", scenario, "--runs", 20, "--jobs", 1, "--crises", crises, "--out", tmp_path)
    assert done.returncode == 0, done.stderr
    assert_one_screen(done.stdout)
