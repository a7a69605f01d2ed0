"""The campaigns' endings, and how far choices move them. `bench_endings.py` does the same for any scenario, against targets."""

from collections.abc import Iterator
from typing import Any

from bench.bench_endings import Campaign, best_scripts, largest_moves, share
from bench.measures.figure import Figure, percent, scaled, table
from bench.measures.scenario_results import page_rows


def campaigns() -> Iterator[tuple[str, Campaign, dict[str, Any]]]:
    """Yield the id, the runner and the page's rows of each scenario whose page lists endings."""
    return ((name, Campaign(name), page) for name, page in page_rows().items() if "endings" in page)


def title_of(campaign: Campaign, ending: str) -> str:
    """Return an ending's English title."""
    return campaign.start.scenario.endings[ending].title["en"]


def name_of(campaign: Campaign, state: str) -> str:
    """Return a state's English name."""
    return campaign.start.scenario.states[state].name["en"]


def measure_endings(scale: float) -> dict[str, Figure]:
    """Measure the share of each ending when the computer governs everywhere."""
    runs, figures = scaled(5000, scale), {}
    for name, campaign, page in campaigns():
        outcomes = campaign.outcomes({}, range(1, runs + 1))
        rows = [(title_of(campaign, one), page["endings"][one], percent(share(outcomes, one), 1)) for one in campaign.endings]
        figures[f"{name}-endings"] = Figure(table(("Ending", "Holds if", "Share"), rows), f"{runs:,} runs without players.")
    return figures


def measure_turning_points(scale: float) -> dict[str, Figure]:
    """Measure the ending that each turning point moves most."""
    runs, figures = scaled(200, scale), {}
    for name, campaign, page in campaigns():
        rows = [
            (
                f"`{move.choice}`",
                name_of(campaign, campaign.choices[move.choice].state) if move.choice in campaign.choices else "Several",
                title_of(campaign, move.ending),
                f"{percent(move.low)} with `{move.worst}`",
                f"{percent(move.high)} with `{move.best}`",
                move.seeds,
            )
            for move in largest_moves(campaign, runs, page["turning_points"])
        ]
        text = table(("Choice", "Of", "Ending that it moves most", "From", "To", "Seeds"), rows)
        figures[f"{name}-turning-points"] = Figure(
            text, "Each option is forced in the same seeds, all of which reach the choice."
        )
    return figures


def measure_steering(scale: float) -> dict[str, Figure]:
    """Measure how often one government reaches each ending with the best script of its own choices that is found."""
    runs, figures = scaled(200, scale), {}
    for name, campaign, _ in campaigns():
        scripts = sorted(best_scripts(campaign, runs), key=lambda one: -one.share)
        rows = [(title_of(campaign, one.ending), name_of(campaign, one.state), percent(one.share)) for one in scripts]
        method = (
            f"A script fixes the government's choices, without cards. It is measured on {runs} seeds that the search did not use."
        )
        figures[f"{name}-steering"] = Figure(table(("Ending", "Government", "Reached"), rows), method)
    return figures
