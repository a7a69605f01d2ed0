"""A government's card play: the monthly deal, the player's answers and the ministers' handling of the rest.

Up to three cards are dealt on the first of a month. Ministers settle those that the player leaves. Every step is logged as an act
(`sim.orders.card_actions`), so a replay reproduces the game. Answers are evaluated in `sim.game.cards.evaluation`.
"""

from datetime import date

from sim.game.cards import dealing
from sim.game.cards.card_orders import order_of
from sim.game.cards.declining import implied_refusals, keep_refusals
from sim.game.cards.hand import DealtCard
from sim.game.cards.released_calls import ReleasedCalls
from sim.game.cards.resolution import resolve_due_answers
from sim.game.cards.standings import find_last_day_in_office
from sim.game.cards.subjects import asked_about
from sim.game.core.clock import next_month
from sim.game.forecasting.goal_chances import BRANCHES, GoalOdds
from sim.game.forecasting.rollouts import Rollouts
from sim.orders.card_actions import Act
from sim.orders.dispatch import OpenDecision
from sim.orders.edits import Refusal


class Cabinet(ReleasedCalls):
    """The government of a state that is played from a bookmark."""

    def look_ahead(self, branches: int = BRANCHES, about: str = "") -> GoalOdds:
        """Prepare a forecast of the government's goals, with the card `about` left to ministers. `GoalOdds.run` computes it."""
        space = self.world_after(about, None) if about else None
        return GoalOdds(Rollouts.of(self.game, "goals", space, branch=0), self.game.goals(self.state), branches)

    def deal(self) -> tuple[DealtCard, ...]:
        """Deal and log this month's cards, once, and return the hand."""
        self.deal_cards()
        return self.hand if self.is_open else ()

    def deal_cards(self) -> None:
        """Like `deal`, without evaluating the answers."""
        if self.is_open and not self.ledger.is_dealt:
            chosen = dealing.chosen(self)
            self.act(Act(self.state, "", "", "dealt"))
            for name, whom in chosen:
                self.act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom))

    def ask(self, decision: OpenDecision) -> str:
        """Add the card for an engine decision to the hand, on any day. Return its id, or "" if there is none."""
        name = self.card_about(decision)
        if not name:
            return ""
        if name not in self.ledger.hand or name in self.ledger.settled:
            whom = (self.whom_of(name) if name in self.own else "") or asked_about(self, decision)
            self.act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom))
        return name

    def put(self, name: str) -> bool:
        """Add a card to the hand outside the monthly deal, because it is due or its author is previewing it.

        Returns False if it is already in hand, no state has its role, or the government has fallen.
        """
        if name in self.ledger.hand:
            return False
        whom = self.whom_of(name)
        if not self.script.suits(name, whom):
            return False
        return self.act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom)) is None

    def take(self, name: str, answer: str) -> Refusal | None:
        """Answer a card. Return None on success; otherwise the refusal, and nothing has changed."""
        ledger = self.ledger
        if name not in ledger.hand or answer not in self.cards[name].answers:
            return Refusal(None, "this card is not on the table")
        why = self.refusal(name, answer)
        if why:
            return Refusal(None, why)
        card, entry, whom = self.cards[name], self.cards[name].answers[answer], ledger.whom[name]
        chance = self.chance(card, entry, whom)
        refused = self.give_orders(name, answer, whom)
        if refused is not None:
            return refused
        influence, treasury = float(entry.costs.influence), float(entry.costs.treasury)
        act = Act(
            self.state, name, answer, "taken", whom, influence=influence, treasury=treasury,
            million=treasury * self.month_money, chance=chance,
        )  # fmt: skip
        refused = self.act(act)
        if refused is None and entry.days == 0:
            resolve_due_answers(self)
        return refused

    def give_orders(self, name: str, answer: str, whom: str) -> Refusal | None:
        """Give an answer's order, and decline the decisions that it passes over. Return the order's refusal, if any."""
        card = self.cards[name]
        entry = card.answers[answer].order
        order = order_of(self, entry, whom).order if entry is not None else None
        refused = self.game.give(order) if order is not None else None
        for declined in list(implied_refusals(self, card, answer)) if refused is None else ():
            self.game.give(declined)
        return refused

    def act(self, act: Act) -> Refusal | None:
        """Apply and log an act."""
        return self.game.note_act(act)

    def close(self) -> None:
        """Close the month's agenda. Ministers settle each unanswered card with its default answer."""
        ledger = self.ledger
        for name in ledger.hand:
            if name not in ledger.settled:
                self.leave(name)
        beyond = "drawn" if self.game.today > self.game.scenario.span.last else ""
        self.act(Act(self.state, "", beyond, "closed"))

    def leave(self, name: str) -> None:
        """Let ministers settle a card."""
        act = self.ministers_act(name, self.ledger.whom[name])
        if act.answer:
            self.give_orders(name, act.answer, act.whom)
        self.act(act)

    def last_day_in_office(self) -> date | None:
        """Return the day on which the player's government fell, or None. Later falls of its successors do not count."""
        return find_last_day_in_office(self.ledger, self.game.course, self.state)

    def follow(self) -> Refusal | None:
        """Continue as the successor government."""
        ledger = self.ledger
        if ledger.fallen is None:
            return Refusal(None, "you have not lost office")
        return self.act(Act(self.state, "", ledger.fallen.cause, "followed", after=float(ledger.fallen.day)))

    def play_on(self, day: int) -> None:
        """Start a new branch at the beginning of a day, with the same cards in hand.

        Raises:
            ValueError: The day is not in this branch.
        """
        game = self.game
        game.rewind(day)
        dealt = [place for place, entry in enumerate(game.course.orders_on(game.day), 1) if entry.get("part") == "dealt"]
        game.give_again(max(dealt, default=0))
        game.branch_here()

    def fight_on(self, day: int) -> None:
        """Start a new branch just before a day's first military command, keeping the earlier answers.

        Raises:
            ValueError: The day is not in this branch.
        """
        game = self.game
        game.rewind(day)
        orders = game.course.orders_on(game.day)
        game.give_again(next((place for place, entry in enumerate(orders) if entry["kind"] == "command"), len(orders)))
        game.branch_here()

    def morning(self, is_asked: bool = False) -> int:
        """Start a day: resolve due answers, and leave any unanswered agenda or card of this day to ministers.

        Args:
            is_asked: Whether the clock will stop for the decisions that are due today.

        Returns:
            The next day on which a result or card is due, or the first of the next month.
        """
        resolve_due_answers(self)
        if self.is_open:
            self.deal_cards()
            self.close()
        while (name := dealing.called(self)) and self.put(name):  # the player was not asked
            pass
        for name in self.ledger.hand:
            if self.cards[name].is_by_itself and name not in self.ledger.settled:
                self.leave(name)
        if keep_refusals(self, is_asked):
            return self.game.day + 1
        return min(
            [next_month(self.game.day), dealing.next_call(self), *(max(one.day, self.game.day + 1) for one in self.ledger.due)]
        )
