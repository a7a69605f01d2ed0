"""The law is whole: every clause is carried out or marked, every article has its cases, every list its members."""

import ast
import re
from functools import cache

import pytest
from article_clauses import clauses_of
from court import HERE

from sim.rules.charter import articles, enact
from sim.rules.charter.articles import ARTICLES, Article
from sim.rules.charter.charter_20_suspension import TOLD_AS
from sim.rules.vocab import kinds

FOLDER = articles.source_of(ARTICLES[0]).parent
NUMBER = re.compile(r"(?:\d+|PK|RR)\.\d+")


@cache
def claims() -> set[str]:
    """The clauses that the docstrings of rules say they carry out."""
    found = set()
    for path in FOLDER.glob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.FunctionDef) and any(getattr(mark, "id", "") == "rule" for mark in node.decorator_list):
                text = " ".join((ast.get_docstring(node) or "").split())
                for sentence in re.findall(r"[Cc]lauses? ((?:\d|PK|RR)[^:]*?)(?:\. |\.$|$)", text):
                    found.update(NUMBER.findall(sentence))
    return found


@pytest.mark.parametrize("article", ARTICLES, ids=lambda article: article.label)
def test_every_clause_is_carried_out_or_marked(article: Article) -> None:
    clauses = clauses_of(article)
    assert clauses
    left = [clause.number for clause in clauses if clause.modelled and clause.number not in claims()]
    assert left == []


@pytest.mark.parametrize("article", ARTICLES, ids=lambda article: article.label)
def test_a_clause_that_is_marked_says_why(article: Article) -> None:
    for clause in clauses_of(article):
        if not clause.modelled:
            assert re.search(r"Not modelled[a-z ]*: .{10,}", clause.text), clause


def test_rules_claim_only_clauses_that_exist() -> None:
    known = {clause.number for article in ARTICLES for clause in clauses_of(article)}
    assert claims() <= known


@pytest.mark.parametrize("article", ARTICLES, ids=lambda article: article.label)
def test_every_article_has_its_file_its_cases_and_its_source(article: Article) -> None:
    assert articles.source_of(article).is_file()
    assert (HERE / f"article_{article.module}.yaml").is_file()
    assert "Source: " in articles.text_of(article)
    assert article.status in articles.STATUSES


def test_every_file_of_an_article_is_in_the_list() -> None:
    files = {path.stem for path in FOLDER.glob("*.py") if path.name.startswith(("treaty_", "charter_", "agreement_"))}
    assert files == {article.module for article in ARTICLES}


def test_every_case_file_belongs_to_an_article() -> None:
    assert {path.stem for path in HERE.glob("article_*.yaml")} == {f"article_{article.module}" for article in ARTICLES}


def test_no_article_of_the_treaty_or_the_charter_is_left_out() -> None:
    whole = [f"Treaty {number}" for number in range(1, 12)] + [f"Charter {number}" for number in range(1, 30)]
    carried_out = [article.label for article in ARTICLES if "Agreement" not in article.label]
    without = [label for label, _ in articles.WITHOUT_A_FILE]
    assert sorted(carried_out + without) == sorted(whole)
    for _, text in articles.WITHOUT_A_FILE:
        for clause in re.findall(NUMBER, text):
            assert clause in {entry.number for article in ARTICLES for entry in clauses_of(article)}


def test_every_seat_status_has_its_event() -> None:
    # The last status is set only by the end of a state, which has its own event.
    assert kinds.SEAT_STATUSES[len(TOLD_AS) :] == ("ended",)
    assert len(set(TOLD_AS)) == len(TOLD_AS)


def test_the_list_of_phases_is_what_the_day_does() -> None:
    source = ast.parse((FOLDER / "enact.py").read_text(encoding="utf-8"))
    body = next(node for node in source.body if isinstance(node, ast.FunctionDef) and node.name == "enact").body
    calls = [node.value.func.id for node in body if isinstance(node, ast.Expr) and isinstance(node.value, ast.Call)]
    assert calls == [name for name, _ in enact.PHASES]
