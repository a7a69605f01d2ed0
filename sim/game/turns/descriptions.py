"""Questions and moves as plain text and as data, limited to what the seat's screen shows."""

from typing import Any

from sim.game.battles.battle import Battle
from sim.game.cards.cabinet import Cabinet
from sim.game.diplomacy.available_orders import Action
from sim.game.diplomacy.offers import Offer
from sim.game.session import Game
from sim.game.turns.questions import Facts
from sim.orders.dispatch import OpenDecision
from sim.orders.order import Order
from sim.report.names import display_name
from sim.vocab.cards import LEVELS
from sim.vocab.theatre import PACKED

Description = tuple[str, Facts]


def situation(game: Game, seat: str) -> Description:
    """Describe the date and a seat's meters, resources and goals."""
    text = f"{game.today}. You govern {game.names.text('states', game.names.state(seat))} ({seat})."
    cabinet = game.cabinets.get(seat)
    if cabinet is None:
        return text, {}
    ledger = cabinet.ledger
    meters = {name: round(float(level), 1) for name, level in zip(LEVELS, ledger.levels, strict=True)}
    text += f" {', '.join(f'{name.capitalize()} {level:.0f}' for name, level in meters.items())}."
    text += f" Influence {ledger.left}, money {ledger.money:.1f} months of budget."
    return text, {"meters": meters, "influence": ledger.left, "money": round(float(ledger.money), 2)}


def changes(moves: tuple[float, float, float]) -> dict[str, float]:
    """Return the changes of the meters by name."""
    return {name: round(float(by), 1) for name, by in zip(LEVELS, moves, strict=True)}


def changes_text(moves: tuple[float, float, float]) -> str:
    """Return the changes of the meters in words."""
    return ", ".join(f"{name} {by:+.0f}" for name, by in changes(moves).items() if round(by)) or "no change of the meters"


def cards(cabinet: Cabinet, only: str = "") -> Description:
    """Describe the unanswered cards in hand, or the card `only`."""
    hand = [card for card in cabinet.hand if card.settled is None and only in ("", card.name)]
    found = [
        {"id": card.name, "title": card.say(card.entry.title), "text": card.say(card.entry.text), "if_left": changes(card.left)}
        for card in hand
    ]
    lines = (
        f"[{card.name}] {one['title']}\n{one['text']} If left: {changes_text(card.left)}."
        for card, one in zip(hand, found, strict=True)
    )
    return "\n".join(lines), {"cards": found}


def answer(cabinet: Cabinet, name: str, answer: str) -> Description:
    """Describe an answer to a card."""
    card = cabinet.dealt(name, cabinet.ledger.whom[name])
    offer = next(one for one in card.offers if one.name == answer)
    risk = f" with chance {offer.chance:.0%}, else {changes_text(offer.fails)}" if offer.chance < 1.0 else ""
    price = f"influence {offer.influence:.2g}, money {offer.treasury:.2g}"
    facts = {
        "card": name, "influence": offer.influence, "money": offer.treasury, "chance": round(offer.chance, 3),
        "works": changes(offer.works), "fails": changes(offer.fails), "if_left": changes(card.left),
        "days": offer.entry.days, "effects": list(offer.effects),
    }  # fmt: skip
    return f"{card.say(offer.entry.title)} ({price}): {'; '.join((*offer.effects, changes_text(offer.works)))}{risk}", facts


def decision(game: Game, decision: OpenDecision) -> Description:
    """Describe a decision that has no card."""
    facts = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
    if decision.kind in ("deal", "keep"):
        deal = game.deal(decision.subject)
        terms = {"giver": deal.giver, "taker": deal.taker, "give": deal.give, "get": deal.get, "million": deal.money}
        question = "Do you accept?" if decision.kind == "deal" else "Do you keep your promise?"
        return f"{deal.text.rstrip('.')}. {question}", {**facts, "deal": terms}
    if decision.kind == "contribute":
        force = [
            {"state": one.state, "troops": round(one.troops), "caveat": one.caveat, "arrives": one.arrives.isoformat()}
            for one in game.contingents(decision.subject)
        ]
        lines = ["{state}: {troops} troops, caveat {caveat}, arriving {arrives}.".format(**one) for one in force]
        return "\n".join([f"You are asked for {decision.value:.0f} troops.", *lines]), {**facts, "contingents": force}
    where = f" ({decision.organisation})" if decision.organisation else ""
    return f"Decide: {display_name(decision.kind)}{where}.", facts


def decision_on_card(game: Game, asked: OpenDecision, card: str) -> Description:
    """Describe a decision and the card that presents it."""
    (text, facts), (terms, more) = cards(game.cabinets[str(asked.state)], card), decision(game, asked)
    return f"{text}\n{terms}" if "contingents" in more else text, {**facts, **more}


def arrangement(label: str) -> Description:
    """Describe a change to a contingent."""
    return str(label), {}


def offer(offer: Offer) -> Description:
    """Describe an offer or a demand."""
    facts = {
        "whom": offer.whom, "give": offer.give, "get": offer.get, "million": offer.money,
        "acceptance": round(offer.acceptance, 3), "gain": round(offer.gain, 3),
    }  # fmt: skip
    effect = f", chance of passing {100 * offer.gain:+.0f} points" if offer.gain else ""
    text = f"{offer.order.kind} ({offer.whom}): {offer.text} for {display_name(offer.get)}"
    return f"{text}; accepted with chance {offer.acceptance:.0%}{effect}", facts


def motion(game: Game, seat: str, serial: int) -> Description:
    """Describe an open motion. The ballots of other players are sealed."""
    seen = game.motion(serial, seat)
    voters = {voter.state: round(voter.yes, 2) for voter in seen.voters if voter.barred is None and voter.state != seat}
    facts = {
        "serial": serial, "organisation": seen.organisation, "matter": seen.matter, "instrument": seen.instrument,
        "proposer": seen.proposer, "target": seen.target, "rule": seen.rule.rule, "chance": round(seen.chance, 3), "yes": voters,
    }  # fmt: skip
    leanings = ", ".join(f"{state} {yes:.0%}" for state, yes in voters.items())
    text = f"{seen.organisation} votes on {seen.words}. Rule: {seen.rule.text}. Chance of passing {seen.chance:.0%}."
    promises = game.promises_on(serial, seat)
    promised = [{"to": one.to, "vote": one.choice} for one in promises]
    lines = [text, f"Chance of a yes: {leanings}.", *(one.warning for one in promises)]
    return " ".join(lines), {"motion": facts, "promised": promised}


def option(order: Order) -> Description:
    """Describe an answer to a decision."""
    return display_name(order.option), {}


def action(action: Action) -> Description:
    """Describe an initiative."""
    return f"{action.label} ({action.price.text})", {"whom": action.order.whom, "price": str(action.price.text)}


def theatre(game: Game, battle: Battle) -> Description:
    """Describe a fight: its locations with the enemy last seen there, and the units of the seat's side."""
    serial, rows = battle.serial, battle.space.world.formations[battle.slot]
    seen, is_enemy = game.theatre(serial), rows["side"] == 1 - battle.side
    if seen is None:
        raise ValueError(f"crisis {serial} has no fight")
    places = [
        {
            "place": place, "name": one.name, "status": one.status, "threatened": place == battle.threatened,
            "enemy": round(float(rows["men"][is_enemy & (rows["stood"] == place)].sum())),
        }
        for place, one in zip(battle.places, seen.places, strict=True)
    ]  # fmt: skip
    units: list[dict[str, Any]] = [
        {"unit": one.row, "owner": one.owner, "men": round(one.men), "place": one.place, "task": one.task}
        for one in seen.formations
        if not is_enemy[one.row]
    ]
    lines = [f"{seen.title}, turn {seen.turn}, {seen.dead:.0f} dead."]
    lines += [
        "{name}: {status}, {enemy} enemy troops".format(**one) + (", attack reported." if one["threatened"] else ".")
        for one in places
    ]
    lines += ["Unit {unit} ({owner}): {men} men at {place}, {task}.".format(**one) for one in units]
    return "\n".join(lines), {"fight": {"crisis": serial, "dead": round(seen.dead), "places": places, "units": units}}


def unit_and_place(order: Order) -> dict[str, int]:
    """Return the unit and the location that a military command names, where it has them."""
    unit, place = divmod(int(order.value), PACKED)
    if order.option in ("guard", "assault", "evacuate"):
        return {"unit": unit, "place": place}
    return {"assign": {"place": place}, "recall": {"unit": unit}}.get(order.option, {})


def command(game: Game, battle: Battle, order: Order, price: int) -> Description:
    """Describe a military command."""
    named, seen = unit_and_place(order), game.theatre(battle.serial)
    parts = [f"unit {named['unit']}:"] if "unit" in named else []
    parts.append(display_name(order.option))
    if "place" in named and seen is not None:
        parts.append(seen.places[battle.places.index(named["place"])].name)
    return f"{' '.join(parts)} (influence {price})", {**named, "influence": price}
