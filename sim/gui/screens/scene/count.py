"""A vote of a game in the council scene, which the player may hurry and then leaves."""

from functools import partial

from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_citation
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.kit.widgets import button
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.drawing import EDGE, CouncilScene, Moment, ballot_seconds, draw_header
from sim.gui.screens.scene.roll_call import roll_call_stage, sequel_words
from sim.gui.screens.scene.stage import Block, Stage
from sim.gui.view_state import View
from sim.report.ruling_view import RulingView
from sim.scenario.models.name_index import ITS_OWN_RULES
from sim.vocab import kinds

FOOT, HASTE = 72.0, 1.6
"""The height of the button's row, and how much faster than for a spectator the members are called."""


def stage_of(view: View, ruling: RulingView, palette: str) -> Stage:
    """Return the stage of a vote that has just been held in a game."""
    game, names = view.game, view.game.names
    council, target = names.organisation(ruling.organisation), names.state(ruling.target)
    chamber = Chamber(
        game.scenario, names, game.space.fork(), game.setting, council, lambda state: game.leader_name(names.states[state])
    )
    row = next((one.ruling for one in reversed(game.branch.rulings) if one.ruling.serial == ruling.serial), None)
    kind, enemy = (kinds.NO_CRISIS, -1) if row is None else (int(row.crisis_kind), int(row.aggressor))
    spots = chamber.spots_of(ruling.crisis, target, enemy, kind) if ruling.crisis and target >= 0 else ()
    shown = chamber.map_of([spots[0].at], palette, target, enemy) if spots else chamber.alliance_map(palette)
    return roll_call_stage(chamber, ruling, shown, spots, Block(translate("What follows"), detail=sequel_words(names, ruling)))


class CountScene:
    """Shows `View.count`."""

    def __init__(self, view: View) -> None:
        self.view, self._scene = view, CouncilScene(view.app.waits_for_queries)
        self._has_rung = False

    def close(self) -> None:
        """Stop the map's thread."""
        self._scene.close()

    def draw(self, ui: Ui, ruling: RulingView) -> None:
        """Draw the vote. Enter shows all ballots; once they are shown, Enter or Esc ends the scene."""
        view, palette = self.view, ui.theme.palette_name
        if not view.app.is_filled:  # the scale changes with the next frame
            ui.fill(ui.screen, NIGHT)
            ui.layers.is_coming = True
            return
        stage = view.read(("count", ruling.serial, palette), partial(stage_of, view, ruling, palette))
        steps = len(stage.call_order) + 1
        called = (
            steps
            if ui.theme.reduced_motion
            else min(steps, int(HASTE * (view.app.now - view.count_since) / ballot_seconds(stage)))
        )
        if called == steps and not self._has_rung:
            ui.sounds.append("passed" if ruling.passed else "failed")
        self._has_rung = called == steps
        with ui.modal():
            self._scene.draw(ui, stage, Moment(called), FOOT)
            article = translate_citation(ruling.article) if ruling.article != ITS_OWN_RULES else ""
            draw_header(ui, format_day(ruling.day), article, ui.screen.w / 2)
            box = Box(ui.screen.w - EDGE - 240.0, ui.screen.h - 60.0, 240.0, 46.0)
            if called < steps:
                if button(ui, "count.all", box, translate("Show all ballots"), "fast-forward", default=True, size=16):
                    view.count_since = -1e9
            elif button(
                ui, "count.on", box, translate("Continue"), "arrow-right", primary=True, default=True, size=16
            ) or ui.take("escape"):
                self._leave(ruling)

    def _leave(self, ruling: RulingView) -> None:
        view = self.view
        view.count, self._has_rung = None, False
        if (view.panel, view.shown) == ("council", ruling.serial):
            view.close()  # the motion is gone, so return to the previous panel
        if view.game.cabinet is not None and not view.panel:
            view.paused = False  # the game was paused only for the vote
