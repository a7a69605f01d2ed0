"""Turn a game into the header and content of a save.

`capture` only copies references and is quick enough for the window's thread. `Capture.content` does the encoding, and may run in
another thread while the game goes on.
"""

import zlib
from collections.abc import Mapping, Sequence
from copy import copy, deepcopy
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import numpy as np
from pydantic import BaseModel

from sim import __version__
from sim.game.cards.saved_cards import with_references
from sim.game.core.branch import PACKING, GameBranch, Keyframe
from sim.game.core.monthly_samples import Sample
from sim.game.core.setup import GameStart
from sim.game.core.standings import Standings
from sim.game.session import Game
from sim.game.storage.contents import MOST_CHECKPOINTS, REVISION, join_content
from sim.game.storage.ledger_codec import encode_ledger
from sim.game.storage.migration.layout import VOCABULARIES, layout_of
from sim.game.storage.save_file import SaveError
from sim.rules.compiler.sources import rules_digest
from sim.rules.world.law import CLAUSE
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.goals import generic_goals_of
from sim.scenario.models.name_index import SORTS
from sim.scenario.reader.discovery import shipped

SAMPLE_GROUPS = ("states", "seats", "organisations", "world")


def header_of(game: Game, title: str, number: int) -> dict[str, Any]:
    """Return the header of a save: the setup, the orders of every branch, and what a list of saves shows."""
    setup = game.setup
    return {
        "version": __version__,
        "rules": rules_digest(),
        "title": title,
        "number": number,
        "saved": datetime.now(UTC).isoformat(timespec="seconds"),
        "scenario": setup.scenario if setup.scenario in shipped() else game.scenario.id,
        "scenario_title": game.scenario.title.get("en", game.scenario.id),
        "scenario_digest": game.beginning.digest,
        "overrides": list(setup.overrides),
        "crises": setup.crises,
        "uncertain": setup.uncertain,
        "seed": setup.seed,
        "governors": dict(setup.governors),
        "bookmark": setup.bookmark,
        "length": setup.length,
        "known": list(setup.known),
        "branch": game.branch.number,
        "day": game.day,
        "given_today": game.given_today,
        "digest": game.digest(),
        "seconds": round(game.seconds_played, 1),
        "branches": [branch_of(course) for course in game.branches],
        **({"notes": deepcopy(game.notes)} if game.notes else {}),
    }


def branch_of(course: GameBranch) -> dict[str, Any]:
    """Return the header's entry for a branch."""
    return {
        "name": course.name,
        "parent": course.parent,
        "forked_on": course.forked_on,
        "tip": course.tip.day,
        "orders": [*course.entries],
        "moments": [*course.moments],
    }


@dataclass(frozen=True)
class Capture:
    """A game at one moment. It shares nothing with the game that later play changes."""

    header: dict[str, Any]
    beginning: GameStart
    courses: list[GameBranch]
    generic_cards: Mapping[str, Mapping[str, CardEntry]]

    def content(self) -> bytes:
        """Return the content of the save (`sim.game.storage.contents`)."""
        blocks, start, begun = _Blocks(), self.beginning.start, self.beginning.begun
        first = self.courses[0].samples[0]
        columns = [(group, name, np.size(one)) for group in SAMPLE_GROUPS for name, one in getattr(first, group).items()]
        used = {entry["card"] for course in self.courses for entry in course.entries if "card" in entry}
        index: dict[str, Any] = {
            "revision": REVISION,
            "layout": [table.model_dump() for table in layout_of(start.space)],
            "vocabularies": VOCABULARIES,
            "clauses": [clause.name for clause in CLAUSE],
            "ids": {sort: getattr(start.names, sort) for sort in SORTS},
            "scenario": blocks.add(self.beginning.scenario_text),
            "scenario_digest": begun.scenario_digest if begun else start.digest,
            "start": blocks.add(zlib.compress(start.space.content(), PACKING)) if begun else None,
            "treasuries": dict(begun.treasuries) if begun else {},
            "cards": {state: _dump_entries(with_references(used, cards)) for state, cards in self.generic_cards.items()},
            "goals": _dump_entries(generic_goals_of(start.scenario)),
            "sample_columns": columns,
            "branches": [self._branch(course, columns, blocks) for course in self.courses],
        }
        if sum(len(branch["checkpoints"]) for branch in index["branches"]) > MOST_CHECKPOINTS:
            raise SaveError(f"the game was not saved: it has more than {MOST_CHECKPOINTS:,} checkpoints, the limit for a save")
        return join_content(index, blocks.blocks)

    def _branch(self, course: GameBranch, columns: list[tuple[str, str, int]], blocks: "_Blocks") -> dict[str, Any]:
        parent = self.courses[course.parent] if course.parent is not None else GameBranch(0, "", None, 0)
        shared = {
            "events": _shared(course.events, parent.events),
            "rulings": _shared(course.rulings, parent.rulings),
            "samples": _shared(course.samples, parent.samples),
            "checkpoints": _shared(course.keyframes, parent.keyframes),
        }
        rulings, samples = course.rulings[shared["rulings"] :], course.samples[shared["samples"] :]
        pairs = [*zip([None, *course.keyframes], course.keyframes, strict=False)][shared["checkpoints"] :]
        return {
            "shared": shared,
            "events": blocks.add(b"".join([row.tobytes() for row in course.events[shared["events"] :]])),
            "rulings": blocks.add(b"".join([one.ruling.tobytes() for one in rulings])),
            "votes": blocks.add(b"".join([one.votes.tobytes() for one in rulings])),
            "samples": blocks.add(b"".join([_sample_row(sample, columns) for sample in samples])),
            "wars": [{serial: war._asdict() for serial, war in sample.waged.items()} for sample in samples],
            "checkpoints": [_checkpoint(frame, before, course.keyframes[0], blocks) for before, frame in pairs],
        }


def capture(game: Game) -> Capture:
    """Return the game as it is now, ready to be encoded. The header has no title or number yet."""
    courses = []
    for course in game.branches:
        own = copy(course)
        own.entries, own.events, own.rulings = [*course.entries], [*course.events], [*course.rulings]
        own.samples, own.keyframes = [*course.samples], [*course.keyframes]
        if course.tip.position > own.keyframes[-1].position:
            own.keyframes.append(game.complete_checkpoint(course, course.tip))
        following = own.after(game.day, game.given_today)
        if course is game.branch and following is not None:
            if own.before(game.day, game.given_today).position != (game.day, game.given_today):
                own.keyframes.append(game.checkpoint()._replace(origin=following.origin))
                own.keyframes.sort(key=lambda frame: frame.position)
        courses.append(own)
    generic = {state: cabinet.generic_cards for state, cabinet in game.cabinets.items()}
    return Capture(header_of(game, "", 0), game.beginning, courses, generic)


class _Blocks:
    """The binary blocks of a save. Equal blocks are stored once."""

    def __init__(self) -> None:
        self._numbers: dict[bytes, int] = {}

    def add(self, block: bytes) -> int:
        return self._numbers.setdefault(block, len(self._numbers))

    @property
    def blocks(self) -> list[bytes]:
        return [*self._numbers]


def _shared(own: Sequence[object], parents: Sequence[object]) -> int:
    """Return how many leading items of two lists are the same objects."""
    pairs = enumerate(zip(own, parents, strict=False))
    return next((index for index, (one, other) in pairs if one is not other), min(len(own), len(parents)))


def _dump_entries(entries: Mapping[str, BaseModel]) -> dict[str, Any]:
    return {name: entry.model_dump(mode="json", by_alias=True, exclude_unset=True) for name, entry in entries.items()}


def _dump_standings(standings: Standings) -> dict[str, Any]:
    return {"players": {state: one._asdict() for state, one in standings.players.items()}, "ending": standings.ending}


def _sample_row(sample: Sample, columns: list[tuple[str, str, int]]) -> bytes:
    parts = [np.ravel(getattr(sample, group)[name]) for group, name, _ in columns]
    return np.concatenate([[sample.day], *parts], dtype="<f8").tobytes()


def _checkpoint(frame: Keyframe, before: Keyframe | None, first: Keyframe, blocks: _Blocks) -> dict[str, Any]:
    if not frame.is_packed:
        whole = first if before is None or not before.is_packed else before.since or before
        frame = frame.changes(whole, whole.unpacked())
    earlier = before.ledgers if before is not None else (None,) * len(frame.ledgers)
    return {
        "day": frame.day,
        "given": frame.given,
        "events": frame.events,
        "rulings": frame.rulings,
        "samples": frame.samples,
        "world": blocks.add(frame.content),
        "base": blocks.add(frame.since.content) if frame.since is not None else None,
        "ledgers": [encode_ledger(ledger, old) for ledger, old in zip(frame.ledgers, earlier, strict=True)],
        "other_rules": frame.origin == "other rules",
        "other_version": frame.origin == "other version",
        "standings": frame.standings and _dump_standings(frame.standings),
    }
