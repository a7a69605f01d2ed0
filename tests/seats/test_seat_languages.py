"""A text seat in another language: the words change, and nothing that a program relies on."""

import pickle
import re

import pytest

from sim.cli import main
from sim.game import IllegalMove, Table
from sim.seats import SeatError, SeatSession
from sim.seats.protocol import Options, SeatServer

pytestmark = pytest.mark.extended

NO_FIGHTS = ("hand", "card", "decision", "vote")
APPEAL = "the-airport-is-gone:call"
WORDS = {"text", "title", "condition", "label", "effects", "price", "name", "owner", "place"}
"""The keys of facts that hold words or names."""
IDS = re.compile(r"^- [\w:.+-]+:(?= )|\[[\w-]+\]|\w+(:\d+)+|reinforce|`\w+`|\b[A-Z]{2,5}\b", re.MULTILINE)


def january(**options) -> Table:
    return Table.start("real-timeline", "KAZ", "bloody-january", 1, **{"ask": NO_FIGHTS, **options})


def without_words(data):
    if isinstance(data, dict):
        return {key: None if key in WORDS and not isinstance(value, int) else without_words(value) for key, value in data.items()}
    return [without_words(value) for value in data] if isinstance(data, list) else data


def english_in(text: str) -> list[str]:
    return re.findall(r".{0,30}[A-Za-z]{2,}.{0,30}", IDS.sub("", text))


def compare_languages(table: Table, first_move: str, count: int) -> None:
    """Play the same moves in English and Russian, and compare everything that can be read."""
    english, russian = SeatSession(table), SeatSession(table.clone(), language="ru")
    assert not english_in(russian.briefing().text + russian.law().text)
    for number in range(count):
        one, other = english.view(initiatives=number == 0), russian.view(initiatives=number == 0)
        assert (one.moves, without_words(one.facts)) == (other.moves, without_words(other.facts))
        assert not english_in(other.text)
        if english.is_over:
            break
        move = one.moves[-1 if number % 2 else 0] if number else first_move
        assert english.play(move).is_legal and russian.play(move).is_legal
    assert english.game.digest() == russian.game.digest()


def test_russian_changes_every_word_and_no_id_or_number():
    compare_languages(january(), APPEAL, 5)


@pytest.mark.release
@pytest.mark.parametrize(("bookmark", "seat"), [("bloody-january", "KAZ"), ("forty-four-days", "ARM")])
def test_a_whole_game_is_russian(bookmark, seat):
    compare_languages(Table.start("real-timeline", seat, bookmark, 1), "pass", 1000)


def test_numbers_in_effects_have_the_languages_separators():
    assert re.search(r"больше на 1\s500", january(language="ru").question.text)


def test_names_are_inflected_and_errors_translated():
    session = SeatSession(january(language="ru"))
    assert "Вы управляете Казахстаном (KAZ)" in session.view().text and "Допустимые ходы: pass" in session.play("resign").text
    with pytest.raises(SeatError, match="других игроков нет"):
        session.say("Привет", "RUS")
    with pytest.raises(IllegalMove, match="нет такого хода"):
        session.table.play("resign")


def test_copies_keep_the_language_and_a_save_does_not(tmp_path):
    table = Table.start("tutorial", "VAL", language="ru")
    text, path = table.question.text, table.save(tmp_path / "game.article4")
    assert "Ходы:" in text and table.clone().question.text == pickle.loads(pickle.dumps(table)).question.text == text
    assert "Moves:" in Table.load(path).question.text and Table.load(path, language="ru").question.text == text


def test_an_unknown_language_and_masks_in_another_are_refused(capsys):
    table = Table.start("tutorial", "VAL")
    for options, message in (
        ({"language": "xx"}, "no language 'xx'"),
        ({"language": "ru", "names": "masked"}, "only in English"),
    ):
        with pytest.raises(ValueError, match=message):
            SeatSession(table, **options)
    masked = SeatSession(table, names="masked")
    table.set_language("ru")
    with pytest.raises(ValueError, match="only in English"):
        masked.view()
    assert main(["seat", "tutorial", "--jsonl", "--as", "VAL", "--masked", "--language", "ru"]) == 2
    assert "only in English" in capsys.readouterr().err


def test_a_server_answers_in_the_users_language(tmp_path):
    server = SeatServer(Options("tutorial", tmp_path, ("VAL",), language="ru"), lambda _: None)
    assert "сначала вызовите `start`" in server.handle("look", {}).text
    assert "Как играть" in server.handle("start", {}).text
