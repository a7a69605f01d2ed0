"""Generated threats, and treaty designs to try against them on paired seeds.

One scenario holds all the threats and designs of a place and date. Two variables choose which of them a run meets.
"""

import json
import random
import tempfile
import warnings
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date, timedelta
from functools import cache
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch import tables
from sim.experiments.batch.worker import LocalWorker
from sim.narration.levers import summarise_force
from sim.rules.vocab import kinds
from sim.scenario.load import load
from sim.scenario.reader.formats import FORMAT
from sim.scenario.record.late_start import build_at_start

THEATRES = (
    ("real-timeline", "2011-03-01"), ("real-timeline", "2019-03-01"), ("real-timeline", "2023-03-01"),
    ("siberia", "2013-03-01"), ("siberia", "2016-03-01"), ("preserved-ussr", "2003-03-01"), ("preserved-ussr", "2014-03-01"),
    ("nato", "2012-03-01"),
)  # fmt: skip
KINDS = ("invasion", "invasion", "invasion", "border war", "rising")
WARNING, LENGTH = timedelta(days=61), timedelta(days=540)
"""From the start to the threat, and to the end of a run."""
TARGET = "the target"
OF_CRISIS = ("seed", "lost", "outcome", "response", "troops_arrived", "own_help_arrived", "days_to_half", "advance")
FRESH = 2029
"""The seed of the threats that are tested and reported."""
STEPS = (
    ("no force", "shipped"), ("shipped", "four times"), ("unready", "ready"), ("shipped", "forward"), ("shipped", "ballot"),
    ("ballot", "automatic"), ("binds willing", "binds all"), ("attacks only", "shipped"), ("shipped", "covers all"),
)  # fmt: skip
"""Pairs of designs of which the second is the deeper."""


class Threat(NamedTuple):
    world: str
    start: str
    kind: str
    target: str
    by: str | None
    men: int

    def __str__(self):
        return f"{self.world} {self.start[:4]}: {self.kind} in {self.target}, {self.by or 'rebels'} {self.men:,}"

    def crisis(self):
        if self.by is None:
            rising = {"kind": "insurgency", "target": self.target, "men": self.men, "intensity": 0.7, "aim": "power"}
            return rising | ({"external": 0.9} if self.kind == "incursion" else {})
        return {"kind": "aggression", "target": self.target, "by": self.by, "men": self.men, "delimited": self.kind == "invasion"}


def started(world, start, **keys):
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "threats.yaml"
        file.write_text(json.dumps({"format": FORMAT, "extends": world, "start": start, **keys}, indent=1), encoding="utf-8")
        return build_at_start(load(file))


@cache
def plain(world, start):
    return started(world, start)


def shipped_men(world, start):
    at = plain(world, start)
    return summarise_force(at.space.world, at.names.organisation(at.scenario.focus)).men


def generate(seed, each=5, theatres=THEATRES):
    """Return `each` threats for every theatre: to a member but the leader, by one of the two nearest stronger outsiders."""
    rng, found = random.Random(seed), []
    for world, start in theatres:
        at = plain(world, start)
        tables_, ids = at.space.world, at.names.states
        focus, armies = at.names.organisation(at.scenario.focus), at.space.world.states["active_military"]
        inside = np.isin(tables_.seats["status"][focus], kinds.IN)
        targets = [s for s in np.flatnonzero(inside) if s != tables_.organisations["leading"][focus] and armies[s] >= 5000]
        has_army = (tables_.states["present"] == 1) & (at.setting.traits["is_landless"] == 0) & ~inside
        has_army &= tables_.states["at_home_since"] == 0
        distance = np.where(at.setting.roads["neighbours"] == 1, 0.0, at.setting.roads["distance"])
        able = {target: np.flatnonzero(has_army & (armies >= armies[target])) for target in targets}
        pairs = [(t, a) for t in targets for a in sorted(able[t], key=lambda a, t=t: distance[t, a])[:2]]
        for kind in (KINDS * each)[:each]:
            target, attacker = rng.choice(pairs)
            if kind == "rising":
                found.append(
                    Threat(world, start, kind, ids[target], None, int(round(armies[target] * rng.uniform(0.3, 0.8), -2)))
                )
            else:
                men = min(0.6 * armies[attacker], armies[target] * rng.uniform(1.0, 3.0) + rng.uniform(0, 20000))
                found.append(Threat(world, start, kind, ids[target], ids[attacker], int(round(men, -2))))
    return found


def designs(men):
    """Return the designs by name, as the keys of an amendment, for an alliance whose force has so many men."""
    return {
        "shipped": {"set": {"session_month": 3}},
        "no force": {"force": "none"},
        "four times": {"force": 4 * men},
        "unready": {"force": {"readiness": 0.1}},
        "ready": {"force": {"readiness": 0.95}},
        "forward": {"force": {"station": TARGET}},
        "ballot": {"voting": "ballot"},
        "automatic": {"set": {"votes": {"use_of_force": {"rule": "1/10", "binds": "all"}}}},
        "binds all": {"set": {"votes": {"use_of_force": {"binds": "all"}}}},
        "binds willing": {"set": {"votes": {"use_of_force": {"binds": "willing"}}}},
        "attacks only": {"covers": "attack"},
        "covers all": {"covers": "all"},
    }


class Laboratory:
    """The threats of one theatre, with every design. Nobody leaves, unless `parameters` allow it."""

    def __init__(self, threats, tried=None, parameters=None):
        world, start = threats[0].world, threats[0].start
        self.threats, self.designs = threats, tried or designs(shipped_men(world, start))
        focus, day, events = plain(world, start).scenario.focus, date.fromisoformat(start), {}
        for number, threat in enumerate(threats):
            events[f"threat-{number}"] = {
                "at": str(day + WARNING),
                "if": f"variable(threat_tried) == {number}",
                "crisis": threat.crisis(),
            }
            for index, design in enumerate(self.designs.values()):
                keys = json.loads(json.dumps(design).replace(TARGET, threat.target))
                condition = f"variable(threat_tried) == {number} and variable(design_tried) == {index}"
                events[f"design-{number}-{index}"] = {
                    "at": start,
                    "if": condition,
                    "do": [{"amend": {"organisation": focus, **keys}}],
                }
        fixed = {"outvoted_exit": 0} if parameters is None else parameters
        with warnings.catch_warnings(action="ignore"):  # that nothing in the scenario sets the two variables
            variables = {"threat_tried": -1, "design_tried": -1}
            self.start = started(world, start, variables=variables, events=events, parameters=fixed)
        self.start.space.world.now["last_day"] = min((day + LENGTH).toordinal(), self.start.space.world.now["last_day"][0])

    def prepared(self, threat, design):
        start = replace(self.start, space=self.start.space.fork())
        for name, value in (("threat_tried", self.threats.index(threat)), ("design_tried", [*self.designs].index(design))):
            start.space.world.variables["value"][start.names.variable(name)] = value
        return start

    def run(self, threat, design, runs, first_seed=1):
        """Return a row for each seed: the threat's crisis, with its run's statistics."""
        start = self.prepared(threat, design)
        results = LocalWorker(start).live(np.arange(first_seed, first_seed + runs, dtype=np.uint64))
        crises = tables.crises(results, start.names).filter(event=f"threat-{self.threats.index(threat)}")
        statistics = tables.runs(results, start.names).select("seed", "money_spent", "unit_cost", "would_refuse", "members_lost")
        rows = crises.select(*OF_CRISIS).join(statistics, on="seed")
        return rows.with_columns(threat=pl.lit(str(threat)), kind=pl.lit(threat.kind), design=pl.lit(design))


def trial(threats, runs, names=None, first_seed=1):
    """Return the rows of `Laboratory.run` for every threat and design."""
    rows = []
    for _, group in groupby(threats, lambda threat: threat[:2]):
        laboratory = Laboratory([*group])
        cells = [(threat, design) for threat in laboratory.threats for design in names or laboratory.designs]
        with ThreadPoolExecutor(2) as pool:
            rows += pool.map(lambda cell, laboratory=laboratory: laboratory.run(*cell, runs, first_seed), cells)
    return pl.concat(rows)


def paired(rows, weaker, deeper):
    """Return for each threat the change from one design to another in `lost`, its standard error, and what may explain it."""
    pairs = rows.filter(design=weaker).join(rows.filter(design=deeper), on=["threat", "seed"])

    def change(of):
        return of("_right").cast(float) - of("").cast(float)

    lost = change(lambda side: pl.col(f"lost{side}"))
    return pairs.group_by("threat", maintain_order=True).agg(
        lost=lost.mean(),
        error=lost.std() / pl.len().sqrt(),
        troops=change(lambda side: pl.col(f"troops_arrived{side}")).mean(),
        repelled=change(lambda side: pl.col(f"outcome{side}") == "held").mean(),
        kept_peace=change(lambda side: pl.col(f"response{side}").eq_missing("peacekeepers")).mean(),
    )


def harms(rows, least_errors):
    """Yield (threat, deeper design, rise in `lost`, named effect or "") wherever a deeper design loses more often."""
    for weaker, deeper in STEPS:
        for one in paired(rows, weaker, deeper).filter(pl.col("lost") > least_errors * pl.col("error")).iter_rows(named=True):
            effects = {
                "veto": deeper == "binds all" and one["troops"] < 0.0,
                "fighting mandate": one["kept_peace"] < -0.5 and one["repelled"] > 0.0,
            }
            yield one["threat"], deeper, one["lost"], next((name for name, applies in effects.items() if applies), "")
