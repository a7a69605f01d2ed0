"""Trigger game sounds from changes since the last frame, so that the simulation and panels need not know about sound."""

import numpy as np

from sim.gui.kit.core import Ui
from sim.gui.view_state import View
from sim.vocab import theatre as words

HEARD = {
    "crisis opened": "drum",
    "force mobilised": "engines",
    "force arrived": "engines",
}
"""Sounds for events that involve the player's state, by event kind."""
BETWEEN = 1.5
"""Minimum seconds between event sounds, so that most events are silent at high speed."""
SEASON = 3
"""Months of a season; the first begins in December."""


class SoundTriggers:
    """Tracks the previous frame's state to detect changes that make a sound."""

    def __init__(self, view: View) -> None:
        self.view = view
        self.events = view.game.seen_events
        self.season = self.season_now()
        self.places: dict[tuple[int, int], int] = {}
        self.last = -BETWEEN

    def season_now(self) -> int:
        """Return the running number of the current season."""
        today = self.view.game.today
        return (12 * today.year + today.month) // SEASON

    def listen(self, ui: Ui) -> None:
        """Queue this frame's sounds. Of several event sounds, only the last is played."""
        game = self.view.game
        if game.seen_events == self.events:
            return
        new = game.events[self.events :] if game.seen_events > self.events else []
        self.events = game.seen_events
        season, self.season = self.season, self.season_now()
        told = ["season"] if game.cabinets and new and season != self.season else []
        told += [HEARD[event.kind] for event in new if event.kind in HEARD and self.view.seat in event.states]
        told += self.ground()
        if told and new and ui.instant - self.last >= BETWEEN:
            self.last = ui.instant
            ui.sounds.append(told[-1])

    def ground(self) -> list[str]:
        """Return a sound for each location in the player's crises that changed hands."""
        world, seat = self.view.game.space.world, self.view.seat
        state = self.view.game.names.state(seat) if seat else -1
        found: dict[tuple[int, int], int] = {}
        for row in np.flatnonzero((world.theatres["crisis"] > 0) & (world.theatre_sides["state"][:, words.HOLDER] == state)):
            for place in np.flatnonzero(world.theatre_places["worth"][row] > 0.0):
                found[int(world.theatres["crisis"][row]), int(place)] = int(world.theatre_places["status"][row, place])
        before, self.places = self.places, found
        changed = [status for place, status in found.items() if before.get(place, status) != status]
        return ["lost" if status == words.LOST else "held" for status in changed if status != words.CONTESTED]
