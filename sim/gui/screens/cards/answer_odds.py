"""How a card's answer changes the chances of the player's goals, forecast in the background."""

from functools import partial

from sim.game.view.situation import Situation, goal_text
from sim.gui.i18n import translate
from sim.gui.view_state import View
from sim.vocab.number_format import percent

RAREST = 0.01


def format_goal_chance(chance: float) -> str:
    """Format the chance of an open goal, never as certain or impossible: the rollouts are too few, and leave the player out."""
    return percent(min(max(chance, RAREST), 1.0 - RAREST))


def describe_foresight() -> str:
    """Say what sets the chances of goals apart from all others."""
    return translate("Unlike other chances, those of goals allow for the scenario's coming events.")


def answer_words(view: View, situation: Situation, card: str, answer: str) -> str:
    """Name the goal whose chance an answer changes most. Returns "" without an open goal, and in a calendar."""
    if view.seen.calendar.exists or not any(goal.is_open for goal in situation.goals()):
        return ""
    cases = (card, None), (card, answer)
    left, given = (view.read(("answer odds", situation.state, case), partial(situation.forecast_goals, case)) for case in cases)
    if not (left.is_done and given.is_done):
        return translate("Your advisers are working out what it does to your goals…")
    changes = given.changes_from(left)
    if not changes:
        return translate("Your advisers see no clear effect on your goals.")
    name, (before, after) = max(changes.items(), key=lambda one: abs(one[1][1] - one[1][0]))
    goal = next(goal for goal in given.goals if goal.name == name)
    return translate(
        "“{aim}”: {before} if you leave it, {after} if this works",
        aim=goal_text(view.game.names, goal, goal.title), before=format_goal_chance(before), after=format_goal_chance(after),
    )  # fmt: skip
