"""The answers at a turning point of a fight. Each is a few ordinary commands, with their price and their forecast."""

from collections.abc import Iterator
from functools import cached_property
from typing import Literal, NamedTuple

from sim.game.ai.appeal_preview import prospect
from sim.game.ai.vote_prediction import Rehearsal
from sim.game.battles.battle import battle_of
from sim.game.battles.calls import DECLINING, call_of
from sim.game.battles.coalition import Coalition, read_coalition
from sim.game.battles.fight_day import read_fight
from sim.game.battles.plan_outlook import NOTICED, PlanOutlook
from sim.game.battles.turning_points import OF_THE_STAFF, TurningPoint, is_offered_terms
from sim.game.core.command_prices import CommandPrice, price_of_commands
from sim.game.core.standing_orders import HANDED_OVER, TAKEN_OVER
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.fights.axes import flank_line, main_line
from sim.rules.fights.commands import obey
from sim.rules.fights.front.plans import choose_rally
from sim.rules.fights.front.rounds import largest_call_up
from sim.rules.fights.front.staff import direct_troops
from sim.rules.fights.turn import days_of
from sim.rules.judgement.request import troops_to_seek
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.calendars import is_announced, last_day_of_crisis
from sim.rules.world.crises.rounds import CALL_UP, has_rounds

Kind = Literal[
    "hold", "fall_back", "attack", "guard", "carry_on", "pay", "appeal", "reserves", "offer", "accept", "wait", "stay", "home"
]  # fmt: skip
MOST_PLANS = 3
"""The answers to one question."""
LEAST_PRICE = 0.5
"""The points from which a price counts."""


class Plan(NamedTuple):
    """An answer, the index of the place that it names or -1, and the row of the one `unit` that it moves or -1."""

    kind: Kind
    place: int
    orders: tuple[Order, ...]
    unit: int = -1

    @property
    def id(self) -> str:
        """Its move id."""
        return f"plan:{self.kind}" if self.unit < 0 else f"unit:{self.unit}:{self.place}"


UNCHANGED = Plan("carry_on", -1, ())
"""No new order: the earlier ones stand, and the staff does the rest. It is what happens if the seat is not asked."""


class WarPlans:
    """What one seat can decide in a fight today.

    Attributes:
        line: The place for which the main battle is fought.
        flank: That of the battle on a second axis, or else `line`.
        own: The seat's own forces that take orders, largest first.
        call: Its decision on a patron's price or a second appeal, if that is the question.
    """

    def __init__(self, game: Game, seat: str, serial: int, point: TurningPoint) -> None:
        """Read the fight of a crisis. Raises ValueError if the seat has no part in it."""
        self.game, self.point, self.battle = game, point, battle_of(game, serial, seat)
        battle = self.battle
        self.fight = read_fight(game.space.world, game.setting, battle.slot, serial)
        own = (one for one in self.fight.forces if one.row in battle.units and one.owner == battle.place)
        self.own = sorted(own, key=lambda one: -one.men)
        self.line = int(call(main_line, battle.space.world, battle.slot)) if battle.is_front else self._contested_place()
        self.flank = int(call(flank_line, battle.space.world, battle.slot, self.line)) if battle.is_front else self.line
        self._is_offered = battle.is_party and is_offered_terms(game, serial, battle.side)
        self.call = call_of(game, seat, serial) if point.kind in ("price", "appeal") else None
        self._outlooks: dict[Plan, PlanOutlook] = {}
        self._coalitions: dict[Plan, Coalition | None] = {}
        self._prices: dict[Plan, CommandPrice] = {}

    @property
    def is_of_staff(self) -> bool:
        """Whether the General Staff asks where to stand. Otherwise a government asks what to pay."""
        return self.battle.is_party and self.point.kind in OF_THE_STAFF

    @cached_property
    def plans(self) -> tuple[Plan, ...]:
        """The answers, each of which beats every other on some count. A single one leaves nothing to decide.

        An invaded state always chooses its first stand, if need be between the best answer and the next best.
        """
        candidates = (
            self._staff_plans() if self.is_of_staff else self._party_plans() if self.battle.is_party else self._ally_plans()
        )
        plans: list[Plan] = []
        for plan in (legal := [*filter(self._is_legal, candidates)]):
            if all(self.beats(plan, other) for other in plans):
                plans = [*(other for other in plans if self.beats(other, plan)), plan]
        if len(plans) == 1 and self.point.kind == "opening" and self.battle.is_front and self.battle.side == words.HOLDER:
            second = sorted((plan for plan in legal if plan not in plans), key=self._merit)[-1:]
            return tuple(plan for plan in legal if plan in (*plans, *second))
        free = [plan for plan in plans if plan.kind == "wait"]
        if self.tired_ally >= 0 and free and all(plan.kind != "pay" for plan in plans):  # the ally would stay anyway
            return (*free,)
        return (*[plan for plan in plans if plan not in free][: MOST_PLANS - len(free)], *free)

    @property
    def request(self) -> OpenDecision | None:
        """The `call`, if an answer takes it up. Otherwise every answer declines it, and the question is about something else."""
        return self.call if any(plan.kind in ("pay", "appeal") for plan in self.plans) else None

    def beats(self, plan: Plan, other: Plan) -> bool:
        """Return whether a plan is noticeably better than another on any count: ground, power, lives, renewal or a price."""
        is_cheaper = any(theirs - mine >= LEAST_PRICE for mine, theirs in zip(self._bill(plan), self._bill(other), strict=True))
        is_cheaper |= self.chance_of_renewal(plan) - self.chance_of_renewal(other) >= NOTICED
        return is_cheaper or self.outlook(plan).gains_over(self.outlook(other), self.battle.side)

    @property
    def tired_ally(self) -> int:
        """The ally whose price for staying is the question, or -1."""
        crisis = open_crisis_index(self.battle.space, self.battle.serial)
        return -1 if self.call is None else int(self.battle.space.world.crises["tired_ally"][crisis]) - 1

    def coalition(self, plan: Plan) -> Coalition | None:
        """Return the vote on a new mandate after a plan, if a tired ally asks. Otherwise None."""
        if self.tired_ally >= 0 and plan not in self._coalitions:
            self._coalitions[plan] = read_coalition(self.battle, plan.orders)
        return self._coalitions.get(plan)

    def chance_of_renewal(self, plan: Plan) -> float:
        """Return the chance of that vote, or 0."""
        return found.chance if (found := self.coalition(plan)) else 0.0

    def _bill(self, plan: Plan) -> tuple[float, float, float]:
        """Return the points that a plan is expected to cost at home and abroad, and 1 if it asks for peace or gives up land."""
        price = self.price(plan)
        risk = self.price_of_refusal * (1.0 - self.chance_of_troops) if plan.kind == "appeal" else 0.0
        concedes = plan.kind == "offer" or (plan.kind == "accept" and not self._gives_all(self.outlook(plan)))
        return max(price.office, price.readiness) + risk, price.independence + price.trust, float(concedes)

    def _gives_all(self, peace: PlanOutlook) -> bool:
        return self.battle.side == words.HOLDER and peace.whole_at_peace > 0.5

    @property
    def price_of_refusal(self) -> float:
        """The points that a second refusal costs the government at home."""
        return 100.0 * float(self.battle.setting.parameters["second_refusal"][0])

    @cached_property
    def chance_of_troops(self) -> float:
        """The chance that a second appeal brings troops; 0 unless that is the question."""
        if self.call is None or self._troops not in self.call.options:
            return 0.0
        found = prospect(Rehearsal(self.game, self.game.seen_by(self.battle.state)), self.game.levels, self.call, self._troops)
        return 0.0 if found is None else found.chance_of(self._troops)

    @property
    def _troops(self) -> str:
        battle = self.battle
        return kinds.INSTRUMENTS[
            call(troops_to_seek, battle.space.world, battle.setting, open_crisis_index(battle.space, battle.serial))
        ]

    def renews(self, plan: Plan) -> bool:
        """Return whether a plan gives tasks to units, and each of those has its task already by the seat's order."""
        units = self.battle.space.world.formations[self.battle.slot]
        rows = (one.row for one in self.own if units["ordered"][one.row] > 0)
        running = [self.battle.task(words.FORMATION_TASKS[units["task"][row]], row, int(units["place"][row])) for row in rows]
        tasks = [order for order in plan.orders if order.option in words.FORMATION_TASKS]
        return bool(tasks) and all(order in running for order in tasks)

    @cached_property
    def unit_moves(self) -> tuple[Plan, ...]:
        """Each order that sends one unit to a place: to attack if the enemy holds it, and otherwise to guard it."""
        plans = []
        for unit, place in ((one.row, place) for one in self.own for place in self.fight.towns):
            is_attack = self._is_theirs(place) or (self.battle.is_front and self.battle.side == words.CHALLENGER)
            order = self.battle.task("assault" if is_attack else "guard", unit, place)
            plans.append(Plan("attack" if is_attack else "guard", place, (order,), unit))
        return tuple(filter(self._is_legal, plans))

    def adopt(self, plan: Plan) -> Refusal | None:
        """Give a plan's orders."""
        return next(filter(None, map(self.game.give, plan.orders)), None)

    def outlook(self, plan: Plan) -> PlanOutlook:
        """Return what to expect after a plan, if no later order is given. All plans share their random numbers."""
        if plan not in self._outlooks:
            battle, space = self.battle, self.battle.with_orders(plan.orders)
            enemy = self.fight.sides["state"][1 - battle.side]
            if self._is_offered and enemy >= 0 and space.world.states["played"][enemy]:  # forecasts hide a player's orders
                space.world.theatres["offer"][battle.slot] |= 2 >> battle.side
            found = battle.fight._replace(space=space, is_spare=True).simulate()
            units = battle.space.world.formations[battle.slot]
            guests = () if battle.is_party else range(words.FIRST[2], words.FIRST[3])  # with bases, which take no orders
            lost = {row: units["lost"][row] for row in guests if units["owner"][row] == battle.place}
            horizon = NEVER if battle.is_front else self.order_days  # without a line, every place changes hands at some time
            self._outlooks[plan] = PlanOutlook(found, self.fight, lost, horizon)
        return self._outlooks[plan]

    def price(self, plan: Plan) -> CommandPrice:
        """Return what a plan costs at once, beside influence."""
        if plan not in self._prices:
            battle = self.battle
            self._prices[plan] = price_of_commands(battle.space, battle.setting, battle.names, plan.orders, battle.side)
        return self._prices[plan]

    def marches(self, plan: Plan) -> list[tuple[int, int, int]]:
        """Return the row, goal and task of each of the seat's own forces under a plan."""
        battle, world = self.battle, self.battle.with_orders(plan.orders).world
        call(obey, world, battle.setting)
        if battle.is_front:
            call(direct_troops, world, battle.setting, battle.slot)
        units, rows = world.formations[battle.slot], [plan.unit] if plan.unit >= 0 else [one.row for one in self.own]
        return [(row, int(units["place"][row]), int(units["task"][row])) for row in rows if plan.kind != "home"]

    @property
    def last_day(self) -> int:
        """The day on which the seat's calendar scores this fight, or `NEVER`."""
        battle, world = self.battle, self.game.space.world
        is_scored = call(is_announced, world, battle.setting, battle.serial) and world.calendar["state"][0] == battle.place
        return int(call(last_day_of_crisis, world, battle.setting)) if is_scored else NEVER

    @property
    def order_days(self) -> int:
        """For how many days an order to a unit stands."""
        theatre, wait = self.fight.theatre, int(self.fight.theatre["next_turn"]) - self.fight.day
        turns = words.ORDERS_STAND - (wait > 0) if self.fight.is_front else words.ORDERS_STAND + 1
        return wait + sum(int(call(days_of, int(theatre["turn"]) + turn)) for turn in range(turns))

    def _has_posted_unit(self) -> bool:
        """Return whether a unit guards a front by order. Every question must then offer to keep it there."""
        units = self.battle.space.world.formations[self.battle.slot, [one.row for one in self.own]]
        return self.fight.is_front and bool(((units["ordered"] > 0) & (units["task"] == words.GUARD)).any())

    def _merit(self, plan: Plan) -> tuple[float, float]:
        """Return how the holder's staff ranks a plan. Security differs only in a game with gauges."""
        return self.outlook(plan).security, self.outlook(plan).ground

    def _is_theirs(self, place: int) -> bool:
        return bool(self.fight.places["status"][place] == (words.LOST if self.battle.side == words.HOLDER else words.HELD))

    def _contested_place(self) -> int:
        places, target = self.fight.places, self.battle.threatened
        return max(self.fight.towns, key=lambda at: (at == target, places["status"][at] == words.CONTESTED, places["worth"][at]))

    def _is_legal(self, plan: Plan) -> bool:
        orders = tuple(order for order in plan.orders if order.kind == "command")  # the others are among a decision's options
        return bool(orders) and not any(self.battle.refusal(order, orders[:index]) for index, order in enumerate(orders))

    def _commands(self, *options: str) -> tuple[Order, ...]:
        return tuple(map(self.battle.order, options))

    def _tasks(self, task: str, place: int) -> tuple[Order, ...]:
        """Return a task for as many of the largest units as take it without a price."""
        orders = (self.battle.task(task, one.row, place) for one in self.own)
        return tuple(order for order in orders if not self.battle.refusal(order))[: words.FREE_COMMANDS]

    def _party_plans(self) -> Iterator[Plan]:
        """Yield a government's answers: to go without, to pay abroad, to pay at home, and to make peace."""
        battle, decision, lead = self.battle, self.call, self.battle.order(TAKEN_OVER)
        declined = () if decision is None else (answer_order(decision, DECLINING[decision.kind]),)
        yield Plan("wait", -1, (*declined, lead))
        if self.point.is_repeated:
            return
        terms = Plan("accept" if self._is_offered else "offer", -1, (*declined, lead, battle.order("talks")))
        if self._is_offered and self.tired_ally < 0:
            yield terms
        if decision is not None and (decision.kind == "price" or self.chance_of_troops > 0.0):
            is_price = decision.kind == "price"
            yield Plan("pay" if is_price else "appeal", -1, (answer_order(decision, "yes" if is_price else self._troops), lead))
        side = self.fight.sides[battle.side]
        most = CALL_UP * side["start"]
        if call(has_rounds, self.game.space.world.theatres[battle.slot]):  # what a computer government could call up today
            most = call(largest_call_up, battle.space.world, battle.setting, battle.slot, battle.side)
        men = float(int(min(side["reserve"], float(f"{most:.2g}"))))
        yield Plan("reserves", -1, (*declined, battle.order("reinforce", men)))
        if not self._is_offered and self._is_legal(terms) and self.outlook(terms).stops >= NOTICED:
            yield terms

    def _ally_plans(self) -> Iterator[Plan]:
        yield Plan("stay", -1, self._commands(TAKEN_OVER))
        yield Plan("home", -1, self._commands("withdraw"))

    def _front_plans(self) -> Iterator[Plan]:
        battle, fight, forward = self.battle, self.fight, self._commands("fight_forward")
        yield Plan("hold", self.line, forward)
        rally = int(fight.theatre["rally"])
        if rally < 0 or rally in fight.lost:
            rally = int(call(choose_rally, battle.space.world, battle.setting, battle.slot))
        is_pressed = fight.sides["shown"][words.CHALLENGER] >= 0 or fight.theatre["turn"] == 0
        is_at_bay = rally == self.line == self.flank and fight.km_to_town(rally) <= 0.0
        if rally not in fight.lost and not is_at_bay and (is_pressed or fight.theatre["rally"] >= 0):
            yield Plan("fall_back", rally, self._commands("fall_back"))
        posts = {row: place for row, place, _ in self.marches(Plan("hold", self.line, forward))}
        shifts = []
        for town in sorted({self.flank, self.line} - fight.lost):
            away = [one for one in self.own if posts[one.row] != town]  # a new plan would cancel the orders of those sent before
            sent, smallest = [one.row for one in away if one.goal == town], [one.row for one in away if one.goal != town][-1:]
            for rows in filter(None, ([*sent, *smallest][: words.FREE_COMMANDS], sent)):
                shifts.append(Plan("guard", town, (*forward, *(battle.task("guard", row, town) for row in rows))))
        if not shifts and self._has_posted_unit():
            shifts.append(Plan("guard", self.line, self._tasks("guard", self.line)))
        yield from sorted(filter(self._is_legal, shifts), key=self._merit)[-1:]
        yield from self._best_attack(forward, posts)

    def _best_attack(self, plan: tuple[Order, ...], posts: dict[int, int]) -> list[Plan]:
        """Return the most promising attack on either axis, if any: by the units that are posted there, or with the others too."""
        attacks, lost = [], self.fight.lost
        for line in dict.fromkeys((self.line, self.flank)):
            behind = int(self.fight.places["behind"][line])
            goal = behind if behind in lost and line not in lost and self.battle.side == words.HOLDER else line
            there = [row for row, post in posts.items() if post == line]
            for rows in (there, [*there, *(row for row in posts if row not in there and goal in lost)]):
                assaults = [self.battle.task("assault", row, line) for row in rows[: words.FREE_COMMANDS]]
                attacks.append(Plan("attack", goal, (*plan, *assaults) if assaults else ()))
        return sorted(filter(self._is_legal, attacks), key=self._merit, reverse=self.battle.side == words.HOLDER)[:1]

    def _staff_plans(self) -> Iterator[Plan]:
        if self.battle.is_front and self.battle.side == words.HOLDER:
            yield from self._front_plans()
            return
        yield Plan("carry_on", self.line, self._commands(HANDED_OVER, TAKEN_OVER))
        if self.battle.is_front:
            yield Plan("attack", self.line, self._tasks("assault", self.line))
            return
        by_worth = sorted(self.fight.towns, key=lambda place: -self.fight.places["worth"][place])
        attacks = (Plan("attack", place, self._tasks("assault", place)) for place in by_worth)
        yield from [plan for plan in attacks if plan.orders][:1]
        yield Plan("guard", self.line, self._tasks("guard", self.line))
