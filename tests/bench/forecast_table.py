"""Answer a benchmark table with the engine's own rules, one row at a time.

    python tests/bench/forecast_table.py TASK QUESTIONS.csv FORECASTS.csv

QUESTIONS.csv (or .csv.gz) has a row for each directed pair-year or state-year.
FORECASTS.csv gets `id,probability`. The three calibration parameters are off. No outcome column is read.

For attacks the columns are `id`, `land_border`, `sea_border`, `rivals`, `territorial`, `peace_years`, `heat_ab`,
`b_allies_cinc`, `b_recent_fall`, and `major`, `cinc`, `democracy` and `civil_conflict` prefixed with `a_` and `b_`. For states
the columns are `id`, `year`, `regime`, `democracy`, `ln_income`, `growth`, `ln_population`, `civil_conflict`, `fall_heat`,
`coup_heat`, `onset_heat`, `tenure` and `leader_age`.
"""

import argparse
import csv
import gzip
import math
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from sim.rules.engine.risks import chance_for_state, chance_in_situation
from sim.rules.vocab import history
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.layout import Setting
from sim.scenario.build import build
from sim.scenario.load import load

ATTACKS = {"force": history.FORCE, "fatal": history.CLASH, "war": history.WAR}
AT_HOME = {
    "irregular_exit": history.FALL,
    "coup_attempt": history.COUP,
    "intrastate_onset": history.RISING,
    "regular_exit": history.SUCCESSION,
    "natural_exit": history.DEATH,
}
TYPICAL = {"democracy": 0.4, "ln_income": 8.0, "ln_population": 16.0, "tenure": 4.0, "leader_age": 57.0}
"""What stands in for an empty cell. Any other counts as 0."""
LEAST_CAPABILITY = 0.001
"""Capabilities are rounded, so that those of the smallest states read 0."""


def number(row, column):
    """Return a cell as a number."""
    return float(row[column]) if row[column] else TYPICAL.get(column.removeprefix("a_").removeprefix("b_"), 0.0)


def chance_of_attack(world, setting, row, risk):
    """Return the yearly chance that `a` attacks `b`. The tables have no charters, so allies get the usual credibility."""
    situation = world.situation[0]
    own, other = number(row, "a_cinc") + LEAST_CAPABILITY, number(row, "b_cinc") + LEAST_CAPABILITY
    for field in ("land_border", "sea_border", "rivals"):
        situation[field] = number(row, field)
    situation["great_powers"] = number(row, "a_major") + number(row, "b_major")
    situation["disputed"], situation["heat"] = number(row, "territorial"), number(row, "heat_ab")
    situation["power_share"], situation["peace_years"] = own / (own + other), max(0.0, number(row, "peace_years"))
    situation["democracy"] = min(number(row, "a_democracy"), number(row, "b_democracy"))
    situation["own_conflict"] = number(row, "a_civil_conflict")
    situation["turmoil"] = max(number(row, "b_civil_conflict"), number(row, "b_recent_fall"))
    situation["allies_share"] = number(row, "b_allies_cinc") / (own + other + number(row, "b_allies_cinc"))
    situation["belief"] = setting.parameters[0]["deterrence_usual_belief"]
    return chance_in_situation(world, setting, risk)


def chance_at_home(world, setting, row, risk):
    """Return a state's yearly chance of a risk at home."""
    state, government, year = world.states[0], world.governments[0], int(row["year"])
    world.now["day"] = today = date(year, 1, 1).toordinal()
    state["democracy"], state["population"] = number(row, "democracy"), math.exp(number(row, "ln_population"))
    state["leader_since"] = today - round(number(row, "tenure") * DAYS_IN_YEAR)
    government["leader_born"] = today - round(number(row, "leader_age") * DAYS_IN_YEAR)
    government["regime"] = history.REGIMES.index(row["regime"] or "personal")
    government["income"], government["growth"] = math.exp(number(row, "ln_income")), number(row, "growth")
    for field, column in (("fall_heat", "fall_heat"), ("coup_heat", "coup_heat"), ("rising_heat", "onset_heat")):
        government[field] = number(row, column)
    return chance_for_state(world, 0, risk, year, number(row, "civil_conflict"))


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("task", choices=[*ATTACKS, *AT_HOME])
    parser.add_argument("questions", type=Path)
    parser.add_argument("forecasts", type=Path)
    given = parser.parse_args()
    start = build(load("tutorial"))
    space, setting = start.world(1), Setting(*(table.copy() for table in start.setting))
    setting.parameters["attack_dispute"], setting.parameters["war_dispute"], setting.parameters["feud_cap"] = 0.0, 0.0, math.inf
    chance, risk = (chance_of_attack, ATTACKS[given.task]) if given.task in ATTACKS else (chance_at_home, AT_HOME[given.task])
    opener = gzip.open if given.questions.suffix == ".gz" else open
    with opener(given.questions, "rt", encoding="utf-8", newline="") as questions:
        rows = [(row["id"], chance(space.world, setting, row, risk)) for row in csv.DictReader(questions)]
    with given.forecasts.open("w", encoding="utf-8", newline="") as forecasts:
        csv.writer(forecasts).writerows([("id", "probability"), *rows])


if __name__ == "__main__":
    main()
