"""What the screens add to a seat's view (`GameQueries.seen`): display names, and when slow queries are computed."""

from collections.abc import Callable
from datetime import date
from typing import TYPE_CHECKING, Any, TypeVar

import numpy as np

from sim.game.core.scripted_crises import plain_title
from sim.game.core.snapshot import Snapshot
from sim.game.session import Game
from sim.game.view.motions import MotionReading
from sim.game.view.seat import SeatView
from sim.game.view.slow_query import SlowQuery
from sim.gui.background import BackgroundQueries
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.place_names import localised_name, translated
from sim.rules.orders.prices import free_influence, free_money
from sim.scenario.models.capitals import capital_on
from sim.scenario.start_dates import day_of_beginning
from sim.utils.countries.flags import flag_code

if TYPE_CHECKING:
    from sim.gui.app import App
    from sim.rules.orders.dispatch import OpenDecision

T = TypeVar("T")


def to_come(name: str, day: date | None) -> str:
    """Return the message for something that does not exist yet."""
    if day is None:
        return translate("{name} does not exist yet", name=name)
    return translate("{name} is founded on {day}", name=name, day=format_day(day))


class GameQueries:
    """A game from the point of view of the current player."""

    version = 0
    """Incremented when displayed state other than the world state changes."""

    def __init__(self, app: "App", game: Game) -> None:
        self.app = app
        self.game = game
        game.speak(translated(game.beginning.names))
        self.seat: str | None = game.seats.people[0] if game.seats.people else None
        self.background = BackgroundQueries()

    @property
    def seen(self) -> SeatView:
        """What the current player may know."""
        return SeatView(self.game, self.seat)

    def latest(self, query: SlowQuery[T]) -> T | None:
        """Return a slow query's newest value without waiting, or None before the first.

        The value of the present position is computed in the background, and `stamp` changes when it arrives.
        """
        return self.background.latest(query, at_once=self.app.waits_for_queries)

    # -- names --------------------------------------------------------------------------------------------------------
    @property
    def snapshot(self) -> Snapshot:
        """Today's snapshot of the world state."""
        return self.game.snapshot

    @property
    def focus(self) -> str:
        """The id of the organisation in focus."""
        return self.game.names.organisations[self.snapshot.focus]

    def state_name(self, code: str | None) -> str:
        """Return a state's display name, or an empty string for None."""
        return self.game.names.text("states", self.game.names.state(code)) if code else ""

    def organisation_name(self, code: str) -> str:
        """Return an organisation's display name."""
        return self.game.names.text("organisations", self.game.names.organisation(code))

    def council_label(self, code: str, day: int) -> str:
        """Return the short name that an organisation had on a day, without an article."""
        return self.game.names.called(self.game.names.organisation(code), day).removeprefix("the ")

    def flag(self, code: str | None) -> str:
        """The flag of a state."""
        return flag_code(code, self.game.names.words("flags", code), self.game.today) if code else ""

    def code(self, place: int) -> str | None:
        """Return the id of the state at an index, or None for a negative index."""
        return self.game.names.states[int(place)] if place >= 0 else None

    def absent(self, code: str | None) -> str:
        """Return a message that a state has ended or does not exist yet, with the day if known. Empty if it exists or is None."""
        if code is None or code not in self.yet_to_come:
            return ""
        if self.snapshot.state("ended", code):
            name, heir = self.state_name(code), self.state_name(self.code(int(self.snapshot.state("heir", code))))
            day = format_day(date.fromordinal(int(self.snapshot.state("ended_on", code))))
            if heir:
                return translate("{name} ceased to exist on {day}; its land passed to {heir}", name=name, day=day, heir=heir)
            return translate("{name} ceased to exist on {day}", name=name, day=day)
        return to_come(self.state_name(code), day_of_beginning(self.game.scenario, code))

    @property
    def yet_to_come(self) -> frozenset[str]:
        """The states that do not exist today: those that appear later, and those that have ended."""
        names, present = self.game.names.states, self.snapshot.world.states["present"]
        found: frozenset[str] = self.read("absent", lambda: frozenset(names[p] for p in np.flatnonzero(present == 0)))
        return found

    # -- cached queries --
    def stamp(self) -> tuple[Any, ...]:
        """Return a key that changes with anything that a panel may show: the view, the position and the forecasts."""
        game = self.game
        progress = tuple((round(ticket.progress, 1), ticket.is_done) for ticket in game.foresight.forecaster.tickets)
        return (self.version, game.revision, game.branch.name, progress, self.background.arrivals)

    def read(self, key: Any, make: Callable[[], Any]) -> Any:
        """Return `make()`, stored in the game's cache under `key` for this window and player."""
        return self.game.cached((self, self.seat, key), make)

    def motions(self) -> list[int]:
        """The serials of the pending motions, the next to be decided first."""

        def by_deadline() -> list[int]:
            pending = self.seen.council.pending()
            return sorted(pending, key=lambda serial: pending[serial].deadline)

        return self.read("motions", by_deadline)

    def _aims(self, serial: int) -> np.ndarray | None:
        query = self.seen.council.aims(serial)
        return self.latest(query) if self.game.undecided else query.result()

    def motion(self, serial: int) -> MotionReading:
        """Return a pending motion as it stands, so that the player's own vote or deal shows without delay."""
        return self.seen.council.motion_given(serial, self._aims(serial))

    def waiting(self) -> "list[OpenDecision]":
        """Return the open decisions of the current player, soonest first. An observer has none."""
        return self.read("waiting", lambda: self.game.waiting(self.seat) if self.seat else [])

    def free(self) -> tuple[float, float]:
        """Return the influence points and million USD that the player has left after today's orders."""
        game = self.game
        place = game.names.state(self.seat)
        found: tuple[float, float] = self.read(
            ("free", self.seat),
            lambda: (free_influence(game.space, game.setting, place), free_money(game.space, game.setting, place)),
        )
        return found

    def capital(self, state: str) -> str:
        """Return the name of a state's capital, used to refer to its government."""
        return localised_name(capital_on(self.game.scenario, state, self.game.today).name)

    def outbreak_of(self, serial: int) -> int | None:
        """Return the day on which a crisis began, or None if it is neither open nor in this game's log."""
        crises = self.snapshot.world.crises[self.snapshot.open_rows("crises")]
        logged = (one.day for one in self.game.events if (one.kind, one.subject) == ("crisis opened", serial))
        return next(logged, next(iter(crises["opened"][crises["serial"] == serial].tolist()), None))

    def crisis_title(self, place: int) -> str:
        """Return the title of a crisis: its event's title, the two states that fight, or its kind and target."""
        row = self.snapshot.world.crises[place]
        names, parts = self.game.names, (int(row[field]) for field in ("kind", "target", "aggressor"))
        return names.title(int(row["event"])) or plain_title(names, *parts)
