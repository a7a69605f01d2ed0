"""The bar that takes the place of the orders while the player watches a fight that the General Staff commands."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.widgets import button
from sim.gui.portrait_choice import local_face
from sim.gui.screens.battle.protocols import BattleControls
from sim.gui.screens.battle.state import BattleView


def staff_bar(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the orders given to the staff, and the buttons that take command, leave for the map and run the clock."""
    c, view, inner = ui.colours, operations.view, box.inset(14, 12)
    ui.panel(box)
    ui.block("operations.orders", box)
    draw_face(
        ui, local_face(view.game.scenario, "commander", front.state), c.gold, inner.x, inner.y, inner.h, view.flag(front.state)
    )
    wide = min(620.0, inner.w * 0.52)
    command, leave, clock = Box(inner.right - wide, inner.centre[1] - 21, wide, 42).columns(3, 8)
    x, room = inner.x + inner.h + 14, inner.w - wide - inner.h - 28
    title = translate("The General Staff commands this fight.")
    ui.text(x, inner.y + 2, title, ui.fitting(title, 17, room, "bold"), c.text, "bold", most=room)
    note = translate("Your terms have not been accepted yet.") if front.is_suing else translate("Time stops when you are needed.")
    ui.text(x, inner.y + 28, note, 14, c.gold if front.is_suing else c.second, most=room)
    if button(ui, "operations.command", command, translate("Take command"), size=14):
        operations.take_command()
    if button(ui, "operations.leave", leave, translate("Back to the map"), size=14):
        view.leave()
    label, icon = (translate("Go on"), "play") if view.paused else (translate("Pause"), "pause")
    if button(ui, "operations.clock", clock, label, icon, primary=view.paused, size=15):
        view.paused = not view.paused
