"""Free history by pair: which of the twelve post-Soviet states begin a war with each other, from several dates."""

import json
import tempfile
from datetime import date
from itertools import combinations, pairwise
from pathlib import Path

import numpy as np
import polars as pl
from bench.measures.figure import Figure, percent, scaled, table
from bench.measures.history import TWELVE

from sim import lab

PAIRS = ["-".join(pair) for pair in combinations(sorted(TWELVE), 2)]
DATES = (date(1992, 5, 16), date(2000, 1, 1), date(2007, 1, 1), date(2014, 2, 23), date(2019, 1, 1), date(2024, 12, 31))
WARS = {"ARM-AZE": (1992, 2020, 2023), "GEO-RUS": (2008,), "RUS-UKR": (2014, 2022)}
"""The years of the record's wars between two of the twelve. The fighting of Kyrgyzstan and Tajikistan counts as clashes."""


def shares_of_runs(first, last, runs):
    """Return the share of the runs in which each of `PAIRS` begins a war within a period."""
    with tempfile.TemporaryDirectory() as folder:
        file, out = Path(folder) / "free.yaml", Path(folder) / "out"
        file.write_text(json.dumps({"format": 8, "extends": "real-timeline", "start": str(first)}), "utf-8")
        lab.batch(file, runs=runs, seed=1, jobs=1, out=out, crises="drawn")
        crises = pl.read_parquet(out / "crises.parquet")
    wars = crises.filter(pl.col("kind") == "aggression", pl.col("date").is_between(first, last, closed="left"))
    fought = {(seed, "-".join(sorted(pair))) for seed, *pair in wars.select("seed", "target", "aggressor").drop_nulls().rows()}
    counts = np.array([sum(pair == other for _, other in fought) for pair in PAIRS])
    return (counts + 0.5) / (runs + 1)  # a war that no run has is not impossible


def scores(chances, outcomes):
    brier, log = np.mean((chances - outcomes) ** 2), -np.mean(np.log(np.where(outcomes, chances, 1 - chances)))
    return f"{brier:.4f}", f"{log:.4f}"


def measure_pairs(scale: float) -> dict[str, Figure]:
    """Score each pair's chance of a war in each period against the record."""
    runs, rows, chances, outcomes = scaled(200, scale), [], [], []
    for first, last in pairwise(DATES):
        shares = shares_of_runs(first, last, runs)
        happened = [any(first <= date(year, 7, 1) < last for year in WARS.get(pair, ())) for pair in PAIRS]
        shown = [place for place in np.argsort(-shares) if shares[place] >= 0.05 or happened[place]]
        words = [f"{PAIRS[place]} {percent(shares[place])}" for place in shown]
        rows.append(
            (str(first), ", ".join(f"**{one}**" if happened[place] else one for place, one in zip(shown, words, strict=True)))
        )
        chances, outcomes = [*chances, *shares], [*outcomes, *happened]
    chances, outcomes = np.array(chances), np.array(outcomes)
    (brier, log), (base_brier, base_log) = scores(chances, outcomes), scores(np.full(len(outcomes), outcomes.mean()), outcomes)
    text = (
        f"{table(('Free from', 'Pairs that begin a war in at least 5 % of the runs; bold if they really did'), rows)}\n"
        f"The model expects a war in {chances.sum():.1f} of the {len(outcomes)} cases, and {outcomes.sum()} had one. "
        f"Its Brier score is {brier} and its log score {log}. Those of the base rate are {base_brier} and {base_log}."
    )
    return {"pairs": Figure(text, f"{runs} runs from each date, with `--crises drawn`.")}
