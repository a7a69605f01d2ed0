"""The format reference: complete, linked, in the current words, and with examples that load."""

import re
from functools import cache

from docs.generator.reference_examples import EXAMPLE, EXAMPLES
from docs.generator.reference_types import heading_of
from docs.generator.scenario_reference import format_reference
from sim.authoring.checks.check import report
from sim.authoring.field_descriptions import models
from sim.scenario.models.effects import EFFECTS
from sim.scenario.models.rungs import WRITTEN
from sim.scenario.reader.cache import read
from sim.scenario.reader.renamed_keys import KINDS, REUSED
from sim.scenario.reader.strict_yaml import read_text

page = cache(format_reference)
NOT_FOR_AUTHORS = {"Past", "Reference", "Balance", "Recorded change", "Levels"}


def sections() -> dict[str, str]:
    return dict(re.findall(r"^### ([^\n]+)\n(.*?)(?=^##)", page(), re.MULTILINE | re.DOTALL))


def is_excerpt(part, whole) -> bool:
    if isinstance(part, dict):
        return all(key in whole and is_excerpt(value, whole[key]) for key, value in part.items())
    return all(any(is_excerpt(item, one) for one in whole) for item in part) if isinstance(part, list) else part == whole


def test_the_example_passes_check():
    assert [one.render() for file in EXAMPLES for one in report(file).findings] == []


def test_every_mapping_has_a_section_with_an_excerpt_of_the_example():
    assert sections().keys() == {heading_of(model.__name__) for model in models() if model not in EFFECTS} - NOT_FOR_AUTHORS
    wholes = [read(file).data for file in EXAMPLES]
    for heading, text in sections().items():
        block = re.search(r"```yaml\n(.*?)```", text, re.DOTALL)
        assert block, f"use {heading} in {EXAMPLE.name}"
        assert any(is_excerpt(read_text(block[1], "a.yaml").data, whole) for whole in wholes), heading
        assert max(map(len, block[1].splitlines())) <= 100, heading


def test_every_link_leads_to_one_heading():
    anchors = [heading.lower().replace(" ", "-") for heading in re.findall("^##+ (.*)", page(), re.MULTILINE)]
    assert len(set(anchors)) == len(anchors)
    assert set(re.findall(r"\]\(#(.*?)\)", page())) == set(anchors) - {"contents"}


def test_every_key_has_a_type_and_a_meaning():
    for text in sections().values():
        for key, kind, meaning in re.findall(r"^\| `(\w+)` \| (.*?) \| .*? \| (.*) \|$", text, re.MULTILINE):
            assert kind and "any value" not in kind and meaning, key
    assert "| `short` | text or text by year or date |" in sections()["Organisation"]


def test_old_words_are_not_in_the_reference():
    current = sections()
    for word in (*WRITTEN, "drawn_to", "instrument", "`requires`", "`aims`"):
        assert word not in page(), word
    for name, kind in KINDS.items():
        for old in kind.renamed:
            assert (name, old) == REUSED or f"\n| `{old}` |" not in current.get(heading_of(name), "")
