"""Fights, contingents and an attacker's reaction as plain text and as data, from the seat's view (`sim.game.view.fights`)."""

from datetime import date

from sim.game.core.command_prices import price_of_commands
from sim.game.turns.questions import Description, Facts
from sim.game.view.battlefield import Battlefield, advised_order, likely_ends
from sim.game.view.fights import CAVEAT_TITLES, Fights
from sim.narration.standoffs import REACTION_MEANINGS, REACTIONS
from sim.rules.fights.turn import REFUSED_OFFER
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.vocab import theatre as words
from sim.utils.language.messages import Message, join_messages
from sim.utils.language.translation import format_number, translate, translate_message

COMMANDS = {
    "talks": Message("offer talks, and make no attacks meanwhile"),
    "fight_forward": Message("fight forward: meet the enemy on the line, and counter-attack where the odds allow"),
    "fall_back": Message("fall back: give up ground behind a rearguard, save the army and fortify a town"),
    "reinforce": Message("call up {men} reserves"),
    "assign": Message("send a brigade from the barracks to {place}"),
    "recall": Message("unit {unit} leaves the fight and rejoins the reserve"),
    "withdraw": Message("bring your contingent home"),
    "guard": Message("unit {unit} guards {place}"),
    "assault": Message("unit {unit} attacks {place}"),
    "evacuate": Message("unit {unit} evacuates people from {place}"),
}
COSTS = {
    "influence": Message("{:g} influence"), "office": Message("{:g} office"), "morale": Message("{:g} morale"),
    "readiness": Message("{:g} readiness at home"), "reputation": Message("{:g} reputation"),
}  # fmt: skip
STATUSES = (Message("the enemy's"), Message("contested", context="location"), Message("yours", context="location"))
"""Who controls a location, by its status for the seat. The English texts are also values of the data."""
ARRANGEMENTS = {
    "no_caveat": Message("let your troops take any task"), "guard_only": Message("forbid your troops to attack"),
    "no_combat": Message("keep your troops out of combat"), "offer_lift": Message("offer to fly the troops of {whom}"),
    "withdraw_lift": Message("withdraw the offer to fly the troops of {whom}"), "unit": Message("choose what to send: {label}"),
}  # fmt: skip


def describe_fight(field: Battlefield) -> Description:
    """Describe a fight's positions and, before the first order of a turn, the staff's forecast and advice."""
    text, facts, _ = describe_positions(field)
    if field.given:  # the advice takes thousands of rollouts, so it is given once a turn
        return Description(text, {"fight": facts})
    outlook, order = field.battle.outlook(), advised_order(field.battle.best())
    ends, advice = {end: outlook.ends[end].value for end in likely_ends(outlook)}, order and command_id(order)
    chances = "; ".join(f"{field.end_title(outlook, end)} ({chance:.0%})" for end, chance in ends.items())
    report = [Message("Forecast: {}. Further deaths expected: {:,.0f}.", chances, outlook.dead)]
    report += [field.assumption] if field.assumption else []
    report.append(Message("The staff advises {}.", advice) if advice else Message("The staff advises no change."))
    staff = {"ends": {end: round(ends[end], 2) for end in words.OUTCOMES if end in ends}, "advice": advice}
    sentences = translate_message(join_messages(" ", report), field.battle.names.language)
    return Description(f"{text}\n{sentences}", {"fight": {**facts, **staff}}, text)


def describe_positions(field: Battlefield) -> Description:
    """Describe a fight's locations with the enemy last seen there, and the units of the seat's side."""
    names, theatre = field.battle.names, field.theatre
    title = Message("Fight ({})", theatre.title) if theatre.title else Message("Fight")
    role = Message("{}: you attack, against {}.") if field.is_challenger else Message("{}: you defend, against {}.")
    turn = Message("Turn {}, {:,.0f} dead so far.", theatre.turn + 1, field.dead)
    lines = [join_messages(" ", (role.fill(title, theatre.sides[1 - field.battle.side].name), turn)), field.morale]
    lines += [field.plan] if field.plan else []
    if theatre.standoff is not None:
        lines.append(Message("Standoff: {}. Nobody fights meanwhile, unless a side orders an assault.", theatre.standoff.text))
    places, units, given = [], [], [*map(command_id, field.given)]
    for place, location in field.locations.items():
        name, status, enemy = field.location_name(place), STATUSES[location.status], round(location.enemies)
        places.append({"place": place, "name": name, "status": str(status), "threatened": place == field.target, "enemy": enemy})
        warning = Message(", reported to be the enemy's next target") if place == field.target else ""
        lines.append(Message("Location {}, {}: {}, {:,} enemy troops{}.", place, name, status, enemy, warning))
    for unit in field.units:
        owner, place = names.text("states", names.state(unit.state)) if unit.state else "", field.location_name(unit.place)
        units.append({"unit": unit.row, "owner": owner, "men": round(unit.men), "place": place, "task": unit.task})
        name = owner or field.unit_name(unit.row)
        units[-1]["has_arrived"] = unit.arrives == 0
        if unit.arrives > 0:
            lines.append(Message("Unit {} ({}): {:,.0f} troops, still on their way.", unit.row, name, unit.men))
        else:
            lines.append(Message("Unit {} ({}): {:,.0f} troops; its plan: {}, {}.", unit.row, name, unit.men, unit.task, place))
    lines += [Message("Your orders in this turn, which replace those plans: {}.", ", ".join(given))] if given else []
    lines.append(Message("Free orders left in this turn: {}. Orders take effect when you pass.", field.free_orders))
    facts = {
        "crisis": field.battle.serial, "defends": not field.is_challenger, "dead": round(field.dead), "places": places,
        "units": units, "orders": given, "free_orders": field.free_orders,
        "standoff": theatre.standoff and theatre.standoff.awaits,
    }  # fmt: skip
    return Description(translate_message(join_messages("\n", lines), names.language), facts)


def unit_and_place(order: Order) -> dict[str, int]:
    """Return the unit and the location that a military command names, where it has them."""
    unit, place = divmod(int(order.value), words.PACKED)
    if order.option in words.FORMATION_TASKS:
        return {"unit": unit, "place": place}
    return {"assign": {"place": place}, "recall": {"unit": unit}}.get(order.option, {})


def command_id(order: Order) -> str:
    """Return the id of a military command: its option, then its unit and location where it has them."""
    return ":".join([order.option, *map(str, unit_and_place(order).values())])


def command_facts(order: Order, price: int) -> Facts:
    """Return the unit, the location and the price in influence of a military command."""
    return {**unit_and_place(order), "influence": price}


def describe_command(field: Battlefield, order: Order, price: int) -> Description:
    """Describe a military command with its whole price, of which `price` is the influence."""
    battle, facts, language = field.battle, {**command_facts(order, price)}, field.battle.names.language
    place, men = field.location_name(facts["place"]) if "place" in facts else "", format_number(order.value, language)
    text = translate(COMMANDS[order.option], language, unit=facts.get("unit"), place=place, men=men)
    if order.option not in words.FORMATION_TASKS:  # these are many, and cost only influence
        points = price_of_commands(battle.space, battle.setting, battle.names, (order,), battle.side)._asdict()
        facts |= {name: round(cost, 1) for name, cost in points.items() if round(cost, 1) > 0.0}
    costs = [label.fill(float(facts[name])) for name, label in COSTS.items() if facts.get(name)]
    notes = [Message("costs {}", join_messages(", ", costs))] if costs else []
    if order.option == "talks":
        notes.append(Message("a refusal moves {:.0f} morale from you to the enemy", 100 * REFUSED_OFFER))
    elif order.option == "withdraw":
        notes.append(Message("your host no longer owes you for these troops"))
    elif order.option == "recall" and battle.side == words.HOLDER and battle.serial in battle.space.world.main_fight["crisis"]:
        notes.append(Message("its troops count as lost to your army"))
    return Description(f"{text} ({translate_message(join_messages('; ', notes), language)})" if notes else text, facts)


def describe_request(fights: Fights, request: OpenDecision) -> Description:
    """Describe a request for troops, with every member's contingent."""
    names, force = fights.game.names, fights.contingents(request.subject)
    lines = [
        Message("You are asked for {:,.0f} troops, which cost money and readiness while they are away.", request.value),
        Message("If all send theirs:"),
    ]
    for one in force:
        journey = fights.describe_journey(one, date.isoformat)
        lines.append(Message("{}: {:,.0f} troops. {}. {}", one.state, one.troops, CAVEAT_TITLES[one.caveat], journey))
    facts = [
        {"state": one.state, "troops": round(one.troops), "caveat": one.caveat, "arrives": one.arrives.isoformat()}
        for one in force
    ]
    return Description(translate_message(join_messages("\n", lines), names.language), {"contingents": facts})


def describe_arrangement(fights: Fights, order: Order, label: str) -> Description:
    """Describe a change to a contingent. For a choice of unit, `label` is its name."""
    names = fights.game.names
    whom = names.text("states", names.state(order.whom or order.state))
    change = translate(ARRANGEMENTS[order.option], names.language, whom=whom, label=label)
    return Description(translate("before you answer, {change}", names.language, change=change), {})


def describe_reaction(fights: Fights, decision: OpenDecision) -> Description:
    """Describe what an attacker faces after a council's answer."""
    relief, language = fights.relief(decision.subject), fights.game.names.language
    text = translate("The state that you attack has its answer: {relief}. What do you do?", language, relief=relief.text)
    return Description(text, {"reaction": {"troops": round(relief.troops), "days_away": relief.days_away}})


def describe_reaction_option(option: str, language: str) -> Description:
    """Describe one of an attacker's reactions."""
    return Description(translate_message(join_messages(": ", (REACTIONS[option], REACTION_MEANINGS[option])), language), {})
