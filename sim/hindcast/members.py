"""What is asked beside appeal and answer: how members stood on a measure, and who was a member by year."""

import math
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.engine.motions import sound_out
from sim.hindcast import rivals
from sim.hindcast.eves import Eve, crisis_now, futures
from sim.hindcast.scores import Scores, scored
from sim.history.occasions import RECOGNITION, Occasion
from sim.history.recorded import Past
from sim.scenario.build import Start
from sim.words import kinds
from sim.world.buffer import Space

YES = ("for",)
NO = ("against", "reluctant", "abstain", "neutral")
STEP = 4
"""Years between two looks at membership, and how far ahead it is forecast from history as recorded."""


class Membership(NamedTuple):
    """Who was a member on the last day of some years: a row a year, a column a state."""

    states: tuple[str, ...]
    years: tuple[int, ...]
    recorded: np.ndarray
    free: np.ndarray
    """The share of runs from free history in which the state was one."""
    ahead: np.ndarray
    """The same from history as recorded until `STEP` years before."""

    def concerned(self) -> np.ndarray:
        """The states for which there is a question: members by the record, or in one run of a hundred."""
        return np.flatnonzero(self.recorded.any(axis=0) | (np.maximum(self.free, self.ahead) >= 0.01).any(axis=0))

    def error(self, shares: np.ndarray) -> float:
        """The mean distance between a share of runs and what was, over the states concerned and all years."""
        states = self.concerned()
        return float(np.abs(shares - self.recorded)[:, states].mean()) if len(states) else 0.0


def years_asked(start: Start) -> list[int]:
    """The years at whose end membership is asked for, in order: every `STEP` years back from the last."""
    span = start.scenario.span
    return list(range(span.last.year, span.first.year + STEP - 1, -STEP))[::-1]


def membership(start: Start, occasions: Sequence[Occasion], free: np.ndarray, seeds: range) -> Membership:
    """Compare membership every `STEP` years back from the end; `free` is the share of whole runs by year and state."""
    span, years = start.scenario.span, years_asked(start)
    past, recorded, ahead = Past(start, occasions), [], []
    for year in years:
        past.live_to(max(date(year - STEP, 12, 31), span.first).toordinal())
        end = date(year, 12, 31).toordinal()
        lived = [members_now(space) for space, _ in futures(past.space, start.setting, end, seeds)]
        ahead.append(np.mean(lived, axis=0))
        past.live_to(end)
        recorded.append(members_now(past.space))
    rows = [year - span.first.year for year in years]
    return Membership(start.names.states, tuple(years), np.array(recorded), free[rows], np.array(ahead))


def members_now(space: Space) -> np.ndarray:
    """Which states are members of the organisation in focus today, as 0 and 1."""
    world = space.world
    return np.isin(world.seats["status"][int(world.now["focus"][0])], kinds.IN).astype(float)


def stands(found: Sequence[Eve], start: Start, base: str, own: str) -> tuple[tuple[Scores, ...], int]:
    """How well the chance of a yes tells who was for help, where a source reports a member's stand by itself.

    On the eve each member is asked about the very measure that its stand is on (`Occasion.measures`), else about deeds: who
    accepts a statement may refuse troops. Where there was nobody to ask, the base rate stands in for the simulation; how often
    comes second.
    """
    names = start.names.states
    rows = [
        (eve.question.id, chance_of_a_yes(eve, start, state), int(stand in YES))
        for eve in found
        for state, stand in eve.question.occasion.stands.items()
        if state in eve.question.occasion.reported
        and stand in YES + NO
        and state in names
        and state not in eve.question.occasion.targets
    ]
    outcomes = np.array([row[2] for row in rows], int)
    if len(set(outcomes.tolist())) < 2:
        return (), 0
    groups, shown = [row[0] for row in rows], np.array([row[1] for row in rows])
    usual = rivals.base_rate(outcomes, 2, groups)
    silent = np.isnan(shown)
    chances = np.where(silent[:, None], usual, np.column_stack([1.0 - shown, shown]))
    scores = (scored(own, chances, outcomes, (1,), groups), scored(base, usual, outcomes, (1,), groups, ranks=False))
    return scores, int(silent.sum())


def chance_of_a_yes(eve: Eve, start: Start, state: str) -> float:
    """The chance that a state would have said yes on the eve to what its recorded stand is on, and paid for what costs money.

    A stand on nothing that the record names is one on deeds: no source reports that somebody was against words. So it is on what
    the target would ask for, and on troops where that is less than aid. NaN where there was nothing to say yes to: the state or
    the target has no seat, or no vote.
    """
    crisis, wanted = crisis_now(eve.space, eve.crisis), eve.question.occasion.measures.get(state)
    if crisis is None:
        return math.nan
    if wanted == RECOGNITION:
        return _sounded(eve, start, state, kinds.RECOGNITION, kinds.NO_INSTRUMENT)[0]
    named = kinds.NO_INSTRUMENT if wanted is None else kinds.INSTRUMENTS.index(wanted)
    chance, measure = _sounded(eve, start, state, kinds.PROCEDURE, named)
    if wanted is None and measure < kinds.MATERIAL_AID:
        is_war = int(crisis.kind) in (kinds.AGGRESSION, kinds.BORDER_CLASH)
        return _sounded(eve, start, state, kinds.PROCEDURE, kinds.COLLECTIVE_DEFENCE if is_war else kinds.PEACEKEEPERS)[0]
    return chance


def _sounded(eve: Eve, start: Start, state: str, matter: int, measure: int) -> tuple[float, int]:
    """(chance of a state's yes or NaN, the measure that was put); without a measure it is what the target would ask for."""
    world, place = eve.space.fork().world, start.names.states.index(state)
    slot = int(np.flatnonzero(world.crises["serial"] == eve.crisis)[0])
    bars = np.zeros((len(start.names.states), 2), np.int64)
    motion = sound_out(world, start.setting, slot, matter, measure, bars)
    if motion < 0:
        return math.nan, measure
    put, vote = int(world.proposals["instrument"][motion]), world.votes[motion, place]
    if bars[world.crises["target"][slot], 1] < 0 or bars[place, 1] < 0 or bars[place, 0] != kinds.NO_REASON:
        return math.nan, put
    return float(vote["probability"]) * (float(vote["pays"]) if put == kinds.MATERIAL_AID else 1.0), put
