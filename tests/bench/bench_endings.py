"""Whether a campaign's choices matter, for any scenario with `endings`.

    python tests/bench/bench_endings.py WORLD [--runs 200] [--only shares|turns|strategies] [--choices EVENT ...]

shares      The share of each ending when the computer governs everywhere.
turns       For each choice (default: all), the ending that its options move most. Each option is forced in the same seeds, and
            only the seeds that reach the choice count. A pattern such as '*-secession' forces the copies of a template together.
            The target is 10 points.
strategies  For each ending, the best script found for one government: a fixed option for some of its own choices, without cards.
            Scripts are searched on some seeds and measured on others. The target is four endings in half of the seeds.

The exit status is 1 if a target is missed.
"""

import argparse
import random
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from fnmatch import filter as matching
from pathlib import Path
from typing import NamedTuple

import numpy as np

sys.path[:0] = [str(Path(__file__).resolve().parents[2])]

from sim.rules.engine.run import Run  # noqa: E402
from sim.rules.script import opcodes  # noqa: E402
from sim.rules.world.layout import Setting  # noqa: E402
from sim.scenario.build import Start, build  # noqa: E402
from sim.scenario.evaluate import Expression  # noqa: E402
from sim.scenario.load import load  # noqa: E402
from sim.scenario.models.effects import choice_in  # noqa: E402

MOST_SHARE, LEAST_SHARE, SEEN = 0.40, 0.03, 6
LEAST_MOVE = 0.10
REACHED, REACHABLE = 0.5, 4
HOPEFUL, SAFE = 0.2, 0.6
"""The shares between which a script is worth refining."""
ROUNDS, VARIED = 2, 0.3
"""The rounds of refinement, and the chance that a run of one replaces an option of the script by a random one."""
FRESH = 100_000
"""The first seed on which a script is measured. The search uses lower ones."""
OVERWHELMING = 1e12

Script = Mapping[str, str]
"""Options by the event that offers them."""


class Outcome(NamedTuple):
    """The ending of one run, and the choices that came up in it."""

    ending: str
    reached: frozenset[str]


class Campaign:
    """A scenario that can be run with some options forced."""

    def __init__(self, world: str) -> None:
        """Build a scenario, given by id or path."""
        self.start = start = build(load(world))
        scenario = start.scenario
        self.choices = {name: choice for name, event in scenario.events.items() if (choice := choice_in(event.do))}
        self.endings = {
            name: Expression(scenario, start.names, f"ending({name})").using(start.setting) for name in scenario.endings
        }

    def forced(self, script: Script) -> Start:
        """Return the start with an overwhelming weight on each option of a script.

        This acts like `--set choices.EVENT=OPTION` without loading the scenario again.
        """
        setting = self.start.setting
        heavy = len(setting.instructions)
        rows = np.zeros(heavy + 2, setting.instructions.dtype)
        rows[:heavy] = setting.instructions
        rows["op"][heavy:], rows["x"][heavy] = (opcodes.NUMBER, opcodes.END), OVERWHELMING
        for name, option in script.items():
            line = int(setting.script["effects"][self.start.names.event(name)])
            while rows["op"][line] != opcodes.CHOICE:
                line += 1
            rows["b"][line + 1 + [*self.choices[name].options].index(option)] = heavy
        tables = (rows if name == "instructions" else getattr(setting, name) for name in Setting._fields)
        return replace(self.start, setting=Setting(*tables))

    def outcomes(self, script: Script, seeds: Iterable[int]) -> list[Outcome]:
        """Run each seed to the end. Raises RuntimeError if a run fails."""
        start, found = self.forced(script), []
        for seed in seeds:
            run = Run(start, seed)
            for _ in run.live():
                pass
            if run.fault is not None:
                raise RuntimeError(f"seed {seed} with {dict(script)}: {run.fault}")
            world = run.space.world
            ending = next((name for name, holds in self.endings.items() if holds.value(world)), "none")
            fired = world.events["fired"]
            found.append(Outcome(ending, frozenset(name for name in self.choices if fired[start.names.event(name)])))
        return found


def share(outcomes: list[Outcome], ending: str) -> float:
    """Return the share of runs with an ending; 0 without runs."""
    return sum(one.ending == ending for one in outcomes) / max(1, len(outcomes))


def shares(campaign: Campaign, runs: int) -> bool:
    """Print the share of each ending, and return whether they are spread widely enough."""
    outcomes = campaign.outcomes({}, range(1, runs + 1))
    found = {ending: share(outcomes, ending) for ending in campaign.endings}
    for ending, value in found.items():
        print(f"{ending:24} {value:6.1%}")
    return max(found.values()) <= MOST_SHARE and sum(value > LEAST_SHARE for value in found.values()) >= SEEN


class Move(NamedTuple):
    """The ending that a choice moves most: its share under the worst and the best option, and the number of seeds."""

    choice: str
    ending: str
    low: float
    worst: str
    high: float
    best: str
    seeds: int


def largest_moves(campaign: Campaign, runs: int, names: Iterable[str]) -> Iterator[Move]:
    """Yield the largest move of each choice, or of each pattern of choices."""
    free = campaign.outcomes({}, range(1, 5 * runs + 1))
    for name in names:
        events = matching(campaign.choices, name)
        seeds = [seed for seed, one in enumerate(free, 1) if one.reached.intersection(events)][:runs]
        options = campaign.choices[events[0]].options
        by_option = {option: campaign.outcomes(dict.fromkeys(events, option), seeds) for option in options}
        spreads = {
            ending: sorted((share(outcomes, ending), option) for option, outcomes in by_option.items())
            for ending in campaign.endings
        }
        ending = max(spreads, key=lambda one: spreads[one][-1][0] - spreads[one][0][0])
        yield Move(name, ending, *spreads[ending][0], *spreads[ending][-1], len(seeds))


def turns(campaign: Campaign, runs: int, names: Iterable[str]) -> bool:
    """Print how far each choice moves an ending, and return whether all move one far enough."""
    is_met = True
    for name, ending, low, worst, high, best, seeds in largest_moves(campaign, runs, names):
        verdict = "" if high - low >= LEAST_MOVE else "  MISSED"
        is_met &= not verdict
        moved = f"{ending}: {worst} {low:.0%}, {best} {high:.0%}"
        print(f"{name:24} {100 * (high - low):3.0f} points  {moved}  (n={seeds}){verdict}")
    return is_met


def scripts_of(campaign: Campaign, state: str, runs: int, around: Script | None = None) -> dict[str, Script]:
    """Return a government's script for each ending: the options with which it came most often in runs with random options.

    With `around`, most options are those of that script. This finds the ones that only help in its company.
    """
    own = {name: [*choice.options] for name, choice in campaign.choices.items() if choice.state == state}
    dice, tried, came = random.Random(0), Counter[tuple[str, str]](), Counter[tuple[str, str, str]]()
    for seed in range(1, runs + 1):
        script = {name: dice.choice(options) for name, options in own.items()}
        script |= {name: option for name, option in (around or {}).items() if dice.random() > VARIED}
        (outcome,) = campaign.outcomes(script, [seed])
        for name in outcome.reached & own.keys():
            tried[name, script[name]] += 1
            came[name, script[name], outcome.ending] += 1
    return {
        ending: {
            name: max(options, key=lambda option: came[name, option, ending] / max(1, tried[name, option]))
            for name, options in own.items()
            if any(came[name, option, ending] for option in options)
        }
        for ending in campaign.endings
    }


def improved(campaign: Campaign, state: str, script: Script, ending: str, runs: int) -> Script:
    """Return the best script found near a given one. A script that is hopeless or good enough is not worth the time."""
    seeds = range(1, runs + 1)
    best = share(campaign.outcomes(script, seeds), ending)
    for _ in range(ROUNDS):
        if not HOPEFUL <= best < SAFE:
            break
        other = scripts_of(campaign, state, 5 * runs, script)[ending]
        if (value := share(campaign.outcomes(other, seeds), ending)) <= best:
            break
        script, best = other, value
    return script


class Steering(NamedTuple):
    """The best script found for an ending, and the share of fresh seeds in which it gets there."""

    ending: str
    state: str
    script: Script
    share: float


def best_scripts(campaign: Campaign, runs: int) -> Iterator[Steering]:
    """Yield the best script found for each ending."""
    scenario = campaign.start.scenario
    seats = {state for mark in scenario.bookmarks.values() for state in mark.seats} or set(scenario.states)
    states = sorted(seats & {choice.state for choice in campaign.choices.values()})
    scripts = {state: scripts_of(campaign, state, 5 * runs) for state in states}
    trial = range(1, runs + 1)  # with fewer seeds, chance picks the government
    for ending in campaign.endings if states else ():
        state = max(states, key=lambda one: share(campaign.outcomes(scripts[one][ending], trial), ending))
        script = improved(campaign, state, scripts[state][ending], ending, runs)
        yield Steering(ending, state, script, share(campaign.outcomes(script, range(FRESH, FRESH + runs)), ending))


def strategies(campaign: Campaign, runs: int) -> bool:
    """Print the best script found for each ending, and return whether enough endings are reached in half of the seeds."""
    reached = 0
    for ending, state, script, value in best_scripts(campaign, runs):
        reached += value >= REACHED
        print(f"{ending:24} {value:4.0%}  {state}: {' '.join(f'{name}={option}' for name, option in script.items())}")
    print(f"{reached} endings are reached in half of the seeds; the target is {REACHABLE}")
    return reached >= REACHABLE


def main() -> int:
    """Run the parts that the command line asks for, and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("world")
    parser.add_argument("--runs", type=int, default=200, help="runs for each option or script; the shares use five times as many")
    parser.add_argument("--only", choices=("shares", "turns", "strategies"))
    parser.add_argument("--choices", nargs="+", metavar="EVENT", help="the turning points; by default every choice")
    given = parser.parse_args()
    campaign = Campaign(given.world)
    if not campaign.endings:
        parser.error(f"{given.world} has no endings")
    if unknown := [name for name in given.choices or () if not matching(campaign.choices, name)]:
        parser.error(f"{', '.join(unknown)}: no such choice; there are {', '.join(campaign.choices)}")
    parts = {
        "shares": lambda: shares(campaign, 5 * given.runs),
        "turns": lambda: turns(campaign, given.runs, given.choices or campaign.choices),
        "strategies": lambda: strategies(campaign, given.runs),
    }
    missed = []
    for name, part in parts.items():
        if given.only in (None, name):
            print(f"\n{name}")
            missed += [] if part() else [name]
    print(f"\nmissed: {', '.join(missed)}" if missed else "\nall targets are met")
    return int(bool(missed))


if __name__ == "__main__":
    sys.exit(main())
