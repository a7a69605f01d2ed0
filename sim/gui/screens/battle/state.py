"""A battle from the player's side: its locations and units, the drafted orders and their expected effect."""

from typing import NamedTuple

import numpy as np

from sim.game.battles.battle import STAFF_MAY, Battle, Outlook, is_left
from sim.game.battles.worker import BattleEvaluator
from sim.game.session import Game
from sim.gui.i18n import chosen, translate, translate_term
from sim.gui.number_format import format_number
from sim.gui.screens.common.battle_text import ORDER_ICONS, ORDER_TITLES, ORDERS, TASK_ICONS, TASK_TITLES, own_name
from sim.orders.order import Order
from sim.orders.troop_orders import BY_MANDATE, instrument_of, is_bound
from sim.report.theatres import POGROM, TheatreView, seen_theatre
from sim.vocab import theatre as words

FEARED = 0.1
"""The chance from which an unreported attack is shown as possible."""
TAUGHT = ("guard", "assault")
"""The orders that the tutorial teaches."""
SEEN, MOST = 0.015, 4
"""The chance below which an outcome is omitted, and the maximum number of outcomes shown."""


class Unit(NamedTuple):
    """A unit on the battle map. `place` is its destination and `stood` its current location."""

    row: int
    name: str
    state: str | None
    obeys: bool
    is_guest: bool
    men: float
    ready: float
    lost: float
    stood: int
    place: int
    task: str
    arrives: int
    """Days until they are there."""


class OrderOption(NamedTuple):
    """A selectable order: its title, its location (-1 for none), and the reason if it cannot be given."""

    order: Order
    title: str
    icon: str
    place: int
    refusal: str
    key: int
    """Its zero-based index within its kind. It is the same for every unit, even those with fewer options."""


class BattleView:
    """One battle on one day, from one government's point of view."""

    def __init__(self, game: Game, serial: int, state: str, taught: bool = False) -> None:
        """Load a battle. If `taught`, the best order is limited to tasks at the location reported as the enemy's target."""
        self.game, self.serial, self.state = game, serial, state
        self.battle = Battle(game, serial, state)
        self.is_left = is_left(game, serial, state)
        may = STAFF_MAY if self.is_left else TAUGHT if taught else ()
        self.weighing = BattleEvaluator(self.battle, may, self.target if taught and not self.is_left else -1)
        self.orders: tuple[Order, ...] = ()
        self.chosen = ""
        """The order kind (from `ORDERS`) whose options are shown; empty while the six kinds are shown."""
        self.offered: dict[tuple[object, ...], tuple[OrderOption, ...]] = {}
        self.read: tuple[str, TheatreView] | None = None
        self.told: list[str] = []
        self.listed: tuple[object, tuple[Unit, ...]] | None = None
        plain = self.units()
        free = [unit for unit in plain if unit.obeys and not unit.arrives]
        mobile = [unit for unit in free if not is_bound(self.battle.space, self.battle.slot, unit.row)] or free
        self.unit = max(mobile, key=lambda unit: (unit.ready, -unit.row)).row if mobile else -1
        self.place = self.target if self.target >= 0 else self.battle.places[0]
        self.attended = self.target >= 0
        self.given_up = self.battle.given_up()

    # -- what there is ------------------------------------------------------------------------------------------------
    @property
    def seen(self) -> TheatreView:
        """The theatre, with names in the interface language."""
        language = chosen["language"]
        if self.read is None or self.read[0] != language:
            battle = self.battle
            self.read = (
                language,
                seen_theatre(battle.space.world, battle.slot, self.game.names, self.game.place_names, language),
            )
        return self.read[1]

    @property
    def is_challenger(self) -> bool:
        """Whether the player's side is the attacker."""
        return self.battle.side == words.CHALLENGER

    def status(self, place: int) -> int:
        """Return a location's status for the player's side: 0 lost, 1 contested, 2 held."""
        status = int(self.battle.space.world.theatre_places["status"][self.battle.slot, place])
        return words.HELD - status if self.is_challenger else status

    def name(self, place: int) -> str:
        """Return a location's display name."""
        return self.seen.places[self.battle.places.index(place)].name

    @property
    def target(self) -> int:
        """The enemy's reported target location, or -1."""
        return int(self.battle.space.world.theatre_sides["shown"][self.battle.slot, 1 - self.battle.side])

    @property
    def enemy(self) -> str:
        """The name of the opposing side."""
        return self.seen.sides[1 - self.battle.side].name

    @property
    def enemy_state(self) -> str:
        """The opposing state, or an empty string for a crowd or armed band."""
        if self.seen.aim not in ("land", "clash"):
            return ""
        rows = self.battle.space.world.crises
        row = rows[rows["serial"] == self.serial][0]
        place = int(row["target"] if self.is_challenger else row["aggressor"])
        return self.game.names.states[place] if place >= 0 else ""

    def enemies_at(self, place: int) -> float:
        """Return the enemy troops last seen at a location."""
        rows = self.battle.space.world.formations[self.battle.slot]
        theirs = (rows["side"] == 1 - self.battle.side) & (rows["stood"] == place) & (rows["men"] > 0.0)
        return float(rows["men"][theirs].sum())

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
        falls = {place: self.held(plain, place)[0] for place in self.battle.places if self.status(place) != words.LOST}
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
    def feared(self) -> int:
        """The enemy's most likely target when none is reported, or -1 if none is likely enough."""
        targets = {place: chance for place, chance in (self.plain.targets if self.plain else {}).items() if place >= 0}
        likeliest = max(targets, key=lambda place: targets[place], default=-1)
        return likeliest if self.goal < 0 and targets.get(likeliest, 0.0) >= FEARED else -1

    def waits(self) -> str:
        """Describe what the enemy is doing when no attack is reported."""
        if self.seen.standoff is not None:
            return translate("They wait")
        if self.seen.aim == POGROM:
            return translate("They go from house to house")
        if self.undefended >= 0:
            return translate("They walk into {place}", place=self.name(self.undefended))
        if self.feared >= 0:
            return translate("They may attack {place}", place=self.name(self.feared))
        return (
            translate("They stay in {place}", place=self.name(self.camp))
            if self.camp >= 0
            else translate("No attack is expected")
        )

    def units(self) -> tuple[Unit, ...]:
        """Return the player's units with the drafted orders applied."""
        key = (self.orders, chosen["language"])
        if self.listed is None or self.listed[0] != key:
            self.listed = (key, self.list_units())
        return self.listed[1]

    def list_units(self) -> tuple[Unit, ...]:
        """Build the unit list from the world state."""
        battle = self.battle
        world, today = battle.space.world, int(battle.space.world.now["day"][0])
        found = []
        for row in np.flatnonzero(world.formations["men"][battle.slot] > 0.0):
            one = world.formations[battle.slot, int(row)]
            if int(one.side) == 1 - battle.side:
                continue
            place, task = int(one.place), words.FORMATION_TASKS[int(one.task)]
            for order in self.orders:
                if self.unit_of(order) == row:
                    place, task = int(order.value) % words.PACKED, order.option
            owner = battle.names.states[int(one.owner)] if int(one.owner) >= 0 else None
            found.append(
                Unit(
                    int(row), self.unit_name(int(row)), owner, int(row) in battle.units, bool(one.guest), float(one.men),
                    float(one.ready), float(one.lost) / max(1.0, float(one.lost + one.men)), int(one.stood), place, task,
                    max(0, int(one.arrives) - today),
                )
            )  # fmt: skip
        return tuple(found)

    def unit_name(self, row: int) -> str:
        """Return a unit's name from the scenario, or else a generic name for its role."""
        battle, aim = self.battle, words.AIMS[int(self.battle.space.world.theatres["aim"][self.battle.slot])]
        if row < words.FIRST[2]:
            return own_name(aim, row % words.EACH_SIDE)
        world, language = battle.space.world, chosen["language"]
        one, listed, today = world.formations[battle.slot, row], world.units, int(world.now["day"][0])
        serving = (listed["owner"] == int(one.owner)) & (listed["since"] <= today) & (listed["until"] >= today)
        if int(one.deployment):
            serving &= listed["force"] == instrument_of(battle.space, int(one.deployment))
            serving &= np.isin(listed["deployment"], (0, int(one.deployment)))  # a unit cannot be in two places
        own = sorted(np.flatnonzero(serving), key=lambda unit: -float(listed["personnel"][unit]))
        place = 0 if int(one.deployment) else row - words.FIRST[2]
        if int(one.owner) < 0 or place >= len(own):
            return translate("Contingent") if int(one.deployment) else translate("Army brigade")
        name = battle.names.text("units", int(own[place]), language).partition(",")[0]
        return name[:1].upper() + name[1:]

    # -- what may be ordered ------------------------------------------------------------------------------------------
    def offers(self, kind: str) -> tuple[OrderOption, ...]:
        """Return the options of an order kind for the selected unit, including those that are not allowed."""
        key = (kind, self.unit, self.orders, chosen["language"])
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
        else:
            key = self.battle.places.index(place) if kind in ("move", "assign") else 0
        return OrderOption(order, title, icon, place, refusal, key)

    def possible(self, kind: str) -> list[tuple[Order, str, str, int]]:
        """Orders of a kind with their titles, icons and places."""
        battle, icon = self.battle, ORDER_ICONS[ORDERS.index(kind)]
        if kind == "assign":
            return [(battle.order("assign", float(place)), self.name(place), icon, place) for place in battle.places]
        if kind in ("reinforce", "talks"):
            value = max(1.0, battle.reserves()) if kind == "reinforce" else 0.0
            return [(battle.order(kind, value), translate(ORDER_TITLES[kind]), icon, -1)]
        unit = next((one for one in self.units() if one.row == self.unit), None)
        if unit is None:
            return []
        if kind == "home":
            return [(battle.home(unit.row), translate(ORDER_TITLES[kind]), icon, unit.stood)]
        if kind == "move":
            goals = {place: self.task_at(unit, place) for place in battle.places if place != unit.stood}
            return [(battle.task(task, unit.row, to), self.name(to), TASK_ICONS[task], to) for to, task in goals.items()]
        is_sent = any(self.unit_of(order) == unit.row for order in self.orders)
        place = unit.place if is_sent else unit.stood  # a move planned only by the staff can be overridden
        tasks = [task for task in TASK_TITLES if (task, place) != (unit.task, unit.place) and self.allows(unit, task)]
        return [(battle.task(task, unit.row, place), translate(TASK_TITLES[task]), TASK_ICONS[task], place) for task in tasks]

    def task_at(self, unit: Unit, place: int) -> str:
        """Return a unit's task after a move: attack if the location is lost or an attack was planned, else keep its task or
        guard.
        """
        if self.status(place) == words.LOST or (unit.task, unit.place) == ("assault", place):
            return "assault"
        return "guard" if unit.task in ("assault", "rest") else unit.task

    def allows(self, unit: Unit, task: str) -> bool:
        """Return whether to show a task. Tasks that never apply to a combatant or to this mandate are hidden."""
        if not unit.is_guest:
            return task not in ("separate", "train")
        force = int(self.battle.space.world.formations["deployment"][self.battle.slot, unit.row])
        mandate = BY_MANDATE.get(instrument_of(self.battle.space, force), ())
        return task == "assault" or words.FORMATION_TASKS.index(task) in mandate  # show that allied units cannot attack

    def is_planned(self, order: Order) -> bool:
        """Return whether an order matches what the unit's commanders already plan."""
        row, place = self.unit_of(order), int(order.value) % words.PACKED
        if row < 0:
            return False
        one = self.battle.space.world.formations[self.battle.slot, row]
        return (words.FORMATION_TASKS[int(one.task)], int(one.place)) == (order.option, place)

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
        if plain is None or ordered is None:
            return ["", ""] if not self.told else self.told
        found = [end for end in plain.ends if max(plain.ends[end].value, ordered.ends[end].value) >= SEEN]
        self.told = sorted(found, key=lambda end: -plain.ends[end].value)[:MOST]
        return self.told

    def held(self, outlook: Outlook, place: int) -> tuple[float, float, float]:
        """Return the probabilities that a location is lost, contested and held for the player after this turn."""
        shares = outlook.places[self.battle.places.index(place)]
        return shares[::-1] if self.is_challenger else shares  # type: ignore[return-value]

    @staticmethod
    def unit_of(order: Order) -> int:
        """The unit to which an order gives a task, -1 for none."""
        return int(order.value) // words.PACKED if order.option in words.FORMATION_TASKS else -1

    def draw_up(self, order: Order) -> None:
        """Add an order to the draft, replacing any earlier task for the same unit."""
        unit = self.unit_of(order)
        others = tuple(one for one in self.orders if unit < 0 or self.unit_of(one) != unit)
        self.orders = (*others, order)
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
            return translate("{unit}: {task}, {place}", unit=self.unit_name(row),
            task=translate(TASK_TITLES[order.option]).lower(),
                       place=self.name(place))  # fmt: skip
        if order.option == "assign":
            return translate("A brigade to {place}", place=self.name(int(order.value)))
        if order.option == "recall":
            return translate("{unit} goes home", unit=self.unit_name(int(order.value) // words.PACKED))
        if order.option == "withdraw":
            return translate("Our contingent goes home")
        if order.option == "reinforce":
            return translate("{n} reservists", n=format_number(order.value))
        return translate("Envoys offer talks")

    def close(self) -> None:
        """Stop the evaluation thread."""
        self.weighing.close()
