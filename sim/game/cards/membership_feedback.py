"""The value of alliance membership to a government: the probability of receiving troops as a member and as a non-member.

It is estimated from rollouts of a crisis at home.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.game.cards.generic_cards import who_comes_words
from sim.game.cards.government import Government
from sim.game.cards.subjects import feared_by
from sim.game.core.objectives import localised_text
from sim.game.core.position import GamePosition
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR, NEVER, WEEK
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.pools import open_crisis
from sim.utils.placeholders import fill_placeholders

WHO_COMES = "who_comes"
"""The placeholder of the likelihood of help."""
MOST = 5
"""The maximum number of members listed by name."""

WEEKS, LIVES = 9, 100
"""The horizon in weeks, and the number of rollouts."""
AN_ATTACK, A_RISING = (kinds.AGGRESSION, 0.6, 1.0, 0.9), (kinds.UNREST, 0.7, 0.4, 0.8)
"""The two test crises as (kind, intensity, evidence of outside involvement, clarity): an unambiguous attack, and an uprising like
that of January 2022.
"""
FADES = 0.05
"""The weekly decay of a test crisis's intensity."""


PARTS = 0.05
"""The minimum difference in probability for the figures to be shown."""
HARDLY = 0.05
"""The probability below which help is described as unlikely."""


class Coming(NamedTuple):
    """The probability that an alliance sends troops after an attack by a neighbour, and in an uprising."""

    attacked: float
    rising: float


def prepare_who_comes(game: GamePosition, state: str, organisation: str, status: int) -> Callable[[], Coming]:
    """Return a function that estimates the help that a state would get with a membership status. It reads only copies."""
    index, fork = game.names.state(state), game.space.fork()
    fork.world.seats["status"][game.names.organisations.index(organisation), index] = status
    enemy = feared_by(game, index)
    attack = open_test_crisis(game, fork, index, AN_ATTACK, enemy) if enemy >= 0 else None
    rising = open_test_crisis(game, fork, index, A_RISING, -1)

    def count_forces(rollouts: Rollouts) -> float:
        return rollouts.run(WEEK * WEEKS / DAYS_IN_YEAR, LIVES).result().chance("force mobilised", state).value

    return lambda: Coming(0.0 if attack is None else count_forces(attack), count_forces(rising))


def open_test_crisis(
    game: GamePosition, space: StateBuffer, index: int, crisis: tuple[int, float, float, float], enemy: int
) -> Rollouts:
    """Return the start of rollouts in which the state with this index has a crisis."""
    kind, intensity, external, clarity = crisis
    fork, occasion = space.fork(), 1
    call(open_crisis, fork.world, kind, index, enemy, intensity, external, clarity, 1, 1, NEVER, FADES, -1, -1, occasion)
    return Rollouts.of(game, "seat", fork, branch=0)


def seat_words(cabinet: Government, organisation: str, forecast: bool = True) -> dict[str, str]:
    """Return the placeholders of a membership card: the alliance, its members and, with `forecast`, the likelihood of help."""
    names, index = cabinet.game.names, cabinet.game.names.organisation(organisation)
    others = np.isin(cabinet.game.space.world.seats["status"][index], kinds.IN)
    others[cabinet.state_index] = False
    members = [names.text("states", int(state)) for state in np.flatnonzero(others)]
    return {
        "alliance": names.text("organisations", index),
        "members": ", ".join(members[:MOST]) + (" …" if len(members) > MOST else ""),
        WHO_COMES: prepare_help_text(cabinet, organisation)() if forecast else "…",
    }


def prepare_help_text(cabinet: Government, organisation: str) -> Callable[[], str]:
    """Return a function that compares a member's chances of help with an outsider's in words. It reads only copies."""
    game, language = cabinet.game, cabinet.language
    estimates = [prepare_who_comes(game, cabinet.state, organisation, status) for status in (kinds.MEMBER, kinds.LEFT)]
    feared = game.names.text("states", feared_by(game, cabinet.state_index))

    def describe() -> str:
        inside, outside = (estimate() for estimate in estimates)
        shares = {"war_in": inside.attacked, "war_out": outside.attacked, "home_in": inside.rising, "home_out": outside.rising}
        words = {"feared": feared} | {word: f"{100 * share:.0f}" for word, share in shares.items()}
        templates = (localised_text(who_comes_words()[part], "", language) for part in what_parts(inside, outside))
        return " ".join(fill_placeholders(template, words) for template in templates)

    return describe


def what_parts(inside: Coming, outside: Coming) -> tuple[str, ...]:
    """Return the keys in `data/membership.yaml` that describe the difference. Figures are given only where they differ."""
    parted = tuple(
        part for part, one, other in zip(Coming._fields, inside, outside, strict=True) if abs(one - other) >= PARTS
    )  # fmt: skip
    return parted or (("nobody",) if max(inside) < HARDLY else ("either",))
