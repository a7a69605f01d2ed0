"""Descriptions of goals and objectives: what is measured, and when."""

from datetime import date

from sim.game.core.goals import Goal
from sim.game.core.objectives import Objective, localised_text, objectives_of
from sim.game.session import Game
from sim.gui.date_format import format_day, short_day
from sim.gui.i18n import chosen, text_languages, translate, translate_term
from sim.gui.screens.common.card_text import LEVEL_WORDS
from sim.scenario.models.schema import Scenario
from sim.utils.placeholders import fill_placeholders


def moment_words(moment: str) -> str:
    """Format a scenario's year or date for display."""
    return short_day(date.fromisoformat(moment)) if len(moment) == len("2022-12-31") else moment


def aims_of(scenario: Scenario, state: str) -> tuple[Objective, ...]:
    """Return a state's objectives, both scenario-specific and generic, in the interface language."""
    found = objectives_of(scenario, state, chosen["language"])
    return tuple(
        one._replace(title=translate_term(one.title), text=translate_term(one.text)) if one.is_general else one for one in found
    )


def describe_objective(scenario: Scenario, state: str, aim: Objective) -> str:
    """Describe an objective: the scenario's text if any, then when and how it is scored."""
    entry = scenario.states[state].objectives.get(aim.name)
    words = aim.text[:1].upper() + aim.text[1:] + "." if aim.text else ""
    if entry is None:
        return words
    day = translate("the last day") if entry.at in (None, "end") else moment_words(str(entry.at))
    if entry.score is not None:
        how = translate("Measured on {day}; higher is better.", day=day)
    elif entry.always:
        how = translate("All or nothing: it must never fail.")
    elif entry.by is not None:
        how = translate("All or nothing: by {day}.", day=moment_words(str(entry.by)))
    else:
        how = translate("All or nothing, on {day}.", day=day)
    times = translate("Counts twice.") if aim.weight == 2.0 else translate("Counts {n} times.", n=f"{aim.weight:g}")
    weight = times if aim.weight != 1.0 else ""
    return " ".join(part for part in (words, how, weight) if part)


def goal_text(game: Game, goal: Goal, texts: object) -> str:
    """Return one of a goal's texts in the interface language, with `{rival}` replaced by its opponent's name; "" for None."""
    words = localised_text(texts, "", text_languages())
    return fill_placeholders(words, {"rival": game.names.text("states", game.names.state(goal.rival))}) if goal.rival else words


def fact_words(game: Game, goal: Goal) -> str:
    """Return what must be true: the author's text, a meter's threshold, or else the condition as it is written."""
    entry = goal.entry
    if entry.text is not None:
        return goal_text(game, goal, entry.text)
    if entry.level is None:
        return entry.expression(goal.state)
    level = translate(LEVEL_WORDS[entry.level])
    if entry.at_most is not None:
        return translate("{level} is {line} or less.", level=level, line=f"{entry.at_most:.0f}")
    return translate("{level} is {line} or more.", level=level, line=f"{entry.at_least:.0f}")


def when_words(goal: Goal) -> str:
    """Say when a goal's fact must be true."""
    day = format_day(goal.day)
    if goal.entry.always:
        return translate("It must stay true until {day}.", day=day)
    if goal.entry.by is not None:
        return translate("It must come true by {day}.", day=day)
    return translate("It must be true on {day}.", day=day)


def truth_words(goal: Goal) -> str:
    """Say whether a goal's fact is true today."""
    return translate("It is true today.") if goal.holds else translate("It is not true today.")
