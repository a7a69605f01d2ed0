"""A state's convoys: what each carries, how the receivers' stocks develop, and what other assignments would change."""

import math
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.game.core.forks import fork_with_orders
from sim.game.core.story_readings import Indicator, IndicatorReader
from sim.game.diplomacy.available_orders import refusal_of
from sim.game.view.situation import localise
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.compiler import call
from sim.rules.judgement.convoys import lift_awaited
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.vocab import contingents, kinds
from sim.rules.world.campaigns.assignments import TOLERANCE, days_committed, lift_needed
from sim.rules.world.journeys import sources_of
from sim.rules.world.layout import World
from sim.rules.world.lift import quickest_route
from sim.rules.world.stocks import stock_flow

RESERVE = ""
"""Stands for the convoys kept for troops, in the place of a supply line's id."""


class Stock(NamedTuple):
    """A receiver's stock. `use` and `flow`, which is deliveries less use, are per month."""

    amount: float
    capacity: float
    use: float
    flow: float

    @property
    def months(self) -> float | None:
        """The months of use that it holds, or None if nothing is used."""
        return self.amount / self.use if self.use > 0.0 else None

    @property
    def months_until_empty(self) -> float | None:
        """The months until it runs out at the present flow, or None if it does not fall."""
        return self.amount / -self.flow if self.flow < -TOLERANCE else None


class Line(NamedTuple):
    """An active supply line.

    Attributes:
        route: The id of the route that it takes, or "" if it needs none or all are closed.
        assigned: Its convoys. `promised` were agreed, `sailing` find ships, and `shipped` is the past year's mean of those.
        tied_up: The lift that it takes, which on a long route is more than `sailing`.
        is_fixed: Whether the scenario never lets it be reassigned. `is_assignable` says whether it does today.
        is_manual: Whether the player has taken it over from the ministers.
        locked_until: The day from which the player's last order can be changed, or None if it can be today.
        commitment: The days for which a new assignment would stand.
        resentment: The receiver's monthly grievance, from 0 to 1, over the convoys withheld.
    """

    id: str
    name: str
    sender: str
    receiver: str
    route: str
    assigned: float
    promised: float
    sailing: float
    shipped: float
    tied_up: float
    is_fixed: bool
    is_assignable: bool
    is_manual: bool
    locked_until: date | None
    commitment: int
    resentment: float
    stock: Stock | None


class Fleet(NamedTuple):
    """One state's convoys.

    Attributes:
        with_troops: The convoys that carry troops. `awaited` are those for which more troops wait.
        reserved: The convoys ordered to be kept for troops, of which `held` are empty.
        idle: The empty convoys outside the reserve.
        indicators: The scenario's indicators that count assigned convoys, for the state's own seat.
    """

    state: str
    total: float
    with_troops: float
    awaited: float
    reserved: float
    held: float
    idle: float
    lines: tuple[Line, ...]
    indicators: tuple[Indicator, ...]

    def line(self, id: str) -> Line:
        """Return the line with this id. Raises KeyError if the fleet has no such active line."""
        return {line.id: line for line in self.lines}[id]

    def count(self, id: str) -> int:
        """Return the convoys assigned to a line, or to `RESERVE`."""
        return round(self.reserved if id == RESERVE else self.line(id).assigned)


class Route(NamedTuple):
    """A route as it stands today."""

    id: str
    name: str
    days: float
    is_open: bool


class Crossing(NamedTuple):
    """The way of troops that go by a route: its id, and the states at its two ends."""

    route: str
    origin: str
    host: str


class Convoys(Subject):
    """The routes, which every seat sees, and the fleet that a seat assigns or is supplied by."""

    @property
    def sender(self) -> str:
        """The seat itself if it has assignable lines, or else a state that sends it one; "" if there is none."""
        lines = [line for line in self.game.scenario.supplies.values() if line.assignable]
        if any(line.sender == self.seat for line in lines):
            return str(self.seat)
        return next((line.sender for line in lines if self.seat in (line.to, None)), "")

    @property
    def is_own(self) -> bool:
        """Whether the seat gives the fleet's orders."""
        return self.sender == self.seat

    @cached_until_change
    def fleet(self) -> Fleet | None:
        """Return the fleet of `sender`, or None if there is none."""
        return self._fleet(self.game.space.world) if self.sender else None

    @cached_until_change
    def preview(self, line: str, convoys: int) -> Fleet:
        """Return the seat's fleet as it would be after an `order`. Raises OrderRefused unless it is among the `choices`."""
        game = self.game
        return self._fleet(fork_with_orders(game.space, game.setting, game.names, [self.order(line, convoys)]).world)

    def order(self, line: str, convoys: int | None) -> Order:
        """Return the order that assigns convoys to a line or to `RESERVE`, or with None leaves the line to ministers."""
        if line == RESERVE:
            return Order(str(self.seat), "assign", "troops", 0, float(convoys or 0))
        option = "ministers" if convoys is None else "line"
        return Order(str(self.seat), "assign", option, self.game.names.supplies.index(line), float(convoys or 0))

    def refusal(self, line: str, convoys: int | None) -> Refusal | None:
        """Return why `order` would be refused today, or None."""
        return refusal_of(self.game.space, self.game.setting, self.game.names, self.order(line, convoys))

    def choices(self) -> Iterator[tuple[str, int | None]]:
        """Yield the arguments of every `order` that the seat can give today."""
        fleet = self.fleet()
        if fleet is not None and self.is_own:
            counts = range(math.ceil(fleet.total) + 1)
            steps = [(line.id, count) for line in fleet.lines if line.is_assignable for count in (*counts, None)]
            yield from (step for step in (*steps, *((RESERVE, count) for count in counts)) if self.refusal(*step) is None)

    @cached_until_change
    def routes(self) -> dict[str, Route]:
        """Return the scenario's routes by id."""
        rows, names = self.game.space.world.routes, self.game.names
        return {
            id: Route(id, localise(names, entry.name), float(rows["days"][index]), bool(rows["is_open"][index]))
            for index, (id, entry) in enumerate(self.game.scenario.routes.items())
        }

    @cached_until_change
    def lines(self) -> tuple[Line, ...]:
        """Return the active supply lines of all states."""
        return self._lines(self.game.space.world)

    def crossing(self, force: int, state: str, host: str = "") -> Crossing | None:
        """Return the way of a state's troops if they go by a route, or else None.

        Args:
            force: The serial of their deployment, or 0 for troops that a motion would send to `host`.
        """
        world, names = self.game.space.world, self.game.names
        origin = sender = names.state(state)
        if force > 0:
            row = world.deployments["serial"].tolist().index(force)
            host, voyage = names.states[world.deployments["host"][row]], world.voyages[row, sender]
            if world.deployments["stage"][row] == kinds.MOBILISING:
                troops = world.contingents["asked"].item(row, sender)
                origin = call(sources_of, world, self.game.setting, row, sender, troops)[1][0]
            elif world.contingents["route"][row, sender] == contingents.SEA and voyage.route >= 0:
                return Crossing(names.routes[voyage.route], names.states[voyage.origin], host)
            else:
                return None
        route = call(quickest_route, world, self.game.setting, origin, names.state(host))
        return Crossing(names.routes[route], names.states[origin], host) if route >= 0 else None

    @cached_until_change
    def _indicators(self) -> IndicatorReader:
        return IndicatorReader(self.game.beginning.start, self.sender)

    def _fleet(self, world: World) -> Fleet:
        setting, state = self.game.setting, self.game.names.state(self.sender)
        pool, lines = world.resources[state], tuple(line for line in self._lines(world) if line.sender == self.sender)
        awaited = call(lift_awaited, world, setting, state)
        read = self._indicators().read(world) if self.is_own else ()
        return Fleet(
            self.sender, float(pool.lift), float(pool.lift_for_troops), awaited, float(pool.lift_reserved), float(pool.lift_held),
            float(pool.lift_free - pool.lift_held),
            lines, tuple(one for one in read if "assigned(" in one.entry.expression or "shipped(" in one.entry.expression),
        )  # fmt: skip

    def _lines(self, world: World) -> tuple[Line, ...]:
        return tuple(
            self._line(world, index) for index in range(len(self.game.names.supplies)) if world.supplies[index].is_active
        )

    def _line(self, world: World, index: int) -> Line:
        game, setting = self.game, self.game.setting
        id, row, definition = game.names.supplies[index], world.supplies[index], setting.supply_definitions[index]
        entry, sailing, stock = game.scenario.supplies[id], float(row.served * row.assigned), None
        route = call(quickest_route, world, setting, int(definition.sender), int(definition.receiver)) if entry.to else -1
        if entry.stock is not None:
            held, flow = world.stocks[definition.stock], call(stock_flow, world, setting, int(definition.stock))
            stock = Stock(float(held.amount), float(held.capacity), float(held.use), flow)
        return Line(
            id, localise(game.names, entry.name), entry.sender, entry.to or "", game.names.routes[route] if route >= 0 else "",
            float(row.assigned), float(row.lift), sailing, float(row.shipped), call(lift_needed, world, setting, index, sailing),
            not entry.assignable, bool(row.is_assignable), bool(row.is_manual),
            date.fromordinal(int(row.ordered_until)) if row.ordered_until > game.day else None,
            call(days_committed, world, setting, index), max(0.0, -float(row.extra)) * entry.resentment, stock,
        )  # fmt: skip
