"""A small invented alliance for tests of `sim.rules.dynamics`: no scenario file, every number plain to see.

States 0 to 4 are members of organisation 0 (0 leads it), 5 and 6 are outsiders (6 a great power). Day one is Monday,
4 January 2021.
"""

from typing import NamedTuple

import numpy as np

from sim.rules.compiler import call
from sim.rules.dynamics import decay
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer, empty_setting, empty_world
from sim.rules.world.layout import WORLD, Setting, World
from sim.rules.world.parameters import PARAMETERS, SETTING
from sim.rules.world.rng import hash_id
from sim.rules.world.tables.setting import TREND_NAMES

LEADER, VICTIM, FRIEND, FAR, SMALL, FOE, PATRON = range(7)
NAMES = ("LEADER", "VICTIM", "FRIEND", "FAR", "SMALL", "FOE", "PATRON")
MONDAY = 737_794
"""Monday 4 January 2021."""

SIZES = {"S": 7, "O": 2, "K": 8, "X": 2, "C": 6, "P": 4, "D": 64, "M": 3, "U": 2, "B": 2, "Y": 40, "N": 16, "R": 4096,
         "goal_slots": 3, "named_places": 1, "routes": 1, "stocks": 1, "supplies": 1, "budgets": 1, "garrisons": 1,
         "voyage_forces": 1, "voyage_states": 1, "asks": 1, "clauses": 1, "clause_levels": 1, "office_risks": 1,
         "acts": 1, "appeals": 4, "plate_steps": 1,
         "t": 2, "a": 1, "E": 2, "V": 1, "W": 1, "Z": 1, "F": 49, "c": 1, "J": 1, "w": 1, "f": 1, "o": 1}  # fmt: skip
SETTING_SIZES = {
    "S": 7,
    "Q": len(TREND_NAMES),
    "T": 3,
    "L": 8,
    "asks": 1,
    "calendar_steps": 1,
    "appeals": 4,
    "plate_steps": 1,
    "announced_crises": 1,
    "clauses": 1,
    "clause_levels": 1,
    "office_risks": 1,
    "G": 3,
    "H": 4,
    **dict.fromkeys(("routes", "stocks", "supplies", "budgets", "garrisons"), 1),
    "E": 2,
    "I": 4,
    "W": 1,
    "goal_definitions": 1,
    "reference_inputs": 1,
    "goal_wants": 1,
    "c": 1,
    "J": 1,
    "w": 1,
    "j": 1,
    "h": 1,
    "A": 1,
    "g": 35,
    "f": 1,
    "y": 1,
    "x": 1,
}


class Small(NamedTuple):
    """The world, its bytes and its setting."""

    space: StateBuffer
    world: World
    setting: Setting


def small_world(seed: int = 1) -> Small:
    """A fresh world of seven states."""
    space = empty_world(WORLD, SETTING_SIZES | SIZES)
    _, setting = empty_setting(SETTING, SETTING_SIZES)
    for parameter in PARAMETERS:
        setting.parameters[parameter.name] = parameter.default
    world = space.world
    world.clauses["organisation"] = world.office_risks["state"] = -1
    _clock(world, seed)
    _states(world, setting)
    _alliance(world)
    _pairs(world, setting)
    for table in (setting.trends, setting.pair_trends):
        table["day"] = NEVER
    setting.hazards["until"] = 0
    call(decay.begin, world, setting)
    return Small(space, world, setting)


def _clock(world: World, seed: int) -> None:
    world.now["day"] = MONDAY
    world.now["first_day"] = MONDAY
    world.now["last_day"] = MONDAY + 20 * 365
    world.now["seed"] = np.uint64(seed)
    world.now["next_serial"] = 1
    world.now["wake"] = NEVER
    world.now["crises_mode"] = kinds.BOTH


def _states(world: World, setting: Setting) -> None:
    for place, name in enumerate(NAMES):
        world.states["number"][place] = hash_id(name)
        setting.traits["number"][place] = hash_id(name)
    states = world.states
    states["present"] = 1
    states["heir"], world.transfers["factor"] = -1, 1.0
    states["population"] = 10e6
    states["gdp"] = 50e9
    states["active_military"] = 50_000.0
    states["active_military"][LEADER] = 900_000.0
    states["gdp"][LEADER] = 1.5e12
    states["gdp"][PATRON] = 15e12
    states["active_military"][PATRON] = 2_000_000.0
    world.states["great_power"][[LEADER, PATRON]] = 1
    for field in ("democracy", "stability", "readiness", "legitimacy", "reputation"):
        states[field] = 0.5
    states["treasury"] = 500.0
    states["influence"] = 50.0


def _alliance(world: World) -> None:
    group = world.organisations
    group["number"] = (hash_id("PACT"), hash_id("UNION"))
    group["present"] = 1
    group["kind"] = (kinds.ALLIANCE, kinds.UNION)
    group["credibility"] = 0.5
    group["cohesion"] = 0.5
    group["interoperability"] = 0.5
    group["leading"] = LEADER
    group["chair"] = group["secretary"] = LEADER
    world.seats["status"][0, :5] = kinds.MEMBER
    world.seats["opinion"] = 0.5
    world.seats["leaves_on"] = NEVER
    charter = world.charters
    for place, measure in enumerate(range(kinds.CONSULTATION, kinds.COLLECTIVE_DEFENCE + 1), start=1):
        world.rungs["rung"][:, measure] = place
    group["force_created"] = group["peacekeepers_created"] = 1
    charter["evidence"] = 0.5
    charter[["force_men", "force_readiness", "force_station"]] = (-1.0, -1.0, -2)
    charter["leader_pays"] = 0.5
    charter["mandate_days"] = 60.0
    world.disputes["until"] = 0


def _pairs(world: World, setting: Setting) -> None:
    setting.roads["distance"] = 2_000.0
    setting.roads["distance"][FAR, :] = setting.roads["distance"][:, FAR] = 10_000.0
    for first, second in ((VICTIM, FOE), (VICTIM, FRIEND), (LEADER, FRIEND)):
        setting.roads["neighbours"][first, second] = setting.roads["neighbours"][second, first] = 1
    affinity = world.pairs["affinity"]
    affinity[:5, :5] = 0.5
    affinity[VICTIM, FOE] = affinity[FOE, VICTIM] = -0.8


def document(setting: Setting, first: int, second: int, quantity: int, *knots: tuple[int, float, float]) -> None:
    """Give the affinity or dependence of a pair a documented course of (day, value, spread)."""
    row = int(setting.pair_courses["course"].max())
    setting.pair_trends[row, : len(knots)] = list(knots)
    setting.pair_courses["course"][first, second, quantity] = row + 1
    setting.pair_places[row] = (first, second, quantity)
