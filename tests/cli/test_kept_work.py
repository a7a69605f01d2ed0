"""No command loses an edited file or earlier results, and none uses a folder that another is changing."""

import shutil
from pathlib import Path

import pytest

from sim import lab
from sim.cli import main
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.lock import LOCK, Lock
from sim.experiments.drivers import result_page
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.save_file import SaveError

pytestmark = pytest.mark.extended

MINIMAL = (Path(__file__).resolve().parents[1] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
BATCH = "batch pact.yaml --runs 2 --jobs 1 --out out"
COMPARE = "compare pact.yaml variant.yaml --runs 2 --partings 1 --jobs 1 --out out"
SWEEP = "sweep pact.yaml --vary vote_habit --design grid --points 2 --runs 1 --jobs 1 --out out"
BENCH = "bench random --games 1 --quiet --out out"


def run(line):
    return main(line.split())


@pytest.fixture(autouse=True)
def _in_an_authors_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("pact.yaml").write_text(MINIMAL + "history: living\nreference: none\n", encoding="utf-8")
    Path("variant.yaml").write_text("format: 9\nid: variant\nextends: pact.yaml\nstates: {BET: {stability: 0.1}}\n", "utf-8")


@pytest.mark.parametrize(
    ("first", "line", "pattern"),
    [
        ("", "show description pact.yaml --out other.yaml", "other.yaml"),
        ("", "show schema --out schema.json", "schema.json"),
        ("", "article pact.yaml", "minimal-1.html"),
        ("", "shot tutorial --size 1280x720 --out shot.png", "shot.png"),
        ("", "reference pact.yaml --runs 1 --out reference.yaml", "reference.yaml"),
        ("", "pack pact.yaml", "*.article4world"),
        ("", "hindcast real-timeline --runs 1 --jobs 1 --out a.json --page a.md --report .", "[ah]*.[js][sv]*"),
        ("", BATCH, "out/summary.md"),
        ("", COMPARE, "out/*.md"),
        ("", SWEEP, "out/findings.json"),
        ("", SWEEP, "out/scenario-used/*.yaml"),
        ("", BENCH, "out/summary.json"),
        (BATCH, "report out", "out/report.html"),
        (BATCH, "report out --tables paper --rows paper --figures paper", "paper/*.*"),
        (BATCH, "pack out", "out.zip"),
    ],
)
def test_a_command_is_repeated_without_a_trace_and_keeps_an_edit(first, line, pattern, capsys):
    assert not first or run(first) == 0
    assert run(line) == run(line) == 0
    assert not [*Path().rglob("earlier-results"), *Path().rglob(LOCK)]
    edited = {path: path.read_bytes() + b"\n\n" for path in Path().glob(pattern)}
    for path, content in edited.items():
        path.write_bytes(content)
    capsys.readouterr()
    assert edited and run(line) == 0
    said = " ".join(capsys.readouterr().err.split())
    for path, content in edited.items():
        kept = path.parent / "earlier-results" / "files-1" / path.name
        assert kept.read_bytes() == content != path.read_bytes() and str(kept) in said


@pytest.mark.parametrize("line", [BATCH, COMPARE, SWEEP, BENCH])
def test_fresh_moves_the_results_whole_and_the_refusal_says_so(line, capsys):
    other = f"{line} --masked" if line == BENCH else f"{line} --seed 9"
    assert run(line) == 0
    files = (path for path in Path("out").rglob("*") if path.is_file() and path.name != "report.html")
    before = {path.relative_to("out"): path.read_bytes() for path in files}
    capsys.readouterr()
    assert run(other) == 1 and "earlier-results" in capsys.readouterr().err
    assert run(f"{other} --fresh") == 0
    assert {name: ("out/earlier-results/1" / name).read_bytes() for name in before} == before


def test_unfinished_runs_that_fresh_has_moved_can_be_resumed(capsys):
    assert run(f"{BATCH} --shard 1/2") == 0
    shutil.move("out/shard-1-of-2", "half")
    with pytest.warns(UserWarning, match="are now in"):
        lab.batch("pact.yaml", runs=3, jobs=1, out="half", fresh=True)
    assert run(f"{BATCH} --out half/earlier-results/1") == 0
    assert "resuming, 1 of 2" in " ".join(capsys.readouterr().err.split())


@pytest.mark.parametrize(
    ("action", "folders"),
    [
        (lambda: run(BATCH), ["out"]),
        (lambda: run(BATCH) + run(BATCH), ["out", "out"]),
        (lambda: run(COMPARE), ["out/minimal"]),
        (lambda: run(f"{BATCH} --shard 1/1") + run("merge out"), ["out"]),
        (lambda: lab.batch("pact.yaml", runs=2, jobs=1, out="out"), ["out"]),
        (lambda: lab.compare("pact.yaml", "variant.yaml", runs=2, seeds_parted=0, jobs=1, out="out"), ["out"]),
    ],
)
def test_a_folder_is_locked_until_its_page_is_written(action, folders, monkeypatch):
    write, waiting = result_page._page, [*folders]

    def page(*arguments):
        with pytest.raises(BatchError, match="currently using"):
            Lock(Path(waiting.pop()), shared=True)
        return write(*arguments)

    monkeypatch.setattr(result_page, "_page", page)
    action()
    assert not waiting and not [*Path().rglob(LOCK)]


@pytest.mark.parametrize(
    "line", [SWEEP, f"{BATCH} --seed 9 --fresh", "report out", "pack out", "calibrate real-timeline --out out"]
)
def test_a_folder_that_is_being_written_is_refused(line, capsys):
    assert run(BATCH) == 0
    lock = Lock(Path("out"))
    assert run(line) == 1 and "currently using out" in " ".join(capsys.readouterr().err.split())
    lock.release()


def test_readers_share_a_folder_and_so_do_partitions():
    assert run(BATCH) == 0
    reader = Lock(Path("out"), shared=True)
    assert run("report out") == run("pack out") == 0
    assert run(f"{BATCH} --seed 9 --fresh") == 1
    reader.release()
    partition = Lock(Path("parts"))
    assert run(f"{COMPARE} --out parts --shard 1/2") == 0
    partition.release()


def test_a_game_is_saved_over_a_save_and_over_nothing_else():
    game = Game.start("tutorial")
    assert saves.save(game, "mine.article4") == saves.save(game, "mine.article4")
    with pytest.raises(SaveError, match="not a saved game"):
        saves.save(game, "variant.yaml")
    assert Path("variant.yaml").read_text(encoding="utf-8").startswith("format")
