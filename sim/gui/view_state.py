"""State shared by a game's screens: the current player, open panels, selections and game speed."""

from typing import TYPE_CHECKING, Any

from sim.game.auto_speed import is_quiet
from sim.game.session import AN_ANSWER, AN_EVENT, AT_THE_DAY, Game
from sim.game.turns.questions import CARD, DECISION, FIGHT, HAND, VOTE, WAR_KINDS, Turn
from sim.game.turns.schedule import Schedule, turn_of
from sim.game.view.calendar import DECISIONS as CALENDAR_DECISIONS
from sim.gui.date_format import translate_refusal
from sim.gui.i18n import translate
from sim.gui.view_saving import SavingState
from sim.orders.order import Order
from sim.report.events import ChronicleEvent
from sim.report.ruling_view import RulingView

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
CALENDAR = "calendar"
"""The panel that presents a calendar's visits, calls and summits."""
WAR = "war"
"""The dialog that presents one of a war's questions. Its subject is the topic with the serial of the crisis."""
NO_LIFT = "lift awaited"
"""The kind of event by which troops are found to have no ships."""


class View(SavingState):
    """Extends `SavingState` with the open panels and dialogs and with control of the clock."""

    SHOWS = frozenset(
        ("seat", "panel", "shown", "count", "dialog", "hidden", "handing", "changed_at", "game", "beside")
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
        self.count: RulingView | None = None
        self.count_since = 0.0
        self.dialog: Any = None
        self.hidden = False
        self.changed_at = 0.0
        self.wish = ""
        self.handing: str | None = None
        self.wish_centre: str | None = None
        self.asked_card = ""
        """The card that presents a pending decision, until it is answered or dismissed."""
        self.beside = False
        """Whether the stakes of a vote have their own panel next to the council."""
        self.is_reading = False
        """Whether a card or dialog is open, which disables hovering on the map."""
        self.fight_waits = False
        """Whether a battle turn is waiting for a human player's orders, which stops the clock."""
        self.to_be_counted: set[int] = set()
        """Motions whose vote count is shown whichever panel is open."""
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

    def dismiss(self) -> None:
        """Close all panels at the player's request, and return to the calendar if they were opened from it."""
        is_over_calendar = self.panel != CALENDAR and (CALENDAR, None) in self.back and self.seen.calendar.stage == "open"
        self.leave()
        if is_over_calendar:
            self.open(CALENDAR)

    def leave(self) -> None:
        """Close all panels."""
        self.panel, self.shown, self.asked_for = "", None, None
        self.back.clear()

    @property
    def running(self) -> bool:
        """Whether the clock is running. It stops while the month's cards are unanswered."""
        if not self.game.is_past and any(cabinet.is_open for cabinet in self.game.cabinets.values()):
            return False
        held = self.fight_waits or self.dialog is not None or self.count is not None or bool(self.asked_card)
        return not (self.paused or self.game.is_over or held)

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

    def has_fight(self) -> bool:
        """Return whether a battle turn is due today and may need orders."""
        return not self.game.is_past and next(self.schedule.due_fights(), None) is not None

    def asked_first(self) -> str | None:
        """Return the player who is asked next about a card, a decision or a vote today, or None."""
        turn = self.turn
        return turn.seat if turn is not None and turn.kind not in (HAND, FIGHT) else None

    def ask_next(self) -> bool:
        """Pause and present the next card, decision or vote, handing over first if needed. Return whether there was one.

        The card table presents the month's cards, and the battle screen the fights.
        """
        turn = self.turn
        if turn is None or turn.kind in (HAND, FIGHT):
            return False
        self.paused = True
        self.app.ui.sounds.append("telephone")
        if turn.seat == self.seat:
            self.present(turn)
        else:
            self.handing = turn.seat
        return True

    def present(self, turn: Turn) -> None:
        """Open the card, council or dialog of one of the current player's turns. It is not put again today.

        A calendar's decision or card, and a war's question, is put until it is answered: it is too scarce to lose to a key press.
        """
        decision = self.schedule.decision_of(turn) if turn.kind == DECISION else None
        is_card = turn.kind == CARD and self.seen.calendar_cards.is_own(self.schedule.card_of(turn))
        if is_card or (decision is not None and decision.kind in CALENDAR_DECISIONS):
            self.stop_at_calendar()
            return
        if turn.kind in WAR_KINDS or (decision is not None and decision == self.seen.wars.appeal()):
            self.paused = True
            self.dialog = (WAR, (turn.kind, turn.subject) if decision is None else (decision.kind, decision.subject))
            return
        self.schedule.close(turn)
        if self.is_about_contingent(turn):
            self.dialog = ("decision", turn.subject)
        elif card := self.schedule.card_of(turn):
            self.asked_card = card
        elif turn.kind == VOTE:
            self.open("council", turn.subject)
        else:
            self.dialog = ("decision", turn.subject)

    def stop_at_calendar(self) -> None:
        """Pause, and show the calendar's screen in place of any panel."""
        self.paused = True
        self.leave()
        self.open(CALENDAR)

    def is_about_contingent(self, turn: Turn) -> bool:
        """Return whether a turn is a request for troops without a card of the scenario's own, and so gets the full dialog."""
        decision, cabinet = self.schedule.decision_of(turn) if turn.kind == DECISION else None, self.game.cabinets.get(turn.seat)
        if decision is None or decision.kind != "contribute":
            return False
        return cabinet is None or cabinet.card_about(decision) in ("", "asked-contribute")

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

    def answer_card(self, card: str, answer: str) -> bool:
        """Like `give`, for an answer to a card in hand. "" leaves the card to ministers."""
        cabinet = self.game.cabinets[str(self.seat)]
        refusal = cabinet.take(card, answer) if answer else cabinet.leave(card)
        if refusal is not None:
            self.tell(translate_refusal(refusal.text), "refusal")
            return False
        self.changed_at = self.app.now
        return True

    # -- time ---------------------------------------------------------------------------------------------------------
    def pass_time(self, seconds: float) -> None:
        """Advance the game by `seconds` of real time at the current speed, if the clock is running."""
        self.wait_for_autosave(patient=False)
        if not self.running or self.ask_next() or self.turn is not None:
            self.owed = 0.0
            return
        self.passed_at = self.app.now
        self.owed += min(seconds, 0.25) * DAYS_A_SECOND[self.speed] * (QUIETLY if self.is_quiet() else 1.0)
        days = int(self.owed)
        if days > 0:
            self.owed -= days
            self.go(min(self.game.day + days, self.counted_on()))

    def is_quiet(self) -> bool:
        """Return whether no human-led government has anything due in the coming days."""
        cabinets = [*self.game.cabinets.values()]
        found: bool = self.read("quiet", lambda: bool(cabinets) and all(is_quiet(cabinet) for cabinet in cabinets))
        return found

    def counted_on(self) -> int:
        """Return the day after the vote on the displayed motion, which the clock never skips, or else the end of the game."""
        if self.seen.calendar.exists and self.seen.calendar.stage == "crisis":
            return self.game.day + 1  # its last vote, or the arrival of allied troops, may be today
        rows = self.snapshot.world.proposals
        pending = [
            int(rows["deadline"][p]) + 1 for p in self.snapshot.open_rows("proposals") if int(rows["serial"][p]) == self.shown
        ]
        return max(self.game.day + 1, pending[0]) if pending and self.panel == "council" else self.game.last_day + 1

    def go(self, until: int, stop: bool = True) -> str:
        """Advance the game up to day `until`, or until a turn waits, and return why it stopped."""
        if self.ask_next():
            return AN_ANSWER
        stops = (*self.stops(), *([NO_LIFT] if self.seen.convoys.is_own else []))
        came = self.schedule.advance(until, stops if stop else ())
        if any(event.kind == NO_LIFT for event in came.events):
            self.offer_convoys()
        concerned = [ruling for ruling in came.rulings if ruling.organisation == self.focus]
        if came.why not in (AT_THE_DAY, AN_ANSWER):
            self.paused = True
        self.autosave_monthly()
        if came.why == AN_EVENT and came.events:
            last = next((event for event in reversed(came.events) if event.kind in self.stops()), came.events[-1])
            self.app.ui.sounds.append("drum" if last.lane == "crises" else "telephone")
        self.note(came.events, came.why == AN_EVENT)
        looked_at = {self.shown} if self.panel == "council" else set()
        if concerned:
            looked_at.update(vote.serial for vote in self.seen.wars.last_votes())
        counted = next((ruling for ruling in concerned if ruling.serial in looked_at | self.to_be_counted), None)
        if counted is not None:
            self.to_be_counted.discard(counted.serial)
            self.show_count(counted)
        if came.why not in (AT_THE_DAY, AN_ANSWER):
            return came.why
        return AN_ANSWER if counted is None and self.ask_next() else AT_THE_DAY

    def offer_convoys(self) -> None:
        """Pause at the convoy board if troops wait for the player's ships, before ministers take some from a supply line."""
        fleet = self.seen.convoys.fleet() if self.seen.convoys.is_own else None
        if fleet is not None and fleet.awaited > 0.0:
            self.paused = True
            self.open("convoys")

    def call_vote(self, serial: int) -> None:
        """Advance to the vote on a motion and show the count. Stops earlier if a player has a decision to make."""
        deadline = self.seen.council.pending()[serial].deadline.toordinal()
        self.open("council", serial)
        self.schedule.close(Turn(self.seat or "", VOTE, serial), deadline)
        while self.game.day <= deadline and serial in self.motions() and not self.game.is_over:
            turn = self.turn
            if turn is not None:
                self.to_be_counted.add(serial)
                if not self.ask_next():
                    self.leave()
                    self.paused = turn.kind == HAND
                    first = translate("Your orders for the fight come first. Then the ballots are counted.")
                    cards = translate("This month's cards come first. Then the ballots are counted.")
                    self.tell(cards if self.paused else first)
                return
            came = self.schedule.advance(self.game.day + 1)
            ruling = next((one for one in came.rulings if one.serial == serial), None)
            if ruling is not None:
                self.show_count(ruling)
                return
            if came.why == "fault":
                return

    def show_count(self, ruling: RulingView) -> None:
        """Show a vote being counted."""
        self.count, self.count_since = ruling, self.app.now
        self.messages.clear()  # they would reveal the result before the count
        self.paused = True

    def events(self) -> list[ChronicleEvent]:
        """What has happened so far. While a vote is counted, its day is left out, which would reveal the result."""
        events, count = super().events(), self.count
        return events if count is None else [event for event in events if event.day < count.day]

    def open_next_decision(self) -> None:
        """Open the panel or dialog of the decision that is due first."""
        if self.asked_first() == self.seat and self.ask_next():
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
        if self.asked_first() == state or (self.game.cabinet is None and self.waiting()):
            self.open_next_decision()

    def quit(self) -> None:
        """Finish the autosave and stop the background threads."""
        self.wait_for_autosave()
        self.background.close()
        self.game.close()
