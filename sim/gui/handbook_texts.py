"""The English texts of the handbook, which the catalogues translate under the contexts "law" and "glossary"."""

import re
from functools import cache

import yaml

from sim.rules.charter.articles import Article, text_of
from sim.utils.asset_paths import asset

PARAGRAPH_BREAK = re.compile(r"\n\s*\n|\n\s*(?=(?:\d+|PK|RR)\.\d+ )")
"""An empty line, or the beginning of a clause such as 4.1 or PK.1."""


@cache
def read_paragraphs(article: Article) -> tuple[str, ...]:
    """Return the paragraphs and clauses of an article, from the charter's source code."""
    return tuple(" ".join(part.split()) for part in PARAGRAPH_BREAK.split(text_of(article).strip()))


@cache
def read_glossary() -> dict[str, str]:
    """Return the definition of each term, with its placeholders unfilled."""
    return yaml.load(asset("texts", "words.yaml").read_text(encoding="utf-8"), yaml.CSafeLoader)
