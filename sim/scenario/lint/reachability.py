"""Find the events that can never fire, given their triggers, conditions and predecessors, by fixed-point iteration.

An event whose condition cannot hold is "dead". So are the flags that only it sets and the events that wait for it, and so on
until nothing changes.
"""

from datetime import date, timedelta
from functools import cached_property
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.vocab.calendar import NEVER
from sim.scenario.bytecode.bounds import NO, YES, Bounds, expression_bounds, nothing_known
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.event_conditions import FiringConstraints
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.states import StateEnding
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.schema import EventEntry
from sim.scenario.models.triggers import RateEntry
from sim.scenario.reader.document import KeyPath

OF_EVENTS = {
    opcodes.FIRED: NO,
    opcodes.CRISIS_OPEN: NO,
    opcodes.GRANTED: NO,
    opcodes.OUTCOME: NO,
    opcodes.DAYS_SINCE: Bounds(NEVER, NEVER),
}
"""The value of each lookup on an event that never happens."""


class DeadEventReason(NamedTuple):
    """Why an event cannot fire: the responsible key, the reason, and the path of the root cause if that is elsewhere.

    `inside` is the expression text and the offset of the responsible clause, where known.
    """

    key: str
    reason: str
    because: KeyPath | None
    hint: str | None = None
    inside: tuple[str, int] | None = None


def _excluded(occasion: FiringConstraints) -> DeadEventReason | None:
    """Return the reason if an event's clauses cannot hold together, otherwise None."""
    core = occasion.at_fault()
    if not core:
        return None
    last = core[-1]
    hint = "write `or` where one of them is enough" if len({clause.key for clause in core}) < len(core) else None
    return DeadEventReason(last.key, occasion.why_never(core), None, hint, (last.text, last.offset))


def rate_of(event: EventEntry) -> float | None:
    """Return an event's yearly hazard rate, or None if it has no hazard."""
    return event.hazard.per_year if isinstance(event.hazard, RateEntry) else event.hazard


class Reachability:
    """The reachability analysis of a scenario's events."""

    @classmethod
    def of(cls, view: LintContext) -> "Reachability":
        """Return the analysis of a view, computed once and shared by all passes."""
        if cls not in view.shared:
            view.shared[cls] = cls(view)
        found: Reachability = view.shared[cls]
        return found

    def __init__(self, view: LintContext) -> None:
        """Iterate until no further event is found to be dead."""
        self.view = view
        self.scenario = view.scenario
        self.dead: dict[str, DeadEventReason] = {}
        self.occasions = {name: FiringConstraints(view, name, self.earliest(name)) for name in view.events}
        excluded = {name: death for name, one in self.occasions.items() if (death := _excluded(one)) is not None}
        while True:
            before = len(self.dead)
            for name, event in view.events.items():
                if name not in self.dead and (death := self._death(name, event) or excluded.get(name)) is not None:
                    self.dead[name] = death
            self.__dict__.pop("constants", None)
            if len(self.dead) == before:
                return

    @cached_property
    def constants(self) -> dict[tuple[str, str], float]:
        """The flags and variables that keep their initial value, because no reachable event writes them."""
        values = {("flag", name): float(value) for name, value in self.scenario.flags.items()}
        values |= {("variable", name): float(value) for name, value in self.scenario.variables.items()}
        alive = {subject for subject, uses in self.view.writings.items() if any(use.event not in self.dead for use in uses)}
        return {subject: value for subject, value in values.items() if subject not in alive}

    def known(self, op: int, a: int, _b: int) -> Bounds | None:
        """Return the bounds of a lookup given the dead events and constants, or None."""
        names = self.view.names
        if op in (opcodes.A_FLAG, opcodes.A_VARIABLE):
            sort = "flag" if op == opcodes.A_FLAG else "variable"
            value = self.constants.get((sort, names.variables[a]))
            return None if value is None else Bounds(value, value)
        if op == opcodes.YEAR:
            return Bounds(self.scenario.span.first.year, self.scenario.span.last.year)
        if op in OF_EVENTS and a < len(names.events) and names.events[a] in self.dead:
            return OF_EVENTS[op]
        if op == opcodes.TODAY:
            return Bounds(self.scenario.span.first.toordinal(), self.scenario.span.last.toordinal())
        if op == opcodes.CHOSEN and a < len(names.events):
            options = Lookup(self.scenario, names).options(names.events[a])
            return Bounds(0, len(options)) if options else None
        if op == opcodes.MEMBERS:
            return Bounds(0, len(names.states))
        return YES if op == opcodes.STATE_PRESENT and self._always_exists(a) else None

    def _always_exists(self, state: int) -> bool:
        name = self.view.names.states[state]
        entry = self.scenario.states[name]
        return name not in self._may_end and (entry.appears is None or entry.appears <= self.scenario.span.first)

    @cached_property
    def _may_end(self) -> set[str]:
        effects = (body for event in self.scenario.events.values() for body in bodies(event.do))
        return {body.state for body in effects if isinstance(body, StateEnding) and body.ends_state()}

    def earliest(self, name: str) -> date:
        """Return the first day on which an event could fire. A cycle or an unknown predecessor gives the start of the span."""
        day = timedelta()
        seen: set[str] = set()
        while name in self.scenario.events and name not in seen:
            seen.add(name)
            event = self.scenario.events[name]
            if event.after is None:
                begin = event.at if event.at is not None else self.scenario.span.first
                return date.max if day > date.max - begin else begin + day
            day += timedelta(days=event.delay)
            name = event.after
        return self.scenario.span.first

    @cached_property
    def left_out(self) -> set[str]:
        """The events that the scenario drops, switches off or dates beyond its span, and those that are dead because of them."""
        found = {*self.view.written.never, *(name for name, event in self.scenario.events.items() if event.beyond_span)}
        found |= {name for name, event in self.view.events.items() if str(event.requires).lower() == "false"}
        while more := {name for name, death in self.dead.items() if death.because in {("events", one) for one in found}} - found:
            found |= more
        return found

    def _death(self, name: str, event: EventEntry) -> DeadEventReason | None:
        """Return why an event cannot fire, or None if it still can."""
        if rate_of(event) == 0.0:
            return DeadEventReason("hazard", "its rate is 0, so it never occurs", None)
        if event.after in self.dead:
            return DeadEventReason("after", f"{event.after} cannot happen, so nothing comes after it", ("events", event.after))
        earliest = self.earliest(name)
        if event.after is not None and earliest > self.scenario.span.last:
            reason = f"it could happen on {earliest} at the earliest, after the span, which ends on {self.scenario.span.last}"
            return DeadEventReason("delay" if event.delay else "after", reason, None)
        for key in ("when", "hazard.if", "if"):
            rows = self.view.conditions.get((name, key))
            if rows is not None and expression_bounds(rows, self.known).is_never:
                because = None if expression_bounds(rows, nothing_known).is_never else self._blame(name, key)
                return DeadEventReason(key, "this can never be true" + self._words(because), because)
        return None

    def _blame(self, name: str, key: str) -> KeyPath | None:
        """Return the path of the constant flag or variable, or of the dead event, that a condition depends on."""
        names = self.view.names
        for row in self.view.conditions[name, key]:
            if row.op == opcodes.A_FLAG and ("flag", names.variables[row.a]) in self.constants:
                return ("flags", names.variables[row.a])
            if row.op == opcodes.A_VARIABLE and ("variable", names.variables[row.a]) in self.constants:
                return ("variables", names.variables[row.a])
            if row.op in OF_EVENTS and row.a < len(names.events) and names.events[row.a] in self.dead:
                return ("events", names.events[row.a])
        return None

    def _words(self, because: KeyPath | None) -> str:
        """Describe a root cause."""
        if because is None:
            return ""
        section, name = because
        if section == "events":
            return f": {name} cannot happen"
        sort = "flag" if section == "flags" else "variable"
        value = self.constants[sort, str(name)]
        shown = ("true" if value else "false") if sort == "flag" else f"{value:g}"
        return f": the {sort} {name} is {shown} from the first day to the last"


def known_between(view: LintContext, reach: Reachability, first: date, last: date, op: int, a: int, b: int) -> Bounds | None:
    """Return the bounds of a lookup on the days from `first` to `last`, or None."""
    if op == opcodes.TODAY:
        return Bounds(first.toordinal(), last.toordinal())
    if op == opcodes.YEAR:
        return Bounds(first.year, last.year)
    if op in OF_EVENTS and a < len(view.names.events) and reach.earliest(view.names.events[a]) > last:
        return OF_EVENTS[op]
    return reach.known(op, a, b)
