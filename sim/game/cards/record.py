"""The record of a game: its order log, and the ledgers, goals and checkpoints that follow from it.

Every order and card act enters here. The record knows cards only as data. It deals none, answers none and lets no time pass:
a `Cabinet` and a `Game` do that, by calling it.
"""

from collections.abc import Callable
from datetime import date
from time import monotonic
from typing import Any, final

from sim.game.cards.card_script import CardScript, SeatScripts
from sim.game.cards.country_history import SeatHistory
from sim.game.cards.deck import select_cards
from sim.game.cards.ledger import Ledger
from sim.game.cards.ledger_builder import LedgerBuilder
from sim.game.cards.standings import find_last_day_in_office, forfeit_goals, read_standings
from sim.game.core.branch import GameBranch, Keyframe, Position
from sim.game.core.forks import give_order
from sim.game.core.goals import Goal, score_of
from sim.game.core.monthly_samples import Sample
from sim.game.core.position import GamePosition
from sim.game.core.replay_check import replays
from sim.game.core.setup import GameStart
from sim.rules.orders.card_actions import Act
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.world.buffer import StateBuffer


class GameRecord(GamePosition):
    """A position that takes orders, logs them and knows each player's standing.

    Attributes:
        decks, scripts, ledger_builders: The cards, their compiled effects and the ledger of each player, by state id. They are
            empty unless the game began at a bookmark.
    """

    def __init__(self, beginning: GameStart, is_blank: bool = False) -> None:
        """Start the record on a game's first day. A blank one stays empty, because a stored past will replace it."""
        super().__init__(beginning)
        begun = beginning.begun
        self.decks = {state: select_cards(self.scenario, begun, state) for state in self.seats.people} if begun else {}
        self.ledger_builders = {state: LedgerBuilder(self, state, deck.cards) for state, deck in self.decks.items()}
        self.scripts = {
            state: CardScript(self, state, deck.cards, SeatHistory(self, state, self.ledger_builders[state].read_answers))
            for state, deck in self.decks.items()
        }
        effects = SeatScripts(self.scripts) if self.scripts else None
        self.order_log = Desk(self.space, self.setting, self.names, Orders(beginning.digest), effects)
        self._replayable: dict[tuple[GameBranch, Position], bool] = {}
        self.start_clock(0.0)
        if not is_blank:
            self._drain_events()
            self._store_month(self.first_day)
            self._update_tip()

    @final
    def give(self, order: Order) -> Refusal | None:
        """Give an order today. An order given in the past starts a new branch (`branch_here`).

        Returns:
            None if the order is accepted; otherwise the refusal, and nothing has changed.

        Raises:
            ValueError: The order contains an unknown name.
        """
        order = self._with_ids(order)
        if order.state in self.ledger_builders and self.is_out(order.state) and not self.is_over:
            return Refusal(None, "you have lost office")
        return self._log(lambda order_log: give_order(order_log, order))

    def give_logged(self, entry: dict[str, Any]) -> Refusal | None:
        """Like `give`, for an order log entry. Raises KeyError or ValueError for an unknown name."""
        return self._log(lambda order_log: order_log.give(entry), entry.get("part") == "followed")

    @final
    def note_act(self, act: Act) -> Refusal | None:
        """Like `give`, for a government's action on a card."""
        return self._log(lambda order_log: order_log.act(act), act.part == "followed")

    def _log(self, apply: Callable[[Desk], Refusal | None], is_succession: bool = False) -> Refusal | None:
        """Apply an order and record it in the branch. A successor may take over although no player is in office."""
        if self.is_past:
            refusal = apply(Desk(self.space.fork(), self.setting, self.names, Orders(), self.order_log.cards))
            if refusal is not None:
                return refusal
            self.branch_here()
        elif self.ending is not None or self.is_calendar_over if is_succession else self.is_settled:
            return Refusal(None, "the game is over")
        refusal = apply(self.order_log)
        if refusal is None:
            day = self.day
            self.branch.note(self.order_log.log.entries[-1], day, round(self.seconds_played, 1))
            self.branch.follow(day, self.bare_checkpoint)
            self.given_today += 1
            self._moved()
        return refusal

    def try_order(self, order: Order) -> Refusal | None:
        """Return the refusal that an order would get today, or None, without changing anything."""
        return give_order(Desk(self.space.fork(), self.setting, self.names, Orders()), self._with_ids(order))

    def _with_ids(self, order: Order) -> Order:
        """Return an order with ids for the names of states, since the log must hold ids."""
        state, whom = self.names.state_id(order.state), order.whom and self.names.state_id(order.whom)
        return order if (state, whom) == (order.state, order.whom) else order._replace(state=state, whom=whom)

    @final
    def branch_here(self, name: str | None = None) -> GameBranch:
        """Create a branch at the current position, without the later orders, switch to it and return it."""
        number = len(self.branches)
        self.branch.detach()
        new = self.branch.branch(
            number, str(name or f"branch {number} of {self.today}"), self.day, self.seen_events, self.seen_rulings,
            self.seen_samples, self.given_today,
        )  # fmt: skip
        following = self._next_saved()
        if following is not None:  # this point may be out of reach of the rules that next open the game
            new.keep(self.checkpoint()._replace(origin=following.origin))
        self.branches.append(new)
        self.branch = new
        self._moved()
        self._update_tip()
        return new

    def start_clock(self, seconds: float) -> None:
        """Restart the play timer from `seconds`, the total of earlier sessions."""
        self._played_before, self._opened_at = seconds, monotonic()

    @property
    def seconds_played(self) -> float:
        """The total time that this game has been open, over all sessions."""
        return self._played_before + monotonic() - self._opened_at

    @property
    def is_settled(self) -> bool:
        """Whether the game ended early: by a scenario ending, with its calendar or its war, or with no player left in office."""
        is_hour = self.space.world.main_fight["judges_until"].item(0) == self.last_day
        if self.is_calendar_over or (is_hour and self.is_fight_judged):
            return True
        return self.ending is not None or (bool(self.ledger_builders) and all(map(self.is_out, self.ledger_builders)))

    @property
    def is_over(self) -> bool:
        """Whether the last day has been simulated, the game ended early, or the run failed (`failure`)."""
        return self.day > self.last_day or self.failure is not None or self.is_settled

    def in_office(self, state: str) -> bool:
        """Return whether a player governs today: the state exists, and the seat has not been lost."""
        state = self.names.state_id(state)
        return bool(self.space.world.states["present"].item(self.names.state(state))) and not self.is_out(state)

    def is_out(self, state: str) -> bool:
        """Return whether a player's seat is lost: the state has ended or, with cards, the government has fallen."""
        state = self.names.state_id(state)
        if state in self.ledger_builders and self.cached(("fall", state), self.ledger_builders[state].find_fall) is not None:
            return True
        return self.can_end and bool(self.space.world.states["ended"].item(self.names.state(state)))

    def goals(self, state: str) -> tuple[Goal, ...]:
        """Return a state's goals so far, oldest first. Raises ValueError for an unknown state.

        A player who is out of the game has lost those that were still open, even if the others play on and they come true.
        """
        state = self.names.state_id(state)
        return self.cached(("goals", state), lambda: self._read_goals(state))

    def _read_goals(self, state: str) -> tuple[Goal, ...]:
        goals = self.beginning.goal_book.read(self.space.world, state)
        builder, saved = self.ledger_builders.get(state), self._saved_standing(state)
        if builder is not None:
            goals = (*builder.recorded_goals(), *goals)
        if self.is_out(state):
            last_day = None if builder is None else find_last_day_in_office(builder.ledger(), self.branch, state)
            goals = forfeit_goals(goals, last_day, self.today)
        return goals if saved is None else tuple(map(saved.restore_goal, goals))

    def score(self, state: str) -> float:
        """Return the weighted share of a state's goals that are won, from 0 to 100. An open goal counts if it holds today."""
        state = self.names.state_id(state)
        saved = self._saved_standing(state)
        return score_of(self.goals(state)) if saved is None else saved.score

    def _store_month(self, end: int) -> None:
        """Store a chart sample and a checkpoint on the first day of the game and of each month.

        Checkpoints that would be thinned out before `end` are skipped, because packing them dominates a long advance.
        """
        day, samples = self.day, self.branch.samples
        if date.fromordinal(day).day != 1 and day != self.first_day:
            return
        if self.seen_samples and samples[self.seen_samples - 1].day >= day:
            return
        self.seen_samples += 1
        self._moved()
        if len(samples) < self.seen_samples:
            meters = {self.names.state(state): self.measure_meters(state) for state in self.seats.people}
            samples.append(Sample(self.space.world, meters))
        if self.branch.is_kept(day, end):
            self.branch.keep(self.checkpoint())

    def checkpoint(self) -> Keyframe:
        """Return a checkpoint of the present position, with its ledgers and standings."""
        return self.complete_checkpoint(self.branch, self.bare_checkpoint())

    def complete_checkpoint(self, branch: GameBranch, frame: Keyframe) -> Keyframe:
        """Return a checkpoint of a branch with the players' ledgers and standings."""
        space = self._world_at(branch, frame)
        ledgers = {
            state: builder.ledger_at(branch, frame.position, frame.samples, space)
            for state, builder in self.ledger_builders.items()
        }
        return frame._replace(ledgers=tuple(ledgers.values()), standings=read_standings(self, branch, space.world, ledgers))

    def ledgers_at(self, branch: GameBranch, frame: Keyframe) -> tuple[Ledger, ...]:
        """Return the ledgers of the players with cards, at the position of `frame` in a branch."""
        return self.complete_checkpoint(branch, frame).ledgers

    def _world_at(self, branch: GameBranch, frame: Keyframe) -> StateBuffer:
        if branch is self.branch and frame.position == (self.day, self.given_today):
            return self.space
        space = self.space.fork()
        space.take(frame.unpacked())
        return space

    def can_replay(self, branch: GameBranch, end: Keyframe) -> bool:
        """Return whether the installed rules lead to a checkpoint from the one before it, so that every day can be visited."""
        key = (branch, end.position)
        if key not in self._replayable:
            self._replayable[key] = self._reproduces(branch, branch.before(end.day, end.given - 1), end)
        return self._replayable[key]

    def _reproduces(self, branch: GameBranch, start: Keyframe, end: Keyframe) -> bool:
        """Compare the world state, and also the ledgers and standings, which depend on code outside the compiled rules."""
        orders, space = branch.entries[: branch.orders_before(end.day) + end.given], self._world_at(branch, end)
        for builder, before, expected in zip(self.ledger_builders.values(), start.ledgers, end.ledgers, strict=True):
            ledger = before.copy()
            try:
                builder.read_on(ledger, branch.samples[: end.samples], orders)
            except KeyError:  # an order names a goal that no longer exists
                return False
            builder.observe(ledger, space)
            if ledger != expected:
                return False
        ledgers = dict(zip(self.ledger_builders, end.ledgers, strict=True))
        if end.standings is not None and not end.standings.is_reproduced_by(read_standings(self, branch, space.world, ledgers)):
            return False
        return replays(branch, start, end, self.space, self.setting, self.beginning.names, self.order_log.cards)
