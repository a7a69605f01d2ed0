"""A misspelt attribute of a view is refused, and one that is meant is stored."""

import pytest

from sim.model import AllianceModel, State

pytestmark = pytest.mark.extended


@pytest.fixture
def model():
    return AllianceModel("real-timeline", rng=1)


def test_assigning_an_unknown_attribute_raises_with_a_suggestion(model):
    state, charter = model.state("KAZ"), model.focus.charter
    with pytest.raises(AttributeError, match="did you mean 'stability'"):
        state.stabilty = 0.2
    for view in (model.focus, state.seat(), state.towards("RUS"), charter, charter.procedure("aid")):
        with pytest.raises(AttributeError, match="no attribute 'wealth_of_mine'"):
            view.wealth_of_mine = 1


def test_mesa_attributes_private_names_and_subclasses_stay_assignable(model):
    class Learner(State):
        pass

    state, learner = model.state("KAZ"), Learner(model, 0)
    state.pos, state._memory, learner.memory = (1, 2), [], []
    assert (state.pos, state._memory, learner.memory) == ((1, 2), [], [])
