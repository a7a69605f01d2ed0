"""Derive from the schema where data holds texts: `of` is a text in one effect, and a state in a card's speaker."""

from functools import cache
from typing import Any, get_args, get_origin

from pydantic import BaseModel

from sim.scenario.models.common import Language, Moment
from sim.scenario.models.introspection import SCENARIO, Shape, fields_of
from sim.scenario.models.short_text import MaxLength
from sim.scenario.reader.text_places import ANY_KEY, NO_TEXTS, TextLayout


def derive_scenario_layout() -> TextLayout:
    """Return the layout of a scenario. The schema leaves templates and follow-ups untyped; they are laid out like events."""
    _, _, sections = _layout_of(SCENARIO)
    _, _, event = sections["events"][2][ANY_KEY]
    events = (False, None, {ANY_KEY: (False, None, event | {"then": sections["events"]})})
    return False, None, sections | {"events": events, "templates": events}


def derive_layout(annotation: Any) -> TextLayout:
    """Return the layout of a type, such as `dict[str, CardEntry]`."""
    return _layout_of(Shape(annotation))


def _layout_of(shape: Shape) -> TextLayout:
    is_text, limit, children = False, None, dict[str, TextLayout]()
    for way in shape.alternatives():
        origin, arguments = get_origin(way.annotation), get_args(way.annotation)
        if origin is dict and arguments == (Language, str):
            is_text, limit = True, next((mark.translated for mark in way.metadata if isinstance(mark, MaxLength)), None)
        elif origin in (dict, list) and (items := _layout_of(Shape(arguments[-1]))) != NO_TEXTS:
            children[ANY_KEY] = items
            is_text |= items[0] and arguments[0] is Moment  # a name by date may also be written as one text
        elif origin is None and isinstance(way.annotation, type) and issubclass(way.annotation, BaseModel):
            children |= _fields_with_texts(way.annotation)
    return is_text, limit, children


@cache
def _fields_with_texts(model: type[BaseModel]) -> dict[str, TextLayout]:
    layouts = {key: _layout_of(Shape(field.annotation, tuple(field.metadata))) for key, field in fields_of(model).items()}
    return {key: layout for key, layout in layouts.items() if layout != NO_TEXTS}
