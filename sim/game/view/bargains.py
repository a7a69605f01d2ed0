"""Offers, demands, deals and promises as one seat knows them."""

from collections.abc import Callable

from sim.game.diplomacy import deal_view
from sim.game.diplomacy.bargains import SIDES
from sim.game.diplomacy.deal_view import Deal, Promise, Want
from sim.game.diplomacy.offers import Offer, OfferDesk, PriceList
from sim.game.view.motions import Motions
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import cached_until_change
from sim.rules.orders.edits import Refusal
from sim.rules.orders.visits import check_no_calendar, read_visits
from sim.rules.vocab.deals import TROOPS


class Bargains(Motions):
    """The part of `Council` about deals. Only a state, not a spectator, can ask for offers."""

    def _prepare_desk(self) -> Callable[[], OfferDesk]:
        position, seat = self.position(), str(self.seat)
        return lambda: OfferDesk(position.space, position.setting, position.names, seat)

    @slow_query
    def offers(self, serial: int, whom: str | None = None, side: str = "yes") -> Callable[[], list[Offer]]:
        """The offers for one voter's "yes" or "no", or for each voter's, best first. To the seat itself: its demands."""
        desk, aims = self._prepare_desk(), self.aims(serial).job()
        if whom == self.seat:
            return lambda: desk().demands(serial, aims())
        return lambda: desk().on_motion(serial, SIDES[side], whom, aims())

    @slow_query
    def membership_offers(self, whom: str) -> Callable[[], list[Offer]]:
        """The offers for a member to stay in the focus organisation or to leave it, or for an outsider to apply."""
        desk = self._prepare_desk()
        return lambda: desk().on_membership(whom)

    @slow_query
    def troop_offers(self, whom: str, force: int) -> Callable[[], list[Offer]]:
        """The offers for a state's contingent to the force with this serial, likeliest first."""
        desk = self._prepare_desk()
        return lambda: desk().request(whom, TROOPS, force)

    @cached_until_change
    def visits(self) -> int:
        """Return the seat's stock of visits. Each offer, demand or other work on a vote uses one."""
        return int(read_visits(self.game.space.world, self.game.names.state(str(self.seat))))

    @cached_until_change
    def calendar_refusal(self) -> Refusal | None:
        """Return why the seat can neither bargain nor table motions while its calendar runs; None without a calendar."""
        return check_no_calendar(self.game.space, self.game.names.state(self.seat)) if self.seat else None

    def price_list(self, serial: int) -> PriceList:
        """Return all offers and demands on a motion without their effect on it, which is much quicker than `offers`."""
        return PriceList(self.sealed_world(), self.game.setting, self.game.names, str(self.seat), serial)

    @cached_until_change
    def wants(self, state: str, serial: int) -> list[Want]:
        """Return a state's one or two strongest wants on a motion."""
        return deal_view.wants(self.sealed_world(), self.game.setting, self.game.names, state, serial)

    @cached_until_change
    def deals(self) -> list[Deal]:
        """Return the seat's own offers and deals, oldest first."""
        return self.game.deals(self.seat) if self.seat else []

    @cached_until_change
    def promises(self, serial: int, state: str) -> list[Promise]:
        """Return the promises that bind a state's vote on a motion."""
        return self.game.promises_on(serial, state)
