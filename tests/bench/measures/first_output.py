"""What the README's batches print."""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.measures.figure import Figure, scaled

README = Path(__file__).resolve().parents[3] / "README.md"


def run_batch(scenario: str, scale: float, folder: str) -> str:
    """Run a batch in a folder, and return what it prints."""
    arguments = ["batch", scenario, "--runs", str(scaled(1000, scale)), "--seed", "1", "--out", "out"]
    command = [sys.executable, "-m", "sim.cli", *arguments]
    return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout.strip()


def measure_first_output(scale: float) -> dict[str, Figure]:
    """Run the batch of the quick start, and return its output without the closing line on the page."""
    with tempfile.TemporaryDirectory() as folder:
        findings = run_batch("real-timeline", scale, folder).rpartition("\n")[0]
    return {"first-output": Figure(f"```text\n{findings}\n```", "")}


def measure_what_if(scale: float) -> dict[str, Figure]:
    """Run the README's what-if, and return the heading and the first paragraph of its answer."""
    (what_if,) = re.findall(r"```yaml\n(.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "invasion.yaml").write_text(what_if, encoding="utf-8")
        # On a full screen, the indented head of the members' table follows without an empty line.
        heading, answer, *_ = re.split(r"\n\n|\n(?= +yes )", run_batch("invasion.yaml", scale, folder))
    return {"what-if-output": Figure(f"```text\n{heading}\n\n{answer}\n```", "")}
