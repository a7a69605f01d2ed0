"""Run a hindcast: produce the simulation's forecasts and the baseline forecasts, and score them all."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

import numpy as np

from sim.experiments.hindcast.agent_forecasts import AgentHindcast
from sim.experiments.hindcast.baselines import Sample, always, fit_baselines
from sim.experiments.hindcast.conditional_forecasts import (
    Forecast,
    ForecastOrigin,
    Progress,
    facts_of,
    forecast_origins,
    forecasts,
)
from sim.experiments.hindcast.conflict_outcomes import FROM_THE_EVE, Fight, ends_scored, fights_of
from sim.experiments.hindcast.hindsight import has_hindsight, without_hindsight
from sim.experiments.hindcast.members import Membership, membership, score_positions
from sim.experiments.hindcast.questions import Question
from sim.experiments.hindcast.scores import Baseline, PairedScores, ReliabilityBin, ScoredQuestion, Scores, bands, score_question
from sim.experiments.hindcast.unconditional_forecasts import FreeHistoryForecast, forecast_free_history
from sim.scenario.build import Start
from sim.scenario.record.recorded_decisions import ANSWERS, MISSION, WORDS, Occasion

FROM_FREE_HISTORY = "simulation, from free history"
WITH_HINDSIGHT = "simulation, with hindsight inputs"
ALWAYS_WORDS = "always words"
MORE_THAN_WORDS = range(MISSION, len(ANSWERS))
ASKED = 1
"""Column of "appealed" in an appeal forecast."""


@dataclass(frozen=True)
class Hindcast:
    """The results of a hindcast."""

    forecasts: tuple[Forecast, ...]
    answers: tuple[Scores, ...]
    """Scores for the organisation's response, with the simulation first. Empty if no target had an organisation to appeal to."""
    appeals: tuple[Scores, ...]
    """Scores for whether a target that could appeal did so. Empty if all or none did."""
    stands: tuple[Scores, ...]
    """Scores for whether a member supported help, where a source reports its position."""
    stands_unseen: int
    """The number of those members that had no vote in any run."""
    ends: tuple[Scores, ...]
    """Scores for conflict outcomes, where these are coded: without hindsight inputs (`sim.experiments.hindcast.hindsight`),
    the base rate, and with those inputs if the scenario has any."""
    fights: tuple[Fight, ...]
    """The forecast for each of those conflicts, without hindsight inputs."""
    membership: Membership
    bands_of_appeals: tuple[ReliabilityBin, ...]
    """Reliability bins of the simulation's appeal forecasts from the forecast origin."""
    bands: tuple[ReliabilityBin, ...]
    """Reliability bins of the response forecasts. Each pair of question and possible response is one observation."""
    agents: AgentHindcast | None = None
    """How the user's agents forecast the same crises."""
    differences: tuple[PairedScores, ...] = ()
    """The simulation from the forecast origin minus each baseline model, and what that was fitted on. `question` is `answers`,
    `appeals`, `stands` or `ends`."""


def hindcast(
    start: Start,
    occasions: Sequence[Occasion],
    questions: Sequence[Question],
    seeds: range,
    jobs: int,
    origin: Start | None = None,
    progress: Progress = lambda _done, _of, _what: None,
    training: Sequence[ForecastOrigin] = (),
) -> Hindcast:
    """Forecast every question from its forecast origin and from free history, and score the forecasts against baseline models.

    Args:
        start: The built scenario.
        occasions: The historical record, replayed up to each forecast origin.
        questions: The crises to forecast, sorted by day.
        seeds: One run per seed for each forecast.
        jobs: Number of threads.
        origin: Where free history begins, such as a later day from `sim.scenario.record.replay_record.as_recorded`. Defaults to
            `start`.
        progress: Called as work completes.
        training: The crises on which the baseline models are fitted (`sim.experiments.hindcast.training`). Without any, each
            question is left out in turn.
    """
    found = forecast_origins(start, occasions, questions)
    made = forecasts(found, start.setting, seeds, jobs, progress)
    whole = forecast_free_history(origin or start, found, seeds, jobs, progress)
    answers, bands_of_answers = answers_scored(made, whole, from_where(origin), training)
    appeals, bands_of_appeals = appeals_scored(made, whole, from_where(origin), training)
    stands, unseen = score_positions(found, start, training, FROM_THE_EVE)
    fights, as_written = fights_of(made, training), ()
    if fights and has_hindsight(start):
        as_written = (ends_scored(fights).scores[0]._replace(name=WITH_HINDSIGHT),)
        blind, ended = without_hindsight(start), [question for question in questions if question.occasion.ended]
        fights = fights_of(forecasts(forecast_origins(blind, occasions, ended), blind.setting, seeds, jobs, progress), training)
    ends = ends_scored(fights, training)
    return Hindcast(
        forecasts=tuple(made),
        answers=answers.scores,
        appeals=appeals.scores,
        stands=stands.scores,
        stands_unseen=unseen,
        ends=(*ends.scores, *as_written),
        fights=fights,
        membership=membership(start, occasions, whole.members, seeds),
        bands=bands_of_answers,
        bands_of_appeals=bands_of_appeals,
        differences=(*answers.differences, *appeals.differences, *stands.differences, *ends.differences),
    )


def from_where(origin: Start | None) -> str:
    """Return the label of the complete-run forecasts. It names the day on which they begin if that is not the first day."""
    now = None if origin is None else origin.space.world.now[0]
    if now is None or now.day == now.first_day:
        return FROM_FREE_HISTORY
    return f"simulation, as recorded until {date.fromordinal(int(now.day))}"


def answers_scored(
    made: Sequence[Forecast], whole: FreeHistoryForecast, whence: str, training: Sequence[ForecastOrigin]
) -> tuple[ScoredQuestion, tuple[ReliabilityBin, ...]]:
    """Return the scores and reliability bins for the organisation's response, if any target had an organisation."""
    origins = [one.eve for one in made]
    cases, groups = _responses(origins), [eve.question.id for eve in origins]
    if not cases.outcomes.any() and not any(eve.can_ask for eve in origins):
        return ScoredQuestion(), ()
    chances = np.array([one.answers for one in made])
    baselines = fit_baselines(cases, _responses(training), len(ANSWERS), groups, "crises")
    baselines.append(Baseline(ALWAYS_WORDS, always(WORDS, len(made), len(ANSWERS)), "nothing", is_constant=True))
    simulations = {FROM_THE_EVE: chances, whence: whole.answers}
    scores = score_question("answers", simulations, baselines, cases.outcomes, MORE_THAN_WORDS, groups)
    return scores, tuple(bands(chances.ravel(), np.eye(len(ANSWERS))[cases.outcomes].ravel() > 0))


def appeals_scored(
    made: Sequence[Forecast], whole: FreeHistoryForecast, whence: str, training: Sequence[ForecastOrigin]
) -> tuple[ScoredQuestion, tuple[ReliabilityBin, ...]]:
    """Return the scores and reliability bins for whether targets that could appeal did so."""
    rows = [place for place, one in enumerate(made) if one.appeal is not None]
    cases, groups = _appeals([made[place].eve for place in rows]), [made[place].eve.question.id for place in rows]
    if len(set(cases.outcomes.tolist())) < 2:
        return ScoredQuestion(), ()
    from_eve = np.array([made[place].appeal for place in rows], float)
    baselines = fit_baselines(cases, _appeals([eve for eve in training if eve.can_ask]), 2, groups, "crises")
    simulations = {FROM_THE_EVE: both(from_eve), whence: both(whole.appeals[rows])}
    scores = score_question("appeals", simulations, baselines, cases.outcomes, (ASKED,), groups)
    return scores, tuple(bands(from_eve, cases.outcomes == ASKED))


def _responses(origins: Sequence[ForecastOrigin]) -> Sample:
    return Sample(np.array([eve.question.occasion.answer for eve in origins], int), np.array([*map(facts_of, origins)]))


def _appeals(origins: Sequence[ForecastOrigin]) -> Sample:
    return Sample(np.array([eve.asked for eve in origins], int), np.array([*map(facts_of, origins)]))


def both(yes: np.ndarray) -> np.ndarray:
    """Return the probabilities of no and yes as two columns."""
    return np.column_stack([1.0 - yes, yes])
