"""Without `--out`, a different request moves finished results aside. Nothing else is ever moved unasked."""

import json
import re
import shutil
from pathlib import Path

import pytest

from sim.cli.app import run_command_line
from sim.experiments.batch.lock import locked
from sim.experiments.batch.result_folders.own_page import is_own_page

pytestmark = pytest.mark.extended

MINIMAL = Path(__file__).parents[2] / "worlds" / "minimal.yaml"
BATCH, COMPARE = "batch mine.yaml --runs 2", "compare base.yaml mine.yaml --runs 2 --partings 0"
SWEEP = "sweep mine.yaml --vary vote_habit --points 4 --runs 1"
FOLDERS = {BATCH: "out", COMPARE: "compared", SWEEP: "sweep", "batch base.yaml mine.yaml --runs 2": "out"}


@pytest.fixture(autouse=True)
def in_an_authors_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(MINIMAL, "base.yaml")
    edit(0.4)


def edit(stability):
    text = f"format: 6\nid: mine\nextends: base.yaml\nstates:\n  ALF: {{stability: {stability}}}\n"
    Path("mine.yaml").write_text(text, encoding="utf-8")


def run(line):
    return run_command_line([*line.split(), "--jobs", "1", "--quiet"])


def files_in(folder):
    """All but the pages, whose commands are corrected by a move."""
    paths = (path for path in Path(folder).rglob("*") if path.is_file() and path.name not in ("report.html", "lock"))
    return {path.relative_to(folder): path.read_bytes() for path in paths}


@pytest.mark.parametrize("command", FOLDERS)
def test_the_second_try_is_answered_and_the_first_is_kept(command, capsys):
    folder = Path(FOLDERS[command])
    assert run(command) == run(command) == 0
    assert not (folder / "earlier-results").exists()
    first = files_in(folder)
    (folder / ".DS_Store").touch()
    edit(0.5)
    assert run(command) == 0
    assert f"are now in {folder / 'earlier-results' / '1'}." in capsys.readouterr().err
    assert run(f"{command} --seed 5") == 0
    assert files_in(folder / "earlier-results/1") == first
    assert sorted(path.name for path in (folder / "earlier-results").iterdir()) == ["1", "2"]


@pytest.mark.parametrize("command", [BATCH, COMPARE])
def test_a_moved_page_names_its_own_scenario(command):
    assert run(command) == run(f"{command} --seed 5") == 0
    page = Path(FOLDERS[command], "earlier-results/1/report.html")
    copies = re.findall(r"[\w/-]+/scenario-used/scenario.yaml", page.read_text(encoding="utf-8"))
    assert copies and all(Path(copy).is_relative_to(page.parent) and Path(copy).is_file() for copy in copies)
    assert is_own_page(page)


def test_an_unchanged_baseline_is_not_simulated_again():
    assert run(COMPARE) == 0
    baseline = files_in("compared/minimal")
    edit(0.5)
    assert run(COMPARE) == 0
    assert files_in("compared/minimal") == baseline


def test_results_of_another_kind_move_too():
    assert run(BATCH) == run("batch base.yaml mine.yaml --runs 2") == run(BATCH) == 0
    assert Path("out/earlier-results/1/card.json").exists() and Path("out/earlier-results/2/mine/card.json").exists()


def test_a_moved_comparison_of_folders_still_finds_them():
    assert run(f"{BATCH} --out a") == run("batch base.yaml --runs 2 --out b") == 0
    assert run("compare a b") == run("compare a b") == run("compare b a") == 0
    [moved] = Path("compared/earlier-results").iterdir()
    folders = json.loads((moved / "comparison.json").read_bytes())["folders"]
    assert [(moved / path).resolve() for path in folders.values()] == [Path("a").resolve(), Path("b").resolve()]


def is_refused_and_left(command, folder, words, capsys):
    before = files_in(folder)
    capsys.readouterr()
    assert run(command) == 1
    message = capsys.readouterr().err
    assert words in message and not re.search("[0-9a-f]{12}", message)
    return files_in(folder) == before


@pytest.mark.parametrize("command", [BATCH, COMPARE, SWEEP])
def test_a_named_folder_is_refused_in_plain_words_and_so_is_one_with_the_users_files(command, capsys):
    folder = FOLDERS[command]
    assert run(command) == 0
    edit(0.5)
    assert is_refused_and_left(f"{command} --out {folder}", folder, "changed", capsys)
    Path(folder, "notes.txt").touch()
    assert is_refused_and_left(command, folder, "notes.txt is not one of them", capsys)
    assert run(f"{command} --fresh") == 0
    assert [*Path(folder).glob("earlier-results/1/**/runs.parquet")] and Path(folder, "notes.txt").exists()


def test_unfinished_results_stay(capsys):
    assert run(f"{BATCH} --shard 1/2") == run(SWEEP) == 0
    shutil.copytree("out/shard-1-of-2", "out", dirs_exist_ok=True)
    shutil.rmtree("out/shard-1-of-2")
    Path("sweep/findings.json").unlink()
    edit(0.5)
    assert is_refused_and_left(BATCH, "out", "unfinished", capsys)
    assert is_refused_and_left(SWEEP, "sweep", "unfinished", capsys)


def test_results_in_use_or_read_by_the_command_stay(capsys):
    assert run(BATCH) == run(COMPARE) == 0
    edit(0.5)
    with locked(Path("compared")):
        assert is_refused_and_left(COMPARE, "compared", "currently using", capsys)
    assert is_refused_and_left("batch out/scenario-used --runs 3", "out", "this command reads", capsys)
