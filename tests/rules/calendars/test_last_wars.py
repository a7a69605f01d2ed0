"""The short starts end in wars that call for different plans."""

import numpy as np
import pytest
from bench.measures.war_skill import RIVALS, at_the_appeal, careful, play

pytestmark = pytest.mark.extended


@pytest.mark.parametrize(("world", "has_depth"), [("armenia-2021", False), ("siberia-convoy", True)])
def test_with_help_coming_a_retreat_pays_only_where_there_is_depth(world, has_depth):
    starts = [at_the_appeal(world, seed) for seed in range(1, 17)]
    held, left = (np.array([play(one, RIVALS[plan]) for one in starts]) for plan in ("always fighting forward", "falling back"))
    gains = (left - held)[held[:, 1] > 0, 0]
    assert len(gains) >= 4 and (gains.mean() > 5) == has_depth  # about 0 points in Armenia, and 15 in Siberia


def test_the_tutorial_asks_one_question_of_war():
    assert play(at_the_appeal("first-appeal", 7), careful)[2] == 1
