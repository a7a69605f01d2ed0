"""The cards that every scenario has: those in `data/`, and one for each of the scenario's choices."""

from functools import cache
from typing import Annotated

from pydantic import Field

from sim.game.cards.catalog import DATA, DECKS, RESULTS, SEATS, TROUBLES
from sim.rules.vocab.cards import ASKED, CAPITAL
from sim.scenario.models.cards import AnswerEntry, CardEntry, LeaveEntry, OrderEntry, OutcomeEntry, SpeakerEntry
from sim.scenario.models.common import Identifier, Text
from sim.scenario.models.effects import choice_in
from sim.scenario.models.schema import Scenario
from sim.scenario.models.translations import BuiltInTexts

CHOICE = f"{ASKED}choose-"
"""The prefix of the card that presents a scenario's choice. The event's id follows."""


class FoundCard(CardEntry):
    """A generic card. It is dealt in every scenario and located at its state's capital or border."""

    bookmark: Identifier = "any"
    seats: list[Identifier] = Field(default_factory=list)
    place: str = ""
    once: bool = False
    answers: Annotated[dict[Identifier, AnswerEntry], Field(min_length=2, max_length=12)]
    retired: bool = False
    """Marks a card of an old save whose trigger was code of that version. It is shown and resolved, but not dealt again."""


CARD_TEXTS = BuiltInTexts(
    {DATA / deck: dict[str, FoundCard] for deck in DECKS} | dict.fromkeys((TROUBLES, SEATS, RESULTS), dict[str, Text]), "cards"
)


@cache
def generic_cards() -> dict[str, CardEntry]:
    """Return all generic cards by id."""
    return {name: FoundCard.model_validate(entry) for deck in DECKS for name, entry in CARD_TEXTS.read(DATA / deck).items()}


_CHOICES: dict[int, tuple[Scenario, dict[str, CardEntry]]] = {}


def choice_cards(scenario: Scenario) -> dict[str, CardEntry]:
    """Return the cards for a scenario's choices by id. Those of the latest scenario are cached."""
    if id(scenario) not in _CHOICES:
        found = {CHOICE + event: card for event in scenario.events if (card := choice_card(scenario, event)) is not None}
        _CHOICES.clear()
        _CHOICES[id(scenario)] = scenario, found
    return _CHOICES[id(scenario)][1]


def choice_card(scenario: Scenario, event: str) -> CardEntry | None:
    """Return the card for an event's choice, or None if the event has none. Its texts may exceed a written card's limits."""
    choice = choice_in(scenario.events[event].do)
    if choice is None:
        return None
    answers = {
        name: AnswerEntry.model_construct(
            title=option.title,
            act="law",
            works=OutcomeEntry.model_construct(says=option.text or option.title),
            order=OrderEntry(kind="choose", of=event, option=name),
        )
        for name, option in choice.options.items()
    }
    about = scenario.events[event].title or choice.title
    return FoundCard.model_construct(
        calls="home", place=CAPITAL, speaker=SpeakerEntry(office="minister"), title=choice.title, text=choice.text or about,
        stake=about, answers=answers, leave=LeaveEntry(says=generic_cards()[f"{ASKED}consent"].leave.says),
        picture=choice.picture,
    )  # fmt: skip


@cache
def generic_crisis_titles() -> dict[str, dict[str, str]]:
    """Return the default name of each kind of crisis."""
    return CARD_TEXTS.read(TROUBLES)


@cache
def who_comes_words() -> dict[str, dict[str, str]]:
    """Return the texts on which allies would help with and without membership."""
    return CARD_TEXTS.read(SEATS)


@cache
def overtaken_text() -> dict[str, str]:
    """Return the result text of an answer whose facts no longer held."""
    return CARD_TEXTS.read(RESULTS)["overtaken"]
