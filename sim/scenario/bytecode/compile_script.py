"""Compile a scenario's script into event rows and the instructions of their conditions and effects.

Instruction 0 is empty, so that index 0 means "none". An effect that expires after some days gets an anonymous follow-up event,
placed after all named events.
"""

import math
from collections.abc import Mapping
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import HIGHEST_RATE, NEVER, YEARS_IN_WEEK
from sim.rules.vocab.readings import OVER_WEEKS, TRUTHS
from sim.rules.world.rng_keys import hash_id, highest_word, part_of_key
from sim.rules.world.tables.script import DRAWS, INSTRUCTIONS, SCRIPT
from sim.scenario.bytecode.bounds import expression_bounds
from sim.scenario.bytecode.compile_calendars import CompiledCalendar, compile_calendar
from sim.scenario.bytecode.compile_clauses import compile_clauses
from sim.scenario.bytecode.compile_goals import CompiledGoals, compile_goals
from sim.scenario.bytecode.expressions import compile_condition, conjunction
from sim.scenario.bytecode.watches import CheckRow, LevelRow, Subject, levels_of
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects.base import Encoder
from sim.scenario.models.effects.crises import encode_crisis
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.models.name_index import Names, trigger_of
from sim.scenario.models.readings import AskedRow, readings_of
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.triggers import HOOK, RateEntry
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

STORY_SORTS = {"share": (A_TRUTH,), "mean": (A_NUMBER, A_TRUTH), "given": (A_TRUTH,)}
"""The expression keys of an `expect` entry, with the value types allowed for each."""


class ScriptRow(NamedTuple):
    """One event (`sim.rules.world.tables.script.SCRIPT`)."""

    number: int
    trigger: int
    at: int
    after: int
    delay: int
    when: int
    requires: int
    effects: int
    once: int
    cooldown: int
    rate: float
    decided: int
    decider: int
    is_crisis: int = 0
    times: int = 0
    waits: int = 0
    hook: int = 0
    hook_who: int = -1
    hook_whom: int = -1
    hook_organisation: int = -1
    hook_detail: int = -1
    hook_matter: int = -1
    hook_event: int = -1
    presumes: int = 0
    followed: int = 0


class DrawRow(NamedTuple):
    """A hazard of the script (`sim.rules.world.tables.script.DRAWS`)."""

    event: int
    key: int
    bound: int


for _table, _row in ((SCRIPT, ScriptRow), (INSTRUCTIONS, Instruction), (DRAWS, DrawRow)):
    if tuple(field.name for field in _table.fields) != _row._fields:
        raise AssertionError(f"the rows of {_table.name} no longer match the layout")


class Script(NamedTuple):
    """The compiled script that the engine executes."""

    events: tuple[ScriptRow, ...]
    instructions: tuple[Instruction, ...]
    asked: tuple[AskedRow, ...]
    checks: tuple[CheckRow, ...] = ()
    watched: tuple[tuple[Subject, tuple[LevelRow, ...]], ...] = ()
    draws: tuple[DrawRow, ...] = ()
    grounds: tuple[CrisisEffect, ...] = ()
    """The scripted crises, from which their theatres are built."""
    goals: CompiledGoals = CompiledGoals()
    conditions: Mapping[tuple[str, str], int] = {}
    """The first instruction of the condition of each route and supply line, by (key, id)."""
    calendar: CompiledCalendar = CompiledCalendar()
    clauses: Mapping[KeyPath, int] = {}
    """The first instruction of each expression of `clauses` and `office_risks`, by its key path."""

    def changes_lift(self) -> bool:
        """Return whether an effect of an event changes a state's lift."""
        return any(opcodes.SHIFT <= row.op <= opcodes.SET and row.c == opcodes.named("lift") for row in self.instructions)

    def listeners(self) -> list[tuple[int, int]]:
        """Return the sorted (event kind, event index) pairs of hook-triggered events (`world.tables.script.LISTENERS`)."""
        return sorted((row.hook, index) for index, row in enumerate(self.events) if row.trigger == opcodes.BY_HOOK)


def compile_script(scenario: Scenario, names: Names, written: MergedSource | None = None) -> Script:
    """Compile the script of a scenario. `written` supplies source locations for the diagnostics.

    Raises:
        ScenarioError: With every error in the conditions and effects.
    """
    compiler = _ScriptCompiler(scenario, names)
    compiler.compile()
    calendar = compiler.calendar()
    clauses = compile_clauses(scenario, compiler.lookup, compiler.put)
    goals = compile_goals(scenario, compiler.lookup, compiler.put)
    if compiler.lookup.missteps:
        raise ScenarioError(to_diagnostic(misstep, written) for misstep in compiler.lookup.missteps)
    events = (*compiler.events, *compiler.followers)
    instructions, asked = tuple(compiler.instructions), tuple(compiler.asked)
    watched = tuple((subject, tuple(levels)) for subject, levels in compiler.watched.items())
    checks, draws, grounds = tuple(compiler.checks), tuple(compiler.draws), tuple(compiler.grounds)
    return Script(events, instructions, asked, checks, watched, draws, grounds, goals, compiler.conditions, calendar, clauses)


def to_diagnostic(misstep: ScriptError, written: MergedSource | None) -> Diagnostic:
    """Convert a `ScriptError` to a diagnostic, with a source location if `written` is given."""
    if written is not None:
        return misstep.fault(written)
    path = ".".join(str(part) for part in misstep.path)
    return Diagnostic("error", misstep.key, None, f"{path}: {misstep.message}", misstep.suggestion)


class _ScriptCompiler:
    """Accumulates the rows of all events."""

    def __init__(self, scenario: Scenario, names: Names):
        self.scenario = scenario
        self.names = names
        self.lookup = Lookup(scenario, names)
        self.instructions: list[Instruction] = [Instruction(opcodes.END)]
        self.events: list[ScriptRow] = []
        self.followers: list[ScriptRow] = []
        self.asked: list[AskedRow] = []
        self.checks: list[CheckRow] = []
        self.watched: dict[Subject, list[LevelRow]] = {}
        self.draws: list[DrawRow] = []
        self.grounds: list[CrisisEffect] = []
        self.conditions: dict[tuple[str, str], int] = {}

    def compile(self) -> None:
        """Compile the events in table order, then the readings. Indicators, facts and `expect` are validated but not emitted."""
        for name in self.names.events:
            self.event(name, self.scenario.events[name])
        for reading in readings_of(self.scenario):
            first = self.expression(reading.text, reading.path, reading.sorts)
            if reading.way in OVER_WEEKS:
                self.check(CheckRow(reading=len(self.asked)), first if reading.way in TRUTHS else None)
            self.asked.append(AskedRow(reading.way, first, reading.day))
        for key, entries in (("routes", self.scenario.routes), ("supplies", self.scenario.supplies)):
            for name, entry in entries.items():
                self.conditions[key, name] = self.expression(entry.condition, (key, name, "if"))
        for name, line in self.scenario.supplies.items():
            text = "1 > 0" if line.assignable is True else line.assignable or None
            self.conditions["assignable", name] = self.expression(text, ("supplies", name, "assignable"))
        for name, budget in self.scenario.budgets.items():
            for key, sort in (("goodwill", A_NUMBER), ("may_withhold", A_TRUTH), ("may_hand_over", A_TRUTH)):
                self.conditions[key, name] = self.expression(getattr(budget, key), ("budgets", name, key), (sort,))
        for name, indicator in self.scenario.indicators.items():
            lookup = Lookup(self.scenario, self.names, self.lookup.missteps, {("state", "me"): self.names.states[0]})
            for key in ("expression", "out_of"):
                if (text := getattr(indicator, key)) is not None:
                    compile_condition(text, lookup, ("indicators", name, key), (A_NUMBER, A_TRUTH))
        for name, fact in self.scenario.facts.items():
            lookup = Lookup(self.scenario, self.names, self.lookup.missteps, {("state", "me"): self.names.states[0]})
            compile_condition(fact.condition, lookup, ("facts", name, "condition"))
        for name, sentence in self.scenario.expect.items():
            for key, sorts in STORY_SORTS.items():
                text = getattr(sentence, key)
                if text is not None:
                    self.compiled(text, ("expect", name, "if" if key == "given" else key), sorts)
        if self.scenario.watch is not None and self.scenario.watch.course is not None:
            compile_condition(self.scenario.watch.course, self.lookup, ("watch", "course"))

    def calendar(self) -> CompiledCalendar:
        """Compile the scenario's calendar, and resolve the ids that it names."""
        calendar = self.scenario.calendar
        if calendar is None:
            return CompiledCalendar()
        encoder = Encoder(self.lookup, path=("calendar",), put=self.put, compiled=self.compiled, grounds=self.grounds)
        encoder.state(calendar.state, "state")
        encoder.state(calendar.rival.state if calendar.rival else None, "rival", "state")
        encoder.state(calendar.abroad.to if calendar.abroad else None, "abroad", "to")
        if calendar.crisis is not None:
            encoder.event(calendar.crisis.event, "crisis", "event")
        for state, ally in calendar.allies.items():
            encoder.state(state, "allies", state)
            encoder.state(ally.sways, "allies", state, "sways")
        for name, motion in calendar.motions.items():
            for state in motion.interests:
                encoder.state(state, "motions", name, "interests", state)
            for index, state in enumerate(motion.plot.targets if motion.plot else ()):
                encoder.state(state, "motions", name, "plot", "targets", index)
        for number, act in enumerate(calendar.acts):
            for path, one in (((), act), *((("steps", index), step) for index, step in enumerate(act.steps))):
                if one.appeal is not None:
                    encoder.event(one.appeal.event, "acts", number, *path, "appeal", "event")
                    for state in one.appeal.objectors:
                        encoder.state(state, "acts", number, *path, "appeal", "objectors", state)
            for index, crisis in enumerate(act.crises):
                encoder.event(crisis.event, "acts", number, "crises", index, "event")
        return compile_calendar(calendar, {name: event.at for name, event in self.scenario.events.items() if event.at}, encoder)

    def event(self, name: str, event: EventEntry) -> None:
        """Compile one event and its effects."""
        encoder = Encoder(self.lookup, put=self.put, compiled=self.compiled, grounds=self.grounds)
        encoder.first_follower = len(self.names.events) + len(self.followers)
        if event.crisis is not None:
            encoder.path = ("events", name, "crisis")
            encode_crisis(event.crisis, encoder)
        for place, effect in enumerate(event.do):
            effect.encode(encoder, ("events", name, "do"), place)
        row = ScriptRow(
            number=hash_id(name),
            trigger=trigger_of(event),
            at=NEVER if event.at is None else event.at.toordinal(),
            after=self.lookup.place("event", event.after, ("events", name, "after")),
            delay=event.delay,
            when=self.expression(event.when, ("events", name, "when")),
            requires=self.requirement(name, event, encoder.rows),
            effects=self.block(encoder.rows),
            once=int(event.once),
            cooldown=event.cooldown,
            rate=0.0,
            decided=int(event.occurs == "decided"),
            decider=self.lookup.place("state", event.decider, ("events", name, "decider")),
            is_crisis=int(encoder.crises > 0),
            presumes=self.expression(event.presumes, ("events", name, "presumes")),
        )
        row = self.hooked(self.hazardous(row, name, event), name, event)
        place = len(self.events)
        self.events.append(row)
        if row.trigger == opcodes.BY_CONDITION:
            self.check(CheckRow(event=place), row.when)
        if row.trigger == opcodes.BY_HAZARD and not self.lookup.missteps:
            self.draws.append(self.draw(row, place))
        for order, (days, later) in enumerate(encoder.later):
            self.follower(f"{name}/{order}", -1 if order in encoder.deferred else place, days, later)
        if event.crisis is not None and event.crisis.unless is not None:
            self.release(name, place, event.crisis.unless)

    def requirement(self, name: str, event: EventEntry, effects: list[Instruction]) -> int:
        """Compile an event's `if` together with what the choice among its compiled `effects` presumes."""
        path: KeyPath = ("events", name, "if")
        presumed = next((int(row.x) for row in effects if row.op == opcodes.CHOICE), 0)
        if event.requires is None or not presumed:
            return presumed or self.expression(event.requires, path)
        end = next(line for line in range(presumed, len(self.instructions)) if self.instructions[line].op == opcodes.END)
        return self.put(conjunction(self.compiled(event.requires, path, (A_TRUTH,)), self.instructions[presumed : end + 1]))

    def follower(self, name: str, after: int, delay: int, row: Instruction) -> None:
        """Add an anonymous event that ends an effect after a delay. It recurs whenever the event it follows does."""
        self.followers.append(
            ScriptRow(
                number=hash_id(name),
                trigger=opcodes.BY_EVENT,
                at=NEVER,
                after=after,
                delay=delay,
                when=0,
                requires=0,
                effects=self.block([row]),
                once=0,
                cooldown=0,
                rate=0.0,
                decided=0,
                decider=-1,
            )
        )

    def release(self, name: str, place: int, unless: str) -> None:
        """Add an anonymous event that removes a crisis's recorded end as soon as its `unless` condition holds.

        The condition counts only while the crisis is open. One such as "no help has come" is true long before the crisis, and
        would otherwise fire too early to have any effect.
        """
        path: KeyPath = ("events", name, "crisis", "unless")
        rows = self.compiled(unless, path, (A_TRUTH,))
        if not self.lookup.missteps:
            rows = self.compiled(f"crisis_open({name}) and ({unless})", path, (A_TRUTH,))
        when = self.put(rows)
        self.check(CheckRow(event=len(self.names.events) + len(self.followers)), when)
        self.follower(f"{name}/unless", -1, 0, Instruction(opcodes.OPEN_END, place))
        self.followers[-1] = self.followers[-1]._replace(when=when, once=1)

    def hazardous(self, row: ScriptRow, name: str, event: EventEntry) -> ScriptRow:
        """Return the row with its hazard fields set."""
        hazard = event.hazard
        if not isinstance(hazard, RateEntry):
            return row._replace(rate=hazard or 0.0)
        path: KeyPath = ("events", name, "hazard")
        return row._replace(
            rate=hazard.per_year,
            when=row.when or self.expression(hazard.condition, (*path, "if")),
            times=self.expression(hazard.times, (*path, "times"), (A_NUMBER,)),
            waits=int(hazard.clock == "waiting"),
        )

    def draw(self, row: ScriptRow, place: int) -> DrawRow:
        """Return a hazard's weekly draw. A random value above its bound cannot trigger it at any rate its multiplier allows."""
        factor = expression_bounds(self.instructions[row.times :]).high if row.times > 0 else 1.0
        most = min(row.rate * max(0.0, factor), HIGHEST_RATE) if math.isfinite(factor) else HIGHEST_RATE
        return DrawRow(place, part_of_key(row.number), highest_word(1.0 if row.waits else most * YEARS_IN_WEEK))

    def hooked(self, row: ScriptRow, name: str, event: EventEntry) -> ScriptRow:
        """Return the row with its hook fields set."""
        if event.on is None:
            return row
        on, hook, path = event.on, HOOK[event.on.what], ("events", name, "on")
        detail = hook.fixed
        if on.instrument is not None:
            detail = kinds.INSTRUMENTS.index(on.instrument)
        elif on.kind is not None:
            detail = kinds.CRISIS_KINDS.index(on.kind)
        return row._replace(
            hook=hook.kind,
            hook_who=self.lookup.place("state", on.state, (*path, "state")),
            hook_whom=self.lookup.place("state", on.other, (*path, "other")),
            hook_organisation=self.lookup.place("organisation", on.organisation, (*path, "organisation")),
            hook_detail=detail,
            hook_matter=-1 if on.matter is None else kinds.MATTERS.index(on.matter),
            hook_event=self.lookup.place("event", on.crisis, (*path, "crisis")),
        )

    def compiled(self, text: str, path: KeyPath, sorts: tuple[str, ...]) -> list[Instruction]:
        """Compile an expression to rows."""
        return compile_condition(text, self.lookup, path, sorts)

    def check(self, row: CheckRow, first: int | None) -> None:
        """Add a weekly check. It runs every Monday or, if `first` is given, only when the expression there may have changed."""
        if first is not None and not self.lookup.missteps:
            for subject, levels in levels_of(len(self.checks), self.instructions[first:]).items():
                self.watched.setdefault(subject, []).extend(sorted(levels))
        self.checks.append(row)

    def expression(self, text: str | None, path: KeyPath, sorts: tuple[str, ...] = (A_TRUTH,)) -> int:
        """Compile an expression and return the index of its first instruction, or 0 for None."""
        return 0 if text is None else self.put(self.compiled(text, path, sorts))

    def block(self, rows: list[Instruction]) -> int:
        """Append effect rows and return the index of the first, or 0 if there are none."""
        return self.put([*rows, Instruction(opcodes.END)]) if rows else 0

    def put(self, rows: list[Instruction]) -> int:
        """Append rows and return the index of the first."""
        begin = len(self.instructions)
        self.instructions += rows
        return begin
