"""No card contradicts the world of its game, and the audit notices one that does."""

import random

import pytest
from game.cards.written_cards import does, in_hand, january

from sim.game.review.card_contradictions import contradictions
from sim.game.turns.table import Table

pytestmark = pytest.mark.extended

ARM = does({"shift": {"readiness": "me", "by": 0.1}})


@pytest.mark.parametrize(
    ("world", "bookmark", "seats"),
    [
        ("real-timeline", "bloody-january", ("KAZ", "ARM")),
        ("real-timeline", "six-signatures", "ARM"),
        ("nato", "first-day", "EST"),
    ],
)
def test_random_play_meets_no_contradiction(world, bookmark, seats):
    draw = random.Random(1)
    table = Table.start(world, seats, bookmark, ask=("hand", "card", "decision"))
    game = table.play_out(lambda one: draw.choice(one.question.moves)).game
    end = game.digest()
    assert [str(one) for one in contradictions(game)] == []
    assert game.digest() == end


@pytest.mark.parametrize(
    ("answer", "keys", "problem"),
    [
        (ARM, {"if": "not member(me, alliance)"}, "does not hold"),
        (ARM, {"whom": "AZE", "text": "Your ally {whom} calls."}, "not both members"),
        (ARM | {"works": {"says": "The base is closed.", "home": 1}}, {}, "no effect or order does that"),
        (
            ARM | {"days": 60, "works": {"says": "The troops have landed.", "if": "present(me)", "home": 1}},
            {},
            "no troops arrive",
        ),
    ],
)
def test_an_untrue_card_is_reported(answer, keys, problem):
    game = january("ARM")
    assert in_hand(game.cabinet, answer, **keys).take("test", "it") is None
    game.pass_time(game.day + 100, answers=False)
    (found,) = (one for one in contradictions(game) if one.card == "test")
    assert problem in found.problem
