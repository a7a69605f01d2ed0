"""A saved game in the council scene."""

import shutil

from game.cards.card_world import write_world
from gui.scene import blank_maps, seated, to_the_question  # noqa: F401

from sim.game.session import Game
from sim.game.storage.saves import load, save
from sim.game.turns.questions import PASS
from sim.gui.screens.watch.beats import OUTCOME


def test_a_crisis_is_shown_after_the_folder_of_its_scenario_has_gone(tmp_path):
    (folder := tmp_path / "mod").mkdir()
    save(Game.start(write_world(folder, {}), 1, {"BET": "person"}, bookmark="start"), tmp_path / "game.article4")
    shutil.rmtree(folder)
    stage, screen = seated(load(tmp_path / "game.article4"), is_loaded=True)
    beats = to_the_question(stage, screen)
    while stage.app.top is screen:
        screen.answer(PASS)
        beats += to_the_question(stage, screen)
    assert OUTCOME in [beat.name for beat in beats]
    stage.app.close()
