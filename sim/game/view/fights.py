"""Fights and the forces that are raised for them, as one seat knows them."""

from collections.abc import Callable
from datetime import date

from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy import contingents
from sim.game.diplomacy.available_orders import FREE, Action, answer_order
from sim.game.diplomacy.contingents import CAVEAT_TITLES as CAVEAT_TITLES
from sim.game.diplomacy.contingents import Arrangement, Contingent
from sim.game.forecasting.crisis_outcomes import Fight, FightForecast
from sim.game.view.battlefield import Battlefield
from sim.game.view.slow_query import slow_query
from sim.game.view.subject import Subject, cached_until_change
from sim.narration.standoffs import Relief, read_relief
from sim.rules.compiler import call
from sim.rules.orders.contingent_orders import force_being_raised
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.world.promises import pull_to_send
from sim.utils.language.messages import Message, join_messages

AGREED = ("settled", "frozen_line")
"""The outcomes to which both sides agree."""


class Fights(Subject):
    """A seat's fights and contingents. Crises and forces are given by serial.

    Forecasts know neither a recorded end nor the enemy's plans and orders.
    """

    @cached_until_change
    def battlefield(self, crisis: int) -> Battlefield:
        """Return a fight in which the seat has a part. Raises ValueError for any other."""
        return Battlefield(self.game, crisis, str(self.seat))

    def relief(self, crisis: int) -> Relief:
        """Return the allied troops that an attacker faces when it reacts to a council's answer."""
        return read_relief(self.game.space.world, crisis)

    @slow_query
    def mediation_effect(self, crisis: int) -> Callable[[], tuple[float, ...]]:
        """The chance that a fight ends by agreement, now and after one successful mediation; () if the crisis is no fight."""
        fight = Fight.of(self.game, crisis, self.seat)
        cases = () if fight is None else (fight, fight.mediated())
        return lambda: tuple(sum(ends[end].value for end in AGREED) for ends in (case.forecast().ends for case in cases))

    @cached_until_change
    def contingents(self, force: int) -> list[Contingent]:
        """Return the contingents of a force that is being raised, largest first. The list is empty once it has set out."""
        return self.game.contingents(force)

    @cached_until_change
    def own_contingent(self, force: int, troops: float | None = None) -> Contingent:
        """Return the seat's contingent as requested, or with another number of troops."""
        return contingents.contingent_of(self.game, *self._indices(force), troops)

    @cached_until_change
    def has_promised_troops(self, force: int) -> bool:
        """Return whether the seat would break a promise by sending none."""
        row, state = self._indices(force)
        return float(call(pull_to_send, self.game.space.world, self.game.setting, state, row)) > 0.0

    @cached_until_change
    def contingent_actions(self, force: int) -> list[Action]:
        """Return the seat's answers to an open request for troops, and then the `arrangements` that it can make."""
        actions = []
        for request in self.game.waiting(str(self.seat)):
            if (request.kind, request.subject) == ("contribute", force):
                yes = answer_order(request, "yes")._replace(value=self.own_contingent(force).troops)
                duty = None if "no" in request.options else Refusal(None, Message("The charter binds you to send them."))
                actions.append(Action(yes, "forces", Message("Send troops"), FREE, self.game.try_order(yes), (0.0, yes.value)))
                actions.append(Action(answer_order(request, "no"), "forces", Message("Send no troops"), FREE, duty, None))
        possible = (one for one in self.arrangements(force) if not one.refusal)
        return [*actions, *(Action(one.order, "forces", one.label, FREE, None, None) for one in possible)]

    @cached_until_change
    def arrangements(self, force: int) -> list[Arrangement]:
        """Return the changes of unit, caveat and lift that the seat could make, each with any refusal."""
        return self.game.contingent_moves(force, str(self.seat))

    def crisis_of(self, force: int) -> int:
        """Return the crisis for which a force is being raised."""
        return int(self.game.space.world.deployments["crisis"][self._indices(force)[0]])

    @slow_query
    def answer_forecast(self, answer: Order) -> Callable[[], FightForecast | None]:
        """How the fight ends after an answer to a request for troops, or None without a fight. The answer must be valid."""
        fight = Fight.of(self.game, self.crisis_of(answer.subject), self.seat)
        if fight is None:
            return lambda: None
        return fight._replace(space=fork_with_orders(fight.space, fight.setting, self.game.names, [answer])).forecast

    def describe_journey(self, contingent: Contingent, format_day: Callable[[date], str]) -> Message:
        """Say when and how a contingent would arrive."""
        names, day, carried = self.game.names, format_day(contingent.arrives), contingent.carried
        if contingent.route == "in_country":
            return Message("Deploys from a base in the country on {}.", day)
        if carried is not None and carried <= 0.0:
            return Message("No transport is free, or no route is open: the troops would have to wait.")
        if carried is not None:
            shortage = [Message("Transport is free for only {:,.0f} troops.", carried)] if carried < contingent.troops else []
            return join_messages(" ", [Message("Arrives by sea on {}.", day), *shortage])
        is_flown = contingent.route == "air"
        sentences = [Message("Arrives by air on {}.", day) if is_flown else Message("Arrives overland on {}.", day)]
        if contingent.complete > contingent.arrives:
            half, whole = format_day(contingent.half_there), format_day(contingent.complete)
            sentences.append(Message("Half strength on {}, complete on {}.", half, whole))
        if contingent.lifter is not None and is_flown:
            sentences.append(Message("Flown by {}.", names.text("states", names.state(contingent.lifter))))
        if contingent.closed_airspace is not None:
            sentences.append(Message("Flies around {}.", names.text("states", names.state(contingent.closed_airspace))))
        return join_messages(" ", sentences)

    def _indices(self, force: int) -> tuple[int, int]:
        """Return the row of a force that is being raised, and that of the seat's state."""
        return force_being_raised(self.game.space, force), self.game.names.state(self.seat)
