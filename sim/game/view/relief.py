"""What an ally can send to the game's main war, with the price and the prospects of each contingent."""

from typing import NamedTuple, cast

import numpy as np

from sim.game.core.added_crisis import TRUST_OF_FAVOUR
from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import answer_order
from sim.game.diplomacy.contingents import Contingent, contingent_of
from sim.game.forecasting.crisis_outcomes import Fight
from sim.game.session import Game
from sim.game.view.fights import Fights
from sim.rules.compiler import call
from sim.rules.dynamics.patron_price import LEAST_PRICE, price_of_help
from sim.rules.fights.allied_forces import OF_SEVERAL
from sim.rules.fights.losses import KILLED
from sim.rules.fights.main_fight import cost_of_dead
from sim.rules.fights.order_preview import GUESTS_LOST, KEPT
from sim.rules.judgement.own_help import judge_price
from sim.rules.orders.contingent_orders import force_being_raised
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import WEEK
from sim.rules.vocab.contingents import ASKED
from sim.rules.world.crises.expeditions import open_own_help
from sim.rules.world.layout import World

PART = 0.25
"""The share of the request that a small contingent has, as on the card `asked-contribute`."""
GUESTS = slice(words.FIRST[2], words.FIRST[3])


class Offer(NamedTuple):
    """An answer to a request for troops: its move id, its orders, and its contingent unless it refuses."""

    id: str
    orders: tuple[Order, ...]
    contingent: Contingent | None


class Prospect(NamedTuple):
    """What to expect after an offer, if the seat sends no more and the commanders do the rest.

    Attributes:
        ground: The share of the contested ground that the side which is helped has at the end.
        dead: The seat's soldiers who are yet to die, with those of its bases there.
        cost: What the seat pays when the force sets out, in million USD.
        office, trust: The points that the seat's gauges lose, if it has any. A gain is negative.
    """

    ground: float
    dead: float
    cost: float
    office: float
    trust: float


def is_for_main_war(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision asks for troops for the bookmark's fight or, in a campaign, for any war on a front."""
    if decision.kind not in ("contribute", "own_help") or game.scenario.calendar is not None:
        return False
    world, force = game.space.world, force_being_raised(game.space, decision.subject)
    crisis = decision.subject if force < 0 else world.deployments["crisis"].item(force)
    if (slot := theatre_of(game.space, crisis)) < 0 or decision.serial in world.deployments["awaited_decision"]:
        return False
    if crisis in world.main_fight["crisis"]:
        return True
    is_aside = world.main_fight["crisis"].any() and game.is_in_story
    return bool(world.theatres["is_front"][slot] and not is_aside)


class Relief:
    """A request for which `is_for_main_war` holds: a council's, or else the question of a patron's own help (`is_own`)."""

    def __init__(self, game: Game, request: OpenDecision) -> None:
        """Read the force that is being raised, and its fight."""
        self.game, self.request, self.fights = game, request, Fights(game, str(request.state))
        self.state, self.force = game.names.state(str(request.state)), force_being_raised(game.space, request.subject)
        self.is_own = request.kind == "own_help"
        self.crisis = request.subject if self.is_own else self.fights.crisis_of(request.subject)
        self.slot = theatre_of(game.space, self.crisis)

    @property
    def may_attack(self) -> bool:
        """Whether the mandate lets troops without a caveat attack (`allied_forces.take_task`)."""
        world = self.game.space.world
        measure, kind = world.deployments["instrument"][self.force], world.theatres["kind"][self.slot]
        return bool(
            self.is_own or measure == kinds.COLLECTIVE_DEFENCE or (measure != kinds.PEACEKEEPERS and kind != kinds.UNREST)
        )

    @property
    def may_be_covered(self) -> bool:
        """Whether a leading power that nobody plays may fill a shortfall (`contributions.cover_troop_shortfall`)."""
        if self.is_own:
            return False
        world = self.game.space.world
        leading = world.organisations["leading"][world.deployments["organisation"][self.force]]
        return bool(leading >= 0 and not world.states["played"][leading] and world.contingents["asked"][self.force, leading] > 0)

    def contingent(self, troops: float | None = None) -> Contingent:
        """Return the seat's contingent as requested, or with another number of troops."""
        if not self.is_own:
            return self.fights.own_contingent(self.request.subject, troops)
        world = self.game.space.fork().world
        world.now["day"] = self.request.deadline.toordinal()
        force = call(open_own_help, world, world.crises[open_crisis_index(self.game.space, self.crisis)])
        return contingent_of(self.game, max(0, force), self.state, troops or self.request.value, world)

    def offers(self, may_refuse: bool) -> list[Offer]:
        """Return the whole contingent, the same under a caveat that restricts it, a part of it, and possibly none.

        A patron that acts on its own may ask a price for the whole, instead of sending a part.
        """
        request, offers = self.request, []
        whole, restricted = self.contingent().troops, "guard_only" if self.may_attack else "no_combat"
        for name, part, caveat in (("all", 1.0, "no_caveat"), (restricted, 1.0, restricted), ("part", PART, "no_caveat")):
            sent = self.contingent(part * whole)._replace(caveat=caveat)
            yes = answer_order(request, "yes")._replace(value=sent.troops)
            alone = (yes if caveat == "no_caveat" else yes._replace(option=caveat),)
            orders = alone if self.is_own else (Order(yes.state, "contribute", caveat, request.subject), yes)
            offers.append(Offer(f"send:{name}", orders, sent))
        if self.is_own and self.price()[0] >= LEAST_PRICE:
            offers[-1] = Offer("send:at_a_price", (offers[0].orders[0]._replace(option="at_a_price"),), offers[0].contingent)
        if may_refuse and "no" in request.options:
            offers.append(Offer(f"{request.kind}:no", (answer_order(request, "no"),), None))
        return offers

    def price(self) -> tuple[float, float]:
        """Return the dependence that a patron would ask for its troops, and the chance that a computer state pays it."""
        world, setting = self.game.space.fork().world, self.game.setting
        crisis = open_crisis_index(self.game.space, self.crisis)
        price = call(price_of_help, world, setting, world.crises[crisis], self.state, self.request.value)
        world.crises["price"][crisis] = price
        return price, call(judge_price, world, setting, crisis, self.state, self.request.value)[1]

    def weekly_upkeep(self, troops: float) -> float:
        """Return what some troops cost the seat once they are there, in million USD. The leading power pays a part."""
        world = self.game.space.world
        alliance = world.deployments["organisation"][self.force]
        pays_all = self.is_own or world.organisations["leading"][alliance] in (-1, self.state)
        borne = 0.0 if pays_all else world.charters["leader_pays"][alliance]
        return float((1.0 - borne) * WEEK * troops * self.game.setting.parameters["upkeep_cost"][0] / 1e6)

    def prospect(self, offer: Offer) -> Prospect:
        """Forecast an offer. All offers share their random numbers."""
        game, draws, trust = self.game, [], []
        fight = cast(Fight, Fight.of(game, self.crisis, str(self.request.state)))
        fight = fight._replace(space=fork_with_orders(fight.space, fight.setting, game.names, offer.orders))
        fight.space.world.positions["asked_alone"][open_crisis_index(game.space, self.crisis), self.state] = ASKED
        seen = fight.simulate(
            observe=lambda world, rows: draws.append(self._price_in(world, rows)),
            answered=lambda world: trust.append(self._trust_lost(world)),  # a renewal is another decision, with its own price
        ).seen
        kept = float(seen[:, KEPT].mean())
        ground = 1.0 - kept if game.space.world.theatres["against"][self.slot] else kept
        dead, cost, office = np.mean(draws, axis=0).tolist()
        return Prospect(ground, dead, cost, office, float(np.mean(trust)))

    def _trust_lost(self, world: World) -> float:
        pair = world.theatre_sides["state"][self.slot, words.HOLDER], self.state
        return float(TRUST_OF_FAVOUR * (self.game.space.world.pairs["debt"][pair] - world.pairs["debt"][pair]))

    def _price_in(self, world: World, seen: np.ndarray) -> tuple[float, float, float]:
        """Return the dead, the cost and the office of a `Prospect`, given some rollouts and the world from which they began."""
        guests = world.formations[self.slot, GUESTS]
        is_sent, shares = guests["deployment"] == self.request.subject, 1.0 * (guests["owner"] == self.state)
        if not shares[is_sent].any():  # small contingents share a formation
            pooled = is_sent & (guests["owner"] == OF_SEVERAL)
            shares[pooled] = world.contingents["troops"][self.force, self.state] / guests["men"][pooled]
        lost = np.maximum(0.0, seen[:, GUESTS_LOST : GUESTS_LOST + len(guests)].mean(axis=0) - guests["lost"])
        paid = self.game.space.world.states["treasury"][self.state] - world.states["treasury"][self.state]
        today, dead = self.game.space.world, KILLED * float(lost @ shares)
        office = today.outcomes["office"][self.state] - world.outcomes["office"][self.state]
        office += call(cost_of_dead, world, self.game.setting, today.setbacks["fight_soldiers_lost"][self.state] + dead)
        return dead, max(0.0, float(paid)), float(office - today.outcomes["cost_of_war"][self.state])
