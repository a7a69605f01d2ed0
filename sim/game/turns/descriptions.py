"""Questions and moves as plain text and as data, limited to what the seat's screen shows. Fights are in `fight_descriptions`."""

from collections.abc import Iterable
from typing import Any

from sim.game.briefs.wording import UNPAID
from sim.game.cards.hand import DealtCard
from sim.game.cards.hand import Offer as CardOffer
from sim.game.core.goals import Goal
from sim.game.session import Game
from sim.game.turns import appeal_descriptions
from sim.game.turns.calendar_descriptions import describe_card_effects, describe_position
from sim.game.turns.convoys import describe_fleet
from sim.game.turns.council_descriptions import describe_decision
from sim.game.turns.finance_moves import describe_ledger
from sim.game.turns.questions import Description, Facts
from sim.game.view.appeals import Appeals, calendar_of
from sim.game.view.calendar_cards import CalendarCards, describe_shifts
from sim.game.view.cards import Cards, describe_cost_if_left, describe_outcomes
from sim.game.view.convoys import Convoys
from sim.game.view.finances import Finances
from sim.game.view.meters import METER_NAMES
from sim.game.view.situation import (
    Situation,
    describe_condition,
    describe_deadline,
    format_indicator,
    format_money,
    format_points,
    goal_text,
    localise,
)
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab.cards import ASKED, LEVELS
from sim.utils.language.translation import format_number, translate, translate_message


def state_name(game: Game, state: str) -> str:
    """Return the name of the state with this id."""
    return game.names.text("states", game.names.state(state))


def situation(game: Game, seat: str) -> Description:
    """Describe the date and a seat's meters, resources, indicators, open goals and debts.

    In the text of a seat that follows a calendar, its position replaces the meters and the graded goals.
    """
    calendar = calendar_of(game, seat)
    seen, names, language = Situation(game, seat), game.names, game.names.language
    debts = [{"deal": deal.number, "text": deal.text.rstrip("."), "until": deal.due.isoformat()} for deal in seen.debts()]
    facts: dict[str, Any] = {
        "score": round(seen.score(), 1),
        "goals": [goal_facts(game, one) for one in seen.goals()],
        "owed": debts,
    }
    lines = [translate("{day}. You govern {state} ({id}).", language, day=game.today, state=state_name(game, seat), id=seat)]
    if seat in game.cabinets:
        resources = seen.resources()
        readings = (f"{translate(METER_NAMES[name], language)} {level:.0f}" for name, level in seen.shown_meters().items())
        lines[0] += "" if calendar.exists else f" {', '.join(readings)}."
        influence, unit = format_points(resources.shown_influence, language), game.cabinets[seat].cash_unit
        money = format_money(resources.money, unit, language)
        if unit:
            lines[0] += " " + translate("Influence {influence}. Cash {money}.", language, influence=influence, money=money)
        else:
            lines[0] += " " + translate(
                "Influence {influence}. Money {money} (1 is {million} million USD).", language, influence=influence, money=money,
                million=format_number(resources.month_money, language, int(resources.month_money < 10)),
            )  # fmt: skip
        meters = {name: round(float(level), 1) for name, level in seen.meters().items()}
        facts |= {"meters": meters, "influence": resources.shown_influence, "money": round(float(resources.money), 2)}
    if seen.indicators():
        facts["indicators"] = [
            {"label": localise(names, one.entry.label), "value": round(one.value, 2), "text": format_indicator(names, one)}
            for one in seen.indicators()
        ]
        lines.append(" ".join("{label}: {text}.".format(**one) for one in facts["indicators"]))
    for goal, shown in zip(seen.goals(), facts["goals"], strict=True):
        if goal.is_open and not (calendar.exists and goal.entry.score is not None):
            line = translate("Goal (weight {weight:g}): {title}. {condition}.", language, **shown)
            lines.append(f"{line} {describe_deadline(names, goal, shown['due'])}")
    lines += [
        translate("You still owe your part of this deal, which runs until {until}: {text}.", language, **one) for one in debts
    ]
    general = Description("\n".join(lines), facts)
    if (fleet := (convoys := Convoys(game, seat)).fleet()) is not None:
        general = general.then(describe_fleet(convoys, fleet))
    if (finances := Finances(game, seat)).exists:
        general = general.then(describe_ledger(finances))
    if isinstance(calendar, Appeals) and calendar.exists:
        return general.then(appeal_descriptions.describe_position(calendar))
    return general.then(describe_position(calendar)) if calendar.exists else general


def goal_facts(game: Game, goal: Goal) -> Facts:
    """Return a goal's title, condition, deadline and state."""
    return {
        "title": goal_text(game.names, goal, goal.title), "condition": describe_condition(game.names, goal).rstrip("."),
        "weight": goal.weight, "due": goal.day.isoformat(),
        "judged": "until" if goal.entry.always else "by" if goal.entry.by is not None else "on",
        "result": goal.result, "holds": goal.holds,
    }  # fmt: skip


def changes(moves: tuple[float, float, float]) -> dict[str, float]:
    """Return the changes of the meters by name."""
    return {name: round(float(by), 1) for name, by in zip(LEVELS, moves, strict=True)}


def list_effects(effects: Iterable[str], language: str) -> str:
    """Join the effects of an outcome."""
    return "; ".join(filter(None, effects)) or translate("no immediate effect", language)


def cards(seen: Cards, only: str = "") -> Description:
    """Describe the unanswered cards in hand, or the card `only`."""
    calendar, language = CalendarCards(seen.game, seen.seat), seen.game.names.language
    hand = [card for card in ([seen.card(only)] if only else seen.hand()) if card.settled is None]
    facts = [
        {
            "id": card.name, "title": card.say(card.entry.title), "text": card.say(card.entry.text),
            "if_left": changes(seen.changes_if_left(card.name) if calendar.is_own(card.name) else card.left),
        }
        for card in hand
    ]  # fmt: skip
    plain = [f"{translate('Card [{id}] {title}', language, **one)}\n{one['text']}" for one in facts]
    full = [f"{text}\n{describe_if_left(calendar, card)}" for text, card in zip(plain, hand, strict=True)]
    return Description("\n".join(full), {"cards": facts}, "\n".join(plain))


def describe_if_left(calendar: CalendarCards, card: DealtCard) -> str:
    """Describe what happens to a card that is left to ministers."""
    language = calendar.game.names.language
    if card.name.startswith(ASKED):
        return translate("If you pass: your ministers decide.", language)
    if calendar.is_own(card.name):
        effects = list_effects((describe_card_effects(calendar, card.name, None).text,), language)
    else:
        effects = list_effects((*card.left_effects, describe_cost_if_left(card, language)), language)
    text = card.say(card.entry.leave.says).rstrip(".")
    return translate("If you pass: {result}.", language, result=f"{text} ({effects})" if text else effects)


def answer_numbers(seen: Cards, name: str, answer: str) -> Facts:
    """Return the facts of an answer to a card, except the `effects`, which are words."""
    terms = seen.terms(name, answer)
    return {
        "card": name, "influence": terms.influence, "money": terms.money, "chance": round(seen.outlook(name, answer).chance, 3),
        "works": changes(terms.works), "fails": changes(terms.fails), "if_left": changes(seen.changes_if_left(name)),
        "days": terms.days,
    }  # fmt: skip


def describe_price(offer: CardOffer, language: str) -> list[str]:
    """Return the phrases on what an answer costs or brings in."""
    influence, money = format_points(abs(offer.influence), language), format_money(abs(offer.treasury), offer.cash_unit, language)
    if offer.cash_unit and offer.treasury:
        cash = translate("costs {money}" if offer.treasury > 0 else "brings {money}", language, money=money)
        return [*describe_price(offer._replace(treasury=0.0), language), cash]
    if offer.influence > 0 and offer.treasury > 0:
        return [translate("costs {influence} influence and {money} money", language, influence=influence, money=money)]
    phrases = [translate("costs {n} influence", language, n=influence)] if offer.influence > 0 else []
    if offer.treasury:
        phrases.append(translate("costs {n} money" if offer.treasury > 0 else "brings {n} money", language, n=money))
    return phrases


def answer(seen: Cards, name: str, answer: str) -> Description:
    """Describe an answer to a card."""
    card, outlook, language = seen.card(name), seen.outlook(name, answer), seen.game.names.language
    offer = next(one for one in card.offers if one.name == answer)
    entry, chance = offer.entry, f"{outlook.chance:.0%}"
    is_appeal = entry.order is not None and entry.order.asks_council
    terms = describe_price(offer, language)
    terms += [translate("result on {day}", language, day=offer.day)] if entry.days and not is_appeal else []
    label = card.say(entry.title) + (f" ({', '.join(terms)})." if terms else ".")
    on_success, on_failure = describe_outcomes(offer, language)
    good, ill = (*offer.effects[int(is_appeal) :], on_success), (*offer.effects_on_failure, on_failure)
    facts = {**answer_numbers(seen, name, answer), "effects": list(offer.effects)}
    if (calendar := CalendarCards(seen.game, seen.seat)).is_own(name):
        scored = describe_card_effects(calendar, name, answer)
        fails = next(one.fails for one in calendar.options(name) if one.answer == answer)
        good, ill = (scored.text,), (describe_shifts(fails, seen.game.names) if fails else "",)
        facts |= scored.facts
    values = {"chance": chance, "works": list_effects(good, language), "fails": list_effects(ill, language)}
    if is_appeal and not any((*good, *ill)):
        effects = translate("The council grants it with chance {chance}.", language, chance=chance)
    elif is_appeal:
        effects = translate("If the council grants it (chance {chance}): {works}. If not: {fails}.", language, **values)
    elif outlook.chance < 1.0:
        effects = translate("If it works (chance {chance}): {works}. If not: {fails}.", language, **values)
    else:  # on the card of a decision, the title is the effect
        effects = translate("Effect: {works}.", language, **values) if any(good) or not name.startswith(ASKED) else ""
    notes = [translate_message(outlook.note or "", language)]
    if outlook.prospect is not None and outlook.prospect.against and not outlook.instead:
        notes.append(
            translate("{state} is likeliest to say no.", language, state=state_name(seen.game, outlook.prospect.against))
        )
    if outlook.prospect is not None and outlook.prospect.motion is not None and outlook.prospect.motion.may_go_unpaid:
        notes.append(translate(UNPAID, language))
    later = translate("Later: {text}", language, text=card.say(entry.later)) if entry.later is not None else ""
    return Description(" ".join(filter(None, (label, effects, *notes, later))), facts, f"{label} {later}".rstrip())


def decision_on_card(game: Game, asked: OpenDecision, card: str) -> Description:
    """Describe a decision and the card that presents it."""
    on_card, terms = cards(Cards(game, str(asked.state)), card), describe_decision(game, asked)
    return on_card.then(terms) if "contingents" in terms.facts else on_card._replace(facts={**on_card.facts, **terms.facts})
