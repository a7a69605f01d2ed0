"""Standard widgets, each a function of the `Ui`, an id and a box.

Disabled buttons explain why. All can be reached with Tab and the arrow keys and activated with Enter, and all appear with their
state in the frame's text dump.
"""

from collections.abc import Sequence

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.theme import Tint, mix_colours, with_alpha
from sim.gui.kit.tooltips import Tell, Tip, TooltipStack

DISABLED_WORDS = {"action": "unavailable"}

TIPS = "tooltips"


def tips_of(ui: Ui) -> TooltipStack:
    """Return the tooltip stack of a `Ui`, creating it if needed."""
    stack = ui.memory.get(TIPS)
    if not isinstance(stack, TooltipStack):
        stack = ui.memory[TIPS] = TooltipStack()
    return stack


def explain(ui: Ui, id: str, box: Box, tell: Tell) -> None:
    """Attach a tooltip to the widget just registered under `id`."""
    tips_of(ui).offer(ui, id, box, tell)


def button(
    ui: Ui, id: str, box: Box, text: str = "", icon: str = "", *, primary: bool = False, reason: str = "", action: str = "",
    default: bool = False, on: bool = False, tell: Tell | None = None, size: float = 15, quiet: bool = False,
) -> bool:  # fmt: skip
    """Draw a button and return whether it was activated by a click, Enter or the key bound to `action`.

    A non-empty `reason` (such as a charter article or a cost) disables the button and is shown as its tooltip. With `default`,
    Enter activates it when nothing has the focus. `tell` builds the tooltip of an enabled button.
    """
    c = ui.colours
    said = text or (tell().title if tell else id.rsplit(".", 1)[-1])
    state = f"disabled: {reason}" if reason else "on" if on else ""
    hit = ui.hit(id, box, text=said, state=state, default=default)
    live = not reason
    fill, edge, ink = button_colours(ui, hit, live, primary, on, quiet)
    if fill is not None:
        ui.box(box, fill, 6 if box.h > 24 else 4, edge)
    hint = "Enter" if default else ui.hint(action)
    room = box.w - ui.text_width(text, size, "bold") - (size + 7 if icon else 0)
    hint = hint if box.h >= 36 and text and room > 2 * ui.text_width(hint, 14, "medium") + 20 else ""
    face(ui, box, text, icon, ink, size)
    if hint:
        ui.text(
            box.right - 6, box.bottom - 19, hint, 14, with_alpha(mix_colours(ink, fill or c.panel, 0.35), 255), "medium", "right"
        )
    ui.focus_ring(id, box)
    if reason:
        explain(ui, id, box, lambda: Tip(said, ui.translate(DISABLED_WORDS["action"]), note=reason))
    elif tell is not None:
        explain(ui, id, box, tell)
    pressed = hit.clicked or bool(action and ui.action(action))
    if pressed:
        ui.sounds.append("press" if live else "refuse")
    return pressed and live


def button_colours(ui: Ui, hit: Hit, live: bool, primary: bool, on: bool, quiet: bool) -> tuple[Tint | None, Tint | None, Tint]:
    """Return the fill, border and text colours of a button."""
    c = ui.colours
    if not live:
        return (None if quiet else mix_colours(c.raised, c.panel, 0.5)), c.line, c.third
    if primary:
        ground = mix_colours(c.gold, (255, 255, 255), 0.15 if hit.hovered else 0.0)
        return mix_colours(ground, c.panel, 0.2) if hit.pressed else ground, mix_colours(c.gold, (255, 255, 255), 0.4), c.dark
    if on:
        return mix_colours(c.panel, c.gold, 0.2), c.gold, c.text
    if quiet:
        return (c.raised if hit.hovered else None), None, c.text if hit.hovered else c.second
    ground = c.pressed if hit.hovered else c.raised
    return mix_colours(ground, c.panel, 0.3) if hit.pressed else ground, c.edge, c.text


def face(ui: Ui, box: Box, text: str, icon: str, ink: Tint, size: float) -> None:
    """Draw a button's icon and label."""
    side = min(size + 1, box.h - 6) if text else min(18.0, box.h - 6, box.w - 6)
    if not text:
        ui.icon(icon, *box.centre, side, ink, centre=True) if icon else None
        return
    room = box.w - 12 - (side + 6 if icon else 0)
    size = ui.fitting(text, size, room, "bold", 12)
    wide = min(room, ui.text_width(text, size, "bold")) + (side + 6 if icon else 0)
    x = box.x + (box.w - wide) / 2
    if icon:
        ui.icon(icon, x, box.y + (box.h - side) / 2, side, ink)
        x += side + 6
    ui.text(x, box.y + (box.h - ui.line_height(size)) / 2, text, size, ink, "bold", most=max(8, room))


def toggle(ui: Ui, id: str, box: Box, text: str, on: bool) -> bool:
    """Draw a labelled switch and return its new state."""
    c = ui.colours
    hit = ui.hit(id, box, text=text, state="on" if on else "off")
    y = box.y + box.h / 2
    ui.box((box.x, y - 9, 34, 18), mix_colours(c.panel, c.good, 0.55) if on else c.raised, 9, c.good if on else c.edge)
    ui.circle(box.x + (25 if on else 9), y, 6, c.text)
    if on:
        ui.icon("check", box.x + 25, y, 9, c.panel, centre=True)
    ui.text(box.x + 44, y - ui.line_height(14) / 2, text, 14, c.text, most=box.w - 44)
    ui.focus_ring(id, box)
    pressed = hit.clicked or (hit.focused and ui.take("space"))
    return on != pressed


def slider(ui: Ui, id: str, box: Box, value: float, low: float, high: float, step: float, shown: str = "") -> float:
    """Draw a slider for the pointer and arrow keys. Return its new value, snapped to a step or to `high`."""
    c = ui.colours
    hit = ui.hit(id, box, keeps="arrows", text=shown or f"{value:g}", state=f"{low:g} to {high:g}")
    label = ui.text_width(shown, 13, "bold") + 12 if shown else 0.0
    track = Box(box.x + 8, box.y + box.h / 2 - 2, max(10.0, box.w - 16 - label), 4)
    if hit.pressed:
        value = low + (ui.mouse[0] - track.x) / track.w * (high - low)
    if hit.focused:
        for names, by in (
            (("left", "down"), -step),
            (("right", "up"), step),
            (("page down",), -10 * step),
            (("page up",), 10 * step),
        ):
            if ui.take(*names, repeats=True):
                value += by
    on_step = low + round((value - low) / step) * step if step > 0 else value
    value = high if abs(high - value) <= abs(on_step - value) else min(high, max(low, on_step))
    share = (value - low) / (high - low) if high > low else 0.0
    ui.box(track, c.pressed, 2)
    ui.box((track.x, track.y, track.w * share, 4), c.gold, 2)
    ui.circle(track.x + track.w * share, track.y + 2, 7.5 if hit.hovered or hit.pressed else 6.5, c.gold)
    ui.circle(track.x + track.w * share, track.y + 2, 3, c.panel)
    if shown:
        ui.text(box.right, box.y + (box.h - ui.line_height(13)) / 2, shown, 13, c.text, "bold", "right")
    ui.focus_ring(id, box)
    return value


def tabs(ui: Ui, id: str, box: Box, names: Sequence[str], chosen: int) -> int:
    """Draw a row of tabs and return the selected index."""
    c = ui.colours
    x = box.x
    ui.line(box.x, box.bottom - 1, box.right, box.bottom - 1)
    for place, name in enumerate(names):
        wide = ui.text_width(name, 14, "bold") + 24
        part = Box(x, box.y, min(wide, box.right - x), box.h)
        hit = ui.hit(f"{id}.{place}", part, text=name, state="on" if place == chosen else "")
        ink = c.gold if place == chosen else c.text if hit.hovered else c.second
        left = x + 12
        ui.text(left, box.y + (box.h - ui.line_height(14)) / 2 - 1, name, 14, ink, "bold", most=part.right - left)
        if place == chosen:
            ui.fill((x + 8, box.bottom - 3, part.w - 16, 3), c.gold)
        ui.focus_ring(f"{id}.{place}", part)
        if hit.clicked:
            chosen = place
            ui.sounds.append("press")
        x += part.w
    return chosen


def chip(ui: Ui, x: float, y: float, text: str, icon: str = "", colour: Tint | None = None, high: float = 22) -> float:
    """A small rounded label. Returns its width."""
    c = ui.colours
    wide = ui.text_width(text, 13, "medium") + 18 + (18 if icon else 0)
    ui.box((x, y, wide, high), c.raised, high / 2)
    left = x + 9
    if icon:
        ui.icon(icon, left, y + (high - 13) / 2, 13, colour or c.second)
        left += 18
    ui.text(left, y + (high - ui.line_height(13)) / 2, text, 13, colour or c.second, "medium")
    return wide


def choice_chip(ui: Ui, id: str, x: float, y: float, text: str, on: bool, high: float = 21) -> tuple[bool, float]:
    """Draw a selectable chip, such as a filter. Return (pressed, width)."""
    c = ui.colours
    wide = ui.text_width(text, 13, "medium") + 18
    box = Box(x, y, wide, high)
    hit = ui.hit(id, box, text=text, state="on" if on else "")
    ui.box(box, mix_colours(c.panel, c.gold, 0.2) if on else c.pressed if hit.hovered else c.raised, high / 2)
    ui.middle_text(Box(x, y, wide, high - 1), text, 13, c.gold if on else c.second, "medium")
    ui.focus_ring(id, box, high / 2)
    return hit.clicked, wide


def drop_down(ui: Ui, id: str, box: Box, options: Sequence[str], chosen: int) -> int:
    """Draw a drop-down list and return the selected index."""
    c = ui.colours
    said = options[chosen] if 0 <= chosen < len(options) else ""
    hit = ui.hit(id, box, keeps="arrows" if ui.memory.get("open list") == id else "", text=said, state="list")
    ui.box(box, c.pressed if hit.hovered else c.raised, 5, c.edge)
    ui.text(box.x + 10, box.y + (box.h - ui.line_height(14)) / 2, said, 14, c.text, most=box.w - 34)
    ui.icon("chevron-down", box.right - 22, box.y + (box.h - 14) / 2, 14, c.second)
    ui.focus_ring(id, box)
    if hit.clicked:
        ui.memory["open list"] = None if ui.memory.get("open list") == id else id
        ui.memory[id + ".first"] = max(0, chosen - 4)
    if ui.memory.get("open list") != id:
        return chosen
    return chosen_from_list(ui, id, box, options, chosen)


def chosen_from_list(ui: Ui, id: str, box: Box, options: Sequence[str], chosen: int) -> int:
    """Handle input for an open drop-down, schedule its drawing on top, and return the selected index."""
    shown = min(len(options), 10)
    first = ui.memory.get(id + ".first", 0)
    first = first if isinstance(first, int) else 0
    if ui.wheel and ui.hot is not None and ui.hot.startswith(id + "."):
        first -= int(ui.wheel)
        ui.wheel = 0.0
    if ui.focus == id:
        chosen += ui.take("down", repeats=True) - ui.take("up", repeats=True)
        chosen = max(0, min(len(options) - 1, chosen))
        first = chosen if chosen < first else chosen - shown + 1 if chosen >= first + shown else first
    first = max(0, min(first, len(options) - shown))
    ui.memory[id + ".first"] = first
    high = 28.0 * shown + 8
    below = box.bottom + 4 + high <= ui.screen.bottom
    area = Box(box.x, box.bottom + 4 if below else box.y - 4 - high, box.w, high)
    for place in range(first, first + shown):
        if f"{id}.{place}" in ui.clicks:
            chosen = place
            ui.memory["open list"] = None
    if ui.take("escape") or ui.free_press or (ui.held is not None and not ui.held.startswith(id)):
        ui.memory["open list"] = None
    ui.later(lambda: draw_list(ui, id, area, options, chosen, first, shown))
    return chosen


def draw_list(ui: Ui, id: str, area: Box, options: Sequence[str], chosen: int, first: int, shown: int) -> None:
    """The rows of an open drop-down."""
    c = ui.colours
    ui.panel(area, 6, 255, c.edge)
    ui.block(id + ".ground", area)
    for row in range(shown):
        place = first + row
        line = Box(area.x + 4, area.y + 4 + row * 28, area.w - 8, 28)
        hit = ui.hit(f"{id}.{place}", line, focusable=False, text=options[place], state="on" if place == chosen else "")
        if hit.hovered or place == chosen:
            ui.box(line, c.pressed if hit.hovered else c.raised, 4)
        ui.text(line.x + 8, line.y + 4, options[place], 14, c.gold if place == chosen else c.text, most=line.w - 16)


def bar(ui: Ui, box: Box, share: float, colour: Tint) -> None:
    """Draw a thin progress bar, filled to `share` (0 to 1)."""
    ui.fill(box, (30, 43, 58))
    ui.fill((box.x, box.y, box.w * min(1.0, max(0.0, share)), box.h), colour)
