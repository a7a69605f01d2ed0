"""Check that the payments into and out of budgets are what their author means."""

from collections.abc import Iterator

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.models.series import numbers_in
from sim.scenario.reader.document import KeyPath

MILLION, MONTHS = 1e6, 12


def payments_to_oneself(view: LintContext) -> None:
    """Report a contribution of a budget's holder. It is paid from that same budget, so it only raises the outlays."""
    for name, budget in view.scenario.budgets.items():
        if amount := budget.contributions.get(budget.payer):
            message = f"{budget.payer} holds this budget and would pay its contribution out of it, which adds no money"
            hint = f"remove it, and write `revenue: {budget.revenue + amount:g}`"
            path = ("budgets", name, "contributions", budget.payer)
            view.tell("pays-itself", path, message, hint, confidence=CERTAIN, at_key=True)


def payments_in_dollars(view: LintContext) -> None:
    """Report monthly amounts that exceed the GDP of all states together, as amounts in plain USD do."""
    gdp = sum(max((value for _, value in numbers_in(state.gdp)), default=0.0) for state in view.scenario.states.values())
    for path, amount in _monthly_amounts(view):
        if 0.0 < gdp < amount * MILLION * MONTHS:
            message = f"{amount:,.0f} million USD a month is more than all states produce: this looks like plain USD"
            view.tell("wrong-unit", path, message, f"write {amount / MILLION:.15g}")


def _monthly_amounts(view: LintContext) -> Iterator[tuple[KeyPath, float]]:
    for name, budget in view.scenario.budgets.items():
        yield from ((("budgets", name, key), getattr(budget, key)) for key in ("revenue", "spending"))
        for key in ("contributions", "transfers"):
            yield from ((("budgets", name, key, state), amount) for state, amount in getattr(budget, key).items())
    yield from ((("garrisons", name, "pay"), garrison.pay) for name, garrison in view.scenario.garrisons.items())
