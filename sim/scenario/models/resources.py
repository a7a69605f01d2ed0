"""Schema of a scenario's material resources: routes, stocks, supply lines, budgets and garrisons."""

from typing import Annotated, Self

from pydantic import Field, model_validator

from sim.scenario.models.common import Identifier, Strict, Text
from sim.scenario.models.crises import At

Amount = Annotated[float, Field(ge=0, le=1e12)]


class RouteEntry(Strict):
    """A route between one state and others, in both directions. Supply lines and forces take the quickest open one."""

    name: Text = Field(description="its name in the chronicle and on screen")
    carrier: Identifier = Field(alias="from", description="the state at one end, whose `lift` serves the route")
    to: Annotated[list[Identifier], Field(min_length=1)] = Field(description="the states at the other end")
    days: Annotated[float, Field(ge=1, le=3650)] = Field(description="days of travel")
    lift_factor: Annotated[float, Field(gt=0, le=100)] = Field(1.0, description="multiplier of the lift that a load needs")
    carries: Annotated[float, Field(ge=1, le=1e7)] = Field(3000.0, description="troops that a unit of lift carries and supplies")
    through: list[Identifier] = Field(
        default_factory=list, description="states that control a passage, and close it while at war with a state at either end"
    )
    condition: str | None = Field(None, alias="if", description="the route is closed while this is false")
    waypoints: list[At] = Field(
        default_factory=list,
        max_length=100,
        description="its course on the map from the port of `from`, as longitude and latitude",
    )
    branches: dict[Identifier, Annotated[list[At], Field(max_length=100)]] = Field(
        default_factory=dict, description="for a state of `to`, the course from the last waypoint to its port"
    )
    passage: At | None = Field(None, description="where the map marks the route as open or closed, such as a canal")

    @model_validator(mode="after")
    def _leads_elsewhere(self) -> Self:
        if self.carrier in self.to:
            raise ValueError(f"the route leads from {self.carrier} to itself: remove {self.carrier} from `to`")
        if strays := [state for state in self.branches if state not in self.to]:
            raise ValueError(f"the route does not lead to {strays[0]}: add it to `to`, or remove its branch")
        if not self.waypoints and (self.branches or self.passage):
            raise ValueError("only a route with `waypoints` is drawn: add them, or remove `branches` and `passage`")
        return self


class StockEntry(Strict):
    """A store, such as fuel, that a state uses up and supply lines refill."""

    name: Text = Field(description="its name in the chronicle and on screen")
    state: Identifier = Field(description="its owner")
    amount: Amount = Field(description="what it holds on the first day, in any unit")
    capacity: Amount = Field(description="the most that it can hold")
    use: Amount = Field(0.0, description="how much is used in a month")

    @model_validator(mode="after")
    def _fits(self) -> Self:
        if self.amount > self.capacity:
            raise ValueError(f"amount {self.amount:g} exceeds capacity {self.capacity:g}: lower the one or raise the other")
        return self


class SupplyEntry(Strict):
    """A standing claim on a state's lift. Claims are served in the order of the file, after deployed forces."""

    name: Text = Field(description="its name in the chronicle and on screen")
    sender: Identifier = Field(alias="from", description="the state whose `lift` it uses")
    to: Identifier | None = Field(None, description="the state at the other end of a route; without it no route is needed")
    lift: Amount = Field(description="units of lift that it is promised, before the route's `lift_factor`")
    stock: Identifier | None = Field(None, description="the stock that it fills")
    delivers: Amount = Field(0.0, description="what each unit of lift adds to the stock in a month")
    condition: str | None = Field(None, alias="if", description="the line is idle while this is false")
    assignable: bool | str = Field(False, description="whether its sender may assign it more or less lift; may be a condition")
    resentment: Annotated[float, Field(ge=0, le=1)] = Field(
        0.04, description="the receiver's grievance against the sender, for each month and unit of promised lift withheld"
    )

    @model_validator(mode="after")
    def _delivers_somewhere(self) -> Self:
        if (self.stock is not None) != (self.delivers > 0.0):
            raise ValueError("`stock` and `delivers` go together: add the one that is missing, or remove the other")
        if self.assignable and (self.to is None or self.stock is None):
            raise ValueError("an assignable line fills a receiver's stock: add `to` and `stock`, or remove `assignable`")
        return self


class BudgetEntry(Strict):
    """A state's budget, which others pay into and which pays its garrisons. Amounts are million USD, and flows are monthly."""

    name: Text = Field(description="its name in the chronicle and on screen")
    payer: Identifier = Field(description="the state that holds it")
    organisation: Identifier | None = Field(None, description="only members of this organisation pay and receive")
    balance: Amount = Field(0.0, description="cash on the first day, which is also the treasury of its holder")
    revenue: Amount = Field(0.0, description="its own monthly revenue, which nobody can withhold")
    spending: Amount = Field(0.0, description="monthly spending on other things than garrisons and transfers")
    contributions: dict[Identifier, Amount] = Field(default_factory=dict, description="what each state owes it a month")
    transfers: dict[Identifier, Amount] = Field(default_factory=dict, description="what it owes each state a month")
    goodwill: str | None = Field(None, description="a number that is added to each state's opinion to give its support")
    may_withhold: str | None = Field(None, description="while this is false, every state pays its contribution in full")
    may_hand_over: str | None = Field(None, description="while this is false, the holder cannot hand a garrison to its host")


class GarrisonEntry(Strict):
    """Troops that count in their commander's forces, act in coups and risings where they stand, and follow their payer."""

    name: Text = Field(description="its name in the chronicle and on screen")
    location: Identifier = Field(description="the state in which it stands")
    commander: Identifier = Field(description="the state that it obeys; the troops are added to its `active_military`")
    payer: Identifier | None = Field(None, description="the state that owes its pay; defaults to the commander")
    at: At | None = Field(None, description="longitude and latitude on the Forces map; defaults to the capital of `location`")
    troops: Annotated[float, Field(ge=0, le=1e8)] = Field(description="persons")
    pay: Amount = Field(0.0, description="million USD a month")
    deduction: Amount = Field(
        0.0, description="what a state that takes command deducts from its monthly contribution to the budget that first paid it"
    )
    patience: Annotated[float, Field(ge=1, le=1200)] = Field(
        6.0, description="months of back pay after which it follows its host, or of another state's pay after which it obeys that"
    )
