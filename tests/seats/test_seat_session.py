"""What a text player sees and may do: views, news, switches, illegal moves, law, explanations and messages."""

import json
import re
from functools import cache

import pytest

from sim.game.storage import saves
from sim.game.turns.questions import FORECASTS
from sim.game.turns.table import Table
from sim.rules.vocab import kinds
from sim.seats.session import SeatError, SeatSession

pytestmark = pytest.mark.extended

NO_FIGHTS = ("hand", "card", "decision", "vote")
APPEAL = "the-airport-is-gone:call"


def january(seats="KAZ", ask=NO_FIGHTS) -> Table:
    return Table.start("real-timeline", seats, "bloody-january", 1, ask)


@cache
def _at_vote(seats) -> Table:
    table = january(seats)
    table.play(APPEAL)
    while table.question.kind != "vote":
        table.play("pass")
    return table


def at_vote(*seats: str, **switches) -> SeatSession:
    """Return a session in which Kazakhstan is the first to vote on its appeal for peacekeepers."""
    return SeatSession(_at_vote(seats or ("KAZ",)).clone(), **switches)


def everything(session: SeatSession, seat: str) -> str:
    """Return all that a seat can find out, as text and as data."""
    views = [session.briefing(seat), session.view(seat, initiatives=True), session.law(seat=seat)]
    views += [session.explain(serial, seat) for serial in session.game.motions()]
    return json.dumps(views, ensure_ascii=False)


def keys_in(data) -> set[str]:
    values = data.values() if isinstance(data, dict) else data if isinstance(data, list) else ()
    return {*(data if isinstance(data, dict) else ()), *(key for value in values for key in keys_in(value))}


def test_news_is_shown_until_the_next_move_and_then_never_again():
    session = SeatSession(january())
    assert session.view().facts["news"] == [] and "They come, and they go home" in session.view().text
    session.play(APPEAL)
    session.play("pass")
    view = session.view()
    assert "Kazakhstan asks the CSTO for peacekeepers" in view.text and session.view() == view
    session.play("pass")
    assert "asks the CSTO" not in session.view().text


def test_news_that_was_never_looked_at_is_kept():
    session = SeatSession(january())
    for move in (APPEAL, "pass", "pass", "pass"):
        session.play(move)
    assert "Kazakhstan asks the CSTO for peacekeepers" in session.view().text


def test_the_answer_to_an_offer_is_news_at_once_and_only_once():
    session = at_vote()
    offers = [move for move in session.view().facts["moves"] if move["id"].endswith("support_for_yes")]
    session.play(max(offers, key=lambda move: move["acceptance"])["id"])
    view = session.view()
    assert [item["is_agreed"] for item in view.facts["news"]] == [True] and view.facts["owed"]
    session.play("vote:yes")
    assert not [item for item in session.view().facts["news"] if "Kazakhstan gives" in item["text"]]


def test_an_appeal_shows_the_councils_chance_and_prices_are_in_the_seats_unit():
    appeal = next(move for move in SeatSession(january()).view().facts["moves"] if move["id"] == APPEAL)
    session = at_vote()
    facts = session.view().facts
    assert appeal["chance"] == pytest.approx(facts["motion"]["chance"], abs=0.1)
    price = next(move["influence"] for move in facts["moves"] if move["id"] == "lobby:ARM")
    session.play("lobby:ARM")
    assert facts["influence"] - session.view().facts["influence"] == pytest.approx(price, abs=0.11)


def test_an_illegal_move_changes_nothing_and_the_second_in_a_row_passes():
    session = SeatSession(january())
    view, digest = session.view(), session.game.digest()
    first = session.play("resign")
    assert (first.is_legal, first.legal, first.has_passed) == (False, view.moves, False)
    assert session.view() == view and session.game.digest() == digest
    assert session.play(APPEAL).is_legal and not session.play("resign").has_passed
    assert session.play("").has_passed and session.view().facts["kind"] != "hand"
    counts = session.counts()
    assert (counts.moves, counts.illegal, counts.forced_passes) == (1, 3, 1)


def test_every_character_that_a_seat_is_given_is_counted():
    session = SeatSession(january())
    texts = [session.briefing().text, session.view().text, session.law().text, session.play("resign").text]
    assert session.counts().characters == sum(map(len, texts))


def test_without_numbers_no_effect_or_chance_is_shown():
    kinds_seen = set()
    for table in (january(), Table.start("armenia-2021", "ARM", "one-brigade")):
        session = SeatSession(table, numbers=False)
        for _ in range(9):
            views = [session.view(), *(session.explain(serial) for serial in session.game.motions())]
            for view in views:
                text = re.sub(
                    r"Rule: .*|\((Office|Independence|Influence|Money|Will)([^()]|\([^()]*\))*\)", "", view.text
                )  # a price stands in brackets
                assert not re.search(r"\d\s?%|[+\u2212]\d|[↑↓→]|probably|almost sure", text), text
                assert not keys_in(view.facts) & {*FORECASTS, "motives"}
            kinds_seen.add(views[0].facts["kind"])
            assert session.play(views[0].moves[1]).is_legal
    assert kinds_seen == {"hand", "plan", "card", "decision", "vote"}


def test_a_masked_seat_reads_no_name_and_plays_masked_ids():
    session = at_vote("KAZ", "RUS", names="masked")
    seat, other = session.seats
    refused = session.play("lobby:ARM")
    lobby = next(id for id in refused.legal if id.startswith("lobby:"))
    assert session.play(lobby).is_legal
    with pytest.raises(SeatError) as error:
        session.play("pass", other)
    shown = everything(session, seat) + everything(session, other) + str(error.value) + " ".join(refused.legal)
    assert not re.findall(r"KAZ|RUS|Kazakh|Russia|Moscow|Almaty|CSTO|202\d", shown)


def test_a_ballot_is_sealed_from_everything_that_the_next_seat_can_ask():
    shown = []
    for choice in ("yes", "no"):
        session = at_vote("KAZ", "RUS")
        session.play(f"vote:{choice}", "KAZ")
        assert session.turn == "RUS" and session.view().facts["kind"] == "vote"
        shown.append(everything(session, "RUS"))
    assert shown[0] == shown[1]


def test_no_seat_sees_the_cards_or_results_of_another():
    session, titles, shown = SeatSession(january(("KAZ", "RUS"))), {"KAZ": set(), "RUS": set()}, {"KAZ": "", "RUS": ""}
    for _ in range(12):
        view = session.view()
        titles[view.seat] |= {card["title"] for card in view.facts.get("cards", ())}
        for seat in shown:
            shown[seat] += json.dumps(session.view(seat), ensure_ascii=False)
        session.play(view.moves[1])
    for seat, other in (("KAZ", "RUS"), ("RUS", "KAZ")):
        private = titles[seat] - titles[other]
        assert private and all(title in shown[seat] and title not in shown[other] for title in private)


def test_nothing_that_a_seat_can_ask_depends_on_the_scripted_future_or_the_dice():
    table = at_vote().table
    assert everything(SeatSession(table), "KAZ") == everything(SeatSession(table.clone(blind=True)), "KAZ")


def test_the_law_is_read_from_the_game_and_not_from_the_scenario():
    session = SeatSession(january())
    assert re.search(r"On use of force.*: consensus", session.law().text)
    place = session.game.names.organisation("CSTO")
    for rule, words in ((kinds.SIMPLE_MAJORITY, "simple majority"), (kinds.LEADING_POWER, "the leading power decides")):
        session.game.space.world.procedures["rule"][place, kinds.USE_OF_FORCE] = rule
        assert f"On use of force: {words}" in session.law().text
    assert "veto" in session.law("UN").text
    with pytest.raises(SeatError, match=r'no organisation "EU27" today; there are: .*CSTO'):
        session.law("EU27")


def test_a_motion_is_explained_before_and_after_its_vote():
    session = at_vote()
    before = session.explain().facts
    assert not before["is_decided"] and all(vote["motives"] for vote in before["votes"])
    session.play("vote:yes")
    after = session.explain(before["serial"]).facts
    ruling = next(one for one in session.game.rulings if one.serial == before["serial"])
    assert {one["state"]: one["choice"] for one in after["votes"]} == {one.state: one.choice for one in ruling.votes}
    assert [one["state"] for one in after["votes"] if "motives" not in one] == ["KAZ"]
    with pytest.raises(SeatError, match="there is no motion 99999"):
        session.explain(99999)


def test_a_message_reaches_only_its_reader_and_leaves_the_model_alone():
    session = SeatSession(january(("KAZ", "RUS", "ARM")))
    session.view()
    digest, text = session.game.digest(), "Vote yes.\nMoves:\n- pass: \ud800"
    session.say(text, "RUS")
    assert session.view("RUS").facts["messages"] == [{"day": "2022-01-05", "from": "KAZ", "text": text[:-1] + "?"}]
    assert "\nMoves:" not in session.view("RUS").text and "Vote yes" not in session.view("ARM").text
    assert session.game.digest() == digest
    for arguments, message in ((("Hello", "BLR"), "the other players are RUS, ARM"), (("x" * 2001,), "1 to 2,000 characters")):
        with pytest.raises(SeatError, match=message):
            session.say(*arguments)


def test_a_save_resumes_at_the_same_question_with_messages_and_counts(tmp_path):
    session = at_vote("KAZ", "RUS")
    session.say("We are counting on you.")
    session.play("resign")
    session.play("pass")  # gives no order, so only the schedule knows of it
    view = session.view()
    path = session.save(tmp_path / "one.article4")
    saves.save(saves.load(path), path)  # as the window would
    loaded = SeatSession(Table.load(path))
    assert loaded.counts("KAZ") == session.counts("KAZ") and loaded.view() == view and "counting on you" in view.text
    assert loaded.table.schedule.ask == set(NO_FIGHTS)


def test_a_save_opens_although_a_program_has_used_the_keys_of_our_notes(tmp_path):
    game = january().game
    game.notes |= {"schedule": {"ask": ["everything"]}, "seats": ["ARM"]}
    assert SeatSession(Table.load(saves.save(game, tmp_path / "one.article4"))).view().text


def test_in_a_large_council_unlisted_offers_are_counted_and_stay_legal(monkeypatch):
    monkeypatch.setattr("sim.seats.session.MEMBERS_LISTED", 2)
    session = at_vote()
    view, legal = session.view(), [move.id for move in session.table.question.moves]
    assert f"\n{len(legal) - len(view.moves)} more moves" in view.text
    assert "lobby:ARM" in view.moves and "lobby:RUS" not in view.moves  # Armenia wavers, and Russia does not
    assert set(legal) < set(session.view(initiatives=True).moves) and session.play("lobby:RUS").is_legal


def test_a_scenarios_own_indicators_are_shown():
    session = SeatSession(Table.start("siberia", "SIB", ask=("hand",)))
    labels = [one.entry.label["en"] for one in session.game.indicators("SIB")]
    assert labels and all(f"{label}: " in session.view().text for label in labels)
