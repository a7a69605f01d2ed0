"""Format 1 to 2: rewrite charters and their amendments by case, preserving comments and layout.

A charter is rewritten as a whole, because almost every key is renamed. Comments move with the setting that they describe. An
amendment is computed against the law before it: the initial charter plus all earlier dated amendments.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import Any

import yaml

from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.migration.charter_text import MOVED, flow, rewrite
from sim.scenario.migration.format1_law import AGAINST, DEFAULTS, OLD_KEYS, SHORT, change, full, old_of, written
from sim.scenario.migration.format1_schema import charter_diagnostics
from sim.scenario.migration.parsed_text import ParsedText, nodes
from sim.scenario.migration.rewriting import Edit, Files, delete_item, insert_pair
from sim.scenario.models.charters import merged
from sim.scenario.reader.document import KeyPath

CHANGES = ("amend", "propose_amendment")
# -- the scenario's law, as far as the migration needs it -----------------------------------------------------------------


@dataclass(frozen=True)
class OldLaw:
    """A scenario's own and inherited charters in format-1 keys, and the events that amend them."""

    below: Mapping[str, Mapping[str, Any]]
    """The inherited charters, except those that this scenario replaces."""
    taken: Mapping[str, tuple[tuple[str, ...], ...]]
    """The paths, in old keys, that this scenario deletes from them."""
    written_below: Mapping[str, Mapping[str, Any]]
    """The inherited charters as they are written, in either format."""
    own: Mapping[str, Mapping[str, Any]]
    councils: frozenset[str]
    """Organisations that have a council: the one in focus, and those with a chair."""
    events: Mapping[str, Mapping[str, Any]]

    def bodies(self, organisation: str) -> Iterator[tuple[str, Mapping[str, Any]]]:
        """Yield an organisation's amendments and force foundings in date order; undated ones have the date ""."""
        dated = sorted((str(event["at"]), name) for name, event in self.events.items() if event.get("at"))
        for day, name in (*dated, *(("", name) for name, event in self.events.items() if not event.get("at"))):
            for path, effect in mappings(self.events[name]):
                if path and path[-1] in ("amend", "force") and effect.get("organisation") == organisation:
                    yield day, effect

    def later(self, organisation: str) -> tuple[str, ...]:
        """Return the rungs that stay inactive until events add them."""
        found: list[str] = []
        for _, body in self.bodies(organisation):
            found += [SHORT.get(body["kind"], body["kind"])] if "kind" in body else []
            found += [*AGAINST] if settings_of(body).get("suspension_known") else []
        return tuple(found)

    def whole(self, organisation: str) -> dict[str, Any]:
        """Return the initial charter."""
        inherited: dict[str, Any] = dict(self.below.get(organisation, {}))
        for path in self.taken.get(organisation, ()):
            inherited = without(inherited, path)
        return changed({**DEFAULTS, **inherited}, self.own.get(organisation, {}))

    def on(self, organisation: str, until: str) -> dict[str, Any]:
        """Return the charter after all amendments before a day. An unfounded force has the tasks that it will start with."""
        found = self.whole(organisation)
        for day, body in self.bodies(organisation):
            if day and day < until:
                found = changed(found, settings_of(body))
        woken = self.woken(organisation)
        if self.sleeps(organisation, until):
            for day, body in self.bodies(organisation):
                if until <= day <= woken:
                    found = {**found, "tasks": settings_of(body).get("tasks", found["tasks"])}
        return found

    def woken(self, organisation: str) -> str:
        """Return the day on which an event founds the rapid reaction force, or ""."""
        days = [day for day, body in self.bodies(organisation) if body.get("kind") in ("rapid_reaction_force", "force")]
        return days[0] if days else ""

    def sleeps(self, organisation: str, day: str) -> bool:
        """Return whether the rapid reaction force is founded on or after a day."""
        return "rapid_reaction_force" not in self.whole(organisation)["instruments"] and day <= self.woken(organisation)


def without(charter: Mapping[str, Any], path: tuple[str, ...]) -> dict[str, Any]:
    """Return a charter without the value at a path."""
    first, *rest = path
    if rest and isinstance(charter.get(first), dict):
        return {**charter, first: without(charter[first], tuple(rest))}
    return {key: value for key, value in charter.items() if key != first}


def is_old(charter: Mapping[str, Any]) -> bool:
    """Return whether a charter, or a part of one, uses format-1 keys."""
    return not OLD_KEYS.isdisjoint(charter)


def settings_of(body: Mapping[str, Any]) -> dict[str, Any]:
    """Return an amendment's settings as charter keys."""
    found = dict(body["set"]) if isinstance(body.get("set"), dict) else {}
    return changed(found, {"council": body["council"]}) if isinstance(body.get("council"), dict) else found


def changed(charter: Mapping[str, Any], change: Mapping[str, Any]) -> dict[str, Any]:
    """Apply a change in either format to a charter in old keys."""
    if change and not is_old(change) and not {*change} <= {"arbiter", "arrears_years", "mandate_days", "session_month"}:
        return old_of(merged(written(full(charter)), change))
    found = {**charter, **change}
    if isinstance(change.get("council"), dict):
        council = dict(charter.get("council") or {})
        for matter, procedure in change["council"].items():
            council[matter] = {**council.get(matter, {}), **procedure}
        found["council"] = council
    return found


def mappings(node: Any, path: KeyPath = ()) -> Iterator[tuple[KeyPath, Mapping[str, Any]]]:
    """Yield every nested mapping with its path."""
    if isinstance(node, dict):
        yield path, node
        for key, value in node.items():
            yield from mappings(value, (*path, key))
    elif isinstance(node, list):
        for index, value in enumerate(node):
            yield from mappings(value, (*path, index))


# -- the files ------------------------------------------------------------------------------------------------------------


def law_by_cases(files: Files, law: OldLaw) -> Iterator[tuple[Path, Edit]]:
    """Yield the edits that rewrite a scenario's charters and amendments."""
    # Format 1 gave an organisation without a charter the default one; format 2 gives it none.
    without_charter = {*law.own} - {*law.below}
    for document in files.documents.values():
        without_charter -= {name for name, entry in section_of(document.data, "organisations").items() if "charter" in entry}
    for file, document in files.documents.items():
        parsed = ParsedText(files.texts[file])
        tree = dict(nodes(parsed.root))
        for path, node in tree.items():
            if not isinstance(node, yaml.MappingNode) or (len(path) > 3 and path[-1] not in CHANGES):
                continue
            data = value_at(document.data, path)
            if len(path) == 3 and path[0] == "organisations" and path[2] == "charter":
                if is_old(data) or data.keys() <= DEFAULTS.keys():
                    yield file, rewrite(parsed, node, new_charter(path[1], data, law), {})
            elif len(path) == 2 and path[0] == "organisations" and node.value and path[1] in without_charter:
                without_charter.remove(path[1])
                yield file, insert_pair(node, node.value[0][0], f"charter: {flow(new_charter(path[1], {}, law))}")
            elif len(path) > 2 and path[0] in ("events", "templates") and path[-1] in CHANGES and is_old(settings_of(data)):
                yield file, rewrite_change(parsed, tree, path, data, law)


def section_of(data: Any, section: str) -> dict[str, dict[str, Any]]:
    """Return the entries of a section that are mappings; the schema reports the others after the migration."""
    entries = data.get(section) if isinstance(data, dict) else None
    return {name: entry for name, entry in entries.items() if isinstance(entry, dict)} if isinstance(entries, dict) else {}


def check_charters(files: Files) -> None:
    """Raise ScenarioError if a charter or an amendment is not valid in format 1."""
    faults: list[Diagnostic] = []
    for document in files.documents.values():
        for name, entry in section_of(document.data, "organisations").items():
            charter = entry.get("charter", {})
            if not isinstance(charter, dict) or is_old(charter):
                faults += charter_diagnostics(document, ("organisations", name, "charter"), charter)
        for path, body in mappings(section_of(document.data, "events"), ("events",)):
            if len(path) > 2 and path[-1] in CHANGES:
                if not isinstance(body.get("organisation"), str):
                    faults.append(document.fault("missing-key", path, f'{path[-1]} lacks the key "organisation"', at_key=True))
                if isinstance(body.get("set"), dict) and is_old(body["set"]):
                    faults += charter_diagnostics(document, (*path, "set"), body["set"])
                faults += charter_diagnostics(document, path, {"council": body.get("council", {})})
    if faults:
        raise ScenarioError(faults)


def old_law(files: Files) -> OldLaw:
    """Return a scenario's own and inherited law in old keys."""
    own: dict[str, Any] = {"organisations": {}, "events": {}}
    for document in files.documents.values():
        for section in own:
            for name, entry in section_of(document.data, section).items():
                own[section][name] = {**own[section].get(name, {}), **entry}
    main = files.documents[files.main].data
    below: dict[str, Any] = {"organisations": {}, "events": {}}
    focus = main.get("focus")
    for data in files.parents:
        below = {section: {**entries, **section_of(data, section)} for section, entries in below.items()}
        focus = focus or data.get("focus")
    gone = {str(path) for key in ("remove", "replace") if isinstance(main.get(key), list) for path in main[key]}
    charters = {
        name: entry.get("charter") or {}
        for name, entry in below["organisations"].items()
        if gone.isdisjoint(("organisations", f"organisations.{name}", f"organisations.{name}.charter"))
    }
    taken: dict[str, tuple[tuple[str, ...], ...]] = {}
    for path in sorted(gone):
        head, found, rest = path.partition(".charter.")
        if found:
            name = head.rpartition(".")[2]
            taken[name] = (*taken.get(name, ()), tuple(rest.split(".")))
    inherited = {name: event for name, event in below["events"].items() if gone.isdisjoint(("events", f"events.{name}"))}
    everyone = {**below["organisations"], **own["organisations"]}
    return OldLaw(
        {name: in_old_keys(charter) for name, charter in charters.items()},
        taken,
        charters,
        {name: entry.get("charter") or {} for name, entry in own["organisations"].items()},
        frozenset(name for name, entry in everyone.items() if name == focus or focus is None or entry.get("chair")),
        {name: event for name, event in {**inherited, **own["events"]}.items() if isinstance(event, dict)},
    )


def in_old_keys(charter: Mapping[str, Any]) -> dict[str, Any]:
    """Return a charter in format-1 keys, whichever format it is written in."""
    return dict(charter) if is_old(charter) else old_of(charter)


def new_charter(organisation: str, said: Mapping[str, Any], law: OldLaw) -> dict[str, Any]:
    """Convert a charter to format 2. One that overrides an inherited charter contains only the differences."""
    later = law.later(organisation)
    whole = full(law.on(organisation, ""), later)
    if organisation in law.below:
        before = full(replace(law, own={}, taken={}).on(organisation, ""), later)
        return change(before, whole) | restated(said, whole, before)
    return written(whole, organisation in law.councils, {MOVED.get(key, (key,))[0] for key in said})


SAID_ANEW = {
    "exclusivity": "other_alliances", "no_force_between_members": "peace", "scope": "in_case_of.revolt",
    "stability_threats": "in_case_of.revolt", "request_needed": "needs", "external_evidence": "evidence",
    "base_consent": "votes.foreign_base", "term_years": "term.years", "renewal_by_signature": "term.renewed_by",
    "notice_months": "exit_months", "ratification_months": "ratification.months", "ratifications_needed": "ratification.needed",
    "open_to_accession": "open_to", "freeze_known": "may_freeze", "suspension_known": "in_case_of.breach",
    "observers_known": "friends.observer", "partners_known": "friends.partner", "consideration_days": "days",
    "chair_months": "organs.chair.months", "secretary_years": "organs.secretary.months", "leading_cost_share": "leader_pays",
    **{key: key for key in ("arbiter", "arrears_years", "mandate_days", "session_month")},
}  # fmt: skip
"""Keys that an amendment writes even if they appear unchanged, because the events that precede it vary between runs."""


def restated(said: Mapping[str, Any], after: Mapping[str, Any], before: Mapping[str, Any]) -> dict[str, Any]:
    """Return an amendment's new content: everything that differs, plus what its author wrote explicitly."""
    new = change(before, after)
    for key in said:
        *way, last = SAID_ANEW.get(key, "").split(".")
        value: Any = after
        for part in (*way, last):
            value = value.get(part) if isinstance(value, dict) else None
        holder = new
        if value is not None:
            for part in way:
                holder = holder.setdefault(part, {})
            holder.setdefault(last, value)
    return {key: new[key] for key in after if key in new}


def rewrite_change(parsed: ParsedText, tree: Mapping[KeyPath, Any], path: KeyPath, body: Mapping[str, Any], law: OldLaw) -> Edit:
    """Convert an amendment to format 2, or delete it if it no longer has an effect (e.g. tasks of an unfounded force)."""
    organisation, event = body["organisation"], str(path[1])
    day = str(law.events.get(event, {}).get("at") or date.max)
    before, later = law.on(organisation, day), law.later(organisation)
    after = changed(before, settings_of(body))
    if law.sleeps(organisation, day):
        after["tasks"] = before["tasks"]
    new = restated(settings_of(body), full(after, later), full(before, later))
    effects = tree[path[:-2]]
    if not new and isinstance(effects, yaml.SequenceNode) and not effects.flow_style and len(effects.value) > 1:
        return delete_item(parsed.text, effects, int(path[-2]))
    if not new:  # it restates the current law
        new = {"needs": full(before, later)["needs"]}
    whole = {key: value for key, value in body.items() if key not in ("set", "council")} | {"set": new}
    return rewrite(parsed, tree[path], whole, {"set": ("set",), "council": ("set",)})


def value_at(data: Any, path: tuple[Any, ...]) -> Any:
    """Return the data at a path."""
    for part in path:
        data = data[part] if isinstance(data, list) else next(value for key, value in data.items() if str(key) == part)
    return data
