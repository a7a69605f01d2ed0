"""What came of the troops that a council voted in a calendar's announced crisis."""

from collections import Counter
from typing import NamedTuple

import numpy as np

from sim.charter.contributions import ANSWER_NO
from sim.game.view.calendar import Calendar
from sim.game.view.subject import Subject
from sim.report.events import ChronicleEvent
from sim.report.ruling_view import RulingView
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

TURNS = ("arrived", "deterred", "spared", "late", "unsent", "refused", "unvoted")
"""What a vote for troops leads to first: some arrive, or the attacker withdraws in answer to it. Or else the crisis ends before
they are there: with nothing lost, with a loss, or with a loss and no troops on their way. The last two follow a ruling that was
upheld: the council refuses troops all the same, or the crisis ends before it has decided.
"""
KEPT = (words.HELD_OUT, words.SETTLED)
"""The outcomes that leave the holder with all that it had."""
ANSWERED, MOBILISED, ARRIVED = (kinds.EVENT_KINDS[kind] for kind in (kinds.E_ANSWERED, kinds.E_MOBILISED, kinds.E_ARRIVED))
WITHDREW, DECIDED, CLOSED = (
    kinds.EVENT_KINDS[kind] for kind in (kinds.E_ATTACKER_WITHDREW, kinds.E_OUTCOME, kinds.E_CALENDAR_CLOSED)
)
REACTIONS = (WITHDREW, kinds.EVENT_KINDS[kinds.E_ATTACKER_HELD], kinds.EVENT_KINDS[kinds.E_ESCALATED])


class Contingent(NamedTuple):
    """The troops of one ally, of which `arrived` are in the country. `day` is when the first arrive, or `NEVER`."""

    troops: float
    arrived: float
    day: int


class TurningPoint(NamedTuple):
    """The first consequence of a vote that was won.

    Attributes:
        kind: One of `TURNS`.
        attacker: The state that has answered the vote by then: by withdrawing if "deterred", else by staying. Or "".
        contingents: The allies that have sent troops, as of today.
        vote: The last vote on troops, or else the ruling.
        refusers: The members that were asked for a contingent and refused it.
    """

    kind: str
    day: int
    attacker: str
    contingents: dict[str, Contingent]
    vote: RulingView
    refusers: frozenset[str] = frozenset()


class Relief(Subject):
    """The allied troops in the crisis that a seat's calendar has announced."""

    def turning_point(self) -> TurningPoint | None:
        """Return what a won vote has led to, or None if none was won or nothing has come of it yet."""
        game, calendar = self.game, Calendar(self.game, self.seat)
        crisis = calendar.crisis() if calendar.exists else 0
        votes = [one for one in game.rulings if crisis and one.crisis == crisis and one.votes]
        on_troops = [one for one in votes if kinds.INSTRUMENTS.index(one.instrument) in kinds.TROOPS]
        vote = next((one for one in on_troops if one.passed), None)
        if vote is None:
            upheld = next((one for one in votes if one.claim is not None and one.passed), None)
            return self._without_troops(upheld, on_troops) if upheld is not None else None
        since = [event for event in game.events if event.day >= vote.day]
        forces = {event.subject for event in since if event.kind == MOBILISED and event.who == self.seat}
        arrivals = [event for event in since if event.kind == ARRIVED and event.subject in forces]
        ends = (event for event in since if event.kind == CLOSED or (event.kind == WITHDREW and event.subject == crisis))
        # Troops move after the day's fighting, so those that arrive on its last day have not fought.
        first = min((*arrivals, *ends), key=lambda event: (event.day, event.kind == ARRIVED, event.serial), default=None)
        if first is None:
            return None
        contingents = self._contingents(crisis, arrivals)
        is_spared = any(event.kind == DECIDED and event.subject == crisis and event.detail in KEPT for event in since)
        ended = "spared" if is_spared else "late" if contingents else "unsent"
        kind = {ARRIVED: "arrived", WITHDREW: "deterred"}.get(first.kind, ended)
        reactions = (event for event in since if event.kind in REACTIONS and event.subject == crisis and event.day <= first.day)
        attacker = next((str(event.who) for event in reactions), "")
        return TurningPoint(kind, first.day, attacker, contingents, vote, self._refusers(crisis))

    def _refusers(self, crisis: int) -> frozenset[str]:
        world = self.game.space.world
        answers = world.contingents["answer"][(world.deployments["serial"] > 0) & (world.deployments["crisis"] == crisis)]
        return frozenset(self.game.names.states[index] for index in np.flatnonzero((answers == ANSWER_NO).any(axis=0)).tolist())

    def _without_troops(self, upheld: RulingView, failed: list[RulingView]) -> TurningPoint | None:
        """Return the end of an appeal that has won its ruling and none of its votes on troops, or None while it goes on."""
        since = (event for event in self.game.events if event.day >= upheld.day and event.who == self.seat)
        end = next((one for one in since if one.kind == CLOSED or (one.kind, one.subject) == (ANSWERED, upheld.crisis)), None)
        if end is None:
            return None
        return TurningPoint("refused" if failed else "unvoted", end.day, "", {}, failed[-1] if failed else upheld)

    def _contingents(self, crisis: int, arrivals: list[ChronicleEvent]) -> dict[str, Contingent]:
        world, states, found, arrived = self.game.space.world, self.game.names.states, {}, Counter[str]()
        for event in arrivals:
            arrived[str(event.who)] += round(event.value)
        forces = world.deployments
        rows = world.contingents[(forces["serial"] > 0) & (forces["crisis"] == crisis) & (forces["organisation"] >= 0)]
        is_sent = (rows["answer"] == 1) & (rows["troops"] > 0.0)
        for index in np.flatnonzero(is_sent.any(axis=0)).tolist():
            own, state = rows[is_sent[:, index], index], states[index]
            day = min((day for day in own["arrives"].tolist() if day > 0), default=NEVER)
            found[state] = Contingent(max(float(own["troops"].sum()), arrived[state]), arrived[state], day)
        found.pop(str(self.seat), None)
        return found
