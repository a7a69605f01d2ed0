"""The steps from an appeal to allied troops, and how far the player has come."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.screens.summit.canvas import Canvas

STEP_WORDS = {"appeal": "Your appeal", "ruling": "The ruling", "troops": "The vote on troops", "arrival": "Troops arrive"}
WIDTH = 540.0


def draw_progress(canvas: Canvas, box: Box, step: str, hue: str, has_ruling: bool) -> None:
    """Draw the steps, with the present one in the colour named `hue`. The ruling is left out if none was needed."""
    c, steps = canvas.colours, [name for name in STEP_WORDS if has_ruling or name != "ruling"]
    canvas.box(box, c.panel, 8, c.line)
    y, reached = box.centre[1] - 14, steps.index(step)
    for index, (name, cell) in enumerate(zip(steps, box.inset(6, 0).columns(len(steps), 0), strict=True)):
        x, is_ahead = cell.centre[0], index > reached
        colour = c.third if is_ahead else c.good if index < reached else getattr(c, hue)
        if index:
            canvas.fill(Box(x - cell.w + 26, y - 1.5, cell.w - 52, 3), c.line if is_ahead else c.good)
        canvas.disc(x, y, 22 if name == step else 17, colour, 2 if is_ahead else 0)
        canvas.text(Box(x - 15, y - 15, 30, 30), str(index + 1), 20, colour if is_ahead else c.bar, "bold", "middle")
        canvas.text(cell._replace(y=y + 28, h=20), translate(STEP_WORDS[name]), 15, colour, "medium", "middle")
