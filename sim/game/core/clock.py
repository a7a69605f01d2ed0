"""Advance game time, store monthly checkpoints, and support rewinding and branching.

The interface for screens and orders is in `sim.game.session`.
"""

from collections.abc import Callable, Hashable, Iterable
from datetime import date
from itertools import islice
from typing import Any, TypeVar

from sim.engine.day import AT_AN_ERROR, TO_BE_ANSWERED, TO_BE_DRAINED, simulate_until
from sim.engine.run import Run, drain
from sim.game.core.branch import GameBranch, Keyframe, Position
from sim.game.core.end_condition import Ending, can_end, end_of_states, ending_of
from sim.game.core.failure import Failure, failure_of
from sim.game.core.monthly_samples import Sample
from sim.game.core.replay_check import replays
from sim.game.core.setup import GameStart
from sim.game.core.standings import Standings
from sim.orders.meter_readings import read_meters
from sim.orders.order_log import Desk, Orders
from sim.scenario.models.name_index import Names
from sim.vocab import kinds

AT_THE_DAY, AN_ANSWER, AN_EVENT, THE_END, A_FAULT = "day", "answer", "event", "end", "fault"
"""Why `advance` stopped: the day was reached, a player must decide, a requested event occurred, the game ended, or it failed."""
T = TypeVar("T")


class GameClock:
    """A world state with its clock, order log and the history of every branch."""

    def __init__(self, beginning: GameStart, is_blank: bool = False) -> None:
        """Create a game at the start of its first day. A blank one records nothing, because `resume` will replace its past."""
        self.beginning = beginning
        self.revision = 0
        """Grows whenever the position changes: by an order, a day, a rewind, another branch or another language."""
        self._cache: dict[Hashable, Any] = {}
        self.setup, self.seats = beginning.setup, beginning.seats
        self.names, self.setting, self.scenario = beginning.names, beginning.setting, beginning.scenario
        run = Run(beginning, beginning.setup.seed)
        self.space = run.space
        self._day = run.space.world.now["day"]  # a view, because the day is read hundreds of times per frame
        self.first_day, self.last_day = run.day, run.last_day
        self.courses = [GameBranch(0, "main", None, run.day)]
        self.course = self.courses[0]
        self.desk = Desk(self.space, self.setting, self.names, Orders(beginning.digest))
        self.seen_events = self.seen_rulings = self.seen_samples = 0
        self.given_today = 0
        self.halted_on = self.thought_on = 0
        self.thinks: Callable[[], None] | None = None
        self.morning: Callable[[bool], int] | None = None
        """A hook that handles cards before a day is simulated. It returns the next day on which it must be called."""
        self.interrupts: Callable[[], bool] | None = None
        """A hook that is asked after each day with an event whether `pass_time` must return."""
        self.can_end = can_end(self.setting)
        self._replayable: dict[tuple[int, Position], bool] = {}
        if not is_blank:
            self._take_rings()
            self._keep_month(self.first_day)
            self._keep_tip()

    @property
    def day(self) -> int:
        """The next day to be simulated, as an ordinal."""
        return self._day.item(0)

    @property
    def today(self) -> date:
        """The next day to be simulated."""
        return date.fromordinal(self.day)

    @property
    def ending(self) -> Ending | None:
        """The scenario ending that finishes the game for the players, or None.

        An observer sees the whole span. With several players, the game continues until an ending applies to all or one has won.
        The end of a player's state ends only that seat.
        """
        found = ending_of(self.space.world, self.names)
        people = self.seats.people
        if not people:
            return None
        if found is not None and (found.state is None or found.outcome == "won" or people == (found.state,)):
            return found
        return end_of_states(self.space.world, self.names, people)

    @property
    def is_settled(self) -> bool:
        """Whether the game has ended before its last day."""
        return self.ending is not None

    @property
    def failure(self) -> Failure | None:
        """The error that has stopped the simulation, or None. A failed game is over, but has no result."""
        return failure_of(self.space.world)

    @property
    def is_over(self) -> bool:
        """Whether the last day has been simulated, the game ended early, or the run failed (`failure`)."""
        return self.day > self.last_day or self.failure is not None or self.is_settled

    @property
    def is_past(self) -> bool:
        """Whether the current position is before the tip of the branch."""
        return self.day < self.course.tip_day or self.given_today < len(self.course.orders_on(self.day))

    def branch_here(self, name: str | None = None) -> GameBranch:
        """Create a branch at the current position, without the later orders, switch to it and return it."""
        number = len(self.courses)
        self.course.detach()
        new = self.course.branch(
            number, name or f"branch {number} of {self.today}", self.day, self.seen_events, self.seen_rulings,
            self.seen_samples, self.given_today,
        )  # fmt: skip
        following = self._next_saved()
        if following is not None:  # this point may be out of reach of the rules that next open the game
            new.keep(self.checkpoint()._replace(origin=following.origin))
        self.courses.append(new)
        self.course = new
        self._moved()
        self._keep_tip()
        return new

    def pass_time(self, until: int | date | None = None, stop_for: Iterable[str] = (), answers: bool = True) -> str:
        """Like `advance`, but return only the stop reason and format no events."""
        end = self.day + 1 if until is None else until.toordinal() if isinstance(until, date) else int(until)
        end = min(end, self.last_day + 1)
        wanted = frozenset(stop_for)
        why = AT_THE_DAY
        while self.day < end and why == AT_THE_DAY and (self.is_past or not self.is_settled):
            before = self.seen_events
            why = self._go_on(end, answers, bool(wanted))
            if wanted and why == AT_THE_DAY and self._has_happened(before, wanted):
                why = AN_EVENT
            if self.interrupts is not None and self.interrupts():
                break
        self._keep_tip()
        is_end = self.day > self.last_day or self.is_settled
        return THE_END if why == AT_THE_DAY and is_end else why

    def _has_happened(self, before: int, wanted: frozenset[str]) -> bool:
        """Return whether an event of a `wanted` kind has occurred since event number `before`."""
        rows = self.course.events[before : self.seen_events]
        return any(kinds.EVENT_KINDS[int(row["kind"])] in wanted for row in rows)

    def _go_on(self, end: int, answers: bool, daily: bool) -> str:
        """Simulate one stretch: at most to the next month, the next recorded order or a deadline."""
        day = self.day
        self._give_saved_orders()
        following = self._next_saved()
        if following is not None:
            if not self.can_replay(self.course, following):
                self._return_to(following)
                return AT_THE_DAY
            end = min(end, following.day)
        self._give_again()
        if not self.is_past and self.thinks is not None:
            self.thinks()
            self.thought_on = day
        again = self.morning(answers and self.halted_on != day) if self.morning is not None and not self.is_past else None
        if again is not None and self.is_settled:  # handling the cards has ended the game
            return AT_THE_DAY
        halting = answers and self.halted_on != day
        target = min(end, next_month(day))
        for due in (again, self.course.next_order_day(day)):
            target = target if due is None else min(target, due)
        if daily or self.thinks is not None:
            target = min(target, day + 1)
        why = self._live(target, answers, halting)
        if self.day != day:
            self.given_today = 0
        self._take_rings()
        self._moved()
        self._keep_month(end)
        if following is not None and following.position == (self.day, self.given_today):
            self._return_to(following)
        if why == AT_AN_ERROR:
            return A_FAULT
        if why == TO_BE_ANSWERED:
            self.halted_on = self.day
            return AN_ANSWER
        return AT_THE_DAY

    def _next_saved(self) -> Keyframe | None:
        """Return the next checkpoint if the time up to it was loaded from a save."""
        following = self.course.after(self.day, self.given_today)
        return following if following is not None and following.origin != "live" else None

    def _give_saved_orders(self, most: int | None = None) -> None:
        """Skip over today's orders, or the first `most`, as far as a loaded checkpoint holds their result."""
        halted_on = self.halted_on
        while (following := self._next_saved()) and following.day == self.day and (most is None or following.given <= most):
            self._return_to(following)
        self.halted_on = halted_on

    def can_replay(self, course: GameBranch, end: Keyframe) -> bool:
        """Return whether the installed rules lead to a checkpoint from the one before it, so that every day can be visited."""
        key = (course.number, end.position)
        if key not in self._replayable:
            self._replayable[key] = self._reproduces(course, course.before(end.day, end.given - 1), end)
        return self._replayable[key]

    def _reproduces(self, course: GameBranch, start: Keyframe, end: Keyframe) -> bool:
        return replays(course, start, end, self.space, self.setting, self.beginning.names, self.desk.cards)

    def _moved(self) -> None:
        """Drop everything that was computed for the previous position."""
        self.revision += 1
        self._cache = {}

    def cached(self, key: Hashable, compute: Callable[[], T]) -> T:
        """Return `compute()`, calling it once for each `key` until the position changes. Do not modify the result."""
        cache = self._cache
        if key not in cache:
            cache[key] = compute()
        return cache[key]

    def _must_stop(self) -> bool:
        """Return whether the events of the day just simulated end the present stretch of time."""
        governments, played = self.space.world.governments, self.space.world.states["played"]
        if ((governments["lost_on"] == self.day - 1) & (played == 1)).any():
            return True
        return (self.can_end and self.ending is not None) or (self.interrupts is not None and self.interrupts())

    def _live(self, target: int, answers: bool, today_too: bool) -> int:
        """Simulate up to, but not including, `target`, or until `_must_stop`, draining the ring buffers as they fill.

        With `answers`, stop at the start of a day on which a player has an answer due; today counts only if `today_too`.
        """
        world, first = self.space.world, self.day
        written = world.now["chronicle_written"]
        while True:
            day, events = self.day, written.item(0)
            why = int(simulate_until(world, self.setting, min(target, day + 1), int(answers if day > first else today_too)))
            if why == TO_BE_DRAINED:
                self._take_rings()
            elif why in (AT_AN_ERROR, TO_BE_ANSWERED) or self.day >= target or (written.item(0) != events and self._must_stop()):
                return why

    def _give_again(self, most: int | None = None) -> None:
        """Replay today's recorded orders that have not been applied yet, up to the first `most`."""
        for entry in self.course.orders_on(self.day)[self.given_today : most]:
            refusal = self.desk.give(entry)
            if refusal is not None:
                raise ValueError(f"the order of {entry['day']} by {entry['state']} is refused on replay: {refusal.text}")
            self.given_today += 1
            self._moved()

    def _take_rings(self) -> None:
        """Drain the ring buffers into the branch. Entries that it already has are only counted."""
        now = self.space.world.now
        if now["chronicle_written"][0] == now["chronicle_drained"][0] and now["rulings_written"][0] == now["rulings_drained"][0]:
            return
        events, rulings = drain(self.space)
        fresh = events[max(0, len(self.course.events) - self.seen_events) :]
        self.course.events.extend(fresh[place].copy() for place in range(len(fresh)))
        self.seen_events += len(events)
        self.names = self.names.with_renames(events)
        self.course.rulings.extend(rulings[max(0, len(self.course.rulings) - self.seen_rulings) :])
        self.seen_rulings += len(rulings)

    def _keep_month(self, end: int) -> None:
        """Store a chart sample and a checkpoint on the first day of the game and of each month.

        Checkpoints that would be thinned out before `end` are skipped, because packing them dominates a long advance.
        """
        day = self.day
        if date.fromordinal(day).day != 1 and day != self.first_day:
            return
        samples = self.course.samples
        if self.seen_samples and samples[self.seen_samples - 1].day >= day:
            return
        if len(samples) == self.seen_samples:
            world, players = self.space.world, map(self.names.state, self.seats.people)
            samples.append(Sample(world, {state: read_meters(world, self.setting, state) for state in players}))
        self.seen_samples += 1
        self._moved()
        if self.course.is_kept(day, end):
            self.course.keep(self.checkpoint())

    def bare_checkpoint(self) -> Keyframe:
        """Return a checkpoint of the present position, without ledgers and standings."""
        counts = self.seen_events, self.seen_rulings, self.seen_samples
        return Keyframe(self.day, self.space.content(), *counts, given=self.given_today)

    def checkpoint(self) -> Keyframe:
        """Return a checkpoint of the present position, with its ledgers and standings."""
        return self.complete_checkpoint(self.course, self.bare_checkpoint())

    def complete_checkpoint(self, course: GameBranch, frame: Keyframe) -> Keyframe:
        """Return a checkpoint of a branch with the players' ledgers and standings."""
        return frame

    @property
    def saved_standings(self) -> Standings | None:
        """The standings that a save holds for the present position, or None. They take precedence over the installed rules."""
        frame = self.course.before(self.day, self.given_today) if self.course.keyframes else None
        is_here = frame is not None and frame.origin != "live" and frame.position == (self.day, self.given_today)
        return frame.standings if frame is not None and is_here else None

    def _keep_tip(self) -> None:
        """Update the tip of the branch, unless the position is in its past."""
        if not self.is_past:
            self.course.follow(self.day, self.bare_checkpoint)

    def rewind(self, to: int | date) -> None:
        """Go to the start of an earlier day of this branch, before that day's orders. Nothing is lost.

        In a loaded month that the installed rules do not reproduce, this stops at the checkpoint before the day, normally the
        first of the month.

        Raises:
            ValueError: If the day is not in the branch.
        """
        day = to.toordinal() if isinstance(to, date) else int(to)
        if not self.first_day <= day <= self.course.tip.day:
            first, tip = date.fromordinal(self.first_day), date.fromordinal(self.course.tip.day)
            raise ValueError(f"{self.course.name} runs from {first} to {tip}; {date.fromordinal(day)} is not in it")
        self._return_to(self.course.before(day))
        following = self._next_saved()
        if self.day < day and following is not None and not self.can_replay(self.course, following):
            return
        while self.day < day:
            self._go_on(day, answers=False, daily=False)

    def switch(self, number: int) -> None:
        """Go to the tip of a branch. Raises ValueError for one that does not exist."""
        if not 0 <= number < len(self.courses):
            raise ValueError(f"there is no branch {number}; there are {len(self.courses)}")
        self.course.detach()
        self.course = self.courses[number]
        tip = self.course.tip
        if tip.content:
            self._return_to(tip)
            self.given_today = len(self.course.orders_on(tip.day))
            self._moved()
            return
        self._return_to(self.course.keyframes[-1])
        while self.day < tip.day:
            if self._go_on(tip.day, answers=False, daily=False) == A_FAULT:
                raise ValueError(f"{self.course.name} fails on {self.today}")
        self.give_again()

    def give_again(self, most: int | None = None) -> None:
        """Replay today's recorded orders, or only the first `most`."""
        self._give_saved_orders(most)
        following = self._next_saved()
        try:
            self._give_again(most)
        except ValueError:
            # Under other rules an old order may be unlawful. The game stays just before it.
            if following is None or self.can_replay(self.course, following):
                raise
        self._moved()
        self._keep_tip()

    def _return_to(self, frame: Keyframe) -> None:
        """Restore the world state and counters from a checkpoint."""
        self.course.detach()
        self.space.take(frame.unpacked())
        self.seen_events, self.seen_rulings, self.seen_samples = frame.events, frame.rulings, frame.samples
        self._use_names(self.names)
        self.given_today = frame.given
        self.halted_on = self.thought_on = 0
        self._moved()

    def _use_names(self, names: Names) -> None:
        """Use a scenario's names, with the renamings of this branch up to the present position."""
        self.names = names.without_renames().with_renames(islice(self.course.events, self.seen_events))

    def resume(self, courses: list[GameBranch], number: int, position: Position) -> None:
        """Replace all branches with loaded ones, and go to the checkpoint of branch `number` at `position`."""
        self.course.detach()
        self.courses, self.course = courses, courses[number]
        self._return_to(self.course.before(*position))


def next_month(day: int) -> int:
    """Return the ordinal of the first day of the following month."""
    today = date.fromordinal(day)
    return date(today.year + today.month // 12, today.month % 12 + 1, 1).toordinal()
