"""The state panel: its indicators, membership, relations and the actions available towards it."""

from functools import partial

import numpy as np

from sim.game.battles.fight_day import forces_in
from sim.game.briefs.war_reports import rounded
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button, chip, tabs
from sim.gui.office_holders import leader_text
from sim.gui.screens.common.card_text import money_words
from sim.gui.screens.common.icons import men, money, signed
from sim.gui.screens.common.panel import Flow, body, head
from sim.gui.screens.common.quantity_labels import is_shown, quantity_name
from sim.gui.screens.inspectors.actions import action_rows
from sim.gui.screens.inspectors.quantity_rows import point, share_row
from sim.gui.view_state import View
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.number_format import percent
from sim.rules.vocab.theatre import RUNNING

SHARES = ("stability", "readiness", "legitimacy", "reputation", "engaged", "outside_patron", "protest", "democracy")


def state_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel of the state that is shown."""
    code = view.shown if isinstance(view.shown, str) else view.seat or view.game.names.states[0]
    mine = code == view.seat
    y = head(ui, view, box, "flag", translate("State"), translate("you govern") if mine else "")
    wide = ui.flag(view.flag(code), box.x + 16, y + 6, 22)
    ui.text(box.x + 26 + wide, y, view.state_name(code), 22, ui.colours.text, "bold", most=box.w - wide - 46)
    y += 36
    absent = view.absent(code)
    if absent:
        ui.paragraph(Box(box.x + 16, y + 6, box.w - 32, 200), absent + ".", 15, ui.colours.gold, "medium")
        return
    x = box.x + 16
    for text, icon in badges(view, code):
        if x + ui.text_width(text, 13) + 36 > box.right:
            break
        x += chip(ui, x, y, text, icon) + 6
    y += 32
    key = "state.tab"
    chosen = ui.memory.get(key, 0)
    names = [translate("Facts"), translate("Relations"), translate("What to do")]
    chosen = tabs(ui, key, Box(box.x + 16, y, box.w - 32, 30), names, chosen if isinstance(chosen, int) else 0)
    ui.memory[key] = chosen
    with body(ui, f"state.{code}.{chosen}", box, y + 38, box.bottom - 10) as flow:
        (facts, relations, doings)[chosen](ui, view, code, flow)


SEAT_WORDS = {
    "outside": "outside {name}",
    "signatory": "signatory of {name}",
    "member": "member of {name}",
    "suspended": "suspended in {name}",
    "frozen": "not participating in {name}",
    "leaving": "leaving {name}",
    "left": "left {name}",
    "applicant": "applicant to {name}",
    "observer": "observer of {name}",
    "partner": "partner of {name}",
    "expelled": "expelled from {name}",
    "ended": "outside {name}",
}
"""Labels for a state's status in the organisation in focus."""


def badges(view: View, code: str) -> list[tuple[str, str]]:
    """Status in the organisation in focus, who governs, how long the leader is in power."""
    status = kinds.SEAT_STATUSES[int(view.snapshot.seat("status", code))]
    years = (view.game.day - view.snapshot.state("leader_since", code)) / DAYS_IN_YEAR
    tenure = translate_plural("{n} year in office", "{n} years in office", round(years))
    return [
        (translate(SEAT_WORDS[status], name=translate_term(view.focus)), "shield"),
        (tenure if years >= 1.0 else translate("new leader"), "crown"),
        (translate_term(view.game.seats.who(code)), "user-round"),
    ]


def troops_in_fights(view: View, code: str) -> float:
    """Return a state's troops in the theatres of all running fights."""
    world, state = view.game.space.world, view.game.names.state(code)
    slots = np.flatnonzero((world.theatres["crisis"] > 0) & (world.theatres["outcome"] == RUNNING)).tolist()
    return sum(force.men for slot in slots for force in forces_in(world, slot) if force.owner == state)


def facts(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw the state's and its membership's indicators, with tooltips and history."""
    c, snapshot = ui.colours, view.snapshot

    def history(column: str) -> np.ndarray:
        return view.game.history.state(column, view.game.names.state(code))

    if leader := leader_text(view.game, code):
        flow.fact(translate("led by"), leader)
    flow.title(translate("Government and forces"), translate("two years"))
    for column in filter(partial(is_shown, view), SHARES):
        share_row(flow, "state", column, snapshot.state(column, code), history)
    flow.rule()
    influence, treasury = f"{snapshot.state('influence', code):.0f}", money(snapshot.state("treasury", code))
    cabinet = view.game.cabinets.get(code)
    if cabinet is not None:  # the same as in the header
        influence = translate("{n} of {all}", n=cabinet.ledger.left, all=cabinet.ledger.capacity)
        treasury = money_words(cabinet, cabinet.ledger.money)
    for column, shown in (
        ("influence", influence), ("treasury", treasury),
        ("gdp", money(snapshot.state("gdp", code) / 1e6)), ("population", men(snapshot.state("population", code))),
        ("active_military", men(snapshot.state("active_military", code))),
        ("troops_abroad", men(snapshot.state("troops_abroad", code))),
    ):  # fmt: skip
        if cabinet is None and not is_shown(view, column):
            continue  # hidden for other states, which have no card-game equivalent
        row = flow.fact(quantity_name(column), shown)
        point(ui, f"state.fact.{column}", row, column, shown)
        if column == "active_military" and (fighting := troops_in_fights(view, code)) >= 1.0:
            flow.words(translate("About {n:,.0f} are in the area of the fighting. Only those fight.", n=rounded(fighting)), 13)
    flow.rule()
    is_outside = kinds.SEAT_STATUSES[int(snapshot.seat("status", code))] in ("outside", "ended")
    name = translate_term(view.focus)
    flow.title(translate("Attitude to {name}", name=name) if is_outside else translate("Membership of {name}", name=name))
    for column in ("opinion", "grievance", "boycott"):
        share_row(flow, "state", column, snapshot.seat(column, code), history)
    if is_outside:
        return  # it makes no appeals and owes no dues
    asked, helped = (int(snapshot.seat(one, code) + snapshot.seat(f"{one}_before", code)) for one in ("asked", "helped"))
    flow.fact(translate("appeals made, answered with more than words"), f"{asked}, {helped}")
    arrears = snapshot.seat("arrears", code)
    flow.fact(
        translate("dues"),
        translate("paid") if arrears <= 0 else translate("{n} years in arrears", n=f"{arrears:.1f}"),
        c.bad if arrears > 0 else None,
    )


def relations(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """Draw the state's affinity to, and dependence on, every other state."""
    c, names = ui.colours, view.game.names
    place = names.state(code)
    pairs = view.snapshot.world.pairs
    others = [p for p in range(len(names.states)) if p != place and view.snapshot.world.states["present"][p]]
    others.sort(key=lambda p: -float(pairs["affinity"][place, p]))
    flow.title(translate("Relations between governments"), translate("depends on"))
    for other in others:
        row = flow.take(23)
        id = f"state.tie.{names.states[other]}"
        hit = ui.hit(id, row, text=names.text("states", other), group="state.ties")
        if hit.hovered:
            ui.box(row, c.bar, 4)
        ui.flag(view.flag(names.states[other]), row.x, row.y + 5, 11)
        ui.text(row.x + 24, row.y + 1, names.text("states", other), 13, c.text, most=110)
        affinity, middle = float(pairs["affinity"][place, other]), row.x + 140 + (row.w - 250) / 2
        half = (row.w - 250) / 2
        ui.line(middle, row.y + 2, middle, row.y + 20, c.edge)
        wide = abs(affinity) * half
        ui.box((middle if affinity > 0 else middle - wide, row.y + 6, max(1.0, wide), 10), c.good if affinity > 0 else c.bad, 2)
        ui.text(row.right - 62, row.y + 1, signed(100 * affinity, 0), 13, c.text, "bold", "right")
        ui.text(row.right - 4, row.y + 1, percent(float(pairs["dependence"][place, other])), 13, c.second, align="right")
        ui.focus_ring(id, row, 4)
        if hit.clicked:
            view.open("state", names.states[other])


def doings(ui: Ui, view: View, code: str, flow: Flow) -> None:
    """What the player's government can do towards this state, or for itself."""
    if view.seat is None:
        flow.words(translate("You are only watching."))
        return
    found = [
        action for action in view.seen.council.actions()
        if (code == view.seat and action.order.whom is None) or action.order.whom == code
    ]  # fmt: skip
    if code != view.seat:
        flow.words(
            translate("What {mine} can do towards {other} today:", mine=view.state_name(view.seat), other=view.state_name(code)),
            13,
        )
    action_rows(ui, view, found, flow, f"state.{code}")
    if code == view.seat and button(
        ui, "state.amend", flow.take(36, 4), translate("Propose a charter amendment"), "file-pen-line", size=14
    ):
        view.dialog = ("amend", view.focus)
