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

import yaml
from bench.measures.figure import ROOT, Figure, interval, scaled, table

from sim.experiments.hindcast.hindsight import without_hindsight
from sim.experiments.hindcast.questions import questions_of, record_of, world_with
from sim.experiments.hindcast.runner import WITH_HINDSIGHT, hindcast
from sim.experiments.hindcast.tables import as_values
from sim.scenario.build import build
from sim.scenario.record.recorded_decisions import read_occasions
from sim.utils.atomic_files import rewrite_file

RECORD = record_of("real-timeline")
OWN_OUTPUT = re.compile(r"<!-- hindcast: what follows.*<!-- hindcast: end -->", re.DOTALL)
CHART = "hindcast.svg"
OWN, OTHERS = "simulation, as recorded until the eve", "simulation, as it is"
"""The names of the simulation's own scores in the command's JSON, for the real timeline and for other organisations."""
BASELINES = ("plain facts", "base rate")
"""How the names of the regression and of the base rate begin."""
QUESTIONS = {"answers": "Response", "appeals": "Appeal", "ends": "End of the fight"}
Values = dict[str, Any]


def run_hindcast(runs: int, page: Path, *options: object) -> tuple[Values, Callable[[Path], None]]:
    """Return the command's JSON, and a function that puts the command's full output into a page."""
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

    return json.loads(done.stdout), write_output


def uncorrected_hindcast(runs: int, has_fight_inputs: bool) -> Values:
    """Score the real timeline without the events of `hindsight.yaml`, with or without the hindsight inputs of its fights."""
    corrections = yaml.safe_load((RECORD.parents[1] / "hindsight.yaml").read_text(encoding="utf-8"))["events"]
    start = build(world_with("real-timeline", None, tuple(f'events.{name}.if="false"' for name in corrections)))
    start, occasions = start if has_fight_inputs else without_hindsight(start), read_occasions(RECORD)
    return as_values(hindcast(start, occasions, questions_of(start, occasions, RECORD), range(1, runs + 1), 1))


def log_of(values: Values, question: str, name: str) -> Values:
    """Return the log score of the forecaster whose name begins with `name`."""
    return next(one["log"] for one in values[question] if one["name"].startswith(name))


def score(log: Values, sign: str = "") -> str:
    """Format a log score or a difference with its interval."""
    return interval(log["value"], log["low"], log["high"], sign)


def against(values: Values, question: str, baseline: str) -> tuple[str, str]:
    """Return a baseline's score and the simulation's difference from it, or blanks if the question has no such baseline."""
    for one in values["differences"]:
        if one["question"] == question and one["baseline"].startswith(baseline):
            return f"{log_of(values, question, baseline)['value']:.2f}", score(one["log"], "+")
    return "", ""


def against_both(values: Values, question: str) -> list[str]:
    """Return the cells of the regression and of the base rate."""
    return [cell for baseline in BASELINES for cell in against(values, question, baseline)]


def measure_hindcasts(scale: float) -> dict[str, Figure]:
    """Score the real timeline's crises, the held-out smaller ones and those of other organisations."""
    runs, unseen, alliances = scaled(1000, scale), RECORD.parent / "further-crises" / "unseen", RECORD.parent / "alliances"
    own_page = RECORD.parents[1] / "hindcast.md"
    own, write_own = run_hindcast(runs, own_page)
    smaller, _ = run_hindcast(runs, own_page, "--record", unseen / "record.yaml", "--events", unseen / "events.yaml")
    others, write_others = run_hindcast(runs, alliances / "forecasts.md", "--alliances", alliances / "alliances.yaml")
    uncorrected, blind = (uncorrected_hindcast(runs, has_fight_inputs) for has_fight_inputs in (True, False))

    samples = (
        ("smaller crises of members, held out", smaller, OWN),
        ("crises of other organisations, partly fitted", others, OTHERS),
    )
    out_of_sample = [
        (QUESTIONS[key], f"{log['n']} {cases}", score(log), *against_both(values, key))
        for cases, values, name in samples
        for key in ("answers", "appeals")
        for log in [log_of(values, key, name)]
    ]
    in_sample = []
    for key, question in QUESTIONS.items():
        written, unaided = (log_of(values, key, WITH_HINDSIGHT if key == "ends" else OWN) for values in (own, uncorrected))
        logs = (written, unaided, log_of(blind, key, OWN))
        in_sample.append((question, written["n"], *map(score, logs), *against_both(blind, key)))
    method, compared = f"{runs:,} runs of each crisis.", ("Regression", "Difference", "Base rate", "Difference")
    inputs = ("As written", "Without corrected relations", "Without either kind of hindsight")
    return {
        "out-of-sample": Figure(table(("Question", "Cases", "Simulation", *compared), out_of_sample), method),
        "in-sample": Figure(table(("Question", "Cases", *inputs, *compared), in_sample), method),
        "own-hindcast": Figure("", "It runs `article4 hindcast real-timeline`, whose output follows.", write_own),
        "other-organisations": Figure("", "It runs the command above, whose output follows.", write_others),
    }
