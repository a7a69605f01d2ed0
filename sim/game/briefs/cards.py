"""The briefs of cards: each answer with its price, its odds in words and its main effects."""

import re

from sim.game.briefs import wording
from sim.game.briefs.records import Brief, Caption, Effect, Tone
from sim.game.cards.generic_cards import CHOICE
from sim.game.cards.hand import DealtCard, Offer
from sim.game.cards.meters import unit
from sim.game.view.calendar_cards import CalendarCards, describe_shifts
from sim.game.view.cards import Cards, describe_cost_if_left, describe_outcomes
from sim.game.view.situation import format_money, format_points
from sim.report.names import sentence_case
from sim.utils.messages import translatable
from sim.utils.translation import translate
from sim.vocab.cards import ASKED

CHANGE = re.compile(r"(?<!\S)([+\N{MINUS SIGN}])(\d+)(?:[.,]\d+)*(?:\s%)?")
"""A signed figure in the description of an effect. One of two digits gets two arrows."""
OFFICES = translatable({
    "chief of staff": "Chief of the General Staff", "minister": "Minister", "minister of energy": "Minister of Energy",
    "ambassador": "Ambassador", "secretary general": "Secretary General", "commander": "Commander",
    "foreign minister": "Foreign Minister", "envoy": "Envoy", "president": "President", "armed": "A man with a rifle",
})  # fmt: skip


def speaker_words(cards: Cards, card: DealtCard) -> str:
    """Return who speaks on a card, such as "Ambassador of Russia"."""
    speaker, names = card.entry.speaker, cards.game.names
    if speaker.called is not None:
        return card.say(speaker.called)
    office = translate(OFFICES[speaker.office], names.language)
    whom = "" if speaker.office == "secretary general" else speaker.of or card.whom  # speaks for the whole alliance
    if not whom or whom == cards.seat:  # the player's own officials need no country
        return office
    return translate("{office} of {state}", names.language, office=office, state=names.text("states", names.state(whom)))


def card_briefs(cards: Cards, only: str = "") -> tuple[Brief, ...]:
    """Return the briefs of the unanswered cards in hand, or of the card `only`."""
    hand = [cards.card(only)] if only else cards.hand()
    waiting = [card for card in hand if card.settled is None]
    return tuple(_brief(cards, card, is_alone=bool(only), is_last=len(waiting) == 1) for card in waiting)


def _brief(cards: Cards, card: DealtCard, is_alone: bool, is_last: bool) -> Brief:
    language = cards.game.names.language
    offers = [offer for offer in card.offers if not offer.refusal]
    if not card.name.startswith(ASKED):  # authors put the free answer first and the bold one last, which players would learn
        offers.sort(key=lambda offer: unit(cards.game.setup.seed, "order", card.name, offer.name))
    captions = {f"{card.name}:{offer.name}": _caption(cards, card, offer) for offer in offers}
    if (is_alone or (is_last and len(offers) < 2)) and not card.name.startswith(ASKED):
        captions["pass"] = Caption(translate("Leave it to your ministers", language), "minus", _if_left(cards, card))
    return Brief(
        speaker_words(cards, card), card.say(card.entry.title), card.say(card.entry.text), translate("What do you do?", language),
        captions, speaker=card.entry.speaker.of or card.whom, card=card.name,
    )  # fmt: skip


def _if_left(cards: Cards, card: DealtCard) -> tuple[Effect, ...]:
    calendar, names = CalendarCards(cards.game, cards.seat), cards.game.names
    if calendar.is_own(card.name):
        return _effects(card.say(card.entry.leave.says), describe_shifts(calendar.options(card.name)[-1].works, names))
    return _effects(describe_cost_if_left(card, names.language), card.say(card.entry.leave.says), *card.left_effects)


def _effects(*texts: str) -> tuple[Effect, ...]:
    """Return some effects with arrows in the place of their figures, which the move's own text has."""

    def arrows(change: re.Match[str]) -> str:
        return ("↑" if change[1] == "+" else "↓") * (1 + (len(change[2]) > 1))

    return tuple(Effect(sentence_case(CHANGE.sub(arrows, text))) for text in texts if text)


def _tone_of(threat: float, home: float, trust: float) -> Tone:
    """Return whether some changes of the meters are all good, all bad, or mixed."""
    signs = {gain > 0.0 for gain in (-threat, home, trust) if abs(gain) >= 0.5}
    return "gold" if len(signs) != 1 else "good" if True in signs else "bad"


def _caption(cards: Cards, card: DealtCard, offer: Offer) -> Caption:
    calendar, names, entry = CalendarCards(cards.game, cards.seat), cards.game.names, offer.entry
    language, outlook = names.language, cards.outlook(card.name, offer.name)
    is_appeal = entry.order is not None and entry.order.asks_council
    if calendar.is_own(card.name):
        shifts = next(option.works for option in calendar.options(card.name) if option.answer == offer.name)
        effects = _effects(*describe_shifts(shifts, names).split(" · "))
    else:
        meters = (effect._replace(tone=_tone_of(*offer.works)) for effect in _effects(describe_outcomes(offer, language)[0]))
        effects = (*meters, *_effects(*offer.effects[int(is_appeal) :]))
    aside = entry.later or (entry.works.says if card.name.startswith(CHOICE) else None)
    effects = (*_effects(card.say(aside)), *effects) if aside else effects
    effects = tuple(effect for effect in effects if effect.text != card.say(entry.title))
    effects = effects or _effects(card.say(entry.works.says) if entry.works.says else "")
    if outlook.instead:
        effects = (Effect(translate("The charter rules it out", language), "danger"), *effects)
    elif outlook.chance < 1.0 or outlook.prospect is not None:
        effects = (wording.odds_words(wording.PASSING if is_appeal else wording.WORKING, outlook.chance, language), *effects)
    prices = (
        [translate("Influence \N{MINUS SIGN}{n}", language, n=format_points(offer.influence, language))]
        if offer.influence > 0
        else []
    )
    if offer.treasury:
        money = format_money(abs(offer.treasury), offer.cash_unit, language)
        prices.append(translate("Money \N{MINUS SIGN}{n}" if offer.treasury > 0 else "Money +{n}", language, n=money))
    return Caption(card.say(entry.title), "megaphone" if is_appeal else "arrow-right", effects, ", ".join(prices))
