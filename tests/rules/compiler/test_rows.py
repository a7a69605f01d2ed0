"""Rules that take rows of tables as arguments share one cache between processes that met the tables in another order."""

import json
import os
import subprocess
from pathlib import Path

import pytest
from brief import python

from sim.rules.compiler import PLAIN

ROOT = Path(__file__).resolve().parents[3]
pytestmark = [pytest.mark.extended, pytest.mark.skipif(PLAIN, reason="nothing is compiled")]

RULES = '''
from sim.rules.compiler import rule


@rule
def weight(row):
    """Twice the last field of a row, whatever stands before it."""
    return 2.0 * row.last


@rule
def first_weight(table):
    """The weight of a table's first row."""
    return weight(table[0])


@rule
def difference(one, other):
    """Between the first rows of two kinds of table."""
    return weight(one[0]) - weight(other[0])
'''
ASK = """
import json, sys
import numpy as np
from sim.rules.compiler import call
from scales import difference, first_weight
tables = {
    "short": np.array([(5.0,)], dtype=[("last", "f8")]),
    "long": np.array([(1.0, 2.0, 30.0)], dtype=[("first", "f8"), ("second", "f8"), ("last", "f8")]),
}
answers = [call(first_weight, tables[name]) for name in sys.argv[1:]]
if len(answers) == 2:
    answers.append(call(difference, tables["long"], tables["short"]))
print(json.dumps(answers))
"""


def test_rules_met_in_another_order_stay_apart(tmp_path):
    """The compiler numbers kinds of rows as it meets them: a name made from such a number is another rule in the next process."""
    (tmp_path / "scales.py").write_text(RULES)
    paths = os.pathsep.join([str(tmp_path), str(ROOT)])
    surroundings = {**os.environ, "PYTHONPATH": paths, "ARTICLE4_CACHE": str(tmp_path / "cache")}

    def ask(*tables):
        done = subprocess.run(python(ASK, *tables), env=surroundings, capture_output=True, text=True, check=True)
        return json.loads(done.stdout)

    assert ask("short") == [10.0]
    assert ask("long") == [60.0], "this process meets the long table first"
    assert ask("long", "short") == [60.0, 10.0, 50.0], "the last by a caller of both"
