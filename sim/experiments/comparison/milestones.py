"""Reduce a run's chronicle to its milestones: crises, changes of government and membership, help granted and defeats.

A milestone has a key that is the same in every run and scenario, so that its frequency can be compared.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.experiments.batch.council.recorded_events import common_title, recorded_wars
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article
from sim.narration.script import BRINGS, NAMES_ITSELF, effects_of
from sim.narration.sentences import EventContext, Row, format_event
from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds
from sim.rules.vocab.theatre import FROZEN_LINE, TERRITORY_LOST
from sim.scenario.build import Start
from sim.scenario.errors import ScenarioError
from sim.scenario.evaluate import Expression

CRISIS, GOVERNMENT, MEMBERSHIP, HELP, DEFEAT, OTHER = "crisis", "government", "membership", "help", "defeat", "other"
EVENT, MOVED, COURSE, DISPUTE = "event", "moved", "course", "dispute"
"""With the categories, the first words of keys. `MOVED` is also a category: a recorded war on another day than its date."""
SEAT_CHANGES = {
    kinds.E_JOINED: "joins", kinds.E_LEFT: "leaves", kinds.E_NOT_RENEWED: "leaves", kinds.E_EXPELLED: "is expelled from",
    kinds.E_SUSPENDED: "is suspended from", kinds.E_FROZE: "freezes its participation in",
}  # fmt: skip
GRANTS = {
    kinds.MISSION: "a mission", kinds.MATERIAL_AID: "material aid", kinds.MEDIATION: "mediation",
    kinds.AWARD: "an award", **dict.fromkeys(range(kinds.ENVOYS_RECALLED, len(kinds.INSTRUMENTS)), "sanctions"),
    **dict.fromkeys(range(kinds.PEACEKEEPERS, kinds.COLLECTIVE_DEFENCE + 1), "troops"),
}  # fmt: skip
GROUND_LOST = (FROZEN_LINE, TERRITORY_LOST)
"""The outcomes that leave land in the challenger's hands, ceded or not."""
READ = (kinds.E_HAPPENED, kinds.E_CRISIS_OPENED, kinds.E_LEADER, kinds.E_ANSWERED, kinds.E_OUTCOME, *SEAT_CHANGES)
CAUSES = {kinds.E_COURSE_LEFT: COURSE, kinds.E_DISPUTE_OPENED: DISPUTE, kinds.E_DISPUTE_SETTLED: DISPUTE}
"""Rows that are no milestones, but lie on the paths to them."""
Key = tuple[str, ...]
GENERATED_MARK = " (generated)"
"""Marks an unscripted event in the tables. Plain answers leave it out."""


class Milestone(NamedTuple):
    """Something of lasting importance that happened in a run."""

    key: Key
    day: int
    category: str
    title: str
    """Its name in a table of many runs."""
    text: str
    """The sentence for this run."""
    event: str = ""
    """The id of the scripted event, if the milestone is that event or its direct effect."""
    row: Row | None = None
    """Its row of the chronicle."""


class StoredCrisis(NamedTuple):
    """A milestone as a batch's tables give it: a crisis, or help that was granted in it, or a defeat in it."""

    event: str | None
    kind: str
    target: str
    aggressor: str | None
    organisation: str | None
    granted: str | None
    is_defeat: bool | None
    is_later: bool | None
    """For the move of a recorded war, its direction."""


class MilestoneReader:
    """Simulates runs of one scenario and reads their milestones.

    Args:
        start: The scenario.
        shared: The `shared_titles` of the scenarios that are compared.
    """

    def __init__(self, start: Start, shared: Mapping[str, str] | None = None) -> None:
        self.start, self.names, self._shared = start, start.names, shared or {}
        self._effects = effects_of(start.scenario, start.names)
        self.brings = [frozenset(kind for effect in effects for kind in BRINGS.get(effect, ())) for effects in self._effects]
        self._events = [*map(self._describe_event, range(len(self._effects)))]
        self.wars = {name: day.toordinal() for name, day in recorded_wars(start).items()}
        """The date of each recorded war, from which living history may move it."""
        self._expressions: dict[str, Expression | None] = {}

    def chronicle(self, seed: int) -> np.ndarray | None:
        """Return the chronicle of the run with this seed, or None if it ends with an error."""
        run = Run(self.start, seed)
        rows, _ = run.finish()
        return None if run.fault else rows

    def expression(self, text: str) -> Expression | None:
        """Return a compiled expression, or None if it names something that this scenario lacks."""
        if text not in self._expressions:
            try:
                self._expressions[text] = Expression(self.start.scenario, self.names, text).using(self.start.setting)
            except ScenarioError:
                self._expressions[text] = None
        return self._expressions[text]

    def stored_milestone(self, stored: StoredCrisis, day: int) -> Milestone:
        """Return the milestone that a chronicle would give for a row of a batch's tables."""
        parties = self.names.state(stored.target), self.names.state(stored.aggressor) if stored.aggressor else -1
        row = Row(0, day, kinds.E_CRISIS_OPENED, *parties, -1, 0, kinds.CRISIS_KINDS.index(stored.kind), 0.0)
        if stored.event is None:
            crisis = self._generated_crisis(row)
        else:
            crisis = self._scripted(row._replace(subject=self.names.event(stored.event)))._replace(category=CRISIS)
        if stored.is_later is not None:
            return self._move(crisis)
        if stored.organisation is not None and stored.granted is not None:
            council, measure = self.names.organisation(stored.organisation), kinds.INSTRUMENTS.index(stored.granted)
            row = row._replace(kind=kinds.E_ANSWERED, organisation=council, detail=measure)
        elif stored.is_defeat:
            row = row._replace(kind=kinds.E_OUTCOME, detail=TERRITORY_LOST)
        return next(self._result(row, crisis), crisis)

    def read(self, rows: np.ndarray, with_causes: bool = False) -> Iterator[Milestone]:
        """Yield the milestones in a chronicle; `with_causes`, also every other scripted event and the rows of `CAUSES`."""
        script: Milestone | None = None
        brought: frozenset[int] = frozenset()
        crises: dict[int, Milestone] = {}
        for row in map(Row._make, rows[np.isin(rows["kind"], (*READ, *CAUSES) if with_causes else READ)].tolist()):
            cause = script if script is not None and script.day == row.day and row.kind in brought else None
            if row.kind == kinds.E_HAPPENED and row.subject < len(self._effects):  # the rest only end other events
                script, brought = self._scripted(row), self.brings[row.subject]
                has_title = bool(self.names.words("events", script.event)) and self._effects[row.subject].isdisjoint(NAMES_ITSELF)
                if with_causes or script.category != OTHER or (has_title and brought.isdisjoint(SEAT_CHANGES)):
                    yield script  # changes of membership follow as rows
                if self.wars.get(script.event, row.day) != row.day:
                    yield self._move(script)
            elif row.kind == kinds.E_CRISIS_OPENED:
                own = cause if cause is not None and cause.row is not None and cause.row.subject == row.event else None
                crises[row.crisis] = own or self._generated_crisis(row)
                if own is None:
                    yield crises[row.crisis]
            elif row.kind == kinds.E_LEADER and cause is None:
                yield self._new_leader(row)
            elif row.kind in SEAT_CHANGES and row.who >= 0:
                yield self._seat_change(row)._replace(event=cause.event if cause else "")
            elif row.kind in (kinds.E_ANSWERED, kinds.E_OUTCOME) and row.crisis in crises:
                yield from self._result(row, crises[row.crisis])
            elif row.kind in CAUSES and (row.kind != kinds.E_DISPUTE_SETTLED or row.subject < 0):
                text = format_event(EventContext(row, self.names))
                yield Milestone((CAUSES[row.kind], self._id(row.who), self._id(row.whom)), row.day, OTHER, text, text, row=row)

    def _scripted(self, row: Row) -> Milestone:
        name, category, title, full_title = self._events[row.subject]
        is_plain = row.kind == kinds.E_HAPPENED and row.detail == 1
        return Milestone((EVENT, name), row.day, category, title, title if is_plain else full_title, name, row)

    def _describe_event(self, index: int) -> tuple[str, str, str, str]:
        """Return an event's id and category, its title for all runs, and that for a run in which `presumes` holds."""
        name, brings = self.names.events[index], self.brings[index]
        # A recorded attack may open no crisis, as when a territory is taken without a fight.
        is_attack = history.NO_RISK < self.start.setting.recorded["risk"][index] <= history.WAR
        is_government = not brings.isdisjoint((kinds.E_LEADER, kinds.E_LEADER_LEFT))
        category = CRISIS if is_attack or kinds.E_CRISIS_OPENED in brings else GOVERNMENT if is_government else OTHER
        title = common_title(self.start, name)
        if name in self._shared:
            return name, category, self._shared[name], self._shared[name]
        return name, category, title, self.names.words("events", name) or title

    def _move(self, war: Milestone) -> Milestone:
        recorded = self.wars[war.event]
        direction = "later" if war.day > recorded else "earlier"
        title = f"{war.title}: {direction} than its recorded date, {date.fromordinal(recorded)}"
        return war._replace(key=(MOVED, war.event, direction), category=MOVED, title=title, text=title)

    def _generated_crisis(self, row: Row) -> Milestone:
        parties = [self._id(row.who), self._id(row.whom)]
        # The sentence for a clash does not say who began it, so both directions are one milestone.
        key = (CRISIS, kinds.CRISIS_KINDS[row.detail], *(sorted(parties) if row.detail == kinds.BORDER_CLASH else parties))
        text = format_event(EventContext(row, self.names))
        return Milestone(key, row.day, CRISIS, f"{text}{GENERATED_MARK}", f"{text}{GENERATED_MARK}", row=row)

    def _new_leader(self, row: Row) -> Milestone:
        is_regular = row.detail not in (kinds.OUSTED, kinds.DEPOSED)  # one who fills a vacancy has no exit to report
        state = self._state(row.who)
        text = sentence_case(
            f"{state} gets a new leader{GENERATED_MARK}" if is_regular else f"the government of {state} is overthrown"
        )
        key = (GOVERNMENT, self._id(row.who), "regular" if is_regular else "fall")
        return Milestone(key, row.day, GOVERNMENT, text, text, row=row)

    def _seat_change(self, row: Row) -> Milestone:
        verb = SEAT_CHANGES[row.kind]
        key = (MEMBERSHIP, self._id(row.who), self.names.organisations[row.organisation], verb)
        verb = "drops out of" if row.kind == kinds.E_SUSPENDED else verb  # a suspension is usually at its own request
        text = sentence_case(f"{self._state(row.who)} {verb} {self.names.called(row.organisation, row.day)}")
        return Milestone(key, row.day, MEMBERSHIP, text, text, row=row)

    def _result(self, row: Row, crisis: Milestone) -> Iterator[Milestone]:
        target = "the target" if crisis.event in self._shared else self._state(row.who)
        if row.kind == kinds.E_ANSWERED and row.detail in GRANTS:
            council, granted = self.names.called(row.organisation, row.day), GRANTS[row.detail]
            whom = f" for {target}" if row.detail < kinds.ENVOYS_RECALLED else ""
            text = sentence_case(f"{council} approves {granted}{whom}: {crisis.title}")
            key = (HELP, self.names.organisations[row.organisation], granted, *crisis.key)
            yield Milestone(key, row.day, HELP, text, text, row=row)
        elif row.kind == kinds.E_OUTCOME and row.detail in GROUND_LOST:
            text = sentence_case(f"{target} loses ground: {crisis.title}")
            yield Milestone((DEFEAT, *crisis.key), row.day, DEFEAT, text, text, row=row)

    def _id(self, state: int) -> str:
        return self.names.states[state] if state >= 0 else ""

    def _state(self, state: int) -> str:
        return with_article(self.names.text("states", state))
