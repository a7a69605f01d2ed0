"""The briefs of cards: each answer with its price, its odds in words and its main effects."""

import re
from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.calendars import card_forecast, figures_of
from sim.game.briefs.decisions import MEANINGS
from sim.game.briefs.goals import with_goals
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Tone
from sim.game.briefs.votes import split_measures, stands_on
from sim.game.cards.catalog import RATIFICATION
from sim.game.cards.generic_cards import CHOICE
from sim.game.cards.hand import DealtCard, Offer
from sim.game.cards.meters import unit
from sim.game.view.calendar_cards import CalendarCards, describe_shifts
from sim.game.view.cards import Cards, describe_cost_if_left, describe_outcomes
from sim.game.view.convoys import Convoys
from sim.game.view.council import Council
from sim.game.view.meters import METER_NAMES
from sim.game.view.situation import format_money, format_points
from sim.narration.names import sentence_case
from sim.rules.vocab.cards import ASKED
from sim.scenario.models.effects import choice_in
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate, translate_message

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
    # The alternative to a card's only answer is to pass, which ends the month. Such cards therefore come last.
    waiting.sort(key=lambda card: sum(not offer.refusal for offer in card.offers) < 2)
    return tuple(_brief(cards, card, is_alone=bool(only), is_last=len(waiting) == 1) for card in waiting)


def _brief(cards: Cards, card: DealtCard, is_alone: bool, is_last: bool) -> Brief:
    language = cards.game.names.language
    offers = [offer for offer in card.offers if not offer.refusal]
    if not card.name.startswith(ASKED):  # authors put the free answer first and the bold one last, which players would learn
        offers.sort(key=lambda offer: unit(cards.game.setup.seed, "order", card.name, offer.name))
    captions = {f"{card.name}:{offer.name}": _caption(cards, card, offer) for offer in offers}
    if_left = () if card.name.startswith(ASKED) else _if_left(cards, card)
    is_repeated = [offer.name for offer in offers] == [card.entry.leave.answer]  # ministers would give the only answer
    if (is_alone or len(offers) < 2) and not card.name.startswith(ASKED) and not is_repeated:
        title = translate("Leave it to your ministers" if is_last else "Leave the rest to ministers", language)
        leaving = Caption(title, "minus", if_left)
        captions["pass"] = with_goals(leaving, cards.goal_bearings(card.name, None), cards.game.names)
    return Brief(
        speaker_words(cards, card), card.say(card.entry.title), card.say(card.entry.text), translate("What do you do?", language),
        captions, speaker=card.entry.speaker.of or card.whom, card=card.name, quote=card.say(card.entry.speaker.line),
        if_left=if_left, note=_barred_answers(cards, card) if is_repeated else _idle_convoys(cards, card),
    )  # fmt: skip


def _barred_answers(cards: Cards, card: DealtCard) -> str:
    """Say why a card's other answers cannot be given today."""
    barred = (
        (card.say(one.entry.title), translate_message(one.refusal, cards.game.names.language))
        for one in card.offers
        if one.refusal
    )
    return " ".join(f"{title}: {reason.rstrip('.')}." for title, reason in barred)


def _idle_convoys(cards: Cards, card: DealtCard) -> str:
    """Count the seat's idle convoys if a choice of the scenario switches one of its supply lines on or off; else return ""."""
    scenario, convoys = cards.game.scenario, Convoys(cards.game, cards.seat)
    if not card.name.startswith(CHOICE) or not convoys.is_own or (fleet := convoys.fleet()) is None:
        return ""
    choice = choice_in(scenario.events[card.name.removeprefix(CHOICE)].do)
    flags = {
        getattr(effect.body(), "flag", None) for option in (choice.options.values() if choice else ()) for effect in option.do
    }
    conditions = " ".join(line.condition or "" for line in scenario.supplies.values() if line.sender == cards.seat)
    if flags.isdisjoint(re.findall(r"flag\(([\w-]+)\)", conditions)):
        return ""
    return translate("Idle convoys today: {n:.0f}.", cards.game.names.language, n=fleet.idle)


def _if_left(cards: Cards, card: DealtCard) -> tuple[Effect, ...]:
    calendar, names = CalendarCards(cards.game, cards.seat), cards.game.names
    if calendar.is_own(card.name):
        return _effects(card.say(card.entry.leave.says), describe_shifts(calendar.options(card.name)[-1].works, names))
    cost = _with_source_of_threat(cards, card, None, describe_cost_if_left(card, names.language))
    return _effects(cost, card.say(card.entry.leave.says), *card.left_effects)


def _with_source_of_threat(cards: Cards, card: DealtCard, answer: str | None, changes: str) -> str:
    """Say if a change of Threat is one of unrest. Otherwise a popular defiance of the enemy would seem to calm the enemy."""
    language = cards.game.names.language
    if not changes.startswith(translate(METER_NAMES["threat"], language)) or not cards.is_threat_from_unrest(card.name, answer):
        return changes
    return CHANGE.sub(lambda change: translate("{change} (unrest)", language, change=change[0]), changes, count=1)


def _effects(*texts: str) -> tuple[Effect, ...]:
    """Return some effects with arrows in the place of their figures."""

    def arrows(change: re.Match[str]) -> str:
        if change.string[change.end() :].lstrip()[:1].isalpha():  # a unit follows, which needs its figure
            return change[0]
        return ("↑" if change[1] == "+" else "↓") * (1 + (len(change[2]) > 1))

    return tuple(Effect(sentence_case(CHANGE.sub(arrows, text)), exact=sentence_case(text)) for text in texts if text)


def _tone_of(threat: float, home: float, trust: float) -> Tone:
    """Return whether some changes of the meters are all good, all bad, or mixed."""
    signs = {gain > 0.0 for gain in (-threat, home, trust) if abs(gain) >= 0.5}
    return "gold" if len(signs) != 1 else "good" if True in signs else "bad"


def _fine_print(cards: Cards, card: DealtCard, offer: Offer) -> Iterator[str]:
    """Yield the sentences on when an answer's result comes, and on what follows if it fails."""
    calendar, names, outlook = CalendarCards(cards.game, cards.seat), cards.game.names, cards.outlook(card.name, offer.name)
    language, is_appeal = names.language, offer.entry.order is not None and offer.entry.order.asks_council
    if offer.entry.days and not is_appeal:
        yield translate("The result comes on {day}.", language, day=offer.day)
    failure = (*offer.effects_on_failure, describe_outcomes(offer, language)[1])
    if calendar.is_own(card.name):
        fails = next(one.fails for one in calendar.options(card.name) if one.answer == offer.name)
        failure = (describe_shifts(fails, names) if fails else "",)
    if outlook.chance < 1.0 and any(failure):
        yield translate("If it fails: {effects}.", language, effects="; ".join(filter(None, failure)))
    if outlook.note:
        yield translate_message(outlook.note, language)


def _caption(cards: Cards, card: DealtCard, offer: Offer) -> Caption:
    calendar, names, entry = CalendarCards(cards.game, cards.seat), cards.game.names, offer.entry
    language, outlook = names.language, cards.outlook(card.name, offer.name)
    is_appeal = entry.order is not None and entry.order.asks_council
    if calendar.is_own(card.name):
        shifts = next(option.works for option in calendar.options(card.name) if option.answer == offer.name)
        effects = _effects(*describe_shifts(shifts, names).split(" · "))
    else:
        changes = _with_source_of_threat(cards, card, offer.name, describe_outcomes(offer, language)[0])
        if round(offer.works[-1]) < 0 and not entry.works.season and cards.is_trust_from_strength(card.name, offer.name):
            changes = translate("{change} (you need less help)", language, change=changes)
        meters = (effect._replace(tone=_tone_of(*offer.works)) for effect in _effects(changes))
        effects = (*meters, *_effects(*(split_measures(text, language)[0] for text in offer.effects[int(is_appeal) :])))
        if entry.order is not None and entry.order.kind == "budget":  # the order's own label does not say what it buys
            effects = (Effect(translate("Your army becomes readier", language), "good"), *effects)
    aside = entry.later or (entry.works.says if card.name.startswith(CHOICE) else None)
    effects = (*(one._replace(is_story=True) for one in _effects(card.say(aside))), *effects) if aside else effects
    effects = tuple(effect for effect in effects if effect.text != card.say(entry.title))
    topic = "ratify" if card.name == RATIFICATION else entry.order and entry.order.kind
    meaning = MEANINGS.get(f"{topic} {entry.order.option}", "") if entry.order is not None else ""
    effects = effects or _effects(translate(meaning, language) if meaning else card.say(entry.works.says))
    if outlook.instead:
        effects = (Effect(translate("The charter rules it out", language), "danger"),)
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
    caption = Caption(card.say(entry.title), "megaphone" if is_appeal else "arrow-right", effects, ", ".join(prices))
    caption = caption._replace(note=" ".join(_fine_print(cards, card, offer)))
    if calendar.is_own(card.name):
        caption = caption._replace(figures=figures_of(calendar, card_forecast(calendar, card.name, offer.name)[1]))
    if not outlook.instead and outlook.prospect is not None and (motion := outlook.prospect.motion) is not None:
        unpaid = [Effect(translate("Members may agree, but not pay", language), "bad")] if motion.may_go_unpaid else []
        leanings = Reading(translate("How members lean", language), "", stands=stands_on(Council(cards.game, cards.seat), motion))
        caption = caption._replace(effects=(effects[0], *unpaid, *effects[1:]), reading=leanings)
    bearings = [] if outlook.instead else cards.goal_bearings(card.name, offer.name)
    return with_goals(caption, bearings, names, after=int(is_appeal or outlook.chance < 1.0))
