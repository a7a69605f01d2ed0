"""A withdrawal, and the text of the rules, blame only members that the voting rule lets block a motion."""

from datetime import date
from functools import cache

import numpy as np
import pytest

from sim.game.article.appeals import _defeat
from sim.narration.appeals import AppealSummary, vote_words
from sim.narration.law import describe_charter_on
from sim.rules.compiler import call
from sim.rules.engine.run import Ruling
from sim.rules.judgement.terms import can_block
from sim.rules.vocab import kinds
from sim.rules.world.law import procedure_clause
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.voting_law import VotingLaw


@cache
def start_with(clause="votes={default: consensus}"):
    return build(load("tutorial", [f"organisations.{load('tutorial').scenario.focus}.charter.{clause}"]))


@pytest.mark.parametrize("has_world", [True, False])
@pytest.mark.parametrize(
    "clause",
    [
        "votes={default: consensus}",
        "dissent=1",
        "votes={default: {rule: majority, veto: great_powers}}",
        "votes={default: leader}",
    ],
)
def test_the_chronicle_knows_who_can_block(clause, has_world):
    start = start_with(clause)
    world = start.space.world
    law = VotingLaw(start.scenario, start.names, world if has_world else None)
    for matter in (kinds.USE_OF_FORCE, kinds.AID):
        for state in range(len(start.names.states)):
            assert law.can_block(0, matter, state) == call(can_block, world, 0, matter, state)


def test_it_follows_amendments():
    start = start_with()
    law, row = VotingLaw(start.scenario, start.names, start.space.world), start.world(1).world.chronicle[0]
    row.kind, row.who, row.organisation = kinds.E_AMENDED, -1, 0
    row.detail, row.value = procedure_clause(kinds.AID, "rule"), kinds.SIMPLE_MAJORITY
    law.follow(row)
    assert law.can_block(0, kinds.USE_OF_FORCE, 1) and not law.can_block(0, kinds.AID, 1)
    assert start.space.world.procedures[0, kinds.AID].rule == kinds.CONSENSUS


@pytest.mark.parametrize(
    ("instrument", "chances", "pays", "vetoes", "expected"),
    [
        (kinds.MISSION, (0.9, 0.1, 0.9, 0.9), 0.0, [0, 1, 2, 3], "would object"),
        (kinds.MISSION, (0.9, 0.1, 0.1, 0.1), 0.0, [0], "too few would vote"),
        (kinds.MATERIAL_AID, (0.9, 0.1, 0.9, 0.9), 0.9, [0, 1, 2, 3], "would object"),
        (kinds.MATERIAL_AID, (0.9, 0.1, 0.9, 0.9), 0.1, [0, 1, 2, 3], "too few would pay"),
        (kinds.MATERIAL_AID, (0.9, 0.1, 0.9, 0.9), 0.9, [], "too few would pay"),
        (kinds.MATERIAL_AID, (0.9, 0.1, 0.1, 0.1), 0.9, [], "too few would vote"),
    ],
)
def test_a_withdrawal_gives_its_reason(instrument, chances, pays, vetoes, expected):
    start = start_with()
    world = start.world(1).world
    motion = Ruling(world.rulings[0], np.copy(world.ruling_votes[0]))
    motion.ruling.verdict, motion.ruling.instrument = kinds.WITHDRAWN, instrument
    motion.votes["utility"][:4], motion.votes["probability"][:4], motion.votes["pays"][:4] = 1.0, chances, pays
    appeal = AppealSummary(1, world.chronicle[0], start.names)
    appeal.vetoes[int(motion.ruling.serial)] = vetoes
    assert expected in appeal.voted_down(motion, [])


@pytest.mark.parametrize("rule", ["consensus", "majority"])
def test_the_rules_claim_a_veto_only_under_consensus(rule):
    start = start_with(f"votes={{default: {rule}}}")
    clauses = describe_charter_on(start, start.scenario.focus, date(2000, 10, 1)).clauses
    assert any("no blocks the use of force" in clause for clause in clauses) == (rule == "consensus")


@pytest.mark.parametrize(
    ("verdict", "chronicle", "article"),
    [(kinds.OBJECTION, "objects", "blocked the request"), (kinds.NOT_ENOUGH_YES, "(1 to 1, with", "too few members voted")],
)
def test_a_no_is_an_objection_only_under_consensus(verdict, chronicle, article):
    start = start_with()
    world = start.world(1).world
    motion = Ruling(world.rulings[0], np.copy(world.ruling_votes[0]))
    motion.ruling.verdict, motion.ruling.instrument, motion.ruling.yes, motion.ruling.no = verdict, kinds.MISSION, 1, 1
    motion.votes["choice"][:2] = kinds.YES, kinds.NO
    appeal = AppealSummary(1, world.chronicle[0], start.names)
    assert chronicle in appeal.voted_down(motion, []) and chronicle in vote_words(motion, start.names)
    assert article in _defeat(appeal, motion)
