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


def answer_to(name: str, scale: float) -> str:
    """Run the README's what-if with a file name, and return what it prints."""
    (what_if,) = re.findall(rf"```yaml\n(# {name}\n.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / name).write_text(what_if, encoding="utf-8")
        return run_batch(name, scale, folder)


def measure_what_if(scale: float) -> dict[str, Figure]:
    """Run the README's what-ifs. Return the invasion's answer up to its chain, and the other's two histories."""
    (chain,) = re.findall(r"(?ms)\A.*^Outcome [^\n]*", answer_to("invasion.yaml", scale))
    (histories,) = re.findall(r"(?m)^Year .*(?:\n[~\d ].*)+", answer_to("liberal.yaml", scale))
    return {
        "what-if-output": Figure(f"```text\n{chain}\n```", ""),
        "two-histories": Figure(f"```text\n{histories}\n```", "The first 100 runs of each history."),
    }
