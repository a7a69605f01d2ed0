"""Why a state left its recorded course, or an organisation, as `article4 explain` shows them."""

import re
from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.narration.sentences import sentence
from sim.rules.vocab import history, kinds
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario

GOES = (kinds.E_NOTICE, kinds.E_NOT_RENEWED, kinds.E_SUSPENDED)
"""Kinds of event after which the motives of a member that goes are logged."""
REQUIRED_COURSE = re.compile(r"\b(?:on_course|hardness|turn|loyalty)\(\s*([\w-]+)\s*\)")


class CourseNote(NamedTuple):
    """A state's departure from its recorded course, or from an organisation."""

    day: date
    state: str
    text: str
    reason: str | None
    """For a course, one of `history.COURSE_CHANGES`."""
    patron: str | None
    """The patron that it followed off the record, or the leading power of the organisation."""
    motives: dict[str, float]
    """For a state's own decision on a membership, the terms of its tie in logits, the most repelling first."""
    cause: str = ""
    """For a membership, why it ended or was refused."""

    def as_values(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return self._asdict() | {"day": self.day.isoformat()}

    def describe(self) -> list[str]:
        """Return a heading, and for a membership lines on the cause and the motives."""
        if not self.cause:
            return [f"{self.day}  {self.text}" + (f" ({self.patron})" if self.patron else "")]
        lines = [f"{self.day}  {self.text}", f"   cause: {self.cause}"]
        motives = ", ".join(f"{name} {value:+.2f}" for name, value in self.motives.items())
        leader = f"; {self.patron} leads" if self.patron else ""
        return [*lines, f"   motives (logits for membership{leader}): {motives}"] if motives else lines


def course_notes(rows: np.ndarray, names: Names) -> list[CourseNote]:
    """Return the characters of governments and their departures from the recorded course in a run's chronicle `rows`."""
    notes = []
    for row in rows[np.isin(rows["kind"], (kinds.E_CHARACTER, kinds.E_COURSE_LEFT))]:
        day, state = date.fromordinal(row["day"]), names.states[row["who"]]
        patron = names.states[row["whom"]] if row["whom"] >= 0 else None
        reason = history.COURSE_CHANGES[history.OTHER_CHARACTER if row["kind"] == kinds.E_CHARACTER else row["detail"]]
        notes.append(CourseNote(day, state, sentence(row, names), reason, patron, {}))
    return notes


def notes_about(subject: str, notes: list[CourseNote], scenario: Scenario) -> list[CourseNote]:
    """Return the notes of a state or a date, or for an event's id the earlier changes of course that it depends on."""
    event = scenario.events.get(subject)
    if event is None:
        return [note for note in notes if subject in (note.state, note.day.isoformat())]
    states = set(REQUIRED_COURSE.findall(f"{event.when} {event.requires}"))
    if event.occurs == "conditioned":  # crises at home and changes of leader need their state's course without saying so
        states |= {event.crisis.target} if event.crisis is not None and event.crisis.aggressor is None else set()
        states |= {body.state for body in bodies(event.do) if isinstance(body, Leader | LeaderExit)}
    return [note for note in notes if note.reason and note.state in states and note.day <= (event.at or date.max)]
