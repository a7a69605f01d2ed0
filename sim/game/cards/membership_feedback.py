"""The value of alliance membership to a government: the probability of receiving troops as a member and as a non-member.

It is estimated from rollouts of a crisis at home.
"""

from typing import NamedTuple

import numpy as np

from sim.compiler import call
from sim.game.cards.generic_cards import who_comes_words
from sim.game.cards.government import Government
from sim.game.cards.subjects import feared_by
from sim.game.core.objectives import localised_text
from sim.game.core.position import GamePosition
from sim.game.core.protocols import Played
from sim.game.forecasting.rollouts import Rollouts
from sim.utils.placeholders import fill_placeholders
from sim.vocab import kinds
from sim.vocab.calendar import DAYS_IN_YEAR, NEVER, WEEK
from sim.world.buffer import StateBuffer
from sim.world.pools import open_crisis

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


def who_comes(game: Played | GamePosition, state: str, organisation: str, status: int) -> Coming:
    """Estimate synchronously the help that a state would get with another membership status (`kinds.SEAT_STATUSES`)."""
    place, fork = game.names.state(state), game.space.fork()
    fork.world.seats["status"][game.names.organisations.index(organisation), place] = status
    enemy = feared_by(game, place)
    return Coming(*(
        soldiers_come(game, fork, place, trouble, other) for trouble, other in ((AN_ATTACK, enemy), (A_RISING, -1))
    ))  # fmt: skip


def soldiers_come(
    game: Played | GamePosition, space: StateBuffer, place: int, trouble: tuple[int, float, float, float], enemy: int
) -> float:
    """Return the proportion of rollouts in which a force is mobilised for the state; 0 for an attack with no attacker."""
    kind, intensity, external, clarity = trouble
    if kind == kinds.AGGRESSION and enemy < 0:
        return 0.0
    fork, occasion = space.fork(), 1
    call(open_crisis, fork.world, kind, place, enemy, intensity, external, clarity, 1, 1, NEVER, FADES, -1, -1, occasion)
    forecast = Rollouts.of(game, "seat", fork, branch=0).run(WEEK * WEEKS / DAYS_IN_YEAR, LIVES).result()
    return forecast.chance("force mobilised", game.names.states[place]).value


def seat_words(cabinet: Government, organisation: str | None) -> dict[str, str]:
    """Return the placeholders of a membership card: the alliance, its members and the likelihood of help."""
    game = cabinet.game
    place = game.names.organisations.index(organisation) if organisation else int(game.space.world.now["focus"][0])
    name = game.names.organisations[place]
    others = np.isin(game.space.world.seats["status"][place], kinds.IN)
    others[cabinet.state_index] = False
    members = [game.names.text("states", int(state)) for state in np.flatnonzero(others)]
    inside, outside = (who_comes(game, cabinet.state, name, status) for status in (kinds.MEMBER, kinds.LEFT))
    found = {"war_in": inside.attacked, "war_out": outside.attacked, "home_in": inside.rising, "home_out": outside.rising}
    words = {"feared": game.names.text("states", feared_by(game, cabinet.state_index))}
    words |= {word: f"{100 * share:.0f}" for word, share in found.items()}
    templates = (localised_text(who_comes_words()[part], "", cabinet.language) for part in what_parts(inside, outside))
    said = [fill_placeholders(template, words) for template in templates]
    return {
        "alliance": game.names.text("organisations", place),
        "members": ", ".join(members[:MOST]) + (" …" if len(members) > MOST else ""),
        "who_comes": " ".join(said),
    }


def what_parts(inside: Coming, outside: Coming) -> tuple[str, ...]:
    """Return the keys in `data/membership.yaml` that describe the difference. Figures are given only where they differ."""
    parted = tuple(
        part for part, one, other in zip(Coming._fields, inside, outside, strict=True) if abs(one - other) >= PARTS
    )  # fmt: skip
    return parted or (("nobody",) if max(inside) < HARDLY else ("either",))
