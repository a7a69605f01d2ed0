"""No command replaces a file that it reads, deletes another program's files, or mixes results."""

import json
import os
import shutil
import zipfile
from pathlib import Path

import pytest

from sim import lab
from sim.cli import main
from sim.experiments.batch.result_folders.kinds import KINDS

pytestmark = pytest.mark.extended

TESTS = Path(__file__).resolve().parents[1]
MINIMAL = (TESTS / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
RELEASED = TESTS / "released" / "f5acd91"
COMMANDS = {
    "a batch": "batch pact --runs 2 --jobs 1",
    "a comparison": "compare pact variant.yaml --runs 2 --partings 0 --jobs 1",
    "a sweep": "sweep pact --vary vote_habit --design grid --points 2 --runs 1 --jobs 1",
}


def run(line):
    return main(line.split())


def write(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


def contents(folder="."):
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()}


@pytest.fixture(scope="module")
def prepared(tmp_path_factory):
    """Two scenarios, and a folder with each kind of results."""
    folder = tmp_path_factory.mktemp("prepared")
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(folder)
        write("pact/scenario.yaml", MINIMAL + "include: [more.yaml]\n")
        write("pact/more.yaml", "flags: {}\n")
        write("pact/README.md", "About the pact\n")
        write("pact/translations/de.po", 'msgid "Alfa"\nmsgstr "Alpha"\n')
        write("variant.yaml", "format: 4\nid: variant\ntitle: A variant\nextends: pact\nstates: {BET: {stability: 0.1}}\n")
        assert run("pack pact --out pact.zip") == 0
        for label, command in COMMANDS.items():
            assert run(f"{command} --out {label[2:]}") == run(f"report {label[2:]}") == 0
        shutil.copytree(RELEASED / "results" / "bench", "benchmark")
        write("calibration/calibration.json", '{"questions": 30}')
        write("calibration/answers-first-look.npy", "numbers")
    return folder


@pytest.fixture(autouse=True)
def _in_a_copy(prepared, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(prepared, tmp_path / "work"))


@pytest.mark.parametrize(
    "line",
    [
        "pack variant.yaml --out variant.yaml",
        "pack variant.yaml --out pact/../pact/more.yaml",
        "pack pact --out pact/README.md",
        "pack pact.zip --out pact.zip",
        "show description variant.yaml --out pact/scenario.yaml",
        "show description pact --out pact/translations/de.po",
        "show description pact.zip --out ./pact.zip",
        "article pact --out pact/more.yaml",
        "reference pact --out pact/scenario.yaml",
        "report batch --out batch/card.json",
        "report batch --out batch/years.parquet",
        "report comparison --out comparison/variant/runs.parquet",
        "pack batch --out batch/report.html",
        "pack sweep --out sweep/scenario-used/minimal.yaml",
        "batch batch/scenario-used --runs 3 --jobs 1 --out batch --fresh",
        "batch sweep/scenario-used/minimal.yaml --runs 3 --jobs 1 --out sweep --fresh",
        "compare comparison/minimal comparison/variant --out comparison/variant --fresh",
    ],
)
def test_an_output_never_replaces_an_input(line, capsys):
    before = contents()
    for _ in range(2):  # the second time, the scenario comes from the cache
        assert run(line) == 1
        assert "the command reads this file" in " ".join(capsys.readouterr().err.split())
    assert {name: content for name, content in contents().items() if not name.endswith("/lock")} == before


@pytest.mark.skipif(os.name != "posix", reason="needs links")
@pytest.mark.parametrize("link", [os.link, os.symlink])
def test_a_link_to_an_input_is_that_input(link, capsys):
    link("variant.yaml", "other.md")
    assert run("show description variant.yaml --out other.md") == 1
    assert "as variant.yaml" in " ".join(capsys.readouterr().err.split())
    assert Path("variant.yaml").read_text(encoding="utf-8").startswith("format: 4")


def test_the_python_functions_protect_their_inputs_only_while_they_run():
    with pytest.raises(OSError, match="reads this file"):
        lab.report("batch", out="batch/summary.json")
    with pytest.warns(UserWarning, match="earlier results in batch are now in"):
        assert len(lab.batch("pact", runs=3, jobs=1, out="batch", fresh=True).runs) == 3


def test_earlier_output_can_be_replaced():
    for line in ("pack pact --out pact.zip", "pack batch --out batch/all.zip", "report batch"):
        assert run(line) == run(line) == 0
    assert run("batch batch/scenario-used --runs 2 --jobs 1 --out batch") == 0


def test_an_included_reference_can_be_measured_again():
    write("pact/scenario.yaml", MINIMAL + "history: living\nreference: none\ninclude: [more.yaml]\n")
    assert run("reference pact --runs 1 --out pact/reference.yaml") == 0
    write("pact/scenario.yaml", MINIMAL + "history: living\ninclude: [more.yaml, reference.yaml]\n")
    assert run("reference pact --runs 2 --out pact/reference.yaml") == 0
    assert "--runs 2" in Path("pact/reference.yaml").read_text(encoding="utf-8")


@pytest.mark.parametrize("command", COMMANDS.values())
def test_the_files_of_other_programs_stay(command):
    names = ("yearbook.pdf.part", "runs.parquet.part", "report.html.part", "report.html", "benchmark.json", "calibration.json")
    for name in names:
        write(f"here/{name}", "{}")
    assert run(f"{command} --out here") == run(f"{command} --seed 9 --out here --fresh") == 0
    assert [Path("here", name).read_text(encoding="utf-8") for name in names] == ["{}"] * len(names)


@pytest.mark.parametrize(
    ("label", "name"), [("a batch", "card.json"), ("a comparison", "stories.md"), ("a sweep", "findings.json")]
)
def test_a_file_with_the_name_of_a_result_is_never_overwritten(label, name, capsys):
    write(f"here/{name}", '{"mine": 1}')
    assert run(f"{COMMANDS[label]} --out here") == 1
    assert f"files of unknown origin ({name})" in " ".join(capsys.readouterr().err.split())
    assert run(f"{COMMANDS[label]} --out here --fresh") == 0
    assert contents("here/earlier-results") == {f"1/{name}": b'{"mine": 1}'}


@pytest.mark.parametrize(("label", "held"), [(label, kind.label) for label in COMMANDS for kind in KINDS if kind.label != label])
def test_results_of_another_kind_are_refused_or_set_aside_whole(label, held, capsys):
    folder = held[2:]
    before = {name: content for name, content in contents(folder).items() if name != ".lock"}
    assert run(f"{COMMANDS[label]} --out {folder}") == 1
    assert f"holds the results of {held}" in " ".join(capsys.readouterr().err.split())
    assert contents(folder).keys() - {".lock"} == before.keys()
    assert run(f"{COMMANDS[label]} --out {folder} --fresh") == 0
    assert contents(f"{folder}/earlier-results/1") == before
    assert [kind.label for kind in KINDS if kind.read_marker(Path(folder))] == [label]


def test_merge_refuses_a_folder_of_another_kind(capsys):
    assert run(f"{COMMANDS['a batch']} --shard 1/1 --out parts") == 0
    assert run("merge parts --out comparison") == 1
    message = capsys.readouterr().err
    assert "a comparison" in message and "--fresh" not in message


@pytest.mark.parametrize("label", COMMANDS)
def test_what_was_derived_from_replaced_results_is_set_aside(label):
    folder = label[2:]
    assert run(f"report {folder} --out {folder}/page.html --tables {folder}/tables --rows {folder}/rows") == 0
    assert run(f"pack {folder} --out {folder}/old.zip") == 0
    write(f"{folder}/tables/notes.txt", "mine")
    derived = {name for name in contents(folder) if name.endswith((".html", ".csv", ".tex", ".zip"))}
    assert run(f"{COMMANDS[label]} --out {folder}") == 0
    assert derived <= contents(folder).keys(), "the same results keep their report"
    assert run(f"{COMMANDS[label]} --seed 9 --out {folder} --fresh") == run(f"pack {folder} --out new.zip") == 0
    (earlier,) = Path(folder, "earlier-results").iterdir()
    assert derived <= contents(earlier).keys()
    with zipfile.ZipFile("new.zip") as archive:
        names = {name.removeprefix("results/") for name in archive.namelist()}
        assert all(b"--seed 9" in archive.read(name) for name in archive.namelist() if name.endswith("report.html"))
    assert not (derived - {"report.html"}) & names and "tables/notes.txt" not in names


def test_a_comparison_is_set_aside_with_one_of_its_batches():
    assert run("batch variant.yaml --runs 3 --jobs 1 --out comparison/variant --fresh") == 0
    assert {"comparison.json", "report.html"} <= contents("comparison/earlier-results/1").keys()
    assert sorted(path.name for path in Path("comparison").iterdir()) == ["earlier-results", "minimal", "variant"]


def test_another_question_to_the_same_runs_sets_the_report_aside():
    assert run(f"{COMMANDS['a comparison']} --partings 2 --out comparison") == 0
    assert [*contents("comparison/earlier-results")] == ["reports-1/report.html"]


def test_a_list_of_exports_cannot_name_files_outside_its_folder():
    write("batch/.exports.json", json.dumps(["../variant.yaml", str(Path("pact.zip").resolve())]))
    assert run(f"{COMMANDS['a batch']} --seed 9 --out batch --fresh") == 0
    assert Path("variant.yaml").exists() and Path("pact.zip").exists()
