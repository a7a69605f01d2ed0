"""The history that the players made, beside the record and beside the same game left to their ministers.

A difference is traced to a decision by bisection: had ministers taken over just before that decision, the result would have been
another; had they taken over just before the next one, it would have been the same. All alternatives share the game's seed.
"""

from datetime import date
from functools import cached_property
from typing import Any, NamedTuple

import numpy as np

from sim.game.cards.declining import passed_over
from sim.game.core.position import chronicle_of
from sim.game.core.snapshot import Snapshot
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.narration.clauses import declared_clauses
from sim.narration.facts import CATEGORIES, CLAUSE, FIGHT, FORCE, VOID, Fact, Key, facts
from sim.rules.orders import card_actions
from sim.rules.vocab import calendars
from sim.rules.vocab.cards import DECLINES
from sim.rules.vocab.theatre import OUTCOMES, RUNNING
from sim.scenario.record.late_start import past_of
from sim.scenario.record.replay_record import HistoryReplay

GOAL = "goal"
"""The category of a goal's result. Its key continues with the state and the goal's id, and its size is the goal's value."""
HAPPENED = "happened"
"""The value of a recorded fight whose result the record does not give."""
NOTABLE = 25.0
"""The deaths from which a fight is listed although all histories agree on it: the UCDP threshold for an armed conflict."""


class Outcome(NamedTuple):
    """The end of one history."""

    snapshot: Snapshot
    facts: dict[Key, Fact]
    scores: dict[str, float]
    """The score of each player. Empty for the record."""

    def value(self, key: Key) -> str | None:
        """Return the value of a fact, or None if this history lacks it."""
        return self.facts[key].value if key in self.facts else None

    def agrees(self, key: Key, value: str | None) -> bool:
        """Return whether a fact of another history, with this value, is compatible with this one."""
        own = self.value(key)
        return own == value or (own == HAPPENED and value is not None)


class DecisionPoint(NamedTuple):
    """A player's decision: its day, how many of that day's orders precede it, and its entry in the order log."""

    day: int
    given: int
    entry: dict[str, Any]


class Difference(NamedTuple):
    """A fact of at least one history. `is_yours` if it differs from the game left to ministers."""

    key: Key
    is_yours: bool
    leaves_record: bool


def outcome_of(game: Game) -> Outcome:
    """Return the results of a game up to its present day."""
    found = facts(game.space.world, chronicle_of(game), game.names, game.beginning.start.space.world)
    for state in game.seats.people:
        found |= {(GOAL, state, goal.name): Fact(goal.result, size=goal.value) for goal in game.goals(state)}
    return Outcome(game.snapshot, found, {state: game.score(state) for state in game.seats.people})


def match_fights(found: dict[Key, Fact], known: dict[Key, Fact]) -> dict[Key, Fact]:
    """Return a history's facts, with each scenario fight under the key that it has in `known`.

    A fight's key holds its year, but the same scenario event can come years earlier in one history than in another.
    """
    unmatched = [key for key, fact in known.items() if fact.event and key not in found]
    matched = {}
    for key, fact in found.items():
        same = None if key in known else next((one for one in unmatched if known[one].event == fact.event), None)
        if same is not None:
            unmatched.remove(same)
        matched[same or key] = fact
    return matched


def decisions_in(game: Game, count: int | None = None) -> list[DecisionPoint]:
    """Return the decisions in the branch's first `count` log entries, or in all. A card answer and its orders are one."""
    course, found = game.branch, list[DecisionPoint]()
    for index, entry in enumerate(course.entries[:count]):
        is_card, day = entry["kind"] == card_actions.KIND, course.order_days[index]
        if is_card and entry["part"] != "taken":
            continue
        point = DecisionPoint(day, index - course.orders_before(day), entry)
        for fields in _orders_given(game, entry) if is_card else ():
            if found and (found[-1].day, found[-1].given + 1) == point[:2] and fields.items() <= found[-1].entry.items():
                point = point._replace(given=found.pop().given)
        found.append(point)
    return found


def decision_points(game: Game) -> list[DecisionPoint]:
    """Return the players' decisions so far, oldest first."""
    points = decisions_in(game, game.branch.orders_before(game.day) + game.given_today)
    return [one for one in points if one.entry["by"] == "person" and one.entry.get("state") in game.seats.people]


def _orders_given(game: Game, entry: dict[str, Any]) -> list[dict[str, str]]:
    """Return fields of the orders that an answer may have logged just before itself: its refusals, then its own."""
    card = game.cabinets[state := entry["state"]].cards.get(entry["card"])
    if card is None or (answer := card.answers.get(entry["answer"])) is None:
        return []
    refusals = [{"state": state, "kind": one.kind, "option": DECLINES[one.kind]} for one in passed_over(card, entry["answer"])]
    return refusals + ([{"state": state, "kind": answer.order.kind}] if answer.order else [])


def is_traceable(game: Game) -> bool:
    """Return False if part of a game was played under an earlier version's rules, which would explain differences too."""
    return all(frame.origin != "other rules" for frame in game.branch.keyframes)


def _is_notable(key: Key, fact: Fact) -> bool:
    return key[0] == FORCE or (key[0] == FIGHT and (fact.size >= NOTABLE or fact.value == OUTCOMES[RUNNING]))


def play_on_from(game: Game, point: DecisionPoint) -> None:
    """Start a new branch just before a decision. In a month that was played under other rules, it starts on the first."""
    game.rewind(point.day)
    if game.day == point.day:
        game.give_again(point.given)
    game.branch_here()


def play_on_from_deal(game: Game, day: int) -> None:
    """Start a new branch at the beginning of a day, with the same cards in hand. Raises ValueError if it is not in the branch."""
    game.rewind(day)
    dealt = [count for count, entry in enumerate(game.branch.orders_on(game.day), 1) if entry.get("part") == "dealt"]
    game.give_again(max(dealt, default=0))
    game.branch_here()


class Alternatives:
    """Compares a game with its alternatives. It works on a copy, so all but the constructor may run in another thread."""

    def __init__(self, game: Game) -> None:
        self._game = copy_of(game)
        self._game.speak(game.names)
        self.yours = outcome_of(self._game)
        self.decisions = decision_points(game)
        self._outcomes = {len(self.decisions): self.yours}
        self.is_traceable = is_traceable(game)

    @property
    def ministers(self) -> Outcome:
        """The same game without any decision of the players."""
        return self._before(0)

    @cached_property
    def record(self) -> Outcome | None:
        """Recorded history up to the same day, or None if the scenario has no record that reaches it."""
        game = self._game
        occasions = past_of(game.setup.scenario)
        # A variant with events of its own inherits a record that is not its history. So does a calendar, whose events and rules
        # are partly invented.
        is_own = any(game.names.knows("events", one.event or "") for one in occasions if one.type == "crisis")
        is_own = is_own and (game.scenario.diverges is None or game.scenario.diverges > game.scenario.span.first)
        if not is_own or game.scenario.calendar is not None or game.day - 1 > int(game.setting.history["record_until"][0]):
            return None
        replay = HistoryReplay(game.beginning.start, occasions)
        replay.live_to(game.day)
        names = game.names.without_renames().with_renames(replay.events)
        # The replay fixes the decisions. Its fights, death tolls and troop numbers are the model's, not the record's.
        rows = np.array(replay.events, replay.space.world.chronicle.dtype)
        ends = {one.event: one.ended for one in occasions if one.ended and (one.end or one.first) < game.today}
        found = {
            key: fact._replace(size=0.0, value=ends.get(fact.event, HAPPENED) if key[0] == FIGHT else fact.value)
            for key, fact in facts(replay.space.world, rows, names, game.beginning.start.space.world).items()
        }
        return Outcome(Snapshot(replay.space, names), match_fights(found, self.ministers.facts | self.yours.facts), {})

    def differences(self) -> list[Difference]:
        """Return what the players changed, then other departures from the record, then what is notable and common to all.

        Notable are fights, forces, and the scenario's own clauses that no longer say what they said when the game began.
        """
        yours, ministers, record = self.yours, self.ministers, self.record
        every = {**(record.facts if record else {}), **ministers.facts, **yours.facts}
        found = [
            Difference(key, value != ministers.value(key), record is not None and not record.agrees(key, value))
            for key, value in zip(every, map(yours.value, every), strict=True)
            if key[0] != GOAL
        ]
        first = declared_clauses(self._game.beginning.start.space.world, self._game.names)
        moved = {key for one in first if yours.value(key := (CLAUSE, one.organisation, one.id)) not in (str(one.level), VOID)}
        shown = (
            one for one in found if one.is_yours or one.leaves_record or one.key in moved or _is_notable(one.key, every[one.key])
        )
        return sorted(
            shown, key=lambda one: (not one.is_yours, not one.leaves_record, CATEGORIES.index(one.key[0]), every[one.key].day)
        )

    def cause(self, key: Key) -> DecisionPoint | None:
        """Return the decision that settled a fact, or None if the ministers reach the same or the game is not traceable."""
        wanted = self.yours.value(key)
        if not self.is_traceable or self.ministers.value(key) == wanted:
            return None
        differs, agrees = 0, len(self.decisions)
        while agrees - differs > 1:
            middle = (differs + agrees) // 2
            if self._before(middle).value(key) == wanted:
                agrees = middle
            else:
                differs = middle
        return self.decisions[differs]

    def _before(self, decision: int) -> Outcome:
        """Return the outcome if ministers take over just before the decision with this index."""
        if decision not in self._outcomes:
            game = copy_of(self._game)
            game.speak(self._game.names)
            play_on_from(game, self.decisions[decision])
            leave_to_ministers(game, self._game.day)
            outcome = _with_calendar_scored(game, self._game.day) if self._game.is_calendar_over else outcome_of(game)
            self._outcomes[decision] = outcome._replace(facts=match_fights(outcome.facts, self.yours.facts))
        return self._outcomes[decision]


def _with_calendar_scored(game: Game, day: int) -> Outcome:
    """Return the facts of a history on a day, with the goals and scores of its calendar, which may close earlier or later."""
    world_on_day = copy_of(game)
    world_on_day.speak(game.names)
    if world_on_day.day < day:  # its calendar has closed, which stops a game but not the world
        world_on_day.space.world.calendar["stage"] = calendars.NO_CALENDAR
        leave_to_ministers(world_on_day, day)
    leave_to_ministers(game, game.last_day + 1)
    seen, scored = outcome_of(world_on_day), outcome_of(game)
    return Outcome(seen.snapshot, seen.facts | {key: fact for key, fact in scored.facts.items() if key[0] == GOAL}, scored.scores)


def leave_to_ministers(game: Game, until: int | date) -> None:
    """Advance a game without any answer of its players. A fallen government's successor carries on."""
    end = until.toordinal() if isinstance(until, date) else until
    while True:
        game.pass_time(end, answers=False)
        fallen = [cabinet for cabinet in game.cabinets.values() if cabinet.ledger.fallen is not None]
        if game.day >= end or not [cabinet for cabinet in fallen if cabinet.follow() is None]:
            return
