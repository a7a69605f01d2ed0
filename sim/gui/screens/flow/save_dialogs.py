"""The save and load dialogs. A damaged or incompatible save is listed with its error and does no harm."""

from datetime import datetime
from typing import TYPE_CHECKING

from sim.game.storage.saves import SaveInfo
from sim.gui.date_format import format_day, short_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.modal import dialog
from sim.gui.kit.textfield import choose_all, text_field
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.save_slots import file_name, list_saves, place_of, save_game, title_of
from sim.gui.screens.common.icons import empty
from sim.gui.view_state import View
from sim.utils.countries.flags import flag_code

if TYPE_CHECKING:
    from sim.gui.app import App


def save_dialog(ui: Ui, view: View, _about: object) -> None:
    """Name a save and write it."""
    game = view.game
    usual = f"{view.state_name(view.seat) or translate('watched')}, {format_day(game.today)}"
    if "save.words" not in ui.memory:
        choose_all(ui, "save.title")  # the user's next step is to type a name
    with dialog(ui, "save", translate("Save"), 560, 250, "save") as opened:
        inner = opened.inner
        ui.text(inner.x, inner.y, translate("Name of the save"), 14, ui.colours.second)
        title = text_field(
            ui, "save.title", Box(inner.x, inner.y + 28, inner.w, 36), str(ui.memory.get("save.words", usual)), usual, most=80
        )
        ui.memory["save.words"] = title
        name = file_name(title or usual)
        exists, words = place_of(name)
        where = Box(inner.x, inner.y + 72, inner.w, 22)
        ui.hit("save.where", where, text=words)
        ui.text(where.x, where.y + 2, words, 13, ui.colours.gold if exists else ui.colours.third, most=where.w)
        explain(ui, "save.where", where, lambda: Tip(translate("Save location"), note=words))
        ui.focus_ring("save.where", where, 4)
        pressed = button(
            ui,
            "save.do",
            Box(inner.right - 160, inner.bottom - 44, 160, 40),
            translate("Save"),
            "save",
            primary=True,
            default=True,
        )
        if pressed or (ui.focus == "save.title" and ui.take("return")):
            chosen = title or usual
            view.save_in_background(lambda moment: save_game(moment, name, chosen), translate("Saved: {name}", name=chosen))
            opened.closed = True
    if opened.closed:
        ui.memory.pop("save.words", None)
        view.dialog = None


def load_dialog(ui: Ui, view: View, _about: object) -> None:
    """Draw the load dialog over a game."""
    view.wait_for_autosave()  # the list must show a save that was just started
    if draw_load(ui, view.app):
        view.dialog = None


def draw_load(ui: Ui, app: "App") -> bool:
    """Draw the list of saves. Return True when the dialog should close."""
    if "load.list" not in ui.memory:
        ui.memory["load.list"] = list_saves()
    found: list[SaveInfo] = ui.memory["load.list"]  # type: ignore[assignment]
    with dialog(ui, "load", translate("Load"), 720, 560, "folder-open") as opened:
        inner = opened.inner
        area = Box(inner.x, inner.y, inner.w, inner.h - 54)
        if not found:
            empty(ui, area, translate("There are no saved games yet."))
        clicked = virtual_list(
            ui,
            "load.rows",
            area,
            len(found),
            56,
            lambda p, b, h: save_row(ui, found[p], b, h, ui.memory.get("load.at") == p),
            text=lambda p: title_of(found[p]),
        )
        if clicked >= 0:
            ui.memory["load.at"] = clicked
        at = ui.memory.setdefault("load.at", 0)
        one = found[at] if isinstance(at, int) and at < len(found) else None
        why = translate("choose a save") if one is None else one.fault or ""
        foot = Box(inner.x, inner.bottom - 42, inner.w, 40)
        if (
            button(
                ui,
                "load.do",
                Box(foot.right - 160, foot.y, 160, 40),
                translate("Load"),
                "folder-open",
                primary=True,
                reason=why,
                default=True,
            )
            and one
        ):
            load_now(ui, app, one)
            opened.closed = True
        if (
            button(
                ui,
                "load.delete",
                Box(foot.x, foot.y, 150, 40),
                translate("Delete"),
                "trash-2",
                reason="" if one else translate("choose a save"),
            )
            and one
        ):
            delete(ui, one)
    if opened.closed:
        for kept_open in ("load.list", "load.at", "load.sure", "load.refused"):
            ui.memory.pop(kept_open, None)
    return opened.closed


def delete(ui: Ui, one: SaveInfo) -> None:
    """Delete a save on the second press; the first asks for confirmation."""
    if ui.memory.get("load.sure") != str(one.path):
        ui.memory["load.sure"] = str(one.path)
        return
    try:
        one.path.unlink(missing_ok=True)
    except OSError as error:
        ui.memory["load.refused"] = (str(one.path), error.strerror or str(error))
        ui.memory.pop("load.sure", None)
        return
    ui.memory.pop("load.list", None)
    ui.memory.pop("load.at", None)


def load_now(ui: Ui, app: "App", one: SaveInfo) -> None:
    """Start loading a saved game."""
    from sim.gui.screens.flow.loading import Loading

    app.push(Loading.of_save(app, one.path))


def save_row(ui: Ui, one: SaveInfo, row: Box, hit: Hit, on: bool) -> None:
    """One save."""
    c = ui.colours
    if hit.hovered or on:
        ui.box((row.x, row.y + 2, row.w, row.h - 4), c.pressed if on else c.bar, 6, c.gold if on else None)
    x = row.x + 12
    for code in one.people[:3]:
        x += ui.flag(flag_code(code), x, row.y + 12, 13) + 6
    sure = ui.memory.get("load.sure") == str(one.path)
    refused = ui.memory.get("load.refused")
    why = refused[1] if isinstance(refused, tuple) and refused[0] == str(one.path) else ""
    ui.text(x, row.y + 7, title_of(one), 15, c.text, "medium", most=row.w - 240)
    told = one.fault or (
        translate("It cannot be deleted: {why}.", why=why) if why
        else translate("Press Delete again to delete it.") if sure
        else f"{one.scenario} · {short_day(one.day) if one.day else ''}"
    )  # fmt: skip
    ui.text(row.x + 12, row.y + 30, told, 13, c.bad if one.fault or sure or why else c.second, most=row.w - 24)
    ui.text(row.right - 12, row.y + 8, moment_words(one.saved), 13, c.third, align="right")


def moment_words(saved: str) -> str:
    """Format a save's timestamp in local time, or show it as stored if it cannot be parsed."""
    try:
        moment = datetime.fromisoformat(saved).astimezone()
    except ValueError, OverflowError, OSError:
        return saved[:16]
    return f"{short_day(moment.date())}, {moment:%H:%M}"
