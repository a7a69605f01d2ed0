"""The endings of the three worlds. `bench_endings.py` measures how far choices move them."""

from collections.abc import Iterator
from typing import Any

from bench.bench_endings import Campaign, share
from bench.measures.figure import Figure, percent, scaled, table
from bench.measures.scenario_results import page_rows


def campaigns(key: str) -> Iterator[tuple[str, Campaign, dict[str, Any]]]:
    """Yield the id, the runner and the rows of each scenario that has a key in `scenario_pages.yaml`."""
    return ((name, Campaign(name), page) for name, page in page_rows().items() if key in page)


def title_of(campaign: Campaign, ending: str) -> str:
    """Return an ending's English title."""
    return campaign.start.scenario.endings[ending].title["en"]


def measure_endings(scale: float) -> dict[str, Figure]:
    """Measure the share of each ending when the computer governs everywhere."""
    runs, figures = scaled(5000, scale), {}
    for name, campaign, page in campaigns("endings"):
        outcomes = campaign.outcomes({}, range(1, runs + 1))
        rows = [(title_of(campaign, one), page["endings"][one], percent(share(outcomes, one), 1)) for one in campaign.endings]
        figures[f"{name}-endings"] = Figure(table(("Ending", "Holds if", "Share"), rows), f"{runs:,} runs without players.")
    return figures
