"""Compute a government's ledger from the orders of a branch and from the world.

Each checkpoint stores a ledger, and later days are computed from that copy, so a change of cards does not alter the past of a
saved game.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sim.game.cards.generic_cards import overtaken_text
from sim.game.cards.ledger import ROUNDING, CardResult, Due, Fall, Funds, Ledger, Reached, Turn
from sim.game.cards.meters import month_of
from sim.game.cards.standings import read_recorded_goals
from sim.game.core.branch import GameBranch, Position
from sim.game.core.finance_effects import holds_budget
from sim.game.core.goals import Goal
from sim.game.core.monthly_samples import Sample
from sim.game.core.position import GamePosition
from sim.rules.compiler import call
from sim.rules.dynamics.economy import influence_cap, monthly_budget
from sim.rules.orders import card_actions
from sim.rules.orders.card_actions import Act
from sim.rules.orders.meter_readings import Meters, read_meters
from sim.rules.orders.prices import free_influence, free_money
from sim.rules.vocab import history
from sim.rules.vocab.cards import ASKED, LEFT, LEVELS
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.cards import CardEntry

LEAST_BUDGET = 0.001
"""Million USD. It keeps the unit of money positive for a state without a GDP."""


class LedgerBuilder:
    """Computes the ledger of a state that is played with cards."""

    def __init__(self, game: GamePosition, state: str, cards: Mapping[str, CardEntry]) -> None:
        """Bind the game, the state and its cards."""
        self.game, self.state, self.state_index, self.cards = game, state, game.names.state(state), cards
        self._seat_number = game.seats.people.index(state)
        self._latest: tuple[GameBranch, Ledger] | None = None
        """The ledger that `update` continues, with its branch."""
        self._goal_view: tuple[object, dict[str, Any], list[Reached]] = (None, {}, [])

    def ledger(self) -> Ledger:
        """Return the ledger at the present position."""
        return self.game.cached(("ledger", self.state), self._read_ledger)

    def read_log(self) -> Ledger:
        """Return `update()`, computed once for each position."""
        return self.game.cached(("card log", self.state), self.update)

    def read_answers(self) -> dict[str, str]:
        """Return the latest answer to each card."""
        return self.read_log().answers

    def _read_ledger(self) -> Ledger:
        game, ledger = self.game, self.update()
        self._complete(ledger, game.space, self._stored_today()[1])
        # The view of the goals is costly, so it is rebuilt only when one has been set or decided.
        key = game.space.world.goals[self.state_index].tobytes(), self.recorded_goals()
        if self._goal_view[0] != key:
            goals = (*key[1], *game.beginning.goal_book.read(game.space.world, self.state))
            aims: dict[str, Any] = {goal.name: goal.entry.model_copy(update={"day": goal.day}) for goal in goals}
            decided = [Reached(one.name, one.decided.toordinal(), 1.0 if one.is_won else -1.0) for one in goals if one.decided]
            self._goal_view = key, aims, sorted(decided, key=lambda one: one.day)
        _, ledger.aims, ledger.reached = self._goal_view
        return ledger

    def update(self) -> Ledger:
        """Return a ledger whose `CardLog` is that of the present position. Its other fields are not up to date."""
        game, (stored, is_saved) = self.game, self._stored_today()
        if is_saved:
            return stored.copy()
        branch, months = game.branch, game.seen_samples
        orders = branch.orders_before(game.day) + game.given_today
        ledger = self._latest[1] if self._latest is not None and self._latest[0] is branch else stored
        is_between = stored.months_read <= ledger.months_read <= months and stored.orders_read <= ledger.orders_read <= orders
        if ledger is stored or not is_between:
            ledger = stored.copy()
            self._latest = branch, ledger
        self.read_on(ledger, branch.samples[:months], branch.entries[:orders])
        return ledger

    def ledger_at(self, branch: GameBranch, position: Position, months: int, space: StateBuffer) -> Ledger:
        """Return a new ledger for a checkpoint, computed from the last checkpoint before it.

        Args:
            branch: The branch.
            position: The day, and the number of its orders that count.
            months: The number of monthly samples taken up to there.
            space: The world at that position.
        """
        stored, is_saved = self._stored(branch, position)
        ledger = stored.copy()
        if not is_saved:
            self.read_on(ledger, branch.samples[:months], branch.entries[: branch.orders_before(position[0]) + position[1]])
        self._complete(ledger, space, is_saved)
        return ledger

    def _stored(self, branch: GameBranch, position: Position) -> tuple[Ledger, bool]:
        """Return the ledger of the last checkpoint, and whether a save holds it for this very position. It then prevails."""
        frame = branch.before(*position) if branch.keyframes else None
        if frame is None or not frame.ledgers:
            return Ledger(), False
        stored: Ledger = frame.ledgers[self._seat_number]
        return stored, (stored.is_recorded or frame.origin != "live") and frame.position == position

    def _stored_today(self) -> tuple[Ledger, bool]:
        game = self.game
        return self._stored(game.branch, (game.day, game.given_today))

    def _complete(self, ledger: Ledger, space: StateBuffer, is_saved: bool) -> None:
        """Read the world into a ledger. One from a save keeps its values, and is marked if the installed rules read others."""
        observed = ledger.copy() if is_saved else ledger
        self.observe(observed, space)
        ledger.is_recorded = is_saved and observed != ledger

    def recorded_goals(self) -> tuple[Goal, ...]:
        """Return the goals that were decided before the engine judged any, as a save of an earlier version records them."""
        return read_recorded_goals(self._stored_today()[0], self.state)

    def find_fall(self) -> Fall | None:
        """Return `ledger().fallen`, without measuring the meters."""
        stored, is_saved = self._stored_today()
        if is_saved:
            return stored.fallen
        fall = self._last_fall(self.game.space)
        return fall if fall is not None and fall.day > self.update().followed_on else None

    def _last_fall(self, space: StateBuffer) -> Fall | None:
        """Return the state's last loss of office since the game began, or None. In a campaign, that only loses an act."""
        if self.game.setting.calendar_plan["tokens"].item(0) and space.world.calendar["state"].item(0) == self.state_index:
            return None
        government = space.world.governments[self.state_index]
        day = int(government["lost_on"])
        return Fall(day, history.LOSSES[government["lost_by"]]) if day >= self.game.first_day else None

    def read_funds(self) -> Funds:
        """Return the money and influence of `ledger()`, without measuring the meters."""
        stored, is_saved = self._stored_today()
        if not is_saved:
            return self._funds_in(self.game.space)
        # A save of 0.2.0 kept a budget's cash apart from the money in its holder's ledger.
        is_holder = holds_budget(self.game.setting, self.state_index)
        return Funds(self._funds_in(self.game.space).money if is_holder else stored.money, stored.influence)

    def _funds_in(self, space: StateBuffer) -> Funds:
        setting, index = self.game.setting, self.state_index
        money, influence = free_money(space, setting, index), free_influence(space, setting, index)
        return Funds(max(0.0, money) / self.month_money(space), max(0.0, influence) / card_actions.POINT)

    def month_money(self, space: StateBuffer) -> float:
        """Return one month of the state's budget for foreign policy, in million USD."""
        return max(LEAST_BUDGET, float(monthly_budget(space.world, self.game.setting, self.state_index)))

    def observe(self, ledger: Ledger, space: StateBuffer) -> None:
        """Set a ledger's meters, money, influence and office from a world state."""
        game, world, index = self.game, space.world, self.state_index
        ledger.levels = game.measure_meters(self.state) if space is game.space else read_meters(world, game.setting, index)
        ledger.is_recorded = False
        funds = self._funds_in(space)
        ledger.money, ledger.influence, ledger.left = funds.money, funds.influence, funds.whole_points
        ledger.capacity = int(float(call(influence_cap, world, game.setting, index)) / card_actions.POINT + ROUNDING)
        ledger.kept, ledger.broken = int(world.dealings["kept"][index]), int(world.dealings["broken"][index])
        fall = self._last_fall(space)
        ledger.fallen = fall if fall is not None and fall.day > ledger.followed_on else None
        ledger.falls = [one for one in ledger.falls if one.day <= ledger.followed_on] + ([ledger.fallen] if ledger.fallen else [])

    def read_on(self, ledger: Ledger, samples: Sequence[Sample], entries: Sequence[dict[str, Any]]) -> None:
        """Update a ledger with the samples and orders that it has not read yet."""
        for month in range(ledger.months_read, len(samples)):
            day = date.fromordinal(samples[month].day).isoformat()
            while ledger.orders_read < len(entries) and entries[ledger.orders_read]["day"] < day:
                self._note(ledger, entries[ledger.orders_read])
            self._start_month(ledger, samples[month])
        ledger.months_read = len(samples)
        while ledger.orders_read < len(entries):
            self._note(ledger, entries[ledger.orders_read])

    def _start_month(self, ledger: Ledger, sample: Sample) -> None:
        """Apply the start of a month."""
        ledger.month = month_of(date.fromordinal(sample.day))
        ledger.past.append((sample.day, Meters(*(float(sample.states[level][self.state_index]) for level in LEVELS))))
        ledger.hand, ledger.whom, ledger.settled, ledger.taken = (), {}, {}, 0
        ledger.is_dealt = ledger.is_closed = False
        ledger.promises = []

    def _note(self, ledger: Ledger, entry: dict[str, Any]) -> None:
        """Record one log entry, if it is an act of this government."""
        ledger.orders_read += 1
        if entry["kind"] != card_actions.KIND or entry["state"] != self.state:
            return
        act, day = Act.of(entry), date.fromisoformat(entry["day"])
        if act.part == "followed":
            fall = Fall(int(act.after) or day.toordinal(), act.answer)
            ledger.falls = [*(one for one in ledger.falls if one.day <= ledger.followed_on), fall]
            ledger.followed_on = day.toordinal()
            return
        if act.part == "dealt":
            ledger.is_dealt = True
            if act.card:
                ledger.hand = (*(name for name in ledger.hand if name != act.card), act.card)
                ledger.settled.pop(act.card, None)  # the engine may ask the same twice in a month
                ledger.dealt[act.card] = ledger.month
                ledger.times[act.card] = ledger.times.get(act.card, 0) + 1
                ledger.words[act.card] = act.answer
                ledger.whom[act.card] = act.whom
            return
        if act.part == "aim":  # in saves of version 0.1.0
            return
        if act.part == "closed":
            ledger.is_closed = True
            return
        if act.part == "taken":
            self._note_answer(ledger, act, day)
            return
        if act.part in ("spent", "retired") or act.card not in self.cards:  # old logs have acts of cards that only moved meters
            return
        ledger.due = [one for one in ledger.due if (one.act.card, one.act.answer) != (act.card, act.answer)]
        ledger.settled.setdefault(act.card, act)
        ledger.went[act.card] = act.part
        if act.part == LEFT:
            ledger.answers[act.card] = LEFT
            ledger.answered_on[act.card] = day.toordinal(), act.whom
        card = self.cards[act.card].worded(ledger.words.get(act.card, ""))
        text, influence = _result_text(card, act), -round(act.influence)
        ledger.told.append(
            CardResult(day.toordinal(), act.card, act.part, text, act.whom, act.changes, card.title, influence, act.answer)
        )

    def _note_answer(self, ledger: Ledger, act: Act, day: date) -> None:
        """Record a player's answer."""
        answer = self.cards[act.card].answers[act.answer]
        ledger.taken += not (act.card.startswith(ASKED) or self.cards[act.card].is_by_itself or answer.calls_for_help)
        ledger.settled[act.card] = act
        ledger.given[act.card, act.answer] = ledger.month
        ledger.answers[act.card] = act.answer
        ledger.went.pop(act.card, None)
        ledger.answered_on[act.card] = day.toordinal(), act.whom
        ledger.due.append(Due(day.toordinal() + answer.days, act))
        ledger.turns.append(Turn(day.toordinal(), act.card, act.answer, act.before, act.after))


def _result_text(card: CardEntry, act: Act) -> Mapping[Any, str]:
    """Return the result text of a card act, by language."""
    if act.part == "dropped":
        return overtaken_text()
    if act.part == LEFT:
        return card.leave.says
    answer = card.answers["break" if act.part == "broken" else act.answer]
    return answer.works.says if act.part != "fails" or answer.fails is None else answer.fails.says
