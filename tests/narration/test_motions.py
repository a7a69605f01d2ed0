"""Every motion is named by what it asks, in an explained ruling as before the vote."""

import numpy as np
import pytest

from sim.narration.motions import SEATS, describe_motion
from sim.narration.rulings import headline
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.rules.world.law import CLAUSES
from sim.rules.world.records import record
from sim.rules.world.tables.log import RULING_VOTES, RULINGS
from sim.rules.world.tables.polity import PROPOSALS
from sim.scenario.build import build
from sim.scenario.load import load


@pytest.fixture(scope="module")
def names():
    return build(load("tests/worlds/six.yaml")).names


def row_of(table, matter, subject=-1, target=0, instrument=0, value=0.0):
    row = np.zeros(1, record(table))[0]
    row.matter, row.subject, row.target, row.instrument, row.value = matter, subject, target, instrument, value
    return row


@pytest.mark.parametrize("table", [PROPOSALS, RULINGS])
def test_a_motion_on_a_seat_names_the_status(names, table):
    state = names.text("states", 0)
    assert describe_motion(row_of(table, kinds.MEMBERSHIP, kinds.SUSPENDED), names) == f"suspension of {state}"
    assert describe_motion(row_of(table, kinds.MEMBERSHIP, kinds.EXPELLED), names) == f"expulsion of {state}"
    assert len({describe_motion(row_of(table, kinds.MEMBERSHIP, status), names) for status in SEATS}) == len(SEATS)


def test_every_clause_has_its_own_words(names):
    words = [describe_motion(row_of(PROPOSALS, kinds.AMENDMENT, clause, -1), names) for clause in range(CLAUSES)]
    assert len(set(words)) == CLAUSES
    assert all(text.startswith("amendment: ") for text in words)


def test_an_explained_ruling_says_who_was_to_be_suspended(names):
    row = row_of(RULINGS, kinds.MEMBERSHIP, kinds.SUSPENDED)
    row.day, row.event, row.verdict = 737000, -1, kinds.ADOPTED
    ruling = Ruling(row, np.zeros(len(names.states), record(RULING_VOTES)))
    assert f"  suspension of {names.text('states', 0)} - adopted" in headline(ruling, names, "Charter 20")
