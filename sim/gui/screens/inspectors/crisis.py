"""The crisis panel: the parties, the intensity, the legal grounds for an appeal, and what was requested and granted."""

from sim.game.turns.memory import turn_of
from sim.game.turns.questions import PLAN, Turn
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import bar, button, chip
from sim.gui.number_format import format_number
from sim.gui.screens.common.icons import CRISIS_ICONS, severity, triangle
from sim.gui.screens.common.panel import Flow, body, empty_panel, head, headline
from sim.gui.screens.inspectors.actions import action_rows
from sim.gui.screens.voting.vote_count import verdict_title
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds

APPEAL_WORDS = (
    "no appeal yet",
    "an appeal is being decided",
    "help was requested",
    "no help was requested",
    "the appeal was answered",
)


def crisis_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel of the crisis that is shown."""
    serial = view.shown if isinstance(view.shown, int) else 0
    place = view.crisis_place(serial)
    if place < 0:
        empty_panel(ui, view, box, "flame", translate("Crisis"), translate("This crisis is over. See the log for its outcome."))
        return
    row = view.snapshot.world.crises[place]
    intensity = float(row["intensity"])
    y = head(ui, view, box, "flame", translate("Crisis"), f"{100 * intensity:.0f}")
    triangle(ui, box.x + 30, y + 16, 14, severity(ui, intensity))
    y += max(36.0, 8 + headline(ui, Box(box.x + 54, y, box.w - 70, 60), view.crisis_title(place)))
    x = box.x + 16
    kind = kinds.CRISIS_KINDS[int(row["kind"])]
    chips = [
        (translate_term(kind), CRISIS_ICONS.get(kind, "flame")),
        (translate("day {n}", n=view.game.day - int(row["opened"])), "clock"),
    ]
    for text, icon in chips:
        x += chip(ui, x, y, text, icon) + 6
    with body(ui, f"crisis.{serial}", box, y + 34, box.bottom - 10) as flow:
        sides(ui, view, row, flow)
        measures(ui, view, row, flow)
        appeal(ui, view, row, flow)
        forces(ui, view, serial, flow)
        draw_crisis_actions(ui, view, row, serial, flow)


def sides(ui: Ui, view: View, row, flow: Flow) -> None:
    """Draw the target and the accused state."""
    for label, place in ((translate("needs help"), int(row["target"])), (translate("accused"), int(row["aggressor"]))):
        code = view.code(place)
        part = flow.take(30, 4)
        ui.text(part.x, part.y + 5, sentence_case(label), 13, ui.colours.third)
        if code is None:
            ui.text(part.right, part.y + 5, translate("nobody"), 13, ui.colours.second, align="right")
        elif button(ui, f"crisis.side.{label}", Box(part.x + 140, part.y, part.w - 140, 28), view.state_name(code), size=14):
            view.open("state", code)


def measures(ui: Ui, view: View, row, flow: Flow) -> None:
    """Draw the crisis's intensity, foreign backing, clarity and legal facts."""
    c = ui.colours
    flow.rule()
    for name, column in (
        (translate("intensity"), "intensity"), (translate("peak"), "peak"),
        (translate("signs of foreign backing"), "external"), (translate("certainty"), "clarity"),
    ):  # fmt: skip
        line = flow.take(22)
        value = float(row[column])
        ui.text(line.x, line.y, sentence_case(name), 13, c.second)
        bar(
            ui,
            Box(line.x + 200, line.y + 8, line.w - 250, 5),
            value,
            severity(ui, value) if column in ("intensity", "peak") else c.blue,
        )
        ui.text(line.right, line.y, f"{100 * value:.0f}", 13, c.text, "bold", "right")
    yes, no = translate("yes"), translate("no")
    flow.fact(translate("on its own soil"), yes if int(row["treaty_territory"]) else no)
    flow.fact(translate("border agreed"), yes if int(row["delimited"]) else no)
    flow.fact(translate("mandate of the arbiter"), yes if int(row["mandated"]) else no)


def appeal(ui: Ui, view: View, row, flow: Flow) -> None:
    """Draw the appeal's status, request and result."""
    flow.rule()
    flow.title(translate("Appeal"))
    tried = int(row["organisation"]) >= 0 and int(row["sought"]) > 0
    stage = int(row["appeal"])
    flow.fact(translate("so far"), translate("an appeal failed") if stage == 0 and tried else translate(APPEAL_WORDS[stage]))
    if tried:
        flow.fact(
            translate("asked"),
            f"{translate_term(kinds.INSTRUMENTS[int(row['sought'])])}, "
            f"{translate_term(view.game.names.organisations[int(row['organisation'])])}",
        )
    flow.fact(translate("granted"), translate_term(kinds.INSTRUMENTS[int(row["granted"])]))
    flow.y += 6
    draw_answers(view, int(row["serial"]), int(row["organisation"]), flow)
    mine = [one for one in view.waiting() if one.kind == "appeal" and one.subject == int(row["serial"])]
    for one in mine:
        if button(
            ui,
            f"crisis.appeal.{one.serial}",
            flow.take(36, 4),
            translate("Decide on an appeal to {name}", name=translate_term(str(one.organisation))),
            "megaphone",
            primary=True,
            size=14,
        ):
            view.present(turn_of(one))
    for place in view.snapshot.open_rows("proposals"):
        motion = view.snapshot.world.proposals[place]
        if int(motion["crisis"]) == int(row["serial"]):
            words = (
                f"{translate_term(view.game.names.organisations[int(motion['organisation'])])}: {view.game.motion_title(motion)}"
            )
            if button(ui, f"crisis.motion.{int(motion['serial'])}", flow.take(34, 4), words, "gavel", size=14):
                view.show_motion(int(motion["serial"]))


def draw_answers(view: View, serial: int, organisation: int, flow: Flow) -> None:
    """Draw each council's latest ruling, the answers of the alliances that were asked earlier, and any standoff."""
    names, latest = view.game.names, {}
    for ruling in (one for one in view.game.rulings if one.crisis == serial):
        whose = view.council_label(ruling.organisation, ruling.day)
        if ruling.claim is not None and ruling.votes:
            latest[whose, "claim"] = f"{whose}: {ruling.motion}. {verdict_title(ruling)} ({ruling.yes}–{ruling.no})."
        elif ruling.is_last and names.organisation(ruling.organisation) != organisation:
            granted = translate_term(ruling.instrument) if ruling.passed else translate("nothing")
            latest[whose, "answer"] = translate("{name} was asked earlier, and granted: {what}.", name=whose, what=granted)
    for text in latest.values():
        flow.words(text, 13)
    theatre = view.read(("theatre", serial), lambda: view.game.theatre(serial))
    if theatre is not None and theatre.standoff is not None:
        flow.words(translate("Standoff: {what}.", what=translate_term(theatre.standoff.text)), 13, flow.ui.colours.gold)


def forces(ui: Ui, view: View, serial: int, flow: Flow) -> None:
    """Forces sent for this crisis."""
    rows = view.snapshot.world.deployments
    for place in view.snapshot.open_rows("deployments"):
        if int(rows["crisis"][place]) == serial:
            stage = translate_term(kinds.DEPLOYMENT_STAGES[int(rows["stage"][place])])
            stage = translate("arriving") if view.snapshot.is_arriving(place) else stage
            words = translate("{n} troops, {stage}", n=format_number(float(rows["troops"][place])), stage=stage)
            if button(ui, f"crisis.force.{int(rows['serial'][place])}", flow.take(34, 4), words, "plane", size=14):
                view.open("force", int(rows["serial"][place]))


def lead(ui: Ui, view: View, serial: int, flow: Flow) -> None:
    """If the player can give orders in the crisis's fight, draw the button that leads to it."""
    turn, wars = Turn(str(view.seat), PLAN, serial), view.schedule.wars
    if not wars.takes_orders(turn):
        return
    label = translate("Give orders") if wars.is_played(turn) else translate("Take command")
    if button(ui, "crisis.fight", flow.take(38, 6), label, "swords", primary=True, size=15):
        view.present(turn)


def draw_crisis_actions(ui: Ui, view: View, row, serial: int, flow: Flow) -> None:
    """Draw the player's actions for this crisis."""
    if view.seat is None:
        return
    lead(ui, view, serial, flow)
    target = view.code(int(row["target"]))
    found = [
        action for action in view.seen.council.actions()
        if (action.order.kind == "mediate" and action.order.subject == serial)
        or (action.order.kind == "pay" and action.order.whom == target)
    ]  # fmt: skip
    flow.rule()
    flow.title(translate("What to do"))
    action_rows(ui, view, found, flow, f"crisis.{serial}")
