"""Validate orders to troops in a theatre. The checks do not modify the world state.

A `command` order has the crisis as its subject and the action (`theatre.COMMANDS`) as its option. Its value depends on the
action: ten times the formation plus the location for a task, the number of troops for reserves, the number of days for a mandate
extension, and the location for a new brigade.
"""

from typing import NamedTuple

import numpy as np

from sim.rules.compiler import call
from sim.rules.fights.allied_forces import OF_SEVERAL
from sim.rules.fights.plans import is_in_rear
from sim.rules.orders.edits import Refusal
from sim.rules.orders.prices import open_crisis_index, rows_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.utils.language.messages import Message

LONGEST_STAY = 180
"""Maximum number of days by which one order can extend a mandate."""
BY_MANDATE: dict[int, tuple[int, ...]] = {
    kinds.PEACEKEEPERS: (words.REST, words.GUARD, words.PATROL, words.SEPARATE, words.EVACUATE, words.RELIEF, words.TRAIN),
    kinds.RAPID_REACTION_FORCE: (
        words.REST, words.GUARD, words.PATROL, words.SEPARATE, words.ASSAULT, words.EVACUATE, words.RELIEF, words.TRAIN,
    ),
    kinds.COLLECTIVE_DEFENCE: (words.REST, words.GUARD, words.PATROL, words.ASSAULT),
}  # fmt: skip
"""The tasks that the mandate of each kind of force allows."""
BARRED = ((), (words.ASSAULT,), (words.GUARD, words.PATROL, words.SEPARATE, words.ASSAULT))
"""The tasks that each of `contingents.CAVEATS` forbids."""
STAYS = Message("the garrison cannot leave; allied guards there free its soldiers for the other formations")


def packed(formation: int, place: int) -> float:
    """Return the order value that encodes a formation and a location."""
    return float(words.PACKED * formation + place)


class Aimed(NamedTuple):
    """A decoded order to troops: theatre, option, formation and location."""

    theatre: int
    option: int
    formation: int
    place: int


def theatre_of(space: StateBuffer, serial: int) -> int:
    """Return the theatre index of an open crisis, or -1."""
    place = open_crisis_index(space, serial)
    return int(space.world.crises["theatre"][place]) if place >= 0 else -1


def commands_of(space: StateBuffer, theatre: int, state: int) -> list[int]:
    """Return the formations that a state commands in a theatre: its own that it has sent, and those in a force that it leads."""
    rows = space.world.formations[theatre]
    columns = zip(*(rows[name].tolist() for name in ("men", "owner", "guest", "deployment", "stationed")), strict=True)
    return [
        index
        for index, (men, owner, guest, force, stationed) in enumerate(columns)
        if men > 0.0 and not stationed and (owner == state or (guest and leads(space, force, state)))
    ]


def leads(space: StateBuffer, serial: int, state: int) -> bool:
    """Return whether a state is the leading power of the alliance that sent a force."""
    rows = space.world.deployments
    found = np.flatnonzero((rows["serial"] == serial) & (rows["serial"] > 0) & (rows["organisation"] >= 0))
    return bool(len(found)) and int(space.world.organisations["leading"][int(rows["organisation"][found[0]])]) == state


def check_command(space: StateBuffer, setting: Setting, state: int, serial: int, option: int, value: float) -> Refusal | None:
    """Return a `Refusal` if a state may not give this order in a crisis today, else None."""
    theatre = theatre_of(space, serial)
    if theatre < 0:
        return Refusal(None, "there is no crisis with that number on the map")
    if option == 0:
        return Refusal(None, "no order was chosen")
    if option in (words.LEAD, words.STAFF):
        return check_party(space, theatre, state)
    if option in (words.ORDER_FORWARD, words.ORDER_FALL_BACK):
        return check_plan(space, theatre, state)
    if option == words.STAND:
        return check_party(space, theatre, state) or check_rally(space, theatre, state, value)
    if float(space.world.states["influence"][state]) < 1.0 and costs_influence(space, theatre, state, option):
        return Refusal(None, "this costs influence, and none is left")
    if words.FIRST_TASK <= option <= words.LAST_TASK:
        aimed = Aimed(theatre, option, *divmod(int(value), words.PACKED))
        return check_aim(space, state, aimed, value) or check_task(space, setting, aimed)
    if option == words.REINFORCE:
        return check_reserves(space, theatre, state, value)
    if option == words.TALKS:
        return check_talks(space, theatre, state)
    if option == words.ASSIGN:
        return check_brigade(space, theatre, state, value)
    if option == words.RECALL:
        return check_recall(space, theatre, state, value)
    return check_stay(space, theatre, state, option, value)


def costs_influence(space: StateBuffer, theatre: int, state: int, option: int) -> bool:
    """Return whether an order costs an influence point. A new brigade always does, as does each order beyond two per turn."""
    return option == words.ASSIGN or free_orders(space, theatre, state) <= 0


def free_orders(space: StateBuffer, theatre: int, state: int) -> int:
    """Return how many free orders a state has left this turn."""
    rows, serial = space.world.decisions, int(space.world.theatres["crisis"][theatre])
    waiting = rows_of(space, kinds.COMMAND) & (rows["state"] == state) & (rows["subject"] == serial)
    waiting &= rows["option"] < words.LEAD  # choosing who commands does not count as an order
    return words.FREE_COMMANDS - int(space.world.theatres["commands"][theatre]) - int(waiting.sum())


def check_aim(space: StateBuffer, state: int, aimed: Aimed, value: float) -> Refusal | None:
    """Refuse a formation that the state does not command or that has not arrived, and an unknown location."""
    if value != packed(aimed.formation, aimed.place) or not 0 <= aimed.formation < words.FORMATIONS:
        return Refusal(None, Message("{:g} does not identify a formation and a location", value))
    if aimed.formation not in commands_of(space, aimed.theatre, state):
        return Refusal(None, "this formation is not under this state's command")
    if aimed.place >= words.PLACES or float(space.world.theatre_places["worth"][aimed.theatre, aimed.place]) <= 0.0:
        return Refusal(None, "there is no such location in this crisis")
    if int(space.world.formations["arrives"][aimed.theatre, aimed.formation]) > int(space.world.now["day"][0]):
        return Refusal(None, "these troops are still on their way")
    return None


def check_task(space: StateBuffer, setting: Setting, aimed: Aimed) -> Refusal | None:
    """Refuse a task that the mandate forbids, that the troops are too tired for, or that does not fit the location."""
    formation = space.world.formations[aimed.theatre, aimed.formation]
    task, status = aimed.option - words.FIRST_TASK, int(space.world.theatre_places["status"][aimed.theatre, aimed.place])
    if formation["guest"]:
        instrument = instrument_of(space, int(formation["deployment"]))
        if task not in BY_MANDATE.get(instrument, ()):
            name = kinds.INSTRUMENTS[instrument].replace("_", " ")
            return Refusal(None, Message("the mandate of {} does not allow this", name))
        if task in BARRED[formation["caveat"]]:
            return Refusal(None, "their government's caveat does not allow this")
    elif task in (words.SEPARATE, words.TRAIN):
        return Refusal(None, "a party to the fight cannot do that")
    elif is_bound(space, aimed.theatre, aimed.formation) and (task == words.ASSAULT or aimed.place != formation["place"]):
        return Refusal(None, STAYS)
    ours = words.LOST if formation["side"] == words.CHALLENGER else words.HELD
    if task == words.ASSAULT:
        if status == ours:
            return Refusal(None, "we already hold this location")
        if formation["side"] != words.CHALLENGER and call(is_in_rear, space.world, aimed.theatre, aimed.place):
            return Refusal(None, "this location is behind enemy lines: take the locations in front of it first")
        is_tired = formation["ready"] < float(setting.parameters["assault_ready"][0])
        if is_tired and not space.world.theatres["is_front"][aimed.theatre]:  # there, tired troops only fight worse
            return Refusal(None, "these troops are too tired to attack")
    elif status == words.HELD - ours and formation["side"] != words.BETWEEN:
        return Refusal(None, "this location is lost: it can only be attacked")
    return None


def is_bound(space: StateBuffer, theatre: int, formation: int) -> bool:
    """Return whether a formation is a party's garrison."""
    row = space.world.formations[theatre, formation]
    return bool(row["garrison"] and not row["guest"])


def instrument_of(space: StateBuffer, serial: int) -> int:
    """Return the instrument of the deployment with this serial."""
    rows = space.world.deployments
    found = np.flatnonzero(rows["serial"] == serial)
    return int(rows["instrument"][found[0]]) if len(found) else kinds.NO_INSTRUMENT


def side_of(space: StateBuffer, theatre: int, state: int) -> int:
    """Return the side that a state leads: 0 for the holder, 1 for the challenger, -1 for neither."""
    leaders = space.world.theatre_sides["state"][theatre].tolist()
    return leaders.index(state) if state in leaders else -1


def side_seen_by(space: StateBuffer, slot: int, state: int) -> int:
    """Return the side whose plans a state knows: the one that it leads or has troops with, else the holder's."""
    led, mine = side_of(space, slot, state), commands_of(space, slot, state)
    if led >= 0:
        return led
    return int(mine != [] and space.world.formations["side"][slot, mine[0]] == words.CHALLENGER)


def check_reserves(space: StateBuffer, theatre: int, state: int, men: float) -> Refusal | None:
    """Refuse reinforcement by a state that leads neither side, or beyond its reserves."""
    side = side_of(space, theatre, state)
    if side < 0:
        return Refusal(None, "only the parties have reserves here; others send a force through their alliance")
    left = float(space.world.theatre_sides["reserve"][theatre, side])
    if left < 1.0:
        return Refusal(None, "no reserves are left")
    if not 0.0 < men <= left:
        return Refusal(None, Message("between 1 and {:,.0f} reservists can be sent, not {:,.0f}", left, men))
    return None


def check_party(space: StateBuffer, theatre: int, state: int) -> Refusal | None:
    """Refuse a state that neither leads a side nor commands troops in the theatre."""
    if side_of(space, theatre, state) < 0 and not commands_of(space, theatre, state):
        return Refusal(None, "this state has no troops here")
    return None


def check_plan(space: StateBuffer, theatre: int, state: int) -> Refusal | None:
    """Refuse a plan from anybody but the defender of a front."""
    if not space.world.theatres["is_front"][theatre] or side_of(space, theatre, state) != words.HOLDER:
        return Refusal(None, "only the defender of a front can choose a plan")
    return None


def check_rally(space: StateBuffer, theatre: int, state: int, value: float) -> Refusal | None:
    """Refuse a fallback to an unknown or lost location."""
    if value == 0.0:
        return None
    if value != int(value) or not 1 <= value <= words.PLACES:
        return Refusal(None, "there is no such location in this crisis")
    place = space.world.theatre_places[theatre, int(value) - 1]
    if float(place.worth) <= 0.0:
        return Refusal(None, "there is no such location in this crisis")
    if int(place.status) == (words.HELD if side_of(space, theatre, state) == words.CHALLENGER else words.LOST):
        return Refusal(None, "this location is lost: it can only be attacked")
    return None


def check_brigade(space: StateBuffer, theatre: int, state: int, place: float) -> Refusal | None:
    """Refuse a new brigade if the state leads neither side, the location is unknown or lost, or none is available."""
    side, places = side_of(space, theatre, state), space.world.theatre_places[theatre]
    if side < 0:
        return Refusal(None, "the council's mandate limits how many troops we may send")
    if place != int(place) or not 0 <= place < words.PLACES or float(places["worth"][int(place)]) <= 0.0:
        return Refusal(None, "there is no such location in this crisis")
    if int(places["status"][int(place)]) == (words.HELD if side == words.CHALLENGER else words.LOST):
        return Refusal(None, "this location is lost: it can only be attacked")
    rows = space.world.formations[theatre, words.FIRST[2] : words.BRIGADES]
    if not ((rows["men"] == 0.0) & (rows["deployment"] == 0)).any():
        return Refusal(None, "more troops cannot be supplied here")
    if (
        float(space.world.theatre_sides["reserve"][theatre, side]) < 1.0
        or float(space.world.states["active_military"][state]) < 1.0
    ):
        return Refusal(None, "no reserves are left")
    return None


def check_recall(space: StateBuffer, theatre: int, state: int, value: float) -> Refusal | None:
    """Refuse to recall allied troops, a defender's garrison, or its last formation after this turn's other recalls.

    An attacker may recall everything, including a garrison, which ends the conflict.
    """
    formation, place = divmod(int(value), words.PACKED)
    if value != packed(formation, place) or formation not in commands_of(space, theatre, state):
        return Refusal(None, "this formation is not under this state's command")
    rows, is_attacker = space.world.formations[theatre], side_of(space, theatre, state) == words.CHALLENGER
    if is_bound(space, theatre, formation) and not is_attacker:
        return Refusal(None, STAYS)
    if int(rows["guest"][formation]):
        return Refusal(None, "only the state that sent these troops can withdraw them")
    mine = (rows["owner"] == state) & (rows["guest"] == 0) & (rows["men"] > 0.0)
    given = space.world.decisions[rows_of(space, kinds.COMMAND)]
    given = given[(given["subject"] == space.world.theatres["crisis"][theatre]) & (given["option"] == words.RECALL)]
    leaving = {formation, *(given["value"] // words.PACKED)}
    if leaving.issuperset(np.flatnonzero(mine)) and not is_attacker:
        return Refusal(None, "these are our last troops: withdrawing them would end the fight")
    return None


def check_talks(space: StateBuffer, theatre: int, state: int) -> Refusal | None:
    """Refuse an offer of talks by a third party, a side's second offer in one turn, or an offer while an assault is ordered."""
    if side_of(space, theatre, state) < 0:
        return Refusal(None, "only the parties to a fight can offer talks")
    if int(space.world.theatres["offer"][theatre]) >> side_of(space, theatre, state) & 1:
        return Refusal(None, "talks have already been offered this turn")
    own, rows, serial = space.world.formations[theatre], space.world.decisions, int(space.world.theatres["crisis"][theatre])
    standing = (own["owner"] == state) & (own["men"] > 0.0) & (own["ordered"] > 0) & (own["task"] == words.ASSAULT)
    waiting = rows_of(space, kinds.COMMAND) & (rows["state"] == state) & (rows["subject"] == serial)
    if standing.any() or (waiting & (rows["option"] == words.FIRST_TASK + words.ASSAULT)).any():
        return Refusal(None, "talks cannot be offered while an attack is ordered")
    return None


def check_stay(space: StateBuffer, theatre: int, state: int, option: int, days: float) -> Refusal | None:
    """Refuse a withdrawal or extension without troops in the theatre. Only the leading power may extend a mandate."""
    guests = space.world.formations[theatre, words.FIRST[2] :]
    forces = space.world.deployments["serial"][space.world.contingents["troops"][:, state] > 0.0]
    is_pooled = (guests["owner"] == OF_SEVERAL) & np.isin(guests["deployment"], forces[forces > 0])
    if not (((guests["owner"] == state) | is_pooled) & (guests["men"] > 0)).any():
        return Refusal(None, "this state has no troops here")
    if option == words.WITHDRAW:
        return None
    serials = {int(guest.deployment) for guest in guests if int(guest.owner) == state}
    if not any(leads(space, serial, state) for serial in serials):
        return Refusal(None, "the leading power of the alliance decides how long the force stays")
    if not 1 <= days <= LONGEST_STAY:
        return Refusal(None, Message("a mandate can be extended by 1 to {} days, not by {:g}", LONGEST_STAY, days))
    return None
