"""Read the option `--agents` and the argument `agents`. Mesa is imported only if there are any."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.experiments.drivers.options import OptionError
from sim.utils.user_code import UserCodeError, load_object

if TYPE_CHECKING:
    from sim.experiments.batch.agent_records import Record
    from sim.scenario.build import Start

REST = "*"
SIDE = re.compile(r"([A-J])(?::(.+))?", re.DOTALL)
"""The letter of one scenario of a comparison, and what follows it."""
FOR_STATES = re.compile(r"([\w*][^=:/\\]*)=(.+)", re.DOTALL)
"""Ids or names of states with commas between them, and their class. What has a colon or a slash is part of a path."""


class Entry(NamedTuple):
    """A class, or its `FILE.py:CLASS`, for one state (`REST` for all others) in one scenario (`""` for all)."""

    side: str
    state: str
    own: type | str


Agents = type | str | Sequence[type | str | Entry] | Mapping[str, type | str] | None
"""One class or `[IDS=]FILE.py:CLASS`, several of them, or a mapping from ids or names of states to classes."""


def entries_of(agents: Agents, with_sides: bool = False) -> list[Entry]:
    """Return agents in any of their forms as entries. Nothing is loaded. `with_sides` allows the letters of a comparison."""
    if isinstance(agents, Mapping):
        keys = [(SIDE.fullmatch(key) if with_sides else None, key, own) for key, own in agents.items()]
        return [Entry(side[1], side[2] or REST, own) if side else Entry("", key, own) for side, key, own in keys]
    given: Sequence[Any] = () if agents is None else agents if isinstance(agents, list | tuple) else [agents]
    return [entry for one in given for entry in _entries(one, with_sides)]


def _entries(given: Any, with_sides: bool) -> list[Entry]:
    if not isinstance(given, str):
        return [given if isinstance(given, Entry) else Entry("", REST, given)]
    if Path(given.rpartition(":")[0]).is_file():  # such as C:\\rules.py, or a file name with an equals sign
        return [Entry("", REST, given)]
    side = SIDE.fullmatch(given) if with_sides else None
    letter, text = (side[1], side[2]) if side and ":" in (side[2] or "") else ("", given)
    if named := FOR_STATES.fullmatch(text):
        return [Entry(letter, state.strip(), named[2]) for state in named[1].split(",")]
    return [Entry(letter, REST, text)]


def _loaded(own: type | str) -> Any:
    return load_object(own) if isinstance(own, str) else own


def with_agents(start: "Start", agents: Agents) -> "tuple[Start, tuple[Record, ...]]":
    """Load agents, and return an initial state whose runs use them, with their record for the results.

    Raises:
        UserCodeError: A class cannot be loaded, is not a subclass of `State`, or is given for an unknown state.
        OptionError: A state is given two classes, or a name has two meanings.
    """
    classes: dict[str, Any] = {}
    for entry in entries_of(agents):
        own = _loaded(entry.own)
        try:
            state = REST if entry.state == REST else start.names.state_id(entry.state)
        except ValueError as error:
            raise OptionError(str(error), "--agents") from None
        if classes.setdefault(state, own) is not own:
            whom = "all states" if state == REST else state
            raise OptionError(f"two classes are given for {whom}; name their states, as in KAZ,KGZ=FILE.py:CLASS", "--agents")
    if not classes:
        return start, ()
    from sim.agents.lineup import Lineup
    from sim.agents.state_classes import classes_by_index
    from sim.experiments.batch.agent_privacy import shareable

    try:
        classes_by_index(classes, start.names.states)
    except (TypeError, ValueError) as error:
        raise UserCodeError(f"cannot use these agents in {start.scenario.id}: {error}") from None
    lineup = Lineup(classes)
    names = replace(start.names, texts={**start.names.texts, **lineup.texts(start.names.states)})
    return replace(start, names=names, agents=lineup), tuple(map(shareable, lineup.records()))


def matching(records: "Sequence[Record]", agents: Agents) -> list[Entry] | None:
    """Return the entries that repeat recorded agents, out of the classes that the user has named; None if one is missing."""
    if not records:
        return []
    from sim.agents.lineup import record_of
    from sim.agents.state_classes import check_class
    from sim.experiments.batch.agent_privacy import slow_digest
    from sim.utils.user_settings import MESAS_OWN

    by_digest = {}
    for own in (_loaded(entry.own) for entry in entries_of(agents)):
        try:
            check_class(own)
        except (TypeError, ValueError) as error:
            raise UserCodeError(str(error)) from None
        for further in ({}, {MESAS_OWN: "{}"}):  # results up to format 7 count it as a setting if they were made with Mesa 3.5
            digest = record_of(own, further)["sha256"]
            by_digest[digest] = by_digest[slow_digest(digest)] = own
    if any(record["sha256"] not in by_digest for record in records):
        return None
    return [Entry("", state, by_digest[record["sha256"]]) for record in records for state in record["states"] or [REST]]
