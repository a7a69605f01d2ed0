"""A player's meters, money, influence and office are those of the world."""

from datetime import date
from pathlib import Path

import pytest

from sim.game.session import Game
from sim.game.storage import saves
from sim.rules.compiler import call
from sim.rules.orders.card_actions import POINT, Act
from sim.rules.orders.order import Order
from sim.rules.vocab import history
from sim.rules.world.succession import lose_office

pytestmark = pytest.mark.extended


def started(*seats: str) -> Game:
    return Game.start("real-timeline", 1, dict.fromkeys(seats, "person"), bookmark="bloody-january")


def with_event(effect: str, *seats: str) -> Game:
    """Start a game in which an unimportant event is replaced, because a variant would not inherit the bookmark."""
    event = f"events.arms_prices_2004={{at: 2022-02-10, do: [{{{effect}}}]}}"
    return Game.start("real-timeline", 1, dict.fromkeys(seats, "person"), overrides=[event], bookmark="bloody-january")


def test_a_person_starts_with_what_the_computer_would_have():
    mine, other = started("ARM"), started("RUS")
    for column in ("treasury", "influence", "legitimacy"):
        assert (mine.space.world.states[column] == other.space.world.states[column]).all()
    assert mine.meters("ARM") == other.meters("ARM") == mine.cabinet.ledger.levels


def test_cards_and_orders_are_paid_from_the_same_stocks():
    game = started("ARM")
    cabinet, states = game.cabinet, game.space.world.states
    money, influence = cabinet.ledger.money, cabinet.ledger.influence
    assert cabinet.game.note_act(Act("ARM", "", "", "spent", influence=2.0, million=cabinet.month_money)) is None
    assert (cabinet.ledger.money, cabinet.ledger.influence) == pytest.approx((money - 1.0, influence - 2.0))
    assert states["influence"][cabinet.state_index] == pytest.approx(POINT * (influence - 2.0))
    assert game.give(Order("ARM", "budget", "do", value=cabinet.month_money)) is None
    assert cabinet.ledger.money == pytest.approx(money - 2.0)


def test_every_state_regains_about_six_points_a_season():
    game = started("ARM")
    game.pass_time(date(2022, 6, 2), answers=False)
    influence = game.space.world.states["influence"]
    influence[:] = 0.0
    game.pass_time(date(2022, 9, 2), answers=False)
    for state in ("ARM", "BLR"):
        assert influence[game.names.state(state)] / POINT == pytest.approx(6.0, abs=1.0)


def test_a_result_records_the_true_change_of_the_meters():
    game = started("ARM")
    name = next(name for name, card in game.cabinet.cards.items() if card.leave.answer is None and not card.leave.do)
    before = game.meters("ARM")
    assert game.note_act(Act("ARM", name, "", "left", home=-10.0)) is None
    moves = game.cabinet.ledger.told[-1].moves
    assert moves == pytest.approx(game.meters("ARM").since(before), abs=0.01) and -10.0 < moves[1] < -2.0


@pytest.mark.parametrize(("how", "cause"), [("ousted", "overthrow"), ("deposed", "coup"), ("voted_out", "election")])
def test_the_game_stops_on_the_day_after_a_fall_and_goes_on_with_the_successor(how, cause):
    game = with_event(f"leader_exit: {{state: ARM, how: {how}}}", "ARM")
    game.pass_time(date(2022, 4, 1), answers=False)
    fall = (date(2022, 2, 10).toordinal(), cause)
    assert (game.today, game.is_over, game.cabinet.ledger.fallen) == (date(2022, 2, 11), True, fall)
    game.rewind(date(2022, 2, 9))
    assert game.cabinet.ledger.fallen is None and not game.cabinet.ledger.falls
    game.switch(0)
    assert game.cabinet.follow() is None
    game.pass_time(date(2022, 4, 1), answers=False)
    assert (game.today, game.cabinet.ledger.fallen, game.cabinet.ledger.falls) == (date(2022, 4, 1), None, [fall])


def test_a_regular_succession_keeps_the_player_in_office():
    game = with_event("leader_exit: {state: ARM, how: died}", "ARM")
    game.pass_time(date(2022, 4, 1), answers=False)
    assert game.today == date(2022, 4, 1) and game.in_office("ARM")


def test_a_fall_ends_only_its_own_seat_and_survives_saving(tmp_path):
    game = with_event("leader_exit: {state: ARM, how: ousted}", "ARM", "RUS")
    game.pass_time(date(2022, 4, 1), answers=False)
    played = game.space.world.states["played"]
    assert (game.today, game.in_office("ARM"), game.in_office("RUS")) == (date(2022, 4, 1), False, True)
    assert not played[game.names.state("ARM")], "the computer governs meanwhile"
    saves.save(game, tmp_path / "game.article4")
    again = saves.load(tmp_path / "game.article4")
    assert again.digest() == game.digest() and again.cabinets["ARM"].ledger == game.cabinets["ARM"].ledger
    assert game.cabinets["ARM"].follow() is None
    assert game.in_office("ARM") and played[game.names.state("ARM")]


def test_two_changes_of_government_in_one_upheaval_are_one_loss_of_office():
    game = started("ARM")
    world, place = game.space.fork().world, game.cabinet.state_index
    call(lose_office, world, place, history.BY_OVERTHROW)
    world.now["day"] += 20
    call(lose_office, world, place, history.BY_COUP)
    assert (world.governments["lost_on"][place], world.governments["lost_by"][place]) == (game.day, history.BY_OVERTHROW)


def test_an_old_save_shows_what_it_recorded_and_is_then_converted_once(tmp_path):
    game = saves.load(Path(__file__).parents[2] / "released" / "e06bd7f" / "saves" / "cards-1992.article4")
    cabinet, recorded = game.cabinet, game.cabinet.ledger.copy()
    assert recorded.is_recorded and recorded.levels != game.meters(cabinet.state)
    game.pass_time(game.day + 1, answers=False)
    again = saves.load(saves.save(game, tmp_path / "again.article4"))
    for one in (game, again):
        ledger = one.cabinet.ledger
        assert not ledger.is_recorded and ledger.levels == one.meters(cabinet.state)
        assert ledger.past[: len(recorded.past)] == recorded.past
    assert again.digest() == game.digest()
    again.rewind(recorded.past[1][0])
    assert again.cabinet.ledger.levels == recorded.past[1][1]
