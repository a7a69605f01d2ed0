"""Saves: what is loaded is what was saved, in every respect; what is not a whole save is refused with a message."""

import errno
import os
import tracemalloc
from datetime import date
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from sim.game.session import AN_ANSWER, Game
from sim.game.storage import save_file, save_header, saves
from sim.game.storage.contents import join_content, split_content
from sim.game.storage.save_file import SaveError
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

SIX = str(Path(__file__).resolve().parents[2] / "worlds" / "six.yaml")


def played(until: date = date(2004, 5, 6)) -> Game:
    """A game with orders, a branch, and a visit to the past."""
    one = Game.start(SIX, seed=9, governors={"CEL": "person", "BOR": "person"})
    answer_all(one, until)
    one.rewind(date(2001, 3, 1))
    assert one.give(Order("CEL", "budget", "do", value=0.5)) is None
    answer_all(one, date(2003, 1, 1))
    return one


def answer_all(one: Game, until: date) -> None:
    """Answer everything by its last option."""
    while one.today < until and not one.is_over:
        if one.advance(until).why == AN_ANSWER:
            for open_one in one.waiting():
                order = Order(open_one.state, open_one.kind, open_one.options[-1], open_one.subject)
                assert one.give(order._replace(organisation=open_one.organisation)) is None


@pytest.fixture(scope="module")
def game() -> Game:
    """A game that is only looked at."""
    return played()


def test_a_loaded_game_is_the_game_that_was_saved(game, tmp_path):
    loaded = saves.load(saves.save(game, tmp_path / "one.article4", "my game"))
    assert (loaded.digest(), loaded.today, loaded.branch.number) == (game.digest(), game.today, game.branch.number)
    assert [event.text for event in loaded.events] == [event.text for event in game.events]
    assert [ruling.headline for ruling in loaded.rulings] == [ruling.headline for ruling in game.rulings]
    assert loaded.history.state("stability", 2).tolist() == game.history.state("stability", 2).tolist()
    assert [course.name for course in loaded.branches] == [course.name for course in game.branches]


def test_every_branch_of_a_loaded_game_leads_where_it_led(tmp_path):
    one = played()
    loaded = saves.load(saves.save(one, tmp_path / "one.article4"))
    for number in (0, 1, 0):
        one.switch(number)
        loaded.switch(number)
        assert loaded.digest() == one.digest()


def test_playing_on_after_a_load_is_playing_on(tmp_path):
    one = played()
    loaded = saves.load(saves.save(one, tmp_path / "one.article4"))
    for either in (one, loaded):
        answer_all(either, date(2005, 1, 1))
    assert loaded.digest() == one.digest()


def test_a_game_saved_in_its_past_is_loaded_there(tmp_path):
    one = played()
    one.switch(0)
    one.rewind(date(2002, 2, 2))
    loaded = saves.load(saves.save(one, tmp_path / "past.article4"))
    assert (loaded.today, loaded.digest(), loaded.is_past) == (one.today, one.digest(), True)
    loaded.advance(date(2004, 5, 6), answers=False)
    one.switch(0)
    assert loaded.digest() == one.digest()


def test_replay_gives_the_same_digest(game, tmp_path):
    again = saves.replay(saves.save(game, tmp_path / "one.article4"))
    assert again.digest == game.digest() and again.orders == len(game.branch.entries)


@pytest.fixture(scope="module")
def whole(game, tmp_path_factory) -> bytes:
    """The bytes of a save."""
    return saves.save(game, tmp_path_factory.mktemp("saves") / "whole.article4").read_bytes()


@settings(max_examples=150, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.data())
def test_a_save_with_any_damage_is_refused(whole, data):
    place = data.draw(st.integers(0, len(whole) - 1))
    if data.draw(st.booleans()):
        hurt = whole[:place]
    else:
        hurt = whole[:place] + bytes([whole[place] ^ data.draw(st.integers(1, 255))]) + whole[place + 1 :]
    with pytest.raises(SaveError):
        save_file.unpack(hurt, "hurt")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (b"", "not a saved game"),
        (b"PK\x03\x04 something else entirely", "not a saved game"),
        (b"article4 saved game, format 0\n" + bytes(100), "has save format 0; this version reads formats 1 to 6"),
        (b"article4 saved game, format 7\n" + bytes(100), "has save format 7.*update Article 4"),
        (b"article4 saved game, format 1\n", "damaged or cut off"),
    ],
)
def test_a_file_that_is_no_save_of_this_format_is_told_apart(tmp_path, text, message):
    path = tmp_path / "x.article4"
    path.write_bytes(text)
    with pytest.raises(SaveError, match=message):
        saves.load(path)


def test_a_missing_file_is_a_message(tmp_path):
    with pytest.raises(SaveError, match="cannot read"):
        saves.load(tmp_path / "nothing.article4")


def forged(whole: bytes, **changes: object) -> bytes:
    """A save with another header and a checksum that fits."""
    header, content = save_file.unpack(whole, "whole")
    return save_file.pack(header | changes, content)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"seed": 10}, "belongs to another day or game"),
        ({"seed": -1}, "damaged: seed"),
        ({"day": 1}, "day 1 is not in it"),
        ({"governors": {"XXX": "person"}}, "there is no 'XXX'"),
        ({"branches": []}, "damaged: branches"),
        ({"branches": [{"name": "x"}]}, "damaged: branches.0.parent"),
        ({"branch": 7}, "no present branch"),
        ({"overrides": 5}, "damaged: overrides"),
        ({"crises": "invented"}, "crises are scripted, drawn, both"),
        ({"given_today": 9}, "no checkpoint of the saved day"),
    ],
)
def test_a_save_that_does_not_fit_is_refused_with_its_reason(whole, tmp_path, changes, message):
    path = tmp_path / "forged.article4"
    path.write_bytes(forged(whole, **changes))
    with pytest.raises(SaveError, match=message):
        saves.load(path)


def test_replay_notices_an_edited_order_unless_the_rules_differ(whole, tmp_path):
    header, content = save_file.unpack(whole, "whole")
    (order,) = (one for one in header["branches"][1]["orders"] if one["kind"] == "budget")
    order["value"] = 0.25
    path = tmp_path / "edited.article4"
    path.write_bytes(save_file.pack(header, content))
    with pytest.raises(SaveError, match="do not lead to the state saved for 2001-04-01 in branch 1"):
        saves.replay(path)
    path.write_bytes(save_file.pack(header | {"rules": "of another version"}, content))
    assert saves.replay(path).differing_days == 31


@pytest.mark.parametrize("written", [1, 2])
def test_oversized_content_is_refused_without_being_held_in_memory(whole, tmp_path, monkeypatch, written):
    header, _ = save_file.unpack(whole, "whole")
    path = tmp_path / "large.article4"
    with monkeypatch.context() as patched:
        patched.setattr(save_file, "FORMAT", written)
        path.write_bytes(save_file.pack(header, bytes(40 * 2**20)))
    monkeypatch.setattr(save_file, "LARGEST", 32 * 2**20)
    tracemalloc.start()
    with pytest.raises(SaveError, match="would decompress to more than 32 MB"):
        saves.load(path)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < 8 * 2**20


def test_a_game_beyond_the_limits_of_the_reader_is_not_written(game, tmp_path, monkeypatch):
    path = saves.save(game, tmp_path / "one.article4")
    before = path.read_bytes()
    monkeypatch.setattr(save_file, "MOST_BRANCHES", 1)
    with pytest.raises(SaveError, match=r"not saved .* 2 branches, and the limit for a save is 1"):
        saves.save(game, path)
    assert path.read_bytes() == before
    with pytest.raises(SaveError, match="it has 2 branches"):
        saves.load(path)


@pytest.mark.parametrize("call", ["fsync", "rename"])
def test_a_full_disk_loses_nothing(game, tmp_path, monkeypatch, call):
    path = saves.save(game, tmp_path / "one.article4")
    before = path.read_bytes()

    def full(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as patched:
        patched.setattr(os, call, full)
        with pytest.raises(SaveError, match="No space left on device; earlier saves are unchanged"):
            saves.save(game, path)
    assert path.read_bytes() == before
    assert [file.name for file in tmp_path.iterdir()] == ["one.article4"]


def test_a_damaged_save_stands_in_the_list_with_its_fault(game, tmp_path):
    saves.save(game, tmp_path / "good.article4", "good")
    (tmp_path / "bad.article4").write_bytes(b"nonsense")
    good, bad = saves.listing(tmp_path)
    assert (good.title, good.fault) == ("good", None)
    assert bad.fault and "not a saved game" in bad.fault
    assert saves.listing(tmp_path / "nowhere") == []


def test_the_next_number_needs_only_the_latest_valid_save(whole, tmp_path, monkeypatch):
    header, content = save_file.unpack(whole, "whole")
    for number in (1, 7, 3):
        save_file.write_save(tmp_path / f"{number}.article4", header | {"number": number, "title": ',"number":99,'}, content)
    (tmp_path / "cut.article4").write_bytes(save_file.pack(header | {"number": 50}, content)[:-1])
    read, info = [], saves.info
    monkeypatch.setattr(saves, "info", lambda path: read.append(path.stem) or info(path))
    assert saves.next_number(tmp_path) == 8 and read == ["cut", "7"]
    save_file.write_save(tmp_path / "long.article4", header | {"number": 20, "title": "x" * save_file.PEEK}, content)
    assert saves.next_number(tmp_path) == 21


def test_a_development_version_precedes_its_release(monkeypatch):
    versions = ["0.2.0", "0.3.0.dev0", "0.3.0.dev1", "0.3.0rc1", "0.3.0", "0.3.1", "0.10"]
    for place, installed in enumerate(versions):
        monkeypatch.setattr(save_header, "__version__", installed)
        assert [one for one in (*versions, "9 lives") if save_header.is_newer(one)] == versions[place + 1 :]


def test_stored_results_are_shown_and_replay_verifies_them(whole, tmp_path):
    header, content = save_file.unpack(whole, "whole")
    index, blocks = split_content(content)
    standings = index["branches"][-1]["checkpoints"][-1]["standings"]
    standings["players"]["CEL"] |= {"score": 12.5, "meters": [1, 2, 3]}
    path = tmp_path / "edited.article4"
    save_file.write_save(path, header, join_content(index, blocks))
    game = saves.load(path)
    assert (game.score("CEL"), game.meters("CEL")) == (12.5, (1, 2, 3))
    assert [cause.by for cause in game.meter_causes("CEL")] == [1, 2, 3]
    with pytest.raises(SaveError, match="do not lead to the state saved for 2003-01-01"):
        saves.replay(path)
    save_file.write_save(path, header | {"version": "0.2.9"}, join_content(index, blocks))
    again = saves.replay(saves.save(saves.load(path), path))  # another version may have had another formula
    assert again.differing_days == 31 and again.game.score("CEL") == 12.5
    standings["ending"] = "unknown"
    save_file.write_save(path, header, join_content(index, blocks))
    with pytest.raises(SaveError, match="an ending that its scenario lacks"):
        saves.load(path)
