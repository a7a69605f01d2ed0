"""What the README's commands print."""

import re
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.measures.figure import Figure, scaled

README = Path(__file__).resolve().parents[3] / "README.md"


def printed_by(arguments: list[str], folder: str) -> str:
    """Run a command in a folder, and return what it prints."""
    command = [sys.executable, "-m", "sim.cli", *arguments]
    return subprocess.run(command, cwd=folder, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout.strip()


def run_batch(scenario: str, scale: float, folder: str) -> str:
    """Run a batch in a folder, and return what it prints."""
    return printed_by(["batch", scenario, "--runs", str(scaled(1000, scale)), "--seed", "1", "--out", "out"], folder)


def write_what_if(name: str, folder: str) -> None:
    """Save one of the README's what-ifs under its file name."""
    (what_if,) = re.findall(rf"```yaml\n(# {name}\n.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)
    (Path(folder) / name).write_text(what_if, encoding="utf-8")


def table_of(command: str, scale: float) -> Figure:
    """Run the README's call of a command as it is written there, and return its answer up to the end of its table."""
    (call,) = re.findall(rf"article4 ({command} [^`\n]*)", README.read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as folder:
        write_what_if("invasion.yaml", folder)
        answer = printed_by(re.sub(r"(?<=--runs )\d+", lambda runs: str(scaled(int(runs[0]), scale)), call).split(), folder)
    lines = answer.splitlines()
    last = max(number for number, line in enumerate(lines) if re.search(r"\S {3,}\S|^ {3,}", line))
    return Figure("\n".join(("```text", *lines[: last + 1], "```")), "")


def measure_worlds(scale: float) -> dict[str, Figure]:
    """Run the command of the quick start."""
    figure = table_of("compare", scale)
    return {
        "worlds-output": figure._replace(method="A star marks a difference beyond chance. Membership rests on assumed weights.")
    }


def measure_treaties(scale: float) -> dict[str, Figure]:
    """Run the README's sweep of treaties."""
    figure = table_of("sweep", scale)
    return {
        "treaties-output": figure._replace(
            method="No other design beats those with a plus. *Days* pass until half of the help is there."
        )
    }


def measure_first_output(scale: float) -> dict[str, Figure]:
    """Run a batch of the real timeline, and return its output without the closing line on the page."""
    with tempfile.TemporaryDirectory() as folder:
        findings = run_batch("real-timeline", scale, folder).rpartition("\n")[0]
    return {"first-output": Figure(f"```text\n{findings}\n```", "")}


def answer_to(name: str, scale: float) -> str:
    """Run the README's what-if with a file name, and return what it prints."""
    with tempfile.TemporaryDirectory() as folder:
        write_what_if(name, folder)
        return run_batch(name, scale, folder)


def measure_what_if(scale: float) -> dict[str, Figure]:
    """Run the README's what-ifs. Return the invasion's answer up to its chain, and the other's two histories."""
    (chain,) = re.findall(r"(?ms)\A.*^Outcome [^\n]*", answer_to("invasion.yaml", scale))
    (histories,) = re.findall(r"(?m)^Year .*(?:\n[~\d ].*)+", answer_to("liberal.yaml", scale))
    return {
        "what-if-output": Figure(f"```text\n{chain}\n```", ""),
        "two-histories": Figure(f"```text\n{histories}\n```", "The first 100 runs of each history."),
    }
