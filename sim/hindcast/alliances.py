"""Occasions of other organisations: each is forecast in a small world built from nothing but the coded facts of its day.

The record of other alliances knows who did what to whom, how hard and how clearly, who leads, and how decisions are taken. It
knows no affinities, no opinion and no members by name. So the world holds the target, the leading power, who attacked where that
was a state, and a few members without features; what is not coded is middling (`MIDDLING`) or follows one rule for all. Appeal,
law and vote are those of the engine.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from sim.batch.trouble import Trouble
from sim.hindcast import rivals
from sim.hindcast.asking import ASKING, weights_without
from sim.hindcast.cases import KINDS, Case
from sim.hindcast.eves import Eve, Progress, blind, counted
from sim.hindcast.questions import Question
from sim.hindcast.scores import Band, Scores, bands, scored
from sim.history.occasions import MISSION, Occasion
from sim.scenario.build import Start, build
from sim.scenario.load import load_text
from sim.scenario.validate import FORMAT
from sim.words import kinds
from sim.words.theatre import KM_A_DEGREE

FIRST, EVENT = "2000-01-01", "2000-03-01"
OTHERS = ("MEA", "MEB", "MEC")
"""Members without features beside target and leading power."""
FORCES = 500_000
"""Soldiers of all members together: only shares matter."""
MIDDLING = {
    "population": 20_000_000,
    "gdp": 100_000_000_000,
    "democracy": 0.5,
    "stability": 0.5,
    "readiness": 0.3,
    "opinion": 0.55,
}
"""A state of which nothing is coded."""
AMONG_MEMBERS, TO_A_CLIENT = 0.3, 0.4
"""Affinity of two members, and what full dependence on the leading power adds."""
TO_THE_AUTHOR, OTHERS_TO_THE_AUTHOR = -0.6, -0.1
"""Affinity of the target, and of the other members, to the state that attacked it from outside."""
OF_AN_ATTACKER = 2.0
"""Forces of a state that attacks from outside with full intensity, for all those of the members: who strikes hard can."""
BUSY = 0.5
"""Share of the leading power's forces that a fight elsewhere binds."""
LADDER = ["consultation", "statement", "mediation", "mission", "aid", "peacekeepers", "force", "defence", "suspension"]
"""What an organisation may do: everything that helps, and a seat taken away."""
INTO_HOME_AFFAIRS = 1991
"""Year from which organisations act in the home affairs of members: the Santiago Commitment of American states against coups,
West Africa in Liberia, the Agenda for Peace; before, charters forbade it (Arab League 8, African Unity 3, American States 15)."""
WORDS = ["consultation", "statement"]
BETWEEN_MEMBERS = ["mediation", "mission"]
ARMS = ["aid", "peacekeepers", "force", "defence"]
GOOD_OFFICES = ["statement", "mediation"]
"""What a secretary general may do unasked: nearly every charter knows that much."""
RARE = ("coup", "terror", "disaster")
"""Causes that hardly occur in the record of the alliance in focus: reported apart."""

FAINT = 0.03
"""Added to a chance before its logarithm is taken: what did not come in some hundred runs may come."""
SMALL_WORLDS, LEVELLED = "simulation, as it is", "simulation, level set on the others"
OTHERS_RATE, OTHERS_FACTS = "base rate of the others", "plain facts of the others"


def small_world(case: Case) -> dict[str, Any]:
    """The scenario of a case: its states, its organisation and its one event."""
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
            "capital": {"name": name, "latitude": 0.0, "longitude": round(min(longitude, 179.0), 2)},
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
    """Ties by one rule for all: members are friends, clients closer ones, and who attacks from outside is disliked."""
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
    """An alliance that may do everything, at the request of the victim, by the rule of the record."""
    return {
        "name": case.organisation,
        "kind": "alliance",
        "leading": leader,
        "chair": leader,
        "members": {name: {"signed_force": True} for name in members},
        "charter": {
            "ladder": LADDER,
            "in_case_of": {
                # Who is attacked from outside wants no observers; between members somebody goes and looks.
                "attack": [*WORDS, *(BETWEEN_MEMBERS if case.cause["author_is_member"] else ()), *ARMS],
                "quarrel": "force",  # observers stand between members
                "otherwise": "force",
                "revolt": "force" if case.year >= INTO_HOME_AFFAIRS else "statement",
                "disaster": "aid",  # a standing force for that is the exception
                "coup": [*GOOD_OFFICES, "suspension"] if case.year >= INTO_HOME_AFFAIRS else ["statement"],
            },
            "needs": "request",
            "votes": {"default": {"rule": case.rule, "without": "parties"}},
            "organs": {"secretary": {"months": 60, "may": GOOD_OFFICES}},
        },
    }


def felt(case: Case) -> float:
    """How hard a crisis is for who has to decide whether to ask: under a threat hardly a shot has fallen, and all is feared.

    The record codes what has happened (0 to 1); massed forces count as half of the attack that they could make.
    """
    coded = float(case.cause["intensity"])
    return 0.5 + 0.5 * coded if case.cause["kind"] == "threat" else coded


def _crisis(case: Case, author: str | None) -> dict[str, Any]:
    """The one event, on the scales of the record, which are those of scripted crises."""
    kind = str(case.cause["kind"])
    crisis = {
        "kind": kind if kind in kinds.CRISIS_KINDS else KINDS[kind],
        "target": case.target,
        "intensity": felt(case),
        "external": case.cause["external"],
        "clarity": case.cause["clarity"],
        "treaty_territory": case.on_treaty_territory,
        "delimited": not case.disputed_land,
    }
    return crisis | ({} if author is None else {"aggressor": author})


def eve_of(case: Case, parameters: np.ndarray) -> tuple[Start, Eve]:
    """The small world of a case on the evening of its crisis, with the parameters of a setting."""
    start = build(load_text(json.dumps(small_world(case)), case.id))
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
    return start, blind(start, question)


@dataclass(frozen=True)
class OfAlliances:
    """What a hindcast of other organisations finds."""

    cases: tuple[Case, ...]
    chances: np.ndarray
    """The forecast of each of `ANSWERS`, a row a case: the shares of runs, their level set on the other organisations."""
    every: tuple[Scores, ...]
    usual: tuple[Scores, ...]
    """Without the causes that the organisation in focus hardly knows (`RARE`)."""
    appeals: tuple[Scores, ...]
    """Whether the target asked, where there was a government that could: after a coup there is none that the rules would hear."""
    bands: tuple[Band, ...]
    """Whether the chances of answers were true."""


def forecast_alliances(
    asked_about: Sequence[Case], known: Sequence[Case], parameters: np.ndarray, seeds: range, progress: Progress
) -> OfAlliances:
    """Forecast each case in its small world, and score it beside rivals that know the other organisations only.

    `known` are further occasions to learn from, which are not scored. Raises Trouble where there is nobody to learn from.
    """
    ids = {case.id for case in asked_about}
    cases = [*asked_about, *(case for case in known if case.id not in ids)]
    organisations, crises = [case.organisation for case in cases], [case.crisis for case in cases]
    alone = next((own for own, others in rivals.folds(organisations, crises) if not others.any()), None)
    if alone is not None:
        raise Trouble(
            f"{cases[int(alone.argmax())].organisation} is forecast from what other organisations did in other crises, and "
            "there is none: add some to the file, or name a world with a record of them, such as real-timeline"
        )
    has_asked = np.array([case.asked_for != "none" for case in cases], int)
    made = [eve_of(case, parameters) for case in cases]
    settings, eves = [start.setting for start, _ in made], [eve for _, eve in made]
    rows, asking = [], []
    for eve, setting, weights in zip(
        eves, settings, weights_without(eves, settings, has_asked, organisations, crises), strict=True
    ):
        for one, weight in zip(ASKING, weights, strict=True):
            setting.parameters[one.name] = weight
        answers, asked = counted(eve, setting, seeds)
        rows.append(answers)
        asking.append(asked)
        progress(len(rows), len(cases), "occasions")
    chances, outcomes, wants = np.array(rows), np.array([case.answer for case in cases]), np.array(asking)
    shown = np.array([case.id in ids for case in cases])
    usual = shown & np.array([case.cause["kind"] not in RARE for case in cases])
    could_ask = shown & np.array([eve.can_ask for eve in eves])
    told = levelled(chances, outcomes, organisations, crises)[shown]
    return OfAlliances(
        tuple(asked_about),
        told,
        tuple(beside_rivals(cases, chances, outcomes, shown)),
        tuple(beside_rivals(cases, chances, outcomes, usual)) if usual.sum() > 1 else (),
        tuple(beside_rivals(cases, np.column_stack([1.0 - wants, wants]), has_asked, could_ask)) if could_ask.any() else (),
        tuple(bands(told.ravel(), np.eye(told.shape[1])[outcomes[shown]].ravel() > 0)),
    )


def levelled(chances: np.ndarray, outcomes: np.ndarray, organisations: Sequence[str], crises: Sequence[str]) -> np.ndarray:
    """The simulation's forecasts, with what each answer needs to come as often as it does set on all other organisations.

    The weights are those of one alliance of neighbours under one great power. How readily councils in general talk, send or do
    nothing, and how sure one may be of it, is learned from the others: by the regression that turns plain facts into forecasts,
    with the same restraint. Nothing is learned from the organisation itself.
    """
    return rivals.from_facts(np.log(chances + FAINT), outcomes, chances.shape[1], organisations, crises)


def beside_rivals(cases: Sequence[Case], chances: np.ndarray, outcomes: np.ndarray, shown: np.ndarray) -> Iterable[Scores]:
    """Score forecasts, a base rate and plain facts on the cases that are shown; the rivals learn from all others."""
    answers = chances.shape[1]
    organisations, crises = [case.organisation for case in cases], [case.crisis for case in cases]
    facts = np.array([case.facts() for case in cases])
    yes = range(MISSION, answers) if answers > MISSION else (1,)
    groups = [crisis for crisis, is_shown in zip(crises, shown, strict=True) if is_shown]
    for name, given in (
        (LEVELLED, levelled(chances, outcomes, organisations, crises)),
        (SMALL_WORLDS, chances),
        (OTHERS_RATE, rivals.base_rate(outcomes, answers, organisations, crises)),
        (OTHERS_FACTS, rivals.from_facts(facts, outcomes, answers, organisations, crises)),
    ):
        yield scored(name, given[shown], outcomes[shown], yes, groups, name != OTHERS_RATE)
