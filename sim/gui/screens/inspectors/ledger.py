"""The ledger: sortable tables of all states and organisations."""

from collections.abc import Callable

import numpy as np

from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import Column, table
from sim.gui.kit.theme import Colour
from sim.gui.kit.widgets import button, tabs
from sim.gui.map.modes import money as dollars
from sim.gui.map.modes import people
from sim.gui.number_format import format_number
from sim.gui.screens.common.icons import money
from sim.gui.screens.common.panel import head
from sim.gui.screens.common.quantity_labels import is_shown
from sim.gui.view_state import View
from sim.rules.vocab import kinds

WIDEST = 1240.0
"""Logical pixels of the wide panels, at most."""


Tinting = Callable[[int], Colour | None]
"""The colour of a row's figure, None for the usual one."""


def widened(ui: Ui, box: Box) -> Box:
    """Return the box of a wide panel: the normal panel extended to the left over the map."""
    wide = max(box.w, min(WIDEST, ui.screen.w - 20))
    return Box(box.right - wide, box.y, wide, box.h)


def wide_head(ui: Ui, view: View, box: Box, icon: str, title: str) -> float:
    """Draw the opaque background and header of a wide panel. Return the y coordinate below."""
    ui.fill(box.inset(3), ui.colours.panel)
    return head(ui, view, box, icon, title, short_day(view.game.today))


def ledger_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the ledger; a click on a row opens the state or organisation."""
    box = widened(ui, box)
    y = wide_head(ui, view, box, "table-2", translate("Ledger"))
    kept = ui.memory.get("ledger.tab", 0)
    pages = {translate("States"): states, translate("Organisations"): organisations}
    if view.seen.finances.exists:
        if button(
            ui, "ledger.budget", Box(box.right - 256, y - 2, 240, 28), translate("Budget and garrisons"), "wallet", size=14
        ):
            view.open("actions", "budget" if view.seen.finances.budgets() else "garrisons")
    tab = min(kept if isinstance(kept, int) else 0, len(pages) - 1)
    tab = ui.memory["ledger.tab"] = tabs(ui, "ledger.tab", Box(box.x + 16, y, box.w - 32, 30), [*pages], tab)
    area = Box(box.x + 12, y + 40, box.w - 24, box.bottom - y - 50)
    [*pages.values()][tab](ui, view, area)


# -- states -----------------------------------------------------------------------------------------------------------
def states(ui: Ui, view: View, area: Box) -> None:
    """All states that exist today."""
    world, names = view.snapshot.world, view.game.names
    rows = np.flatnonzero(world.states["present"])
    seats = world.seats[view.snapshot.focus]
    own = view.seat
    outside = np.isin(seats["status"][rows], (kinds.OUTSIDE, kinds.LEFT, kinds.EXPELLED))
    opinion = np.where(outside, -1.0, seats["opinion"][rows])

    def name(row: int) -> str:
        return names.text("states", int(rows[row]))

    def status(row: int) -> str:
        return translate_term(kinds.SEAT_STATUSES[int(seats["status"][rows[row]])])

    def tint(row: int) -> Colour | None:
        return ui.colours.gold if names.states[rows[row]] == own else None

    columns = [
        Column(translate("State"), 150, name, name, colour=tint, flag=lambda row: view.flag(names.states[rows[row]])),
        Column(translate("Status"), 84, status, status),
        _column(translate("People"), world.states["population"][rows], people),
        _column(translate("GDP"), world.states["gdp"][rows], dollars, 92),
        _column(translate("Soldiers"), world.states["active_military"][rows], people),
        _column(
            translate("Stability"), world.states["stability"][rows], hundredths, colour=grade(ui, world.states["stability"][rows])
        ),
        _column(translate("Readiness"), world.states["readiness"][rows], hundredths, 88),
        _column(translate("Opinion"), opinion, lambda value: hundredths(value) if value >= 0 else "–", colour=grade(ui, opinion)),
        _column(translate("Resentment"), seats["grievance"][rows], hundredths, 88),
        *(
            column
            for name, column in (
                ("reputation", _column(translate("Reputation"), world.states["reputation"][rows], hundredths, 94)),
                ("influence", _column(translate("Influence"), world.states["influence"][rows], lambda value: f"{value:.0f}", 84)),
                ("treasury", _column(translate("Treasury"), world.states["treasury"][rows], money, 92)),
            )
            if is_shown(view, name)
        ),
        _column(
            translate("Abroad"), world.states["troops_abroad"][rows], lambda value: format_number(value) if value else "–", 80
        ),
    ]
    chosen = next((row for row in range(len(rows)) if names.states[rows[row]] == own), -1)
    clicked = table(ui, "ledger.states", area, columns, len(rows), chosen=chosen)
    if clicked >= 0:
        code = names.states[rows[clicked]]
        view.open("state", code)
        view.wish_centre = code


def _column(
    title: str, values: np.ndarray, shown: Callable[[float], str], width: float = 78, colour: Tinting | None = None
) -> Column:
    """Return a numeric column, formatted by `shown` and sorted by value."""
    return Column(title, width, lambda row: shown(float(values[row])), lambda row: float(values[row]), "right", colour)


def grade(ui: Ui, values: np.ndarray) -> Callable[[int], Colour | None]:
    """Return a cell colour function: danger below 0.3, warning below 0.5, otherwise the default."""

    def colour(row: int) -> Colour | None:
        value = float(values[row])
        if value < 0:
            return None
        return ui.colours.danger if value < 0.3 else ui.colours.bad if value < 0.5 else None

    return colour


def hundredths(value: float) -> str:
    """Format a value from 0 to 1 as 0 to 100."""
    return f"{100 * value:.0f}"


# -- organisations ----------------------------------------------------------------------------------------------------
def organisations(ui: Ui, view: View, area: Box) -> None:
    """All organisations that exist today."""
    world, names = view.snapshot.world, view.game.names
    rows = np.flatnonzero(world.organisations["present"])
    table_of = world.organisations[rows]
    status = world.seats["status"][rows]
    members = np.isin(status, kinds.IN).sum(axis=1)
    watching = np.isin(status, (kinds.OBSERVER, kinds.PARTNER)).sum(axis=1)

    def name(row: int) -> str:
        return names.text("organisations", int(rows[row]))

    def kind(row: int) -> str:
        return kinds.ORGANISATION_KINDS[int(table_of["kind"][row])]

    def leading(row: int) -> str:
        return names.text("states", int(table_of["leading"][row])) or "–"

    columns = [
        Column(translate("Organisation"), 320, name, name),
        Column(translate("Kind"), 90, kind, kind),
        Column(translate("Leading power"), 150, leading, leading),
        _column(translate("Members"), members, lambda value: f"{value:.0f}"),
        _column(translate("Observers"), watching, lambda value: f"{value:.0f}", 92),
        _column(translate("Credibility"), table_of["credibility"], hundredths, 96, grade(ui, table_of["credibility"])),
        _column(translate("Cohesion"), table_of["cohesion"], hundredths, 88, grade(ui, table_of["cohesion"])),
        _column(translate("Interoperability"), table_of["interoperability"], hundredths, 124),
        _column(translate("Dues paid"), table_of["budget_paid"], hundredths, 90),
    ]
    clicked = table(ui, "ledger.organisations", area, columns, len(rows))
    if clicked >= 0:
        view.open("organisation", names.organisations[rows[clicked]])
