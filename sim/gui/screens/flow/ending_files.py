"""What an ending writes beside the saves: the article and a picture."""

import webbrowser
from threading import Thread
from typing import TYPE_CHECKING

import pygame

from sim.game.article.timeline import timeline_of_game
from sim.game.session import Game
from sim.gui.article_file import ARTICLE, write_article
from sim.gui.background import start_background_thread
from sim.gui.i18n import translate
from sim.gui.picture_file import save_picture
from sim.gui.save_slots import save_folder
from sim.utils.own_files import free_name, is_own

if TYPE_CHECKING:
    from sim.gui.app import App


class EndingFiles:
    """Writes a game's files. `status` says what came of the last one."""

    def __init__(self, app: "App", game: Game) -> None:
        self.app, self.game, self.status = app, game, ""
        self.writer: Thread | None = None

    @property
    def is_writing(self) -> bool:
        """Whether the article is being written."""
        return self.writer is not None and self.writer.is_alive()

    def open_article(self) -> None:
        """Write the encyclopedia article beside the saves, and show it in the browser."""
        if self.is_writing:
            return
        # The game is read here, because the player may go on with it while the page is written.
        timeline, setup = timeline_of_game(self.game), self.game.setup
        name = f"article-4-{setup.bookmark or self.game.scenario.id}-{setup.seed}-{self.game.today}.html"

        def write() -> None:
            try:
                path = save_folder() / name
                path = path if is_own(path, ARTICLE) else free_name(path)
                write_article(timeline, path, self.app.settings.language)
            except OSError as error:
                self.status = translate("The article could not be saved: {reason}", reason=error)
                return
            self.status = translate("Saved as {file}", file=path)
            if not self.app.headless:
                webbrowser.open(path.resolve().as_uri())

        self.status = translate("Writing the article …")
        self.writer = start_background_thread(write, "article")

    def save_screenshot(self) -> None:
        """Save a screenshot in the save folder. Many games end on the same day, so none replaces another."""
        path = free_name(save_folder() / f"article-4-{self.game.setup.bookmark or self.game.scenario.id}-{self.game.today}.png")
        try:
            save_picture(self.app.surface, path)
            self.status = translate("Saved as {file}", file=path)
        except (pygame.error, OSError) as error:
            self.status = str(error)
