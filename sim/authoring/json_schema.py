"""Generate the JSON Schema for editors. One schema covers main files, single files, included files and extensions.

A standalone file must be complete, whereas a file that is included, includes others or extends another scenario may be partial.
The schema has a strict and a relaxed variant, and selects between them by the file's top-level keys.
"""

import json
from collections.abc import Iterable
from typing import Any

from sim.authoring.field_descriptions import meaning_of, models
from sim.authoring.shared_definitions import with_shared
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import EFFECTS, EffectEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.validation.check_lands import PAIR_RANGES, STATE_RANGES
from sim.world.parameters import PARAMETERS
from sim.world.params.retired import NO_EFFECT

DIALECT = "https://json-schema.org/draft/2020-12/schema"
PART = "Part"
"""Name suffix of the relaxed definitions, which have no required keys."""
ELSEWHERE = ("include", "extends")
"""Keys of a main file that mark it as partial."""
PINNED_NAMES = {
    (CrisisEffect.__module__, "CrisisEffect"): "sim__scenario__crisis_parts__CrisisEffect",
    (EffectEntry.__module__, "CrisisEffect"): "sim__scenario__effects__entry__CrisisEffect",
}
"""The `$defs` keys of models that share a class name. Pydantic derives them from the module path; they must not follow a move."""


def scenario_schema() -> dict[str, Any]:
    """Return the complete JSON Schema."""
    whole = _closed(_with_pinned_names(Scenario.model_json_schema(by_alias=True)))
    definitions = whole.pop("$defs")
    definitions["Parameters"] = _parameters()
    definitions["PlainOrCoded"] = {"anyOf": [{"type": "number"}, {"$ref": "#/$defs/Coded"}]}
    whole["properties"]["parameters"] = {"$ref": "#/$defs/Parameters"}
    _bound(definitions["StateEntry"]["properties"], STATE_RANGES)
    _bound(definitions["PairEntry"]["properties"], PAIR_RANGES)
    for model in models():
        properties = (
            whole if model is Scenario else definitions[PINNED_NAMES.get((model.__module__, model.__name__), model.__name__)]
        )["properties"]
        for key in properties:
            told = {name: value for name, value in properties[key].items() if name != "title"}  # the title only repeats the key
            if told.get("default", ...) is None:  # an editor would complete the key with `null`, which says nothing
                del told["default"]
            properties[key] = {**told, "description": meaning_of(model, key)}
    for definition in definitions.values():
        definition.pop("title", None)  # it only repeats the definition's name
    for body in EFFECTS:
        definitions[body.__name__].setdefault("examples", [body.example])
    kept = _whole_anywhere(definitions, {name for name in definitions if _is_of_effects(name)} | {"Parameters", "PlainOrCoded"})
    parts = {f"{name}{PART}": _relaxed(one, kept) for name, one in definitions.items() if name not in kept}
    definitions |= parts
    definitions["Scenario"] = {key: value for key, value in whole.items() if key != "title"}
    definitions[f"Scenario{PART}"] = _relaxed(definitions["Scenario"], kept)
    return {
        "$schema": DIALECT,
        "title": "An Article 4 scenario",
        "description": whole.get("description", ""),
        "type": "object",
        "if": {"required": ["format"], "not": {"anyOf": [{"required": [key]} for key in ELSEWHERE]}},
        "then": {"$ref": "#/$defs/Scenario"},
        "else": {
            "$ref": f"#/$defs/Scenario{PART}",
            "if": {"required": ["format"]},
            "then": {"required": ["id", "title"]},
        },
        "$defs": dict(sorted(with_shared(definitions).items())),
    }


def schema_text() -> str:
    """Return the schema formatted as in the shipped file."""
    return json.dumps(scenario_schema(), indent=1, ensure_ascii=False) + "\n"


def _parameters() -> dict[str, Any]:
    """Return the schema of the model parameters, with the range and description of each for editor completion."""
    properties = {
        one.name: {
            "description": f"{one.meaning} ({one.unit or 'no unit'}; {one.default:g} when not given)",
            "minimum": one.low,
            "maximum": one.high,
        }
        for one in PARAMETERS
    }
    return {
        "type": "object",
        "description": "model parameters",
        "additionalProperties": False,
        "properties": properties | {name: {"deprecated": True, "description": NO_EFFECT} for name in RETIRED_PARAMETERS},
        "allOf": [{"additionalProperties": {"$ref": "#/$defs/PlainOrCoded"}}],  # stated once for all parameters
    }


def _bound(properties: dict[str, Any], ranges: Iterable[tuple[str, float, float]]) -> None:
    """Add the ranges used by the consistency checks to the plain-number form of some series."""
    for name, low, high in ranges:
        plain = next(way for way in properties[name]["anyOf"] if way.get("type") == "number")
        plain |= {"minimum": low, "maximum": high}


def _closed(node: Any) -> Any:
    """Return a copy in which mappings with key patterns allow no other keys, and `oneOf` becomes `anyOf`.

    Otherwise an editor would match a number with a range as a series too, and reject it for matching both.
    """
    if isinstance(node, list):
        return [_closed(item) for item in node]
    if not isinstance(node, dict):
        return node
    found = {"anyOf" if key == "oneOf" else key: _closed(value) for key, value in node.items()}
    if "patternProperties" in found:
        found["additionalProperties"] = False
    return found


def _is_of_effects(name: str) -> bool:
    """Return whether a definition is an effect. Lists of effects are never merged, so each must be complete."""
    bodies = {body.__name__ for body in EFFECTS}
    short = name.rpartition("__")[2]
    return "parts__" not in name and (short in bodies or short.removesuffix("Effect") in bodies)


def _whole_anywhere(definitions: dict[str, Any], kept: set[str]) -> set[str]:
    """Extend `kept` with every definition that relaxing would not change, so that it needs no relaxed copy."""
    while True:
        same = {name for name, one in definitions.items() if name not in kept and _relaxed(one, kept | {name}) == one}
        if not same:
            return kept
        kept = kept | same


def _relaxed(node: Any, kept: set[str]) -> Any:
    """Return a copy with no required keys, whose references point to the other relaxed definitions."""
    if isinstance(node, list):
        return [_relaxed(item, kept) for item in node]
    if not isinstance(node, dict):
        return node
    found = {}
    for key, value in node.items():
        if key == "$ref":
            name = str(value).rpartition("/")[2]
            found[key] = value if name in kept else f"{value}{PART}"
        elif key == "properties":
            found[key] = {name: _relaxed(child, kept) for name, child in value.items()}
        elif key not in ("required", "minProperties"):
            found[key] = _relaxed(value, kept)
    return found


def _with_pinned_names(schema: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of a schema in which definitions and references use `PINNED_NAMES`."""
    text = json.dumps(schema)
    for (module, name), pinned in PINNED_NAMES.items():
        text = text.replace(f"{module}.{name}".replace(".", "__"), pinned)
    renamed: dict[str, Any] = json.loads(text)
    return renamed
