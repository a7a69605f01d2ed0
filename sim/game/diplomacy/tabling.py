"""The charter reforms that matter most, a scenario's own clauses, and the support that a motion would have if tabled today."""

from collections.abc import Iterator
from typing import NamedTuple

from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import Action, OrderCatalogue
from sim.game.diplomacy.motion_view import MotionFork
from sim.narration.names import describe_clause
from sim.rules.engine import motions
from sim.rules.orders.order import Order
from sim.rules.orders.order_log import OrderRefused
from sim.rules.script.clauses import present_obstacle
from sim.rules.script.goal_interests import INTERVENTION
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.campaigns.clauses import IS_PENDING, MAY_TABLE, TOO_SOON
from sim.rules.world.facts import TROOP_MEASURES
from sim.rules.world.law import FIRST_DECLARED, NUMBER
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names

KEY_CASES = ("revolt", "border", "quarrel")
"""The cases in which the use of troops is most often disputed."""
KEY_CLAUSES = (
    "council.use_of_force.rule", *(f"in_case_of.{case}.measures" for case in KEY_CASES), "base_consent", "other_alliances",
)  # fmt: skip
"""The clauses that are listed first."""
DRAWS = 500


class Support(NamedTuple):
    """A motion's chance of passing if its sponsor votes yes, and each other voter's chance of a yes, lowest first."""

    chance: float
    ayes: tuple[tuple[str, float], ...]

    @property
    def doubters(self) -> list[str]:
        """The voters that are unlikely to vote yes."""
        return [state for state, yes in self.ayes if yes < 0.5]


def key_changes(space: StateBuffer, organisation: int) -> Iterator[tuple[str, int]]:
    """Yield the name and a new value for each of `KEY_CLAUSES`, once for each alternative."""
    world = space.world
    procedure, charter = world.procedures[organisation, kinds.USE_OF_FORCE], world.charters[organisation]
    ballot = kinds.SIMPLE_MAJORITY if procedure.majority <= 0.5 else kinds.QUALIFIED_MAJORITY
    yield KEY_CLAUSES[0], kinds.CONSENSUS if procedure.rule > kinds.UNANIMITY else ballot
    measures = world.powers["measures"][organisation]
    for case in KEY_CASES:
        own = law.CASES.index(case) + 1  # a case without an entry follows the wider case, and then the default
        held = next((int(measures[one - 1]) for one in (own, law.WIDER_CASE[own], law.OTHERWISE) if one and measures[one - 1]), 0)
        yield f"in_case_of.{case}.measures", held & ~TROOP_MEASURES if held & TROOP_MEASURES else held | INTERVENTION
    yield "base_consent", 1 - int(charter.base_consent)
    yield from (("other_alliances", value) for value in range(len(kinds.OTHER_ALLIANCES)) if value != charter.other_alliances)


def key_reforms(space: StateBuffer, setting: Setting, names: Names, state: str) -> list[Action]:
    """Return a state's amendments to the key clauses of the focus organisation, each with its cost and any refusal."""
    focus, catalogue = int(space.world.now["focus"][0]), OrderCatalogue(space, setting, names, state)
    changes = [(NUMBER[name], float(value)) for name, value in key_changes(space, focus)]
    return [catalogue.amendment(focus, *one, describe_clause(*one, names, names.language, is_brief=True)) for one in changes]


def clause_motions(space: StateBuffer, setting: Setting, names: Names, state: str) -> list[Action]:
    """Return a state's motions on the clauses that the scenario declares, each with its cost and any refusal.

    A level that the state could not table even if the council were free is left out.
    """
    world, catalogue, actions = space.world, OrderCatalogue(space, setting, names, state), []
    for index in range(len(names.clauses)):
        number, organisation = FIRST_DECLARED + index, int(world.clauses["organisation"][index])
        for level in range(int(world.clauses["levels"][index])):
            if present_obstacle(world, setting, index, level, names.state(state)) in (MAY_TABLE, IS_PENDING, TOO_SOON):
                label = describe_clause(number, level, names, names.language)
                actions.append(catalogue.amendment(organisation, number, float(level), label))
    return actions


def likely_support(space: StateBuffer, setting: Setting, names: Names, order: Order) -> Support | None:
    """Table a motion in a fork and return its support before any bargaining, or None if no motion opens."""
    try:
        fork = fork_with_orders(space, setting, names, [order])
    except OrderRefused:
        return None
    motions.carry_out_initiatives(fork.world, setting)
    rows, sponsor = fork.world.proposals, names.state(order.state)
    is_new = (rows["stage"] == kinds.PROPOSAL_OPEN) & (rows["serial"] > space.world.proposals["serial"].max())
    serials = rows["serial"][is_new & (rows["proposer"] == sponsor)]
    if not len(serials):
        return None
    reading = MotionFork(fork, setting, int(serials.max()))
    odds = reading.odds()
    ayes = sorted((float(odds[voter, 0]), names.states[voter]) for voter in reading.votes() if voter != sponsor)
    return Support(reading.chance({sponsor: kinds.YES}, DRAWS), tuple((state, yes) for yes, state in ayes))
