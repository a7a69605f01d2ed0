"""No motion against a member comes by itself: what no text of the alliance knows happens only where a scenario writes it down."""

import pytest

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

SEEDS = 4
ONE_MORE_CLASH = """
format: 2
id: third-clash
title: One small border clash more
extends: real-timeline
events:
  one_more:
    title: Shots at a water intake
    at: 2021-10-04
    crisis: {kind: border_clash, target: KGZ, aggressor: TJK, intensity: 0.2, external: 1.0, clarity: 0.3, delimited: false,
      until: 2021-10-08, decay: 0.0}
"""


def sanctions(start, seed) -> list:
    """Every ruling of a run on a seat suspended or taken: day, whose, verdict. States may ask for their own suspension."""
    _, rulings = Run(start, seed).finish()
    return [(one.ruling.day, one.ruling.target, one.ruling.verdict) for one in rulings
            if one.ruling.matter == kinds.MEMBERSHIP and one.ruling.subject in (kinds.SUSPENDED, kinds.EXPELLED)]  # fmt: skip


def test_one_more_small_clash_suspends_nobody(tmp_path):
    path = tmp_path / "third-clash.yaml"
    path.write_text(ONE_MORE_CLASH, encoding="utf-8")
    usual, with_clash = build(load("real-timeline")), build(load(str(path)))
    for seed in range(1, SEEDS + 1):
        assert sanctions(with_clash, seed) == sanctions(usual, seed), f"seed {seed}: a member was judged that nobody accused"
