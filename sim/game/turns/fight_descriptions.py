"""A turn of a fight and its orders as plain text and as data, limited to what the battle screen shows."""

from typing import Any

from sim.game.battles.battle import MATTERS, Battle
from sim.game.session import Game
from sim.game.turns.questions import Description
from sim.orders.order import Order
from sim.orders.troop_orders import free_orders
from sim.report.names import display_name
from sim.report.theatres import TheatreView
from sim.vocab import theatre as words

COMMANDS = {
    "talks": "offer talks, and make no attacks meanwhile",
    "reinforce": "call up {men:,.0f} reserves",
    "assign": "send a brigade from the barracks to {place}",
    "recall": "unit {unit} leaves the fight and rejoins the reserve",
    "withdraw": "bring your contingent home",
    "guard": "unit {unit} guards {place}",
    "assault": "unit {unit} attacks {place}",
    "evacuate": "unit {unit} evacuates people from {place}",
}
ENDS = {
    "held": "the defender holds", "settled": "a settlement", "frozen_line": "a frozen front line",
    "territory_lost": "the defender loses territory", "government_fallen": "the defender's government falls",
    "running": "no end in sight",
}  # fmt: skip
RARE = 0.02
"""Ends with a lower chance are not listed."""


def theatre_of(game: Game, battle: Battle) -> TheatreView:
    """Return the view of a battle's theatre. Raises ValueError if its crisis has none."""
    seen = game.theatre(battle.serial)
    if seen is None:
        raise ValueError(f"crisis {battle.serial} has no fight")
    return seen


def status_of(status: str, side: int) -> str:
    """Return who controls a location, from the point of view of a side."""
    if status == "contested":
        return status
    return "yours" if (status == "held") == (side == words.HOLDER) else "the enemy's"


def orders_today(game: Game, battle: Battle) -> list[Order]:
    """Return the commands that the seat's player has given in a fight today."""
    today = (entry for entry in game.course.orders_on(game.day) if entry["kind"] == "command" and entry["by"] == "person")
    own = (entry for entry in today if (entry["state"], entry["subject"]) == (battle.state, battle.serial))
    return [battle.order(entry["option"], entry["value"]) for entry in own]


def theatre(game: Game, battle: Battle) -> Description:
    """Describe a fight's positions and, before the first order of a turn, the staff's forecast and advice."""
    text, facts, _ = positions(game, battle)
    if facts["orders"]:  # the advice takes thousands of rollouts, so it is given once a turn
        return Description(text, {"fight": facts})
    staff = staff_report(battle)
    return Description(f"{text}\n{staff.text}", {"fight": {**facts, **staff.facts}}, text)


def positions(game: Game, battle: Battle) -> Description:
    """Describe a fight's locations with the enemy last seen there, and the units of the seat's side."""
    seen, rows = theatre_of(game, battle), battle.space.world.formations[battle.slot]
    is_enemy = rows["side"] == 1 - battle.side
    places = [
        {
            "place": place, "name": one.name, "status": status_of(one.status, battle.side),
            "threatened": place == battle.threatened,
            "enemy": round(float(rows["men"][is_enemy & (rows["stood"] == place)].sum())),
        }
        for place, one in zip(battle.places, seen.places, strict=True)
    ]  # fmt: skip
    units: list[dict[str, Any]] = [
        {"unit": one.row, "owner": one.owner, "men": round(one.men), "place": one.place, "task": one.task}
        for one in seen.formations
        if not is_enemy[one.row]
    ]
    free, defends = max(0, free_orders(game.space, battle.slot, battle.place)), battle.side == words.HOLDER
    lines = [
        f"Fight{f' ({seen.title})' if seen.title else ''}: you {'defend' if defends else 'attack'}, "
        f"against {seen.sides[1 - battle.side].name}. Turn {seen.turn + 1}, {seen.dead:,.0f} dead so far."
    ]
    if seen.standoff is not None:
        lines.append(f"Standoff: {seen.standoff.text}. Nobody fights meanwhile, unless a side orders an assault.")
    lines += [
        "Location {place}, {name}: {status}, {enemy:,} enemy troops".format(**one)
        + (", reported to be the enemy's next target." if one["threatened"] else ".")
        for one in places
    ]
    lines += ["Unit {unit} ({owner}): {men:,} troops; its commanders' plan: {task}, {place}.".format(**one) for one in units]
    given = orders_today(game, battle)
    lines += [f"Your orders in this turn, which replace those plans: {', '.join(map(command_id, given))}."] if given else []
    lines.append(f"Free orders left in this turn: {free}. Orders take effect when you pass.")
    facts = {
        "crisis": battle.serial, "defends": defends, "dead": round(seen.dead), "places": places, "units": units,
        "orders": [*map(command_id, given)], "free_orders": free, "standoff": seen.standoff and seen.standoff.awaits,
    }  # fmt: skip
    return Description("\n".join(lines), facts)


def staff_report(battle: Battle) -> Description:
    """Describe how the fight is expected to end under the commanders' plan, and the order that the staff advises."""
    ends = {end: round(one.value, 2) for end, one in battle.outlook().ends.items() if one.value >= RARE}
    best, gain = battle.best()
    advice = command_id(best) if best is not None and gain >= MATTERS else None
    forecast = ", ".join(f"{ENDS[end]} {chance:.0%}" for end, chance in sorted(ends.items(), key=lambda end: -end[1]))
    return Description(f"Forecast: {forecast}. The staff advises {advice or 'no change'}.", {"ends": ends, "advice": advice})


def unit_and_place(order: Order) -> dict[str, int]:
    """Return the unit and the location that a military command names, where it has them."""
    unit, place = divmod(int(order.value), words.PACKED)
    if order.option in ("guard", "assault", "evacuate"):
        return {"unit": unit, "place": place}
    return {"assign": {"place": place}, "recall": {"unit": unit}}.get(order.option, {})


def command_id(order: Order) -> str:
    """Return the id of a military command: its option, then its unit and location where it has them."""
    return ":".join([order.option, *map(str, unit_and_place(order).values())])


def command(game: Game, battle: Battle, order: Order, price: int) -> Description:
    """Describe a military command."""
    named = unit_and_place(order)
    place = theatre_of(game, battle).places[battle.places.index(named["place"])].name if "place" in named else ""
    text = COMMANDS.get(order.option, display_name(order.option)).format(unit=named.get("unit"), place=place, men=order.value)
    return Description(text + (f" (costs {price} influence)" if price else ""), {**named, "influence": price})
