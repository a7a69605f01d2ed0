"""The scores of the hindcasts, from the same `article4 hindcast` commands that a user would give."""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from bench.measures.figure import ROOT, Figure, interval, scaled, table

from sim.hindcast.hindsight import without_hindsight
from sim.hindcast.questions import questions_of, read_occasions, record_of, world_with
from sim.hindcast.runner import hindcast
from sim.scenario.build import build
from sim.utils.atomic_files import rewrite_file

RECORD = record_of("real-timeline")
OWN_OUTPUT = re.compile(r"<!-- hindcast: what follows.*<!-- hindcast: end -->", re.DOTALL)
CHART = "hindcast.svg"
OWN, OTHERS = "simulation, as recorded until the eve", "simulation, as it is"
"""The names of the simulation's own scores in the command's JSON, for the real timeline and for other organisations."""
Scores = dict[str, dict[str, Any]]


def run_hindcast(runs: int, page: Path, *options: object) -> tuple[dict[str, Scores], Callable[[Path], None]]:
    """Return the log scores by question and forecaster, and a function that puts the command's full output into a page."""
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(shutil.copy(page, folder))
        arguments = ["hindcast", "real-timeline", "--runs", runs, "--json", "--quiet", "--page", copy, *options]
        done = subprocess.run([sys.executable, "-m", "sim.cli", *map(str, arguments)], cwd=ROOT, capture_output=True)
        if done.returncode != 0:
            raise RuntimeError(done.stderr.decode())
        output, chart = OWN_OUTPUT.findall(copy.read_text(encoding="utf-8"))[0], copy.with_name(CHART).read_bytes()

    def write_output(target: Path) -> None:
        rewrite_file(target, OWN_OUTPUT.sub(lambda _: output, target.read_text(encoding="utf-8")).encode())
        rewrite_file(target.with_name(CHART), chart)

    values = json.loads(done.stdout)
    questions = [key for key in ("answers", "appeals", "ends") if key in values]
    return {key: {one["name"]: one["log"] for one in values[key]} for key in questions}, write_output


def score(log: dict[str, Any]) -> str:
    """Format a log score with its interval."""
    return interval(log["value"], log["low"], log["high"])


def rivals(scores: Scores) -> tuple[str, str]:
    """Return the scores of the regression, if there is one, and of the base rate."""
    regression, base_rate = (
        "".join(f"{log['value']:.2f}" for name, log in scores.items() if name.startswith(prefix))
        for prefix in ("plain facts", "base rate")
    )
    return regression, base_rate


def measure_hindcasts(scale: float) -> dict[str, Figure]:
    """Score the real timeline's crises, the held-out smaller ones and those of other organisations."""
    runs, unseen, alliances = scaled(1000, scale), RECORD.parent / "further-crises" / "unseen", RECORD.parent / "alliances"
    own_page = RECORD.parents[1] / "README.md"
    own, write_own = run_hindcast(runs, own_page)
    smaller, _ = run_hindcast(runs, own_page, "--record", unseen / "record.yaml", "--events", unseen / "events.yaml")
    others, write_others = run_hindcast(runs, alliances / "forecasts.md", "--alliances", alliances / "alliances.yaml")
    start, occasions = without_hindsight(build(world_with("real-timeline", None, ()))), read_occasions(RECORD)
    blind = hindcast(start, occasions, questions_of(start, occasions, RECORD), range(1, runs + 1), 1)

    samples = (
        ("post-Soviet crises, known when the weights were set", own, OWN),
        ("smaller crises of members, held out", smaller, OWN),
        ("crises of other organisations", others, OTHERS),
    )
    headline = [
        (f"{scores['answers'][name]['n']} {cases}", f"{scores['answers'][name]['value']:.2f}", rivals(scores["answers"])[1])
        for cases, scores, name in samples
    ]
    out_of_sample = [
        (question, f"{scores[key][name]['n']} {cases}", score(scores[key][name]), *rivals(scores[key]))
        for cases, scores, name in samples[1:]
        for question, key in (("Response", "answers"), ("Appeal", "appeals"))
    ]
    in_sample = [
        (question, written["n"], score(written), score(unaided), *rivals(scores))
        for question, scores, written, unaided in (
            ("Response", own["answers"], own["answers"][OWN], blind.answers[0].log._asdict()),
            ("Appeal", own["appeals"], own["appeals"][OWN], blind.appeals[0].log._asdict()),
            ("End of the fight", own["ends"], own["ends"]["simulation, with hindsight inputs"], own["ends"][OWN]),
        )
    ]
    method, compared = f"{runs:,} runs of each crisis.", ("Regression", "Base rate")
    return {
        "headline-scores": Figure(table(("Crises", "Simulation", "Base rate"), headline), method),
        "out-of-sample": Figure(table(("Question", "Cases", "Simulation", *compared), out_of_sample), method),
        "in-sample": Figure(table(("Question", "Cases", "As written", "Without hindsight inputs", *compared), in_sample), method),
        "own-hindcast": Figure("", "It runs `article4 hindcast real-timeline`, whose output follows.", write_own),
        "other-organisations": Figure("", "It runs the command above, whose output follows.", write_others),
    }
