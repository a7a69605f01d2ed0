"""Forecast recorded crises with the user's agents, and compare them with the built-in judgement crisis by crisis."""

import pickle
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Any, NamedTuple

import numpy as np

from sim.agents.news import news_of
from sim.experiments.batch.agent_records import Record
from sim.experiments.batch.failed_runs import require_sound
from sim.experiments.batch.remote import Workers, call_remotely, identity, require_same_version
from sim.experiments.hindcast.conditional_forecasts import HORIZON, Forecast, ForecastAccumulator, Progress, forecast_origins
from sim.experiments.hindcast.questions import Question
from sim.experiments.hindcast.scores import Scores, bootstrap_counts, losses, mean, scored, verdict_on
from sim.rules.engine.crisis_rollouts import draw_hidden
from sim.rules.engine.run import Run
from sim.rules.vocab import questions as news
from sim.rules.vocab.theatre import RUNNING
from sim.scenario.build import Start
from sim.scenario.portable_start import opening_of
from sim.scenario.record.recorded_decisions import ANSWERS, MISSION, Occasion
from sim.scenario.record.replay_record import HistoryReplay
from sim.utils.intervals import Estimate
from sim.utils.user_code import AgentError


class AgentForecast(NamedTuple):
    """The share of runs with each of `ANSWERS`, and of those with an appeal (None if the target had no organisation)."""

    answers: np.ndarray
    appeal: float | None


class ScoreComparison(NamedTuple):
    """One score of the agents beside that of the built-in judgement."""

    question: str
    score: str
    built_in: float
    own: float
    change: Estimate
    """Own minus built-in, paired by crisis. Negative is better."""

    @property
    def verdict(self) -> str:
        """What the interval supports."""
        return verdict_on(self.change)


class AgentHindcast(NamedTuple):
    """The forecasts of the user's agents, in the order of the questions, and their scores."""

    label: str
    records: tuple[Record, ...]
    forecasts: Mapping[str, AgentForecast]
    comparisons: tuple[ScoreComparison, ...]
    answers: tuple[Scores, ...]
    appeals: tuple[Scores, ...]
    """Like `answers`, one entry, or none if the question cannot be scored."""

    def as_values(self) -> dict[str, Any]:
        """Return the comparisons, the forecasts and the agents' record as JSON-compatible values."""
        return {
            "comparisons": [one._asdict() | {"change": one.change._asdict(), "verdict": one.verdict} for one in self.comparisons],
            "forecasts": {
                name: {"forecast": dict(zip(ANSWERS, one.answers.tolist(), strict=True)), "appeal": one.appeal}
                for name, one in self.forecasts.items()
            },
            "classes": list(self.records),
        }


def forecast_with_agents(
    start: Start, occasions: Sequence[Occasion], questions: Sequence[Question], seeds: range, workers: Workers, progress: Progress
) -> list[AgentForecast]:
    """Forecast each question from its origin with the agents of `start`, which first hear of the history up to there.

    Raises:
        AgentError: An agent failed.
        BatchError: The workers failed.
    """
    past, tasks = HistoryReplay(start, occasions), []
    for eve in forecast_origins(start, occasions, questions):
        past.live_to(eve.question.day + 1)
        events = np.array(past.events, past.space.world.chronicle.dtype)
        heard = news_of(past.space, start.names, events, past.rulings, news.RULINGS | news.CRISES | news.DEALS)
        space = eve.space.fork()
        # Orders are refused after the last day, and a forecast may reach beyond it.
        space.world.now["last_day"] = max(int(space.world.now["last_day"][0]), eve.question.day + 1 + HORIZON)
        question = replace(eve.question, occasion=replace(eve.question.occasion, source=None))  # which holds an open parser
        portable = replace(eve, question=question, space=None)  # type: ignore[bad-argument-type]
        tasks.append(pickle.dumps((opening_of(replace(start, space=space)), portable, heard, seeds)))
    made: list[AgentForecast] = []
    threads = ThreadPoolExecutor(workers.places + 1)
    try:
        for one in threads.map(lambda task: call_remotely(workers, _forecast, task, identity()), tasks):
            made.append(one)
            progress(len(made), len(tasks), "crises with your agents")
    finally:
        threads.shutdown(wait=False, cancel_futures=True)
    return made


def _forecast(task: bytes, asked_by: Mapping[str, str]) -> AgentForecast:
    """Simulate from one origin once per seed; runs on a worker."""
    require_same_version(asked_by)
    opening, eve, heard, seeds = pickle.loads(task)
    counts = ForecastAccumulator(replace(eve, space=opening.space))
    for seed in seeds:
        try:
            run: Any = Run(opening, seed)
            draw_hidden(run.space.world, run.setting, eve.crisis)
            run.driver.recall(heard)
            for part in run.live(eve.question.day + 1 + HORIZON):
                counts.hear(part.events, part.rulings)
        except AgentError as error:
            raise AgentError(f"in the forecast of {eve.question.id}: {error}") from error.__cause__
        require_sound(run.space)
        counts.close_answer(run.space)
        counts.close_run(RUNNING)
    forecast = counts.forecast()
    return AgentForecast(forecast.answers, forecast.appeal)


def compare_agents(
    label: str, records: tuple[Record, ...], own: Sequence[AgentForecast], built_in: Sequence[Forecast]
) -> AgentHindcast:
    """Score the agents' forecasts, and their difference from the built-in ones for the same questions."""
    ids, pairs = [one.eve.question.id for one in built_in], list(zip(built_in, own, strict=True))
    comparisons: list[ScoreComparison] = []

    def compare(question: str, chances: np.ndarray, outcomes: np.ndarray, groups: list[str], yes: Sequence[int]) -> tuple[Scores]:
        before, after = (losses(chances[:, side], outcomes) for side in (0, 1))
        for score, theirs, ours in zip(("log", "Brier"), before, after, strict=True):
            change = mean(ours - theirs, bootstrap_counts(groups))
            comparisons.append(ScoreComparison(question, score, float(theirs.mean()), float(ours.mean()), change))
        return (scored(f"{label}, from the forecast origin", chances[:, 1], outcomes, yes, groups),)

    responses = np.array([one.eve.question.occasion.answer for one in built_in])
    chances = np.array([[one.answers for one in pair] for pair in pairs])
    answers = compare("response", chances, responses, ids, range(MISSION, len(ANSWERS)))
    asking = [pair for pair in pairs if pair[0].appeal is not None]
    asked, appeals = np.array([theirs.eve.asked for theirs, _ in asking], int), ()
    if len(set(asked.tolist())) == 2:
        chances = np.array([[(1.0 - (one.appeal or 0.0), one.appeal) for one in pair] for pair in asking])
        appeals = compare("appeal", chances, asked, [theirs.eve.question.id for theirs, _ in asking], (1,))
    return AgentHindcast(label, records, dict(zip(ids, own, strict=True)), tuple(comparisons), answers, appeals)
