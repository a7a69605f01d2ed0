"""What a treaty covers and what its rapid reaction force is, each in one phrase."""

from typing import NamedTuple

import numpy as np

from sim.rules.compiler import call
from sim.rules.judgement.treaty import allows_troops_in
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.rules.world.layout import World
from sim.rules.world.queries import has_measure
from sim.rules.world.units import unit_facts
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, join_messages, list_messages, translatable

CASES = translatable({
    "attack": "attacks", "border": "border wars", "quarrel": "wars between members", "meddling": "foreign-backed unrest",
    "revolt": "revolts", "terror": "terrorism",
}, context="covered")  # fmt: skip


class RapidForceSummary(NamedTuple):
    """A rapid reaction force as a whole: its men, the share that is ready, and the states in which units stand abroad."""

    men: float
    readiness: float
    stations: list[int]


def units_today(world: World) -> np.ndarray:
    """Return a copy of the table of units with the men, readiness and station that the charters give them today."""
    rows = np.copy(world.units)
    for index in range(len(rows)):
        rows["personnel"][index], rows["readiness"][index], rows["home"][index] = call(unit_facts, world, index)
    return rows


def summarise_force(world: World, organisation: int) -> RapidForceSummary:
    """Return an organisation's rapid reaction force. Until it has members, it has the men that the charter fixes."""
    rows, charter = units_today(world), world.charters[organisation]
    is_its = (rows["organisation"] == organisation) & (rows["force"] == kinds.RAPID_REACTION_FORCE)
    if not call(has_measure, world, organisation, kinds.RAPID_REACTION_FORCE) or not is_its.any():
        return RapidForceSummary(0.0, 0.0, [])
    weights = rows["personnel"][is_its] if rows["personnel"][is_its].any() else world.units["personnel"][is_its]
    rows, men = rows[is_its], float(rows["personnel"][is_its].sum() or max(0.0, charter["force_men"]))
    stations = np.unique(rows["home"][(weights > 0) & (rows["home"] != rows["owner"])]).tolist()
    return RapidForceSummary(men, float(rows["readiness"] @ weights / max(1.0, weights.sum())), stations)


def describe_cover(world: World, organisation: int) -> Message:
    """Name the cases in which a treaty allows troops, and those in which it does so only after a ruling."""
    allowed = {case: call(allows_troops_in, world, organisation, law.CASES.index(case) + 1) for case in CASES}
    bits = int(world.charters["contestable"][organisation])
    contested = [case for case, graver in law.GRAVER.items() if bits >> law.CASES.index(case) & 1 and allowed[graver]]
    phrases = [list_messages(CASES[case] for case in CASES if allowed[case]) if any(allowed.values()) else Message("nothing")]
    if contested := [CASES[case] for case in contested if not allowed[case]]:
        phrases.append(Message("after a ruling also {}", list_messages(contested)))
    return join_messages("; ", phrases)


def describe_force(world: World, organisation: int, names: Names) -> Message:
    """Give the men, the readiness and the stations of a rapid reaction force."""
    force = summarise_force(world, organisation)
    if force.men <= 0.0:
        return Message("no rapid reaction force")
    size = Message("a rapid reaction force of {:,.0f} men, of whom {} can leave at once", force.men, percent(force.readiness))
    stations = list_messages(names.text("states", state) for state in force.stations) if force.stations else None
    place = Message("station: {}", stations) if stations else Message("each unit stands at home")
    if (wanted := int(world.charters["force_station"][organisation])) >= 0 and wanted not in force.stations:
        place = Message("each unit stands at home, as long as its station is no member: {}", names.text("states", wanted))
    return join_messages("; ", (size, place))
