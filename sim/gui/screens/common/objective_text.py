"""Descriptions of objectives: what is measured, and when."""

from datetime import date

from sim.game.core.objectives import Objective, objectives_of
from sim.gui.date_format import short_day
from sim.gui.i18n import chosen, translate, translate_term
from sim.scenario.models.schema import Scenario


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
