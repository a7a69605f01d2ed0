"""A patron's decisions to help an invaded ally without its council, as `article4 explain` shows them."""

import textwrap
from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.narration.crises import rows_of
from sim.narration.names import state_in_sentence
from sim.narration.positions.reasons import usual_reason
from sim.narration.sentences import sentence
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names

WIDTH = 80


class OwnHelp(NamedTuple):
    """One decision of the built-in judgement. `troops` is 0 for a refusal, and `event` the id of the war's event, if any."""

    day: date
    state: str
    ally: str
    event: str | None
    chance: float
    troops: float
    motive: str | None
    text: str

    def is_about(self, subject: str) -> bool:
        """Return whether an event id, a state id or a date names this decision."""
        return subject in (self.event, self.state, self.ally, self.day.isoformat())

    def as_values(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return self._asdict() | {"day": self.day.isoformat()}

    def describe(self) -> list[str]:
        """Return the decision, its reason and its chance, as dated lines."""
        text, lead = f"{self.text} Its chance of offering them was {self.chance:.0%}.", f"{self.day}  "
        return [*textwrap.wrap(text, WIDTH, initial_indent=lead, subsequent_indent=" " * len(lead)), ""]


def own_help_decisions(events: np.ndarray, names: Names) -> list[OwnHelp]:
    """Return the patrons' decisions in a run's chronicle, in order."""
    rows = events.view(np.recarray)
    return [_decision(rows[index], rows, names) for index in np.flatnonzero(events["kind"] == kinds.E_OWN_HELP_WEIGHED)]


def _decision(weighed: np.record, rows: np.recarray, names: Names) -> OwnHelp:
    is_same = (rows["subject"] == weighed.subject) & (rows["day"] == weighed.day) & (rows["who"] == weighed.who)
    is_yes = np.isin(rows["kind"], (kinds.E_TROOPS_SENT, kinds.E_TROOPS_STAY, kinds.E_PRICE_ASKED))
    sent = rows[is_same & is_yes & (rows["organisation"] >= 0)][:1]
    answer = sent[0] if len(sent) else weighed.copy()
    answer.kind = answer.kind if len(sent) else kinds.E_OWN_HELP_REFUSED
    motive = kinds.VOTE_TERMS[int(weighed.detail) - 1] if weighed.detail else None
    ally = state_in_sentence(names.on(int(weighed.day)), int(weighed.whom), names.language)
    parties = {"voter": "its patron", "patron": "its patron", "target": ally, "aggressor": ""}
    reason = f": {usual_reason(motive.replace('_', ' '), bool(len(sent)), True, **parties)}" if motive else ""
    text = f"{sentence(answer, names)}{reason}."
    troops = float(answer.value) if len(sent) else 0.0
    state, day = names.states[int(weighed.who)], date.fromordinal(int(weighed.day))
    event = _event_of(int(weighed.subject), rows, names)
    return OwnHelp(day, state, names.states[int(weighed.whom)], event, float(weighed.value), troops, motive, text)


def _event_of(crisis: int, rows: np.recarray, names: Names) -> str | None:
    """Return the id of the event that opened a crisis. A generated one has none."""
    events = (int(opening["event"]) for opening in rows_of(rows, kinds.E_CRISIS_OPENED, crisis))
    return next((names.events[event] for event in events if 0 <= event < len(names.events)), None)
