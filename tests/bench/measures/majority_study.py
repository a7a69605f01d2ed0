"""The worked study of majority voting: each command of its page, with the lines of the output that the page quotes."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap

from bench.measures.figure import ROOT, Figure, scaled

FOLDER = ROOT / "docs" / "studies" / "majority-voting"
GRANTS = "granted_force", "rapid_force_deployed"
ARMENIA = "armenia_sept_2022", "armenia_sept_2022.upheld", "armenia_sept_2022.troops"
ANSWER = re.compile(r"^Answer:\n((?: .*\n)+)", re.MULTILINE)
DIFFERENCES = re.compile(r"^Does the difference between.*\n((?:.*\S  .*\n|[ -].*\n)+)", re.MULTILINE)
CONTINUATION = re.compile(r"\n +(?=[^ A-Z])")
"""Where the terminal has broken a long note."""
WIDTH = 120


def quoted(command: str, outcomes: tuple[str, ...], part: re.Pattern[str]) -> Figure:
    """Run a command beside the study's scenarios, and return it with a part of its output."""
    options = " ".join(f"--outcome {name}" for name in outcomes)
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(FOLDER, folder, dirs_exist_ok=True)
        printed = subprocess.run(
            [sys.executable, "-m", "sim.cli", *command.split(), *options.split()],
            cwd=folder,
            env=os.environ | {"COLUMNS": "400"},
            check=True,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        ).stdout
    text = textwrap.dedent(part.findall(printed)[0])
    lines = text.splitlines()
    if part is ANSWER:
        lines = CONTINUATION.sub(" ", text).splitlines()
        lines = [short for line in lines for short in textwrap.wrap(line, WIDTH, subsequent_indent="    ")]
    output = "\n".join(line.rstrip() for line in lines)
    return Figure(f"```text\narticle4 {command} {options}\n```\n\n```text\n{output}\n```", "")


def measure_study(scale: float) -> dict[str, Figure]:
    """Run the study's five commands."""
    runs = f"--runs {scaled(1000, scale)}"
    varied = "--vary deterrence_weight --vary deterrence_usual_belief --vary vote_habit --vary vote_ties_to_aggressor"
    design = f"--points {scaled(40, scale, 8)} --runs {scaled(25, scale)}"
    return {
        "majority-recorded": quoted(f"compare real-timeline majority.yaml {runs} --out recorded", (*ARMENIA, *GRANTS), ANSWER),
        "majority-placebo": quoted(f"compare real-timeline placebo.yaml {runs} --out placebo", GRANTS, ANSWER),
        "majority-free": quoted(
            f"compare real-timeline majority.yaml --crises drawn {runs} --out free", (*GRANTS, "wars"), ANSWER
        ),
        "majority-peace": quoted(f"compare peace.yaml peace-majority.yaml {runs} --out peace", ARMENIA, ANSWER),
        "majority-sweep": quoted(f"sweep peace.yaml peace-majority.yaml {varied} {design} --out sweep", ARMENIA, DIFFERENCES),
    }
