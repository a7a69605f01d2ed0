"""The start screen lists the scenarios in the user's own folder, and offers their further languages."""

from pathlib import Path
from shutil import copytree

import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.gui import i18n
from sim.gui.map import adapter
from sim.gui.place_names import translated
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import game_screen

pytestmark = pytest.mark.extended

EXAMPLE = Path(__file__).parents[3] / "docs" / "examples" / "warsaw-pact"


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    yield tmp_path / "scenarios"
    i18n.choose("en")


def test_own_scenarios_head_the_list_and_a_broken_one_says_why(own_folder):
    pact = copytree(EXAMPLE, own_folder / "pact")
    (own_folder / "broken.yaml").write_text("format: 3\nid: [")
    (own_folder / "notes.txt").write_text("not a scenario")
    stage = Stage(lambda app: OpeningScreen(app, world="real-timeline"))
    assert stage.app.top.worlds.ids[:3] == (str(own_folder / "broken.yaml"), str(pact), "real-timeline")
    stage.click(f"opening.world.{own_folder / 'broken.yaml'}")
    stage.until(lambda: "broken.yaml:2" in "".join(stage.ui.texts()), 60)
    stage.click(f"opening.world.{pact}")
    stage.until(lambda: stage.has("The hot summer"), 60)
    stage.click("opening.language")
    stage.step()
    stage.click("opening.language.1")
    stage.step(count=2)
    assert stage.has("Gorące lato") and stage.has("Polska")
    stage.click("opening.begin")
    assert stage.has("No general strike")
    stage.app.top.thread.join()
    stage.app.close()


def test_cards_and_names_use_the_further_language_and_bases_their_coordinates():
    game = Game.start(str(EXAMPLE), 1, {"POL": "person"}, bookmark="hot-summer")
    stage = Stage(lambda app: game_screen(app, game), scenario_language="pl")
    assert "Okrągły stół" in [page.stage.card.title for page in stage.app.top.round.prompt.pages]
    stage.key("m")
    assert translated(game.names).words("states", "POL") == "Polska"
    ground = stage.app.top.ground
    marks = adapter.marks(ground.view.snapshot, ground.territory, ground.seen(stage.ui)[0], ground.capitals, sites=ground.sites)
    assert [base.at for base in marks.bases] == [(16.16, 51.21), (13.47, 52.17)]
    stage.app.close()
