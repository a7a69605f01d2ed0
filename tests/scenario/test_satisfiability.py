"""Whether some world meets conditions together: what excludes itself is found, and what the machine finds true is possible."""

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from sim.rules.compiler import call
from sim.rules.script.interpreter import value
from sim.scenario.build import build
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.load import load
from sim.scenario.models.encoder import Lookup

pytestmark = pytest.mark.extended

LOADED = load("tests/worlds/six.yaml")
START = build(LOADED)
"""Its instructions are written over: they only have to have room."""
EXCLUDED = (
    "stability(CEL) > 0.7 and stability(CEL) < 0.3",
    "0.7 < stability(CEL) < 0.3",
    "member(CEL, PACT) and not member(CEL, PACT)",
    "year > 2003 and today < '2002-01-01'",
    "today > '2003-05-01' and today < '2003-06-01' and month == 6",
    "year > 2003 and year < 2004",
    "at_war(CEL, ARD) and not at_war(ARD, CEL)",
    "affinity(CEL, ARD) > 0.2 and affinity(ARD, CEL) < 0.1",
    "stability(CEL) > stability(DUN) and stability(DUN) > stability(CEL)",
    "stability(CEL) > 0.6 and stability(DUN) > stability(CEL) and stability(DUN) < 0.5",
    "status(CEL, PACT) == 'left' and member(CEL, PACT)",
    "status(CEL, PACT) != 'left' and status(CEL, PACT) == 'left'",
    "not fired(batken) and days_since(batken) < 30",
    "not fired(batken) and crisis_open(batken)",
    "granted(batken) > 'mission' and granted(batken) < 'mission'",
    "any(members(PACT), stability(it) < 0.3) and all(members(PACT), stability(it) > 0.4)",
    "chairs(CEL, PACT) and chairs(DUN, PACT)",
    "(stability(CEL) < 0.2 or stability(CEL) > 0.8) and 0.4 < stability(CEL) < 0.6",
    "not (stability(CEL) < 0.5 or stability(CEL) >= 0.5)",
)
POSSIBLE = (
    "stability(CEL) > 0.3 and stability(CEL) < 0.7",
    "stability(CEL) >= 0.5 and stability(CEL) <= 0.5",
    "year > 2003 and year < 2005",
    "dependence(CEL, ARD) > 0.5 and dependence(ARD, CEL) < 0.1",
    "member(CEL, PACT) and not member(DUN, PACT)",
    "member(CEL, PACT) and status(CEL, PACT) == 'frozen'",
    "fired(batken) and not crisis_open(batken)",
    "count(states, stability(it) > 0.5) > 2",
    "stability(CEL) > 0.5 or (stability(CEL) > 0.7 and stability(CEL) < 0.3)",
)


def rows_of(text: str):
    """The rows of a sound condition."""
    lookup = Lookup(LOADED.scenario, LOADED.names)
    rows = compile_condition(text, lookup, ())
    assert lookup.missteps == []
    return rows


@pytest.mark.parametrize("text", EXCLUDED)
def test_what_excludes_itself_is_found(text):
    assert not is_possible([rows_of(text)])


@pytest.mark.parametrize("text", POSSIBLE)
def test_what_can_be_is_possible(text):
    assert is_possible([rows_of(text)])


def test_two_conditions_can_exclude_each_other():
    assert not is_possible([rows_of("flag(strait_closed)"), rows_of("not flag(strait_closed)")])


READINGS = st.sampled_from(
    ["0", "0.3", "0.5", "1", "stability(CEL)", "stability(DUN)", "affinity(CEL, ARD)", "affinity(ARD, CEL)", "year", "month"]
)
SUMS = st.recursive(
    READINGS, lambda inner: st.tuples(inner, st.sampled_from("+-*/"), inner).map("({0[0]} {0[1]} {0[2]})".format), max_leaves=3
)
COMPARED = st.tuples(SUMS, st.sampled_from(["<", "<=", ">", ">=", "==", "!="]), SUMS).map("({0[0]} {0[1]} {0[2]})".format)
ASKED = st.sampled_from(
    [
        "member(CEL, PACT)", "status(CEL, PACT) == 'frozen'", "status(CEL, PACT) != 'left'", "allied(CEL, ARD)",
        "allied(ARD, CEL)", "fired(batken)", "days_since(batken) > 9", "today < '2002-05-01'", "chairs(CEL, PACT)",
        "any(members(PACT), stability(it) < 0.4)", "count(neighbours(CEL)) > 1", "in_force(PACT)",
    ]
)  # fmt: skip
TRUTHS = st.recursive(
    st.one_of(COMPARED, ASKED),
    lambda inner: st.one_of(
        st.tuples(inner, st.sampled_from(["and", "or"]), inner).map("({0[0]} {0[1]} {0[2]})".format),
        inner.map("(not {})".format),
    ),
    max_leaves=8,
)


@given(TRUTHS, st.sampled_from([0.0, 0.3, 0.5, 1.0]), st.sampled_from([0.3, 0.5, 0.7]), st.integers(0, 10))
@settings(deadline=None, max_examples=400)
def test_what_the_machine_finds_true_is_possible_and_what_it_finds_false_can_be_false(text, stability, other, status):
    rows = rows_of(text)
    assume(len(rows) < len(START.setting.instructions))
    space = START.world(1)
    cel, dun, ard = (LOADED.names.state(name) for name in ("CEL", "DUN", "ARD"))
    space.world.states["stability"][cel] = stability
    space.world.states["stability"][dun] = other
    space.world.pairs["affinity"][cel, ard] = space.world.pairs["affinity"][ard, cel] = other - stability
    space.world.seats["status"][LOADED.names.organisation("PACT"), cel] = status
    for place, row in enumerate(rows):
        START.setting.instructions[place + 1] = row
    holds = float(call(value, space.world, START.setting, 1)) != 0.0
    assert is_possible([rows_of(text if holds else f"not ({text})")]), text
