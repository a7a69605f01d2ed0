"""Hindcast members' positions on a measure, and membership by year."""

import math
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.experiments.hindcast.baselines import Sample, fit_baselines
from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin, crisis_now, futures
from sim.experiments.hindcast.scores import ScoredQuestion, score_question
from sim.rules.engine.motions import poll_council
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.scenario.build import Start
from sim.scenario.record.recorded_decisions import RECOGNITION, Occasion
from sim.scenario.record.replay_record import HistoryReplay

YES = ("for",)
NO = ("against", "reluctant", "abstain", "neutral")
STEP = 4
"""Years between membership checks; also the lead time of the forecast from recorded history."""


class Membership(NamedTuple):
    """Membership on the last day of selected years, with one row per year and one column per state."""

    states: tuple[str, ...]
    years: tuple[int, ...]
    recorded: np.ndarray
    free: np.ndarray
    """The share of free-history runs in which the state was a member."""
    ahead: np.ndarray
    """The same share for runs that follow recorded history until `STEP` years earlier."""

    def concerned(self) -> np.ndarray:
        """Return the indices of states that were members in the record or in at least 1% of runs."""
        return np.flatnonzero(self.recorded.any(axis=0) | (np.maximum(self.free, self.ahead) >= 0.01).any(axis=0))

    def error(self, shares: np.ndarray) -> float:
        """Return the mean absolute error of `shares` over all years and the states from `concerned`."""
        states = self.concerned()
        return float(np.abs(shares - self.recorded)[:, states].mean()) if len(states) else 0.0


def years_asked(start: Start) -> list[int]:
    """Return the years at whose end membership is checked, ascending: every `STEP` years, counted back from the last."""
    span = start.scenario.span
    return list(range(span.last.year, span.first.year + STEP - 1, -STEP))[::-1]


def membership(start: Start, occasions: Sequence[Occasion], free: np.ndarray, seeds: range) -> Membership:
    """Compare simulated with recorded membership every `STEP` years. `free` holds the free-history shares by year and state."""
    span, years = start.scenario.span, years_asked(start)
    past, recorded, ahead = HistoryReplay(start, occasions), [], []
    for year in years:
        past.live_to(max(date(year - STEP, 12, 31), span.first).toordinal())
        end = date(year, 12, 31).toordinal()
        lived = [members_now(space) for space, _ in futures(past.space, start.setting, end, seeds)]
        ahead.append(np.mean(lived, axis=0))
        past.live_to(end)
        recorded.append(members_now(past.space))
    rows = [year - span.first.year for year in years]
    return Membership(start.names.states, tuple(years), np.array(recorded), free[rows], np.array(ahead))


def members_now(space: StateBuffer) -> np.ndarray:
    """Return 1 for each current member of the focus organisation and 0 for every other state."""
    world = space.world
    return np.isin(world.seats["status"][int(world.now["focus"][0])], kinds.IN).astype(float)


def score_positions(
    found: Sequence[ForecastOrigin], start: Start, training: Sequence[ForecastOrigin], own: str
) -> tuple[ScoredQuestion, int]:
    """Score forecasts of members' support for help, for positions that a source reports individually.

    At the forecast origin each member is polled on the measure that its position refers to (`Occasion.measures`), or else on
    material action, because a state that accepts a statement may refuse troops. Where no poll is possible, the base rate replaces
    the simulation's forecast.

    Returns:
        The scores of the simulation (named `own`) and the base rate (fitted on `training`), and the number of such replacements.
    """
    rows = [row for row in _reported_positions(found) if row[1] in start.names.states]
    outcomes = np.array([supported for _, _, supported in rows], int)
    if len(set(outcomes.tolist())) < 2:
        return ScoredQuestion(), 0
    groups = [eve.question.id for eve, _, _ in rows]
    shown = np.array([chance_of_a_yes(eve, start, state) for eve, state, _ in rows])
    known = np.array([supported for _, _, supported in _reported_positions(training)], int)
    [usual] = fit_baselines(Sample(outcomes), Sample(known), 2, groups, "positions")
    silent = np.isnan(shown)
    chances = np.where(silent[:, None], usual.chances, np.column_stack([1.0 - shown, shown]))
    return score_question("stands", {own: chances}, [usual], outcomes, (1,), groups), int(silent.sum())


def _reported_positions(origins: Sequence[ForecastOrigin]) -> list[tuple[ForecastOrigin, str, bool]]:
    """Return each individually reported position of a state other than the target, and whether it was for help."""
    return [
        (eve, state, stand in YES)
        for eve in origins
        for state, stand in eve.question.occasion.stands.items()
        if state in eve.question.occasion.reported and stand in YES + NO and state not in eve.question.occasion.targets
    ]


def chance_of_a_yes(eve: ForecastOrigin, start: Start, state: str) -> float:
    """Return the probability that a state supports the measure of its recorded position, and pays if it costs money.

    If the record names no measure, the position is taken to be on material action, since no source reports opposition to a
    statement. The measure is then what the target would request, or troops if that is weaker than aid. The result is NaN if no
    vote is possible: the state or the target is not a member, or has no vote.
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


def _sounded(eve: ForecastOrigin, start: Start, state: str, matter: int, measure: int) -> tuple[float, int]:
    """Poll a state and return (probability of a yes or NaN, measure proposed). The default measure is the target's request."""
    world, place = eve.space.fork().world, start.names.states.index(state)
    slot = int(np.flatnonzero(world.crises["serial"] == eve.crisis)[0])
    bars = np.zeros((len(start.names.states), 2), np.int64)
    motion = poll_council(world, start.setting, slot, matter, measure, bars)
    if motion < 0:
        return math.nan, measure
    put, vote = int(world.proposals["instrument"][motion]), world.votes[motion, place]
    if bars[world.crises["target"][slot], 1] < 0 or bars[place, 1] < 0 or bars[place, 0] != kinds.NO_REASON:
        return math.nan, put
    return float(vote["probability"]) * (float(vote["pays"]) if put == kinds.MATERIAL_AID else 1.0), put
