"""`python -m assets.recipe.pictures`: regenerate the screenshots in `assets/pictures/`.

The ending needs a game with decisions in it, which a baseline player makes. The war is a question from the README's what-if,
which `war_picture` finds and labels. The pages of batches need `chromium` on the `PATH`.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from datetime import date
from functools import partial
from pathlib import Path
from unittest.mock import patch

from PIL import Image
from playwright.sync_api import sync_playwright

from assets.recipe.war_picture import draw_badges, game_at_war
from assets.recipe.what_if import write_what_if
from sim.game.session import Game
from sim.game.storage.saves import save
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.gui import screenshot

FOLDER = Path(__file__).parents[1] / "pictures"

SIZE = (1280, 720)

BATCH, FRONT, PAGE_WIDTH = "batch", "front", 1100
"""The names of the pictures of two batches, and the width of their pages."""
MARGIN = 12

WAR = "operations"
"""The name of the labelled picture of a war."""

PICTURES = {
    "opening": screenshot.ScreenshotRequest("real-timeline", 3, panel="featured"),
    "month": screenshot.ScreenshotRequest("real-timeline", 3, panel="table:six-signatures"),
    "tutorial": screenshot.ScreenshotRequest("first-appeal", panel="tutorial:1"),
    "verdict": screenshot.ScreenshotRequest("armenia-2021", panel="verdict"),
    "summit": screenshot.ScreenshotRequest("kyrgyzstan-campaign", panel="table"),
    "charter-ending": screenshot.ScreenshotRequest("kyrgyzstan-campaign", panel="verdict"),
}
"""What is drawn, by the name of its file."""


def played() -> Game:
    """Return a game of Armenia's short start, played to its end by the computer's judgement."""
    return Table.start("armenia-2021", "ARM", "one-brigade", 1).play_out(judgement).game


def campaign(until: date = date.max) -> Game:
    """Return Kyrgyzstan's campaign, played by the best forecasts up to the first question from a day on."""
    table = Table.start("kyrgyzstan-campaign", "KGZ", "six-battalions", 3)
    while table.question is not None and table.question.day < until:
        table.play(judgement(table))
    return table.game


GAMES = {"verdict": played, "summit": partial(campaign, date(2011, 1, 1)), "charter-ending": campaign}


def draw_batch(name: str, file: Path) -> None:
    """Run a batch and draw its page: the README's what-if's map, or the timeline's top with its first table."""
    with tempfile.TemporaryDirectory() as folder:
        out, scenario = Path(folder) / "results", write_what_if(Path(folder)) if name == FRONT else "real-timeline"
        batch = ["batch", str(scenario), "--runs", "1000", "--seed", "1", "--out", str(out)]
        subprocess.run([sys.executable, "-m", "sim.cli", *batch], check=True, stdout=subprocess.DEVNULL)
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
            page = browser.new_page(viewport={"width": PAGE_WIDTH, "height": SIZE[1]})
            page.goto((out / "report.html").as_uri())
            part = page.locator("section:has(.front)" if name == FRONT else "table").first
            box = part.evaluate("part => part.getBoundingClientRect().toJSON()")
            top, bottom = (box["top"] - MARGIN, box["bottom"] + MARGIN) if name == FRONT else (0, box["bottom"])
            page.screenshot(path=file, full_page=True, clip={"x": 0, "y": top, "width": PAGE_WIDTH, "height": bottom - top})


def request_for(name: str, folder: Path) -> screenshot.ScreenshotRequest:
    """Return the request for a picture. If it shows a played game, play that game and save it in `folder`."""
    file = folder / "played.article4"
    if name == WAR:
        scenario = write_what_if(folder)
        return screenshot.ScreenshotRequest(str(scenario), save=save(game_at_war(scenario), file))
    return PICTURES[name]._replace(save=save(GAMES[name](), file)) if name in GAMES else PICTURES[name]


def draw_screen(name: str, file: Path) -> None:
    """Draw one screen of the window."""
    with tempfile.TemporaryDirectory() as folder, patch.dict(os.environ, ARTICLE4_HOME=folder):  # the menu shows saves
        app = screenshot.render_screen(request_for(name, Path(folder)))
    if name == WAR:
        draw_badges(app)
    screenshot.write(app, file)
    app.close()
    Image.open(file).convert("RGB").resize(SIZE, Image.Resampling.LANCZOS).save(file)


def draw(name: str, file: Path) -> None:
    """Draw one picture, and reduce it to 256 colours. It is not dithered, which would make flat panels grainy."""
    if name in (BATCH, FRONT):
        draw_batch(name, file)
    else:
        draw_screen(name, file)
    picture = Image.open(file).convert("RGB")
    picture.quantize(256, method=Image.Quantize.MAXCOVERAGE, kmeans=2).save(file, optimize=True)


def main() -> None:
    """Draw the pictures that are asked for, or all."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="pictures to draw; all when none is named")
    for name in parser.parse_args().names or (*PICTURES, WAR, BATCH, FRONT):
        draw(name, FOLDER / f"{name}.png")
        print(f"{name}.png {(FOLDER / f'{name}.png').stat().st_size / 1e6:.2f} MB")


if __name__ == "__main__":
    main()
