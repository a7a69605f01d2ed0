"""Whatever a program passes, it is refused at once or the save opens again."""

import numpy as np
import pytest

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.save_file import SaveError
from sim.game.turns.table import Table

WORLD, SEAT = "tutorial", "VAL"


@pytest.mark.parametrize(
    "options",
    [{"bookmark": None}, {"bookmark": 0}, {"length": None}, {"uncertain": None}, {"uncertain": 2}, {"known": [1]}],
    ids=str,
)
def test_an_option_that_a_save_cannot_hold_is_refused_at_the_start(options):
    with pytest.raises(ValueError, match=next(iter(options))):
        Table.start(WORLD, SEAT, **options)


@pytest.mark.parametrize("options", [{"uncertain": 1}, {"uncertain": np.True_}, {"seed": np.int64(3)}], ids=str)
def test_a_value_whose_meaning_is_plain_is_saved_as_meant(options, tmp_path):
    table = Table.start(WORLD, SEAT, **options)
    table.game.branch_here(7)
    loaded = Table.load(table.save(tmp_path / "game.article4")).game
    assert (loaded.digest(), loaded.branch.name) == (table.game.digest(), "7")


@pytest.mark.parametrize(
    ("arguments", "notes", "cause"),
    [
        ({"title": None}, {}, "title"),
        ({"title": "\udc80"}, {}, "surrogates"),
        ({"number": -1}, {}, "number"),
        ({}, ["a list"], "notes"),
        ({}, {"odds": float("nan")}, "JSON"),
        ({}, {"allies": {"BRE"}}, "JSON"),
    ],
)
def test_what_would_not_open_is_not_written_over_the_last_save(arguments, notes, cause, tmp_path):
    game = Game.start(WORLD)
    path = saves.save(game, tmp_path / "game.article4")
    before, game.notes = path.read_bytes(), notes
    with pytest.raises(SaveError, match=f"game.article4 was not saved: .*{cause}"):
        saves.save(game, path, **arguments)
    assert path.read_bytes() == before


def test_the_writer_has_the_limit_of_the_reader_on_checkpoints(tmp_path, monkeypatch):
    monkeypatch.setattr("sim.game.storage.capture.MOST_CHECKPOINTS", 0)
    with pytest.raises(SaveError, match="checkpoints"):
        saves.save(Game.start(WORLD), tmp_path / "game.article4")


@pytest.mark.parametrize("line_end", [b"\r\n", b"\r"])
def test_changed_line_ends_are_named_as_the_damage(line_end, tmp_path):
    path = saves.save(Game.start(WORLD), tmp_path / "game.article4")
    path.write_bytes(path.read_bytes().replace(b"\n", line_end))
    with pytest.raises(SaveError, match="is damaged: its line ends were changed"):
        saves.load(path)
