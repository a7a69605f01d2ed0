"""The game screen's shortcuts: the keys of the clock, and the buttons that open the main panels."""

from collections.abc import Callable
from functools import partial

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button
from sim.gui.view_state import View

SPEEDS = 5
OPENINGS = (
    ("council", "gavel", "council", "Council"),
    ("diplomacy", "handshake", "diplomacy", "Diplomacy"),
    ("state", "flag", "state", "State"),
    ("actions", "scroll-text", "actions", "Orders"),
    ("organisation", "shield", "organisation_panel", "Organisation"),
    ("votes", "vote", "votes", "Voting history"),
    ("tree", "git-branch", "timeline_tree", "Timeline branches"),
)
"""Each main panel with its icon, the action of its key, and its name."""


def draw_shortcuts(ui: Ui, view: View, edge: Box, show: Callable[[str], None]) -> None:
    """Draw the buttons of the main panels in a column, and call `show` with the panel of one that is pressed."""
    for place, (panel, icon, action, name) in enumerate(OPENINGS):
        if panel in ("actions", "diplomacy") and view.seat is None:
            continue
        box = Box(edge.x, edge.y + place * 48, 42, 42)
        ui.panel(box, 8, 225)
        if button(ui, f"open.{panel}", box, quiet=True, tell=partial(Tip, translate(name), ui.hint(action))):
            show(panel)
        ui.icon(icon, box.x + 21, box.y + 15, 17, ui.colours.text, centre=True)
        ui.text(box.x + 21, box.y + 24, ui.hint(action), 13, ui.colours.third, align="middle")


def clock_keys(ui: Ui, view: View) -> None:
    """Handle the keys that pause, set the speed or take a step."""
    if ui.action("pause"):
        view.paused = not view.paused
    for number in range(1, SPEEDS + 1):
        if ui.action(f"speed_{number}"):
            view.speed, view.paused = number, False
    if ui.action("slower"):
        view.speed = max(1, view.speed - 1)
    if ui.action("faster"):
        view.speed = min(SPEEDS, view.speed + 1)
    if ui.action("step_day"):
        view.paused = True
        view.go(view.game.day + 1)
    if ui.action("step_event"):
        view.paused = True
        go_to_next_event(view)


def go_to_next_event(view: View) -> None:
    """Advance to the next day with a non-routine event."""
    for _ in range(400):
        before = len(view.game.events)
        why = view.go(view.game.day + 1, stop=False)
        if why != "day" or any(not event.is_quiet for event in view.game.events[before:]):
            return
