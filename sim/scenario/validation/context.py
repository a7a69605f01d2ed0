"""The context of the consistency checks: the validated scenario, its source data and the diagnostics so far."""

from dataclasses import dataclass, field

from sim.rules.vocab import kinds
from sim.scenario.errors import Diagnostic
from sim.scenario.models.schema import OrganisationEntry, Scenario
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.pydantic_errors import dotted

MEMBERS = tuple(kinds.SEAT_STATUSES[status] for status in kinds.BELONGING)
"""The statuses that count as belonging to an organisation."""


@dataclass
class ValidationContext:
    """The state of checking one scenario. Checks only report, and none may assume that another has passed."""

    scenario: Scenario
    written: MergedSource
    faults: list[Diagnostic] = field(default_factory=list)

    def error(self, key: str, path: KeyPath, message: str, hint: str | None = None, *, at_key: bool = False) -> None:
        """Report an error, which makes the scenario unusable. The path is prefixed to the message."""
        self.faults.append(self.written.fault(key, path, f"{dotted(path)}: {message}", hint, at_key=at_key))

    def warn(self, key: str, path: KeyPath, message: str, hint: str | None = None, *, at_key: bool = False) -> None:
        """Report something that is probably unintended, but does not keep the scenario from being built."""
        text = f"{dotted(path)}: {message}"
        self.faults.append(self.written.fault(key, path, text, hint, at_key=at_key, severity="warning"))

    def is_there(self, state: str) -> bool:
        """Return whether a state exists on the first day. An unknown state counts, since it is reported elsewhere."""
        entry = self.scenario.states.get(state)
        return entry is None or entry.appears is None or entry.appears <= self.scenario.span.first

    def members(self, organisation: OrganisationEntry) -> list[str]:
        """Return the initial members of an organisation."""
        return [state for state, seat in organisation.members.items() if seat.status in MEMBERS]
