"""What computer players pursue: a state's objectives in the scenario, or else the general ones. Scores run from 0 to 1."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.scenario.models.schema import Scenario
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.translation import get_language, names_in


class Objective(NamedTuple):
    """An objective. `is_general` marks those that apply to any government."""

    name: str
    weight: float
    is_general: bool


GENERAL = tuple(Objective(name, 1.0, True) for name in ("hold", "support", "standing", "credible", "safe"))
"""The objectives of a state for which the scenario names none. `general` scores them."""
FREE_HAND = Objective("free_hand", 2.0, True)
"""Added to every state's scenario objectives, so that spending everything on each vote has a cost."""


def objectives_of(scenario: Scenario, state: str) -> tuple[Objective, ...]:
    """Return a state's scenario objectives plus `FREE_HAND`, or `GENERAL` if it has none."""
    own = scenario.states[state].objectives
    if not own:
        return GENERAL
    named = (Objective(name, float(entry.weight), False) for name, entry in own.items())
    return *named, FREE_HAND


def localised_text(text: object, otherwise: str, language: str = "en") -> str:
    """Return a scenario text in a language, falling back to its first language and then to `otherwise`.

    `language` may list several codes in order of preference, as gettext does: `pl:ru`.
    """
    if isinstance(text, str):
        return text
    texts = ALPHABET.filter_text(dict(text or {}), language.split(":"))  # type: ignore[call-overload]
    code = next(filter(texts.get, language.split(":")), None)
    if code is None and (name := names_in(language.rpartition(":")[2]).get(texts.get("en", ""))):
        return name  # a scenario's catalogue omits the names that the interface knows
    if (code := code or next(iter(texts), None)) is None:
        return otherwise
    return get_language(code).as_template(texts[code]) if "{" in texts[code] else texts[code]


def general(read: Callable[[str], np.ndarray], credibility: np.ndarray) -> dict[str, np.ndarray]:
    """Score the general objectives from monthly series (months on axis 0). `read(column)` returns a state's series."""
    return {
        "hold": read("stability").mean(axis=0),
        "support": read("opinion").mean(axis=0),
        "standing": (0.4 * read("reputation") + 0.2 * (read("standing") + 1.0) + 0.2 * read("at_hand")).mean(axis=0),
        "credible": credibility.mean(axis=0),
        "free_hand": read("at_hand").mean(axis=0),
        "safe": (1.0 - read("pressed")).mean(axis=0),
    }


def mean_of_general(common: dict[str, np.ndarray]) -> np.ndarray:
    """Return the mean of the general objectives."""
    return np.mean([common[one.name] for one in GENERAL], axis=0)
