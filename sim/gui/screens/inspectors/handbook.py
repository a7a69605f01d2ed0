"""The handbook: the charter's articles, the model's parameters with their sources, and a glossary."""

from typing import NamedTuple

from sim.game.cards.dealing import HAND
from sim.game.cards.ledger import season_price
from sim.gui.handbook_texts import read_glossary, read_paragraphs
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.textfield import text_field
from sim.gui.kit.widgets import button, tabs
from sim.gui.number_format import exact
from sim.gui.screens.common.panel import body, head
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.charter.articles import ARTICLES, Article
from sim.rules.living_history.meters import MIDDLE_RISK
from sim.rules.vocab.number_format import percent
from sim.rules.vocab.theatre import FREE_COMMANDS
from sim.rules.world.calendars import MOST_VISITS, VISIT_DAYS
from sim.rules.world.parameters import PARAMETERS, Parameter

STATUS_WORDS = {
    "verified_text": "Checked against the source.", "verified_by_report": "A report states the rule.",
    "background_unverified": "General knowledge, not checked against the text.",
}  # fmt: skip

LAW = 1
"""Index of the articles tab."""

CALENDAR = "calendar"
"""The subject of the page on calendars."""
CALENDAR_TERMS = ("Calendar", "Visit", "Pledge", "Rival", "Call", "Red line", "Summit", "Plot", "The last night", "Outcomes")
"""The glossary's terms that make up the page on calendars, in the order in which a player meets them."""
APPEAL_TERMS = ("Calendar", "Ally's appeal", "Objector", "Your brigade", "Between appeals", "Outcomes")
"""The same for a calendar of appeals."""
CAMPAIGN_TERMS = ("Act", "Tokens", "Plates", "Buying a vote", "Lending", "You keep")

UNMODELLED = "Not modelled"
"""Marks a clause, in its English text, as described but not simulated."""


def handbook_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the handbook, at an article where one is asked for."""
    label = view.shown if isinstance(view.shown, str) else ""
    y = head(ui, view, box, "book-open", translate("Handbook"))
    article = next((one for one in ARTICLES if one.label == label), None)
    if article is not None:
        reading(ui, view, box, y, article)
        return
    if label == CALENDAR:
        calendar_page(ui, view, box, y)
        return
    known = ui.memory.get("handbook.tab", 0)
    tab = tabs(
        ui,
        "handbook.tab",
        Box(box.x + 16, y, box.w - 32, 30),
        [translate("Glossary"), translate("Law"), translate("Parameters")],
        known if isinstance(known, int) else 0,
    )
    ui.memory["handbook.tab"] = tab
    words = text_field(
        ui,
        "handbook.search",
        Box(box.x + 16, y + 38, box.w - 32, 30),
        str(ui.memory.get("handbook.words", "")),
        translate("search the handbook"),
        "search",
    )
    ui.memory["handbook.words"] = words
    area = Box(box.x + 14, y + 76, box.w - 22, box.bottom - y - 84)
    (vocabulary, articles, numbers)[tab](ui, view, area, words.casefold())


class ArticleText(NamedTuple):
    """An article's citation, title and text."""

    label: str
    title: str
    text: str


def translate_article(article: Article) -> ArticleText:
    """Return an article in the language of the screens, with a line for each paragraph."""
    label, title, *lines = (translate(text, context="law") for text in (article.label, article.title, *read_paragraphs(article)))
    return ArticleText(label, title, "\n".join(lines))


def articles(ui: Ui, view: View, area: Box, words: str) -> None:
    """The list of articles."""
    c = ui.colours
    found = [one for one in ARTICLES if not words or words in " ".join(translate_article(one)).casefold()]
    texts = [*map(translate_article, found)]

    def draw(place: int, row: Box, hit: Hit) -> None:
        if hit.hovered:
            ui.box(row, c.bar, 4)
        ui.icon("scroll-text", row.x + 8, row.y + 10, 16, c.gold)
        ui.text(row.x + 34, row.y + 3, texts[place].label, 13, c.gold, "bold")
        ui.text(row.x + 34, row.y + 20, texts[place].title, 14, c.text, most=row.w - 44)

    clicked = virtual_list(ui, "handbook.articles", area, len(found), 44, draw, text=lambda p: " ".join(texts[p][:2]))
    if clicked >= 0:
        view.open("handbook", found[clicked].label)


def reading(ui: Ui, view: View, box: Box, y: float, article: Article) -> None:
    """Draw the text of one article."""
    c, read = ui.colours, translate_article(article)
    ui.text(box.x + 16, y, f"{read.label}: {read.title}", 18, c.text, "bold", most=box.w - 32)
    ui.text(box.x + 16, y + 28, translate(STATUS_WORDS[article.status]), 13, c.third)
    with body(ui, f"article.{article.label}", box, y + 54, box.bottom - 52) as flow:
        for paragraph in read_paragraphs(article):
            flow.words(translate(paragraph, context="law"), 14, c.third if UNMODELLED in paragraph else c.text)
            flow.y += 4
    if button(ui, "handbook.all", Box(box.x + 16, box.bottom - 44, 180, 34), translate("All articles"), "book-open", size=14):
        ui.memory["handbook.tab"] = LAW
        view.shown = None


def calendar_rules(view: View) -> list[tuple[str, str]]:
    """Return the title and the text of each rule of a calendar, with this game's numbers."""
    values, glossary = rule_numbers(view), read_glossary()
    entry = view.game.scenario.calendar
    terms = CAMPAIGN_TERMS if entry and entry.plates else APPEAL_TERMS if entry and entry.appeals else CALENDAR_TERMS
    return [(translate(word, context="glossary"), translate(glossary[word], context="glossary", **values)) for word in terms]


def calendar_page(ui: Ui, view: View, box: Box, y: float) -> None:
    """Draw the rules of a calendar."""
    with body(ui, "handbook.calendar", box, y, box.bottom - 8) as flow:
        for title, text in calendar_rules(view):
            flow.words(title, 16, ui.colours.gold)
            flow.words(text, 15, ui.colours.text)
            flow.y += 6


LINES = 4
"""Lines in a parameter's row for its meaning, range and source."""
STEP = 18.0
"""Line spacing in that row."""


def numbers(ui: Ui, view: View, area: Box, words: str) -> None:
    """Draw the parameters with unit, range and source, under the names used in a scenario's `parameters`."""
    c = ui.colours
    found = [one for one in PARAMETERS if not words or words in parameter_text(one).casefold()]
    held = view.game.setting.parameters
    note = translate("Every model parameter, with its range and source.")
    used = ui.paragraph(Box(area.x + 6, area.y, area.w - 12, 60), note, 14, c.second) + 8
    area = area._replace(y=area.y + used, h=area.h - used)

    def draw(place: int, row: Box, hit: Hit) -> None:
        one, wide = found[place], row.w - 12
        if hit.hovered:
            ui.box(row, c.bar, 4)
        value = exact(float(held[one.name][0]))
        value = f"× {value}" if one.unit == "factor" else f"{value} {translate(one.unit)}"
        used = ui.text(row.x + 6, row.y + 4, value, 14, c.gold, "bold")
        ui.text(row.right - 6, row.y + 5, one.name, 13, c.third, align="right", most=wide - used - 12)
        source = translate("{low} to {high} · {source}", low=exact(one.low), high=exact(one.high), source=source_of(one))
        lines = [(line, 14, c.text) for line in ui.lines_of(sentence_case(translate(one.meaning)), wide, 14)]
        lines += [(line, 13, c.second) for line in ui.lines_of(source, wide, 13)]
        for line, (text, size, tint) in enumerate(lines[:LINES]):
            cut = "…" if line == LINES - 1 and len(lines) > LINES else ""
            ui.text(row.x + 6, row.y + 24 + line * STEP, text + cut, size, tint, most=wide)

    virtual_list(ui, "handbook.numbers", area, len(found), 32 + LINES * STEP, draw, text=lambda p: parameter_text(found[p]))


def parameter_text(number: Parameter) -> str:
    """Return a parameter's text for searching and for the text dump."""
    return f"{number.name}: {translate(number.meaning)}, {source_of(number)}"


def source_of(number: Parameter) -> str:
    """Return a parameter's source without backticks."""
    return translate(number.source).replace("`", "")


class GlossaryEntry(NamedTuple):
    """A glossary entry."""

    word: str
    means: str


def translate_glossary(values: dict[str, str]) -> list[GlossaryEntry]:
    """Return the glossary in the language of the screens, sorted alphabetically, with its placeholders filled in."""
    return sorted(
        GlossaryEntry(translate(word, context="glossary"), translate(means, context="glossary", **values))
        for word, means in read_glossary().items()
    )


def rule_numbers(view: View) -> dict[str, str]:
    """Return the numbers that the glossary quotes, by placeholder, from this game's own parameters."""
    game = view.game
    parameters = game.setting.parameters[0]
    income = float(parameters.influence_regain) / 12
    return {
        "call_chance": percent(float(parameters.calendar_call)),
        "cards": str(HAND),
        "free_orders": str(FREE_COMMANDS),
        "influence_income": exact(round(income, 1) if game.cabinet is None else season_price(income)),  # as in the header
        "middle_risk": percent(MIDDLE_RISK),
        "promise_months": exact(float(parameters.deal_months)),
        "lost_ally": exact(float(parameters.calendar_lost_ally)),
        "rebuff": exact(float(parameters.calendar_rebuff)),
        "treasury_loss": percent(1.0 - float(game.space.world.retention["treasury"][0])),
        "visit_days": str(VISIT_DAYS),
        "visits": str(MOST_VISITS),
    }


def vocabulary(ui: Ui, view: View, area: Box, words: str) -> None:
    """Draw the glossary."""
    c, values, wide = ui.colours, rule_numbers(view), area.w - 24
    found = [one for one in translate_glossary(values) if not words or words in " ".join(one).casefold()]
    high = max((ui.paragraph_height(wide, one.means, 14) for one in found), default=0.0)

    def draw(place: int, row: Box, hit: Hit) -> None:
        ui.text(row.x + 6, row.y + 4, found[place].word, 15, c.text, "medium")
        ui.paragraph(Box(row.x + 6, row.y + 24, wide, high), found[place].means, 14, c.second)

    virtual_list(ui, "handbook.words", area, len(found), 30 + high, draw, text=lambda p: found[p].word)
