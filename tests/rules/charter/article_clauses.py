"""The numbered clauses of an article's text, against which the rules and the law cases are checked."""

import re
from typing import NamedTuple

from sim.rules.charter.articles import Article, text_of

CLAUSE_BEGINS = re.compile(r"^((?:\d+|PK|RR)\.\d+) (.*)$")
NOT_MODELLED = "Not modelled"


class Clause(NamedTuple):
    """One numbered clause of an article."""

    number: str
    text: str
    modelled: bool


def clauses_of(article: Article) -> tuple[Clause, ...]:
    """Return an article's clauses in order. A clause ends at the next clause or at a blank line."""
    found: list[list[str]] = []
    running = False
    for line in text_of(article).splitlines():
        begun = CLAUSE_BEGINS.match(line)
        if begun:
            found.append([begun.group(1), begun.group(2)])
            running = True
        elif running and line.strip():
            found[-1][1] += " " + line.strip()
        else:
            running = False
    return tuple(Clause(number, text, NOT_MODELLED not in text) for number, text in found)
