"""The chronicle names only a town that the state holds, and for an attack only one near the attacker."""

from datetime import date
from functools import cache

import numpy as np
import pytest

from sim.narration.narrator import Narrator
from sim.narration.sentences import Row
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

pytestmark = pytest.mark.extended

ROW = np.dtype([(name, "f8" if name == "value" else "i8") for name in Row._fields])
VARIANT = """
format: 3
id: partitions
title: Partitions
extends: real-timeline
remove: [expect]
states:
  SIB: {name: Siberia, appears: 1992-06-01, capital: {name: Novosibirsk, latitude: 55.0, longitude: 82.9},
        neighbours: [RUS], population: 1, gdp: 1, active_military: 1, democracy: 0.3, stability: 0.4}
  LUH: {name: Luhansk, appears: 1992-06-01, capital: {name: Luhansk, latitude: 48.6, longitude: 39.3},
        neighbours: [UKR], population: 1, gdp: 1, active_military: 1, democracy: 0.3, stability: 0.4}
  UKR: {towns: {luhansk: {restive: true}}}
events:
  siberia: {at: 1992-06-01, do: [{split: {state: RUS, into: {RUS: 0.5, SIB: 0.5}}}]}
  secession: {at: 1992-06-01, do: [{split: {state: UKR, into: {LUH: 0.05}, pieces: {LUH: [UA-LUHANSK]}}}]}
"""
DAY = date(1992, 6, 3).toordinal()


@cache
def partitions():
    run = Run(build(load_text(VARIANT)), 1)
    return run, [row for part in run.live(DAY) for row in part.events]


def narrator(rows=(), world=None):
    start = partitions()[0].start
    result = Narrator(start.scenario, start.names, 1, world)
    for row in rows:
        result.follow(row, start.names)
    return result


def record(kind, who, whom=None, detail=0, subject=1, day=DAY):
    names = partitions()[0].start.names
    values = (1, day, kind, names.state(who), names.state(whom), -1, subject, detail, 0.0, subject, 0, -1)
    return np.rec.array([values], dtype=ROW)[0]


def town(narrator, target, enemy=None, day=DAY):
    row = record(kinds.E_CRISIS_OPENED, target, enemy, kinds.BORDER_CLASH if enemy else kinds.INSURGENCY, day=day)
    return narrator.follow(row, partitions()[0].start.names).partition(" near ")[2]


def risings(narrator, target):
    return {town(narrator, target, day=DAY + day) for day in range(6)}


@pytest.mark.parametrize(
    ("target", "enemy", "expected"),
    [("RUS", "SIB", ""), ("RUS", "KAZ", ""), ("IRN", "USA", ""), ("RUS", "GEO", "Vladikavkaz"), ("TJK", "KGZ", "Isfara")],
)
def test_an_attack_is_placed_only_near_the_attacker(target, enemy, expected):
    assert town(narrator(), target, enemy) == expected


def test_a_town_is_not_named_after_the_date_of_its_loss():
    assert [town(narrator(), "GEO", "RUS", day) for day in (DAY, DAY + 30)] == ["Tskhinvali", "Gori"]


def test_an_occupied_town_is_not_named_until_it_is_freed():
    piece = partitions()[0].start.names.pieces.index("UA-LUHANSK")
    taken, freed = (record(kinds.E_LAND, holder, detail=kinds.CONTROL, subject=piece) for holder in ("RUS", "UKR"))
    assert ["Luhansk" in risings(narrator(rows), "UKR") for rows in ((), (taken,), (taken, freed))] == [True, False, True]


@pytest.mark.parametrize("begins_later", [False, True])
def test_a_split_takes_towns_away_with_or_without_pieces(begins_later):
    run, rows = partitions()
    after = narrator(world=run.space.world) if begins_later else narrator(rows)
    assert (town(narrator(), "RUS", "CHN"), town(after, "RUS", "CHN")) == ("Blagoveshchensk", "")
    assert "Luhansk" not in risings(after, "UKR") and "Makhachkala" in risings(after, "RUS")


def test_risings_vary_among_the_restive_towns_or_else_the_remote_ones():
    assert risings(narrator(), "TJK") == {"Gharm", "Khorog"}
    assert risings(narrator(), "IRN") == {"Zahedan", "Mashhad"}
