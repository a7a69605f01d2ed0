"""What the council's first vote and the size of its force change in six invasions."""

import json
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
from bench.measures.figure import Figure, scaled, table

from sim.rules.engine.run import Run
from sim.rules.vocab import deals, kinds
from sim.rules.vocab import theatre as words
from sim.scenario.load import load
from sim.scenario.record.late_start import build_at_start

INVASIONS = (
    ("AFG", "TJK", 20_000, 2023), ("AZE", "ARM", 40_000, 2018), ("POL", "BLR", 80_000, 2015),
    ("IRN", "ARM", 50_000, 2015), ("CHN", "TJK", 60_000, 2012), ("TUR", "ARM", 100_000, 2012),
)  # fmt: skip
ANSWERS = {
    "Veto": (kinds.NO, 1.0), "Half the force": (kinds.YES, 0.5), "The force": (kinds.YES, 1.0),
    "Twice the force": (kinds.YES, 2.0),
}  # fmt: skip
"""The vote of every member but Russia and the target, and the factor on the contingents."""
SIZES = ("troops", "first", "standby", "rate", "second_rate")
RUNS, COUNCIL, LONGEST = 100, 30, 1500


def answer(world, choice, willing):
    """Ask for troops, and cast one vote on everything but a renewal. The `willing` states vote yes."""
    for row in np.flatnonzero((world.decisions["serial"] > 0) & (world.decisions["option"] < 0)):
        decision = world.decisions[row]
        is_renewal = (world.proposals["business"][world.proposals["serial"] == decision["subject"]] == deals.RENEWAL).any()
        if decision["kind"] == kinds.APPEAL and decision["legal"] >> kinds.COLLECTIVE_DEFENCE & 1:
            decision["option"], decision["chosen_by"] = kinds.COLLECTIVE_DEFENCE, kinds.BY_PERSON
        elif decision["kind"] == kinds.VOTE and not is_renewal:
            decision["option"], decision["chosen_by"] = kinds.YES if decision["state"] in willing else choice, kinds.BY_PERSON


def resize(world, factor, done):
    """Multiply the contingents of each council's force once, when they have been given their routes."""
    for force in np.flatnonzero((world.deployments["organisation"] >= 0) & (world.contingents["rate"] > 0).any(axis=1)):
        if world.deployments["serial"][force] not in done:
            done.add(world.deployments["serial"][force])
            for name in SIZES:
                world.contingents[name][force] *= factor


def kept(invasion, choice, factor, runs):
    """Return the share of runs in which the defender keeps all of its land, and the mean share of the stake that it keeps."""
    attacker, target, men, year = invasion
    event = {"at": f"{year}-05-01", "crisis": {"kind": "aggression", "target": target, "by": attacker, "men": men}}
    what_if = {"format": 7, "extends": "real-timeline", "start": f"{year}-04-30"}
    with TemporaryDirectory() as folder:
        (path := Path(folder, "invasion.yaml")).write_text(json.dumps(what_if | {"events": {"x": event}}), "utf-8")
        start = build_at_start(load(path))
    outcomes, first, willing = [], date(year, 5, 1).toordinal(), [start.names.state(state) for state in ("RUS", target)]
    event_row, last = start.names.event("x"), min(first + LONGEST, start.scenario.span.last.toordinal())
    for seed in range(runs):
        run, done = Run(start, seed), set()
        world = run.space.world
        list(run.live(first))
        while (outcome := world.events["outcome"][event_row]) <= words.RUNNING and run.day < last:
            answer(world, choice, willing)
            list(run.live(run.day + (1 if run.day < first + COUNCIL else COUNCIL)))
            resize(world, factor, done)
        outcomes.append((outcome in (words.HELD_OUT, words.SETTLED), 1.0 - world.setbacks["ground_lost"][willing[1]]))
    return np.mean(outcomes, axis=0)


def measure_council_in_war(scale: float) -> dict[str, Figure]:
    """Fight each invasion after each answer."""
    runs = scaled(RUNS, scale)
    shares = np.array([[kept(invasion, *answer, runs) for answer in ANSWERS.values()] for invasion in INVASIONS])
    names = [f"{attacker} attacks {target} with {men:,} in {year}" for attacker, target, men, year in INVASIONS]
    rows = [
        (name, *(f"{100 * whole:.0f} / {100 * ground:.0f}" for whole, ground in row))
        for name, row in zip((*names, "Mean"), (*shares, shares.mean(axis=0)), strict=True)
    ]
    return {"council-in-war": Figure(table(("Invasion", *ANSWERS), rows), f"{runs} runs for each cell.")}
