"""State shared by a game's screens: the current player, open panels, selections and game speed."""

from typing import TYPE_CHECKING, Any

from sim.game.auto_speed import is_quiet
from sim.game.battles.battle import is_left
from sim.game.session import AN_ANSWER, AN_EVENT, AT_THE_DAY, Game
from sim.game.turns.questions import FIGHT, HAND, VOTE, WAR_KINDS, Turn
from sim.game.turns.schedule import Schedule, turn_of
from sim.gui.date_format import translate_refusal
from sim.gui.i18n import translate
from sim.gui.view_saving import SavingState
from sim.orders.order import Order

if TYPE_CHECKING:
    from sim.gui.app import App

DAYS_A_SECOND = (0.0, 1.0, 3.0, 8.0, 24.0, 90.0)
"""Days that pass in a second at each speed."""

QUIETLY = 3.0
"""Speed multiplier for days on which no human player has anything due."""

SETTLING = 0.25
"""Seconds after an automatic pause during which screen blocks still update one per frame."""
NOTE_SECONDS = 7.0
"""Seconds for which a notification is shown."""
NO_LIFT = "lift awaited"
"""The kind of event by which troops are found to have no ships."""


class View(SavingState):
    """Extends `SavingState` with the open panels and dialogs and with control of the clock."""

    SHOWS = frozenset(
        ("seat", "panel", "shown", "dialog", "hidden", "handing", "changed_at", "game")
    )  # fmt: skip
    """Attributes whose changes require a redraw. Only the clock widget shows whether time is running."""

    def __setattr__(self, name: str, value: Any) -> None:
        """Set an attribute, incrementing `version` if a displayed one changes."""
        if name in self.SHOWS and (name not in self.__dict__ or self.__dict__[name] != value):
            self.__dict__["version"] = self.version + 1
        self.__dict__[name] = value

    def __init__(self, app: "App", game: Game) -> None:
        super().__init__(app, game)
        self.panel = ""
        self.shown: Any = None
        self.back: list[tuple[str, Any]] = []
        self.asked_for: tuple[str, Any] | None = None
        """The panel that the player opened by key or button, and its content at the time, while it is visible."""
        self.speed = 2
        self.paused = True
        self.owed = 0.0
        self.passed_at = -SETTLING
        """When the clock last advanced automatically."""
        self.dialog: Any = None
        self.hidden = False
        self.changed_at = 0.0
        self.wish = ""
        self.handing: str | None = None
        self.wish_centre: str | None = None
        self.asked: Turn | None = None
        """The turn, or the motion, for which the map is to give way to the council scene."""
        self.schedule = Schedule(game)
        """Decides who is asked what, and when."""
        self.commands_fights = True
        """Whether the schedule puts the turns of every fight, as a new one does (`follow_settings`)."""

    # -- panels -------------------------------------------------------------------------------------------------------
    def open(self, panel: str, shown: Any = None) -> None:
        """Open a panel, pushing the current one onto the back stack."""
        self.asked_for = None
        if (panel, shown) == (self.panel, self.shown):
            return
        if self.panel:
            self.back.append((self.panel, self.shown))
        self.back = self.back[-12:]
        self.panel, self.shown = panel, shown

    def close(self) -> None:
        """Close the panel, and come back to the one before."""
        self.panel, self.shown = self.back.pop() if self.back else ("", None)

    def leave(self) -> None:
        """Close all panels."""
        self.panel, self.shown, self.asked_for = "", None, None
        self.back.clear()

    @property
    def running(self) -> bool:
        """Whether the clock is running."""
        return not (self.paused or self.game.is_over or self.dialog is not None)

    @property
    def settles(self) -> bool:
        """Whether the clock is running or has only just stopped, so that time-dependent blocks are redrawn in turn."""
        return self.running or self.app.now - self.passed_at < SETTLING

    # -- turns --------------------------------------------------------------------------------------------------------
    @property
    def turn(self) -> Turn | None:
        """The first turn that waits today and has not been presented."""
        return self.read(("turn", self.schedule.closings, frozenset(self.schedule.ask), self.game.is_past), self.schedule.next)

    def follow_settings(self) -> None:
        """Ask about reserves and terms, unless the player has chosen to command every fight."""
        commands = self.app.settings.nightly_orders
        if commands != self.commands_fights:
            ask, self.commands_fights = self.schedule.ask, commands
            self.schedule.ask = ask.difference(WAR_KINDS) if commands else ask.union(WAR_KINDS)

    def ask_next(self) -> bool:
        """Pause for the turn that waits today, and return whether there was one."""
        while (turn := self.turn) is not None and turn.kind == HAND:
            cabinet = self.game.cabinets[turn.seat]
            cabinet.deal_cards()
            if any(name not in cabinet.card_log.settled for name in cabinet.card_log.hand):
                break
            cabinet.close()
        while turn is not None and turn.kind == FIGHT and is_left(self.game, int(turn.subject), turn.seat):
            self.schedule.close(turn)
            turn = self.turn
        if turn is None:
            return False
        self.app.ui.sounds.append("telephone")
        self.asked, self.paused = turn, True
        return True

    def present(self, turn: Turn) -> None:
        """Pause, and ask for the council scene with one of the current player's decisions or votes, even if it is not due."""
        self.asked, self.paused, self.schedule.early = turn, True, turn

    def show_motion(self, serial: int) -> None:
        """Pause, and ask for the council scene with a pending motion."""
        self.present(Turn(self.seat or "", VOTE, serial))

    # -- acting -------------------------------------------------------------------------------------------------------
    def give(self, order: Order) -> bool:
        """Give an order and return whether it was accepted. A refusal is shown with its charter article."""
        branch = self.game.branch.number
        refusal = self.game.give(order)
        if refusal is not None:
            self.tell(translate_refusal(refusal.text), "refusal")
            return False
        self.changed_at = self.app.now
        if self.game.branch.number != branch:
            self.tell(translate("You changed the past: this is now {name}.", name=self.game.branch.name), "info")
        return True

    # -- time ---------------------------------------------------------------------------------------------------------
    def pass_time(self, seconds: float) -> None:
        """Advance the game by `seconds` of real time at the current speed, if the clock is running."""
        self.wait_for_autosave(patient=False)
        if not self.running or self.ask_next():
            self.owed = 0.0
            return
        self.passed_at = self.app.now
        self.owed += min(seconds, 0.25) * DAYS_A_SECOND[self.speed] * (QUIETLY if self.is_quiet() else 1.0)
        days = int(self.owed)
        if days > 0:
            self.owed -= days
            self.go(self.game.day + days)

    def is_quiet(self) -> bool:
        """Return whether no human-led government has anything due in the coming days."""
        cabinets = [*self.game.cabinets.values()]
        found: bool = self.read("quiet", lambda: bool(cabinets) and all(is_quiet(cabinet) for cabinet in cabinets))
        return found

    def go(self, until: int, stop: bool = True) -> str:
        """Advance the game up to day `until`, or until a turn waits, and return why it stopped."""
        if self.ask_next():
            return AN_ANSWER
        stops = (*self.stops(), *([NO_LIFT] if self.seen.convoys.is_own else []))
        came = self.schedule.advance(until, stops if stop else ())
        if any(event.kind == NO_LIFT for event in came.events):
            self.offer_convoys()
        if came.why not in (AT_THE_DAY, AN_ANSWER):
            self.paused = True
        self.autosave_monthly()
        if came.why == AN_EVENT and came.events:
            last = next((event for event in reversed(came.events) if event.kind in self.stops()), came.events[-1])
            self.app.ui.sounds.append("drum" if last.lane == "crises" else "telephone")
        self.note(came.events, came.why == AN_EVENT)
        if came.why not in (AT_THE_DAY, AN_ANSWER):
            return came.why
        return AN_ANSWER if self.ask_next() else AT_THE_DAY

    def offer_convoys(self) -> None:
        """Pause at the convoy board if troops wait for the player's ships, before ministers take some from a supply line."""
        fleet = self.seen.convoys.fleet() if self.seen.convoys.is_own else None
        if fleet is not None and fleet.awaited > 0.0:
            self.paused = True
            self.open("convoys")

    def open_next_decision(self) -> None:
        """Ask for the council scene with the decision that is due first."""
        if self.ask_next():
            return
        if waiting := self.waiting():
            self.present(turn_of(min(waiting, key=lambda one: (one.deadline, one.kind == VOTE))))
        else:
            self.tell(translate("No decision is waiting for you."))

    def visit(self, day: int) -> None:
        """Rewind to an earlier day of this branch."""
        self.paused = True
        try:
            self.game.rewind(day)
        except ValueError as error:
            self.tell(str(error), "refusal")

    def go_over(self, branch: int) -> None:
        """Go to the latest day of another branch."""
        self.paused = True
        self.game.switch(branch)
        self.tell(translate("This is {name}.", name=self.game.branch.name))

    def take_seat(self, state: str) -> None:
        """Switch to another hot-seat player."""
        self.seat, self.handing, self.game.at_table = state, None, state
        self.leave()
        self.dialog = None
        self.messages.clear()
        for typed in ("votes.words", "tree.words", "save.words"):
            self.app.ui.memory.pop(typed, None)

    def quit(self) -> None:
        """Finish the autosave and stop the background threads."""
        self.wait_for_autosave()
        self.background.close()
        self.game.close()
