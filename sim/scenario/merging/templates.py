"""Expand scenario shorthand at load time: event templates, follow-up events, per-state events and groups of states.

The output is ordinary events, pairs and memberships, so the engine never sees the shorthand. Every expanded value keeps the
source location where the author wrote it, for use in diagnostics.
"""

import re
from typing import Any, NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.scenario.merging.assembly import OWN, TemplateLayer, assemble
from sim.scenario.merging.groups import GroupExpander
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.reader.merged_source import MergedSource

TRIGGERS = ("at", "after", "on", "when", "hazard")
MEMBERS_OF = re.compile(r"members\(\s*([A-Za-z][A-Za-z0-9_-]*)\s*\)")
MOST_EVENTS = 5_000
"""Limit on expanded events. It exceeds any real scenario, whereas one page of templates could generate millions."""


class PendingEvent(NamedTuple):
    """An event to be assembled: its layers (lowest first), its substitutions, and an optional extra condition."""

    layers: "list[TemplateLayer]"
    words: dict[str, Any]
    only_if: str | None = None


def expand_shorthand(written: MergedSource) -> list[Diagnostic]:
    """Expand all shorthand in place and return the errors. Entries with errors are dropped."""
    data = written.data
    if not any(key in data for key in ("groups", "templates")) and not _has_short_events(data.get("events")):
        return []
    work = ShorthandExpander(written)
    work.pairs_of_groups()
    work.events()
    written.drop(("templates",))
    if work.groups:
        work.expand(data, ())
        data["groups"] = work.groups
    else:
        written.drop(("groups",))
    return work.faults


def _has_short_events(events: Any) -> bool:
    """Return whether any event uses a shorthand key."""
    return any(not as_mapping(event).keys().isdisjoint(OWN) for event in as_mapping(events).values())


class ShorthandExpander(GroupExpander):
    """Expands the shorthand of one scenario."""

    def __init__(self, written: MergedSource) -> None:
        super().__init__(written)
        self.templates = as_mapping(written.data.get("templates"))
        self.words_of = self.words_by_template()

    def words_by_template(self) -> dict[str, set[str]]:
        """Return the parameters that any event passes to each template. An event that omits one of them is in error."""
        found: dict[str, set[str]] = {}
        for event in as_mapping(self.written.data.get("events")).values():
            if isinstance(event, dict) and isinstance(event.get("like"), str):
                found.setdefault(event["like"], set()).update(as_mapping(event.get("with")))
        return found

    def events(self) -> None:
        """Expand every event that uses shorthand."""
        events = as_mapping(self.written.data.get("events"))
        short = [name for name, event in events.items() if isinstance(event, dict) and not event.keys().isdisjoint(OWN)]
        made: dict[str, PendingEvent] = {}
        for name in short:
            made |= self.for_each(name, events[name])
            if len(made) > MOST_EVENTS:
                message = f"templates generate at least {len(made):,} events, more than {MOST_EVENTS:,}"
                raise ScenarioError([*self.faults, self.written.fault("too-many-nodes", ("events",), message)])
        for name, (layers, words, only_if) in made.items():
            if name in events and name not in short:  # an entry named like a follow-up overrides it
                layers = [*layers, TemplateLayer(events[name], ("events", name))]
            assemble(self.written, ("events", name), layers, words, only_if)
        for name in short:
            if name not in made:
                self.written.drop(("events", name))

    def for_each(self, name: str, event: dict[str, Any]) -> dict[str, PendingEvent]:
        """Return an event and its follow-ups by name, repeated for each state if it has `for`."""
        path: KeyPath = ("events", name)
        words = as_mapping(event.get("with"))
        whom = event.get("for")
        if whom is None:
            return self.with_followers(name, event, path, words)
        organisation = MEMBERS_OF.fullmatch(whom) if isinstance(whom, str) else None
        found: dict[str, PendingEvent] = {}
        for state in self.whom(whom, (*path, "for")):
            one = self.with_followers(f"{name}-{state}", event, path, {**words, "it": state})
            if organisation is not None and one:
                one[f"{name}-{state}"] = one[f"{name}-{state}"]._replace(only_if=f"member({state}, {organisation[1]})")
            found |= one
            if len(found) > MOST_EVENTS:  # `events` refuses them
                break
        return found

    def whom(self, whom: Any, path: KeyPath) -> list[str]:
        """Return the states that `for` selects: a group, a list, or all potential members of an organisation."""
        if isinstance(whom, list):
            listed = [state for one in map(str, whom) for state in self.groups.get(one, [one])]
            for one in listed:
                if one not in self.states:
                    message = f"there is no state or group {quote(one)}"
                    self.fault("unknown-name", path, message, did_you_mean(one, [*self.states, *self.groups]))
            return [one for one in dict.fromkeys(listed) if one in self.states]
        if isinstance(whom, str) and whom in self.groups:
            return self.groups[whom]
        if isinstance(whom, str) and whom in self.states:
            return [whom]
        found = MEMBERS_OF.fullmatch(whom) if isinstance(whom, str) else None
        organisations = as_mapping(self.written.data.get("organisations"))
        if found is not None and found[1] in organisations:
            return self.may_sit_in(found[1])
        known = [*self.groups, *(f"members({one})" for one in organisations)]
        message = f"`for` takes a group, a list of states or members(ORGANISATION), not {quote(whom)}"
        self.fault("unknown-name", path, message, did_you_mean(whom, known))
        return []

    def may_sit_in(self, organisation: str) -> list[str]:
        """Return, in scenario order, an organisation's initial members and the states that an effect names together with it."""
        seats = set(as_mapping(as_mapping(self.written.data["organisations"][organisation]).get("members")))
        waiting: list[Any] = [as_mapping(self.written.data.get("events")), self.templates]
        while waiting:
            node = waiting.pop()
            inside = [*node.values()] if isinstance(node, dict) else node if isinstance(node, list) else []
            if isinstance(node, dict) and node.get("organisation") == organisation:
                named = [one for value in inside for one in (value if isinstance(value, list) else [value])]
                seats.update(one for one in named if isinstance(one, str))
            waiting += inside
        seats |= {state for one in seats for state in self.groups.get(one, ())}
        return [state for state in self.states if state in seats]

    def with_followers(self, name: str, event: dict[str, Any], path: KeyPath, words: dict[str, Any]) -> dict[str, PendingEvent]:
        """Return the event at a path and its `then` follow-ups, by name."""
        layers = [TemplateLayer(event, path)]
        like = event.get("like")
        if like is not None:
            template = self.templates.get(like) if isinstance(like, str) else None
            if not isinstance(template, dict):
                message = f"there is no template {quote(like)}"
                hint = did_you_mean(like, self.templates) or "write it under `templates:`"
                self.fault("unknown-name", (*path, "like"), message, hint)
                return {}
            missing = sorted(self.words_of.get(like, set()) - set(words) - {"it"})
            if missing:
                gap = ", ".join(f"{word}: ..." for word in missing)
                message = f"{name} uses the template {like} but gives no value for {', '.join(missing)}"
                self.fault("word-missing", (*path, "like"), message, f"add with: {{{gap}}}")
                return {}
            layers = [TemplateLayer(template, ("templates", like)), *layers]
        follow: dict[str, list[TemplateLayer]] = {}
        for node, at in layers:
            for short, one in as_mapping(node.get("then")).items():
                here = (*at, "then", short)
                wrong = sorted(as_mapping(one).keys() & set(OWN))
                if wrong:
                    message = f"a follow-up event must be written in full: it cannot have its own `{wrong[0]}`"
                    self.fault("short-within-short", (*here, wrong[0]), message, at_key=True)
                else:
                    follow.setdefault(short, []).append(TemplateLayer(one, here))
        siblings = {short: f"{name}-{short}" for short in follow}
        found = {name: PendingEvent(layers, words)}
        for short, parts in follow.items():
            if not any(trigger in as_mapping(node) for node, _ in parts for trigger in TRIGGERS):
                parts = [TemplateLayer({"after": name}, parts[0].path), *parts]
            found[siblings[short]] = PendingEvent(parts, {**words, **siblings})
        return found
