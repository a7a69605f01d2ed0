"""The digest of the rules is the same on every Python and with any line ends. `.ci/run` also runs this on a newer Python."""

import ast
import json

import pytest

from sim.rules.compiler import sources
from sim.utils.cache_dirs import read_checksummed


@pytest.fixture
def uncached(tmp_path, monkeypatch):
    """Return a function that computes both digests, with an empty cache and without the shipped program's help."""
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    monkeypatch.setattr(sources, "SHIPPED", tmp_path / "none.program")
    monkeypatch.setattr(sources, "source_bytes_digest", sources.source_bytes_digest.__wrapped__)
    return lambda: (sources.source_bytes_digest(), sources.rules_digest.__wrapped__())


@pytest.fixture
def rule_file(tmp_path, monkeypatch):
    """Return the path of a file that stands for all the sources."""
    monkeypatch.setattr(sources, "PACKAGE", tmp_path)
    monkeypatch.setattr(sources, "rule_sources", lambda: [tmp_path / "a.py"])
    return tmp_path / "a.py"


def test_line_ends_change_no_digest(uncached, rule_file):
    rule_file.write_bytes(b"import math\nX = 1\n")
    expected = uncached()
    rule_file.write_bytes(b"import math\r\nX = 1\r\n")
    assert uncached() == expected


def test_copies_that_cannot_be_imported_are_no_sources(tmp_path, monkeypatch):
    monkeypatch.setattr(sources, "PACKAGE", tmp_path)
    for name in ("vote.py", "._vote.py", "vote (1).py", ".ipynb_checkpoints/vote-checkpoint.py", ".old/vote.py"):
        (tmp_path / "rules" / "judgement" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "rules" / "judgement" / name).touch()
    assert [path for path in sources.rule_sources() if path.exists()] == [tmp_path / "rules" / "judgement" / "vote.py"]


@pytest.mark.parametrize("default", [0, False, None, []])
def test_a_new_field_counts_only_when_it_is_set(default):
    statement = ast.parse("import math").body[0]
    expected = [*sources.said(statement)]
    statement._fields, statement.new_field = (*statement._fields, "new_field"), default
    assert [*sources.said(statement)] == expected
    statement.new_field = 1
    assert [*sources.said(statement)] != expected


def test_constants_that_equal_zero_are_told_apart():
    assert len({tuple(sources.said(ast.parse(f"X = {zero}"))) for zero in ("0", "0.0", "False", "None")}) == 4


def test_a_digest_cached_by_another_python_is_not_used(uncached, rule_file, monkeypatch):
    rule_file.write_bytes(b"X = 1\n")
    with monkeypatch.context() as other_python:
        other_python.setattr(sources.sys, "version", "3.99.0")
        other_python.setattr(sources, "said", lambda node: ["another tree"])
        wrong = uncached()
    assert uncached() != wrong


@pytest.mark.extended
def test_this_python_derives_the_digest_of_the_shipped_program(request):
    shipped = json.loads(read_checksummed(sources.SHIPPED).partition(b"\n")[0])
    letters, rules = request.getfixturevalue("uncached")()
    if letters != shipped["letters"] and rules != shipped["rules"]:
        pytest.skip("the rules were edited since the program was shipped")
    assert rules == shipped["rules"]
