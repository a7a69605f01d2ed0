"""Cut the examples of the format reference out of three scenarios, which together use every kind of mapping."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel

from sim.scenario.models.introspection import SCENARIO, Shape
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.renamed_keys import ROOT
from sim.scenario.reader.strict_yaml import read_text

EXAMPLE = Path(__file__).parents[1] / "reference" / "reference_example.yaml"
EXAMPLES = (EXAMPLE, *(EXAMPLE.with_name(f"reference_example_{kind}.yaml") for kind in ("appeals", "campaign")))


def cut_examples() -> dict[str, str]:
    """Return the first use of each model as YAML, under the keys that lead to it, by the model's name."""
    examples = {ROOT: EXAMPLE.read_text(encoding="utf-8").split("\n\n")[1]}  # the keys between the comment and the states
    for file in EXAMPLES:
        text = file.read_text(encoding="utf-8")
        root = yaml.compose(text, yaml.BaseLoader)
        for name, path in _find_models(read_text(text, file.name).data, SCENARIO, ()):
            if name not in examples:
                examples[name] = _cut(text.splitlines(), root, path)
    return examples


def _find_models(data: Any, shape: Shape, path: KeyPath) -> Iterator[tuple[str, KeyPath]]:
    """Yield the model's name and the path of each mapping that has a model."""
    for way in shape.alternatives() if isinstance(data, dict) and data else ():
        if isinstance(way.annotation, type) and issubclass(way.annotation, BaseModel) and data.keys() <= set(way.key_names()):
            yield way.annotation.__name__, path
    for key, value in data.items() if isinstance(data, dict) else enumerate(data) if isinstance(data, list) else ():
        if (child := shape.child(key)) is not None:
            yield from _find_models(value, child, (*path, key))


def _cut(lines: list[str], node: yaml.Node, path: KeyPath) -> str:
    """Return the lines of the value at a path, after the first line of everything that encloses it."""
    numbers = set()
    for part in path:
        start, node = (
            (node.value[part],) * 2 if isinstance(part, int) else next(one for one in node.value if one[0].value == part)
        )
        numbers.add(start.start_mark.line)
    last = node
    while isinstance(last, yaml.CollectionNode) and not last.flow_style:  # a block ends only where the next one begins
        last = last.value[-1][1] if isinstance(last, yaml.MappingNode) else last.value[-1]
    numbers.update(range(node.start_mark.line, last.end_mark.line + 1))
    cut = "\n".join(lines[number] for number in sorted(numbers))
    return re.sub(r"^( *)- \w+:\n\1  (?=\w)", r"\1- ", cut, flags=re.MULTILINE)  # an item's first key, whose value is cut
