"""Generate the JSON Schema for editors. One schema covers main files, single files, included files and extensions.

A standalone file must be complete, whereas a file that is included, includes others or extends another scenario may be partial.
The schema has a strict and a relaxed variant, and selects between them by the file's top-level keys.
"""

import json
from typing import Any

from sim.authoring.schema_definitions import EFFECT_LISTS, build_definitions
from sim.authoring.shared_definitions import Schema, map_children, name_in, refer, with_shared
from sim.scenario.models.effects import EFFECTS

DIALECT = "https://json-schema.org/draft/2020-12/schema"
PART = "Part"
"""Name suffix of the relaxed definitions, which have no required keys."""
KEY_DEPTH = 4
"""How deeply a scenario key is nested: `$defs`, a definition, `properties`, the key."""
DEMANDS = ("required", "minProperties")
ELSEWHERE = ("include", "extends")
"""Keys of a main file that mark it as partial."""


def scenario_schema() -> dict[str, Any]:
    """Return the complete JSON Schema."""
    definitions = build_definitions()
    # Lists of effects are never merged, so each effect must be complete.
    kept = _whole_anywhere(definitions, {*EFFECT_LISTS, *(body.__name__ for body in EFFECTS), "Parameters"})
    definitions |= {f"{name}{PART}": _part(name, one, kept) for name, one in definitions.items() if name not in kept}
    return {
        "$schema": DIALECT,
        "title": "An Article 4 scenario",
        "description": definitions["Scenario"]["description"],
        "type": "object",
        "if": {"required": ["format"], "not": {"anyOf": [{"required": [key]} for key in ELSEWHERE]}},
        "then": {"$ref": "#/$defs/Scenario"},
        "else": {
            "$ref": f"#/$defs/Scenario{PART}",
            "if": {"required": ["format"], "not": {"required": ["extends"]}},
            "then": {"required": ["id", "title"]},
        },
        "$defs": dict(sorted(with_shared(definitions).items())),
    }


def schema_text() -> str:
    """Return the schema formatted as in the shipped file."""
    return _format(scenario_schema(), 0) + "\n"


def _format(node: Any, depth: int) -> str:
    """Return JSON with one line for each scenario key, so that changes to different keys merge."""
    if depth == KEY_DEPTH or not node or not isinstance(node, dict | list):
        return json.dumps(node, ensure_ascii=False)
    if isinstance(node, dict):
        brackets, items = "{}", [f"{json.dumps(key)}: {_format(value, depth + 1)}" for key, value in node.items()]
    else:
        brackets, items = "[]", [_format(item, depth + 1) for item in node]
    line = "\n" + " " * depth
    return brackets[0] + ",".join(f"{line} {item}" for item in items) + line + brackets[1]


def _whole_anywhere(definitions: dict[str, Any], kept: set[str]) -> set[str]:
    """Extend `kept` with every definition that relaxing would not change, so that it needs no relaxed copy."""
    while True:
        same = {name for name, one in definitions.items() if name not in kept and _relaxed(one, kept | {name}) == one}
        if not same:
            return kept
        kept = kept | same


def _part(name: str, definition: Schema, kept: set[str]) -> Schema:
    """Return a relaxed definition that refers to the strict one for each key that is the same in both."""
    part = _relaxed(definition, kept)
    for key, node in definition.get("properties", {}).items():
        if part["properties"][key] == node:
            part["properties"][key] = refer(f"{name}/properties/{key}")
    return part


def _relaxed(node: Schema, kept: set[str]) -> Schema:
    """Return a copy with no required keys, whose references point to the other relaxed definitions."""
    relaxed = map_children({key: value for key, value in node.items() if key not in DEMANDS}, lambda child: _relaxed(child, kept))
    name = name_in(node)
    return relaxed | refer(f"{name}{PART}") if name and name not in kept else relaxed
