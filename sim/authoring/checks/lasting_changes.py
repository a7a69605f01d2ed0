"""Follow a scenario's own changes through sampled runs, and report those that most runs undo."""

from collections import Counter
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.authoring.checks.exits import EXITS, FinishedRun
from sim.narration.motions_of_events import applied_effects
from sim.rules.vocab import kinds
from sim.rules.world.law import NUMBER
from sim.rules.world.layout import Setting
from sim.scenario.lint.changes import Change, own_changes, values_set_by
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.passes.undone_changes import remedy_for, report_undone
from sim.scenario.models.effects import EffectBody
from sim.scenario.models.name_index import Names

OUT = (kinds.E_LEFT, kinds.E_NOT_RENEWED, kinds.E_SUSPENDED, kinds.E_EXPELLED, kinds.E_STATUS_LAPSED)


class Reversal(NamedTuple):
    """How a change was undone in one run: when, why, and by which scripted event if by any."""

    seed: int
    day: date
    cause: str
    event: str | None


class ChangeTracker:
    """Counts the runs in which each of a scenario's own changes was made, and collects how it was undone."""

    def __init__(self, view: LintContext) -> None:
        self.view = view
        self.reversals: dict[Change, list[Reversal]] = {change: [] for change in own_changes(view)}
        self.made: Counter[Change] = Counter()

    def follow(self, run: FinishedRun) -> None:
        """Note what became of each change in a run."""
        rows, names, on_plates = run.rows, run.start.names, _clauses_on_plates(run.start.setting)
        for change, reversals in self.reversals.items():
            made = rows["serial"][(rows["kind"] == kinds.E_HAPPENED) & (rows["subject"] == names.event(change.event))]
            if change.event is None or len(made):
                self.made[change] += 1
                later = rows[rows["serial"] > (made[-1] if change.event else -1)]
                if len(undoing := later[_contradicts(later, change, names)]):
                    reversal = self._reversal(run, change, undoing[0])
                    if not (change.subject.kind == "clause" and NUMBER[change.subject.name] in on_plates) or reversal.event:
                        reversals.append(reversal)

    def report(self) -> None:
        """Add a finding for each change that more than half of the runs which made it undo, unless the scenario asks for that."""
        own = self.view.own.data.get("events") or () if self.view.own else ()
        for change, all_reversals in self.reversals.items():
            reversals = [one for one in all_reversals if one.event not in own]
            if 2 * len(reversals) <= self.made[change]:
                continue
            usual = Counter(one.event for one in reversals).most_common(1)[0][0]
            seed, day, cause, event = next(one for one in reversals if one.event == usual)
            message = f"this is undone in {len(reversals)} of {self.made[change]} runs; in seed {seed}, {change.subject}"
            hint = remedy_for(event, day) if event else f"make the change in an event after {day}"
            if change.subject.kind == "seat" and change.value:
                hint += f"; {self.view.command('explain', change.subject.name, seed)} shows why"
            report_undone(self.view, change, f"{message} changes on {day}, because {cause}", hint)

    def _reversal(self, run: FinishedRun, change: Change, row: np.record) -> Reversal:
        day = date.fromordinal(row["day"])
        if row["kind"] in EXITS:
            return Reversal(run.seed, day, *run.cause_of(row)[:2])
        today = run.rows[(run.rows["day"] == row["day"]) & (run.rows["serial"] < row["serial"])]
        applied = [name for _, name, body in applied_effects(run.start, today) if self._sets(body, change)]
        if applied:
            return Reversal(run.seed, day, f"the event {applied[-1]} says so", applied[-1])
        causes = {"seat": "it signed again", "clause": "the council amended it", "base": "of its `until`, a request or a war"}
        return Reversal(run.seed, day, causes.get(change.subject.kind, "of a war or the end of a state"), None)

    def _sets(self, body: EffectBody, change: Change) -> bool:
        return any(subject == change.subject for subject, _ in values_set_by(self.view, body))


def _clauses_on_plates(setting: Setting) -> set[int]:
    """Return the numbers of the clauses that a campaign's summits are there to amend."""
    steps = zip(setting.step_clauses["clause"].tolist(), setting.step_definitions["clauses"].tolist(), strict=True)
    return {clause for clauses, used in steps for clause in clauses[:used]}


def _contradicts(rows: np.ndarray, change: Change, names: Names) -> np.ndarray:
    """Return the mask of the chronicle rows that give a change's subject another value."""
    (kind, name, organisation), value = change.subject, change.value
    if kind == "base":
        told = kinds.E_BASE_CLOSED if value else kinds.E_BASE_OPENED
        return (rows["kind"] == told) & (rows["subject"] == names.place("bases", name))
    if kind in ("owner", "control"):
        is_its = (rows["kind"] == kinds.E_LAND) & (rows["subject"] == names.place("pieces", name))
        claim = kinds.OWNER if kind == "owner" else kinds.CONTROL
        return is_its & (rows["detail"] == claim) & (rows["who"] != names.state(value))
    is_its = rows["organisation"] == names.organisation(organisation)
    if kind == "clause":
        is_its &= rows["who"] < 0  # with a state, this kind of row reports a reduced request
        return is_its & (rows["kind"] == kinds.E_AMENDED) & (rows["detail"] == NUMBER[name]) & ~np.isclose(rows["value"], value)
    return is_its & (rows["who"] == names.state(name)) & np.isin(rows["kind"], OUT if value else (kinds.E_SIGNED, kinds.E_JOINED))
