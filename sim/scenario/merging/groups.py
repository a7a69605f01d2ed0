"""Expand groups of states at load time. Only quantifiers in conditions read the groups afterwards."""

from collections.abc import Iterator
from itertools import combinations
from typing import Any

from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.assembly import TemplateLayer, as_mapping, assemble
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

STATE_LISTS = frozenset({
    "neighbours", "between", "patrons", "open_to", "veto", "always", "from", "to", "on", "through", "states", "tabled_by",
    "signatories", "signed_by", "case_by_case", "seats", "targets", "came", "stayed_away", "sent", "active_military",
    "stability", "democracy", "opinion", "state",
})  # fmt: skip
"""The keys whose value, where it is a list, lists states."""
BY_STATE = frozenset({"members", "contributions", "transfers", "interests", "seats"})
"""The keys whose value, where it is a mapping, has states as its keys."""
NOT_EXPANDED = (("groups",), ("templates",), ("reference",))


class GroupExpander:
    """Expands the groups of one scenario. `groups` has the states of each, and `faults` the errors."""

    def __init__(self, written: MergedSource) -> None:
        self.written = written
        self.faults: list[Diagnostic] = []
        self.states = list(written.data.get("states") or {})
        self.groups = self.members_of_groups()

    def fault(self, key: str, path: KeyPath, message: str, suggestion: str | None = None, at_key: bool = False) -> None:
        """Record an error."""
        self.faults.append(self.written.fault(key, path, message, suggestion, at_key=at_key))

    def members_of_groups(self) -> dict[str, list[str]]:
        """Return the states of each group, resolving nested groups."""
        listed = as_mapping(self.written.data.get("groups"))
        found: dict[str, list[str]] = {}
        for name in listed:
            if name in self.states:
                self.fault("bad-group", ("groups", name), f"{name} is a state: a group needs a name of its own", at_key=True)
            found[name] = list(dict.fromkeys(self.states_in(listed, name, (name,))))
        return found

    def states_in(self, listed: dict[str, Any], name: str, way: tuple[str, ...]) -> Iterator[str]:
        """Yield the states of a group recursively. `way` is the chain of enclosing groups, used to detect cycles."""
        entries = listed[name]
        if not isinstance(entries, list):
            self.fault("wrong-type", ("groups", name), f"{name}: a group is a list of states, such as [KAZ, KGZ]")
            return
        for index, one in enumerate(entries):
            if one in way:
                message = f"the group {one} contains itself: {' > '.join((*way, one))}"
                self.fault("endless-group", ("groups", name, index), message)
            elif one in listed:
                yield from self.states_in(listed, one, (*way, one))
            elif one in self.states:
                yield one
            else:
                message = f"{name}: there is no state or group {quote(one)}"
                self.fault("unknown-name", ("groups", name, index), message, did_you_mean(one, [*self.states, *listed]))

    def expand(self, node: Any, path: KeyPath) -> None:
        """Replace each group below a node by its states, wherever states are listed."""
        for key, value in list(node.items() if isinstance(node, dict) else enumerate(node)):
            here = (*path, key)
            if key in BY_STATE and isinstance(value, dict):
                self.expand_keys(value, here)
            items = value if isinstance(value, list) else [value]
            if key in STATE_LISTS and any(isinstance(item, str) and item in self.groups for item in items):
                self.expand_list(items, here)
            elif isinstance(value, dict | list) and here not in NOT_EXPANDED:
                self.expand(value, here)

    def expand_keys(self, entries: dict[str, Any], path: KeyPath) -> None:
        """Expand a mapping by state, such as `{west-africa: {}, NGA: {dues_share: 0.3}}`. A named state keeps its own entry."""
        for group in [name for name in entries if name in self.groups]:
            layer = TemplateLayer(entries[group], (*path, group))
            for state in self.groups[group]:
                if state not in entries:
                    assemble(self.written, (*path, state), [layer], {})
            self.written.drop((*path, group))

    def expand_list(self, items: list[Any], path: KeyPath) -> None:
        """Expand a list of states and groups, or one group that stands for such a list."""
        from sim.scenario.models.introspection import SCENARIO  # deferred: the schema is slow to import

        shape = SCENARIO.at(path)
        if shape is not None and not shape.is_list():  # the same key takes one state elsewhere
            return
        layers: dict[str, TemplateLayer] = {}
        for index, item in enumerate(items):
            for state in self.groups.get(str(item), [item]):
                if path != ("states", state, "neighbours"):
                    layers.setdefault(str(state), TemplateLayer([state], (*path, index)))
        assemble(self.written, path, [*layers.values(), TemplateLayer([], path)], {})

    def pairs_of_groups(self) -> None:
        """Expand `pairs: {franc-zone: {affinity: 0.35}}` to every pair in the group. An explicit pair overrides it."""
        pairs = as_mapping(self.written.data.get("pairs"))
        for group in [name for name in pairs if name in self.groups]:
            below = TemplateLayer(pairs[group], ("pairs", group))
            for first, second in combinations(self.groups[group], 2):
                name = f"{second}-{first}" if f"{second}-{first}" in pairs else f"{first}-{second}"
                own = [TemplateLayer(pairs[name], ("pairs", name))] if name in pairs else []
                assemble(self.written, ("pairs", name), [below, *own], {})
            self.written.drop(("pairs", group))
