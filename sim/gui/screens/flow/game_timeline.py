"""The scene's timeline on the full map: the grave crises of a game's branch, each of which leads to its day."""

from functools import partial

from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.watch.played import PlayedStory
from sim.game.watch.story import Morning, is_grave
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.map.worker import Worker, raise_if_cancelled
from sim.gui.screens.watch.timeline import Stop, draw_timeline, stops_of
from sim.gui.view_state import View
from sim.narration.crises import CrisisRecord
from sim.rules.vocab import kinds

MANY_DEAD = 1000.0
"""The deaths that make a crisis grave, however slight it was at its outbreak."""


class _TimelineStory(PlayedStory):
    """A story that can be cancelled, with every grave crisis of a player or a signatory, even before the treaty takes effect."""

    def _is_shown(self, episode: CrisisRecord) -> bool:
        return ((is_grave(episode) or episode.dead >= MANY_DEAD) and self._is_near(episode)) or super()._is_shown(episode)

    def _is_near(self, episode: CrisisRecord) -> bool:
        world, enemy = self.morning(episode.day).space.world, int(episode.opening["whom"])
        if world.states["played"][episode.target] or (enemy >= 0 and world.states["played"][enemy]):
            return True
        return world.seats["status"][self.focus, episode.target] in (*kinds.BELONGING, kinds.SIGNATORY)

    def morning(self, day: int) -> Morning:
        raise_if_cancelled()
        return super().morning(day)


class Timeline:
    """The crises up to the branch's latest day. A thread finds them, and `stops` is None until it first has."""

    def __init__(self, view: View) -> None:
        self.view, self._worker = view, Worker("queries: timeline")
        self.stops: tuple[Stop, ...] | None = None
        self._asked_for: object = None
        self._story: tuple[int, PlayedStory] | None = None
        """The last story with its branch, so that no day is simulated again twice."""

    def close(self) -> None:
        """Stop the thread."""
        self._worker.close()

    def follow(self, is_patient: bool) -> None:
        """Look for the crises again if the branch has changed. With `is_patient`, wait for them."""
        game = self.view.game
        if (key := (game.branch.number, len(game.branch.events), game.names.language)) != self._asked_for:
            self._asked_for = key
            self._worker.want(partial(self._find_stops, copy_of(game)))
        if (found := self._worker.finish() if is_patient else self._worker.take()) is not None:
            self.stops = found

    def _find_stops(self, copy: Game) -> tuple[Stop, ...]:
        branch = copy.branch.number
        if copy.is_past:
            copy.switch(branch)
        earlier = self._story[1] if self._story is not None and self._story[0] == branch else None
        self._story = branch, _TimelineStory(copy, copy.first_day, earlier)
        return stops_of(self._story[1])

    def draw(self, ui: Ui, box: Box) -> None:
        """Draw the timeline. Pressing a crisis shows its scene if it is open today, and else goes to its outbreak."""
        view, stops = self.view, self.stops
        ui.block("timeline", box)
        if not stops:
            ui.panel(box, 10)
            ui.middle_text(
                box, "…" if stops is None else translate("No grave crisis in the alliance so far"), 15, ui.colours.second
            )
            return
        under_way = view.snapshot.world.crises["serial"][view.snapshot.open_rows("crises")]
        present = sum(stop.day < view.game.day for stop in stops) - 1
        if (pressed := draw_timeline(ui, box, stops, present, stops[present].serial not in under_way)) is not None:
            stop = stops[pressed]
            if stop.serial in under_way:
                view.open("crisis", stop.serial)
            else:
                view.visit(max(view.game.first_day, stop.day + 1))
            view.wish_centre = stop.code
