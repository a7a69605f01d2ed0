"""Follow the voting rules of all councils through a chronicle, so that it blames only members that could block a motion."""

import numpy as np

from sim.rules.vocab import kinds
from sim.rules.world.law import CLAUSE, CLAUSES, charter_clause
from sim.rules.world.layout import World
from sim.rules.world.tables.polity import PROCEDURES
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


class VotingLaw:
    """A copy of the clauses that `sim.rules.judgement.terms.can_block` reads. A chronicle is written without the run's world."""

    def __init__(self, scenario: Scenario, names: Names, world: World | None = None) -> None:
        """Begin on the scenario's first day, or with the tables `world` of a later one."""
        entries = [scenario.organisations[name] for name in names.organisations]
        self._leading = [names.state(entry.leading) if entry.leading else -1 for entry in entries]
        self._vetoes = None if world is None else world.seats["vetoes"]
        if world is None:
            from sim.scenario.tables.law import law_of  # deferred: a cached scenario runs without the builder

            laws = [law_of(entry.charter, names) for entry in entries]
            self._procedures = np.stack([rows.procedures for rows in laws])
            self._dissent = np.concatenate([rows.charter["dissent"] for rows in laws])
        else:
            self._procedures, self._dissent = np.copy(world.procedures), np.copy(world.charters["dissent"])

    def follow(self, row: np.record) -> None:
        """Apply a row of the chronicle if it amends a voting rule."""
        if row.kind != kinds.E_AMENDED or row.who >= 0 or row.detail >= CLAUSES:
            return
        clause = CLAUSE[row.detail]
        if clause.table is PROCEDURES:
            self._procedures[clause.field.name][row.organisation, clause.row] = row.value
        elif row.detail == charter_clause("dissent"):
            self._dissent[row.organisation] = row.value

    def can_block(self, organisation: int, matter: int, state: int) -> bool:
        """Return whether a member's no alone defeats a motion."""
        procedure, is_leading = self._procedures[organisation, matter], state == self._leading[organisation]
        if procedure["rule"] == kinds.LEADING_POWER:
            return is_leading
        if procedure["veto"] == state or (self._vetoes is not None and self._vetoes[organisation, state] >> matter & 1):
            return True
        if procedure["rule"] == kinds.CONSENSUS and matter == kinds.USE_OF_FORCE and self._dissent[organisation]:
            return is_leading
        return bool(procedure["rule"] <= kinds.UNANIMITY)
