"""Convert saves of revision 2 and earlier, in which a player's ledger had its own meters, money and rule for losing office.

Their checkpoints go on showing what was recorded. The first order or day after one reads the world instead. The treasury and the
influence carry over, because the ledger wrote them into the world every month. Promises that were still to fall due become deals.
"""

from typing import Any

from sim.game.cards.catalog import WORD
from sim.game.cards.generic_cards import FoundCard
from sim.game.cards.ledger import Fall, Ledger, Promise
from sim.game.storage.migration.before_links import MigrationBeforeLinks
from sim.game.storage.migration.layout import Tables
from sim.rules.compiler import call
from sim.rules.dynamics.stability import note_usual_levels
from sim.rules.vocab import deals, history
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.deals import open_deal

LOSSES = {"threat": "coup", "home": "election", "trust": "overthrow", "fight": "overthrow"}
"""The present name of each former cause of a fall."""


class MigrationBeforeMeters(MigrationBeforeLinks):
    """The conversion of revision 2."""

    def convert(self, tables: Tables, space: StateBuffer) -> None:
        """Also take the saved legitimacy, stability and tension as the usual ones, since the save does not say how they arose."""
        super().convert(tables, space)
        call(note_usual_levels, space.world)

    def card(self, entry: dict[str, Any]) -> FoundCard:
        """Retire the card: it has no condition, because the old version found its occasion in code."""
        return super().card(entry | {"retired": True})

    def ledger(self, ledger: Ledger, space: StateBuffer, state: int) -> None:
        """Mark the ledger as recorded, and move its promises, and a fall that has no successor yet, into the world."""
        ledger.is_recorded, ledger.influence = True, float(ledger.left)
        ledger.falls = [Fall(day, LOSSES.get(cause, cause)) for day, cause in ledger.falls]
        followed = ledger.falls if ledger.fallen is None else ledger.falls[:-1]
        ledger.followed_on = followed[-1].day if followed else 0
        if ledger.fallen is not None:
            ledger.fallen = Fall(ledger.fallen.day, LOSSES.get(ledger.fallen.cause, ledger.fallen.cause))
            government = space.world.governments[state]
            government["lost_on"], government["lost_by"] = ledger.fallen.day, history.LOSSES.index(ledger.fallen.cause)
        for promise in open_promises(ledger):
            self._owe(space, state, promise)

    def _owe(self, space: StateBuffer, state: int, promise: Promise) -> None:
        """Record a promise as one of support, which is also how a card of that version is read now.

        `strike` is not used, because it would add an event to the saved past.
        """
        world, creditor = space.world, self.start.names.state(promise.to)
        if creditor == state:
            return
        deal = int(call(open_deal, world, self.start.setting, state, creditor, state, int(world.now["focus"][0]), 0.0))
        if deal < 0:
            raise ValueError(f"it has more than {deals.DEAL_ROWS} open promises")
        world.deals["stage"][deal], world.deals["first_serial"][deal] = deals.AGREED, 0
        owed = world.promises[deal, deals.GIVE]
        owed["term"], owed["status"] = deals.SUPPORT, deals.OWED
        owed["due"] = max(promise.day, int(world.now["day"][0]))
        for party in (state, creditor):
            world.dealings["made"][party] += 1


def open_promises(ledger: Ledger) -> list[Promise]:
    """Return a recorded ledger's promises, except those that the card `WORD` is settling."""
    settling = {one.act.whom for one in ledger.due if one.act.card == WORD}
    if WORD in ledger.hand and WORD not in ledger.settled:
        settling.add(ledger.whom[WORD])
    found = sorted(ledger.promises, key=lambda one: one.day)
    earliest = [next((one for one in found if one.to == state), None) for state in settling]
    return [one for one in found if not any(one is other for other in earliest)]
