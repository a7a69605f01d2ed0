"""The risks that living history weighed in a run, with the motives of each attack, as `article4 explain` shows them."""

from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.narration.history_phrases import OF_LIVING_HISTORY
from sim.narration.names import state_in_sentence
from sim.rules.script.opcodes import BY_DATE
from sim.rules.vocab import history, kinds
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names

DETAILS = (kinds.E_ATTACK_MOTIVE, kinds.E_HELP_EXPECTED, kinds.E_RISK_CAUSE, kinds.E_REFERENCE_ADJUSTED)
"""The kinds of rows that follow a weighed risk."""
RISK_PHRASES = {
    "none": "an event in {state}",
    "force": "a use of force by {state} against {target}",
    "clash": "a deadly attack by {state} on {target}",
    "war": "a war by {state} against {target}",
    "fall": "a bid to remove the leader of {state}",
    "rising": "an armed rising in {state}",
    "coup": "a coup attempt in {state}",
    "succession": "a regular change of leader in {state}",
    "death": "the death or grave illness of the leader of {state}",
    "settlement": "a settlement between {state} and {target}",
}
"""Each of `history.RISKS` in words. A `fall` opens a crisis, which the leader may survive."""


class WeighedRisk(NamedTuple):
    """A recorded event that was due, or a generated one that happened."""

    day: date
    risk: str
    """One of `history.RISKS`."""
    state: str
    """The attacker, or the state at risk."""
    target: str | None
    event: str | None
    """The recorded event, or None for a generated one."""
    chance: float
    """The model's yearly chance on that day."""
    reference: float | None
    """For a recorded event, that chance in the unchanged scenario."""
    happened: bool
    """Whether it happened on that day."""
    motives: dict[str, float]
    """For an attack, each motive's part of the log-odds, the strongest first."""
    belief_in_help: float | None
    """For a war against a state with allies, the attacker's belief that they would send troops."""
    cause: str | None = None
    """For a generated crisis at home, its strongest cause (`history.HOME_CAUSES`)."""
    recorded_day: date | None = None
    """For an event that was weighed on another day than its own, its date in the record."""
    came_on: date | None = None
    """For a recorded war that was averted on that day, the later day on which it broke out."""

    def is_about(self, name: str) -> bool:
        """Return whether `name` is its event's id, its date, or one of its states."""
        return name in (self.event, self.day.isoformat(), self.state, self.target)

    def as_values(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {key: value.isoformat() if isinstance(value, date) else value for key, value in self._asdict().items()}


def weighed_risks(rows: np.ndarray, setting: Setting, names: Names) -> list[WeighedRisk]:
    """Return the risks in a run's chronicle `rows`, in order."""
    result, fired = [], rows[rows["kind"] == kinds.E_HAPPENED]
    for index in np.flatnonzero(rows["kind"] == kinds.E_RISK_WEIGHED):
        row, end = rows[index], index + 1
        while end < len(rows) and rows["kind"][end] in DETAILS:
            end += 1
        details, event = rows[index + 1 : end], int(row["subject"])
        motives = sorted(details[details["kind"] == kinds.E_ATTACK_MOTIVE], key=lambda one: -abs(one["value"]))
        beliefs = details["value"][details["kind"] == kinds.E_HELP_EXPECTED]
        causes = details["detail"][(details["kind"] == kinds.E_RISK_CAUSE) & (details["detail"] > 0)]
        adjusted = details["value"][details["kind"] == kinds.E_REFERENCE_ADJUSTED]
        reference = adjusted[0] if len(adjusted) else setting.recorded["chance"][event] if event >= 0 else 0.0
        days = fired["day"][(fired["subject"] == event) & (fired["serial"] > row["serial"])]
        happened = event < 0 or bool(len(days) and days[0] == row["day"])
        own_day = int(setting.script["at"][event]) if event >= 0 and setting.script["trigger"][event] == BY_DATE else row["day"]
        result.append(
            WeighedRisk(
                date.fromordinal(row["day"]),
                history.RISKS[row["detail"]],
                names.states[row["who"]],
                names.states[row["whom"]] if row["whom"] >= 0 else None,
                names.events[event] if event >= 0 else None,
                float(row["value"]),
                float(reference) or None,
                happened,
                {history.ATTACK_MOTIVES[one["detail"]]: float(one["value"]) for one in motives},
                float(beliefs[0]) if len(beliefs) else None,
                history.HOME_CAUSES[causes[0]] if len(causes) else None,
                date.fromordinal(own_day) if own_day != row["day"] else None,
                date.fromordinal(days[0]) if len(days) and not happened else None,
            )
        )
    return result


def describe_risk(weighed: WeighedRisk, names: Names) -> list[str]:
    """Return a heading, then an attack's motives and belief in the target's allies, or the cause of a crisis at home."""
    then = names.on(weighed.day.toordinal())
    state, target = (code and state_in_sentence(then, then.state(code), "en") for code in (weighed.state, weighed.target))
    what = RISK_PHRASES[weighed.risk].format(state=state, target=target or "another state")
    chance = f"yearly chance {100 * weighed.chance:.2g} %"
    if weighed.reference is not None:
        chance += f", against {100 * weighed.reference:.2g} % in recorded history"
    outcome = "took place" if weighed.happened else "did not take place"
    lines = [f"{weighed.day}  {weighed.event or 'generated'}: {what} {outcome} ({chance})"]
    if weighed.recorded_day is not None:
        lines.append(f"   moved from {weighed.recorded_day}, its date in recorded history")
    if weighed.came_on is not None:
        lines.append(f"   it came later, on {weighed.came_on}")
    if weighed.cause is not None:
        lines.append(f"   strongest cause: {OF_LIVING_HISTORY['cause'][history.HOME_CAUSES.index(weighed.cause)]}")
    if weighed.motives:
        lines.append("   motives (logits): " + ", ".join(f"{name} {value:+.2f}" for name, value in weighed.motives.items()))
    if weighed.belief_in_help is not None:
        lines.append(f"   {state} expected allies to send troops with a chance of {100 * weighed.belief_in_help:.0f} %")
    return lines
