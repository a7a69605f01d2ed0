"""A seat's cards: what each answer costs, how likely it is to work, what it changes, and what ministers would do instead."""

from collections.abc import Callable
from typing import NamedTuple

from sim.game.ai.appeal_preview import Prospect
from sim.game.cards import previews
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.declining import implied_refusals
from sim.game.cards.hand import DealtCard, Offer, filled
from sim.game.core.meters import threat_terms
from sim.game.view.council import Council
from sim.game.view.goal_effects import Bearings, GoalEffects
from sim.game.view.meters import describe_changes
from sim.game.view.situation import format_money, localise
from sim.game.view.slow_query import SlowQuery, slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.narration.names import display_name
from sim.narration.phrases import with_article
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.meter_readings import read_meters
from sim.rules.vocab.number_format import percent
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate, translate_message


class Terms(NamedTuple):
    """An answer's price, the days until its result, and its changes of Threat, Home and Trust if it works and if it fails."""

    influence: float
    money: float
    days: int
    works: previews.Moves
    fails: previews.Moves


class Outlook(NamedTuple):
    """How likely an answer is to work. An appeal works if the council grants what it asks for.

    Attributes:
        prospect: For an appeal, what the council would make of it.
        instead: If the law rules an appeal out, what the council would vote on in its place.
    """

    chance: float
    prospect: Prospect | None = None
    instead: str = ""

    @property
    def note(self) -> Message | None:
        """A sentence on what the council would vote on instead of an appeal, or before it."""
        if self.prospect is None:
            return None
        if not self.instead:
            return self.prospect.ruling
        chance = percent(self.prospect.chance)
        return Message("The treaty rules this out; the council would vote on {}: {}.", display_name(self.instead), chance)


class Cards(Subject):
    """The cards of a seat in a game with cards. Methods take the id of a card in hand, and that of one of its answers."""

    @property
    def _cabinet(self) -> Cabinet:
        return self.game.cabinets[str(self.seat)]

    def hand(self) -> tuple[DealtCard, ...]:
        """Return the cards in hand, with their texts and the effects of their answers in words."""
        cabinet = self._cabinet
        return tuple(cabinet.dealt(card, cabinet.ledger.whom[card]) for card in cabinet.ledger.hand)

    def card(self, card: str) -> DealtCard:
        """Return one card of `hand`."""
        return self._cabinet.dealt(card, self._cabinet.card_log.whom[card])

    def terms(self, card: str, answer: str) -> Terms:
        """Return the numbers of an answer, without wording the card."""
        cabinet, whom = self._cabinet, self._cabinet.card_log.whom[card]
        works, fails = (
            previews.changes(cabinet, previews.outcome_act(cabinet, card, answer, way, whom)) for way in ("works", "fails")
        )
        return Terms(*cabinet.cost(card, answer, whom), cabinet.cards[card].answers[answer].days, works, fails)

    @cached_until_change
    def changes_if_left(self, card: str) -> previews.Moves:
        """Return the changes of the meters if ministers settle a card."""
        cabinet = self._cabinet
        return previews.changes(cabinet, cabinet.ministers_act(card, cabinet.card_log.whom[card]))

    def goal_bearings(self, card: str, answer: str | None) -> Bearings:
        """Return the goals that an answer serves or harms if it works; for None, if ministers settle the card."""
        cabinet, goals = self._cabinet, GoalEffects(self.game, self.seat)
        found = goals.of_world(previews.world_after_answer(cabinet, card, answer))
        if answer is not None:
            own = cabinet.order_for(card, answer, cabinet.whom_of(card)).order
            for order in filter(None, (own, *implied_refusals(cabinet, cabinet.cards[card], answer))):
                found += goals.of_order(order)
        return found

    def is_threat_from_unrest(self, card: str, answer: str | None) -> bool:
        """Return whether an answer changes Threat mainly through the risk of a rising at home, armed or not."""
        game, cabinet = self.game, self._cabinet
        spaces = game.space.fork(), previews.world_after_answer(cabinet, card, answer)
        before, after = (threat_terms(space.world, game.setting, game.names, cabinet.state_index) for space in spaces)
        unrest = sum(after[sort, ""] - before[sort, ""] for sort in ("uprising", "rising"))
        return abs(unrest) > abs(sum(after.values()) - sum(before.values()) - unrest)

    def is_trust_from_strength(self, card: str, answer: str) -> bool:
        """Return whether an answer lowers Trust mainly because allies think that a readier army needs them less."""
        game, state = self.game, self._cabinet.state_index
        before, after = game.space.world, previews.world_after_answer(self._cabinet, card, answer).world
        if after.states["readiness"][state] <= before.states["readiness"][state]:
            return False
        first, last = (read_meters(world, game.setting, state).trust for world in (before, after))
        after.states["readiness"][state] = before.states["readiness"][state]
        return 0.0 < first - last < 2.0 * (read_meters(after, game.setting, state).trust - last)

    def outlook(self, card: str, answer: str) -> Outlook:
        """Return an answer's chance. For an appeal that takes a forecast; see `appeal_outlook`."""
        query = self.appeal_outlook(card, answer)
        return Outlook(self._own_chance(card, answer)) if query is None else query.result()

    def appeal_outlook(self, card: str, answer: str) -> SlowQuery[Outlook] | None:
        """Return the query behind the `outlook` of an appeal, or None for another answer."""
        entry = self._cabinet.cards[card].answers[answer]
        if entry.order is None or not entry.order.asks_council or (decision := self._cabinet.asked(entry)) is None:
            return None
        return self._forecast_appeal(decision, entry.order.option, self._own_chance(card, answer))

    @slow_query
    def _forecast_appeal(self, decision: OpenDecision, option: str, own_chance: float) -> Callable[[], Outlook]:
        find_prospect = Council(self.game, self.seat).appeal_prospect(decision, option).job()

        def compute() -> Outlook:
            if (prospect := find_prospect()) is None:  # the request needs no vote
                return Outlook(own_chance)
            return Outlook(prospect.chance_of(option), prospect, "" if prospect.instrument == option else prospect.instrument)

        return compute

    def _own_chance(self, card: str, answer: str) -> float:
        cabinet = self._cabinet
        return cabinet.chance(cabinet.cards[card], cabinet.cards[card].answers[answer], cabinet.card_log.whom[card])


def describe_outcomes(offer: Offer, language: str) -> tuple[str, str]:
    """Describe an answer's changes of the meters and of influence if it works, and if it fails."""
    works = describe_changes(offer.works, offer.entry.works.season)
    fails = describe_changes(offer.fails, offer.entry.fails.season if offer.entry.fails else 0)
    return translate_message(works, language), translate_message(fails, language)


def describe_cost_if_left(card: DealtCard, language: str) -> str:
    """Describe the changes of the meters, influence and money if ministers settle a card; "" if there are none."""
    changes = translate_message(describe_changes(card.left, card.left_season), language)
    money = translate("Money \N{MINUS SIGN}{n}", language, n=format_money(card.left_price, card.cash_unit, language))
    return ", ".join(filter(None, (changes, money if card.left_price > 0 else "")))


def past_card_text(names: Names, text: object, whom: str = "") -> str:
    """Return the text of a card that is no longer in hand, with the state that it was about filled in."""
    words = localise(names, text)
    if "{" not in words:
        return words
    state = with_article(names.text("states", names.state(whom)), names.language) if whom else ""
    return filled(words, {"whom": state, "what": ""})
