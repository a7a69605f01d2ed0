"""How a card's answer changes the chances of the player's goals, forecast in the background."""

from sim.game.cards.cabinet import Cabinet
from sim.game.forecasting.goal_chances import GoalOdds
from sim.gui.i18n import translate
from sim.gui.screens.common.objective_text import goal_text
from sim.gui.view_state import View
from sim.vocab.number_format import percent


def odds_after(view: View, cabinet: Cabinet, card: str, answer: str | None) -> GoalOdds:
    """Return the forecast for an answer that works, or for None, for leaving the card to ministers. It is started once."""
    odds: GoalOdds = view.read(
        ("answer odds", cabinet.state, card, answer),
        lambda: view.game.foresight.goal_odds(cabinet.state, cabinet.world_after(card, answer)),
    )
    return odds


def answer_words(view: View, cabinet: Cabinet, card: str, answer: str) -> str:
    """Name the goal whose chance an answer changes most. Returns "" if the government has no open goal."""
    if not any(goal.is_open for goal in view.read(("goals", cabinet.state), lambda: view.game.goals(cabinet.state))):
        return ""
    left, given = odds_after(view, cabinet, card, None), odds_after(view, cabinet, card, answer)
    if not (left.is_done and given.is_done):
        return translate("Your advisers are working out what it does to your goals…")
    changes = given.changes_from(left)
    if not changes:
        return translate("Your advisers see no clear effect on your goals.")
    name, (before, after) = max(changes.items(), key=lambda one: abs(one[1][1] - one[1][0]))
    goal = next(goal for goal in given.goals if goal.name == name)
    return translate(
        "“{aim}”: {before} if you leave it, {after} if this works",
        aim=goal_text(view.game, goal, goal.title), before=percent(before), after=percent(after),
    )  # fmt: skip
