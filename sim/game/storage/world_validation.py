"""Check the integers of a loaded world state. Compiled rules do not check indices, and saves are passed between people."""

import math

import numpy as np

from sim.rules.orders.initiatives import OPTIONS
from sim.rules.vocab import calendars, deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.fields import Field
from sim.rules.world.layout import Setting, World
from sim.rules.world.tables.history import SPARE
from sim.rules.world.tables.questions import COPY

REFERENCES = {
    "states": """now.outcome_state states.heir organisations.leading organisations.chair organisations.secretary procedures.veto
        organisations.absent_leader disputes.first disputes.second crises.target crises.aggressor crises.stationed_by
        actors.sponsor actors.refuge theatre_sides.state
        formations.owner proposals.target proposals.proposer decisions.state decisions.whom deployments.host units.owner
        units.home bases.host bases.holder rulings.target rulings.aggressor chronicle.who chronicle.whom pieces.owner
        pieces.control fading.first fading.second openings.first openings.second deals.giver deals.taker deals.proposer
        promises.debtor promises.creditor goals.rival goal_clock.me goal_clock.rival contingents.lifter voyages.origin
        garrisons.location garrisons.commander garrisons.payer questions.state questions.whom advance_answers.state
        advance_answers.whom calendar.state calendar.defender calendar.courted chapters.objector office_risks.state states.front
        known_risks.target known_risks.foe
        votes.front votes.beneficiary votes.patron ruling_votes.front ruling_votes.beneficiary ruling_votes.patron
        question_votes.front question_votes.beneficiary question_votes.patron charters.force_station governments.victim""",
    "organisations": """now.focus charters.arbiter crises.organisation crises.first_asked proposals.organisation
        decisions.organisation deployments.organisation units.organisation rulings.organisation chronicle.organisation
        deals.organisation questions.organisation clauses.organisation feuds.alliance""",
    "variables": "clauses.variable",
    "events": "now.outcome_event crises.event theatres.event deployments.event rulings.event chronicle.event known_risks.event",
    "plate_steps": "calendar.tabled",
    "crisis_definitions": "calendar.announced acts.crisis",
    "acts": "calendar.act",
    "summit_motions": "calendar.plot",
    "chapters": "calendar.chapter calendar.tour",
    "disputes": "crises.dispute",
    "units": "contingents.unit",
    "routes": "voyages.route",
    "budgets": "garrisons.budget",
    "grounds": "crises.ground",
    "theatres": "crises.theatre",
    "actors": "theatre_sides.actor",
    "places": "places.same_as",
    "pieces": "theatre_places.piece bases.piece",
    "theatre_places": """theatre_sides.target theatre_sides.shown theatre_sides.gap theatre_places.behind formations.place
        formations.stood theatres.objective theatres.rally""",
}
"""For each table, the fields that hold an index along its last dimension."""
COUNTS = {
    "now.crises_used": "crises", "now.proposals_used": "proposals", "now.decisions_used": "decisions",
    "now.deployments_used": "deployments", "now.pairs_fading": "fading", "now.year_count": "years", "now.next_dated": "events",
    "now.openings_used": "openings", "now.deals_used": "deals", "crises.asked_below": "organisations",
    "calendar.next_step": "calendar_steps",
}  # fmt: skip
"""Fields that count the used rows of a table."""
MAY_BE_ORGANISATIONS = ("bases.holder", "chronicle.who", "chronicle.whom")
"""Fields that hold a state, or -2 - o for organisation o."""
_TARGETS = {field: table for table, fields in REFERENCES.items() for field in fields.split()}
STEP_OF_DECISION = {
    kinds.DECISION_KINDS.index(name): step for step, name in enumerate(calendars.STEPS) if step and name in kinds.DECISION_KINDS
}
"""For each kind of calendar decision, the kind of step that its subject must be."""
LOWEST, HIGHEST = -(2**63), 2**63 - 1


class WorldValidator:
    """The bounds of every word of a scenario's world state."""

    def __init__(self, space: StateBuffer, setting: Setting) -> None:
        """Work out the bounds from the layout of `space` and the sizes of its tables."""
        self._space, self._setting = space, setting
        self._bounds = {
            table.name: np.array([self._bounds_of(table.name, field) for field in table.fields], np.int64).T
            for table in space.drawn.tables
        }
        self._low, self._high = (
            np.concatenate([np.tile(bounds[side], getattr(space.world, name).size) for name, bounds in self._bounds.items()])
            for side in (0, 1)
        )

    def _length(self, table: str) -> int:
        return int(getattr(self._setting if table in self._setting._fields else self._space.world, table).shape[-1])

    def _bounds_of(self, table: str, field: Field) -> tuple[int, int]:
        name = f"{table.removeprefix(SPARE).removeprefix(COPY)}.{field.name}"
        if name in _TARGETS:
            low = -2 if table == "pieces" or name == "charters.force_station" else -1
            low = -1 - self._length("organisations") if name in MAY_BE_ORGANISATIONS else low
            return max(low, 0) if table == "fading" or name == "now.focus" else low, self._length(_TARGETS[name]) - 1
        if name in COUNTS:
            return 0, self._length(COUNTS[name])
        if field.name == "reason":
            return 0, len(kinds.REASONS) - 1
        if field.kind != "i8" or field.unit == "day" or not math.isfinite(field.range[1]):
            return LOWEST, HIGHEST
        return min(0, int(field.range[0])), int(field.range[1])  # unused rows hold zeros

    def check_world(self, space: StateBuffer) -> None:
        """Raise ValueError, naming the field, if an index, count or enumerated value is out of range."""
        words = space.buffer.view(np.int64)
        if ((words < self._low) | (words > self._high)).any():
            for name in self._bounds:
                self.check_rows(name, getattr(space.world, name))
        self._check_subjects(space.world)
        self._check_calendar(space.world)

    def _check_subjects(self, world: World) -> None:
        """Check the subjects that are indices. Which table they refer to depends on the kind of their row."""
        decisions, proposals = (table[table["serial"] > 0] for table in (world.decisions, world.proposals))
        kind, promises = decisions["kind"], world.promises[world.deals["number"] > 0]
        for name, rows, target in (
            ("decisions", decisions[np.isin(kind, [*STEP_OF_DECISION])], "calendar_steps"),
            ("decisions", decisions[kind == kinds.CHOOSE], "events"),
            ("decisions", decisions[(kind == kinds.CONSENT) & (decisions["organisation"] < 0)], "bases"),
            ("proposals", proposals[proposals["business"] == deals.STATEMENT], "states"),
            ("promises", promises[np.isin(promises["term"], (deals.BASE_OPEN, deals.BASE_CLOSED))], "bases"),
        ):
            lowest = 0 if name == "decisions" else -1
            for subject in rows["subject"].tolist():
                _require(lowest <= subject < self._length(target), f"{name}.subject", subject)

    def _check_calendar(self, world: World) -> None:
        """Check that an open calendar has a next step, and that its decisions and their options fit their steps."""
        calendar, steps = world.calendar[0], self._setting.calendar_steps
        if calendar["stage"] in (calendars.WAITING, calendars.OPEN):
            _require(calendar["next_step"] < len(steps), "calendar.next_step", calendar["next_step"])
        _require(calendar["state"] >= 0 or calendar["stage"] == calendars.NO_CALENDAR, "calendar.state", calendar["state"])
        appeals = int((steps["kind"] == calendars.CHAPTER).sum())
        for field in ("chapter", "tour"):
            _require(calendar[field] < appeals, f"calendar.{field}", calendar[field])
        motions = int(self._setting.motion_definitions["is_used"].sum())
        options = {kind: len(OPTIONS[kind]) for kind in STEP_OF_DECISION} | {kinds.SUMMIT: 1 + motions}
        if self._setting.calendar_plan["tokens"][0]:
            options[kinds.SUMMIT] = len(calendars.SUMMITS)
            self._check_summit(world)
        options[kinds.VISIT] = len(calendars.VISITS) if appeals else calendars.RECALL
        for decision in world.decisions[world.decisions["serial"] > 0]:
            kind, subject, legal, option = (int(decision[name]) for name in ("kind", "subject", "legal", "option"))
            if kind not in STEP_OF_DECISION:
                _require(decision["serial"] != calendar["pending"], "calendar.pending", calendar["pending"])
                continue
            _require(steps["kind"][subject] == STEP_OF_DECISION[kind], "decisions.subject", subject)
            _require(0 <= legal < 1 << options[kind], "decisions.legal", legal)
            _require(-1 <= option < options[kind], "decisions.option", option)
            if kind == kinds.CALL:
                _require(world.asks["status"][steps["subject"][subject]] != calendars.UNSEEN, "decisions.subject", subject)
            elif kind == kinds.VISIT and option == (calendars.PAY if appeals else calendars.PLEDGE):
                holders = self._setting.ask_definitions["holder"][world.asks["status"] == calendars.OFFERED]
                _require(decision["whom"] in holders, "decisions.whom", decision["whom"])
            elif (kind, option) == (kinds.PHONE, calendars.DIAL):
                _require(decision["whom"] >= 0, "decisions.whom", decision["whom"])

    def _check_summit(self, world: World) -> None:
        """Check that a campaign's summit offers payments once a step is chosen, and until then only steps that exist."""
        calendar, payments = world.calendar[0], -1 << calendars.CALL_VOTE
        _require(calendar["tabled"] >= 0 or calendar["motion"] == 0, "calendar.motion", calendar["motion"])
        _require(min(calendar["act"], calendar["announced"]) >= 0, "calendar.act", calendar["act"])
        lawful = payments if calendar["tabled"] >= 0 else (2 << len(world.plate_steps)) - 1
        for decision in world.decisions[(world.decisions["serial"] > 0) & (world.decisions["kind"] == kinds.SUMMIT)]:
            _require(int(decision["legal"]) & ~lawful == 0, "decisions.legal", decision["legal"])
            _require(decision["option"] == -1, "decisions.option", decision["option"])

    def check_rows(self, name: str, rows: np.ndarray) -> None:
        """The same as `check_world`, for rows of one table."""
        low, high = self._bounds[name]
        words = rows.reshape(-1).view(np.int64).reshape(-1, len(low))
        for row, column in np.argwhere((words < low) | (words > high))[:1]:
            _require(False, f"{name}.{(rows.dtype.names or ())[column]}", words[row, column])


def _require(is_valid: object, field: str, value: object) -> None:
    if not is_valid:
        raise ValueError(f"{field} is {value}, which is out of range")
