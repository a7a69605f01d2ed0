"""Protocols through which the card modules use the cabinet and the game without importing them."""

from collections.abc import Mapping
from typing import Protocol

from sim.game.cards.card_script import CardScript
from sim.game.cards.country_history import Past
from sim.game.cards.ledger import Ledger, LedgerBuilder
from sim.game.core.protocols import GameView
from sim.orders.card_actions import Act
from sim.orders.dispatch import OpenDecision
from sim.orders.edits import Refusal
from sim.scenario.bytecode.compile_cards import Spot
from sim.scenario.models.cards import AnswerEntry, CardEntry, FollowsEntry
from sim.world.layout import Setting


class AdvisersView(Protocol):
    """The part of `sim.game.cards.evaluation.Advisers` that the card modules use. The members are documented there."""

    game: GameView
    state: str
    bookmark: str
    place: int
    cards: dict[str, CardEntry]
    dealable: dict[str, CardEntry]
    aftermaths: list[str]
    own: frozenset[str]
    calls: list[tuple[int, str]]
    sequels: list[tuple[str, FollowsEntry]]
    edges: dict[str, Spot]
    script: CardScript
    book: LedgerBuilder

    @property
    def month_money(self) -> float: ...
    @property
    def ledger(self) -> Ledger: ...
    @property
    def past(self) -> Past: ...
    @property
    def attention(self) -> int: ...
    @property
    def setting(self) -> Setting: ...
    @property
    def language(self) -> str: ...
    def say(self, text: str) -> str: ...
    def effects_of(self, act: Act) -> tuple[Setting, int]: ...
    def event_of(self, act: Act) -> int: ...
    def stamp(self) -> tuple[int, ...]: ...
    def answers(self, name: str, whom: str | None = None) -> dict[str, AnswerEntry]: ...
    def is_answerable(self, name: str, whom: str) -> bool: ...
    def refusal(self, name: str, answer: str, whom: str | None = None) -> str: ...
    def cost(self, name: str, answer: str, whom: str) -> tuple[float, float]: ...
    def chance(self, card: CardEntry, answer: AnswerEntry, whom: str) -> float: ...
    def ministers_act(self, name: str, whom: str) -> Act: ...
    def waiting(self) -> list[OpenDecision]: ...
    def asked(self, entry: AnswerEntry) -> OpenDecision | None: ...
    def whom_of(self, name: str) -> str: ...


class CabinetView(AdvisersView, Protocol):
    """A cabinet that can also act (`sim.game.cards.cabinet.Cabinet`)."""

    def act(self, act: Act) -> Refusal | None: ...


class CardGameView(GameView, Protocol):
    """A game with the cabinets of the states that are played with cards."""

    @property
    def cabinets(self) -> Mapping[str, CabinetView]: ...
