"""Run a hindcast: produce the simulation's forecasts and the baseline forecasts, and score them all."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

import numpy as np

from sim.hindcast import baselines
from sim.hindcast.agent_forecasts import AgentHindcast
from sim.hindcast.conditional_forecasts import Forecast, ForecastOrigin, Progress, facts_of, forecast_origins, forecasts
from sim.hindcast.conflict_outcomes import BASE_RATE, FROM_THE_EVE, Fight, ends_scored, fights_of
from sim.hindcast.hindsight import has_hindsight, without_hindsight
from sim.hindcast.members import Membership, membership, score_positions
from sim.hindcast.questions import Question
from sim.hindcast.scores import ReliabilityBin, Scores, bands, scored
from sim.hindcast.unconditional_forecasts import FreeHistoryForecast, forecast_free_history
from sim.history.recorded_decisions import ANSWERS, MISSION, WORDS, Occasion
from sim.scenario.build import Start

FROM_FREE_HISTORY = "simulation, from free history"
WITH_HINDSIGHT = "simulation, with hindsight inputs"
PLAIN_FACTS, ALWAYS_WORDS = "plain facts of the day", "always words"
SAME_FOR_ALL = (BASE_RATE, ALWAYS_WORDS)
"""Baseline models that give every crisis the same forecast."""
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
    """Scores for conflict outcomes, where these are coded: without hindsight inputs (`sim.hindcast.hindsight`), the base rate,
    and with those inputs if the scenario has any."""
    fights: tuple[Fight, ...]
    """The forecast for each of those conflicts, without hindsight inputs."""
    membership: Membership
    bands_of_appeals: tuple[ReliabilityBin, ...]
    """Reliability bins of the simulation's appeal forecasts from the forecast origin."""
    bands: tuple[ReliabilityBin, ...]
    """Reliability bins of the response forecasts. Each pair of question and possible response is one observation."""
    agents: AgentHindcast | None = None
    """How the user's agents forecast the same crises."""


def hindcast(
    start: Start,
    occasions: Sequence[Occasion],
    questions: Sequence[Question],
    seeds: range,
    jobs: int,
    origin: Start | None = None,
    progress: Progress = lambda _done, _of, _what: None,
) -> Hindcast:
    """Forecast every question from its forecast origin and from free history, and score the forecasts against baseline models.

    Args:
        start: The built scenario.
        occasions: The historical record, replayed up to each forecast origin.
        questions: The crises to forecast, sorted by day.
        seeds: One run per seed for each forecast.
        jobs: Number of threads.
        origin: Where free history begins, such as a later day from `sim.history.replay_record.as_recorded`. Defaults to `start`.
        progress: Called as work completes.
    """
    found = forecast_origins(start, occasions, questions)
    made = forecasts(found, start.setting, seeds, jobs, progress)
    whole = forecast_free_history(origin or start, found, seeds, jobs, progress)
    outcomes = np.array([question.occasion.answer for question in questions])
    facts, groups = np.array([facts_of(eve) for eve in found]), [question.id for question in questions]
    chances = np.array([one.answers for one in made])
    has_alliance = bool(outcomes.any()) or any(eve.can_ask for eve in found)
    answers = [
        scored(name, given, outcomes, MORE_THAN_WORDS, groups, name not in SAME_FOR_ALL)
        for name, given in (
            (FROM_THE_EVE, chances),
            (from_where(origin), whole.answers),
            (BASE_RATE, baselines.base_rate(outcomes, len(ANSWERS), groups)),
            (PLAIN_FACTS, baselines.from_facts(facts, outcomes, len(ANSWERS), groups)),
            (ALWAYS_WORDS, baselines.always(WORDS, len(outcomes), len(ANSWERS))),
        )
        if has_alliance
    ]
    of_appeals, bands_of_appeals = appeals_scored(found, made, whole, facts, from_where(origin))
    of_stands, unseen = score_positions(found, start, BASE_RATE, FROM_THE_EVE)
    fights, as_written = fights_of(made), ()
    if fights and has_hindsight(start):
        as_written = (ends_scored(fights)[0]._replace(name=WITH_HINDSIGHT),)
        blind, ended = without_hindsight(start), [question for question in questions if question.occasion.ended]
        fights = fights_of(forecasts(forecast_origins(blind, occasions, ended), blind.setting, seeds, jobs, progress))
    return Hindcast(
        forecasts=tuple(made),
        answers=tuple(answers),
        appeals=of_appeals,
        stands=of_stands,
        stands_unseen=unseen,
        ends=(*ends_scored(fights), *as_written),
        fights=fights,
        membership=membership(start, occasions, whole.members, seeds),
        bands=tuple(bands(chances.ravel(), np.eye(len(ANSWERS))[outcomes].ravel() > 0)) if has_alliance else (),
        bands_of_appeals=bands_of_appeals,
    )


def from_where(origin: Start | None) -> str:
    """Return the label of the complete-run forecasts. It names the day on which they begin if that is not the first day."""
    now = None if origin is None else origin.space.world.now[0]
    if now is None or now.day == now.first_day:
        return FROM_FREE_HISTORY
    return f"simulation, as recorded until {date.fromordinal(int(now.day))}"


def appeals_scored(
    found: Sequence[ForecastOrigin], made: Sequence[Forecast], whole: FreeHistoryForecast, facts: np.ndarray, whence: str
) -> tuple[tuple[Scores, ...], tuple[ReliabilityBin, ...]]:
    """Return the scores and reliability bins for whether targets that could appeal did so."""
    rows = [place for place, one in enumerate(made) if one.appeal is not None]
    asked = np.array([found[place].asked for place in rows], int)
    if len(set(asked.tolist())) < 2:
        return (), ()
    groups = [found[place].question.id for place in rows]
    from_eve = np.array([made[place].appeal for place in rows], float)
    scores = [
        scored(name, given, asked, (ASKED,), groups, name not in SAME_FOR_ALL)
        for name, given in (
            (FROM_THE_EVE, both(from_eve)),
            (whence, both(whole.appeals[rows])),
            (BASE_RATE, baselines.base_rate(asked, 2, groups)),
            (PLAIN_FACTS, baselines.from_facts(facts[rows], asked, 2, groups)),
        )
    ]
    return tuple(scores), tuple(bands(from_eve, asked == ASKED))


def both(yes: np.ndarray) -> np.ndarray:
    """Return the probabilities of no and yes as two columns."""
    return np.column_stack([1.0 - yes, yes])
