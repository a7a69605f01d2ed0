"""The program that answers benchmark tables runs as documented."""

import csv
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.extended

PROGRAM = Path(__file__).parents[2] / "bench" / "forecast_table.py"
PAIRS = """id,land_border,sea_border,rivals,territorial,peace_years,heat_ab,b_allies_cinc,b_recent_fall,\
a_major,b_major,a_cinc,b_cinc,a_democracy,b_democracy,a_civil_conflict,b_civil_conflict
calm,1,0,0,0,50,0,0,0,0,0,1,1,0.9,0.9,0,0
tense,1,0,1,1,1,1,0,0,0,0,1,1,0.2,,0,0
"""
STATES = """id,year,regime,democracy,ln_income,growth,ln_population,civil_conflict,\
fall_heat,coup_heat,onset_heat,tenure,leader_age
calm,2000,democracy,0.9,10,2,16,0,0,0,0,2,50
tense,2000,military,0.3,6,-5,,0,1,1,1,2,50
"""


@pytest.mark.parametrize(("task", "table"), [("fatal", PAIRS), ("irregular_exit", STATES)], ids=["pairs", "states"])
def test_a_tense_case_gets_a_higher_chance_than_a_calm_one(tmp_path, task, table):
    questions, forecasts = tmp_path / "questions.csv", tmp_path / "forecasts.csv"
    questions.write_text(table, encoding="utf-8")
    subprocess.run([sys.executable, PROGRAM, task, questions, forecasts], check=True)
    rows = csv.DictReader(forecasts.read_text(encoding="utf-8").splitlines())
    chances = {row["id"]: float(row["probability"]) for row in rows}
    assert 0 < 10 * chances["calm"] < chances["tense"] < 1
