"""An open decision of the engine, such as an appeal, an offer or a signature. A card presents it if the seat has one for it."""

from collections.abc import Iterable, Iterator
from functools import cached_property, partial

from sim.game.battles.calls import is_call
from sim.game.briefs.cards import card_briefs
from sim.game.briefs.decisions import decision_brief
from sim.game.briefs.goals import goal_effect, with_goals
from sim.game.briefs.prices import price_of_deal, price_words
from sim.game.briefs.records import Brief
from sim.game.briefs.votes import bearing_of
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.game.turns.bargains import arrangements
from sim.game.turns.kinds.base import Kind
from sim.game.turns.kinds.cards import card_facts, card_moves, leave_card
from sim.game.turns.memory import Memory, turn_of
from sim.game.turns.positions import answer_by_position, has_relief_to_choose
from sim.game.turns.questions import CATEGORIES, DECISION, PLAN, VOTE, Facts, Move, Turn
from sim.game.turns.routine import is_grave, is_routine_offer
from sim.game.view.calendar import DECISIONS, Calendar
from sim.game.view.campaign import Campaign
from sim.game.view.cards import Cards
from sim.game.view.council import Council
from sim.game.view.fights import Fights
from sim.game.view.goal_effects import GoalEffects
from sim.narration.standoffs import is_reaction
from sim.rules.compiler import call
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.world.deals import deal_slot
from sim.utils.language.messages import Message


class Decision(Kind):
    """Any decision that no other kind presents. Those kinds build on it.

    Attributes:
        card: The id of the card that presents it, or "". Listing the answers deals that card.
    """

    name, passing = DECISION, Message("leave the decision to your ministers")
    card = ""

    @classmethod
    def turns(cls, memory: Memory) -> Iterator[Turn]:
        """Yield the decisions whose deadline has come."""
        game = memory.game
        due = [turn_of(one) for seat in memory.seats for one in game.waiting(seat) if one.deadline <= game.today]
        yield from (turn for turn in due if turn.kind == cls.name)

    @classmethod
    def before_time_passes(cls, memory: Memory) -> None:
        """Answer what a player's position on an appeal settles, and refuse routine offers."""
        game = memory.game
        for decision in (one for seat in memory.seats for one in game.waiting(seat)):
            is_later = decision.deadline > game.today
            if is_later and DECISION in memory.ask and has_relief_to_choose(game, decision):
                continue
            if (order := answer_by_position(game, decision)) is not None:
                game.give(order)
            elif decision.kind == "deal" and not is_later and not cls(memory, turn_of(decision)).is_grave():
                game.give(answer_order(decision, "no", "policy"))  # or ministers might give the player's word unseen

    @cached_property
    def decision(self) -> OpenDecision:
        """What the engine waits for."""
        decision = self.memory.decision_of(self.turn)
        assert decision is not None
        return decision

    def applies(self) -> bool:
        """Return whether the decision is still open."""
        return self.memory.decision_of(self.turn) is not None and self.presents()

    def presents(self) -> bool:
        """Return whether the open decision is of this kind."""
        return True

    def is_due(self) -> bool:
        """Return whether the decision is put."""
        return (
            super().is_due() and not self._is_beside_main_war() and not is_in_plan(self.memory, self.decision) and self.matters()
        )

    def matters(self) -> bool:
        """Return whether the decision is more than routine, and no earlier answer or card settles it."""
        game, kind, calendar = self.game, self.decision.kind, Calendar(self.game, self.seat)
        if Campaign(game, self.seat).exists:
            return False  # it has kinds of its own
        if kind not in (*DECISIONS, "own_help") and calendar.exists and calendar.stage == "open":
            return False  # the seat prepares for its crisis
        if answer_by_position(game, self.decision) is not None:
            return False
        if kind in (VOTE, "deal"):
            return self.is_grave()
        return self.seat not in game.cabinets or kind not in game.cabinets[self.seat].asked_on_cards()

    def is_grave(self) -> bool:
        """Return whether a vote, or an offer, is more than routine. An offer is if the vote that it would buy is."""
        game, seat, motion = self.game, self.seat, self.decision.subject
        if self._is_beside_main_war():
            return False
        if self.decision.kind != VOTE:
            deal = game.deal(self.decision.subject)
            if deal.get not in ("yes", "no"):
                return True
            votes = (one for one in game.waiting(seat) if (one.kind, one.subject) == (VOTE, deal.subject))
            if is_routine_offer(game, seat, self.decision.subject) or all(answer_by_position(game, one) for one in votes):
                return False
            motion = deal.subject
        key, worth, calendar = self.memory.key(Turn(seat, VOTE, motion)), self.memory.worth, Calendar(game, seat)
        if key not in worth:  # in the crisis that ends a calendar, the time to bargain is over
            worth[key] = not (calendar.exists and calendar.stage == "crisis") and is_grave(game, seat, motion)
        return worth[key]

    def _is_beside_main_war(self) -> bool:
        return self.memory.main_war > 0 and crisis_of(self.game, self.decision) not in (0, self.memory.main_war)

    def answers(self) -> Iterable[Move]:
        """Return the card's answers or the decision's options, without those that events since an offer have ruled out."""
        game, decision, cabinet = self.game, self.decision, self.game.cabinets.get(self.seat)
        is_first = decision == next(one for one in game.waiting(self.seat) if one.kind == decision.kind)
        self.card = cabinet.ask(decision) if cabinet is not None and is_first else ""  # a card answers the first of its kind
        moves = card_moves(self, self.card) if self.card else self.options()
        if decision.kind not in ("deal", "keep"):
            return moves
        return [move for move in moves if not move.option or not game.try_order(answer_order(decision, move.option))]

    def options(self) -> Iterator[Move]:
        """Yield a move for each option of the decision."""
        kind = self.decision.kind
        for order in (answer_order(self.decision, option) for option in self.decision.options):
            facts = partial(self.option_facts, order.option)
            make, category = partial(self.game.give, order), CATEGORIES.get(kind, "decision")
            move = self.answer(f"{kind}:{order.option}", category, make, facts, order)
            move.estimate = dict  # a chance takes thousands of samples
            yield move

    def option_facts(self, option: str) -> Facts:
        """Return the chance that a request is granted, or what a deal costs a seat that has gauges."""
        game, decision = self.game, self.decision
        if decision.kind == "appeal" and option != "none":
            found = Council(game, self.seat).appeal_prospect(decision, option).result()
            return {} if found is None else {"chance": round(found.chance, 3) if found.instrument == option else 0.0}
        return {"bill": self._bill()} if (decision.kind, option) == ("deal", "yes") else {}

    def further_moves(self) -> Iterable[Move]:
        """Return the ways to arrange a contingent."""
        return arrangements(self.game, self.seat, self.decision.subject) if self.decision.kind == "contribute" else ()

    def brief(self) -> Iterator[Brief]:
        """Yield the card with the decision's setting, or else the decision with the goals that each option bears on."""
        game, decision = self.game, self.decision
        plain = decision_brief(game, decision)
        if self.card:
            (brief,) = card_briefs(Cards(game, self.seat), self.card)
            brief = brief._replace(crisis=plain.crisis, organisation=plain.organisation, stands=plain.stands, note=plain.note)
        else:
            goals = GoalEffects(game, self.seat)
            bearings = {f"{decision.kind}:{one}": goals.of_order(answer_order(decision, one)) for one in decision.options}
            captions = {id: with_goals(one, bearings.get(id, []), game.names, after=2) for id, one in plain.captions.items()}
            brief = plain._replace(captions=captions)
        yield self._with_terms(brief) if decision.kind == "deal" else brief

    def _bill(self) -> dict[str, float]:
        world = self.game.space.world
        row = call(deal_slot, world, self.decision.subject)
        return price_of_deal(world, self.game.setting, row, self.game.names.state(self.seat))

    def _with_terms(self, brief: Brief) -> Brief:
        """Return the brief of a deal with its price, and with a warning if it buys the player's vote against a goal."""
        id, language, council = f"{brief.card or 'deal'}:yes", self.game.names.language, Council(self.game, self.seat)
        if id not in brief.captions:
            return brief
        deal, caption = self.game.deal(self.decision.subject), brief.captions[id]
        caption = caption._replace(price=price_words(self._bill(), language) or caption.price)
        if deal.taker == self.seat and deal.get in ("yes", "no") and deal.subject in council.pending():
            bearing = bearing_of(council, council.motion(deal.subject))
            if bearing and (bearing > 0.0) != (deal.get == "yes"):
                caption = caption._replace(effects=tuple(dict.fromkeys((goal_effect(False, language), *caption.effects))))
        return brief._replace(captions={**brief.captions, id: caption})

    def facts(self) -> Facts:
        """Return the decision, its card, and what its kind adds."""
        game, decision, fights = self.game, self.decision, Fights(self.game, self.seat)
        facts: dict[str, object] = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
        if self.card:
            facts |= card_facts(Cards(game, self.seat), self.card)
        if decision.kind in ("deal", "keep"):
            deal = game.deal(decision.subject)
            facts["deal"] = {"giver": deal.giver, "taker": deal.taker, "give": deal.give, "get": deal.get, "million": deal.money}
        elif decision.kind == "contribute":
            facts["contingents"] = [
                {"state": one.state, "troops": round(one.troops), "caveat": one.caveat, "arrives": one.arrives.isoformat()}
                for one in fights.contingents(decision.subject)
            ]
        elif is_reaction(decision.kind, decision.organisation):
            relief = fights.relief(decision.subject)
            facts["reaction"] = {"troops": round(relief.troops), "days_away": relief.days_away}
        elif decision.kind == "own_help":
            facts["troops"] = round(decision.value)
        return facts

    def leave(self) -> None:
        """Settle the card, if there is one."""
        if self.card:
            leave_card(self.game.cabinets[self.seat], self.card)

    def close(self) -> None:
        """Put the other players' votes again, because they may want to know the answer to their offer before they vote."""
        memory = self.memory
        for seat in memory.seats if self.name == DECISION else ():
            if seat != self.seat:
                memory.closed -= {memory.key(turn_of(one)) for one in self.game.waiting(seat) if one.kind == VOTE}


def is_in_plan(memory: Memory, decision: OpenDecision) -> bool:
    """Return whether a plan answers a decision: always a patron's price, and a second appeal if plans are asked for."""
    return is_call(memory.game, decision) and (PLAN in memory.ask or decision.kind == "price")


def crisis_of(game: Game, decision: OpenDecision) -> int:
    """Return the serial of the crisis that a decision is about, directly or through a motion, a force or an offer; or 0."""
    world, subject = game.space.world, game.deal(decision.subject).subject if decision.kind == "deal" else decision.subject
    if decision.kind in (VOTE, "contribute", "deal") and subject > 0:
        return max(int(rows["crisis"][rows["serial"] == subject].max(initial=0)) for rows in (world.proposals, world.deployments))
    is_consent = decision.kind == "consent" and decision.organisation is not None  # otherwise it is about a base
    return subject if is_consent or decision.kind in ("appeal", "escalate", "own_help", "price") else 0
