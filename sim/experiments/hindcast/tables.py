"""Format a hindcast as readable tables and as JSON-compatible values."""

import math
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

import numpy as np

from sim.experiments.formatting.numbers import fixed, humanise
from sim.experiments.formatting.tables import Block
from sim.experiments.hindcast.agent_forecasts import AgentHindcast
from sim.experiments.hindcast.alliances import RARE, AllianceHindcast
from sim.experiments.hindcast.conflict_outcomes import LONGEST, Fight
from sim.experiments.hindcast.members import STEP, Membership
from sim.experiments.hindcast.questions import FEWEST
from sim.experiments.hindcast.runner import Hindcast
from sim.experiments.hindcast.scores import PairedScores, Panel, ReliabilityBin, Scores, factors, verdict_on
from sim.rules.vocab.number_format import percent
from sim.rules.vocab.theatre import OUTCOMES
from sim.scenario.record.recorded_decisions import ANSWERS
from sim.utils.intervals import Estimate, estimate_to_dict

SCORES_NOTE = (
    "Log: mean of -ln of the probability given to the actual outcome. Brier: squared error, 0 to 2. Lower is "
    "better for both. Hit: how often the likeliest outcome occurred. Ranking: probability that a positive case "
    "got a higher forecast than a negative one. Intervals are over crises; a difference within them is noise. "
    "The shipped records are model-labelled."
)
BANDS_NOTE = "Forecast probabilities against observed frequencies. For a well-calibrated forecast the two are equal."
LABELS = {
    "simulation, as recorded until the eve": "simulation, from the forecast origin",
    "plain facts of the day": "regression on the facts of the day",
    "plain facts of the others": "regression on the other cases",
    "simulation, as it is": "simulation, unadjusted",
    "simulation, level set on the others": "simulation, level fitted to the others",
    "fitted weights, left out": "fitted weights, held out",
    "weights as believed, left out": "prior weights, held out",
    "base rate, left out": "base rate, held out",
}
"""Table labels of forecasters. Their names stay as they are in JSON output, where programs select by them."""
QUESTIONS = {"answers": "response", "usual": "response (armed, unrest)", "appeals": "appeal", "stands": "position", "ends": "end"}
"""Table labels of `PairedScores.question`."""


def blocks(found: Hindcast) -> list[Block]:
    """Return all tables of a hindcast, with the scores first."""
    made = [agents_block(found.agents)] if found.agents else []
    made += [scores_block("How the organisation responded", found.answers)] if found.answers else []
    if found.appeals:
        note = "Where the target had an organisation to turn to; scores as above."
        made.append(scores_block("Whether the target asked for help", found.appeals, note))
    if found.stands:
        silent = f" {found.stands_unseen} of them had no matching vote; the base rate is used for those."
        note = (
            "Cases in which a source reports an individual member's position. Each is forecast from the day before the "
            f"crisis, for the measure that the position concerns.{silent if found.stands_unseen else ''}"
        )
        made.append(scores_block("Whether a member supported help", found.stands, note))
    if found.ends:
        note = (
            "Outcomes: held, settled, front frozen, territory lost or government fallen. Ranking: the last two against "
            "the others. The forecasts ignore `cause`, `loyalty`, `fire` and `enough`, which only hindsight supplies."
        )
        made.append(scores_block("How the conflict ended", found.ends, note))
    made += [differences_block(found.differences, "from the forecast origin")] if found.differences else []
    made += [fights_block(found.fights)] if found.fights else []
    if found.membership.concerned().size:
        made.append(membership_block(found.membership))
    if found.bands:
        made.append(bands_block("Reliability of response forecasts", found.bands))
    if found.bands_of_appeals:
        made.append(bands_block("Reliability of appeal forecasts", found.bands_of_appeals))
    return [*made, questions_block(found), sizes_block(found)] if found.answers else made


def agents_block(found: AgentHindcast) -> Block:
    """Return the paired comparison of the user's agents with the built-in judgement."""
    rows = [
        (one.question, one.score, str(one.change.n), fixed(one.built_in, 3), fixed(one.own, 3), _change(one.change), one.verdict)
        for one in found.comparisons
    ]
    note = (
        f"{found.label} against the built-in judgement, from each forecast origin, with the same seeds. Lower scores are better; "
        "the interval of the difference is over crises. Only responses and appeals are forecast with your agents: the tables "
        "below show them in the row that has their name, and the built-in judgement everywhere else."
    )
    head = ("question", "score", "crises", "built-in", "yours", "difference", "yours is")
    return Block("Do your agents forecast better?", note, head, rows, texts=(0, 1, 6))


def differences_block(differences: Sequence[PairedScores], simulation: str) -> Block:
    """Return the simulation's log score minus that of each baseline model. `simulation` says which of its rows is meant."""
    rows = [
        (QUESTIONS[one.question], LABELS.get(one.baseline, one.baseline), one.fitted_on, _change(one.log), verdict_on(one.log))
        for one in differences
    ]
    note = (
        f"The log score of the simulation, {simulation}, minus that of each baseline model: negative favours the simulation. "
        "The 95 % interval is a bootstrap over the same crises. No baseline is fitted on the case that it forecasts."
    )
    if any("training" in one.fitted_on for one in differences):
        note += " Training cases are those of the scenario's own records, on which its weights were set."
    head = ("question", "baseline", "fitted on", "difference", "simulation is")
    return Block("Does the simulation beat the baseline models?", note, head, rows, texts=(0, 1, 2, 4))


def _change(change: Estimate) -> str:
    return f"{change.value:+z.3f} ({change.low:+z.3f} to {change.high:+z.3f})"


def alliance_blocks(found: AllianceHindcast) -> list[Block]:
    """Return the score tables for other organisations and a table with one row per organisation."""
    made = [scores_block("How other organisations responded", found.every)]
    if found.usual:
        note = f"Without {', '.join(RARE[:-1])} and {RARE[-1]}; scores as above."
        made.append(scores_block("The same, for armed conflicts and unrest only", found.usual, note))
    if found.appeals:
        made.append(scores_block("Whether the target asked them for help", found.appeals, "Scores as above."))
    made.append(differences_block(found.differences, "unadjusted"))
    made.append(bands_block("Reliability of response forecasts", found.bands))
    rows = []
    for name in dict.fromkeys(case.organisation for case in found.cases):
        own = [place for place, case in enumerate(found.cases) if case.organisation == name]
        came = np.bincount([found.cases[place].answer for place in own], minlength=len(ANSWERS))
        shown = found.chances[own].sum(axis=0)
        rows.append((name, str(len(own)), *(f"{one} ({other:.1f})" for one, other in zip(came, shown, strict=True))))
    note = "How often each response occurred and, in brackets, how often the simulation expected it."
    return [*made, Block("Results by organisation", note, ("organisation", "cases", *ANSWERS), rows)]


def scores_block(title: str, scores: Iterable[Scores], note: str = SCORES_NOTE) -> Block:
    """Return a table with one row per forecaster."""
    rows = [
        (LABELS.get(one.name, one.name), str(one.log.n), cell(one.log), cell(one.brier), hundredths(one.hit), cell(one.ranking))
        for one in scores
    ]
    return Block(title, note, ("forecast", "questions", "log", "Brier", "hit", "ranking"), rows)


def membership_block(found: Membership) -> Block:
    """Return a table with one row per state that was a member in the record or in the runs."""
    rows = []
    for place in found.concerned():
        cells = (
            f"{'in' if was else 'out'} {100 * free:.0f}/{100 * ahead:.0f}"
            for was, free, ahead in zip(found.recorded[:, place], found.free[:, place], found.ahead[:, place], strict=True)
        )
        rows.append((found.states[place], *cells))
    note = (
        "At the end of each year: the recorded status, then the share of runs in which the state was a member, in "
        f"freely simulated history and in history as recorded until {STEP} years earlier. The mean errors are "
        f"{100 * found.error(found.free):.1f} and {100 * found.error(found.ahead):.1f} percentage points."
    )
    return Block("Membership", note, ("state", *map(str, found.years)), rows)


def bands_block(title: str, bands: Iterable[ReliabilityBin]) -> Block:
    """Return a table with one row per reliability bin."""
    rows = [
        (f"{percent(band.low)} to {percent(band.high)}", percent(band.shown), hundredths(band.came), str(band.came.n))
        for band in bands
    ]
    return Block(title, BANDS_NOTE, ("probability", "mean", "observed", "forecasts"), rows)


def questions_block(found: Hindcast) -> Block:
    """Return a table with one row per question: the recorded outcome and the forecast from its origin."""
    rows = []
    for one in found.forecasts:
        occasion = one.eve.question.occasion
        shares = (percent(chance) if chance else "-" for chance in one.answers)
        asked = "no alliance" if one.appeal is None else percent(one.appeal)
        rows.append((occasion.id, "yes" if one.eve.asked else "no", asked, ANSWERS[occasion.answer], *shares))
    note = "The recorded outcome, and the share of runs from the forecast origin with each outcome."
    return Block("Results by crisis", note, ("crisis", "asked", "forecast", "answer", *ANSWERS), rows, texts=(0, 1, 3))


def calibration(found: Hindcast) -> list[Panel]:
    """Return the reliability diagram's panels for responses and appeals."""
    panels = [Panel("Responses", found.bands), Panel("Appeals", found.bands_of_appeals)]
    return [panel for panel in panels if panel.bands]


def fights_block(fights: Sequence[Fight]) -> Block:
    """Return a table with one row per conflict: the recorded outcome and the share of runs with each outcome."""
    rows = [
        (
            one.id,
            humanise(OUTCOMES[one.ended]),
            *(percent(share) if share else "-" for share in (*one.shares[1:], one.shares[0])),
        )
        for one in fights
    ]
    right, guessed = (np.mean([getattr(one, name) for one in fights]) for name in ("right", "guessed"))
    note = (
        f"On average {percent(right)} of the runs ended as history did; the base rate is "
        f"right in {percent(guessed)}. The last column is the share still being fought after {LONGEST} years."
    )
    return Block("Results by conflict", note, ("crisis", "ended", *map(humanise, OUTCOMES[1:]), "ongoing"), rows, texts=(0, 1))


def sizes_block(found: Hindcast) -> Block:
    """Return a table of response delays and troop numbers, with one row per crisis whose response has a known date."""
    rows, waits, forces = [], [], []
    for one in found.forecasts:
        occasion = one.eve.question.occasion
        if occasion.decided is not None and occasion.answer:
            days = max(0, occasion.decided.toordinal() - one.eve.question.day)
            waits.append((days, one.days))
            forces += [(occasion.troops, one.troops)] if occasion.troops else []
            sent = f"{occasion.troops:,.0f}" if occasion.troops else "-"
            rows.append((occasion.id, str(days), middle(one.days), sent, middle(one.troops)))
    note = "Median and, in brackets, the 10th and 90th percentiles of the runs with a response, or with troops."
    note += off_by("Days", waits) + off_by("Troops", forces)
    return Block("Response time and troop numbers", note, ("crisis", "days", "forecast", "troops", "forecast of troops"), rows)


def off_by(what: str, sizes: Sequence[tuple[float, Sequence[float]]]) -> str:
    """Return a sentence comparing the error of the median run with a baseline's, or "" for fewer than `FEWEST` sizes."""
    told = [(was, float(np.median(runs))) for was, runs in sizes if runs]
    if len(told) < FEWEST:
        return ""
    own, rival = (cell(one) for one in factors(*np.array(told).T))
    return f" {what} are off by a factor of {own}; the median of the other crises is off by {rival}."


def middle(values: Sequence[float]) -> str:
    """Format the median with the 10th and 90th percentiles, or a dash if there are no values."""
    if not values:
        return "-"
    low, half, high = np.quantile(values, [0.1, 0.5, 0.9])
    return f"{half:,.0f} [{low:,.0f}, {high:,.0f}]"


def cell(estimate: Estimate) -> str:
    """Format an estimate with its interval, or a dash if it is NaN."""
    if math.isnan(estimate.value):
        return "-"
    return f"{fixed(estimate.value, 2)} [{fixed(estimate.low, 2)}, {fixed(estimate.high, 2)}]"


def hundredths(estimate: Estimate) -> str:
    """Format a share and its interval as percentages."""
    return f"{percent(estimate.value)} [{100 * estimate.low:.0f}, {100 * estimate.high:.0f}]"


def as_values(found: Hindcast) -> dict[str, Any]:
    """Return a hindcast as JSON-compatible values."""
    questions = [
        {
            "id": one.eve.question.id,
            "event": one.eve.question.occasion.event,
            "from": date.fromordinal(one.eve.question.day).isoformat(),
            "answer": ANSWERS[one.eve.question.occasion.answer],
            "forecast": dict(zip(ANSWERS, map(float, one.answers), strict=True)),
            "asked": one.eve.asked,
            "appeal": one.appeal,
        }
        for one in found.forecasts
    ]
    return {
        **({"agents": found.agents.as_values()} if found.agents else {}),
        "questions": questions,
        "answers": [scores_as_values(one) for one in found.answers],
        "appeals": [scores_as_values(one) for one in found.appeals],
        "ends": [scores_as_values(one) for one in found.ends],
        "fights": [
            {"id": one.id, "ended": OUTCOMES[one.ended], "forecast": dict(zip(OUTCOMES, map(float, one.shares), strict=True))}
            for one in found.fights
        ],
        "stands": [scores_as_values(one) for one in found.stands],
        "differences": [scores_as_values(one) for one in found.differences],
        "membership": {
            "states": list(found.membership.states),
            "years": list(found.membership.years),
            "recorded": found.membership.recorded.tolist(),
            "free": found.membership.free.tolist(),
            "as_recorded_until_before": found.membership.ahead.tolist(),
        },
    }


def alliances_as_values(found: AllianceHindcast) -> dict[str, Any]:
    """Return a hindcast of other organisations as JSON-compatible values."""
    return {
        "occasions": [
            {"id": case.id, "answer": ANSWERS[case.answer], "forecast": dict(zip(ANSWERS, map(float, row), strict=True))}
            for case, row in zip(found.cases, found.chances, strict=True)
        ],
        "answers": [scores_as_values(one) for one in found.every],
        "appeals": [scores_as_values(one) for one in found.appeals],
        "differences": [scores_as_values(one) for one in found.differences],
    }


def scores_as_values(scores: Scores | PairedScores) -> dict[str, Any]:
    """Return scores or their differences as JSON-compatible values, with None for missing numbers."""
    return {name: one if isinstance(one, str) else estimate_to_dict(one) for name, one in scores._asdict().items()}


def forecasts_by_id(found: Hindcast) -> dict[str, Sequence[float]]:
    """Return the probability of each of `ANSWERS` by record id, for external scoring scripts."""
    return {one.eve.question.id: rounded(one.answers) for one in found.forecasts}


def alliance_forecasts_by_id(found: AllianceHindcast) -> dict[str, Sequence[float]]:
    """Return the probability of each of `ANSWERS` by case id, for other organisations."""
    return {case.id: rounded(row) for case, row in zip(found.cases, found.chances, strict=True)}


def rounded(chances: np.ndarray) -> list[float]:
    """Round probabilities to six decimals for output."""
    return [round(float(chance), 6) for chance in chances]
