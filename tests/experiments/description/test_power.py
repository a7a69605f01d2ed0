"""Voting power against published values: the Security Council of the United Nations, and the Council of the EEC of 1958."""

from functools import cache
from itertools import combinations

import numpy as np
import pytest
import yaml

from sim.experiments.description import power
from sim.experiments.description.power import councils
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.scenario.models.charters import Vote

BIG, ELECTED = ["USA", "RUS", "CHN", "GBR", "FRA"], [f"E{number:02}" for number in range(10)]


@cache
def start_with(states: tuple[str, ...], great: tuple[str, ...], votes: str, weights: tuple[int, ...]):
    """A council whose members vote by a rule."""
    place = {"population": 10_000_000, "gdp": 10**10, "active_military": 10_000}
    world = {
        "format": 2,
        "id": "council",
        "title": {"en": "A council"},
        "span": {"from": "2000-01-01", "to": "2000-12-31"},
        "focus": "BODY",
        "states": {
            state: {
                "name": {"en": f"State {state}"},
                "capital": {"name": f"Capital of {state}", "latitude": 10.0 + number, "longitude": 20.0 + number},
                "great_power": state in great,
                **place,
            }
            for number, state in enumerate(states)
        },
        "organisations": {
            "BODY": {
                "name": {"en": "The body"},
                "kind": "alliance",
                "members": {state: {"weight": weight} for state, weight in zip(states, weights, strict=True)},
                "charter": {"votes": {"default": yaml.load(votes, yaml.CSafeLoader)}},
            }
        },
    }
    return build(load_text(yaml.dump(world, sort_keys=False, Dumper=yaml.CSafeDumper)))


def powers(start):
    """Every member's, in the votes on statements."""
    return {one.state: one for found in councils(start, "BODY") if "statement" in found.matters for one in found.members}


def security_council():
    """Nine of fifteen, and no permanent member against."""
    states = (*BIG, *ELECTED)
    return start_with(states, tuple(BIG), "{rule: 3/5, veto: great_powers}", (1,) * 15)


def test_security_council():
    """Shapley and Shubik (1954) for today's fifteen: 19.63 and 0.19 %; Banzhaf 16.69 and 1.65 %."""
    found = powers(security_council())
    assert found["FRA"].shapley == pytest.approx(421 / 2145) and found["E03"].shapley == pytest.approx(4 / 2145)
    assert found["FRA"].banzhaf == pytest.approx(0.1669, abs=5e-5) and found["E03"].banzhaf == pytest.approx(0.0165, abs=5e-5)
    assert found["FRA"].blocks and not found["E03"].blocks


def test_luxembourg_never_decided_in_the_council_of_1958():
    """Weights 4, 4, 4, 2, 2, 1 and 12 of 17: the best known case of a vote without power."""
    states = ("DEU", "FRA", "ITA", "BEL", "NLD", "LUX")
    found = powers(start_with(states, (), "{rule: 12/17, weighted: true}", (4, 4, 4, 2, 2, 1)))
    assert [round(found[state].shapley, 4) for state in states] == [0.2333, 0.2333, 0.2333, 0.15, 0.15, 0.0]
    assert [round(found[state].banzhaf, 4) for state in states] == [0.2381, 0.2381, 0.2381, 0.1429, 0.1429, 0.0]


def test_under_consensus_all_are_alike():
    states = ("DEU", "FRA", "ITA", "BEL")
    found = powers(start_with(states, (), "consensus", (4, 3, 2, 1)))
    assert all(one.shapley == one.banzhaf == pytest.approx(0.25) and one.blocks for one in found.values())


def test_drawn_coalitions_come_close_to_all(monkeypatch):
    whole = powers(security_council())
    monkeypatch.setattr(power, "EXACT", 5)
    for state, one in powers(security_council()).items():
        assert one.shapley == pytest.approx(whole[state].shapley, abs=0.01)
        assert one.banzhaf == pytest.approx(whole[state].banzhaf, abs=0.02)


VOTING_KEYS = {
    "rule": ["{rule: silence}", "{rule: unanimity}", "{rule: majority}", "{rule: 3/4}", "{rule: leader}"],
    "by": ["{rule: majority, by: board}"],
    "quorum": ["{rule: majority, quorum: 1.0}"],
    "weighted": ["{rule: 2/3, weighted: true}"],
    "without": ["{without: aggressor}"],
    "veto": ["{rule: majority, veto: [COS]}", "{rule: majority, veto: great_powers}"],
    "binds": ["{binds: willing}", "{rule: 3/4, binds: willing}"],
    "against": ["{rule: 3/4, against: [absent, abstaining]}"],
}
CHARTERS = [f"votes.use_of_force={vote}" for votes in VOTING_KEYS.values() for vote in votes] + ["dissent=1", "dissent=2"]


def test_every_voting_key_is_tried():
    assert VOTING_KEYS.keys() == Vote.model_fields.keys()


@pytest.mark.extended(but=["dissent=1"])
@pytest.mark.parametrize("charter", CHARTERS)
def test_the_power_is_that_in_a_real_vote_on_troops(charter):
    """Every coalition votes on Costerra's earthquake, and Banzhaf's index is counted from the council's rulings."""
    seats = "organisations.COMPACT.members"
    changes = [f"organisations.COMPACT.charter.{charter}", f"{seats}.DUN.status=member", f"{seats}.VAL.weight=3"]
    start = build(load("tutorial", [*changes, "organisations.COMPACT.charter.organs={board: {seats: 3}}"]))
    powers = {one.state: one for one in power.voting_power(start, "COMPACT", kinds.USE_OF_FORCE)}
    run = next(run for seed in range(1, 50) if reaches_a_vote_on_troops(run := Run(start, seed)))
    morning, rows = run.space.buffer.copy(), run.space.world.decisions

    def is_carried(coalition):
        run.space.take(morning)
        for row in np.flatnonzero((rows["serial"] > 0) & (rows["kind"] == kinds.VOTE)):
            rows["option"][row] = kinds.YES if start.names.states[rows["state"][row]] in coalition else kinds.NO
        (ruling,) = (one for part in run.live(run.day + 1) for one, _ in part.rulings if one.yes + one.no)
        return ruling.verdict in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)

    everybody = frozenset(("BRE", "VAL", "COS", "DUN"))
    carried = {frozenset(one): is_carried(one) for size in range(5) for one in combinations(everybody, size)}
    swings = {state: sum(carried[one] and not carried[one - {state}] for one in carried) for state in everybody}
    assert {state: one.banzhaf for state, one in powers.items()} == pytest.approx(
        {state: count / sum(swings.values()) for state, count in swings.items() if count or state in powers}
    )
    assert all(one.blocks != carried[everybody - {state}] for state, one in powers.items())


def reaches_a_vote_on_troops(run):
    """Advance to the morning of a run's first vote on troops, and return whether it has one in its first months."""
    motions = run.space.world.proposals
    for _ in range(60):
        is_due = (motions["serial"] > 0) & (motions["deadline"] == run.day) & (motions["stage"] == kinds.PROPOSAL_OPEN)
        if (motions["matter"][is_due] == kinds.USE_OF_FORCE).any():
            return True
        [*run.live(run.day + 1)]
    return False
