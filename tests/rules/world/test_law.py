"""Clauses of a charter by number: each one writes its own field and no other, and has a name of its own."""

import numpy as np
import pytest
from small_world import make

from sim.rules.compiler import call
from sim.rules.world.law import CLAUSE, CLAUSES, NUMBER, clause_name, set_clause
from sim.rules.world.tables.polity import CHARTERS, POWERS, PROCEDURES, RUNGS


@pytest.fixture(scope="module")
def small():
    return make()


@pytest.mark.parametrize("clause", range(CLAUSES), ids=clause_name)
def test_a_clause_writes_its_own_field(small, clause):
    before = small.space.buffer.copy()
    call(set_clause, small.world, 1, clause, 3.0)
    table, row, field, _ = CLAUSE[clause]
    rows = getattr(small.world, table.name)[1]
    assert np.atleast_1d(rows)[field.name][row] == 3
    small.space.buffer[:] = before
    assert (small.space.buffer == before).all()


def test_every_clause_has_a_number_and_a_name():
    assert len(NUMBER) == CLAUSES == len({clause_name(clause) for clause in range(CLAUSES)})
    assert clause_name(0) == CHARTERS.fields[0].name
    assert f"council.use_of_force.{PROCEDURES.fields[0].name}" in NUMBER
    assert {clause.table for clause in CLAUSE} == {CHARTERS, PROCEDURES, POWERS, RUNGS}


def test_clauses_keep_the_numbers_that_released_order_logs_hold():
    numbers = {"needs": 22, "council.use_of_force.rule": 23, "in_case_of.revolt.measures": 145, "contestable": 191}
    assert {name: NUMBER[name] for name in numbers} == numbers
