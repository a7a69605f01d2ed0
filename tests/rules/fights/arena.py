"""A world of four states with one fight, run through the public interface, so that any release can be measured in it."""

import json
from pathlib import Path
from tempfile import TemporaryDirectory

import polars as pl

from sim import lab

TOWNS = {f"town{i}": {"kind": "town", "at": [43.5 - 0.2 * i, 44.6], "status": "held" if i else "contested"} for i in range(4)}
ROAD = {
    "border": {"kind": "town", "at": [44.0, 45.0], "worth": 0.2},
    "middle": {"kind": "town", "at": [43.1, 45.0], "worth": 0.2, "behind": "border"},
    "capital": {"kind": "capital", "at": [42.0, 45.0], "worth": 0.4, "behind": "middle"},
    "flank": {"kind": "town", "at": [44.0, 44.2], "worth": 0.2},
}
"""A main axis of 160 km, and a town on a second one."""
FIGHTS = {
    "war": {"kind": "aggression", "by": "OST", "intensity": 0.7, "external": 1.0, "places": TOWNS},
    "front": {"kind": "aggression", "by": "OST", "intensity": 0.7, "external": 1.0, "places": ROAD},
    "incursion": {"kind": "aggression", "by": "OST", "intensity": 0.5, "external": 1.0, "men": 5_000, "holders": 2_500},
    "clash": {"kind": "border_clash", "by": "OST", "intensity": 0.6, "delimited": False},
    "rising": {"kind": "insurgency", "aim": "power", "intensity": 0.8},
    "secession": {"kind": "insurgency", "aim": "land", "intensity": 0.7, "men": 3_000, "holders": 3_000},
    "raid": {"kind": "terror", "intensity": 0.7},
    "unrest": {"kind": "unrest", "intensity": 0.8, "men": 40_000, "holders": 3_000, "loyalty": 0.35},
    "pogrom": {"kind": "unrest", "aim": "raid", "intensity": 0.7},
    "coup": {"kind": "coup", "intensity": 0.3},
    "atrocities": {"kind": "atrocities", "intensity": 0.7},
}
AGAINST_THE_GOVERNMENT = ("coup", "atrocities")
"""The fights in which help goes to the challenger."""


def state(name, at, army, **more):
    capital = {"name": f"{name} City", "at": at}
    return {"name": name, "capital": capital, "population": 10**7, "gdp": 5 * 10**10, "active_military": army, **more}


def arena(fight, crisis=None, victim=None, attacker=None, **help):
    """Return a world with one fight in Sudia. `help` is what Norland sends, `delay` days later; no council can send any."""
    events = {"fight": {"at": "2000-01-10", "crisis": {"target": "SUD", **FIGHTS[fight], **(crisis or {})}}}
    if help.get("troops"):
        delay, side = help.pop("delay", 1), {"side": "challenger"} if fight in AGAINST_THE_GOVERNMENT else {}
        events["help"] = {
            "after": "fight",
            "delay": delay,
            "do": [{"send_troops": {"from": "NRD", "of": "fight", **side, **help}}],
        }
    states = {
        "NRD": state("Norland", [42, 48], 600_000, neighbours=["SUD"]),
        "WES": state("Westia", [30, 50], 20_000),
        "SUD": state("Sudia", [42, 45], 40_000) | (victim or {}),
        "OST": state("Ostia", [46, 44], 60_000, neighbours=["SUD"]) | (attacker or {}),
    }
    charter = {"ladder": ["consultation"], "in_case_of": {"otherwise": "consultation"}}
    members = {"NRD": {"dues_share": 0.7}, "WES": {"dues_share": 0.3}}
    pact = {"name": "Pact", "leading": "NRD", "members": members, "charter": charter}
    span = {"from": "2000-01-01", "to": "2005-12-31"}
    return {"span": span, "focus": "PACT", "states": states, "organisations": {"PACT": pact}, "events": events}


def write_world(world, folder):
    """Write a world into a folder, and return its path."""
    file = Path(folder, "arena.yaml")
    file.write_text(json.dumps({"format": 4, "id": "arena", "title": "Arena", **world}, indent=1), encoding="utf-8")
    return file


def run(world, runs, *tables):
    """Run a world with seeds from 1, and return these result tables."""
    with TemporaryDirectory() as folder:
        lab.batch(write_world(world, folder), runs=runs, seed=1, jobs=1, out=Path(folder, "out"))
        return [pl.read_parquet(Path(folder, "out", f"{table}.parquet")) for table in tables]


def defeats(world, runs):
    """Return for each seed how badly the government fares: 0 if it prevails, 0.25 if it settles, and otherwise 1."""
    (crises,) = run(world, runs, "crises")
    outcomes = crises.filter(event="fight").sort("seed")["outcome"].cast(str)
    return outcomes.replace_strict({"held": 0.0, "settled": 0.25}, default=1.0).to_numpy()
