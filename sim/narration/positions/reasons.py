"""The one reason for a state's position, in words that a person can repeat.

A reason is true of the model: without its motive the state would lean the other way, or the motive is the largest on its side.
Where that motive is the same for every member, the largest one that is about the state takes its place.
"""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.names import state_in_sentence
from sim.narration.positions.motives import MOTIVES
from sim.rules.vocab import deeds, kinds
from sim.rules.world.tables.vote_terms import LEAST_MOTIVE
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

Terms = tuple[tuple[str, float], ...]
"""The motives of a vote in logits, by display name, largest in magnitude first."""
CLOSE = 0.5
"""The utility, in logits either way, within which a position is a close call: a chance of a yes from 38 to 62 %."""
GENERIC = ("habit", "anticipation")
"""Motives that say little about a state, so that any other which decides its position is preferred."""
IMPERSONAL = (("legality", True), ("habit", True), ("habit", False))
"""The motives, each with whether it is for a yes, that are about the motion and not about the voter. They are a last resort."""
DEEDS = translatable({
    deeds.SENT_TROOPS: "{state} sent it troops in {year}",
    deeds.BACKED: "{state} backed its appeal in {year}",
    deeds.STOOD_ASIDE: "{state} withheld help when it appealed in {year}",
    deeds.VOTED_AGAINST: "{state} voted against its appeal in {year}",
    deeds.BROKE_PROMISE: "{state} broke a promise to it in {year}",
})  # fmt: skip


class Parties(NamedTuple):
    """The voter, the aggressor or -1, the kind of crisis, its target or -1, and the leading power's ballot once it is cast."""

    voter: int
    aggressor: int = -1
    kind: int = kinds.NO_CRISIS
    target: int = -1
    patrons_choice: int = kinds.NO_CHOICE


def deciding_motive(terms: Terms, is_for: bool) -> str | None:
    """Return the motive that explains a position, or None if no motive is on its side."""
    side = 1.0 if is_for else -1.0
    lean = side * sum(value for _, value in terms)
    own = [(name, side * value) for name, value in terms if side * value > 0.0]
    telling = next((name for name, weight in own if name not in GENERIC and 0.0 < lean < weight), None)
    return telling or (own[0][0] if own else None)


def stated_motive(terms: Terms, is_for: bool) -> str | None:
    """Return the `deciding_motive` or, if that is impersonal, the largest on the same side that is about the state."""
    motive, side = deciding_motive(terms, is_for), 1.0 if is_for else -1.0
    if (motive, is_for) not in IMPERSONAL:
        return motive
    own = [name for name, value in terms if side * value >= LEAST_MOTIVE and name not in ("legality", "habit")]
    return min(own, key=lambda name: name in GENERIC, default=motive)


def reason_for(vote: np.record, terms: Terms, is_for: bool, parties: Parties, names: Names, language: str) -> str:
    """Return a state's reason as a clause, such as "its army is in Ukraine", and say so if the call was close.

    Args:
        vote: Its row of the votes, which has the circumstances.
        terms: Its motives, with any that its goals or its agent have added.
        is_for: Whether it votes yes. An abstention is explained like a no.
        parties: The voter and the aggressor.
        names: The names of the day.
        language: The language of the clause.
    """
    motive, lean = stated_motive(terms, is_for), sum(value for _, value in terms) * (1.0 if is_for else -1.0)
    if motive is None:
        return translate("it keeps its reasons to itself", language)
    words = _motive_words(motive, vote, is_for, parties, names, language)
    if abs(lean) < CLOSE:
        return translate("{reason} (a close call)", language, reason=words)
    return words if lean > 0.0 else translate("{reason} (a surprise)", language, reason=words)


def usual_reason(motive: str, is_for: bool, is_attack: bool, *, voter: str, target: str, aggressor: str, patron: str) -> str:
    """Return in English the most exact of `reason_for`'s clauses that needs no circumstance of a single run.

    The states are given by name; `aggressor` may be empty. A motive that a user's agent has added is its own reason.
    """
    exact = {
        ("merits", True): "it sees an armed attack" if is_attack else "it sees a foreign hand",
        ("merits", False): "it sees only a border incident" if is_attack else "it sees no foreign hand",
        ("solidarity", True): f"it is a friend of {target}",
        ("solidarity", False): f"it is no friend of {target}",
        ("reciprocity", True): f"it owes {target} a favour",
        ("promises", True): f"it sides with {target}",
        ("promises", False): f"it is cool towards {target}",
        ("anticipation", True): "its standing as leader is at stake" * (voter == patron),
        ("ties to aggressor", False): "it is the other party"
        if voter == aggressor
        else aggressor and f"it wants no quarrel with {aggressor}",
        ("shared threat", True): f"it fears {aggressor} too" * bool(aggressor and is_attack),
    }
    if motive not in MOTIVES:
        return motive
    return exact.get((motive, is_for)) or (MOTIVES[motive].in_favour if is_for else MOTIVES[motive].against).format(patron=patron)


def _motive_words(motive: str, vote: np.record, is_for: bool, parties: Parties, names: Names, language: str) -> str:
    """Return the most exact clause that is true of a motive."""
    if motive not in MOTIVES:
        return motive  # an agent's own
    patron = state_in_sentence(names, vote["patron"], language) or translate("the leading power", language)
    general = translate(MOTIVES[motive].in_favour if is_for else MOTIVES[motive].against, language, patron=patron)
    is_following = motive == "patrons pull" or (motive == "anticipation" and not is_for)
    if is_following and parties.patrons_choice != kinds.NO_CHOICE and (parties.patrons_choice == kinds.YES) != is_for:
        general = translate(
            "it expected {patron} to agree" if is_for else "it expected {patron} to refuse", language, patron=patron
        )
    elif is_following and parties.patrons_choice not in (kinds.NO_CHOICE, kinds.YES, kinds.NO):
        general = translate("it sees {patron} hold back", language, patron=patron)
    exact = _of_crisis(motive, vote, is_for, parties, language)
    exact = exact or _of_circumstances(motive, vote, is_for, parties.voter, names, language)
    return exact or _of_aggressor(motive, is_for, parties, names, language) or general


def _of_crisis(motive: str, vote: np.record, is_for: bool, parties: Parties, language: str) -> str:
    """Return a clause on the voter's own part in a crisis, or on what it makes of a claim; otherwise ""."""
    if motive == "solidarity" and is_for and parties.kind != kinds.NO_CRISIS and vote["beneficiary"] == parties.voter:
        return translate("it is the one in need" if parties.voter == parties.target else "the proposal is its own", language)
    is_bound = motive == "anticipation" and vote["on_claim"] == (kinds.YES if is_for else kinds.NO)
    is_finding = motive == "merits" or is_bound  # a vote on the claim is given as what it found, since it may not have been shown
    if is_finding and parties.kind in (kinds.AGGRESSION, kinds.BORDER_CLASH):
        return translate("it sees an armed attack" if is_for else "it sees only a border incident", language)
    if is_finding:
        return translate("it sees a foreign hand" if is_for else "it sees no foreign hand", language)
    return ""


def _of_circumstances(motive: str, vote: np.record, is_for: bool, voter: int, names: Names, language: str) -> str:
    """Return a clause that names the front, the friend or the deed behind a motive, or "" if the vote records none."""
    beneficiary, front, deed = int(vote["beneficiary"]), int(vote["front"]), int(vote["deed"])
    state = state_in_sentence(names, beneficiary, language)
    if motive == "overstretch" and front == voter:
        return translate("its army is fighting at home", language)
    if motive == "overstretch" and front >= 0:
        return translate("its army is in {state}", language, state=state_in_sentence(names, front, language))
    if motive == "solidarity" and beneficiary == voter:
        return translate("it is its own case", language)
    if motive == "solidarity" and beneficiary >= 0:
        return translate("it is a friend of {state}" if is_for else "it is no friend of {state}", language, state=state)
    if motive == "promises" and beneficiary not in (-1, voter):  # a deal, or a mood that nobody has bought
        return translate("it sides with {state}" if is_for else "it is cool towards {state}", language, state=state)
    if motive == "reciprocity" and deed in DEEDS:
        return translate(DEEDS[deed], language, state=state, year=date.fromordinal(int(vote["deed_day"])).year)
    if motive == "anticipation" and vote["patron"] == voter and is_for:
        return translate("its standing as leader is at stake", language)
    return ""


def _of_aggressor(motive: str, is_for: bool, parties: Parties, names: Names, language: str) -> str:
    """Return a clause that names the aggressor behind a motive, or ""."""
    state = state_in_sentence(names, parties.aggressor, language)
    if motive == "ties to aggressor" and parties.aggressor == parties.voter:
        return translate("it is the other party", language)
    if motive == "ties to aggressor" and state:
        # The motive grows from any goodwill, even from mere agreement at the UN, so "ties" would claim too much.
        return translate("it wants no quarrel with {state}", language, state=state)
    if motive == "shared threat" and state and is_for and parties.kind in (kinds.AGGRESSION, kinds.BORDER_CLASH):
        return translate("it fears {state} too", language, state=state)
    return ""
