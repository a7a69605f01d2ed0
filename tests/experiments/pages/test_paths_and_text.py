"""Folder names are literal, user text stays text in exports, and oversized input is refused."""

import csv
import io
import struct
import tracemalloc
import zipfile
from pathlib import Path

import polars as pl
import pytest

from sim import lab
from sim.cli.app import run_command_line
from sim.experiments.formatting.tables import Block, as_csv, as_latex
from sim.experiments.pages.exports import write_rows
from sim.scenario.errors import ScenarioError
from sim.scenario.reader.zip_archive import unpacked

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("name", ["results [2]", "~", "seed=3"])
def test_a_folder_name_is_not_a_pattern(tmp_path, monkeypatch, name):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    Path(name).mkdir()
    Path(name, "points.csv").write_text("vote_habit\n0.5\n0.7\n0.9\n")
    worlds = ["tutorial"] * 4
    for command in (
        ["compare", *worlds, "--factorial", "--runs", "3", "--partings", "0", "--quiet", "--out", f"{name}/c"],
        ["report", f"{name}/c", "--rows", f"{name}/rows"],
        ["sweep", "tutorial", "--table", f"{name}/points.csv", "--runs", "1", "--quiet", "--out", f"{name}/s"],
    ):
        assert run_command_line(command) == 0
    assert lab.Results(Path(name, "c", "tutorial")).runs["seed"].to_list() == [1, 2, 3]
    assert Path(name, "rows", "tutorial-runs.csv").is_file()


def test_formulas_stay_text_and_numbers_stay_numbers(tmp_path):
    formulas = ("=1+1", "+3+3", "-4+4", "@SUM(5)", "\t=1", "-0.5 [-0.7, -0.3]")
    plain = ("-4", "+3.5", "-1,200", "-1e-05", "-3 %", "a=b")
    rows = [*csv.reader(io.StringIO(as_csv(Block("t", "", formulas, [plain]))))]
    assert rows == [[f"'{cell}" for cell in formulas], [*plain]]
    pl.DataFrame({"=a": ["=1+1", "b", None], "n": [-1.5, 2.0, None]}).write_parquet(tmp_path / "runs.parquet")
    write_rows(tmp_path, tmp_path)
    assert (tmp_path / "runs.csv").read_text() == "'=a,n\n'=1+1,-1.5\nb,2.0\n,\n"


def test_a_latex_row_never_becomes_an_argument():
    lines = as_latex(Block("t", "a\n\nb", ("[x]",), [("* <y>",)])).splitlines()
    assert r"{}[x] \\" in lines and r"{}* \textless{}y\textgreater{} \\" in lines and "" not in lines


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2])
def test_a_packed_world_that_understates_its_size_is_not_inflated(tmp_path, method):
    path = tmp_path / "w.article4world"
    with zipfile.ZipFile(path, "w", method, compresslevel=1) as archive:
        archive.writestr("scenario.yaml", bytes(30 * 2**20))
    content = bytearray(path.read_bytes())
    struct.pack_into("<I", content, content.rindex(b"PK\x01\x02") + 24, 100)
    path.write_bytes(content)
    tracemalloc.start()
    try:
        with pytest.raises(ScenarioError, match="is damaged" if method == zipfile.ZIP_DEFLATED else "unsupported compression"):
            unpacked(path)
        assert tracemalloc.get_traced_memory()[1] < 10 * 2**20
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize(("states", "message"), [(150_000, "more than 100,000 rows"), (2_001, "more than 2,000 states")])
def test_an_oversized_table_of_states_is_refused(tmp_path, capsys, states, message):
    (tmp_path / "s.csv").write_text("code,name,latitude,longitude\n" + "".join(f"S{n},State {n},1,2\n" for n in range(states)))
    assert run_command_line(["new", str(tmp_path / "w"), "--states", str(tmp_path / "s.csv")]) == 1
    assert message in capsys.readouterr().err
    assert not (tmp_path / "w").exists()


def test_an_oversized_table_of_points_is_refused(tmp_path, capsys):
    (tmp_path / "p.csv").write_text("vote_habit\n" + "0.5\n" * 1_000_001)
    assert run_command_line(["sweep", "tutorial", "--table", str(tmp_path / "p.csv"), "--out", str(tmp_path / "s")]) == 2
    assert "more than 1,000,000 points" in capsys.readouterr().err
