"""The warning on an answer that bears on one of the player's goals."""

from sim.game.briefs.records import Caption, Effect
from sim.game.view.goal_effects import Bearings
from sim.game.view.situation import describe_condition, goal_text
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import translate


def goal_effect(is_served: bool, language: str) -> Effect:
    """Return the line that says that an answer serves or harms a goal."""
    words = translate("It serves a goal of yours" if is_served else "It harms a goal of yours", language)
    return Effect(words, "good" if is_served else "danger")


def with_goals(caption: Caption, bearings: Bearings, names: Names, after: int = 0) -> Caption:
    """Return a caption that names some goals in its note. Harm is its first effect, and a gain comes `after` that many."""
    if not bearings:
        return caption
    is_served = all(served for _, served in bearings)
    effect = goal_effect(is_served, names.language)
    effects = [one for one in caption.effects if one != effect]
    effects.insert(after if is_served else 0, effect)
    return caption._replace(effects=tuple(effects), note=f"{describe_bearings(bearings, names)} {caption.note}".strip())


def describe_bearings(bearings: Bearings, names: Names) -> str:
    """Name the goals that an answer serves or harms, each with its condition."""
    notes = []
    for goal, is_served in bearings:
        notes.append(f"{goal_effect(is_served, names.language).text}: {goal_text(names, goal, goal.title)}.")
        if goal.entry.text is not None or goal.entry.level is not None:  # otherwise the condition is an expression
            notes.append(describe_condition(names, goal))
    return " ".join(dict.fromkeys(notes))
