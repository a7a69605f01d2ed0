"""Explain a decision: each vote with its probability and utility terms, the deciding article, and what would flip the vote."""

import math
from typing import NamedTuple

import numpy as np

from sim.narration.claims import Claim, case_name, motive_name
from sim.narration.motions import describe_motion, holdout_of
from sim.narration.names import date_text, display_name
from sim.narration.positions.motives import AIMS, MOTIVES
from sim.narration.positions.reasons import Parties, reason_for
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate

SURE = 0.995
"""Probabilities are capped at this value so that their logits stay finite."""


def weight_of_aims(utility: float, yes: float) -> float:
    """Return the term (logits) that a state's objectives must add to `utility` for a yes to have the probability `yes`."""
    chance = min(SURE, max(1.0 - SURE, yes))
    return math.log(chance / (1.0 - chance)) - utility


class VoteReason(NamedTuple):
    """One member's vote with its motives, in logits. `reason` is a clause in plain words, or "" if it took no position."""

    state: str
    choice: str
    chosen_by: str
    probability: float
    utility: float
    terms: tuple[tuple[str, float], ...]
    flip: str
    reason: str = ""


def terms_of(vote: np.record, own: str = "", is_ruling: bool = False) -> tuple[tuple[str, float], ...]:
    """Return the named utility terms of a vote, largest in magnitude first. `own` names the motive that an agent added."""
    pairs = [(motive_name(name, is_ruling), float(vote[f"term_{name}"])) for name in kinds.VOTE_TERMS]
    pairs += [(own or "own motive", float(vote["own_motive"]))] if vote["own_motive"] else []
    return tuple(sorted(pairs, key=lambda pair: -abs(pair[1])))


def flip_of(terms: tuple[tuple[str, float], ...], utility: float) -> str:
    """Describe how the strongest term in the vote's direction, other than habit, must change to give even odds."""
    same_way = [(name, value) for name, value in terms if name != "habit" and value * utility > 0.0]
    if not same_way:
        return Message("no single motive decides")
    name, value = same_way[0]
    return Message("even odds with {} at {:+z.2f} instead of {:+.2f}", name, value - utility, value)


def in_plain_words(vote: VoteReason) -> VoteReason:
    """Return a vote with its motives as the window labels them. Their names are keys in JSON, and so cannot change."""
    terms = tuple((MOTIVES[name].label if name in MOTIVES else name, value) for name, value in vote.terms)
    return vote._replace(terms=terms, flip=vote.flip if vote.chosen_by == "agent" else flip_of(terms, vote.utility))


def reasons(ruling: Ruling, names: Names) -> list[VoteReason]:
    """Return the votes of a ruling, least likely supporters first."""
    return _of_those(ruling, names, ruling.votes["choice"] != kinds.NO_CHOICE)


def leanings(ruling: Ruling, names: Names) -> list[VoteReason]:
    """Return the sponsors' estimate of each member's vote on a withdrawn motion, least likely supporters first."""
    counted = (ruling.votes["choice"] == kinds.NO_CHOICE) & (ruling.votes["utility"] != 0.0)
    return _of_those(ruling, names, counted & (ruling.ruling.verdict == kinds.WITHDRAWN))


def _of_those(ruling: Ruling, names: Names, shown: np.ndarray) -> list[VoteReason]:
    """Return the reasons of the members in the mask `shown`, least likely supporters first."""
    found = []
    for index in np.flatnonzero(shown).tolist():
        state = names.states[index]
        motive, agent = names.words("motives", state), names.words("agents", state)
        vote = reason_of(ruling.votes[index], state, motive, agent, bool(ruling.ruling.claim))
        found.append(vote._replace(reason=plain_reason(ruling, index, vote, names, names.language)))
    return sorted(found, key=lambda reason: reason.probability)


def plain_reason(ruling: Ruling, voter: int, vote: VoteReason, names: Names, language: str) -> str:
    """Return the reason for a vote, or for a leaning on a withdrawn motion, as a clause; "" for a member that had no say."""
    if vote.choice in ("absent", "barred"):
        return ""
    if vote.chosen_by in ("agent", kinds.DECIDERS[kinds.BY_PERSON]):
        return translate("its agent decided" if vote.chosen_by == "agent" else "its player decided", language)
    row, is_for = ruling.ruling, vote.utility > 0.0 if vote.choice == "none" else vote.choice == "yes"
    patron = int(ruling.votes["patron"][voter])
    patrons_choice = int(ruling.votes["choice"][patron]) if patron >= 0 else kinds.NO_CHOICE
    parties = Parties(voter, int(row.aggressor), int(row.crisis_kind), int(row.target), patrons_choice)
    return reason_for(ruling.votes[voter], vote.terms, is_for, parties, names, language)


def firmest_objection(ruling: Ruling, names: Names, language: str) -> tuple[int, str] | None:
    """Return the objector whose no weighs most, with its reason: the leading power, or else the least willing. None if none."""
    noes = [vote for vote in reasons(ruling, names) if vote.choice == "no"]
    if not noes:
        return None
    vote = min(noes, key=lambda vote: (names.state(vote.state) not in ruling.votes["patron"], vote.utility))
    return names.state(vote.state), plain_reason(ruling, names.state(vote.state), vote, names, language)


def reason_of(vote: np.record, state: str, motive: str = "", agent: str = "", is_ruling: bool = False) -> VoteReason:
    """Explain one vote. If the government's objectives decided it, they are listed as the first reason.

    `agent` and `motive` are the names of the state's own agent and of its motive, if it has them.
    """
    choice, by = int(vote["choice"]), int(vote["chosen_by"])
    terms, utility, chance = terms_of(vote, motive, is_ruling), float(vote["utility"]), float(vote["probability"])
    if by == kinds.BY_POLICY and agent:
        return VoteReason(state, kinds.CHOICES[choice], "agent", chance, utility, terms, f"{agent} decided, not these motives")
    if by == kinds.BY_POLICY:
        chance = float(choice == kinds.YES)
        weight = weight_of_aims(utility, chance)
        terms, utility = ((AIMS, weight), *terms), utility + weight
    return VoteReason(state, kinds.CHOICES[choice], kinds.DECIDERS[by], chance, utility, terms, flip_of(terms, utility))


def article_of(ruling: Ruling, names: Names) -> str:
    """Return the deciding article as the organisation cites it."""
    row = ruling.ruling
    return names.article(int(row.organisation), int(row.article), int(row.day))


def verdict_words(verdict: str, is_ruling: bool) -> str:
    """Name one of `kinds.VERDICTS`. The claim of a ruling is upheld or rejected."""
    if not is_ruling and verdict == "adopted_limited":
        return translatable("adopted by willing members")
    if not is_ruling or verdict == "withdrawn":
        return display_name(verdict)
    return {"adopted": "upheld", "none": "lapsed"}.get(verdict, f"rejected: {display_name(verdict)}")


def describe_claim(ruling: Ruling, claim: Claim) -> list[str]:
    """Return the lines below the headline of a ruling on a claim: the case, the facts and what follows."""
    troops, verdict = display_name(claim.opens), int(ruling.ruling.verdict)
    if claim.case == "attack":
        claimed, source = "an armed attack, not a border incident", "the parameter ruling_scale"
    else:
        claimed, source = "foreign meddling, not a domestic affair", "the charter's evidence"
    follows = {
        kinds.ADOPTED: f"the claim stands, and the council votes on {troops}",
        kinds.NO_VERDICT: "nothing, because the crisis was over before the vote",
    }.get(verdict, "the case stays as it was, and the council turns to the measures that it allows")
    return [
        f"   claim:   {claimed}, which would make {troops} lawful",
        f"   merits:  {claim.facts} ({source})",
        f"   follows: {follows}",
    ]


def headline(ruling: Ruling, names: Names, article_label: str, motion: str = "") -> str:
    """Summarise a decision in one line: date, organisation, crisis if any, motion (or the text `motion`) and verdict."""
    r = ruling.ruling
    event = ""  # membership changes, amendments and bases have no crisis
    if r.event >= 0 or r.crisis_kind > 0:
        event = (names.events[int(r.event)] if r.event >= 0 else display_name(kinds.CRISIS_KINDS[int(r.crisis_kind)])) + ": "
    if r.reason > 0:
        end = f"inadmissible: {kinds.REASONS[int(r.reason)]}"
    else:
        verdict = verdict_words(kinds.VERDICTS[int(r.verdict)], bool(r.claim))
        end = f"{verdict} ({r.yes} yes, {r.no} no, {r.abstain} abstain, {r.absent} absent)"
    where = names.organisations[int(r.organisation)]
    article = f" [{article_label}]" if article_label else ""
    return f"{date_text(r.day)}  {where}  {event}{motion or describe_motion(r, names.on(r.day))} - {end}{article}"


def as_values(ruling: Ruling, names: Names, article_label: str) -> dict[str, object]:
    """Return a ruling as JSON-compatible values."""
    r = ruling.ruling
    return {
        "serial": int(r.serial),
        "date": date_text(r.day),
        "organisation": names.organisations[int(r.organisation)],
        "event": names.events[int(r.event)] if r.event >= 0 else None,
        "target": names.states[int(r.target)] if r.target >= 0 else None,
        "motion": describe_motion(r, names.on(r.day)),
        "matter": kinds.MATTERS[int(r.matter)],
        "asked": kinds.INSTRUMENTS[int(r.sought)],
        "instrument": kinds.INSTRUMENTS[int(r.instrument)],
        "claim": case_name(r.claim),
        "holdout": holdout_of(r, names),
        "verdict": kinds.VERDICTS[int(r.verdict)],
        "reason": kinds.REASONS[int(r.reason)],
        "article": article_label,
        "votes": [reason._asdict() | {"terms": dict(reason.terms)} for reason in reasons(ruling, names)],
    }
