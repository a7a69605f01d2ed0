"""The list of what is under way today: motions, crises, forces, and the scenario's own indicators."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from sim.game.view.situation import format_indicator, localise
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds

ROW, MARGIN = 28.0, 8.0


class Matter(NamedTuple):
    """A row, with what pressing it opens and the note of its tooltip."""

    id: str
    icon: str
    text: str
    value: str
    show: Callable[[], None]
    note: str = ""
    is_grave: bool = False


def open_matters(view: View) -> Iterator[Matter]:
    """Yield today's matters, after a word on a past day or on a state that does not exist."""
    game, snapshot = view.game, view.snapshot
    if game.is_past:
        text = sentence_case(translate("in the past of {name}", name=game.branch.name))
        yield Matter("past", "history", text, "", partial(view.open, "history", "branches"))
    if absent := view.absent(view.seat):
        yield Matter("absent", "flag", absent, "", partial(view.open, "state", view.seat))
    for serial, motion in view.seen.council.pending().items():
        show = partial(view.show_motion, serial)
        yield Matter(f"motion.{serial}", "gavel", sentence_case(motion.title), short_day(motion.deadline), show)
    crises, countries = snapshot.world.crises, snapshot.crisis_countries(game.setting)
    for index in sorted(snapshot.open_rows("crises"), key=lambda index: -crises["intensity"][index]):
        serial = int(crises["serial"][index])
        show = partial(view.open, "crisis", serial)
        yield Matter(f"crisis.{serial}", "flame", view.crisis_title(index), view.state_name(countries[serial]), show)
    for index in snapshot.open_rows("deployments"):
        force = snapshot.world.deployments[index]
        if force["stage"] not in (kinds.DEPLOYMENT_FREE, kinds.GONE):
            serial = int(force["serial"])
            text = translate("Force in {state}", state=view.state_name(view.code(force["host"])))
            sender = translate_term(snapshot.sender_label(index))
            yield Matter(f"force.{serial}", "plane", text, sender, partial(view.show_force, serial))
    for one in view.seen.situation.indicators():
        label, note = localise(game.names, one.entry.label), localise(game.names, one.entry.text)
        value = format_indicator(game.names, one)
        yield Matter(f"indicator.{one.name}", "chart-line", label, value, partial(view.open, "actions"), note, one.is_low)


def draw_matters(ui: Ui, view: View, room: Box) -> float:
    """Draw the list at the top of `room`, and return the height that it takes with its margin."""
    c, matters = ui.colours, view.read("matters", lambda: [*open_matters(view)])
    if not matters:
        return 0.0
    box = room._replace(h=min(room.h, ROW * len(matters) + 2 * MARGIN))
    ui.panel(box)
    ui.block("matters", box)
    with scroll(ui, "matters.list", box.inset(MARGIN), ROW * len(matters)) as top:
        for index, matter in enumerate(matters):
            id, row = f"matters.{matter.id}", Box(box.x + MARGIN, top + ROW * index, box.w - 3 * MARGIN, ROW)
            hit = ui.hit(id, row, text=matter.text, state=matter.value, group="matters")
            if hit.hovered:
                ui.box(row, c.bar, 4)
            icon, tone = ("triangle-alert", c.danger) if matter.is_grave else (matter.icon, c.gold)
            ui.icon(icon, row.x + 6.0, row.y + 6.0, 16, tone)
            used = ui.text(row.right - 6.0, row.y + 4.0, matter.value, 14, c.second, align="right", most=row.w / 2)
            ui.text(row.x + 30.0, row.y + 4.0, matter.text, 14, c.text, "medium", most=row.w - used - 46.0)
            ui.focus_ring(id, row, 4)
            explain(ui, id, row, partial(Tip, matter.value, note=f"{matter.text}\n{matter.note}".strip()))
            if hit.clicked:
                matter.show()
    return box.h + MARGIN
