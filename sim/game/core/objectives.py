"""A state's objectives and scores: those of the scenario, or else the general ones.

Scores run from 0 to 1. A score alone says little, since a calm period is no achievement, so the verdict compares it with the same
game on autopilot with the same seed (`sim.game.review.scoring`).
"""

from collections.abc import Callable
from math import fsum
from typing import NamedTuple

import numpy as np

from sim.engine.branches import RESERVE
from sim.game.core.monthly_samples import History
from sim.scenario.build import Start
from sim.scenario.evaluate import read_out
from sim.scenario.models.schema import Scenario
from sim.utils.alphabet import ALPHABET
from sim.utils.messages import Message
from sim.world.layout import World


class Objective(NamedTuple):
    """An objective. `is_general` marks those that apply to any government."""

    name: str
    title: str
    text: str
    weight: float
    is_general: bool


class Scored(NamedTuple):
    """An objective with its score, from 0 to 1."""

    objective: Objective
    value: float


GENERAL: tuple[Objective, ...] = (
    Objective("hold", Message("Hold the country together"), Message("mean stability of the state, month by month"), 1.0, True),
    Objective(
        "support",
        Message("Keep the public behind the alliance"),
        Message("mean support at home for the organisation in focus"),
        1.0,
        True,
    ),
    Objective(
        "standing",
        Message("Be valued among the members"),
        Message("reputation, affinity of the members, means to spare"),
        1.0,
        True,
    ),
    Objective(
        "credible", Message("Keep the alliance credible"), Message("mean credibility of the organisation in focus"), 1.0, True
    ),
    Objective("safe", Message("Keep the territory safe"), Message("no crisis on its territory, or only a small one"), 1.0, True),
)
"""The objectives of a state for which the scenario names none."""
FREE_HAND = Objective(
    "free_hand",
    Message("Keep a free hand"),
    Message("spare influence (full score from {:g} points) and money for three months", RESERVE),
    2.0,
    True,
)
"""Added to every state's scenario objectives, so that spending everything on each vote has a cost."""


def objectives_of(scenario: Scenario, state: str, language: str = "en") -> tuple[Objective, ...]:
    """Return a state's scenario objectives plus `FREE_HAND`, or `GENERAL` if it has none. Texts prefer `language`."""
    own = scenario.states[state].objectives
    if not own:
        return GENERAL
    named = (
        Objective(
            name,
            localised_text(entry.title, name, language),
            localised_text(entry.text, "", language),
            float(entry.weight),
            False,
        )
        for name, entry in own.items()
    )
    return *named, FREE_HAND


def localised_text(text: object, otherwise: str, language: str = "en") -> str:
    """Return a scenario text in a language, falling back to its first language and then to `otherwise`.

    `language` may list several codes in order of preference, as gettext does: `pl:ru`.
    """
    if isinstance(text, str):
        return text
    texts = ALPHABET.filter_text(dict(text or {}), language.split(":"))  # type: ignore[call-overload]
    return next(filter(None, map(texts.get, language.split(":"))), None) or next(iter(texts.values()), otherwise)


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


def scored(start: Start, world: World, history: History, state: str) -> tuple[Scored, ...]:
    """Return a state's objective scores as if the game ended now."""
    place = start.names.state(state)
    credibility = history.organisation("credibility", int(world.now["focus"][0]))
    return scores_of(start, world, state, general(lambda name: history.state(name, place), credibility))


def scores_of(start: Start, world: World, state: str, common: dict[str, np.ndarray]) -> tuple[Scored, ...]:
    """Return a state's objective scores. `common` holds the general ones by name."""
    wanted = objectives_of(start.scenario, state)
    own = {} if wanted[0].is_general else read_out(start, world).objectives.get(state, {})
    reached = [float(common[one.name] if one.is_general else own[one.name]) for one in wanted]
    return tuple(Scored(one, min(1.0, max(0.0, value))) for one, value in zip(wanted, reached, strict=True))


def mean_of_general(common: dict[str, np.ndarray]) -> np.ndarray:
    """Return the mean of the general objectives."""
    return np.mean([common[one.name] for one in GENERAL], axis=0)


def total(scores: tuple[Scored, ...]) -> float:
    """Return the weighted mean of scores. `fsum` keeps it identical across Python versions; `sum` changed in 3.12."""
    weight = fsum(one.objective.weight for one in scores)
    return fsum(one.value * one.objective.weight for one in scores) / weight if weight > 0.0 else 0.0
