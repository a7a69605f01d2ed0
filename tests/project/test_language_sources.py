"""Python knows only English. Every other language is data."""

import ast
import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.extended

SOURCES = sorted((Path(__file__).parents[2] / "sim").rglob("*.py"))
CODE = re.compile(r"[a-z]{2}")
QUOTED_CODE = re.compile(r"""["'][a-z]{2}["']""")


def find_language_branches(source):
    """Return the comparisons of a language with a literal code, and the tables that are keyed by a translation's code."""
    found = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Compare):
            sides = [node.left, *node.comparators]
            literals = [one for side in sides for one in getattr(side, "elts", [side]) if isinstance(one, ast.Constant)]
            has_code = any(CODE.fullmatch(str(one.value)) and isinstance(one.value, str) for one in literals)
            if has_code and any(re.search(r"(?<!by_)language(?!s)", ast.unparse(side)) for side in sides):
                found.append(ast.unparse(node))
        elif isinstance(node, ast.Dict) and any(getattr(key, "value", None) == "ru" for key in node.keys):
            found.append(ast.unparse(node))
    return found


@pytest.mark.parametrize(
    "source", ['self.language == "ru"', '"en" != chosen["language"]', 'language in ("de", "fr")', '{"en": "Yes", "ru": "Da"}']
)
def test_a_branch_on_the_language_is_noticed(source):
    assert len(find_language_branches(source)) == 1


def test_the_sources_have_no_cyrillic_and_no_branch_on_the_language():
    found = []
    for path in SOURCES:
        source = path.read_text(encoding="utf-8")
        found += [(path.name, word) for word in re.findall("[\u0400-\u04ff]+", source)]
        if QUOTED_CODE.search(source) and ("language" in source or '"ru"' in source):
            found += [(path.name, branch) for branch in find_language_branches(source)]
    assert len(SOURCES) > 600 and found == []
