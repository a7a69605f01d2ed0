"""Derive what a crisis omits from its kind, its parties and its forces, and write it into the merged scenario.

A save's scenario is not treated so: it keeps the fixed defaults of `CrisisEffect`, with which it was played.
"""

from contextlib import suppress
from datetime import date
from math import log10
from typing import Any

from sim.scenario.merging.incomplete_crises import BETWEEN_STATES, incomplete_crises
from sim.scenario.models.crises import ActorEntry, CrisisEffect
from sim.scenario.models.effects.crises import War
from sim.scenario.models.schema import DisputeEntry, StateEntry
from sim.scenario.models.series import knots, value_on
from sim.scenario.reader.document import KeyPath, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

Derived = tuple[float | bool, str]
"""A value, and what it follows from."""

DIVISION = 10_000
GRAVITY = {
    "aggression": (0.61, 0.19),
    "border_clash": (0.6, 0.25),
    "insurgency": (0.57, 0.15),
    "terror": (0.6, 0.05),
    "unrest": (0.5, 0.1),
}
"""By kind, the intensity of a `DIVISION` of challengers against an army of that size, and what ten times as many add.

Aggression and insurgency are fitted to the 32 and 90 model-labelled crises of the real timeline's records that give a strength.
The others are assumptions: clashes and terror have few cases, and the coded intensity of unrest does not follow its crowd.
"""
OUTNUMBERED = 0.03
"""What ten times as many challengers per soldier of the target add, as fitted for aggression."""
SLIGHTEST, GRAVEST = 0.15, 0.95
USUAL_INTENSITY, INVASION_INTENSITY = 0.5, 0.7
CLARITY = {"aggression": 0.8, "border_clash": 0.5, "unrest": 0.6, "coup": 0.9, "disaster": 1.0}
USUAL_CLARITY, DISPUTED_CLARITY = 0.7, 0.6
SPONSORED, FROM_ABROAD = 0.7, 0.5
"""The evidence of a foreign hand if a state is behind a crisis at home, and if that merely comes over the border."""


def derive_crisis_defaults(written: MergedSource) -> None:
    """Complete every crisis and war in place, and record the reasons in `written.derived`."""
    for path in incomplete_crises(written):
        given = written.value(path)
        with suppress(ValueError):  # validation reports an invalid crisis or party, with its place
            omitted = {key: one for key, one in _values_for(written, path).items() if key not in given}
            written.value(path[:-1])[path[-1]] = given | {key: value for key, (value, _) in omitted.items()}
            written.derived |= {(*path, key): reason for key, (_, reason) in omitted.items()}


def derived_keys(data: dict[str, Any], path: KeyPath) -> set[str]:
    """Return the keys of a complete crisis or war, at a path in a scenario's data, that it could omit without any change."""
    written = MergedSource(data)
    given = written.value(path)
    with suppress(ValueError):
        written.value(path[:-1])[path[-1]] = {key: value for key, value in given.items() if key != "delimited"}
        try:
            return {key for key, (value, _) in _values_for(written, path).items() if given.get(key, value) == value}
        finally:
            written.value(path[:-1])[path[-1]] = given
    return set()


def _values_for(written: MergedSource, path: KeyPath) -> dict[str, Derived]:
    """Return the derived values of the effect at a path. Raises ValueError if something that they follow from is invalid."""
    written_day = written.value((*path[:2], "at")) or written.data.get("start") or written.value(("span", "from"))
    day = date.fromisoformat(str(written_day))
    if path[-1] == "war":
        war = War.model_validate(written.value(path))
        attackers = sum(men for state, men in war.troops.items() if state != war.on)
        crisis = war.as_crisis()
        return {"intensity": _intensity(written, crisis, attackers if crisis.men else None, day)}
    crisis = CrisisEffect.model_validate(written.value(path))
    entry = written.value(("actors", crisis.by or ""))
    group = None if entry is None else ActorEntry.model_validate(entry)
    values = {
        "intensity": _intensity(written, crisis, crisis.men or (group.men if group else None), day),
        "external": _external(crisis, group),
    }
    if crisis.kind in BETWEEN_STATES and "delimited" not in crisis.model_fields_set:
        values["delimited"] = _delimited(written, crisis, day)
        crisis = crisis.model_copy(update={"delimited": values["delimited"][0]})
    return values | {"clarity": _clarity(crisis)}


def _intensity(written: MergedSource, crisis: CrisisEffect, men: float | None, day: date) -> Derived:
    if men is None or crisis.kind not in GRAVITY:
        return INVASION_INTENSITY if crisis.kind == "aggression" else USUAL_INTENSITY, "its kind"
    army, reason = men, f"its kind and {men:,.0f} men"
    if (entry := written.value(("states", crisis.target))) is not None:  # a card may leave its target open
        course = knots(StateEntry.model_validate(entry).active_military, day.toordinal())
        army = max(1.0, value_on(course, day.toordinal()))
        reason += f" against an army of {army:,.0f}"
    level, step = GRAVITY[crisis.kind]
    intensity = level + step * log10(men / DIVISION) + OUTNUMBERED * log10(men / army)
    return round(min(GRAVEST, max(SLIGHTEST, intensity)), 2), reason


def _external(crisis: CrisisEffect, group: ActorEntry | None) -> Derived:
    backer = crisis.aggressor or (group.sponsor if group else crisis.by)
    if crisis.kind in (*BETWEEN_STATES, "pressure"):
        return 1.0, "its kind"
    if backer not in (None, crisis.target):
        return SPONSORED, f"the backing of {backer}"
    if group is not None and group.base not in (None, crisis.target):
        return FROM_ABROAD, f"the group's base in {group.base}"
    if crisis.kind == "trafficking":
        return FROM_ABROAD, "its kind"
    return 0.0, "the absence of a foreign party"


def _clarity(crisis: CrisisEffect) -> Derived:
    if crisis.kind == "aggression" and (crisis.self_inflicted or not crisis.delimited or not crisis.treaty_territory):
        return DISPUTED_CLARITY, "the doubt about the land or the blame"
    return CLARITY.get(crisis.kind, USUAL_CLARITY), "its kind"


def _delimited(written: MergedSource, crisis: CrisisEffect, day: date) -> Derived:
    parties = {crisis.target, crisis.aggressor or crisis.by}
    for name, entry in mapping_entries(written.data.get("disputes")):
        dispute = DisputeEntry.model_validate(entry)
        is_open = (dispute.since or day) <= day <= (dispute.until or day)
        if is_open and {*dispute.between} == parties and not dispute.delimited:
            return False, f"the dispute {name}"
    return True, "the absence of a dispute over the border"
