"""Explain why a state left an organisation or did not get in: by a scripted event, a vote, a war or its own decision."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.course_notes import CourseNote
from sim.narration.motions_of_events import applied_effects
from sim.narration.rulings import article_of, headline, reasons
from sim.narration.sentences import sentence
from sim.rules.compiler import call
from sim.rules.engine.run import Ruling, Run
from sim.rules.judgement.attachment import tie
from sim.rules.judgement.membership import judge_invitation, judge_renewal
from sim.rules.vocab import kinds, questions
from sim.rules.vocab.number_format import percent
from sim.scenario.start import Start

SCRIPTED = {
    kinds.E_LEFT: ("leave", "lapse"), kinds.E_STATUS_LAPSED: ("leave", "lapse"), kinds.E_SUSPENDED: ("suspend",),
    kinds.E_FROZE: ("freeze",),
}  # fmt: skip
"""The effects that can log each kind of exit."""
DECLINES = (kinds.E_INVITATION_DECLINED, kinds.E_NOT_SIGNED)
EXITS = (
    *SCRIPTED, *DECLINES, kinds.E_NOT_RENEWED, kinds.E_NOTICE, kinds.E_EXPELLED, kinds.E_STATE_ENDED, kinds.E_INVITATION_BARRED,
)  # fmt: skip
"""The kinds of chronicle rows that end or suspend a state's status, or keep it out."""
NOTICEABLE = 0.005
"""Motives weaker than this, in logits, would be shown as zero."""


class Cause(NamedTuple):
    """Why a status changed, the scripted event behind that if there is one, and whether the state itself decided."""

    text: str
    event: str | None = None
    is_decided: bool = False


class FinishedRun(NamedTuple):
    """A run's scenario, seed, chronicle rows and rulings."""

    start: Start
    seed: int
    rows: np.ndarray
    rulings: list[Ruling]

    def exit_notes(self, subject: str) -> Iterator[CourseNote]:
        """Yield the exits and refused applications of the state with the id `subject`, or of that date, with their causes."""
        names = self.start.names.with_renames(self.rows)
        for row in self.rows[np.isin(self.rows["kind"], EXITS)]:
            day, state = date.fromordinal(row["day"]), names.states[row["who"]]
            if subject in (state, day.isoformat()):
                cause = self.cause_of(row)
                odds, patron, motives = self._motives(row) if cause.is_decided else ("", None, {})
                yield CourseNote(day, state, sentence(row, names.on(row["day"])), None, patron, motives, cause.text + odds)
        for one in self.rulings:  # a motion that the law bars changes no status, and so has no row
            day, target = date.fromordinal(one.ruling.day), int(one.ruling.target)
            if one.ruling.matter == kinds.MEMBERSHIP and one.ruling.reason > 0 and subject == names.states[target]:
                yield CourseNote(day, subject, f"a change of the status of {subject} is refused", None, None, {}, self._vote(one))

    def cause_of(self, row: np.record) -> Cause:
        """Return the cause of a chronicle row whose kind is one of `EXITS`."""
        kind, names = int(row["kind"]), self.start.names
        state = names.states[row["who"]]
        if kind == kinds.E_STATE_ENDED:
            event = self._event_with(row, ("dissolve", "merge", "split"), state=state)
            return Cause(f"its memberships end with it, by the event {event}", event)
        organisation = names.organisations[row["organisation"]]
        if event := self._event_with(row, SCRIPTED.get(kind, ()), state=state, organisation=organisation):
            return Cause(f"the event {event} says so", event)
        if kind == kinds.E_NOT_RENEWED:
            event = self._event_with(row, ("renewal",), days=1, organisation=organisation)
            occasion = f"the event {event} made every member sign again" if event else "the treaty's term ended"
            return Cause(f"{occasion}, and {state} chose not to renew", event, True)
        if kind == kinds.E_INVITATION_BARRED:
            return Cause(f"the law bars it: {kinds.REASONS[row['detail']]}")
        if kind == kinds.E_LEFT and row["subject"] == kinds.LEAVING:
            return Cause("its notice ran out")
        same = self.rows[(self.rows["day"] == row["day"]) & (self.rows["who"] == row["who"])]
        if len(wars := same[(same["kind"] == kinds.E_RUPTURE) & (same["organisation"] == row["organisation"])]):
            return Cause(f"it was at war with its fellow member {names.states[wars[0]['whom']]}")
        if kinds.E_RATIFICATION_REFUSED in same["kind"]:
            return Cause("it refused to ratify an amendment that added obligations", None, True)
        if kinds.E_OUTVOTED_LEAVING in same["kind"]:
            return Cause("it was outvoted on troops", None, True)
        if vote := self._ruling_on(row):
            is_asked_for = kind == kinds.E_SUSPENDED and vote.ruling.matter == kinds.MEMBERSHIP
            return Cause(("it asked for that; " if is_asked_for else "") + self._vote(vote), None, is_asked_for)
        return Cause("its government decided so", None, True)

    def _event_with(self, row: np.record, keys: tuple[str, ...], days: int = 0, **wanted: str) -> str | None:
        """Return the last event that applied one of some effects to the `wanted` ids, up to `days` days before a row."""
        rows = self.rows[(self.rows["day"] >= row["day"] - days) & (self.rows["serial"] < row["serial"])]
        applied = reversed([*applied_effects(self.start, rows)])
        return next((name for _, name, body in applied if body.key in keys and wanted.items() <= dict(body).items()), None)

    def _ruling_on(self, row: np.record) -> Ruling | None:
        """Return the council's decision on a state's status on the day of a row that only a council or a script can cause."""
        if row["kind"] not in (kinds.E_SUSPENDED, kinds.E_EXPELLED, kinds.E_STATUS_LAPSED):
            return None
        wanted = (row["day"], row["organisation"], row["who"])
        rulings = (one for one in self.rulings[::-1] if (one.ruling.day, one.ruling.organisation, one.ruling.target) == wanted)
        return next((one for one in rulings if one.ruling.matter in (kinds.MEMBERSHIP, kinds.SUSPENDING)), None)

    def _vote(self, one: Ruling) -> str:
        """Return a ruling's number and result, with the reason of each member that voted against it."""
        names = self.start.names
        result = headline(one, names, article_of(one, names)).partition(" - ")[2]
        noes = (f"; {vote.state} voted no because {vote.reason}" for vote in reasons(one, names) if vote.choice == "no")
        return f"ruling #{int(one.ruling.serial)}: {result}{''.join(noes)}"

    def _motives(self, row: np.record) -> tuple[str, str | None, dict[str, float]]:
        """Return the odds of a decision, the leading power and the terms of the state's tie, on the morning of the decision."""
        if self.start.agents is not None:  # a user's agents may not repeat their choices, so the run cannot be replayed
            return "", None, {}
        run, vote = Run(self.start, self.seed), self._ruling_on(row)
        for _ in run.live(int(vote.ruling.asked_on if vote else row["day"])):
            pass
        world, odds = run.space.world, ""
        seat = (world, run.setting, int(row["organisation"]), int(row["who"]))
        world.inquiry["current"], world.motives["weight"] = 1, 0.0  # makes the decision functions record their terms
        if row["kind"] == kinds.E_NOT_RENEWED:
            odds = f" (it would with a chance of {percent(call(judge_renewal, *seat, 0)[1])})"
        elif row["kind"] in DECLINES:
            odds = f" (it would accept with a chance of {percent(judge_invitation(*seat, 0, 1 << kinds.APPLY)[1])})"
        else:
            call(tie, *seat)
        terms = sorted(zip(questions.MOTIVES, world.motives["weight"][0].tolist(), strict=False), key=lambda term: term[1])
        leading = int(world.organisations["leading"][row["organisation"]])
        motives = {name.replace("_", " "): weight for name, weight in terms if abs(weight) >= NOTICEABLE}
        return odds, self.start.names.states[leading] if leading >= 0 else None, motives
