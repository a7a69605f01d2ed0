"""The settings dialog for display, sound and keys. Changes are applied and saved at once."""

from typing import TYPE_CHECKING

from sim.gui.i18n import language_name, translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.keys import ACTIONS, BY_NAME, KeyMap
from sim.gui.kit.lists import scroll
from sim.gui.kit.modal import dialog
from sim.gui.kit.theme import PALETTES, SCALES, TEXT_SIZES
from sim.gui.kit.widgets import button, drop_down, slider, tabs, toggle
from sim.gui.view_state import View
from sim.rules.vocab.number_format import percent
from sim.utils.language.translation import languages

if TYPE_CHECKING:
    from sim.gui.app import App

ROW = 44.0


def settings_dialog(ui: Ui, view: View, come_from: object) -> None:
    """Draw the settings over a game. If opened from the menu, closing returns to the menu."""
    if draw_settings(ui, view.app):
        view.dialog = ("menu", None) if come_from == "menu" else None


def draw_settings(ui: Ui, app: "App") -> bool:
    """Draw the settings. True when they are to be closed."""
    with dialog(ui, "settings", translate("Settings"), 760, 620, "settings") as opened:
        inner = opened.inner
        known = ui.memory.get("settings.tab", 0)
        tab = tabs(
            ui,
            "settings.tab",
            Box(inner.x, inner.y - 4, inner.w, 32),
            [translate("Display"), translate("Game and sound"), translate("Keys")],
            known if isinstance(known, int) else 0,
        )
        ui.memory["settings.tab"] = tab
        area = Box(inner.x, inner.y + 40, inner.w, inner.h - 40)
        (picture, play, keys)[tab](ui, app, area)
        closing = opened
    return closing.closed and ui.memory.get("settings.listening") is None


def row(ui: Ui, area: Box, place: int, name: str) -> Box:
    """Draw a setting's label and return the box for its control."""
    y = area.y + place * ROW
    ui.text(area.x, y + 7, name, 14, ui.colours.second, "medium", most=230)
    return Box(area.x + 250, y, area.w - 250, 34)


def picture(ui: Ui, app: "App", area: Box) -> None:
    """Draw the display settings."""
    s = app.settings
    sizes = [translate("fit the window")] + [percent(scale) for scale in SCALES]
    values = [0.0, *SCALES]
    at = min(range(len(values)), key=lambda place: abs(values[place] - s.scale))
    new = drop_down(ui, "settings.scale", row(ui, area, 0, translate("UI scale")), sizes, at)
    if new != at:
        s.scale = values[new]
        app.apply()
    at = min(range(len(TEXT_SIZES)), key=lambda place: abs(TEXT_SIZES[place] - s.text_factor))
    new = drop_down(ui, "settings.text", row(ui, area, 1, translate("Text size")), [percent(size) for size in TEXT_SIZES], at)
    if new != at:
        s.text_factor = TEXT_SIZES[new]
        app.apply()
    names = list(PALETTES)
    new = drop_down(
        ui,
        "settings.palette",
        row(ui, area, 2, translate("Colours")),
        [translate_term(name) for name in names],
        names.index(s.palette),
    )
    if names[new] != s.palette:
        s.palette = names[new]  # type: ignore[assignment]
        app.apply()
    swatches(ui, row(ui, area, 3, translate("Sample")))
    switched(
        app,
        "reduced_motion",
        toggle(ui, "settings.motion", row(ui, area, 4, translate("Motion")), translate("Reduce motion"), s.reduced_motion),
    )
    if toggle(ui, "settings.full", row(ui, area, 5, translate("Window")), translate("Full screen"), app.full) != app.full:
        app.turning = True
    found = list(languages())
    at = found.index(s.language) if s.language in found else 0
    new = drop_down(ui, "settings.language", row(ui, area, 6, translate("Language")), [*map(language_name, found)], at)
    if new != at:
        s.language = found[new]
        app.apply()


def swatches(ui: Ui, box: Box) -> None:
    """The palette's colours with the shapes that go with them."""
    c = ui.colours
    for place, (colour, icon) in enumerate(
        ((c.good, "check"), (c.gold, "minus"), (c.bad, "x"), (c.danger, "triangle-alert"), (c.blue, "info"), (c.violet, "coins"))
    ):
        ui.box((box.x + place * 46, box.y + 2, 38, 28), colour, 5)
        ui.icon(icon, box.x + place * 46 + 19, box.y + 16, 16, (10, 14, 20), centre=True)


def switched(app: "App", name: str, value: bool) -> None:
    """Apply a Boolean setting if it has changed."""
    if getattr(app.settings, name) != value:
        setattr(app.settings, name, value)
        app.apply()


def play(ui: Ui, app: "App", area: Box) -> None:
    """Draw the settings of sound, tooltips and fights."""
    s = app.settings
    place = row(ui, area, 0, translate("Sound"))
    if app.sounds.lacking:
        ui.text(place.x, place.y + 6, translate("No audio device: sound is off"), 14, ui.colours.second, most=place.w)
    else:
        volume = slider(
            ui, "settings.sound", place, s.volume, 0.0, 1.0, 0.05, percent(s.volume) if s.volume else translate("off")
        )
        if abs(volume - s.volume) > 1e-9:
            s.volume = volume
            app.apply()
            ui.sounds.append("ballot")
    delay = slider(
        ui,
        "settings.delay",
        row(ui, area, 1, translate("Tooltips open after")),
        s.tooltip_delay,
        0.0,
        2.0,
        0.05,
        f"{s.tooltip_delay:.2f} s",
    )
    if abs(delay - s.tooltip_delay) > 1e-9:
        s.tooltip_delay = delay
        app.apply()
    box, label = row(ui, area, 2, translate("Fights")), translate("Ask at every turn, not only at turning points")
    switched(app, "nightly_orders", toggle(ui, "settings.nightly", box, label, s.nightly_orders))


def keys(ui: Ui, app: "App", area: Box) -> None:
    """Draw the key bindings and mark conflicts. To rebind, click a row and press a key."""
    c = ui.colours
    conflicts = ui.keymap.conflicts()
    listening = ui.memory.get("settings.listening")
    if isinstance(listening, str):
        listen(ui, app, listening)
    note = (
        translate("Press the key for: {action}. Esc cancels.", action=translate(BY_NAME[listening].title))
        if isinstance(listening, str)
        else conflict_note(ui, conflicts)
    )
    ui.text(area.x, area.y, note, 14, c.gold if listening or conflicts else c.second, most=area.w - 170)
    if button(ui, "settings.reset", Box(area.right - 160, area.y - 6, 160, 30), translate("Default keys"), "rotate-ccw", size=14):
        app.settings.keys = {}
        app.apply()
    with scroll(ui, "settings.keys", Box(area.x, area.y + 32, area.w, area.h - 32), 32.0 * len(ACTIONS)) as top:
        for place, action in enumerate(ACTIONS):
            line = Box(area.x, top + 32.0 * place, area.w - 14, 30)
            key_row(ui, action.name, line, conflicts)


def conflict_note(ui: Ui, conflicts: dict[str, list[str]]) -> str:
    """Return a message about the first key conflict, or the usage hint if there is none."""
    if not conflicts:
        return translate("Click a row, then press the new key.")
    key, names = next(iter(conflicts.items()))
    told = ", ".join(translate(BY_NAME[name].title) for name in names)
    return translate("Conflict: {key} is bound to {names}.", key=ui.keymap.label(key), names=told)


def key_row(ui: Ui, name: str, line: Box, conflicts: dict[str, list[str]]) -> None:
    """One action with its key."""
    c, action, key = ui.colours, BY_NAME[name], ui.keymap.key(name)
    clash = key in conflicts
    label, second = ui.keymap.label(key), ui.keymap.second_key(name)
    if second:
        label = translate("{key} or {other}", key=label, other=ui.keymap.label(second))
    hit = ui.hit(
        f"settings.key.{name}",
        line,
        text=f"{translate(action.title)}: {label}",
        state="conflict" if clash else "",
        group="settings.keys",
    )
    if hit.hovered or ui.memory.get("settings.listening") == name:
        ui.box(line, c.pressed, 4)
    ui.text(line.x + 8, line.y + 5, translate(action.group), 13, c.third)
    ui.text(line.x + 90, line.y + 5, translate(action.title), 14, c.text)
    ui.text(line.right - 40, line.y + 5, label or "–", 14, c.danger if clash else c.gold, "bold", "right")
    if clash:
        ui.icon("triangle-alert", line.right - 28, line.y + 7, 15, c.danger)
    ui.focus_ring(f"settings.key.{name}", line, 4)
    if hit.clicked:
        ui.memory["settings.listening"] = name


HELD_WITH = (" ctrl", " alt", " shift", " meta", "alt gr")
"""Suffixes of the names of modifier keys."""


def listen(ui: Ui, app: "App", name: str) -> None:
    """Bind the next key pressed to an action. A lone modifier is ignored, except for the `pin` action."""
    pressed = [key for key in ui.keys if not key.repeats and (name == "pin" or not key.name.endswith(HELD_WITH))]
    ui.keys.clear()
    if not pressed:
        return
    key = pressed[0]
    ui.memory["settings.listening"] = None
    if key.name != "escape" or name == "menu":
        changed = KeyMap(app.settings.keys)
        changed.keys[name] = key.name
        of_other_releases = {action: bound for action, bound in app.settings.keys.items() if action not in BY_NAME}
        app.settings.keys = of_other_releases | changed.changed()
        app.apply()
