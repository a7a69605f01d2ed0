"""What the player has selected and drafted on a battlefield, and the expected effect of the draft."""

from typing import NamedTuple

from sim.game.battles.battle import next_turn
from sim.game.battles.outlook import Outlook
from sim.game.battles.worker import BattleEvaluator
from sim.game.session import Game
from sim.game.turns.questions import FIGHT, Turn
from sim.game.view.battlefield import Battlefield, Unit, likely_ends
from sim.gui.i18n import translate, translate_term
from sim.gui.number_format import format_number
from sim.gui.screens.common.battle_text import ORDER_ICONS, ORDER_TITLES, ORDERS, PLAN_ICONS, PLAN_TITLES, TASK_ICONS, TASK_TITLES
from sim.orders.order import Order
from sim.report.theatres import POGROM
from sim.vocab import theatre as words

FEARED, UNLIKELY = 0.1, 0.05
"""The chance from which an unreported attack is shown as possible, and that below which an alternative one is not drawn."""
MOST_ENDS = 4
"""The maximum number of outcomes shown."""


class OrderOption(NamedTuple):
    """A selectable order: its title, its location (-1 for none), and the reason if it cannot be given."""

    order: Order
    title: str
    icon: str
    place: int
    refusal: str
    key: int
    """Its zero-based index within its kind. It is the same for every unit, even those with fewer options."""


class BattleView(Battlefield):
    """A battlefield with the player's selection and draft. Its outlooks are computed in a background thread."""

    def __init__(self, game: Game, serial: int, state: str) -> None:
        super().__init__(game, serial, state)
        self.serial, self.state = serial, state
        self.turn, self.is_due = Turn(state, FIGHT, serial), next_turn(game, serial) <= game.day
        self.report = last_turn_words(game, self)
        self.weighing = BattleEvaluator(self.battle)
        self.orders: tuple[Order, ...] = ()
        self.chosen = ""
        """The order kind (from `ORDERS`) whose options are shown; empty while the six kinds are shown."""
        self.offered: dict[tuple[object, ...], tuple[OrderOption, ...]] = {}
        self.shown_ends: list[str] = []
        free = [unit for unit in self.units if unit.obeys and not unit.arrives]
        mobile = [unit for unit in free if not self.is_bound(unit)] or free
        self.unit = max(mobile, key=lambda unit: (unit.ready, -unit.row)).row if mobile else -1
        self.place = self.target if self.target >= 0 else self.battle.places[0]
        self.attended = self.target >= 0

    # -- what there is ------------------------------------------------------------------------------------------------
    def status(self, place: int) -> int:
        """Return a location's status for the player's side: 0 lost, 1 contested, 2 held."""
        return self.locations[place].status

    def enemies_at(self, place: int) -> float:
        """Return the enemy troops last seen at a location."""
        return self.locations[place].enemies

    @property
    def camp(self) -> int:
        """The lost or contested location with the most enemy troops, or -1."""
        theirs = {place: self.enemies_at(place) for place in self.battle.places if self.status(place) != words.HELD}
        found = max(theirs, key=lambda place: theirs[place], default=-1)
        return found if found >= 0 and theirs[found] > 0.0 else -1

    @property
    def undefended(self) -> int:
        """The location most likely to be lost this turn without a reported attack, or -1."""
        plain = self.plain
        if plain is None or self.target >= 0:
            return -1
        falls = {place: self.chances_at(plain, place)[0] for place in self.battle.places if self.status(place) != words.LOST}
        found = max(falls, key=lambda place: falls[place], default=-1)
        return found if found >= 0 and falls[found] >= 0.5 else -1

    @property
    def goal(self) -> int:
        """Where the enemy is expected this turn: the reported target, or else an undefended location."""
        return self.target if self.target >= 0 else self.undefended

    def attend(self) -> None:
        """Select the enemy's expected target once it is known, unless the player has selected something else."""
        if self.attended or self.plain is None:
            return
        self.attended = True
        if self.goal >= 0 and self.place == self.battle.places[0] and not self.orders:
            self.place = self.goal

    @property
    def other_target(self) -> tuple[int, float]:
        """The enemy's likeliest target other than `goal`, with its chance; (-1, 0) if all are `UNLIKELY`."""
        chances, goal = self.plain.targets if self.plain is not None else {}, self.goal
        others = [(place, chance) for place, chance in chances.items() if place not in (-1, goal) and chance >= UNLIKELY]
        return max(others, key=lambda other: other[1], default=(-1, 0.0))

    @property
    def feared(self) -> int:
        """The enemy's most likely target when none is reported, or -1 if none is likely enough."""
        place, chance = self.other_target
        return place if self.goal < 0 and chance >= FEARED else -1

    def waits(self) -> str:
        """Describe what the enemy is doing when no attack is reported."""
        if self.theatre.standoff is not None:
            return translate("They wait")
        if self.theatre.aim == POGROM:
            return translate("They go from house to house")
        if self.undefended >= 0:
            return translate("They walk into {place}", place=self.location_name(self.undefended))
        if self.feared >= 0:
            return translate("They may attack {place}", place=self.location_name(self.feared))
        if self.camp >= 0:
            return translate("They hold their ground: {place}", place=self.location_name(self.camp))
        return translate("No attack is expected")

    def drafted_units(self) -> list[Unit]:
        """Return the units with today's given and drafted tasks in place of their plans."""
        orders = (*self.given, *self.orders)
        tasks = {self.unit_of(order): {"place": int(order.value) % words.PACKED, "task": order.option} for order in orders}
        return [unit._replace(**tasks.get(unit.row, {})) for unit in self.units]

    def unit_label(self, row: int) -> str:
        """Return a unit's name in the interface language."""
        return translate_term(self.unit_name(row))

    # -- what may be ordered ------------------------------------------------------------------------------------------
    @property
    def wants_place(self) -> bool:
        """Whether the chosen kind of order is waiting for a location."""
        return self.chosen in ("move", "assign")

    def offers(self, kind: str) -> tuple[OrderOption, ...]:
        """Return the options of an order kind for the selected unit, including those that are not allowed."""
        key = (kind, self.unit, self.orders)
        if key not in self.offered:
            self.offered[key] = tuple(self.offer(kind, *one) for one in self.possible(kind))
        return self.offered[key]

    def offer(self, kind: str, order: Order, title: str, icon: str, place: int) -> OrderOption:
        """Build an `OrderOption`, with the reason if the order cannot be given."""
        refusal = (
            translate("already ordered") if order in self.orders else translate_term(self.battle.refusal(order, self.orders))
        )
        if kind == "task":
            key = list(TASK_TITLES).index(order.option)
        elif kind == "plan":
            key = list(PLAN_TITLES).index(order.option)
        else:
            key = self.battle.places.index(place) if kind in ("move", "assign") else 0
        return OrderOption(order, title, icon, place, refusal, key)

    def possible(self, kind: str) -> list[tuple[Order, str, str, int]]:
        """Orders of a kind with their titles, icons and places."""
        battle, icon = self.battle, ORDER_ICONS[ORDERS.index(kind)]
        if kind == "assign":
            return [(battle.order("assign", float(place)), self.location_name(place), icon, place) for place in battle.places]
        if kind == "plan":
            return [(order, translate(PLAN_TITLES[order.option]), PLAN_ICONS[order.option], -1) for order in battle.plans]
        if kind in ("reinforce", "talks"):
            value = max(1.0, battle.reserves()) if kind == "reinforce" else 0.0
            return [(battle.order(kind, value), translate(ORDER_TITLES[kind]), icon, -1)]
        unit = next((one for one in self.drafted_units() if one.row == self.unit), None)
        if unit is None:
            return []
        if kind == "home":
            return [(battle.home(unit.row), translate(ORDER_TITLES[kind]), icon, unit.stood)]
        if kind == "move":
            goals = {place: self.task_at(unit, place) for place in battle.places if place != unit.stood}
            return [(battle.task(task, unit.row, to), self.location_name(to), TASK_ICONS[task], to) for to, task in goals.items()]
        is_sent = any(self.unit_of(order) == unit.row for order in self.orders)
        place = unit.place if is_sent else unit.stood  # a move planned only by the staff can be overridden
        shown = (task for task in TASK_TITLES if task == "assault" or self.allows(unit, task))  # show why allies cannot attack
        tasks = [task for task in shown if (task, place) != (unit.task, unit.place)]
        return [(battle.task(task, unit.row, place), translate(TASK_TITLES[task]), TASK_ICONS[task], place) for task in tasks]

    def task_at(self, unit: Unit, place: int) -> str:
        """Return a unit's task after a move: attack if the location is lost or an attack was planned, else keep its task or
        guard.
        """
        if self.status(place) == words.LOST or (unit.task, unit.place) == ("assault", place):
            return "assault"
        return "guard" if unit.task in ("assault", "rest") else unit.task

    def is_planned(self, order: Order) -> bool:
        """Return whether an order matches what the unit's commanders already plan."""
        plan = (self.unit_of(order), order.option, int(order.value) % words.PACKED)
        return any((unit.row, unit.task, unit.place) == plan for unit in self.units)

    # -- what it changes ----------------------------------------------------------------------------------------------
    @property
    def plain(self) -> Outlook | None:
        """The expected outcome with no new orders."""
        return self.weighing.look(())

    @property
    def ordered(self) -> Outlook | None:
        """The expected outcome with the drafted orders."""
        return self.weighing.look(self.orders)

    def ends(self) -> list[str]:
        """Return the outcomes worth showing, most likely first, or two placeholders until they are computed."""
        plain, ordered = self.plain, self.ordered
        if plain is not None and ordered is not None:
            self.shown_ends = likely_ends(plain, ordered)[:MOST_ENDS]
        return self.shown_ends or ["", ""]

    @staticmethod
    def unit_of(order: Order) -> int:
        """The unit to which an order gives a task, -1 for none."""
        return int(order.value) // words.PACKED if order.option in words.FORMATION_TASKS else -1

    def draw_up(self, order: Order) -> None:
        """Add an order to the draft, replacing any earlier task for the same unit."""
        unit = self.unit_of(order)
        others = tuple(one for one in self.orders if unit < 0 or self.unit_of(one) != unit)
        self.orders = (*others, order)
        if order.option in PLAN_TITLES:  # it comes first, because it cancels the orders to units that precede it
            self.orders = (order, *(one for one in others if one.option not in PLAN_TITLES))
        self.chosen = ""
        if unit >= 0 or order.option == "assign":
            self.place = int(order.value) % words.PACKED

    def strike_out(self, order: Order) -> None:
        """Remove an order from the draft."""
        self.orders = tuple(one for one in self.orders if one != order)

    def said(self, order: Order) -> str:
        """Return a short description of a drafted order."""
        if order.option in words.FORMATION_TASKS:
            row, place = divmod(int(order.value), words.PACKED)
            return translate("{unit}: {task}, {place}", unit=self.unit_label(row),
            task=translate(TASK_TITLES[order.option]).lower(),
                       place=self.location_name(place))  # fmt: skip
        if order.option == "assign":
            return translate("A brigade to {place}", place=self.location_name(int(order.value)))
        if order.option == "recall":
            return translate("{unit} goes home", unit=self.unit_label(int(order.value) // words.PACKED))
        if order.option == "withdraw":
            return translate("Our contingent goes home")
        if order.option == "reinforce":
            return translate("{n} reservists", n=format_number(order.value))
        if order.option in PLAN_TITLES:
            return translate(PLAN_TITLES[order.option])
        return translate("Envoys offer talks")

    def close(self) -> None:
        """Stop the evaluation thread."""
        self.weighing.close()
