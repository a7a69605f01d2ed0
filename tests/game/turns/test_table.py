"""The Table: questions, moves, copies and several seats."""

import json
import random
from datetime import date

import pytest

from sim.game import KINDS
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.turns.questions import IllegalMove
from sim.game.turns.table import Table
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

NO_FIGHTS = tuple(kind for kind in KINDS if kind != "plan")


def january(seats="KAZ", seed=1, ask=NO_FIGHTS) -> Table:
    return Table.start("real-timeline", seats, "bloody-january", seed, ask)


def at_random(seed: int):
    dice = random.Random(seed)
    return lambda table: dice.choice(table.question.moves)


def play_some(table: Table, moves: int, player) -> Table:
    for _ in range(moves):
        if table.question is not None:
            table.play(player(table))
    return table


def until_vote(table: Table) -> Table:
    """Appeal for help, and pass until a vote is put."""
    while (question := table.question).kind != "vote":
        appeals = [move for move in question.moves if move.category == "appeal" and "none" not in move.id]
        table.play(appeals[0] if appeals else "pass")
    return table


def test_every_question_has_text_data_and_distinct_moves():
    table, player, seen = Table.start("real-timeline", "ARM", "forty-four-days"), at_random(1), set()
    while (question := table.question) is not None and table.game.today < date(2021, 3, 1):
        ids = [move.id for move in question.moves]
        assert ids[0] == "pass" and len(set(ids)) == len(ids) > 1
        assert all(f"- {id}: " in question.text for id in ids)
        assert [move["id"] for move in json.loads(json.dumps(question.facts))["moves"]] == ids
        seen.add(question.kind)
        table.play(player(table))
    assert {"hand", "plan"} <= seen


def test_an_illegal_move_changes_nothing_and_names_the_legal_ones():
    table = january()
    question = table.question
    before = table.game.digest(), len(table.game.branch.entries)
    with pytest.raises(IllegalMove, match=r"'resign' cannot be played.*Legal moves: pass, ") as raised:
        table.play("resign")
    assert raised.value.legal == tuple(move.id for move in question.moves)
    assert table.question is question and (table.game.digest(), len(table.game.branch.entries)) == before
    table.play_out(lambda _: "pass")
    with pytest.raises(IllegalMove, match="the game is over"):
        table.play("pass")


def test_an_unknown_kind_of_question_is_named():
    with pytest.raises(ValueError, match="no kind of question 'votes'; the kinds are hand"):
        january(ask=("votes",))


def test_passing_everything_is_the_game_that_ministers_play():
    table, alone = january().play_out(lambda _: "pass"), january(ask=()).play_out(lambda _: "pass")
    assert table.game.today > date(2022, 3, 1)
    assert [one.text for one in table.game.events] == [one.text for one in alone.game.events]


def test_a_saved_game_goes_on_as_the_one_that_was_not_saved(tmp_path):
    table = play_some(january(), 12, at_random(2))
    while table.question.kind != "hand":
        table.play("pass")
    saves.save(table.game, tmp_path / "one.article4")
    loaded = Table(saves.load(tmp_path / "one.article4"), NO_FIGHTS)
    assert loaded.question.text == table.question.text
    assert loaded.play_out(at_random(3)).game.digest() == table.play_out(at_random(3)).game.digest()


def test_a_clone_plays_the_same_game_and_leaves_the_original_alone():
    table = play_some(january(), 9, at_random(4))
    text, digest, orders = table.question.text, table.game.digest(), len(table.game.branch.entries)
    clone = table.clone()
    assert clone.question.text == text
    clone.play_out(at_random(5))
    assert (table.game.digest(), len(table.game.branch.entries)) == (digest, orders)
    assert table.play_out(at_random(5)).game.digest() == clone.game.digest()


def test_a_blind_clone_has_the_same_moves_but_neither_the_script_nor_the_dice():
    table = Table.start("real-timeline", "RUS", "bloody-january", ask=NO_FIGHTS)
    ids = [move.id for move in table.question.moves]
    ends = []
    for sample in (0, 0, 1):
        blind = table.clone(blind=True, sample=sample)
        assert [move.id for move in blind.question.moves] == ids
        ends.append(blind.play_out(lambda _: "pass").game)
    assert ends[0].digest() == ends[1].digest() != ends[2].digest()
    began = table.game.day

    def scripted(game: Game) -> bool:
        crises = game.space.world.crises
        return bool(((crises["serial"] > 0) & (crises["event"] >= 0) & (crises["opened"] > began)).any())

    assert scripted(table.play_out(lambda _: "pass").game) and not any(map(scripted, ends))


@pytest.mark.parametrize(
    ("world", "seat", "bookmark"),
    [("real-timeline", "BLR", "first-day"), ("real-timeline", "UZB", "bloody-january"), ("tutorial", "COS", "first-day")],
)
def test_any_state_is_played_with_cards_and_saved(world, seat, bookmark, tmp_path):
    table = Table.start(world, seat, bookmark, ask=NO_FIGHTS).play_out(at_random(6))
    assert table.game.is_over and any(entry.get("part") == "taken" for entry in table.game.branch.entries)
    assert 0.0 <= table.score(seat) <= 100.0
    saves.save(table.game, tmp_path / "one.article4")
    loaded = saves.load(tmp_path / "one.article4")
    assert loaded.digest() == table.game.digest() and [*loaded.cabinets] == [seat]


def test_a_ballot_is_sealed_from_the_next_player():
    table = until_vote(january(("KAZ", "RUS")))
    first, serial = table.question.seat, table.question.turn.subject
    texts = []
    for choice in ("yes", "no"):
        other = table.clone()
        other.play(f"vote:{choice}")
        assert (other.question.kind, other.question.turn.subject) == ("vote", serial) and other.question.seat != first
        texts.append(other.question.text)
    assert texts[0] == texts[1]


def test_the_others_play_on_when_one_government_has_fallen():
    table = january(("KAZ", "RUS"))
    game = table.game
    game.is_out = lambda state: state == "KAZ"
    asked = set()
    table.play_out(lambda one: asked.add(one.question.seat) or "pass")
    assert asked == {"RUS"} and game.day > game.last_day


def test_a_player_who_is_out_gives_no_orders():
    game = january(("KAZ", "RUS")).game
    game.is_out = lambda state: state == "KAZ"
    assert game.give(Order("KAZ", "budget", "do", value=1.0)).text == "you have lost office"


def test_an_offer_to_another_player_is_answered_before_the_ballots():
    table = until_vote(january(("KAZ", "ARM")))
    buyer, vote = table.question.seat, table.question.turn
    seller = next(seat for seat in table.seats if seat != buyer)
    table.play(next(move for move in table.question.moves if move.id.startswith(f"offer:{seller}:") and "for_yes" in move.id))
    assert table.question.seat == seller and table.question.facts["deal"]["giver"] == buyer
    table.play(next(move for move in table.question.answers if move.option == "yes"))
    assert table.question.turn == vote
    table.play("vote:yes")
    assert table.question.seat == seller and table.question.facts["promised"] == [{"to": buyer, "vote": "yes"}]


def test_an_initiative_leaves_the_question_open():
    table = january("RUS")
    turn = table.question.turn
    table.play(next(move.id for move in table.question.initiatives if move.category == "clause"))
    assert table.question.turn == turn and table.game.branch.entries[-1]["option"] == "table_amendment"


def test_a_contingent_is_arranged_before_it_is_sent():
    table = january(("KAZ", "BLR", "RUS", "ARM", "KGZ", "TJK"))  # so that nobody blocks the motion
    until_vote(table)
    while "contingents" not in (question := table.question).numbers or question.seat != "BLR":
        table.play((question.seat != "BLR" and question.move("vote:yes")) or "pass")  # a ballot of its own would answer for it
    arrangement = next(move for move in question.moves if move not in question.answers)
    table.play(arrangement)
    assert arrangement.category == "contingent" and table.question.turn == question.turn
    assert table.game.branch.entries[-1]["option"] == arrangement.order.option
