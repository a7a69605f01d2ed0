"""The news banner above the battle map: the introduction on the first turn, then what the last turn changed."""

from typing import NamedTuple

from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_result_text import beginning_words, loss_words
from sim.gui.screens.common.battle_text import PLACE_ICONS, describe_deaths
from sim.report.names import sentence_case
from sim.report.theatres import TheatreView
from sim.vocab import theatre as words

WIDEST = 640.0


class News(NamedTuple):
    """A headline with its icon, its colour and a sentence or two."""

    icon: str
    colour: str
    title: str
    text: str


def news_of(front: BattleView, before: TheatreView | None) -> News | None:
    """Return a standoff, else the battle's introduction if it is new, else the best location that changed hands, else None."""
    seen = front.theatre
    if seen.standoff is not None:
        parts = [f"{sentence_case(translate_term(seen.standoff.text))}."]
        parts += [] if front.is_watched else [translate("You will not be asked again until it ends.")]
        return News("hourglass", "gold", translate("The fighting pauses"), " ".join(parts))
    if before is None:
        about = beginning_words(seen, front.is_challenger, front.battle.is_party)
        return News("flame", "danger", seen.title or translate("The fight"), about)
    if before.turn >= seen.turn:
        return None
    changed = [
        (new.worth, place) for place, old, new in zip(front.battle.places, before.places, seen.places, strict=True)
        if old.status != new.status and front.status(place) != words.CONTESTED
    ]  # fmt: skip
    if not changed:
        return None
    lost = [one for one in changed if front.status(one[1]) == words.LOST]
    place = max(lost or changed)[1]
    new = seen.places[front.battle.places.index(place)]
    died = describe_deaths(seen.dead - before.dead)
    if seen.dead == before.dead:  # no deaths at all means that the location was undefended
        died = translate("It was undefended, and nobody died.")
    if lost:
        text = died if front.is_challenger else f"{loss_words(new.kind)} {died}"
        return News(PLACE_ICONS[new.kind], "danger", translate("{place} is lost", place=new.name), text)
    return News(PLACE_ICONS[new.kind], "good", translate("{place} is yours", place=new.name), died)


def draw_news(ui: Ui, news: News, free: Box) -> bool:
    """Draw the banner at the top of the map. Return True if it was dismissed."""
    c = ui.colours
    hue = getattr(c, news.colour)
    wide = min(WIDEST, free.w - 16)
    size = ui.fitting(news.title, 21, wide - 112, "bold", 15)
    lines = ui.lines_of(news.title, wide - 112, size, "bold")
    top = 20 + 20 * len(lines)
    high = top + 12 + ui.paragraph_height(wide - 84, news.text, 15)
    box = Box(free.x + (free.w - wide) / 2, free.y, wide, high)
    ui.panel(box, 9, 255, hue)
    ui.block("operations.news", box)
    ui.circle(box.x + 34, box.y + 34, 20, mix_colours(c.panel, hue, 0.3))
    ui.circle(box.x + 34, box.y + 34, 20, hue, 2.0)
    ui.icon(news.icon, box.x + 34, box.y + 34, 21, c.text, centre=True)
    for number, line in enumerate(lines):
        ui.text(box.x + 66, box.y + 9 + 20 * number, line, size, c.text, "bold", most=wide - 112)
    ui.paragraph(Box(box.x + 66, box.y + top, wide - 84, high - top), news.text, 15, c.text)
    return button(ui, "operations.news.close", Box(box.right - 38, box.y + 8, 28, 28), icon="x", quiet=True)
