"""Stocks, which their owners use up and supply lines refill."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.vocab.calendar import YEARS_IN_WEEK
from sim.rules.world.chronicle import log_event
from sim.rules.world.lift import lift_assigned
from sim.rules.world.row_types import SettingRows, WorldRows

MONTHS_IN_WEEK = 12.0 * YEARS_IN_WEEK
LEAST_FLOW = 1e-9
"""A smaller flow is a rounding error."""
FOR_EVER = 1e9
"""The months for which a stock lasts if it does not fall."""


@rule
def stock_flow(world: WorldRows, setting: SettingRows, stock: int) -> float:
    """Return a stock's monthly deliveries less its use."""
    flow = -world.stocks[stock].use
    for supply in range(setting.resource_counts[0].supplies):
        line, definition = world.supplies[supply], setting.supply_definitions[supply]
        if definition.stock == stock:
            flow += line.served * lift_assigned(line) * definition.delivers
    return flow


@rule
def months_left(world: WorldRows, stock: int, flow: float) -> float:
    """Return the months until a stock is empty at a monthly flow, or `FOR_EVER`."""
    return world.stocks[stock].amount / -flow if flow < -LEAST_FLOW else FOR_EVER


@rarely_called
@rule
def move_stocks(world: WorldRows, setting: SettingRows) -> None:
    """Add a week's deliveries to each stock, and take away a week's use."""
    for stock in range(setting.resource_counts[0].stocks):
        record = world.stocks[stock]
        if world.states[setting.stock_definitions[stock].owner].present == 1:
            record.amount = clamp(record.amount + MONTHS_IN_WEEK * stock_flow(world, setting, stock), 0.0, record.capacity)


@rule
def review_stock(world: WorldRows, setting: SettingRows, stock: int) -> None:
    """Keep a stock within its capacity, and report when it runs out. It has recovered once it holds a month's use."""
    record, owner = world.stocks[stock], setting.stock_definitions[stock].owner
    record.amount = min(record.amount, record.capacity)
    if record.is_empty == 0 and record.amount <= 0.0:
        record.is_empty = 1
        log_event(world, kinds.E_STOCK_EMPTY, who=owner, subject=stock)
    elif record.is_empty == 1 and record.amount > 0.0 and record.amount >= min(record.use, record.capacity):
        record.is_empty = 0
