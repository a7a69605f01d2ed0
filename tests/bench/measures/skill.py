"""Whether the game ranks skill: the baselines on suite v4."""

from itertools import compress, pairwise
from operator import not_

from bench.measures.figure import Figure, number, scaled, table

from sim.seats.benchmark.agents import Agent
from sim.seats.benchmark.games import Task, play
from sim.seats.benchmark.suites import SUITES, Suite
from sim.seats.benchmark.summary import Estimate

LADDER = ("random", "autopilot", "judgement", "planner")


def estimate(values: list[float], sign: str = "") -> str:
    """Format the mean of at least two values with its 95 % Student interval."""
    result = Estimate.of(values)
    return f"{number(result.mean, 1, sign)} ± {result.margin:.1f}"


def measure_ladder(scale: float) -> dict[str, Figure]:
    """Rank the baselines on suite v4."""
    return {"ladder": rank_baselines(SUITES["v4"], scale)}


def rank_baselines(suite: Suite, scale: float) -> Figure:
    """Play the first rounds of a suite by each baseline, and pair it with the one below."""
    cases = suite.cases[: len(suite.starts) * scaled(suite.rounds, scale)]
    scores = {name: [play(Task(Agent(name), case)).score for case in cases] for name in LADDER}
    leads = {high: [a - b for a, b in zip(scores[high], scores[low], strict=True)] for low, high in pairwise(LADDER)}
    has_calendar = [case.scenario != "real-timeline" for case in cases]
    rows = [
        (
            f"`{name}`",
            estimate(scores[name]),
            estimate(leads[name], "+") if name in leads else "",
            *(number(Estimate.of([*compress(scores[name], chosen)]).mean) for chosen in (has_calendar, map(not_, has_calendar))),
        )
        for name in LADDER
    ]
    head = ("Player", "Score", "Lead over the row above", "Starts with a calendar", "Bookmarks of the real timeline")
    clear = sum(lead.mean > lead.margin for lead in map(Estimate.of, leads.values()))
    games = f"{len(cases)} of the {len(suite.cases)} games of `{suite.name}`."
    return Figure(table(head, rows), f"{games} Leads that exceed their interval: {clear} of {len(leads)}.")
