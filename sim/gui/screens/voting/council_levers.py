"""Levers: orders that could change a council member's vote on a motion, each with its gain and cost."""

from sim.game.ai.appeal_preview import Prospect
from sim.game.cards.ledger import season_price
from sim.game.diplomacy.levers import Lever
from sim.game.diplomacy.motion_view import MotionReading, Voter
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import format_budget
from sim.gui.screens.common.icons import dollars, influence, men, points
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.vocab.calendar import DAYS_IN_MONTH, DAYS_IN_YEAR
from sim.vocab.number_format import percent

MOST_LEVERS = 4


def levers_on(view: View, motion: MotionReading, voter: Voter) -> list[Lever]:
    """Return the best lever of each kind for a member's vote or for the player's own motion.

    Levers are first sorted best first and then keep their positions, so that a second click never hits a different one.
    """
    if view.seat is None or voter.barred is not None or voter.state == view.seat:
        return []
    kept: dict[str, Lever] = {}
    task = view.task(motion.serial)
    for lever in view.levers(motion.serial, view.seat, voter.state):
        if lever.order.kind == "press":
            continue  # gas and trade pressure are ordered elsewhere
        if lever.order.option == "cut_motion" and not task.money:
            continue  # there is nothing to be cut
        about = lever.order.whom == voter.state or (lever.order.kind == "amend" and lever.order.whom is None)
        key = f"{lever.order.kind} {lever.order.option} {lever.order.value:g}" if lever.order.kind != "amend" else "amend"
        if about and key not in kept:
            kept[key] = lever
    best = sorted(kept, key=lambda key: (kept[key].refusal is not None, -(kept[key].gain or -9.0)))
    places = view.lever_places.setdefault((motion.serial, voter.state), {})
    for key in best:
        places.setdefault(key, len(places))
    return [kept[key] for key in sorted(best, key=places.__getitem__)][:MOST_LEVERS]


TURN_WORDS = {
    "lobby": "A call to {capital} would make that {chance}.", "pay": "Aid for {capital} would make that {chance}.",
    "amend": "Asking for less would make that {chance}.",
}  # fmt: skip
"""Text for the lever that would rescue a lost motion, by order kind."""


def lost_words(view: View, found: Prospect) -> str:
    """Say who would block a prospective motion and what would change that. Empty if the motion has a chance."""
    if not found.against:
        return ""
    lever = found.lever
    blocks = translate("{state} would block it.", state=view.state_name(found.against))
    if lever is None or lever.gain is None:
        return f"{blocks} {translate('None of your options would change that.')}"
    capital = view.capital(lever.order.whom or found.against)
    return f"{blocks} {translate(TURN_WORDS[lever.order.kind], capital=capital, chance=percent(found.chance + lever.gain))}"


def question(view: View, motion: MotionReading, voter: Voter) -> str:
    """Return the heading above a member's levers. Under consensus, an abstention is enough."""
    capital = view.capital(voter.state)
    if (voter.chosen or voter.intends) == "yes":
        return translate("What would keep {capital} on your side?", capital=capital)
    if motion.rule.rule == "consensus" and (voter.chosen or voter.intends) == "abstain":
        return translate("What would stop {capital} voting nay?", capital=capital)
    if motion.rule.rule == "consensus":
        return translate("What would persuade {capital} to abstain?", capital=capital)
    return translate("What would persuade {capital} to vote aye?", capital=capital)


def short_label(view: View, motion: MotionReading, lever: Lever) -> str:
    """Return a short label for a lever, specific to the motion and the member."""
    order = lever.order
    if order.kind == "amend":
        if order.option == "postpone":
            return translate("Vote two weeks later")
        task = view.task(motion.serial)
        part = order.value / motion.burden
        years = [round(task.days * one / DAYS_IN_YEAR) for one in (part, 1.0)]
        if task.troops and task.days >= 730 and 0 < years[0] < years[1]:
            return translate_plural("{n} year, not {of}", "{n} years, not {of}", years[0], of=years[1])
        months = [max(1, round(task.days * one / DAYS_IN_MONTH)) for one in (part, 1.0)]
        if task.troops and months[0] < months[1]:
            return translate_plural("{n} month, not {of}", "{n} months, not {of}", months[0], of=months[1])
        if task.troops:
            return translate("{n} men, not {of}", n=men(round(task.troops * part, -1)), of=men(round(task.troops, -1)))
        if task.money:
            return translate("{less}, not {more}", less=dollars(task.money * part), more=dollars(task.money))
        return translate("Ask for {share}", share=percent(order.value))
    capital = view.capital(order.whom or order.state)
    if order.kind == "pay":
        return translate("Aid for {capital}", capital=capital)
    usual = float(view.game.setting.parameters["lobby_cost"][0])
    return (
        translate("Call {capital}", capital=capital) if order.value <= usual else translate("Fly to {capital}", capital=capital)
    )


def short_price(view: View, motion: MotionReading, lever: Lever) -> str:
    """Return a lever's cost in short form. The tooltip has the full cost."""
    amount = lever.toll.amount
    if lever.toll.unit == "influence":
        amount = season_price(amount) if view.game.cabinet is not None else amount
        return translate("{n} influence", n=f"{amount:g}")
    if lever.toll.unit == "money":
        return dollars(amount)
    if lever.toll.unit == "ties":
        return f"{translate('ties')} \u2212{amount:.3g}"
    return translate("a smaller force") if view.task(motion.serial).troops else translate("less help")


def draw_lever(ui: Ui, view: View, motion: MotionReading, lever: Lever, box: Box, id: str) -> None:
    """Draw a lever with its gain and cost, and give its order when clicked."""
    c = ui.colours
    cabinet = view.game.cabinet
    reason = translate_term(lever.refusal.text if lever.refusal else "")
    gain = "" if lever.gain is None else points(lever.gain)
    is_idle = lever.gain is not None and abs(lever.gain) < 0.005
    if is_idle and lever.order.option == "postpone":
        gain = translate("time to win votes")
    elif is_idle:  # keep the lever in position, but disable it with a reason
        gain, reason = translate("no effect"), reason or translate("it would not change this vote")
    hit = ui.hit(
        id,
        box,
        text=f"{translate_term(lever.label)} {gain} {translate_term(lever.price)}",
        state=f"disabled: {reason}" if reason else "",
    )
    ui.box(
        box,
        mix_colours(c.raised, c.panel, 0.5) if reason else c.pressed if hit.hovered else c.raised,
        5,
        c.line if reason else c.edge,
    )
    ui.text(box.x + 8, box.y + 2, short_label(view, motion, lever), 14, c.third if reason else c.text, "medium", most=box.w - 14)
    wide = ui.text(
        box.x + 8,
        box.y + 21,
        gain or translate("not now"),
        13,
        c.third if reason else c.second if is_idle else c.good if (lever.gain or 0) > 0 else c.bad,
        "bold",
    )
    if cabinet is not None and lever.toll.unit == "influence":
        influence(ui, box.right - 7, box.y + 25, round(season_price(lever.toll.amount)), c.third if reason else c.gold)
    elif cabinet is not None and lever.toll.unit == "money":
        colour = c.third if reason else c.violet
        wide = ui.text(
            box.right - 7, box.y + 21, format_budget(lever.toll.amount / cabinet.month_money), 13, colour, align="right"
        )
        ui.icon("coins", box.right - 26 - wide, box.y + 23, 14, colour)
    else:
        ui.text(box.right - 7, box.y + 21, short_price(view, motion, lever), 13, c.third, align="right", most=box.w - wide - 20)
    ui.focus_ring(id, box, 5)
    price = translate_term(lever.price)
    if cabinet is not None and lever.toll.unit == "influence":
        price = translate("{n} influence", n=format_number(season_price(lever.toll.amount), 1))
    rows = [TipRow(translate("change in the chance"), gain or "–"), TipRow(translate("price"), price)]
    explain(
        ui,
        id,
        box,
        lambda: Tip(
            sentence_case(translate_term(lever.label)),
            translate("lever"),
            rows,
            reason or translate("Simulated in a copy of the game with the same random numbers. Click to order it."),
        ),
    )
    if hit.clicked and not reason:
        view.give(lever.order)
