"""Drop the inherited pairs, seats and successions that an extending scenario cannot have meant to keep.

A parent can gain states after a file that extends it was written. That file knows nothing of their pairs, seats and leaders,
and must still load.
"""

from typing import Any

from sim.scenario.reader.merged_source import MergedSource

WHOLE_STATE = {"name", "capital", "population"}
"""A file that gives all these keys defines a state, and does not merely change an inherited one."""


def fit_to_own_states(base: MergedSource, own: MergedSource, removed: set[str]) -> None:
    """Drop what contradicts the states that a file removes or defines.

    That is the pairs of a removed state and its place in groups and under `for`; and for a defined one, the pairs that the file
    writes in the other order, and its seats if it appears only later.
    """
    own_states = _entries(own, "states")
    defined = {name for name, state in own_states.items() if isinstance(state, dict) and set(state) >= WHOLE_STATE}
    gone, states = removed - set(own_states), {*_entries(base, "states"), *removed}
    for key in list(_entries(base, "pairs")) if defined or gone else ():
        for first, second in ((key[:cut], key[cut + 1 :]) for cut, letter in enumerate(str(key)) if letter == "-"):
            is_rewritten = f"{second}-{first}" in _entries(own, "pairs") and {first, second} & defined
            if {first, second} <= states and (is_rewritten or {first, second} & gone):
                base.drop(("pairs", key))
                break
    repeated = (event.get("for") for event in _entries(base, "events").values() if isinstance(event, dict))
    for listed in (*_entries(base, "groups").values(), *repeated) if gone else ():
        if isinstance(listed, list):
            listed[:] = [state for state in listed if str(state) not in gone]
    for state in (name for name in defined if own_states[name].get("appears")):
        for organisation in _entries(base, "organisations"):
            if state in _entries(base, "organisations", organisation, "members"):
                base.drop(("organisations", organisation, "members", state))


def successions_of(base: MergedSource, own: MergedSource, removed: set[str]) -> set[str]:
    """Return the inherited events that only change the leader of a state that the file removes."""
    gone = removed - set(_entries(own, "states"))

    def is_succession(effect: Any) -> bool:
        body = effect.get("leader") or effect.get("leader_exit") if isinstance(effect, dict) else None
        return isinstance(body, dict) and str(body.get("state")) in gone

    return {
        name
        for name, event in (_entries(base, "events").items() if gone else ())
        if isinstance(event, dict) and "crisis" not in event and own.value(("events", name)) is None
        if isinstance(effects := event.get("do"), list) and effects and all(map(is_succession, effects))
    }


def _entries(source: MergedSource, *path: str) -> dict[str, Any]:
    entries = source.value(path)
    return entries if isinstance(entries, dict) else {}
