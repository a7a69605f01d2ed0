"""Events, motions and crises as plain records, with ids instead of indices."""

import datetime
from html import escape
from typing import NamedTuple

import numpy as np

from sim.narration.claims import case_name
from sim.narration.motions import holdout_of
from sim.narration.sentences import NOTHING_KNOWN, Asked, sentence
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names


class Event(NamedTuple):
    """Something that happened. States and organisations are ids; `subject` and `detail` depend on the kind."""

    serial: int
    date: datetime.date
    kind: str
    who: str | None
    whom: str | None
    organisation: str | None
    subject: int
    detail: int
    value: float
    text: str


class Motion(NamedTuple):
    """An open motion before a council.

    A ruling has a `claim`, `attack` or `meddling`. Its `instrument` is then the troops that it would make lawful.
    `holdout` is the member for whose vote its `burden` was lowered.
    """

    serial: int
    organisation: str
    matter: str
    instrument: str
    sought: str
    target: str | None
    proposer: str | None
    crisis: int
    burden: float
    deadline: datetime.date
    claim: str | None = None
    holdout: str | None = None

    def _repr_html_(self) -> str:
        """Return a notebook table with the measure, its target and the voting deadline."""
        told = {
            "before": self.organisation,
            "matter": self.matter,
            "ruling that this is": self.claim,
            "measure": self.instrument,
            "first asked for": self.sought if self.sought != self.instrument else None,
            "for": self.target,
            "proposed by": self.proposer,
            "vote by": self.deadline.isoformat(),
        }
        rows = "".join(f"<tr><th>{name}</th><td>{escape(value)}</td></tr>" for name, value in told.items() if value)
        return f"<table>{rows}</table>"


class Crisis(NamedTuple):
    """An open crisis, which may be the subject of an appeal, contribution or mediation."""

    serial: int
    kind: str
    target: str
    aggressor: str | None
    intensity: float
    external: float
    clarity: float
    opened: datetime.date
    granted: str


def event_from_row(row: np.record, names: Names, asked: Asked = NOTHING_KNOWN) -> Event:
    """Convert a chronicle row to an `Event`. `asked` describes the motions ruled on
    (`sim.narration.motions.motion_descriptions`)."""
    serial, day, kind, who, whom, organisation, subject, detail, value, *_ = row.item()
    states, organisations = names.states, names.organisations
    return Event(
        serial,
        datetime.date.fromordinal(day),
        kinds.EVENT_KINDS[kind],
        states[who] if who >= 0 else None,
        states[whom] if whom >= 0 else None,
        organisations[organisation] if organisation >= 0 else None,
        subject,
        detail,
        value,
        sentence(row, names, asked),
    )


def motion_from_row(row: np.record, names: Names) -> Motion:
    """Convert a row of the proposals table to a `Motion`."""
    states = (*names.states, None)
    return Motion(
        int(row.serial),
        names.organisations[row.organisation],
        kinds.MATTERS[row.matter],
        kinds.INSTRUMENTS[row.instrument],
        kinds.INSTRUMENTS[row.sought],
        states[row.target],
        states[row.proposer],
        int(row.crisis),
        float(row.burden),
        datetime.date.fromordinal(int(row.deadline)),
        case_name(row.claim),
        holdout_of(row, names),
    )


def crisis_from_row(row: np.record, names: Names) -> Crisis:
    """Convert a row of the crises table to a `Crisis`."""
    states = (*names.states, None)
    return Crisis(
        int(row.serial),
        kinds.CRISIS_KINDS[row.kind],
        names.states[row.target],
        states[row.aggressor],
        float(row.intensity),
        float(row.external),
        float(row.clarity),
        datetime.date.fromordinal(int(row.opened)),
        kinds.INSTRUMENTS[max(row.granted, row.granted_elsewhere)],
    )
