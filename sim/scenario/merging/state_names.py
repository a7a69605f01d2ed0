"""Read what an author writes for a state: its id or its name, and whether the scenario has it yet or it is a neighbour."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from sim.scenario.errors import quote
from sim.scenario.merging.assembly import TemplateLayer, assemble
from sim.scenario.merging.groups import TURNED
from sim.scenario.merging.inherited_states import WHOLE_STATE
from sim.scenario.merging.neighbours import add_neighbours, waiting_states
from sim.scenario.merging.state_mentions import KEYED_BY_STATE, Mention, mentions_in, state_arguments
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.pydantic_errors import dotted
from sim.utils.countries.state_lookup import RUSSIA, UNION, is_union_name, real_state, states_called

ON_LAND = frozenset({"base", "between", "control", "held_by", "host", "in", "location", "neighbours", "target"})
"""The keys whose state needs land."""


def names_of(entry: Any) -> Iterator[str]:
    """Yield the names of a state or an armed group, in every language that its entry has."""
    name = as_mapping(entry).get("name")
    return (text for text in (name.values() if isinstance(name, dict) else [name]) if isinstance(text, str))


class StateNames:
    """The states and armed groups that the file `upper` can refer to, if it is merged over `base`."""

    def __init__(self, base: MergedSource, upper: MergedSource) -> None:
        self.base, self.upper = base, upper
        own = as_mapping(upper.data.get("states"))
        # Without a parent, or with all its figures, an entry declares a state. Otherwise it changes one, and may name it.
        self.declared = {code for code, entry in own.items() if not base.data or as_mapping(entry).keys() >= WHOLE_STATE}
        inherited = as_mapping(base.data.get("states"))
        self.states = inherited | {code: own[code] for code in own if code in self.declared}
        self.actors = as_mapping(base.data.get("actors")) | as_mapping(upper.data.get("actors"))
        taken = {name for entry in self.states.values() for name in names_of(entry)}
        self.ids = {*self.states, *_other_ids(base), *_other_ids(upper)}
        waiting = {code: entry for code, entry in waiting_states(base).items() if code not in self.ids}
        self.waiting = {code: entry for code, entry in waiting.items() if taken.isdisjoint(names_of(entry))}
        self.ids.update(self.waiting)
        self.entering: set[str] = set()
        """The neighbours that `code` has returned."""

    def meanings(self, word: str, may_be_actor: bool = False) -> list[str]:
        """Return the ids that a word can stand for. An id stands for itself."""
        if word in self.ids:
            return [word]
        entries: Mapping[str, Any] = self.waiting | self.states | (self.actors if may_be_actor else {})
        return states_called(word, {code: names_of(entry) for code, entry in entries.items()})

    def code(self, word: str, path: KeyPath) -> str:
        """Return the id for a word, or the word if it has none. Two meanings add an error to the warnings of `upper`."""
        found = self.meanings(word, may_be_actor=path[-1] == "by")
        if len(found) > 1:
            message = f"{dotted(path)}: {quote(word)} is the name of {' and of '.join(found)}"
            self.upper.warnings += (self.upper.fault("ambiguous-name", path, message, f"write {' or '.join(found)}"),)
        self.entering.update(self.waiting.keys() & found[:1])
        if found == [UNION] and self._could_be_russia(word) and (obstacle := self._obstacle_to_union(word, path)):
            self._warn_of_russia(word, path, obstacle)
            return RUSSIA
        return found[0] if found else word

    def _could_be_russia(self, word: str) -> bool:
        """Return whether a word for the Union is also one under which statistical tables list Russia."""
        return is_union_name(word) and word not in names_of(self.states.get(UNION)) and real_state(word) == RUSSIA

    def _obstacle_to_union(self, word: str, path: KeyPath) -> str:
        """Return why the Union cannot stand at a path, or "". Files with Russia there are valid, and must remain so."""
        holder = self.upper.value(path[:-1])
        beside, is_key = as_mapping(holder), path[-1] == word
        key = next(part for part in reversed(path) if isinstance(part, str) and not part[:1].isdecimal())
        needs_land = (key in ON_LAND and beside.get("kind") != "coup") or path[:2] == ("map", "pieces")
        if path == ("states", word):
            needs_land = not as_mapping(beside.get(word)).keys().isdisjoint(("neighbours", "towns"))
        if needs_land and as_mapping(self.states.get(UNION)).get("territory") is False:
            return "has no land of its own"
        others = holder if is_key or isinstance(holder, list) else [beside.get("target"), *key.split("-")]
        if UNION in (others or ()):
            return "is already named here"
        organisation = path[1] if path[0] == "organisations" else beside.get("organisation")
        members = as_mapping(self.base.value(("organisations", str(organisation), "members")))
        if RUSSIA in members and UNION not in members and "join" not in path:
            return f"is no member of {organisation}"
        return ""

    def _warn_of_russia(self, word: str, path: KeyPath, obstacle: str) -> None:
        """Warn that a name of the Union is read as Russia."""
        message = f"{dotted(path)}: {quote(word)} is read as Russia, because the Union ({UNION}) {obstacle}"
        remedy = f"write {RUSSIA}, or the republic that you mean"
        self.upper.warnings += (self.upper.fault("ambiguous-name", path, message, remedy, severity="warning"),)

    def pair(self, key: str, path: KeyPath) -> tuple[str, ...]:
        """Return the two ids in the key of a pair, or the key alone if it is not two known things."""
        cuts = ((key[:at], key[at + 1 :]) for at, letter in enumerate(key) if letter == "-" and key not in self.ids)
        two = next((two for two in cuts if all(map(self.meanings, two))), None)
        return (key,) if two is None else tuple(self.code(word, path) for word in two)

    def path(self, parts: Sequence[str], place: KeyPath) -> list[str]:
        """Return the parts of a dotted path with ids for names. `place` is where the path is written."""
        ids = [
            "-".join(self.pair(part, place)) if above == "pairs" else self.code(part, place) if above in KEYED_BY_STATE else part
            for above, part in zip(("", *parts), parts, strict=False)
        ]
        word = next((word for part in parts for word in part.split("-") if is_union_name(word)), None)
        if word is None or self.base.value(tuple(ids)) is not None or not self._could_be_russia(word):
            return ids
        of_russia = [code if code == part else code.replace(UNION, RUSSIA) for part, code in zip(parts, ids, strict=True)]
        if of_russia == ids or self.base.value(tuple(of_russia)) is None:
            return ids
        self._warn_of_russia(word, place, "has no such entry")
        return of_russia


def _other_ids(source: MergedSource) -> Iterator[str]:
    """Yield the ids of everything but states, and the placeholders of templates. These are never read as names."""
    for section in source.data.keys() - {"states", "pairs", "portraits"}:
        yield from as_mapping(source.data[section])
    for event in as_mapping(source.data.get("events")).values():
        yield from as_mapping(as_mapping(event).get("with"))


def settle_states(base: MergedSource, upper: MergedSource) -> None:
    """Write ids for the names of states in `upper`, and add the neighbours that it names to `base`, both in place."""
    names = StateNames(base, upper)
    mentions = list(mentions_in(upper.data))
    for mention in mentions:
        if mention.form in ("value", "argument"):
            _replace_value(upper, mention, names.code(mention.word, mention.path))
    keys = {
        mention: names.pair(mention.word, mention.path) if mention.form == "pair" else (names.code(mention.word, mention.path),)
        for mention in mentions
        if mention.form in ("key", "pair")
    }
    if names.entering:
        add_neighbours(base, names.entering, upper)
    for mention, codes in keys.items():
        turned = "-".join(reversed(codes))
        # An author cannot look up the order of a neighbour's pairs in the parent.
        # A pair with the Union may be written in the order of the pair with Russia, which has the same names.
        has_any_order = bool({*codes} & {*base.neighbours}) or (UNION in codes and UNION not in mention.word)
        is_turned = len(codes) == 2 and base.value(("pairs", turned)) is not None and has_any_order
        is_turned = is_turned and names.declared.isdisjoint(codes)
        _rename_key(upper, mention.path, turned if is_turned else "-".join(codes), is_turned)
    for section in ("remove", "replace"):
        if isinstance(listed := upper.data.get(section), list):
            for index, text in enumerate(listed):
                listed[index] = ".".join(names.path(text.split("."), (section, index))) if isinstance(text, str) else text


def _replace_value(source: MergedSource, mention: Mention, code: str) -> None:
    if code != mention.word:
        holder, key = source.value(mention.path[:-1]), mention.path[-1]
        text = holder[key]
        parts = state_arguments(text) if mention.form == "argument" else [slice(0, len(text))]
        for part in reversed([part for part in parts if text[part] == mention.word]):
            holder[key] = holder[key][: part.start] + code + holder[key][part.stop :]


def _rename_key(source: MergedSource, path: KeyPath, key: str, is_turned: bool) -> None:
    """Move an entry to another key, and keep the places where its values were written."""
    entry, new = source.value(path), (*path[:-1], key)
    if new == path or (is_turned and source.value(new) is not None):  # both orders of a pair are an error of their own
        return
    if source.value(new) is not None:
        message = f"{quote(path[-1])} is {key}, which is given twice; first in {source.where(new)}"
        source.warnings += (source.fault("duplicate-key", path, message, "join the two entries", at_key=True),)
    else:
        entry = (
            {TURNED.get(name, name): value for name, value in entry.items()} if is_turned and isinstance(entry, dict) else entry
        )
        assemble(source, new, [TemplateLayer(entry, path)], {})
    source.drop(path)
