"""What is promised, on the real timeline: the same scenario, seed and orders give the same digest, however lived."""

import os
import subprocess
from datetime import date
from pathlib import Path

import pytest
from brief import python

from sim.rules.engine.day import simulate_until
from sim.rules.engine.run import Run, drain
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[3]
SEEDS = (1, 2**63 + 5)

TWO_SPANS = """
import sys
from datetime import date
from pathlib import Path
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
run = Run(build(load("real-timeline"), crises="both"), 9)
for _ in run.live(date(1994, 1, 1).toordinal()):
    pass
print(run.space.digest())
run.space.take(Path(sys.argv[1]).read_bytes())
for _ in run.live(date(2011, 1, 1).toordinal()):
    pass
print(run.space.digest())
"""
"""The first years, and the two that end with the new law of 2010, from the kept morning of a compiled run."""


@pytest.fixture(scope="module")
def start():
    return build(load("real-timeline"))


def digest_at_end(start, seed):
    run = Run(start, seed)
    run.finish()
    assert run.fault is None
    return run.space.digest()


@pytest.mark.parametrize("seed", SEEDS)
def test_the_same_seed_gives_the_same_bytes_twice(start, seed):
    assert digest_at_end(start, seed) == digest_at_end(start, seed)


def test_another_seed_gives_other_bytes(start):
    assert digest_at_end(start, 1) != digest_at_end(start, 2)


def test_day_by_day_is_one_call(start):
    run = Run(start, 3)
    for day in range(run.day + 1, run.last_day + 2):
        for _ in run.live(day):
            pass
    assert run.space.digest() == digest_at_end(start, 3)


def test_halting_for_answers_changes_nothing(start):
    run = Run(start, 4)
    for _ in run.live(stop_for_answers=True):
        pass
    assert run.space.digest() == digest_at_end(start, 4)


@pytest.mark.parametrize("when", ["1999-04-02", "2010-06-13", "2022-01-06", "2022-09-14"])
def test_saved_and_loaded_in_mid_run_is_a_straight_run(start, when):
    day = date.fromisoformat(when).toordinal()
    run = Run(start, 5)
    for _ in run.live(day):
        pass
    kept = run.space.content()
    other = Run(start, 77)
    other.space.take(kept)
    other.finish()
    assert other.space.digest() == digest_at_end(start, 5)


def test_a_fork_lives_on_alone(start):
    run = Run(start, 6)
    for _ in run.live(date(2005, 1, 1).toordinal()):
        pass
    before = run.space.digest()
    branch = run.space.fork()
    simulate_until(branch.world, run.setting, date(2006, 1, 1).toordinal(), 0)
    drain(branch)
    assert run.space.digest() == before
    assert branch.digest() != before


def run_in_process(code: str, *arguments: str, **environment: str) -> str:
    done = subprocess.run(
        python(code, *arguments),
        cwd=ROOT, env={**os.environ, **environment}, capture_output=True, text=True, timeout=900, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def test_compiled_and_plain_give_the_same_bytes(tmp_path):
    """Compiled and as plain Python, which also refuses places beyond a table."""
    run = Run(build(load("real-timeline"), crises="both"), 9)
    for _ in run.live(date(2009, 1, 1).toordinal()):
        pass
    (tmp_path / "kept").write_bytes(run.space.content())
    compiled, plain = (run_in_process(TWO_SPANS, str(tmp_path / "kept"), NUMBA_DISABLE_JIT=off) for off in "01")
    assert compiled == plain and len(set(compiled.split())) == 2
