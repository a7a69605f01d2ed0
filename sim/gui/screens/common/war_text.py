"""Text about wars for the epilogue and the goal scenes, so that no result is reported as if there had been no war."""

from sim.game.core.monthly_samples import TerritorialWar
from sim.game.review.epilogue import deadliest_war
from sim.game.session import Game
from sim.game.view.situation import goal_text
from sim.gui.i18n import translate
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import scenario_text
from sim.report.phrases import with_article
from sim.scenario.models.name_index import Names


def headline_words(game: Game, state: str) -> tuple[str, str]:
    """Return the ending's headline and text for the player of a state, or for a spectator if `state` is empty.

    The scenario's named ending is the headline if there is one, and its text precedes the player's own.
    """
    headline, words = own_headline(game, state)
    if (ending := game.named_ending) is None:
        return headline, words
    place = game.names.state(state) if state else -1
    if place >= 0 and not game.snapshot.state("ended", state) and deadliest_war(game, place) is not None:
        words = f"{headline}. {words}"  # the text about a war does not name it
    return scenario_text(ending.title), f"{scenario_text(ending.text) if ending.text else ''} {words}".strip()


def own_headline(game: Game, state: str) -> tuple[str, str]:
    """Return a headline and text about the player: the end of the state, else a war, else the goal that has a headline."""
    place = game.names.state(state) if state else -1
    if (ending := game.ending) is not None and place >= 0 and game.snapshot.state("ended", state):
        return translate("The end of the state"), f"{ending.words}."
    decided = [goal for goal in (game.goals(state) if state else ()) if not goal.is_open]
    named = max(decided, key=lambda goal: (goal.headline is not None, goal.is_won, goal.weight), default=None)
    closing = None if named is None else named.won if named.is_won else named.lost
    words = goal_text(game.names, named, closing) if named is not None and closing is not None else ""
    if place >= 0 and not game.is_calendar_over and (war := deadliest_war(game, place)) is not None:
        other = other_side(game.names, place, war)
        is_mine = war.by == place
        headline = translate("Your war in {state}", state=other) if is_mine else translate("War with {state}", state=other)
        return headline, f"{dead_words(war.dead)} {words}".strip()
    if named is not None and (title := named.headline if named.is_won else named.missed) is not None:
        return goal_text(game.names, named, title), words
    if ending is not None and ending.words:
        return ending.words, words
    return translate("The history you made") if game.is_over and state else translate("The history so far"), words


def other_side(names: Names, place: int, war: TerritorialWar) -> str:
    """Return the name of the state that fought the one with the index `place`, for use in a sentence."""
    return with_article(names.text("states", war.on if war.by == place else war.by), names.language)


def dead_words(dead: float) -> str:
    """How many have died in a war, in a sentence."""
    return translate("{n} people have died in it.", n=format_number(dead))
