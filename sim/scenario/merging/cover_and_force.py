"""The levers `covers` and `force`. Like `voting`, a scenario's own keys overrule the amendments that it inherits."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import reduce
from typing import Any

from pydantic import TypeAdapter, ValidationError

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.authorship import file_of
from sim.scenario.merging.voting import amendments_in, later_layers
from sim.scenario.models.charters import HOME, Charter, RapidForce, as_rapid_force, merged
from sim.scenario.models.common import Series
from sim.scenario.models.series import knots, value_on
from sim.scenario.reader.document import KeyPath, as_mapping, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

CASES = ("attack", "border", "quarrel", "revolt", "terror")
"""The cases that `covers` decides. Meddling follows `attack`, unless the charter has an entry for it."""
SYNONYMS = {"invasion": "attack", "border war": "border", "unrest": "revolt", "rebel": "revolt", "terrorism": "terror"}
TROOPS = ("peacekeepers", "force", "defence")
UNIT_SHARE = 0.02
"""The share of its army that a member lists for a force that had no units. Only the members' proportions matter."""


@dataclass
class Treaty:
    """An organisation as the unvalidated data has it on a day, with the lever at `path` that is being expanded."""

    written: MergedSource
    organisation: str
    day: str
    path: KeyPath
    faults: list[Diagnostic] = field(default_factory=list)

    def refuse(self, key: str, code: str, message: str, remedy: str) -> None:
        """Note an error in a lever."""
        self.faults.append(self.written.fault(code, (*self.path, key), f"{key}: {message}", remedy))

    def effects(self, key: str) -> Iterator[tuple[str, str, dict[str, Any]]]:
        """Yield the day, the event and the keys of each dated effect of one kind on the organisation."""
        for name, event in mapping_entries(self.written.data.get("events")):
            for effect in event["do"] if isinstance(event.get("do"), list) and event.get("at") else ():
                if (body := as_mapping(as_mapping(effect).get(key))).get("organisation") == self.organisation:
                    yield str(event["at"]), name, body

    def charter(self) -> Charter | None:
        """Return the charter as amended before the day, or None if it is invalid."""
        earlier = sorted((one for one in self.effects("amend") if one[0] < self.day), key=lambda one: one[:2])
        first = self.written.value(("organisations", self.organisation, "charter")) or {}
        with suppress(ValidationError):
            return Charter.model_validate(reduce(merged, (as_mapping(body.get("set")) for _, _, body in earlier), first))
        return None

    def force_keys(self, given: Any) -> dict[str, Any] | None:
        """Return the charter's keys for a value of `force`, and list units if it has none. None if the value is invalid."""
        keys, charter = as_rapid_force(given), self.charter()
        try:
            force = RapidForce.model_validate(keys)
        except ValidationError:
            return None
        units = (unit for _, unit in mapping_entries(self.written.data.get("units")) if unit.get("force") != "peacekeepers")
        has_units = any(unit.get("organisation") == self.organisation for unit in units)
        if not force.model_fields_set:
            self.refuse("force", "bad-value", "it says nothing", "write `none`, or any of `men`, `readiness` and `station`")
        elif force.men != 0 and charter and not {"force", "defence"} & {*charter.ladder}:
            cause = f"the ladder of {self.organisation} has no measure in which the force could serve"
            self.refuse("force", "bad-value", cause, "add `force` or `defence` to the charter's `ladder`")
        elif force.station not in (None, HOME, *(states := as_mapping(self.written.data.get("states")))):
            remedy = did_you_mean(str(force.station), states) or "name a member, or write `home`"
            self.refuse("force", "unknown-state", f"there is no state {quote(force.station)}", remedy)
        elif force.men is None and not has_units:
            self.refuse("force", "bad-value", f"{self.organisation} has no rapid reaction force", "give it `men` too")
        elif force.men and not has_units:
            self.list_units()
        return dict(keys)

    def list_units(self) -> None:
        """Give each listed member a unit in proportion to its army. They exist only while the charter gives the force men."""
        units, day = self.written.data.setdefault("units", {}), date.fromisoformat(self.day).toordinal()
        for state in as_mapping(self.written.value(("organisations", self.organisation, "members"))):
            with suppress(ValidationError):  # validation reports the state's own figures
                series = TypeAdapter(Series).validate_python(self.written.value(("states", state, "active_military")))
                name = f"rapid-force-{self.organisation}-{state}".lower()
                units[name] = {
                    "organisation": self.organisation, "owner": state, "name": "Rapid reaction unit", "force": "force",
                    "personnel": round(UNIT_SHARE * value_on(knots(series, day), day)), "formed": False,
                }  # fmt: skip
                self.written.origins["units", name] = self.written.origin((*self.path, "force"))

    def covered_cases(self, given: Any) -> set[str] | None:
        """Return the cases for a value of `covers`: a list, or words with commas or `+`. None if it is invalid."""
        words = re.split(r",|\+|\band\b", given) if isinstance(given, str) else given
        if not isinstance(words, list) or not all(isinstance(word, str) for word in words):
            return None
        cases = {"attack"}
        for word in filter(None, (re.sub(r"[\s_-]+", " ", word.strip().lower()) for word in words)):
            case = SYNONYMS.get(word.removesuffix("s"), word.removesuffix("s"))
            if word in ("all", "everything") or case in CASES:
                cases |= {case} if case in CASES else {*CASES}
            else:
                known = f"write any of {', '.join(CASES)}, or `all`"
                self.refuse(
                    "covers", "unknown-name", f"{quote(word)} is no case", did_you_mean(word, (*CASES, *SYNONYMS)) or known
                )
        return cases

    def powers(self, charter: Charter, cases: set[str], men: float | None) -> dict[str, str]:
        """Return the highest rung in each of `CASES` if troops are for these alone. `men` is what `force` gives beside it."""
        troops = [rung for rung in charter.ladder if rung in TROOPS]
        if not troops:
            self.refuse("covers", "bad-value", f"the ladder of {self.organisation} has no troops", "add `defence` to it")
            return {}
        is_unfounded = any(day >= self.day and body.get("kind") != "peacekeepers" for day, _, body in self.effects("force"))
        men = charter.force.men if men is None else men
        has_force = "force" in troops and (not is_unfounded if men is None else men > 0)
        milder = [rung for rung in charter.ladder[: charter.ladder.index(troops[0])] if rung in ("statement", "mission", "aid")]
        lesser = "force" if has_force else troops[-1]
        rungs = {case: troops[-1] if case in ("attack", "border") else lesser for case in cases}
        return {case: rungs.get(case, milder[-1] if milder else "nothing") for case in CASES}

    def changed_powers(self, charter: Charter, powers: Mapping[str, str]) -> dict[str, Any]:
        """Return the entries of `in_case_of` that bring a charter to these rungs. A case that already agrees keeps its text."""
        changes: dict[str, Any] = {}
        for case, rung in powers.items():
            allowed = {*charter.measures_in(case)} & {*TROOPS}
            if (rung not in allowed) if rung in TROOPS else allowed:
                changes[case] = rung
        for case, wider in (("border", "attack"), ("terror", "revolt")):  # or it would follow the wider case's new entry
            if wider in changes and case not in charter.in_case_of:
                changes[case] = powers[case]
        return changes


def apply_cover_and_force(
    written: MergedSource,
    layers: Sequence[MergedSource],
    start: str | None,
    amendments: Sequence[tuple[KeyPath, dict[str, Any]]],
    events: Mapping[str, str],
) -> list[Diagnostic]:
    """Replace `covers` and `force` by charter keys, in a scenario and in its `amendments`. `events` has the ids for `start`."""
    first = _day(start) or _day(written.value(("span", "from")))
    if first is None:
        return []
    own = Treaty(written, str(written.data.get("focus")), first, ())
    force = own.force_keys(written.data["force"]) if written.data.get("force") is not None else None
    cases, charter = own.covered_cases(written.data.get("covers")), own.charter()
    if cases and charter:
        powers = own.powers(charter, cases, (force or {}).get("men"))
        _overrule_powers(own, layers, powers)
        _bring_in(own, layers, "covers", {"in_case_of": own.changed_powers(charter, powers)}, start and events["covers"])
    if force is not None:
        _overrule_founding(own, layers, force)
        _bring_in(own, layers, "force", {"force": force}, start and events["force"])
    for path, effect in amendments:
        is_step = path[0] == "calendar"
        day = _day(written.value(("calendar", "opens") if is_step else (*path[:2], "at"))) or first
        organisation = own.organisation if is_step else str(effect.get("organisation"))
        _expand_amendment(Treaty(written, organisation, day, path, own.faults), effect, is_step)
    return own.faults


def _day(value: object) -> str | None:
    with suppress(ValueError):
        return date.fromisoformat(str(value)).isoformat()
    return None


def _expand_amendment(treaty: Treaty, effect: dict[str, Any], only_adds: bool) -> None:
    """Move an amendment's levers under its `set`, whose own keys stand. If it `only_adds` cases, it leaves the others alone."""
    force = treaty.force_keys(effect["force"]) if effect.get("force") is not None else None
    cases, charter = treaty.covered_cases(effect.get("covers")), treaty.charter()
    if cases and charter:
        powers = treaty.powers(charter, cases, (force or {}).get("men"))
        # Votes may have changed the law by then, so every case that is to be covered is restated.
        restated = {case: rung for case, rung in powers.items() if rung in TROOPS and case != "attack"}
        restated = {
            case: charter.measures_in(case) if rung in charter.measures_in(case) else rung for case, rung in restated.items()
        }
        changes = restated | ({} if only_adds else treaty.changed_powers(charter, powers))
        changes = changes or {"attack": charter.measures_in("attack")}
        effect["set"] = merged({"in_case_of": changes}, effect.get("set", {}))
        del effect["covers"]
    if force is not None:
        effect["set"] = merged({"force": force}, effect.get("set", {}))
        del effect["force"]


def _inherited_events(treaty: Treaty, layers: Sequence[MergedSource], key: str) -> Iterator[dict[str, Any]]:
    """Yield the events that a lever overrules: those that its file inherits, from the lever's day on."""
    _, own = later_layers(layers, file_of(treaty.written, (key,)))
    for name, event in mapping_entries(treaty.written.data.get("events")):
        if str(event.get("at") or "9") >= treaty.day and file_of(treaty.written, ("events", name, "do")) not in own:
            yield event


def _overrule_powers(treaty: Treaty, layers: Sequence[MergedSource], powers: Mapping[str, str]) -> None:
    """Let inherited amendments restate the lever wherever they would decide one of its cases."""
    for event in _inherited_events(treaty, layers, "covers"):
        for changes in amendments_in(event.get("do"), treaty.organisation):
            given = as_mapping(changes.get("in_case_of"))
            given.update({case: powers[case] for case in given.keys() & powers.keys()})


def _overrule_founding(treaty: Treaty, layers: Sequence[MergedSource], force: Mapping[str, Any]) -> None:
    """Keep an inherited event from founding a force that the lever has abolished."""
    for event in _inherited_events(treaty, layers, "force") if force.get("men") == 0 else ():
        bodies = (as_mapping(as_mapping(effect).get("force")) for effect in event.get("do") or ())
        if any(body.get("organisation") == treaty.organisation and body.get("kind") != "peacekeepers" for body in bodies):
            event["if"] = "false"


def _bring_in(treaty: Treaty, layers: Sequence[MergedSource], key: str, changes: dict[str, Any], event: str | None) -> None:
    """Replace a scenario's lever by an `event` on its day, or without one by keys of the charter that no later file has."""
    written, path = treaty.written, ("organisations", treaty.organisation, "charter")
    origin, (later, _) = written.origin((key,)), later_layers(layers, file_of(written, (key,)))
    written.drop((key,))  # a flat copy has the result, and must not apply it again
    ((section, entries),) = changes.items()
    if event and entries and isinstance(events := written.data.setdefault("events", {}), dict):
        events[event] = {"at": treaty.day, "do": [{"amend": {"organisation": treaty.organisation, "set": changes}}]}
        written.origins["events", event] = origin
    elif not event and isinstance(charter := written.value(path), dict):
        standing = {name: value for name, value in entries.items() if not any(one.value((*path, section, name)) for one in later)}
        charter[section] = as_mapping(as_rapid_force(charter.get(section, {}))) | standing
