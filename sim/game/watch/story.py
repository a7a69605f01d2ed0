"""A course of events as the scene tells it: its logs, its grave crises, and the world on any of its mornings."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.game.watch.senders import with_senders
from sim.narration.crises import CrisisRecord, is_about_troops, read_crises
from sim.narration.invented_names import Name
from sim.narration.script import WITHOUT_FIGHT
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.record.late_start import past_of
from sim.scenario.record.recorded_decisions import Occasion, crises_of

SERIOUS, GRAVE = 0.4, 0.6
"""The intensities from which a member's fight is shown if it appeals, and even if it does not."""


class Morning(NamedTuple):
    """The world at the start of a day, and the name of each state's leader."""

    space: StateBuffer
    setting: Setting
    leaders: Sequence[Name | None]


class Story(ABC):
    """What a watched history and a game in progress have in common.

    Attributes:
        events, rulings: Its logs.
        names: The scenario's names, with all renamings in the logs.
        focus: The index of the alliance that it is about.
    """

    focus: int
    first_day: int
    last_day: int

    def __init__(self, source: str, scenario: Scenario, names: Names, events: np.ndarray, rulings: Sequence[Ruling]) -> None:
        """Keep the logs of a scenario, whose id, folder or file is `source`."""
        self._source, self.scenario, self.events, self.rulings = source, scenario, events, rulings
        self.names = names.with_renames(events)

    @abstractmethod
    def morning(self, day: int) -> Morning:
        """Return the start of a day. It may be simulated again, which takes some milliseconds."""

    def _covers(self, opening: np.record) -> bool:
        """Return whether the crisis with this outbreak falls within the story."""
        return True

    @cached_property
    def episodes(self) -> tuple[CrisisRecord, ...]:
        """The `grave_crises` that are shown beat by beat. If all of them could be folded, none is."""
        return tuple(one for one in self.grave_crises if not self._can_fold(one)) or self.grave_crises

    @property
    def folded(self) -> tuple[CrisisRecord, ...]:
        """The other `grave_crises`, each of which is a line of news."""
        shown = {one.serial for one in self.episodes}
        return tuple(one for one in self.grave_crises if one.serial not in shown)

    def _can_fold(self, episode: CrisisRecord) -> bool:
        return False

    def shows_deed(self, beneficiary: int, day: int) -> bool:
        """Return whether a deed towards a state on some day may be cited. In a game, every deed may."""
        return True

    def with_senders(self, episode: CrisisRecord) -> CrisisRecord:
        """Return a crisis of these logs with its contingents as they set out."""
        return with_senders(episode, lambda day: self.morning(day).space.world, self.last_day)

    @cached_property
    def grave_crises(self) -> tuple[CrisisRecord, ...]:
        """The grave crises of the alliance in focus, in order of their outbreak."""
        records = read_crises(self.events, self.rulings, self.focus, self._covers)
        return tuple(self.with_senders(one) for one in records if self._is_shown(one))

    def breaches(self, day: int, motion: int) -> dict[int, int]:
        """Return the states that broke their promise of a ballot on a motion decided on `day`, each with its creditor."""
        if kinds.E_PROMISE_BROKEN not in self.events["kind"][self.events["day"] == day]:
            return {}  # spares simulating the day again
        rows = self.morning(day + 1).space.world.promises
        broken = rows[(rows["status"] == deals.BROKEN) & (rows["subject"] == motion)]
        return {int(one["debtor"]): int(one["creditor"]) for one in broken if one["term"] in (deals.YES, deals.NO)}

    def _is_shown(self, episode: CrisisRecord) -> bool:
        return is_grave(episode) and self._concerns_alliance(episode, self.morning(episode.day).space.world)

    def include(self, episode: CrisisRecord) -> None:
        """Count a crisis of this history among its `episodes`, however grave it is."""
        others = (one for one in self.episodes if one.serial != episode.serial)
        self.episodes = tuple(sorted((*others, episode), key=lambda one: one.serial))

    def _concerns_alliance(self, episode: CrisisRecord, world: World) -> bool:
        """Return whether the alliance voted on troops in a crisis, or its target is a member or one of its future founders.

        A crisis that another council heard, or that came before the treaty took effect, counts only if troops were at issue.
        """
        vote, status = episode.roll_call, int(world.seats["status"][self.focus, episode.target])
        is_on_troops = episode.asked in kinds.TROOPS or (vote is not None and is_about_troops(vote))
        if episode.council == self.focus and is_on_troops:
            return True
        if world.organisations["in_force"][self.focus] > episode.day:
            return is_on_troops and self.names.states[episode.target] in self.scenario.organisations[self.scenario.focus].members
        return status in kinds.BELONGING and (is_on_troops or episode.council == self.focus)

    @cached_property
    def record(self) -> dict[str, Occasion]:
        """The scenario's recorded crises by the id of their event. Raises RecordError for a damaged record."""
        return {occasion.event: occasion for occasion in crises_of(self._occasions())[::-1]}

    def _occasions(self) -> tuple[Occasion, ...]:
        """Return the shipped record that the scenario follows. A saved game must play without its author's folder."""
        return past_of(self._source) or past_of(self.scenario.record or self.scenario.id)


def is_grave(episode: CrisisRecord) -> bool:
    """Return whether troops were at issue in a crisis, or it was a war or a serious fight."""
    if episode.asked in kinds.TROOPS or any(one.ruling.reason == 0 and is_about_troops(one) for one in episode.rulings):
        return True
    intensity, is_fight = float(episode.opening["value"]), episode.kind not in WITHOUT_FIGHT
    return episode.kind == kinds.AGGRESSION or (is_fight and intensity >= (GRAVE if episode.appeal is None else SERIOUS))
