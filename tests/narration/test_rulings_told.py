"""The chronicle, `explain` and `rules` on a ruling, a second alliance and the attacker's reaction."""

import json

import pytest
from game.contested import UNWILLING, WILLING, WORLD

from sim.cli import main
from sim.narration.names import describe_clause
from sim.rules.world.law import charter_clause
from sim.scenario.load import load


def printed(capsys, *arguments):
    assert not main([*arguments])
    return capsys.readouterr().out


@pytest.mark.parametrize(
    ("habit", "language", "words"),
    [
        (WILLING, "en", "the council rules that Dunia is under armed attack (3 to 0); it gets collective defence"),
        (UNWILLING, "en", "(0 to 2, with Ardia and Borland against), so troops are ruled out; it gets no more"),
        (UNWILLING, "ru", "совет отказывается признать, что Дуния подвергается вооружённому нападению"),
        (WILLING, "en", "Dunia asks the League for a statement and gets it"),
    ],
)
def test_the_chronicle_tells_the_ruling_within_the_appeal(capsys, habit, language, words):
    assert words in printed(capsys, "run", WORLD, "--set", habit, "--language", language)


def test_explain_gives_the_claim_the_facts_and_the_reaction(capsys):
    text = " ".join(printed(capsys, "explain", WORLD, "raid", "--set", UNWILLING).split())
    assert "is under armed attack - rejected: objection" in text and "an armed attack begins at 50" in text
    assert text.count("inadmissible: border incident") == 1 and "troops for Dunia - inadmissible" in text
    assert "EST holds after the answer to DUN it gave allied troops a chance of 0 %; the allies send no troops" in text


def test_explain_as_json_has_the_claim_and_the_reaction(capsys):
    ruling, troops, *_, last = map(json.loads, printed(capsys, "explain", WORLD, "raid", "--json").splitlines())
    assert (ruling["claim"], ruling["instrument"], troops["claim"]) == ("attack", "none", None)
    assert ruling["merits"]["measured"] > ruling["merits"]["threshold"] and ruling["votes"][0]["terms"]["merits"] > 0.0
    assert last["reaction"]["troops"] > 1000 and sum(last["reaction"]["odds"].values()) == pytest.approx(1.0)


def test_the_law_names_what_is_contestable_and_the_habits(capsys):
    text = printed(capsys, "show", "rules", WORLD)
    assert "may rule that a border incident is an armed attack" in text and "help +10 logits" in text
    names = load(WORLD).names
    assert describe_clause(charter_clause("contestable"), 0.0, names) == "the facts alone decide what a crisis is"
