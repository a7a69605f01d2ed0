"""Each position has one true reason, in the same words wherever it is told."""

import pytest

from sim.narration.chronicle import Chronicler
from sim.narration.claims import MERITS
from sim.narration.crisis_story import WIDTH, summarise_crises
from sim.narration.names import display_name
from sim.narration.positions.motives import AIMS, MOTIVES
from sim.narration.positions.reasons import CLOSE, deciding_motive, stated_motive
from sim.narration.rulings import reasons
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load

SEED = 7


@pytest.fixture(scope="module")
def history():
    start = build(load("real-timeline"))
    return start, *Run(start, SEED).finish()


def test_every_term_of_a_vote_has_its_words():
    assert MOTIVES.keys() == {*map(display_name, kinds.VOTE_TERMS), AIMS, MERITS}


def test_a_reason_decides_the_lean_or_is_the_largest_on_its_side(history):
    start, _, rulings = history
    votes = [vote for one in rulings for vote in reasons(one, start.names) if vote.choice in ("yes", "no", "abstain")]
    assert len(votes) > 100
    for vote in votes:
        side, terms = 1 if vote.choice == "yes" else -1, dict(vote.terms)
        if (motive := deciding_motive(vote.terms, side > 0)) is not None:
            is_largest = side * terms[motive] == max(side * value for value in terms.values())
            assert is_largest or side * (vote.utility - terms[motive]) < 0 < side * vote.utility
            assert vote.reason.endswith("(a close call)") == (abs(vote.utility) < CLOSE)
        assert vote.reason and "{" not in vote.reason


def test_the_charter_is_a_reason_only_if_the_state_has_none_of_its_own():
    assert stated_motive((("legality", 2.0), ("cost", -1.0), ("anticipation", 0.6), ("solidarity", 0.5)), True) == "solidarity"
    assert stated_motive((("legality", 2.0), ("cost", -1.0), ("solidarity", 0.01)), True) == "legality"
    assert stated_motive((("legality", -2.0), ("cost", -0.5)), False) == "legality"


def test_the_story_and_the_chronicle_give_the_same_reason(history):
    start, events, rulings = history
    chosen = [one for one in rulings if one.ruling.event == start.names.event("armenia_sept_2022")]
    story = summarise_crises(start, SEED, chosen, events, rulings)
    assert max(map(len, story)) <= WIDTH and len(story) <= 24
    assert story[0] == "2022-09-12  Azerbaijan attacks Armenia" and "Kyrgyzstan and Tajikistan" not in " ".join(story)
    assert "[Treaty 4]" in " ".join(" ".join(story).split())
    assert ["Russia", "no", "Its army is in Ukraine"] in [line.split(maxsplit=2) for line in story]
    chronicler = Chronicler(start.scenario, start.names)
    lines = [*chronicler.tell(events, rulings), *chronicler.rest()]
    assert any(line.text.endswith("Russia opposes the claim because its army is in Ukraine") for line in lines)


def test_a_state_names_the_troops_that_it_was_sent(history):
    start, _, rulings = history
    claim = next(one for one in rulings if one.ruling.event == start.names.event("armenia_sept_2022"))
    assert {vote.state: vote.reason for vote in reasons(claim, start.names)}["KAZ"].startswith("Armenia sent it troops in 2022")
