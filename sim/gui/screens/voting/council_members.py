"""Member rows in the council panel: portrait, wants, intended vote and a bar of reasons. The expanded row adds offers."""

from dataclasses import replace
from functools import partial
from typing import NamedTuple

from sim.game.view.council import Voter
from sim.game.view.motions import MotionReading
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Segment, diverging
from sim.gui.kit.core import Ui
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain, term
from sim.gui.office_holders import leader_text
from sim.gui.portrait_choice import government_in
from sim.gui.screens.common.icons import CHOICE_WORDS, motive_label, pill, signed, weight
from sim.gui.screens.common.objective_text import aims_of
from sim.gui.screens.common.panel import Flow
from sim.gui.screens.voting.council_balance import describe_power, draw_tags
from sim.gui.screens.voting.council_offers import draw_talks, talks_height, usual_talks_height
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.report.positions.motives import AIMS, MOTIVES, icon_of
from sim.vocab.number_format import percent

LOWEST, HIGHEST, TALL, ROOMY = 28.0, 80.0, 47.0, 64.0
"""Row heights: the minimum, the maximum, the height from which the quote goes below the name, and that for larger text."""
REASONS, LINE = 26.0, 18.0
"""Heights in an expanded row: the heading of the motives with its margins, and a line of them."""
LEAST_FOR_TAGS = 120.0
"""The width that a short row keeps for its tags and wants. The leader's name yields to them."""
SURE = 0.03
"""A member is not in doubt if its chance of a blocking vote is below this."""


class Columns(NamedTuple):
    """The x positions of a row's name, vote and reasons bar, and the bar's half-width."""

    name: float
    vote: float
    middle: float
    room: float


def columns_of(ui: Ui, x: float, w: float, high: float) -> Columns:
    """Return the columns of a row at `x` with the given width and height."""
    right = x + w - max(50.0, ui.text_width("100 %", 16, "bold") + 10)
    bars = min(236.0, max(110.0, 0.3 * w - 80))
    vote = right - bars - 102
    return Columns(x + (high + 4 if high >= TALL else 56.0), vote, right - bars / 2, bars / 2 - 2)


def draw_column_titles(ui: Ui, box: Box, secretary: str = "") -> float:
    """Draw the table header, with the name of the secretary general if it fits, and return the y coordinate below it."""
    c = ui.colours
    ui.line(box.x, box.y, box.right, box.y)
    at = columns_of(ui, box.x, box.w, 0.0)
    left = box.x + ui.text(box.x, box.y + 4, translate("Member"), 13, c.third, "medium") + 14
    right = at.vote - 22 - ui.text(at.vote - 12, box.y + 4, translate("Wants"), 13, c.third, "medium", "right")
    if secretary and ui.text_width(words := translate("Secretary general: {name}", name=secretary), 13) <= right - left:
        ui.text((left + right) / 2, box.y + 4, words, 13, c.second, align="centre")
    whole = translate("Intended vote")
    ui.text(at.vote, box.y + 4, whole if ui.text_width(whole, 13, "medium") <= 94 else translate("Vote"), 13, c.third, "medium")
    ui.text(at.middle - 6, box.y + 4, translate("‹ against"), 13, c.bad, "medium", "right")
    ui.text(at.middle + 6, box.y + 4, translate("for ›"), 13, c.good, "medium")
    ui.text(box.right - 4, box.y + 4, translate("aye"), 13, c.third, "medium", "right")
    return box.y + 26


def pivotal_member(motion: MotionReading, seat: str | None) -> str | None:
    """Return the pivotal member: the most likely to vote no if one no blocks, otherwise the most uncertain."""

    def doubt(voter: Voter) -> float:
        one_is_enough = motion.rule.is_blocked_by_any_no or (motion.rule.tolerated > 0 and voter.state in motion.rule.vetoes)
        return voter.no if one_is_enough and voter.no > SURE else SURE * 2 * min(voter.yes, 1.0 - voter.yes)

    open_votes = [
        one for one in motion.voters if one.barred is None and one.chosen is None and one.state != seat and one.absent < 1.0
    ]
    return max(open_votes, key=doubt).state if open_votes else None


def expanded_member(ui: Ui, view: View, motion: MotionReading) -> str | None:
    """Return the expanded member: the one selected, or by default the pivotal one."""
    key = f"council.open.{motion.serial}.{view.seat}"
    if key not in ui.memory and view.seat is not None and not view.awaited(motion.serial):
        ui.memory[key] = pivotal_member(motion, view.seat)
        ui.memory[f"council.reveal.{motion.serial}"] = True
    known = ui.memory.get(key)
    return known if isinstance(known, str) else None


def row_height(ui: Ui, view: View, motion: MotionReading, room: float, w: float) -> float:
    """Return the row height that shows all members at once, if possible. It stays the same while the player bargains."""
    chosen = expanded_member(ui, view, motion)
    extra = sum(expanded_height(ui, view, motion, voter, w) for voter in motion.voters if voter.state == chosen)
    if chosen is not None and view.seat is not None:
        extra = max(extra, REASONS + 2 * LINE + usual_talks_height(ui))
    return max(LOWEST, min(HIGHEST, (room - extra - 12) / max(1, len(motion.voters))))


def draw_member(ui: Ui, view: View, motion: MotionReading, voter: Voter, flow: Flow, high: float) -> None:
    """Draw a member's row: portrait, quote, intended vote, reasons bar and chance of a yes.

    The expanded row also lists its reasons and offers.
    """
    c = ui.colours
    chosen = expanded_member(ui, view, motion) == voter.state
    row = flow.take(high)
    extra = expanded_height(ui, view, motion, voter, row.w) if chosen else 0.0
    if chosen:
        scroll_into_view(ui, motion.serial, row.y + high + extra)
        ui.box((row.x - 6, row.y - 1, row.w + 8, high + extra), c.bar, 6, mix_colours(c.panel, c.gold, 0.7))
    hit = ui.hit(
        f"council.member.{voter.state}",
        row,
        text=view.state_name(voter.state),
        state=voter.chosen or voter.intends,
        group="council.members",
    )
    if hit.hovered and not chosen:
        ui.box((row.x - 6, row.y, row.w + 8, high - 2), c.bar, 5)
    at = columns_of(ui, row.x, row.w, high)
    draw_speaker(ui, view, motion, voter, row, at)
    awaited = voter.chosen is None and voter.barred is None and voter.state in view.awaited(motion.serial)
    y = row.y + (high - 22) / 2
    pill(ui, at.vote, y, "none" if awaited else voter.chosen or voter.intends, known=voter.chosen is not None)
    if voter.barred is None:
        ui.line(at.middle, row.y + 2, at.middle, row.y + high - 2, c.edge)
        weights = [Segment(value, icon_of(name), name) for name, value in voter.terms if abs(value) > 0.04]
        thick = 20.0 if high >= TALL else 16.0
        diverging(ui, at.middle, row.y + (high - thick) / 2, weights, at.room / bar_scale(motion), thick, most=at.room)
        if awaited:
            ui.text(row.right - 4, y, "…", 15, c.third, "bold", "right")
        elif voter.chosen is None:
            ui.text(row.right - 4, y - 1, percent(voter.yes), 16, c.text, "bold", "right")
        else:
            ui.text(row.right - 4, y + 1, translate("cast"), 13, c.second, "medium", "right")
    if not chosen:  # the tooltip would cover the expanded reasons and offers
        explain(ui, f"council.member.{voter.state}", row, lambda: member_tip(view, motion, voter, awaited))
    ui.focus_ring(f"council.member.{voter.state}", row, 5)
    if hit.clicked:
        ui.memory[f"council.open.{motion.serial}.{view.seat}"] = None if chosen else voter.state
        ui.memory[f"council.reveal.{motion.serial}"] = not chosen
    if chosen:
        draw_expanded(ui, view, motion, voter, flow)
    elif high >= TALL:
        ui.line(at.name, row.bottom - 1, row.right, row.bottom - 1, c.line)


def face_of(view: View, state: str, mood: Mood = "neutral") -> tuple[str, str]:
    """Return the face of a state's present leader in a `mood`, for `draw_face`, and the name of the state's colour."""
    return government_in(view.game, state, mood)


def draw_speaker(ui: Ui, view: View, motion: MotionReading, voter: Voter, row: Box, at: Columns) -> None:
    """Draw a member's portrait, name, leader, tags and reason. A short row leaves the reason to its tooltip."""
    c, name = ui.colours, view.state_name(voter.state)
    face, colour = face_of(view, voter.state)
    hue = getattr(c, colour)
    tint = c.text if voter.barred is None else c.third
    leader = leader_text(view.game, voter.state)
    said = sentence_case(voter.reason)
    if voter.barred is not None:
        said = translate_term(voter.barred.text)
    if row.h >= TALL:
        draw_face(ui, face, hue, row.x, row.y + 4, row.h - 9, view.flag(voter.state))
        has_three_lines = bool(leader and said) and row.h >= ROOMY
        more = 2 if row.h >= ROOMY and not has_three_lines else 0
        y = row.y + (row.h - (60 if has_three_lines else 44 + 2 * more)) / 2
        room = at.vote - at.name - 12
        wide = ui.text(at.name, y, name, ui.fitting(name, 16 + more, room - 48, "bold"), tint, "bold", most=room)
        draw_tags(ui, view, motion, voter, Box(at.name + wide + 10, y + 2 + more, at.vote - at.name - wide - 22, 18))
        x, y, size = at.name, y + 22 + more, 14 if leader else 15 + more
        if leader:
            wide = ui.text(x, y - 1, leader, size, tint, "medium", most=at.vote - x - 12)
            x, y = (x, y + 18) if has_three_lines else (x + wide + 10, y - 1)
        room = at.vote - x - 12
        size = ui.fitting(said, size, room)
        if x == at.name or voter.barred is not None or ui.text_width(said, size) <= room:  # else it is only in the tooltip
            ui.text(x, y, said, size, c.second if voter.barred is None else c.third, most=room)
        return
    draw_face(ui, face, hue, row.x, row.y + 1, 26)
    ui.flag(view.flag(voter.state), row.x + 31, row.y + (row.h - 13) / 2, 13)
    y = row.y + (row.h - 22) / 2
    room = at.vote - at.name - 8
    wide = ui.text(at.name, y, name, ui.fitting(name, 15, min(room, 124.0), "medium"), tint, "medium", most=room)
    if leader and voter.barred is None and wide + ui.text_width(leader, 13) + LEAST_FOR_TAGS <= room:
        wide += 8 + ui.text(at.name + wide + 8, y + 2, leader, 13, c.second)
    beside = Box(at.name + wide + 8, y + 2, at.vote - at.name - wide - 20, 18)
    if voter.barred is None:
        draw_tags(ui, view, motion, voter, beside)
    else:
        ui.text(beside.x, beside.y, said, 13, c.third, most=beside.w)


def scroll_into_view(ui: Ui, serial: int, bottom: float) -> None:
    """Scroll so far that all of a row that was just expanded is seen."""
    if ui.memory.get(f"council.reveal.{serial}") and bottom > ui.visible.bottom:
        known = ui.memory.get(f"council.{serial}.scroll", 0.0)
        ui.memory[f"council.{serial}.scroll"] = (
            (float(known) if isinstance(known, (int, float)) else 0.0) + bottom - ui.visible.bottom + 4
        )
    ui.memory[f"council.reveal.{serial}"] = False


def bar_scale(motion: MotionReading) -> float:
    """Return the scale of the bars in logits, from the 75th percentile of the members' larger one-sided sums."""
    sums = []
    for voter in motion.voters:
        if voter.barred is None:
            sums.append(max(sum(abs(v) for _, v in voter.terms if v * side > 0) for side in (1, -1)))
    sums.sort()
    return max(1.0, 1.1 * sums[int(0.75 * (len(sums) - 1))]) if sums else 1.0


def member_tip(view: View, motion: MotionReading, voter: Voter, awaited: bool) -> Tip:
    """Return a member's tooltip: its motives, then its hold on the motion, its wants and its deals."""
    tip = voter_tip(view, voter, awaited)
    return replace(tip, note="\n".join([tip.note, *describe_power(view, motion, voter.state)]))


def voter_tip(view: View, voter: Voter, awaited: bool = False) -> Tip:
    """Return a tooltip with a vote as a sum of motives. `awaited` means that its AI vote is still being computed."""
    rows = [
        TipRow(motive_label(name), signed(value, 2), None, icon_of(name)) for name, value in voter.terms if abs(value) >= 0.005
    ]
    note = (
        translate_term(voter.barred.text)
        if voter.barred
        else translate("Its government is being sounded out …")
        if awaited
        else odds_of(voter)
    )
    if voter.chosen is not None:
        note = translate("It has voted: {vote}. Its motives alone suggested {odds}.", vote=vote_words(voter), odds=note)
    leader = leader_text(view.game, voter.state)
    if voter.reason:
        note = f"{sentence_case(voter.reason)}.\n{note}"
    if leader:
        note = f"{note}\n{translate('Leader: {name}', name=leader)}"
    lobbied = (
        [TipRow(translate("of which lobbying"), translate_plural("{n} point", "{n} points", round(voter.lobbied)))]
        if voter.lobbied
        else []
    )
    return Tip(
        view.state_name(voter.state),
        translate("motives"),
        rows + lobbied,
        note,
        view.flag(voter.state),
        (translate("total"), signed(voter.utility, 2)),
    )


def odds_of(voter: Voter) -> str:
    """Format the probability of each vote, based on the motives alone."""
    yes, abstain, no = percent(voter.yes), percent(voter.abstain), percent(voter.no)
    if voter.absent > 0.0:
        return translate("{yes} aye, {absent} absent", yes=yes, absent=percent(voter.absent))
    return translate("{yes} aye, {abstain} abstain, {no} nay", yes=yes, abstain=abstain, no=no)


def vote_words(voter: Voter) -> str:
    """Return a cast vote as lower-case text."""
    return translate(CHOICE_WORDS.get(voter.chosen or "none", "OPEN")).lower()


def shown_terms(voter: Voter, w: float) -> tuple[list[tuple[str, float]], int]:
    """Return the motives that fit in two lines of an expanded row, and the number of columns."""
    count = max(2, int(w // 190))
    return [(name, value) for name, value in voter.terms if abs(value) >= 0.05][: 2 * count], count


def expanded_height(ui: Ui, view: View, motion: MotionReading, voter: Voter, w: float) -> float:
    """Return the height of a member's expanded section."""
    terms, count = shown_terms(voter, w)
    return REASONS + LINE * -(-len(terms) // count) + talks_height(ui, view, motion, voter)


def draw_expanded(ui: Ui, view: View, motion: MotionReading, voter: Voter, flow: Flow) -> None:
    """Draw a member's motives with their signed weights, and what can be offered to it."""
    c = ui.colours
    awaited = voter.state in view.awaited(motion.serial)
    odds = translate("Its government is being sounded out …") if awaited else odds_of(voter)
    if voter.chosen is not None:
        odds = translate("voted; otherwise {odds}", odds=odds_of(voter))
    line = flow.take(20)
    wide = ui.text(line.right - 4, line.y, odds, 13, c.text, "medium", "right")
    heading, room = translate("Why {state}", state=view.state_name(voter.state)), line.w - wide - 16
    used = ui.text(line.x, line.y, heading, 13, c.second, "medium", most=room) + 10
    reason = sentence_case(voter.reason)
    if ui.text_width(reason, 13, "medium") <= room - used:  # otherwise the member's tooltip has it
        ui.text(line.x + used, line.y, reason, 13, c.text, "medium")
    terms, count = shown_terms(voter, line.w)
    flow.w -= 6
    for place in range(0, len(terms), count):
        row = flow.take(LINE)
        for part, (name, value) in zip(row.columns(count, 22), terms[place : place + count], strict=False):
            colour = c.good if value > 0 else c.bad
            ui.icon(icon_of(name), part.x, part.y + 3, 13, colour)
            id = f"council.term.{voter.state}.{name}"
            tip = partial(term_tip, view, voter.state, name, value)
            dots = weight(ui, part.right, part.y + 9, value, colour)
            term(ui, id, part.x + 19, part.y, motive_label(name), tip, most=part.w - dots - 25)
    flow.w += 6
    draw_talks(ui, view, motion, voter, flow)
    flow.y += 6


def term_tip(view: View, state: str, name: str, value: float) -> Tip:
    """Return a tooltip that explains a motive. For the aims motive, it lists the government's objectives."""
    aims = aims_of(view.game.scenario, state) if name == AIMS else ()
    rows = [TipRow(aim.title, "") for aim in aims]
    return Tip(
        sentence_case(motive_label(name)), signed(value, 2), rows, translate(MOTIVES[name].meaning) if name in MOTIVES else name
    )
