"""Describe motions, so that each has the same name wherever it is shown."""

from collections.abc import Iterable

import numpy as np

from sim.narration.deals import BUSINESS
from sim.narration.names import base_words, describe_clause, measure_name, state_in_sentence, state_or
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds, law
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate, translate_message

SEATS = translatable({
    kinds.MEMBER: "admission of {state}",
    kinds.SUSPENDED: "suspension of {state}",
    kinds.EXPELLED: "expulsion of {state}",
    kinds.OBSERVER: "observer status for {state}",
    kinds.PARTNER: "partner status for {state}",
    kinds.FROZEN: "freezing the participation of {state}",
    kinds.LEAVING: "notice of {state}",
    kinds.LEFT: "withdrawal of {state}",
}, context="motion")  # fmt: skip
"""Templates for membership motions, and for moves ruled inadmissible without a motion, by the resulting status."""

MATTERS = translatable({
    kinds.MEMBERSHIP: "the status of {state}",
    kinds.AMENDMENT: "an amendment",
    kinds.RECOGNITION: "recognition of what {state} asks for",
    kinds.FOREIGN_BASE: "a foreign base in {state}",
}, context="motion")  # fmt: skip
"""Templates for motions of which only the matter is known."""


AGAINST = translatable({
    kinds.ENVOYS_RECALLED: "recall of envoys from {state}",
    kinds.TRAVEL_BAN: "travel ban on {state}",
    kinds.ARMS_BAN: "arms ban on {state}",
    kinds.BAN_ON_TRADE: "trade ban on {state}",
    kinds.SUSPENSION: "suspension of {state}",
    kinds.EXPULSION: "expulsion of {state}",
}, context="motion")  # fmt: skip
"""Templates for measures against a government."""

IN_AID_OF = translatable({
    kinds.CONSULTATION: "consultation for {state}", kinds.STATEMENT: "statement for {state}",
    kinds.MISSION: "mission for {state}", kinds.MATERIAL_AID: "material aid for {state}",
    kinds.PEACEKEEPERS: "peacekeepers for {state}", kinds.RAPID_REACTION_FORCE: "rapid reaction force for {state}",
    kinds.COLLECTIVE_DEFENCE: "collective defence for {state}", kinds.MEDIATION: "mediation for {state}",
    kinds.AWARD: "award for {state}",
}, context="motion")  # fmt: skip
"""Titles of the measures that help a state."""
MEASURE_PHRASES = translatable({
    kinds.CONSULTATION: "consultations for {state}", kinds.STATEMENT: "a statement in support of {state}",
    kinds.MISSION: "a mission to {state}", kinds.RAPID_REACTION_FORCE: "the rapid reaction force for {state}",
    kinds.AWARD: "an award for {state}",
}, context="motion")  # fmt: skip
"""Templates for measures whose title is ungrammatical inside a sentence."""
FINDINGS = translatable({
    law.ATTACK: "{state} is under armed attack", law.MEDDLING: "the violence in {state} is directed from abroad",
}, context="motion")  # fmt: skip
"""What a ruling establishes, by the case that is claimed."""


def finding_words(claim: int, target: int, names: Names, language: str) -> str:
    """Describe what a ruling on a claim (`law.ATTACK` or `law.MEDDLING`) establishes; "" for any other number."""
    state = state_in_sentence(names, target, language)
    return translate(FINDINGS[claim], language, state=state) if state and claim in FINDINGS else ""


def motion_phrase(matter: int, instrument: int, target: int, names: Names) -> str:
    """Describe a motion like `asked_words`, but for use inside a sentence: "a mission to Armenia"."""
    if instrument in MEASURE_PHRASES and target >= 0:
        return translate(MEASURE_PHRASES[instrument], names.language, state=state_in_sentence(names, target, names.language))
    return asked_words(matter, instrument, target, names)


def asked_words(matter: int, instrument: int, target: int, names: Names) -> str:
    """Describe a motion from the fields that an event carries: "the status of Russia", "material aid for Armenia"."""
    language = names.language
    state = state_in_sentence(names, target, language) if target >= 0 else state_or(names, target)
    if matter == kinds.USE_OF_FORCE and instrument == kinds.NO_INSTRUMENT and target >= 0:  # the row does not hold the claim
        return translate("a ruling on the crisis in {state}", language, state=state)
    if instrument > 0:
        title = AGAINST.get(instrument) or IN_AID_OF[instrument]
        return translate(title, language, state=state) if target >= 0 else measure_name(instrument, language)
    if matter in MATTERS:
        return translate(MATTERS[matter], language, state=state)
    name = translate_message(kinds.MATTERS[matter], language)
    return translate("{matter} of {state}", language, matter=name, state=state) if target >= 0 else name


def holdout_of(row: np.record, names: Names) -> str | None:
    """Return the id of the member for whose vote a row of `proposals` or `rulings` was reduced."""
    return names.states[int(row.holdout) - 1] if row.holdout else None


def describe_motion(row: np.record, names: Names) -> str:
    """Describe a row of `proposals` or `rulings`: "suspension of Russia", "material aid for Armenia"."""
    if not row.holdout:
        return _whole_motion(row, names)
    holdout = state_in_sentence(names, int(row.holdout) - 1, names.language)
    return translate("{motion} (reduced to win over {state})", names.language, motion=_whole_motion(row, names), state=holdout)


def _whole_motion(row: np.record, names: Names) -> str:
    matter, subject, target, language = int(row.matter), int(row.subject), int(row.target), names.language
    if row.claim:
        return translate("a ruling that {finding}", language, finding=finding_words(int(row.claim), target, names, language))
    if row.business == deals.RENEWAL:
        return translate("a new mandate for the force in {state}", language, state=state_in_sentence(names, target, language))
    if int(row.business) in BUSINESS:
        named = names.text("states", subject) if row.business == deals.STATEMENT else ""
        return translate(BUSINESS[int(row.business)], language, state=names.text("states", target), named=named)
    if row.instrument <= 0 and matter == kinds.MEMBERSHIP and subject in SEATS:
        return translate(SEATS[subject], language, state=state_or(names, target))
    if row.instrument <= 0 and matter == kinds.AMENDMENT and subject >= 0:
        clause = describe_clause(subject, float(row.value), names, language)
        if row.riders:
            return translate("amendment: {clause} (further changes: {n})", language, clause=clause, n=int(row.riders))
        return translate("amendment: {clause}", language, clause=clause)
    if row.instrument <= 0 and matter == kinds.FOREIGN_BASE and 0 <= subject < len(names.bases):
        return base_words(names, subject)
    return asked_words(matter, int(row.instrument), target, names)


def motion_descriptions(rulings: Iterable[Ruling], names: Names) -> dict[int, str]:
    """Return the description of each ruling's motion by serial number. The chronicle uses it to name votes."""
    return {int(one.ruling.serial): describe_motion(one.ruling, names.on(one.ruling.day)) for one in rulings}
