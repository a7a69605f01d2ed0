"""A campaign's questions warn of lost goals, and say nothing that the simulation contradicts."""

import pytest

from sim.game.briefs.votes import split_measures, vote_brief
from sim.game.turns.briefing import bargain_captions
from sim.game.turns.questions import PASS, VOTE
from sim.game.turns.table import Table
from sim.game.view.council import Council
from sim.gui.screens.play.prompts import bargains_with
from sim.report.names import describe_clause
from sim.vocab import kinds, law
from sim.world.law import NUMBER

HARM = "It harms a goal of yours"


def january(seat, **options):
    return Table.start("real-timeline", seat, "bloody-january", **options)


def harmful(captions):
    return {id for id, caption in captions.items() if caption.effects and caption.effects[0].text == HARM}


def test_an_appellant_is_warned_of_lost_goals_and_is_not_offered_a_no():
    table = january("KAZ")
    captions = table.question.briefs[0].captions
    assert harmful(captions) == {"the-airport-is-gone:alone", "the-airport-is-gone:words"}
    assert "They come, and they go home" in captions["the-airport-is-gone:alone"].note
    table.play("the-airport-is-gone:call")
    while (question := table.question).kind != VOTE:
        table.play(PASS)
    offered = [move for state in ("RUS", "KGZ") for move in bargains_with(question, state)]
    assert harmful(bargain_captions(offered, "en")) == {"offer:RUS:clause_for_yes"}
    assert any(move.id.endswith("_for_no") for move in question.moves)
    assert not any(move.id.endswith("_for_no") for move in offered)


def test_sending_troops_warns_a_seat_whose_goal_is_to_stay_at_home():
    table = january("KGZ", ask=[VOTE])
    assert harmful(vote_brief(Council(table.game, "KGZ"), table.question.turn.subject).captions) == {"vote:yes"}


def test_a_threat_from_unrest_is_called_so_and_every_card_has_an_alternative():
    table = january("ARM", ask=["hand"])
    captions = {}
    while "five-principles:dig" not in captions:
        for brief in table.question.briefs:
            assert len(brief.captions) > 1
            captions |= brief.captions
        table.play(PASS)
    assert captions["five-principles:commission"].effects[0].text.startswith("Threat ↑ (unrest)")
    assert "unrest" not in captions["five-principles:dig"].effects[0].text


def test_a_ruling_says_whether_some_troops_are_lawful_without_it():
    table = january("ARM", ask=[VOTE])
    council = Council(table.game, "ARM")
    while council.motion(serial := table.question.turn.subject).claim is None:
        table.play(PASS)
    assert "no troops" in vote_brief(council, serial).text
    table.game.space.world.powers["measures"][:, law.CASES.index("border")] |= 1 << kinds.PEACEKEEPERS
    assert "only a lesser force" in vote_brief(council, serial).text


@pytest.mark.parametrize("language", ["en", "ru"])
def test_a_title_does_without_the_list_of_measures(language):
    words = describe_clause(NUMBER["in_case_of.revolt.measures"], 63, january("ARM").game.names, language)
    title, measures = split_measures(words, language)
    assert "(" not in title and measures[1:-1] in words and measures
