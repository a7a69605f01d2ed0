"""State shared by a game's screens: the current player, the open panel and dialog, and who is asked."""

from typing import TYPE_CHECKING, Any

from sim.game.session import Game
from sim.game.turns.questions import VOTE, Turn
from sim.game.turns.schedule import Schedule
from sim.game.view.campaign import Campaign
from sim.gui.date_format import translate_refusal
from sim.gui.i18n import translate
from sim.gui.view_saving import SavingState
from sim.rules.orders.order import Order

if TYPE_CHECKING:
    from sim.gui.app import App


class View(SavingState):
    """Extends `SavingState` with the open panels and dialogs and with the way through time."""

    SHOWS = frozenset(("seat", "panel", "shown", "dialog", "hidden", "handing"))
    """Attributes whose changes require a redraw."""

    def __setattr__(self, name: str, value: Any) -> None:
        """Set an attribute, incrementing `version` if a displayed one changes."""
        if name in self.SHOWS and (name not in self.__dict__ or self.__dict__[name] != value):
            self.__dict__["version"] = self.version + 1
        super().__setattr__(name, value)

    def __init__(self, app: "App", game: Game) -> None:
        super().__init__(app, game)
        if (seat := game.notes.get("seat")) in game.seats.people:  # whoever was at the screen when it was saved
            self.seat = game.at_table = str(seat)
        self.panel = ""
        self.shown: Any = None
        self.back: list[tuple[str, Any]] = []
        self.dialog: Any = None
        self.hidden = False
        self.handing: str | None = None
        self.wish_centre: str | None = None
        self.asked: Turn | None = None
        """The turn, or the motion, for which the map is to give way to the council scene."""
        self.schedule = Schedule(game)
        """Decides who is asked what, and when."""

    # -- panels -------------------------------------------------------------------------------------------------------
    def open(self, panel: str, shown: Any = None) -> None:
        """Open a panel, pushing the current one onto the back stack."""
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
        self.panel, self.shown = "", None
        self.back.clear()

    # -- turns --------------------------------------------------------------------------------------------------------

    def follow_settings(self) -> None:
        """Ask at every turn of a fight if the player wants that, and otherwise at its turning points."""
        self.schedule.wars.asks_every_turn = self.app.settings.nightly_orders

    def present(self, turn: Turn) -> None:
        """Ask for the council scene with one of the current player's decisions or votes, even if it is not due."""
        self.asked = self.schedule.early = turn

    def show_motion(self, serial: int) -> None:
        """Ask for the council scene with a pending motion."""
        self.present(Turn(self.seat or "", VOTE, serial))

    def show_force(self, serial: int) -> None:
        """Ask for the scene of the crisis to which a force was sent, or else open its host's panel."""
        forces = self.snapshot.world.deployments
        crisis, host = forces[["crisis", "host"]][forces["serial"] == serial][0].tolist()
        self.open(*(("crisis", crisis) if self.outbreak_of(crisis) else ("state", self.code(host))))

    # -- acting -------------------------------------------------------------------------------------------------------
    def give(self, order: Order) -> bool:
        """Give an order and return whether it was accepted. A refusal is shown with its charter article."""
        branch = self.game.branch.number
        refusal = self.game.give(order)
        if refusal is not None:
            self.tell(translate_refusal(refusal.text), "refusal")
            return False
        if self.game.branch.number != branch:
            self.tell(translate("You changed the past: this is now {name}.", name=self.game.branch.name), "info")
        return True

    @property
    def gives_orders(self) -> bool:
        """Whether somebody plays, and may take initiatives. In a campaign of reforms, only summits and appeals decide."""
        return self.seat is not None and not Campaign(self.game, self.seat).exists

    # -- time ---------------------------------------------------------------------------------------------------------

    @property
    def stops_monthly(self) -> bool:
        """Whether the scene stops on the first of each month, even if it has nothing to ask. A save keeps it."""
        return bool(self.game.notes.get("stops_monthly"))

    @stops_monthly.setter
    def stops_monthly(self, value: bool) -> None:
        self.game.notes["stops_monthly"] = value

    def step(self, until: int, stop_for: tuple[str, ...] = ()) -> None:
        """Go forward to a day, or past an event of the kinds `stop_for`. A player gets no further than the present."""
        game = self.game
        if not self.seat:
            game.pass_time(until, stop_for, answers=False)
        elif game.is_past:
            game.pass_time(min(until, game.branch.tip_day), stop_for, answers=False)
            if game.day == game.branch.tip_day:
                game.give_again()

    def visit(self, day: int) -> None:
        """Rewind to an earlier day of this branch."""
        self.asked = None
        try:
            self.game.rewind(day)
        except ValueError as error:
            self.tell(str(error), "refusal")

    def go_over(self, branch: int) -> None:
        """Go to the latest day of another branch."""
        self.game.switch(branch)
        self.tell(translate("This is {name}.", name=self.game.branch.name))

    def take_seat(self, state: str) -> None:
        """Switch to another hot-seat player."""
        self.seat, self.handing, self.game.at_table = state, None, state
        self.game.notes["seat"] = state
        self.leave()
        self.dialog = None
        self.messages.clear()
        for typed in ("history.words", "history.date", "save.words"):
            self.app.ui.memory.pop(typed, None)

    def quit(self) -> None:
        """Finish the autosave and stop the background threads."""
        self.wait_for_autosave()
        self.background.close()
        self.game.close()
