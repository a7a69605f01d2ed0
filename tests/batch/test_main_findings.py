"""The first output of a batch: one screen, whose numbers are those of the tables, the summary and the report."""

import html
import shutil
from copy import deepcopy

import polars as pl
import pytest
from batch_world import MINIMAL, command, table

from sim.batch.council.main_findings import appeals_block, council_findings, findings_block, gravest_appeals
from sim.batch.metadata_reader import read_summary
from sim.batch.render import headline
from sim.scenario.reader.discovery import shipped
from sim.study.html_report import page
from sim.utils.escaping import for_markdown

RUNS = 30


@pytest.fixture(scope="module")
def batch(tmp_path_factory):
    folder = tmp_path_factory.mktemp("first")
    done = command("batch", "real-timeline", "--runs", RUNS, "--jobs", 1, "--out", folder)
    return folder, done.stdout, read_summary(folder)


def with_means(summary, **means):
    changed = deepcopy(summary)
    for entry in changed["statistics"]:
        entry["value"] = means.get(entry["name"], entry["value"])
    return changed


def text_of(summary, index):
    return " ".join(council_findings(summary)[index].lines)


def assert_one_screen(printed):
    lines = printed.strip().splitlines()
    assert len(lines) <= 32 and max(map(len, lines[:-2])) <= 80, printed  # the last two name the folder


def test_it_answers_the_mission_on_one_screen(batch):
    folder, printed, _ = batch
    assert_one_screen(printed)
    places = [printed.index(topic) for topic in ("Article 4", "The voting rule", "KSOR: asked", "Gravest appeals", "On record")]
    assert places == sorted(places)
    runs = table(folder, "runs")
    assert f"Invoked {runs['defence_invoked'].mean():.2f} times a run" in printed
    assert f"An objection stops {runs['blocked'].mean():.2f} motions" in printed
    assert "Armenia frozen in" in printed and "Ukraine" not in printed


def test_the_screen_the_summary_and_the_report_say_the_same(batch):
    folder, printed, summary = batch
    markdown, report = (folder / "summary.md").read_text(encoding="utf-8"), page(folder).replace("&nbsp;", " ")
    assert len(findings_block(summary).rows) == 4
    for _, text in findings_block(summary).rows:
        assert text in " ".join(printed.split()) and for_markdown(text) in markdown and html.escape(text) in report


def test_appeals_are_real_ones_ranked_by_gravity(batch):
    folder, _, summary = batch
    appeals = table(folder, "crises").filter("appealed", organisation="CSTO")
    assert sum(entry["appeals"] for entry in summary["gravest_appeals"]) == len(appeals)
    shown = gravest_appeals(summary, 6)
    for entry in shown:
        own = appeals.filter(event=entry["event"], target=entry["target"])
        assert entry["peak"] == pytest.approx(own["peak"].mean(), abs=1e-6)
        assert entry["runs"]["value"] == own["seed"].n_unique() / RUNS >= 0.1
        assert entry["responses"] == dict(own["best_response"].value_counts().rows())
        assert entry["troops_arrived"] == own["troops_arrived"].sum()
    assert [entry["peak"] for entry in shown] == sorted((entry["peak"] for entry in shown), reverse=True)


def test_the_record_stands_beside_them_and_help_from_others_is_marked(batch):
    rows = {row[0][:4] + row[1]: row for row in reversed(appeals_block(batch[2], 30).rows)}
    assert [rows[key][-1] for key in ("2022Kazakhstan", "2022Armenia", "2020Armenia")] == ["troops", "mission", "no appeal"]
    assert "*" not in rows["2022Kazakhstan"][4]
    helped = deepcopy(batch[2])
    for entry in helped["gravest_appeals"]:
        entry["outdone"] = entry["appeals"]
    block = appeals_block(helped, 30)
    assert all("*" in row[4] for row in block.rows) and "*" in block.note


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
        ("North Atlantic Treaty 5", "Article 5 of the North Atlantic Treaty"), ("Art. 7", "Article 7"),
        ("the Pact, Art. 3", "Article 3 of the Pact"), ("Preamble", "Preamble"), ("", "Collective defence"),
    ],
)  # fmt: skip
def test_the_charters_own_article_is_cited(batch, citation, topic):
    finding = council_findings(batch[2] | {"charter": batch[2]["charter"] | {"article": citation}})[0]
    assert finding.topic.removesuffix(": collective defence") == topic


def test_the_first_day_is_named_if_the_title_hides_it(batch):
    assert "from" not in headline(batch[2]) and ", from 2022-01-04," in headline(batch[2] | {"first_day": "2022-01-04"})


def test_a_rare_event_does_not_read_as_none(batch):
    assert "upheld 0.001." in text_of(with_means(batch[2], defence_upheld=0.001), 0)
    assert "Never adopted" in text_of(with_means(batch[2], defence_adopted=0.0), 0)


def test_under_a_ballot_it_says_what_consensus_would_have_stopped(batch):
    summary = with_means(batch[2], blocked=0.0, blocked_force=0.0, outvoted=2.0, outvoted_force=1.0)
    summary["objectors"] = [{"state": "UZB", "outvoted_force": RUNS // 2}]
    assert "(1.00 on force) that consensus would have stopped. Outvoted on force: Uzbekistan 50 %." in text_of(summary, 1)
    assert text_of(summary, 1).startswith("No objection stops")


def test_a_damaged_record_costs_only_its_column(tmp_path):
    (tmp_path / "record").mkdir()
    (tmp_path / "record" / "decisions.yaml").write_text("records: 3\n", encoding="utf-8")
    shutil.copy(MINIMAL, tmp_path / "scenario.yaml")
    done = command("batch", tmp_path, "--runs", 2, "--jobs", 1, "--out", tmp_path / "out")
    assert done.returncode == 0 and "omits what really happened; article4 hindcast says why" in done.stderr
    assert "Gravest appeals" in done.stdout and "On record" not in done.stdout


@pytest.mark.release
@pytest.mark.parametrize("crises", ["scripted", "drawn"])
@pytest.mark.parametrize("scenario", shipped())
def test_every_shipped_scenario_fits_the_screen(tmp_path, scenario, crises):
    done = command("batch", scenario, "--runs", 20, "--jobs", 1, "--crises", crises, "--out", tmp_path)
    assert done.returncode == 0, done.stderr
    assert_one_screen(done.stdout)


def test_more_forces_than_crises_are_not_called_unasked(batch):
    summary = with_means(batch[2], rapid_force_asked=1.0, rapid_force_deployed=2.0)
    assert "asked for in 1.00 crises a run, deployed 2.00 times" in text_of(summary, 2)
