"""The loss-of-office screen: the successor, the cause, the turning points, and options to rewind or play as the successor."""

from datetime import date
from typing import TYPE_CHECKING

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import Fall
from sim.game.review.alternatives import play_on_from_deal
from sim.game.review.calendar_review import graded_seat
from sim.game.review.downfall import Misstep, last_hold, missteps
from sim.game.session import Game
from sim.game.view.cards import past_card_text
from sim.game.view.meters import METER_NAMES, describe_cause
from sim.gui.date_format import format_day, format_month
from sim.gui.i18n import translate, translate_plural
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Span, axis, line_chart
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button
from sim.gui.place_names import localised_name
from sim.gui.portrait_choice import local_face
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.cause_text import ICONS, format_causes
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.common.icons import signed
from sim.gui.screens.common.meter_tooltips import risk_words
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.flow.epilogue import Epilogue
from sim.vocab.cards import HOME, LEVELS

if TYPE_CHECKING:
    from sim.gui.app import App, Screen

TITLE_WORDS = {
    "overthrow": "Your government has fallen", "coup": "The army has seized power", "election": "You have been voted out",
    "defeat": "The defeat has cost you your office",
}  # fmt: skip
SCENE_WORDS = {
    "overthrow": "Your opponents hold the capital, and your ministers no longer answer the telephone.",
    "coup": "An officer reads a statement on television. It does not mention you.",
    "election": "The count is over by midnight. You make the call and clear your desk.",
    "defeat": "Somebody has to answer for the lost land, and everybody agrees who.",
}
SUCCESSOR_WORDS = {
    "overthrow": "The leader of the victors", "coup": "The head of the junta", "election": "The leader of the opposition",
    "defeat": "Your loudest critic",
}  # fmt: skip
"""The headline, the line below it and the successor, by how the government lost office (`history.LOSSES`)."""
FACES = {"overthrow": "armed", "coup": "commander", "election": "president", "defeat": "foreign minister"}
"""The successor's portrait, by cause."""
CAUSES = 3
"""The number of causes of a weak hold that are named."""
LOW = 640.0
"""Window height below which the monthly chart is omitted."""


AIM = 28.0
"""Height of a goal's row."""


class Downfall:
    """The screen of a government that has lost office."""

    def __init__(self, app: "App", game: Game, cabinet: Cabinet) -> None:
        self.app, self.game, self.cabinet = app, game, cabinet
        fall = cabinet.ledger.fallen
        if fall is None:
            raise ValueError("this government is in office")
        self.fall = fall
        self.steps = missteps(cabinet, fall)
        self.why = why_words(cabinet, fall)
        self.chosen = max(range(len(self.steps)), key=lambda place: abs(self.steps[place].by), default=0)

    def close(self) -> None:
        """Do nothing; this screen has no background work."""

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.cabinet.ledger.fallen is None:  # the player resumed from the goals screen
            self.app.pop()
            return
        screen = ui.screen
        draw_night(ui)
        low = screen.h < LOW
        edge, gap = (24.0, 8.0) if screen.w < 1250 else (60.0, 14.0)
        head = Box(0, 0, screen.w, screen.h * (0.27 if low else 0.31))
        draw_scene(ui, bookmark_scene(self.game.scenario, self.cabinet.bookmark, self.cabinet.state), head, 0, 0.62, NIGHT, 0.5)
        self.title(ui, Box(edge, 0, screen.w - 2 * edge, head.h))
        foot = 50.0
        inner = Box(edge, head.h + 4, screen.w - 2 * edge, screen.h - head.h - 4 - foot - 34)
        left = inner._replace(w=inner.w * 0.655)
        ui.panel(left, 8)
        self.turned(ui, left.inset(20, 14), low)
        right = Box(left.right + gap, inner.y, inner.right - left.right - gap, inner.h)
        ui.panel(right, 8)
        self.successor(ui, right.inset(20, 14))
        self.doors(ui, Box(edge, inner.bottom + 14, inner.w, foot))
        if ui.take("escape"):
            self.app.pop()

    def title(self, ui: Ui, box: Box) -> None:
        """Draw the headline and the time in office."""
        c, mark = ui.colours, self.game.scenario.bookmarks[self.cabinet.bookmark]
        emblem(ui, box.x + 12, 40, 1.2)
        who = f"{localised_name(self.game.scenario.states[self.cabinet.state].name)} · {scenario_text(mark.title, '')}"
        ui.text(box.x + 40, 20, who.upper(), 15, c.text, "medium", spacing=1.8, most=box.w * 0.6)
        months = len(self.cabinet.ledger.past) - 1
        words = translate_plural("{n} month in office", "{n} months in office", months)
        ui.text(box.x + 40, 42, f"{words} · {format_day(date.fromordinal(self.fall.day))}", 15, c.second, most=box.w * 0.6)
        headline = translate(TITLE_WORDS[self.fall.cause])
        size = ui.fitting(headline, min(66.0, box.h * 0.27), box.w, "bold", 26)
        y = box.h - size * 1.5 - (30 if box.h > 190 else 18)
        ui.text(box.x + 2, y + 2, headline, size, (6, 10, 16), "bold")
        ui.text(box.x, y, headline, size, (250, 250, 244), "bold")
        said = translate(SCENE_WORDS[self.fall.cause])
        ui.text(box.x, y + size * 1.36, said, ui.fitting(said, 19, box.w, least=13), c.text, most=box.w)

    def turned(self, ui: Ui, box: Box, low: bool) -> None:
        """Draw the history of Home, and the costliest cards with buttons to rewind to them."""
        c, level = ui.colours, HOME
        name, hue = LEVELS[level], c.danger
        ui.text(box.x, box.y, translate("Turning points").upper(), 14, c.gold, "bold", spacing=1.4)
        ui.icon(ICONS[name], box.right - 20 - ui.text_width(translate(METER_NAMES[name]), 14), box.y + 2, 14, hue)
        ui.text(box.right, box.y, translate(METER_NAMES[name]), 14, hue, "medium", "right")
        rows = 58.0 * len(self.steps) or 24.0  # without cards, one line says so
        chart = Box(box.x + 40, box.y + 32, box.w - 56, box.h - 32 - rows - 34)
        if not low and chart.h > 60:
            self.course(ui, chart, level)
        y = box.bottom - rows if not low else box.y + 28
        for place, step in enumerate(self.steps):
            self.step(ui, step, place, Box(box.x, y + 58 * place, box.w, 52))
        if not self.steps:
            ui.paragraph(
                Box(box.x, y, box.w, 50), translate("None of your answers to cards weakened your hold on power."), 15, c.second
            )

    def course(self, ui: Ui, chart: Box, level: int) -> None:
        """Draw a meter's monthly values."""
        c, past = ui.colours, self.cabinet.ledger.past
        days = [float(day) for day, _ in past]
        across, up = Span(days[0], max(days[-1], days[0] + 1.0)), Span(0.0, 100.0)
        axis(ui, chart, up)
        line_chart(ui, chart, across, up, days, [levels[level] for _, levels in past], c.text)
        for place, step in enumerate(self.steps):
            value = next((levels[level] for day, levels in reversed(past) if day <= step.day), past[0][1][level])
            x, y = chart.x + across.share(float(step.day)) * chart.w, chart.bottom - up.share(value) * chart.h
            ui.circle(x, y, 11, c.gold if place == self.chosen else c.danger)
            ui.text(x, y - 10, str(place + 1), 14, c.dark, "bold", "middle")
        for share, align in ((0.0, "left"), (1.0, "right")):
            day = date.fromordinal(round(across.low + share * (across.high - across.low)))
            ui.text(chart.x + share * chart.w, chart.bottom + 5, format_month(day), 13, c.third, align=align)

    def step(self, ui: Ui, step: Misstep, place: int, box: Box) -> None:
        """Draw one costly card with a button to rewind to its day."""
        c, on, card = ui.colours, place == self.chosen, self.cabinet.cards[step.card]
        title = past_card_text(self.game.names, step.title, step.whom)
        said = translate("left to your ministers")
        if step.answer:
            said = translate(
                "you chose: {what}", what=past_card_text(self.game.names, card.answers[step.answer].title, step.whom)
            )
        hit = ui.hit(f"downfall.step.{place}", box, text=title, state="on" if on else "", group="downfall.steps")
        ui.box(box, mix_colours(c.panel, c.gold, 0.12) if on else c.raised if hit.hovered else mix_colours(c.panel, c.raised,
        0.5), 7,
               c.gold if on else c.line)  # fmt: skip
        ui.circle(box.x + 24, box.y + 26, 12, c.gold if on else c.danger)
        ui.text(box.x + 24, box.y + 16, str(place + 1), 15, c.dark, "bold", "middle")
        back = Box(box.right - 184, box.y + 10, 174, 32)
        level = LEVELS[HOME]
        lost = f"{translate(METER_NAMES[level])} {signed(step.by, 0)}"
        used = ui.text(back.x - 14, box.y + 16, lost, 15, c.bad, "bold", "right")
        room = back.x - 28 - used - box.x - 48
        ui.text(box.x + 48, box.y + 5, title, ui.fitting(title, 16, room, "medium", 13), c.text, "medium", most=room)
        when = f"{format_day(date.fromordinal(step.day))} · {said}"
        ui.text(box.x + 48, box.y + 28, when, ui.fitting(when, 13, room, least=12), c.second, most=room)
        if button(ui, f"downfall.back.{place}", back, translate("Play on from here"), "git-branch", primary=on, size=14):
            self.play_on(step)
        if hit.clicked:
            self.chosen = place

    def successor(self, ui: Ui, box: Box) -> None:
        """Draw the successor and the reason for the fall."""
        c, fall, why = ui.colours, self.fall, self.why
        ui.text(box.x, box.y, translate("Your successor").upper(), 14, c.gold, "bold", spacing=1.4)
        size = min(112.0, box.h * 0.34)
        state = self.cabinet.state
        face = local_face(self.game.scenario, FACES[fall.cause], state)
        flag = flag_code(state, self.game.names.words("flags", state), self.game.today)
        draw_face(ui, face, c.danger, box.x, box.y + 28, size, flag)
        beside = Box(box.x + size + 14, box.y + 30, box.w - size - 14, size)
        ui.paragraph(beside, translate(SUCCESSOR_WORDS[fall.cause]), 18, c.text, "bold")
        y = box.y + 28 + size + 16
        ui.line(box.x, y, box.right, y)
        ui.text(box.x, y + 10, translate("Why").upper(), 14, c.gold, "bold", spacing=1.4)
        rest = Box(box.x, y + 36, box.w, box.bottom - y - 36)
        text = 15 if ui.paragraph_height(rest.w, why, 15) <= rest.h else 13
        used = ui.paragraph(rest, why, text, c.text)
        self.aims(ui, rest._replace(y=rest.y + used + 18, h=rest.h - used - 18))

    def aims(self, ui: Ui, box: Box) -> None:
        """Draw the status of each goal, if there is space."""
        c, ledger = ui.colours, self.cabinet.ledger
        if box.h < 30 + AIM * len(ledger.aims):
            return
        reached = {one.aim: one.room >= 0.0 for one in ledger.reached}
        ui.line(box.x, box.y, box.right, box.y)
        ui.text(box.x, box.y + 10, translate("Your goals").upper(), 14, c.gold, "bold", spacing=1.4)
        for place, (name, aim) in enumerate(ledger.aims.items()):
            y = box.y + 36 + AIM * place
            won = reached.get(name)
            hue, icon = (c.third, "hourglass") if won is None else (c.gold, "star") if won else (c.danger, "x")
            ui.icon(icon, box.x, y + 3, 16, hue)
            told = translate("still open") if won is None else translate("reached") if won else translate("missed")
            used = ui.text(box.right, y + 1, told, 14, hue, "medium", "right")
            title = scenario_text(aim.title, name)
            ui.text(box.x + 26, y, title, ui.fitting(title, 15, box.w - used - 36, least=12), c.text, most=box.w - used - 36)

    # -- navigation --
    def doors(self, ui: Ui, box: Box) -> None:
        """Draw the buttons: rewind, continue as the successor, goals and main menu."""
        doors: list[tuple[str, str, str]] = []
        if self.steps:
            day = date.fromordinal(self.steps[self.chosen].day)
            doors.append(("turn", translate("Play on from {month}", month=format_month(day, True)), "git-branch"))
        doors.append(("follow", translate("Continue as your successor"), "crown"))
        if self.game.is_over:
            doors.append(("aims", translate("Your goals"), "target"))
        else:
            doors.append(("leave", translate("Let the others play on"), "users"))
        doors.append(("menu", translate("Main menu"), "home"))
        gap = 10.0
        wides = [ui.text_width(words, 16, "bold") + 62 for _, words, _ in doors]
        shrink = min(1.0, (box.w - gap * (len(doors) - 1)) / sum(wides))
        x = box.x
        for (id, words, icon), wide in zip(doors, wides, strict=True):
            spot, first = Box(x, box.y, wide * shrink, box.h), id == doors[0][0]
            tell = follow_tip if id == "follow" else None
            size = ui.fitting(words, 16, spot.w - 50, "bold", 12)
            if button(ui, f"downfall.{id}", spot, words, icon, primary=first, default=first, size=size, tell=tell):
                self.go(id)
            x += wide * shrink + gap

    def go(self, id: str) -> None:
        """Carry out the action of the button `id`."""
        from sim.gui.screens.flow.main_menu import OpeningScreen

        if id == "turn":
            self.play_on(self.steps[self.chosen])
        elif id == "follow":
            self.cabinet.follow()
            self.app.pop()
        elif id == "leave":
            self.app.pop()
        elif id == "aims":
            self.app.push(results_of(self.app, self.game))
        else:
            self.app.home(OpeningScreen(self.app, self.cabinet.bookmark, "", world=self.game.setup.scenario))

    def play_on(self, step: Misstep) -> None:
        """Rewind to a card's day, with the same cards and random numbers."""
        play_on_from_deal(self.game, step.day)
        self.app.pop()


def results_of(app: "App", game: Game) -> Ending | Epilogue:
    """Return the screen with a game's results: the ending of its one player once it is over, and otherwise the epilogue."""
    people = game.seats.people
    seat = graded_seat(game) or (people[0] if len(people) == 1 and game.goals(people[0]) else "")
    return Ending(app, game, seat) if seat and game.is_over else Epilogue(app, game)


def ending_of(app: "App", game: Game) -> "Screen":
    """Return the report of a failed simulation, the downfall of the last government if none is in office, or the results."""
    from sim.gui.screens.flow.error_screens import FailureScreen

    if game.failure is not None:
        return FailureScreen(app, game, game.failure)
    fallen = max(
        (one for one in game.cabinets.values() if one.ledger.fallen is not None and game.is_settled),
        key=lambda one: one.ledger.falls[-1].day, default=None,
    )  # fmt: skip
    # Once a calendar has closed, no successor can take over.
    return Downfall(app, game, fallen) if fallen is not None and not game.is_calendar_over else results_of(app, game)


def why_words(cabinet: Cabinet, fall: Fall) -> str:
    """Return how likely a fall was, and what had weakened the government."""
    home, causes = last_hold(cabinet, fall)
    if cabinet.ledger.is_recorded:
        return translate("Home stood at {home} when the month began.", home=f"{home:.0f}")
    words = translate(
        "Home stood at {home} when the month began: a risk of {risk} in a year.",
        home=f"{home:.0f}",
        risk=risk_words(100.0 - home),
    )
    against = format_causes((describe_cause(cabinet.game.names, cause), round(cause.by)) for cause in causes[:CAUSES])
    return f"{words} {translate('Against you: {causes}.', causes=against)}" if against else words


def follow_tip() -> Tip:
    """Return a tooltip about continuing as the successor."""
    words = translate("You inherit the country as it is: its treasury, its allies and its troubles.")
    return Tip(translate("Continue as your successor"), note=words)
