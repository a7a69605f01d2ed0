"""List the differences between two scenarios' definitions: the change whose consequences a comparison measures."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple

from pydantic import BaseModel
from pydantic_core import to_jsonable_python

from sim.experiments.formatting.numbers import humanise
from sim.narration.clause_phrases import CASES
from sim.narration.event_labels import describe_characters, label_untitled_event
from sim.rules.vocab.history import CHARACTERS
from sim.rules.vocab.number_format import percent
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.merging.crisis_defaults import derived_keys
from sim.scenario.merging.levers import LEVER_EVENTS
from sim.scenario.merging.state_mentions import mentions_in
from sim.scenario.merging.voting import AMENDMENT, CRISIS_MATTERS, amendments_in
from sim.scenario.models.charters import Charter, Vote
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.diplomacy import RULERS, Leader
from sim.scenario.models.effects.organisations import Amend
from sim.scenario.models.effects.seats import Join
from sim.scenario.models.effects.world import Cancel
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.translations import remove_translations

NOT_SIMULATED = {
    "format", "id", "title", "summary", "briefing", "credit", "extends", "remove", "replace", "include", "templates", "words",
    "measures", "expect", "record", "diverges", "bookmarks", "cards", "portraits", "premise", "threads", "watch", "play",
    "endings", "questions", "indicators", "facts", "groups",
}  # fmt: skip
"""Sections that do not influence a run."""
ANNOTATIONS = {"title", "plain_title", "presumes", "text", "narrative", "in_article", "picture", "name", "source", "note"}
FOR_PLAYERS = {"briefing", "goals", "playable", "difficulty", "flag"}
"""The keys of a state that do not influence a run."""
LONGEST_VALUE = 240
Data = dict[str, Any]
UNSET = "not set"
KNOWN_PARAMETERS = {parameter.name: parameter for parameter in PARAMETERS}


class Change(NamedTuple):
    """One difference between two scenarios."""

    text: str
    path: str
    """Its place in the scenario file, as `--set` takes it."""
    detail: str = ""
    """The definition of an event that was added or removed."""


def scenario_changes(first: Scenario, second: Scenario) -> list[Change]:
    """Return what `second` defines differently from `first`, events first. Texts and source notes do not count.

    A state that only one has is one change, with its relations, seats, leaders and whatever else is only about such states.
    """
    before, after = (
        _simulated(remove_translations(one.model_dump(mode="json", by_alias=True, exclude_defaults=True, exclude=NOT_SIMULATED)))
        for one in (first, second)
    )
    has_other_reference = not _agree(before.pop("reference", None), after.pop("reference", None))
    of_states = [*_whole_states("Added", second, after, before), *_whole_states("Removed", first, before, after)]
    old_events, new_events = before.pop("events", {}), after.pop("events", {})
    changes = []
    if old_events.pop(AMENDMENT, None) != new_events.pop(AMENDMENT, None):
        text = f"Voting rule in crises: from {_voting_rule(first)} to {_voting_rule(second)}"
        changes.append(Change(text, f"events.{AMENDMENT}"))
    changes += _rule_from_founding(first, second, before, after, old_events, new_events)
    for lever, title in (("covers", "Troops allowed by the treaty"), ("force", "Rapid reaction force")):
        if old_events.pop(event := LEVER_EVENTS[lever], None) != new_events.pop(event, None):
            changes.append(Change(f"{title}: from {_lever(first, event)} to {_lever(second, event)}", f"events.{event}"))
    added = [name for name in new_events if name not in old_events]
    changes += [_whole_event("Added", second, name, new_events[name]) for name in added]
    cancelled = (body.event for name in added for body in bodies(second.events[name].do) if isinstance(body, Cancel))
    changes += [Change(f"Cancelled: {_event_title(second, name)}", f"events.{name}") for name in cancelled if name in old_events]
    changes += [_whole_event("Removed", first, name, old_events[name]) for name in old_events if name not in new_events]
    for name in filter(new_events.__contains__, old_events):
        if edits := [*_differences(old_events[name], new_events[name], (first.events[name], second.events[name]))]:
            changes.append(_edited_event(first, second, name, edits))
    changes += of_states
    for side, other in ((before, after), (after, before)):
        for name in KNOWN_PARAMETERS.keys() & other.get("parameters", {}).keys():
            side.setdefault("parameters", {}).setdefault(name, KNOWN_PARAMETERS[name].default)
    for path, old, new in _differences(before, after, (first, second)):
        changes.append(Change(_from_to(_setting_title(second, path), old, new), ".".join(path)))
    if has_other_reference:  # thousands of computed numbers, which nobody wrote
        changes.append(Change("Living history is conditioned on another reference", "reference"))
    return changes


def _rule_from_founding(first: Scenario, second: Scenario, before: Data, after: Data, *events: Data) -> list[Change]:
    """Return one change for what `voting` does to a charter without a `start`, and take its parts out of the dumps."""
    tables = (one.organisations[one.focus].charter.votes for one in (first, second))
    rules = [{str(votes.get(matter, Vote()).rule) for matter in CRISIS_MATTERS} for votes in tables]
    if first.focus != second.focus or rules[0] == rules[1] or len(rules[0]) + len(rules[1]) > 2:
        return []
    for own, dump, of_events in zip(rules, (before, after), events, strict=True):
        votes = [dump["organisations"][first.focus].setdefault("charter", {}).setdefault("votes", {})]
        votes += [changes["votes"] for changes in amendments_in(of_events, first.focus) if "votes" in changes]
        for table in votes:
            for matter in CRISIS_MATTERS:
                if isinstance(entry := table.setdefault(matter, {}), dict) and str(entry.get("rule")) in own:
                    del entry["rule"]
    text = f"Voting rule in crises: from {rules[0].pop()} to {rules[1].pop()}"
    return [Change(text, f"organisations.{first.focus}.charter.votes")]


def _edited_event(first: Scenario, second: Scenario, name: str, edits: list[tuple[tuple[str, ...], Any, Any]]) -> Change:
    """Return all edits of an event as one change, without the values of its crisis that merely follow from the others."""
    if len(edits) > 1 and first.events[name].crisis and second.events[name].crisis:
        sections = {"span": True, "start": True, "states": True, "actors": True, "disputes": True, "events": {name}}
        dumps = (one.model_dump(mode="json", by_alias=True, exclude_unset=True, include=sections) for one in (first, second))
        derived = set.intersection(*(derived_keys(dump, ("events", name, "crisis")) for dump in dumps))
        edits = [edit for edit in edits if edit[0][0] != "crisis" or edit[0][-1] not in derived] or edits
    texts = (_edit_words(first, second, name, *edit) for edit in edits)
    place = ".".join(("events", name, *(edits[0][0] if len(edits) == 1 else ())))
    return Change(f"Changed: {_event_title(first, name)} ({', '.join(texts)})", place)


def _edit_words(first: Scenario, second: Scenario, name: str, path: tuple[str, ...], old: Any, new: Any) -> str:
    crisis = second.events[name].crisis
    if path == ("crisis", "men") and crisis and all(isinstance(one, int | float) for one in (old, new)):
        return f"{new:,.0f} {'protesters' if crisis.kind == 'unrest' else 'attackers'} instead of {old:,.0f}"
    if path in (("crisis", "by"), ("crisis", "target")) and old in first.states and new in second.states:
        return f"{path[1]} {english(second.states[new].name)} instead of {english(first.states[old].name)}"
    if path == ("at",) and None not in (old, new):
        return f"on {new} instead of {old}"
    if path == ("do",) and (edits := [*_edited_effects(old, new)]):
        return ", ".join(edits)
    return _from_to(".".join(path) + ":", old, new)


def _edited_effects(old: Any, new: Any) -> Iterator[str]:
    """Yield each edit of two lists that have the same kinds of effect in the same order, and nothing for any others."""
    if not (isinstance(old, list) and isinstance(new, list)) or not all(isinstance(one, dict) for one in (*old, *new)):
        return
    if [{*one} - {"if"} for one in old] == [{*one} - {"if"} for one in new]:
        for path, was, now in (edit for pair in zip(old, new, strict=True) for edit in _different_leaves(*pair, ("do",))):
            if path[-2:] == ("leader", "character"):
                yield f"{_ruler(now)} instead of {_ruler(was)}"
            else:
                yield from [*_edited_effects(was, now)] or [_from_to(humanise(" ".join(path[1:])), was, now)]


def _ruler(character: str | None) -> str:
    return str(RULERS[CHARACTERS.index(character)]) if character else "a ruler without a character"


def _agree(first: Any, second: Any) -> bool:
    """Return whether two references agree on all that both have. One may also have the chances of further states."""
    if isinstance(first, dict) and isinstance(second, dict):
        return all(_agree(first[key], second[key]) for key in first.keys() & second.keys())
    return first == second


def _whole_states(verb: str, scenario: Scenario, data: dict[str, Any], other: dict[str, Any]) -> list[Change]:
    """Return a change for each state that only `data` has, and delete from it what comes with those states."""
    states = [state for state in scenario.states if state not in other["states"]]
    changes = [Change(f"{verb} as a state: {english(scenario.states[state].name)}", f"states.{state}") for state in states]

    def is_theirs(path: tuple[str, ...], entry: Any) -> bool:
        words = {word for one in mentions_in({path[-1]: entry}, path[:-1], path[-2]) for word in (one.word, *one.word.split("-"))}
        return not words.isdisjoint(states)

    for section in ("states", "pairs", "disputes", "bases", "organisations") if states else ():
        theirs = [name for name, entry in data.get(section, {}).items() if is_theirs((section, name), entry)]
        for name in theirs:
            if name not in other.get(section, {}):
                del data[section][name]
            elif section == "organisations":
                data[section][name]["members"] = {
                    one: seat for one, seat in data[section][name]["members"].items() if one not in states
                }
    for state in other["states"].keys() & data["states"].keys() if states else ():  # the towns that face them
        for key in ("towns", "front_towns", "approaches"):
            entries = data["states"][state].get(key, {})
            for name in entries.keys() - other["states"][state].get(key, {}).keys():
                del entries[name]
    for name, event in list(data.get("events", {}).items()) if states else ():
        if name not in other.get("events", {}) and _is_routine(scenario.events[name], states):
            del data["events"][name]
        elif pairs := event.get("explains", {}).get("affinity"):
            pairs[:] = [pair for pair in pairs if {*pair}.isdisjoint(states)]
    return changes


def _is_routine(event: EventEntry, states: Collection[str]) -> bool:
    """Return whether an event is only a recorded succession in one of some states, or its accession or base."""
    effects = list(bodies(event.do))
    if [type(one).key for one in effects] == ["base"]:
        return any(f"member({state}," in (event.requires or "") for state in states)
    is_recorded = event.occurs == "conditioned" or "on_course(" in (event.requires or "")
    return is_recorded and event.crisis is None and all(isinstance(one, Leader | Join) and one.state in states for one in effects)


def _voting_rule(scenario: Scenario) -> str:
    """Return the rule that a scenario's `voting` brings in at its `start`."""
    event = scenario.events.get(AMENDMENT)
    rule = _value_at(event.do[0].body(), ("set", "votes", "use_of_force", "rule")) if event and event.do else None
    return str(rule or "the charter's")


def changed_events(first: Scenario, second: Scenario) -> frozenset[str]:
    """Return the events that the change touches directly: those added, removed or redefined, and those that these cancel."""
    changed = set()
    for name in first.events.keys() | second.events.keys():
        old, new = first.events.get(name), second.events.get(name)
        if old != new and _definition(old) != _definition(new):
            effects = (body for event in (old, new) if event is not None for body in bodies(event.do))
            changed |= {name, *(body.event for body in effects if isinstance(body, Cancel))}
    return frozenset(changed)


def english(text: Mapping[Any, str] | None) -> str:
    """Return a scenario's text in English, else in its first language, else ""."""
    return (text.get("en") or next(iter(text.values()))) if text else ""


def _definition(event: EventEntry | None) -> Any:
    return None if event is None else _annotations_removed(event.model_dump(mode="json", by_alias=True, exclude_defaults=True))


def _simulated(data: dict[str, Any]) -> dict[str, Any]:
    """Remove annotations below the ids of each section. An id may itself be spelt like an annotation."""
    data["states"] = {
        id: {key: one for key, one in state.items() if key not in FOR_PLAYERS} for id, state in data["states"].items()
    }
    data["map"] = {key: one for key, one in data.get("map", {}).items() if key in ("pieces", "borders")}
    return {
        section: {name: _annotations_removed(entry) for name, entry in entries.items()} if isinstance(entries, dict) else entries
        for section, entries in data.items()
    }


def _annotations_removed(data: Any) -> Any:
    if isinstance(data, list):
        return [_annotations_removed(item) for item in data]
    if not isinstance(data, dict):
        return data
    kept = {key: _annotations_removed(value) for key, value in data.items() if key not in ANNOTATIONS}
    return kept["value"] if kept.keys() == {"value"} else kept


def _differences(old: Any, new: Any, models: tuple[BaseModel, BaseModel]) -> Iterator[tuple[tuple[str, ...], Any, Any]]:
    """Yield the path and both values of each difference between two dumps. An omitted key has its value in `models`."""
    for path, *values in _different_leaves(old, new, ()):
        was, now = (_default_at(model, path) if one is None else one for one, model in zip(values, models, strict=True))
        if None in values and isinstance(was, dict) and isinstance(now, dict):
            inner = _differences(was, now, (_value_at(models[0], path), _value_at(models[1], path)))
            yield from (((*path, *rest), one, other) for rest, one, other in inner)
        elif was != now:
            yield path, was, now


def _value_at(value: Any, path: tuple[str, ...]) -> Any:
    """Return the part of a model at a path of file keys, or None."""
    for key in path:
        if isinstance(value, BaseModel):
            value = {field.serialization_alias or name: getattr(value, name) for name, field in type(value).model_fields.items()}
        value = value.get(key) if isinstance(value, dict) else None
    return value


def _default_at(model: BaseModel, path: tuple[str, ...]) -> Any:
    """Return the value of a key that a dump omits because it is the default, as a dump would have it."""
    value = _value_at(model, path)
    if isinstance(value, BaseModel):
        value = value.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    return _annotations_removed(to_jsonable_python(value, by_alias=True))


def _different_leaves(old: Any, new: Any, path: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], Any, Any]]:
    if old == new:
        return
    is_section = len(path) == 1 and all(one is None or isinstance(one, dict) for one in (old, new))
    if is_section or (isinstance(old, dict) and isinstance(new, dict)):
        old, new = old or {}, new or {}
        for key in sorted(old.keys() | new.keys()):
            yield from _different_leaves(old.get(key), new.get(key), (*path, key))
    else:
        yield path, old, new


def _whole_event(verb: str, scenario: Scenario, name: str, definition: Mapping[str, Any]) -> Change:
    day = f" ({definition['at']})" if "at" in definition else ""
    detail = _compact({key: value for key, value in definition.items() if key != "at"})
    characters = "".join(f" ({words})" for words in describe_characters(scenario, name))
    return Change(f"{verb}{day}: {_event_title(scenario, name)}{characters}", f"events.{name}", detail)


def _event_title(scenario: Scenario, name: str) -> str:
    return english(scenario.events[name].title) or label_untitled_event(scenario, name)


def _setting_title(scenario: Scenario, path: tuple[str, ...]) -> str:
    section, name, rest = path[0], "".join(path[1:2]), humanise(" ".join(path[2:]))
    if section == "parameters" and name in KNOWN_PARAMETERS:
        return f"Parameter {name} ({KNOWN_PARAMETERS[name].meaning}) {rest}".rstrip()
    entry = getattr(scenario, section).get(name) if section in ("states", "organisations") else None
    return f"{english(entry.name)}: {rest}" if entry is not None and rest else ".".join(path)


def _from_to(what: str, old: Any, new: Any) -> str:
    if isinstance(old, list) and isinstance(new, list):
        edits = (("without", [one for one in old if one not in new]), ("with", [one for one in new if one not in old]))
        if any(items for _, items in edits):  # else only their order or number differs
            return f"{what} " + "; ".join(f"{word} {_shortened(_compact(items)[1:-1])}" for word, items in edits if items)
    if isinstance(old, dict) != isinstance(new, dict):  # a value with a range against a plain one
        values = [one.get("value", one) if isinstance(one, dict) else one for one in (old, new)]
        old, new = values if values[0] != values[1] else (old, new)
    old, new = (_shortened(_compact(one)) for one in (old, new))
    if {old, new} == {UNSET, "{}"}:  # an entry that has only defaults
        return f"{what} {'added' if old == UNSET else 'removed'}"
    if new == UNSET:
        return f"{what} removed (was {old})"
    return f"{what} set to {new}" if old == UNSET else f"{what} from {old} to {new}"


def _shortened(text: str) -> str:
    return text if len(text) <= LONGEST_VALUE else f"{text[: LONGEST_VALUE - 1].rsplit(' ', 1)[0]}…"


def _compact(value: Any) -> str:
    """Format a value as in a scenario file."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {_compact(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(_compact, value)) + "]"
    if isinstance(value, bool):
        return str(value).lower()
    return UNSET if value is None else f"{value:.15g}" if isinstance(value, float) else str(value)


def _lever(scenario: Scenario, event: str) -> str:
    """Return what a scenario's `covers` or `force` brings in at its `start`, by the id of that event."""
    bodies_of_event = bodies(scenario.events[event].do) if event in scenario.events else ()
    change = next((body.set for body in bodies_of_event if isinstance(body, Amend)), Charter())
    force, parts = change.force, []
    for case, power in change.in_case_of.items():
        parts.append(f"{'troops' if power.may in ('peacekeepers', 'force', 'defence') else 'none'} {CASES[case]}")
    parts += [] if force.men is None else [f"{force.men:,.0f} men" if force.men else "none"]
    parts += [] if force.readiness is None else [f"{percent(force.readiness)} ready"]
    if force.station is not None:
        parts.append(f"in {english(scenario.states[force.station].name)}" if force.station in scenario.states else "at home")
    return ", ".join(parts) or "the charter's"
