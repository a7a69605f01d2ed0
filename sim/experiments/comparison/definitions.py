"""What a question, a measure or an ending asks, apart from its words for readers. Only equal definitions are compared."""

import re
from collections.abc import Iterator

from pydantic import BaseModel

from sim.scenario.merging.questions import words_in
from sim.scenario.models.objectives import END
from sim.scenario.models.schema import Scenario

FOR_READERS = {"title", "unit", "definition"}


def definition_of(entry: BaseModel, scenario: Scenario, keys: set[str] | None = None) -> str:
    """Return an entry, or its `keys`, with the facts, groups and endings that it names, regardless of spaces and quotes."""
    values = entry.model_dump(mode="json", include=keys, exclude=FOR_READERS, exclude_defaults=True)
    texts = [f"{key}: {value}" for key, value in values.items() if value != END]
    for text in texts:  # the list grows, because a fact may name another
        texts += [one for one in _named_in(text, scenario) if one not in texts]
    return " ".join(re.findall(r"[\w.]+|[^\s'\"]", "; ".join(texts)))


def _named_in(text: str, scenario: Scenario) -> Iterator[str]:
    words = words_in(text)
    yield from (f"{name}: {states}" for name, states in scenario.groups.items() if name in words)
    if "fact" in words:
        yield from (f"{name}: {fact.condition}" for name, fact in scenario.facts.items() if name in words)
    if "ending" in words:  # the first that matches applies, so each depends on the others
        yield from (f"{name}: {ending.condition}" for name, ending in scenario.endings.items())
