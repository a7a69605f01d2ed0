"""The calendar's screen: one layout for visits, calls, summits, cards and the last night, on which time also passes between them.

The left and right arrows or the number keys select an answer, Enter gives it, and Enter or Space goes on.
"""

from collections.abc import Callable, Hashable
from functools import partial

from sim.game.view.calendar import Answer
from sim.gui.i18n import text_languages, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import tips_of
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.inspectors.finance_orders import open_ledger
from sim.gui.screens.summit.board import Board, read_board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.header import draw_header, draw_timeline, title_of
from sim.gui.screens.summit.meanwhile import LastSeen, drift_notes, list_news
from sim.gui.screens.summit.members import draw_member
from sim.gui.screens.summit.questions import pose_question
from sim.gui.screens.summit.report import BEAT, Report
from sim.gui.screens.summit.tiles import GAP, Question, draw_tile, place_tiles
from sim.gui.screens.summit.worth import Basis, basis_of, describe_swing, describe_worth
from sim.gui.screens.voting.vote_count import describe_blocking
from sim.gui.view_state import CALENDAR, NOTE_SECONDS, View

MARGIN, HEADER, TIMELINE, HEADING, TILES, FOOT = 24.0, 66.0, 80.0, 48.0, 150.0, 60.0
"""Lengths in page units. The members' cards take the remaining height."""
WIDEST_CARD, HIGHEST_CARD = 400.0, 400.0
SPEED = 4
"""The least speed at which time passes to the next decision."""
CRISIS_SPEED = 2


class SummitScreen:
    """The screen of the player's calendar. It does nothing in a game without one."""

    def __init__(self, view: View) -> None:
        self.view = view
        self.board: Board | None = None
        self.report: Report | None = None
        self.selected = ""
        """The move id of the selected answer."""
        self.member = ""
        """The member whose card was pressed last."""
        self.asked: Hashable = None
        """Identifies the decision to which the selection belongs."""
        self.is_greeted = False
        """Whether the first frame, in which a calendar opens by itself, has passed."""
        self.is_following = False
        """Whether the player lets time pass on this screen, which then comes back after a card or a vote."""
        self.last_seen: LastSeen | None = None
        self.basis: Basis | None = None
        """The forecast on which the last answer was given."""
        self.was_interrupted = False
        """Whether a card or the count of a vote was shown in the last frame."""

    @property
    def is_shown(self) -> bool:
        """Whether the screen covers the map."""
        return self.view.panel == CALENDAR and self.board is not None and not self.view.hidden

    @property
    def holds_clock(self) -> bool:
        """Whether a decision or its report is on the screen, so that nothing else may open."""
        return self.is_shown and self.board is not None and (bool(self.board.kind) or self.report is not None)

    def toggle(self) -> None:
        """Open or close the screen."""
        if self.view.panel == CALENDAR:
            self.is_following = False
            self.view.leave()
        elif self.view.seen.calendar.exists:
            self.view.open(CALENDAR)

    def tend(self, ui: Ui) -> None:
        """Read the position, and reveal what followed the last answer."""
        view, calendar = self.view, self.view.seen.calendar
        if not self.is_greeted and not view.panel and calendar.exists and calendar.stage == "open":
            view.open(CALENDAR)
        self.is_greeted = True
        self.come_back()
        has_crisis_come = self.board is not None and not self.board.steps[-1].is_past and calendar.stage != "open"
        if view.panel == CALENDAR and (has_crisis_come or not calendar.exists):
            view.speed = min(view.speed, CRISIS_SPEED)
            view.leave()
        if view.panel != CALENDAR:
            self.board = self.report = None
            return
        if self.report is not None and self.report.position != (view.game.branch.number, view.game.day, view.seat):
            self.report = None
        if self.last_seen is not None and self.last_seen.day > view.game.today:  # the game was rewound
            self.last_seen = self.basis = None
        view.messages = [one for one in view.messages if one.kind != "refusal" or view.app.now - one.since < NOTE_SECONDS]
        self.board = view.read(("board", view.tick(), view.running), partial(read_board, view))
        matter = self.board.card.name if self.board.card is not None else calendar.decision() if self.board.kind else None
        if self.asked != (asked := (view.game.branch.number, view.seat, matter)):
            self.asked, self.selected, self.member = asked, "", ""
            tips_of(ui).hush(ui)  # the pointer rests on the main button, which is disabled again
        if self.report is not None:
            view.paused = True
            beats = self.report.steps if ui.theme.reduced_motion else 1 + int((ui.instant - self.report.since) / BEAT)
            ui.sounds += self.report.reveal(beats)

    def come_back(self) -> None:
        """Return to the calendar and let time run when a card has been answered or a vote counted."""
        view = self.view
        was_interrupted, self.was_interrupted = self.was_interrupted, view.count is not None or bool(view.asked_card)
        if not (self.is_following and was_interrupted) or self.was_interrupted or view.dialog is not None:
            return
        is_done = view.shown not in view.motions() if view.panel == "council" else not (view.panel or view.paused)
        if is_done and view.seen.calendar.exists and view.seen.calendar.stage == "open":
            view.leave()
            view.open(CALENDAR)
            self.go_on()

    # -- input --------------------------------------------------------------------------------------------------------
    def moves(self, board: Board) -> list[str]:
        """Return the move ids of the answers in the order in which they are shown."""
        approaches = [answer.id for state in board.members if (answer := board.approach(state))]
        return [*approaches, *(tile.move for tile in pose_question(self.view, board, "", None).tiles if tile.move)]

    def select(self, move: str) -> None:
        """Select an answer. One that goes to a member also brings up its words."""
        answer = self.board.answer(move) if self.board is not None else None
        self.selected = move if answer is not None else ""
        if answer is not None and answer.order.whom:
            self.member = answer.order.whom

    def keys(self, ui: Ui) -> None:
        """Handle the keys that select an answer or go on."""
        board, view = self.board, self.view
        if board is None or not self.is_shown or view.dialog is not None or view.count is not None or not ui.keys:
            return
        if ui.action("menu"):
            self.toggle()
        elif not board.kind or self.report is not None:
            if ui.action("pause"):
                self.press(ui)
        else:
            self.select_by_keys(ui, board)

    def select_by_keys(self, ui: Ui, board: Board) -> None:
        """Handle the number keys and the arrows."""
        moves = self.moves(board)
        for number in range(9):  # while a decision is shown, number keys do not set the speed
            if ui.take(str(number + 1)) and number < len(moves):
                self.select(moves[number])
        if moves and (step := ui.take("right", repeats=True) - ui.take("left", repeats=True)):
            self.select(moves[(moves.index(self.selected) + step) % len(moves) if self.selected in moves else min(0, step)])

    def press(self, ui: Ui) -> None:
        """Do what the main button says: give the selected answer, finish the report, or let time pass."""
        view, board, report = self.view, self.board, self.report
        if board is None:
            return
        if report is not None and not report.is_complete:
            ui.sounds += report.reveal(report.steps)
        elif report is None and board.kind:
            if (answer := board.answer(self.selected)) is not None:
                self.give(ui, board, answer)
        elif view.running:
            view.paused = True
        else:
            self.go_on()

    def give(self, ui: Ui, board: Board, answer: Answer) -> None:
        """Give an answer, and begin the report of what followed. If nothing did, time goes on."""
        view, calendar = self.view, self.view.seen.calendar
        known, basis = len(calendar.consequences()), basis_of(board)
        if not (view.give(answer.order) if board.card is None else view.answer_card(board.card.name, answer.order.option)):
            return
        view.messages.clear()
        self.basis = basis
        self.report = Report(view, board, answer, calendar.consequences()[known:], ui.instant)
        ui.focus = None  # so that Enter goes on
        if not self.report.steps:
            self.go_on()

    def go_on(self) -> None:
        """Let time run to the next decision. Fights, and the cards of a game that began before the calendar, wait on the map."""
        view, self.report, self.member = self.view, None, ""
        calendar = view.seen.calendar
        is_open = calendar.stage == "open"
        self.last_seen = LastSeen(view.game.today, calendar.outlook(), calendar.outcomes().security) if is_open else None
        cabinet = view.game.cabinets.get(view.seat or "")
        has_cards = cabinet is not None and not cabinet.has_calendar and cabinet.is_open and cabinet.ledger.is_dealt
        if has_cards or view.fight_waits or view.game.is_over or not is_open:
            view.leave()
        else:
            view.speed, view.paused, self.is_following = max(view.speed, SPEED), False, True

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw the screen in blocks, which appear one in a frame."""
        view, now, report, canvas = self.view, self.board, self.report, Canvas(ui)
        if now is None:
            return
        is_revealing = report is not None and not report.is_complete
        board = report.before if report is not None and is_revealing else now
        if report is not None and not is_revealing:  # another decision of the same day waits until the report has been read
            board = now._replace(kind="", call=None, card=None, readings=now.readings._replace(answers=()))
        if report is None and board.kind and self.last_seen is not None:
            board = board._replace(drifts=drift_notes(board, self.last_seen))
        selected = (report.answer if is_revealing and report.votes else None) if report else board.answer(self.selected)
        votes = report.shown_votes() if report is not None else {}
        state = (view.past(), text_languages(), self.selected, self.member, report and report.revealed)
        phase = (board.kind, view.running)  # when time stops, the question appears at once and the other blocks in turn

        def stay(id: str, box: Box, draw: Callable[[], None], key: Hashable = None) -> None:
            is_patient = view.settles or f"summit.{id}" not in ui.layers.blocks
            ui.layers.retain(f"summit.{id}", canvas.logical(box), (state, key), draw, (view.tick(), phase), is_patient)

        page = canvas.page.inset(MARGIN, 0)
        high = min(HIGHEST_CARD, page.h - HEADER - TIMELINE - HEADING - TILES - FOOT)
        header, timeline = page._replace(h=HEADER), Box(page.x, HEADER + 2, page.w, TIMELINE - 2)
        cards = Box(page.x, timeline.bottom, min(page.w, WIDEST_CARD * len(board.members)), high)
        lower = Box(page.x, cards.bottom, page.w, page.h - cards.bottom)
        after = board.expected_after(selected) if selected is not None and not selected.votes else None
        title = title_of(report.before if report is not None else board)
        stay("header", canvas.page._replace(h=HEADER), partial(draw_header, canvas, view, board, title, after, header))
        stay("timeline", timeline._replace(x=0, w=canvas.page.w), partial(draw_timeline, canvas, view, board, timeline))
        boxes = cards._replace(x=page.x + (page.w - cards.w) / 2).columns(len(board.members), GAP)
        for member, box in zip(board.members, boxes, strict=True):
            stay(member, box, partial(self.draw_card, canvas, board, member, box, selected, votes.get(member, "")))
        stay("question", lower, partial(self.draw_question, canvas, board, lower), (phase, *(one.text for one in view.messages)))

    def draw_card(self, canvas: Canvas, board: Board, member: str, box: Box, selected: Answer | None, vote: str) -> None:
        """Draw a member's card. Pressing it selects the pledge or the telephone call, if there is one."""
        move = answer.id if (answer := board.approach(member)) else ""
        is_on = bool(move) and self.selected == move if board.kind else self.member == member and self.report is None
        if draw_member(canvas, self.view, board, member, box, selected, is_on, vote) and self.report is None:
            self.member = member
            if board.kind in ("visit", "phone"):
                self.choose(canvas.ui, move)

    def choose(self, ui: Ui, move: str) -> None:
        """Select the answer of a pressed card or tile. The focus is released, so that the next Enter gives the answer."""
        self.select(move)
        ui.focus = None
        ui.sounds.append("press")

    def question(self, board: Board) -> tuple[Question, int]:
        """Return the lower part of the screen, and how many of its tiles are shown."""
        report = self.report
        if report is None:
            question = pose_question(self.view, board, self.member, board.answer(self.selected))
            return question, len(question.tiles)
        is_counting = report.revealed <= len(report.votes)
        heading = translate("The members vote") if is_counting else translate("What followed")
        button = translate("Go on") if report.is_complete else translate("Show all")
        if is_counting:
            return Question(heading, [report.tabled_tile()], "", button), 1
        return Question(heading, report.tiles(self.view), "", button), report.revealed - len(report.votes)

    def draw_worth(self, canvas: Canvas, board: Board, line: Box) -> None:
        """Draw what the ruling is worth, and why the forecast has moved since the last answer."""
        c, stakes, outlook = canvas.colours, board.readings.stakes, board.readings.outlook
        if stakes is None or outlook is None:
            return
        used = canvas.text(line, describe_worth(stakes, outlook), 14, c.text, align="right")
        if swing := describe_swing(self.basis, basis_of(board)):
            canvas.text(line._replace(w=line.w - used - 20), swing, 14, c.gold)

    def draw_question(self, canvas: Canvas, board: Board, box: Box) -> None:
        """Draw the heading with the chance of the ruling, the tiles, and the buttons."""
        c, view, (question, shown) = canvas.colours, self.view, self.question(board)
        line = Box(box.x, box.y + 3, box.w, 25)
        used = 7 + canvas.text(line, text.format_ruling(board.readings), 20, c.text, "bold", "right")
        ruling = text.describe_ruling(board.calendar, board.readings) + ":"
        used += canvas.text(Box(line.centre[0] - 60, line.y, line.w / 2 + 60 - used, line.h), ruling, 18, c.second, align="right")
        canvas.hit("summit.ruling", line._replace(x=line.right - used, w=used), "", focusable=False)
        canvas.text(line._replace(w=line.w - used - 20), question.heading, 20, c.gold, "bold")
        self.draw_worth(canvas, board, line._replace(y=line.bottom, h=17))
        row = Box(box.x, box.y + HEADING, box.w, box.h - HEADING - FOOT)
        for tile, place in [*zip(question.tiles, place_tiles(question.tiles, row), strict=True)][:shown]:
            if draw_tile(canvas, tile, place, tile.move == self.selected):
                self.choose(canvas.ui, tile.move)
        main, side = Box(box.right - 340, row.bottom + 10, 340, 42), Box(box.x, row.bottom + 14, 84, 34)
        refusals = [one.text for one in view.messages if one.kind == "refusal"]
        has_convoys, has_ledger = bool(view.seen.convoys.sender), view.seen.finances.exists
        left = side.right + 200 + 92 * (has_convoys + has_ledger)
        note = Box(left, main.y - 5, main.x - left - 16, main.h + 7)
        blocking = translate("On the ruling: {rule}", rule=rule) if (rule := describe_blocking(view, board.rule)) else ""
        words, ink = question.rule or blocking, c.second
        is_fresh = board.kind and self.report is None and not self.selected
        if refusals:
            words, ink = refusals[-1], c.danger
        elif is_fresh and self.last_seen is not None and (news := " ".join(list_news(view, board, self.last_seen))):
            words, ink = news, c.gold
        canvas.paragraph(note, words, 15, ink)
        if words:  # a scenario's titles can be of any length
            canvas.hit("summit.note", note, "", tell=partial(Tip, "", note=words), focusable=False)
        is_unanswered = self.report is None and bool(board.kind) and board.answer(self.selected) is None
        reason = translate("Choose an answer first: click it, or use the arrow keys.") if is_unanswered else ""
        if canvas.button("summit.confirm", main, question.button, is_main=True, reason=reason):
            self.press(canvas.ui)
        if canvas.button("summit.map", side, translate("Map"), tell=partial(Tip, translate("Map"), canvas.ui.hint(CALENDAR))):
            self.toggle()
        if canvas.button("summit.rules", side._replace(x=side.right + 8), translate("Rules")):
            view.paused = True
            view.dialog = ("rules", None)
        if canvas.button("summit.menu", side._replace(x=side.right + 100), translate("Menu")):
            view.wish = "menu"
        if has_convoys and canvas.button("summit.convoys", side._replace(x=side.right + 192), translate("Convoys")):
            view.paused = True
            view.open("convoys")
        if has_ledger and canvas.button("summit.ledger", side._replace(x=left - 100), translate("Ledger")):
            view.paused = True
            open_ledger(canvas.ui, view)
