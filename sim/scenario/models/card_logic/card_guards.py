"""Schema of what a card waits for: its guard, and an earlier event or answer."""

from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import Discriminator, Field, Tag

from sim.rules.vocab.cards import FIGHTS
from sim.scenario.models.card_logic.card_conditions import join_conditions, translate_past
from sim.scenario.models.common import Identifier, Strict
from sim.scenario.reader.document import KeyPath

if TYPE_CHECKING:
    Fight = str
else:
    Fight = Literal[FIGHTS]


class PastEntry(Strict):
    """Conditions on what has happened to the country since the game began. All given conditions must hold."""

    member: bool | None = Field(None, description="whether it is a member of the alliance in focus today, or has signed")
    left: bool | None = Field(None, description="whether it has since left that alliance and not returned")
    called: bool | None = Field(None, description="whether it has asked an alliance for troops")
    refused: bool | None = Field(None, description="whether its latest appeal for troops was refused, and none have come since")
    came: list[Identifier] = Field(default_factory=list, description="states whose troops have come to it")
    stayed_away: list[Identifier] = Field(default_factory=list, description="states whose troops did not come when it called")
    sent: list[Identifier] = Field(default_factory=list, description="states to which its own troops have gone")
    guests: bool | None = Field(None, description="whether allied troops are in the country today")
    dead: Annotated[int, Field(ge=0)] = Field(0, description="minimum number of deaths in its conflicts")
    fight: Fight | None = Field(None, description="a war or uprising at home: ongoing, or lost or held within the last ten weeks")
    lost: bool | None = Field(None, description="whether it has given up land or power in a conflict")
    fallen: list[Identifier] = Field(
        default_factory=list, description="crisis locations that the attacker holds today, in any conflict"
    )
    stands: list[Identifier] = Field(default_factory=list, description="crisis locations that no attacker holds today")
    answered: dict[Identifier, Identifier] = Field(
        default_factory=dict, description="the most recent answer to each card, or `left`"
    )


FormerGuard = Annotated[
    PastEntry | None, Field(description="a second guard of formats 2 and 3; write `if`", json_schema_extra={"old": True})
]


class Guarded:
    """A card, an answer or a wording, whose `if` and old `past` are one condition."""

    def list_conditions(self: Any) -> list[tuple[KeyPath, str]]:
        """Return the conditions that make up the guard, each with the path at which it is written."""
        own: list[tuple[KeyPath, str]] = [] if self.when is None else [(("if",), self.when)]
        return own + [(("past", *path), text) for path, text in translate_past(vars(self.past) if self.past else {})]

    @property
    def guard(self) -> str:
        """The whole guard, or "" if there is none."""
        return join_conditions(*(text for _, text in self.list_conditions()))


class FollowsEntry(Strict):
    """The trigger of a follow-up card: an answer on another card, and a delay."""

    card: Identifier = Field(description="the card that it follows from")
    after: Annotated[list[Identifier], Field(min_length=1)] = Field(
        alias="answers", description="the answers that trigger it, or `left`"
    )
    days: Annotated[int, Field(ge=1, le=90)] = Field(alias="delay", description="how many days after that answer")
    went: Literal["works", "fails"] | None = Field(
        None, alias="outcome", description="only if that answer has succeeded, or has failed, by then"
    )


def _sort(written: Any) -> str | None:
    return "entry" if isinstance(written, dict | FollowsEntry) else "id" if isinstance(written, str) else None


After = Annotated[
    Annotated[Identifier, Tag("id")] | Annotated[FollowsEntry, Tag("entry")],
    Discriminator(
        _sort, custom_error_type="wrong_sort", custom_error_message="an event's id, or a mapping with card, answers and delay"
    ),
]
