"""Find where scenario data that is not yet validated refers to a state. Titles and other prose do not."""

import re
from collections.abc import Iterator
from typing import Any, Literal, NamedTuple

from sim.rules.world.tables.quantities import STATE
from sim.scenario.bytecode.expression_functions import FUNCTIONS
from sim.scenario.bytecode.expression_quantifiers import OVER
from sim.scenario.merging.assembly import PROSE
from sim.scenario.merging.groups import BY_STATE, STATE_LISTS, TAKES
from sim.scenario.models.card_logic.card_conditions import HISTORY_FUNCTIONS
from sim.scenario.reader.document import KeyPath

STATE_KEYS = frozenset({
    "about", "aggressor", "base", "by", "by_request_of", "chair", "commander", "control", "decider", "for", "heir", "held_by",
    "holder", "home", "host", "in", "into", "leading", "location", "names", "of", "other", "owner", "payer", "play", "secretary",
    "sponsor", "station", "target", "whom", *STATE_LISTS, *(name for name, sorts in TAKES.items() if STATE in sorts),
})  # fmt: skip
"""The keys whose value, or whose list's items, may be states."""
KEYED_BY_STATE = frozenset(
    {"states", "allies", "approaches", "branches", "into", "objectors", "pieces", "secretaries", "shown_as", *BY_STATE}
)
"""The keys whose value, where it is a mapping, may have states as its keys."""
SECTIONS_BY_STATE = (("calendar", "allies"), ("map", "shown_as"))
"""Such mappings at the depth where other sections have an entry, whose id may be any word."""
WITHOUT_STATES = frozenset({"reference", "borders", "background", "place_names", "portraits", "labels", "name", *PROSE})
"""The keys below which nothing is looked for. The map's countries have the codes of states, but need not be any."""
CALL = re.compile(r"(\w+)\(([^()]*)\)")
"""Matches a call in a condition that contains no other call."""
STATE_ARGUMENTS = frozenset(
    (name, index)
    for name, form in (*((name, form) for name, forms in FUNCTIONS.items() for _, form in forms), *HISTORY_FUNCTIONS.items())
    for index, sort in enumerate(form.takes)
    if sort == STATE
) | {(name, 0) for name, sort in OVER.items() if sort == STATE}
"""The functions that take a state, with its position. A flag, an answer or a place may have a state's name and not be one."""


class Mention(NamedTuple):
    """A word in a place where a state may stand. It is a value, a mapping's key, a pair's key, or an argument in a condition."""

    path: KeyPath
    word: str
    form: Literal["value", "key", "pair", "argument"]


def state_arguments(condition: str) -> Iterator[slice]:
    """Yield the parts of a condition at which a function takes a state, from left to right."""
    for call in CALL.finditer(condition):
        start = call.start(2)
        for index, text in enumerate(call[2].split(",")):
            if (call[1], index) in STATE_ARGUMENTS and text.strip():
                yield slice(start + len(text) - len(text.lstrip()), start + len(text.rstrip()))
            start += len(text) + 1


def mentions_in(node: Any, path: KeyPath = (), key: str = "") -> Iterator[Mention]:
    """Yield the mentions in some data, those below a key before the key itself.

    Args:
        node: The data.
        path: Its path in the scenario.
        key: The nearest key above it that is no date or index.
    """
    if isinstance(node, dict):
        for name, child in node.items():
            if name in WITHOUT_STATES and len(path) != 1 and key not in ("answers", "options"):  # an id may be any word
                continue
            is_within = key in ("groups", "with") or str(name)[:1].isdecimal()
            yield from mentions_in(child, (*path, name), key if is_within else name)
            if path == ("pairs",) or (key in KEYED_BY_STATE and (len(path) != 2 or path in SECTIONS_BY_STATE)):
                yield Mention((*path, name), str(name), "pair" if path == ("pairs",) else "key")
    elif isinstance(node, list):
        for index, child in enumerate(node):
            yield from mentions_in(child, (*path, index), key)
    elif isinstance(node, str) and path[-2:] != ("recognition", "of"):  # what is recognised is a text
        if re.search(r"\w\(", node):
            yield from (Mention(path, node[part], "argument") for part in state_arguments(node))
        elif key in STATE_KEYS or key == "groups" or (key == "with" and node.isupper()):  # a template may take prose
            yield Mention(path, node, "value")
