"""Warn of valid YAML that probably means something else: a text cut at ` #1`, or forty thousand written as `40.000`.

The reader notes each such value without knowing what is expected there. This module asks the schema, so that a comment after an
id and a latitude of `41.300` get no warning.
"""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from sim.rules.world.parameters import PARAMETERS
from sim.scenario.errors import Diagnostic, SourceLocation, quote
from sim.scenario.models.introspection import SCENARIO, Shape
from sim.scenario.models.translations import find_texts
from sim.scenario.reader.document import Document, Doubt, KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.renamed_keys import follow_path

COUNTS = frozenset(("population", "gdp", "active_military", "personnel", "men", "holders", "inhabitants", "troops", "carries"))
"""Keys in persons or plain USD, where three decimals make no sense."""
AMOUNTS = frozenset(
    {"money", "treasury", "balance", "revenue", "spending", "pay", "deduction"}
    | {"contribution", "contributions", "transfer", "transfers"}
    | {"amount", "capacity", "use", "delivers", "stock", "stock_use", "stock_capacity"}
)
"""Keys in million USD or in a stock's unit, where they can. Only a needless last zero, as in `1.500`, is suspect there."""
PLAIN_TEXTS = frozenset(("source", "note", "unit", "articles", "wording"))
"""Keys whose texts are never translated, which the schema does not tell from ids and expressions."""
_COMMENT_OPENING = re.compile(
    r"#(?:(?:todo|fixme|xxx|note|nb)\b|\w+:|(?:the|an?|our|this|see|was|from|not?|in|as|or|cf\.?) )", re.I
)
_TAG = re.compile(r"#(?:\d|[^\W\d]\w*[.!?]?$)")
"""Matches a number, or a single word that ends the line."""
_SENTENCE_ENDS = (".", "!", "?", "…")


def find_misread_values(written: MergedSource, sources: Iterable[MergedSource]) -> list[Diagnostic]:
    """Return the warnings about the files and overrides of `sources`. `written` is the scenario that they are merged into."""
    documents = {id(document): (document, root) for source in sources for document, root in source.origins.values()}
    warnings = []
    for document, root in documents.values():
        for doubt in document.doubts:
            paths = list(_destinations(written, follow_path((*root, *doubt.path))[0]))
            if doubt.comment:
                if any(_is_text(path) and _continues_text(doubt, path) for path in paths):
                    warnings.append(_cut_text(document, doubt))
            elif any(_means_thousands(written, path, doubt.text) for path in paths):
                warnings.append(_dotted_number(document, doubt))
    return warnings


def _destinations(written: MergedSource, path: KeyPath) -> Iterator[KeyPath]:
    """Yield the path of a value, or for the value of a template's placeholder, the paths at which the template uses it."""
    if len(path) != 4 or (path[0], path[2]) != ("events", "with"):
        yield path
        return
    template = ("templates", str(written.value((*path[:2], "like"))))
    waiting = [template, path[:2]]
    while waiting:
        here = waiting.pop()
        value = written.value(here)
        if isinstance(value, dict | list):
            waiting += [(*here, key) for key in (value if isinstance(value, dict) else range(len(value))) if key != "with"]
        elif isinstance(value, str) and (value == path[-1] or f"{{{path[-1]}}}" in value):
            yield here


def _is_text(path: KeyPath) -> bool:
    """Return whether the schema expects words for people at a path."""
    data: Any = ""
    for part in reversed(path):
        data = {part: data}
    return bool(find_texts(data)) or not PLAIN_TEXTS.isdisjoint(_fields(path))


def _continues_text(doubt: Doubt, path: KeyPath) -> bool:
    """Return whether a comment without a space after its `#` reads as the rest of the text before it."""
    if _COMMENT_OPENING.match(doubt.comment):
        return False
    word = doubt.comment.split()[0]
    is_camel_case = any(letter.isupper() for letter in word[2:]) and not word.isupper()
    is_complete = "name" in path or doubt.text.endswith(_SENTENCE_ENDS)
    return bool(_TAG.match(doubt.comment)) or is_camel_case or not is_complete


def _means_thousands(written: MergedSource, path: KeyPath, number: str) -> bool:
    """Return whether a number with three decimals stands where its dot probably separates thousands."""
    fields = [field for field in _fields(path) if field not in ("value", "range")]
    if fields[-2:] in (["shift", "by"], ["set", "to"]):  # the quantity is another key of the effect
        effect = written.value(path[:-1])
        keys = set(effect) if isinstance(effect, dict) else set()
    else:
        keys = set(fields[-1:])
    if fields == ["parameters"]:
        is_amount = any(path[1:2] == (entry.name,) and entry.high >= int(number.replace(".", "")) for entry in PARAMETERS)
    else:
        is_amount = bool(keys & AMOUNTS)
    return bool(keys & COUNTS) or (is_amount and number.endswith("0"))


def _fields(path: KeyPath) -> list[str]:
    """Return the parts of a path that are keys of the schema, and not ids, dates or indices."""
    if path[:1] in (("templates",), ("events",)):  # the schema leaves templates and follow-ups untyped
        path = ("events", *path[1:2], *path[4 if path[2:3] == ("then",) else 2 :])
    fields = []
    shape: Shape | None = SCENARIO
    for part in path:
        if shape is None:
            break
        if part in shape.key_names():
            fields.append(str(part))
        shape = shape.child(part)
    return fields


def _cut_text(document: Document, doubt: Doubt) -> Diagnostic:
    message = f"a `#` after a space begins a comment, so {quote(doubt.comment)} is not part of the text"
    return _warning(
        document, doubt, "cut-text", message, "put the whole text in quotes; if this is a comment, put a space after the #"
    )


def _dotted_number(document: Document, doubt: Doubt) -> Diagnostic:
    decimal = f"{float(doubt.text):g}"
    message = f"{doubt.text} is read as {decimal}, because a dot is a decimal point and does not separate thousands"
    unambiguous = f"{doubt.text}0" if decimal == doubt.text else decimal
    remedy = f"write {doubt.text.replace('.', '')}; if the small number is meant, write {unambiguous}"
    return _warning(document, doubt, "dotted-thousands", message, remedy)


def _warning(document: Document, doubt: Doubt, code: str, message: str, remedy: str) -> Diagnostic:
    place = SourceLocation(document.place(()).file, doubt.line, doubt.column)
    return Diagnostic("warning", code, place, message, remedy, document.lines[doubt.line - 1])
