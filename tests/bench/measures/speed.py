"""The cost of runs and batches. Cases take turns within a round, so that other load disturbs them alike."""

import math
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from datetime import date
from functools import partial
from itertools import pairwise
from pathlib import Path

import numpy as np
from bench import yardstick
from bench.bench_yardstick import agenda_of
from bench.measures.figure import ROOT, Figure, scaled, table
from bench.measures.many_events import with_events
from bench.measures.voters import AskedEverything, ListeningVoter, Voter

from sim.experiments.batch.thread_pool import ChunkQueue, WorkerPool
from sim.experiments.batch.worker import LocalWorker, load_rules
from sim.experiments.drivers.agents import with_agents
from sim.game.forecasting.rollouts import Rollouts
from sim.game.session import Game
from sim.rules.compiler.program import wait_for_optimised_code
from sim.rules.engine.compiling import compile_rules
from sim.rules.engine.run import Run
from sim.scenario.build import Start, build
from sim.scenario.load import load, load_text

SIZES = (12, 24, 48)
MORE_EVENTS = 300
PLAIN = "In a batch"
PEAK_MEMORY = (
    "import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True); print(resource.getrusage(-1).ru_maxrss)"
)
"""Runs a command and prints its peak memory in kB. This process would report the peak of all its earlier commands."""


def fastest(
    cases: dict[str, Callable[[], object]], rounds: int, clock: Callable[[], float] = time.process_time
) -> dict[str, float]:
    """Return the seconds of each case in its fastest round. A first round fills the caches and does not count."""
    times: dict[str, list[float]] = {name: [] for name in cases}
    for _ in range(rounds + 1):
        for name, case in cases.items():
            began = clock()
            case()
            times[name].append(clock() - began)
    return {name: min(seconds[1:]) for name, seconds in times.items()}


def as_batch(start: Start, runs: int) -> Callable[[], object]:
    """Return a function that simulates the first seeds as a batch's worker does."""
    return partial(LocalWorker(start).live, np.arange(1, runs + 1, dtype=np.uint64))


def live_in_threads(start: Start, runs: int, jobs: int) -> None:
    """Live runs in threads, without writing anything."""
    work = ChunkQueue([(0, runs - 1)], jobs)
    crew = WorkerPool(
        [LocalWorker(start) for _ in range(jobs)],
        work,
        lambda *_: None,
        lambda first, last: np.arange(first, last + 1, dtype=np.uint64),
    )
    crew.begin()
    crew.wait(3600.0)
    if crew.failure is not None:
        raise crew.failure


def world_of(states: int) -> str:
    """A world of so many states in one alliance, with a dispute between every second pair of neighbours."""
    names = [f"S{place:02d}" for place in range(states)]
    entries = [
        f"  {name}:\n    name: {{en: {name}}}\n"
        f"    capital: {{name: C, latitude: {40 + place % 20}.0, longitude: {30 + place % 40}.0}}\n"
        f"    neighbours: [{names[place - 1]}, {names[(place + 1) % states]}]\n"
        "    population: 10000000\n    gdp: 100000000000\n    active_military: 60000\n    stability: 0.6\n"
        for place, name in enumerate(names)
    ]
    disputes = [
        f"  d{place}: {{between: [{names[place]}, {names[place + 1]}], severity: 0.5, delimited: false}}\n"
        for place in range(0, states - 1, 2)
    ]
    members = "".join(f"      {name}: {{dues_share: {0.999 / states:.6f}}}\n" for name in names)
    return (
        "format: 2\nid: grown\ntitle: {en: Grown}\nspan: {from: 1992-05-15, to: 2024-12-31}\nfocus: PACT\n"
        "capacity: {crises: 256, proposals: 64, rulings: 256, decisions: 4096}\n"
        f"states:\n{''.join(entries)}disputes:\n{''.join(disputes)}"
        "organisations:\n  PACT:\n    name: {en: Pact}\n    leading: S00\n    members:\n"
        f"{members}    charter: {{ladder: [consultation, statement, mission, aid], in_case_of: {{otherwise: aid}}}}\n"
    )


def time_runs(start: Start, scale: float, rounds: int) -> dict[str, float]:
    """Return the CPU seconds of one run of the real timeline, for each way of running it."""
    many, few = scaled(100, scale), scaled(10, scale)
    variants = {
        PLAIN: start,
        "With generated crises": build(load("real-timeline"), crises="drawn"),
        "With `history: scripted`": build(load("real-timeline", ["history=scripted"])),
        "Without bargaining": build(load("real-timeline", ["parameters.bargaining=0"])),
        f"With {MORE_EVENTS} more events": with_events(MORE_EVENTS),
    }
    agents = {
        'Python agents decide every vote, with `decides = ("vote",)`': Voter,
        "The same, and they hear every ruling": ListeningVoter,
        "The same without `decides`, so they are also asked about attacks and membership": AskedEverything,
    }
    cases = {name: (as_batch(variant, many), many) for name, variant in variants.items()}
    cases["One by one from Python, with the chronicle"] = (lambda: [Run(start, seed).finish() for seed in range(many)], many)
    cases |= {name: (as_batch(with_agents(start, agent)[0], few), few) for name, agent in agents.items()}
    cases["For comparison: an idiomatic Mesa model, which has no battles"] = (partial(yardstick.live, agenda_of(start), 1), 1)
    seconds = fastest({name: case for name, (case, _) in cases.items()}, rounds)
    return {name: seconds[name] / runs for name, (_, runs) in cases.items()}


def time_command(runs: int) -> tuple[float, float, float]:
    """Return the elapsed seconds of `article4 batch`, its peak memory in MB and the bytes of its tables."""
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "sim.cli", "batch", "real-timeline", "--runs", str(runs), "--out", folder, "--quiet"]
        began = time.perf_counter()
        done = subprocess.run([sys.executable, "-c", PEAK_MEMORY, *command], check=True, cwd=ROOT, stdout=subprocess.PIPE)
        elapsed = time.perf_counter() - began
        return elapsed, int(done.stdout.split()[-1]) / 1024, sum(path.stat().st_size for path in Path(folder).glob("*.parquet"))


def describe_growth(rounds: int) -> str:
    """Return the exponents by which a run's time grows with the number of states."""
    seconds = fastest({str(size): as_batch(build(load_text(world_of(size)), crises="drawn"), 4) for size in SIZES}, rounds)
    return ", ".join(
        f"{math.log(seconds[str(large)] / seconds[str(small)]) / math.log(large / small):.1f} from {small} to {large}"
        for small, large in pairwise(SIZES)
    )


def time_forecast(rounds: int) -> float:
    """Return the CPU seconds of a game's forecast of 500 branches of three years."""
    game = Game.start("real-timeline", seed=3)
    game.pass_time(date(2007, 1, 1))
    return fastest({"forecast": lambda: Rollouts.of(game).run(3.0, 500).result()}, rounds)["forecast"]


def measure_speed(scale: float) -> dict[str, Figure]:
    """Time single runs of the real timeline, and whole batches."""
    compile_rules()
    wait_for_optimised_code()
    start, rounds, runs = build(load("real-timeline")), scaled(5, scale, least=3), scaled(10_000, scale)
    load_rules(start)
    seconds = time_runs(start, scale, rounds)
    plain = seconds[PLAIN]
    per_run = [(name, f"{1000 * one:.1f}", f"{one / plain:.2f}") for name, one in seconds.items()]
    threads = {str(jobs): partial(live_in_threads, start, scaled(400, scale), jobs) for jobs in (1, 2)}
    elapsed = fastest(threads, rounds, time.perf_counter)
    command, memory, size = time_command(runs)
    batches = [
        (f"`article4 batch real-timeline --runs {runs}`", f"{command:.0f} s, with {memory:.0f} MB of memory at the peak"),
        ("Speed-up on two threads", f"{elapsed['1'] / elapsed['2']:.2f}"),
        ("Exponent of a run's time in the number of states", describe_growth(rounds)),
        ("A game's forecast of 500 three-year branches", f"{time_forecast(rounds):.1f} CPU s"),
        ("A million runs, extrapolated", f"{1e6 * plain / 60:.0f} CPU minutes and {size / runs / 1000:.1f} GB of disk"),
    ]
    method = f"The fastest of {rounds} rounds."
    return {
        "headline-speed": Figure(f"One run of the real timeline takes {1000 * plain:.1f} ms on one core.", ""),
        "runs": Figure(table(("One run of the real timeline", "CPU ms", "Relative"), per_run), method),
        "batches": Figure(table(("Quantity", "Result"), batches), f"{method} The command is timed once."),
    }
