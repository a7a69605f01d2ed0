"""The pace and length of generated wars beside published figures, and what the two plans and the day of help change."""

import numpy as np
from bench.measures.figure import Figure, scaled, table
from rules.fights.fronts import roll_out
from rules.fights.generated_wars import live, opened, wars

from sim.rules.vocab import theatre as words

SEED = 11
"""Of wars that neither the tests nor the choice of the rules' constants have used."""
LONGEST, DEEP, DEADLY = 1500, 100.0, 1000.0
SITUATIONS = ((1.2, 0.0, 0), (2, 0.0, 0), (2, 0.8, 3), (2, 0.8, 10), (2, 0.8, 20), (3, 0.5, 14))
"""The invader's odds, the allies' power relative to its own, and the day on which they land."""


def course_of(war):
    """Return a war's days, its battle deaths, its deepest advance, the day of that, and the km of each day's attacks."""
    (run, row), depths, attacks = opened(war), [0.0], []
    front, places = run.space.world.theatres[row], run.space.world.theatre_places[row]
    while not front["outcome"] and len(depths) <= LONGEST:
        live(run, 1)
        depths.append(float(front["deepest"]))
        is_battle = (places["strike0"] + places["strike1"] > 0) & (places["men0"] > places["watch"]) & (places["men1"] > 0)
        attacks += [] if front["standoff"] else abs(places["advance"][is_battle]).tolist()
    return len(depths) - 1, float(front["dead"]), depths[-1], int(np.argmax(depths)), attacks


def quartiles(values, digits=0):
    return ", ".join(f"{value:.{digits}f}" for value in np.percentile(values, (25, 50, 75))) if len(values) else "none"


def plan_row(fronts, odds, help, day):
    cells = [f"{odds} to 1", f"{help} on day {day}" if help else "none"]
    for plan in (words.FORWARD, words.FALL_BACK, words.NO_PLAN):
        ends = np.array([roll_out(run, row, odds, help, day, plan, runs=20)["outcome"] for run, row in fronts])
        whole, unbeaten = np.isin(ends, (words.HELD_OUT, words.SETTLED)).mean(), (ends != words.TERRITORY_LOST).mean()
        cells.append(f"{100 * whole:.0f} / {100 * unbeaten:.0f}")
    return cells


def measure_fronts(scale: float) -> dict[str, Figure]:
    """Fight generated wars with their councils, and then some of their fronts alone."""
    sample = wars(scaled(400, scale, 8), SEED)
    *columns, attacks = zip(*map(course_of, sample), strict=True)
    days, dead, km, reached = map(np.array, columns)
    pace = [
        ("Km a day in battle", quartiles(np.concatenate(attacks), 1), "0.8, 4.0, 9.5", "70 battles after 1945"),
        ("Km a day in advances of 100 km or more", quartiles(km[km >= DEEP] / reached[km >= DEEP]), "7, 19, 30", "14 battles"),
        ("Days of a war with 1,000 battle deaths or more", quartiles(days[dead >= DEADLY]), "35, 103, 401", "38 wars"),
        ("Battle deaths in such a war", quartiles(dead[dead >= DEADLY]), "2400, 5300, 13200", "38 wars"),
    ]
    fronts = [opened(war) for war in sample[: len(sample) // 4]]
    plans = [plan_row(fronts, *situation) for situation in SITUATIONS]
    return {
        "front-pace": Figure(
            table(("Quartiles of", "Model", "Record", "Recorded cases"), pace),
            f"{len(sample)} attacks on members by random outsiders, in the three worlds.",
        ),
        "front-plans": Figure(
            table(("Invader's odds", "Help", "Fight forward", "Fall back", "The staff's choice"), plans),
            f"{len(fronts)} of those fronts, 20 runs of each, without a council.",
        ),
    }
