"""A motion that abstentions defeat is not reported as one without a quorum."""

import numpy as np
import pytest

from sim.game.article.appeals import _defeat
from sim.narration.appeals import AppealSummary
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load


@pytest.mark.parametrize(("verdict", "language", "word"), [
    (kinds.NOT_ENOUGH_YES, "en", "abstain"), (kinds.NOT_ENOUGH_YES, "ru", "воздерж"), (kinds.NO_QUORUM, "en", "part to decide"),
])  # fmt: skip
def test_the_chronicle_and_the_article_give_the_cause(verdict, language, word):
    start = build(load("tutorial"))
    world = start.world(1).world
    one = Ruling(world.rulings[0], np.copy(world.ruling_votes[0]))
    one.ruling.verdict, one.ruling.instrument = verdict, kinds.MATERIAL_AID
    one.votes["choice"][:2] = kinds.YES, kinds.ABSTAIN
    appeal = AppealSummary(1, world.chronicle[0], start.names, language)
    assert word in appeal.voted_down(one, []) and word in _defeat(appeal, one)
