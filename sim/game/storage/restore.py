"""Rebuild a game from a save of format 2 or later. The past is read, not simulated; only the future uses the installed rules."""

import json
import zlib
from dataclasses import replace
from functools import lru_cache
from itertools import pairwise
from typing import Any

import numpy as np
from pydantic import ValidationError

from sim import __version__
from sim.game.cards.ledger import Ledger
from sim.game.core.bookmarks import Begun
from sim.game.core.branch import GameBranch, Keyframe, Origin, with_changes
from sim.game.core.monthly_samples import Sample, TerritorialWar
from sim.game.core.setup import GameStart, Setup
from sim.game.core.standings import Progress, Standing, Standings
from sim.game.session import Game
from sim.game.storage.capture import SAMPLE_GROUPS
from sim.game.storage.contents import (
    MOST_CHECKPOINTS,
    MOST_GOALS,
    REVISION,
    Index,
    StoredBranch,
    StoredCheckpoint,
    StoredStandings,
    split_content,
)
from sim.game.storage.ledger_codec import decode_ledger
from sim.game.storage.migration.ad70412 import MigrationAd70412
from sim.game.storage.migration.before_links import MigrationBeforeLinks
from sim.game.storage.migration.before_meters import MigrationBeforeMeters
from sim.game.storage.migration.format2 import derive_standings, load_released_goals
from sim.game.storage.migration.goals import add_goals
from sim.game.storage.migration.layout import LayoutMigration
from sim.game.storage.save_header import Branch, Header, check_days
from sim.game.storage.world_validation import WorldValidator
from sim.rules.compiler.sources import rules_digest
from sim.rules.engine.pool_growth import layout_with, resized
from sim.rules.engine.run import Ruling, Run
from sim.rules.orders.meter_readings import Meters
from sim.rules.world.buffer import StateBuffer
from sim.scenario.build import Start
from sim.scenario.bytecode.compile_script import compile_script
from sim.scenario.load import load_saved, use_installed_fonts
from sim.scenario.migration.upgrade_keys import upgrade_entry
from sim.scenario.models.goals import GenericGoal, SavedScenario, generic_goals, goal_slots
from sim.scenario.reader.text_files import decoded
from sim.scenario.record.late_start import build_at_start

MIGRATIONS: dict[int, type[LayoutMigration]] = {
    1: MigrationAd70412, 2: MigrationBeforeMeters, 3: MigrationBeforeLinks, REVISION: LayoutMigration,
}  # fmt: skip
"""For each revision of the stored fields, the conversion to the installed one. Entries are never removed."""


def restore(header: Header, content: bytes) -> Game:
    """Return the saved game, at its saved position.

    Raises:
        ScenarioError: If the stored scenario does not load.
        ValueError, LookupError, TypeError, zlib.error: If the content is damaged.
    """
    data, blocks = split_content(content)
    if data.get("revision") not in MIGRATIONS:
        raise ValueError("its tables are of an unknown revision")
    try:
        return _Reader(header, Index.model_validate(data), blocks).game
    except ValidationError as error:
        first = error.errors(include_url=False, include_input=False)[0]
        raise ValueError(f"{'.'.join(map(str, first['loc']))}: {first['msg'].lower()}") from None


@lru_cache(maxsize=1)
def _built(text: bytes, name: str, crises: str, uncertain: int, goals: str, slots: int) -> Start:
    """Build a stored scenario, with its generic `goals` (JSON) and `slots` for goals, once for the saves of one game."""
    loaded, stored = load_saved(decoded(text, name), name), upgrade_entry(json.loads(goals), "*GenericGoal")
    generic = load_released_goals() if stored is None else {id: GenericGoal.model_validate(one) for id, one in stored.items()}
    if [*generic.items()] != [*generic_goals().items()] or slots > goal_slots(loaded.scenario):
        scenario = SavedScenario.of(loaded.scenario, generic, slots)
        loaded = replace(loaded, scenario=scenario, script=compile_script(scenario, loaded.names))
    return build_at_start(loaded, crises=crises, uncertain=uncertain)


class _Reader:
    """Reads one save into `game`."""

    def __init__(self, header: Header, index: Index, blocks: list[bytes]) -> None:
        self.header, self.index, self.blocks = header, index, blocks
        if sum(len(branch.checkpoints) for branch in index.branches) > MOST_CHECKPOINTS:
            raise ValueError(f"it has more than {MOST_CHECKPOINTS:,} checkpoints, the limit for a save")
        text = blocks[index.scenario]
        slots = next((table.shape[-1] for table in index.layout if table.name == "goals"), 0)
        if max(slots, len(index.goals or ())) > MOST_GOALS:
            raise ValueError(f"it has more than {MOST_GOALS:,} goals, the limit for a save")
        use_installed_fonts(header.scenario)
        start = _built(text, header.scenario, header.crises, header.uncertain, json.dumps(index.goals), slots)
        rows = {table.name: table.shape[0] for table in index.layout}  # the game may have begun with enlarged pools
        start = replace(start, space=resized(start.space, layout_with(start.space.drawn, rows)))
        self.same_rules = (header.rules, index.scenario_digest, index.revision) == (rules_digest(), start.digest, REVISION)
        self.migration = MIGRATIONS[index.revision](index, start, Run(start, header.seed).space, self.same_rules)
        if self.migration.size > 8 * start.space.drawn.bytes + 2**20:
            raise ValueError("its tables are far larger than its scenario needs")
        self.validator = WorldValidator(start.space, start.setting)
        self._inflated: tuple[int, bytes] | None = None
        self.game = Game(self._beginning(start, text))
        self._add_branches()

    def _beginning(self, start: Start, text: bytes) -> GameStart:
        header, index = self.header, self.index
        setup = Setup(
            header.scenario, header.seed, header.governors, header.crises, header.uncertain, tuple(header.overrides), text,
            header.bookmark, header.length, tuple(header.known),
        )  # fmt: skip
        if index.start is None:
            return GameStart(replace(setup, bookmark=""), start)
        cards = {state: {name: self.migration.card(one) for name, one in own.items()} for state, own in index.cards.items()}
        at_bookmark = replace(start, space=self._world(index.start, None), digest=header.scenario_digest)
        return GameStart(setup, at_bookmark, Begun(header.bookmark, index.treasuries, cards, start.digest))

    def _add_branches(self) -> None:
        game, header = self.game, self.header
        check_days(header, game.first_day, game.last_day)
        courses: list[GameBranch] = []
        for number, (branch, stored) in enumerate(zip(header.branches, self.index.branches, strict=True)):
            parent = GameBranch(0, "", None, 0) if branch.parent is None else courses[branch.parent]
            courses.append(self._course(number, branch, stored, parent))
        position = (header.day, header.given_today)
        if courses[header.branch].before(*position).position != position:
            raise ValueError("it has no checkpoint of the saved day")
        game.govern_by_computer()
        game.resume(courses, header.branch, position)
        game.start_clock(header.seconds)
        game.notes = dict(header.notes)
        _ = game.events  # a row that cannot be put into words must fail here, not on the screen

    def _course(self, number: int, branch: Branch, stored: StoredBranch, parent: GameBranch) -> GameBranch:
        course, shared = GameBranch(number, branch.name, branch.parent, branch.forked_on), stored.shared
        course.keyframes = parent.keyframes[: shared["checkpoints"]]
        for checkpoint in stored.checkpoints:
            course.keyframes.append(course.compressed(self._checkpoint(checkpoint, course)))
        moments = branch.moments if len(branch.moments) == len(branch.orders) else [0.0] * len(branch.orders)
        for entry, day, seconds in zip(branch.orders, branch.order_days(), moments, strict=True):
            course.note(self.migration.order(entry), day, seconds)
        course.events = [*parent.events[: shared["events"]], *self._rows("chronicle", stored.events)]
        rulings = zip(self._rows("rulings", stored.rulings), self._rows("ruling_votes", stored.votes), strict=True)
        course.rulings = [*parent.rulings[: shared["rulings"]], *(Ruling(*pair) for pair in rulings)]
        self.migration.link(course.events, shared["events"], [one.ruling for one in course.rulings])
        course.samples = [*parent.samples[: shared["samples"]], *self._samples(stored, course)]
        course.tip = course.keyframes[-1]
        _check_checkpoints(course, self.game.first_day, branch.tip)
        if self.index.goals is None:
            self._add_standings(course, shared["checkpoints"])
        return course

    def _add_standings(self, course: GameBranch, first: int) -> None:
        """Give standings to a branch's own checkpoints, which begin at index `first`, in a save of format 2."""
        space = self.game.space.fork()
        for number, frame in enumerate(course.keyframes[first:], first):
            space.take(frame.unpacked())
            course.keyframes[number] = frame._replace(standings=derive_standings(self.game, course, frame, space.world))
        course.tip = course.keyframes[-1]

    def _rows(self, table: str, block: int) -> np.ndarray:
        rows = self.migration.rows(table, self.blocks[block])
        self.validator.check_rows(table, rows)
        return rows

    def _world(self, block: int, base: int | None) -> StateBuffer:
        whole = block if base is None else base
        if self._inflated is None or self._inflated[0] != whole:
            content = zlib.decompressobj().decompress(self.blocks[whole], self.migration.size + 1)
            if len(content) != self.migration.size:
                raise ValueError("a checkpoint does not have the size of its tables")
            self._inflated = (whole, content)
        space = self.migration.world(self._inflated[1] if base is None else with_changes(self._inflated[1], self.blocks[block]))
        self.validator.check_world(space)
        return space

    def _checkpoint(self, stored: StoredCheckpoint, course: GameBranch) -> Keyframe:
        space = self._world(stored.world, stored.base)
        now = space.world.now[0]
        if (now["day"], now["last_day"], now["seed"]) != (stored.day, self.game.last_day, self.header.seed):
            raise ValueError("a checkpoint belongs to another day or game")
        earlier = course.keyframes[-1].ledgers if course.keyframes else [Ledger() for _ in self.game.cabinets]
        ledgers = tuple(decode_ledger(changes, before) for changes, before in zip(stored.ledgers, earlier, strict=True))
        if "goals" not in self.migration.stored:
            add_goals(self.game.beginning, space.world, dict(zip(self.game.cabinets, ledgers, strict=True)))
        for cabinet, ledger in zip(self.game.cabinets.values(), ledgers, strict=True):
            self.migration.ledger(ledger, space, cabinet.state_index)
        return Keyframe(
            stored.day, space.content(), stored.events, stored.rulings, stored.samples, given=stored.given, ledgers=ledgers,
            origin=self._origin(stored), standings=self._standings(stored.standings),
        )  # fmt: skip

    def _origin(self, stored: StoredCheckpoint) -> Origin:
        if stored.other_rules or not self.same_rules:
            return "other rules"
        return "other version" if stored.other_version or self.header.version != __version__ else "saved"

    def _standings(self, stored: StoredStandings | None) -> Standings | None:
        if stored is None:
            return None
        if stored.players.keys() != {*self.game.seats.people} or stored.ending not in (None, *self.game.scenario.endings):
            raise ValueError("a checkpoint has the results of other players, or an ending that its scenario lacks")
        players = {
            state: Standing(
                one.score, {id: Progress(*goal) for id, goal in one.goals.items()}, one.meters and Meters(*one.meters)
            )
            for state, one in stored.players.items()
        }
        return Standings(players, stored.ending)

    def _samples(self, stored: StoredBranch, course: GameBranch) -> list[Sample]:
        """Read the monthly samples. A column that the save lacks is computed from the checkpoint of its month."""
        columns = self.index.sample_columns
        rows = np.frombuffer(self.blocks[stored.samples], "<f8").reshape(-1, 1 + sum(length for *_, length in columns))
        space, samples = self.game.space.fork(), []
        for row, wars in zip(rows, stored.wars, strict=True):
            space.take(course.before(int(row[0])).unpacked())
            sample, at = Sample(space.world), 1
            sample.day = int(row[0])
            sample.waged = {serial: TerritorialWar(int(war["by"]), int(war["on"]), war["dead"]) for serial, war in wars.items()}
            for group, name, length in columns:
                values: dict[str, Any] = getattr(sample, group) if group in SAMPLE_GROUPS else {}
                if name in values and group == "world":
                    values[name] = float(row[at])
                elif name in values:
                    values[name][:] = row[at : at + length]
                at += length
            samples.append(sample)
        return samples


def _check_checkpoints(course: GameBranch, first_day: int, tip: int) -> None:
    """Raise ValueError unless the checkpoints run in order from the first day to the tip, and agree with the logs."""
    frames, last = course.keyframes, course.tip
    counts = [(frame.events, frame.rulings, frame.samples) for frame in frames]
    if not (
        frames[0].position == (first_day, 0)
        and last.position == (tip, len(course.orders_on(tip)))
        and counts[-1] == (len(course.events), len(course.rulings), len(course.samples))
        and all(one.position < other.position for one, other in pairwise(frames))
        and all(frame.given <= len(course.orders_on(frame.day)) for frame in frames)
        and (np.diff(counts, axis=0) >= 0).all()
    ):
        raise ValueError(f"the checkpoints of branch {course.number} do not match its orders and logs")
