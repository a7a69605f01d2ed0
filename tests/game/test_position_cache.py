"""What a game caches for a position equals what a fresh copy computes, however the position was reached."""

import random

import pytest

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.copies import copy_of
from sim.game.turns.table import Table
from sim.rules.vocab import history

pytestmark = pytest.mark.extended

WITHOUT_FIGHTS = ("hand", "card", "decision", "vote")
JUMPS = ("days", "rewind", "branch", "replay", "switch", "load")


def read_position(game):
    """Read the cached values. Those that need no full ledger come first, so that it cannot prepare them."""
    values = {"day": game.snapshot.day, "world": game.snapshot.world.states.tobytes(), "over": game.is_over}
    for state, cabinet in game.cabinets.items():
        log = cabinet.card_log
        answers = [(card, answer) for card in log.hand for answer in cabinet.cards[card].answers]
        cheap = game.is_out(state), cabinet.funds, log.hand, dict(log.settled), [*log.due], len(log.past)
        ledger = cabinet.ledger.copy()
        assert cheap[:3] == (ledger.fallen is not None, (ledger.money, ledger.influence), ledger.hand)
        values[state] = (
            cheap, ledger, cabinet.past, cabinet.month_money, game.waiting(state), game.goals(state), game.meters(state),
            [(cabinet.refusal(*one), cabinet.order_for(*one, log.whom[one[0]])) for one in answers],
        )  # fmt: skip
    return values


def jump(table, way, dice, folder):
    """Leave the present position in some other way than by a move."""
    game = table.game
    if way == "load":
        return Table(saves.load(saves.save(game, folder / "one.article4")), WITHOUT_FIGHTS)
    if way in ("rewind", "replay"):
        game.rewind(dice.choice([game.first_day, *game.branch.order_days[-8:], max(game.first_day, game.day - 20)]))
    if way in ("replay", "branch"):
        read_position(game)
        game.give_again(dice.randrange(1, 4))
        read_position(game)
    if way == "branch":
        game.branch_here()
    elif way == "switch":
        game.switch(dice.randrange(len(game.branches)))
    elif way == "days":
        game.pass_time(game.day + dice.randrange(1, 40), answers=False)
    table.refresh()
    return table


@pytest.mark.parametrize(
    ("seats", "bookmark", "seed", "steps"),
    [
        (["KAZ", "RUS"], "bloody-january", 1, 20),
        *(pytest.param(["KAZ", "RUS"], "bloody-january", seed, 250, marks=pytest.mark.release) for seed in (2, 3)),
        *(pytest.param(["ARM"], "forty-four-days", seed, 250, marks=pytest.mark.release) for seed in (1, 2)),
    ],
)
def test_cached_values_equal_fresh_ones_along_random_play(seats, bookmark, seed, steps, tmp_path):
    table, dice = Table.start("real-timeline", seats, bookmark, seed, WITHOUT_FIGHTS), random.Random(seed)
    for step in range(steps):
        way = JUMPS[step // 3 % len(JUMPS)] if step < 20 else dice.choice(JUMPS)
        if step % 3 == 2 or table.question is None:
            table = jump(table, way, dice, tmp_path)
        else:
            read_position(table.game)
            table.play(way := dice.choice(table.question.answers).id)
        assert read_position(table.game) == read_position(copy_of(table.game)), f"after step {step}: {way}"


def test_nothing_stale_is_read_in_the_middle_of_a_stretch_of_days():
    game, days = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january"), []

    def watch(world):
        days.append((game.snapshot.day, game.given_today if days else 0))
        assert days[-1] == (world.now["day"][0], 0)

    game.pass_time(game.day + 25, answers=False, watch=watch)
    assert len(set(days)) > 3


def test_a_fall_is_known_without_measuring_the_meters(monkeypatch):
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    government = game.space.world.governments[game.names.state("KAZ")]
    government["lost_on"], government["lost_by"] = game.day, history.BY_COUP
    game._moved()
    monkeypatch.setattr(game, "measure_meters", None)
    assert game.is_out("KAZ") and game.cabinet.follow() is None and game.in_office("KAZ")


def test_a_day_goes_on_from_its_replayed_orders_and_not_from_what_was_read_before_them():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    game.cabinet.deal_cards()
    expected = copy_of(game)
    game.rewind(game.day)
    read_position(game)
    for one in (game, expected):
        one.pass_time(answers=False)
    assert game.branch.entries == expected.branch.entries
