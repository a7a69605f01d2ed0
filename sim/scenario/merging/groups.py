"""Expand groups of states at load time. Only quantifiers in conditions read the groups afterwards."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from sim.rules.world.tables.quantities import FROM_DATES, PAIR, REGISTER, STATE
from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.assembly import TemplateLayer, assemble
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.pair_keys import split_pair

STATE_LISTS = frozenset({
    "neighbours", "between", "patrons", "open_to", "veto", "always", "from", "to", "on", "through", "states", "tabled_by",
    "signatories", "signed_by", "case_by_case", "seats", "targets", "came", "stayed_away", "sent", "active_military",
    "stability", "democracy", "opinion", "state",
})  # fmt: skip
"""The keys whose value, where it is a list, lists states."""
BY_STATE = frozenset({"members", "contributions", "transfers", "interests", "seats"})
"""The keys whose value, where it is a mapping, has states as its keys."""
ABOUT_ONE_STATE = frozenset({("pressure", "on"), ("deal", "to"), ("promise", "to")} | {(effect, "state") for effect in (
    "join", "leave", "suspend", "freeze", "return", "observer", "partner", "lapse", "invite", "sign_force", "war_effort", "poll",
    "appear",
)})  # fmt: skip
"""The effects, other than `shift` and `set`, that are repeated for a group under this key."""
TAKES = {quantity.name: quantity.takes for quantity in (*REGISTER, *FROM_DATES)}
TURNED = {
    "dependence": "dependence_back",
    "dependence_back": "dependence",
    "grievance": "grievance_back",
    "grievance_back": "grievance",
}
NOT_EXPANDED = (("groups",), ("templates",), ("reference",))


class GroupExpander:
    """Expands the groups of one scenario. `groups` has the states of each, and `faults` the errors."""

    def __init__(self, written: MergedSource) -> None:
        self.written = written
        self.faults: list[Diagnostic] = []
        self.states = list(as_mapping(written.data.get("states")))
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
        if not isinstance(entries, list) or any(isinstance(one, dict | list) for one in entries):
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
            if key == "do" and isinstance(value, list):
                self.repeat_effects(value, here)
                value = node[key]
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
                    layers.setdefault(str(state), TemplateLayer(state, (*path, index)))
        assemble(self.written, path, [TemplateLayer([*layers.values()], path)], {})

    def repeat_effects(self, effects: list[Any], path: KeyPath) -> None:
        """Repeat each effect that names a group in place of one state, for each state of the group."""
        items = [TemplateLayer(copy, (*path, index)) for index, effect in enumerate(effects) for copy in self.copies_of(effect)]
        if [item.node for item in items] != effects:
            assemble(self.written, path, [TemplateLayer(items, path)], {})

    def copies_of(self, effect: Any) -> list[Any]:
        """Return an effect for each state or pair that it is about, or else the effect alone."""
        for name, body in as_mapping(effect).items():
            for key, value in as_mapping(body).items():
                given = value if isinstance(value, list) else [value]
                sorts = TAKES.get(key, ()) if name in ("shift", "set") else (STATE,) if (name, key) in ABOUT_ONE_STATE else ()
                each = [
                    self.groups.get(str(one), [one]) if sort == STATE else [one] for sort, one in zip(sorts, given, strict=False)
                ]
                if len(sorts) == len(given) and each != [[one] for one in given]:
                    subjects = list(product(*each)) if sorts != PAIR else _pairs(*each, is_mutual=key == "affinity")
                    return [effect | {name: body | {key: [*one] if given is value else one[0]}} for one in subjects]
        return [effect]

    def pairs_of_groups(self) -> None:
        """Expand the pairs within a group (`franc-zone`) and with one (`FRA-franc-zone`). The narrower entry wins."""
        pairs = as_mapping(self.written.data.get("pairs"))
        sides = self.groups | {state: [state] for state in self.states}
        mixed = {name: two for name in pairs if not split_pair(name, self.states) and (two := split_pair(name, sides))}
        for key, (left, right) in (mixed | {name: (name, name) for name in pairs if name in self.groups}).items():
            for first, second in _pairs(sides[left], sides[right], is_mutual=True):
                is_turned = f"{second}-{first}" in pairs
                name = f"{second}-{first}" if is_turned else f"{first}-{second}"
                entry = pairs[key]
                if is_turned and left != right and isinstance(entry, dict):
                    entry = {TURNED.get(field, field): value for field, value in entry.items()}
                own = [TemplateLayer(pairs[name], ("pairs", name))] if name in pairs else []
                assemble(self.written, ("pairs", name), [TemplateLayer(entry, ("pairs", key)), *own], {})
            self.written.drop(("pairs", key))


def _pairs(firsts: list[Any], seconds: list[Any], is_mutual: bool) -> list[tuple[Any, ...]]:
    """Return the pairs of two different states. With `is_mutual`, a pair that occurs in both orders counts once."""
    pairs: dict[object, tuple[Any, ...]] = {}
    for pair in product(firsts, seconds):
        if pair[0] != pair[1]:
            pairs.setdefault((frozenset if is_mutual else tuple)(map(str, pair)), pair)
    return list(pairs.values())
