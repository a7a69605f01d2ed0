"""The player's battles, played turn by turn on the map.

A player in command is stopped for a turn only if an order would make a difference. One who leaves a battle to the General Staff
can watch it here. In hot-seat games, each player gives orders in turn before the day is simulated.
"""

from collections.abc import Callable, Hashable
from typing import Any

from sim.game.battles.battle import Battle, fight, fights_of, is_left, next_turn
from sim.game.core.standing_orders import HANDED_OVER, TAKEN_OVER
from sim.game.turns.questions import FIGHT, Turn
from sim.gui.date_format import translate_refusal
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.battle.battle_map import TheatreMap
from sim.gui.screens.battle.layout import battle_layout
from sim.gui.screens.battle.news import News, draw_news, news_of
from sim.gui.screens.battle.orders import orders_bar
from sim.gui.screens.battle.result import prepare
from sim.gui.screens.battle.side_panels import allies_panel, coming_panel, places_panel
from sim.gui.screens.battle.staff_bar import staff_bar
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_text import ORDERS
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.screens.hud.topbar import HEIGHT
from sim.gui.view_state import View
from sim.orders.order import Order
from sim.report.theatres import TheatreView

PANEL = "operations"

PATIENCE = 0.6
"""Seconds that the clock may stall before a message is shown."""
DAILY_SPEED, LATER_SPEED = 1, 3
"""The speeds at which a watched fight runs while its turns last a day, and after that."""


class Operations:
    """Manages the battles that human players lead."""

    def __init__(self, view: View, ground: MapLayer) -> None:
        self.view, self.ground = view, ground
        self.map = TheatreMap(ground)
        self.front: BattleView | None = None
        self.front_of: tuple[Any, ...] = ()
        self.opened: set[tuple[object, ...]] = set()
        """Turns (branch, day, crisis, state) that have been shown."""
        self.stepping = False
        """Whether the player asked for the next day while a turn was still pending."""
        self.before: dict[tuple[int, str], TheatreView] = {}
        """The state of each battle at the start of its last turn, for reporting changes."""
        self.news: dict[tuple[object, ...], News | None] = {}
        """The news at the start of each turn, until it is dismissed."""
        self.weighed: tuple[tuple[object, ...], float] = ((), 0.0)
        """The turn being evaluated, and since when."""
        self.drawn: object = None
        """What the last frame showed. One that repeats it has time to load the picture of the aftermath."""
        self.speeds: tuple[int, int] | None = None
        """While a fight is watched: the speed to return to, and the one that the fight has set."""

    def look_on(self, ground: MapLayer) -> None:
        """Switch to a rebuilt map, for example after a language change."""
        self.ground, self.map = ground, TheatreMap(ground)

    def close(self) -> None:
        """Stop the evaluation thread."""
        if self.front is not None:
            self.front.close()
            self.front = None

    def watch(self, serial: int) -> None:
        """Show a fight that the General Staff commands, at a speed at which it can be followed."""
        self.view.leave()
        self.view.open(PANEL, serial)
        self.speeds = self.speeds or (self.view.speed, 0)
        self.keep_pace()

    def keep_pace(self) -> None:
        """Set the speed when the turns of a watched fight change their length, and restore it when the player looks away."""
        view, front = self.view, self.front
        if self.speeds is not None and PANEL not in (view.panel, *dict(view.back)):
            view.speed, self.speeds = self.speeds[0], None
        elif self.speeds is not None:
            speed = DAILY_SPEED if front is None or front.theatre.turn_days == 1 else LATER_SPEED
            if speed != self.speeds[1]:
                view.speed, self.speeds = speed, (self.speeds[0], speed)

    # -- whose turn it is ---------------------------------------------------------------------------------------------
    def due(self) -> tuple[int, str] | None:
        """Return the (crisis, state) whose turn is next, if that is a turn of a fight."""
        turn = self.view.turn
        return (int(turn.subject), turn.seat) if turn is not None and turn.kind == FIGHT else None

    def turn(self, serial: int, state: str) -> tuple[object, ...]:
        """Return the key that identifies a player's turn."""
        return self.view.game.branch.number, self.view.game.day, serial, state

    @property
    def is_put_aside(self) -> bool:
        """Whether the player has seen today's turn and has closed it without giving orders."""
        front = self.front
        return front is not None and self.view.panel != PANEL and self.turn(front.serial, front.state) in self.opened

    def tend(self, waits: bool) -> None:
        """Stop the clock for a turn that needs the player. `waits` means that something else must be answered first."""
        view, game = self.view, self.view.game
        if self.front is not None:
            self.front.weighing.raise_if_failed()
        self.keep_pace()
        found = None if waits or game.is_past or game.is_over or not game.seats.people else self.due()
        view.fight_waits = found is not None
        if view.panel != PANEL:
            self.map.looked = None  # the camera may have moved, so recentre on the battle next time
        is_new = found is not None and view.panel != PANEL and self.turn(*found) not in self.opened
        if found is not None and is_new and view.paused and not self.stepping and not is_left(game, *found):
            return  # it opens when the player unpauses
        if found is None:
            if view.panel == PANEL and not game.is_past and view.shown in fights_of(game.space, game.names.state(view.seat)):
                self.face(int(view.shown), str(view.seat))  # viewed between turns
                return
            self.close()
            if view.panel == PANEL:
                view.leave()
            if self.stepping and not waits:
                self.stepping = False
                view.go(game.day + 1)  # the battle needs no input after all, so finish the step
            return
        self.face(*found)
        front, turn = self.front, self.turn(*found)
        best = None if front is None else (None, 0.0) if front.is_left and not front.is_watched else front.weighing.best
        if front is None or best is None or turn in self.opened:
            return
        asked = Turn(front.state, FIGHT, front.serial)
        if view.panel != PANEL and not view.schedule.fights.needs_player(asked, front.battle, lambda: best):
            view.schedule.close(asked)
        elif front.state != view.seat:
            view.handing = front.state
        elif view.dialog is None:
            self.stepping = False
            self.opened.add(turn)
            view.leave()
            view.open(PANEL, front.serial)
            view.app.ui.sounds.append("drum")

    def face(self, serial: int, state: str) -> None:
        """Load today's state of a battle."""
        view = self.view
        if view.schedule.is_with_staff(state, serial):
            self.follow(serial, state)
            return
        turn = self.turn(serial, state)
        if self.front is not None and self.front_of == (turn, view.game.revision):
            return
        before, is_same_turn = self.front, self.front_of[:1] == (turn,)
        self.close()
        front = self.front = BattleView(view.game, serial, state)
        self.front_of = (turn, view.game.revision)
        if before is not None and (before.serial, before.state) == (serial, state):
            front.unit, front.place = before.unit, before.place
            for order in before.orders if is_same_turn else ():  # the draft outlasts a change of language, or another order
                if order not in front.given and not front.battle.refusal(order, front.orders):
                    front.orders += (order,)
        if turn not in self.news:
            self.news[turn] = news_of(front, self.before.get((serial, state)))

    def follow(self, serial: int, state: str) -> None:
        """Load a battle that the General Staff commands. While the clock runs, that is done once a turn."""
        view, before, turn = self.view, self.front, self.turn(serial, state)
        is_same = before is not None and before.is_watched and (before.serial, before.state) == (serial, state)
        stage = (view.game.branch.number, next_turn(view.game, serial), view.game.seen_rulings, view.game.names.language)
        if is_same and self.front_of[2] == stage and (view.running or self.front_of[1] == view.game.revision):
            return
        self.close()
        front = self.front = BattleView(view.game, serial, state, is_watched=True)
        self.front_of = (turn, view.game.revision, stage)
        if before is not None and is_same and before.theatre.turn < front.theatre.turn:
            self.before[serial, state] = before.theatre
        self.news[turn] = news_of(front, self.before.get((serial, state), front.theatre))  # no introduction to orders

    # -- what the player does -----------------------------------------------------------------------------------------
    def begin(self) -> None:
        """Give the drafted orders, and start the turn if it is due."""
        view, front = self.view, self.front
        if front is None:
            return
        turn, is_due = Turn(front.state, FIGHT, front.serial), next_turn(view.game, front.serial) <= view.game.day
        refusal = fight(view.game, front.serial, front.state, front.orders)
        if refusal is not None:
            view.tell(translate_refusal(refusal.text), "refusal")
            return
        self.before[front.serial, front.state] = front.theatre
        view.schedule.close(turn)
        self.go_on(is_due)

    def take_command(self) -> None:
        """Take a watched battle over from the General Staff."""
        view, front = self.view, self.front
        if front is not None and view.give(Order(front.state, "command", TAKEN_OVER, front.serial)):
            view.paused = True

    def leave_to_staff(self) -> None:
        """Hand this battle to the General Staff from now on."""
        view, front = self.view, self.front
        if front is None:
            return
        if view.give(Order(front.state, "command", HANDED_OVER, front.serial)):
            self.opened.discard(self.turn(front.serial, front.state))
            view.paused = False
            if view.commands_fights:
                view.tell(translate("The General Staff commands this fight. You will not be asked again."))
                self.go_on(next_turn(view.game, front.serial) <= view.game.day)
            else:
                self.watch(front.serial)

    def go_on(self, is_due: bool) -> None:
        """Simulate the day of the turn, unless another player must give orders first."""
        view = self.view
        view.leave()
        self.close()
        if view.ask_next():
            return
        if is_due and self.due() is None:
            view.fight_waits = False
            if view.go(view.game.day + 1) == "day":
                view.paused = False

    def keys(self, ui: Ui) -> None:
        """Handle keys: 1 to 6 select an order or option, Backspace removes the last order, Space starts the turn."""
        view, front = self.view, self.front
        if view.dialog is not None or view.handing is not None:
            return
        if view.fight_waits and view.panel != PANEL and (ui.action("step_day") or ui.action("step_event")):
            self.stepping = True
        if front is None or front.is_watched:
            return
        if view.panel != PANEL:
            if view.fight_waits and self.is_put_aside and ui.action("pause"):
                view.leave()
                view.open(PANEL, front.serial)
            return
        for place in range(9):
            if ui.take(str(place + 1)):
                self.press(place)
        if front.chosen and ui.take("escape"):
            front.chosen = ""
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

    def way_back(self, ui: Ui) -> None:
        """Draw a button that returns to the waiting turn, when nothing else is open."""
        view, front = self.view, self.front
        is_open = view.panel or view.dialog is not None
        if front is None or is_open or not view.fight_waits:
            return
        if (turn := self.turn(front.serial, front.state)) not in self.opened:
            self.looks_ahead(ui, turn)
            return
        words_ = translate("Your troops await orders")
        wide = ui.text_width(words_, 17, "bold") + 110
        spot = Box((ui.screen.w - wide) / 2, HEIGHT + 18, wide, 50)
        if button(ui, "operations.back.to", spot, words_, "swords", primary=True, size=17):
            view.open(PANEL, front.serial)

    def looks_ahead(self, ui: Ui, turn: tuple[object, ...]) -> None:
        """Show a message that the clock is stalled while a turn is evaluated."""
        if self.weighed[0] != turn:
            self.weighed = turn, ui.instant
        if ui.instant - self.weighed[1] < PATIENCE:
            return
        words_ = translate("The General Staff is planning …")
        wide = ui.text_width(words_, 15, "medium") + 56
        spot = Box((ui.screen.w - wide) / 2, HEIGHT + 18, wide, 38)
        ui.panel(spot, 6)
        ui.icon("hourglass", spot.x + 14, spot.y + 11, 16, ui.colours.gold)
        ui.text(spot.x + 40, spot.y + 9, words_, 15, ui.colours.text, "medium")

    # -- a frame ------------------------------------------------------------------------------------------------------
    def room(self, screen: Box) -> dict[str, Box]:
        """Return the boxes of the battle screen by name."""
        front = self.front
        if front is None:
            return {"screen": screen, "map": screen, "free": screen}
        guests = sum(unit.is_guest for unit in front.drafted_units())
        return battle_layout(screen, len(front.battle.places), guests, len(front.ends()), front.is_watched)

    def draw(self, ui: Ui, places: dict[str, Box]) -> None:
        """Draw the fight."""
        front, view = self.front, self.view
        if front is None:
            return
        front.attend()
        position = (view.stamp(), self.front_of)
        state = (position, front.orders, front.unit, front.place, front.plain is None)
        progress = (front.chosen, front.weighing.known, front.weighing.best is None)
        self.map.draw(ui, front, places, state)
        panels: dict[str, tuple[Hashable, Callable[[], None]]] = {
            "places": ((position, front.place), lambda: places_panel(ui, front, places["places"])),
            "allies": ((position, not front.orders), lambda: allies_panel(ui, view, front, places["allies"])),
            "coming": ((state, front.ordered is None), lambda: coming_panel(ui, self, front, places["coming"])),
            "orders": ((state, progress), lambda: orders_bar(ui, self, front, places["orders"])),
        }
        if front.is_watched:
            panels["orders"] = ((position, view.paused), lambda: staff_bar(ui, self, front, places["orders"]))
        for name, (key, draw) in panels.items():
            if name in places:
                id = f"operations.{name}"
                is_new = id not in ui.layers.blocks  # new panels appear one per frame, to avoid a stall
                ui.layers.retain(id, places[name], key, draw, view.tick(), is_new)
        last, self.drawn = self.drawn, (state, progress, self.ground.map.camera)
        if last == self.drawn and (front.is_watched or front.weighing.best is not None) and not ui.layers.has_new:
            prepare(ui, front.theatre)
        turn = self.front_of[0] if front.is_watched else self.turn(front.serial, front.state)
        news = self.news.get(turn)
        if news is not None and not front.orders:  # giving an order dismisses the news

            def tell() -> None:
                if draw_news(ui, news, places["free"]):
                    self.news[turn] = None

            ui.layers.retain("operations.news", places["free"]._replace(h=150.0), state, tell)


def can_lead(view: View, serial: int) -> bool:
    """Return whether the player can give orders in a crisis's battle."""
    seat = view.seat
    return seat is not None and serial in fights_of(view.game.space, view.game.names.state(seat))


__all__ = ["PANEL", "Battle", "Operations", "can_lead"]
