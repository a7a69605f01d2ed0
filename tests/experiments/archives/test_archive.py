"""A replication archive: others get the same tables, are told when they do not, and nothing is written elsewhere."""

import io
import shutil
import zipfile

import polars as pl
import pytest

from sim.cli.app import run_command_line
from sim.experiments.batch.result_folders.claims import record_exports

pytestmark = pytest.mark.extended

WORLD = "tutorial"


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    """A batch of a changed world."""
    folder = tmp_path_factory.mktemp("study") / "out"
    command = ["batch", WORLD, "--runs", "20", "--set", "parameters.vote_habit=0.5", "--out", str(folder), "--quiet"]
    assert run_command_line(command) == 0
    return folder


@pytest.fixture(scope="module")
def archive(results):
    """Its archive."""
    target = results.with_suffix(".zip")
    assert run_command_line(["pack", str(results)]) == 0
    return target


def test_others_get_the_same_tables(archive, tmp_path, capsys):
    assert run_command_line(["unpack", str(archive), "--out", str(tmp_path / "theirs"), "--verify"]) == 0
    assert "20 runs simulated again, all 7 tables and summaries have the same content" in capsys.readouterr().err
    told = (tmp_path / "theirs" / "README.md").read_text()
    assert "article4 batch worlds/scenario.yaml --runs 20" in told


def test_the_same_results_give_the_same_archive(results, archive, tmp_path):
    assert run_command_line(["pack", str(results), "--out", str(tmp_path / "again.zip")]) == 0
    assert (tmp_path / "again.zip").read_bytes() == archive.read_bytes()


def altered(archive, target, change):
    """A copy of an archive in which `change(name, content)` gives each file."""
    with zipfile.ZipFile(archive) as source, zipfile.ZipFile(target, "w") as copy:
        for name in source.namelist():
            copy.writestr(*change(name, source.read(name)))
    return target


def test_a_world_that_was_changed_is_told(archive, tmp_path, capsys):
    def richer(name, content):
        return name, content.replace(b"stability: 0.", b"stability: 0.1") if name.endswith("scenario.yaml") else content

    other = altered(archive, tmp_path / "other.zip", richer)
    assert run_command_line(["unpack", str(other), "--out", str(tmp_path / "theirs"), "--verify"]) == 1
    told = capsys.readouterr().err
    assert "the settings differ on this machine:\n  scenario.digest" in told and "results differ in runs.parquet" in told


@pytest.mark.parametrize(
    "name", ["../outside", "results/../../outside", "/etc/outside", "results/..\\outside", "run.sh", "C:outside"]
)
def test_nothing_is_written_elsewhere(archive, tmp_path, capsys, name):
    other = altered(archive, tmp_path / "other.zip", lambda old, content: (name if old == "README.md" else old, content))
    assert run_command_line(["unpack", str(other), "--out", str(tmp_path / "deep" / "theirs")]) == 1
    assert "which article4 pack does not write" in capsys.readouterr().err
    assert [*tmp_path.rglob("*outside*")] == []


def test_what_is_no_archive_or_no_result_is_one_sentence(tmp_path, capsys):
    (tmp_path / "text.zip").write_text("hello")
    for arguments, told in (
        (["unpack", str(tmp_path / "text.zip"), "--out", str(tmp_path / "a")], "is not an archive, or is damaged"),
        (["unpack", str(tmp_path / "none.zip"), "--out", str(tmp_path / "b")], "No such file"),
        (["pack", str(tmp_path)], "holds no finished batch, comparison or sweep"),
    ):
        assert run_command_line(arguments) == 1
        assert told in capsys.readouterr().err


@pytest.mark.parametrize(("shift", "code"), [(0.0, 0), (1e-13, 0), (1e-6, 1)])
def test_tables_are_verified_by_content(archive, tmp_path, shift, code):
    def rewritten(name, content):
        if not name.endswith("runs.parquet"):
            return name, content
        file = io.BytesIO()
        pl.read_parquet(io.BytesIO(content)).with_columns(pl.col("cohesion_end") + shift).write_parquet(file, compression="gzip")
        return name, file.getvalue()

    other = altered(archive, tmp_path / "other.zip", rewritten)
    assert run_command_line(["unpack", str(other), "--out", str(tmp_path / "theirs"), "--verify"]) == code


@pytest.mark.parametrize(
    ("member", "content", "message"),
    [
        ("runs.parquet", 70_000_000, "would unpack to 70 MB"),
        ("archive.json", b'{"format": 99}', "format 99, of a later version"),
        ("archive.json", b'{"format": 2, "scenarios": {".": []}}', "or is damaged"),
        ("card.json", b"{}", "card.json is damaged"),
    ],
)
def test_a_refused_archive_leaves_nothing(archive, tmp_path, capsys, member, content, message):
    with zipfile.ZipFile(archive) as source, zipfile.ZipFile(tmp_path / "a.zip", "w", zipfile.ZIP_DEFLATED) as copy:
        for name in source.namelist():
            copy.writestr(name, bytes(content) if name.endswith(member) else source.read(name))
    assert run_command_line(["unpack", str(tmp_path / "a.zip"), "--out", str(tmp_path / "theirs")]) == 1
    assert message in capsys.readouterr().err
    assert not (tmp_path / "theirs").exists()


def test_large_and_deep_files_that_pack_writes_can_be_unpacked(results, tmp_path):
    deep = shutil.copytree(results, tmp_path / "out") / "a/b/c/d/e"
    deep.mkdir(parents=True)
    (deep / "rows.csv").write_bytes(bytes(65_000_000))
    record_exports(tmp_path / "out", [deep / "rows.csv"])
    assert run_command_line(["pack", str(tmp_path / "out")]) == 0
    assert run_command_line(["unpack", str(tmp_path / "out.zip"), "--out", str(tmp_path / "theirs")]) == 0
    assert (tmp_path / "theirs/results/a/b/c/d/e/rows.csv").stat().st_size == 65_000_000


def test_each_folder_has_its_own_archive_and_pack_says_what_it_left(results, tmp_path, capsys):
    for name in ("habit-0.2", "habit-0.8"):
        (shutil.copytree(results, tmp_path / name) / "reply.txt").write_text("private")
        assert run_command_line(["pack", str(tmp_path / name)]) == 0
        packed, _, left = capsys.readouterr().err.partition("left out: ")
        assert "runs.parquet" in packed and "reply.txt" in left
    assert sorted(path.name for path in tmp_path.glob("*.zip")) == ["habit-0.2.zip", "habit-0.8.zip"]
