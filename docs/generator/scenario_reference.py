"""Generate the reference of the scenario language from the schema, op-codes, vocabulary and diagnostic codes.

`docs/generate.py` writes it into the manual.
"""

import json
import re
from collections.abc import Iterator

from pydantic import BaseModel

from docs.generator.reference_examples import cut_examples
from docs.generator.reference_types import NAMED_TYPES, describe_type, heading_of, link_to, quote_all
from sim.authoring.field_descriptions import models
from sim.authoring.schema_definitions import build_definitions
from sim.authoring.schema_values import VOTING_RULES, list_functions
from sim.authoring.shared_definitions import Schema
from sim.rules.vocab.hooks import HOOKS
from sim.scenario.bytecode.expression_functions import FUNCTIONS, NAMED_VALUES
from sim.scenario.bytecode.expression_quantifiers import OVER
from sim.scenario.diagnostic_codes import ADVISED, ANSWERED, REFUSED
from sim.scenario.geography.map_regions import lands
from sim.scenario.lint.finding import LAYERS
from sim.scenario.models.effects import EFFECTS, EffectBody
from sim.scenario.models.introspection import Shape, fields_of
from sim.scenario.models.short_text import MaxLength
from sim.scenario.models.triggers import narrowed_by
from sim.scenario.reader.renamed_keys import ROOT

SELF_EVIDENT = ("the state", "the organisation", "the event", "the unit", "the base")
"""Descriptions that only repeat the key's name."""
TYPES = """\
## Types

| Type | Example | Meaning |
| --- | --- | --- |
| id | `osh-2010` | Up to 64 letters, digits, `_` and `-`, beginning with a letter |
| text | `The Pact`, `{en: The Pact, de: Der Pakt}` | English, or [by language](../mods.md#translate-a-scenario) |
| string | `states.yaml` | Characters that are not translated |
| boolean | `true` | `true` or `false` |
| date | `2010-06-11` | A day of the Gregorian calendar |
| location | `[74.6, 42.9]` | Longitude and latitude in degrees, east and north positive |
| series | `0.4`, `{1992: 0.4, 2005-03-24: 0.3}` | A number or [coded number](#coded-number), or several by year or date, \
interpolated linearly |
| group | `allies` | An id under `groups`. It can also be [an item or a key](../examples/recipes.yaml) \
wherever states are listed |
| pair of X | `[KGZ, RUS]` | A list of two |
| X by id | `{KGZ: 20, RUS: 80}` | A mapping whose values are of the type X; likewise by name or by date |
"""


def format_reference() -> str:
    """Return every key, function, effect, hook, enumerated value and map piece as Markdown.

    Raises:
        FileNotFoundError: The map is not installed.
    """
    definitions = build_definitions()
    sections = list_sections(definitions)
    parts = [
        TYPES,
        *_sections(definitions, sections),
        *_voting_rules(),
        *_language(),
        *_effects(definitions),
        *_hooks(),
        *_lands(),
    ]
    text = "\n".join(parts)
    return "\n".join([*_contents(text, sections), text]).strip() + "\n"


def diagnostics_reference() -> str:
    """Return the diagnostic codes of `article4 check` as Markdown, with an anchor for each."""
    return "\n".join(_diagnostics()).strip() + "\n"


def list_sections(definitions: dict[str, Schema]) -> dict[str, list[str]]:
    """Return the mappings that get a section, by the top-level key under which each first occurs. The root's key is ""."""
    sections = {"": [ROOT, "Coded"]}
    seen = {*sections[""], *NAMED_TYPES}

    def below(node: Schema) -> Iterator[str]:
        for name in re.findall(r"#/\$defs/(\w+)", json.dumps(node)):
            if name not in seen:
                seen.add(name)
                yield name
                yield from below(definitions[name]["properties"])

    sections |= {key: list(below(node)) for key, node in definitions[ROOT]["properties"].items()}
    sections["events"] += [name for body in EFFECTS for name in below(definitions[body.__name__]["properties"])]
    return {key: names for key, names in sections.items() if names}


def _contents(text: str, sections: dict[str, list[str]]) -> Iterator[str]:
    """Yield links to the chapters of a text, and to the sections under each top-level key."""
    yield "## Contents\n"
    yield from (f"- {link_to(heading)}" for heading in re.findall("^## (.*)", text, re.MULTILINE))
    yield "\n| Top-level key | Sections |\n| --- | --- |"
    for key, names in sections.items():
        yield f"| {f'`{key}`' if key else 'All'} | {', '.join(link_to(heading_of(name)) for name in names)} |"
    yield ""


def _sections(definitions: dict[str, Schema], sections: dict[str, list[str]]) -> Iterator[str]:
    """Yield the purpose, example and keys of every mapping except effects."""
    yield (
        "## Keys\n\nThe examples are excerpts of [one complete scenario](reference_example.yaml), or of "
        "[its variant with appeals](reference_example_appeals.yaml).\n"
    )
    by_name, examples = {model.__name__: model for model in models()}, cut_examples()
    for name in (name for names in sections.values() for name in names):
        model = by_name[name]
        yield f"### {heading_of(name)}\n\n{_purpose(model)}\n"
        if name in examples:  # a test names the sections that lack one
            yield f"```yaml\n{examples[name]}\n```\n"
        yield "| Key | Value | Default | Meaning |\n| --- | --- | --- | --- |"
        for key, node in definitions[name]["properties"].items():
            default = "**required**" if fields_of(model)[key].is_required() else _default(node)
            yield f"| `{key}` | {_value(model, key, node)} | {default} | {_cell(node['description'])} |"
        yield ""


def _value(model: type[BaseModel], key: str, node: Schema) -> str:
    """Describe the allowed values of a key, with the length limit of a text that must fit on a card."""
    field = fields_of(model)[key]
    ways = Shape(field.annotation, tuple(field.metadata)).alternatives()
    limits = [part.letters for way in ways for part in way.metadata if isinstance(part, MaxLength)]
    return describe_type(node) + (f" of up to {limits[0]} characters" if limits else "")


def _default(node: Schema) -> str:
    """Format a key's default, if that is a plain value."""
    value = node.get("default")
    if value in (None, "", []) or isinstance(value, dict):
        return ""
    if isinstance(value, bool):
        return f"`{str(value).lower()}`"
    return f"`{value:g}`" if isinstance(value, float) else f"`{value}`"


def _cell(text: str) -> str:
    """Escape text for a table cell."""
    return " ".join(text.split()).replace("|", "\\|")


def _purpose(model: type[BaseModel]) -> str:
    """Return a model's docstring on one line."""
    return " ".join((model.__doc__ or "").split())


def _voting_rules() -> Iterator[str]:
    yield "## Voting rules\n\nA [vote](#vote) can add a quorum, weights and vetoes.\n"
    yield "| Rule | A motion is adopted if |\n| --- | --- |"
    yield from (f"| `{rule}` | {meaning} |" for rule, meaning in VOTING_RULES.items())
    yield ""


def _language() -> Iterator[str]:
    """Yield the operators, functions and quoted values of expressions."""
    yield "## Conditions and expressions\n"
    yield "Numbers, `+ - * /`, comparisons (`< <= > >= == !=`, also in chains), `and`, `or`, `not`, brackets, `true`, `false`."
    yield "`4 if flag(provoked) else 1` chooses between two numbers. Inside `{...}`, quote an expression that has a comma.\n"
    yield "| Syntax | Result | Meaning |\n| --- | --- | --- |"
    yield from (f"| `{one.syntax}` | {one.result} | {_cell(one.meaning)} |" for one in list_functions())
    domains = quote_all(f"{word}({sort})" for word, sort in OVER.items())
    yield f"\nThe `items` of a quantifier are `states`, `organisations`, {domains} or a group."
    yield "In its second argument, `it` is the current item: `any(members(CSTO), stability(it) < 0.3)`."
    yield "In a nested quantifier, `outer` is the item of the enclosing one.\n"
    yield "Quote a date (`'2010-06-11'`), an option of `chosen(event)`, and these values:\n\n| Type | Values |\n| --- | --- |"
    yield from (f"| {sort} | {quote_all(values)} |" for sort, values in NAMED_VALUES.items() if values)
    yield ""


def _effects(definitions: dict[str, Schema]) -> Iterator[str]:
    """Every effect in a row: an example, what it does, and its keys."""
    yield "## Effects\n"
    yield "An effect is a one-key mapping in a `do:` list. Keys in **bold** are required.\n"
    if guard := definitions["Effect"]["properties"].get("if"):
        yield f"Any but a `choice` can have an `if` beside its key: {guard['description']}.\n"
    yield "| Example | Purpose | Keys |\n| --- | --- | --- |"
    for body in EFFECTS:
        yield f"| `{_cell(body.example)}` | {_cell(_purpose(body))} | {_cell(_keys_of(body, definitions))} |"
    yield ""


def _keys_of(body: type[EffectBody], definitions: dict[str, Schema]) -> str:
    """List an effect's keys in one table cell."""
    if body.key == "crisis":
        return "those of a [crisis](#crisis)"
    keys = definitions[body.__name__]["properties"]
    quantities = [key for key in keys if key in FUNCTIONS] if body.key in ("shift", "set") else []
    lines = [f"one quantity, named as in conditions: {quote_all(quantities)}"] if quantities else []
    return "<br>".join([*lines, *(_key(body, key, node) for key, node in keys.items() if key not in quantities)])


def _key(model: type[BaseModel], key: str, node: Schema) -> str:
    """Describe a key briefly: its type (unless an id or a text), default and meaning."""
    name = f"**`{key}`**" if fields_of(model)[key].is_required() else f"`{key}`"
    value, default, meaning = _value(model, key, node), _default(node), node["description"]
    kind = "; ".join(part for part in ("" if value in ("id", "text") else value, default and f"default {default}") if part)
    return f"{name}{f' ({kind})' if kind else ''}{'' if meaning in SELF_EVIDENT else f': {meaning}'}"


def _hooks() -> Iterator[str]:
    """Yield the engine events that a scenario event can wait for."""
    yield "## Hooks\n\nThe values of `on:`, and what their keys mean. Every hook also accepts `organisation`.\n"
    yield "| Hook | Meaning | `state` | `other` | Other keys |\n| --- | --- | --- | --- | --- |"
    for hook in HOOKS:
        also = ", ".join(f"`{key}`" for key, may in narrowed_by(hook).items() if may and key not in ("state", "other"))
        yield f"| `{hook.name}` | {_cell(hook.meaning)} | {hook.state} | {hook.other} | {also} |"
    yield ""


def _lands() -> Iterator[str]:
    """The pieces of the map by id."""
    held = lands()
    if held is None:
        raise FileNotFoundError("the map is missing: without it the reference cannot list its pieces")
    yield "## Map pieces\n"
    yield (
        f"`map.shown_as`, `map.pieces` and `map.background` accept these {len(held.pieces)} pieces: countries, the regions of "
        "Russia and some disputed territories. A country's code stands for all of its pieces. The pieces have present-day "
        "borders; a scenario can [bring its own](../mods.md#borders).\n"
    )
    listed = sorted(zip(held.pieces, held.names, strict=True), key=lambda one: (len(one[0]) > len("KGZ"), one[0]))
    yield "; ".join(f"`{piece}` {name}" for piece, name in listed) + ".\n"


def _diagnostics() -> Iterator[str]:
    """Yield the diagnostic codes by class."""
    for heading, entries in (("Refused", REFUSED), ("Said in the answer", ANSWERED), ("Advice", ADVISED)):
        yield f"## {heading}\n\n| Code | Stage | Meaning | Fix |\n| --- | --- | --- | --- |"
        for key, layer, meaning, remedy in sorted(entries, key=lambda entry: LAYERS.index(entry.layer)):
            yield f'| <a id="{key}"></a>`{key}` | {layer} | {_cell(meaning)} | {_cell(remedy)} |'
        yield ""
