"""The buttons around the scene: rows of them at its foot, and icons in the header's corner."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button
from sim.gui.screens.scene.drawing import EDGE

GAP = 8.0


class Control(NamedTuple):
    """A button, with what it does. `key` presses it too."""

    id: str
    label: str
    icon: str
    act: Callable[[], object]
    key: str
    hint: str = ""


def width_of(ui: Ui, *controls: Control) -> float:
    """Return the room that some controls take in a row, with the gap after each."""
    return sum((ui.text_width(control.label, 16, "bold") + 50.0 if control.label else 46.0) + GAP for control in controls)


def draw_row(
    ui: Ui, screen: str, row: Box, left: Sequence[Control], right: Sequence[Control], primary: str = "", on: str = "",
    is_quiet: bool = False,
) -> None:  # fmt: skip
    """Draw controls at both ends of a row, and carry out the one that is pressed.

    Args:
        screen: The prefix of their widgets' ids.
        primary, on: The ids of the control that Enter presses, and of the one that is switched on.
    """
    for x, controls in ((row.x, left), (row.right + GAP - width_of(ui, *right), right)):
        for control in controls:
            box = row._replace(x=x, w=width_of(ui, control) - GAP)
            _draw_control(ui, screen, control, box, control.id == primary, control.id == on, is_quiet)
            x = box.right + GAP


def draw_corner(ui: Ui, screen: str, controls: Sequence[Control]) -> None:
    """Draw controls without labels at the right of the header."""
    draw_row(ui, screen, Box(0.0, 8.0, ui.screen.w - EDGE + GAP, 40.0), (), controls, is_quiet=True)


def _draw_control(ui: Ui, screen: str, control: Control, box: Box, is_primary: bool, is_on: bool, is_quiet: bool) -> None:
    key, note = ui.keymap.label(control.key) if control.key else "", control.hint if control.label else ""
    tip = Tip(control.label or control.hint, key, note=note)
    is_pressed = button(
        ui, f"{screen}.{control.id}", box, control.label, control.icon, primary=is_primary, default=is_primary, on=is_on,
        quiet=is_quiet, size=16, tell=(lambda: tip) if control.hint or (control.key and not is_primary) else None,
    )  # fmt: skip
    if is_pressed or (control.key and ui.take(control.key)):
        control.act()
