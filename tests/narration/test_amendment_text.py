"""A change of the law is told in words: what a clause becomes, and whether it holds."""

import re

import pytest

from sim.narration.names import clause_title, describe_clause
from sim.rules.vocab import kinds
from sim.rules.world.law import CLAUSE, NUMBER, charter_clause, procedure_clause
from sim.scenario.load import load
from sim.scenario.models.name_index import Names

NAMES = Names.of(load("tests/worlds/minimal.yaml").scenario)


@pytest.mark.parametrize(
    ("clause", "value", "told"),
    [
        (charter_clause("peace"), 1.0, "members renounce force against each other"),
        (charter_clause("may_freeze"), 0.0, "a member that freezes its participation keeps its vote and protection"),
        (charter_clause("days"), 5.0, "a request is considered for 5 days"),
        (charter_clause("other_alliances"), 2.0, "members may join no other alliance"),
        (NUMBER["in_case_of.revolt.measures"], 7.0, "no troops in a revolt (allowed: consultation, statement)"),
        (NUMBER["in_case_of.revolt.measures"], 1.0, "no troops in a revolt (allowed: nothing)"),
        (NUMBER["in_case_of.border.measures"], 32.0, "troops may be sent in a border war (allowed: peacekeepers)"),
        (NUMBER["in_case_of.border.measures"], 0.0, "the general rule applies in a border war"),
        (charter_clause("needs"), 1.0, "help requires a request"),
        (charter_clause("arbiter"), -1.0, "no organisation issues mandates"),
        (procedure_clause(kinds.AID, "rule"), float(kinds.QUALIFIED_MAJORITY), "a large majority decides on aid"),
        (procedure_clause(kinds.AID, "majority"), 0.6, "a majority vote on aid needs 60 % of the votes"),
        (procedure_clause(kinds.AID, "veto"), 0.0, "Alfa has a veto on aid"),
    ],
)
def test_a_changed_clause_is_told_in_words(clause, value, told):
    assert describe_clause(clause, value, NAMES) == told


@pytest.mark.parametrize(("language", "foreign"), [("en", r"[\u0430-\u044f_·{]"), ("ru", "[a-z_·{]")])
def test_every_clause_has_its_own_title_and_its_own_sentences(language, foreign):
    titles = [clause_title(clause.name, language) for clause in CLAUSE]
    sentences = [
        describe_clause(number, value, NAMES, language)
        for number, clause in enumerate(CLAUSE)
        for value in (clause.field.range[0], clause.field.range[1])
        if value != float("inf")
    ]
    for texts in (titles, sentences):
        assert len(set(texts)) == len(texts)
        assert not [text for text in texts if re.search(foreign, text)]
