"""Compute the outlook for cards: shared rollouts, plus separate ones for answers that change the world state."""

from collections.abc import Iterable

from sim.game.cards.goal_odds import Outlook, asked, futures_of, last_day_of, open_aims
from sim.game.cards.protocols import CabinetView


class OutlookJob:
    """An outlook being computed, for all of today's candidate cards or for one engine-decision card."""

    def __init__(self, cabinet: CabinetView, branches: int, about: str = "") -> None:
        self.cabinet, self.stamp, self.about = cabinet, cabinet.stamp(), about
        game, aims = cabinet.game, open_aims(cabinet.ledger)
        until = min(game.last_day, last_day_of(aims, game.today))
        self.until, self.branches = until, branches
        self.plain = asked(game, until, branches)
        self.own = {}

    def live(self) -> Outlook:
        """Simulate all rollouts in this thread and pass the outlook to the cabinet."""
        for ticket in self.tickets():
            ticket.live()
        state = self.cabinet.state
        outlook = Outlook(futures_of(self.plain, state), {key: futures_of(ticket, state) for key, ticket in self.own.items()})
        self.cabinet.foresee(outlook, self.stamp)
        return outlook

    def tickets(self) -> Iterable:
        """Return all forecast tickets."""
        return (self.plain, *self.own.values())

    def cancel(self) -> None:
        """Cancel all forecasts."""
        for ticket in self.tickets():
            ticket.cancel()
