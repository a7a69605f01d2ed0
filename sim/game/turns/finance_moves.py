"""The ledger of budgets and garrisons for programs: as text and data, and its orders as moves."""

from collections.abc import Callable, Iterator
from functools import partial

from sim.game.diplomacy.available_orders import refusal_of
from sim.game.turns.bargain_wording import action_numbers
from sim.game.turns.questions import Description, Facts, Move
from sim.game.view.council import Action
from sim.game.view.finances import BudgetReading, Finances, GarrisonReading
from sim.rules.orders.order import Order
from sim.rules.vocab import finance
from sim.utils.language.messages import Message
from sim.utils.language.translation import format_number, translate, translate_message

ORDERS = {"garrison": finance.GARRISON_ORDERS, "finance": finance.BUDGET_ORDERS}


def finance_moves(seen: Finances) -> Iterator[Move]:
    """Yield the orders that a seat can give today, with ids such as `garrison:reduce:baku-army` and `finance:withhold:union`."""
    game = seen.game
    for action in seen.orders():
        if action.refusal is None:
            order = action.order
            subject = (game.names.garrisons if order.kind == "garrison" else game.names.budgets)[order.subject]
            id = ":".join(filter(None, (order.kind, order.option, subject, order.whom)))
            describe, numbers = partial(describe_order, seen, action), partial(action_numbers, game, action)
            yield Move(id, "decision", partial(game.give, order), describe, order, estimate=numbers)


def explain_refused_move(seen: Finances, id: object) -> str | None:
    """Return why the move with this id is refused, or None if it is possible or no order for a garrison or budget."""
    kind, option, subject, whom = (*str(id).split(":", 3), "", "", "")[:4]
    if kind not in ORDERS or option not in ORDERS[kind][1:]:
        return None
    game, names = seen.game, seen.game.names
    subjects = names.garrisons if kind == "garrison" else names.budgets
    if seen.seat is None or subject not in subjects or (whom and whom not in names.states):
        return None
    refusal = refusal_of(
        game.space, game.setting, names, Order(seen.seat, kind, option, subjects.index(subject), whom=whom or None)
    )
    return None if refusal is None else refusal.text


def describe_order(seen: Finances, action: Action) -> Description:
    """Describe an order with its price and its preview."""
    language, numbers = seen.game.names.language, action_numbers(seen.game, action)
    price = Message("costs {:g} influence", float(numbers["influence"]))
    if action.price.money:
        price = Message("{} and {}", price, Message("{:,.0f} million USD", action.price.money))
    label, cost = (translate_message(one, language) for one in (action.label, price))
    effects = [translate_message(effect.text, language) for effect in seen.preview(action.order)]
    works = "; ".join(effects) or translate("no immediate effect", language)
    text = f"{label} ({cost}). {translate('Effect: {works}.', language, works=works)}"
    return Description(text, {**numbers, "price": cost, "effects": effects}, f"{label} ({cost})")


def budget_facts(budget: BudgetReading) -> Facts:
    """Return a budget as data, in million USD."""
    amounts = ("cash", "income", "outlays", "balance", "revenue", "payroll", "spending", "funded")
    shares = [
        {"state": state, **dict(zip(share._fields[1:], (round(one, 2) for one in numbers), strict=True))}
        for share in budget.shares
        for state, *numbers in (share,)
    ]
    return {
        "id": budget.id, "name": budget.name, "holder": budget.holder, **{key: round(getattr(budget, key), 2) for key in amounts},
        "months_of_cash": budget.months_of_cash, "shares": shares,
    }  # fmt: skip


def garrison_facts(garrison: GarrisonReading) -> Facts:
    """Return a garrison as data."""
    names = {key: getattr(garrison, key) for key in ("id", "name", "location", "commander", "payer")}
    amounts = {key: round(getattr(garrison, key), 2) for key in ("troops", "pay", "back_pay", "patience")}
    months, to = garrison.turning or (None, None)
    return {**names, **amounts, "turns_in_months": months, "turns_to": to}


def budget_lines(budget: BudgetReading, language: str) -> Iterator[str]:
    """Yield a line on a budget, and one on its shares."""
    amounts = {key: format_number(getattr(budget, key), language) for key in ("cash", "income", "outlays")}
    line = translate(
        "{name}, held by {holder}, in million USD: cash {cash}; each month income {income}, outlays {outlays}.", language,
        name=budget.name, holder=budget.holder, **amounts,
    )  # fmt: skip
    months = budget.months_of_cash
    yield line if months is None else f"{line} {translate('Months of cash: {n}.', language, n=months)}"
    shares = (
        f"{one.state} {one.contribution:.0f}/{one.transfer:.0f}/{one.support:.0f}"
        + (f" ({translate('withheld', language)})" if one.withheld else "")
        for one in budget.shares
    )
    yield translate("Contribution/transfer/support: {shares}.", language, shares=", ".join(shares))


def garrison_status(garrison: GarrisonReading, language: str, name_of: Callable[[str], str] = str) -> str:
    """Describe a garrison, with any other payer, back pay and change of sides. `name_of` words a state's id."""
    parts = [
        translate(
            "{troops} in {location}, obeys {commander}, pay {pay}", language, troops=format_number(garrison.troops, language),
            location=name_of(garrison.location), commander=name_of(garrison.commander), pay=format_number(garrison.pay, language),
        )
    ]  # fmt: skip
    if garrison.payer != garrison.commander:
        parts.append(translate("paid by {state}", language, state=name_of(garrison.payer)))
    if garrison.back_pay >= 0.05:
        parts.append(translate("months of back pay: {n}", language, n=format_number(garrison.back_pay, language, 1)))
    if garrison.turning is not None:
        months, to = garrison.turning
        parts.append(translate("goes over to {to} in month {months}", language, to=name_of(to), months=months))
    return "; ".join(parts)


def describe_ledger(seen: Finances) -> Description:
    """Describe the budgets, garrisons and clauses."""
    language, budgets, garrisons, clauses = seen.game.names.language, seen.budgets(), seen.garrisons(), seen.clauses()
    lines = [line for budget in budgets for line in budget_lines(budget, language)]
    if clauses:
        wordings = "; ".join(f"{one.title}: {one.wording}" for one in clauses)
        lines.append(translate("Clauses in force. {clauses}.", language, clauses=wordings))
    if garrisons:
        lines.append(translate("Garrisons in the order of pay, projected at today's payments:", language))
        lines += [f"  {garrison.name}: {garrison_status(garrison, language)}." for garrison in garrisons]
    facts = {
        "budgets": [*map(budget_facts, budgets)], "garrisons": [*map(garrison_facts, garrisons)],
        "clauses": [clause._asdict() for clause in clauses],
    }  # fmt: skip
    return Description("\n".join(lines), {"ledger": facts})
