"""Add the keys and values of formats 2 and 3 to the JSON Schema. An editor accepts them with a warning, and never offers them."""

from collections.abc import Mapping

from sim.authoring.shared_definitions import Schema, alternatives, with_alternatives
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.models.objectives import DIFFICULTIES
from sim.scenario.models.rungs import WRITTEN
from sim.scenario.reader.formats import FORMAT, FORMATS_WITH_OLD_KEYS
from sim.scenario.reader.renamed_keys import KINDS, ROOT

COORDINATES = ("longitude", "latitude")
"""The former keys that together became `at`, in its order."""


def add_deprecated(definitions: dict[str, Schema]) -> None:
    """Add the former keys and values to the definitions of the current format, in place."""
    for name, key, low, high, remedy in (
        (ROOT, "format", min(FORMATS_WITH_OLD_KEYS), FORMAT - 1, f"`article4 upgrade` writes format {FORMAT}"),
        ("BookmarkEntry", "difficulty", 1, len(DIFFICULTIES), f"write one of {', '.join(DIFFICULTIES)}"),
    ):
        _add_value(definitions[name], key, {"type": "integer", "minimum": low, "maximum": high}, remedy)
    for name, definition in definitions.items():
        if name in KINDS:
            if KINDS[name].rung:
                _add_long_rungs(definition, KINDS[name].rung)
            _add_keys(definition, KINDS[name].renamed)
        for key, node in definition.get("properties", {}).items():
            if node.get("deprecated") and "deprecationMessage" not in node:  # marked in its model
                definition["properties"][key] = _former_key(node, node["description"])
    definitions["Parameters"]["properties"] |= {name: _mark("retired: it has no effect") for name in RETIRED_PARAMETERS}


def _mark(remedy: str) -> Schema:
    """Return the standard's keyword, and the one that editors act on."""
    return {"deprecated": True, "deprecationMessage": f"Deprecated: {remedy}"}


def _former_key(node: Schema, remedy: str) -> Schema:
    """Return a deprecated key of the same type. Editors overlook a mark that stands directly beside a `$ref`."""
    return {"allOf": [with_alternatives({}, alternatives(node))]} | _mark(remedy)


def _add_value(definition: Schema, key: str, value: Schema, remedy: str) -> None:
    """Accept a former value. The mark stands outside the union, where an editor would take its warning for a mismatch."""
    node = definition["properties"][key]
    marks = [*node.get("allOf", ()), {"if": value, "then": _mark(remedy)}]
    definition["properties"][key] = with_alternatives(node, [*alternatives(node), value]) | {"allOf": marks}


def _add_long_rungs(definition: Schema, key: str) -> None:
    """Accept the long name of each rung that a key allows, as a pattern because editors offer every enumerated value."""
    allowed = [word for way in alternatives(definition["properties"][key]) for word in way.get("enum", ())]
    for long, short in WRITTEN.items():
        if short in allowed:
            _add_value(definition, key, {"type": "string", "pattern": f"^{long}$"}, f"write `{short}`")


def _add_keys(definition: Schema, renamed: Mapping[str, str]) -> None:
    """Accept each former key, also in place of a required successor."""
    properties = definition["properties"]
    for old, new in renamed.items():
        if old in COORDINATES:
            coordinate = properties[new]["prefixItems"][COORDINATES.index(old)]
            properties[old] = _former_key(coordinate, f"write `{new}: [{', '.join(COORDINATES)}]`")
        elif old not in properties:
            properties[old] = _former_key(properties[new], f"write `{new}`")
    for new in [key for key in definition.get("required", ()) if key in renamed.values()]:
        former = [old for old in renamed if renamed[old] == new]
        enough = [former] if former[0] in COORDINATES else [[old] for old in former]
        is_given = with_alternatives({}, [{"required": keys} for keys in enough])
        definition["required"].remove(new)
        definition.setdefault("allOf", []).append({"if": is_given, "else": {"required": [new]}})
