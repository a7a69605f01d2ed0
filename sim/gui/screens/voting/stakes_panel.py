"""The stakes panel: crisis outcomes if the motion passes or is blocked, and the factors that affect its chance."""

from sim.batch.intervals import Estimate
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.previews import changes, outcome_act
from sim.game.cards.vote_feedback import aid_for, bill, is_on_help
from sim.game.diplomacy.levers import MOTIVES, Mover
from sim.game.diplomacy.motion_view import MotionReading
from sim.game.forecasting.vote_stakes import MOST
from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Swing, tornado
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import choice_chip, explain
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import format_budget, format_meter_changes
from sim.gui.screens.common.icons import TERM_ICONS, motive_label, points
from sim.gui.screens.common.panel import Flow
from sim.gui.view_state import View
from sim.gui.vote_stakes import Stake, Stakes
from sim.vocab import kinds
from sim.vocab.number_format import percent

PIECES = 4
"""The frame in which the panel is filled (`Ui.unfold`)."""
HEAD, FOOT = 44.0, 34.0
ROW, LOW = 74.0, 40.0
"""Heights of a row with its sentence below the title, and of one without."""
SWING = 21.0
TITLE = 44.0
LIVES, PART = 5.0, 0.05
"""Minimum difference in deaths between the two forecasts that is reported, as a count and as a fraction."""
TROOPS = tuple(kinds.INSTRUMENTS[one] for one in kinds.TROOPS)
FEWEST, MOST_SWINGS = 3, 8
"""Tornado bars: the minimum worth showing below the outcomes, and the maximum drawn."""


def stakes_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the panel beside that of the council."""
    serial = view.shown
    if not isinstance(serial, int) or serial not in view.motions():
        return
    motion, c = view.motion(serial), ui.colours
    ui.panel(box)
    ui.fill(box.inset(3), c.panel)  # opaque, so that map labels do not show through
    ui.block("stakes", box)
    view.stakes(serial)  # start the forecasts now
    if ui.unfold(f"stakes.{serial}", PIECES) < PIECES:
        return  # let the council panel appear first
    ui.icon("scale", box.x + 16, box.y + 14, 17, c.gold)
    flow, bottom = Flow(ui, box.x + 14, box.y + HEAD, box.w - 28), box.bottom - 10
    told, swings = view.stakes(serial), min(MOST_SWINGS, len(movers_of(view, motion)))
    left = bottom - flow.y - 24 - FOOT - ROW * (len(told.ends) if told else MOST)
    if view.game.cabinet is not None or (swings and left >= TITLE + SWING * min(swings, FEWEST)):  # there is room for both
        ui.text(box.x + 42, box.y + 11, translate("What is at stake in this vote"), 17, c.text, "bold", most=box.w - 58)
        stakes_part(ui, view, motion, flow, "follows", bottom)
        if not swings:
            return
        ui.text(flow.x, flow.y + 12, translate("Key factors"), 14, c.second, "bold")
        flow.y += 10
        moves(ui, view, motion, flow, int((left - TITLE) // SWING))
        return
    stakes_part(ui, view, motion, flow, chosen_part(ui, box), bottom)


def chosen_part(ui: Ui, box: Box) -> str:
    """Draw the panel's two tabs and return the selected one's id."""
    known = ui.memory.get("council.outlook")
    chosen = known if known in ("follows", "moves") else "follows"
    x = box.x + 42
    for id, words in (("follows", translate("What is at stake in this vote")), ("moves", translate("Key factors"))):
        pressed, wide = choice_chip(ui, f"council.outlook.{id}", x, box.y + 11, words, id == chosen, 23)
        x += wide + 8
        if pressed:
            chosen = ui.memory["council.outlook"] = id
    return str(chosen)


def stakes_part(ui: Ui, view: View, motion: MotionReading, flow: Flow, part: str, bottom: float) -> None:
    """Draw one tab's content down to `bottom`: the outcomes (`follows`) or the factors (`moves`)."""
    if part == "moves":
        moves(ui, view, motion, flow)
        return
    c, told = ui.colours, view.stakes(motion.serial)
    passed, blocked, wide = columns_of(flow)
    if told is None or told.ends:
        head, (if_passed, if_blocked) = flow.take(24), column_titles(motion)
        ui.icon("check", passed, head.y + 3, 13, c.good)
        ui.text(passed + 18, head.y, if_passed, 13, c.good, "medium", most=wide + 6)
        ui.icon("x", blocked, head.y + 3, 13, c.bad)
        ui.text(blocked + 18, head.y, if_blocked, 13, c.bad, "medium", most=flow.right - blocked - 18)
    if told is None:
        words = translate("Weighing the odds …") if view.forecasting else translate("No forecast is available.")
        ui.text(flow.x, flow.take(24).y, words, 14, c.third)
        return
    if told.ends:
        room = (bottom - FOOT - flow.y) / len(told.ends)
        high = max(LOW, min(ROW, room)) - 6
        for stake in told.ends:
            if flow.y + high <= bottom:
                stake_row(ui, view, motion, stake, flow.take(high, 6), (passed, blocked, wide))
    words, whole = vote_consequence_text(view, motion), summary(view, motion, told)
    if whole and flow.y + 22 <= bottom:
        ui.icon("users" if told.killed else "scale", flow.x + 2, flow.y + 5, 15, c.gold)
        line = flow.take(26)
        ui.text(
            line.x + 26, line.y + 2, whole, ui.fitting(whole, 14, line.w - 28, "medium", 12), c.gold, "medium", most=line.w - 28
        )
    if words and flow.y + 22 <= bottom:
        ui.icon("handshake", flow.x + 2, flow.y + 5, 15, c.good)
        line = flow.take(26)
        ui.text(line.x + 26, line.y + 2, words, ui.fitting(words, 14, line.w - 28, least=12), c.text, most=line.w - 28)


def column_titles(motion: MotionReading) -> tuple[str, str]:
    """Return the titles of the two forecasts."""
    if motion.claim is not None:
        return translate("if upheld"), translate("if rejected")
    return translate("if it passes"), translate("if blocked")


def columns_of(flow: Flow) -> tuple[float, float, float]:
    """Return the x positions of the passed and blocked columns, and their bar width."""
    wide = min(150.0, flow.w * 0.175)
    return flow.right - 2 * wide - 34, flow.right - wide - 10, wide


def stake_row(
    ui: Ui, view: View, motion: MotionReading, stake: Stake, box: Box, places: tuple[float, float, float]
) -> None:  # fmt: skip
    """Draw an outcome with its description and its chance in both forecasts."""
    c = ui.colours
    hue: Colour = getattr(c, stake.colour)
    id = f"council.follows.{motion.serial}.{stake.id}"
    said = translate(
        "{end}: {passed} or {blocked}", end=stake.title, passed=format_chance(stake.passed), blocked=format_chance(stake.blocked)
    )
    ui.hit(id, box, focusable=False, text=said)
    ui.box(box, c.bar, 5, c.line)
    ui.fill((box.x, box.y + 2, 3, box.h - 4), hue)
    passed, blocked, wide = places
    tall, x = box.h >= 50, box.x + 44
    ui.icon(stake.icon, box.x + 14, box.y + (10 if tall else (box.h - 18) / 2), 18, hue)
    room = passed - x - 12
    ui.text(x, box.y + (6 if tall else (box.h - 22) / 2), stake.title, 16, c.text, "bold", most=room)
    if tall:
        ui.text(x, box.y + 30, stake.meaning, 13, c.second, most=room)
    for at, chance, other in ((passed, stake.passed, stake.blocked), (blocked, stake.blocked, stake.passed)):
        strong = chance.value >= other.value
        ui.text(at, box.y + (5 if tall else 2), percent(chance.value), 19 if tall else 16, c.text if strong else c.second, "bold")
        track = Box(at, box.y + (37 if tall else box.h - 9), wide, 6 if tall else 4)
        ui.box(track, c.pressed, 3)
        if chance.value > 0.0:
            ui.box(track._replace(w=max(3.0, wide * chance.value)), hue if strong else mix_colours(c.pressed, hue, 0.6), 3)
    explain(ui, id, box, lambda: stake_tip(view, motion, stake))


def format_chance(chance: Estimate) -> str:
    """Format a chance with its interval."""
    return f"{percent(chance.value)} ({100 * chance.low:.0f}–{100 * chance.high:.0f})"


def stake_tip(view: View, motion: MotionReading, stake: Stake) -> Tip:
    """Return a tooltip with an outcome's description and the uncertainty of its chances."""
    rows = [*map(TipRow, column_titles(motion), map(format_chance, (stake.passed, stake.blocked)))]
    note = (
        stake.meaning
        + "\n"
        + translate(
            "From {n} simulations of each case, with the same random numbers; the 95 % interval is in brackets.", n=stake.passed.n
        )
    )
    total = (translate("passing changes it by"), points(stake.gap))
    return Tip(stake.title, translate("by {day}", day=short_day(view.stakes_day())), rows, note, total=total)


def summary(view: View, motion: MotionReading, told: Stakes) -> str:
    """Summarise the two forecasts in a sentence. Empty if the only stake is how the vote is remembered."""
    if told.killed is not None and abs(told.killed[0] - told.killed[1]) >= max(LIVES, PART * max(told.killed)):
        passed, blocked = (format_number(round(dead, -1 if dead >= 100 else 0)) for dead in told.killed)
        if motion.claim is not None:
            return translate("Expected deaths: {passed} if upheld, {blocked} if rejected.", passed=passed, blocked=blocked)
        return translate("Expected deaths: {passed} if it passes, {blocked} if it is blocked.", passed=passed, blocked=blocked)
    if told.matters:
        return translate("The columns show what follows with and without this decision.")
    if motion.claim is not None:
        return translate("Only troops would change the course of events, and a ruling alone brings none.")
    if motion.target == view.seat and motion.instrument in TROOPS:
        return translate("The troops would be too few or too late to change how it ends.")
    if vote_consequence_text(view, motion):
        return ""
    if motion.clause is not None:  # the forecast sees one year, and a charter lasts longer
        return translate("If it passes, the new wording applies to all later decisions.")
    return translate("The next year looks much the same however the vote goes.")


def vote_consequence_text(view: View, motion: MotionReading) -> str:
    """In a card game, describe the consequences and cost of the player's vote, or the gain from help to the player."""
    cabinet = view.game.cabinet
    if cabinet is not None and motion.target == view.seat and motion.instrument == "material_aid":
        return translate(
            "If it passes and all pay: Money +{money}.",
            money=format_budget(aid_for(cabinet, motion.serial)),
        )
    if cabinet is not None and motion.target == view.seat:
        if motion.claim is not None:  # the appeal is not answered yet
            return ""
        return str(view.read(("awaited", motion.serial), lambda: awaited(cabinet, motion.instrument)))
    if cabinet is None or motion.target is None or not is_on_help(motion.instrument):
        return ""
    if not has_vote(view, motion):
        return ""
    words = translate("{state} remembers your vote: aye earns a favour, nay a grudge.", state=view.state_name(motion.target))
    paid = bill(cabinet, motion.serial) if motion.instrument == "material_aid" else 0.0
    # Smaller amounts do not show in the top bar.
    return f"{words} {translate('Your share: Money −{n}.', n=format_budget(paid))}" if paid >= 0.05 else words


def has_vote(view: View, motion: MotionReading) -> bool:
    """Return whether the player can vote on a motion, which is not so after leaving the organisation."""
    return any(one.state == view.seat and one.barred is None for one in motion.voters)


def awaited(cabinet: Cabinet, instrument: str) -> str:
    """Describe the meter changes from the council's answer to the player's appeal. Empty if there are none."""
    for due in cabinet.ledger.due:
        entry = cabinet.cards[due.act.card].answers[due.act.answer]
        if entry.order is not None and entry.order.asks_council and entry.order.option == instrument and entry.fails is not None:
            acts = (outcome_act(cabinet, due.act.card, due.act.answer, way, due.act.whom) for way in ("works", "fails"))
            good, ill = (format_meter_changes(changes(cabinet, act)) for act in acts)
            if not good and not ill:
                return ""
            nothing = translate("no change")
            return translate(
                "For you: {passed} if it passes, {blocked} if it is blocked.", passed=good or nothing, blocked=ill or nothing
            )
    return ""


# -- what moves the chance -------------------------------------------------------------------------------------------------


def movers_of(view: View, motion: MotionReading) -> list[Mover]:
    """Return the factors large enough to draw. If any no blocks, only votes whose yes raises the chance are included."""
    if view.game.cabinet is not None:  # a card game shows the blocker and the levers instead
        return []
    found = [mover for mover in view.movers(motion.serial) if mover.swing > 0.004]
    if motion.rule.rule in ("consensus", "unanimity"):
        found = [mover for mover in found if mover.what in MOTIVES or mover.high - motion.chance >= 0.02]
    return found


def moves(ui: Ui, view: View, motion: MotionReading, flow: Flow, most: int = MOST_SWINGS) -> None:
    """Draw a tornado chart of the votes and motives that affect the chance."""
    found = movers_of(view, motion)[: min(most, MOST_SWINGS)]
    if not found:
        flow.words(translate("Nothing changes it by even half a point."), 13, ui.colours.third)
        return
    ui.text(flow.right - 4, flow.take(24).y, translate("chance of passing, %"), 13, ui.colours.third, align="right")
    swings = [Swing(swing_label(mover), 100 * mover.low, 100 * mover.high) for mover in found]
    flow.y += tornado(
        ui, Box(flow.x, flow.y + 2, flow.w - 30, 0), 100 * motion.chance, swings, label_width=min(230.0, flow.w * 0.4)
    )


def swing_label(mover: Mover) -> str:
    """Return the label of a factor: a member's vote or a motive's strength."""
    what = mover.what
    return (
        translate("{what}: less … more", what=motive_label(what))
        if what in TERM_ICONS
        else translate("{what}: nay … aye", what=what)
    )
