"""Orders for garrisons and budgets. They take effect at once; `sim.rules.vocab.finance` lists them."""

from datetime import date

from sim.rules.compiler import entry
from sim.rules.orders.ask import Ask, check_whom
from sim.rules.orders.edits import Refusal, is_ring_full
from sim.rules.orders.prices import free_influence, free_money, refuse_if_unaffordable
from sim.rules.script.resources import review_resources
from sim.rules.vocab import finance, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.campaigns.budget_orders import budget_obstacle, order_budget
from sim.rules.world.campaigns.garrison_orders import garrison_bill, garrison_obstacle, order_garrison
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.layout import Setting
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.utils.language.messages import Message

KINDS = (kinds.GARRISON, kinds.FINANCE)
TRANSFERS = (finance.RAISE_TRANSFER, finance.CUT_TRANSFER)

OBSTACLES = {
    finance.DISBANDED: Message("this garrison has been disbanded"),
    finance.NOT_COMMANDED: Message("this state does not command the garrison; only its commander can give this order"),
    finance.NOT_PAID_FROM_BUDGET: Message("this state does not pay the garrison from a budget"),
    finance.ALREADY_FIRST: Message("this garrison is already paid first"),
    finance.AT_LEAST_STRENGTH: Message("this garrison cannot be reduced any further"),
    finance.NO_HOST: Message("a garrison can be handed only to another state in which it stands, and not in a war with it"),
    finance.HAND_OVER_BARRED: Message("the terms in force do not allow a garrison to be handed over"),
    finance.ALREADY_PAID: Message("this state already pays the garrison"),
    finance.NO_CLAIM: Message(
        "only its host can pay another state's garrison, or a state whose net contribution exceeds its pay"
    ),
    finance.NOT_HELD: Message("this state does not hold the budget; only its holder can change a transfer"),
    finance.NO_SHARE: Message("the other state has no share in this budget"),
    finance.NO_TRANSFER: Message("the other state receives no transfer"),
    finance.UNFUNDED: Message("no transfer can be raised until the budget pays its outlays in full"),
    finance.NO_CONTRIBUTION: Message("this state owes the budget no contribution"),
    finance.WITHHOLDING_BARRED: Message("the terms in force do not allow a contribution to be withheld"),
    finance.ALREADY_WITHHELD: Message("this state already withholds its contribution"),
    finance.NOT_WITHHELD: Message("this state already pays its contribution"),
}
"""The refusal for each obstacle that needs no figure."""


def find_obstacle(space: StateBuffer, setting: Setting, ask: Ask) -> int:
    """Return the obstacle (`sim.rules.vocab.finance`) to an order whose subject, option and other state exist."""
    if ask.kind == kinds.GARRISON:
        return int(garrison_obstacle(space.world, setting, ask.state, ask.subject, ask.option))
    return int(budget_obstacle(space.world, setting, ask.state, ask.subject, ask.option, max(0, ask.whom)))


def describe_obstacle(space: StateBuffer, setting: Setting, ask: Ask, obstacle: int) -> Message:
    """Return the refusal for an obstacle."""
    if obstacle == finance.NOT_IN_ARREARS:
        months = float(setting.parameters["garrison_open_after"][0])
        return Message("a garrison accepts another state's money only with {:g} months of back pay", months)
    if obstacle == finance.RECENTLY_REDUCED:
        day = int(space.world.garrisons["fixed_until"][ask.subject])
    elif obstacle == finance.RECENTLY_CHANGED:
        field, state = ("transfer_fixed_until", ask.whom) if ask.option in TRANSFERS else ("payment_fixed_until", ask.state)
        day = int(space.world.budget_shares[field][ask.subject, state])
    else:
        return OBSTACLES[obstacle]
    return Message("this was changed recently, and is fixed until {}", date.fromordinal(day).isoformat())


def bill_of(space: StateBuffer, setting: Setting, ask: Ask) -> float:
    """Return the million USD that an order costs at once."""
    return float(garrison_bill(space.world, setting, ask.state, ask.subject, ask.option)) if ask.kind == kinds.GARRISON else 0.0


def check_finance(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Return a `Refusal` if a state cannot give an order for a garrison or budget today, else None."""
    is_garrison = ask.kind == kinds.GARRISON
    if ask.subject >= setting.resource_counts["garrisons" if is_garrison else "budgets"][0]:
        return Refusal(None, Message("there is no garrison {}" if is_garrison else "there is no budget {}", ask.subject))
    if ask.option == finance.NO_ORDER:
        options = finance.GARRISON_ORDERS if is_garrison else finance.BUDGET_ORDERS
        return Refusal(None, Message("{} is not a valid option; expected one of: {}", options[0], ", ".join(options[1:])))
    if not is_garrison and ask.option in TRANSFERS and ask.whom != ask.state and (refusal := check_whom(space, ask)):
        return refusal
    if obstacle := find_obstacle(space, setting, ask):
        return Refusal(None, describe_obstacle(space, setting, ask, obstacle))
    if is_ring_full(space.world):
        return Refusal(None, Message("too much has happened today; try again tomorrow"))
    bill, points = bill_of(space, setting, ask), float(setting.parameters["finance_influence"][0])
    refusal = refuse_if_unaffordable(bill, max(0.0, free_money(space, setting, ask.state)), "million USD")
    return refusal or refuse_if_unaffordable(points, free_influence(space, setting, ask.state), "influence points")


@entry
def enter_finance_order(
    world: WorldRows, setting: SettingRows, state: int, kind: int, subject: int, option: int, whom: int
) -> None:
    """Carry out an order that has been checked."""
    if kind == kinds.GARRISON:
        order_garrison(world, setting, state, subject, option)
    else:
        order_budget(world, setting, state, subject, option, whom=whom)
    review_resources(world, setting)
    schedule_wakeup(world, world.now[0].day)
    world.now[0].orders += 1
