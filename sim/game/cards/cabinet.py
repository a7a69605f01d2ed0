"""A government's card play: the monthly deal, the player's answers and the ministers' handling of the rest.

Up to three cards are dealt on the first of a month. Ministers settle those that the player leaves. Every step is logged as an act
(`sim.rules.orders.card_actions`), so a replay reproduces the game.

The way of an answer is `take`: `evaluation` checks it, the game's `record` logs its order and the act of paying for it, and on
the day when it is due `resolution` logs its outcome. `sim.rules.orders.card_actions.carry` applies each act to the world.
"""

from sim.game.cards import dealing, previews
from sim.game.cards.catalog import BASE_REQUEST, RATIFICATION, REACTION
from sim.game.cards.declining import implied_refusals, keep_refusals
from sim.game.cards.evaluation import Advisers
from sim.game.cards.generic_cards import CHOICE
from sim.game.cards.hand import DealtCard
from sim.game.cards.membership_feedback import WHO_COMES, seat_words
from sim.game.cards.resolution import resolve_due_answers
from sim.game.cards.subjects import asked_about
from sim.game.core.position import next_month
from sim.narration.standoffs import is_reaction
from sim.rules.orders.card_actions import Act
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.edits import Refusal
from sim.rules.vocab.cards import ASKED, asked_kind
from sim.rules.world.buffer import StateBuffer


class Cabinet(Advisers):
    """The government of a state that is played from a bookmark."""

    @property
    def hand(self) -> tuple[DealtCard, ...]:
        """The cards currently in hand."""
        log = self.card_log
        return tuple(self.dealt(name, log.whom[name]) for name in log.hand)

    def dealt(self, name: str, whom: str, forecast: bool = True) -> DealtCard:
        """Return a card of this month with its evaluated answers. Without `forecast`, its text may have a gap (`WHO_COMES`)."""
        card = self.game.cached(("dealt card", self.state, name, whom), lambda: previews.presented(self, name, whom))
        if not forecast or WHO_COMES not in card.words:
            return card
        alliance = previews.find_alliance(self, name)
        return card._replace(
            words=self.game.cached(("help", self.state, name), lambda: {**card.words, **seat_words(self, alliance)})
        )

    def world_after(self, name: str, answer: str | None) -> StateBuffer:
        """Return a copy of the world in which an answer was given and has succeeded; for None, ministers have settled it."""
        return previews.world_after_answer(self, name, answer)

    def deal(self) -> tuple[DealtCard, ...]:
        """Deal and log this month's cards, once, and return the hand."""
        self.deal_cards()
        return self.hand if self.is_open else ()

    def deal_cards(self) -> None:
        """Like `deal`, without evaluating the answers."""
        if self.is_open and not self.card_log.is_dealt:
            chosen = dealing.chosen(self)
            self.game.note_act(Act(self.state, "", "", "dealt"))
            for name, whom in chosen:
                self.game.note_act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom))

    def card_about(self, decision: OpenDecision) -> str:
        """Return the card that presents an engine decision: a scenario card that fits today, else the generic one, else ""."""
        if is_reaction(decision.kind, decision.organisation):  # a scenario's other cards are written for the routine review
            return REACTION
        if decision.is_ratification:
            return RATIFICATION
        for name in sorted(name for name in self.own if asked_kind(name) == decision.kind):
            if any(self.asked(entry) == decision for entry in self.cards[name].answers.values()) and dealing.fits(self, name):
                return name
        if decision.kind == "choose":
            return CHOICE + self.game.names.events[decision.subject]
        general = BASE_REQUEST if decision.kind == "consent" and decision.organisation is None else f"{ASKED}{decision.kind}"
        return general if general in self.cards else ""

    def ask(self, decision: OpenDecision) -> str:
        """Add the card for an engine decision to the hand, on any day. Return its id, or "" if there is none."""
        name = self.card_about(decision)
        if not name:
            return ""
        if name not in self.card_log.hand or name in self.card_log.settled:
            whom = (self.whom_of(name) if name in self.own else "") or asked_about(self, decision)
            self.game.note_act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom))
        return name

    def put(self, name: str) -> bool:
        """Add a card to the hand outside the monthly deal, because it is due or its author is previewing it.

        Returns False if it is already in hand, no state has its role, or the government has fallen.
        """
        is_due = name in dealing.list_triggered(self)  # it may come twice in a month, and be about another state
        if name in self.card_log.hand and not is_due:
            return False
        whom = (self.find_subject(name) if is_due else None) or self.whom_of(name)
        if not self.script.suits(name, whom):
            return False
        return self.game.note_act(Act(self.state, name, dealing.wording(self, name, whom), "dealt", whom)) is None

    def take(self, name: str, answer: str) -> Refusal | None:
        """Answer a card. Return None on success; otherwise the refusal, and nothing has changed."""
        log = self.card_log
        if name not in log.hand or answer not in self.cards[name].answers:
            return Refusal(None, "this card is not on the table")
        card, entry, whom = self.cards[name], self.cards[name].answers[answer], log.whom[name]
        if why := self.refusal(name, answer, whom):
            return Refusal(None, why)
        chance = self.chance(card, entry, whom)
        refused = self.give_orders(name, answer, whom)
        if refused is not None:
            return refused
        costs = self.own_price(name, answer)
        influence, treasury = float(costs.influence), float(costs.treasury)
        act = Act(
            self.state, name, answer, "taken", whom, influence=influence, treasury=treasury,
            million=treasury * self.month_money if treasury else 0.0, chance=chance,
        )  # fmt: skip
        refused = self.game.note_act(act)
        if refused is None and entry.days == 0:
            resolve_due_answers(self)
        return refused

    def give_orders(self, name: str, answer: str, whom: str) -> Refusal | None:
        """Give an answer's order, and decline the decisions that it passes over. Return the order's refusal, if any."""
        card, order = self.cards[name], self.order_for(name, answer, whom).order
        refused = self.game.give(order) if order is not None else None
        for declined in list(implied_refusals(self, card, answer)) if refused is None else ():
            self.game.give(declined)
        return refused

    def close(self) -> None:
        """Close the month's agenda. Ministers settle each unanswered card with its default answer."""
        log = self.card_log
        for name in log.hand:
            if name not in log.settled:
                self.leave(name)
        beyond = "drawn" if self.game.today > self.game.scenario.span.last else ""
        self.game.note_act(Act(self.state, "", beyond, "closed"))

    def leave(self, name: str) -> None:
        """Let ministers settle a card."""
        act = self.ministers_act(name, self.card_log.whom[name])
        if act.answer:
            self.give_orders(name, act.answer, act.whom)
        self.game.note_act(act)

    def follow(self) -> Refusal | None:
        """Continue as the successor government."""
        fall = self.ledger_builder.find_fall()
        if fall is None:
            return Refusal(None, "you have not lost office")
        return self.game.note_act(Act(self.state, "", fall.cause, "followed", after=float(fall.day)))

    def start_day(self, is_asked: bool = False) -> int:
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
        for name in self.card_log.hand:
            if self.cards[name].is_by_itself and name not in self.card_log.settled:
                self.leave(name)
        if keep_refusals(self, is_asked):
            return self.game.day + 1
        results = (max(one.day, self.game.day + 1) for one in self.card_log.due)
        return min(next_month(self.game.day), dealing.next_call(self), *results)
