"""The aftermath scene of a battle: outcome, locations held, casualties, which allies came, and lasting effects."""

from datetime import date

from sim.game.battles.battle_summary import Aftermath, Ally, aftermath, ended_fights
from sim.game.core.standing_orders import HANDED_OVER
from sim.game.review.alternatives import play_on_from_commands
from sim.game.review.calendar_review import graded_seat
from sim.game.view.battlefield import end_title
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.scenes import NIGHT, crop_and_fade, draw_scene
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.widgets import button
from sim.gui.notifications import BY_PERSON
from sim.gui.number_format import format_number
from sim.gui.portrait_choice import government_in
from sim.gui.screens.common.battle_result_text import ally_deed, ally_line, fate_look, story_words, what_stays
from sim.gui.screens.common.battle_text import PLACE_ICONS, PLACE_MEANINGS
from sim.gui.view_state import View
from sim.report.theatres import TheatreView
from sim.vocab import theatre as words

NAME = "aftermath"
"""The dialog's name."""
SCENES = {"protest": "square", "power": "night", "raid": "pass", "clash": "night", "land": "column"}
"""The illustration for each kind of battle."""
GOOD = ("held", "settled")
ALLY_HUES = {
    "came": "good",
    "late": "gold",
    "aid": "gold",
    "unheard": "second",
    "aye": "blue",
    "words": "blue",
    "abstained": "second",
    "unasked": "second",
}
FEW = 10
"""Number of deaths from which the aftermath always gets a full scene."""
HIGH, SHADES = 0.36, (0.62, NIGHT, 0.35)
"""The illustration's height as a fraction of the screen, and its fade settings."""
PIECES = 5
"""Number of frames over which the scene appears, plus one per ally (`Ui.unfold`)."""
LEAST, ROOMY = 46.0, 380.0
"""Minimum height of an ally's row, and the panel height from which text is larger."""


class BattleEndWatcher:
    """Detects when a human player's battle ends and shows its aftermath once."""

    def __init__(self, view: View, before: dict[tuple[int, str], TheatreView]) -> None:
        """Start watching. `before` maps (crisis, state) to the battle as it was at the player's last orders."""
        self.view, self.before = view, before
        self.branch, self.heard = view.game.branch.number, view.game.seen_events
        self.waiting: list[Aftermath] = []

    def tend(self) -> None:
        """Queue the battles that ended since the last frame, and show the next when nothing else is open."""
        view, game = self.view, self.view.game
        if self.branch != game.branch.number or game.seen_events < self.heard or game.is_past:
            self.branch, self.heard = game.branch.number, game.seen_events
            self.waiting.clear()
        if game.seen_events > self.heard:
            is_preparing = view.seen.calendar.exists and view.seen.calendar.stage == "open"  # ministers handled the fight
            for row in ended_fights(game, self.heard):
                if game.is_calendar_over and graded_seat(game) and row["subject"] == view.seen.calendar.crisis():
                    continue  # the ending begins with its account
                people = sorted(game.seats.people, key=lambda state: state != view.seat)
                found = next(filter(None, (aftermath(game, row, state) for state in people)), None)
                if found is not None and (is_preparing or needs_only_notification(view, found)):
                    headline = end_title(found.seen, found.end, False, found.fates, game.names.language)
                    view.tell(f"{headline}. {story_words(found)}")
                elif found is not None:
                    self.waiting.append(found._replace(before=self.before.get((found.crisis, found.state))))
            self.heard = game.seen_events
        if view.dialog is not None or view.handing is not None:
            return
        if self.waiting:
            after = self.waiting.pop(0)
            if view.panel == "operations":  # the battle is over, so close its panel
                view.leave()
            view.dialog = (NAME, after)
            view.app.ui.sounds.append("held" if after.end in GOOD else "lost")


def needs_only_notification(view: View, after: Aftermath) -> bool:
    """Return whether a notification is enough: a good outcome, few deaths, no player command and no allies involved."""
    led = any(
        one["kind"] == "command" and one["subject"] == after.crisis and one["by"] == BY_PERSON and one["option"] != HANDED_OVER
        for one in view.game.branch.entries
    )
    return after.end in GOOD and after.dead < FEW and not (led or after.asked or after.staying)


def aftermath_dialog(ui: Ui, view: View, after: Aftermath) -> None:
    """Draw the aftermath scene. Enter, Space or Esc closes it."""
    screen = ui.screen
    pieces = ui.unfold(NAME, 1 + PIECES + len(after.allies)) - 1  # skip the first frame, which is busy simulating the day
    with ui.modal():
        ui.block(f"{NAME}.veil", screen)
        ui.fill(screen, NIGHT)
        head = Box(0, 0, screen.w, screen.h * HIGH)
        if pieces > 0:
            draw_scene(ui, SCENES.get(after.seen.aim, "night"), head, 0, *SHADES)
        edge = 60.0 if screen.w >= 1300 else 34.0
        if pieces > 1:
            title(ui, view, after, Box(edge, 0, screen.w - 2 * edge, head.h))
        inner = Box(edge, head.h + 2, screen.w - 2 * edge, screen.h - head.h - 28)
        tiles = inner._replace(h=min(96.0, inner.h * 0.18))
        if pieces > 2:
            for place, part in enumerate(tiles.columns(len(after.seen.places), 10)):
                place_tile(ui, after, place, part)
        below = Box(inner.x, tiles.bottom + 14, inner.w, inner.bottom - tiles.bottom - 14 - 72)
        price, came, stays = below.columns(3, 14)
        came = Box(price.right - price.w * 0.14 + 14, below.y, came.w * 1.22, below.h)
        stays = Box(came.right + 14, below.y, below.right - came.right - 14, below.h)
        if pieces > 3:
            toll(ui, after, price._replace(w=price.w * 0.86))
            marks(ui, after, stays)
        if pieces <= 4:
            return
        who_came(ui, view, after, came, pieces - 4)
        foot = Box(inner.x, inner.bottom - 56, inner.w, 56)
        words_ = translate("Continue")
        if button(ui, f"{NAME}.on", Box(foot.x, foot.y, 280, foot.h), words_, "arrow-right", primary=True, default=True, size=17):
            view.dialog = None
        again = Box(foot.x + 294, foot.y, 330, foot.h)
        if button(ui, f"{NAME}.again", again, translate("Replay the fight from day one"), "git-branch", size=16):
            fight_again(view, after)
        if ui.take("escape") or ui.take("space"):
            view.dialog = None


def prepare(ui: Ui, seen: TheatreView) -> None:
    """Preload the aftermath illustration during a quiet frame of the battle."""
    crop_and_fade(SCENES.get(seen.aim, "night"), ui.device(ui.screen._replace(h=ui.screen.h * HIGH)).size, *SHADES)


def fight_again(view: View, after: Aftermath) -> None:
    """Rewind to the first day of the battle, with the same random numbers."""
    view.dialog = None
    game, cabinet = view.game, view.game.cabinet
    morning = max(after.began + 1, game.first_day)
    if cabinet is not None:
        play_on_from_commands(game, morning)
    else:
        game.rewind(morning)
        game.branch_here()
    view.paused = True


def title(ui: Ui, view: View, after: Aftermath, box: Box) -> None:
    """Draw the outcome's title, dates and summary."""
    c, seen, small = ui.colours, after.seen, box.h < 240
    named = seen.title or translate("The fight")
    ui.text(
        box.x,
        30,
        f"{view.state_name(after.state)} · {named}".upper(),
        15,
        ui.colours.text,
        "medium",
        spacing=1.6,
        most=box.w * 0.7,
    )
    is_long = date.fromordinal(after.began).year != date.fromordinal(after.ended).year
    when = translate("{first} to {last}", first=format_day(after.began, is_long), last=format_day(after.ended))
    lasted = translate_plural("{n} day", "{n} days", after.days)
    ui.text(box.right, 30, f"{when} · {lasted}", 15, c.text, align="right", most=box.w * 0.3)
    headline = end_title(seen, after.end, after.side == words.CHALLENGER, after.fates, view.game.names.language)
    size = 60.0 if not small else 44.0
    while size > 28 and ui.text_width(headline, size, "bold") > box.w:
        size -= 4
    y = box.h * 0.34
    ui.text(box.x + 2, y + 2, headline, size, (6, 10, 16), "bold")
    ui.text(box.x, y, headline, size, (250, 250, 244), "bold")
    ui.paragraph(
        Box(box.x, y + size * 1.34, min(880.0, box.w * 0.72), 80), story_words(after), 19 if not small else 16, ui.colours.text
    )


def place_tile(ui: Ui, after: Aftermath, place: int, box: Box) -> None:
    """Draw a contested location with its final status."""
    c, seen = ui.colours, after.seen.places[place]
    icon, colour, told = fate_look(after, place)
    hue: Colour = getattr(c, colour)
    ui.panel(box, 8)
    ui.fill((box.x, box.y + 8, 4, box.h - 16), hue)
    middle = box.y + box.h / 2
    radius = min(22.0, box.h * 0.26)
    ui.circle(box.x + 36, middle, radius, mix_colours(c.panel, hue, 0.3))
    ui.circle(box.x + 36, middle, radius, hue, 1.8)
    ui.icon(PLACE_ICONS[seen.kind], box.x + 36, middle, radius, c.text, centre=True)
    x, room = box.x + 36 + radius + 14, box.w - 36 - radius - 24
    ui.text(x, middle - 26, seen.name, ui.fitting(seen.name, 18, room, "bold"), c.text, "bold", most=room)
    ui.icon(icon, x, middle + 4, 14, hue)
    used = ui.text(x + 20, middle, told, 15, hue, "medium")
    meaning = translate(PLACE_MEANINGS[seen.kind])
    if ui.text_width(meaning, 13) <= room - used - 32:
        ui.text(x + 30 + used, middle + 1, meaning, 13, c.third)


def heading(ui: Ui, box: Box, words_: str) -> Box:
    """Draw a panel with a heading and return its content area."""
    ui.panel(box, 8)
    ui.text(box.x + 20, box.y + 13, words_.upper(), 14, ui.colours.second, "bold", spacing=1.4, most=box.w - 40)
    return Box(box.x + 20, box.y + 42, box.w - 40, box.h - 52)


def toll(ui: Ui, after: Aftermath, box: Box) -> None:
    """Draw the casualties."""
    c, inner, large = ui.colours, heading(ui, box, translate("What it cost")), box.h >= ROOMY
    if not after.dead:
        ui.paragraph(inner, translate("There were no deaths."), 17, c.text)
        return
    size = 68.0 if large else 46.0 if inner.h > 190 else 34.0
    wide = ui.text(inner.x, inner.y - 8, format_number(after.dead), size, c.text, "bold")
    dead = translate_plural("person killed", "people killed", after.dead)
    ui.text(inner.x + wide + 14, inner.y + size * 0.5, dead, 20 if large else 16, c.second, most=inner.w - wide - 14)
    is_war = after.seen.aim == "land"  # for a war, only the total is reliable
    rows = (
        ("users", 0 if is_war else after.civilians, translate_plural("was a civilian", "were civilians", after.civilians)),
        (
            "swords",
            0 if is_war else after.fighters,
            translate_plural("was a fighter", "were fighters, on both sides", after.fighters),
        ),
        ("plane-landing", after.guests, translate_plural("was an allied soldier", "were allied soldiers", after.guests)),
        (
            "shield",
            after.lost,
            translate_plural("of your troops was killed or wounded", "of your troops were killed or wounded", after.lost),
        ),
    )
    y, step, text = inner.y + size * 1.4, 36.0 if large else 27.0, 18 if large else 15
    for icon, count, told in rows:
        if count and y + 24 <= inner.bottom + 4:
            ui.icon(icon, inner.x, y + 4, text, c.third)
            ui.text(inner.x + 84, y, format_number(count), text + 1, c.text, "bold", "right")
            fits = ui.fitting(told, text, inner.w - 98, "regular", 12)
            ui.text(inner.x + 98, y + 1, told, fits, c.second, most=inner.w - 98)
            y += step


def who_came(ui: Ui, view: View, after: Aftermath, box: Box, most: int) -> None:
    """Draw what each ally did and says, for at most `most` allies."""
    c, inner = ui.colours, heading(ui, box, translate("Who came, and who did not"))
    is_own_war = after.side == words.CHALLENGER and all(ally.part == "unasked" for ally in after.allies)
    if not after.allies or is_own_war:
        nobody = translate("No treaty obliged anyone to help.")
        ui.paragraph(
            inner, translate("No treaty obliges allies to join a war you wage abroad.") if is_own_war else nobody, 16, c.second
        )
        return
    room = max(1, int(inner.h // LEAST))
    shown = after.allies if len(after.allies) <= room else after.allies[: room - 1]
    high = min(84.0, inner.h / max(1, min(room, len(after.allies))))
    for place, ally in enumerate(shown[:most]):
        nth = after.crisis + sum(one.part == ally.part for one in shown[:place])  # start at a different line for each battle
        ally_row(ui, view, ally, nth, Box(inner.x, inner.y + place * high, inner.w, high))
    rest = len(after.allies) - len(shown)
    if rest:
        told = translate_plural("{n} other did no more.", "{n} others did no more.", rest)
        ui.text(inner.x, inner.y + len(shown) * high + 8, told, 14, c.third, most=inner.w)


def ally_row(ui: Ui, view: View, ally: Ally, nth: int, box: Box) -> None:
    """Draw one ally's row."""
    c, large = ui.colours, box.h >= 70
    hue: Colour = getattr(c, ALLY_HUES.get(ally.part, "bad"))
    size = min(66.0, box.h - 8)
    draw_face(ui, government_in(view.game, ally.state, "neutral")[0], hue, box.x, box.y, size, view.flag(ally.state))
    x, room, text = box.x + size + 18, box.w - size - 18, 18 if large else 15
    y = box.y + size / 2 - text * 1.45
    spare = max(room * 0.42, room - 14 - ui.text_width(ally_deed(ally), text - 1))
    name = ui.text(x, y, view.state_name(ally.state), text + 1, c.text, "medium", most=spare)
    ui.text(x + name + 14, y + 1, ally_deed(ally), text - 1, hue, most=room - name - 14)
    ui.text(x, box.y + size / 2 + 1, translate("Envoy: {line}", line=ally_line(ally, nth)), text - 1, c.second, most=room)


def marks(ui: Ui, after: Aftermath, box: Box) -> None:
    """Draw the battle's lasting effects."""
    c, inner, large = ui.colours, heading(ui, box, translate("Consequences")), box.h >= ROOMY
    y, text = inner.y, 18 if large else 15
    for icon, colour, told in what_stays(after):
        high = ui.paragraph_height(inner.w - 34, told, text)
        if y + high > inner.bottom + 6:
            break
        ui.icon(icon, inner.x, y + 3, text + 2, getattr(c, colour))
        ui.paragraph(Box(inner.x + 34, y, inner.w - 34, high), told, text, c.text)
        y += high + (20 if large else 11)
