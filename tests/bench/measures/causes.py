"""Placebos and turning points of the real timeline, on seeds that no rule or test was developed with."""

from functools import cache

from bench.measures.figure import Figure, percent, scaled, table
from rules.living_history import what_ifs
from rules.living_history.what_ifs import MAJOR_CRISES, largest_move, shares_of_facts

from sim.rules.world.uncertainty import PARAMETERS, RUNS_A_DRAW

FIRST_SEED = 50_001
FROM_2010 = MAJOR_CRISES[MAJOR_CRISES.index("kyrgyz_april_2010") :]
DEMOCRAT, COLLAPSE = "A westward democrat succeeds Yeltsin", "Russia loses half of itself in 1998"
ROWS = (
    (DEMOCRAT, what_ifs.WESTWARD_DEMOCRAT, "The war of 2008 with Georgia, on any date", ["georgia_war_2008"]),
    (DEMOCRAT, what_ifs.WESTWARD_DEMOCRAT, "The seizure of Crimea, on any date", ["crimea_2014"]),
    (DEMOCRAT, what_ifs.WESTWARD_DEMOCRAT, "Russia fights in Syria", ["syria_2015"]),
    ("No Maidan", what_ifs.NO_MAIDAN, "An unrecorded rising in Russia", ["rising RUS"]),
    ("No Maidan", what_ifs.NO_MAIDAN, "The seizure of Crimea, on its date", ["crimea_2014 on its date"]),
    ("No Maidan", what_ifs.NO_MAIDAN, "A Russian war on Ukraine", ["war RUS>UKR"]),
    ("The Maidan comes four years late", what_ifs.LATE_MAIDAN, "A Russian war on Ukraine", ["war RUS>UKR"]),
    ("Belarus falls in 2020 and turns west", what_ifs.DEFECTION, "An exit, a freeze or an attack", ["BLR out or attacked"]),
    ("Belarus falls without turning", what_ifs.FALL_WITHOUT_TURN, "An exit, a freeze or an attack", ["BLR out or attacked"]),
    (COLLAPSE, what_ifs.COLLAPSE, "At most five members remain", ["at most five members"]),
    (COLLAPSE, what_ifs.COLLAPSE, "KSOR is founded", ["ksor_signed_2009"]),
    (COLLAPSE, what_ifs.COLLAPSE, "A major crisis from 2010 on keeps its date", [f"{name} on its date" for name in FROM_2010]),
)
"""The change's title and YAML, and an outcome's title and the facts whose mean share it is."""


def measure_causes(scale: float) -> dict[str, Figure]:
    """Measure what placebos, small shifts and real changes do to recorded history."""
    runs = scaled(200, scale)
    shares = cache(lambda change: shares_of_facts(change, runs, FIRST_SEED))
    rows = [
        (title, outcome, *(percent(sum(shares(one)[fact] for fact in facts) / len(facts)) for one in ("", change)))
        for title, change, outcome, facts in ROWS
    ]
    placebo, shift = (
        max(largest_move(shares(""), shares(change)) for change in changes.values())
        for changes in (what_ifs.PLACEBOS, what_ifs.SMALL_SHIFTS)
    )
    rarest = min(shares("")[f"{name} on its date"] for name in MAJOR_CRISES)
    sampled = shares_of_facts("", runs, FIRST_SEED, step=RUNS_A_DRAW, uncertain=PARAMETERS)
    rarest_sampled = min(sampled[f"{name} on its date"] for name in MAJOR_CRISES)
    free = shares_of_facts("", runs, FIRST_SEED, crises="drawn")
    method = f"{runs} runs of each, from seed {FIRST_SEED:,}."
    placebos = (
        f"Unchanged, the rarest of {len(MAJOR_CRISES)} major crises comes on its date in {percent(rarest)} of the runs, "
        f"and in {percent(rarest_sampled)} if each run has its own sample of the parameters. "
        f"The largest change in any of their shares is {100 * placebo:.0f} points under {len(what_ifs.PLACEBOS)} placebos, "
        f"and {100 * shift:.0f} points under {len(what_ifs.SMALL_SHIFTS)} shifts of an affinity by 0.05 to 0.1."
    )
    wars = f"With `--crises drawn`, Russia makes war on Ukraine in {percent(free['war RUS>UKR'])} of the runs."
    return {
        "placebos": Figure(placebos, method),
        "turning-points": Figure(f"{table(('Change', 'Outcome', 'Unchanged', 'Changed'), rows)}\n{wars}", method),
    }
