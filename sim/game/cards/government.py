"""What a government knows when it considers its cards: the deck, its ledger, its history and its open decisions."""

from sim.game.cards.country_history import Past
from sim.game.cards.deck import plays_calendar
from sim.game.cards.ledger import CardLog, Funds, Ledger
from sim.game.cards.record import GameRecord
from sim.game.core.finance_effects import holds_budget
from sim.rules.orders.dispatch import OpenDecision
from sim.scenario.bytecode.compile_cards import Spot
from sim.utils.language.translation import translate_message


class Government:
    """A state that is played with cards, at the present position of a game's record.

    Attributes:
        cards, own, dealable, generic_cards: See `SeatDeck`.
        has_calendar: Whether it follows a calendar. Its cards then come only before the crisis, and cost no influence.
        calls: (day, card) for the cards that appear on a fixed date.
        aftermaths: The cards that appear after a fight, the scenario's first.
        sequels: The follow-up cards, which appear some days after another card is answered.
        edges: The map location of border cards, cached by state.
    """

    def __init__(self, game: GameRecord, state: str) -> None:
        """Take a player's seat. Raises ValueError if the state is not played with cards."""
        if state not in game.decks:
            raise ValueError(f"{state} is not played with cards")
        self.game, self.state, self.bookmark = game, state, game.setup.bookmark
        self.state_index = game.names.state(state)
        self.start = game.scenario.bookmarks[self.bookmark].seats[state]
        self.script, self.ledger_builder = game.scripts[state], game.ledger_builders[state]
        self.cards, self.own, self.dealable, self.generic_cards = game.decks[state]
        self.has_calendar = plays_calendar(game.scenario, self.bookmark, state)
        self.calls = sorted((card.comes.toordinal(), name) for name, card in self.cards.items() if card.comes is not None)
        own_first = dict.fromkeys([*(name for name in game.scenario.cards if name in self.own), *self.cards])
        self.aftermaths = [name for name in own_first if self.cards[name].after_fight]
        self.sequels = [(name, card.follows) for name, card in self.cards.items() if card.follows is not None]
        self.edges: dict[str, Spot] = {}
        self.history = self.script.history.histories[state]
        self.triggers = game.beginning.card_triggers[state]

    @property
    def language(self) -> str:
        """The game's display language."""
        return self.game.names.language

    def say(self, text: str) -> str:
        """Translate the description of an effect or an order into that language."""
        return translate_message(text, self.language)

    @property
    def ledger(self) -> Ledger:
        """The government's cards, meters, funds, office and goals."""
        return self.ledger_builder.ledger()

    @property
    def card_log(self) -> CardLog:
        """The part of `ledger` that follows from the orders, for which nothing has to be measured."""
        return self.ledger_builder.read_log()

    @property
    def funds(self) -> Funds:
        """The money and influence of `ledger`, without measuring the meters."""
        return self.game.cached(("funds", self.state), self.ledger_builder.read_funds)

    @property
    def month_money(self) -> float:
        """One month of the state's budget for foreign policy, in million USD."""
        return self.game.cached(("month money", self.state), lambda: self.ledger_builder.month_money(self.game.space))

    @property
    def cash_unit(self) -> float:
        """`month_money` if the state holds a budget, whose prices are shown in dollars; otherwise 0."""
        return self.month_money if holds_budget(self.game.setting, self.state_index) else 0.0

    @property
    def past(self) -> Past:
        """The state's history so far, as card conditions see it."""
        return self.script.history.read_past(self.state)

    @property
    def triggered(self) -> list[tuple[str, str]]:
        """The cards whose trigger has come today (`CardTriggers.list_due`)."""
        return self.triggers.list_due(self.game.space.world)

    @property
    def is_open(self) -> bool:
        """Whether the month's agenda is waiting for the player: on the first of the month, until the month is started."""
        log, game = self.card_log, self.game
        return not log.is_closed and game.day == log.past[-1][0] and not game.is_over and game.in_office(self.state)

    def waiting(self) -> list[OpenDecision]:
        """Return this government's open decisions in the engine."""
        return self.game.decisions_of(self.state)
