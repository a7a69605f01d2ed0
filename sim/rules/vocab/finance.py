"""The orders for garrisons and budgets, and the reasons why one is not possible."""

GARRISON_ORDERS = ("none", "pay_first", "reduce", "hand_over", "take_pay", "advance_pay")
"""The options of the decision `garrison`, whose subject is the index of a garrison."""
NO_ORDER, PAY_FIRST, REDUCE, HAND_OVER, TAKE_PAY, ADVANCE_PAY = range(6)

BUDGET_ORDERS = ("none", "raise_transfer", "cut_transfer", "withhold", "resume")
"""The options of the decision `finance`, whose subject is the index of a budget. A transfer's recipient is the other state."""
RAISE_TRANSFER, CUT_TRANSFER, WITHHOLD, RESUME = range(1, 5)

(
    NO_OBSTACLE, DISBANDED, NOT_COMMANDED, NOT_PAID_FROM_BUDGET, ALREADY_FIRST, AT_LEAST_STRENGTH, RECENTLY_REDUCED, NO_HOST,
    HAND_OVER_BARRED, ALREADY_PAID, NO_CLAIM, NOT_IN_ARREARS, NOT_HELD, NO_SHARE, NO_TRANSFER, RECENTLY_CHANGED, UNFUNDED,
    NO_CONTRIBUTION, WITHHOLDING_BARRED, ALREADY_WITHHELD, NOT_WITHHELD,
) = range(21)  # fmt: skip
"""Why an order is not possible. `sim.rules.orders.finance_orders` words each."""
