"""The tutorial's lessons, and the instruction for each position.

There is no script. The advised answer is the one that the planner values most, and every number is one that the screen shows.
"""

from collections.abc import Callable, Set
from typing import NamedTuple

from sim.game.view.calendar import Answer
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.battle.result import NAME as AFTERMATH
from sim.gui.screens.battle.screen import PANEL as FIGHT
from sim.gui.screens.common.calendar_text import describe_bill, format_gain, format_shift
from sim.gui.screens.flow.protocols import TutorialHost
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.report import Report
from sim.gui.screens.war.last_vote import LastVote
from sim.gui.screens.war.question import WarQuestion
from sim.gui.view_state import View
from sim.vocab.number_format import percent

NEXT, CONFIRM, WAR_CONFIRM = "tutorial.next", "summit.confirm", "war.confirm"
FUTURES = 96
"""More than the planner's default, so that the dice of a few imagined summits do not decide the advice."""


class Lesson(NamedTuple):
    """A rule of the game: its title and its explanation."""

    title: Callable[[], str]
    text: Callable[[], str]


LESSONS: dict[str, Lesson] = {
    "stakes": Lesson(
        lambda: translate("What is coming"),
        lambda: translate(
            "The game ends with the attack in the red box. Your score is the mean of the three figures at the top: security, "
            "office and independence."
        ),
    ),
    "veto": Lesson(
        lambda: translate("One vote decides"),
        lambda: translate(
            "Troops come only after a ruling of your allies' council, and one veto stops it. Each card shows how likely that "
            "ally is to vote yes, or to veto."
        ),
    ),
    "visit": Lesson(
        lambda: translate("Visit and pledge"),
        lambda: translate(
            "Every ally asks for something, and at a visit you may pledge it to one of them. That ally warms to you today, and "
            "you pay later. Each card shows the gain and the bill. When the strongest ally warms, the others follow a little."
        ),
    ),
    "rival": Lesson(
        lambda: translate("The rival replies"),
        lambda: translate(
            "Your rival bids for one ally at each visit, marked in orange. Go there yourself, at a higher price, or that ally "
            "cools and you can no longer pledge to it."
        ),
    ),
    "bill": Lesson(
        lambda: translate("The bill comes"),
        lambda: translate(
            "An ally calls in your pledge. Keep it and pay, or break it and lose the support that it won. Here every pledge is "
            "called; in a full game some never are."
        ),
    ),
    "summit": Lesson(
        lambda: translate("The summit"),
        lambda: translate(
            "You may table one motion that makes the ruling likelier. One veto stops a motion too, and a failure costs office. "
            "Select one to see how each ally would vote."
        ),
    ),
    "crisis": Lesson(
        lambda: translate("Your turn"),
        lambda: translate(
            "The attack has begun, and it is too late for pledges. A war asks you about allies, reserves and terms. Each answer "
            "shows the three figures to expect at the end."
        ),
    ),
    "ruling": Lesson(
        lambda: translate("The ruling"),
        lambda: translate(
            "The council first rules on the attack. If it agrees with you, it votes on troops; "
            "allies that abstain on those send none. Your pledges set the odds; the rest is chance."
        ),
    ),
}  # fmt: skip
FORMER_LESSONS = {
    "answer": "stakes", "two": "stakes", "month": "stakes", "deal": "visit", "promise": "bill", "word": "bill", "call": "crisis",
    "fight": "crisis", "council": "ruling", "contingent": "ruling", "refusal": "ruling",
}  # fmt: skip
"""Lessons of released versions, and the lessons that replace them."""


class Advice(NamedTuple):
    """An instruction.

    Attributes:
        controls: The ids of the controls that follow it. The first that is on the screen is meant.
        subject: The id of the widget to mark, if that is not the control.
    """

    lesson: str
    words: str
    controls: tuple[str, ...] = ()
    subject: str = ""


def advice(screen: TutorialHost, read: Set[str], last: str) -> Advice:
    """Return the advice for this moment.

    Args:
        read: The lessons without an action that the player has dismissed.
        last: The lesson shown last, which stays while nothing new is taught.
    """
    view, summit, scene = screen.view, screen.summit, screen.war.scene
    if isinstance(scene, LastVote):
        return on_last_vote(scene)
    if scene is not None:
        return on_war_question(scene)
    if view.count is not None:
        return Advice(last, translate("The ballots are cast, one by one."), ("count.on", "count.all"))
    if view.dialog is not None:
        return in_dialog(view.dialog[0], last)
    if summit.is_shown and summit.board is not None:
        return on_calendar(screen, summit.board, read, last)
    if view.running:
        return waiting(last)
    if view.panel == FIGHT:
        words = translate("Leave the fight to your General Staff, and go on.")
        return Advice(last, words, ("operations.staff", "operations.clock"))
    if view.panel or view.asked_card:
        return Advice(last, translate("Close this and continue."), ("event.back", "panel.close"))
    if view.seen.calendar.stage == "open":
        return Advice(last, translate("Return to the calendar."), ("table.calendar",))
    controls = ("operations.back.to", "table.start", *(("top.pause",) if view.paused else ()))
    return Advice(last, translate("Let time run."), controls)


def waiting(lesson: str) -> Advice:
    """Return the advice while time passes."""
    return Advice(lesson, translate("Time stops when you are needed."))


def in_dialog(name: str, lesson: str) -> Advice:
    """Return the advice for a dialog. Those that the player opens, such as the menu, need none."""
    if name == AFTERMATH:
        return Advice(lesson, translate("It is over. Read the aftermath, then continue."), (f"{name}.on",))
    if name == "decision":
        return Advice(lesson, translate("Leave this to your ministers."), ("decision.later",))
    return Advice(lesson, "")


# -- the calendar -----------------------------------------------------------------------------------------------------
def on_calendar(screen: TutorialHost, board: Board, read: Set[str], last: str) -> Advice:
    """Return the advice on the calendar's screen."""
    view, summit = screen.view, screen.summit
    if summit.report is not None:
        return on_report(summit.report)
    if not board.kind:
        return waiting(last) if view.running else Advice(last, translate("Let time run."), (CONFIRM,))
    lesson, plan = "bill" if board.kind == "call" else board.kind, board.calendar.plan(futures=FUTURES)
    view.latest(plan)  # its value may be that of the previous decision, so the job of this position is read instead
    is_first = board.kind == "visit" and not board.steps[0].is_past
    if is_first and not summit.selected and (opening := introduction(board, read)) is not None:
        return opening
    values = plan.result() if plan.job().is_done else {}
    best = board.answer(max(values, key=values.__getitem__)) if values else None
    if best is None:
        return Advice(lesson, translate("Your advisers are thinking …"))
    if summit.selected == best.id:
        return Advice(lesson, translate("Read what it does, then confirm it."), (CONFIRM,))
    control = f"summit.member.{best.order.whom}" if best.id.startswith("visit:pledge:") else f"summit.answer.{best.id}"
    return Advice(lesson, recommendation(view, board, best), (control,))


def introduction(board: Board, read: Set[str]) -> Advice | None:
    """Return the next of the lessons that explain the screen before the first visit, or None once they have been read."""
    stakes, ruling = board.readings.stakes, board.readings.ruling
    if "stakes" not in read:
        if stakes is None:
            return Advice("stakes", translate("Your advisers are thinking …"))
        words = translate(
            "Alone, expect a security of {alone}. With allied troops, expect {helped}.",
            alone=round(stakes.alone.security), helped=round(stakes.helped.security),
        )  # fmt: skip
        return Advice("stakes", words, (NEXT,), "summit.crisis")
    if "veto" not in read and ruling is not None:
        words = translate("Today the ruling has a chance of {chance}. Your task is to raise it.", chance=percent(ruling))
        return Advice("veto", words, (NEXT,), "summit.ruling")
    return None


def recommendation(view: View, board: Board, best: Answer) -> str:
    """Name the advised answer, with the figures that the screen gives for it."""
    calendar, shift = board.calendar, format_shift(board.readings.ruling or 0.0, best.after.ruling)
    if best.id.startswith("visit:pledge:") and (stay := board.answer("visit:stay")) is not None:
        return translate(
            "Your advisers would choose {state}. The ruling: {shift}. The bill: {bill}.",
            state=view.state_name(best.order.whom), shift=format_gain(stay.after.ruling, best.after.ruling),
            bill=describe_bill(next(ask.bill for ask in board.asks if ask.id == best.subject)),
        )  # fmt: skip
    if best.id == "call:keep" and (broken := board.answer("call:break")) is not None:
        return translate(
            "Your advisers would keep your word: the ruling has {kept} if you do, and {broken} if you do not.",
            kept=percent(best.after.ruling), broken=percent(broken.after.ruling),
        )  # fmt: skip
    if best.id == "call:break":
        return translate("Your advisers count on the summit, and would break your word. The ruling: {shift}.", shift=shift)
    if best.id.startswith("summit:table:"):
        return translate(
            "Your advisers would table “{motion}”: it passes with a chance of {chance}.",
            motion=calendar.say(calendar.entry.motions[best.subject].title), chance=percent(best.passes),
        )  # fmt: skip
    if board.kind == "summit":
        return translate("Your advisers would table nothing: no motion is worth the risk.")
    return translate("Your advisers would choose the marked answer: no pledge is worth its bill.")


def on_report(report: Report) -> Advice:
    """Return the advice while the consequences of an answer are shown."""
    lesson = {"visit": "rival", "call": "bill", "summit": "summit"}.get(report.before.kind, "rival")
    if not report.is_complete and report.votes:
        return Advice(lesson, translate("The ballots are cast, one by one."))
    return Advice(lesson, translate("Read what followed, then go on."), (CONFIRM,) if report.is_complete else ())


# -- the crisis -------------------------------------------------------------------------------------------------------
def on_war_question(scene: WarQuestion) -> Advice:
    """Return the advice on one of a war's questions: the answer whose three outcomes, as shown, have the highest sum."""
    scores = {id: sum(map(round, one.outcomes)) for id, one in scene.forecasts().items() if one.outcomes is not None}
    best = max(scene.answers, key=lambda answer: scores[answer.id], default=None) if scores else None
    if best is None:
        return Advice("crisis", translate("Your advisers are thinking …"))
    if scene.selected == best.id:
        return Advice("crisis", translate("Read what it does, then confirm it."), (WAR_CONFIRM,))
    words = translate("Your advisers would choose “{answer}”: no answer has a higher total.", answer=translate_term(best.title))
    return Advice("crisis", words, (f"summit.answer.{best.id}",))


def on_last_vote(scene: LastVote) -> Advice:
    """Return the advice while the council votes on the appeal."""
    if not scene.is_complete:
        return Advice("ruling", translate("The ballots are cast, one by one."))
    return Advice("ruling", translate("Read what followed, then go on."), (WAR_CONFIRM,))
