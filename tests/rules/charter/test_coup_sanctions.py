"""A coup comes before the council by itself, where the charter knows of coups: nobody has to ask, and no script to propose."""

import json
from functools import cache

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

SEEDS = range(1, 41)
STATES = {
    name: {"name": name, "capital": {"name": name, "latitude": 0.0, "longitude": 5.0 * place}, "population": 20_000_000,
           "gdp": 100_000_000_000, "democracy": 0.5, "stability": 0.5, "readiness": 0.3, "active_military": 50_000}
    for place, name in enumerate(("NGA", "MLI", "GIN", "GHA"))
}  # fmt: skip


@cache
def answers(case: str = "suspension", kind: str = "coup", target: str = "MLI") -> list[tuple[int, bool]]:
    """What the alliance granted, and whether the state lost its seat, in many lives after a coup (or worse) in a member."""
    world = {
        "format": 2, "id": "coups", "title": "coups", "span": {"from": "2010-01-01", "to": "2010-04-30"}, "focus": "PACT",
        "states": STATES,
        "organisations": {"PACT": {
            "name": "Pact", "kind": "alliance", "leading": "NGA", "chair": "NGA", "members": {name: {} for name in STATES},
            "charter": {
                "ladder": ["consultation", "statement", "mission", "aid", "suspension"], "needs": "request",
                "in_case_of": {"attack": "aid", "otherwise": "aid"} | ({kind: case} if case else {}),
            },
        }},
        "events": {"it": {"at": "2010-02-01", "crisis": {"kind": kind, "target": target, "intensity": 0.3, "clarity": 0.9}}},
    }  # fmt: skip
    start, found = build(load_text(json.dumps(world), "coups")), []
    for seed in SEEDS:
        run = Run(start, seed)
        run.finish()
        assert run.fault is None
        seat = run.space.world.seats["status"][0, start.names.state(target)]
        found.append((int(run.space.world.events["granted"][0]), int(seat) == kinds.SUSPENDED))
    return found


def share(found: list[tuple[int, bool]]) -> float:
    """The part of lives in which the state was suspended."""
    return sum(suspended for _, suspended in found) / len(found)


def test_members_suspend_a_junta_in_most_lives_and_not_in_all():
    assert 0.5 < share(answers()) < 0.95
    granted = [one for one, suspended in answers() if suspended]
    assert granted.count(kinds.MISSION) > 0.9 * len(granted), "more than words, less than help; a few ask for it themselves"


def test_a_government_that_kills_its_people_is_no_other_case():
    assert share(answers(kind="atrocities")) > 0.5


def test_what_the_charter_does_not_know_is_nobodys_affair():
    assert answers(case="") == [(0, False)] * len(SEEDS)


def test_who_leads_is_seldom_brought_before_its_own_council():
    assert share(answers(target="NGA")) < share(answers()) - 0.2
