"""The targets of the featured starts, from `summit_targets.py`."""

from concurrent.futures import ProcessPoolExecutor
from functools import partial
from itertools import product
from statistics import fmean

from bench.measures.figure import Figure, scaled, table
from bench.summit_players import advised, go_it_alone
from bench.summit_targets import FIRST_SEED, Start, fought_out, measure

STARTS = {"Armenia": "armenia-2020", "Kazakhstan": "kazakhstan-2021", "Russia": "russia-2020"}
CAMPAIGN_SEATS = {
    "Siberia": "siberia-2012",
    "Nicaragua": "nicaragua-2012",
    "Union presidency": "union-presidency-1993",
    "Union Kazakhstan": "union-kazakhstan-1995",
}
SEEDS = 60


def measure_start(count: int, scenario: str) -> dict[str, object]:
    """Return the figures of one start by name."""
    return dict(measure(Start(scenario), range(FIRST_SEED, FIRST_SEED + count), is_quick=False))


def measure_summits(scale: float) -> dict[str, Figure]:
    """Measure the featured starts of the real timeline."""
    return {"summits": measure_starts(STARTS, scale)}


def measure_campaign_seats(scale: float) -> dict[str, Figure]:
    """Measure the featured seats of the two campaigns."""
    return {"campaign-seats": measure_starts(CAMPAIGN_SEATS, scale)}


def measure_starts(starts: dict[str, str], scale: float) -> Figure:
    """Play some starts, given by their headings, by the planner and the simple players."""
    count = scaled(SEEDS, scale)
    with ProcessPoolExecutor(len(starts)) as pool:
        columns = list(pool.map(partial(measure_start, count), starts.values()))
    rows = [(name[0].upper() + name[1:], *(column[name] for column in columns)) for name in columns[0]]
    method = f"{count} seeds that were not used for tuning; a share of 50 % has a standard error of {50 / count**0.5:.0f} points."
    return Figure(table(("Measure (target)", *starts), rows), method)


def measure_reserves(scale: float) -> dict[str, Figure]:
    """Measure whether calling up all reserves replaces the allies."""
    seeds, rows = range(FIRST_SEED, FIRST_SEED + scaled(SEEDS, scale)), []
    for name, scenario in (STARTS | CAMPAIGN_SEATS).items():
        start, ways = Start(scenario), product((go_it_alone, advised), (False, True))
        rows.append((name, *(round(fmean(fought_out(start, seed, *way) for seed in seeds)) for way in ways)))
    head = ("Mean score", "Going it alone", "With all reserves", "Rule of thumb", "With all reserves")
    return {"reserves": Figure(table(head, rows), f"{len(seeds)} seeds that were not used for tuning, with one fight each.")}
