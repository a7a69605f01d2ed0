"""A whole run without players, with its grave crises. Any of its days is simulated again when it is needed."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple

import numpy as np

from sim.game.core.players import PERSON
from sim.game.core.setup import GameStart, Setup
from sim.game.core.story_readings import NamedEnding, named_ending_of
from sim.game.session import Game
from sim.game.watch.folding import asks_little, has_unopposed_troops, is_invasion_with_appeal, is_unopposed_aid
from sim.game.watch.story import Morning, Story
from sim.narration.crises import MUSTER, CrisisRecord
from sim.narration.invented_names import Name
from sim.narration.leaders import Leaders
from sim.narration.narrator import FOLLOWED
from sim.narration.script import WITHOUT_FIGHT
from sim.narration.sentences import EventContext
from sim.rules.engine.run import Drained, Ruling, Run
from sim.rules.orders.order_log import EDIT_KEYS, EDIT_KIND, Desk, OrderRefused, Orders
from sim.rules.vocab import kinds
from sim.scenario.load import load
from sim.scenario.merging.voting import CRISIS_MATTERS
from sim.scenario.own_entries import own_entries
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import Occasion
from sim.scenario.start import Start

MOST_ADDED = 20
"""How many of an author's crises are looked for, since an event may repeat without end."""


class RuleChange(NamedTuple):
    """A spectator's amendment: from the morning of `day`, a council decides crises by simple majority, or by consensus."""

    day: int
    organisation: str
    is_ballot: bool

    def edits(self) -> list[dict[str, Any]]:
        """Return it as entries of an order log."""
        values = {"rule": kinds.SIMPLE_MAJORITY if self.is_ballot else kinds.CONSENSUS, "majority": 0.5}
        return [
            _edit(self.day, "procedures", [self.organisation, matter], field, value)
            for matter in CRISIS_MATTERS
            for field, value in values.items()
        ]


def _edit(day: int, table: str, row: list[str], field: str, value: float) -> dict[str, Any]:
    values = (date.fromordinal(day).isoformat(), PERSON, EDIT_KIND, table, row, field, float(value))
    return dict(zip(EDIT_KEYS, values, strict=True))


def logs_of(parts: Sequence[Drained]) -> tuple[np.ndarray, list[Ruling]]:
    """Return the events and rulings of some drains of a run, of which there must be at least one."""
    events = np.frombuffer(b"".join(part.events.tobytes() for part in parts), parts[0].events.dtype)
    return events, [ruling for part in parts for ruling in part.rulings]


class History(Story):
    """A scenario's course under one seed. Without `changes` it is the run that `article4 run` prints.

    Attributes:
        digest: That of its last day.
        own: The events with the crises that a variant's author has added.
        ending: The scenario's named ending that holds then, or None.
    """

    def __init__(self, setup: Setup, changes: tuple[RuleChange, ...] = (), like: "History | None" = None) -> None:
        """Simulate the whole history. Of `setup`, players and bookmark are ignored.

        It has the scenario of the history `like`, or else that of the files as they are now.

        Raises:
            ScenarioError: The scenario is invalid.
            ValueError: The seed is out of range, or the run fails.
        """
        self.setup, self.changes = Setup(setup.scenario, setup.seed, {}, setup.crises, setup.uncertain, setup.overrides), changes
        self.start: Start = like.start if like else GameStart(self.setup).start
        self.own: list[str] = like.own if like else own_entries(load(setup.scenario, setup.overrides)).get("events", [])
        run = Run(self.start, setup.seed)
        self.first_day, self.last_day = run.day, run.last_day
        self.focus = int(run.space.world.now["focus"][0])
        logs = logs_of([*self._live(run, self.last_day + 1)])
        if run.fault is not None:
            raise ValueError(f"seed {setup.seed} fails on {date.fromordinal(run.day)} ({run.fault}): try another seed")
        super().__init__(setup.scenario, self.start.scenario, self.start.names, *logs)
        self.digest = run.space.digest()
        self.ending: NamedEnding | None = named_ending_of(self.start, run.space.world, date.fromordinal(self.last_day))

    @cached_property
    def added(self) -> frozenset[int]:
        """The serials of the crises that a variant's author has added. They are shown however slight they are."""
        happened = self.events[self.events["kind"] == kinds.E_HAPPENED]
        days = happened["day"][np.isin(happened["subject"], [self.names.event(name) for name in self.own])].tolist()
        crises = (self.morning(day + 1).space.world.crises for day in days[:MOST_ADDED])
        rows = (row for table in crises for row in table if row["serial"] > 0 and 0 <= row["event"] < len(self.names.events))
        return frozenset(int(row["serial"]) for row in rows if self.names.events[row["event"]] in self.own)

    @cached_property
    def has_minority_veto(self) -> bool:
        """Whether troops were refused in one of its crises although more members were for them than against."""
        return any(one.is_minority_veto for one in self.episodes)

    def shows_deed(self, beneficiary: int, day: int) -> bool:
        """Return whether a deed towards a state goes with a vote or a deployment in one of its `episodes`."""
        own = [one for one in self.episodes if one.target == beneficiary]
        days = [int(vote.ruling.day) for one in own for vote in one.rulings]
        days += [int(one.patron_sent["day"]) for one in own if one.patron_sent is not None]
        return any(0 <= day - shown <= MUSTER for shown in days)

    def next_appeal(self, index: int) -> int:
        """Return the day of the earliest appeal among the episodes from this index on, or else the day after the last."""
        return min((one.asked_on for one in self.episodes[index:]), default=self.last_day + 1)

    def _occasions(self) -> tuple[Occasion, ...]:
        return history_with(self._source, ())

    def _is_shown(self, episode: CrisisRecord) -> bool:
        return episode.serial in self.added or super()._is_shown(episode)

    def _can_fold(self, episode: CrisisRecord) -> bool:
        """Return whether a crisis is a line of news.

        Unopposed troops are, if there is no fight, or if another council sends them after the opening crisis. That holds only
        in a scenario's first history: a batch's report names other seeds to show a request for troops.
        """
        is_first = self.scenario.watch is not None and self.scenario.watch.seed == self.setup.seed
        if episode.serial in self.added or is_invasion_with_appeal(episode, lambda day: self.morning(day).space.world):
            return False
        is_elsewhere = episode.council != self.focus and episode is not self.grave_crises[0]
        is_routine = has_unopposed_troops(episode) and (episode.kind in WITHOUT_FIGHT or is_elsewhere)
        return asks_little(episode) or is_unopposed_aid(episode) or (is_first and is_routine)

    def _live(self, run: Run, day: int) -> Iterator[Drained]:
        """Simulate from the first day to the morning of `day`, making the changes of that morning too."""
        for change in (change for change in self.changes if change.day <= day):
            yield from run.live(change.day)
            desk = Desk(run.space, run.setting, self.start.names, Orders())
            for entry in change.edits():
                if (refusal := desk.give(entry)) is not None:
                    raise OrderRefused(refusal)
        yield from run.live(min(day, self.last_day + 1))

    def morning_of(self, day: int) -> tuple[Run, list[Drained]]:
        """Return a new run that stands at the start of a day of this history, and its logs so far."""
        run = Run(self.start, self.setup.seed)
        return run, [*self._live(run, day)]

    def morning(self, day: int) -> Morning:
        """Return the start of a day, which is simulated again."""
        run, _ = self.morning_of(day)
        return Morning(run.space, run.setting, self.leaders_on(day))

    def changed(self, change: RuleChange) -> "History":
        """Return the history with the same draws and another voting rule. Changes from that day on are dropped."""
        return History(self.setup, (*(one for one in self.changes if one.day < change.day), change), self)

    @cached_property
    def _successions(self) -> list[tuple[int, list[Name | None]]]:
        """Every state's leader from the first day, and after each day on which one changed."""
        leaders = Leaders(self.scenario, self.start.names, self.setup.seed, self.start.space.world)
        found = [(self.first_day - 1, [*leaders.current])]
        for index in np.flatnonzero(np.isin(self.events["kind"], [*FOLLOWED])):
            row = self.events[index]
            leaders.follow(EventContext(row, self.names))
            found += [(int(row["day"]), [*leaders.current])] if [*leaders.current] != found[-1][1] else []
        return found

    def leaders_on(self, day: int) -> list[Name | None]:
        """Return the name of each state's leader on the morning of a day, as the chronicle has it."""
        return next(names for since, names in reversed(self._successions) if since < day)

    def game_on(self, day: int, seat: str | None = None) -> Game:
        """Return this history as a game on the morning of a day. From then on, a person plays `seat`.

        Raises:
            ValueError: The seat's game has ended before that day.
        """
        game = Game(GameStart(replace(self.setup, governors={seat: PERSON} if seat else {}), self.start))
        game.govern_by_computer()
        edits = [entry for change in self.changes if change.day <= day for entry in change.edits()]
        if seat:
            edits = [_edit(self.first_day, "states", [seat], "played", 0), *edits, _edit(day, "states", [seat], "played", 1)]
        for entry in edits:
            game.pass_time(date.fromisoformat(entry["day"]), answers=False)
            if (refusal := game.give_logged(entry)) is not None:
                raise OrderRefused(refusal)
        game.pass_time(day, answers=False)
        return game
