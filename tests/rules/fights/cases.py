"""Documented crises laid out as theatres in a small world and lived many times. Run this file to print them."""

from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np
import yaml
from rules.fights.rollouts import COLUMNS, foresee
from small_world import Small, make

from sim.rules.compiler import call
from sim.rules.fights import setup
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.rng import hash_id

LONGEST = 12_000
"""Days after which a life is given up."""


class Case(NamedTuple):
    """A row of `documented.yaml`."""

    fitted: bool
    aim: str
    holder: list[float]
    challenger: list[float]
    places: dict[str, list]
    mediation: float
    ends: list[str]
    days: float
    dead: float
    guests: tuple[list, ...] = ()
    enough: float = 1.0
    fire: float = 1.0
    invader: bool = False
    refuge: str = ""
    pay: float = 0.0
    """What soldiers cost each inhabitant (USD a year), where a crowd stands in the capital."""


@cache
def documented() -> dict[str, Case]:
    """Every case by its name."""
    rows = yaml.load(Path(__file__).with_name("documented.yaml").read_text(encoding="utf-8"), yaml.CSafeLoader)
    return {name: Case(**row) for name, row in rows.items()}


def laid_out(name: str) -> Small:
    """A world in which a case has just begun, in the first row of the theatres."""
    case, small = documented()[name], make(seed=1)
    world = small.world
    theatre = world.theatres[0]
    theatre.crisis, theatre.occasion, theatre.aim = 1, hash_id(name), words.AIMS.index(case.aim)
    theatre.until, theatre.event, theatre.level = NEVER, -1, 0.5
    theatre.enough, theatre.fire, theatre.mediation, theatre.shield, theatre.fed = (
        case.enough,
        case.fire,
        case.mediation,
        1.0,
        1.0,
    )
    world.theatre_places["behind"][0] = world.theatre_places["piece"][0] = -1
    for index, (title, (worth, cover, people, status, wanted, gate)) in enumerate(case.places.items()):
        place = world.theatre_places[0, index]
        place.number, place.worth, place.cover, place.people = hash_id(title), worth, cover, people
        place.status, place.wanted, place.use = words.STATUSES.index(status), wanted, words.GATE if gate else words.NO_USE
    for side, (men, skill, cause, flow, reserve) in enumerate((case.holder, case.challenger)):
        call(setup.set_side, world.theatre_sides[0, side], men, cause, flow, reserve, -1, -1)
        call(setup.form_up, world, small.setting, 0, side, skill)
    world.theatre_sides["state"][0, words.CHALLENGER] = 1 if case.invader else -1
    if case.refuge:
        theatre.kind, world.theatre_sides["actor"][0, words.CHALLENGER], world.actors["refuge"][0] = kinds.INSURGENCY, 0, 1
    if case.pay > 0.0:
        state, capital = world.states[0], small.setting.traits[0]
        state.gdp = case.pay * state.population * state.population / state.active_military
        world.theatre_sides["state"][0, words.HOLDER] = 0
        world.theatre_places["latitude"][0], world.theatre_places["longitude"][0] = capital.latitude, capital.longitude
    for order, (side, men, skill, arrives, place, task) in enumerate(case.guests):
        guest, today = world.formations[0, words.FIRST[2] + order], world.now[0].day
        guest.side, guest.guest, guest.garrison = words.SIDES.index(side), 1, 1
        guest.men, guest.skill, guest.ready, guest.tempo = men, skill, 0.9, 0.1
        guest.promised, guest.arrives = today + max(0, arrives - 2), today + arrives
        guest.place, guest.stood, guest.leaves, guest.by_road = place, place, NEVER, guest.arrives
        guest.task = words.FORMATION_TASKS.index(task)
    return small


def lives(name: str, runs: int = 400, first: int = 1) -> dict[str, np.ndarray]:
    """A case lived under so many seeds: each column of `outlook.COLUMNS`."""
    small, results = laid_out(name), np.zeros((runs, len(COLUMNS)))
    foresee(small.world, small.setting, 0, first, LONGEST, 1.0, results)
    return dict(zip(COLUMNS, results.T, strict=True))


def right(name: str, found: dict[str, np.ndarray]) -> float:
    """The share of lives that ended as history did."""
    return float(np.isin(found["outcome"], [words.OUTCOMES.index(end) for end in documented()[name].ends]).mean())


if __name__ == "__main__":
    for name, case in documented().items():
        found = lives(name, 1000)
        shares = ", ".join(f"{end} {np.mean(found['outcome'] == row):.0%}" for row, end in enumerate(words.OUTCOMES))
        days, dead = (np.percentile(found[column], (10, 50, 90)) for column in ("days", "dead"))
        print(f"{name:26s} right {right(name, found):4.0%} | {shares}")
        print(
            f"{'':26s} days {days[0]:.0f}, {days[1]:.0f}, {days[2]:.0f} (record {case.days:.0f}), "
            f"dead {dead[0]:.0f}, {dead[1]:.0f}, {dead[2]:.0f} ({case.dead:.0f})"
        )
