"""Explain why an event did not happen in a run, by tracing the clauses of its conditions over time.

The engine evaluates `when` on Mondays and `if` on the day the event is due. This module samples the world state at the
start of those days. Hooks are matched against every chronicle row with the engine's own function.
"""

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from sim.narration.motions_of_events import applied_effects
from sim.rules.compiler import call
from sim.rules.engine.run import Drained, Run
from sim.rules.script.effects_crises import has_its_crisis
from sim.rules.script.ended_states import is_obsolete
from sim.rules.script.hooks import matches_hook
from sim.rules.script.joint_acts import is_act_without_partners
from sim.rules.script.redundant_events import is_redundant
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import WEEK
from sim.scenario.errors import ScenarioError
from sim.scenario.evaluate import Expression
from sim.scenario.lint.context import conditions_of
from sim.scenario.merging.removals import NEVER
from sim.scenario.models.effects.world import Cancel
from sim.scenario.models.schema import EventEntry
from sim.scenario.start import Start

_COMPARISON = re.compile(r"<=|>=|==|!=|<|>")
RULING_OF_VOTE = {kinds.E_PASSED: kinds.E_UPHELD, kinds.E_FAILED: kinds.E_REJECTED}
"""The event that a ruling logs in place of each result of an ordinary vote."""


@dataclass
class ComparedValue:
    """A number that a clause compares, with its minimum and maximum and the day of each."""

    number: Expression
    least: tuple[float, int] = (math.inf, 0)
    most: tuple[float, int] = (-math.inf, 0)

    def look(self, run: Run, day: int) -> None:
        """Sample the value on a day."""
        value = self.number.value(run.space.world)
        self.least = min(self.least, (value, day))
        self.most = max(self.most, (value, day))


@dataclass
class ClauseTrace:
    """One conjunct of a condition, with the periods in which it held or did not."""

    key: str
    text: str
    truth: Expression
    readings: list[ComparedValue] = field(default_factory=list)
    periods: list[tuple[int, int, bool]] = field(default_factory=list)

    def look(self, run: Run, day: int) -> bool:
        """Evaluate the clause on a day, record the result and return it."""
        holds = self.truth.holds(run.space.world)
        if self.periods and self.periods[-1][2] == holds:
            begin, _, _ = self.periods[-1]
            self.periods[-1] = (begin, day, holds)
        else:
            self.periods.append((day, day, holds))
        for reading in self.readings:
            reading.look(run, day)
        return holds

    def held_on(self, day: int) -> bool | None:
        """Return whether the clause held on a day, or None if that day was not sampled."""
        return next((holds for begin, end, holds in self.periods if begin <= day <= end), None)


@dataclass
class HookMatches:
    """The days on which a hook's event kind occurred: matching its filters (`meant`), or not (`others`).

    `rulings` has the days of the rulings that a hook on a vote passes over, for the hook's `council` and `state` (-1 for any).
    """

    place: int
    meant: list[int] = field(default_factory=list)
    others: list[int] = field(default_factory=list)
    council: int = -1
    state: int = -1
    rulings: list[int] = field(default_factory=list)

    def listen(self, run: Run, first: int) -> None:
        """Scan the chronicle rows from number `first`, which must still be in the ring buffer."""
        world, kind = run.space.world, int(run.setting.script["hook"][self.place])
        for told in range(first, int(world.now["chronicle_written"][0])):
            entry = world.chronicle[told % len(world.chronicle)]
            if entry["kind"] == kind:
                found = self.meant if matches_hook(world, run.setting, self.place, told) else self.others
                found.append(int(entry["day"]))
            elif entry["kind"] == RULING_OF_VOTE.get(kind):
                if self.council in (-1, entry["organisation"]) and self.state in (-1, entry["who"]):
                    self.rulings.append(int(entry["day"]))


class EventTrace(NamedTuple):
    """The trace of an event in one run."""

    name: str
    entry: EventEntry
    fired: tuple[int, ...]
    clauses: tuple[ClauseTrace, ...]
    looks: int
    all_held: int
    predecessor: tuple[int, ...]
    heard: HookMatches | None
    fault: str | None
    is_barred: bool = False
    """Whether it was dropped because none of its crises could begin."""
    obstacle: str = ""
    """What kept it from happening whatever its conditions, such as the event that cancelled it."""

    @property
    def due(self) -> list[int]:
        """The days on which a hooked event was due: the day after each match, plus its delay."""
        return [] if self.heard is None else [day + self.entry.delay + 1 for day in self.heard.meant]


def trace_event(start: Start, name: str, seed: int) -> EventTrace:
    """Simulate a run and sample an event's clauses whenever the engine would. `name` must be an event of the scenario."""
    entry = start.scenario.events[name]
    place, before = start.names.event(name), start.names.event(entry.after)
    clauses = tuple(_clauses(start, entry))
    run = Run(start, seed)
    heard = None
    if entry.on is not None:
        heard = HookMatches(
            place, council=start.names.organisation(entry.on.organisation), state=start.names.state(entry.on.state)
        )
    fired: list[int] = []
    earlier: list[int] = []
    looks, held, is_barred, obstacle = 0, 0, False, ""
    parts: list[Drained] = []
    for day in _days(run, entry, start.scenario.span.last.toordinal()):
        parts += run.live(day)
        counts = run.space.world.events["fired"]
        was, was_before = int(counts[place]), int(counts[before]) if before >= 0 else 0
        had_fallen = int(run.space.world.events["fell_away"][place])
        truths = [clause.look(run, day) for clause in clauses]
        looks, held = looks + 1, held + all(truths)
        written = int(run.space.world.now["chronicle_written"][0])
        parts += run.live(day + 1)
        if heard is not None:
            heard.listen(run, written)
        if run.space.world.events["fell_away"][place] > had_fallen:
            effects = int(start.setting.script["effects"][place])
            is_barred = not call(has_its_crisis, run.space.world, start.setting, effects, place)
            obstacle = _why_dropped(run, place)
        counts = run.space.world.events["fired"]
        if counts[place] > was:
            fired.append(int(run.space.world.events["last_day"][place]))
            if entry.once:
                break
        if before >= 0 and counts[before] > was_before:
            earlier.append(int(run.space.world.events["last_day"][before]))
        if run.fault is not None:
            break
    obstacle = "" if fired else obstacle or _why_never_due(start, run, name, parts)
    return EventTrace(name, entry, tuple(fired), clauses, looks, held, tuple(earlier), heard, run.fault, is_barred, obstacle)


def _why_dropped(run: Run, place: int) -> str:
    """Return why a due event was dropped, if its conditions, its crisis and its decider are not the cause."""
    world = run.space.world
    if world.now["states_ended"][0] and call(is_obsolete, world, run.setting, place):
        return "it is about a state that had ceased to exist"
    if call(is_act_without_partners, world, run.setting, place):
        return "it is a joint act of an organisation that had fewer than two members"
    if world.events["averted"][place]:
        return "living history averted it: its chance in this run did not suffice"
    if call(is_redundant, world, run.setting, place):
        return "its bases and seats were already as it would have left them"
    return ""


def _why_never_due(start: Start, run: Run, name: str, parts: list[Drained]) -> str:
    """Return why the run did not consider an event at all, or "" if it did."""
    world, place, entry = run.space.world, start.names.event(name), start.scenario.events[name]
    if entry.note == NEVER["note"]:
        return "this scenario removes it or leaves it out"
    if entry.at is not None and entry.at > start.scenario.span.last:
        return f"the scenario ends on {start.scenario.span.last}"
    if run.setting.script["is_crisis"][place] and world.now["crises_mode"][0] == kinds.DRAWN:
        return "`--crises drawn` replaces the scripted crises"
    applied = (one for part in parts if world.events["cancelled"][place] for one in applied_effects(start, part.events))
    cancels = (f"{by} on {day_text(day)}" for day, by, body in applied if isinstance(body, Cancel) and body.event == name)
    events = " or ".join(dict.fromkeys(cancels))
    return f"it was cancelled by {events}" if events else ""


def _days(run: Run, entry: EventEntry, last: int) -> Iterator[int]:
    """Yield the days on which the engine checks an event: its date, every day for `after` and `on`, otherwise Mondays."""
    if entry.at is not None:
        yield entry.at.toordinal()
        return
    follows = entry.after is not None or entry.on is not None
    day = run.day if follows else run.day + (1 - run.day) % WEEK
    while day <= last:
        yield day
        day += 1 if follows else WEEK - (day - 1) % WEEK


def _clauses(start: Start, entry: EventEntry) -> Iterator[ClauseTrace]:
    """Yield the clauses of an event's conditions."""
    for key, text in conditions_of(entry):
        for part in parts_of(text) if text else ():
            readings = [found for number in compared_in(part) if (found := _reading(start, number)) is not None]
            yield ClauseTrace(key, part, Expression(start.scenario, start.names, part).using(start.setting), readings)


def _reading(start: Start, text: str) -> ComparedValue | None:
    """Return a tracker for a numeric expression, or None if the text is not one."""
    try:
        return ComparedValue(Expression(start.scenario, start.names, text, ("number",)).using(start.setting))
    except ScenarioError:
        return None


def compared_in(text: str) -> list[str]:
    """Return the left-hand sides of a clause's comparisons, including those inside `or`, `not`, brackets and quantifiers.

    For a quantifier that tests `opinion(it, CSTO) < 0.3` on each member, these are the lowest and the highest opinion.
    """
    text = text.strip()
    pieces = split_at(text, ("and", "or"))
    if len(pieces) > 1:
        return [number for piece in pieces for number in compared_in(piece)]
    if re.match(r"not\b", text):
        return compared_in(text[len("not") :])
    if text.startswith("(") and text.endswith(")") and all(_depth(text, index) > 0 for index in range(1, len(text))):
        return compared_in(text[1:-1])
    over = re.fullmatch(r"(?:any|all)\s*\((.*)\)", text, re.DOTALL)
    if over is not None:
        domain, comma, body = over.group(1).partition(",")
        return [f"{word}({domain}, {number})" for number in compared_in(body) for word in ("least", "most")] if comma else []
    found = [one for one in _COMPARISON.finditer(text) if _depth(text, one.start()) == 0]
    return [text[: found[0].start()].strip()] if len(found) == 1 else []


def parts_of(text: str) -> list[str]:
    """Split a condition at top-level `and`. A condition with a top-level `or` is returned whole."""
    return [text.strip()] if len(split_at(text, ("or",))) > 1 else split_at(text, ("and",))


def split_at(text: str, words: tuple[str, ...]) -> list[str]:
    """Split a condition at the given words where they are outside all brackets."""
    found = [one.span() for one in re.finditer(rf"\b(?:{'|'.join(words)})\b", text) if _depth(text, one.start()) == 0]
    begins = [0, *(end for _, end in found)]
    ends = [*(begin for begin, _ in found), len(text)]
    return [text[begin:end].strip() for begin, end in zip(begins, ends, strict=True)]


def _depth(text: str, place: int) -> int:
    """Return the number of open brackets at an offset."""
    return text.count("(", 0, place) - text.count(")", 0, place)


def day_text(day: int) -> str:
    """Format an ordinal day as YYYY-MM-DD."""
    return date.fromordinal(day).isoformat()
