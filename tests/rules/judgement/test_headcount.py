"""Heads are counted before the vote: the count is right by every rule, what would fail is not put, and who insists says why."""

import numpy as np
import pytest
from rules.dynamics.dynamics_world import FAR, FOE, FRIEND, LEADER, SMALL, VICTIM
from rules.judgement.test_initiatives import entered, work
from rules.judgement.test_terms import council

from sim.rules.charter.charter_12_decisions import note_bars, verdict_on
from sim.rules.charter.council import decide
from sim.rules.compiler import call
from sim.rules.dynamics import diplomacy
from sim.rules.judgement import headcount, vote
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

MEMBERS = (LEADER, VICTIM, FRIEND, FAR, SMALL)
DRAWS = 400


@pytest.mark.parametrize("rule", range(len(kinds.DECISION_RULES)), ids=kinds.DECISION_RULES)
@pytest.mark.parametrize("mood", [-1.0, 1.0, 3.0])
def test_the_count_before_the_vote_is_what_the_law_will_count(rule, mood):
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    world, generator = small.world, np.random.default_rng(3)
    world.procedures["rule"], world.procedures["majority"], world.procedures["veto"] = rule, 0.5, -1
    world.seats["weight"][0] = 1.0
    for size in ("population", "gdp", "active_military"):
        world.states[size][[*MEMBERS]] = 7.0, 1.0, 3.0, 4.0, 2.0
    utilities = mood + np.array([0.5, 2.0, 0.0, -0.5, -1.0])
    for member, utility in zip(MEMBERS, utilities, strict=True):
        world.votes["utility"][0, member] = utility
    expected = call(headcount.chance_of_adoption, world, small.setting, 0)
    adopted = 0
    for _ in range(DRAWS):
        counts = [0] * len(kinds.CHOICES)
        for member, utility in zip(MEMBERS, utilities, strict=True):
            yes, bearable = call(vote.odds, world, small.setting, 0, member, float(utility))
            choice = call(vote.choice_at, yes, bearable, float(generator.random()))
            world.votes["choice"][0, member] = choice
            counts[choice] += 1
        verdict = call(
            verdict_on, world, small.setting, 0, counts[kinds.YES], counts[kinds.NO], counts[kinds.ABSTAIN], counts[kinds.ABSENT]
        )
        adopted += verdict == kinds.ADOPTED
    assert adopted / DRAWS == pytest.approx(expected, abs=0.12)


def opposed(grievance: float = 0.0):
    """A motion for VICTIM, under attack, which FAR will stop; VICTIM has been disappointed so far."""
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    small.world.crises["organisation"][0] = 0
    small.world.pairs["dependence"][VICTIM, LEADER] = 0.7  # without a stake, the leader would oppose it too
    small.world.pairs["affinity"][FAR, VICTIM], small.world.pairs["affinity"][FAR, FOE] = -1.0, 1.0
    small.world.pairs["grievance"][FAR, VICTIM] = 1.0
    small.world.seats["grievance"][0, VICTIM] = grievance
    return small


def options(small) -> list[int]:
    """What the sponsor makes of its motion on the eve of the vote."""
    work(small)
    return [int(row["option"]) for row in entered(small, kinds.AMEND)]


def on_the_morning(small) -> None:
    """The decisions of the eve are carried out, and the motion's day has come."""
    small.world.now["day"] += 1
    call(diplomacy.apply_due_initiatives, small.world, small.setting)


def test_what_would_be_stopped_is_not_put_to_the_vote():
    small = opposed()
    assert options(small) == [kinds.WITHDRAW]
    on_the_morning(small)
    assert entered(small, kinds.VOTE) == [], "nobody is asked any more"
    rung = call(decide, small.world, small.setting, 0, 0)
    assert small.world.rulings["verdict"][0] == kinds.WITHDRAWN
    assert rung == kinds.MATERIAL_AID, "they look for something less"


def test_who_has_no_seat_in_the_council_is_not_counted_among_those_against_it():
    small = opposed()
    small.world.proposals["organ"][0] = 1
    small.world.seats["sits_in"][0] = 0
    small.world.seats["sits_in"][0, [LEADER, VICTIM, FAR]] = 1
    assert options(small) == [kinds.WITHDRAW]
    small.world.votes["utility"][0, FRIEND] = -1.0  # somebody has asked it all the same
    on_the_morning(small)
    assert set(np.flatnonzero(small.world.votes["utility"][0])) <= {LEADER, VICTIM, FAR}


def test_a_motion_that_may_pass_is_put():
    small = opposed()
    small.world.procedures["rule"], small.world.procedures["majority"] = kinds.SIMPLE_MAJORITY, 0.5
    assert not {kinds.WITHDRAW, kinds.INSIST} & set(options(small)), "one enemy stops no ballot"


def test_who_is_attacked_and_bitter_has_the_refusal_put_on_record():
    small = opposed(grievance=0.9)
    assert options(small) == [kinds.INSIST]
    on_the_morning(small)
    assert small.world.proposals["stage"][0] == kinds.PROPOSAL_OPEN
    assert len(entered(small, kinds.VOTE)) == len(MEMBERS)


def test_nobody_withdraws_what_a_person_moves():
    small = opposed()
    small.world.states["played"][VICTIM] = 1
    assert options(small) == []


def test_who_has_said_how_it_votes_is_believed_and_a_person_who_has_not_may_go_either_way():
    small = opposed()
    small.world.states["played"][FAR] = 1
    assert kinds.WITHDRAW not in options(small), "nobody reads a person's mind"
    small = opposed()
    for row in small.world.decisions:
        if row["kind"] == kinds.VOTE and row["serial"] > 0:
            row["option"] = kinds.YES
    assert kinds.WITHDRAW not in options(small), "all have said yes"
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    small.world.crises["organisation"][0] = 0
    for row in small.world.decisions:
        if row["kind"] == kinds.VOTE and row["serial"] > 0 and row["state"] == FRIEND:
            row["option"] = kinds.NO
    assert options(small) == [kinds.WITHDRAW], "an announced no is as good as one"


BARS = {
    "a party to the dispute": lambda world: (world.procedures.__setitem__("parties_vote", 0),
                                             world.crises.__setitem__("aggressor", FAR)),
    "an aggressor": lambda world: (world.procedures.__setitem__("aggressor_barred", 1),
                                   world.crises.__setitem__("aggressor", FAR)),
    "one in arrears": lambda world: world.seats["vote_lost"].__setitem__((0, FAR), 1),
}  # fmt: skip


@pytest.mark.parametrize("bar", BARS)
def test_who_will_have_no_vote_stops_nothing(bar):
    """Whatever takes away a vote: the count leaves out whom the law will leave out."""
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    small.world.votes["utility"][0, list(MEMBERS)] = 9.0
    small.world.votes["utility"][0, FAR] = -9.0
    assert call(headcount.chance_of_adoption, small.world, small.setting, 0) < 0.01
    BARS[bar](small.world)
    call(note_bars, small.world, 0)
    assert small.world.votes["choice"][0, FAR] == kinds.BARRED
    assert call(headcount.chance_of_adoption, small.world, small.setting, 0) > 0.99


def test_the_power_that_leads_sends_troops_or_stops_them():
    """It abstained, and the others were asked for a force that nobody commanded, or that never went."""
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    for owed in (0, 1):  # only troops for which the law provides
        small.world.crises["owed"][0] = owed
        for member in MEMBERS:
            yes, bearable = call(vote.odds, small.world, small.setting, 0, member, 0.0)
            assert (yes == bearable) == (member == LEADER and owed == 1)


def test_who_sends_troops_only_if_it_says_yes_objects_less():
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    bound = call(vote.odds, small.world, small.setting, 0, FRIEND, 0.0)
    small.world.procedures["limited_format"] = 1
    free = call(vote.odds, small.world, small.setting, 0, FRIEND, 0.0)
    assert free[0] == bound[0] and free[1] > bound[1]


def test_who_has_been_asked_in_is_seldom_turned_away():
    small = council(matter=kinds.MEMBERSHIP, instrument=kinds.NO_INSTRUMENT)
    small.world.proposals["crisis"][0] = 0
    uninvited = float(call(vote.weigh, small.world, small.setting, 0, FRIEND, 0.0))
    small.world.proposals["value"][0] = kinds.ASKED_IN
    assert call(vote.weigh, small.world, small.setting, 0, FRIEND, 0.0) > uninvited
