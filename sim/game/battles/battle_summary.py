"""Summarise a finished fight for one of its parties: what became of its locations, and why it ended.

It is read on the following day: a closed theatre's row keeps its last state until another crisis reuses it.
"""

from itertools import pairwise
from typing import NamedTuple

import numpy as np

from sim.game.readings import read_theatre
from sim.game.session import Game
from sim.narration.script import effects_of
from sim.narration.theatres import TheatreView
from sim.rules.compiler import call
from sim.rules.fights.axes import has_lost_capital
from sim.rules.fights.consequences import final_status
from sim.rules.fights.front.peace import has_its_aim
from sim.rules.fights.prospects import SPENT, STALEMATE
from sim.rules.fights.turn import days_of
from sim.rules.orders.troop_orders import side_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import World

ENDS_OF_WILL = ("worn", "heart", "streets", "guarded", "outmatched", "stalled", "enough")
"""Why the challenger gave up: too few men, no will, no streets, every target guarded, outmatched, no town taken, or other."""


STOPPED = ("talks", "quiet", "spent", "lull", "yielded", "aim")
"""Why both sides stopped: a negotiated agreement, months without an attack, or one side out of will or men.

On a front, also a line that stood still, a side that gave up, or an invader that had its objective.
"""


class Last(NamedTuple):
    """The challenger's last target, its reported target (-1 for none) and why it gave up (`ENDS_OF_WILL`)."""

    target: int = -1
    reported: int = -1
    why: str = "enough"


FATES = ("held", "returned", "lost", "given_up", "contested")
"""A location's fate for its original holder: held, captured and returned, captured, ceded or lost with the government, or split
by the front line.
"""


def fate_of(status: int, left: int) -> str:
    """Return a location's fate (`FATES`) from its status at the ceasefire and after the settlement (`theatre.STATUSES`)."""
    if left == words.CONTESTED:
        return "contested"
    if left == words.HELD:
        return "returned" if status == words.LOST else "held"
    return "lost" if status == words.LOST else "given_up"


def fates_of(world: World, slot: int) -> tuple[str, ...]:
    """Return the fate of each location of a closed theatre."""
    places = world.theatre_places[slot]
    there = [place for place in range(words.PLACES) if float(places["worth"][place]) > 0.0]
    return tuple(fate_of(int(places["status"][place]), int(call(final_status, world, slot, place))) for place in there)


class Aftermath(NamedTuple):
    """A finished fight from the viewpoint of one party."""

    state: str
    side: int
    end: str
    """How it ended (`theatre.OUTCOMES`)."""
    seen: TheatreView
    """The final state of the locations and both sides."""
    last: Last = Last()
    fates: tuple[str, ...] = ()
    """Each location's fate (`FATES`). Both the title and the list of locations are derived from it."""
    stopped: str = ""
    """Why both sides stopped (`STOPPED`); "" if one gave up or the end was imposed."""
    attacks: tuple[int, ...] = ()
    """The indices in `seen` of the locations that the player ordered attacked in the last turn."""
    is_front: bool = False
    event: str = ""
    """The title of the scripted event that ended it, or ""."""


def ended_fights(game: Game, since: int) -> list[np.record]:
    """Return the chronicle rows of fight outcomes from event number `since` onwards."""
    return [row for row in game.branch.events[since : game.seen_events] if int(row["kind"]) == kinds.E_OUTCOME]


def aftermath(game: Game, row: np.record, state: str) -> Aftermath | None:
    """Return the aftermath for an outcome event.

    Returns None if the state led neither side, the fight only escalated into a larger one, or its row has been reused.
    """
    slot, place = closed_row(game.space, row), game.names.state(state)
    side = side_of(game.space, slot, place) if slot >= 0 else -1
    if side < 0 or goes_on(game.space.world, row):
        return None
    world = game.space.world
    crisis, ended = int(row["subject"]), int(row["day"])
    event = ending_event(game, row)
    return Aftermath(
        state=state,
        side=side,
        end=words.OUTCOMES[int(row["detail"])],
        seen=read_theatre(game, world, slot, crisis),
        last=last_of(world, slot),
        fates=fates_of(world, slot),
        stopped="" if event else stopped_by(world, slot, ended),
        is_front=bool(world.theatres["is_front"][slot]),
        event=event,
        attacks=last_attacks(game, slot, crisis, state, ended),
    )  # fmt: skip


def ending_event(game: Game, outcome: np.record) -> str:
    """Return the title of the scripted event that ended a crisis before its fight had an outcome, or ""."""
    rows = [row for row in game.branch.events if row["day"] >= outcome["day"] - 1 and row["serial"] < outcome["serial"]]
    for cause, end in pairwise(rows):
        if (cause["kind"], end["kind"], end["subject"]) == (kinds.E_HAPPENED, kinds.E_CRISIS_ENDED, outcome["subject"]):
            event = int(cause["subject"])
            if event < len(game.names.events) and {"end_crisis", "if end_crisis"} & effects_of(game.scenario, game.names)[event]:
                return game.names.title(event) or ""
    return ""


def goes_on(world: World, row: np.record) -> bool:
    """Return whether the parties are already fighting again, as when a border clash becomes an invasion."""
    crises = world.crises
    is_open = (crises["stage"] == kinds.CRISIS_OPEN) & (crises["opened"] >= row["day"] - 1) & (row["whom"] >= 0)
    return bool((is_open & (crises["target"] == row["who"]) & (crises["aggressor"] == row["whom"])).any())


def last_of(world: World, slot: int) -> Last:
    """Return the challenger's last action and why it gave up, from a closed theatre's row."""
    theatre, side = world.theatres[slot], world.theatre_sides[slot, words.CHALLENGER]
    aim = words.AIMS[int(theatre.aim)]
    if float(side.men) < SPENT * float(side.start):
        why = "worn"
    elif float(side.will) < SPENT:
        why = "heart"
    elif theatre.is_front:
        why = "stalled"
    elif aim == "protest":
        why = "guarded" if float(theatre.taken) > 0.0 or int(theatre.against) else "streets"
    else:
        why = "outmatched" if aim == "land" else "enough"
    return Last(int(side.target), int(side.shown), why)


def stopped_by(world: World, slot: int, ended: int) -> str:
    """Return why both sides stopped (`STOPPED`), from a closed theatre's row."""
    theatre, sides = world.theatres[slot], world.theatre_sides[slot]
    was_lived = int(theatre.next_turn) - int(call(days_of, int(theatre.turn) - 1)) == ended
    is_quiet = int(theatre.quiet) >= STALEMATE and (sides["target"] < 0).all()
    if theatre.is_front:
        was_lived = int(theatre.next_step) == ended + 1
        if was_lived and int(theatre.until) >= NEVER and int(theatre.outcome) != words.HELD_OUT:
            return _front_stopped_by(world, slot)
    if int(theatre.outcome) not in (words.SETTLED, words.FROZEN_LINE) or int(theatre.until) < NEVER or not was_lived:
        return ""
    if (sides["will"] < SPENT).any() or (sides["men"] < SPENT * sides["start"]).any():
        return "spent"
    return "quiet" if is_quiet else "talks"


def _front_stopped_by(world: World, slot: int) -> str:
    """Return which condition of `front_verdict` held."""
    theatre, courses = world.theatres[slot], world.theatre_sides["course"][slot]
    if (courses == words.YIELDS).any():
        return "yielded"
    if int(theatre.offer) == words.BOTH_OFFER:
        return "talks"
    if call(has_its_aim, world, slot) or call(has_lost_capital, world, slot):
        return "aim"
    is_agreed = theatre.has_ceasefire or int(theatre.offer) >> words.CHALLENGER
    return "talks" if is_agreed and (courses[words.HOLDER] == words.OFFERS or int(theatre.offer) & 1) else "lull"


def last_attacks(game: Game, slot: int, crisis: int, state: str, ended: int) -> tuple[int, ...]:
    """Return the indices in `seen` of the locations that the player ordered attacked in the last turn."""
    worths = game.space.world.theatre_places["worth"][slot]
    places = [place for place in range(words.PLACES) if float(worths[place]) > 0.0]
    found = [
        places.index(int(entry["value"]) % words.PACKED) for entry in game.branch.orders_on(ended)
        if entry["kind"] == "command" and entry["option"] == "assault"
        and (entry["state"], entry["subject"], entry["by"]) == (state, crisis, "person")
    ]  # fmt: skip
    return tuple(dict.fromkeys(found))


def closed_row(space: StateBuffer, event: np.record) -> int:
    """Return the theatre row of an outcome event, or -1 if another crisis has reused it."""
    rows, sides = space.world.theatres, space.world.theatre_sides["state"]
    same = (rows["crisis"] == 0) & (rows["outcome"] == event["detail"]) & (rows["dead"] + rows["civilians"] == event["value"])
    same &= (sides[:, words.HOLDER] == event["who"]) & (sides[:, words.CHALLENGER] == event["whom"]) & (rows["opened"] > 0)
    found = np.flatnonzero(same)
    return int(found[np.argmax(rows["opened"][found])]) if len(found) else -1
