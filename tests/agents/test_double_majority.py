"""A user's rule of counting decides the votes. `test_headcount.py` holds the members' forecasts to it."""

import pytest

from sim import lab
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.merging.voting import rule_for


@pytest.mark.parametrize(
    ("written", "rule"),
    [
        ("Ballot and 65 % of the population", "majority and 65/100 of population"),
        ("majority and two-thirds of GDP", "majority and 2/3 of gdp"),
        ("ballot and half of weight", "majority and 1/2 of weight"),
        ("ballot and 150% of population", None),
        ("ballot and 2/3 of oil", None),
    ],
)
def test_a_double_majority_is_read_as_people_write_it(written, rule):
    assert rule_for(written) == rule


def test_a_double_majority_without_its_terms_says_how_to_write_them():
    with pytest.raises(ScenarioError, match="of population"):
        load("real-timeline", ["voting=double majority"])


@pytest.mark.extended
def test_russia_with_most_of_the_population_can_no_longer_be_outvoted():
    def motions(voting):
        rows = lab.batch("real-timeline", runs=60, change=[f"voting={voting}"], crises="both").decisions
        return rows.filter(organisation="CSTO", matter="use_of_force")

    ballot, double = motions("ballot"), motions("ballot and 65% of population")
    assert len(ballot.filter(vote_RUS="no", verdict="adopted")) > 3 and double.filter(vote_RUS="no", verdict="adopted").is_empty()
    adopted = double.filter(verdict="adopted")
    assert (adopted["yes"] > adopted["no"]).all() and adopted["no"].sum() > 0
