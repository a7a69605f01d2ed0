"""One file has one digest in every process, although each process has its own order of sets."""

import os
import subprocess
import sys

import pytest

WHAT_IFS = (
    "extends: real-timeline\nspan: {to: 2016-12-31}",
    "extends: real-timeline\nremove: [events.ukraine_2022, events.armenia_sept_2022, states.UZB]",
    "extends: real-timeline\nevents: {war: {at: 2015-05-01, crisis: {kind: aggression, target: EST, by: RUS, men: 60000}}}",
    "extends: siberia\nspan: {to: 2012-12-31}",
)
PROGRAM = """
import sys
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.scenario.build import build
from sim.scenario.load import load
for loaded in map(load, sys.argv[1:]):
    sys.stdout.buffer.write(build(loaded).digest.encode() + flat_scenario(loaded))
"""


@pytest.mark.extended
def test_a_what_if_has_the_same_digest_and_copy_under_two_hash_seeds(tmp_path):
    files = [tmp_path / f"what-if-{number}.yaml" for number in range(len(WHAT_IFS))]
    for file, lines in zip(files, WHAT_IFS, strict=True):
        file.write_text(f"format: 9\n{lines}\n", encoding="utf-8")

    def loaded_under(seed):
        variables = os.environ | {"PYTHONHASHSEED": seed, "ARTICLE4_CACHE": str(tmp_path / f"empty-{seed}")}
        return subprocess.run([sys.executable, "-c", PROGRAM, *files], env=variables, stdout=subprocess.PIPE, check=True).stdout

    assert loaded_under("1").splitlines() == loaded_under("2").splitlines()
