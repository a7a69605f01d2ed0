"""The page of a batch: whole, harmless whatever the scenario is called, and without an address outside."""

import json
import re
import shutil
import sys
from html.parser import HTMLParser
from pathlib import Path

import polars as pl
import pytest

sys.path.insert(0, str(Path(__file__).parents[2] / "experiments" / "batch"))

from experiments.batch.batch_world import MINIMAL, perform, start_of

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.words import times
from sim.experiments.batch.commands import command_of
from sim.experiments.batch.errors import BatchError
from sim.experiments.comparison.differences import compare_folders
from sim.experiments.formatting.tables import Block, as_csv, as_latex
from sim.experiments.pages.exports import file_name, write_rows
from sim.experiments.pages.figures import write_figures
from sim.experiments.pages.report import drawings_of, page, tables_of

pytestmark = pytest.mark.extended

EVIL = "<script>alert(1)</script> & co"
WITHOUT_END = {"meta", "br"}


class Nesting(HTMLParser):
    """Notes the tags that are open, and those that are closed out of turn."""

    def __init__(self):
        super().__init__()
        self.open, self.wrong, self.seen = [], [], set()

    def handle_starttag(self, tag, attrs):
        self.seen.add(tag)
        if tag not in WITHOUT_END:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.seen.add(tag)

    def handle_endtag(self, tag):
        if not self.open or self.open.pop() != tag:
            self.wrong.append(tag)


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """Two finished batches and their comparison."""
    out = tmp_path_factory.mktemp("page")
    start = start_of(MINIMAL, overrides=(f'title.en="{EVIL}"',))
    for name in ("one", "two"):
        perform(start, out / name, 4)
    compare_folders(out, {name: out / name for name in ("one", "two")})
    return out


@pytest.mark.parametrize("part", ["", "one"])
def test_the_page_is_whole_and_asks_for_nothing_outside(folder, part):
    text = page(folder / part)
    found = Nesting()
    found.feed(text)
    assert (found.open, found.wrong) == ([], [])
    assert not found.seen & {"script", "img", "link", "iframe"} and not re.search(r"https?://|url\((?!data:)|@import", text)
    assert EVIL not in text and "&lt;script&gt;" in text


def test_the_command_on_the_page_asks_for_the_same(folder):
    batches = [f"article4 batch {folder.name}/{name}/scenario-used/scenario.yaml" for name in ("one", "two")]
    assert all(batch in page(folder) for batch in batches) and "article4 compare reproduced/one reproduced/two" in page(folder)
    card = {"scenario": {"id": "a"}, "overrides": ["x=1 2"], "seeds": {"first": 3, "runs": 9}, "crises": "drawn"}
    card |= {"uncertain": ["coding"], "series": False, "as_recorded_until": "2022-01-04"}
    asked = "article4 batch a --runs 9 --seed 3 --set 'x=1 2' --crises drawn --uncertain coding --from 2022-01-04 --as-recorded"
    assert command_of(card) == asked


def test_a_folder_without_results_is_told(tmp_path):
    with pytest.raises(BatchError, match="no finished batch"):
        page(tmp_path)


def test_the_answers_add_up_to_the_appeals(folder):
    summary = perform(start_of(MINIMAL), folder / "three", 12)
    found = {entry["name"]: entry["value"] for entry in summary["statistics"]}
    answers = ("granted_force", "granted_aid", "granted_mission", "granted_words", "refused")
    assert sum(found[name] for name in answers) == pytest.approx(found["appeals"])
    early = {key: one for key, one in summary.items() if key not in ("gravest_appeals", "crisis_totals")}  # as before format 3
    assert f"answers an appeal {times(found['appeals'])}" in batch_answer(early).sentence


def test_tables_for_papers_command_nothing():
    block = Block("A & B", "50 % of $x_1$", ("name", "n"), [("a,b", "1"), ('"q"', "2")])
    assert as_csv(block) == 'name,n\n"a,b",1\n"""q""",2\n'
    assert r"A \& B. 50 \% of \$x\_1\$" in as_latex(block) and r"a,b & 1 \\" in as_latex(block)


def test_every_table_of_a_comparison_has_a_name_of_its_own(folder):
    names = [f"{name}{block.title}" for name, block in tables_of(folder)]
    assert len(names) == len(set(names)) > 4


def test_every_drawing_becomes_three_files(folder, tmp_path):
    written = write_figures(drawings_of(folder), tmp_path)
    assert "against-two" in written and "one-credibility" in written
    for name in written:
        assert (tmp_path / f"{name}.pdf").read_bytes().startswith(b"%PDF")
        assert (tmp_path / f"{name}.png").read_bytes().startswith(b"\x89PNG")
        assert "class=" not in (tmp_path / f"{name}.svg").read_text(), "no style sheet travels with it"


def test_rows_go_to_a_spreadsheet_as_they_are(folder, tmp_path):
    assert "one-runs.csv" in write_rows(folder, tmp_path)
    again = pl.read_csv(tmp_path / "one-runs.csv", try_parse_dates=True)
    there = pl.read_parquet(folder / "one" / "runs.parquet")
    assert again.columns == there.columns and again["last_day"].equals(there["last_day"])
    assert again["members_end"].to_list() == there["members_end"].to_list()
    assert ",FALSE," in (tmp_path / "one-runs.csv").read_text(), "R takes another spelling for a word"


def test_results_of_before_are_still_read(folder, tmp_path):
    """Cards and summaries once said true or false of what was drawn."""
    shutil.copytree(folder / "one", tmp_path / "old")
    for name in ("summary.json", "card.json"):
        file = tmp_path / "old" / name
        file.write_text(json.dumps(json.loads(file.read_text(encoding="utf-8")) | {"uncertain": True}), encoding="utf-8")
    assert "--uncertain coding" in page(tmp_path / "old") and tables_of(tmp_path / "old")


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("What influences the outcomes of nato", "what-influences-the-outcomes-of-nato"),
        ("Does the difference between the scenarios hold?", "does-the-difference-between-the-scenarios-hold"),
    ],
)
def test_exported_tables_are_named_after_their_titles(title, name):
    assert file_name(Block(title, "", (), [])) == name
