"""What a fight has left: its dead, why it ended, and its guests. Nothing is told of another fight."""

from datetime import date

import pytest
from led_fights import led_by

from sim.game.battles.battle import Battle
from sim.game.battles.battle_summary import (
    ENDS_OF_WILL,
    aftermath,
    closed_row,
    ended_fights,
    goes_on,
)
from sim.game.cards.dealing import after_fight, called
from sim.game.review.alternatives import leave_to_ministers, play_on_from_deal
from sim.game.review.crisis_account import account_of
from sim.game.session import Game
from sim.gui.screens.common.battle_result_text import attack_words, last_words, story_words
from sim.rules.vocab import kinds


def lived_on(seed: int) -> tuple[Game, object]:
    """January 2022 in Kazakhstan until the morning after its end, with the row that tells it."""
    game = Game.start("real-timeline", seed, {"KAZ": "person"}, bookmark="bloody-january")
    while not (ended := ended_fights(game, 0)):
        assert game.today < date(2022, 6, 1)
        game.pass_time(answers=False)
    return game, ended[0]


@pytest.fixture(scope="module", params=[1, 3], ids=["nobody came", "allies came"])
def january(request):
    return lived_on(request.param)


def test_the_dead_are_those_of_the_chronicle_and_the_end_has_a_reason(january):
    game, row = january
    after = aftermath(game, row, "KAZ")
    assert after.seen.dead == pytest.approx(float(row["value"]), abs=1.0) and after.seen.title
    told = last_words(after)
    assert after.last.why in ENDS_OF_WILL and (after.end not in ("held", "settled") or told.endswith(".")), "why they gave up"


def test_nothing_is_told_to_who_led_no_side_nor_of_a_row_that_another_fight_has(january):
    game, row = january
    assert aftermath(game, row, "RUS") is None
    slot = closed_row(game.space, row)
    before = int(game.space.world.theatres["crisis"][slot])
    game.space.world.theatres["crisis"][slot] = 1
    assert closed_row(game.space, row) == -1 and aftermath(game, row, "KAZ") is None
    game.space.world.theatres["crisis"][slot] = before
    assert int(row["kind"]) == kinds.E_OUTCOME


def test_guests_go_home_as_their_host_has_answered():
    """Who thanks them sees them leave when their work is done; who keeps them pays for it at home, week by week."""
    found = {}
    for answer in ("airport", "stay", "tonight"):
        game, _ = lived_on(3)
        card = next(iter(after_fight(game.cabinet)))
        assert card == "the-guests-have-packed"
        game.cabinet.put(card)
        taken = game.cabinet.ledger.taken
        assert game.cabinet.take(card, answer) is None and game.cabinet.ledger.taken == taken, "to be asked takes no time"
        legitimacy = game.snapshot.state("legitimacy", "KAZ")
        game.pass_time(game.day + 18, answers=False)
        forces = game.space.world.deployments
        forces = forces[(forces["serial"] > 0) & (forces["host"] == game.names.state("KAZ")) & (forces["side"] == 0)]
        guests = sum(force["troops"] for force in forces if force["stage"] in (kinds.MOVING, kinds.IN_PLACE))
        found[answer] = guests, game.snapshot.state("legitimacy", "KAZ") - legitimacy
    assert found["stay"][0] > 1000 and found["airport"][0] == found["tonight"][0] == 0
    assert found["stay"][1] < found["airport"][1] - 0.04


def test_shooting_that_has_become_an_invasion_has_no_end_to_tell_and_who_orders_it_is_asked_before():
    game = Game.start("real-timeline", 1, {"RUS": "person"}, bookmark="bloody-january")
    order = game.cabinet.cards["a-date-without-a-year"].comes
    while game.today < date(2022, 2, 25):
        game.pass_time(answers=False)
    shelling = next(row for row in ended_fights(game, 0) if game.names.states[int(row["who"])] == "UKR")
    assert goes_on(game.space.world, shelling) and aftermath(game, shelling, "RUS") is None

    play_on_from_deal(game, order.toordinal())
    assert game.cabinet.take("a-date-without-a-year", "barracks") is None
    while game.today < date(2022, 2, 25):
        game.pass_time(answers=False)
    assert "Russia invades Ukraine" not in {
        game.names.text("events", int(one)) for one in game.space.world.crises["event"] if one >= 0
    }


def test_whoever_sent_soldiers_is_asked_when_they_are_back():
    game = Game.start("real-timeline", 3, {"RUS": "person"}, bookmark="bloody-january")
    while called(game.cabinet) != "everybody-is-back" and game.today < date(2022, 4, 1):
        game.pass_time(answers=False)
    assert after_fight(game.cabinet) == ["everybody-is-back"], "it is about a mission, and not about guests"
    assert any(event.kind == "force gone" and event.who == "KAZ" for event in game.events)
    assert game.cabinet.put("everybody-is-back") and not after_fight(game.cabinet), "once is enough"


def test_the_end_says_why_and_what_became_of_the_last_orders():
    """In the Donbas envoys agree in January 2022, on the day after Russia has ordered an attack."""
    game = Game.start("real-timeline", 3, {"RUS": "person"}, bookmark="bloody-january")
    game.advance(date(2022, 1, 23), answers=False)
    battle = Battle(game, led_by(game, "RUS")[0], "RUS")
    attacks = (battle.task("assault", unit, place) for unit in battle.units for place in battle.places)
    assert game.give(next(order for order in attacks if not battle.refusal(order))) is None
    heard = game.seen_events
    game.advance(date(2022, 1, 25), answers=False)
    after = next(filter(None, (aftermath(game, row, "RUS") for row in ended_fights(game, heard))))
    goal = after.seen.places[after.attacks[0]]
    assert after.stopped == "talks" and goal.name in attack_words(after) and "ceasefire" in story_words(after)


@pytest.mark.parametrize("seed", [7144, 1, 2])
def test_the_end_of_a_front_names_its_cause_and_what_stays_lost(seed):
    game = Game.start("union-1996", seed, {"KAZ": "person"}, bookmark="back-pay")
    leave_to_ministers(game, game.last_day + 1)
    account = account_of(game, "KAZ")
    text = story_words(account.after)
    assert ("Snow ends" in text) == any("Snow ends" in event.text for event in game.events)
    assert all(one.name in text for one, fate in zip(account.seen.places, account.after.fates, strict=True) if fate == "lost")
    assert account.after.end != "held" or account.loss.ground == 0
    assert "BLR" not in game.snapshot.members(), "nobody joins the council of a short start"
