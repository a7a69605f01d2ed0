"""The scene that follows a vote for troops: they arrive, the attacker withdraws before them, or they come too late."""

from functools import partial

from sim.game.view.relief import Contingent, TurningPoint
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.number_format import format_number
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.members import SCENE_HEIGHT, ally_scene
from sim.gui.screens.summit.tiles import GAP, Tile, draw_tile
from sim.gui.screens.voting.council_members import face_of
from sim.gui.screens.war.allies import draw_record
from sim.gui.screens.war.last_vote import LastVote
from sim.gui.screens.war.page import TALL_BANNER, Page
from sim.gui.view_state import View
from sim.vocab.calendar import NEVER

SUMMARY, PICTURE = 140.0, 340.0
"""The height of the tile below the allies, and the width of the picture beside it."""
TITLE_WORDS = {
    "arrived": "They have come", "deterred": "The attacker backs down", "late": "The troops come too late",
    "spared": "It is over before they are needed", "unsent": "Nobody has come", "refused": "A ruling, but no troops",
    "unvoted": "It is over before the vote on troops",
}  # fmt: skip
STORY_WORDS = {
    "arrived": "The first allied troops are in your country. Your soldiers know it, and so does the enemy.",
    "deterred": (
        "{state} withdraws because the council has voted troops: it had not reckoned with such a force. It gives back all "
        "that it has taken, and your allies need not fire a shot."
    ),
    "spared": "The council has voted troops, and the fighting has ended before they could join it. You have lost no ground.",
    "late": "The council voted troops, but the crisis was decided before they could join the fight.",
    "refused": "The council upheld your claim. That allowed troops, but the vote on sending them has failed.",
    "unvoted": "The council upheld your claim, but the crisis was decided before it could vote on troops.",
    "unsent": "The council voted troops, but none had set out when the crisis was decided.",
}
GOOD = ("arrived", "deterred", "spared")
REASON_WORDS = {"yes": "It had voted yes.", "no": "It voted no.", "abstain": "It abstained."}
"""How an ally without troops voted on sending them."""


class ReliefScene(LastVote):
    """The vote for troops once more, with the soldiers that each ally has sent in place of its ballot."""

    def __init__(self, view: View, point: TurningPoint, now: float) -> None:
        """Present a turning point, with everything revealed."""
        super().__init__(view, point.vote, now)
        self.point, self.is_good, self.revealed = point, point.kind in GOOD, len(self.votes) + 1
        self.hue = "good" if self.is_good else "danger"

    def draw(self, ui: Ui, board: Board) -> None:
        """Draw the scene. Enter, Space or Esc closes it."""
        if ui.action("pause") or ui.action("menu"):
            self.press(ui)
        view, names, page = self.view, self.view.game.names, Page(ui, self.view, None)
        page.header(names.title(names.event(board.calendar.entry.crisis.event)), board)
        heading, cards, lower = page.divide(SUMMARY, TALL_BANNER)
        page.banner("turn", heading, translate(TITLE_WORDS[self.point.kind]), "masts", 30, self.hue)
        allies = [*dict.fromkeys((*filter(board.members.get, board.members), *self.point.contingents))]
        for state, box in zip(allies, page.columns(cards, len(allies)), strict=True):
            page.stay(f"sent.{state}", box, partial(draw_sender, page.canvas, view, board, self.point, state, box))
        page.stay("relief", lower, partial(self.draw_summary, page, board, lower))

    def draw_summary(self, page: Page, board: Board, box: Box) -> None:
        """Draw what has happened with the totals, and the button."""
        view, point, sent = self.view, self.point, self.point.contingents.values()
        total, arrived = sum(round(one.troops) for one in sent), sum(round(one.arrived) for one in sent)
        figures = [(format_number(total), translate("allied troops sent")), (format_number(arrived), translate("have arrived"))]
        figures = figures if sent else []
        label = translate("security") if view.game.is_over else translate("security to expect now")
        figures.append((text.format_outcome(board.readings, "security"), label))
        story = translate(STORY_WORDS[point.kind], state=view.state_name(point.attacker) if point.attacker else "")
        if point.kind == "arrived" and point.attacker:
            stays = translate("{state} has not backed down, so there will be a fight.", state=view.state_name(point.attacker))
            story = f"{story} {stays}"
        tile = box._replace(w=box.w - PICTURE - GAP, h=SUMMARY)
        draw_tile(page.canvas, Tile(format_day(point.day), story, figures, hue=self.hue), tile, False)
        page.canvas.scene("airfield" if sent else "office", tile._replace(x=tile.right + GAP, w=PICTURE), 0.0, 8)
        if page.main_button(box, translate("Go on")):
            self.press(page.canvas.ui)


def describe_journey(view: View, sent: Contingent) -> str:
    """Say where a contingent is."""
    if sent.arrived >= round(sent.troops):
        return translate("Arrived on {day}", day=format_day(sent.day, False))
    if sent.arrived:
        return translate("Here so far: {n}", n=format_number(sent.arrived))
    if view.game.is_over or sent.day == NEVER:
        return translate("Not yet in the country")
    return translate("Due on {day}", day=format_day(sent.day, False))


def draw_sender(canvas: Canvas, view: View, board: Board, point: TurningPoint, state: str, box: Box) -> None:
    """Draw an ally's card with its troops, and what became of its asks."""
    c, inner, sent = canvas.colours, box.inset(12, 10), point.contingents.get(state)
    hue = c.third if sent is None else c.good if point.kind in GOOD else c.gold
    if sent is None:
        vote = next((one.choice for one in point.vote.votes if one.state == state), "")
        troops, note = translate("No troops"), translate(REASON_WORDS[vote]) if vote in REASON_WORDS else ""
    else:
        count = round(sent.troops)
        troops, note = (
            translate_plural("{n} soldier", "{n} soldiers", count, n=format_number(count)),
            describe_journey(view, sent),
        )
    canvas.box(box, mix_colours(c.bar, hue, 0.1) if sent else c.bar, 8, hue if sent else c.line, 2 if sent else 1)
    canvas.hit(f"war.ally.{state}", box, f"{view.state_name(state)}: {troops}", focusable=False)
    if scene := ally_scene(board, state):
        canvas.scene(scene, Box(box.x + 2, box.y + 2, box.w - 4, SCENE_HEIGHT), 0.55, 6, c.bar)
    office, tint = face_of(view, state)
    canvas.face(office, getattr(c, tint), inner.x, inner.y, 54.0, view.flag(state))
    canvas.text(Box(inner.x + 66, inner.y + 14, inner.w - 66, 26), view.state_name(state), 20, c.text, "bold")
    banner = Box(inner.x, inner.y + 62, inner.w, 66)
    canvas.box(banner, mix_colours(c.bar, hue, 0.4) if sent else c.raised, 6)
    canvas.text(Box(banner.x + 4, banner.y + 5, banner.w - 8, 34), troops, 24, c.text if sent else c.second, "bold", "middle")
    canvas.text(Box(banner.x + 4, banner.y + 39, banner.w - 8, 20), note, 15, c.text if sent else c.second, align="middle")
    draw_record(canvas, board, state, Box(inner.x, banner.bottom + 10, inner.w, inner.bottom - banner.bottom - 10))
