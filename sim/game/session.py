"""A game in progress: the state that screens read, and the single entry point for orders.

Screens read `snapshot` (today's tables), `events`, `rulings`, `history` and `waiting()`. The world state changes only through
`give` and `advance`, so a game is determined by its setup and its orders. The clock and branches are in `sim.game.core.clock`,
and the read-only queries in `sim.game.readings`.
"""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from functools import cached_property
from time import monotonic
from typing import Any, NamedTuple

from sim.game.ai.planner import Computer
from sim.game.ai.vote_prediction import Rehearsal, aims_on
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.card_script import SeatScripts
from sim.game.cards.ledger import Ledger
from sim.game.cards.standings import forfeit_goals, read_ending, read_standings
from sim.game.core.bookmarks import HOUR
from sim.game.core.branch import GameBranch, Keyframe, Position
from sim.game.core.clock import A_FAULT, AN_ANSWER, AN_EVENT, AT_THE_DAY, THE_END, next_month
from sim.game.core.forks import give_order
from sim.game.core.goals import Goal, score_of
from sim.game.core.players import LOOK_AHEAD, OBJECTIVES
from sim.game.core.setup import GameStart, Setup
from sim.game.core.story_readings import Indicator, IndicatorReader, NamedEnding, describe_ending
from sim.game.diplomacy.contingents import Arrangement, Contingent, contingent_moves, contingents
from sim.game.diplomacy.motion_view import Aims
from sim.game.forecasting.crisis_outcomes import FightForecast
from sim.game.forecasting.service import Foresight
from sim.game.readings import GameReadings
from sim.orders.card_actions import Act
from sim.orders.edits import Refusal
from sim.orders.order import Order
from sim.orders.order_log import Desk, Orders
from sim.orders.prices import price_of_reward
from sim.report.events import ChronicleEvent
from sim.report.ruling_view import RulingView
from sim.scenario.models.readings import readings_of
from sim.world.buffer import StateBuffer


class AdvanceResult(NamedTuple):
    """The result of `Game.advance`: why it stopped, and the new events and rulings."""

    why: str
    events: list[ChronicleEvent]
    rulings: list[RulingView]


class Game(GameReadings):
    """One game. Make one with `Game.start` or `sim.game.storage.saves.load`."""

    def __init__(self, beginning: GameStart, is_blank: bool = False) -> None:
        """Create a game at the start of its first day. See `GameClock` for `is_blank`."""
        self._foresight: Foresight | None = None
        self._aims: tuple[tuple[int, int, int], dict[int, Aims]] = ((0, 0, 0), {})
        self.cabinets: dict[str, Cabinet] = {}
        """The governments that are dealt cards, by state id. Empty unless the game began at a bookmark."""
        super().__init__(beginning, is_blank)
        self.played_before, self.opened_at = 0.0, monotonic()
        """Seconds played in earlier sessions, and the monotonic time at which this session began."""
        self.at_table = ""
        """The id of the state whose player is currently at the screen."""
        self.notes: dict[str, Any] = {}
        """JSON data of the programs that play, such as messages between seats. It is saved, and the model never reads it."""
        if beginning.begun is not None:
            self.cabinets = {state: Cabinet(self, state) for state in self.seats.people}
            self.at_table = self.seats.people[0]
            self.desk.cards = SeatScripts(self.cabinets)
            self.morning = self._start_day
        if self.cabinets and not is_blank:
            self.course.keyframes[0] = self.complete_checkpoint(self.course, self.course.keyframes[0])

    def _start_day(self, is_asked: bool) -> int:
        """Let ministers handle the cards that are left today. Return the next day on which that is needed."""
        for state in self.cabinets:
            if self.is_out(state) and self.space.world.states["played"][self.names.state(state)] and not self.is_settled:
                self.note_act(Act(state, "", "", "retired"))  # refused if the state has ended
        return min(
            (one.morning(is_asked) for one in self.cabinets.values() if self.in_office(one.state)), default=next_month(self.day)
        )

    def ledgers_at(self, course: GameBranch, frame: Keyframe) -> tuple[Ledger, ...]:
        """Return the ledgers of the players with cards, at the position of `frame` in a branch."""
        return self.complete_checkpoint(course, frame).ledgers

    def complete_checkpoint(self, course: GameBranch, frame: Keyframe) -> Keyframe:
        """Return a checkpoint of a branch with the players' ledgers and standings."""
        space = self._world_at(course, frame)
        ledgers = {state: one.ledger_at(course, frame.position, frame.samples, space) for state, one in self.cabinets.items()}
        return frame._replace(ledgers=tuple(ledgers.values()), standings=read_standings(self, course, space.world, ledgers))

    def _world_at(self, course: GameBranch, frame: Keyframe) -> StateBuffer:
        if course is self.course and frame.position == (self.day, self.given_today):
            return self.space
        space = self.space.fork()
        space.take(frame.unpacked())
        return space

    def _reproduces(self, course: GameBranch, start: Keyframe, end: Keyframe) -> bool:
        """Also compare the ledgers and standings, which depend on cards and constants outside the compiled rules."""
        orders, space = course.entries[: course.orders_before(end.day) + end.given], self._world_at(course, end)
        for cabinet, before, expected in zip(self.cabinets.values(), start.ledgers, end.ledgers, strict=True):
            ledger = before.copy()
            try:
                cabinet.book.read_on(ledger, course.samples[: end.samples], orders)
            except KeyError:  # an order names a goal that no longer exists
                return False
            cabinet.book.observe(ledger, space)
            if ledger != expected:
                return False
        ledgers = dict(zip(self.cabinets, end.ledgers, strict=True))
        if end.standings is not None and not end.standings.is_reproduced_by(read_standings(self, course, space.world, ledgers)):
            return False
        return super()._reproduces(course, start, end)

    def resume(self, courses: list[GameBranch], number: int, position: Position) -> None:
        """Replace all branches with loaded ones, and go to the checkpoint of branch `number` at `position`."""
        self._told.clear()
        self._ruled.clear()
        for cabinet in self.cabinets.values():
            cabinet.clear_caches()
        super().resume(courses, number, position)

    def continue_from(self, courses: list[GameBranch], number: int, frame: Keyframe) -> None:
        """Give a blank game its branches, and go to a checkpoint that need not be stored in branch `number`."""
        self.courses, self.course = courses, courses[number]
        self._return_to(frame)
        self._keep_tip()

    def start_clock(self, seconds: float) -> None:
        """Restart the play timer from `seconds`, the total of earlier sessions."""
        self.played_before, self.opened_at = seconds, monotonic()

    @property
    def seconds_played(self) -> float:
        """The total time that this game has been open, over all sessions."""
        return self.played_before + monotonic() - self.opened_at

    @property
    def cabinet(self) -> Cabinet | None:
        """The current player's government, or None in a game without cards."""
        return self.cabinets.get(self.at_table)

    @property
    def out_of_office(self) -> Cabinet | None:
        """A player's government that has lost office and has no successor yet, or None."""
        return next((cabinet for cabinet in self.cabinets.values() if cabinet.ledger.fallen is not None), None)

    @property
    def is_settled(self) -> bool:
        """Whether the game ended early, by a scenario ending or because no player is left in office."""
        return super().is_settled or (bool(self.cabinets) and all(map(self.is_out, self.cabinets)))

    def goals(self, state: str) -> tuple[Goal, ...]:
        """Return a state's goals so far, oldest first. Raises ValueError for an unknown state.

        A player who is out of the game has lost those that were still open, even if the others play on and they come true.
        """
        found = self.beginning.goal_book.read(self.space.world, state)
        cabinet, saved = self.cabinets.get(state), self._saved_standing(state)
        if cabinet is not None:
            found = (*cabinet.recorded_goals(), *found)
        if self.is_out(state):
            found = forfeit_goals(found, None if cabinet is None else cabinet.last_day_in_office(), self.today)
        return found if saved is None else tuple(map(saved.restore_goal, found))

    def score(self, state: str) -> float:
        """Return the weighted share of a state's goals that are won, from 0 to 100. An open goal counts if it holds today."""
        saved = self._saved_standing(state)
        return score_of(self.goals(state)) if saved is None else saved.score

    @property
    def named_ending(self) -> NamedEnding | None:
        """The first of the scenario's `endings` that holds, once the game is over; otherwise None."""
        if not self.is_over or self.failure is not None:
            return None
        saved = self.saved_standings
        name = read_ending(self, self.space.world) if saved is None else saved.ending
        return describe_ending(self.beginning.start, name, date.fromordinal(self.day - 1))

    def indicators(self, state: str = "") -> tuple[Indicator, ...]:
        """Return today's values of the scenario's `indicators` for a state's player, or for a spectator."""
        if state not in self._indicators:
            self._indicators[state] = IndicatorReader(self.beginning.start, state)
        return self._indicators[state].read(self.space.world)

    @cached_property
    def _indicators(self) -> dict[str, IndicatorReader]:
        return {}

    def in_office(self, state: str) -> bool:
        """Return whether a player governs today: the state exists, and the seat has not been lost."""
        return bool(self.space.world.states["present"][self.names.state(state)]) and not self.is_out(state)

    def is_out(self, state: str) -> bool:
        """Return whether a player's seat is lost: the state has ended or, with cards, the government has fallen."""
        cabinet = self.cabinets.get(state)
        if cabinet is not None and cabinet.ledger.fallen is not None:
            return True
        return self.can_end and bool(self.space.world.states["ended"][self.names.state(state)])

    def too_dear(self, order: Order) -> str:
        """Return why a state cannot pay the influence for an order; "" if it can. `try_order` reports every refusal."""
        refusal = self.try_order(order)
        return refusal.text if refusal is not None and "influence" in refusal.text else ""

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
            governors: Who controls each state, by state id (`sim.game.core.players`).
            crises: `"scripted"`, `"drawn"` (randomly generated) or `"both"`.
            uncertain: Sample coded quantities from their ranges.
            overrides: Scenario overrides as `path=value`.
            bookmark: Start on this bookmark's day, with earlier history as recorded, and play with cards. `FIRST_DAY`
                (`sim.game.core.bookmarks`) is the scenario's first day. Without a bookmark no cards are dealt.
            length: The length of a game from a bookmark: an hour, an evening or a campaign.
            known: Cards that the player has seen recently. Other cards are dealt first.

        Raises:
            ScenarioError: The scenario is invalid.
            ValueError: A state, governor, bookmark or seed is invalid.
        """
        setup = Setup(
            str(scenario), int(seed), dict(governors or {}), crises, uncertain, tuple(overrides), b"", bookmark, length,
            tuple(known),
        )  # fmt: skip
        game = cls(GameStart(setup))
        game.govern_by_computer()
        return game

    def govern_by_computer(self) -> None:
        """Enable the AI for the computer-controlled states that pursue objectives."""
        computer = Computer(self.levels)
        self.thinks = (lambda: computer.think(self)) if self.levels else None

    @property
    def levels(self) -> dict[str, str]:
        """The AI difficulty of each state that pursues objectives, in decision order."""
        return {state: self.seats.who(state) for state in self.seats.computers(OBJECTIVES, LOOK_AHEAD)}

    def reading_place(self, state: str, objective: str) -> int:
        """Return the index of a state's objective among the readings. Raises ValueError if it does not exist."""
        for place, reading in enumerate(readings_of(self.scenario)):
            if reading.path[:4] == ("states", state, "objectives", objective):
                return place
        raise ValueError(f"{state} has no objective {objective!r}")

    def aims(self, serial: int) -> Aims:
        """Return how the AI states' goals determine their votes on an open motion (`sim.game.ai.vote_prediction`)."""
        stamp = (self.course.number, self.day, self.given_today)
        if self._aims[0] != stamp:
            self._aims = (stamp, {})
        known = self._aims[1]
        if serial not in known:
            known[serial] = aims_on(Rehearsal(self), self.undecided, serial)
        return known[serial]

    @property
    def undecided(self) -> dict[str, str]:
        """The AI states whose goals may still determine a vote. Empty once they have decided today."""
        return {} if self.thought_on == self.day else self.levels

    def fight_forecast(self, crisis: int, state: str | None = None) -> FightForecast | None:
        """Return how a crisis's fight is expected to end as things stand, or None if it has no theatre (`Foresight.fight`)."""
        return self.foresight.fight(crisis, state)

    def fight_stakes(self, motion: int, state: str | None = None) -> tuple[FightForecast, FightForecast] | None:
        """Return the forecasts of a motion's fight if it is (blocked, passed), or None if there is no such fight."""
        return self.foresight.fight_stakes(motion, state)

    def ends(self, crisis: int, state: str | None = None) -> dict[str, float]:
        """Return the outcomes of `fight_forecast` that are not rare, likeliest first; empty if the crisis has no theatre."""
        forecast = self.fight_forecast(crisis, state)
        return forecast.likeliest() if forecast is not None else {}

    def contingents(self, force: int) -> list[Contingent]:
        """Return the contingents of the force with this serial while it is being raised."""
        return contingents(self, force)

    def contingent_moves(self, force: int, state: str) -> list[Arrangement]:
        """Return the changes of unit, caveat and lift that a state could make to a force that is being raised."""
        return contingent_moves(self, force, state)

    @property
    def foresight(self) -> Foresight:
        """The forecasting service, created on first use."""
        if self._foresight is None:
            self._foresight = Foresight(self)
        return self._foresight

    def close(self) -> None:
        """Stop the game's background threads."""
        if self._foresight is not None:
            self._foresight.close()
            self._foresight = None

    def give(self, order: Order) -> Refusal | None:
        """Give an order today. An order given in the past starts a new branch (`branch_here`).

        Returns:
            None if the order is accepted; otherwise the refusal, and nothing has changed.

        Raises:
            ValueError: The order contains an unknown name.
        """
        if order.state in self.cabinets and self.is_out(order.state) and not self.is_over:
            return Refusal(None, "you have lost office")
        return self._put(lambda desk: give_order(desk, order))

    def money_for(self, order: Order) -> float:
        """Return an order's cost to the treasury, in million USD."""
        if order.kind == "pay" and order.whom is not None:
            return price_of_reward(self.space, self.setting, self.names.state(order.whom), order.value)
        return order.value if order.kind == "budget" else 0.0

    def give_logged(self, entry: dict[str, Any]) -> Refusal | None:
        """Like `give`, for an order log entry. Raises KeyError or ValueError for an unknown name."""
        return self._put(lambda desk: desk.give(entry), entry.get("part") == "followed")

    def note_act(self, act: Act) -> Refusal | None:
        """Like `give`, for a government's action on a card."""
        return self._put(lambda desk: desk.act(act), act.part == "followed")

    def _put(self, give: Callable[[Desk], Refusal | None], begins: bool = False) -> Refusal | None:
        """Apply an order and record it in the branch. `begins` marks one that installs a successor government."""
        day = self.day
        if not self.is_past and (self.ending is not None if begins else self.is_settled):
            return Refusal(None, "the game is over")
        if self.is_past:
            refusal = give(Desk(self.space.fork(), self.setting, self.names, Orders(), self.desk.cards))
            if refusal is not None:
                return refusal
            self.branch_here()
        refusal = give(self.desk)
        if refusal is None:
            self.course.note(self.desk.log.entries[-1], day, round(self.seconds_played, 1))
            self.given_today += 1
            self._moved()
            self._keep_tip()
        return refusal

    def try_order(self, order: Order) -> Refusal | None:
        """Return the refusal that an order would get today, or None, without changing anything."""
        return give_order(Desk(self.space.fork(), self.setting, self.names, Orders()), order)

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

    def _moved(self) -> None:
        """Invalidate the snapshot and forecasts after the world state has changed."""
        super()._moved()
        self._snapshot = None
        if self._foresight is not None:
            self._foresight.drop_stale()


__all__ = ["AN_ANSWER", "AN_EVENT", "AT_THE_DAY", "A_FAULT", "THE_END", "AdvanceResult", "Game", "next_month"]
