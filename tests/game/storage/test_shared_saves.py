"""Saves that are passed on: they need no file of their world, read none of the reader's, and believed in nothing unchecked."""

from datetime import date
from pathlib import Path

import pytest

from sim.game.session import Game
from sim.game.storage import save_file, save_header, saves
from sim.game.storage.contents import join_content, split_content
from sim.game.storage.save_file import SaveError
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

SIX = str(Path(__file__).resolve().parents[2] / "worlds" / "six.yaml")


@pytest.fixture(scope="module")
def whole(tmp_path_factory) -> bytes:
    """The bytes of a save with two branches."""
    one = Game.start(SIX, seed=9, governors={"CEL": "person"})
    one.advance(date(2002, 5, 6), answers=False)
    one.rewind(date(2001, 3, 1))
    assert one.give(Order("CEL", "budget", "do", value=0.5)) is None
    one.advance(date(2001, 8, 1), answers=False)
    return saves.save(one, tmp_path_factory.mktemp("saves") / "whole.article4").read_bytes()


def forged(whole: bytes, **changes: object) -> bytes:
    """A save with another header and a checksum that fits."""
    header, content = save_file.unpack(whole, "whole")
    return save_file.pack(header | changes, content)


def test_a_save_that_names_a_file_reads_no_file(whole, tmp_path):
    """Who is sent a save must not be read his own files by it."""
    secret = tmp_path / "secret.yaml"
    secret.write_text("password: hunter2\n", encoding="utf-8")
    header, content = save_file.unpack(whole, "whole")
    index, blocks = split_content(content)
    path = tmp_path / "forged.article4"
    extending = b"format: 2\nid: six\ntitle: x\nextends: " + str(secret).encode()
    including = blocks[index["scenario"]][:-1] + b', "include": ["secret.yaml"]}'
    for scenario, held in [(str(secret), b""), ("../secret", b""), ("six", extending), ("six", including)]:
        blocks[index["scenario"]] = held
        path.write_bytes(save_file.pack(header | {"scenario": scenario}, join_content(index, blocks)))
        with pytest.raises(SaveError) as refused:
            saves.load(path)
        assert "hunter2" not in str(refused.value) and "password" not in str(refused.value)


FIRST, LAST = date(2000, 1, 1).toordinal(), date(2009, 12, 31).toordinal()


@pytest.mark.parametrize(
    "changes",
    [
        {"tip": LAST + 2},
        {"tip": date.max.toordinal()},
        {"tip": FIRST - 1},
        {"tip": 10**30},
        {"forked_on": FIRST - 1},
        {"forked_on": 2**31},
        {"forked_on": LAST},
        {"parent": 1},
        {"parent": 5},
        {"parent": None},
        {"orders": [{"day": "9999-12-31"}]},
    ],
    ids=str,
)
def test_branches_and_their_days_lie_within_the_span(whole, tmp_path, changes):
    """What lies beyond it would be lived up to, or shown as if it had been."""
    header, _ = save_file.unpack(whole, "whole")
    path = tmp_path / "forged.article4"
    for number, branch in enumerate(header["branches"]):
        if changes.get("parent", 0) is None and number == 0:
            continue
        branches = [*header["branches"]]
        branches[number] = branch | changes
        path.write_bytes(forged(whole, branches=branches))
        with pytest.raises(SaveError):
            saves.load(path)


def test_a_save_of_a_newer_version_says_which(whole, tmp_path):
    path = tmp_path / "newer.article4"
    for changes in ({"crises": "a new mode"}, {"seed": 10}):
        path.write_bytes(forged(whole, version="9.3.0", **changes))
        with pytest.raises(SaveError, match=r'saved by version "9\.3\.0", which is newer than this one .*load it with that'):
            saves.load(path)


def test_a_save_depends_on_no_folder_and_no_file(tmp_path, monkeypatch):
    """A game of a world of one's own: begun by a relative path, loaded from elsewhere when the world is no longer there."""
    here, elsewhere = tmp_path / "here", tmp_path / "elsewhere"
    for folder in (here, elsewhere):
        folder.mkdir()
    (here / "mine.yaml").write_text(Path(SIX).read_text(encoding="utf-8"), encoding="utf-8")
    monkeypatch.chdir(here)
    one = Game.start("mine.yaml", 3, {"CEL": "person"}, overrides=["states.CEL.stability=0.35"])
    one.advance(one.day + 100, answers=False)
    path = saves.save(one, tmp_path / "one.article4")
    (here / "mine.yaml").unlink()
    monkeypatch.chdir(elsewhere)
    loaded = saves.load(path)
    assert (loaded.digest(), loaded.scenario) == (one.digest(), one.scenario)
    again = saves.load(saves.save(loaded, tmp_path / "two.article4"))
    assert again.digest() == one.digest()


def test_no_number_of_a_foreign_save_spoils_later_ones(whole, tmp_path):
    (tmp_path / "foreign.article4").write_bytes(forged(whole, number=save_header.LAST_NUMBER))
    for _ in range(2):
        saves.load(saves.save(Game.start(SIX), tmp_path / "mine.article4"))
