"""Drop the inherited pairs, seats and successions that an extending scenario cannot have meant to keep.

A parent can gain states after a file that extends it was written. That file knows nothing of their pairs, seats and leaders,
and must still load.
"""

from datetime import date
from typing import Any

from pydantic import TypeAdapter, ValidationError

from sim.scenario.models.common import Day
from sim.scenario.reader.merged_source import MergedSource

DAYS: TypeAdapter[date | None] = TypeAdapter(Day | None)
WHOLE_STATE = {"name", "capital", "population"}
"""A file that gives all these keys defines a state, and does not merely change an inherited one."""


def fit_to_own_states(base: MergedSource, own: MergedSource, removed: set[str]) -> None:
    """Drop what contradicts the states that a file removes or defines.

    That is the pairs and disputes of a removed state and its place in groups and under `for`; and for a defined one, the
    pairs that the file writes in the other order, and its seats if it appears only later.
    """
    own_states = own.mapping("states")
    defined = {name for name, state in own_states.items() if isinstance(state, dict) and set(state) >= WHOLE_STATE}
    gone, states = removed - set(own_states), {*base.mapping("states"), *removed}
    for key in list(base.mapping("pairs")) if defined or gone else ():
        for first, second in ((key[:cut], key[cut + 1 :]) for cut, letter in enumerate(str(key)) if letter == "-"):
            is_rewritten = f"{second}-{first}" in own.mapping("pairs") and {first, second} & defined
            if {first, second} <= states and (is_rewritten or {first, second} & gone):
                base.drop(("pairs", key))
                break
    _fit_disputes(base, own, gone)
    repeated = (event.get("for") for event in base.mapping("events").values() if isinstance(event, dict))
    for listed in (*base.mapping("groups").values(), *repeated) if gone else ():
        if isinstance(listed, list):
            listed[:] = [state for state in listed if str(state) not in gone]
    for state in (name for name in defined if own_states[name].get("appears")):
        for organisation in base.mapping("organisations"):
            if state in base.mapping("organisations", organisation, "members"):
                base.drop(("organisations", organisation, "members", state))


def _fit_disputes(base: MergedSource, own: MergedSource, gone: set[str]) -> None:
    """Let a file's own dispute take the place of an inherited one of the same pair, for as long as it lasts."""
    inherited, written = base.mapping("disputes"), own.mapping("disputes")
    added = [dispute for name, entry in written.items() if name not in inherited and (dispute := _period_of(entry))]
    for name, entry in list(inherited.items()) if added or gone else ():
        if name in written or (old := _period_of(entry)) is None:
            continue
        pair, since, until = old
        for other, first, last in sorted(added, key=lambda dispute: dispute[1]):
            if other == pair and first < until and since < last:
                since, until = (last, until) if last < until else (since, first)
        if pair & gone or since >= until:
            base.drop(("disputes", name))
        elif (since, until) != old[1:]:
            entry.update({key: day for key, day in (("since", since), ("until", until)) if date.min < day < date.max})


def _period_of(entry: Any) -> tuple[set[str], date, date] | None:
    """Return a dispute's states and dates, or None if it is malformed, which validation reports."""
    try:
        since, until = (DAYS.validate_python(entry.get(key)) for key in ("since", "until"))
        return set(map(str, entry["between"])), since or date.min, until or date.max
    except AttributeError, KeyError, TypeError, ValidationError:
        return None


def successions_of(base: MergedSource, own: MergedSource, removed: set[str]) -> set[str]:
    """Return the inherited events that only change the leader of a state that the file removes."""
    gone = removed - set(own.mapping("states"))

    def is_succession(effect: Any) -> bool:
        body = effect.get("leader") or effect.get("leader_exit") if isinstance(effect, dict) else None
        return isinstance(body, dict) and str(body.get("state")) in gone

    return {
        name
        for name, event in (base.mapping("events").items() if gone else ())
        if isinstance(event, dict) and "crisis" not in event and own.value(("events", name)) is None
        if isinstance(effects := event.get("do"), list) and effects and all(map(is_succession, effects))
    }
