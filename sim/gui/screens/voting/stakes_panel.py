"""The stakes panel: crisis outcomes if the motion passes or is blocked, and the factors that affect its chance."""

from datetime import date

from sim.batch.intervals import Estimate
from sim.game.view.council import MOST, MOTIVES
from sim.game.view.motions import MotionReading, Mover
from sim.game.view.stakes import Stake
from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Swing, tornado
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import choice_chip, explain
from sim.gui.screens.common.icons import motive_label, points
from sim.gui.screens.common.panel import Flow
from sim.gui.view_state import View
from sim.gui.vote_stakes import LOOKS
from sim.report.positions import motives
from sim.vocab.number_format import percent

PIECES = 9
"""The frame in which the panel is filled (`Ui.unfold`)."""
HEAD, FOOT = 44.0, 34.0
ROW, LOW = 74.0, 40.0
"""Heights of a row with its sentence below the title, and of one without."""
SWING = 21.0
TITLE = 44.0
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
    if ui.unfold(f"stakes.{serial}", PIECES) < PIECES:
        return  # let the council panel appear first
    ui.icon("scale", box.x + 16, box.y + 14, 17, c.gold)
    flow, bottom = Flow(ui, box.x + 14, box.y + HEAD, box.w - 28), box.bottom - 10
    stakes, swings = view.stakes(serial), min(MOST_SWINGS, len(movers_of(view, motion)))
    left = bottom - flow.y - 24 - FOOT - ROW * (len(stakes.consequences) if stakes else MOST)
    if view.game.cabinet is not None or (swings and left >= TITLE + SWING * min(swings, FEWEST)):  # there is room for both
        ui.text(box.x + 42, box.y + 11, translate("What is at stake in this vote"), 17, c.text, "bold", most=box.w - 58)
        stakes_part(ui, view, motion, flow, "follows", bottom)
        if not swings:
            return
        ui.text(flow.x, flow.y + 12, translate("Key factors"), 14, c.second, "bold")
        flow.y += 10
        draw_factors(ui, view, motion, flow, int((left - TITLE) // SWING))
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
        draw_factors(ui, view, motion, flow)
        return
    c, council, stakes = ui.colours, view.seen.council, view.stakes(motion.serial)
    passed, blocked, wide = columns_of(flow)
    if stakes is None or stakes.consequences:
        titles, (if_passed, if_blocked) = flow.take(24), council.case_titles(motion)
        ui.icon("check", passed, titles.y + 3, 13, c.good)
        ui.text(passed + 18, titles.y, if_passed, 13, c.good, "medium", most=wide + 6)
        ui.icon("x", blocked, titles.y + 3, 13, c.bad)
        ui.text(blocked + 18, titles.y, if_blocked, 13, c.bad, "medium", most=flow.right - blocked - 18)
    if stakes is None:
        ui.text(flow.x, flow.take(24).y, translate("Weighing the odds …"), 14, c.third)
        return
    high = max(LOW, min(ROW, (bottom - FOOT - flow.y) / max(1, len(stakes.consequences)))) - 6
    for stake in council.label_stakes(motion, stakes):
        if flow.y + high <= bottom:
            stake_row(ui, view, motion, stake, flow.take(high, 6), stakes.until, (passed, blocked, wide))
    summary, own = council.summarise_stakes(motion, stakes), vote_consequence_text(view, motion)
    if stakes.matters and not summary:
        summary = translate("The columns show what follows with and without this decision.")
    if summary and flow.y + 22 <= bottom:
        ui.icon("users" if stakes.deaths else "scale", flow.x + 2, flow.y + 5, 15, c.gold)
        line = flow.take(26)
        size = ui.fitting(summary, 14, line.w - 28, "medium", 12)
        ui.text(line.x + 26, line.y + 2, summary, size, c.gold, "medium", most=line.w - 28)
    if own and flow.y + 22 <= bottom:
        ui.icon("handshake", flow.x + 2, flow.y + 5, 15, c.good)
        line = flow.take(26)
        ui.text(line.x + 26, line.y + 2, own, ui.fitting(own, 14, line.w - 28, least=12), c.text, most=line.w - 28)


def vote_consequence_text(view: View, motion: MotionReading) -> str:
    """Return `Council.own_stake`, which may preview a card's answer, once for each position."""
    return view.read(("own stake", motion.serial), lambda: view.seen.council.own_stake(motion))


def columns_of(flow: Flow) -> tuple[float, float, float]:
    """Return the x positions of the passed and blocked columns, and their bar width."""
    wide = min(150.0, flow.w * 0.175)
    return flow.right - 2 * wide - 34, flow.right - wide - 10, wide


def stake_row(
    ui: Ui, view: View, motion: MotionReading, stake: Stake, box: Box, until: date, places: tuple[float, float, float]
) -> None:  # fmt: skip
    """Draw an outcome with its description and its chance in both forecasts."""
    c, chances, (icon, colour) = ui.colours, stake.chances, LOOKS[stake.chances.id]
    hue: Colour = getattr(c, colour)
    id = f"council.follows.{motion.serial}.{chances.id}"
    cases = format_chance(chances.passed), format_chance(chances.blocked)
    ui.hit(
        id,
        box,
        focusable=False,
        text=translate("{end}: {passed} or {blocked}", end=stake.title, passed=cases[0], blocked=cases[1]),
    )
    ui.box(box, c.bar, 5, c.line)
    ui.fill((box.x, box.y + 2, 3, box.h - 4), hue)
    passed, blocked, wide = places
    tall, x = box.h >= 50, box.x + 44
    ui.icon(icon, box.x + 14, box.y + (10 if tall else (box.h - 18) / 2), 18, hue)
    room = passed - x - 12
    ui.text(x, box.y + (6 if tall else (box.h - 22) / 2), stake.title, 16, c.text, "bold", most=room)
    if tall:
        ui.text(x, box.y + 30, stake.meaning, 13, c.second, most=room)
    for at, chance, other in ((passed, chances.passed, chances.blocked), (blocked, chances.blocked, chances.passed)):
        strong = chance.value >= other.value
        ui.text(at, box.y + (5 if tall else 2), percent(chance.value), 19 if tall else 16, c.text if strong else c.second, "bold")
        track = Box(at, box.y + (37 if tall else box.h - 9), wide, 6 if tall else 4)
        ui.box(track, c.pressed, 3)
        if chance.value > 0.0:
            ui.box(track._replace(w=max(3.0, wide * chance.value)), hue if strong else mix_colours(c.pressed, hue, 0.6), 3)
    explain(ui, id, box, lambda: stake_tip(view, motion, stake, until))


def format_chance(chance: Estimate) -> str:
    """Format a chance with its interval."""
    return f"{percent(chance.value)} ({100 * chance.low:.0f}–{100 * chance.high:.0f})"


def stake_tip(view: View, motion: MotionReading, stake: Stake, until: date) -> Tip:
    """Return a tooltip with an outcome's description and the uncertainty of its chances."""
    _, passed, blocked = stake.chances
    rows = [*map(TipRow, view.seen.council.case_titles(motion), map(format_chance, (passed, blocked)))]
    method = translate(
        "From {n} simulations of each case, with the same random numbers; the 95 % interval is in brackets.", n=passed.n
    )
    total = (translate("passing changes it by"), points(stake.chances.gap))
    return Tip(stake.title, translate("by {day}", day=short_day(until)), rows, f"{stake.meaning}\n{method}", total=total)


# -- what moves the chance -------------------------------------------------------------------------------------------------


def movers_of(view: View, motion: MotionReading) -> list[Mover]:
    """Return the factors large enough to draw. If any no blocks, only votes whose yes raises the chance are included."""
    if view.game.cabinet is not None:  # a card game shows the blocker and the levers instead
        return []
    found = [mover for mover in view.latest(view.seen.council.movers(motion.serial)) or () if mover.swing > 0.004]
    if motion.rule.rule in ("consensus", "unanimity"):
        found = [mover for mover in found if mover.what in MOTIVES or mover.high - motion.chance >= 0.02]
    return found


def draw_factors(ui: Ui, view: View, motion: MotionReading, flow: Flow, most: int = MOST_SWINGS) -> None:
    """Draw a tornado chart of the votes and motives that affect the chance."""
    found = movers_of(view, motion)[: min(most, MOST_SWINGS)]
    if not found:
        is_pending = view.is_pending(view.seen.council.movers(motion.serial))
        flow.words(
            translate("Weighing the odds …" if is_pending else "Nothing changes it by even half a point."), 13, ui.colours.third
        )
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
        if what in motives.MOTIVES
        else translate("{what}: nay … aye", what=what)
    )
