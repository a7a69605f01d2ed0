"""Schema of what a card waits for: its guard, and an earlier event or answer."""

from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import Discriminator, Field, Tag

from sim.scenario.models.common import Identifier, Strict


class Guarded:
    """A card, an answer or a wording, which may have an `if`."""

    if TYPE_CHECKING:  # each model declares the field, with its own description

        @property
        def when(self) -> str | None:
            """The condition as it is written."""

    @property
    def guard(self) -> str:
        """The condition, or "" if there is none."""
        return (self.when or "").strip()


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
