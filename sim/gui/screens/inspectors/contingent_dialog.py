"""The negotiation after a vote for troops: our unit, size and caveat, the others' contingents, and what ours would change."""

from typing import TYPE_CHECKING

from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.contingents import CAVEAT_TITLES, Contingent, available_units, contingent_of, has_promised_troops
from sim.game.forecasting.crisis_outcomes import Fight, FightForecast
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.widgets import button, choice_chip, drop_down, slider
from sim.gui.number_format import format_number
from sim.gui.screens.common.battle_result_text import end_title
from sim.gui.screens.common.decision_text import story_of, subject_of, title_of
from sim.gui.screens.common.icons import men
from sim.gui.view_state import View
from sim.orders.contingent_orders import force_being_raised
from sim.orders.order import Order
from sim.report.names import sentence_case
from sim.utils.messages import Message
from sim.vocab.number_format import percent

if TYPE_CHECKING:
    from sim.orders.dispatch import OpenDecision

WIDE, HIGH, GAP = 980.0, 650.0, 28.0
ROW = 62.0
"""Height of another member's contingent."""
OTHERS, OFFERS, ENDS = 7, 4, 3
"""The most contingents on a page, and the most offers and outcomes listed."""
CAVEAT_MEANINGS = {
    "no_caveat": Message("They do whatever the mandate allows. The strongest signal, and the greatest risk."),
    "guard_only": Message("They defend the place where they stand and never attack. A weaker signal."),
    "no_combat": Message("They bring relief and fight only in self-defence. They impress nobody, and earn little gratitude."),
}


def contingent_dialog(ui: Ui, view: View, serial: int) -> None:
    """Draw the dialog of the force with this serial. A state that is not asked for troops sees only the others' contingents."""
    all_of_them = view.read(("contingents", serial), lambda: view.game.contingents(serial))
    if view.seat is None or not all_of_them:
        view.dialog = None
        return
    asked = next((one for one in view.waiting() if one.kind == "contribute" and one.subject == serial), None)
    title = title_of(view, asked) if asked is not None else translate("Who sends troops?")
    answer: Order | None = None
    with dialog(ui, "decision", title, WIDE if asked is not None else WIDE / 2 + GAP, HIGH, "users") as opened:
        inner = opened.inner
        half = (inner.w - GAP) / 2 if asked is not None else inner.w
        others = [one for one in all_of_them if one.state != view.seat]
        right, partner = Box(inner.right - half, inner.y, half, inner.h - 70), ui.memory.get(f"decision.partner.{serial}")
        chosen = next((one for one in others if one.state == partner), None)
        if chosen is None:
            other_contingents(ui, view, serial, others, right)
        else:
            offers_to(ui, view, serial, chosen, right)
        later = translate("Decide later") if asked is not None else translate("Close")
        if asked is not None:
            answer = our_contingent(ui, view, asked, Box(inner.x, inner.y, half, inner.h))
            due = translate("If you do not answer, your ministers decide on {day}.", day=short_day(asked.deadline))
            ui.text(inner.right, inner.bottom - 62, due, 13, ui.colours.third, align="right", most=half)
        if button(ui, "decision.later", Box(inner.right - 200, inner.bottom - 36, 200, 36), later, "clock", size=14):
            opened.closed = True
    if opened.closed or (answer is not None and view.give(answer)):
        view.dialog = None


def heading(ui: Ui, box: Box, y: float, text: str) -> float:
    """Draw a section's heading and return the y below it."""
    ui.text(box.x, y, text.upper(), 13, ui.colours.second, "bold", spacing=1.2, most=box.w)
    return y + 24


def our_contingent(ui: Ui, view: View, asked: "OpenDecision", box: Box) -> Order | None:
    """Draw our contingent with its controls, the forecast and both answers. Return the answer that was chosen."""
    c, game, seat, serial = ui.colours, view.game, str(asked.state), asked.subject
    force, state = force_being_raised(game.space, serial), game.names.state(seat)
    ui.text(box.x, box.y, subject_of(view, asked), 16, c.text, "medium", most=box.w)
    ui.paragraph(Box(box.x, box.y + 26, box.w, 40), story_of(view, asked), 13, c.second)
    y = heading(ui, box, box.y + 74, translate("Our contingent"))
    unit_list(ui, view, serial, Box(box.x, y, box.w, 32))
    most = view.read(("contingent", serial), lambda: contingent_of(game, force, state)).troops
    key = f"decision.troops.{asked.serial}"
    known = ui.memory.get(key, most)
    troops = min(most, float(known)) if isinstance(known, (int, float)) else most
    step = max(1.0, round(most / 20))
    troops = slider(ui, "decision.troops", Box(box.x, y + 38, box.w, 34), troops, min(step, most), most, step, men(troops))
    ui.memory[key] = troops if troops < most else asked.value
    ours = view.read(("contingent", serial, troops), lambda: contingent_of(game, force, state, troops))
    x = box.x
    for caveat, title in CAVEAT_TITLES.items():
        pressed, wide = choice_chip(ui, f"decision.{caveat}", x, y + 80, translate_term(title), caveat == ours.caveat, 26)
        if pressed:
            view.give(Order(seat, "contribute", caveat, serial))
        x += wide + 8
    ui.paragraph(Box(box.x, y + 112, box.w, 40), translate_term(CAVEAT_MEANINGS[ours.caveat]), 13, c.second)
    ui.paragraph(Box(box.x, y + 154, box.w, 44), journey_words(view, ours), 14, c.gold)
    yes = Order(seat, "contribute", "yes", serial, troops, None, str(asked.organisation))
    no = yes._replace(option="no", value=0.0)
    forecast(ui, view, force, (yes, no), Box(box.x, y + 210, box.w, 150))
    if view.read(("promised troops", serial), lambda: has_promised_troops(game, force, state)):
        warning = translate("You promised troops. If you send none, every member will trust you less.")
        ui.paragraph(Box(box.x, box.bottom - 80, box.w, 40), warning, 14, c.gold, "medium")
    wide, answer = (box.w - 8) / 2, None
    for x, order, text in ((box.x, yes, translate("Send troops")), (box.x + wide + 8, no, translate("Send no troops"))):
        at = Box(x, box.bottom - 36, wide, 36)
        if button(ui, f"decision.{order.option}", at, text, primary=order is yes, reason=view.refusal(order), size=14):
            answer = order
    return answer


def unit_list(ui: Ui, view: View, serial: int, box: Box) -> None:
    """Draw the list of the units that we could send, and give the order for one that is picked."""
    game, seat = view.game, str(view.seat)
    units, rows = [-1, *view.read(("units", serial), lambda: available_units(game, serial, seat))], game.space.world.units
    labels = [translate("Troops from the whole army")] + [
        translate(
            "{n} · {ready} ready · {unit}", n=men(float(rows["personnel"][unit])), ready=percent(float(rows["readiness"][unit])),
            unit=game.names.text("units", unit),
        )
        for unit in units[1:]
    ]  # fmt: skip
    now = int(game.space.world.contingents["unit"][force_being_raised(game.space, serial), game.names.state(seat)])
    reason = "" if len(units) > 1 else translate("we have assigned no unit to this force")
    chosen = units[drop_down(ui, "decision.unit", box, labels, units.index(now) if now in units else 0, reason)]
    if chosen != now and now in units:
        view.give(Order(seat, "contribute", "unit", serial, chosen + 1.0))


def journey_words(view: View, one: Contingent) -> str:
    """Describe when and how a contingent would arrive."""
    day = short_day(one.arrives)
    if one.route == "in_country":
        return translate("Deploys from a base in the country on {day}.", day=day)
    if one.carried is not None:
        if one.carried <= 0.0:
            return translate("No transport is free, or no route is open: the troops would have to wait.")
        short = (
            translate("Transport is free for only {n} troops.", n=format_number(one.carried)) if one.carried < one.troops else ""
        )
        return f"{translate('Arrives by sea on {day}.', day=day)} {short}".strip()
    text = translate("Arrives overland on {day}.", day=day)
    if one.route == "air":
        text = translate("Arrives by air on {day}.", day=day)
    if one.complete > one.arrives:
        text = f"{text} {translate('Complete on {day}.', day=short_day(one.complete))}"
    if one.lifter is not None and one.route == "air":
        text = f"{text} {translate('Lift: {state}.', state=view.state_name(one.lifter))}"
    if one.closed_airspace is not None:
        text = f"{text} {translate('Airspace closed: {state}.', state=view.state_name(one.closed_airspace))}"
    return text


def forecast(ui: Ui, view: View, force: int, answers: tuple[Order, Order], box: Box) -> None:
    """Draw the likeliest outcomes and the deaths for each answer that is open to us, if the crisis is a fight."""
    c, game = ui.colours, view.game
    crisis = int(game.space.world.deployments["crisis"][force])
    fight, seen = Fight.of(game, crisis, view.seat), view.read(("theatre", crisis), lambda: game.theatre(crisis))
    if fight is None or seen is None:
        return

    def after(order: Order) -> FightForecast:
        return fight._replace(space=fork_with_orders(game.space, game.setting, game.names, [order])).forecast()

    titles = (translate("if we send"), translate("if we do not"))
    columns = [
        (box.right - 110 * (1 - index), title, view.read(("contingent forecast", order), lambda order=order: after(order)))
        for index, (title, order) in enumerate(zip(titles, answers, strict=True))
        if not view.refusal(order)
    ]
    if not columns:
        return
    y = heading(ui, box._replace(w=box.w - 220), box.y, translate("Possible outcomes"))
    ends = list(columns[0][2].likeliest())[:ENDS]
    labels = [*(end_title(seen, end, False) for end in ends), translate("Further deaths expected")]
    for line, label in enumerate(labels):
        ui.text(box.x, y + 26 * line, label, 14, c.text, most=box.w - 190)
    for x, title, found in columns:
        ui.text(x, box.y, title, 13, c.third, align="right", most=106)
        for line, figure in enumerate([*(percent(found.chance(end).value) for end in ends), men(found.dead)]):
            ui.text(x, y + 26 * line, figure, 14, c.text, "bold", "right")


def other_contingents(ui: Ui, view: View, serial: int, others: list[Contingent], box: Box) -> None:
    """Draw a page of the other members' contingents, each with a button for our offers."""
    c, y = ui.colours, heading(ui, box, box.y, translate("Other contingents"))
    if not others:
        ui.text(box.x, y, translate("Nobody else has been asked."), 14, c.third, most=box.w)
    page, pages = ui.memory.get("decision.page", 0), -(-len(others) // OTHERS)
    page = page % pages if isinstance(page, int) and pages else 0
    for one in others[page * OTHERS : (page + 1) * OTHERS]:
        contingent_row(ui, view, one, Box(box.x, y, box.w, ROW))
        if button(ui, f"decision.offers.{one.state}", Box(box.right - 110, y - 2, 110, 26), translate("Offers"), size=13):
            ui.memory[f"decision.partner.{serial}"] = one.state
        y += ROW
    if pages > 1 and button(ui, "decision.page", Box(box.x, y, 200, 28), translate("More contingents"), size=13):
        ui.memory["decision.page"] = page + 1


def contingent_row(ui: Ui, view: View, one: Contingent, box: Box) -> None:
    """Draw another member's contingent: its size, the chance that it is sent, and its journey."""
    ui.flag(view.flag(one.state), box.x, box.y + 5, 12)
    name, chance = view.state_name(one.state), percent(one.chance)
    said = translate("{state}: {n} troops, {chance} likely", state=name, n=men(one.troops), chance=chance)
    ui.text(box.x + 26, box.y, said, 14, ui.colours.text, "medium", most=box.w - 142)
    ui.paragraph(Box(box.x + 26, box.y + 24, box.w - 26, ROW - 24), journey_words(view, one), 13, ui.colours.second)


def offers_to(ui: Ui, view: View, serial: int, one: Contingent, box: Box) -> None:
    """Draw what we can offer for another member's contingent: lift, payments and promises, or the deal already made."""
    game, seat, y = view.game, str(view.seat), heading(ui, box, box.y, translate("Offers"))
    contingent_row(ui, view, one, Box(box.x, y, box.w, ROW))
    if button(ui, "decision.back", Box(box.right - 110, y - 2, 110, 26), translate("Back"), size=13):
        ui.memory[f"decision.partner.{serial}"] = None
    y += ROW + 8
    for move in view.read(("contingent moves", serial), lambda: game.contingent_moves(serial, seat)):
        if move.order.whom == one.state:
            text = translate("Offer lift") if move.order.option == "offer_lift" else translate("Withdraw our offer of lift")
            reason = translate_term(move.refusal) if move.refusal else ""
            if button(ui, "decision.lift", Box(box.x, y, box.w, 34), text, "plane", reason=reason, size=14):
                view.give(move.order)
            y += 44
    made = [
        deal for deal in view.read("deals", game.deals) if (deal.giver, deal.taker, deal.subject) == (seat, one.state, serial)
    ]
    if made:
        stage = translate("They accepted.") if made[-1].stage == "agreed" else translate("They refused.")
        stage = translate("They have not answered yet.") if made[-1].stage == "offered" else stage
        y += ui.paragraph(Box(box.x, y, box.w, 60), f"{made[-1].text} {stage}", 13, ui.colours.gold) + 10
    offers = view.read(("troop offers", serial, one.state), lambda: game.offers_for(seat, one.state, "troops", serial))
    for number, offer in enumerate(offers[:OFFERS] if one.chance < 1.0 else ()):
        ui.paragraph(
            Box(box.x, y, box.w - 150, ROW),
            translate_term(offer.refusal.text) if offer.refusal else sentence_case(offer.text),
            13,
            ui.colours.second,
        )
        if not offer.refusal:
            text = translate("Offer ({chance})", chance=percent(offer.acceptance))
            if button(ui, f"decision.offer.{number}", Box(box.right - 140, y, 140, 32), text, size=13):
                view.give(offer.order)
        y += ROW + 4
