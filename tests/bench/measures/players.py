"""What programs achieve as players: strategies, the audit of random games, and the benchmark's baselines."""

import tempfile
from statistics import fmean

from bench.bench_game import BEST, FIRST_SEED, WORLDS, WORST, audit_cards, compare_pairs, play_strategies
from bench.measures.figure import Figure, mean_difference, percent, scaled, table

from sim.benchmark.agents import USUAL_BASELINES
from sim.benchmark.runner import run_benchmark

ROLLOUTS = 8
AGAINST_THINKING = {
    WORST: ("Worst play", ""),
    "always no": ("Always no", "\N{MINUS SIGN}5"),
    "always yes": ("Always yes", "\N{MINUS SIGN}5"),
    "thinking, no bargains": ("Never bargaining", "\N{MINUS SIGN}10"),
}
"""The label and the design target of each other strategy."""


def measure_strategies(scale: float) -> dict[str, Figure]:
    """Play each start by every strategy. A smaller scale leaves out starts, and a larger one adds seeds."""
    seeds = range(FIRST_SEED, FIRST_SEED + scaled(1, scale, least=1))
    played = play_strategies(WORLDS, seeds, ROLLOUTS)
    sets = list(played) if scale >= 1.0 else [next(played) for _ in range(scaled(len(WORLDS), scale))]
    pairs = compare_pairs(sets)
    rows = [
        (
            "Thinking against worst: other states' membership or the charter differs",
            f"{pairs.differing} of {len(sets)} pairs",
            "30 %",
        ),
        ("The same: other states' ballots differ", f"{percent(fmean(pairs.ballots))} of {len(pairs.ballots):,}", "15 %"),
        (f"Decisions about the alliance, of {pairs.decisions:.0f} in a game", percent(pairs.about_alliance), "A third"),
        ("Points of thinking, of 100", f"{pairs.score:.0f}", ""),
    ]
    for habit, (label, target) in AGAINST_THINKING.items():
        rows.append(
            (f"{label}, against thinking", mean_difference([one[habit]["score"] - one[BEST]["score"] for one in sets]), target)
        )
    method = f"{len(sets)} games of each strategy, with {ROLLOUTS} rollouts a move; 95 % intervals."
    return {"strategies": Figure(table(("Measure", "Result", "Design target"), rows), method)}


def measure_cards(scale: float) -> dict[str, Figure]:
    """Audit the cards of random games."""
    games = scaled(100, scale)
    counts = audit_cards(WORLDS, range(FIRST_SEED, FIRST_SEED + games))
    rows = [
        ("Cards dealt", f"{counts['cards']:,}"),
        ("Contradictions of the world", counts["contradictions"]),
        ("Answers that give an order, make a promise or have an effect", percent(counts["real"] / counts["answers"], 1)),
    ]
    return {"cards": Figure(table(("Measure", "Result"), rows), f"{games} games of random answers, over the seats in turn.")}


def measure_baselines(scale: float) -> dict[str, Figure]:
    """Score the shipped players on the default suite."""
    with tempfile.TemporaryDirectory() as folder:
        summary = run_benchmark("search", folder, games=min(12, scaled(12, scale)), against=USUAL_BASELINES, move_seconds=None)
    rows = [
        (
            f"`{one.player}`",
            f"{one.score.mean:.0f} ± {one.score.margin:.0f}",
            "" if one.lead is None else f"{one.lead.mean:+.0f} ± {one.lead.margin:.0f}",
            one.falls,
        )
        for one in (*summary.against, summary.agent)
    ]
    method = f"{summary.agent.games} of the {summary.suite_games} games of `quick-v1`."
    return {"baselines": Figure(table(("Player", "Score", "Lead of `search`", "Falls"), rows), method)}
