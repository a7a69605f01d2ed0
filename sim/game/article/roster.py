"""Who belonged to the organisation and when, and which forces it sent."""

from dataclasses import dataclass

import numpy as np

from sim.game.article.timeline import Timeline
from sim.narration.crises import read_forces
from sim.rules.vocab import kinds

SEATED = (*kinds.IN, kinds.SUSPENDED)
"""The statuses during which a membership lasts."""
STATUS_CHANGES = (
    kinds.E_SIGNED, kinds.E_RATIFIED, kinds.E_JOINED, kinds.E_NOT_RENEWED, kinds.E_NOTICE, kinds.E_LEFT, kinds.E_FROZE,
    kinds.E_UNFROZE, kinds.E_SUSPENDED, kinds.E_EXPELLED, kinds.E_OBSERVER, kinds.E_PARTNER, kinds.E_STATUS_LAPSED,
    kinds.E_APPLIED, kinds.E_SEAT_INHERITED,
)  # fmt: skip
"""The kinds of row whose `subject` is the earlier status and whose `detail` is the new one."""


@dataclass
class Spell:
    """One unbroken membership. `began` is None if it is older than the history, and `ended` if it continues."""

    state: int
    began: np.record | None
    ended: np.record | None = None


class Roster:
    """The memberships and forces of a timeline."""

    def __init__(self, timeline: Timeline) -> None:
        """Read the chronicle."""
        self.statuses: list[int] = timeline.world.seats["status"][timeline.focus, : len(timeline.names.states)].tolist()
        self.in_force = int(timeline.world.organisations["in_force"][timeline.focus])
        self.is_founded = self.in_force <= timeline.last_day
        states = timeline.scenario.states
        self.own_governments = {timeline.names.state(name) for name in timeline.entry.members if not states[name].territory}
        """The governments without territory that have a seat. They are the organisation's organs rather than its members."""
        for state in self.own_governments:
            self.statuses[state] = kinds.OUTSIDE
        self.changes = [
            row for row in timeline.own(*STATUS_CHANGES) if row["who"] >= 0 and row["who"] not in self.own_governments
        ]
        self.spells = self._spells(timeline)
        self.forces = read_forces(timeline.rows)
        """The forces of every organisation, by serial."""
        self.operations = [
            one for one in self.forces.values() if one.raised["organisation"] == timeline.focus and one.contingents
        ]
        """The organisation's forces of which some troops arrived."""
        involved = {spell.state for spell in self.spells} | {
            int(row["who"]) for row in self.changes if row["kind"] == kinds.E_SIGNED
        }
        intended = {timeline.names.state(state) for state in timeline.entry.members}
        self.circle = (involved if self.is_founded else involved | intended) or set(range(len(self.statuses)))
        """The states whose affairs belong in the article: all that ever took part or, without a treaty, were meant to."""

    def _spells(self, timeline: Timeline) -> list[Spell]:
        spells = []
        endings = {int(row["who"]): row for row in timeline.rows if row["kind"] == kinds.E_STATE_ENDED}
        for state, last in enumerate(self.statuses):
            changes = [row for row in self.changes if row["who"] == state]
            first = int(changes[0]["subject"]) if changes else last
            if first == kinds.ENDED and state in endings:  # the end of a state does not log the seat that it had
                seat = timeline.entry.members.get(timeline.names.states[state])
                first = kinds.SEAT_STATUSES.index(seat.status) if seat is not None else kinds.OUTSIDE
            current = Spell(state, None) if first in SEATED else None
            spells += [current] if current else []
            for row in changes:
                if current is None and row["detail"] in SEATED:
                    spells.append(current := Spell(state, row))
                elif current is not None and row["detail"] not in SEATED:
                    current.ended, current = row, None
            if current is not None and last not in SEATED:
                current.ended = endings.get(state)
        return spells

    def having(self, *statuses: int) -> list[int]:
        """Return the states that have one of some statuses at the end."""
        return [state for state, status in enumerate(self.statuses) if status in statuses]

    @property
    def members(self) -> list[int]:
        """The members at the end, without the suspended. There are none before the treaty takes effect."""
        return self.having(*kinds.IN) if self.is_founded else []

    @property
    def inactive(self) -> list[int]:
        """The members that have frozen their participation or are suspended."""
        return self.having(kinds.FROZEN, kinds.SUSPENDED) if self.is_founded else []

    @property
    def signatories(self) -> list[int]:
        """The states that have signed the treaty, but for which it is not in force."""
        return self.having(kinds.SIGNATORY, *(() if self.is_founded else SEATED))

    @property
    def former(self) -> list[int]:
        """The states that were members while the treaty was in force, and no longer are."""
        gone = [one.state for one in self.spells if one.ended is not None and one.ended["day"] >= self.in_force]
        return [state for state in dict.fromkeys(gone) if self.statuses[state] not in SEATED]

    @property
    def dissolution(self) -> np.record | None:
        """The row with which the last member left, or None if the organisation still has one or was never founded."""
        ends = [one.ended for one in self.spells if one.ended is not None and one.ended["day"] >= self.in_force]
        return max(ends, key=lambda row: int(row["serial"])) if ends and not (self.members or self.inactive) else None

    def is_member(self, state: int, day: int) -> bool:
        """Return whether a state was a member on a day, counting the days on which it came and went."""
        return any(
            one.state == state
            and (one.began is None or one.began["day"] <= day)
            and (one.ended is None or day <= one.ended["day"])
            for one in self.spells
        )

    def concerns(self, state: int, day: int) -> bool:
        """Return whether a state's own affairs on a day belong in the article."""
        if state in self.own_governments:
            return True
        return self.is_member(state, day) if day >= self.in_force else state in self.circle
