"""Read-only analysis of a government's cards: each answer's effect, cost and probability of success.

Acting on the cards is in `sim.game.cards.cabinet`.
"""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import numpy as np

from sim.game.cards import dealing
from sim.game.cards.card_script import CardScript
from sim.game.cards.catalog import ON_SEATS, WORD
from sim.game.cards.country_history import Past, past_of
from sim.game.cards.generic_cards import ASKED, asked_kind, bindings, cards_of, is_needed, spot_in, worst_crisis_title
from sim.game.cards.goal_odds import Futures, Outlook, Way, chances, open_aims, scaled
from sim.game.cards.hand import DealtCard, Offer
from sim.game.cards.ledger import SEASON, Ledger, LedgerBuilder, season_price, sort_of
from sim.game.cards.membership_feedback import seat_words
from sim.game.cards.saved_cards import with_saved_cards
from sim.game.core.branch import GameBranch, Position
from sim.game.core.objectives import localised_text
from sim.game.core.protocols import GameView
from sim.orders.card_actions import Act
from sim.orders.dispatch import OpenDecision, open_decisions
from sim.orders.order import Order
from sim.report.phrases import with_article
from sim.scenario.bytecode.compile_cards import Spot, spot_of
from sim.scenario.models.cards import AnswerEntry, CardEntry
from sim.utils.messages import Message
from sim.world.layout import Setting

ATTENTION = 2
"""The number of cards per month that a government has time for."""
ONE_MORE = 2
"""The influence cost of answering one extra card."""
MINISTERS = 0.6
"""The fraction of an answer's effect that applies when ministers give it."""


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
        wants_more = scenario.bookmarks[begun.bookmark].more
        world, names = game.space.world, game.names
        focus = int(world.now["focus"][0])
        leader = int(world.organisations["leading"][focus])
        leading = names.states[leader] if leader >= 0 and names.states[leader] != state else ""
        found = with_saved_cards(cards_of(state, names.organisations[focus], leading), begun.cards.get(state, {}), scenario.cards)
        more = {name: card for name, card in found.items() if wants_more or is_needed(name)}
        self.cards: dict[str, CardEntry] = {**more, **own}
        self.generic_cards = {name: card for name, card in found.items() if name not in own}
        self.own = frozenset(own)
        """The cards written for this bookmark."""
        self.calls = sorted((card.comes.toordinal(), name) for name, card in self.cards.items() if card.comes is not None)
        """(day, card) for the cards that appear on a fixed date."""
        self.sequels = [(name, card.follows) for name, card in self.cards.items() if card.follows is not None]
        """The follow-up cards, which appear some days after another card is answered."""
        self.script = CardScript(game, state, self.cards)
        self.place = game.names.state(state)
        self.seat_number = game.beginning.seats.people.index(state)
        self.book = LedgerBuilder(self.start, state, self.place, game.setup.seed, self.cards, self.price_of)
        self.month_money = max(1.0, begun.treasuries[state] / max(1.0, self.start.treasury))
        """One month's discretionary budget, in million USD."""
        self.edges: dict[str, Spot] = {}
        """The map location of border cards, cached by state."""
        self.council: dict[tuple[int, str, str], float] = {}
        """Known probabilities that a council grants a request, by (day, card, answer)."""
        self.language = "en"
        """The display language of the cards."""
        self._ledger: tuple[tuple[int, ...], Ledger] | None = None
        self._outlook: tuple[tuple[int, ...], Outlook] | None = None
        self._odds: tuple[tuple[int, ...], dict[tuple[str, str | None], np.ndarray]] = ((), {})
        self._past: tuple[tuple[int, ...], Past] | None = None
        self._seat: tuple[tuple[int, int, str | None], Mapping[str, str]] | None = None

    @property
    def setting(self) -> Setting:
        """The static data, with the instructions of the cards compiled so far."""
        return self.script.setting

    def effects_of(self, act: Act) -> tuple[Setting, int]:
        """Return the static data and the first instruction of an act's effects, which is 0 if it has none."""
        return self.script.effects_of(act)

    def spot(self, name: str, whom: str) -> Spot:
        """Return the map location of a card."""
        card = self.cards[name]
        return spot_of(self.game.scenario, card) or spot_in(self, whom or self.state, card.place)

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
            known = self._ledger = (now, self.ledger_at(game.course, (game.day, game.given_today), game.seen_samples, cached))
        return known[1]

    def ledger_at(self, course: GameBranch, position: Position, months: int, cached: Ledger | None = None) -> Ledger:
        """Return the ledger at a position of a branch, computed from the last checkpoint before it.

        Args:
            course: The branch.
            position: The day, and the number of its orders that count.
            months: The number of monthly samples taken up to there.
            cached: A ledger of the same branch, which is updated in place if that gives the same result.
        """
        orders, frame = course.orders_before(position[0]) + position[1], course.before(*position)
        stored: Ledger = frame.ledgers[self.seat_number] if frame.ledgers else self.book.opened()
        is_usable = cached is not None and cached.orders_read <= orders and cached.months_read <= months
        if cached is not None and frame.origin != "live":
            is_usable = is_usable and (cached.months_read, cached.orders_read) >= (stored.months_read, stored.orders_read)
        ledger = cached if cached is not None and is_usable else stored.copy()
        self.book.read_on(ledger, course.samples[:months], course.entries[:orders])
        return ledger

    def clear_caches(self) -> None:
        """Forget everything computed from the game's branches, after they have been replaced."""
        self._ledger = self._past = self._outlook = self._seat = None

    @property
    def past(self) -> Past:
        """The state's history so far, as card conditions see it."""
        now = (self.game.course.number, self.game.day, self.game.seen_events)
        if self._past is None or self._past[0] != now:
            self._past = (now, past_of(self.game, self.place))
        return self._past[1]

    def answers(self, name: str) -> dict[str, AnswerEntry]:
        """Return the answers of a card that this game's history allows."""
        past, given = self.past, self.ledger.answers
        return {answer: entry for answer, entry in self.cards[name].answers.items() if past.has(entry.past, given)}

    @property
    def is_open(self) -> bool:
        """Whether the month's agenda is waiting for the player: on the first of the month, until the month is started."""
        ledger, game = self.ledger, self.game
        return not (ledger.is_closed or game.is_over) and game.day == ledger.past[-1][0] and game.in_office(self.state)

    @property
    def attention(self) -> int:
        """The number of cards that the government has time for.

        The council's chair gets one more. So does a state that has left the alliance, and has no summits to attend, in the first
        month of a season.
        """
        world = self.game.space.world
        is_chair = int(world.organisations["chair"][int(world.now["focus"][0])]) == self.place
        return ATTENTION + (is_chair or (self.past.left and self.ledger.month % SEASON == 0))

    def waiting(self) -> list[OpenDecision]:
        """Return this government's open decisions in the engine."""
        return open_decisions(self.game.space, self.game.names, self.place)

    def foresee(self, outlook: Outlook, stamp: tuple[int, ...]) -> None:
        """Store an outlook computed at the position `stamp`."""
        self._outlook = (stamp, outlook)

    @property
    def outlook(self) -> Outlook | None:
        """Today's outlook, or None if none was computed. It survives answers, which change only the meters."""
        known = self._outlook
        return known[1] if known is not None and known[0][:2] == self.stamp()[:2] else None

    def whom_of(self, name: str) -> str:
        """Return the state that a card concerns: as dealt, else that of the card it follows, else today's binding."""
        follows = self.cards[name].follows
        before = self.ledger.answered_on.get(follows.card, (0, ""))[1] if follows is not None else ""
        return self.ledger.whom.get(name) or before or next((one.whom for one in bindings(self, name)), "")

    def odds(self, name: str, answer: str | None) -> np.ndarray:
        """Return each open goal's probability given an answer (None for the ministers'); empty without an outlook."""
        if self.outlook is None:
            return np.zeros(0)
        now = (*self.stamp(), id(self.outlook))
        if self._odds[0] != now:
            self._odds = (now, {})
        known = self._odds[1]
        if (name, answer) not in known:
            on_table = self.ledger.hand if name in self.ledger.hand else [card for card, _ in dealing.candidates(self)]
            fresh = [one for one in dict.fromkeys((name, *on_table)) if (one, None) not in known]
            self.weigh({one: self.whom_of(one) for one in fresh}, self.outlook, known)
        return known[name, answer]

    def weigh_all(self) -> None:
        """Compute the goal probabilities for every candidate card, since dealing needs them all."""
        for name, _ in dealing.candidates(self)[:1]:
            self.odds(name, None)

    def weigh(self, cards: Mapping[str, str], outlook: Outlook, known: dict[tuple[str, str | None], np.ndarray]) -> None:
        """Compute the goal probabilities for every answer to some cards, in one pass over the same rollouts."""
        ledger, today = self.ledger, self.game.day
        groups: dict[int, tuple[Futures, list[tuple[str, str | None, float, Way]]]] = {}
        for name, whom in cards.items():
            card = self.cards[name]
            ways: list[tuple[Futures, str | None, float, Way]] = [(outlook.plain, None, 1.0, Way(today, self.left(card)))]
            for answer, entry in self.answers(name).items():
                worth = ledger.worth_of(name, sort_of(card, answer))
                futures = outlook.own.get((name, answer), outlook.plain)
                chance = self.council.get((today, name, answer), self.chance(card, entry, whom))
                ways.append((futures, answer, chance, Way(today + entry.days, scaled(entry.works.moves, worth))))
                if entry.fails is not None:
                    ill = scaled(entry.fails.moves, worth)
                    ways.append((futures, answer, 1.0 - chance, Way(today + entry.days, ill)))
            for futures, reply, part, way in ways:
                groups.setdefault(id(futures), (futures, []))[1].append((name, reply, part, way))
        for futures, ways_of in groups.values():
            found = chances(self.book, ledger, futures, [(way,) for _, _, _, way in ways_of])
            for (name, reply, part, _), row in zip(ways_of, found, strict=True):
                known[name, reply] = known.get((name, reply), 0.0) + part * row

    def hear_council(self, name: str, answer: str, chance: float) -> None:
        """Record the probability that a council grants an answer's request, and invalidate the goal probabilities."""
        key = (self.game.day, name, answer)
        if self.council.get(key) != chance:
            self.council[key] = chance
            self._odds = ((), {})

    def left(self, card: CardEntry) -> tuple[float, float, float]:
        """Return the meter changes if a card is left to ministers."""
        if card.leave.answer is None or all(answer.order is not None for answer in card.answers.values()):
            return card.leave.moves  # the engine answers its own decisions; the effects appear in the world state
        threat, home, trust = card.answers[card.leave.answer].works.moves
        return MINISTERS * threat, MINISTERS * home, MINISTERS * trust

    def left_price(self, name: str) -> float:
        """Return the months of budget that ministers spend if a card is left to them."""
        card = self.cards[name]
        if card.leave.answer is None:
            return 0.0
        cost = float(card.answers[card.leave.answer].costs.treasury)
        return cost if name == WORD else round(MINISTERS * min(cost, max(0.0, self.ledger.money)), 2)

    def chance(self, card: CardEntry, answer: AnswerEntry, whom: str) -> float:
        """Return an answer's probability of success, given trust, recent failures and the relation to any state asked."""
        if answer.chance == 1.0:
            return 1.0
        base = float(answer.chance) if answer.chance != "judged" else 0.5
        if answer.chance == "judged" and whom:
            world, other = self.game.space.world, self.game.names.state(whom)
            pair = world.pairs[other, self.place]
            base += 0.35 * float(pair["affinity"]) + 0.15 * float(pair["debt"]) - 0.3 * float(pair["grievance"])
        return min(0.95, max(0.05, base + (self.ledger.levels.trust - 50.0) / 150.0 + self.ledger.learnt))

    @property
    def hand(self) -> tuple[DealtCard, ...]:
        """The cards currently in hand."""
        ledger = self.ledger
        return tuple(self.dealt(name, ledger.whom[name]) for name in ledger.hand)

    def dealt(self, name: str, whom: str) -> DealtCard:
        """Return a card of this month with its evaluated answers."""
        ledger, names = self.ledger, self.game.names
        card = self.cards[name].worded(ledger.words.get(name, ""))
        words = {"dead": f"{self.past.dead}"}
        if "{trouble}" in localised_text(card.text, "", self.language):
            words["trouble"] = worst_crisis_title(self, whom or self.state)
        if whom:
            name_of = names.text("states", names.state(whom))
            words["whom"] = with_article(name_of) if self.language == "en" else name_of
        if name == WORD:
            words |= {
                "what": next((localised_text(one.what, "", self.language) for one in ledger.promises if one.to == whom), "")
            }
        asked = next((one for one in self.waiting() if one.kind == asked_kind(name)), None)
        whose = str(asked.organisation) if asked is not None and asked.organisation else None
        if asked_kind(name) in ON_SEATS and "{" in localised_text(card.text, "", self.language):
            words |= self.seat(whose)
        elif whose is not None:
            words["alliance"] = names.text("organisations", names.organisations.index(whose))
        spot = self.spot(name, whom)
        without = self.odds(name, None)
        aims = tuple(open_aims(ledger))
        offers = []
        for answer, entry in self.answers(name).items():
            with_it = self.odds(name, answer)
            odds = {aim: (float(a), float(b)) for aim, a, b in zip(aims, without, with_it, strict=False)}
            sort = sort_of(card, answer)
            worth = ledger.worth_of(name, sort)
            works = scaled(entry.works.moves, worth)
            fails = scaled(entry.fails.moves, worth) if entry.fails is not None else (0.0, 0.0, 0.0)
            day = self.game.today + timedelta(days=entry.days)
            offers.append(
                Offer(
                    answer, entry, entry.costs.influence, entry.costs.treasury, day, self.chance(card, entry, whom), works, fails,
                    odds, self.refusal(name, answer), works != entry.works.moves, worth,
                    next(reversed(ledger.alike(sort)), ""),
                )
            )  # fmt: skip
        left, price = self.left(card), self.left_price(name)
        return DealtCard(name, card, spot, whom, words, tuple(offers), left, price, ledger.settled.get(name), self.language)

    def seat(self, organisation: str | None) -> Mapping[str, str]:
        """Return the placeholders that describe the value of membership (`seat_words`), cached for the day."""
        now = (self.game.course.number, self.game.day, organisation)
        if self._seat is None or self._seat[0] != now:
            self._seat = (now, seat_words(self, organisation))
        return self._seat[1]

    def is_asked(self, name: str) -> bool:
        """Return whether a card appears by itself rather than being dealt. Such cards use no attention."""
        return name.startswith(ASKED) or self.cards[name].is_by_itself

    def price(self) -> int:
        """Return the influence cost of answering another card today."""
        return 0 if self.ledger.taken < self.attention else ONE_MORE

    def price_of(self, order: Mapping[str, Any]) -> int:
        """Return the seasonal influence cost of an order given outside a card: lobbying, postponing a vote or mediating."""
        if order.get("state") != self.state:
            return 0
        parameters = self.game.setting.parameters[0]
        if order["kind"] == "lobby":
            return season_price(order["value"])
        if order["kind"] == "mediate":
            return season_price(float(parameters["mediation_cost"]))
        return season_price(float(parameters["postponement_cost"])) if order.get("option") == "postpone" else 0

    def too_dear(self, order: Order) -> str:
        """Return why the season's influence is not enough for an order, or "" if it is."""
        price, left = self.price_of(order._asdict()), self.ledger.left
        return Message("it costs {} influence; you have {}", price, left) if price > left else ""

    def refusal(self, name: str, answer: str) -> str:
        """Return why an answer is unavailable today, or "" if it is available."""
        ledger, entry = self.ledger, self.cards[name].answers[answer]
        given = ledger.given.get((name, answer))
        if name in ledger.settled:
            return Message("this card is settled")
        if entry.past is not None and not self.past.has(entry.past, ledger.answers):
            return Message("events took another course in this game")
        if name.startswith(ASKED) and self.asked(entry) is None:
            is_waiting = any(one.kind == asked_kind(name) for one in self.waiting())
            return (
                Message("your treaty commitment leaves you no choice") if is_waiting else Message("this has already been decided")
            )
        takes_time = not (self.is_asked(name) or entry.calls_for_help)
        if ledger.taken > self.attention and takes_time:
            return Message("there is no time left this month")
        if given is not None and ledger.month - given < dealing.RESTS and not is_needed(name):
            return Message("you gave this answer less than six months ago")
        price = entry.costs.influence + (self.price() if takes_time else 0)
        if price > ledger.left:
            return Message("it costs {} influence; you have {}", price, ledger.left)
        if entry.costs.treasury > ledger.money:
            return Message("you cannot afford that")
        if entry.order is not None and self.asked(entry) is None:
            return Message("that decision is not open today")
        return ""

    def asked(self, entry: AnswerEntry) -> OpenDecision | None:
        """Return the open engine decision that an answer settles, or None."""
        order = entry.order
        if order is None:
            return None
        return next((one for one in self.waiting() if one.kind == order.kind and order.option in one.options), None)

    def card_about(self, decision: OpenDecision) -> str:
        """Return the card that presents an engine decision: a scenario card that fits today, else the generic one, else ""."""
        for name in self.own:
            if asked_kind(name) == decision.kind and dealing.fits(self, name):
                return name
        general = f"{ASKED}{decision.kind}"
        return general if general in self.cards else ""

    def asked_on_cards(self) -> frozenset[str]:
        """Return the decision kinds covered by this month's cards. Unanswered ones are left to ministers."""
        dealt = [name for name in self.ledger.hand if not name.startswith(ASKED)]
        answers = [answer for name in dealt for answer in self.cards[name].answers.values()]
        return frozenset(answer.order.kind for answer in answers if answer.order is not None)
