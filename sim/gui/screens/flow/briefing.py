"""The briefing of a featured start: its question, its crisis and the rules. The game is built while the player reads."""

import secrets
from functools import partial
from typing import TYPE_CHECKING

from sim.game.core.players import PERSON
from sim.game.session import Game
from sim.game.view.calendar_records import ENOUGH
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.place_names import localised_name
from sim.gui.screens.common.card_text import story_text
from sim.gui.screens.flow.featured_starts import TUTORIAL, FeaturedStart, world_title
from sim.gui.screens.flow.fitted_text import draw_fitted
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.page_zoom import zoom_of
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.flow.tutorial import begin as begin_tutorial

if TYPE_CHECKING:
    from sim.gui.app import App

GAP = 14.0


def rules_of(start: FeaturedStart) -> list[tuple[str, str, str]]:
    """Return the icon, title and text of each rule, in the order in which the player meets them."""
    visits, appeals = sum(len(act.visits) for act in start.acts), len(start.acts)
    appeal = translate("Allies ask for your one brigade. Send it, stand aside or veto: each will remember your answer.")
    visit = translate("Between appeals, rest the brigade, pledge it, or do an ally a favour. Your rival courts your allies too.")
    crisis = translate("Then you ask for their troops. One veto can stop them, and your brigade is needed at home.")
    return [
        ("megaphone", translate_plural("{n} appeal", "{n} appeals", appeals), appeal),
        *[("plane", translate_plural("{n} visit", "{n} visits", visits), visit)] * bool(visits),
        ("gavel", translate("Your own crisis"), crisis),
    ]


class Briefing(Loading[Game]):
    """Shows a featured start until the player begins it, and then the progress of whatever is left to load."""

    def __init__(self, app: "App", start: FeaturedStart) -> None:
        """Begin to build the tutorial, or a game with a random seed. The other governments play as the start was balanced for."""
        if start.world.id == TUTORIAL:
            super().__init__(app, begin_tutorial, partial(game_screen, app), start.mark)
        else:
            make = partial(Game.start, start.world.id, secrets.randbelow(10**9), {start.state: PERSON}, bookmark=start.bookmark)
            super().__init__(app, make, partial(game_screen, app), start.mark)
        self.start, self.is_accepted = start, False

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.is_accepted or self.fault:
            super().draw(ui)
            return
        screen, k = ui.screen, zoom_of(ui)
        wide, high = min(screen.w - 48 * k, 1180 * k), min(screen.h - 44 * k, 676 * k)
        page = Box((screen.w - wide) / 2, (screen.h - high) / 2, wide, high)
        rules = Box(page.x, page.bottom - 350 * k, wide, 116 * k)
        draw_night(ui)
        draw_scene(ui, self.start.mark.scene, Box(0, 0, screen.w, rules.y), 0, 0.6, NIGHT, 0.5)
        self.draw_story(ui, page._replace(h=rules.y - page.y - 18 * k))
        for rule, part in zip(shown := rules_of(self.start), rules.columns(len(shown), GAP), strict=True):
            self.draw_rule(ui, *rule, part)
        self.draw_score(ui, Box(page.x, rules.bottom + 12 * k, wide, 84 * k))
        departures = Box(page.x, rules.bottom + 106 * k, wide, 70 * k)
        draw_fitted(ui, departures, localised_name(self.start.departures), 16 * k, ui.colours.second)
        back, *_, begin = Box(page.x, page.bottom - 50 * k, wide, 50 * k).columns(4, GAP)
        credit = localised_name(world_title(self.start.campaign).credit) if self.start.campaign else ""
        note = credit or translate("This start departs from the record. Its scenes and all that is said in them are invented.")
        draw_fitted(ui, Box(back.right + GAP, back.y, begin.x - back.right - 2 * GAP, back.h), note, 13 * k, ui.colours.second)
        if button(ui, "briefing.back", back, translate("Back"), "arrow-left", size=17 * k) or ui.take("escape"):
            self.app.pop()
        if button(ui, "briefing.begin", begin, translate("Begin"), "play", primary=True, default=True, size=19 * k) or ui.take(
            "space"
        ):
            self.is_accepted = True

    def draw_story(self, ui: Ui, box: Box) -> None:
        """Draw the question, the situation and the announced crisis."""
        c, k, start = ui.colours, zoom_of(ui), self.start
        x = box.x + ui.flag(flag_code(start.state, start.flag, start.mark.day), box.x, box.y + 6 * k, 18 * k) + 12 * k
        ui.text(x, box.y + 2 * k, f"{localised_name(start.mark.title)} · {format_day(start.mark.day)}", 18 * k, c.gold, "medium")
        title, line = localised_name(start.world.title), localised_name(start.mark.line)
        ui.text(box.x, box.y + 28 * k, title, ui.fitting(title, 46 * k, box.w, "bold"), c.text, "bold", most=box.w)
        ui.text(box.x, box.y + 90 * k, line, ui.fitting(line, 23 * k, box.w, "medium"), c.gold, "medium", most=box.w)
        ui.paragraph(Box(box.x, box.y + 134 * k, box.w * 0.84, 100 * k), story_text(start.mark), 19 * k, c.text)
        alarm = Box(box.x, box.bottom - 54 * k, box.w, 54 * k)
        ui.box(alarm, mix_colours(c.panel, c.danger, 0.16), 8, c.danger)
        ui.icon("siren", alarm.x + 16 * k, alarm.y + 14 * k, 26 * k, c.bad)
        rival = translate("Your rival: {name}", name=localised_name(start.rival.name))
        room = alarm.w - 90 * k - ui.text(alarm.right - 18 * k, alarm.y + 15 * k, rival, 18 * k, c.text, align="right")
        ui.text(alarm.x + 54 * k, alarm.y + 12 * k, localised_name(start.crisis.title), 22 * k, c.bad, "bold", most=room)

    def draw_rule(self, ui: Ui, icon: str, title: str, text: str, box: Box) -> None:
        """Draw one rule."""
        c, k = ui.colours, zoom_of(ui)
        inner = box.inset(16 * k, 12 * k)
        ui.panel(box, 8)
        ui.icon(icon, inner.x, inner.y + 2 * k, 22 * k, c.gold)
        room = inner.w - 32 * k
        ui.text(inner.x + 32 * k, inner.y, title, ui.fitting(title, 20 * k, room, "bold"), c.text, "bold", most=room)
        draw_fitted(ui, inner._replace(y=inner.y + 36 * k, h=inner.h - 30 * k), text, 17 * k, c.second)

    def draw_score(self, ui: Ui, box: Box) -> None:
        """Draw what the score is made of."""
        c, k, aims = ui.colours, zoom_of(ui), self.start.mark.seats[self.start.state].aims.values()
        first, *parts = (part.inset(16 * k, 10 * k) for part in box.columns(len(aims) + 1, GAP))
        ui.panel(box, 8)
        words = translate("Your score is the mean of these three. Aim to keep each above {n}.", n=f"{ENOUGH:g}")
        ui.paragraph(first, words, 18 * k, c.gold, "medium")
        for aim, part in zip(aims, parts, strict=True):
            ui.text(part.x, part.y, localised_name(aim.title), 19 * k, c.text, "bold", most=part.w)
            ui.paragraph(part._replace(y=part.y + 28 * k), localised_name(aim.text), 16 * k, c.second)
