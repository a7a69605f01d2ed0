"""The briefing of a start: its story, and its rules or goals. The game is built while the player reads."""

import secrets
from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from sim.game.core.players import PERSON
from sim.game.core.setup import Setup
from sim.game.session import Game
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.place_names import localised_name
from sim.gui.screens.common.card_text import story_text
from sim.gui.screens.common.panel import body
from sim.gui.screens.flow.featured_starts import TUTORIAL, FeaturedStart
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.flow.tutorial import begin as begin_tutorial
from sim.gui.screens.scene.text import draw_text, size_within
from sim.utils.countries.flags import flag_code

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
    """Shows a start until the player begins it, and then the progress of whatever is left to load."""

    fills_window = True

    def __init__(
        self, app: "App", start: FeaturedStart, make: Callable[[], Game] | None = None, others: Sequence[FeaturedStart] = ()
    ) -> None:
        """Begin to `make` the game: by default the tutorial, or the start as it was balanced, with a random seed."""
        usual = partial(Game.of, Setup(start.world.id, secrets.randbelow(10**9), {start.state: PERSON}, bookmark=start.bookmark))
        make = make or (begin_tutorial if start.world.id == TUTORIAL else usual)
        super().__init__(app, make, partial(game_screen, app))
        self.start, self.is_accepted = start, False
        self.others = others
        """The same start for each further player at this screen who has yet to read it."""

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        c, start, page = ui.colours, self.start, centred(ui.screen, 1180, 676)
        draw_night(ui)
        draw_scene(ui, start.mark.scene, Box(0, 0, ui.screen.w, page.y + 326), 0, 0.6, NIGHT, 0.5)
        x = page.x + ui.flag(flag_code(start.state, start.flag, start.mark.day), page.x, page.y + 6, 18) + 12
        title, name, day = localised_name(start.world.title), localised_name(start.mark.title), format_day(start.mark.day)
        ui.text(x, page.y + 2, day if name == title else f"{name} · {day}", 18, c.gold, "medium")
        ui.text(page.x, page.y + 28, title, ui.fitting(title, 46, page.w, "bold"), c.text, "bold", most=page.w)
        if self.is_accepted or self.fault:
            super().draw(ui)
            return
        if start.crisis is not None and start.rival is not None and len(start.mark.seats[start.state].aims) == 3:
            self.draw_calendar(ui, page, localised_name(start.crisis.title), localised_name(start.rival.name))
        else:
            self.draw_goals(ui, page)
        back, *_, begin = Box(page.x, page.bottom - 50, page.w, 50).columns(4, GAP)
        note = translate("This start departs from the record. Its scenes and all that is said in them are invented.")
        between = Box(back.right + GAP, back.y, begin.x - back.right - 2 * GAP, 70)
        draw_text(ui, between, localised_name(start.world.credit) or (note if start.acts else ""), 14, c.second)
        if button(ui, "briefing.back", back, translate("Back"), "arrow-left", size=17) or ui.take("escape"):
            self.app.pop()
        label = translate("Next player") if self.others else translate("Begin")
        if button(ui, "briefing.begin", begin, label, "play", primary=True, default=True, size=19) or ui.take("space"):
            if self.others:
                self.start, *self.others = self.others
            else:
                self.is_accepted = True

    def draw_goals(self, ui: Ui, page: Box) -> None:
        """Draw the story and the player's part in it. They scroll, because those of a first day have no limit of length."""
        c, seat = ui.colours, self.start.mark.seats[self.start.state]
        ui.panel(panel := Box(page.x, page.y + 300, page.w, page.h - 370), 10)
        story, part = panel.inset(10).columns(2, GAP)
        with body(ui, "briefing.story", story, story.y + 10, story.bottom) as flow:
            flow.words(translate("The situation"), 23, c.gold)
            if self.start.warning:
                flow.words(self.start.warning, 18, c.bad)
            has_story = self.start.mark.story != self.start.mark.title
            rule = translate("The members of an alliance ask each other for help, vote on each appeal, and remember who came.")
            flow.words(story_text(self.start.mark) if has_story else rule, 20, c.text)
        with body(ui, "briefing.goals", part, part.y + 10, part.bottom) as flow:
            flow.words(translate("Your goals") if seat.aims else translate("Your country"), 23, c.gold)
            flow.words(localised_name(seat.line), 20, c.text)
            for aim in seat.aims.values():
                row, title = flow.take(40), localised_name(aim.title)
                ui.icon("target", row.x, row.y + 14, 18, c.gold)
                ui.text(row.x + 28, row.y + 10, title, ui.fitting(title, 20, row.w - 28), c.text, most=row.w - 28)

    def draw_calendar(self, ui: Ui, page: Box, crisis: str, rival: str) -> None:
        """Draw the story, the announced crisis, the rules and the score of a calendar of appeals."""
        c, start = ui.colours, self.start
        line, departures = localised_name(start.mark.line), localised_name(start.departures)
        ui.panel(story := page._replace(y=page.y + 96, h=144), 8)
        story, text = story.inset(16, 10), story_text(start.mark)
        ui.text(story.x, story.y, line, ui.fitting(line, 23, story.w, "medium"), c.gold, "medium", most=story.w)
        draw_text(ui, story._replace(y=story.y + 38, h=story.h - 34), text, size_within(ui, text, story.w, 3, 19), c.text)
        alarm = page._replace(y=page.y + 254, h=54)
        ui.box(alarm, mix_colours(c.panel, c.danger, 0.16), 8, c.danger)
        ui.icon("siren", alarm.x + 16, alarm.y + 14, 26, c.bad)
        taken = ui.text(alarm.right - 18, alarm.y + 15, translate("Your rival: {name}", name=rival), 18, c.text, align="right")
        ui.text(alarm.x + 54, alarm.y + 12, crisis, 22, c.bad, "bold", most=alarm.w - 90 - taken)
        rules = page._replace(y=alarm.bottom + 18, h=116)
        for rule, part in zip(shown := rules_of(start), rules.columns(len(shown), GAP), strict=True):
            self.draw_rule(ui, *rule, part)
        self.draw_score(ui, page._replace(y=rules.bottom + 12, h=94))
        draw_text(ui, page._replace(y=rules.bottom + 112, h=64), departures, size_within(ui, departures, page.w, 3, 16), c.second)

    def draw_rule(self, ui: Ui, icon: str, title: str, text: str, box: Box) -> None:
        """Draw one rule."""
        c = ui.colours
        inner = box.inset(16, 12)
        ui.panel(box, 8)
        ui.icon(icon, inner.x, inner.y + 2, 22, c.gold)
        room = inner.w - 32
        ui.text(inner.x + 32, inner.y, title, ui.fitting(title, 20, room, "bold"), c.text, "bold", most=room)
        draw_text(ui, inner._replace(y=inner.y + 34, h=inner.h - 26), text, size_within(ui, text, inner.w, 3, 17), c.second)

    def draw_score(self, ui: Ui, box: Box) -> None:
        """Draw what the score is made of."""
        c, aims = ui.colours, self.start.mark.seats[self.start.state].aims.values()
        first, *parts = (part.inset(16, 10) for part in box.columns(len(aims) + 1, GAP))
        ui.panel(box, 8)
        words = translate("Your score is the mean of these three. Security below {n:.0f} also costs office.", n=self.start.safe)
        ui.paragraph(first, words, size_within(ui, words, first.w, 3, 18, "medium"), c.gold, "medium")
        for aim, part in zip(aims, parts, strict=True):
            ui.text(part.x, part.y, localised_name(aim.title), 19, c.text, "bold", most=part.w)
            ui.paragraph(part._replace(y=part.y + 28), localised_name(aim.text), 16, c.second)
