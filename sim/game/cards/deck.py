"""Which cards a government has in a game."""

from typing import NamedTuple

from sim.game.cards.generic_cards import FoundCard, choice_cards, generic_cards
from sim.game.cards.saved_cards import with_saved_cards
from sim.game.core.bookmarks import Begun
from sim.rules.vocab.cards import ASKED
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.schema import Scenario


class SeatDeck(NamedTuple):
    """A government's cards by id.

    Attributes:
        own: Those written for its bookmark.
        dealable: Those that may be dealt on the first of a month.
        generic: The generic cards as a save would store them.
    """

    cards: dict[str, CardEntry]
    own: frozenset[str]
    dealable: dict[str, CardEntry]
    generic: dict[str, CardEntry]


def plays_calendar(scenario: Scenario, bookmark: str, state: str) -> bool:
    """Return whether a state that is played from a bookmark follows the scenario's calendar."""
    return scenario.calendar is not None and scenario.calendar.is_played_by(state, scenario.bookmarks[bookmark].day)


def select_cards(scenario: Scenario, begun: Begun, state: str) -> SeatDeck:
    """Return a state's cards for a bookmark: its own, the generic ones, and one for each of the scenario's choices."""
    own = {name: card for name, card in scenario.cards.items() if card.is_for(begun.bookmark, state)}
    saved = begun.cards.get(state, {})
    generic = with_saved_cards(generic_cards(), saved, scenario.cards)
    # generic cards assume a country, and move nothing that a calendar scores
    wants_more = scenario.bookmarks[begun.bookmark].more and scenario.states[state].territory
    wants_more = wants_more and not plays_calendar(scenario, begun.bookmark, state)
    more = {name: card for name, card in generic.items() if wants_more or name.startswith(ASKED) or name in saved}
    cards: dict[str, CardEntry] = {**choice_cards(scenario), **more, **own}
    retired = {name for name, card in saved.items() if isinstance(card, FoundCard) and card.retired}
    current = generic_cards().keys() - retired if wants_more else set()
    dealable = {
        name: card
        for name, card in cards.items()
        if not (card.is_by_itself or name.startswith(ASKED)) and (name in own or name in current)
    }
    return SeatDeck(cards, frozenset(own), dealable, {name: card for name, card in generic.items() if name not in own})
