"""Read-only analysis of a government's cards: each answer's effect, cost and probability of success.

Acting on the cards is in `sim.game.cards.cabinet`.
"""

import math
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from sim.game.cards import dealing, previews
from sim.game.cards.card_orders import CardOrder, decision_for, fitting_requests, option_of, order_of
from sim.game.cards.card_script import CardScript
from sim.game.cards.catalog import APPEAL, BASE_REQUEST, REACTION
from sim.game.cards.country_history import History, Past
from sim.game.cards.generic_cards import CHOICE, FoundCard, choice_cards, generic_cards
from sim.game.cards.hand import DealtCard
from sim.game.cards.ledger import Ledger, LedgerBuilder, Reached, season_price
from sim.game.cards.saved_cards import with_saved_cards
from sim.game.cards.standings import read_recorded_goals
from sim.game.core.branch import GameBranch, Position
from sim.game.core.goals import Goal
from sim.game.core.protocols import GameView
from sim.orders.card_actions import POINT, Act
from sim.orders.dispatch import OpenDecision, open_decisions
from sim.report.standoffs import is_reaction
from sim.scenario.bytecode.compile_cards import Spot
from sim.scenario.models.cards import AnswerEntry, CardEntry
from sim.utils.messages import Message
from sim.utils.translation import translate_message
from sim.vocab.cards import ASKED, LEFT, asked_kind
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting

MINISTERS = 0.6
"""The fraction of an answer's meter points and price that applies when ministers give it."""
EVEN, DOUBT = 0.5, 0.05
"""The chance that an indifferent state grants a request, and the least chance of either reply."""
GOODWILL = {"affinity": 0.35, "debt": 0.15, "grievance": -0.3}
"""How the other state's view of the government changes that chance (a judgement)."""


class Advisers:
    """Evaluates the cards of a state that is played from a bookmark."""

    def __init__(self, game: GameView, state: str) -> None:
        """Load the state's cards for the game's bookmark. Raises ScenarioError if one is invalid."""
        begun = game.beginning.begun
        if begun is None:
            raise ValueError("this game has no bookmark, so no cards are dealt")
        self.game, self.state, self.bookmark = game, state, begun.bookmark
        scenario = game.scenario
        self.start = scenario.bookmarks[begun.bookmark].seats[state]
        own = {name: card for name, card in scenario.cards.items() if card.is_for(begun.bookmark, state)}
        saved = begun.cards.get(state, {})
        found = with_saved_cards(generic_cards(), saved, scenario.cards)
        wants_more = scenario.bookmarks[begun.bookmark].more and scenario.states[state].territory  # they assume a country
        more = {name: card for name, card in found.items() if wants_more or name.startswith(ASKED) or name in saved}
        self.cards: dict[str, CardEntry] = {**choice_cards(scenario), **more, **own}
        self.generic_cards = {name: card for name, card in found.items() if name not in own}
        self.own = frozenset(own)
        """The cards written for this bookmark."""
        retired = {name for name, card in saved.items() if isinstance(card, FoundCard) and card.retired}
        current = generic_cards().keys() - retired if wants_more else set()
        self.dealable = {
            name: card
            for name, card in self.cards.items()
            if not (card.is_by_itself or name.startswith(ASKED)) and (name in own or name in current)
        }
        """The cards that may be dealt on the first of a month."""
        self.calls = sorted((card.comes.toordinal(), name) for name, card in self.cards.items() if card.comes is not None)
        """(day, card) for the cards that appear on a fixed date."""
        self.aftermaths = [name for name, card in {**own, **self.cards}.items() if card.after_fight]
        """The cards that appear after a fight, the scenario's first."""
        self.sequels = [(name, card.follows) for name, card in self.cards.items() if card.follows is not None]
        """The follow-up cards, which appear some days after another card is answered."""
        self.script = CardScript(game, state, self.cards)
        self.place = game.names.state(state)
        self.seat_number = game.beginning.seats.people.index(state)
        self.book = LedgerBuilder(game, state, self.cards)
        self.edges: dict[str, Spot] = {}
        """The map location of border cards, cached by state."""
        self._goals: tuple[object, dict[str, Any], list[Reached]] = (None, {}, [])
        self._ledger: tuple[tuple[int, ...], Ledger] | None = None
        self._past: tuple[tuple[int, ...], Past] | None = None
        self._history = History(self.place)
        self._waiting: tuple[tuple[int, ...], list[OpenDecision]] = ((), [])
        self._shown: tuple[tuple[object, ...], dict[tuple[str, str], DealtCard]] = ((), {})

    @property
    def language(self) -> str:
        """The game's display language."""
        return self.game.names.language

    def say(self, text: str) -> str:
        """Translate the description of an effect or an order into that language."""
        return translate_message(text, self.language)

    @property
    def setting(self) -> Setting:
        """The static data, with the instructions of the cards compiled so far."""
        return self.script.setting

    @property
    def month_money(self) -> float:
        """One month of the state's budget for foreign policy, in million USD."""
        return self.book.month_money(self.game.space)

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return the static data and the first instruction of an act's effects, which is 0 if it has none."""
        return self.script.effects_of(act)

    def event_of(self, act: Act) -> int:
        """See `CardScript.event_of`."""
        return self.script.event_of(act)

    def stamp(self) -> tuple[int, ...]:
        """Return the cache key of the current game position."""
        game = self.game
        return game.course.number, game.day, game.given_today, game.seen_samples

    @property
    def ledger(self) -> Ledger:
        """The government's ledger at the current position."""
        now, known = self.stamp(), self._ledger
        if known is None or known[0] != now:
            game = self.game
            cached = known[1] if known is not None and known[0][0] == now[0] else None
            position = game.day, game.given_today
            known = self._ledger = (now, self.ledger_at(game.course, position, game.seen_samples, game.space, cached))
            self._show_goals(known[1])
        return known[1]

    def _show_goals(self, ledger: Ledger) -> None:
        """Fill a ledger's view of the goals. It is rebuilt only when one has been set or decided."""
        key = self.game.course.number, self.game.space.world.goals[self.place].tobytes(), len(self.recorded_goals())
        if self._goals[0] != key:
            found = (*self.recorded_goals(), *self.game.beginning.goal_book.read(self.game.space.world, self.state))
            aims: dict[str, Any] = {goal.name: goal.entry.model_copy(update={"day": goal.day}) for goal in found}
            decided = [Reached(one.name, one.decided.toordinal(), 1.0 if one.is_won else -1.0) for one in found if one.decided]
            self._goals = key, aims, sorted(decided, key=lambda one: one.day)
        _, ledger.aims, ledger.reached = self._goals

    def recorded_goals(self) -> tuple[Goal, ...]:
        """Return the goals that were decided before the engine judged any, as a save of an earlier version records them."""
        game = self.game
        stored = game.course.before(game.day, game.given_today).ledgers
        return read_recorded_goals(stored[self.seat_number], self.state) if stored else ()

    def ledger_at(
        self, course: GameBranch, position: Position, months: int, space: StateBuffer, cached: Ledger | None = None
    ) -> Ledger:
        """Return the ledger at a position of a branch, computed from the last checkpoint before it.

        Args:
            course: The branch.
            position: The day, and the number of its orders that count.
            months: The number of monthly samples taken up to there.
            space: The world at that position.
            cached: A ledger of the same branch, which is updated in place if that gives the same result.
        """
        orders, frame = course.orders_before(position[0]) + position[1], course.before(*position)
        stored: Ledger = frame.ledgers[self.seat_number] if frame.ledgers else self.book.opened()
        if frame.position == position and (stored.is_recorded or frame.origin != "live"):
            observed = stored.copy()
            self.book.observe(observed, space)
            return observed if observed == stored else replace(stored.copy(), is_recorded=True)
        cached = None if cached is None or cached.is_recorded else cached
        is_usable = cached is not None and cached.orders_read <= orders and cached.months_read <= months
        if cached is not None and frame.origin != "live":
            is_usable = is_usable and (cached.months_read, cached.orders_read) >= (stored.months_read, stored.orders_read)
        ledger = cached if cached is not None and is_usable else stored.copy()
        self.book.read_on(ledger, course.samples[:months], course.entries[:orders])
        self.book.observe(ledger, space)
        return ledger

    def clear_caches(self) -> None:
        """Forget everything computed from the game's branches, after they have been replaced."""
        self._ledger = self._past = None
        self._history, self._waiting, self._shown = History(self.place), ((), []), ((), {})

    @property
    def past(self) -> Past:
        """The state's history so far, as card conditions see it."""
        now = (self.game.course.number, self.game.day, self.game.seen_events)
        if self._past is None or self._past[0] != now:
            self._past = (now, self._history.past(self.game))
        return self._past[1]

    def answers(self, name: str, whom: str | None = None) -> dict[str, AnswerEntry]:
        """Return the answers that a card offers today. `whom` defaults to the state that it is about (`whom_of`)."""
        about = self.whom_of(name) if whom is None else whom
        return {answer: entry for answer, entry in self.cards[name].answers.items() if self.is_offered(name, answer, about)}

    def is_offered(self, name: str, answer: str, whom: str) -> bool:
        """Return whether the facts that an answer assumes hold today."""
        entry = self.cards[name].answers[answer]
        if entry.past is not None and not self.past.has(entry.past, self.ledger.answers):
            return False
        if (
            entry.chance == "judged"
            and not entry.calls_for_help
            and whom in self.game.beginning.seats.people
            and whom != self.state
        ):
            return False  # another player's reply is not drawn
        if name == APPEAL and name not in self.own and entry.order is not None:
            decision = decision_for(self, entry.order)
            if decision is not None and entry.order.option not in fitting_requests(self, decision):
                return False
        if name == REACTION and entry.order is not None and decision_for(self, entry.order) and self.asked(entry) is None:
            return False  # an attacker that has taken everything cannot press on
        if not self.script.holds(name, whom, ("answers", answer)):
            return False
        is_delayed = entry.days > 0 and entry.works.when is not None  # its facts may come about in the meantime
        return is_delayed or self.script.is_possible(name, whom, answer, "works")

    def is_answerable(self, name: str, whom: str) -> bool:
        """Return whether a card offers an answer today; a generic card needs one that the government can also give."""
        offered = (answer for answer in self.cards[name].answers if self.is_offered(name, answer, whom))
        return any(name in self.own or not self.obstacle(name, answer, whom) for answer in offered)

    @property
    def is_open(self) -> bool:
        """Whether the month's agenda is waiting for the player: on the first of the month, until the month is started."""
        ledger, game = self.ledger, self.game
        return not (ledger.is_closed or game.is_over) and game.day == ledger.past[-1][0] and game.in_office(self.state)

    @property
    def attention(self) -> int:
        """The number of cards that the government has time for, which is all that can be dealt."""
        return dealing.HAND

    def waiting(self) -> list[OpenDecision]:
        """Return this government's open decisions in the engine."""
        now = self.stamp()
        if self._waiting[0] != now:
            self._waiting = (now, open_decisions(self.game.space, self.game.names, self.place))
        return self._waiting[1]

    def whom_of(self, name: str) -> str:
        """Return the state that a card is about: as dealt, else the one for which its facts hold, else the best fit."""
        if name in self.ledger.whom:
            return self.ledger.whom[name]
        whom = dealing.binding(self, name)
        return whom if whom is not None else next(iter(dealing.subjects(self, name)), "")

    def ministers_act(self, name: str, whom: str) -> Act:
        """Return what ministers do about an unanswered card. An engine decision is left to the government's own judgement."""
        card = self.cards[name]
        answer = card.leave.answer
        if answer is None:
            if not self.script.holds(name, whom, ("leave", "facts")):
                return Act(self.state, name, "", "dropped", whom)
            return Act(self.state, name, "", LEFT, whom, *card.leave.moves, influence=-float(card.leave.season))
        entry = card.answers[answer]
        if name.startswith(ASKED):
            return Act(self.state, name, "", LEFT, whom)
        if not self.is_offered(name, answer, whom) or not self.script.is_possible(name, whom, answer, "works"):
            return Act(self.state, name, "", "dropped", whom)
        if entry.order is not None and order_of(self, entry.order, whom).refusal:
            return Act(self.state, name, "", "dropped", whom)
        cost = round(MINISTERS * min(float(entry.costs.treasury), max(0.0, self.ledger.money)), 2)
        threat, home, trust = (MINISTERS * points for points in entry.works.moves)
        prices = -float(entry.works.season), cost, cost * self.month_money
        return Act(self.state, name, answer, LEFT, whom, threat, home, trust, *prices)

    def chance(self, card: CardEntry, answer: AnswerEntry, whom: str) -> float:
        """Return an answer's probability of success. A `judged` one depends on the relation to the state that is asked."""
        if answer.chance != "judged":
            return float(answer.chance)
        if not whom or whom == self.state:
            return EVEN
        pair = self.game.space.world.pairs[self.game.names.state(whom), self.place]
        lean = sum(weight * float(pair[field]) for field, weight in GOODWILL.items())
        return min(1.0 - DOUBT, max(DOUBT, EVEN + lean))

    @property
    def hand(self) -> tuple[DealtCard, ...]:
        """The cards currently in hand."""
        ledger = self.ledger
        return tuple(self.dealt(name, ledger.whom[name]) for name in ledger.hand)

    def dealt(self, name: str, whom: str) -> DealtCard:
        """Return a card of this month with its evaluated answers."""
        now = (*self.stamp(), self.game.names.text_languages)
        if self._shown[0] != now:
            self._shown = (now, {})
        if (name, whom) not in self._shown[1]:
            self._shown[1][name, whom] = previews.presented(self, name, whom)
        return self._shown[1][name, whom]

    def world_after(self, name: str, answer: str | None) -> StateBuffer:
        """Return a copy of the world in which an answer was given and has succeeded; for None, ministers have settled it."""
        whom = self.whom_of(name)
        act = previews.outcome_act(self, name, answer, "works", whom) if answer is not None else None
        return previews.world_after(self, act or self.ministers_act(name, whom))

    def is_asked(self, name: str) -> bool:
        """Return whether a card appears by itself rather than being dealt."""
        return name.startswith(ASKED) or self.cards[name].is_by_itself

    def price(self) -> int:
        """Return the influence cost of answering another card today. There is no such charge."""
        return 0

    def cost(self, name: str, answer: str, whom: str) -> tuple[float, float]:
        """Return the full price of an answer, with that of its order, in influence points and months of funds."""
        entry = self.cards[name].answers[answer]
        order = order_of(self, entry.order, whom) if entry.order is not None else CardOrder(None)
        return entry.costs.influence + order.influence / POINT, entry.costs.treasury + order.money / self.month_money

    def price_of(self, order: Mapping[str, Any]) -> float:
        """Return the cost in card points of an order given outside a card: lobbying, postponing a vote or mediating."""
        if order.get("state") != self.state:
            return 0
        parameters = self.game.setting.parameters[0]
        if order["kind"] == "lobby":
            return season_price(order["value"])
        if order["kind"] == "mediate":
            return season_price(float(parameters["mediation_cost"]))
        return season_price(float(parameters["postponement_cost"])) if order.get("option") == "postpone" else 0

    def refusal(self, name: str, answer: str, whom: str | None = None) -> str:
        """Return why an answer is unavailable today, or "" if it is available. `whom` defaults to `whom_of`."""
        if name in self.ledger.settled:
            return Message("this card is settled")
        whom = self.whom_of(name) if whom is None else whom
        if not self.is_offered(name, answer, whom):
            return Message("events took another course in this game")
        return self.obstacle(name, answer, whom)

    def obstacle(self, name: str, answer: str, whom: str) -> str:
        """Return why the law or its price rules out an answer that a card offers, or ""."""
        ledger, entry = self.ledger, self.cards[name].answers[answer]
        if name.startswith(ASKED) and entry.order is not None and decision_for(self, entry.order) is None:
            return Message("this has already been decided")
        order = order_of(self, entry.order, whom) if entry.order is not None else CardOrder(None)
        influence = entry.costs.influence + order.influence / POINT
        if influence > 0.0 and (entry.costs.influence or order.refusal) and influence > ledger.influence:
            return Message("it costs {} influence; you have {}", round(influence, 1), math.floor(10 * ledger.influence) / 10)
        months = entry.costs.treasury + order.money / self.month_money
        return Message("you cannot afford that") if months > max(0.0, ledger.money) else order.refusal

    def asked(self, entry: AnswerEntry) -> OpenDecision | None:
        """Return the open engine decision that an answer settles, or None."""
        decision = decision_for(self, entry.order) if entry.order is not None else None
        is_lawful = decision is not None and entry.order is not None and option_of(self, entry.order) in decision.options
        return decision if is_lawful else None

    def card_about(self, decision: OpenDecision) -> str:
        """Return the card that presents an engine decision: a scenario card that fits today, else the generic one, else ""."""
        if is_reaction(decision.kind, decision.organisation):  # a scenario's other cards are written for the routine review
            return REACTION
        for name in sorted(name for name in self.own if asked_kind(name) == decision.kind):
            if any(self.asked(entry) == decision for entry in self.cards[name].answers.values()) and dealing.fits(self, name):
                return name
        if decision.kind == "choose":
            return CHOICE + self.game.names.events[decision.subject]
        general = BASE_REQUEST if decision.kind == "consent" and decision.organisation is None else f"{ASKED}{decision.kind}"
        return general if general in self.cards else ""

    def asked_on_cards(self) -> frozenset[str]:
        """Return the kinds of decision that a dealt card is asking for, or that were left to ministers on one today."""
        ledger, today = self.ledger, self.game.day
        left = [name for name in ledger.settled if ledger.answers.get(name) == LEFT and ledger.answered_on[name][0] == today]
        dealt = [name for name in ledger.hand if not name.startswith(ASKED) and (name not in ledger.settled or name in left)]
        answers = [answer for name in dealt for answer in self.cards[name].answers.values()]
        return frozenset(answer.order.kind for answer in answers if answer.order is not None and self.asked(answer))
