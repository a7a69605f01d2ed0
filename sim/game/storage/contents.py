"""The content of a save since format 2: a JSON index, followed by the binary blocks that it refers to by number."""

import json
from typing import Annotated, Any, Literal

import numpy as np
from pydantic import BaseModel, ConfigDict, Field, FiniteFloat

from sim.game.storage.save_file import encode_json

REVISION = 4
"""The meaning of the stored fields. Raise it, and add a migration, when copying fields by name is not enough."""
MOST_CHECKPOINTS = 50_000
MOST_GOALS = 10_000
"""The most generic goals, and the most goals of one state."""

Count = Annotated[int, Field(ge=0, lt=2**31)]


class Part(BaseModel):
    """Base of the index's models."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class StoredTable(Part):
    """A table of the world state as it was laid out. Every field has 8 bytes, little-endian."""

    name: str
    shape: Annotated[tuple[Count, ...], Field(min_length=1, max_length=4)]
    fields: tuple[tuple[str, Literal["f8", "i8", "u8"]], ...]

    @property
    def dtype(self) -> np.dtype:
        """The NumPy type of a row."""
        return np.dtype([(name, f"<{kind}") for name, kind in self.fields])


class StoredStanding(Part):
    """A player's results at a checkpoint (`sim.game.core.standings.Standing`)."""

    score: FiniteFloat
    goals: dict[str, tuple[FiniteFloat, bool]] = Field(description="by id, each goal's value and whether its condition holds")
    meters: tuple[FiniteFloat, FiniteFloat, FiniteFloat] | None = Field(description="Threat, Home and Trust")


class StoredStandings(Part):
    """The results at a checkpoint (`sim.game.core.standings.Standings`)."""

    players: dict[str, StoredStanding]
    ending: str | None


class StoredCheckpoint(Part):
    """A checkpoint of a branch."""

    day: Count
    given: Count
    events: Count
    rulings: Count
    samples: Count
    world: Count = Field(description="block with the world state: compressed whole, or as changes from `base`")
    base: Count | None = Field(description="block with a whole world state")
    ledgers: list[dict[str, Any]] = Field(description="for each player with cards, the changes since the checkpoint before")
    other_rules: bool = Field(description="whether the time up to it was simulated under other rules than the header names")
    other_version: bool = Field(False, description="whether it was simulated under those rules by another version")
    standings: StoredStandings | None = Field(None, description="since format 3; none for a checkpoint of version 0.1.0")


class StoredBranch(Part):
    """What a branch adds to its parent. Its name, parent and orders are in the header."""

    shared: dict[Literal["events", "rulings", "samples", "checkpoints"], Count]
    events: Count = Field(description="block with rows of the table `chronicle`")
    rulings: Count = Field(description="block with rows of the table `rulings`")
    votes: Count = Field(description="block with rows of the table `ruling_votes`")
    samples: Count = Field(description="block with a row of float64 for each month: the day, then `sample_columns`")
    wars: list[dict[int, dict[str, float]]] = Field(description="for each month, the wars being waged, by serial")
    checkpoints: list[StoredCheckpoint] = Field(description="in order; the last is the tip of the branch")


class Index(Part):
    """Everything in the content that is not a binary block."""

    revision: Count
    layout: tuple[StoredTable, ...]
    vocabularies: dict[str, list[str]] = Field(description="the words that numbers in the tables stand for")
    clauses: list[str] = Field(description="the names of the charter's clauses, by number")
    ids: dict[str, list[str]] = Field(description="the scenario's ids, in the order of the tables' rows")
    scenario: Count = Field(description="block with the scenario as JSON")
    scenario_digest: str = Field(description="digest of the scenario as it was built, which covers the parameters")
    start: Count | None = Field(description="block with the compressed world state on the bookmark's day")
    treasuries: dict[str, float] = Field(description="each player's money on the bookmark's day, million USD")
    cards: dict[str, dict[str, Any]] = Field(description="by state, the generic cards that the game has used")
    goals: dict[str, dict[str, Any]] | None = Field(None, description="the generic goals of the game; since format 3")
    sample_columns: list[tuple[str, str, Count]] = Field(description="group, name and length of each column of the samples")
    branches: list[StoredBranch]


def join_content(index: dict[str, Any], blocks: list[bytes]) -> bytes:
    """Return the content of a save: the length of the index in 8 bytes, the index, and the blocks."""
    sizes = {"blocks": [len(block) for block in blocks]}
    text = encode_json(index | sizes).encode()
    return b"".join([len(text).to_bytes(8, "little"), text, *blocks])


def split_content(content: bytes) -> tuple[dict[str, Any], list[bytes]]:
    """Undo `join_content`. Raises ValueError, KeyError or TypeError for damaged content."""
    at = 8 + int.from_bytes(content[:8], "little")
    index, blocks = json.loads(content[8:at]), []
    for size in index["blocks"]:
        if size < 0:
            raise ValueError("a block has a negative length")
        blocks.append(content[at : at + size])
        at += size
    if at != len(content):
        raise ValueError("its blocks do not add up to its content")
    return {key: value for key, value in index.items() if key != "blocks"}, blocks
