"""Format 1 to 2: rewrite paths that refer to a part of a charter.

They occur under `remove` and `replace`, and as `path=value` under the `set` of an expectation.
"""

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from sim.scenario.errors import Diagnostic, ScenarioError, SourceLocation
from sim.scenario.migration.charter_text import MOVED, flow
from sim.scenario.migration.format1_law import OLD_KEYS, VOTE, full, in_a_word, written
from sim.scenario.migration.parsed_text import ParsedText, end_of, nodes
from sim.scenario.migration.rewriting import Edit, Files, delete_item
from sim.scenario.migration.upgrade_law import CHANGES, OldLaw, is_old, restated

PLAIN = re.compile(r"[\w.=/-]+")
"""Matches an override that never needs quotes."""


def paths_by_cases(files: Files, law: OldLaw) -> Iterator[tuple[Path, Edit]]:
    """Yield the edits that rewrite paths into charters."""
    for file, text in files.texts.items():
        for path, node in nodes(ParsedText(text).root):
            if not isinstance(node, yaml.SequenceNode):
                continue
            if file == files.main and path in (("remove",), ("replace",)):
                yield from ((file, edit) for edit in taken_out(text, node, law))
            elif len(path) == 3 and (path[0], path[2]) == ("expect", "set"):
                yield from ((file, edit) for edit in settings(text, node, law, file))


# -- entries deleted from parent scenarios ------------------------------------------------------------------------------------


def taken_out(text: str, node: yaml.SequenceNode, law: OldLaw) -> Iterator[Edit]:
    """Yield the edits for charter paths under `remove` or `replace`.

    A charter that this scenario writes itself already contains all its differences, so nothing needs deleting. Renamed keys
    get their new names. Paths that the parent does not define cannot be deleted and are dropped.
    """
    stays: dict[int, str] = {}
    if not all(isinstance(item, yaml.ScalarNode) for item in node.value):
        return  # the schema reports it
    for index, item in enumerate(node.value):
        here = text[item.start_mark.index : end_of(item)]
        head, found, rest = item.value.partition(".charter.")
        if not found or rest.partition(".")[0] not in OLD_KEYS:
            stays[index] = here
            continue
        organisation = head.rpartition(".")[2]
        way = [word for part in rest.split(".") for word in MOVED.get(part, (part,))]
        if organisation not in law.own and is_written(law.written_below.get(organisation, {}), way):
            stays[index] = here.replace(rest, ".".join(way))
    if len(stays) == len(node.value) or (stays and not node.flow_style):
        for index, item in enumerate(node.value):
            begin = item.start_mark.index
            yield Edit(begin, text[begin : end_of(item)], stays[index]) if index in stays else delete_item(text, node, index)
    else:
        begin, end = node.start_mark.index, end_of(node)
        indent = "" if node.flow_style else "  "  # a dash may stand in the column of its key, but a bracket may not
        yield Edit(begin, text[begin:end], f"{indent}[{', '.join(stays.values())}]")


def is_written(charter: Any, way: list[str]) -> bool:
    """Return whether a charter has a value at a path."""
    for part in way:
        if not isinstance(charter, dict) or part not in charter:
            return False
        charter = charter[part]
    return True


# -- overrides of expectations -------------------------------------------------------------------------------------------------


def settings(text: str, node: yaml.SequenceNode, law: OldLaw, file: Path) -> Iterator[Edit]:
    """Yield the edits that convert the `set` of an expectation; one old key may become several."""
    so_far: dict[str, dict[str, Any]] = {}
    for item in node.value:
        begin, end = item.start_mark.index, end_of(item)
        new = upgrade_override(item.value, law, so_far)
        if new is None:
            place = SourceLocation(str(file), item.start_mark.line + 1, item.start_mark.column + 1)
            line = text.splitlines()[item.start_mark.line]
            message = "this sets part of an amendment, and amendments are now organised by case"
            raise ScenarioError([Diagnostic("error", "unknown-format", place, message, "change it manually", line)])
        if new != [item.value]:
            between = ", " if node.flow_style else f"\n{' ' * node.start_mark.column}- "
            yield Edit(begin, text[begin:end], between.join(one if PLAIN.fullmatch(one) else json.dumps(one) for one in new))


def upgrade_override(override: str, law: OldLaw, so_far: dict[str, dict[str, Any]]) -> list[str] | None:
    """Convert one `path=value` to format 2, or return None if only its author can.

    `so_far` holds the charters, in old keys, after the earlier overrides of the same list.
    """
    name, _, value = override.partition("=")
    parts = name.strip().split(".")
    if parts[0] == "events" and not OLD_KEYS.isdisjoint(parts) and {*CHANGES} & {*parts}:
        return None
    if len(parts) < 3 or (parts[0], parts[2]) != ("organisations", "charter"):
        return [override]
    organisation, keys, data = parts[1], parts[3:], yaml.load(value, Loader=yaml.CSafeLoader)
    head, later = ".".join(parts[:3]), law.later(organisation)
    if not keys:
        return [f"{head}={flow(written(full(data, later)))}"] if is_old(data) else [override]
    if keys[0] not in OLD_KEYS:
        return [override]
    before = so_far.get(organisation) or law.whole(organisation)
    after = so_far[organisation] = laid(before, keys, data)
    return [f"{head}.{path}={flow(one)}" for path, one in in_words(keys[0], full(before, later), full(after, later))]


def laid(charter: Mapping[str, Any], keys: list[str], value: Any) -> dict[str, Any]:
    """Return a charter with one value replaced."""
    first, *rest = keys
    inner = charter.get(first)
    return {**charter, first: laid(inner if isinstance(inner, dict) else {}, rest, value) if rest else value}


def in_words(key: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the paths and values that turn one charter into the other; if they are equal, one that restates the setting."""
    new = restated({key: None}, after, before) or {"needs": after["needs"]}
    for name, value in new.items():
        if name == "votes":
            yield from ((f"votes.{matter}", in_a_word(after["votes"][matter], VOTE)) for matter in value)
        elif name == "in_case_of":
            changed = {case: power for case, power in after[name].items() if power != before[name].get(case)}
            yield from ((f"in_case_of.{case}", power) for case, power in (value | changed).items())
        elif isinstance(value, dict):
            yield from ((f"{name}.{part}", one) for part, one in value.items())
        else:
            yield name, value
