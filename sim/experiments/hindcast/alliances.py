"""Hindcast the cases of other organisations, each in a minimal scenario built only from the facts coded for its date.

The record of other alliances codes the actors, the intensity and clarity of the incident, the leading power and the decision
rule. It has no affinities, public opinion or member lists. Each scenario therefore contains the target, the leading power, the
attacker (if it was a state) and a few generic members. Values that are not coded take a default (`MIDDLING`) or follow one rule
for all cases. Appeals, law and voting use the ordinary engine.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from sim.experiments.batch.errors import BatchError
from sim.experiments.hindcast import baselines
from sim.experiments.hindcast.appeal_model import ASKING, weights_without
from sim.experiments.hindcast.cases import KINDS, Case
from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin, Progress, count_outcomes, origin_without_record
from sim.experiments.hindcast.questions import Question
from sim.experiments.hindcast.scores import (
    Baseline,
    PairedScores,
    ReliabilityBin,
    ScoredQuestion,
    Scores,
    bands,
    score_question,
    scored,
)
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import KM_A_DEGREE
from sim.scenario.build import Start, build
from sim.scenario.load import load_generated
from sim.scenario.reader.formats import FORMAT
from sim.scenario.record.recorded_decisions import MISSION, Occasion

FIRST, EVENT = "2000-01-01", "2000-03-01"
OTHERS = ("MEA", "MEB", "MEC")
"""Generic members added to the target and the leading power."""
FORCES = 500_000
"""Total troops of all members. The record has only their shares, so every war here is one between large armies."""
MIDDLING = {
    "population": 20_000_000,
    "gdp": 100_000_000_000,
    "democracy": 0.5,
    "stability": 0.5,
    "readiness": 0.3,
    "opinion": 0.55,
}
"""Default attributes of a state for which nothing is coded."""
AMONG_MEMBERS, TO_A_CLIENT = 0.3, 0.4
"""Affinity between two members, and the increase for full dependence on the leading power."""
TO_THE_AUTHOR, OTHERS_TO_THE_AUTHOR = -0.6, -0.1
"""Affinity of the target, and of the other members, towards an external attacker."""
OF_AN_ATTACKER = 2.0
"""Size of an external attacker's forces at full intensity, as a multiple of `FORCES`. A hard attack implies a strong attacker."""
BUSY = 0.5
"""Share of the leading power's forces that a conflict elsewhere ties down."""
LADDER = ["consultation", "statement", "mediation", "mission", "aid", "peacekeepers", "force", "defence", "suspension"]
"""Instruments available to the organisation: every form of help, and suspension of a member."""
INTO_HOME_AFFAIRS = 1991
"""First year in which organisations may act in members' internal affairs.

Precedents: the Santiago Commitment of American states against coups, the West African intervention in Liberia, and the Agenda for
Peace. Before that, charters forbade it (Arab League article 8, African Unity article 3, American States article 15).
"""
WORDS = ["consultation", "statement"]
BETWEEN_MEMBERS = ["mediation", "mission"]
ARMS = ["aid", "peacekeepers", "force", "defence"]
GOOD_OFFICES = ["statement", "mediation"]
"""Instruments that a secretary general may use without a request. Nearly every charter allows these."""
RARE = ("coup", "terror", "disaster")
"""Crisis kinds that are rare in the focus alliance's record. Scores are also reported without them."""

FAINT = 0.03
"""Added to a probability before taking its logarithm: an outcome not seen in a few hundred runs is still possible."""
SMALL_WORLDS, LEVELLED = "simulation, as it is", "simulation, level set on the others"
OTHERS_RATE, OTHERS_FACTS = "base rate of the others", "plain facts of the others"


def small_world(case: Case) -> dict[str, Any]:
    """Return the scenario document of a case: its states, its organisation and its single event."""
    leader, author = str(case.leader["state"]), case.author
    members = list(dict.fromkeys([case.target, leader, *OTHERS]))
    is_outsider = author is not None and not case.cause["author_is_member"]
    if author is not None and author not in members and not is_outsider:
        members.append(author)
    away = case.leader["distance_km"] / KM_A_DEGREE
    places = {name: away / 2 for name in members} | {case.target: 0.0, leader: away if leader != case.target else 0.0}
    if author is not None:
        places.setdefault(author, 5.0)
        places[author] = min(places[author], 5.0)
    rest = (1.0 - case.leader_share) / (len(members) - 1)
    states = {
        name: {
            "name": name,
            "capital": {"name": name, "at": [round(min(longitude, 179.0), 2), 0.0]},
            "active_military": round(FORCES * (case.leader_share if name == leader else rest)),
            **MIDDLING,
        }
        for name, longitude in places.items()
    }
    if is_outsider and author is not None:
        states[author]["active_military"] = round(FORCES * OF_AN_ATTACKER * case.cause["intensity"])
    if case.leader["engaged_elsewhere"]:
        states[leader]["engaged"] = BUSY
    return {
        "format": FORMAT,
        "id": "case",
        "title": case.id,
        "span": {"from": FIRST, "to": "2002-12-31"},
        "focus": "PACT",
        "states": states,
        "pairs": dict(_pairs(case, members, author if is_outsider else None)),
        "organisations": {"PACT": _organisation(case, leader, members)},
        "events": {"it": {"at": EVENT, "crisis": _crisis(case, author)}},
    }


def _pairs(case: Case, members: list[str], outsider: str | None) -> Iterable[tuple[str, dict[str, float]]]:
    """Yield bilateral relations by one rule: members are friendly, clients more so, and an external attacker is disliked."""
    leader, depends = str(case.leader["state"]), float(case.leader["dependence"])
    for place, first in enumerate(members):
        for second in members[place + 1 :]:
            pair = {"affinity": AMONG_MEMBERS}
            if {first, second} == {case.target, leader}:
                pair["affinity"] = round(AMONG_MEMBERS + TO_A_CLIENT * depends, 2)
                pair["dependence" if first == case.target else "dependence_back"] = depends
            elif case.author in (first, second) and case.target in (first, second):
                pair["affinity"] = TO_THE_AUTHOR
            yield f"{first}-{second}", pair
        if outsider is not None and first != outsider:
            yield f"{first}-{outsider}", {"affinity": TO_THE_AUTHOR if first == case.target else OTHERS_TO_THE_AUTHOR}


def _organisation(case: Case, leader: str, members: list[str]) -> dict[str, Any]:
    """Return an alliance with the full set of instruments that acts on the victim's request by the recorded decision rule."""
    return {
        "name": case.organisation,
        "kind": "alliance",
        "leading": leader,
        "chair": leader,
        "members": {name: {"signed_force": True} for name in members},
        "charter": {
            "ladder": LADDER,
            "in_case_of": {
                # The victim of an external attack wants no observers; a conflict between members also allows mediation and a
                # mission.
                "attack": [*WORDS, *(BETWEEN_MEMBERS if case.cause["author_is_member"] else ()), *ARMS],
                # Allowing troops would promise them, and the record codes no such promise for disputed land. As in the
                # CSTO, the CIS and NATO, the council must first rule that it is an attack.
                "border": [*WORDS, "aid"],
                "quarrel": "force",  # observers can be placed between members
                "otherwise": "force",
                "revolt": "force" if case.year >= INTO_HOME_AFFAIRS else "statement",
                "disaster": "aid",  # a standing disaster relief force is the exception
                "coup": [*GOOD_OFFICES, "suspension"] if case.year >= INTO_HOME_AFFAIRS else ["statement"],
            },
            # Organisations that might not act in internal affairs found a foreign hand in them.
            "contestable": ["border", "revolt"],
            "needs": "request",
            "votes": {"default": {"rule": case.rule, "without": "parties"}},
            "organs": {"secretary": {"months": 60, "may": GOOD_OFFICES}},
        },
    }


def perceived_intensity(case: Case) -> float:
    """Return the intensity (0 to 1) as perceived by the government that must decide whether to appeal.

    The record codes what has already happened, which understates a threat. Massed forces therefore count as half of the attack
    that they could make.
    """
    coded = float(case.cause["intensity"])
    return 0.5 + 0.5 * coded if case.cause["kind"] == "threat" else coded


def _crisis(case: Case, author: str | None) -> dict[str, Any]:
    """Return the crisis of the single event. The record uses the same scales as scripted crises."""
    kind = str(case.cause["kind"])
    crisis = {
        "kind": kind if kind in kinds.CRISIS_KINDS else KINDS[kind],
        "target": case.target,
        "intensity": perceived_intensity(case),
        "external": case.cause["external"],
        "clarity": case.cause["clarity"],
        "treaty_territory": case.on_treaty_territory,
        "delimited": not case.disputed_land,
    }
    return crisis | ({} if author is None else {"aggressor": author})


def origin_of_case(case: Case, parameters: np.ndarray) -> tuple[Start, ForecastOrigin]:
    """Build the scenario of a case with the given parameter row; return it and its forecast origin."""
    start = build(load_generated(json.dumps(small_world(case)), case.id))
    start.setting.parameters[:] = parameters
    occasion = Occasion(
        id=case.id,
        event="it",
        type="crisis",
        first=start.scenario.events["it"].at,  # type: ignore[arg-type]
        end=None,
        targets=(case.target,),
        asked_by=() if case.asked_for == "none" else (case.target,),
        outcome=case.outcome,
        decided=None,
    )
    question = Question(occasion, start.names.event("it"), occasion.first.toordinal())
    return start, origin_without_record(start, question)


@dataclass(frozen=True)
class AllianceHindcast:
    """Results of a hindcast of other organisations."""

    cases: tuple[Case, ...]
    chances: np.ndarray
    """Probability of each of `ANSWERS`, one row per case: shares of runs, recalibrated on the other organisations."""
    every: tuple[Scores, ...]
    usual: tuple[Scores, ...]
    """Scores without the crisis kinds that are rare for the focus organisation (`RARE`)."""
    appeals: tuple[Scores, ...]
    """Scores for whether the target appealed, where it could. After a coup there is no government entitled to appeal."""
    bands: tuple[ReliabilityBin, ...]
    """Reliability bins of the response forecasts."""
    differences: tuple[PairedScores, ...]
    """The unadjusted simulation minus each baseline model. `question` is `answers`, `usual` or `appeals`."""


def forecast_alliances(
    asked_about: Sequence[Case], known: Sequence[Case], parameters: np.ndarray, seeds: range, progress: Progress
) -> AllianceHindcast:
    """Forecast each case in its own scenario and score it against baseline models fitted only to other organisations.

    Args:
        asked_about: The cases to score.
        known: Further cases used for fitting but not scored.
        parameters: The parameter row used in every scenario.
        seeds: One run per seed and case.
        progress: Called after each case.

    Raises:
        BatchError: An organisation has no cases of other organisations and other crises to be fitted on.
    """
    ids = {case.id for case in asked_about}
    cases = [*asked_about, *(case for case in known if case.id not in ids)]
    organisations, crises = [case.organisation for case in cases], [case.crisis for case in cases]
    alone = next((own for own, others in baselines.folds(organisations, crises) if not others.any()), None)
    if alone is not None:
        raise BatchError(
            f"{cases[int(alone.argmax())].organisation} is forecast from what other organisations did in other crises, "
            "and there are no such cases: add some to the file, or name a scenario with a record of them, such as "
            "real-timeline"
        )
    has_asked = np.array([case.asked_for != "none" for case in cases], int)
    made = [origin_of_case(case, parameters) for case in cases]
    settings, eves = [start.setting for start, _ in made], [eve for _, eve in made]
    rows, asking = [], []
    for eve, setting, weights in zip(
        eves, settings, weights_without(eves, settings, has_asked, organisations, crises), strict=True
    ):
        for one, weight in zip(ASKING, weights, strict=True):
            setting.parameters[one.name] = weight
        answers, asked = count_outcomes(eve, setting, seeds)
        rows.append(answers)
        asking.append(asked)
        progress(len(rows), len(cases), "occasions")
    chances, outcomes, wants = np.array(rows), np.array([case.answer for case in cases]), np.array(asking)
    shown = np.array([case.id in ids for case in cases])
    usual = shown & np.array([case.cause["kind"] not in RARE for case in cases])
    could_ask = shown & np.array([eve.can_ask for eve in eves])
    told = recalibrate(chances, outcomes, organisations, crises)[shown]
    every, of_usual, appeals = (
        score_with_baselines(question, cases, forecasts, recorded, mask) if mask.sum() >= least else ScoredQuestion()
        for question, forecasts, recorded, mask, least in (
            ("answers", chances, outcomes, shown, 1),
            ("usual", chances, outcomes, usual, 2),
            ("appeals", np.column_stack([1.0 - wants, wants]), has_asked, could_ask, 1),
        )
    )
    return AllianceHindcast(
        tuple(asked_about),
        told,
        every.scores,
        of_usual.scores,
        appeals.scores,
        tuple(bands(told.ravel(), np.eye(told.shape[1])[outcomes[shown]].ravel() > 0)),
        (*every.differences, *of_usual.differences, *appeals.differences),
    )


def recalibrate(chances: np.ndarray, outcomes: np.ndarray, organisations: Sequence[str], crises: Sequence[str]) -> np.ndarray:
    """Recalibrate the simulation's forecasts for each organisation on the outcomes of all other organisations.

    The model's weights describe one alliance of neighbours under one great power. How often councils in general issue statements,
    send help or do nothing, and how confident a forecast can be, is learned from the others, with the same regression and
    regularisation as the covariate baseline. No data of the organisation itself is used.
    """
    return baselines.from_facts(np.log(chances + FAINT), outcomes, chances.shape[1], organisations, crises)


def score_with_baselines(
    question: str, cases: Sequence[Case], chances: np.ndarray, outcomes: np.ndarray, shown: np.ndarray
) -> ScoredQuestion:
    """Score the forecasts and the baseline models on the cases in the mask `shown`.

    Baselines are fitted on the cases of the other organisations, as the simulation's weights of an appeal are.
    """
    answers = chances.shape[1]
    organisations, crises = [case.organisation for case in cases], [case.crisis for case in cases]
    facts = np.array([case.facts() for case in cases])
    yes = range(MISSION, answers) if answers > MISSION else (1,)
    groups = [crisis for crisis, is_shown in zip(crises, shown, strict=True) if is_shown]
    rates = baselines.base_rate(outcomes, answers, organisations, crises)[shown]
    regression = baselines.from_facts(facts, outcomes, answers, organisations, crises)[shown]
    source = "the other organisations"
    models = [Baseline(OTHERS_RATE, rates, source, is_constant=True), Baseline(OTHERS_FACTS, regression, source)]
    result = score_question(question, {SMALL_WORLDS: chances[shown]}, models, outcomes[shown], yes, groups)
    levelled = scored(LEVELLED, recalibrate(chances, outcomes, organisations, crises)[shown], outcomes[shown], yes, groups)
    return result._replace(scores=(levelled, *result.scores))
