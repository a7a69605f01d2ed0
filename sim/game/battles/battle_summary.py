"""Summarise a finished fight for one of its parties: territory, casualties and what each ally did.

It is read on the following day: a closed theatre's row keeps its last state until another crisis reuses it.
"""

from typing import NamedTuple

import numpy as np

from sim.compiler import call
from sim.game.cards.vote_feedback import is_on_help
from sim.game.session import Game
from sim.orders.troop_orders import side_of
from sim.report.ruling_view import RulingView
from sim.report.theatres import TheatreView, seen_theatre
from sim.theatre.consequences import count_fled, final_status
from sim.theatre.outcome import SPENT
from sim.theatre.prospects import STALEMATE
from sim.theatre.turn import days_of
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER
from sim.world.buffer import StateBuffer
from sim.world.layout import World

PARTS = ("came", "late", "aid", "stayed", "against", "abstained", "words", "aye", "unheard", "unasked")
"""An ally's contribution, greatest first: troops in time, troops still in transit, aid, refused to send troops, voted against,
abstained, supported only words, voted yes but was asked for nothing, did not vote, was never asked.
"""

BY_VOTE = {"yes": "aye", "no": "against", "abstain": "abstained"}


class Ally(NamedTuple):
    """One member's contribution. `men` and `day` are its troops and their arrival day, or 0 if it sent none."""

    state: str
    part: str
    men: float = 0.0
    day: int = 0


ENDS_OF_WILL = ("worn", "heart", "streets", "guarded", "outmatched", "enough")
"""Why the challenger gave up: too few men, no will, no streets held, police guarding every target, outmatched, or other."""


STOPPED = ("talks", "quiet", "spent")
"""Why both sides stopped: a negotiated agreement, months without an attack, or one side out of will or men."""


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

    crisis: int
    state: str
    side: int
    end: str
    """How it ended (`theatre.OUTCOMES`)."""
    began: int
    ended: int
    seen: TheatreView
    """The final state of the locations and both sides."""
    civilians: int
    fighters: int
    guests: int
    """Deaths among civilians, the fighters of both sides and alliance troops, respectively."""
    lost: int
    """The killed and wounded on the state's own side."""
    fled: int
    """The number of displaced people."""
    land: tuple[str, ...]
    """The territories that changed hands."""
    asked: bool
    """Whether the target state appealed to its alliance for more than words."""
    allies: tuple[Ally, ...]
    staying: int
    """Alliance troops in the country or in transit to it."""
    home: int = 0
    """The change in the home meter since the fight began; 0 in a game without cards."""
    last: Last = Last()
    fates: tuple[str, ...] = ()
    """Each location's fate (`FATES`). Both the title and the list of locations are derived from it."""
    stopped: str = ""
    """Why both sides stopped (`STOPPED`); "" if one gave up or the end was imposed."""
    attacks: tuple[int, ...] = ()
    """The indices in `seen` of the locations that the player ordered attacked in the last turn."""
    before: TheatreView | None = None
    """The theatre as the government saw it when giving its last orders; None if it was not in command."""

    @property
    def days(self) -> int:
        """The duration in days, at least 1."""
        return max(1, self.ended - self.began)

    @property
    def dead(self) -> int:
        """The total number of deaths."""
        return self.civilians + self.fighters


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
    theatre, target = world.theatres[slot], int(row["who"])
    crisis, opened, ended = int(row["subject"]), int(theatre.opened), int(row["day"])
    since = [event for event in game.events if event.day >= opened]
    taken = [event.subject for event in since if event.kind == "land changed hands" and event.day == ended]
    return Aftermath(
        crisis=crisis,
        state=state,
        side=side,
        end=words.OUTCOMES[int(row["detail"])],
        began=opened,
        ended=ended,
        seen=seen_theatre(world, slot, game.names, game.place_names, game.names.language),
        civilians=round(float(theatre.civilians)),
        # must add up to the total shown elsewhere
        fighters=round(float(theatre.dead + theatre.civilians)) - round(float(theatre.civilians)),
        guests=round(float(theatre.own_dead)),
        lost=round(float(world.theatre_sides["lost"][slot, side])),
        fled=round(float(call(count_fled, world, slot))),
        land=tuple(game.names.text("pieces", piece) for piece in dict.fromkeys(taken)),
        asked=any(
            event.kind == "appeal made" and event.who == game.names.states[target] and is_on_help(kinds.INSTRUMENTS[event.detail])
            for event in since
        ),
        allies=allies(game, crisis, target, opened, state),
        staying=guests_of(game, game.names.states[target]),
        home=home_moved(game, state, opened),
        last=last_of(world, slot),
        fates=fates_of(world, slot),
        stopped=stopped_by(world, slot, ended),
        attacks=last_attacks(game, slot, crisis, state, ended),
    )  # fmt: skip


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
    elif aim == "protest":
        why = "guarded" if float(theatre.taken) > 0.0 or int(theatre.against) else "streets"
    else:
        why = "outmatched" if aim == "land" else "enough"
    return Last(int(side.target), int(side.shown), why)


def stopped_by(world: World, slot: int, ended: int) -> str:
    """Return why both sides stopped (`STOPPED`), from a closed theatre's row."""
    theatre, sides = world.theatres[slot], world.theatre_sides[slot]
    was_lived = int(theatre.next_turn) - int(call(days_of, int(theatre.turn) - 1)) == ended
    if int(theatre.outcome) not in (words.SETTLED, words.FROZEN_LINE) or int(theatre.until) < NEVER or not was_lived:
        return ""
    if (sides["will"] < SPENT).any() or (sides["men"] < SPENT * sides["start"]).any():
        return "spent"
    return "quiet" if int(theatre.quiet) >= STALEMATE and (sides["target"] < 0).all() else "talks"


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


def home_moved(game: Game, state: str, since: int) -> int:
    """Return the change of Home since the start of the month of the day `since`."""
    cabinet = game.cabinets.get(state)
    if cabinet is None:
        return 0
    ledger = cabinet.ledger
    before = next((levels for day, levels in reversed(ledger.past) if day <= since), ledger.past[0][1])
    return round(ledger.levels.home) - round(before.home)


def guests_of(game: Game, state: str) -> int:
    """Return the number of allied troops in a country or in transit to it."""
    rows, host = game.space.world.deployments, game.names.state(state)
    here = (rows["serial"] > 0) & (rows["host"] == host) & np.isin(rows["stage"], (kinds.MOVING, kinds.IN_PLACE))
    return round(float(rows["troops"][here & (rows["side"] == 0)].sum()))


def closed_row(space: StateBuffer, event: np.record) -> int:
    """Return the theatre row of an outcome event, or -1 if another crisis has reused it."""
    rows, sides = space.world.theatres, space.world.theatre_sides["state"]
    same = (rows["crisis"] == 0) & (rows["outcome"] == event["detail"]) & (rows["dead"] + rows["civilians"] == event["value"])
    same &= (sides[:, words.HOLDER] == event["who"]) & (sides[:, words.CHALLENGER] == event["whom"]) & (rows["opened"] > 0)
    found = np.flatnonzero(same)
    return int(found[np.argmax(rows["opened"][found])]) if len(found) else -1


def allies(game: Game, crisis: int, target: int, since: int, teller: str) -> tuple[Ally, ...]:
    """Return each member's contribution to a crisis, greatest first, excluding the target and `teller`."""
    host, day = game.names.states[target], game.day
    men: dict[str, float] = {}
    arrived: dict[str, int] = {}
    refused = set()
    for event in game.events:
        if event.day < since or event.whom != host:
            continue
        if event.kind == "force arrived" and event.who is not None:
            men[event.who] = men.get(event.who, 0.0) + event.value
            arrived.setdefault(event.who, event.day)
        elif event.kind == "contribution refused":
            refused.add(event.who)
    coming = on_the_way(game, crisis)
    votes, givers = last_votes(game.rulings, crisis), aided(game.rulings, crisis)
    voted = [one for one in game.rulings if one.crisis == crisis and one.refused is None]
    was_on_words = not any(one.claim or is_on_help(one.instrument) for one in voted)
    has_called = any(event.kind == "appeal made" and event.who == host and event.day >= since for event in game.events)
    found = []
    for state in game.snapshot.members():
        if state in (host, teller):
            continue
        if state in men:
            found.append(Ally(state, "came", men[state], arrived[state]))
        elif state in coming:
            found.append(Ally(state, "late", *coming[state]))
        elif state in refused:
            found.append(Ally(state, "stayed"))
        elif state in givers and votes.get(state) != "no":
            found.append(Ally(state, "aid"))
        elif was_on_words and votes.get(state) == "yes":
            found.append(Ally(state, "words"))
        else:
            found.append(Ally(state, BY_VOTE.get(votes.get(state, ""), "unheard" if has_called else "unasked")))
    return tuple(sorted(found, key=lambda ally: (PARTS.index(ally.part), -ally.men, ally.day or day)))


def on_the_way(game: Game, crisis: int) -> dict[str, tuple[float, int]]:
    """Return (troops, arrival day) by sender for a crisis's contingents that are still in transit."""
    world = game.space.world
    found: dict[str, tuple[float, int]] = {}
    for force in np.flatnonzero(
        (world.deployments["crisis"] == crisis) & (world.deployments["serial"] > 0) & (world.deployments["side"] == 0)
    ):
        for place in np.flatnonzero((world.contingents["answer"][force] == 1) & (world.contingents["troops"][force] > 0.0)):
            lands = int(world.contingents["arrives"][force, place])
            if lands >= game.day:
                found[game.names.states[place]] = float(world.contingents["troops"][force, place]), lands % NEVER
    return found


def aided(rulings: list[RulingView], crisis: int) -> set[str]:
    """Return the states that voted for material aid that was adopted."""
    sent = [one for one in rulings if one.crisis == crisis and one.instrument == "material_aid" and one.verdict == "adopted"]
    return {vote.state for one in sent for vote in one.votes if vote.choice == "yes"}


def last_votes(rulings: list[RulingView], crisis: int) -> dict[str, str]:
    """Return each member's last vote on troops or a ruling in a crisis, or on other help if there was no such vote."""
    found: dict[str, str] = {}
    for ruling in sorted(rulings, key=lambda one: one.matter == "use_of_force"):
        if ruling.crisis == crisis and ruling.refused is None:
            found |= {vote.state: vote.choice for vote in ruling.votes}
    return found
