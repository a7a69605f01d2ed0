"""Rank the differences between two scenarios by their gravity and their size, so that a war comes before a mission."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sim.experiments.comparison.milestones import CRISIS, DEFEAT, EVENT, GOVERNMENT, HELP, MEMBERSHIP, MOVED
from sim.experiments.comparison.outcomes import MISSION, Outcome

Data = Mapping[str, Any]
WAR, TROOPS, LAND, SEAT, OTHER_CRISIS = 10.0, 7.0, 6.0, 5.0, 4.0
ENDING, LEADER, LESSER_HELP, MEASURE, ROUTINE = 3.0, 2.5, 2.0, 1.0, 0.5
"""The weights of kinds of difference. They order an answer's rows and enter no figure."""
ONLY_MOVED, MINOR = 0.7, 0.3
"""The factors for a war that still comes on another day, and for a sequel or a distant crisis."""
PER_STEP, UNTRACED = 0.92, 8
"""The factor for each step between the change and a difference, and the steps assumed where no path was found."""


def crisis_key(key: Sequence[str]) -> tuple[str, ...]:
    """Return the key of the crisis that a milestone belongs to, or else its own."""
    return {HELP: tuple(key[3:]), DEFEAT: tuple(key[1:]), MOVED: (EVENT, key[1])}.get(key[0], tuple(key))


def weight_of_milestone(entry: Data, crises: Data, focus: Collection[str] = ()) -> float:
    """Return the gravity of an item of a chain.

    `crises` has the `kind` and `peak` of scripted crises by event. Seats outside the organisations in `focus` count for little.
    """
    key, category = entry["key"], entry["category"]
    if category in (CRISIS, MOVED):
        crisis = crises.get(entry["event"], {"kind": key[1], "peak": 0.5})
        weight = (WAR if crisis["kind"] == "aggression" else OTHER_CRISIS) * (0.5 + 0.5 * crisis["peak"])
        return weight * (ONLY_MOVED if category == MOVED else 1.0)
    if category == HELP:
        is_relief = crises.get(key[4], {}).get("kind") in ("disaster", "trafficking")
        return MEASURE if is_relief else TROOPS if key[2] == "troops" else LESSER_HELP
    if category == GOVERNMENT:
        return LEADER if key[0] == EVENT else SEAT if key[-1] == "fall" else ROUTINE
    if category == MEMBERSHIP and focus and key[2] not in focus:
        return MEASURE
    return {DEFEAT: LAND, MEMBERSHIP: SEAT}.get(category, MEASURE)


def weight_of_outcome(outcome: Outcome) -> float:
    """Return the gravity of an outcome of a whole run."""
    if outcome.name.startswith("member_"):
        return SEAT
    if outcome.name.startswith("ending_"):
        return ENDING
    return MEASURE if outcome.is_measure or outcome.name in MISSION else ROUTINE


def without_repeats(chain: Sequence[tuple[Data, Outcome]]) -> list[tuple[Data, Outcome]]:
    """Leave out the help and the defeats that change only as their crisis does, and lesser help that gives way to other help.

    Where the change itself moves a state's seat, the moves that this forestalls are left out too.
    """
    seats = {tuple(entry["key"][1:3]) for entry, _ in chain if entry["category"] == MEMBERSHIP and entry["is_change"]}
    crises = {tuple(entry["key"]): one.value for entry, one in chain if entry["category"] == CRISIS}
    help: dict[tuple[str, ...], str] = {}
    for entry, one in sorted(chain, key=lambda item: -weight_of_milestone(item[0], {}) * item[1].size):
        if entry["category"] == HELP:
            help.setdefault(crisis_key(entry["key"]), one.name)

    def is_repeat(entry: Data, outcome: Outcome) -> bool:
        key = crisis_key(entry["key"])
        follows_crisis = entry["category"] in (HELP, DEFEAT) and crises.get(key, 0.0) / outcome.value > 0.5
        is_forestalled = key[0] == MEMBERSHIP and key[1:3] in seats and outcome.value < 0 and not entry["is_change"]
        return follows_crisis or is_forestalled or (entry["category"] == HELP and help[key] != outcome.name)

    return [item for item in chain if not is_repeat(*item)]
