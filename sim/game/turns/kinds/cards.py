"""The month's cards, and a card that is due on a day of its own."""

from collections.abc import Iterable, Iterator
from functools import partial

from sim.game.briefs.calendars import card_forecast
from sim.game.briefs.cards import card_briefs
from sim.game.briefs.records import Brief
from sim.game.cards import dealing
from sim.game.cards.cabinet import Cabinet
from sim.game.core.position import next_month
from sim.game.turns.calendar_facts import change_facts
from sim.game.turns.kinds.base import Kind
from sim.game.turns.memory import Memory
from sim.game.turns.questions import CARD, CATEGORIES, HAND, Facts, Move, Turn
from sim.game.view.calendar_cards import CalendarCards
from sim.game.view.cards import Cards
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.cards import DECLINES, LEVELS
from sim.utils.language.messages import Message


def cabinets_of(memory: Memory) -> list[Cabinet]:
    """Return the cabinets of the players who are in office."""
    return [memory.game.cabinets[seat] for seat in memory.seats if seat in memory.game.cabinets]


class Hand(Kind):
    """The cards of a month, which are answered in any order."""

    name, passing = HAND, Message("leave all unanswered cards to your ministers")

    @classmethod
    def turns(cls, memory: Memory) -> Iterable[Turn]:
        """Yield a turn for each cabinet whose month is open."""
        return (Turn(cabinet.state, HAND) for cabinet in cabinets_of(memory) if cabinet.is_open)

    @classmethod
    def next_day(cls, memory: Memory) -> int:
        """Return the first of the next month."""
        return next_month(memory.game.day) if memory.game.cabinets else NEVER

    def is_due(self) -> bool:
        """Return True, because the cabinet itself knows when its month is closed."""
        return True

    def answers(self) -> Iterable[Move]:
        """Deal the cards, and return their answers."""
        if not (cabinet := self.game.cabinets[self.seat]).card_log.is_dealt:
            cabinet.deal_cards()
        return card_moves(self)

    def brief(self) -> Iterable[Brief]:
        """Return one for each unanswered card."""
        return card_briefs(Cards(self.game, self.seat))

    def facts(self) -> Facts:
        """Return the `cards`."""
        return card_facts(Cards(self.game, self.seat))

    def leave(self) -> None:
        """Close the month."""
        self.game.cabinets[self.seat].close()


class Card(Kind):
    """One card that a date or an event has brought."""

    name, passing = CARD, Message("leave the card to your ministers")

    @classmethod
    def turns(cls, memory: Memory) -> Iterator[Turn]:
        """Yield the unanswered cards that came by themselves, and then the one that is called today."""
        for cabinet in cabinets_of(memory):
            log = cabinet.card_log
            unanswered = [name for name in log.hand if name not in log.settled and cabinet.cards[name].is_by_itself]
            for name in filter(None, (*unanswered, "" if memory.main_war else dealing.called(cabinet))):
                yield Turn(cabinet.state, CARD, name)

    @classmethod
    def next_day(cls, memory: Memory) -> int:
        """Return the next day for which a card is called."""
        return min(map(dealing.next_call, cabinets_of(memory)), default=NEVER)

    def answers(self) -> Iterable[Move]:
        """Put the card into the hand, and return its answers."""
        self.game.cabinets[self.seat].put(str(self.turn.subject))
        return card_moves(self, str(self.turn.subject))

    def brief(self) -> Iterable[Brief]:
        """Return the card's."""
        return card_briefs(Cards(self.game, self.seat), str(self.turn.subject))

    def facts(self) -> Facts:
        """Return the card as the only one of the `cards`."""
        return card_facts(Cards(self.game, self.seat), str(self.turn.subject))

    def leave(self) -> None:
        """Give the card's default answer."""
        leave_card(self.game.cabinets[self.seat], str(self.turn.subject))


def leave_card(cabinet: Cabinet, card: str) -> None:
    """Settle a card that came by itself. The end of the month settles any other."""
    if cabinet.cards[card].is_by_itself and card not in cabinet.card_log.settled:
        cabinet.leave(card)


def card_moves(kind: Kind, only: str = "") -> Iterator[Move]:
    """Yield the available answers to the unanswered cards in hand, or to the card `only`."""
    seen, cabinet = Cards(kind.game, kind.seat), kind.game.cabinets[kind.seat]
    log = cabinet.card_log
    for name in (only,) if only else log.hand:
        if name in log.settled or name not in log.hand:
            continue
        orders = (one.order.kind for one in cabinet.cards[name].answers.values() if one.order is not None)
        asked = next((order for order in orders if order in DECLINES), "")  # an answer without an order declines it
        for answer, entry in cabinet.answers(name).items():
            if not cabinet.refusal(name, answer):
                category = CATEGORIES.get(entry.order.kind if entry.order is not None else asked, "card")
                make, facts = partial(cabinet.take, name, answer), partial(_answer_facts, seen, name, answer)
                move = kind.answer(f"{name}:{answer}", category, make, facts)
                move.ends_turn, move.option = bool(only), entry.order.option if entry.order is not None else ""
                move.estimate = partial(_answer_numbers, seen, name, answer)
                yield move


def card_facts(seen: Cards, only: str = "") -> Facts:
    """Return the unanswered cards in hand, or the card `only`."""
    calendar = CalendarCards(seen.game, seen.seat)
    facts = [
        {
            "id": card.name, "title": card.say(card.entry.title), "text": card.say(card.entry.text),
            "if_left": _changes(seen.changes_if_left(card.name) if calendar.is_own(card.name) else card.left),
        }
        for card in ([seen.card(only)] if only else seen.hand()) if card.settled is None
    ]  # fmt: skip
    return {"cards": facts}


def _changes(moves: tuple[float, float, float]) -> dict[str, float]:
    """Return the changes of the meters by name."""
    return {name: round(float(by), 1) for name, by in zip(LEVELS, moves, strict=True)}


def _answer_numbers(seen: Cards, name: str, answer: str) -> Facts:
    terms = seen.terms(name, answer)
    return {
        "card": name, "influence": terms.influence, "money": terms.money, "chance": round(seen.outlook(name, answer).chance, 3),
        "works": _changes(terms.works), "fails": _changes(terms.fails), "if_left": _changes(seen.changes_if_left(name)),
        "days": terms.days,
    }  # fmt: skip


def _answer_facts(seen: Cards, name: str, answer: str) -> Facts:
    offer = next(one for one in seen.card(name).offers if one.name == answer)
    facts = {**_answer_numbers(seen, name, answer), "effects": list(offer.effects)}
    if (calendar := CalendarCards(seen.game, seen.seat)).is_own(name):
        option, forecast = card_forecast(calendar, name, answer)
        facts["outlook"] = {**change_facts(calendar, forecast), "stances": dict(option.works.stances)}
    return facts
