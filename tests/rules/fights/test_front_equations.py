"""The manual's equations give each day of a front: the power on the line, who attacks, the advance and the losses."""

import re
from collections import Counter
from pathlib import Path

import numpy as np
import pytest

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.fights import battle
from sim.rules.fights.front.combat import form_line
from sim.rules.fights.front.day import fight_along_front
from sim.rules.fights.front.movement import move_troops
from sim.rules.fights.front.staff import direct_troops
from sim.rules.vocab import theatre as words
from sim.rules.world.rng import uniform_for_key
from sim.scenario.load import load_text
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

PAGES = "".join((Path(__file__).parents[3] / "docs" / name).read_text(encoding="utf-8") for name in ("equations.md", "wars.md"))
EQUATIONS = dict(re.findall(r"<!-- equations: (\w+) -->\s+```py\n(.*?)```", PAGES, re.DOTALL))
INVASION = """format: 7
extends: real-timeline
start: 2023-04-30
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}
"""
KEY = np.uint64(7)


@pytest.fixture(scope="module")
def start():
    return build_at_start(load_text(INVASION))


def computed(name, setting, **values):
    values |= {name: float(setting.parameters[name][0]) for name in setting.parameters.dtype.names}
    exec(EQUATIONS[name], values)
    return values


def days_of_fighting(start):
    """Yield the tables of a front before and after a day's fighting. On every third day, those who may attack are ordered to."""
    for seed in range(1, 5):
        run = Run(start, seed)
        for day in range(40):
            [*run.live(run.day + 1)]
            world = run.space.fork().world
            for theatre in np.flatnonzero(
                (world.theatres["crisis"] > 0) & (world.theatres["opened"] >= run.day - day - 1)
            ).tolist():
                troops = world.formations[theatre]
                call(direct_troops, world, run.setting, theatre)
                is_ordered = (day % 3 == 2) & (troops["task"] == words.GUARD) & (troops["guest"] == 0) & (troops["side"] == 0)
                troops["task"][is_ordered], troops["ordered"][is_ordered] = words.ASSAULT, 1
                call(move_troops, world, run.setting, theatre)
                call(form_line, world, run.setting, theatre)
                before = troops.copy(), world.theatre_places[theatre].copy(), world.theatre_sides[theatre].copy()
                call(fight_along_front, world, run.setting, theatre, KEY)
                yield run, world.theatres[theatre], before, (troops, world.theatre_places[theatre])


def km_from_border(places, index):
    km = min(places["km"][index], places["gained"][index] * (places["km"][index] + 10))
    while (index := places["behind"][index]) >= 0:
        km += places["km"][index]
    return km


def line_of(run, before, after, index):
    """Return each formation on the line in a sector with its row, its troops, its task in the fight and its power."""
    (troops, places, sides), p, line = before, run.setting.parameters[0], []
    depth = (1 - places["gained"][index]) * (places["km"][index] + 10)
    for row, one in enumerate(troops):
        is_there = one["men"] > 0 and one["arrives"] <= run.day and one["stood"] == index and one["marched"] == 0
        if is_there and (one["side"] == words.CHALLENGER or one["depth"] + 1 >= depth):
            present, task = one["men"] * (1 - one["en_route"]), after[0]["task"][row]
            power = computed(
                "power", run.setting, is_ally=one["guest"], will=sides["will"][min(one["side"], 1)], troops=present,
                km_from_border=km_from_border(places, index), is_invader=one["side"] == words.CHALLENGER, skill=one["skill"],
                rested=one["ready"],
            )["power"]  # fmt: skip
            power *= p["patrol_guard"] if task == words.PATROL else p["relief_guard"] if task == words.RELIEF else 1
            line.append((row, present, task, power))
    return line, depth


def test_the_equations_of_the_manual_give_the_days_of_a_front(start):
    seen = Counter()
    for run, contest, before, after in days_of_fighting(start):
        troops, places, _ = before
        for index in np.flatnonzero((after[1]["toll0"] > 0) & (after[1]["strike0"] + after[1]["strike1"] > 0)).tolist():
            (line, depth), place, km, tolls = line_of(run, before, after, index), places[index], 0.0, [0.0, 0.0]
            sides = [[one for one in line if troops["side"][one[0]] == side] for side in (words.HOLDER, words.CHALLENGER)]
            for side, (own, enemy) in enumerate((sides, sides[::-1])):
                if not enemy or not (attackers := [one for one in own if one[2] == words.ASSAULT]):
                    continue
                ordered = sum(power for row, _, _, power in attackers if troops["ordered"][row])
                rearguard = sum(one[1] for one in enemy if one[2] == words.PATROL) / sum(one[1] for one in enemy)
                attack = computed(
                    "attack", run.setting, cover=place["cover"], dug=place["dug"], in_town=depth <= 11, ordered=ordered,
                    is_enemys_town=place["has_fallen"] != side, attacking=sum(one[3] for one in attackers),
                    guarding=sum(one[3] for one in own if one not in attackers), defence=sum(one[3] for one in enemy),
                    is_onslaught=side == words.CHALLENGER and run.day - contest["opened"] < 7, rearguard=rearguard * side,
                    presses=before[2]["course"][side] == words.PRESSES,
                    fortune=0.75 + call(uniform_for_key, KEY, index, side) / 2,
                )  # fmt: skip
                assert attack["staff_attacks"] or ordered
                km += attack["km"] if side == words.CHALLENGER else -attack["km"]
                tolls[side], tolls[1 - side] = tolls[side] + attack["own_toll"], tolls[1 - side] + attack["enemy_toll"]
                seen.update({("side", side), ("town", depth <= 11), ("ordered", ordered > 0), ("rearguard", rearguard > 0)})
            if all(sides):
                assert (km if depth <= 11 else min(km, depth - 10)) == pytest.approx(after[1]["advance"][index])
            for row, present, _, _ in line if all(sides) and place["has_fallen"] == after[1]["has_fallen"][index] else ():
                side = troops["side"][row]
                losses = computed(
                    "losses", run.setting, is_between_states=True, men=troops["men"][row], troops=present, fire=1,
                    km_lost=max(0.0, after[1]["advance"][index] * (-1 if side else 1)),
                    toll=tolls[side], side_troops=sum(one[1] for one in sides[side]),
                )  # fmt: skip
                assert losses["lost"] == pytest.approx(after[0]["lost"][row] - troops["lost"][row])
                seen[("ally", bool(troops["guest"][row]))] += 1
    assert len(seen) == 10, seen


def test_the_equation_of_the_manual_gives_the_chance_of_an_assault(start):
    place = start.space.fork().world.theatre_places[0, 0]
    place["cover"], place["dug"] = 1.5, 0.4
    chance = computed("assault", start.setting, attack=3000, defence=2000, cover=1.5, dug=0.4)["chance"]
    assert chance == pytest.approx(
        call(battle.chance, start.setting, call(battle.cover_of, start.setting, place), 3000.0, 2000.0)
    )
