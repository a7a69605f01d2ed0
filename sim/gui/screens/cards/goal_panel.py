"""The box of goals beside the month's cards: what each asks for, whether that is true today, and its chance."""

from functools import partial

from sim.game.core.goals import Goal
from sim.game.view.situation import GoalOdds, Situation, describe_condition, describe_deadline, goal_text
from sim.gui.date_format import format_day, format_month
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.cards.answer_odds import describe_foresight, format_goal_chance
from sim.gui.screens.common.card_text import odds_colour
from sim.gui.view_state import View

HEAD, ROW, LINE, GAP = 50.0, 42.0, 15.0, 8.0
"""Heights of the heading, of a goal without its fact, of one line of that, and of the gap that follows if there is room."""
MARGIN = 18.0
SHOWN = 3
"""Decided goals are shown until there are this many goals in the box."""
ENOUGH = 0.3
"""The share of a forecast's rollouts from which its chances are shown."""


class GoalWatch:
    """One government's goals, with their chances from the game's forecasting service. Nothing is forecast while time runs."""

    def __init__(self, view: View, state: str) -> None:
        self.view, self.state, self.situation = view, state, Situation(view.game, state)
        self.odds: GoalOdds | None = None
        self.known: dict[str, float] = {}

    def shown(self) -> list[Goal]:
        """Return the open goals, and the most recently set of the others while there is room."""
        goals = self.situation.goals()
        decided = [goal for goal in reversed(goals) if not goal.is_open][: max(0, SHOWN - sum(goal.is_open for goal in goals))]
        return [goal for goal in goals if goal.is_open or goal in decided]

    def start_forecast(self) -> None:
        """Start a forecast if the game is paused at a new position. A calendar forecasts its own outcomes."""
        view = self.view
        if view.seen.calendar.exists:
            return
        if view.paused and not view.game.is_over and any(goal.is_open for goal in self.situation.goals()):
            self.odds = view.read(("goal odds", self.state), self.situation.forecast_goals)

    def chances(self) -> dict[str, float]:
        """Return the latest known chance of each goal."""
        if self.odds is not None and self.odds.ticket.progress >= ENOUGH:
            self.known = self.view.foreseen(f"goals of {self.state}", self.odds.ticket, self.odds.chances)
        return self.known

    def fit_facts(self, ui: Ui, box: Box) -> list[list[str]]:
        """Return the lines of each shown goal's fact. The longest are shortened until all fit in `box`."""
        width, facts = box.w - 2 * MARGIN, [describe_condition(self.view.game.names, goal) for goal in self.shown()]
        counts = [len(ui.lines_of(fact, width, 12)) for fact in facts]
        while any(counts) and HEAD + ROW * len(facts) + LINE * sum(counts) > box.h:
            counts[counts.index(max(counts))] -= 1
        return [ui.lines_within(count, fact, width, 12) if count else [] for fact, count in zip(facts, counts, strict=True)]

    def place(self, ui: Ui, room: Box) -> Box:
        """Return the box of the goals at the top of `room`. It is higher only if their titles alone do not fit."""
        facts = self.fit_facts(ui, room)
        least = HEAD + sum(ROW + LINE * len(lines) for lines in facts)
        return room._replace(h=max(least, min(room.h, least + GAP * len(facts))))


def goal_tip(view: View, goal: Goal) -> Tip:
    """Return a tooltip with a goal's fact, its present truth, when it is judged and where its chance comes from."""
    names, day = view.game.names, format_day(goal.day)
    lines = [describe_condition(names, goal), describe_deadline(names, goal, day)]
    if goal.is_open:
        lines.append(translate("The chance assumes that your ministers decide everything from today."))
        lines.append(describe_foresight())
    return Tip(goal_text(names, goal, goal.title), day, note="\n".join(lines))


def goals_box(watch: GoalWatch, ui: Ui, box: Box) -> None:
    """Draw the goals with their dates, facts and chances."""
    c, inner, goals = ui.colours, box.inset(MARGIN, 14), watch.shown()
    ui.panel(box, 8)
    ui.block("table.aims", box)
    ui.icon("target", inner.x, inner.y + 1, 17, c.gold)
    ui.text(inner.x + 26, inner.y, translate("Your goals").upper(), 14, c.gold, "bold", spacing=1.4)
    facts, y = watch.fit_facts(ui, box), inner.y + 30
    step = (box.h - HEAD - LINE * sum(map(len, facts))) / max(1, len(goals))
    for goal, lines in zip(goals, facts, strict=True):
        goal_row(watch, ui, goal, lines, Box(inner.x, y, inner.w, step + LINE * len(lines)))
        y += step + LINE * len(lines)


def goal_row(watch: GoalWatch, ui: Ui, goal: Goal, lines: list[str], box: Box) -> None:
    """Draw one goal with the lines of its fact. The tooltip always has the whole fact."""
    c, game = ui.colours, watch.view.game
    title, when = goal_text(game.names, goal, goal.title), format_month(goal.decided or goal.day)
    room = box.w - ui.text_width(when, 13) - 8
    ui.text(box.x, box.y, title, ui.fitting(title, 15, room, "medium", 12), c.text, "medium", most=room)
    ui.text(box.right, box.y + 1, when, 13, c.third, align="right")
    for number, line in enumerate(lines):
        ui.text(box.x, box.y + 20 + LINE * number, line, 12, c.second, most=box.w)
    y, chance = box.y + 22 + LINE * len(lines), watch.known.get(goal.name)
    if goal.is_open:
        hue, icon = (c.good, "check") if goal.holds else (c.bad, "x")
        words = translate("true today") if goal.holds else translate("not true today")
    else:
        hue, icon, words = (c.gold, "star", translate("reached")) if goal.is_won else (c.danger, "x", translate("missed"))
    ui.icon(icon, box.x, y + 2, 13, hue)
    ui.text(box.x + 18, y, words, 13, hue, "medium")
    if goal.is_open:
        track = Box(box.x + box.w * 0.45, y + 7, box.w * 0.55 - 46, 6)
        ui.box(track, c.pressed, 3)
        if chance is not None:
            ui.box(track._replace(w=max(6.0, track.w * chance)), odds_colour(ui, chance), 3)
        colour = c.third if chance is None else odds_colour(ui, chance)
        ui.text(box.right, y, "…" if chance is None else format_goal_chance(chance), 13, colour, "medium", "right")
    tip = box._replace(h=box.h - 6)
    ui.hit(f"table.need.{goal.name}", tip, focusable=False)
    explain(ui, f"table.need.{goal.name}", tip, partial(goal_tip, watch.view, goal))
