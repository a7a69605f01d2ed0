"""What each answer to an appeal or a visit leads to. It is played in a fork, by the rules that the game itself follows."""

from typing import NamedTuple

import numpy as np

from sim.rules.compiler import call
from sim.rules.engine import calendar_forecasts
from sim.rules.living_history.meters import FULL, trust_meter
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.deals import add_favour
from sim.rules.world.layout import Setting


class Case(NamedTuple):
    """One way in which an answer can go: its chance, and the world state after it."""

    chance: float
    space: StateBuffer


class HelpInSight(NamedTuple):
    """What the council would do if the announced crisis came today.

    Attributes:
        chance: The chance of allied troops.
        troops: How many to expect if it agrees.
        odds: For each state, the chances of a yes and of a no; -1 if it has no vote.
    """

    chance: float
    troops: float
    odds: np.ndarray


def help_in_sight(space: StateBuffer, setting: Setting) -> HelpInSight:
    """Poll the council. This overwrites free rows, so pass a fork."""
    odds = np.zeros((len(space.world.states), 2))
    _, chance = calendar_forecasts.read_outlook(space.world, setting, odds)
    return HelpInSight(float(chance), float(calendar_forecasts.read_allied_troops(space.world, setting)), odds)


def help_before_and_after(space: StateBuffer, setting: Setting, state: int, appellant: int, ballot: str) -> tuple[float, float]:
    """Return a state's Trust as a chance, today and once an appellant remembers its ballot. A yes counts as a full contingent."""
    world, parameters = space.fork().world, setting.parameters[0]
    favours = {"yes": parameters["favour_of_troops"], "no": -parameters["slight_of_vote"]}
    before = trust_meter(world, setting, state)
    call(add_favour, world, appellant, state, float(favours.get(ballot, -parameters["slight_of_standing_aside"])))
    return before / FULL, trust_meter(world, setting, state) / FULL


def chance_of_passing(space: StateBuffer, setting: Setting, choice: int) -> float:
    """Return the chance that the ally's appeal, on which the state's position is due, passes with one of `kinds.CHOICES`."""
    return float(calendar_forecasts.read_appeal(space.fork().world, setting, choice))


def after_ballot(space: StateBuffer, setting: Setting, choice: int) -> tuple[Case, ...]:
    """Return the end of the open chapter after a ballot: for a yes, if the council agrees and if it refuses."""
    passes = chance_of_passing(space, setting, choice) if choice == kinds.YES else 1.0
    cases = []
    for is_granted, chance in ((True, passes), (False, 1.0 - passes))[: 2 if choice == kinds.YES else 1]:
        fork = space.fork()
        calendar_forecasts.suppose_ballot(fork.world, setting, choice, is_granted)
        cases.append(Case(chance, fork))
    return tuple(cases)


def after_visit(space: StateBuffer, setting: Setting, option: int, whom: int) -> tuple[Case, ...]:
    """Return the one case of an answer to a visit, which includes the move that the rival has shown."""
    fork = space.fork()
    calendar_forecasts.suppose(fork.world, setting, kinds.VISIT, option, -1, whom)
    calendar_forecasts.suppose_reply(fork.world, setting, kinds.VISIT, option, whom)
    return (Case(1.0, fork),)
