"""The subjects by which an article groups a scenario's events."""

from fnmatch import fnmatchcase

from pydantic import Field

from sim.scenario.models.common import Strict, Text


class ThreadEntry(Strict):
    """A subject whose events the article groups together."""

    title: Text | None = Field(None, description="a noun phrase as it stands inside a sentence; it may name a period")
    includes: list[str] = Field(description="ids of events, cards and clauses; `*` stands for any characters")
    minor: bool = Field(False, description="include only what a player decided or the organisation was asked to help with")

    def has(self, name: str) -> bool:
        """Return whether the id of an event, card or clause belongs to the thread."""
        return any(fnmatchcase(name, pattern) for pattern in self.includes)
