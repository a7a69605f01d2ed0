"""Questions and moves as plain text and as data, limited to what the seat's screen shows. Fights are in `fight_descriptions`."""

from collections.abc import Iterable
from typing import Any, cast

from sim.game.ai.appeal_preview import Prospect, tabled
from sim.game.ai.vote_prediction import Rehearsal
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.hand import DealtCard
from sim.game.cards.ledger import season_price
from sim.game.core.goals import Goal
from sim.game.diplomacy.available_orders import Action, answer_order
from sim.game.diplomacy.motion_view import MotionReading
from sim.game.diplomacy.offers import Offer
from sim.game.session import Game
from sim.game.turns import fight_descriptions
from sim.game.turns.questions import Description, Facts
from sim.game.view.fights import Fights
from sim.game.view.meters import METER_NAMES, describe_changes
from sim.game.view.situation import (
    Situation,
    describe_condition,
    describe_deadline,
    format_indicator,
    format_points,
    goal_text,
    localise,
)
from sim.orders.dispatch import OpenDecision
from sim.orders.order import Order
from sim.report.deals import term_words
from sim.report.names import display_name
from sim.report.standoffs import is_reaction
from sim.scenario.models.cards import AnswerEntry
from sim.utils.translation import format_number, translate
from sim.vocab import deals
from sim.vocab.cards import ASKED, LEVELS

NO_EFFECT = "no immediate effect"


def state_name(game: Game, state: str) -> str:
    """Return the name of the state with this id."""
    return game.names.text("states", game.names.state(state))


def situation(game: Game, seat: str) -> Description:
    """Describe the date and a seat's meters, resources, indicators, open goals and debts."""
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
        lines[0] += " " + translate(
            "{meters}. Influence {influence}. Money {money} (1 is {million} million USD).", language,
            meters=", ".join(readings), influence=format_points(resources.shown_influence, language),
            money=format_points(resources.money, language),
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
        if goal.is_open:
            line = translate("Goal (weight {weight:g}): {title}. {condition}.", language, **shown)
            lines.append(f"{line} {describe_deadline(names, goal, shown['due'])}")
    lines += [
        translate("You still owe your part of this deal, which runs until {until}: {text}.", language, **one) for one in debts
    ]
    return Description("\n".join(lines), facts)


def goal_facts(game: Game, goal: Goal) -> Facts:
    """Return a goal's title, condition, deadline and state."""
    return {
        "title": goal_text(game.names, goal, goal.title), "condition": describe_condition(game.names, goal).rstrip("."),
        "weight": goal.weight, "due": goal.day.isoformat(),
        "judged": "until" if goal.entry.always else "by" if goal.entry.by is not None else "on",
        "result": goal.result, "holds": goal.holds,
    }  # fmt: skip


def amount(value: float) -> str:
    """Format a price with two significant digits, or all the digits before the point."""
    return f"{value:.2g}" if abs(value) < 10 else f"{value:,.0f}"


def changes(moves: tuple[float, float, float]) -> dict[str, float]:
    """Return the changes of the meters by name."""
    return {name: round(float(by), 1) for name, by in zip(LEVELS, moves, strict=True)}


def listed(parts: Iterable[str]) -> str:
    """Join the effects of an outcome."""
    return "; ".join(filter(None, parts)) or NO_EFFECT


def cards(cabinet: Cabinet, only: str = "") -> Description:
    """Describe the unanswered cards in hand, or the card `only`."""
    ledger = cabinet.ledger
    names = [name for name in ledger.hand if name not in ledger.settled and only in ("", name)]
    hand = [cabinet.dealt(name, ledger.whom[name]) for name in names]
    found = [
        {"id": card.name, "title": card.say(card.entry.title), "text": card.say(card.entry.text), "if_left": changes(card.left)}
        for card in hand
    ]
    plain = ["Card [{id}] {title}\n{text}".format(**one) for one in found]
    full = [f"{text}\nIf you pass: {left_text(card)}." for text, card in zip(plain, hand, strict=True)]
    return Description("\n".join(full), {"cards": found}, "\n".join(plain))


def left_text(card: DealtCard) -> str:
    """Describe what happens to a card that is left to ministers."""
    if card.name.startswith(ASKED):
        return "your ministers decide"
    money = f"money -{amount(card.left_price)}" if card.left_price > 0 else ""
    effects = listed((*card.left_effects, describe_changes(card.left, card.left_season), money))
    said = card.say(card.entry.leave.says).rstrip(".")
    return f"{said} ({effects})" if said else effects


def appeal_prospect(game: Game, cabinet: Cabinet, entry: AnswerEntry) -> Prospect | None:
    """Return what the council would make of an answer that appeals to it, or None for any other answer."""
    asked, order = cabinet.asked(entry), entry.order
    if asked is None or order is None or not order.asks_council:
        return None
    appeal = answer_order(asked, order.option)
    return tabled(Rehearsal(game), game.levels, appeal, lambda rows: rows["crisis"] == asked.subject)


def answer(cabinet: Cabinet, name: str, answer: str) -> Description:
    """Describe an answer to a card."""
    game, card = cast(Game, cabinet.game), cabinet.dealt(name, cabinet.ledger.whom[name])
    offer = next(one for one in card.offers if one.name == answer)
    entry, chance, note = offer.entry, offer.chance, ""
    is_appeal = entry.order is not None and entry.order.asks_council
    if (found := appeal_prospect(game, cabinet, entry)) is not None and entry.order is not None:
        chance = found.chance if found.instrument == entry.order.option else 0.0
        if found.instrument != entry.order.option:
            note = f" The law rules this out; the council would vote on {display_name(found.instrument)} ({found.chance:.0%})."
        else:
            notes = (found.ruling, found.against and f"{state_name(game, found.against)} would block it.")
            note = "".join(f" {text}" for text in notes if text)
    costs = [f"{amount(by)} {what}" for what, by in (("influence", offer.influence), ("money", offer.treasury)) if by > 0]
    terms = [f"costs {' and '.join(costs)}"] if costs else []
    terms += [f"brings {amount(-offer.treasury)} money"] if offer.treasury < 0 else []
    terms += [f"result on {offer.day}"] if entry.days and not is_appeal else []
    label = card.say(entry.title) + (f" ({', '.join(terms)})" if terms else "")
    later = f" Later: {card.say(entry.later)}" if entry.later is not None else ""
    works = listed((*offer.effects[int(is_appeal) :], describe_changes(offer.works, entry.works.season)))
    fails = listed((*offer.effects_on_failure, describe_changes(offer.fails, entry.fails.season if entry.fails else 0)))
    if is_appeal and works == fails == NO_EFFECT:
        effects = f" The council grants it with chance {chance:.0%}."
    elif is_appeal or chance < 1.0:
        effects = f" If {'the council grants it' if is_appeal else 'it works'} (chance {chance:.0%}): {works}. If not: {fails}."
    else:
        effects = "" if works == NO_EFFECT and name.startswith(ASKED) else f" Effect: {works}."  # there, the title is the effect
    facts = {
        "card": name, "influence": offer.influence, "money": offer.treasury, "chance": round(chance, 3),
        "works": changes(offer.works), "fails": changes(offer.fails), "if_left": changes(card.left),
        "days": entry.days, "effects": list(offer.effects),
    }  # fmt: skip
    return Description(f"{label}.{effects}{note}{later}", facts, f"{label}.{later}")


def decision(game: Game, decision: OpenDecision) -> Description:
    """Describe a decision that has no card."""
    facts = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
    if decision.kind in ("deal", "keep"):
        deal = game.deal(decision.subject)
        terms = {"giver": deal.giver, "taker": deal.taker, "give": deal.give, "get": deal.get, "million": deal.money}
        question = "Do you accept?" if decision.kind == "deal" else "Do you keep your promise?"
        return Description(f"{deal.text.rstrip('.')}. {question}", {**facts, "deal": terms})
    if decision.kind == "contribute" or is_reaction(decision.kind, decision.organisation):
        describe = fight_descriptions.describe_request if decision.kind == "contribute" else fight_descriptions.describe_reaction
        text, details, _ = describe(Fights(game, str(decision.state)), decision)
        return Description(text, {**facts, **details})
    where = f" ({decision.organisation})" if decision.organisation else ""
    return Description(f"Decide: {display_name(decision.kind)}{where}.", facts)


def decision_on_card(game: Game, asked: OpenDecision, card: str) -> Description:
    """Describe a decision and the card that presents it."""
    on_card, terms = cards(game.cabinets[str(asked.state)], card), decision(game, asked)
    return on_card.then(terms) if "contingents" in terms.facts else on_card._replace(facts={**on_card.facts, **terms.facts})


def offer(game: Game, offer: Offer) -> Description:
    """Describe an offer or a demand. Another player decides for itself, so the text gives no chance that it accepts."""
    to_player = offer.whom in game.seats.people and game.in_office(offer.whom)
    facts = {
        "whom": offer.whom, "give": offer.give, "get": offer.get, "million": offer.money, "to_player": to_player,
        "acceptance": round(offer.acceptance, 3), "gain": round(offer.gain, 3), "kept": offer.kept and round(offer.kept, 3),
    }  # fmt: skip
    whom, request = state_name(game, offer.whom), term_words(deals.TERMS.index(offer.get), game.names.language)
    if offer.order.kind == "offer":
        label = f"offer {whom} {offer.text} for {request}"
    else:
        label = f"ask {whom} for {offer.text} in return for {request} from you"
    odds = ["its player decides" if to_player else f"accepts {offer.acceptance:.0%}"]
    odds += [f"keeps it {offer.kept:.0%}"] if offer.kept is not None and not to_player else []
    odds += [f"passing {100 * offer.gain:+.0f}"] if round(100 * offer.gain) else []
    return Description(f"{label} ({', '.join(odds)})", facts, label)


def claim_facts(seen: MotionReading) -> Facts:
    """Return a motion's `claim` and, for a ruling, its `merits` and the chance of the vote that would follow it."""
    if seen.claim is None:
        return {"claim": None}
    return {"claim": seen.claim.case, "merits": seen.claim.as_values(), "troops_chance": round(seen.troops_chance or 0.0, 3)}


def describe_claim(seen: MotionReading) -> list[str]:
    """Return the lines on a ruling's merits and on what follows it; none for another motion."""
    if seen.claim is None:
        return []
    troops = display_name(seen.instrument)
    return [
        f"Merits: {seen.claim.facts}.",
        f"A ruling sends no troops. If it is upheld, the council votes on troops next ({troops}); if not, on lesser help.",
        "A yes commits a member to the troops: it is harder to refuse them afterwards.",
    ]


def motion(game: Game, seat: str, serial: int) -> Description:
    """Describe an open motion. The ballots of other players are sealed."""
    seen = game.motion(serial, seat)
    leanings = {voter.state: round(voter.yes, 2) for voter in seen.voters if voter.barred is None}
    own = leanings.pop(seat, 0.0)
    facts = {
        "serial": serial, "organisation": seen.organisation, "matter": seen.matter, "instrument": seen.instrument,
        "proposer": seen.proposer, "target": seen.target, "rule": seen.rule.rule, "voters": list(leanings),
        "chance": round(seen.chance, 3), "yes": leanings, "ministers_yes": own, **claim_facts(seen),
    }  # fmt: skip
    by = f", proposed by {state_name(game, seen.proposer)}" if seen.proposer else ""
    lines = [f"The {seen.organisation} votes today on motion {serial}{by}: {seen.words}.", f"Rule: {seen.rule.text}."]
    lines += describe_claim(seen)
    lines += [f"As things stand, there will be no vote: {seen.refusal.text}."] if seen.refusal is not None else []
    promises = game.promises_on(serial, seat)
    lines += [one.warning for one in promises]
    players = [state for state in leanings if state in game.seats.people and game.in_office(state)]
    lines += [f"The ballots of other players ({', '.join(players)}) are sealed until the count."] if players else []
    others = ", ".join(f"{state} {yes:.0%}" + " if left to its ministers" * (state in players) for state, yes in leanings.items())
    odds = (
        f"If you pass, your ministers vote yes with chance {own:.0%} and the motion passes with chance {seen.chance:.0%}. "
        f"Chance of a yes from the others: {others or 'nobody else votes'}."
    )
    plain = "\n".join([*lines, f"The other voters: {', '.join(leanings) or 'none'}."])
    odds += "" if seen.troops_chance is None else f" If it is upheld, some troops pass with chance {seen.troops_chance:.0%}."
    promised = [{"to": one.to, "vote": one.choice} for one in promises]
    return Description("\n".join([*lines, odds]), {"motion": facts, "promised": promised}, plain)


def option(order: Order, language: str) -> Description:
    """Describe an answer to a decision."""
    if is_reaction(order.kind, order.organisation):
        return fight_descriptions.describe_reaction_option(order.option, language)
    words = {"yes": "vote yes", "no": "vote no", "absent": "stay away from the vote"} if order.kind == "vote" else {}
    return Description(words.get(order.option, display_name(order.option)), {})


def action(game: Game, action: Action) -> Description:
    """Describe an initiative, with influence in the unit that the seat's situation uses."""
    price, order = action.price, action.order
    influence = season_price(price.influence) if game.cabinets else price.influence
    text = f"costs {influence:g} influence" + ", and a favour owed" * (order.kind == "lobby") if influence else str(price.text)
    verb = "propose: " if order.kind == "propose" else "propose an amendment: " if order.option == "table_amendment" else ""
    facts = {"whom": order.whom, "price": text, "influence": influence, "million": price.money}
    return Description(f"{verb}{action.label} ({text})", facts)
