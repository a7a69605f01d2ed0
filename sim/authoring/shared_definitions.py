"""Take a JSON Schema apart, and shrink it by moving the subschemas that it repeats into `$defs`."""

import hashlib
import json
from collections import Counter
from collections.abc import Callable
from typing import Any

Schema = dict[str, Any]
ANNOTATIONS = ("description", "default")
"""Keywords that stay beside the reference, because they differ between the uses of one subschema."""
OF_A_KEY = (*ANNOTATIONS, "old")
SHORTEST = 60
"""Characters of JSON below which a reference would save nothing."""


def refer(name: str) -> Schema:
    """Return a reference to a definition."""
    return {"$ref": f"#/$defs/{name}"}


def name_in(node: Schema) -> str:
    """Return the name of the definition that a schema refers to, or "" if it is no reference."""
    return node.get("$ref", "").rpartition("/")[2]


def alternatives(node: Schema) -> list[Schema]:
    """Return copies of the members of a union, or of any other schema itself, without what describes its key."""
    if "anyOf" in node:
        return [way for child in node["anyOf"] for way in alternatives(child)]
    return [{key: value for key, value in node.items() if key not in OF_A_KEY}]


def with_alternatives(node: Schema, ways: list[Schema]) -> Schema:
    """Return a schema that accepts any of `ways`, and is described like `node`."""
    return (ways[0] if len(ways) == 1 else {"anyOf": ways}) | {key: node[key] for key in OF_A_KEY if key in node}


def with_shared(definitions: dict[str, Schema]) -> dict[str, Schema]:
    """Return equivalent definitions in which each repeated subschema is written once.

    A shared definition is named by a digest of its content, so that a new key leaves the other names as they are.
    """
    counts: Counter[str] = Counter()
    shared: dict[str, Schema] = {}

    def count(node: Schema) -> Schema:
        text = _body_text(node)
        counts[text] += 1
        return map_children(node, count) if counts[text] == 1 else node

    def share(node: Schema) -> Schema:
        text, smaller = _body_text(node), map_children(node, share)
        if counts[text] < 2 or len(text) < SHORTEST or "$ref" in node:
            return smaller
        name = f"Shared_{hashlib.sha256(text.encode()).hexdigest()[:8]}"
        shared[name] = {key: value for key, value in smaller.items() if key not in ANNOTATIONS}
        return refer(name) | {key: node[key] for key in ANNOTATIONS if key in node}

    for definition in definitions.values():
        map_children(definition, count)
    return {name: map_children(definition, share) for name, definition in definitions.items()} | shared


def _body_text(node: Schema) -> str:
    return json.dumps({key: value for key, value in node.items() if key not in ANNOTATIONS}, sort_keys=True)


def map_children(node: Schema, change: Callable[[Schema], Schema]) -> Schema:
    """Return a copy of a schema with `change` applied to its direct subschemas."""
    result = dict(node)
    for key, value in node.items():
        if key in ("properties", "patternProperties"):
            result[key] = {name: change(child) for name, child in value.items()}
        elif key in ("anyOf", "allOf", "prefixItems"):
            result[key] = [change(child) for child in value]
        elif key in ("items", "additionalProperties") and isinstance(value, dict):
            result[key] = change(value)
    return result
