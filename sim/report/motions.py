"""Describe motions, so that each has the same name wherever it is shown."""

from collections.abc import Iterable

import numpy as np

from sim.engine.run import Ruling
from sim.report.deals import BUSINESS
from sim.report.names import base_words, describe_clause, display_name, state_or
from sim.report.phrases import MEASURES, with_article
from sim.scenario.models.name_index import Names
from sim.utils.translation import translate
from sim.vocab import deals, kinds, law

SEATS = {
    kinds.MEMBER: "admission of {state}",
    kinds.SUSPENDED: "suspension of {state}",
    kinds.EXPELLED: "expulsion of {state}",
    kinds.OBSERVER: "observer status for {state}",
    kinds.PARTNER: "partner status for {state}",
    kinds.FROZEN: "freezing the participation of {state}",
    kinds.LEAVING: "notice of {state}",
    kinds.LEFT: "withdrawal of {state}",
}
"""Templates for membership motions, and for moves ruled inadmissible without a motion, by the resulting status."""

MATTERS = {
    kinds.MEMBERSHIP: "the status of {state}",
    kinds.AMENDMENT: "an amendment",
    kinds.RECOGNITION: "recognition of what {state} asks for",
    kinds.FOREIGN_BASE: "a foreign base in {state}",
}
"""Templates for motions of which only the matter is known."""


AGAINST = {
    kinds.ENVOYS_RECALLED: "recall of envoys from {state}",
    kinds.TRAVEL_BAN: "travel ban on {state}",
    kinds.ARMS_BAN: "arms ban on {state}",
    kinds.BAN_ON_TRADE: "trade ban on {state}",
    kinds.SUSPENSION: "suspension of {state}",
    kinds.EXPULSION: "expulsion of {state}",
}
"""Templates for measures against a government."""


RUSSIAN_SEATS = {
    kinds.MEMBER: "приём", kinds.SUSPENDED: "приостановка членства", kinds.EXPELLED: "исключение",
    kinds.OBSERVER: "статус наблюдателя", kinds.PARTNER: "статус партнёра", kinds.FROZEN: "заморозка участия",
    kinds.LEAVING: "уведомление о выходе", kinds.LEFT: "выход",
}  # fmt: skip
RUSSIAN_MATTERS = {
    kinds.USE_OF_FORCE: "применение силы", kinds.AID: "помощь", kinds.DECLARATION: "заявление", kinds.MEMBERSHIP: "членство",
    kinds.AMENDMENT: "поправка", kinds.RECOGNITION: "признание", kinds.FOREIGN_BASE: "иностранная база",
    kinds.PROCEDURE: "процедура",
}  # fmt: skip


FINDINGS = {
    "en": {law.ATTACK: "{state} is under armed attack", law.MEDDLING: "the violence in {state} is directed from abroad"},
    "ru": {
        law.ATTACK: "{state} подвергается вооружённому нападению", law.MEDDLING: "насилие в стране ({state}) направляется извне",
    },
}  # fmt: skip
"""What a ruling establishes, by the case that is claimed."""
RULING = {"en": "a ruling that {finding}", "ru": "признание того, что {finding}"}
UNNAMED_RULING = {"en": "a ruling on the crisis in {state}", "ru": "решение о характере кризиса ({state})"}
"""The template for a ruling in an event, whose row does not hold the claim."""


def finding_words(claim: int, target: int, names: Names, language: str) -> str:
    """Describe what a ruling on a claim (`law.ATTACK` or `law.MEDDLING`) establishes; "" for any other number."""
    state = names.text("states", target, language)
    return FINDINGS[language].get(claim, "").format(state=with_article(state) if language == "en" else state) if state else ""


def in_russian(row: np.record, names: Names) -> str:
    """Describe a row of `proposals` or `rulings` in Russian: "миротворцы (Казахстан)"."""
    matter, subject, instrument = int(row.matter), int(row.subject), int(row.instrument)
    if instrument <= 0 and matter == kinds.AMENDMENT and subject >= 0:
        return f"поправка: {describe_clause(subject, float(row.value), names, 'ru')}"
    if instrument <= 0 and matter == kinds.FOREIGN_BASE and 0 <= subject < len(names.bases):
        return names.text("bases", subject)
    seat = RUSSIAN_SEATS.get(subject, "") if instrument <= 0 and matter == kinds.MEMBERSHIP else ""
    return asked_in_russian(matter, instrument, int(row.target), names, seat)


def asked_in_russian(matter: int, instrument: int, target: int, names: Names, seat: str = "") -> str:
    """Describe a motion in Russian from its matter, instrument and target."""
    what = seat or MEASURES.get(instrument) or RUSSIAN_MATTERS.get(matter, display_name(kinds.MATTERS[matter]))
    return f"{what} ({names.text('states', target)})" if target >= 0 else what


def measure_words(measure: int, state: str) -> str:
    """Describe a measure, naming the state concerned if there is one."""
    if measure in AGAINST and state:
        return AGAINST[measure].format(state=state)
    what = display_name(kinds.INSTRUMENTS[measure])
    return f"{what} for {state}" if state else what


MEASURE_PHRASES = {
    kinds.CONSULTATION: "consultations for {state}",
    kinds.STATEMENT: "a statement in support of {state}",
    kinds.MISSION: "a mission to {state}",
    kinds.RAPID_REACTION_FORCE: "the rapid reaction force for {state}",
    kinds.AWARD: "an award for {state}",
}
"""English templates for measures whose title (`measure_words`) is ungrammatical inside a sentence."""


def motion_phrase(matter: int, instrument: int, target: int, names: Names) -> str:
    """Describe a motion like `asked_words`, but for use inside a sentence: "a mission to Armenia"."""
    if names.language == "en" and instrument in MEASURE_PHRASES and target >= 0:
        return MEASURE_PHRASES[instrument].format(state=state_or(names, target))
    return asked_words(matter, instrument, target, names)


def asked_words(matter: int, instrument: int, target: int, names: Names) -> str:
    """Describe a motion from the fields that an event carries: "the status of Russia", "material aid for Armenia"."""
    if matter == kinds.USE_OF_FORCE and instrument == kinds.NO_INSTRUMENT and target >= 0:
        return UNNAMED_RULING[names.language].format(state=state_or(names, target))
    if names.language == "ru":
        return asked_in_russian(matter, instrument, target, names)
    state = state_or(names, target)
    if instrument > 0:
        return measure_words(instrument, state if target >= 0 else "")
    if matter in MATTERS:
        return MATTERS[matter].format(state=state)
    return display_name(kinds.MATTERS[matter]) + (f" of {state}" if target >= 0 else "")


def describe_motion(row: np.record, names: Names) -> str:
    """Describe a row of `proposals` or `rulings`: "suspension of Russia", "material aid for Armenia"."""
    if row.claim:
        return RULING[names.language].format(finding=finding_words(int(row.claim), int(row.target), names, names.language))
    if int(row.business) in BUSINESS:
        named = names.text("states", int(row.subject)) if row.business == deals.STATEMENT else ""
        return translate(BUSINESS[int(row.business)], names.language, state=names.text("states", int(row.target)), named=named)
    if names.language == "ru":
        return in_russian(row, names)
    matter, subject = int(row.matter), int(row.subject)
    if row.instrument <= 0 and matter == kinds.MEMBERSHIP and subject in SEATS:
        return SEATS[subject].format(state=state_or(names, row.target))
    if row.instrument <= 0 and matter == kinds.AMENDMENT and subject >= 0:
        return f"amendment: {describe_clause(subject, float(row.value), names)}"
    if row.instrument <= 0 and matter == kinds.FOREIGN_BASE and 0 <= subject < len(names.bases):
        return base_words(names, subject)
    return asked_words(matter, int(row.instrument), int(row.target), names)


def motion_descriptions(rulings: Iterable[Ruling], names: Names) -> dict[int, str]:
    """Return the description of each ruling's motion by serial number. The chronicle uses it to name votes."""
    return {int(one.ruling.serial): describe_motion(one.ruling, names.on(one.ruling.day)) for one in rulings}
