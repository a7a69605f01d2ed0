"""A state's history in this game as card conditions see it: appeals, allies' help and deaths."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

import numpy as np

from sim.game.cards.catalog import IN_TROUBLE, hottest
from sim.game.core.position import GamePosition
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.facts import status_in_fight
from sim.rules.world.layout import World
from sim.scenario.models.places import place_number

OUT = (kinds.E_LEFT, kinds.E_NOT_RENEWED, kinds.E_EXPELLED)
"""The events that end a membership."""
RELEVANT = frozenset((*OUT, kinds.E_APPEAL, kinds.E_ANSWERED, kinds.E_ARRIVED, kinds.E_OUTCOME))
"""The events that card conditions read."""
GIVEN_UP = (words.TERRITORY_LOST, words.GOVERNMENT_FALLEN)
"""The outcomes that are a defeat for the holder."""
FELT = 70
"""Days for which a finished fight counts as recent: two or three monthly deals."""
HARD = 30
"""The deaths from which cards refer to a fight (a judgement)."""


class Past(NamedTuple):
    """What has happened to a country since the first day of a game."""

    called: bool
    """Whether it has asked for troops."""
    came: frozenset[str]
    """The states whose troops have come to its aid."""
    dead: int
    """The deaths in its fights."""
    member: bool = True
    """Whether it is currently a member or signatory of the alliance in focus."""
    left: bool = False
    """Whether it has left that alliance, and is not back."""
    fight: str = ""
    """The status of a current or recent fight at home: "on", "lost" or "held", or else ""."""
    lost: bool = False
    """Whether it has given up land or power in a fight."""
    sent: frozenset[str] = frozenset()
    """States to which its own troops have gone."""
    guests: bool = False
    """Whether allied troops are currently in the country."""
    refused: bool = False
    """Whether its latest appeal for troops was refused, and none have come since it was made."""


class History:
    """Keeps the events of a branch that concern one state, so that each is read once."""

    def __init__(self, game: GamePosition, state_index: int) -> None:
        """Start with no events."""
        self.game, self.state_index, self.branch, self.read = game, state_index, game.branch, 0
        self.rows: list[np.record] = []

    def read_past(self) -> Past:
        """Return the state's history up to today."""
        return past_of(self.game, self.state_index, self._read_events())

    def has_guests_or_sent_troops(self) -> bool:
        """Return whether `Past.guests` or `Past.sent` is set."""
        arrivals = (row for row in self._read_events() if row["kind"] == kinds.E_ARRIVED)
        return any(row["whom"] != self.state_index for row in arrivals) or has_guests(self.game.space.world, self.state_index)

    def _read_events(self) -> list[np.record]:
        game = self.game
        if game.branch is not self.branch or game.seen_events < self.read:
            self.branch, self.read, self.rows = game.branch, 0, []
        fresh = game.branch.events[self.read : game.seen_events]
        self.rows += [row for row in fresh if row["kind"] in RELEVANT and self.state_index in (row["who"], row["whom"])]
        self.read = game.seen_events
        return self.rows


OF_A_STATE: dict[str, Callable[[Past], float]] = {
    "in_alliance": lambda past: past.member,
    "left_alliance": lambda past: past.left,
    "asked_for_troops": lambda past: past.called,
    "denied_troops": lambda past: past.refused,
    "hosts_allies": lambda past: past.guests,
    "deaths": lambda past: past.dead,
    "fighting_at_home": lambda past: past.fight == "on",
    "just_held": lambda past: past.fight == "held",
    "just_lost": lambda past: past.fight == "lost",
    "defeated": lambda past: past.lost,
}


class SeatHistory:
    """Evaluates the history functions (`sim.scenario.models.card_logic.card_conditions`) on one government's cards."""

    def __init__(self, game: GamePosition, state: str, read_answers: Callable[[], Mapping[str, str]]) -> None:
        """Bind a game and a player's state. `read_answers` returns the player's latest answer to each card."""
        self.game, self.state, self.read_answers = game, state, read_answers
        self.histories = {state: History(game, game.names.state(state))}

    def read_past(self, state: str) -> Past:
        """Return any state's history up to today."""
        if state not in self.histories:
            self.histories[state] = History(self.game, self.game.names.state(state))
        return self.game.cached(("past", state), self.histories[state].read_past)

    def evaluate(self, function: str, first: str, second: str = "") -> float:
        """Return today's value of a function of one or two ids."""
        if function == "answered":
            return self.read_answers().get(first) == second
        if function == "troops_came":
            return first in self.read_past(second).came
        if function == "place_lost":
            return call(status_in_fight, self.game.space.world, place_number(self.game.scenario, first)) == words.LOST
        return OF_A_STATE[function](self.read_past(first))


def has_guests(world: World, state_index: int) -> bool:
    """Return whether allied troops are in place in a state."""
    forces = world.deployments[world.deployments["organisation"] >= 0]
    return bool(((forces["serial"] > 0) & (forces["host"] == state_index) & (forces["stage"] == kinds.IN_PLACE)).any())


def past_of(game: GamePosition, state_index: int, events: Iterable[np.record] | None = None) -> Past:
    """Return the history of a state, by index, up to today. `events` may hold only those that concern it."""
    world = game.space.world
    focus = int(world.now["focus"][0])
    member = int(world.seats["status"][focus, state_index]) in (*kinds.IN, kinds.SIGNATORY)
    left, called, came, sent, dead, fight, lost = False, False, set(), set(), 0.0, "", False
    events = [*game.branch.events[: game.seen_events]] if events is None else [*events]
    for row in events:
        kind = int(row["kind"])
        if kind in OUT and int(row["who"]) == state_index and int(row["organisation"]) == focus:
            left = not member
        elif kind == kinds.E_APPEAL and int(row["who"]) == state_index:
            called = called or int(row["detail"]) in kinds.TROOPS
        elif kind == kinds.E_ARRIVED and int(row["whom"]) == state_index:
            came.add(game.names.states[int(row["who"])])
        elif kind == kinds.E_ARRIVED and int(row["who"]) == state_index:
            sent.add(game.names.states[int(row["whom"])])
        elif kind == kinds.E_OUTCOME and int(row["who"]) == state_index:
            dead += float(row["value"])
            is_lost = int(row["detail"]) in GIVEN_UP
            lost = lost or is_lost
            if int(row["day"]) > game.day - FELT and float(row["value"]) >= HARD:
                fight = "lost" if is_lost or fight == "lost" else "held"
    fights = (world.theatres["crisis"] > 0) & (world.theatre_sides["state"][:, 0] == state_index)
    dead += float(np.sum(world.theatres["dead"][fights] + world.theatres["civilians"][fights]))
    if fights.any() and hottest(world, state_index) >= IN_TROUBLE:
        fight = "on"
    guests = has_guests(world, state_index)
    refused = was_refused(state_index, events)
    return Past(called, frozenset(came), round(dead), member, left, fight, lost, frozenset(sent), guests, refused)


def was_refused(state_index: int, events: Sequence[np.record]) -> bool:
    """Return `Past.refused`."""
    is_refused = False
    for row in reversed(events):
        kind, is_own = int(row["kind"]), int(row["who"]) == state_index
        if kind == kinds.E_ARRIVED and int(row["whom"]) == state_index:
            return False
        if kind == kinds.E_ANSWERED and is_own and int(row["value"]) in kinds.TROOPS:
            if int(row["detail"]) in kinds.TROOPS:
                return False
            is_refused = True
        elif kind == kinds.E_APPEAL and is_own and int(row["detail"]) in kinds.TROOPS:
            break
    return is_refused
