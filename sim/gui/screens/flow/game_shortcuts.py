"""The buttons of the full map, with their keys: the panels at the left, and the steps through time at the right."""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import NamedTuple

from sim.game.core.position import next_month
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button
from sim.gui.view_state import View

GAP, ICON_ONLY = 6.0, 42.0


class Opening(NamedTuple):
    """A main panel with its icon, the action of its key, and its name."""

    panel: str
    icon: str
    action: str
    title: str


OPENINGS = (
    Opening("actions", "scroll-text", "actions", "Orders"),
    Opening("state", "flag", "state", "State"),
    Opening("organisation", "shield", "organisation_panel", "Organisation"),
    Opening("history", "history", "votes", "History"),
    Opening("ledger", "table-2", "ledger", "Ledger"),
    Opening("charts", "chart-line", "charts", "Charts"),
    Opening("handbook", "book-open", "handbook", "Handbook"),
)


class Shortcut(NamedTuple):
    """A button with the `action` of its key. Its label is in its tooltip too, in case the row has no room for it."""

    id: str
    label: str
    icon: str
    act: Callable[[], object]
    action: str = ""
    is_on: bool = False


def panel_shortcuts(view: View, show: Callable[[str], None]) -> list[Shortcut]:
    """Return the buttons that call `show` with a main panel."""
    return [
        Shortcut(f"open.{panel}", translate(title), icon, partial(show, panel), action, view.panel == panel)
        for panel, icon, action, title in OPENINGS
        if view.gives_orders or panel != "actions"
    ]


def time_shortcuts(view: View) -> list[Shortcut]:
    """Return the steps through time. Those of a player end at the present, because only the scene lets new days pass."""
    game = view.game
    # Months that were played under older rules can be visited only on their first day.
    earlier = max(game.first_day, date.fromordinal(game.day - 1).replace(day=1).toordinal())
    steps = [Shortcut("time.back", translate("Back one month"), "step-back", partial(view.visit, earlier), "slower")]
    if game.is_past or not view.seat:
        day, month = partial(view.step, game.day + 1), partial(view.step, next_month(game.day))
        crisis = partial(view.step, game.last_day + 1, ("crisis opened",))
        latest = partial(game.switch, game.branch.number)
        steps += [
            Shortcut("time.day", translate("Next day"), "chevron-right", day, "step_day"),
            Shortcut("time.month", translate("Next month"), "step-forward", month, "faster"),
            Shortcut("time.crisis", translate("Next crisis"), "flame", crisis, "step_event"),
            Shortcut("time.latest", translate("Latest day"), "skip-forward", latest),
        ]
    elif view.gives_orders and not game.cabinets and not game.is_over:
        toggle = partial(setattr, view, "stops_monthly", not view.stops_monthly)
        steps.append(Shortcut("time.monthly", translate("Stop every month"), "pause", toggle, "pause", view.stops_monthly))
    return steps


def draw_shortcuts(ui: Ui, row: Box, left: list[Shortcut], right: list[Shortcut]) -> None:
    """Draw buttons at both ends of a row. The labels that do not fit are left out, from the middle outwards."""
    widths = {one.id: ui.text_width(one.label, 15, "bold") + ICON_ONLY for one in (*left, *right)}
    for one in (*reversed(left[1:]), *right):
        if sum(widths.values()) + GAP * (len(widths) + 2) > row.w:
            widths[one.id] = ICON_ONLY
    start_of_right = row.right + GAP - sum(widths[one.id] + GAP for one in right)
    for x, shortcuts in ((row.x, left), (start_of_right, right)):
        for one in shortcuts:
            box, tell = row._replace(x=x, w=widths[one.id]), partial(Tip, one.label, ui.hint(one.action))
            if button(
                ui, one.id, box, one.label if box.w > ICON_ONLY else "", one.icon, action=one.action, on=one.is_on, tell=tell
            ):
                one.act()
            x = box.right + GAP
