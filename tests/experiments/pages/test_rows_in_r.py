"""The lines of R in the documentation, run by R itself on rows that `article4 report --rows` has written."""

import re
import subprocess
from pathlib import Path

import polars as pl
import pytest

from sim.cli.app import run_command_line

pytestmark = pytest.mark.extended

LINES = re.search(r"^```r\n(.*?)^```$", (Path(__file__).parents[3] / "docs" / "experiments.md").read_text("utf-8"), re.M | re.S)


@pytest.mark.needs("Rscript")
def test_the_documented_lines_of_r_read_the_rows(tmp_path):
    out = tmp_path / "out"
    assert run_command_line(["batch", "real-timeline", "--runs", "60", "--quiet", "--out", str(out)]) == 0
    assert run_command_line(["report", str(out), "--rows", str(tmp_path / "rows")]) == 0
    done = subprocess.run(["Rscript", "-e", LINES[1]], cwd=tmp_path, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stderr
    runs = pl.read_parquet(out / "runs.parquet")
    means = [runs.filter(measure_troops_to_almaty=group)["members_end"].mean() for group in (0, 1)]
    assert [float(word) for word in done.stdout.split()] == pytest.approx([0, 1, *means]), done.stdout
