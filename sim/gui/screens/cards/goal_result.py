"""The scene shown when a goal is decided: whether it was reached, the fact that it asked for, and the author's text."""

from sim.game.cards.cabinet import Cabinet
from sim.game.core.goals import Goal
from sim.game.view.situation import describe_condition, describe_result, goal_text
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.screens.common.war_text import meanwhile_words
from sim.gui.view_state import View

NAME = "aim"
"""The dialog's name."""


def fallen_due(cabinet: Cabinet) -> list[Goal]:
    """Return the goals that were decided in the month before this one."""
    ledger = cabinet.ledger
    if len(ledger.past) < 2:
        return []
    names = {one.aim for one in ledger.reached if ledger.past[-2][0] <= one.day < ledger.past[-1][0]}
    return [goal for goal in cabinet.game.goals(cabinet.state) if goal.name in names] if names else []


def aim_dialog(ui: Ui, view: View, goal: Goal) -> None:
    """Draw the goal scene. Enter, Space or Esc closes it."""
    cabinet = view.game.cabinet
    if cabinet is None:
        view.dialog = None
        return
    c, won = ui.colours, goal.is_won
    hue = c.gold if won else c.danger
    with ui.modal():
        ui.block(f"{NAME}.veil", ui.screen)
        ui.fill(ui.screen, (4, 8, 14, 170))
        box = centred(ui.screen.inset(10), 780, 446)
        ui.panel(box, 10, 255, hue)
        scene = Box(box.x + 1, box.y + 1, box.w - 2, 170)
        draw_scene(ui, bookmark_scene(view.game.scenario, cabinet.bookmark, cabinet.state), scene, 10, 0.7)
        middle = box.x + box.w / 2
        ui.circle(middle, box.y + 150, 46, mix_colours(c.panel, hue, 0.2))
        ui.circle(middle, box.y + 150, 46, hue, 2.6)
        ui.icon("star" if won else "x", middle, box.y + 150, 44, hue, centre=True)
        due = format_day(goal.decided or goal.day)
        heading = translate("Reached on {day}", day=due) if won else translate("Missed on {day}", day=due)
        ui.text(middle, box.y + 206, heading, 15, hue, "medium", "middle")
        names = view.game.names
        title = goal_text(names, goal, goal.title) if won else describe_result(names, goal)  # alone, a title reads like news
        ui.text(middle, box.y + 226, title, ui.fitting(title, 34, box.w - 60, "bold"), c.text, "bold", "middle", most=box.w - 60)
        words = goal_text(names, goal, goal.won if won else goal.lost)
        for place, line in enumerate(ui.lines_of(words, box.w - 120, 18)[:2]):
            ui.text(middle, box.y + 278 + 25 * place, line, 18, c.text, align="middle")
        fact = translate("The goal: {fact}", fact=describe_condition(names, goal))
        ui.text(middle, box.y + 330, fact, ui.fitting(fact, 14, box.w - 60, least=11), c.second, align="middle", most=box.w - 60)
        ui.text(middle, box.y + 352, meanwhile_words(cabinet), 15, c.bad, align="middle", most=box.w - 60)
        pressed = button(ui, f"{NAME}.on", Box(middle - 110, box.bottom - 62, 220, 46), translate("Continue"), "arrow-right",
                         primary=True,
                         default=True, size=16)  # fmt: skip
        if pressed or ui.take("escape") or ui.take("space"):
            view.dialog = None
