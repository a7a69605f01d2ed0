"""The lists that a player chooses initiatives from: all available orders, and the clauses of a charter."""

from typing import NamedTuple

from sim.game.diplomacy.available_orders import Action, OrderCatalogue, available_orders
from sim.narration.levers import summarise_force
from sim.rules.orders.edits import Refusal
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import CLAUSE, CLAUSES, clause_name
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names


class AmendableClause(NamedTuple):
    """An amendable charter clause with its current value."""

    clause: int
    name: str
    meaning: str
    unit: str
    value: float
    low: float
    high: float
    is_whole: bool
    choices: tuple[str, ...]
    refusal: Refusal | None
    parts: tuple[str, ...] = ()
    """For a bit-set clause, the name of each bit."""


def actions(space: StateBuffer, setting: Setting, names: Names, state: str) -> list[Action]:
    """Return all initiatives of a state today, available ones first and otherwise in generation order."""
    return sorted(available_orders(space, setting, names, state), key=lambda action: action.refusal is not None)


def clauses(space: StateBuffer, setting: Setting, names: Names, state: str, organisation: str) -> list[AmendableClause]:
    """Return every clause of a charter, with any reason why the state may not propose an amendment to it."""
    return [clause_seen(space, setting, names, state, organisation, clause) for clause in range(CLAUSES)]


def clause_seen(
    space: StateBuffer, setting: Setting, names: Names, state: str, organisation: str, clause: int
) -> AmendableClause:
    """Return the current state of one clause."""
    table, row, field, _ = CLAUSE[clause]
    place = names.organisation(organisation)
    value = float(getattr(space.world, table.name)[field.name].reshape(len(names.organisations), -1)[place, row])
    span = field.range
    refusal = OrderCatalogue(space, setting, names, state).amendment(place, clause, value).refusal
    choices = CHOICES.get(field.name, ("no", "yes") if span == (0.0, 1.0) and field.kind == "i8" else ())
    if field.name == "arbiter":
        choices = names.organisations
    elif field.name in ("force_men", "force_readiness"):  # a player sets a number, and begins from the present one
        force, span = summarise_force(space.world, place), (0.0, span[1])
        value = round(force.men) if field.name == "force_men" else round(force.readiness, 2)
    elif field.name in ("veto", "force_station"):
        choices = tuple(names.text("states", index) for index in range(len(names.states)))
    parts = PARTS.get(field.name, ())
    return AmendableClause(
        clause,
        clause_name(clause),
        field.meaning,
        field.unit,
        value,
        span[0],
        span[1],
        field.kind == "i8",
        choices,
        refusal,
        parts,
    )


CHOICES = {"other_alliances": kinds.OTHER_ALLIANCES, "rule": kinds.DECISION_RULES}
"""The option names of enumerated clauses."""
PARTS = {
    "measures": kinds.INSTRUMENTS, "observers_may": kinds.INSTRUMENTS,
    "partners_may": kinds.INSTRUMENTS, "needs": law.NEEDS,
    "contestable": tuple(case if case in law.GRAVER else "none" for case in law.CASES),
}  # fmt: skip
"""The bit names of bit-set clauses."""
