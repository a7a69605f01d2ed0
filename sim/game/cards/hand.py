"""The cards in hand, with their answers, costs and probabilities today."""

import re
from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from sim.game.core.objectives import localised_text
from sim.rules.orders.card_actions import Act
from sim.scenario.bytecode.compile_cards import Spot
from sim.scenario.models.cards import AnswerEntry, CardEntry
from sim.utils.placeholders import fill_placeholders

BEGINS = re.compile(r"(?:^|(?<=[.?!] ))the\b")
"""Matches a lower-case "the" at the start of a sentence, which a state name in `{whom}` can produce."""


def filled(text: str, words: Mapping[str, str]) -> str:
    """Fill in a card text's placeholders and capitalise a sentence-initial article. Other braces stay as they are."""
    return BEGINS.sub(lambda found: found[0].capitalize(), fill_placeholders(text, words))


class Offer(NamedTuple):
    """An answer as evaluated today."""

    name: str
    entry: AnswerEntry
    influence: float
    treasury: float
    """The full price in months of funds, with that of its order; likewise `influence`."""
    day: date
    """The day on which it resolves."""
    chance: float
    works: tuple[float, float, float]
    """The changes of threat, home and trust on success."""
    fails: tuple[float, float, float]
    refusal: str = ""
    """Why it is unavailable, or ""."""
    effects: tuple[str, ...] = ()
    """Its order and its effects on success, in words."""
    effects_on_failure: tuple[str, ...] = ()
    cash_unit: float = 0.0
    """The million USD in a month of funds if prices are shown in dollars, else 0."""


class DealtCard(NamedTuple):
    """A card in hand."""

    name: str
    entry: CardEntry
    spot: Spot
    whom: str
    """The state that it concerns or that speaks; empty if the player's own people speak."""
    words: Mapping[str, str]
    """The values of placeholders such as `{whom}`."""
    offers: tuple[Offer, ...]
    left: tuple[float, float, float]
    """The changes of threat, home and trust if ministers settle it."""
    left_price: float
    """The months of budget that ministers would spend on it."""
    settled: Act | None
    language: str = "en"
    left_effects: tuple[str, ...] = ()
    """The effects if ministers settle it, in words."""
    cash_unit: float = 0.0
    """As in `Offer`."""

    @property
    def left_season(self) -> int:
        """The change in next season's influence if ministers settle it."""
        leave = self.entry.leave
        return leave.season if leave.answer is None else self.entry.answers[leave.answer].works.season

    def say(self, text: object) -> str:
        """Return a card text in the display language, with its placeholders filled in."""
        said = localised_text(text, "", self.language)
        return filled(said, self.words) if self.words else said
