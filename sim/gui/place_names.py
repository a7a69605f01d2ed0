"""Translate the names of places, states and organisations into the interface language."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sim.gui.i18n import chosen
from sim.scenario.models.capitals import capital_on
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.translation import names_in


def translate_place(name: str) -> str:
    """Translate an English place name, or return it unchanged if there is no translation."""
    return names_in(chosen["language"]).get(name, name)


def localised_name(text: Mapping[Any, str] | str | None) -> str:
    """Return the interface-language version of a scenario's multilingual name."""
    if text is None or isinstance(text, str):
        return translate_place(text or "")
    text = ALPHABET.filter_text(text, chosen.values())
    own = text.get(chosen["scenario"]) or text.get(chosen["language"])
    return own or translate_place(text.get("en") or next(iter(text.values()), ""))


def translated(names: Names) -> Names:
    """Return a scenario's names in the interface language."""
    return names.in_language(chosen["language"], names_in(chosen["language"]), chosen["scenario"])


def capitals_on(scenario: Scenario, day: date) -> dict[str, tuple[str, tuple[float, float]]]:
    """Return the translated name, longitude and latitude of each state's capital on a day."""
    capitals = {state: capital_on(scenario, state, day) for state in scenario.states}
    return {state: (localised_name(one.name), (one.longitude, one.latitude)) for state, one in capitals.items()}


def towns_in(scenario: Scenario) -> Mapping[str, str]:
    """Map the English names of a scenario's capitals and towns to its own translations in the interface language."""
    language = chosen["language"]
    states = scenario.states.values()
    texts = [*(state.capital.name for state in states), *(town.name for state in states for town in state.towns.values())]
    texts += [one.name for one in scenario.map.former_capitals.values()]
    texts += [text for dated in scenario.map.place_names.values() for text in dated.values()]
    shown = (ALPHABET.filter_text(text, (language,)) for text in texts)
    return {text["en"]: text[language] for text in shown if "en" in text and language in text}
