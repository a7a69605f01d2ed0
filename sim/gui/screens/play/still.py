"""Stages to look at from the full map: a crisis, a past vote, or a motion for somebody who has no ballot to cast on it."""

from collections.abc import Callable, Sequence
from functools import cache, partial
from typing import TYPE_CHECKING, NamedTuple

from sim.game.briefs.votes import vote_brief
from sim.game.session import Game
from sim.game.view.council import Council
from sim.game.watch.played import PlayedStory
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.inspectors.action_topics import crisis_topics
from sim.gui.screens.play.prompts import stage_of
from sim.gui.screens.scene.controls import Control, draw_corner, draw_row
from sim.gui.screens.scene.drawing import EDGE, CouncilScene, Moment, draw_header
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.scene.war_stage import war_stage
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, chamber_on
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.fighting import held_words
from sim.gui.screens.watch.vote import roll_call_of
from sim.gui.view_state import View
from sim.narration.crises import has_stands
from sim.narration.names import sentence_case
from sim.rules.engine.run import Ruling
from sim.rules.orders.troop_orders import side_seen_by, theatre_of

if TYPE_CHECKING:
    from sim.gui.app import App

FOOT = 70.0


class Still(NamedTuple):
    """A stage with the two lines of its header."""

    stage: Stage
    title: str
    subtitle: str = ""


class StillScreen:
    """Shows one of some pages at a time, beginning with the last. Each is built when it is first shown."""

    fills_window = True

    def __init__(self, app: "App", *pages: Callable[[], Still], orders: Sequence[Control] = ()) -> None:
        """The controls `orders` return to the map, and act there."""
        self.app, self.pages, self.page = app, [*map(cache, pages)], len(pages) - 1
        self.orders = [one._replace(act=partial(self._leave, one.act)) for one in orders]
        self.scene = CouncilScene(app.waits_for_queries)

    def close(self) -> None:
        """Stop the map's thread."""
        self.scene.close()

    def _leave(self, act: Callable[[], object]) -> None:
        self.app.pop()
        act()

    def _turn(self, by: int) -> None:
        self.page = (self.page + by) % len(self.pages)

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        stage, title, subtitle = self.pages[self.page]()
        self.scene.draw(ui, stage, Moment(len(stage.call_order) + 1), FOOT)
        draw_header(ui, title, subtitle, ui.screen.w / 2)
        if len(self.pages) > 1:
            place = translate("{n} of {all}", n=self.page + 1, all=len(self.pages))
            earlier = Control("earlier", "", "arrow-left", partial(self._turn, -1), "left", translate("Back"))
            draw_corner(ui, "still", (earlier, Control("later", place, "arrow-right", partial(self._turn, 1), "right")))
        box = Box(ui.screen.w - EDGE - 240.0, ui.screen.h - 60.0, 240.0, 46.0)
        draw_row(ui, "still", box._replace(x=EDGE), self.orders, ())
        if button(ui, "still.back", box, translate("Back to the map"), "map", primary=True, default=True) or ui.take("escape"):
            self.app.pop()


def motion_screen(app: "App", game: Game, seat: str | None, serial: int) -> StillScreen:
    """Return how the members lean on an open motion, as a player's `seat` sees it, or as a spectator does."""
    council = Council(game, seat)
    when = translate("the council votes on {day}", day=format_day(council.motion(serial).deadline, False))
    stage = stage_of(game, seat, vote_brief(council, serial), app.ui.theme.palette_name)
    return StillScreen(app, partial(Still, stage, format_day(game.day), when))


def ruling_screen(app: "App", game: Game, serial: int) -> StillScreen:
    """Return the roll call of a past ruling, with the leaders and the rule of its day."""
    story = PlayedStory(game, game.first_day)
    vote = next(one for one in reversed(story.rulings) if one.ruling.serial == serial)
    return StillScreen(app, partial(_ruling_page, game, story, vote, app.ui.theme.palette_name))


def _ruling_page(game: Game, story: PlayedStory, vote: Ruling, palette: str) -> Still:
    beat = roll_call_of(story, vote, palette)
    stage = beat.stage
    if not has_stands(vote):
        motion = next(one for one in game.rulings if one.serial == vote.ruling.serial).motion
        card = Card("hall", translate("Decision"), sentence_case(motion), translate("It was decided without a vote."))
        stage = stage._replace(card=card, tally=(stage.tally[0]._replace(heading=translate("No vote")), *stage.tally[1:]))
    return Still(stage, format_day(beat.day))


def crisis_screen(app: "App", view: View, serial: int) -> StillScreen:
    """Return a crisis so far, from its appeal and its votes to its outcome or today's fight. It must have an `outbreak_of`."""
    game, palette = view.game, app.ui.theme.palette_name
    story = PlayedStory(game, max(game.first_day, view.outbreak_of(serial) or 0))
    story.involved.add(serial)
    record = next(one for one in story.episodes if one.serial == serial)
    scene, is_open = EpisodeBeats(story, record, palette), record.ending is None
    pages = [partial(_beat_page, scene, APPEAL)]
    votes = (one for one in story.rulings if one.ruling.crisis == serial and has_stands(one))  # of every council that was asked
    pages += [partial(_ruling_page, game, story, vote, palette) for vote in votes]
    pages += [partial(_beat_page, scene, DEPLOYMENT)] if record.helpers else []
    if not is_open:
        return StillScreen(app, *pages, partial(_beat_page, scene, OUTCOME))
    pages += [partial(_fight_page, view, scene)] if theatre_of(game.space, serial) >= 0 else []
    orders = [Control(one.id, one.title, "swords", one.follow, "") for one in crisis_topics(view, serial) if one.follow]
    if view.gives_orders:
        open_orders = partial(view.open, "actions", f"states.{game.names.states[record.target]}")
        orders.append(Control("orders", translate("Diplomacy"), "handshake", open_orders, "o"))
    return StillScreen(app, *pages, orders=orders)


def _beat_page(scene: EpisodeBeats, name: str) -> Still:
    beat = scene.beat(name)
    assert beat is not None
    return Still(beat.stage, format_day(beat.day), scene.title)


def _fight_page(view: View, scene: EpisodeBeats) -> Still:
    game, record = view.game, scene.episode
    side = side_seen_by(game.space, theatre_of(game.space, record.serial), game.names.state(view.seat))
    card = Card(scene.picture, translate("day {n}", n=game.day - record.day), scene.title)
    stage = war_stage(chamber_on(scene.history, game.day, record.council), record.serial, card, scene.palette, side)
    assert stage.war is not None
    standoff = fight.standoff if (fight := game.theatre(record.serial)) is not None else None
    note = translate("Standoff: {what}.", what=translate_term(standoff.text)) if standoff is not None else ""
    return Still(stage._replace(card=card._replace(text=held_words(stage.war), note=note)), format_day(game.day), scene.title)
