"""Generate the plans, of one or more orders, from which the AI chooses.

Each answer to a decision is a plan. So is a yes with levers (lobbying one or several voters, or reducing the motion) on a vote
that concerns the state. Unprompted plans (aid, arming, mediation, membership changes) are considered quarterly during a crisis
and otherwise yearly. Only lawful, affordable orders are offered, at the same prices as for players.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.core.protocols import Played
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, answer_order
from sim.game.diplomacy.motion_view import MotionFork
from sim.rules.engine import motions
from sim.rules.orders.calendar_orders import NOT_OPEN
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import free_influence, open_motion_index
from sim.rules.orders.visits import read_visits
from sim.rules.vocab import kinds

MONTHS_OF_PLANS = (1, 4, 7, 10)
"""The months in which a state in a crisis considers unprompted plans. A state at peace does so only in the first."""
LOBBIED = 4
"""The maximum number of voters lobbied, most influential first."""
DRAWS = 500
"""Vote samples, with common random numbers, for measuring the effect of lobbying."""
LEAST_GAIN = 0.005
"""The minimum gain in a motion's probability for lobbying to be considered."""
AID = 0.4
"""The strongest aid that is considered."""
SHARE = 0.6
"""Share of the treasury that is considered for arming."""
MOVES = (kinds.FREEZE, kinds.UNFREEZE, kinds.GIVE_NOTICE)
"""The membership changes that are considered, in the organisation in focus."""
UNASKED = (kinds.PAY, kinds.MEDIATE, kinds.BUDGET, kinds.CHANGE_MEMBERSHIP)
"""Kinds of initiatives of which at most one plan is taken on a day."""


class Plan(NamedTuple):
    """Orders that are given together. An empty plan leaves the matter to the decision model."""

    orders: tuple[Order, ...] = ()


LEAVE = Plan()


def plans_on(game: Played, decision: OpenDecision) -> list[Plan]:
    """Return the plans for a decision: each useful answer and, for a motion that concerns the state, a yes with levers.

    In a game from a bookmark votes have no plans. They follow interests and promises, so that offers can move them. Like
    the other computer states, the AI does not bargain over a ruling. A calendar's decisions are left to its rule of thumb,
    because these rollouts do not see the announced crisis.
    """
    if (decision.kind == "vote" and game.setup.bookmark) or kinds.DECISION_KINDS.index(decision.kind) in NOT_OPEN:
        return []
    found = [Plan((order_of(decision, option),)) for option in options_of(decision)]
    if len(found) == 1:
        return []
    if decision.kind == "vote" and "yes" in decision.options and concerns(game, decision):
        yes = order_of(decision, "yes")
        found += [Plan((yes, *levers)) for levers in levers_on(game, decision)]
    return found


def concerns(game: Played, decision: OpenDecision) -> bool:
    """Return whether the state considers levers: the motion is no ruling, and it is the proposer, target or leading power."""
    place, state = open_motion_index(game.space, decision.subject), game.names.state(str(decision.state))
    row = game.space.world.proposals[place]
    leading = int(game.space.world.organisations["leading"][int(row.organisation)])
    return place >= 0 and not row.claim and state in (int(row.proposer), int(row.target), leading)


def options_of(decision: OpenDecision) -> tuple[str, ...]:
    """Return the options worth trying: yes, no or abstain for a vote, and none or material help for an appeal."""
    if decision.kind == "vote":
        return tuple(option for option in decision.options if option in ("yes", "no", "abstain"))
    if decision.kind == "appeal":
        return tuple(option for option in decision.options if option not in ("consultation", "statement"))
    return decision.options


def order_of(decision: OpenDecision, option: str) -> Order:
    """Return the AI's order that answers a decision."""
    return answer_order(decision, option, "policy")


def catalogue_of(game: Played, state: str) -> OrderCatalogue:
    """Return the initiatives of an AI state."""
    return OrderCatalogue(game.space, game.setting, game.names, state, "policy")


def levers_on(game: Played, decision: OpenDecision) -> Iterator[tuple[Order, ...]]:
    """Yield lever combinations for the day of a vote: lobbying one or several voters, reducing the motion, or both."""
    catalogue, serial = catalogue_of(game, str(decision.state)), decision.subject
    state, cost = catalogue.index, float(catalogue.parameters.lobby_cost)
    lobbies = accepted(catalogue.lobby(serial, voter) for voter in worth_lobbying(game, serial, state))
    lobbies = lobbies[: read_visits(game.space.world, state)]
    lobbies = lobbies[: int(free_influence(game.space, game.setting, state) // cost)] if cost > 0.0 else lobbies
    yield from (tuple(lobbies[:count]) for count in range(1, len(lobbies) + 1))
    for less in accepted([catalogue.cut_motion(serial, float(catalogue.parameters.amend_burden))]):
        yield (less,)
        if lobbies:
            yield (less, *lobbies[:2])


def worth_lobbying(game: Played, serial: int, state: int) -> list[int]:
    """Return the voters whose lobbying raises a motion's probability most, including their influence on others."""
    reading = MotionFork(game.space, game.setting, serial)
    world, slot = reading.space.world, reading.slot
    points = float(game.setting.parameters["lobby_cost"][0])
    base = reading.chance(draws=DRAWS)
    gains = {}
    for voter in reading.votes():
        if voter != state and reading.fixed[voter] == kinds.NO_CHOICE:
            before = world.votes[slot].copy()
            world.votes["lobbied"][slot, voter] += points
            motions.read_motion(world, game.setting, slot, reading.bars)
            gains[voter] = reading.chance(draws=DRAWS) - base
            world.votes[slot] = before
    best = sorted((voter for voter, gain in gains.items() if gain > LEAST_GAIN), key=lambda voter: -gains[voter])
    return best[:LOBBIED]


def accepted(actions: Iterable[Action]) -> list[Order]:
    """Return the orders of the actions that are lawful and affordable today."""
    return [action.order for action in actions if action.refusal is None]


def is_day_of_plans(day: int) -> bool:
    """Return whether governments consider unprompted plans on a day."""
    today = date.fromordinal(day)
    return today.day == 1 and today.month in MONTHS_OF_PLANS


def has_planned(game: Played, state: int) -> bool:
    """Return whether the state took an unprompted plan today. This reads the world state, so it survives loading."""
    rows = game.space.world.decisions
    mine = (rows["serial"] > 0) & (rows["state"] == state) & (rows["chosen_by"] == kinds.BY_POLICY)
    return bool((mine & np.isin(rows["kind"], UNASKED)).any())


def is_in_crisis(game: Played, state: int) -> bool:
    """Return whether the state is the target or aggressor of an open crisis."""
    rows = game.space.world.crises
    running = (rows["serial"] > 0) & (rows["stage"] == kinds.CRISIS_OPEN)
    return bool((running & ((rows["target"] == state) | (rows["aggressor"] == state))).any())


def plans_unasked(game: Played, state: str) -> list[Plan]:
    """Return a state's lawful, affordable unprompted plans: quarterly during a crisis, otherwise yearly."""
    place = game.names.state(state)
    is_new_year = date.fromordinal(game.day).month == MONTHS_OF_PLANS[0]
    if has_planned(game, place) or not (is_new_year or is_in_crisis(game, place)):
        return []
    catalogue, focus = catalogue_of(game, state), int(game.space.world.now["focus"][0])
    offers = [*aid(catalogue, focus), *mediation(catalogue), *(catalogue.membership(focus, move) for move in MOVES)]
    if is_in_crisis(game, place):
        offers.append(catalogue.readiness(SHARE * catalogue.free_money()))
    return [Plan((order,)) for order in accepted(offers)]


def aid(catalogue: OrderCatalogue, focus: int) -> Iterator[Action]:
    """Yield a member's affordable aid for the least friendly member and for the leading power."""
    world, own = catalogue.space.world, catalogue.index
    if int(world.seats["status"][focus, own]) in kinds.IN:
        for whom in dict.fromkeys((catalogue.least_friendly_member(focus), int(world.organisations["leading"][focus]))):
            if whom is not None and whom not in (-1, own):
                yield from catalogue.affordable_aid(whom, AID)


def mediation(catalogue: OrderCatalogue) -> Iterator[Action]:
    """Yield mediation in the most intense fight between other states."""
    rows, own = catalogue.space.world.crises, catalogue.index
    fights = (rows["serial"] > 0) & (rows["stage"] == kinds.CRISIS_OPEN) & (rows["aggressor"] >= 0)
    fights &= (rows["aggressor"] != own) & (rows["target"] != own)
    if fights.any():
        yield catalogue.mediation(int(np.argmax(np.where(fights, rows["intensity"], -1.0))))
