"""Read-only analysis of a government's cards: each answer's effect, cost and probability of success.

Acting on the cards is in `sim.game.cards.cabinet`.
"""

import math
from collections.abc import Callable

from sim.game.cards.card_orders import CardOrder, decision_for, fitting_requests, option_of, order_of
from sim.game.cards.catalog import APPEAL, REACTION
from sim.game.cards.generic_cards import FoundCard
from sim.game.cards.government import Government
from sim.game.cards.roles import Roles
from sim.game.cards.subjects import possible_subjects
from sim.game.core.finance_effects import cash_taken
from sim.rules.orders.card_actions import POINT, Act
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import calendars
from sim.rules.vocab.cards import ASKED, INITIATIVES, LEFT
from sim.scenario.bytecode.compile_cards import PRESUMES, TRIGGER
from sim.scenario.models.cards import AnswerEntry, CardEntry, Price
from sim.utils.language.messages import Message

MINISTERS = 0.6
"""The fraction of an answer's meter points and price that applies when ministers give it."""
EVEN, DOUBT = 0.5, 0.05
"""The chance that an indifferent state grants a request, and the least chance of either reply."""
GOODWILL = {"affinity": 0.35, "debt": 0.15, "grievance": -0.3}
"""How the other state's view of the government changes that chance (a judgement)."""
NO_ORDER = CardOrder(None)


class Advisers(Government):
    """A government that can evaluate its cards."""

    def answers(self, name: str, whom: str | None = None) -> dict[str, AnswerEntry]:
        """Return the answers that a card offers today. `whom` defaults to the state that it is about (`whom_of`)."""
        about = self.whom_of(name) if whom is None else whom
        return {answer: entry for answer, entry in self.cards[name].answers.items() if self.is_offered(name, answer, about)}

    def is_offered(self, name: str, answer: str, whom: str) -> bool:
        """Return whether the facts that an answer assumes hold today."""
        return self.game.cached(("offered", self.state, name, answer, whom), lambda: self._facts_hold(name, answer, whom))

    def _facts_hold(self, name: str, answer: str, whom: str) -> bool:
        entry = self.cards[name].answers[answer]
        if entry.chance == "judged" and not entry.calls_for_help and whom in self.game.seats.people and whom != self.state:
            return False  # another player's reply is not drawn
        if name == APPEAL and name not in self.own and entry.order is not None:
            decision = decision_for(self, entry.order)
            if decision is not None and entry.order.option not in fitting_requests(self, decision):
                return False
        if name == REACTION and entry.order is not None and decision_for(self, entry.order) and self.asked(entry) is None:
            return False  # an attacker that has taken everything cannot press on
        if not (self.script.holds(name, whom, PRESUMES) and self.script.holds(name, whom, ("answers", answer))):
            return False
        is_delayed = entry.days > 0 and entry.works.when is not None  # its facts may come about in the meantime
        return is_delayed or self.script.is_possible(name, whom, answer, "works")

    def is_answerable(self, name: str, whom: str) -> bool:
        """Return whether a card offers an answer today; a generic card needs one that the government can also give."""
        offered = (answer for answer in self.cards[name].answers if self.is_offered(name, answer, whom))
        return any(name in self.own or not self.obstacle(name, answer, whom) for answer in offered)

    def whom_of(self, name: str) -> str:
        """Return the state that a card is about: as dealt, else the one for which its facts hold, else the best fit."""
        if name in self.card_log.whom:
            return self.card_log.whom[name]
        whom = self.find_subject(name)
        return whom if whom is not None else next(iter(possible_subjects(self, name)), "")

    def find_subject(self, name: str, roles: Roles | None = None, unless: Callable[[str], bool] | None = None) -> str | None:
        """Return the state for which a card's facts hold today ("" if it is about none), or None if it cannot be dealt.

        A state for which `unless` is true is passed over.
        """
        card, script = self.cards[name], self.script
        if self.find_hindrance(name):
            return None
        triggered_by = {whom for other, whom in self.triggered if other == name and whom} if card.is_triggered else ()
        for whom in possible_subjects(self, name, roles):
            if card.is_triggered and ((triggered_by and whom not in triggered_by) or not script.holds(name, whom, TRIGGER)):
                continue
            if isinstance(card, FoundCard) and not script.suits(name, whom):
                continue
            if script.holds(name, whom, ("facts",)) and script.holds(name, whom) and self.is_answerable(name, whom):
                if unless is None or not unless(whom):
                    return whom
        return None

    def find_hindrance(self, name: str) -> str:
        """Return what keeps a card back today whichever state it is about: "calendar", "war", "decision", or "" for nothing."""
        card = self.cards[name]
        if self.has_calendar and not name.startswith(ASKED) and self.game.space.world.calendar["stage"][0] > calendars.OPEN:
            return "calendar"
        if (card.calm or card.minor) and not name.startswith(ASKED) and self.past.fight in ("on", "lost"):
            return "war"
        decided = [one.order for one in card.answers.values() if one.order is not None and one.order.kind not in INITIATIVES]
        needed = [order for order in decided if not order.declines]
        return "decision" if needed and not card.is_by_itself and not any(decision_for(self, one) for one in needed) else ""

    def ministers_act(self, name: str, whom: str) -> Act:
        """Return what ministers do about an unanswered card. An engine decision is left to the government's own judgement."""
        card = self.cards[name]
        answer = card.leave.answer
        if answer is None:
            if not (self.script.holds(name, whom, PRESUMES) and self.script.holds(name, whom, ("leave", "facts"))):
                return Act(self.state, name, "", "dropped", whom)
            return Act(self.state, name, "", LEFT, whom, *card.leave.moves, influence=-float(card.leave.season))
        entry = card.answers[answer]
        if name.startswith(ASKED):
            return Act(self.state, name, "", LEFT, whom)
        if not self.is_offered(name, answer, whom) or not self.script.is_possible(name, whom, answer, "works"):
            return Act(self.state, name, "", "dropped", whom)
        if self.order_for(name, answer, whom).refusal:
            return Act(self.state, name, "", "dropped", whom)
        cost = round(MINISTERS * min(float(entry.costs.treasury), max(0.0, self.funds.money)), 2)
        threat, home, trust = (MINISTERS * points for points in entry.works.moves)
        prices = -float(entry.works.season), cost, cost * self.month_money
        return Act(self.state, name, answer, LEFT, whom, threat, home, trust, *prices)

    def chance(self, card: CardEntry, answer: AnswerEntry, whom: str) -> float:
        """Return an answer's probability of success. A `judged` one depends on the relation to the state that is asked."""
        if answer.chance != "judged":
            return float(answer.chance)
        if not whom or whom == self.state:
            return EVEN
        pair = self.game.space.world.pairs[self.game.names.state(whom), self.state_index]
        lean = sum(weight * float(pair[field]) for field, weight in GOODWILL.items())
        return min(1.0 - DOUBT, max(DOUBT, EVEN + lean))

    def order_for(self, name: str, answer: str, whom: str) -> CardOrder:
        """Return the engine order that an answer gives today, if any, with its price or refusal."""
        entry = self.cards[name].answers[answer].order
        if entry is None:
            return NO_ORDER
        return self.game.cached(("card order", self.state, name, answer, whom), lambda: order_of(self, entry, whom))

    def own_price(self, name: str, answer: str) -> Price:
        """Return the price of an answer without that of its order."""
        costs = self.cards[name].answers[answer].costs
        return Price(treasury=costs.treasury) if self.has_calendar else costs

    def cost(self, name: str, answer: str, whom: str) -> tuple[float, float]:
        """Return the full price of an answer, with that of its order, in influence points and months of funds."""
        costs, order = self.own_price(name, answer), self.order_for(name, answer, whom)
        million = order.money + self.cash_price(name, answer, whom)
        return costs.influence + order.influence / POINT, costs.treasury + million / self.month_money

    def is_priced(self, name: str, answer: str) -> bool:
        """Return whether the sums that an answer's effects take are certain, and so count as its price."""
        return name in self.own and self.cards[name].answers[answer].chance == 1.0

    def cash_price(self, name: str, answer: str, whom: str) -> float:
        """Return the million USD that an answer's effects are certain to take from the state."""
        if not self.is_priced(name, answer):
            return 0.0
        return cash_taken(*self.script.effects_of(Act(self.state, name, answer, "works", whom)), self.state_index)

    def refusal(self, name: str, answer: str, whom: str | None = None) -> str:
        """Return why an answer is unavailable today, or "" if it is available. `whom` defaults to `whom_of`."""
        about = self.whom_of(name) if whom is None else whom
        return self.game.cached(("refusal", self.state, name, answer, about), lambda: self._find_refusal(name, answer, about))

    def _find_refusal(self, name: str, answer: str, whom: str) -> str:
        if name in self.card_log.settled:
            return Message("this card is settled")
        if not self.is_offered(name, answer, whom):
            return Message("events took another course in this game")
        return self.obstacle(name, answer, whom)

    def obstacle(self, name: str, answer: str, whom: str) -> str:
        """Return why the law or its price rules out an answer that a card offers, or ""."""
        entry = self.cards[name].answers[answer]
        if name.startswith(ASKED) and entry.order is not None and decision_for(self, entry.order) is None:
            return Message("this has already been decided")
        (influence, months), refusal = self.cost(name, answer, whom), self.order_for(name, answer, whom).refusal
        if influence > 0.0 and (entry.costs.influence or refusal) and influence > (available := self.funds.influence):
            return Message("it costs {} influence; you have {}", round(influence, 1), math.floor(10 * available) / 10)
        return Message("you cannot afford that") if months > 0.0 and months > self.funds.money else refusal

    def asked(self, entry: AnswerEntry) -> OpenDecision | None:
        """Return the open engine decision that an answer settles, or None."""
        decision = decision_for(self, entry.order) if entry.order is not None else None
        is_lawful = decision is not None and entry.order is not None and option_of(self, entry.order) in decision.options
        return decision if is_lawful else None

    def asked_on_cards(self) -> frozenset[str]:
        """Return the kinds of decision that a dealt card is asking for, or that were left to ministers on one today."""
        log, today = self.card_log, self.game.day
        left = [name for name in log.settled if log.answers.get(name) == LEFT and log.answered_on[name][0] == today]
        dealt = [name for name in log.hand if not name.startswith(ASKED) and (name not in log.settled or name in left)]
        answers = [answer for name in dealt for answer in self.cards[name].answers.values()]
        return frozenset(answer.order.kind for answer in answers if answer.order is not None and self.asked(answer))
