"""The ledger of a scenario with budgets or garrisons: who pays and commands what, and the orders that change it."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from sim.game.core.finance_effects import (
    Effect,
    after_follow_ups,
    choice_follow_ups,
    describe_figures,
    has_finances,
    members_of,
    read_figures,
    signed,
)
from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import Action, OrderCatalogue
from sim.game.diplomacy.finance_actions import describe_finance_order as describe_finance_order
from sim.game.diplomacy.finance_actions import finance_actions
from sim.game.view.calendar import Calendar
from sim.game.view.subject import Subject, cached_until_change
from sim.narration.choices import scripted_choice
from sim.narration.clauses import declared_clauses
from sim.rules.compiler import call
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import free_money
from sim.rules.world.budgets import contribution_of, payroll, revenue_of, settle_budgets, support_of
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.utils.language.messages import Message, Number, join_messages

HORIZON = 36
"""Months for which today's payments are projected."""
NEVER = (HORIZON + 1, -1)
"""The month and new commander of a garrison that stays loyal."""
NAMED = 3
"""The most garrisons whose changed prospects a preview names."""


class Turning(NamedTuple):
    """When a garrison changes sides at today's payments, in monthly settlements from now, and the state that it then obeys."""

    months: int
    to: str


class GarrisonReading(NamedTuple):
    """A garrison. States are ids, `pay` is million USD a month, and `back_pay` and `patience` are months."""

    number: int
    id: str
    name: str
    location: str
    commander: str
    payer: str
    troops: float
    pay: float
    back_pay: float
    patience: float
    turning: Turning | None


class ShareReading(NamedTuple):
    """A state's monthly contribution and transfer in million USD, the share that it withholds, and its support from 0 to 100."""

    state: str
    contribution: float
    withheld: float
    transfer: float
    support: float


class BudgetReading(NamedTuple):
    """A budget in million USD. Flows are monthly, and `funded` is the share of last month's outlays that was paid."""

    number: int
    id: str
    name: str
    holder: str
    cash: float
    revenue: float
    income: float
    payroll: float
    spending: float
    outlays: float
    funded: float
    shares: tuple[ShareReading, ...]

    @property
    def balance(self) -> float:
        """The monthly surplus, or deficit if it is negative."""
        return self.income - self.outlays

    @property
    def months_of_cash(self) -> int | None:
        """The months that can still be paid in full, or None if there is no deficit."""
        return int(self.cash / -self.balance) if self.balance <= -0.5 else None


class ClauseReading(NamedTuple):
    """One of the scenario's clauses, with the wording in force, which is number `level` of `levels`."""

    id: str
    title: str
    wording: str
    level: int
    levels: int


def project_turnings(space: StateBuffer, setting: Setting) -> dict[int, tuple[int, int]]:
    """Settle `HORIZON` months in a copy. Return the month and new commander of each garrison that changes sides."""
    world, turnings = space.fork().world, {}
    commanders = space.world.garrisons["commander"]
    for month in range(1, HORIZON + 1):
        world.now["chronicle_drained"] = world.now["chronicle_written"]
        call(settle_budgets, world, setting)
        for garrison in np.flatnonzero(world.garrisons["commander"] != commanders).tolist():
            turnings.setdefault(garrison, (month, int(world.garrisons["commander"][garrison])))
    return turnings


class Finances(Subject):
    """Budgets, garrisons and clauses, which every seat may see, and the seat's own orders for them."""

    @property
    def exists(self) -> bool:
        """Whether the scenario has a budget or a garrison."""
        return has_finances(self.game.setting)

    @cached_until_change
    def budgets(self) -> tuple[BudgetReading, ...]:
        """Return the budgets whose holders exist. Their shares are in descending order of contribution."""
        game, world, budgets = self.game, self.game.space.world, []
        for number, id in enumerate(game.names.budgets):
            holder, row = int(game.setting.budget_definitions["payer"][number]), world.budgets[number]
            if world.states["present"][holder]:
                shares = (self._share(number, state) for state in members_of(game.space, game.setting, number))
                budgets.append(
                    BudgetReading(
                        number, id, game.names.text("budgets", number), game.names.states[holder],
                        float(world.states["treasury"][holder]), float(call(revenue_of, world, game.setting, number)),
                        float(row.income), float(call(payroll, world, holder)), float(row.spending), float(row.outlays),
                        float(row.funded), tuple(sorted(shares, key=lambda share: -share.contribution)),
                    )
                )  # fmt: skip
        return tuple(budgets)

    def _share(self, budget: int, state: int) -> ShareReading:
        world = self.game.space.world
        row, support = world.budget_shares[budget, state], float(call(support_of, world, self.game.setting, budget, state))
        amounts = float(call(contribution_of, world, budget, state)), float(row.withheld), float(row.transfer)
        return ShareReading(self.game.names.states[state], *amounts, 100.0 * support)

    @cached_until_change
    def garrisons(self) -> tuple[GarrisonReading, ...]:
        """Return the garrisons that have troops: first those that a budget pays, in the order in which it pays them."""
        names, rows, garrisons = self.game.names, self.game.space.world.garrisons, []
        turnings = project_turnings(self.game.space, self.game.setting) if names.garrisons else {}
        for number, id in enumerate(names.garrisons):
            if (row := rows[number]).troops > 0.0:
                states = names.states[row.location], names.states[row.commander], names.states[row.payer]
                amounts = float(row.troops), float(row.pay), float(row.back_pay), float(row.patience)
                turning = Turning(turnings[number][0], names.states[turnings[number][1]]) if number in turnings else None
                garrisons.append(GarrisonReading(number, id, names.text("garrisons", number), *states, *amounts, turning))
        holders = {budget.holder for budget in self.budgets()}
        return tuple(sorted(garrisons, key=lambda one: (one.payer not in holders, rows["rank"][one.number])))

    def clauses(self) -> tuple[ClauseReading, ...]:
        """Return the scenario's own clauses as they stand, without those of organisations that do not exist today."""
        game, present = self.game, self.game.space.world.organisations["present"]
        return tuple(
            ClauseReading(one.id, one.title, one.text, one.level, len(game.scenario.clauses[one.id].levels))
            for one in declared_clauses(game.space.world, game.names)
            if present[game.names.organisation(one.organisation)]
        )

    @cached_until_change
    def orders(self) -> tuple[Action, ...]:
        """Return the seat's orders for garrisons and budgets, with those that are refused today."""
        game = self.game
        if self.seat is None or not self.exists:
            return ()
        return tuple(finance_actions(OrderCatalogue(game.space, game.setting, game.names, self.seat)))

    @cached_until_change
    def preview(self, order: Order) -> tuple[Effect, ...]:
        """Return what one of `orders` would change, apart from its price.

        Raises:
            OrderRefused: The order is refused for another reason than its price.
        """
        game, state = self.game, self.game.names.state(order.state)
        funded = game.space.fork()
        funded.world.states["influence"][state] = np.inf
        bill = next((action.price.money for action in self.orders() if action.order == order), 0.0)
        funded.world.states["treasury"][state] += max(0.0, bill - free_money(funded, game.setting, state))
        before = after_follow_ups(funded, game.setting)
        after = after_follow_ups(fork_with_orders(funded, game.setting, game.names, [order]), game.setting)
        change = read_figures(after, game.setting, state).less(read_figures(before, game.setting, state))
        figures = describe_figures(game.names, change._replace(cash=0.0 * change.cash), Message("support: {}"))
        return (
            *self._calendar(before, after),
            *figures,
            *self._standing(before, after, state),
            *self._loyalty(before, after, state),
        )

    @cached_until_change
    def follow_ups(self, decision: OpenDecision, option: int) -> list[Message]:
        """Describe what follows from an option of an open choice for budgets and garrisons, beyond its own effects."""
        game = self.game
        first = scripted_choice(game.space, game.setting, game.names, decision.subject).answers[option].first
        return choice_follow_ups(game.space, game.setting, game.names, decision, option, first)

    def _calendar(self, before: StateBuffer, after: StateBuffer) -> Iterator[Effect]:
        """Describe the changes of the ruling's chance and of the outcomes, if the seat's calendar is open."""
        calendar, state = Calendar(self.game, self.seat), self.game.names.state(self.seat)
        if not calendar.exists or calendar.stage != "open":
            return
        was, now = (round(100 * calendar.ruling_in(space)) for space in (before, after))
        if now != was:
            yield Effect(Message("chance of the ruling: from {} to {} %", was, now), int(np.sign(now - was)))
        for name, label in (("office", Message("office {}")), ("independence", Message("independence {}"))):
            if by := round(after.world.outcomes[name].item(state) - before.world.outcomes[name].item(state)):
                yield Effect(label.fill(signed(by)), int(np.sign(by)))

    def _standing(self, before: StateBuffer, after: StateBuffer, state: int) -> Iterator[Effect]:
        """Describe the changes of legitimacy, resentment and favours."""
        names, old, new = self.game.names, before.world, after.world
        for other, by in enumerate((100 * (new.states["legitimacy"] - old.states["legitimacy"])).round().tolist()):
            if by and other == state:
                yield Effect(Message("your standing with the people {}", signed(by)), int(np.sign(by)))
            elif by:
                yield Effect(Message("standing of its government: {} {}", names.text("states", other), signed(by)))
        for field, label, sign in (("grievance", Message("resented by: {}"), -1), ("debt", Message("owes you a favour: {}"), 1)):
            others = np.flatnonzero(new.pairs[field][:, state] > old.pairs[field][:, state]).tolist()
            if others:
                yield Effect(label.fill(join_messages(", ", [names.text("states", other) for other in others])), sign)

    def _loyalty(self, before: StateBuffer, after: StateBuffer, state: int) -> Iterator[Effect]:
        """Describe the changes of garrisons: their patience, their back pay, and when they would change sides."""
        names, old, new = self.game.names, before.world.garrisons, after.world.garrisons
        for garrison in np.flatnonzero(new["patience"] != old["patience"]).tolist():
            months = (f"{rows['patience'][garrison]:.2g}" for rows in (old, new))
            yield Effect(Message("its patience falls from {} to {} months", *map(Number, months)), -1)
        if (new["back_pay"] < old["back_pay"]).any():
            yield Effect(Message("its back pay is cleared"), 1)
        was, now = (project_turnings(space, self.game.setting) for space in (before, after))
        moved = [one for one in {**was, **now} if was.get(one) != now.get(one) and old["commander"][one] == new["commander"][one]]
        moved.sort(key=lambda one: (old["payer"][one] == new["payer"][one], min(was.get(one, NEVER), now.get(one, NEVER))))
        # What the order gains must not be crowded out by its losses.
        relieved = [one for one in moved[NAMED:] if now.get(one, NEVER) > was.get(one, NEVER)]
        named = relieved[:1] + moved[:NAMED]
        for garrison in named:
            (month, to), name = now.get(garrison, NEVER), names.text("garrisons", garrison)
            is_later, is_own = month > was.get(garrison, NEVER)[0], old["commander"][garrison] == state
            sign = 1 if to == state else (1 if is_later else -1) if is_own else 0
            if garrison in now:
                yield Effect(Message("{}: goes over to {} in month {}", name, names.text("states", to), month), sign)
            else:
                yield Effect(Message("{}: stays loyal", name), sign)
        if len(moved) > len(named):
            yield Effect(Message("other garrisons whose loyalty changes: {}", len(moved) - len(named)))
