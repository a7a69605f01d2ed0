"""Fill in the chronicle's templates, which adapt to what is known.

`{whom|nobody}` gives a default for a missing value, and a part in `[brackets]` is omitted if one of its values is missing. The
catalogue holds each resulting sentence as an ordinary message, and each default as another.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import product
from typing import NamedTuple

from sim.utils.language.translation import translate

CONTEXT, DEFAULT_CONTEXT = "chronicle", "missing value"
"""The contexts of the sentences and of the defaults."""
FIELD = re.compile(r"\{(\w+)(?:\|([^{}]*))?")
UNKNOWN = {
    "who": "a state", "whom": "a state", "organisation": "the organisation", "treaty": "the treaty", "detail": "something",
    "crisis": "a crisis", "finding": "the crisis is a graver case",
}  # fmt: skip
"""The default of a field for which the template gives none."""


class TemplateSegment(NamedTuple):
    """A stretch of a template, as it appears in the catalogue, with the default of each of its fields."""

    text: str
    defaults: dict[str, str]
    is_optional: bool


@cache
def split_template(template: str) -> tuple[TemplateSegment, ...]:
    """Split a template at its square brackets."""
    return tuple(
        TemplateSegment(
            FIELD.sub(r"{\1", text),
            {name: default or UNKNOWN.get(name, "") for name, default in FIELD.findall(text)},
            index % 2 == 1,
        )
        for index, text in enumerate(re.split(r"[\[\]]", template))
        if text
    )


def fill_template(templates: Iterable[str], language: str, read_field: Callable[[str], object]) -> str:
    """Fill in the first template whose required fields are all known, or else the last. `read_field` gives "" for the unknown."""
    shown: list[TemplateSegment] = []
    values: dict[str, object] = {}
    for segments in map(split_template, templates):
        values = {name: read_field(name) for segment in segments for name in segment.defaults}
        shown = [one for one in segments if not one.is_optional or all(values[name] != "" for name in one.defaults)]
        if all(values[name] != "" for segment in shown for name in segment.defaults):
            break
    if not shown:
        return ""
    for name, default in (item for segment in shown for item in segment.defaults.items() if values[item[0]] == ""):
        values[name] = translate(default, language, context=DEFAULT_CONTEXT)
    return translate("".join(segment.text for segment in shown), language, context=CONTEXT, **values)


def list_template_messages(template: str) -> Iterator[tuple[str, str]]:
    """Yield the context and id of each message that a template needs in the catalogue."""
    segments = split_template(template)
    for texts in product(*((one.text, "") if one.is_optional else (one.text,) for one in segments)):
        if not FIELD.fullmatch("".join(texts).removesuffix("}")):  # a lone field has nothing to translate
            yield CONTEXT, "".join(texts)
    yield from ((DEFAULT_CONTEXT, default) for one in segments for default in one.defaults.values() if not default.isdecimal())
