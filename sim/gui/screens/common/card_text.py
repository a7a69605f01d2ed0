"""Text for cards: the speaker, the topic, and each answer's effects, costs and results."""

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.hand import DealtCard
from sim.game.cards.subjects import is_ally
from sim.game.core.objectives import localised_text
from sim.game.view.meters import describe_changes
from sim.game.view.situation import (
    describe_story,
    format_money,
)
from sim.gui.i18n import chosen, text_languages, translate, translate_term
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.number_format import format_number
from sim.gui.portrait_choice import flag_beside
from sim.gui.screens.common.icons import dollars
from sim.gui.view_state import View
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.vocab.cards import asked_kind

OFFICE_WORDS = {
    "chief of staff": "Chief of the General Staff", "minister": "Minister", "minister of energy": "Minister of Energy",
    "ambassador": "Ambassador", "secretary general": "Secretary General", "commander": "Commander",
    "foreign minister": "Foreign Minister", "envoy": "Envoy", "president": "President", "armed": "A man with a rifle",
}  # fmt: skip
LIKELY = 0.65
"""The chance from which something is called likely."""


def scenario_text(text: object, otherwise: str = "") -> str:
    """A text of the scenario in the language of the screens, in English where it is not translated."""
    return localised_text(text, otherwise, text_languages())


def story_text(bookmark: BookmarkEntry) -> str:
    """Return a bookmark's story in the interface language."""
    return describe_story(bookmark, chosen["language"], text_languages())


def speaker_of(view: View, card: DealtCard) -> str:
    """Who speaks on a card: `Ambassador of Russia`."""
    speaker = card.entry.speaker
    if speaker.called is not None:
        return card.say(speaker.called)
    office = translate(OFFICE_WORDS[speaker.office])
    whom = "" if speaker.office == "secretary general" else speaker.of or card.whom  # speaks for the whole alliance
    if not whom or whom == view.seat:  # the player's own officials need no country
        return office
    return translate("{office} of {state}", office=office, state=view.state_name(whom))


def flag_of(view: View, card: DealtCard) -> str:
    """Return the flag for a card's speaker."""
    return flag_beside(card.entry.speaker, card.whom or str(view.seat), view.flag)


def matter_of(ui: Ui, cabinet: Cabinet, card: DealtCard) -> tuple[str, Colour]:
    """What a card is about in a word or two, and the colour of that."""
    c = ui.colours
    if asked_kind(card.name) == "keep":
        return translate("Your promise"), c.gold
    if card.entry.calls == "threat":
        return translate("Danger"), c.bad
    if card.entry.calls == "home":
        return translate("Home"), c.blue
    whom = card.whom or cabinet.state
    if cabinet.past.left or (whom != cabinet.state and not is_ally(cabinet, whom)):
        return translate("Abroad"), c.good
    return (translate("Alliance"), c.violet) if whom == cabinet.state else (translate("Ally"), c.good)


def format_meter_changes(moves: tuple[float, float, float], influence: int = 0) -> str:
    """Format changes of the meters and of influence in the interface language."""
    return translate_term(describe_changes(moves, influence))


def format_budget(months: float, cash_unit: float = 0.0) -> str:
    """Format money as the top bar does: in months of a government's funds, or in dollars if it has a `cash_unit`."""
    return format_money(months, cash_unit, chosen["language"])


def money_words(cabinet: Cabinet, months: float) -> str:
    """Format months of budget as dollars."""
    million = abs(months) * cabinet.month_money
    return dollars(million) if million >= 10 else translate("${n} m", n=format_number(million, 1))
