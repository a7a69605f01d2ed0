"""Predict the votes of AI states that pursue objectives, by running their AI.

Such a state overrides the decision model when another vote clearly serves its objectives better (`sim.game.ai.planner`). Its
deliberation is therefore rehearsed in a fork, with separate random numbers and in the real decision order, so that screens show
the probability of the vote that will actually be cast.

A state's other actions on the motion (lobbying, reducing it) apply in the fork to the AI states that decide later, but are not
reflected in the other members' votes.
"""

from collections.abc import Mapping

from sim.game.ai.planner import preferred
from sim.game.ai.plans import plans_on
from sim.game.core.forks import give_order
from sim.game.core.protocols import Played
from sim.game.diplomacy.motion_view import Aims, nobodys_aims
from sim.rules.orders.dispatch import OpenDecision, open_decisions
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting

REHEARSALS = 3
"""The number of rehearsals. The AI uses few rollouts and mostly answers alike, so more would add little."""


class Rehearsal:
    """A fork of a game's current day in which the AI can deliberate and give orders. Implements `Played`."""

    def __init__(self, game: Played, space: StateBuffer | None = None, setting: Setting | None = None) -> None:
        """Fork the game's world state, or `space` with `setting` if given."""
        self.space, self.setting = (space or game.space).fork(), setting or game.setting
        self.beginning, self.names, self.scenario, self.setup = game.beginning, game.names, game.scenario, game.setup
        self.branch, self.readings, self.past_orders = game.branch, game.reading_place, game.past_orders
        self.order_log = Desk(self.space, self.setting, self.names, Orders())

    @property
    def day(self) -> int:
        """Today as an ordinal."""
        return int(self.space.world.now["day"][0])

    def seen_by(self, state: str | None) -> StateBuffer:
        """Return the fork. Whoever made it has hidden what its viewer may not know."""
        return self.space

    def waiting(self, state: str) -> list[OpenDecision]:
        """Return the open decisions of a state."""
        return open_decisions(self.space, self.names, self.names.state(state))

    def give(self, order: Order) -> Refusal | None:
        """Give an order in the fork only."""
        return give_order(self.order_log, order)

    def reading_place(self, state: str, objective: str) -> int:
        """See `Game.reading_place`."""
        return self.readings(state, objective)


def aims_on(morning: Rehearsal, levels: Mapping[str, str], serial: int) -> Aims:
    """Return the `Aims` of the AI states on an open motion.

    `levels` gives each state's difficulty (`sim.game.core.players`) in decision order. States that have already voted, or have no
    vote, get zeros.
    """
    aims = nobodys_aims(len(morning.names.states))
    if not any(one.subject == serial for state in levels for one in votes_of(morning, state)):
        return aims
    for number in range(REHEARSALS):
        stage = Rehearsal(morning)
        for state, level in levels.items():
            for decision in votes_of(stage, state):
                if decision.subject == serial:
                    plan = preferred(stage, state, plans_on(stage, decision), level, f"rehearsal {number} of {serial}")
                    for order in plan.orders:
                        stage.give(order)
                        if order.kind == "vote":
                            aims[morning.names.state(state), kinds.CHOICES.index(order.option)] += 1.0 / REHEARSALS
    return aims


def votes_of(morning: Rehearsal, state: str) -> list[OpenDecision]:
    """Return a state's open vote decisions."""
    return [decision for decision in morning.waiting(state) if decision.kind == "vote"]
