"""What the README's first command prints."""

import subprocess
import sys
import tempfile

from bench.measures.figure import Figure, scaled


def measure_first_output(scale: float) -> dict[str, Figure]:
    """Run the batch of the quick start, and return its output without the closing line on the page."""
    arguments = ["batch", "real-timeline", "--runs", str(scaled(1000, scale)), "--seed", "1", "--out", "out"]
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "sim.cli", *arguments]
        printed = subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout
    findings = printed.strip().rpartition("\n")[0]
    return {"first-output": Figure(f"```text\n{findings}\n```", "")}
