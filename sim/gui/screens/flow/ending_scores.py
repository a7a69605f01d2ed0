"""The score in an ending, in steps: without the player, on the morning of an announced crisis, and at the end."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from sim.game.review.alternatives import Alternatives
from sim.game.review.calendar_review import CalendarReview
from sim.gui.background import give_way
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, explain
from sim.gui.screens.common.icons import signed
from sim.gui.screens.scene.text import LEAST_TEXT, draw_text
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable

MARGIN = 2.5
"""The points by which two scores may differ before the ending calls one better."""
SKILL = translatable((
    "Your choices left you worse off.", "Your ministers would have scored about the same.", "Your choices left you better off.",
))  # fmt: skip
DIPLOMACY = translatable((
    "Your diplomacy left you worse placed.", "Your diplomacy made little difference.", "Your diplomacy left you better placed.",
))  # fmt: skip
LUCK = translatable((
    "The crisis went worse than expected.", "The crisis went as expected.", "The crisis went better than expected.",
))  # fmt: skip


class Step(NamedTuple):
    """A score, with what it means, what makes it differ from the step before, and a remark to show beside it."""

    id: str
    title: str
    score: float
    meaning: str
    cause: str = ""
    remark: str = ""


class Comparison(NamedTuple):
    """The steps before the player's own score, and a verdict on them."""

    steps: tuple[Step, ...]
    verdict: str


def own_step(score: float, has_calendar: bool) -> Step:
    """Return the last step."""
    if has_calendar:
        meaning = translate("The mean of the three outcomes, after the last vote, the fight and your decisions in it.")
        return Step("yours", translate("Your score"), score, meaning, translate("in the crisis"))
    return Step(
        "yours", translate("Your score"), score, translate("Your goals decide it."), translate("by your choices and luck")
    )


def _judged(words: Sequence[str], change: float, margin: float = MARGIN) -> str:
    return translate(words[1 + (change >= margin) - (change <= -margin)])


def compare_campaign(alternatives: Alternatives, seat: str) -> Comparison:
    """Return the score of the same game under ministers alone. That simulates it again, so do it outside a frame."""
    if not alternatives.is_traceable:
        return Comparison((), translate("Part of this game was played under earlier rules, so not every difference is yours."))
    score, meaning = alternatives.ministers.scores[seat], translate("The same game, in which your ministers decide everything.")
    step = Step("ministers", translate("Without you"), score, meaning)
    return Comparison((step,), _judged(SKILL, alternatives.yours.scores[seat] - score))


def compare_calendar(review: CalendarReview, is_wanted: Callable[[], bool]) -> Comparison:
    """Return what the player could expect as the crisis began, beside a yardstick. It simulates games while that `is_wanted`."""
    expected, (yardstick, error) = review.expectation(), _yardstick(review, is_wanted)
    steps = [yardstick] if yardstick is not None else []
    if expected is None:
        return Comparison((*steps,), "")
    score = expected.outcomes.score
    meaning = translate(
        "What you could expect before the last vote, when the chance of troops was {share}.", share=percent(expected.troops)
    )
    remark = ""
    if expected.at_appeal is not None and round(expected.at_appeal.score) != round(score):
        remark = translate("{n:.0f} once the fight had begun", n=expected.at_appeal.score)
        meaning += " " + translate("The forecast at your appeal came later, and knew how the fight had begun.")
    title = translate("Expected before the fight" if review.has_appeals else "Expected as the crisis began")
    steps.append(Step("expected", title, score, meaning, translate("by your diplomacy"), remark))
    skill = [_judged(DIPLOMACY, score - yardstick.score, max(MARGIN, 2 * error))] if yardstick is not None else []
    return Comparison((*steps,), " ".join((*skill, _judged(LUCK, review.yours.score - score))))


def _yardstick(review: CalendarReview, is_wanted: Callable[[], bool]) -> tuple[Step | None, float]:
    """Return the score without the player, if that can be estimated, and its standard error."""
    if review.has_appeals:
        idle = review.when_idle()
        meaning = translate("What you could have expected of the same allies, had you always stood aside and stayed at home.")
        return None if idle is None else Step("idle", translate("Had you done nothing"), idle.score, meaning), 0.0
    tally = None
    for tally in review.without_you():  # noqa: B007
        if not is_wanted():
            break
        give_way()
    if tally is None:
        return None, 0.0
    meaning = translate(
        "The mean of many games from your opening position, each with another seed. Your ministers decide everything."
    )
    return Step("ministers", translate("Without you"), tally.score, meaning), tally.error


def draw_step(ui: Ui, box: Box, step: Step, before: Step | None) -> None:
    """Draw a score with its bar, and how it differs from the one `before`."""
    c, id, inner, is_own = ui.colours, f"ending.score.{step.id}", box.inset(16.0, 10.0), step.id == "yours"
    ui.panel(box, 10, line=c.gold if is_own else None)
    ui.hit(id, box, text=f"{step.title}: {step.score:.0f}", group="ending.score")
    ui.focus_ring(id, box, 10)
    explain(ui, id, box, lambda: Tip(step.title, note=step.meaning))
    draw_text(ui, inner, step.title, ui.fitting(step.title, 16, inner.w, least=LEAST_TEXT), c.text)
    wide = ui.text(inner.x, inner.y + 22.0, f"{step.score:.0f}", 40, c.gold if is_own else c.text, "bold") + 12.0
    bar(ui, Box(inner.x, inner.bottom - 12.0, inner.w, 8.0), step.score / 100.0, c.gold if is_own else c.second)
    beside = Box(inner.x + wide, inner.y + (26.0 if step.remark else 36.0), inner.w - wide, 44.0)
    draw_text(ui, beside._replace(y=beside.y + 21.0), step.remark, LEAST_TEXT, c.second)
    if before is not None and (change := round(step.score) - round(before.score)):  # of the numbers that are shown
        draw_text(ui, beside, f"{signed(change, 0)} {step.cause}", 15, c.good if change > 0 else c.bad)
