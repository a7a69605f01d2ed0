"""Convert saves of revision 2 and earlier, in which a player's ledger had its own meters, money and rule for losing office.

Their checkpoints go on showing what was recorded. The first order or day after one reads the world instead. The treasury and the
influence carry over, because the ledger wrote them into the world every month.
"""

from sim.compiler import call
from sim.dynamics.stability import note_usual_levels
from sim.game.cards.ledger import Fall, Ledger
from sim.game.storage.layout_migration import LayoutMigration, Tables
from sim.vocab import history
from sim.world.buffer import StateBuffer

LOSSES = {"threat": "coup", "home": "election", "trust": "overthrow", "fight": "overthrow"}
"""The present name of each former cause of a fall."""


class MigrationBeforeMeters(LayoutMigration):
    """The conversion of revision 2."""

    def convert(self, tables: Tables, space: StateBuffer) -> None:
        """Also take the saved legitimacy, stability and tension as the usual ones, since the save does not say how they arose."""
        super().convert(tables, space)
        call(note_usual_levels, space.world)

    def ledger(self, ledger: Ledger, space: StateBuffer, state: int) -> None:
        """Mark the ledger as recorded, and move a fall that has no successor yet into the world."""
        ledger.is_recorded, ledger.influence = True, float(ledger.left)
        ledger.falls = [Fall(day, LOSSES.get(cause, cause)) for day, cause in ledger.falls]
        followed = ledger.falls if ledger.fallen is None else ledger.falls[:-1]
        ledger.followed_on = followed[-1].day if followed else 0
        if ledger.fallen is not None:
            ledger.fallen = Fall(ledger.fallen.day, LOSSES.get(ledger.fallen.cause, ledger.fallen.cause))
            government = space.world.governments[state]
            government["lost_on"], government["lost_by"] = ledger.fallen.day, history.LOSSES.index(ledger.fallen.cause)
