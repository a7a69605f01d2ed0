"""One stage to look at, such as a pending motion for somebody who has no ballot to cast on it."""

from typing import TYPE_CHECKING

from sim.game.briefs.votes import vote_brief
from sim.game.session import Game
from sim.game.view.council import Council
from sim.game.watch.played import PlayedStory
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.play.prompts import stage_of
from sim.gui.screens.scene.drawing import EDGE, CouncilScene, Moment, draw_header
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.watch.vote import roll_call_of
from sim.narration.crises import has_stands
from sim.narration.names import sentence_case

if TYPE_CHECKING:
    from sim.gui.app import App

FOOT = 70.0


class StillScreen:
    """Shows one stage until it is closed."""

    fills_window = True

    def __init__(self, app: "App", stage: Stage, title: str, subtitle: str) -> None:
        self.app, self.stage, self.header = app, stage, (title, subtitle)
        self.scene = CouncilScene(app.waits_for_queries)

    def close(self) -> None:
        """Stop the map's thread."""
        self.scene.close()

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        self.scene.draw(ui, self.stage, Moment(len(self.stage.call_order) + 1), FOOT)
        draw_header(ui, *self.header, ui.screen.w / 2)
        box = Box(ui.screen.w - EDGE - 240.0, ui.screen.h - 60.0, 240.0, 46.0)
        if button(ui, "still.back", box, translate("Back to the map"), "map", primary=True, default=True) or ui.take("escape"):
            self.app.pop()


def motion_screen(app: "App", game: Game, seat: str | None, serial: int) -> StillScreen:
    """Return how the members lean on an open motion, as a player's `seat` sees it, or as a spectator does."""
    council = Council(game, seat)
    when = translate("the council votes on {day}", day=format_day(council.motion(serial).deadline, False))
    return StillScreen(
        app, stage_of(game, seat, vote_brief(council, serial), app.ui.theme.palette_name), format_day(game.day), when
    )


def ruling_screen(app: "App", game: Game, serial: int) -> StillScreen:
    """Return the roll call of a past ruling, with the leaders and the rule of its day."""
    story = PlayedStory(game, game.first_day)
    vote = next(one for one in reversed(story.rulings) if one.ruling.serial == serial)
    beat = roll_call_of(story, vote, app.ui.theme.palette_name)
    stage = beat.stage
    if not has_stands(vote):
        motion = next(one for one in game.rulings if one.serial == serial).motion
        card = Card("hall", translate("Decision"), sentence_case(motion), translate("It was decided without a vote."))
        stage = stage._replace(card=card, tally=(stage.tally[0]._replace(heading=translate("No vote")), *stage.tally[1:]))
    return StillScreen(app, stage, format_day(beat.day), "")
