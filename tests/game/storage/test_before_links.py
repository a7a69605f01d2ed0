"""A save whose chronicle names no crises, motions or scripted events gets those that the engine would have logged."""

from datetime import date
from pathlib import Path

import numpy as np
import pytest

from sim.game.core.position import chronicle_of
from sim.game.session import Game
from sim.game.storage import save_file, saves
from sim.game.storage.contents import join_content, split_content
from sim.narration.crises import OF_A_FORCE, read_crises, read_forces
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

LINKS = ("crisis", "motion", "event")
RELEASED = Path(__file__).parents[2] / "released"


def reopened(game, folder, hidden=()):
    """Save a game as revision 3 did, and load it. Fields that are renamed in the index are dropped."""
    header, content = save_file.read_file(saves.save(game, folder / "old.article4"))
    index, blocks = split_content(content)
    for table in index["layout"]:
        lost = LINKS if table["name"] == "chronicle" else [field for name, field in hidden if name == table["name"]]
        table["fields"] = [[f"lost_{name}" if name in lost else name, kind] for name, kind in table["fields"]]
    (folder / "old.article4").write_bytes(save_file.pack(header, join_content(index | {"revision": 3}, blocks)))
    return saves.load(folder / "old.article4")


@pytest.fixture(scope="module")
def played():
    game = Game.start("real-timeline", seed=3, governors={"BLR": "person"})
    game.pass_time(date(2023, 1, 1), answers=False)
    return game


def test_every_row_gets_its_links(played, tmp_path):
    logged, found = chronicle_of(played), chronicle_of(reopened(played, tmp_path))
    expected, forces = logged.copy(), read_forces(logged)
    for row in expected[np.isin(expected["kind"], OF_A_FORCE)]:  # the log does not say when a force turned to another crisis
        expected["crisis"][expected["serial"] == row["serial"]] = forces[int(row["subject"])].crisis
    assert found.tolist() == expected.tolist()
    assert forces and logged["motion"].any() and (logged["event"] >= 0).any()


def test_dates_stand_in_for_a_deal_that_no_checkpoint_holds(played, tmp_path):
    logged, found = chronicle_of(played), chronicle_of(reopened(played, tmp_path, [("deals", "giver"), ("deals", "taker")]))
    guessed = found["motion"] > 0
    assert guessed.any() and found["crisis"][guessed].tolist() == logged["crisis"][guessed].tolist()


def test_an_offer_of_the_saved_day_names_its_pending_motion(tmp_path):
    game = Game.start("real-timeline", seed=3, governors={"BLR": "person"})
    while not game.motions():
        game.advance()
    motion = game.motions()[0]
    assert game.give(game.offers(motion, "BLR")[0].order) is None
    again = reopened(game, tmp_path)
    again.advance(game.day + 1, answers=False)
    rows = chronicle_of(again)
    assert motion in rows["motion"][np.isin(rows["kind"], (kinds.E_OFFER, kinds.E_DEAL, kinds.E_DEAL_REFUSED))]


def test_the_forces_of_released_saves_belong_to_their_crises():
    forces = 0
    for path in sorted((RELEASED / "0484325" / "saves").glob("*.article4")):
        game = saves.load(path)
        rulings = game.branch.rulings[: game.seen_rulings]
        for record in read_crises(chronicle_of(game), rulings, int(game.space.world.now["focus"][0])):
            assert bool(record.forces) == (record.granted in kinds.TROOPS), path.name
            forces += len(record.forces)
    assert forces
