"""`python -m assets.recipe.worlds`: redraw the maps of the start page in `assets/worlds/`, each from its world's own history."""

from dataclasses import replace
from datetime import date
from pathlib import Path

import pygame
from PIL import Image

from sim.game.core.setup import Setup
from sim.gui.app import App
from sim.gui.kit.boxes import Box
from sim.gui.map.territory_styles import ALLIED_UNION
from sim.gui.screens.flow.watching import load_history
from sim.gui.screens.scene.backdrop import Backdrop
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.watch.beats import DEPLOYMENT, chamber_on
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.settings import Settings

FOLDER = Path(__file__).parents[1] / "worlds"
SIZE, SCALE = (440, 300), 2.0
UNION_DAY = date(1993, 1, 1)
ON_THE_WAY = 0.55
"""How far the contingents have come."""


def stage_of(world: str) -> Stage:
    """Return the Union's land, or else the longest journeys of troops in a world's history, without words."""
    history = load_history(Setup(world), has_seed=False)
    if history.scenario.map.union is not None:
        chamber = chamber_on(history, UNION_DAY.toordinal(), history.names.organisation(history.scenario.map.union))
        view = chamber.map_of([(25.0, 52.0), (135.0, 62.0), (68.0, 40.0)], "standard")
        looks = tuple((state, ALLIED_UNION if state in view.ground.allied else look) for state, look in view.ground.looks)
        return Stage(Card("", "", ""), view._replace(ground=replace(view.ground, looks=looks)), ())
    sent = [episode for episode in history.episodes if episode.contingents and episode.council == history.focus]
    episode = max(sent, key=lambda one: max(contingent.first_day for contingent in one.contingents) - one.forces[0]["day"])
    stage = next(beat.stage for beat in EpisodeBeats(history, episode, "standard") if beat.name == DEPLOYMENT)
    journeys = tuple(journey._replace(troops="", arrives=1.0) for journey in stage.journeys)
    return stage._replace(journeys=journeys, spots=(stage.spots[0]._replace(label=""),))


def main() -> None:
    """Draw the three maps."""
    FOLDER.mkdir(exist_ok=True)
    app = App((1280, 720), headless=True, settings=Settings(reduced_motion=True))
    ui, box = app.ui, Box(0, 0, *SIZE)
    ui.theme.scale, free = SCALE, box.inset(16.0, 30.0)._replace(y=14.0)
    for world in ("real-timeline", "siberia", "preserved-ussr"):
        ui.begin([], 0.0)
        Backdrop().draw(ui, lambda stage: (box, free), stage_of(world), (), ON_THE_WAY, is_patient=True)
        ui.end()
        picture = ui.surface.subsurface(ui.device(box))
        Image.frombytes("RGB", picture.get_size(), pygame.image.tobytes(picture, "RGB")).save(FOLDER / f"{world}.jpg", quality=88)


if __name__ == "__main__":
    main()
