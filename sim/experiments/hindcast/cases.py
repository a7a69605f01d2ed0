"""Read the record of other alliances (`record/alliances/alliances.yaml`). `sim.scenario.record.record_schema` has the keys."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.record.record_reader import RecordSource, read_record, report, unknown_label
from sim.scenario.record.record_schema import REQUESTS, AllianceRecord, AllianceRow, Organisation
from sim.scenario.record.recorded_decisions import ANSWER_OF, states_in

KINDS = {"threat": "aggression"}
"""Fallbacks for kinds in the record that the simulation does not have."""
RULE_WORDS = {
    "consensus": "consensus",
    "unanimity": "unanim",
    "two thirds": "two[ -]thirds|2/3",
    "simple majority": "simple majority|^ *(majority|ballot) *$",
}
"""The decision rules that `rule_of` recognises, with a pattern for their spellings."""


@dataclass(frozen=True)
class Case:
    """A recorded crisis faced by another organisation."""

    id: str
    organisation: str
    crisis: str
    """Id of the crisis. Several organisations may have faced the same one."""
    year: int
    cause: Mapping[str, Any]
    target: str
    on_treaty_territory: bool
    disputed_land: bool
    asked_for: str
    leader: Mapping[str, Any]
    leader_share: float
    rule: str
    outcome: str

    @property
    def answer(self) -> int:
        """The organisation's response, as an index into `sim.scenario.record.recorded_decisions.ANSWERS`."""
        return ANSWER_OF[self.outcome]

    @property
    def author(self) -> str | None:
        """The state that caused or sponsored the crisis, or None."""
        codes = [code for code in states_in(self.cause["author"]) if code != self.target]
        return codes[0] if codes else None

    def facts(self) -> list[float]:
        """Return the publicly known covariates used by the baseline models."""
        cause, leader = self.cause, self.leader
        return [
            *(float(cause["kind"] == kind) for kind in ("aggression", "threat", "border_clash", "insurgency", "unrest", "coup")),
            float(cause["author_is_member"]),
            cause["external"],
            cause["intensity"],
            float(self.on_treaty_territory),
            float(self.disputed_land),
            float(leader["state"] == self.target),
            float(leader["engaged_elsewhere"]),
            leader["dependence"],
            float(self.year >= 1991),
        ]


def read_cases(file: Path) -> tuple[Case, ...]:
    """Read the cases of a record of alliances, issuing an `InputWarning` for each part that is ignored or guessed.

    Raises:
        RecordError: The file is not a valid record of alliances.
        OSError: The file cannot be read.
    """
    record, source, faults = read_record(file, AllianceRecord)
    report([*faults, *_diagnostics(record, source)])
    return tuple(_case(row, record.organisations[row.organisation]) for row in record.records)


def _diagnostics(record: AllianceRecord, root: RecordSource) -> Iterator[Diagnostic]:
    """Yield diagnostics for unknown organisations, and for free text whose meaning is guessed."""
    for name, entry in record.organisations.items():
        if not _rules_in(entry.decision_rule.split(";")[0]):
            cause, remedy = "names no known rule, so it would be read as consensus", f"write one of {', '.join(RULE_WORDS)}"
            yield root.at("organisations", name, "decision_rule").fault("unknown-name", cause, remedy, "warning")
    for index, row in enumerate(record.records):
        source = root.at("records", index)
        if row.organisation not in record.organisations:
            cause = f"is {quote(row.organisation)}, which is not listed under `organisations`"
            remedy = did_you_mean(row.organisation, record.organisations) or "add it there"
            yield source.at("organisation").fault("unknown-name", cause, remedy)
        if row.asked_for not in REQUESTS:
            yield unknown_label(source.at("asked_for"), row.asked_for, REQUESTS, "which counts as an appeal")
        is_explained = states_in(row.cause.author) or "(" in str(row.cause.author)
        if row.cause.kind in ("aggression", "threat", "border_clash") and not is_explained:
            cause = "has no state code, so no state is held responsible"
            remedy = "write a three-letter code such as IRQ, or add a remark in parentheses"
            yield source.at("cause", "author").fault("unknown-name", cause, remedy, "warning")


def _case(row: AllianceRow, organisation: Organisation) -> Case:
    """Build a case from a row and the entry of its organisation."""
    return Case(
        id=row.id,
        organisation=row.organisation,
        crisis=str(row.crisis or row.id),
        year=row.date,
        cause=dict(row.cause),
        target=row.target,
        on_treaty_territory=row.on_treaty_territory,
        disputed_land=row.disputed_land,
        asked_for=row.asked_for,
        leader=dict(row.leader),
        leader_share=float(organisation.leader_share),
        rule=rule_of(organisation.decision_rule),
        outcome=row.answer.outcome,
    )


def _rules_in(text: str) -> set[str]:
    """Return the keys of `RULE_WORDS` that a text mentions."""
    return {rule for rule, pattern in RULE_WORDS.items() if re.search(pattern, text, re.IGNORECASE)}


def rule_of(words: str) -> str:
    """Return the decision rule that best matches the record's free-text description."""
    first = words.split(";")[0]
    rules = _rules_in(first.rpartition(",")[2] if "in practice" in first else first)
    if "unanimity" in rules:
        return "unanimity"
    if rules == {"simple majority"}:
        return "majority"
    return "2/3" if rules - {"simple majority"} == {"two thirds"} else "consensus"
