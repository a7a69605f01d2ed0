"""A game calls its cabinets and a cabinet calls the record, but nothing calls back."""

import sys
from collections import Counter
from pathlib import Path

import sim.game
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.record import GameRecord
from sim.game.session import Game
from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table

PACKAGE = Path(sim.game.__file__).parent
LAYERS = (
    ("cards/record", "cards/ledger_builder", "cards/card_script"),
    ("cards/cabinet", "cards/dealing", "cards/evaluation", "cards/resolution", "cards/declining"),
    ("session", "readings"),
)
LAYER_OF = {str(PACKAGE / f"{module}.py"): layer for layer, modules in enumerate(LAYERS) for module in modules}


def answer_all(cabinet):
    cabinet.deal_cards()
    for card in cabinet.card_log.hand:
        assert cabinet.take(card, next(one for one in cabinet.answers(card) if not cabinet.refusal(card, one))) is None
    cabinet.close()


def test_a_cabinet_plays_on_a_record_without_a_game():
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    record = GameRecord(game.beginning)
    answer_all(game.cabinet)
    answer_all(Cabinet(record, "KAZ"))
    assert record.branch.entries == game.branch.entries and record.space.digest() == game.digest()
    assert any(entry.get("part") == "taken" for entry in record.branch.entries)


def test_no_call_goes_from_a_lower_layer_to_a_higher_one():
    table, player = Table.start("real-timeline", "KAZ", "bloody-january", 3, ("hand", "card")), RandomPlayer(1)
    stack, calls = [], Counter()

    def note(frame, event, _):
        layer = LAYER_OF.get(frame.f_code.co_filename)
        if layer is not None and event == "call":
            calls[stack[-1] if stack else None, layer] += 1
            stack.append(layer)
        elif layer is not None and event == "return":
            stack.pop()

    sys.setprofile(note)
    try:
        for _ in range(8):
            table.play(player(table))
        table.game.rewind(table.game.first_day)
        answer_all(table.game.cabinet)  # in the past, so the record starts a branch
    finally:
        sys.setprofile(None)
    assert len(table.game.branches) == 2
    assert {pair for pair in calls if pair[0] not in (None, pair[1])} == {(2, 1), (2, 0), (1, 0)}
