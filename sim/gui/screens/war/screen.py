"""Shows the scene of a war that is due in place of the map, and returns to the fight afterwards."""

from functools import partial

from sim.gui.kit.core import Ui
from sim.gui.screens.battle.screen import PANEL, Operations, can_lead
from sim.gui.screens.summit.board import read_board
from sim.gui.screens.war.last_vote import LastVote
from sim.gui.screens.war.question import WarQuestion
from sim.gui.screens.war.relief import ReliefScene
from sim.gui.view_state import WAR, View


class WarScreen:
    """Presents `view.dialog` if it is a war's question, and `view.count` if it is a vote in a calendar's crisis or its sequel.

    Attributes:
        relief: The scene that follows a vote for troops, from the day of its turning point until it has been read.
        heard: The branch, the number of events and the day at which `listen` last looked.
        was_in_crisis: Whether the calendar's crisis was under way then. One that the window never showed gets no scene.
    """

    def __init__(self, view: View, operations: Operations) -> None:
        """Begin with no scene."""
        self.view, self.operations = view, operations
        self.scene: LastVote | WarQuestion | None = None
        self.relief: ReliefScene | None = None
        self.heard = (view.game.branch.number, view.game.seen_events, view.game.day)
        self.was_in_crisis = False

    def listen(self, ui: Ui) -> None:
        """Begin the scene of the allied troops when the days that have just passed include its turning point."""
        view, game = self.view, self.view.game
        (branch, events, day), self.heard = self.heard, (game.branch.number, game.seen_events, game.day)
        is_same_history = branch == game.branch.number and not game.is_past
        if not is_same_history or (self.relief is not None and self.relief.is_closed):
            self.relief = None
        has_news = is_same_history and self.was_in_crisis and events < game.seen_events
        self.was_in_crisis = view.seen.calendar.stage == "crisis"
        if has_news and (point := view.seen.relief.turning_point()) and point.day >= day:
            self.relief = ReliefScene(view, point, ui.instant)
        if self.relief is not None and view.count is None:
            view.show_count(self.relief.ruling)
            ui.sounds.append("held" if self.relief.is_good else "lost")
            self.scene, ui.focus = self.relief, None

    def tend(self, ui: Ui) -> None:
        """End a scene that the player has left, and begin the one that is due."""
        view, scene = self.view, self.scene
        if isinstance(scene, LastVote) and scene.is_closed:
            view.count = None
            later = [vote for vote in view.seen.wars.last_votes() if vote.serial > scene.ruling.serial]
            if later and not isinstance(scene, ReliefScene):  # it was held on the same day
                view.show_count(later[0])
            elif self.relief is None or self.relief.is_closed:
                self.go_on(scene.ruling.crisis)
        elif isinstance(scene, WarQuestion) and (scene.left_for or not scene.answers):
            view.dialog = None
            if scene.left_for == "answer":
                self.go_on(scene.crisis)
            elif scene.left_for == "command":
                view.open(PANEL, scene.crisis)
        scene, self.scene = self.scene, None
        if view.count is not None:
            if isinstance(scene, LastVote) and scene.ruling is view.count:
                self.scene = scene
            elif view.count in view.seen.wars.last_votes():
                self.scene = LastVote(view, view.count, ui.instant)
        elif view.dialog is not None and view.dialog[0] == WAR:
            is_same = isinstance(scene, WarQuestion) and (scene.topic, scene.crisis) == view.dialog[1] and not scene.left_for
            self.scene = scene if is_same else WarQuestion(view, *view.dialog[1])
        if self.scene is not scene:
            ui.focus = None

    def go_on(self, crisis: int) -> None:
        """Put the day's next question, or else let time run while the player watches the fight."""
        view = self.view
        if view.game.is_over or view.ask_next():
            return
        view.paused = False
        if can_lead(view, crisis) and view.schedule.is_with_staff(str(view.seat), crisis):
            self.operations.watch(crisis)

    def draw(self, ui: Ui) -> None:
        """Draw the scene."""
        view, scene = self.view, self.scene
        read = partial(view.read, ("board", view.tick(), view.running), partial(read_board, view))
        if isinstance(scene, LastVote):
            scene.draw(ui, read())
        elif scene is not None:
            scene.draw(ui, read() if view.seen.wars.is_announced(scene.crisis) else None)
