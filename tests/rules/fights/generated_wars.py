"""Generated attackers, targets, years and sizes in the three worlds, for the properties of wars."""

from datetime import date
from functools import cache
from typing import NamedTuple

import numpy as np

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.judgement.imagined import weigh_troops
from sim.rules.living_history.deterrence import imagine_attack
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import Setting
from sim.rules.world.pools import open_crisis
from sim.rules.world.queries import allied
from sim.scenario.build import build
from sim.scenario.load import load

YEARS = {"real-timeline": (1997, 2006, 2013, 2018), "preserved-ussr": (1998, 2008, 2018), "siberia": (2012, 2016)}
SEEDS = (1, 2, 3)


@cache
def start_of(world):
    return build(load(world))


@cache
def mornings():
    """Return (world, seed, state buffer) for 1 June of each year, where the alliance then has its leader and three members."""
    found = []
    for world, years in YEARS.items():
        for seed in SEEDS:
            run = Run(start_of(world), seed)
            for year in years:
                list(run.live(date(year, 6, 1).toordinal()))
                tables = run.space.world
                focus = int(tables.now["focus"][0])
                if tables.organisations["leading"][focus] >= 0 and (tables.seats["status"][focus] == kinds.MEMBER).sum() >= 3:
                    found.append((world, seed, run.space.content()))
    assert {world for world, _, _ in found} == set(YEARS)
    return found


class War(NamedTuple):
    """An outsider's attack on a member other than the leading power."""

    name: str
    seed: int
    morning: bytes
    attacker: int
    target: int
    intensity: float

    def __repr__(self):
        states = start_of(self.name).names.states
        return f"{self.name}, seed {self.seed}: {states[self.attacker]} attacks {states[self.target]} at {self.intensity:.2f}"

    def run(self):
        """Return a run on the morning of the attack, which is yet to be opened."""
        run = Run(start_of(self.name), self.seed)
        run.space.take(self.morning)
        return run

    def imagine(self, run):
        """Imagine the attack before the alliance, and return the crisis's index."""
        world = run.space.world
        crisis = call(imagine_attack, world, self.attacker, self.target, self.intensity, 0.8, 1, 1)
        record = world.crises[crisis]
        record["organisation"], record["sought"], record["owed"] = focus_of(run), kinds.COLLECTIVE_DEFENCE, 1
        return crisis

    def begin(self, run, kind=kinds.AGGRESSION):
        """Open the attack as a generated one, and return its serial."""
        world, attacker = run.space.world, self.attacker if kind == kinds.AGGRESSION else -1
        crisis = call(open_crisis, world, kind, self.target, attacker, self.intensity, 1.0, 0.8, 1, 1, NEVER, 0.0, -1, -1, 77)
        return int(world.crises["serial"][crisis])


def own_table(run, name):
    """Give a run its own copy of a static table, and return it."""
    setting = run.setting
    run.setting = Setting(
        *(table.copy() if field == name else table for field, table in zip(setting._fields, setting, strict=True))
    )
    return getattr(run.setting, name)


def focus_of(run):
    return int(run.space.world.now["focus"][0])


def leader_of(run):
    return int(run.space.world.organisations["leading"][focus_of(run)])


def members_of(run):
    return np.flatnonzero(run.space.world.seats["status"][focus_of(run)] == kinds.MEMBER).tolist()


def wars(count, seed=0):
    """Return so many attacks, by states of every size and distance that may wage war."""
    generator, found = np.random.default_rng(seed), []
    while len(found) < count:
        war = War(*mornings()[generator.integers(len(mornings()))], 0, 0, generator.uniform(0.6, 0.95))
        run = war.run()
        world, states = run.space.world, run.space.world.states
        may_fight = (states["present"] == 1) & (states["active_military"] > 5000) & (states["occupied"] == 0)
        may_fight &= (states["at_home_since"] <= 0) | (states["at_home_since"] > run.day)
        attacker, target = int(generator.choice(np.flatnonzero(may_fight))), int(generator.choice(members_of(run)))
        is_outsider = attacker != leader_of(run) and not call(allied, world, attacker, leader_of(run))
        if is_outsider and target != leader_of(run) and states["active_military"][target] > 1000:
            found.append(war._replace(attacker=attacker, target=target))
    return found


def vote_on_troops(run, crisis, state):
    """Return a copy of a member's vote on troops."""
    return run.space.world.votes[call(weigh_troops, run.space.world, run.setting, crisis, state, 0.0), state].copy()


def live(run, days, answer=lambda decision: None):
    """Simulate some days, and return their events. `answer` may return an option for each decision that is due."""
    events = []
    for _ in range(days):
        for decision in run.space.world.decisions:
            is_due = decision["serial"] > 0 and decision["deadline"] <= run.day and decision["option"] < 0
            if is_due and (option := answer(decision)) is not None:
                decision["option"], decision["chosen_by"] = option, kinds.BY_PERSON
        events += [drained.events for drained in run.live(run.day + 1)]
    assert run.fault is None
    return np.concatenate(events)


def opened(war):
    """Return a run after the day on which a war opens, and its theatre. The invader wants the whole front."""
    run = war.run()
    serial = war.begin(run)
    live(run, 1)
    theatre = int(np.flatnonzero(run.space.world.theatres["crisis"] == serial)[0])
    run.space.world.theatres["enough"][theatre] = 1.0
    return run, theatre
