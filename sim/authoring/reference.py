"""Generate the reference of the scenario language from the schema, op-codes, vocabulary and diagnostic codes.

`docs/generate.py` writes it into the manual. Running this module prints it.
"""

import re
from collections.abc import Iterable, Iterator

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from sim.authoring.field_descriptions import meaning_of, models
from sim.lint.diagnostic_codes import ENTRIES
from sim.lint.finding import LAYERS
from sim.lint.map_regions import lands
from sim.scenario.bytecode.expression_functions import (
    FUNCTIONS,
    NAMED_VALUES,
    OF_TWO,
    QUANTIFIER_SIGNATURES,
    QUANTIFIERS,
    WORDS,
    signature,
)
from sim.scenario.bytecode.expression_quantifiers import OVER
from sim.scenario.bytecode.expressions import type_name
from sim.scenario.models.common import Strict
from sim.scenario.models.effects import EFFECTS, EffectBody
from sim.scenario.models.introspection import Shape, fields_of
from sim.scenario.models.rungs import HELP
from sim.scenario.models.short_text import MaxLength
from sim.scenario.models.triggers import narrowed_by
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.script.opcodes import A_NUMBER, OPCODES
from sim.vocab import kinds
from sim.vocab.hooks import HOOKS

SERIES = "a number, a number with its range and source or numbers by year or date"
QUANTITY = "a number or a number with its range and source"
SMALL = 5
"""A mapping with at most this many keys gets no table of its own."""
SELF_EVIDENT = ("the state", "the organisation", "the event", "the unit", "the base")
"""Descriptions that only repeat the key's name."""
VOCABULARY: tuple[tuple[str, Iterable[str]], ...] = (
    ("Kinds of crisis", kinds.CRISIS_KINDS[1:]),
    ("Measures of help, lowest first", HELP[1:]),
    ("Tasks of a rapid reaction force", kinds.TASKS[1:]),
    ("Scope of collective defence", ("external", "internal")),
    ("Matters of a council", kinds.MATTERS),
    ("Voting rules", (*kinds.DECISION_RULES, "ballot")),
    ("Membership statuses", kinds.SEAT_STATUSES),
    ("Kinds of organisation", kinds.ORGANISATION_KINDS),
    ("Other alliances", kinds.OTHER_ALLIANCES),
    ("Pressures and rewards", kinds.PRESSURES[1:]),
)


def reference() -> str:
    """Return the format reference and the diagnostic codes as Markdown."""
    return f"{format_reference()}\n{diagnostics_reference()}"


def format_reference() -> str:
    """Return every key, function, effect, hook, enumerated value and map piece as Markdown.

    Raises:
        FileNotFoundError: The map is not installed.
    """
    return "\n".join([*_sections(), *_language(), *_effects(), *_hooks(), *_vocabulary(), *_lands()]).strip() + "\n"


def diagnostics_reference() -> str:
    """Return the diagnostic codes of `article4 check` as Markdown, with an anchor for each."""
    return "\n".join(_diagnostics()).strip() + "\n"


def heading_of(model: type[BaseModel]) -> str:
    """Return a mapping's heading: `StateEntry` is `State`."""
    return re.sub(r"(?<=[a-z])(?=[A-Z])", " ", re.sub("(Entry|Effect)$", "", model.__name__)).capitalize()


def _sections() -> Iterator[str]:
    """Yield the keys of every mapping except effects."""
    yield "## Keys\n"
    yield (
        "An *id* begins with a letter and has up to 64 letters, digits, `_` and `-`. A *text* is plain (English), or "
        "`{en: ..., de: ...}`; see [Translate a scenario](../how-to/translate-a-scenario.md). "
        "A *date* is `2010-06-11`. A *coded number* is `0.4`, or "
        "`{value: 0.4, range: [0.3, 0.5], source: ...}`. A *series* is one of these, or several by year or date, with "
        "linear interpolation: `{1992: 0.4, 2005-03-24: 0.3}`.\n"
    )
    mappings = [model for model in models() if model not in EFFECTS and issubclass(model, Strict)]
    for model in mappings:
        if len(fields_of(model)) > SMALL:
            yield f"### {heading_of(model)}\n\n{_first_sentence(model)}\n"
            yield from _table(model)
    yield "### Small mappings\n\nKeys in **bold** are required.\n\n| Mapping | Purpose | Keys |\n| --- | --- | --- |"
    for model in mappings:
        if len(fields_of(model)) <= SMALL:
            keys = "; ".join(_key(model, key, field) for key, field in fields_of(model).items())
            yield f"| {heading_of(model)} | {_cell(_first_sentence(model))} | {_cell(keys)} |"
    yield ""


def _table(model: type[BaseModel]) -> Iterator[str]:
    """The keys of one mapping: value, default and meaning."""
    yield "| Key | Value | Default | Meaning |\n| --- | --- | --- | --- |"
    for key, field in fields_of(model).items():
        yield f"| `{key}` | {_cell(_value(field))} | {_default(field)} | {_cell(_plain(meaning_of(model, key)))} |"
    yield ""


def _value(field: FieldInfo) -> str:
    """Describe the allowed values. Ids, texts and series are only named, since the page defines them once."""
    words = Shape(field.annotation, tuple(field.metadata), field.is_required()).needed()
    known = f"{field.annotation} {field.metadata}"
    if words == "a text" and "[A-Za-z]" in known:
        return "an id"
    if "weighted_majority" in words:
        words += ", ballot"
    if words.startswith("a text, or texts by language"):
        return f"a text{_room_of(field)}"
    words = words.replace(SERIES, "a series").replace(QUANTITY, "a coded number")
    return f"{words}{_choices_within(field)}" if words in ("a list", "a mapping") else words


def _room_of(field: FieldInfo) -> str:
    """Describe the length limit of a text that must fit on a card."""
    ways = Shape(field.annotation, tuple(field.metadata)).alternatives()
    rooms = {part.letters for way in ways for part in way.metadata if isinstance(part, MaxLength)}
    return f" of up to {rooms.pop()} characters" if rooms else ""


def _choices_within(field: FieldInfo) -> str:
    """Describe the allowed items of a list or keys of a mapping, if they are fixed."""
    shape = Shape(field.annotation, tuple(field.metadata), field.is_required())
    item = shape.child(0)
    of_list = item.choices() if item is not None else ()
    keys = () if of_list or any(isinstance(way.annotation, type) for way in shape.alternatives()) else shape.key_names()
    if keys == LANGUAGE_CODES:
        return " by language"
    return f" of {', '.join(of_list)}" if of_list else f" by {', '.join(keys)}" if keys else ""


def _plain(meaning: str) -> str:
    """Remove references to internal constants from a description."""
    return re.sub(r"\s*\(?`kinds\.[A-Z_]+`\)?", "", meaning) or "its kind; see Enumerated values"


def _default(field: FieldInfo) -> str:
    """Format a key's default."""
    if field.is_required():
        return "**required**"
    value = field.get_default(call_default_factory=True)
    if value is None or value == {} or value == [] or isinstance(value, BaseModel):
        return ""
    if isinstance(value, bool):
        return f"`{str(value).lower()}`"
    return f"`{value:g}`" if isinstance(value, float) else f"`{value}`"


def _cell(text: str) -> str:
    """Escape text for a table cell."""
    return " ".join(text.split()).replace("|", "\\|")


def _first_sentence(model: type[BaseModel]) -> str:
    """Return a model's docstring on one line."""
    return " ".join((model.__doc__ or "").split())


def _language() -> Iterator[str]:
    """Functions of conditions."""
    yield "## Conditions and expressions\n"
    yield "Numbers, `+ - * /`, comparisons (`< <= > >= == !=`, also in chains), `and`, `or`, `not`, brackets, `true`, `false`."
    yield "`4 if flag(provoked) else 1` chooses between two numbers.\n"
    yield "| Syntax | Result | Meaning |\n| --- | --- | --- |"
    for name in FUNCTIONS:
        operations = [operation for _, operation in FUNCTIONS[name]]
        meaning = "; ".join(dict.fromkeys(operation.meaning for operation in operations))
        yield f"| `{signature(name)}` | {type_name(operations[0].gives)} | {_cell(meaning)} |"
    for word, number in WORDS.items():
        yield f"| `{word}` | {type_name(OPCODES[number].gives)} | {_cell(OPCODES[number].meaning)} |"
    yield "\nQuantifiers range over states or organisations. In the second argument, `it` is the current item; in a nested"
    yield "quantifier, `outer` is the item of the enclosing one.\n\n| Syntax | Result |\n| --- | --- |"
    for name, sort in QUANTIFIERS.items():
        yield f"| `{QUANTIFIER_SIGNATURES[name]}` | {type_name(sort)} |"
    for name in OF_TWO:
        yield f"| `{name}(number, number)` | {A_NUMBER} |"
    ways = ", ".join(f"`{word}({sort})`" for word, sort in OVER.items())
    yield f"\nThe first argument is one of `states`, `organisations`, {ways}; `count(members(CSTO))` needs no second argument.\n"
    yield "`fact(ID)` stands for the condition of one of the scenario's `facts`.\n"
    named = ", ".join(f"an {sort}" if sort[0] in "aeiou" else f"a {sort}" for sort, values in NAMED_VALUES.items() if values)
    yield f"Quote these values: {named}, a date (`'2010-06-11'`) and an option of `chosen(event)`.\n"


def _effects() -> Iterator[str]:
    """Every effect in a row: an example, what it does, and its keys."""
    yield "## Effects\n"
    yield "An effect is a one-key mapping in an event's `do:` list. Keys in **bold** are required.\n"
    yield "| Example | Purpose | Keys |\n| --- | --- | --- |"
    for body in EFFECTS:
        yield f"| `{_cell(body.example)}` | {_cell(_first_sentence(body))} | {_cell(_keys_of(body))} |"
    yield ""


def _keys_of(body: type[EffectBody]) -> str:
    """List an effect's keys on one line."""
    if body.key == "crisis":
        return "those of a [crisis](#crisis)"
    if body.key == "set":
        return "the quantities of `shift`, `flag`, **`to`**"
    quantities = [key for key in fields_of(body) if key in FUNCTIONS] if body.key == "shift" else []
    told = [f"one quantity, named as in conditions: {', '.join(f'`{key}`' for key in quantities)}"] if quantities else []
    told += [_key(body, key, field) for key, field in fields_of(body).items() if key not in quantities]
    return "; ".join(told)


def _key(model: type[BaseModel], key: str, field: FieldInfo) -> str:
    """Describe a key briefly: its type (unless an id or a text), default and meaning."""
    meaning = _plain(meaning_of(model, key))
    name = f"**`{key}`**" if field.is_required() else f"`{key}`"
    value, default = _value(field), "" if field.is_required() else _default(field)
    kind = ", ".join(part for part in ("" if value in ("an id", "a text") else value, default and f"default {default}") if part)
    return f"{name}{f' ({kind})' if kind else ''}{'' if meaning in SELF_EVIDENT else f': {meaning}'}"


def _vocabulary() -> Iterator[str]:
    """Yield the enumerated values."""
    yield "## Enumerated values\n\n| Type | Values |\n| --- | --- |"
    for title, words in VOCABULARY:
        yield f"| {title} | {', '.join(f'`{word}`' for word in words)} |"
    yield ""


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
        "borders; a scenario can [bring its own](../how-to/make-a-mod.md#borders).\n"
    )
    listed = sorted(zip(held.pieces, held.names, strict=True), key=lambda one: (len(one[0]) > len("KGZ"), one[0]))
    yield "; ".join(f"`{piece}` {name}" for piece, name in listed) + ".\n"


def _diagnostics() -> Iterator[str]:
    """Yield the diagnostic codes by stage."""
    for layer in LAYERS:
        yield f"## {layer.capitalize()}\n\n| Code | Meaning | Fix |\n| --- | --- | --- |"
        for entry in ENTRIES:
            if entry.layer == layer:
                yield f'| <a id="{entry.key}"></a>`{entry.key}` | {_cell(entry.meaning)} | {_cell(entry.remedy)} |'
        yield ""


if __name__ == "__main__":
    print(reference(), end="")
