"""Sort the matters of the chronicle into crises, affairs of the organisation and background, and drop what is routine."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

import numpy as np

from sim.engine.run import Ruling
from sim.game.article.roster import Roster
from sim.game.article.timeline import Timeline
from sim.game.article.words import year_of
from sim.report.appeals import ADOPTED
from sim.report.chronicle import Chronicler, Line
from sim.report.events import VOTE_RESULTS
from sim.report.facts import FOUGHT
from sim.report.matters import OF_AN_APPEAL, Matter
from sim.scenario.models.effects import bodies
from sim.vocab import deals, kinds

ROUTINE = frozenset({
    kinds.E_POLL, kinds.E_EXERCISE, kinds.E_EXERCISE_BOYCOTTED, kinds.E_EXERCISE_CANCELLED, kinds.E_SESSION_BOYCOTTED,
    kinds.E_OFFER, kinds.E_DEMAND, kinds.E_POSTPONED, kinds.E_MISSION_REPORTED, kinds.E_AVERTED, kinds.E_GAME_OVER,
    kinds.E_SECRETARY, kinds.E_INVITATION_ACCEPTED, kinds.E_UNIT_FORMED, kinds.E_UNIT_MOVED, kinds.E_UNIT_DISBANDED,
    kinds.E_INADMISSIBLE, kinds.E_WITHDRAWN, kinds.E_VOTE_REGAINED,
})  # fmt: skip
"""Kinds that get no sentence of their own. Exercises are summed up for each period, and secretaries have a table."""
OF_A_CRISIS = frozenset({
    kinds.E_CRISIS_ENDED, kinds.E_OUTCOME, kinds.E_NO_APPEAL, kinds.E_SPOKE, kinds.E_MEDIATED, kinds.E_ESCALATED,
    kinds.E_CEASEFIRE, kinds.E_RUPTURE, kinds.E_STANDOFF, kinds.E_ATTACKER_WITHDREW, kinds.E_ATTACKER_HELD,
})  # fmt: skip
"""Kinds whose subject is the serial of a crisis."""
OF_A_FORCE = (kinds.E_MOBILISED, kinds.E_GONE, kinds.E_BROUGHT_HOME)
AFTERMATH = (kinds.E_LEADER, kinds.E_LEADER_LEFT, kinds.E_REGIME, kinds.E_REALIGNED, kinds.E_DISPUTE_OPENED, kinds.E_LAND)
"""Kinds that belong to a crisis if they concern one of its parties on the day on which it is decided."""
NEW_MAP = (kinds.E_SPLIT, kinds.E_MERGED, kinds.E_DISSOLVED, kinds.E_APPEARED)
AUTHORED = (kinds.E_HAPPENED, kinds.E_MESSAGE)
GREAT_WAR = 1000.0
"""Deaths from which a conflict among outsiders is told."""
DEADLY = 100.0
"""Deaths from which a conflict belongs in the article of a union that did not take it up."""
LINGERS = 31
"""Days after its end for which an event that names a crisis still belongs to it."""
OPEN_CRISIS = re.compile(r"(?<!not )crisis_open\(([\w-]+)\)")


@dataclass
class Item:
    """A matter of the chronicle, with the chronicle's words for it."""

    matter: Matter
    text: str
    rows: list[np.record]
    """All the rows that it reports; the first one gives its kind and day."""
    choice: np.record | None = None
    echoes: tuple[np.record, ...] = ()
    """The choices of other states to which the same thing happened soon afterwards."""

    @property
    def first(self) -> np.record:
        """The row with which it began."""
        return self.rows[0]

    @property
    def kind(self) -> int:
        """The kind of its first row."""
        return int(self.first["kind"])

    @property
    def day(self) -> int:
        """The day on which it began."""
        return self.matter.day


@dataclass
class Story:
    """A crisis and all that followed from it."""

    opened: np.record
    event: int = -1
    """The scripted event that opened it, or -1."""
    opening: Item | None = None
    items: list[Item] = field(default_factory=list)
    ended: int | None = None
    outcome: np.record | None = None

    @property
    def day(self) -> int:
        """The day on which it began."""
        return int(self.opened["day"])

    @property
    def anchor(self) -> str:
        """Its anchor in the page."""
        return f"crisis-{self.opened['subject']}"

    @property
    def parties(self) -> set[int]:
        """The state in crisis and its attacker, if there is one."""
        return {int(self.opened["who"]), int(self.opened["whom"])} - {-1}

    @property
    def fighters(self) -> set[int]:
        """The parties without the sponsor of a rising."""
        return self.parties if self.opened["detail"] in (kinds.AGGRESSION, kinds.BORDER_CLASH) else {int(self.opened["who"])}

    @property
    def dead(self) -> float:
        """The deaths, once it is decided."""
        return float(self.outcome["value"]) if self.outcome is not None else 0.0

    def is_open(self, day: int, longer: int = 0) -> bool:
        """Return whether it was going on on a day, or had ended at most `longer` days before."""
        return self.day <= day and (self.ended is None or day <= self.ended + longer)


class Collector(Chronicler):
    """A chronicler that keeps its matters instead of printing them."""

    def __init__(self, timeline: Timeline) -> None:
        """Read the whole timeline into `items`."""
        super().__init__(timeline.scenario, timeline.names, timeline.language, timeline.seed, timeline.first_world)
        self.items: list[Item] = []
        self.choices: dict[int, np.record] = {}
        self.tell((), timeline.rulings)
        for _, rows in groupby(timeline.rows, key=lambda row: year_of(row["day"])):
            self.tell(rows, ())
        self.rest()

    def take_choice(self, row: np.record) -> bool:
        """Keep a choice apart from the title of its event."""
        for matter in self.matters:
            if matter.is_open and matter.rows[0].kind == kinds.E_HAPPENED and matter.rows[0].subject == row.subject:
                matter.is_open, self.choices[int(matter.rows[0].serial)] = False, row
                return True
        return False

    def lines(self, matters: Iterable[Matter]) -> Iterator[Line]:
        """Keep the finished matters, and return no lines."""
        for matter in matters:
            for line in super().lines((matter,)):
                self.items.append(Item(matter, line.text, list(matter.rows), self.choices.get(int(matter.rows[0].serial))))
        return iter(())


class Stories:
    """A timeline's items, sorted by subject. Each list is in order of date."""

    def __init__(self, timeline: Timeline, roster: Roster) -> None:
        """Sort the chronicle."""
        self.timeline, self.roster = timeline, roster
        self.collector = Collector(timeline)
        self.crises = self._crises()
        self.affairs: list[Item] = []
        """What happened to the organisation itself."""
        self.background: list[Item] = []
        """What else happened to its members, or to the world."""
        for item in self.collector.items:
            self._sort(item)
        self.told = [story for story in self.crises.values() if self._is_notable(story)]
        for story in self.crises.values():
            if not self._is_notable(story):
                for item in (story.opening, *story.items):
                    if item is not None and item.kind in AUTHORED and not (roster.own_governments and item.choice is None):
                        self._file(item)
        for items in (self.affairs, self.background):
            items.sort(key=lambda item: int(item.first["serial"]))

    def _crises(self) -> dict[int, Story]:
        found: dict[int, Story] = {}
        event, event_day, effects = -1, 0, self.collector.effects
        for row in self.timeline.rows:
            kind, subject = int(row["kind"]), int(row["subject"])
            if kind == kinds.E_HAPPENED:
                event, event_day = subject if subject < len(effects) and "crisis" in effects[subject] else -1, row["day"]
            elif kind == kinds.E_CRISIS_OPENED:
                found[subject], event = Story(row, event if event_day == row["day"] else -1), -1
            elif kind in (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME) and subject in found:
                found[subject].ended = found[subject].ended or int(row["day"])
                found[subject].outcome = row if kind == kinds.E_OUTCOME else found[subject].outcome
        return found

    def _sort(self, item: Item) -> None:
        if (appeal := item.matter.appeal) is not None:
            last, about = appeal.closed_on or self.timeline.last_day, {appeal.crisis, *appeal.rungs}
            item.rows += [
                row for row in self.timeline.rows
                if row["serial"] > item.first["serial"] and row["day"] <= last and row["kind"] in OF_AN_APPEAL
                and row["subject"] in about
            ]  # fmt: skip
        opened = [story for story in self.crises.values() if story.opening is None and self._opens(item, story)]
        if opened:
            opened[0].opening = item
        elif (item.kind in ROUTINE and appeal is None) or self._is_replay_detail(item):
            return
        elif (story := self._story_of(item)) is not None:
            story.items.append(item)
        else:
            self._file(item)

    def _is_replay_detail(self, item: Item) -> bool:
        """Return whether an item only shows how the record is replayed: a default, or a seat given ahead of its event."""
        if item.day >= self.timeline.replayed_until:
            return False
        if item.kind == kinds.E_SIGNED:
            today = (one for one in self.collector.items if one.day == item.day and one.kind == kinds.E_HAPPENED)
            return any("sign" in self._effects(int(one.first["subject"])) for one in today)
        is_own = item.first["organisation"] == self.timeline.focus
        return item.kind == kinds.E_NO_APPEAL or (item.kind == kinds.E_JOINED and is_own and item.day < self.roster.in_force)

    @staticmethod
    def _opens(item: Item, story: Story) -> bool:
        if item.kind == kinds.E_HAPPENED:
            return item.day == story.day and item.first["subject"] == story.event
        return item.kind == kinds.E_CRISIS_OPENED and item.first["serial"] == story.opened["serial"]

    def _story_of(self, item: Item) -> Story | None:
        row, subject = item.first, int(item.first["subject"])
        if item.matter.appeal is not None:
            return self.crises.get(item.matter.appeal.crisis)
        if item.kind in OF_A_CRISIS:
            return self.crises.get(subject)
        if item.kind in OF_A_FORCE:
            return self.story_of_force(subject)
        if item.kind == kinds.E_DEAL:
            return self._story_of_deal(row)
        decided = [story for story in self.crises.values() if story.outcome is not None and story.outcome["day"] == item.day]
        if item.kind in AFTERMATH:
            return next((story for story in decided if row["who"] in story.parties), None)
        if item.kind not in AUTHORED:
            return None
        named, effects = self._named_by(subject), self._effects(subject)
        states = self._states_in(named)
        for story in reversed(self.crises.values()):
            if item.choice is not None and 0 <= story.day - item.day <= LINGERS and self._decided_by(story) == subject:
                return story
            if story.is_open(item.day, LINGERS) and story.event >= 0 and self.timeline.names.events[story.event] in named:
                return story
            if (
                story.is_open(item.day)
                and "ceasefire" in effects
                and story.parties <= states
                and story.opened["detail"] in FOUGHT
            ):
                return story
        return next((story for story in decided if effects & {"leader", "leader_exit"} and story.opened["who"] in states), None)

    def _decided_by(self, story: Story) -> int:
        """Return the event whose choice opened a crisis, or -1."""
        names = self.timeline.names
        hook = self.timeline.scenario.events[names.events[story.event]].on if story.event >= 0 else None
        return names.event(hook.crisis) if hook is not None and hook.what == "option_chosen" else -1

    def story_of_force(self, serial: int) -> Story | None:
        """Return the crisis for which a force was voted, or None if it was sent without one."""
        if serial not in self.roster.forces:
            return None
        row = self.roster.forces[serial].raised
        for ruling, _ in reversed(self.timeline.rulings):
            is_same = (ruling.organisation, ruling.target, ruling.instrument) == (row["organisation"], row["who"], row["detail"])
            if is_same and ruling.verdict in ADOPTED and 0 <= row["day"] - ruling.day <= LINGERS:
                return self.crises.get(int(ruling.crisis))
        return None

    def _story_of_deal(self, row: np.record) -> Story | None:
        """Return the crisis that a deal was about. Its row names none, so the motion or force must be the only candidate."""
        request = int(row["detail"]) % deals.TERM_BASE
        if request == deals.TROOPS:
            raising = [
                serial for serial, force in self.roster.forces.items()
                if force.raised["organisation"] == row["organisation"] and 0 <= row["day"] - force.raised["day"] <= LINGERS
            ]  # fmt: skip
            return self.story_of_force(raising[0]) if len(raising) == 1 else None
        pending = {int(one.ruling.crisis) for one in self.timeline.rulings if self._is_pending(one, row)}
        return self.crises.get(pending.pop()) if request in (deals.YES, deals.NO) and len(pending) == 1 else None

    @staticmethod
    def _is_pending(one: Ruling, row: np.record) -> bool:
        return one.ruling.organisation == row["organisation"] and one.ruling.asked_on <= row["day"] <= one.ruling.day

    def _is_notable(self, story: Story) -> bool:
        focus = self.timeline.focus
        acted = {int(item.first["organisation"]) for item in story.items if item.matter.appeal or item.kind == kinds.E_MOBILISED}
        if story.opening is None and story.opened["who"] < 0:
            return False
        if focus in acted or story.dead >= GREAT_WAR:
            return True
        is_near = bool(story.parties & self.roster.circle) and int(story.opened["subject"]) not in self.collector.elsewhere
        is_war = story.opened["detail"] == kinds.AGGRESSION or (story.ended is None and story.opened["detail"] in FOUGHT)
        if self.roster.own_governments:  # a country's article leaves its alliance's small business to the alliance's
            return is_near and (story.dead >= DEADLY or (is_war and story.ended is None))
        return is_near and (bool(acted) or story.dead >= 1.0 or is_war)

    def _file(self, item: Item) -> None:
        """Put an item that belongs to no crisis into its list, or drop it."""
        row, timeline = item.first, self.timeline
        if item.kind in AUTHORED:
            self._file_authored(item)
        elif self._is_routine(item):
            return
        elif row["organisation"] == timeline.focus or self._is_of_its_government(item):
            self.affairs.append(item)
        elif row["organisation"] >= 0 and item.kind not in (kinds.E_JOINED, kinds.E_LEFT):
            return
        elif item.kind in NEW_MAP or self._concerns(item, (int(one[side]) for one in item.rows for side in ("who", "whom"))):
            self.background.append(item)

    def _is_of_its_government(self, item: Item) -> bool:
        """Return whether an item is about the organisation's own government, or about the pay of a garrison that it may lose."""
        own = self.roster.own_governments
        return bool(own) and (
            item.kind == kinds.E_GARRISON_PAID or not own.isdisjoint(map(int, item.first[["who", "whom"]].item()))
        )

    def _is_affair(self, event: int) -> bool:
        """Return whether a scripted event is the organisation's business.

        Nearly every event in a union's scenario shifts somebody's support for it. There, an event has to act on the union or
        to depend on it.
        """
        timeline = self.timeline
        if not self.roster.own_governments or not 0 <= event < len(timeline.names.events):
            return timeline.subject in self._named_by(event)
        entry = timeline.scenario.events[timeline.names.events[event]]
        own = {timeline.subject, *(timeline.names.states[state] for state in self.roster.own_governments)}
        effects = _strings(entry.model_dump(mode="json", include={"do"}, exclude_unset=True), skip="shift")
        return not own.isdisjoint({*effects, *re.findall(r"[\w-]+", f"{entry.when} {entry.requires}")})

    def _concerns(self, item: Item, states: Iterable[int]) -> bool:
        return any(self.roster.concerns(state, item.day) for state in states)

    def _is_routine(self, item: Item) -> bool:
        row = item.first
        if item.kind in VOTE_RESULTS:
            one = self.collector.rulings.get(int(row["subject"]))
            if one is None or (one.ruling.instrument == kinds.STATEMENT and one.ruling.crisis <= 0):
                return True  # the chronicle does not know what it says
            return one.ruling.business not in (deals.NO_BUSINESS, deals.AMENDMENT)
        if item.kind == kinds.E_DEAL:  # trades of votes, and promises that ask for nothing
            return int(row["detail"]) % deals.TERM_BASE in (0, deals.YES, deals.NO, deals.SUPPORT)
        if item.kind == kinds.E_LEADER_LEFT:
            return row["detail"] == kinds.TERM_ENDED and len(item.rows) == 1
        return item.kind in OF_A_CRISIS or (item.kind == kinds.E_RENEWED and row["who"] < 0)

    def _file_authored(self, item: Item) -> None:
        names, event = self.timeline.names, int(item.first["subject"])
        named, effects = self._named_by(event), self._effects(event)
        states, is_about_others = self._states_in(named), bool(named & set(names.organisations))
        mentioned = [state for state in range(len(names.states)) if self.timeline.state(state, item.day) in item.text]
        short = self.timeline.called(item.day).removeprefix("the ")
        if "office" in effects and "chair" in named and effects <= {"office", "amend"}:
            return
        is_about_leader = bool(effects & {"leader", "leader_exit"})
        if short in item.text or (self._is_affair(event) and not is_about_leader):
            self.affairs.append(item)
        elif is_about_others and effects <= {"observer", "partner", "lapse"}:
            return
        elif is_about_leader:
            if self._concerns(item, self._changing_leader(event)):
                self.background.append(item)
        else:
            is_decisive = item.choice is not None or bool(effects & {"split", "merge", "dissolve"})
            if is_decisive or self._concerns(item, (*mentioned, *states)) or not (mentioned or is_about_others):
                self.background.append(item)

    def _changing_leader(self, event: int) -> list[int]:
        names = self.timeline.names
        found = bodies(self.timeline.scenario.events[names.events[event]].do)
        return [names.state(body.model_dump()["state"]) for body in found if body.key in ("leader", "leader_exit")]

    def _effects(self, event: int) -> frozenset[str]:
        return self.collector.effects[event] if 0 <= event < len(self.collector.effects) else frozenset()

    def _states_in(self, named: set[str]) -> set[int]:
        return {place for place, state in enumerate(self.timeline.names.states) if state in named}

    def _named_by(self, event: int) -> set[str]:
        """Return the ids and other values in an event's effects, with the event and the open crises that it depends on."""
        if not 0 <= event < len(self.timeline.names.events):
            return set()
        name = self.timeline.names.events[event]
        entry = self.timeline.scenario.events[name]
        values = _strings(entry.model_dump(mode="json", include={"do", "crisis", "after"}, exclude_unset=True))
        return {name, *values, *OPEN_CRISIS.findall(f"{entry.when} {entry.requires}")}


def _strings(value: Any, skip: str = "") -> Iterator[str]:
    """Yield the strings in nested lists and mappings, except those under the key `skip`."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for one in (one for key, one in value.items() if key != skip) if isinstance(value, dict) else value:
            yield from _strings(one, skip)
