"""The law of thirteen alliances, clause by clause, as data: each can be written, and each decides as its text says."""

import re
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from small_world import STATES, make

from sim.rules.charter.powers import measure_refusal
from sim.rules.compiler import call
from sim.rules.vocab import kinds, law
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis
from sim.scenario.load import load
from sim.scenario.models.charters import MEASURES, Charter, merged
from sim.scenario.tables.law import law_of

WAYS = {"written", "later", "elsewhere", "always", "out"}
AGAINST = ("coup", "atrocities", "breach")
"""Cases against a government have no crisis of their own yet: their power is asked for itself."""


class Facts(NamedTuple):
    """What makes a crisis the case that it is."""

    kind: int
    aggressor: str | None = None
    external: float = 0.0
    delimited: int = 1
    on_land: int = 1


FACTS = {
    "attack": Facts(kinds.AGGRESSION, "USA"),
    "border": Facts(kinds.AGGRESSION, "USA", delimited=0),
    "quarrel": Facts(kinds.AGGRESSION, "TJK"),
    "meddling": Facts(kinds.UNREST, "USA", 1.0),
    "revolt": Facts(kinds.UNREST),
    "terror": Facts(kinds.TERROR),
    "trafficking": Facts(kinds.TRAFFICKING),
    "disaster": Facts(kinds.DISASTER),
    "pressure": Facts(kinds.PRESSURE, "USA"),
    "abroad": Facts(kinds.AGGRESSION, "USA", on_land=0),
}


@cache
def table() -> dict[str, Any]:
    """The clauses as written."""
    return yaml.load((Path(__file__).parent / "clauses.yaml").read_text(encoding="utf-8"), yaml.CBaseLoader)


def plain(node: Any) -> Any:
    """The words of a fragment as a world's reader has them; a region that is no list here stands for one state."""
    if isinstance(node, dict):
        regions = {"open_to": ["NGA"]} if node.get("open_to", "nobody") not in ("everyone", "nobody") else {}
        return {key: plain(value) for key, value in node.items()} | regions
    if isinstance(node, list):
        return [plain(one) for one in node]
    if node in ("true", "false"):
        return node == "true"
    return int(node) if node.isdigit() else float(node) if re.fullmatch(r"\d+\.\d+", node) else node


def stages(organisation: str) -> dict[int, Charter]:
    """The charter of an organisation at first (year 0) and after each change of its law."""
    clauses = table()["clauses"][organisation]
    written: dict[str, Any] = {}
    for clause in clauses:
        written = merged(written, plain(clause.get("written", {})))
    found = {0: Charter.model_validate(written)}
    for year in sorted({int(year) for clause in clauses for year in clause.get("later", {})}):
        for clause in clauses:
            written = merged(written, plain(clause.get("later", {}).get(str(year), {})))
        found[year] = Charter.model_validate(written)
    return found


def is_lawful(charter: Charter, question: str) -> bool:
    """The answer of the compiled rules to `CASE MEASURE [what has been given]`."""
    case, measure, *given = question.split()
    rows = law_of(charter, load("tutorial").names)
    number = MEASURES.index(measure)
    if case in AGAINST:
        allowed = int(rows.powers["measures"][law.CASES.index(case)])
        return bool(allowed >> number & 1) and int(rows.rungs["rung"][number]) > 0
    small, facts = make(), FACTS[case]
    world = small.world
    world.charters[0], world.procedures[0], world.powers[0], world.rungs[0] = rows.charter[0], *rows[1:]
    aggressor = small.state(facts.aggressor) if facts.aggressor else -1
    slot = call(
        open_crisis, world, facts.kind, small.state("KGZ"), aggressor, 0.7, facts.external, 0.9, facts.on_land, facts.delimited,
        NEVER, 0.1, -1, -1, 7,
    )  # fmt: skip
    crisis = world.crises[slot]
    crisis.organisation = 0
    crisis.appeal = kinds.APPEAL_ASKED if "request" in given else kinds.APPEAL_NOT_ASKED
    crisis.mandated, crisis.host_consents = int("mandate" in given), int("consent" in given)
    reason, function = call(measure_refusal, world, 0, slot, number)
    assert (reason == kinds.NO_REASON) == (function == law.NO_FUNCTION)
    return bool(reason == kinds.NO_REASON)


@pytest.mark.parametrize("organisation", table()["clauses"])
def test_each_clause_is_written_and_decides_as_its_text_says(organisation):
    charters = stages(organisation)
    for clause in table()["clauses"][organisation]:
        assert len(WAYS & set(clause)) == 1, clause["article"]
        assert clause.get("source") in (None, *table()["sources"]), clause["article"]
        since = max((int(year) for year in clause.get("later", {})), default=0)
        for question, expected in clause.get("answers", {}).items():
            assert is_lawful(charters[since], question) == (expected == "true"), f"{clause['article']}: {question}"


def test_the_table_is_whole():
    clauses = [clause for one in table()["clauses"].values() for clause in one]
    assert len(table()["clauses"]) == 13 and len(clauses) == 126
    assert {"KGZ", "TJK", "USA"} <= set(STATES)
