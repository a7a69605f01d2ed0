"""Text for cards: the speaker, the topic, and each answer's effects, costs and results."""

from sim.game.cards.cabinet import Cabinet
from sim.game.core.objectives import localised_text
from sim.game.view.meters import describe_changes
from sim.game.view.situation import (
    describe_story,
    format_money,
)
from sim.gui.i18n import chosen, text_languages, translate, translate_term
from sim.gui.number_format import format_number
from sim.gui.screens.common.icons import dollars
from sim.scenario.models.bookmarks import BookmarkEntry


def scenario_text(text: object, otherwise: str = "") -> str:
    """A text of the scenario in the language of the screens, in English where it is not translated."""
    return localised_text(text, otherwise, text_languages())


def story_text(bookmark: BookmarkEntry) -> str:
    """Return a bookmark's story in the interface language."""
    return describe_story(bookmark, chosen["language"], text_languages())


def format_meter_changes(moves: tuple[float, float, float], influence: int = 0) -> str:
    """Format changes of the meters and of influence in the interface language."""
    return translate_term(describe_changes(moves, influence))


def format_budget(months: float, cash_unit: float = 0.0) -> str:
    """Format money as the header does: in months of a government's funds, or in dollars if it has a `cash_unit`."""
    return format_money(months, cash_unit, chosen["language"])


def money_words(cabinet: Cabinet, months: float) -> str:
    """Format months of budget as dollars."""
    million = abs(months) * cabinet.month_money
    return dollars(million) if million >= 10 else translate("${n} m", n=format_number(million, 1))
