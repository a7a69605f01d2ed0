"""The orders that a government can give on its own initiative, each with its price and any refusal.

`OrderCatalogue` is the one place that builds and prices them. `available_orders` lists them all at their default amounts; the
agenda, the levers on a motion and the AI select from the catalogue with amounts of their own. Legality comes from
`sim.rules.orders.initiatives`: each entry goes through the same side-effect-free checks as an order.
"""

import math
from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from sim.game.diplomacy.crisis_status import are_fighting, commands
from sim.narration.names import display_name
from sim.rules.orders.dispatch import OpenDecision, malformed
from sim.rules.orders.edits import Refusal
from sim.rules.orders.initiatives import CHECKS, OPTIONS, Ask
from sim.rules.orders.order import Order
from sim.rules.orders.prices import affordable_reward, free_money, price_of_reward
from sim.rules.orders.visits import read_needs_visit
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, list_messages

STRENGTH = 0.4
"""The default strength of a reward or pressure. A dialog may choose any value in (0, 1]."""
BUDGET = 0.5
"""The default proportion of the free treasury to spend on readiness."""
POSTPONED_BY = 14.0
"""The postponement offered, in days. It gives time to lobby but does not change today's probability."""
REWARDS = (kinds.PRESSURES[kinds.GIVE_AID], kinds.PRESSURES[kinds.PRICE_DISCOUNT])
SANCTIONS = (kinds.PRESSURES[kinds.GAS_CUT], kinds.PRESSURES[kinds.TRADE_BAN])

MOVES = {
    kinds.APPLY: Message("apply to {}"),
    kinds.FREEZE: Message("freeze participation in {}"),
    kinds.UNFREEZE: Message("take part in {} again"),
    kinds.GIVE_NOTICE: Message("give notice to {}"),
    kinds.ASK_SUSPENSION: Message("ask {} to suspend us"),
    kinds.STOP_DUES: Message("stop paying dues to {}"),
    kinds.PAY_DUES: Message("pay what we owe to {}"),
    kinds.BOYCOTT: Message("stay away from {}"),
}
"""The label of each membership action."""


class Price(NamedTuple):
    """The cost of an action: influence points, million USD, a description of those, and whether it also uses a visit."""

    influence: float
    money: float
    text: str
    uses_visit: bool = False


FREE = Price(0.0, 0.0, "")


class Action(NamedTuple):
    """An initiative and its order. `value_span` is the allowed range of the order's value, or None if it takes none."""

    order: Order
    group: str
    label: str
    price: Price
    refusal: Refusal | None
    value_span: tuple[float, float] | None


def influence_price(points: float) -> Price:
    """Return a price in influence points."""
    return Price(points, 0.0, Message("{:g} points of influence", points))


def money_price(money: float) -> Price:
    """Return a price in million USD."""
    return Price(0.0, money, Message("{:,.0f} million USD", money))


def pressure_cost(setting: Setting, strength: float) -> tuple[str, float]:
    """Return the ties (out of 100) lost by pressure with a strength from 0 to 1, as text and as a number."""
    ties = 100 * float(setting.parameters["pressure_affinity"][0]) * strength
    return Message("ties \u2212{:.3g}, and they resent it", ties), ties


def refusal_of(space: StateBuffer, setting: Setting, names: Names, order: Order) -> Refusal | None:
    """Return the refusal that an initiative would get today, or None, without changing anything."""
    kind = kinds.DECISION_KINDS.index(order.kind)
    ask = Ask(
        names.state(order.state), kind, order.subject, OPTIONS[kind].index(order.option), order.value,
        names.state(order.whom), names.organisation(order.organisation),
    )  # fmt: skip
    refusal = malformed(space, ask) or CHECKS[kind](space, setting, ask)
    return refusal and refusal.cited(names, int(space.world.now["day"][0]))


def answer_order(decision: OpenDecision, option: str, by: str = "person") -> Order:
    """Return the order that answers a decision. A contribution sends the number of troops requested."""
    value = decision.value if decision.kind in ("contribute", "own_help") and option == "yes" else 0.0
    organisation = str(decision.organisation) if decision.organisation is not None else None
    return Order(str(decision.state), decision.kind, option, decision.subject, value, None, organisation, by)


class OrderCatalogue:
    """Builds one state's initiatives for today, lawful or not. Other states, crises and organisations are given by index."""

    def __init__(self, space: StateBuffer, setting: Setting, names: Names, state: str, by: str = "person") -> None:
        """Read from a world state, which is never modified. `by` is the issuer of the orders (`kinds.DECIDERS`)."""
        self.space, self.setting, self.names, self.state, self.by = space, setting, names, state, by
        self.index, self.parameters = names.state(state), setting.parameters[0]

    def action(self, order: Order, group: str, label: str, price: Price, span: tuple[float, float] | None = None) -> Action:
        """Return the entry for an order, with the refusal that it would get."""
        order, kind, whom = order._replace(by=self.by), kinds.DECISION_KINDS.index(order.kind), self.names.state(order.whom)
        if whom >= 0 and read_needs_visit(self.space.world, self.index, kind, whom):
            price = price._replace(uses_visit=True)
        return Action(order, group, label, price, refusal_of(self.space, self.setting, self.names, order), span)

    def cut_motion(self, serial: int, burden: float) -> Action:
        """Return reducing the state's own motion to a burden from 0 to 1."""
        order, price = (
            Order(self.state, "amend", "cut_motion", serial, burden),
            Price(0.0, 0.0, Message("a shorter mandate, and any force is smaller")),
        )
        return self.action(order, "council", Message("ask for less"), price, (float(self.parameters.lowest_burden), 1.0))

    def postpone(self, serial: int) -> Action:
        """Return postponing the vote on a motion by `POSTPONED_BY` days."""
        order = Order(self.state, "amend", "postpone", serial, POSTPONED_BY)
        price = influence_price(float(self.parameters.postponement_cost))
        return self.action(order, "council", Message("postpone the vote"), price, (1.0, float(self.parameters.postponement_days)))

    def lobby(self, serial: int, voter: int, multiple: float = 1.0) -> Action:
        """Return lobbying a voter on a motion with a multiple of the usual cost of one vote."""
        points = float(self.parameters.lobby_cost) * multiple
        order = Order(self.state, "lobby", "do", serial, points, self.names.states[voter])
        price = Price(points, 0.0, Message("{:g} points of influence, and a favour owed", points))
        return self.action(order, "council", Message("lobby {}", self.names.text("states", voter)), price, (1.0, 20.0))

    def amendment(self, organisation: int, clause: int, value: float, label: str = "") -> Action:
        """Return proposing a new value for a charter clause."""
        order = Order(self.state, "amend", "table_amendment", clause, value, None, self.names.organisations[organisation])
        return self.action(order, "council", label, influence_price(float(self.parameters.lobby_cost)))

    def may_reward(self, whom: int) -> bool:
        """Return whether rewards for a state are offered, which they are not while fighting it."""
        return not are_fighting(self.space, self.index, whom)

    def reward(self, whom: int, option: str, strength: float) -> Action:
        """Return a reward (`REWARDS`) for a state."""
        order = Order(self.state, "pay", option, 0, strength, self.names.states[whom])
        name = self.names.text("states", whom)
        label = Message("aid for {}", name) if option == "aid" else Message("{} for {}", display_name(option), name)
        price = money_price(price_of_reward(self.space, self.setting, whom, strength))
        return self.action(order, "diplomacy", label, price, (0.01, 1.0))

    def affordable_aid(self, whom: int, most: float, otherwise: float = 0.0) -> list[Action]:
        """Return the strongest affordable aid for a state, up to `most`, as a list of at most one entry.

        `otherwise` is the strength to offer if none is affordable; by default nothing is offered.
        """
        strength = affordable_reward(self.space, self.setting, self.index, whom, most)
        strength = strength if strength > 0.0 else otherwise
        return [self.reward(whom, "aid", strength)] if strength > 0.0 and self.may_reward(whom) else []

    def pressure(self, whom: int, option: str, strength: float) -> Action:
        """Return pressure (`SANCTIONS`) on a state."""
        order = Order(self.state, "press", option, 0, strength, self.names.states[whom])
        label = Message("{} against {}", display_name(option), self.names.text("states", whom))
        price = Price(0.0, 0.0, Message("{}; trade is lost", pressure_cost(self.setting, strength)[0]))
        return self.action(order, "diplomacy", label, price, (0.01, 1.0))

    def mediation(self, crisis: int) -> Action:
        """Return mediating in a crisis that has an aggressor."""
        row = self.space.world.crises[crisis]
        order, price = Order(self.state, "mediate", "do", int(row.serial)), influence_price(float(self.parameters.mediation_cost))
        return self.action(order, "diplomacy", Message("mediate between {}", self.sides(crisis)), price)

    def sides(self, crisis: int) -> str:
        """Return the names of a crisis's aggressor and target."""
        row = self.space.world.crises[crisis]
        return list_messages(self.names.text("states", int(state)) for state in (row.aggressor, row.target))

    def membership(self, organisation: int, move: int, value: float = 0.0) -> Action:
        """Return a membership action (a key of `MOVES`). `value` is the strength of a boycott."""
        seat, name = self.space.world.seats[organisation, self.index], self.names.organisations[organisation]
        debt = float(seat.arrears) * float(seat.dues_share) * float(self.parameters.organisation_budget)
        money = debt if move == kinds.PAY_DUES else 0.0
        price = Price(0.0, money, Message("{:,.1f} million USD", money) if money else Message("may affect relations"))
        order = Order(self.state, "membership", kinds.MEMBERSHIP_MOVES[move], 0, value, None, name)
        span = (0.0, 1.0) if move == kinds.BOYCOTT else None
        return self.action(order, "membership", MOVES[move].fill(display_name(name)), price, span)

    def readiness(self, money: float) -> Action:
        """Return spending million USD on readiness."""
        order = Order(self.state, "budget", "do", value=money)
        return self.action(order, "forces", Message("spend on readiness"), money_price(money), (1.0, 1e6))

    def free_money(self) -> float:
        """Return the million USD left after today's orders."""
        return free_money(self.space, self.setting, self.index)

    def least_friendly_member(self, organisation: int) -> int | None:
        """Return the other member of an organisation that is most hostile to the state, or None if there is none."""
        world = self.space.world
        members = np.isin(world.seats["status"][organisation], kinds.IN)
        members[self.index] = False
        hostility = world.pairs["grievance"][:, self.index] - world.pairs["affinity"][:, self.index]
        return int(np.argmax(np.where(members, hostility, -np.inf))) if members.any() else None


def available_orders(space: StateBuffer, setting: Setting, names: Names, state: str) -> Iterator[Action]:
    """Yield every initiative of a state today at its default amount, lawful or not, except charter amendments."""
    catalogue, world = OrderCatalogue(space, setting, names, state), space.world
    for motion in world.proposals[world.proposals["stage"] == kinds.PROPOSAL_OPEN]:
        yield from on_motion(catalogue, motion)
    yield from diplomatic_orders(catalogue)
    price = Price(0.0, 0.0, Message("two orders a turn are free; each extra one costs a point of influence"))
    yield from (catalogue.action(order, "forces", label, price) for order, label in commands(space, names, state))
    yield catalogue.readiness(max(1.0, float(math.floor(BUDGET * catalogue.free_money()))))


def diplomatic_orders(catalogue: OrderCatalogue) -> Iterator[Action]:
    """Yield the actions of the groups `diplomacy` and `membership`: rewards, pressure, mediation and changes of a seat."""
    world, names = catalogue.space.world, catalogue.names
    for whom in range(len(names.states)):
        if whom != catalogue.index and world.states["present"][whom] != 0:
            if catalogue.may_reward(whom):
                yield from (catalogue.reward(whom, option, STRENGTH) for option in REWARDS)
            yield from (catalogue.pressure(whom, option, STRENGTH) for option in SANCTIONS)
    for crisis in np.flatnonzero((world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["aggressor"] >= 0)):
        yield catalogue.mediation(int(crisis))
    focus = int(world.now["focus"][0])
    for organisation in sorted(range(len(names.organisations)), key=lambda index: index != focus):
        if world.organisations["present"][organisation] != 0:
            yield from (catalogue.membership(organisation, move) for move in sorted(MOVES))


def on_motion(catalogue: OrderCatalogue, motion: np.record) -> Iterator[Action]:
    """Yield the actions on an open motion: reducing one's own, postponing it, and lobbying each voter."""
    serial, world, p = int(motion.serial), catalogue.space.world, catalogue.parameters
    if catalogue.index == int(motion.proposer) and not motion.claim:
        yield catalogue.cut_motion(serial, max(float(p.lowest_burden), float(p.amend_burden)))
    if catalogue.index in (int(motion.proposer), int(world.organisations["chair"][int(motion.organisation)])):
        yield catalogue.postpone(serial)
    rows = world.decisions
    voters = rows["state"][(rows["serial"] > 0) & (rows["kind"] == kinds.VOTE) & (rows["subject"] == serial)]
    yield from (catalogue.lobby(serial, int(voter)) for voter in voters if voter != catalogue.index)
