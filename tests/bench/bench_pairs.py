"""Score free history by pair: which of the twelve post-Soviet states begin a war with each other, from several dates.

python tests/bench/bench_pairs.py [RUNS] [OVERRIDE...]

Each run follows the record up to a date, and runs free until the next. A case is one of the 66 pairs in one of those periods.
The base rate is the share of all cases with a war, which no forecaster could have known. The quarrels were coded with hindsight,
so the scores are in sample. It uses only `sim.lab`: to score another release, run it with that one on `PYTHONPATH`.
"""

import json
import sys
import tempfile
from datetime import date
from itertools import combinations, pairwise
from pathlib import Path

import numpy as np
import polars as pl

from sim import lab

TWELVE = ("RUS", "BLR", "ARM", "KAZ", "KGZ", "TJK", "UKR", "MDA", "GEO", "AZE", "TKM", "UZB")
PAIRS = ["-".join(pair) for pair in combinations(sorted(TWELVE), 2)]
DATES = (date(1992, 5, 16), date(2000, 1, 1), date(2007, 1, 1), date(2014, 2, 23), date(2019, 1, 1), date(2024, 12, 31))
WARS = {"ARM-AZE": (1992, 2020, 2023), "GEO-RUS": (2008,), "RUS-UKR": (2014, 2022)}
"""The years of the record's wars between two of the twelve. The fighting of Kyrgyzstan and Tajikistan counts as clashes."""


def shares_of_runs(first, last, runs, overrides):
    """Return the share of the runs in which each of `PAIRS` begins a war within a period."""
    with tempfile.TemporaryDirectory() as folder:
        file, out = Path(folder) / "free.yaml", Path(folder) / "out"
        file.write_text(json.dumps({"format": 8, "extends": "real-timeline", "start": str(first)}), "utf-8")
        lab.batch(file, runs=runs, seed=1, jobs=1, out=out, crises="drawn", change=overrides)
        crises = pl.read_parquet(out / "crises.parquet")
    wars = crises.filter(pl.col("kind") == "aggression", pl.col("date").is_between(first, last, closed="left"))
    fought = {(seed, "-".join(sorted(pair))) for seed, *pair in wars.select("seed", "target", "aggressor").drop_nulls().rows()}
    counts = np.array([sum(pair == other for _, other in fought) for pair in PAIRS])
    return (counts + 0.5) / (runs + 1)  # a war that no run has is not impossible


def scores(chances, outcomes):
    brier, log = np.mean((chances - outcomes) ** 2), -np.mean(np.log(np.where(outcomes, chances, 1 - chances)))
    return f"Brier {brier:.4f}, log {log:.4f}"


def main(runs="200", *overrides):
    chances, outcomes = [], []
    for first, last in pairwise(DATES):
        shares = shares_of_runs(first, last, int(runs), list(overrides))
        begin, end = (day.year + day.timetuple().tm_yday / 366 for day in (first, last))
        happened = [any(begin <= year + 0.5 < end for year in WARS.get(pair, ())) for pair in PAIRS]
        shown = [place for place in np.argsort(-shares) if shares[place] >= 0.05 or happened[place]]
        print(first, ", ".join(f"{PAIRS[place]} {shares[place]:.0%}{' (war)' * happened[place]}" for place in shown))
        chances, outcomes = [*chances, *shares], [*outcomes, *happened]
    chances, outcomes = np.array(chances), np.array(outcomes)
    print(f"{outcomes.sum()} wars in {len(outcomes)} cases; the model expects {chances.sum():.1f}")
    print(f"model: {scores(chances, outcomes)}\nbase rate: {scores(np.full(len(outcomes), outcomes.mean()), outcomes)}")


if __name__ == "__main__":
    main(*sys.argv[1:])
