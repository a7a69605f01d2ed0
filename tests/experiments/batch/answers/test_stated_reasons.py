"""A batch gives the reason that sets a voter apart from the other side, and the window's reason if there is no other side."""

from statistics import mean

from sim import lab
from sim.narration.positions.reasons import IMPERSONAL, deciding_motive, stated_motive
from sim.narration.rulings import reasons
from sim.rules.engine.run import Run
from sim.scenario.load import load
from sim.scenario.record.late_start import build_at_start

CHANGE = ["start=2020-06-01"]


def expected_reason(vote, others):
    is_for = vote.choice == "yes"
    side = 1 if is_for else -1
    own = [(name, value) for name, value in vote.terms if (name, is_for) not in IMPERSONAL and name != "anticipation"]
    deciding = deciding_motive(vote.terms, is_for)
    least = 0.1 if not deciding or (deciding, is_for) in IMPERSONAL else max(0.1, 0.33 * side * dict(vote.terms)[deciding])
    gaps = {
        name: side * mean(value - dict(other.terms).get(name, 0.0) for other in others)
        for name, value in own
        if others and side * value >= least
    }
    return max(gaps, key=gaps.get) if gaps and max(gaps.values()) > 0.1 else stated_motive(vote.terms, is_for)


def test_every_stated_reason_follows_from_the_votes_of_its_run():
    start = build_at_start(load("real-timeline", CHANGE))
    decisions = lab.batch("real-timeline", runs=4, jobs=1, change=CHANGE).decisions.drop_nulls("stated_reasons")
    rulings = {
        (seed, int(one.ruling.serial), int(one.ruling.day)): one for seed in range(1, 5) for one in Run(start, seed).finish()[1]
    }
    checked = set()
    for row in decisions.iter_rows(named=True):
        ruling = rulings[row["seed"], row["motion"], row["date"].toordinal()]
        cast = [one for one in reasons(ruling, start.names) if one.chosen_by == "judgement"]
        votes = {one.state: one for one in cast if one.choice in ("yes", "no", "abstain")}
        for state, motive in (word.split(":") for word in row["stated_reasons"].split()):
            is_for = votes[state].choice == "yes"
            others = [one for one in votes.values() if (one.choice == "yes") != is_for and one.state != row["target"]]
            shown = "merits" if motive == "legality" and row["claim"] else motive.replace("_", " ")
            assert shown == expected_reason(votes[state], others), (row["seed"], row["motion"], state)
            checked.add((bool(others), motive == row[f"why_{state}"]))
    assert len(checked) == 4, "with and without another side, it sometimes differs from the deciding motive"
