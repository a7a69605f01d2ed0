"""Check routes, supply lines, budgets, governments without territory, forced choices, endings and indicators."""

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.effects import choice_in
from sim.scenario.models.endings import MOST_INDICATORS
from sim.scenario.validation.context import ValidationContext


def check_supplies(review: ValidationContext) -> None:
    """Check that every supply line has a route and lift, and that a state holds at most one budget."""
    scenario = review.scenario
    for name, line in scenario.supplies.items():
        ends = {line.sender, line.to}
        linked = any(ends == {route.carrier, end} for route in scenario.routes.values() for end in route.to)
        if line.to is not None and not linked:
            hint = f"add one under `routes`, with `from: {line.sender}` and `to: [{line.to}]`"
            review.error("no-route", ("supplies", name, "to"), f"no route links {line.sender} with {line.to}", hint)
    users = [(("routes", name, "from"), route.carrier) for name, route in scenario.routes.items()]
    for path, state in (*users, *((("supplies", name, "from"), line.sender) for name, line in scenario.supplies.items())):
        if state in scenario.states and "lift" not in scenario.states[state].model_fields_set:
            review.error(
                "no-lift", path, f"{state} has no lift, so nothing can be carried", f"write `lift:` under states.{state}"
            )
    holders: dict[str, str] = {}
    for name, budget in scenario.budgets.items():
        if (first := holders.setdefault(budget.payer, name)) != name:
            message = f"{budget.payer} already holds the budget {first}"
            review.error("two-budgets", ("budgets", name, "payer"), message, "combine the two budgets")


def check_territory(review: ValidationContext) -> None:
    """Check that a government without territory has no borders, towns, disputes or land."""
    scenario = review.scenario
    landless = {name for name, state in scenario.states.items() if not state.territory}
    for name, state in scenario.states.items():
        uses = [(("states", name, "neighbours", index), {name, other}) for index, other in enumerate(state.neighbours)]
        uses += [(("states", name, "towns", town), {name}) for town in state.towns]
        for path, states in uses:
            _refuse_land(review, path, states & landless)
    for name, dispute in scenario.disputes.items():
        _refuse_land(review, ("disputes", name, "between"), landless.intersection(dispute.between))
    for name, piece in scenario.map.pieces.items():
        for key in ("owner", "control"):
            holders = getattr(piece, key)
            named = holders.values() if isinstance(holders, dict) else [holders]
            _refuse_land(review, ("map", "pieces", name, key), landless.intersection(named))


def _refuse_land(review: ValidationContext, path: tuple[str | int, ...], states: set[str]) -> None:
    for state in sorted(states):
        hint = f"remove this entry, or remove `territory: false` from {state}"
        review.error("no-territory", path, f"{state} is a government without territory", hint)


def check_choices(review: ValidationContext) -> None:
    """Check that each forced choice names an option of its event."""
    for event, option in review.scenario.choices.items():
        if event not in review.scenario.events:
            continue  # reported as an unknown reference
        choice = choice_in(review.scenario.events[event].do)
        if choice is None:
            review.error(
                "unknown-name", ("choices", event), "this event offers no choice", "name the event that has the `choice`"
            )
        elif option not in choice.options:
            hint = did_you_mean(option, choice.options) or f"one of {', '.join(choice.options)}"
            review.error("unknown-name", ("choices", event), f"the choice has no option {quote(option)}", hint)


def check_indicators(review: ValidationContext) -> None:
    """Check that no seat has more indicators than the game can show."""
    for state in review.scenario.states:
        shown = [name for name, entry in review.scenario.indicators.items() if state in entry.states or not entry.states]
        if len(shown) > MOST_INDICATORS:
            message = f"{state} has {len(shown)} indicators, and the game shows {MOST_INDICATORS}"
            review.error("too-large", ("indicators", shown[-1]), message, "remove one, or narrow its `states`", at_key=True)
            return
