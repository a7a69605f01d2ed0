"""The battle map, which takes the orders for one turn of a fight and says what the last turn did.

No time passes here. Once the orders are given, the council scene plays the turn and tells what follows.
"""

from collections.abc import Callable, Hashable
from typing import Any

from sim.game.battles.battle import Battle, fight, fights_of
from sim.game.core.standing_orders import HANDED_OVER, TAKEN_OVER
from sim.gui.date_format import format_day, translate_refusal
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.number_format import format_number
from sim.gui.screens.battle.battle_map import TheatreMap
from sim.gui.screens.battle.layout import battle_layout
from sim.gui.screens.battle.orders import orders_bar
from sim.gui.screens.battle.side_panels import allies_panel, coming_panel, places_panel
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_text import ORDERS
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.screens.scene.drawing import EDGE, draw_header
from sim.gui.view_state import View
from sim.orders.order import Order

PANEL = "operations"
DATE_WIDTH = 290.0


class Operations:
    """The battle map of the fight that the view shows, with the draft of its orders."""

    def __init__(self, view: View, ground: MapLayer) -> None:
        self.view, self.ground = view, ground
        self.map = TheatreMap(ground, self.pick)
        self.front: BattleView | None = None
        self.front_of: tuple[Any, ...] = ()

    def look_on(self, ground: MapLayer) -> None:
        """Switch to a rebuilt map, for example after a language change."""
        self.ground, self.map = ground, TheatreMap(ground, self.pick)

    def close(self) -> None:
        """Stop the evaluation thread."""
        if self.front is not None:
            self.front.close()
            self.front = None

    @property
    def is_open(self) -> bool:
        """Whether the battle map is shown."""
        return self.view.panel == PANEL and self.front is not None

    def tend(self) -> None:
        """Load the fight that the view asks for, or close the panel if the player can give no orders in it."""
        view = self.view
        if self.front is not None:
            self.front.weighing.raise_if_failed()
        if view.panel != PANEL:
            self.map.looked = None  # the camera may have moved, so recentre on the battle next time
        elif view.game.is_past or not can_lead(view, view.shown):
            view.leave()
        else:
            self.face(int(view.shown), str(view.seat))

    def face(self, serial: int, state: str) -> None:
        """Load today's state of a battle."""
        game, before = self.view.game, self.front
        turn = (game.branch.number, game.day, serial, state)
        if before is not None and self.front_of == (turn, game.revision):
            return
        self.close()
        front = self.front = BattleView(game, serial, state)
        if before is not None and self.front_of[0] == turn:  # the draft outlasts a change of language, or another order
            front.unit, front.place = before.unit, before.place
            for order in before.orders:
                if order not in front.given and not front.battle.refusal(order, front.orders):
                    front.orders += (order,)
        self.front_of = (turn, game.revision)

    # -- what the player does -----------------------------------------------------------------------------------------
    def begin(self) -> None:
        """Give the drafted orders, and leave the turn to the council scene."""
        view, front = self.view, self.front
        if front is None:
            return
        is_taken_over = view.schedule.is_with_staff(front.state, front.serial)  # until now, the player has only looked
        if is_taken_over and not view.give(Order(front.state, "command", TAKEN_OVER, front.serial)):
            return
        refusal = fight(view.game, front.serial, front.state, front.orders)
        if refusal is not None:
            view.tell(translate_refusal(refusal.text), "refusal")
            return
        view.schedule.close(front.turn)
        view.asked = front.turn

    def leave_to_staff(self) -> None:
        """Hand this battle to the General Staff from now on."""
        front = self.front
        if front is not None and self.view.give(Order(front.state, "command", HANDED_OVER, front.serial)):
            self.view.asked = front.turn

    def go_back(self, front: BattleView) -> None:
        """Go back one step: to the six orders, or else to the panel or the scene from which the map was opened."""
        if front.chosen:
            front.chosen = ""
        elif self.view.back:
            self.view.close()
        else:
            self.view.asked = front.turn

    def keys(self, ui: Ui) -> None:
        """Handle keys: 1 to 6 select an order or option, Backspace removes the last order, Space starts the turn."""
        view, front = self.view, self.front
        if front is None or not self.is_open or view.dialog is not None:
            return
        for place in range(9):
            if ui.take(str(place + 1)):
                self.press(place)
        if ui.take("escape"):
            self.go_back(front)
        if ui.take("backspace") and front.orders:
            front.strike_out(front.orders[-1])
        if any([ui.action(key) for key in ("pause", "step_day", "step_event")]):
            self.begin()

    def press(self, place: int) -> None:
        """Select an order kind, or one of its options, by index."""
        front = self.front
        if front is None:
            return
        if not front.chosen:
            if place < len(ORDERS):
                self.choose(ORDERS[place])
        else:
            for offer in front.offers(front.chosen):
                if offer.key == place:
                    self.take(offer.order)
                    return

    def choose(self, kind: str) -> None:
        """Show the options of an order kind, or draft the order at once if it has only one."""
        front = self.front
        if front is None:
            return
        offers = front.offers(kind)
        if len(offers) == 1 and kind in ("reinforce", "home", "talks"):
            self.take(offers[0].order)
        elif any(not offer.refusal for offer in offers):
            front.chosen = kind

    def take(self, order: Order) -> None:
        """Add an order to the draft or remove it. If it cannot be given, show why."""
        front = self.front
        if front is None:
            return
        if order in front.orders:
            front.strike_out(order)
            return
        refusal = front.battle.refusal(order, front.orders)
        if refusal:
            self.view.tell(translate_term(refusal), "refusal")
        else:
            front.draw_up(order)

    def pick(self, place: int) -> None:
        """Draft the order that is waiting for a location, or else select the location."""
        front = self.front
        if front is None:
            return
        if not front.wants_place:
            front.place = place
        elif offer := next((offer for offer in front.offers(front.chosen) if offer.place == place), None):
            self.take(offer.order)
        else:
            self.view.tell(translate("The unit is already there."), "refusal")

    # -- a frame ------------------------------------------------------------------------------------------------------
    def room(self, screen: Box) -> dict[str, Box]:
        """Return the boxes of the battle screen by name."""
        front = self.front
        if front is None:
            return {"screen": screen, "map": screen, "free": screen}
        guests = sum(unit.is_guest for unit in front.drafted_units())
        return battle_layout(screen, len(front.battle.places), guests, len(front.ends()))

    def draw(self, ui: Ui, places: dict[str, Box]) -> None:
        """Draw the fight."""
        front, view = self.front, self.view
        if front is None:
            return
        front.attend()
        position = (view.stamp(), self.front_of)
        state = (position, front.orders, front.unit, front.place, front.chosen, front.plain is None)
        progress = (front.weighing.known, front.weighing.best is None)
        self.map.draw(ui, front, places, state)
        panels: dict[str, tuple[Hashable, Callable[[], None]]] = {
            "header": (position, lambda: battle_header(ui, self, front, places["header"])),
            "places": ((position, front.place), lambda: places_panel(ui, self, front, places["places"])),
            "allies": ((position, not front.orders), lambda: allies_panel(ui, view, front, places["allies"])),
            "coming": ((state, front.ordered is None), lambda: coming_panel(ui, self, front, places["coming"])),
            "orders": ((state, progress), lambda: orders_bar(ui, self, front, places["orders"])),
        }
        for name, (key, draw) in panels.items():
            if name in places:
                ui.layers.retain(f"operations.{name}", places[name], key, draw)


def battle_header(ui: Ui, operations: Operations, front: BattleView, box: Box) -> None:
    """Draw the date, the influence that orders can draw on, what the last turn did, and the way back."""
    view = operations.view
    points = view.seen.situation.resources().shown_influence if view.game.cabinets else view.free()[0]
    influence = f"{translate('Influence')}: {format_number(points, 1)}"
    draw_header(ui, format_day(view.game.day), influence, DATE_WIDTH - 70.0, view.flag(front.state) or "")
    ui.block("operations.header", box)
    back = Box(box.right - EDGE - 110.0, 8.0, 110.0, 40.0)
    if button(ui, "operations.leave", back, translate("Back"), "arrow-left", size=16):
        operations.go_back(front)
    wide = back.x - DATE_WIDTH - EDGE
    lines = ui.lines_within(2, front.report, wide, 17, "medium")
    for number, line in enumerate(lines):
        ui.text(DATE_WIDTH, box.centre[1] + 22.0 * (number - len(lines) / 2), line, 17, ui.colours.gold, "medium", most=wide)


def can_lead(view: View, serial: int) -> bool:
    """Return whether the player can give orders in a crisis's battle."""
    seat = view.seat
    return seat is not None and serial in fights_of(view.game.space, view.game.names.state(seat))


__all__ = ["PANEL", "Battle", "Operations", "can_lead"]
