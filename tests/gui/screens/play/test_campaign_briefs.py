"""A campaign's questions warn of lost goals, and say nothing that the simulation contradicts."""

import pytest

from sim.game.briefs.cards import card_briefs
from sim.game.briefs.votes import bearing_of, split_measures, vote_brief
from sim.game.session import Game
from sim.game.turns.bargain_wording import bargain_captions
from sim.game.turns.questions import DECISION, PASS, VOTE
from sim.game.turns.routine import is_grave
from sim.game.turns.table import Table
from sim.game.view.cards import Cards
from sim.game.view.council import Council
from sim.game.watch.played import PlayedStory
from sim.gui.screens.play.prompts import bargains_with, prompt_of
from sim.gui.screens.watch.vote import roll_call_of
from sim.narration.names import describe_clause
from sim.narration.ruling_view import decided
from sim.rules.vocab import kinds, law
from sim.rules.world.law import NUMBER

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
    assert prompt_of(table.game, question, "standard").pages[0].ask == "Do you bargain before the vote?"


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


def test_an_offer_that_is_left_unanswered_does_not_bind_a_ballot_cast_in_person():
    table = january("ARM", seed=718589245, ask=[DECISION, VOTE])
    game = table.game
    while (question := table.question).day.isoformat() < "2022-01-07":
        table.play("vote:abstain" if question.kind == VOTE else PASS)
    assert {deal.stage for deal in Council(game, "ARM").deals() if deal.taker == "ARM"} == {"refused"}


def test_an_appeal_for_less_than_troops_is_put_to_the_allies():
    table = january("ARM", ask=[VOTE])
    serial, rows = table.question.turn.subject, table.game.space.world.proposals
    rows["instrument"][rows["serial"] == serial] = kinds.MATERIAL_AID
    assert is_grave(table.game, "ARM", serial)
    rows["instrument"][rows["serial"] == serial] = kinds.MISSION
    assert not is_grave(table.game, "ARM", serial), "ministers vote on observers"


def test_a_roll_call_says_who_broke_its_word():
    table = january("KAZ", ask=[VOTE])
    game, serial = table.game, table.question.turn.subject
    day = game.day
    table.schedule.pass_time(day + 1)
    story = PlayedStory(game, day)
    story.breaches = lambda day, motion: {game.names.state("RUS"): game.names.state("KAZ")}
    vote = next(one for one in story.rulings if one.ruling.serial == serial)
    assert "It broke its word to Kazakhstan" in [seat.reason for seat in roll_call_of(story, vote, "standard").stage.seats]


def test_suspending_one_of_four_members_harms_the_goal_of_four():
    table = Table.start("siberia", "SIB", "an-ocean-away", ask=[VOTE])
    game, council = table.game, Council(table.game, "SIB")
    motion = council.motion(table.question.turn.subject)._replace(instrument="suspension")
    rows = game.space.world.proposals
    for field, value in {"matter": kinds.SUSPENDING, "subject": kinds.SUSPENDED, "target": game.names.state("DOM")}.items():
        rows[field][rows["serial"] == motion.serial] = value
    assert bearing_of(council, motion) < 0.0
    assert council.goal_bearing(motion.serial) <= 0.0, "ministers have no wish to lose it either"


def effects_on(game, seat, name):
    game.cabinets[seat].put(name)
    (brief,) = card_briefs(Cards(game, seat), name)
    return {caption.title: " ".join(effect.text for effect in caption.effects) for caption in brief.captions.values()}


def test_a_lease_does_not_say_that_the_garrison_closes():
    game = Game.start("real-timeline", 1, {"ARM": "person"}, bookmark="six-signatures")
    effects = effects_on(game, "ARM", "a-garrison-for-gyumri")
    assert "closed" not in effects["Sign for 25 years"] and "Gyumri: closed" in effects["Send the division home"]


def test_a_card_that_replaces_an_event_does_not_say_that_it_will_not_happen():
    game = Game.start("real-timeline", 1, {"BLR": "person"}, bookmark="five-days-in-august")
    assert "will not happen" in effects_on(game, "BLR", "a-third-of-the-budget")["Sell the pipelines"]
    assert {"will not happen" in text for text in effects_on(game, "BLR", "it-was-your-turn").values()} == {False}


def test_a_vote_on_new_obligations_says_that_an_abstention_stops_it():
    table, notes = january("RUS"), set()
    table.play(next(move for move in table.question.initiatives if move.category == "clause"))
    council = Council(table.game, "RUS")
    while (question := table.question).kind != VOTE or council.motion(question.turn.subject).matter != "amendment":
        notes |= {question.briefs[0].note} if question.kind == VOTE else set()
        table.play(PASS)
    assert notes == {"One “no” is a veto, and stops it."}
    assert question.briefs[0].note == "One “no” or abstention stops it." and question.briefs[0].note in question.text
    table.play("vote:abstain")
    table.play_out(lambda table: PASS)
    (vote,) = (decided(one, table.game.names) for one in table.game.branch.rulings if one.ruling.serial == question.turn.subject)
    assert vote.needs_yes and not vote.passed


def test_a_vote_of_another_body_names_it():
    table = january("ARM", ask=[VOTE])
    game, serial = table.game, table.question.turn.subject
    assert "votes" not in vote_brief(Council(game, "ARM"), serial).kicker
    game.space.world.now["focus"] = game.names.organisation("CIS")
    game._moved()
    assert vote_brief(Council(game, "ARM"), serial).kicker.startswith("The CSTO votes · Kazakhstan ")
