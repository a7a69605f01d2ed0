"""The panel of a collective force: task, mandate, progress, troops requested and sent, and cost."""

from datetime import date

import numpy as np

from sim.game.view.fights import CAVEAT_TITLES
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import bar, button, chip
from sim.gui.screens.common.icons import men, money
from sim.gui.screens.common.panel import Flow, body, empty_panel, head, headline
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.rules.vocab.contingents import AIR, CAVEATS, SEA

ANSWER_WORDS = ("no answer yet", "contributes", "refuses")


def force_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel of the deployment that is shown."""
    rows = view.snapshot.world.deployments
    shown = view.shown if isinstance(view.shown, int) else -1
    found = np.flatnonzero((rows["serial"] == shown) & (rows["serial"] > 0))
    if len(found) == 0:
        empty_panel(ui, view, box, "plane", translate("Force"), translate("This force has gone home."))
        return
    place = int(found[0])
    row = rows[place]
    host = view.code(int(row["host"]))
    sender = int(row["organisation"])
    heading = translate("Collective force") if sender >= 0 else translate("Expedition")
    stage = translate_term(kinds.DEPLOYMENT_STAGES[int(row["stage"])])
    y = head(ui, view, box, "plane", heading, translate("arriving") if view.snapshot.is_arriving(place) else stage)
    title = translate(
        "{what} in {state}",
        what=sentence_case(translate_term(kinds.INSTRUMENTS[int(row["instrument"])])) if sender >= 0 else heading,
        state=view.state_name(host),
    )
    headline(ui, Box(box.x + 16, y, box.w - 32, 30), title, (20, 18, 16, 14))
    x = box.x + 16
    for text, icon in (
        (translate_term(view.game.names.organisations[sender]) if sender >= 0 else translate("without a council"), "shield"),
        (translate("joins the attack") if row["side"] else translate_term(kinds.TASKS[int(row["task"])]), "target"),
    ):
        x += chip(ui, x, y + 34, text, icon) + 6
    with body(ui, f"force.{view.shown}", box, y + 66, box.bottom - 10) as flow:
        course(ui, view, row, flow)
        contingents(ui, view, place, flow)
        crisis = int(row["crisis"])
        if view.crisis_place(crisis) >= 0 and button(
            ui, "force.crisis", flow.take(36), translate("Show the crisis"), "flame", size=14
        ):
            view.open("crisis", crisis)


def day_text(day: int) -> str:
    """Format a day, or "open" if it is unset or in the far future."""
    if not 1 <= day < 3_000_000:
        return translate("open")
    when = date.fromordinal(day)
    return short_day(when)


def course(ui: Ui, view: View, row, flow: Flow) -> None:
    """Draw the actual and planned troops, the dates and the cost."""
    c = ui.colours
    share = float(row["troops"]) / max(1.0, float(row["planned"]))
    flow.fact(translate("troops sent / planned"), f"{men(float(row['troops']))} / {men(float(row['planned']))}")
    bar(ui, flow.take(6, 10), share, c.good if share >= 0.8 else c.gold)
    for name, column in (
        (translate("decided"), "decided"), (translate("first troops in place"), "arrives"),
        (translate("mandate until"), "mandate_until"), (translate("leaves"), "leaves"),
    ):  # fmt: skip
        flow.fact(name, day_text(int(row[column])))
    flow.fact(translate("cost so far"), money(float(row["cost"])))


def contingents(ui: Ui, view: View, place: int, flow: Flow) -> None:
    """Draw the troops requested from and sent by each state."""
    c, rows = ui.colours, view.snapshot.world.contingents[place]
    flow.rule()
    flow.title(translate("Contingents"), translate("sent / requested"))
    for state in np.flatnonzero((rows["asked"] > 0) | (rows["troops"] > 0)):
        row, code = flow.take(24), view.code(int(state))
        ui.flag(view.flag(code), row.x, row.y + 5, 11)
        ui.text(row.x + 24, row.y + 1, view.state_name(code), 13, c.text, most=130)
        answer = int(rows["answer"][state])
        ui.icon(("circle", "circle-check", "circle-x")[answer], row.x + 160, row.y + 4, 14, (c.third, c.good, c.bad)[answer])
        ui.text(row.x + 180, row.y + 1, translate(ANSWER_WORDS[answer]), 13, c.second)
        ui.text(
            row.right,
            row.y + 1,
            f"{men(float(rows['troops'][state]))} / {men(float(rows['asked'][state]))}",
            13,
            c.text,
            "bold",
            "right",
        )
        if answer == 1:
            below = flow.take(22)
            ui.text(below.x + 24, below.y, arrangement_words(view, rows[state]), 13, c.third, most=below.w - 24)
    flow.y += 8
    mine = [one for one in view.waiting() if one.kind == "contribute" and one.subject == int(view.shown)]
    for one in mine:
        if button(
            ui, f"force.contribute.{one.serial}", flow.take(36, 4), translate("Decide on troops"), "users", primary=True, size=14
        ):
            view.open("actions", f"forces.{one.subject}.{view.seat}")
    is_raised = int(view.snapshot.world.deployments["stage"][place]) == kinds.MOBILISING
    if is_raised and not mine and view.seat is not None:
        if button(ui, "force.offers", flow.take(36, 4), translate("Make offers"), "handshake", size=14):
            view.open("actions", "forces")


def arrangement_words(view: View, row) -> str:
    """Describe a contingent's caveat, arrival and lift."""
    parts = [translate_term(CAVEAT_TITLES[CAVEATS[int(row["caveat"])]]), day_text(int(row["arrives"]))]
    if int(row["route"]) == SEA:
        parts.append(translate("by sea"))
    if int(row["lifter"]) >= 0 and int(row["route"]) == AIR:
        parts.append(translate("Lift: {state}.", state=view.state_name(view.code(int(row["lifter"])))))
    return " · ".join(parts)
