"""A game in progress. It lets time pass, and gives the computer players and the cabinets their turn before each day.

The world state changes only through `give` and `advance`, so a game is determined by its setup and its orders. `Game` extends
the record of those orders (`sim.game.cards.record`) and its read-only queries (`sim.game.readings`). Cabinets call the record
too, and nothing here.
"""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any, NamedTuple

from sim.game.ai.planner import Computer
from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.cards.cabinet import Cabinet
from sim.game.core.bookmarks import HOUR
from sim.game.core.branch import GameBranch, Keyframe, Position
from sim.game.core.players import LOOK_AHEAD, OBJECTIVES
from sim.game.core.position import next_month
from sim.game.core.setup import GameStart, Setup
from sim.game.diplomacy.motion_view import Aims
from sim.game.forecasting.crisis_outcomes import FightForecast
from sim.game.forecasting.service import Foresight
from sim.game.readings import GameReadings
from sim.narration.events import ChronicleEvent
from sim.narration.ruling_view import RulingView
from sim.rules.engine.day import AT_AN_ERROR, TO_BE_ANSWERED, TO_BE_DRAINED, simulate_until
from sim.rules.orders.card_actions import Act
from sim.rules.orders.order import Order as Order
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.reader.discovery import unambiguous

AT_THE_DAY, AN_ANSWER, AN_EVENT, THE_END, A_FAULT = "day", "answer", "event", "end", "fault"
"""Why `advance` stopped: the day was reached, a player must decide, a requested event occurred, the game ended, or it failed."""
Watch = Callable[[World], object]


class AdvanceResult(NamedTuple):
    """The result of `Game.advance`: why it stopped, and the new events and rulings."""

    why: str
    events: list[ChronicleEvent]
    rulings: list[RulingView]


class Game(GameReadings):
    """One game. Make one with `Game.start` or `sim.game.storage.saves.load`."""

    def __init__(self, beginning: GameStart, is_blank: bool = False) -> None:
        """Create a game at the start of its first day. A blank one records nothing, because `resume` will replace its past."""
        super().__init__(beginning, is_blank)
        self.cabinets = {state: Cabinet(self, state) for state in self.decks}
        """The governments that are dealt cards, by state id. Empty unless the game began at a bookmark."""
        self.at_table = next(iter(self.cabinets), "")
        """The id of the state whose player is currently at the screen."""
        self.notes: dict[str, Any] = {}
        """JSON data of the programs that play, such as messages between seats. It is saved, and the model never reads it."""
        self.computer: Computer | None = None
        self.halted_on = self.thought_on = 0
        """The last day on which the clock stopped for an answer, and the last on which the computer players decided."""
        self._foresight: Foresight | None = None

    @classmethod
    def start(
        cls,
        scenario: str,
        seed: int = 1,
        governors: Mapping[str, str] | None = None,
        crises: str = "scripted",
        uncertain: bool = False,
        overrides: Iterable[str] = (),
        bookmark: str = "",
        length: str = HOUR,
        known: Iterable[str] = (),
    ) -> "Game":
        """Start a new game.

        Args:
            scenario: A scenario id, folder or file.
            seed: The random seed.
            governors: Who controls each state, by id or name (`sim.game.core.players`).
            crises: `"scripted"`, `"drawn"` (randomly generated) or `"both"`.
            uncertain: Sample coded quantities from their ranges.
            overrides: Scenario overrides as `path=value`.
            bookmark: Start on this bookmark's day, with earlier history as recorded, and play with cards. `FIRST_DAY`
                (`sim.game.core.bookmarks`) is the scenario's first day. Without a bookmark no cards are dealt.
            length: The length of a game from a bookmark: an hour, an evening or a campaign.
            known: Cards that the player has seen recently. Other cards are dealt first.

        Raises:
            ScenarioError: The scenario is invalid.
            ValueError: A state, governor, bookmark or seed is invalid, or an option has the wrong type.
        """
        setup = Setup(
            unambiguous(str(scenario)), int(seed), dict(governors or {}), crises=crises, uncertain=uncertain,
            overrides=tuple(overrides), bookmark=bookmark, length=length, known=tuple(known),
        )  # fmt: skip
        return cls.of(setup)

    @classmethod
    def of(cls, setup: Setup) -> "Game":
        """Like `start`, for a scenario that was picked from a list, so that a file with the name of its id does not matter."""
        game = cls(GameStart(setup))
        game.govern_by_computer()
        return game

    def govern_by_computer(self) -> None:
        """Enable the AI for the computer-controlled states that pursue objectives."""
        self.computer = Computer(self.levels) if self.levels else None

    @property
    def cabinet(self) -> Cabinet | None:
        """The current player's government, or None in a game without cards."""
        return self.cabinets.get(self.at_table)

    @property
    def out_of_office(self) -> Cabinet | None:
        """A player's government that has lost office and has no successor yet, or None."""
        return next((cabinet for cabinet in self.cabinets.values() if cabinet.ledger.fallen is not None), None)

    @property
    def levels(self) -> dict[str, str]:
        """The AI difficulty of each state that pursues objectives, in decision order."""
        return {state: self.seats.who(state) for state in self.seats.computers(OBJECTIVES, LOOK_AHEAD)}

    def aims(self, serial: int, seat: str | None = None) -> Aims:
        """Return how the AI states' goals determine their votes on an open motion. With `seat`, other ballots are sealed."""
        seat = seat and self.names.state_id(seat)
        undecided = self.undecided
        key = ("aims", serial, seat, bool(undecided))
        return self.cached(key, lambda: aims_on(Rehearsal(self, self.seen_by(seat)), undecided, serial))

    @property
    def undecided(self) -> dict[str, str]:
        """The AI states whose goals may still determine a vote. Empty once they have decided today."""
        return {} if self.thought_on == self.day else self.levels

    def fight_forecast(self, crisis: int, state: str | None = None) -> FightForecast | None:
        """Return how a crisis's fight is expected to end as things stand, or None if it has no theatre (`Foresight.fight`)."""
        state = state and self.names.state_id(state)
        return self.foresight.fight(crisis, state)

    def fight_stakes(self, motion: int, state: str | None = None) -> tuple[FightForecast, FightForecast] | None:
        """Return the forecasts of a motion's fight if it is (blocked, passed), or None if there is no such fight."""
        state = state and self.names.state_id(state)
        return self.foresight.fight_stakes(motion, state)

    def ends(self, crisis: int, state: str | None = None) -> dict[str, float]:
        """Return the outcomes of `fight_forecast` that are not rare, likeliest first; empty if the crisis has no theatre."""
        forecast = self.fight_forecast(crisis, state)
        return forecast.likeliest() if forecast is not None else {}

    @property
    def foresight(self) -> Foresight:
        """The forecasting service, created on first use."""
        if self._foresight is None:
            self._foresight = Foresight(self)
            self.on_change = self._foresight.drop_stale
        return self._foresight

    def close(self) -> None:
        """Stop the game's background threads."""
        if self._foresight is not None:
            self._foresight.close()
            self._foresight = self.on_change = None

    def advance(self, until: int | date | None = None, stop_for: Iterable[str] = (), answers: bool = True) -> AdvanceResult:
        """Advance the game. In the past of a branch, its recorded orders are replayed on their days.

        Args:
            until: Stop at the start of this day (a date or ordinal), or at the end of the game. Defaults to tomorrow.
            stop_for: Stop after a day with an event of one of these kinds (`kinds.EVENT_KINDS`).
            answers: Stop at the start of each deadline day of a human player. Advancing again without an answer leaves the
                decision to the built-in model.

        Returns:
            Why it stopped, and the new events and rulings.
        """
        events, rulings = self.seen_events, self.seen_rulings
        why = self.pass_time(until, stop_for, answers)
        return AdvanceResult(why, self.events[events:], self.rulings[rulings:])

    def pass_time(
        self, until: int | date | None = None, stop_for: Iterable[str] = (), answers: bool = True, watch: Watch | None = None
    ) -> str:
        """Like `advance`, but return only the stop reason and format no events.

        Args:
            watch: A function of the world's tables. Time also stops after a day with events that have changed its value.
        """
        world = self.space.world
        watched = None if watch is None else watch(world)

        def has_changed() -> bool:
            return watch is not None and watch(world) != watched

        end = self.day + 1 if until is None else until.toordinal() if isinstance(until, date) else int(until)
        end = min(end, self.last_day + 1)
        wanted = frozenset(stop_for)
        why = AT_THE_DAY
        while self.day < end and why == AT_THE_DAY and (self.is_past or not self.is_settled):
            before = self.seen_events
            why = self._simulate_stretch(end, answers, bool(wanted), has_changed)
            if wanted and why == AT_THE_DAY and self._has_happened(before, wanted):
                why = AN_EVENT
            if has_changed():
                break
        self._update_tip()
        is_end = self.day > self.last_day or self.is_settled
        return THE_END if why == AT_THE_DAY and is_end else why

    def _has_happened(self, before: int, wanted: frozenset[str]) -> bool:
        """Return whether an event of a `wanted` kind has occurred since event number `before`."""
        rows = self.branch.events[before : self.seen_events]
        return any(kinds.EVENT_KINDS[int(row["kind"])] in wanted for row in rows)

    def _simulate_stretch(self, end: int, answers: bool, daily: bool, interrupts: Callable[[], bool] | None = None) -> str:
        """Simulate one stretch: at most to the next month, the next recorded order or a deadline."""
        day = self.day
        self._give_saved_orders()
        following = self._next_saved()
        if following is not None:
            if not self.can_replay(self.branch, following):
                self._return_to(following)
                return AT_THE_DAY
            end = min(end, following.day)
        self._give_again()
        if not self.is_past and self.computer is not None:
            self.computer.think(self)
            self.thought_on = day
        halting = answers and self.halted_on != day
        again = self._start_day(halting) if self.cabinets and not self.is_past else None
        if again is not None and self.is_settled:  # handling the cards has ended the game
            return AT_THE_DAY
        target = min(end, next_month(day))
        for due in (again, self.branch.next_order_day(day)):
            target = target if due is None else min(target, due)
        if daily or self.computer is not None:
            target = min(target, day + 1)
        why = self._simulate_days(target, answers, halting, interrupts)
        self._drain_events()
        self._moved()
        self._store_month(end)
        if following is not None and following.position == (self.day, self.given_today):
            self._return_to(following)
        if why == AT_AN_ERROR:
            return A_FAULT
        if why == TO_BE_ANSWERED:
            self.halted_on = self.day
            return AN_ANSWER
        return AT_THE_DAY

    def _start_day(self, is_asked: bool) -> int:
        """Let ministers handle the cards that are left today. Return the next day on which that is needed."""
        for state in self.cabinets:
            if self.is_out(state) and self.space.world.states["played"][self.names.state(state)] and not self.is_settled:
                self.note_act(Act(state, "", "", "retired"))  # refused if the state has ended
        days = (cabinet.start_day(is_asked) for state, cabinet in self.cabinets.items() if self.in_office(state))
        return min(days, default=next_month(self.day))

    def _give_saved_orders(self, most: int | None = None) -> None:
        """Skip over today's orders, or the first `most`, as far as a loaded checkpoint holds their result."""
        halted_on = self.halted_on
        while (following := self._next_saved()) and following.day == self.day and (most is None or following.given <= most):
            self._return_to(following)
        self.halted_on = halted_on

    def _simulate_days(self, target: int, answers: bool, today_too: bool, interrupts: Callable[[], bool] | None) -> int:
        """Simulate up to, but not including, `target`, draining the ring buffers as they fill.

        With `answers`, stop at the start of a day on which a player has an answer due; today counts only if `today_too`. After
        a day with events, also stop if a player has lost office, the game has ended, or `interrupts` returns True.
        Always stop at the start of a day on which a card is triggered.
        """
        world, first = self.space.world, self.day
        written, day = world.now["chronicle_written"], first
        triggers = [cabinet.triggers for cabinet in self.cabinets.values() if cabinet.triggers]
        while True:
            events = written.item(0)
            why = int(simulate_until(world, self.setting, min(target, day + 1), int(answers if day > first else today_too)))
            if (day := self.day) != first:
                self.given_today = 0
                if triggers and any(one.list_due(world) for one in triggers):
                    return why
            if why == TO_BE_DRAINED:
                self._drain_events()
            elif why in (AT_AN_ERROR, TO_BE_ANSWERED) or day >= target:
                return why
            elif written.item(0) != events:
                self._moved()  # the checks must see this day, not what was cached before it
                has_fallen = ((world.governments["lost_on"] == day - 1) & (world.states["played"] == 1)).any()
                has_ended = self.is_calendar_over or (self.can_end and self.ending is not None)
                if has_fallen or has_ended or (interrupts is not None and interrupts()):
                    return why

    def _give_again(self, most: int | None = None) -> None:
        """Replay today's recorded orders that have not been applied yet, up to the first `most`."""
        for entry in self.branch.orders_on(self.day)[self.given_today : most]:
            refusal = self.order_log.give(entry)
            if refusal is not None:
                raise ValueError(f"the order of {entry['day']} by {entry['state']} is refused on replay: {refusal.text}")
            self.given_today += 1
            self._moved()

    def rewind(self, to: int | date) -> None:
        """Go to the start of an earlier day of this branch, before that day's orders. Nothing is lost.

        In a loaded month that the installed rules do not reproduce, this stops at the checkpoint before the day, normally the
        first of the month.

        Raises:
            ValueError: If the day is not in the branch.
        """
        day = to.toordinal() if isinstance(to, date) else int(to)
        if not self.first_day <= day <= self.branch.tip.day:
            first, tip = date.fromordinal(self.first_day), date.fromordinal(self.branch.tip.day)
            raise ValueError(f"{self.branch.name} runs from {first} to {tip}; {date.fromordinal(day)} is not in it")
        self._return_to(self.branch.before(day))
        following = self._next_saved()
        if self.day < day and following is not None and not self.can_replay(self.branch, following):
            return
        while self.day < day:
            self._simulate_stretch(day, answers=False, daily=False)

    def switch(self, number: int) -> None:
        """Go to the tip of a branch. Raises ValueError for one that does not exist."""
        if not 0 <= number < len(self.branches):
            raise ValueError(f"there is no branch {number}; there are {len(self.branches)}")
        self.branch.detach()
        self.branch = self.branches[number]
        tip = self.branch.tip
        if tip.content:
            self._return_to(tip)
            self.given_today = len(self.branch.orders_on(tip.day))
            self._moved()
            return
        self._return_to(self.branch.keyframes[-1])
        while self.day < tip.day:
            if self._simulate_stretch(tip.day, answers=False, daily=False) == A_FAULT:
                raise ValueError(f"{self.branch.name} fails on {self.today}")
        self.give_again()

    def give_again(self, most: int | None = None) -> None:
        """Replay today's recorded orders, or only the first `most`."""
        self._give_saved_orders(most)
        following = self._next_saved()
        try:
            self._give_again(most)
        except ValueError:
            # Under other rules an old order may be unlawful. The game stays just before it.
            if following is None or self.can_replay(self.branch, following):
                raise
        self._moved()
        self._update_tip()

    def _return_to(self, frame: Keyframe) -> None:
        """Go to a checkpoint, where nobody has been asked yet."""
        self.halted_on = self.thought_on = 0
        self._restore(frame)

    def resume(self, branches: list[GameBranch], number: int, position: Position) -> None:
        """Replace all branches with loaded ones, and go to the checkpoint of branch `number` at `position`."""
        self.branch.detach()
        self.branches, self.branch = branches, branches[number]
        self._return_to(self.branch.before(*position))

    def continue_from(self, branches: list[GameBranch], number: int, frame: Keyframe) -> None:
        """Give a blank game its branches, and go to a checkpoint that need not be stored in branch `number`."""
        self.branches, self.branch = branches, branches[number]
        self._return_to(frame)
        self._update_tip()
