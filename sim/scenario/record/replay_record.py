"""Replay recorded history: simulate up to a given day, taking every recorded decision as it was actually taken.

Decisions are submitted through the same entry point as a player's orders. Memberships change only on their documented days. A
recorded crisis occurs whether or not its conditions hold in the run, and ends when it actually did. An event without a date of
its own takes that of its row. Anything not in the record (polls, attitudes, readiness) follows the model, as does the whole of a
scenario without a record. The replay is the same for all seeds; runs diverge only from the requested day.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Any, NamedTuple, Protocol, TypeVar

import numpy as np

from sim.rules.compiler import call
from sim.rules.engine.counts import begin_counts
from sim.rules.engine.day import AT_AN_ERROR, AT_THE_DAY, OF_ANYBODY, OF_NOBODY, TO_BE_ANSWERED, begin_if_new, simulate_until
from sim.rules.engine.pool_growth import with_enough_rows
from sim.rules.engine.run import Ruling, drain
from sim.rules.orders.dispatch import order
from sim.rules.orders.edits import STATUS_EVENTS, change_status
from sim.rules.script.due_days import make_due
from sim.rules.vocab import history, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.effects import choice_in
from sim.scenario.models.schema import Scenario
from sim.scenario.record.record_reader import report
from sim.scenario.record.record_references import unknown_state_diagnostics, with_state_ids
from sim.scenario.record.recorded_decisions import AID, MISSION, NONE, TROOPS, WORDS, Occasion, RecordError, crises_of

PAST = 0
"""The fixed seed of the replay, so that unrecorded details are the same in every run."""
UNDOCUMENTED = ("exit_rate", "apply_rate", "freeze_rate", "thaw_rate", "boycott_rate", "bargaining", "routine_business")
"""Parameters set to 0 during the replay, so that membership changes only as documented and no deal or motion is invented."""
NOT_DRAWN = "hidden_spread"
"""Set to 0 during the replay: each forecast run samples the hidden values of a new crisis itself."""
ANSWER_AT = (NONE, NONE, WORDS, MISSION, AID, TROOPS, TROOPS, TROOPS, MISSION, MISSION, *(MISSION,) * 6)
"""Maps each of `kinds.INSTRUMENTS` to an index into `sim.scenario.record.recorded_decisions.ANSWERS`."""
SOON = 366
"""Days within which an invitation or a renewal is attributed to a documented change of membership."""
USUAL_DELAY = 14
"""Assumed delay of an undated response, in days: the longest that the charter allows for considering an appeal."""

USUAL_LENGTH = 90
"""Assumed duration of a crisis with no recorded end, in days. Interstate wars are exempt. Set by judgement."""


class BuiltScenario(Protocol):
    """The interface of a built scenario on its first day (`sim.scenario.build.Start`)."""

    @property
    def scenario(self) -> Scenario:
        """The validated scenario."""
        ...

    @property
    def setting(self) -> Setting:
        """The static data, which does not change during a run."""
        ...

    @property
    def names(self) -> Any:
        """The ids of the scenario's entities by index."""
        ...

    @property
    def digest(self) -> str:
        """A hash that identifies this starting point."""
        ...

    def world(self, seed: int) -> StateBuffer:
        """Return a new world state with this seed."""
        ...


class SeatChange(NamedTuple):
    """A documented change of membership in the organisation in focus."""

    day: int
    state: int
    status: int


class Opening(NamedTuple):
    """The documented day of an event that has no date in the scenario."""

    day: int
    event: int


def recorded_options(scenario: Scenario) -> dict[str, int]:
    """Return the index of the `recorded` option of each event's choice that has one."""
    choices = {name: choice_in(event.do) for name, event in scenario.events.items()}
    return {name: [*choice.options].index(choice.recorded) for name, choice in choices.items() if choice and choice.recorded}


class HistoryReplay:
    """A replay of recorded history. `live_to` advances it, and `space` is the world state at the start of the current day."""

    def __init__(self, start: BuiltScenario, occasions: Iterable[Occasion], diverges: date | None = None) -> None:
        """Start on the first day of a scenario, or on the later day that `start` has reached, with the rows of its record.

        From the day `diverges` on, the rows are ignored, and only the `recorded` options of choices are still taken.
        """
        every = with_state_ids(occasions, start.scenario)
        names = start.names
        self.space = start.world(PAST)
        begin_if_new(self.space.world, start.setting)
        self.events: list[np.record] = []
        """The chronicle of the days replayed so far."""
        self.rulings: list[Ruling] = []
        """Their rulings. The record fixes each result, but not every ballot."""
        self._states: tuple[str, ...] = names.states
        self._crises = {names.event(one.event): one for one in crises_of(every) if names.knows("events", one.event)}
        self._seats = sorted(seat_changes(every, names))
        self._settled: set[int] = set()
        self._knows = bool(every)
        self._options = {names.event(event): option for event, option in recorded_options(start.scenario).items()}
        self._openings = sorted(openings(every, start.scenario, names))
        self._undated = {opening.event for opening in self._openings}
        self._setting = as_documented(start.setting, list(self._crises)) if every else start.setting
        if self._openings:
            self._setting.script["rate"][[opening.event for opening in self._openings]] = 0.0
        self._free_setting, self._diverges = start.setting, (diverges or date.max).toordinal()

    @property
    def day(self) -> int:
        """The next day to be simulated, as an ordinal."""
        return int(self.space.world.now["day"][0])

    def live_to(self, day: int) -> None:
        """Advance up to but excluding `day`. Raises RecordError if the simulation fails before then."""
        events, rulings, settled, knows, setting = len(self.events), len(self.rulings), self._settled, self._knows, self._setting

        def attempt(space: StateBuffer) -> None:
            del self.events[events:], self.rulings[rulings:]
            self.space, self._settled, self._knows, self._setting = space, {*settled}, knows, setting
            self._follow_record(day)

        with_enough_rows(self.space.fork(), self.space, attempt)
        if fault := int(self.space.world.now["fault"][0]):
            raise RecordError(f"history cannot be replayed as recorded: {kinds.FAULTS[fault]} on {date.fromordinal(self.day)}")

    def _follow_record(self, day: int) -> None:
        end = min(day, self._diverges)
        for fact in sorted((*self._seats, *self._openings), key=lambda fact: fact.day):
            if self.day < fact.day < end:
                self._live(fact.day)
            if self.day <= fact.day < end:
                if isinstance(fact, SeatChange):
                    self._give_seat(fact)
                else:
                    call(make_due, self.space.world, fact.event, fact.day)
        if day > end:
            if self.day < end:
                self._live(end)
                self._note_answers()
            self._knows, self._setting = False, self._free_setting
        self._live(day)
        self._note_answers()

    def _give_seat(self, change: SeatChange) -> None:
        """Apply a documented change of membership, unless the run has already made it."""
        world = self.space.world
        focus = int(world.now["focus"][0])
        if int(world.seats["status"][focus, change.state]) != change.status:
            is_founding = change.status == kinds.MEMBER and self.day <= int(world.organisations["in_force"][focus])
            event = kinds.E_RATIFIED if is_founding else STATUS_EVENTS[change.status]  # as the charter logs it
            change_status(world, focus, change.state, change.status, event)
            world.seats["moved_on"][focus, change.state] = self.day

    def _live(self, day: int) -> None:
        """Advance to `day`, pausing at the start of each day on which a government must decide."""
        world, why = self.space.world, TO_BE_ANSWERED
        while why not in (AT_THE_DAY, AT_AN_ERROR):
            why = int(simulate_until(world, self._setting, day, OF_ANYBODY))
            if why == TO_BE_ANSWERED:
                self._note_answers()
                self._decide()
                why = int(simulate_until(world, self._setting, self.day + 1, OF_NOBODY))
                why = TO_BE_ANSWERED if why == AT_THE_DAY else why
            events, rulings = drain(self.space)
            self.events.extend(events)
            self.rulings.extend(rulings)

    def _decide(self) -> None:
        """Submit the recorded choice for each decision due today. Unrecorded decisions are left to the decision model."""
        rows = self.space.world.decisions
        for place in np.flatnonzero((rows["serial"] > 0) & (rows["option"] < 0) & (rows["deadline"] <= self.day)):
            row = rows[place]
            option = self._documented(row)
            if option is not None and (int(row.legal) >> option) & 1:
                order(
                    self.space, self._setting, int(row.state), int(row.kind), int(row.subject), option,
                    organisation=int(row.organisation), by=kinds.BY_SCRIPT,
                )  # fmt: skip

    def _documented(self, row: np.record) -> int | None:
        """Return the option that a government took, or None if it is not recorded."""
        if int(row.kind) == kinds.CHOOSE:
            return self._options.get(int(row.subject))
        if not self._knows:
            return None
        kind, state, subject = int(row.kind), int(row.state), int(row.subject)
        if kind == kinds.ESCALATE:
            return kinds.HOLD
        if kind == kinds.RENEW:
            return 0 if self._changes_soon(state, kinds.LEFT) else 1
        if kind == kinds.CHANGE_MEMBERSHIP:
            return kinds.APPLY if self._changes_soon(state, kinds.MEMBER, kinds.SIGNATORY) else kinds.STAY
        if kind == kinds.APPEAL:
            return self._appeal(row)
        if kind == kinds.CONSENT and int(row.organisation) >= 0:
            return int(self._answer_to(subject) == TROOPS)
        if kind == kinds.VOTE:
            return self._vote(subject, state)
        if kind == kinds.CONTRIBUTE:
            return self._contribution(subject, state)
        if kind == kinds.OWN_HELP:  # the record's own expeditions are events
            return 0
        return None

    def _changes_soon(self, state: int, *statuses: int) -> bool:
        """Return whether the record gives a state one of `statuses` within `SOON` days."""
        return any(
            change.state == state and change.status in statuses and self.day - 1 <= change.day <= self.day + SOON
            for change in self._seats
        )

    def _occasion(self, serial: int) -> Occasion | None:
        """Return the record's row for a crisis, or None."""
        crises = self.space.world.crises
        found = np.flatnonzero(crises["serial"] == serial)
        if not len(found) or serial <= 0:
            return None
        return self._row_of(int(crises["event"][found[0]]), int(crises["opened"][found[0]]))

    def _row_of(self, event: int, begun: int) -> Occasion | None:
        """Return the row for an event that fired on a day. One without a date may also fire on days that no row describes."""
        row = self._crises.get(event)
        if row is None or event not in self._undated:
            return row
        last = row.end.toordinal() if row.end else row.first.toordinal() + USUAL_LENGTH
        return row if row.first.toordinal() <= begun <= last else None

    def _answer_to(self, serial: int) -> int:
        """Return the recorded response to a crisis, or `NONE` if there is none."""
        occasion = self._occasion(serial)
        return NONE if occasion is None else occasion.answer

    def _appeal(self, row: np.record) -> int:
        """Return the instrument to request. Requests are recorded as free text, so a state asks once for what it was granted."""
        crises = self.space.world.crises
        occasion = self._occasion(int(row.subject))
        again = int(crises["appeals"][crises["serial"] == row.subject][0]) > 1
        if occasion is None or again or self._states[int(row.state)] not in occasion.asked_by:
            return kinds.NO_INSTRUMENT
        lawful = [rung for rung in range(len(kinds.HELP)) if (int(row.legal) >> rung) & 1 and ANSWER_AT[rung] <= occasion.answer]
        fitting = [rung for rung in lawful if ANSWER_AT[rung] == ANSWER_AT[lawful[-1]]]
        kind = int(crises["kind"][crises["serial"] == row.subject][0])
        if occasion.force is not None and kinds.INSTRUMENTS.index(occasion.force) in fitting:
            return kinds.INSTRUMENTS.index(occasion.force)
        if kind == kinds.TRAFFICKING and kinds.RAPID_REACTION_FORCE in fitting:
            return kinds.RAPID_REACTION_FORCE  # peacekeepers, the lowest rung with troops, are not sent against smugglers
        return fitting[0] if fitting[0] != kinds.NO_INSTRUMENT else lawful[-1]

    def _vote(self, serial: int, state: int) -> int | None:
        """Return a vote that reproduces the recorded result.

        A measure that was granted passes, with recorded opponents abstaining. Any other measure is supported only by its target.
        """
        proposals = self.space.world.proposals
        motion = proposals[np.flatnonzero(proposals["serial"] == serial)[0]]
        if int(motion.crisis) == 0:
            if int(motion.matter) != kinds.MEMBERSHIP:
                return None
            return kinds.YES if self._changes_soon(int(motion.target), int(motion.subject)) else kinds.NO
        occasion = self._occasion(int(motion.crisis))
        if occasion is not None and ANSWER_AT[int(motion.instrument)] <= occasion.answer:
            return kinds.ABSTAIN if occasion.stands.get(self._states[state]) == "against" else kinds.YES
        return kinds.YES if state == int(motion.target) else kinds.NO

    def _contribution(self, serial: int, state: int) -> int:
        """Return 1 if the state is a recorded troop contributor or if no contributors are named, otherwise 0."""
        forces = self.space.world.deployments
        occasion = self._occasion(int(forces["crisis"][forces["serial"] == serial][0]))
        return int(occasion is None or not occasion.contributors or self._states[state] in occasion.contributors)

    def _note_answers(self) -> None:
        """Store the recorded response in each event, and limit each crisis to its documented end."""
        if not self._knows:
            return
        world, focus = self.space.world, int(self.space.world.now["focus"][0])
        for event, occasion in self._crises.items():
            if event in self._settled or not world.events["fired"][event]:
                continue
            begun = int(world.events["last_day"][event])
            if self._row_of(event, begun) is None:
                continue
            decided = occasion.decided.toordinal() if occasion.decided else begun + USUAL_DELAY
            if max(decided, begun + 1) < self.day:  # never at the forecast origin, where there is no response yet
                rung = ANSWER_AT.index(occasion.answer)
                world.events["granted"][event] = max(int(world.events["granted"][event]), rung)
                world.grants["granted"][event, focus] = max(int(world.grants["granted"][event, focus]), rung)
                self._settled.add(event)
        for slot in np.flatnonzero((world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["event"] >= 0)):
            crisis = world.crises[slot]
            known = self._row_of(int(crisis.event), int(crisis.opened))
            if known is None and int(crisis.event) in self._undated:
                continue  # a namesake of a recorded crisis follows the model
            if known is not None and known.end is not None:
                crisis.until = min(int(crisis.until), max(known.end.toordinal(), int(crisis.opened) + 1))
            elif int(crisis.kind) != kinds.AGGRESSION:
                crisis.until = min(int(crisis.until), int(crisis.opened) + USUAL_LENGTH)


def as_documented(setting: Setting, events: list[int]) -> Setting:
    """Return a copy of the static data in which `events` fire unconditionally and membership never changes spontaneously."""
    copy = Setting(*(table.copy() for table in setting))
    for name in (*UNDOCUMENTED, NOT_DRAWN):
        copy.parameters[name] = 0.0
    copy.script["requires"][events] = 0
    copy.script["decided"][events] = 0
    copy.history["mode"][copy.history["mode"] == history.LIVING] = history.REPLAYED
    return copy


def openings(occasions: Iterable[Occasion], scenario: Scenario, names: Any) -> list[Opening]:
    """Return the days of the rows whose events have no date of their own."""
    undated = {name for name, event in scenario.events.items() if event.at is None}
    return [Opening(one.first.toordinal(), names.event(one.event)) for one in occasions if one.event in undated]


def seat_changes(occasions: Iterable[Occasion], names: Any) -> list[SeatChange]:
    """Return the changes of membership in a record.

    The states in favour of the first treaty row sign it, and those in favour of the next one ratify on that row's day. A state
    that opposed a renewal leaves on the renewal's last day.
    """
    found, signed = list[SeatChange](), set[str]()
    for one in occasions:
        states, status, day = one.targets, -1, one.decided or one.first
        if one.outcome == "treaty":
            states = tuple(state for state, stand in one.stands.items() if stand == "for")
            status = kinds.MEMBER if signed else kinds.SIGNATORY
        elif one.outcome == "accession":
            status = kinds.MEMBER
        elif one.outcome == "renewal":
            states = tuple(state for state, stand in one.stands.items() if stand == "against")
            status, day = kinds.LEFT, one.end or day
        elif one.outcome == "suspension":
            status = kinds.SUSPENDED
        elif one.outcome == "freeze":
            status = kinds.FROZEN
        if one.type == "membership" and status >= 0:
            signed.update(states)
            found += [SeatChange(day.toordinal(), names.state(state), status) for state in states if names.knows("states", state)]
    return found


Begun = TypeVar("Begun", bound=BuiltScenario)


def as_recorded(start: Begun, occasions: Iterable[Occasion], day: date, diverges: date | None = None) -> Begun:
    """Return a copy of `start` advanced through recorded history to the start of `day`, so that runs begin there.

    `start` is a `sim.scenario.build.Start`, and `diverges` the first day on which the rows no longer apply. Raises RecordError
    if the simulation fails before `day`.
    """
    return replay_until(start, occasions, day, diverges)[0]


def replay_until(
    start: Begun, occasions: Iterable[Occasion], day: date, diverges: date | None = None
) -> tuple[Begun, HistoryReplay]:
    """Do as `as_recorded`, and also return the replay, which has the events of the days before `day`."""
    occasions = with_state_ids(occasions, start.scenario)
    report([*unknown_state_diagnostics(occasions, start.scenario, is_scored=False)])
    past = HistoryReplay(start, occasions, diverges)
    crises = int(past.space.world.now["crises_mode"][0])
    past.space.world.now["crises_mode"] = kinds.SCRIPTED  # the past is the record's, whatever crises are to follow it
    past.live_to(day.toordinal())
    past.space.world.now["crises_mode"] = crises
    begin_counts(past.space.world, start.setting)
    digest = hashlib.sha256(f"{start.digest} {past.space.digest()}".encode()).hexdigest()
    return replace(start, space=past.space, digest=digest), past  # type: ignore[type-var]


def last_recorded_day(scenario: Scenario, occasions: Iterable[Occasion]) -> date:
    """Return the last day of a scenario's recorded course, which is before its span if it has none.

    That is the eve of `diverges`, or else the end of the last year that a row mentions. Without rows it is the end of the span.
    """
    if scenario.diverges is not None:
        return min(scenario.span.last, date.fromordinal(scenario.diverges.toordinal() - 1))
    years = [(one.end or one.decided or one.first).year for one in occasions]
    return min(scenario.span.last, date(max(years, default=scenario.span.last.year), 12, 31))
