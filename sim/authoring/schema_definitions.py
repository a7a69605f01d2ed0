"""The current scenario format as JSON Schema definitions. The editors' schema and the format reference both start from them.

Pydantic describes what is left after merging. This module adds what an author may write before it, and names the common types.
"""

import json
from collections.abc import Iterable

from pydantic import BaseModel, TypeAdapter

from sim.authoring.field_descriptions import SORTS, meaning_of, models
from sim.authoring.schema_values import FRACTION, completed_types
from sim.authoring.shared_definitions import Schema, alternatives, map_children, name_in, refer, with_alternatives
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.merging.groups import STATE_LISTS
from sim.scenario.models.common import Identifier, Quantity, Series, Text
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import EFFECTS, EffectBody, EffectEntry
from sim.scenario.models.effects.operands import COMPUTED
from sim.scenario.models.rungs import shorten
from sim.scenario.models.schema import Scenario
from sim.scenario.models.triggers import HookName
from sim.scenario.reader.formats import FIRST_WITH_NEW_KEYS, FORMAT
from sim.scenario.reader.renamed_keys import ROOT
from sim.scenario.validation.check_lands import PAIR_RANGES, STATE_RANGES

STRING = {"type": "string"}
EFFECT_LISTS = ("Effect", "EffectWithoutChoice")
"""The definitions of an item under `do`."""
EXPRESSION_KEYS = frozenset({
    "if", "when", "condition", "presumes", "unless", "assignable", "goodwill", "may_withhold", "may_hand_over", "chance",
    "expression", "out_of", "share", "mean", "score", "times", "interests", "weight",
})  # fmt: skip
"""The keys whose plain string is an expression. So is a string that an effect accepts instead of a number."""


def build_definitions() -> dict[str, Schema]:
    """Return the definition of each mapping, under the name of its model, and of each common type of value."""
    text = json.dumps(Scenario.model_json_schema(by_alias=True))
    # Two models have this name, so Pydantic qualifies both by their module.
    text = text.replace(f"{CrisisEffect.__module__}.CrisisEffect".replace(".", "__"), "CrisisEffect")
    root = json.loads(text)
    raw = {name: _tidy(node) for name, node in (root.pop("$defs") | {ROOT: root}).items()}
    common = {"Series": Series, "CodedNumber": Quantity, "Text": Text, "Id": Identifier, "HookName": HookName}
    types = {name: _tidy(TypeAdapter(kind).json_schema()) for name, kind in common.items()}
    named = {name: alternatives(node) for name, node in types.items()} | _list_wrappers(raw)
    definitions = {model.__name__: _name_types(raw[model.__name__], named) for model in models()}
    for model in models():
        keys = definitions[model.__name__]["properties"]
        _describe_keys(model, keys)
        for old in [key for key, node in keys.items() if node.get("old")]:
            del keys[old]
    for body in EFFECTS:
        definitions[body.__name__]["description"] += f"\n\n{body.example}"
    _narrow_keys(definitions)
    effects = {name: _effect([raw[name_in(way)] for way in named[name]]) for name in EFFECT_LISTS}
    group = types["Id"] | {"description": "a group of states"}
    return definitions | types | completed_types() | effects | {"Group": group, "Parameters": _parameters()}


def _tidy(node: Schema) -> Schema:
    """Return a copy without titles, which repeat the keys, and with flat unions. Key patterns allow no other keys.

    `oneOf` becomes `anyOf`, or an editor would reject a number with a range for matching a series too.
    """
    node = {"anyOf" if key == "oneOf" else key: value for key, value in node.items() if key not in ("title", "$defs")}
    node = map_children(node, _tidy)
    if node.get("default", ...) is None:  # an editor would complete the key with `null`
        del node["default"]
    if node.get("description") in SORTS:  # it is that of the type, not of the key
        del node["description"]
    if "patternProperties" in node:
        node["additionalProperties"] = False
        if node.get("propertyNames", {}).keys() == {"description"}:
            del node["propertyNames"]
    return with_alternatives(node, alternatives(node)) if "anyOf" in node else node


def _list_wrappers(raw: dict[str, Schema]) -> dict[str, list[Schema]]:
    """Return the one-key mappings that Pydantic offers for each of `EFFECT_LISTS`."""
    holders = zip(EFFECT_LISTS, ("EventEntry", "OptionEntry"), strict=True)
    return {name: alternatives(raw[holder]["properties"]["do"]["items"]) for name, holder in holders}


def _effect(wrappers: list[Schema]) -> Schema:
    """Return one mapping with the keys of all wrappers. An editor would offer each member of a union twice."""
    properties = {key: node for wrapper in wrappers for key, node in wrapper["properties"].items()}
    one, two = ({"minProperties": count, "maxProperties": count} for count in (1, 2))
    if "if" in properties:
        properties["if"] = _accept_expression(properties["if"])
    count = {"if": {"required": ["if"]}, "then": two, "else": one}
    return {"type": "object", "description": EffectEntry.__doc__, "properties": properties, "additionalProperties": False} | count


def _name_types(node: Schema, named: dict[str, list[Schema]]) -> Schema:
    """Return a copy that refers to a named type wherever it has all the alternatives of that type."""
    ways = alternatives(node)
    for name, own in named.items():
        if all(way in ways for way in own):
            ways = [refer(name), *(way for way in ways if way not in own)]
    return with_alternatives(node, [map_children(way, lambda child: _name_types(child, named)) for way in ways])


def _describe_keys(model: type[BaseModel], properties: dict[str, Schema]) -> None:
    """Give each key of a model its description, and mark where it takes an expression or a group."""
    for key, node in properties.items():
        is_amount = issubclass(model, EffectBody) and any(way.get("type") == "number" for way in alternatives(node))
        if key in EXPRESSION_KEYS or is_amount:
            node = _accept_expression(node)
        if key in STATE_LISTS and getattr(model, "key", "") not in ("shift", "set"):  # these list a function's arguments
            node = _accept_group(node)
        if "default" in node:
            node["default"] = shorten(node["default"])
        properties[key] = node | {"description": meaning_of(model, key)}


def _accept_expression(node: Schema) -> Schema:
    """Offer the functions of expressions for a string. That of an amount keeps its pattern."""
    ways = []
    for way in alternatives(node):
        if COMPUTED.pattern in way.get("pattern", ""):
            ways.append(refer("Expression") | {"pattern": way["pattern"]})
        else:
            ways.append(refer("Expression") if way == STRING else map_children(way, _accept_expression))
    return with_alternatives(node, ways)


def _accept_group(node: Schema) -> Schema:
    """Let a group stand for a list of states, or for several of its items."""
    ways = alternatives(node)
    lists = [way for way in ways if refer("Id") in (way.get("items"), *way.get("prefixItems", ()))]
    for way in lists:
        if way.get("minItems", 0) > 1:
            way["minItems"] = 1
    return with_alternatives(node, [*ways, refer("Group")]) if lists else node


def _narrow_keys(definitions: dict[str, Schema]) -> None:
    """State the types that the models leave to a validator or to a later check."""
    scenario, rule = refer("ScenarioName"), refer("VotingRule")
    for name, key, ways in (
        (ROOT, "format", [{"type": "integer", "minimum": FIRST_WITH_NEW_KEYS, "maximum": FORMAT, "default": FORMAT}]),
        (ROOT, "extends", [scenario, {"type": "array", "items": scenario}]),
        (ROOT, "parameters", [refer("Parameters")]),
        ("Vote", "rule", [rule]),
        ("Vote", "quorum", [{"type": "number", "minimum": 0, "maximum": 1}, FRACTION, {"type": "null"}]),
    ):
        properties = definitions[name]["properties"]
        properties[key] = with_alternatives(properties[key], ways)
    definitions["Charter"]["properties"]["votes"]["additionalProperties"] = {"anyOf": [rule, refer("Vote")]}
    _bound(definitions["StateEntry"]["properties"], STATE_RANGES)
    _bound(definitions["PairEntry"]["properties"], PAIR_RANGES)


def _bound(properties: dict[str, Schema], ranges: Iterable[tuple[str, float, float]]) -> None:
    """Add the ranges of the consistency checks to some series. They constrain only the plain-number form."""
    for name, low, high in ranges:
        properties[name] |= {"minimum": low, "maximum": high}


def _parameters() -> Schema:
    """Return the schema of the model parameters, with the range and description of each."""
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
        "additionalProperties": False,
        "properties": properties,
        "allOf": [{"additionalProperties": refer("CodedNumber")}],  # stated once for all parameters
    }
