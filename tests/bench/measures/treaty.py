"""What each design of the treaty gives and costs, against generated threats."""

from collections import Counter

import polars as pl
from bench.measures.figure import Figure, number, percent, scaled, table
from end_to_end.treaty.threats import FRESH, STEPS, generate, harms, trial

RUNS, NOISE = 300, 3.0
LINES = {
    "shipped": "None", "attacks only": "`covers: attack`", "covers all": "`covers: all`", "ballot": "`voting: ballot`",
    "automatic": "One vote in ten sends troops, and binds all", "no force": "`force: none`", "four times": "Four times the men",
    "unready": "`force: {readiness: 0.1}`", "ready": "`force: {readiness: 0.95}`", "forward": "Stationed in the target",
}  # fmt: skip


def measure_designs(scale: float) -> dict[str, Figure]:
    """Try every design against every threat."""
    runs = scaled(RUNS, scale, 4)
    rows = trial(generate(FRESH), runs)
    scores = pl.col("lost", "troops_arrived", "days_to_half", "money_spent", "would_refuse").mean()
    means = {design: rows.filter(design=design).select(scores).row(0) for design in LINES}
    body = [
        (LINES[design], percent(lost, 1), percent(troops), number(days), number(money), number(refusals, 2))
        for design, (lost, troops, days, money, refusals) in means.items()
    ]
    head = ("Change", "Fights lost", "Council's troops come", "Days to half", "Million USD", "Members that would refuse")
    threats, found = rows["threat"].n_unique(), Counter(harm[3] or "unexplained" for harm in harms(rows, NOISE))
    method = (
        f"{threats} generated invasions, border wars and risings in the three worlds and NATO, {runs} paired runs of 18 months "
        f"each. In {found.total()} of {threats * len(STEPS)} comparisons, the deeper design loses more often by over "
        f"three standard errors{''.join(f', {count} of them with the cause “{name}”' for name, count in found.items())}."
    )
    return {"designs": Figure(table(head, body), method)}
