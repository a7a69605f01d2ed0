"""Name a design in words."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

import yaml

from sim.experiments.formatting.numbers import humanise
from sim.experiments.grid.parts import World
from sim.narration.names import sentence_case
from sim.rules.vocab.number_format import percent

AS_IT_IS, FORWARD, FOURFOLD = "as-is", "forward", "fourfold"
"""Values that only a grid knows: no change, a force in the threatened state, and a force four times as large."""
USUAL_DESIGNS = {"covers": (AS_IT_IS, "all"), "voting": (AS_IT_IS, "ballot"), "force": (AS_IT_IS, "none", FOURFOLD, FORWARD)}
"""The values of each lever when none are given."""


def is_of_treaty(path: str) -> bool:
    """Return whether a path of a scenario belongs to a treaty's terms or its units."""
    first, *rest = path.split(".")
    return first in (*USUAL_DESIGNS, "units") or (first == "organisations" and rest[1:2] == ["charter"])


def changes_in(settings: Mapping[str, str]) -> set[tuple[str, str]]:
    """Return the paths that a design changes, with their values."""
    return {(path, value) for path, value in settings.items() if value != AS_IT_IS}


def design_name(settings: Mapping[str, str], world: World) -> str:
    """Return a name for some values by their paths, such as "Ballot, KSOR based in Tajikistan"."""
    words = [word for path, text in settings.items() if text != AS_IT_IS for word in _words(path, _value(text), world)]
    return sentence_case(", ".join(words) or "as it is")


def _value(text: str) -> Any:
    with suppress(ValueError):
        return float(text)
    with suppress(yaml.YAMLError, ValueError):
        return yaml.safe_load(text)
    return text


def _words(path: str, value: Any, world: World) -> Iterator[str]:
    is_number = isinstance(value, int | float) and not isinstance(value, bool)
    match path, value:
        case _, dict():
            yield from (word for key, part in value.items() for word in _words(f"{path}.{key}", part, world))
        case "voting", _:
            yield f"a majority of {value}" if str(value)[:1].isdigit() else str(value).lower()
        case "covers", _:
            cases = " and ".join(map(str, value)) if isinstance(value, list) else str(value)
            yield "all cases covered" if cases == "all" else f"cover for {cases}"
        case "force" | "force.men", 0 | "none":
            yield f"no {world.force.removeprefix('the ')}"
        case "force" | "force.men", _ if is_number:
            yield f"{value:,.0f} men"
        case "force", _ if value in (FOURFOLD, FORWARD):
            yield "four times the force" if value == FOURFOLD else f"based in {world.states.get(world.target, 'the target')}"
        case "force.readiness", _ if is_number:
            yield f"{percent(value)} ready"
        case "force.station", _:
            yield "based at home" if value == "home" else f"based in {world.states.get(str(value), value)}"
        case _:
            shown = f"{value:,.10g}" if is_number else ", ".join(map(str, value)) if isinstance(value, list) else str(value)
            yield f"{humanise(' '.join(path.split('.')[-2:]))} {world.states.get(shown, shown)}"
