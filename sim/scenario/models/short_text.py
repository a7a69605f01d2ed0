"""Text types with a length limit, for what must fit on a card or a goal panel."""

from typing import Annotated, NamedTuple

from pydantic import AfterValidator

from sim.scenario.models.common import Text
from sim.utils.language.translation import ENGLISH
from sim.utils.placeholders import measure_text

LONGER = 1.25
"""Factor by which a translation may exceed the English length limit. It is drawn in a smaller font."""
PLACEHOLDERS = ("whom",)
"""What the game fills in anywhere on a card, and also in its results when the card is no longer in hand."""
STORY_PLACEHOLDERS = ("alliance", "base", "dead", "deal", "members", "relief", "trouble", "who_comes")
"""What it also fills in under a card's `text`; see `sim.game.cards.previews.placeholders`."""


class MaxLength(NamedTuple):
    """The maximum length of an English text, in characters."""

    letters: int

    @property
    def translated(self) -> int:
        """The maximum length of a translation."""
        return round(self.letters * LONGER)


def at_most_letters(most: int) -> AfterValidator:
    """Return a validator that rejects text too long for its card."""
    in_others = MaxLength(most).translated

    def fits(text: dict[str, str]) -> dict[str, str]:
        for language, written in text.items():
            room = most if language == ENGLISH else in_others
            if len(written) > room and measure_text(written) > room:
                raise ValueError(f"the limit is {room} characters, and this text has {measure_text(written)}")
        return text

    return AfterValidator(fits)


LINE_LETTERS, SAID_LETTERS, STORY_LETTERS = 60, 110, 260
Label = Annotated[Text, at_most_letters(14), MaxLength(14)]
Title = Annotated[Text, at_most_letters(32), MaxLength(32)]
AnswerTitle = Annotated[Text, at_most_letters(44), MaxLength(44)]
Line = Annotated[Text, at_most_letters(LINE_LETTERS), MaxLength(LINE_LETTERS)]
Said = Annotated[Text, at_most_letters(SAID_LETTERS), MaxLength(SAID_LETTERS)]
Story = Annotated[Text, at_most_letters(STORY_LETTERS), MaxLength(STORY_LETTERS)]
