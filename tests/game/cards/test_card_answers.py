"""What a card's answers do in the world: effects, orders, promises, refusals and delayed results."""

import numpy as np
import pytest
from game.cards.written_cards import add, card_with, does, in_hand, january

from sim.game.cards.dealing import called, next_call
from sim.game.cards.generic_cards import overtaken_text
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.pools import ask_for_appeal
from sim.scenario.load import load
from sim.scenario.models.effects import choice_in

CALL = {
    "chance": "judged", "days": 2, "order": {"kind": "appeal", "option": "peacekeepers"}, "fails": {"says": "Not granted."},
}  # fmt: skip


def appeals(game: Game, state: str) -> int:
    return sum(row["kind"] == kinds.E_APPEAL and row["who"] == game.names.state(state) for row in game.branch.events)


def test_me_and_whom_are_those_of_the_seat_that_answers():
    game = january("KAZ", "ARM")
    grievance, state = game.space.world.pairs["grievance"], game.names.state
    before = grievance.copy()
    cabinet = in_hand(game.cabinets["ARM"], does({"shift": {"grievance": ["whom", "me"], "by": 0.2}}), whom="leader")
    assert cabinet.take("test", "it") is None
    assert (grievance != before).sum() == 1
    assert grievance[state("RUS"), state("ARM")] == pytest.approx(before[state("RUS"), state("ARM")] + 0.2)


@pytest.mark.parametrize(
    ("effect", "event"),
    [
        ({"exercise": {"organisation": "alliance", "host": "leader", "troops": 1000}}, "exercise"),
        ({"propose": {"organisation": "alliance", "by": "me", "about": "me"}}, "proposal opened"),
        ({"propose_amendment": {"organisation": "alliance", "by": "me", "set": {"mandate_days": 47}}}, "proposal opened"),
        ({"war": {"from": "me", "on": "TKM"}}, "crisis opened"),
        ({"crisis": {"kind": "unrest", "target": "me", "intensity": 0.4}}, "crisis opened"),
        ({"settle": {"between": ["me", "AZE"]}}, "dispute settled"),
        ({"leave": {"organisation": "alliance", "state": "me"}}, "left"),
    ],
)
def test_effects_work_without_an_event(effect, event):
    game = january("ARM" if "settle" in effect else "RUS")
    cabinet, known = in_hand(game.cabinet, does(effect)), game.seen_events
    assert cabinet.hand[0].offers[0].effects, "the card says what it does"
    assert cabinet.take("test", "it") is None
    game.pass_time(game.day + 2, answers=False)
    assert any(one.kind.startswith(event) and one.text for one in game.events[known:])
    assert game.space.world.now["fault"][0] == kinds.NO_FAULT


def test_an_initiative_costs_what_the_engine_charges_and_the_card_shows():
    game = january("ARM")
    cabinet = in_hand(game.cabinet, {"order": {"kind": "budget", "value": 1}})
    offer = cabinet.hand[0].offers[0]
    assert offer.treasury == pytest.approx(1.0) and offer.effects == ("spend on readiness",)
    assert cabinet.take("test", "it") is None
    (order,) = (entry for entry in game.branch.entries if entry["kind"] == "budget")
    assert order["value"] == pytest.approx(cabinet.month_money)


def test_an_unlawful_initiative_is_refused_and_changes_nothing():
    game = january("ARM")
    cabinet = in_hand(game.cabinet, {"order": {"kind": "membership", "option": "apply"}})
    before = game.digest()
    assert cabinet.take("test", "it") is not None
    assert game.digest() == before and "test" not in cabinet.ledger.settled


def test_the_card_shows_the_true_change_of_the_readings():
    game = january("ARM")
    cabinet = in_hand(game.cabinet, does({"shift": {"legitimacy": "me", "by": -0.2}}, home=-3))
    before, shown = game.meters("ARM"), cabinet.hand[0].offers[0].works
    assert cabinet.take("test", "it") is None
    assert shown == pytest.approx(game.meters("ARM").since(before)) and shown[1] < -3


def test_an_answer_is_offered_only_while_its_facts_hold():
    cabinet = in_hand(january().cabinet, does({"shift": {"readiness": "me", "by": 0.1}}) | {"if": "not member(me, alliance)"})
    assert list(cabinet.answers("test")) == ["wait"] and cabinet.take("test", "it") is not None


def test_an_amendment_is_not_offered_twice():
    cabinet = january().cabinet
    motion = does({"propose_amendment": {"organisation": "alliance", "by": "me", "set": {"mandate_days": 47}}})
    assert in_hand(cabinet, motion).take("test", "it") is None
    assert list(cabinet.answers("test")) == ["wait"]


@pytest.mark.parametrize(("until", "part"), [("2022-01-08", "dropped"), ("2022-02-01", "works")])
def test_a_delayed_result_is_dropped_if_its_facts_have_lapsed(until, part):
    game = january("ARM")
    answer = does({"set": {"boldness": "me", "to": 0.9}}, **{"if": f'today < "{until}"'}) | {"days": 10}
    assert in_hand(game.cabinet, answer).take("test", "it") is None
    game.pass_time(game.day + 12, answers=False)
    (told,) = (one for one in game.cabinet.ledger.told if one.card == "test")
    assert (told.part, told.text == overtaken_text()) == (part, part == "dropped")
    assert (game.snapshot.state("boldness", "ARM") > 0.5) == (part == "works")


def test_leaving_a_card_has_its_effects():
    game = january("ARM")
    leave = {"says": "Nothing.", "do": [{"set": {"boldness": "me", "to": 0.9}}]}
    in_hand(game.cabinet, does({"shift": {"readiness": "me", "by": 0.1}}), leave=leave).close()
    assert game.snapshot.state("boldness", "ARM") == 0.9


def test_a_promise_is_a_deal_in_the_world():
    game = january("ARM")
    assert in_hand(game.cabinet, {"promise": {"to": "whom", "months": 6}}, whom="KGZ").take("test", "it") is None
    deal = game.deals("ARM")[-1]
    assert (deal.giver, deal.taker, deal.give, deal.give_status) == ("ARM", "KGZ", "support", "owed")


def test_the_result_of_an_appeal_is_what_the_council_decided():
    game = january()
    cabinet = in_hand(game.cabinet, CALL)
    assert cabinet.take("test", "it") is None
    game.pass_time(game.day + 15, answers=False)
    answered = next(row for row in game.branch.events if row["kind"] == kinds.E_ANSWERED and row["who"] == cabinet.state_index)
    told = next(one for one in cabinet.ledger.told if one.card == "test")
    assert told.part == ("works" if answered["detail"] == kinds.PEACEKEEPERS else "fails") and told.day > answered["day"]


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_ministers_do_not_appeal_after_the_player_has_declined(seed):
    game = january(seed=seed)
    known = appeals(game, "KAZ")
    assert in_hand(game.cabinet, CALL).take("test", "wait") is None
    assert not [one for one in game.waiting("KAZ") if one.kind == "appeal"]
    crises = game.space.world.crises
    mine = (crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == game.cabinet.state_index)
    game.pass_time(game.day + 1, answers=False)
    call(ask_for_appeal, game.space.world, int(np.flatnonzero(mine)[-1]))  # as the engine does when a crisis lasts
    game.pass_time(game.day + 10, answers=False)
    assert crises["appeals"][mine].max() > 1 and appeals(game, "KAZ") == known


def test_the_player_is_asked_again_about_a_crisis_that_lasts():
    game = january()
    assert in_hand(game.cabinet, CALL).take("test", "wait") is None
    crises = game.space.world.crises
    mine = (crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == game.cabinet.state_index)
    game.pass_time(game.day + 1, answers=False)
    call(ask_for_appeal, game.space.world, int(np.flatnonzero(mine)[-1]))
    table = Table(game, ask=("decision",))
    while table.question.move("asked-appeal:none") is None:
        table.play("pass")
    assert game.day <= game.first_day + 3


def test_a_follow_up_comes_on_its_day_and_once():
    game = january("ARM")
    cabinet, day = in_hand(game.cabinet, does({"shift": {"readiness": "me", "by": 0.1}}), whom="KGZ"), game.day
    follows = {"card": "test", "answers": ["it"], "delay": 7}
    add(cabinet, card_with(does({"shift": {"debt": ["whom", "me"], "by": 0.1}}), after=follows), "sequel")
    cabinet.calls.clear()
    assert cabinet.take("test", "it") is None and next_call(cabinet) == day + 7
    game.pass_time(day + 7, answers=False)
    assert called(cabinet) == "sequel" and cabinet.put("sequel") and not cabinet.put("sequel")
    assert cabinet.ledger.whom["sequel"] == "KGZ"


def test_a_choice_of_the_scenario_is_a_card():
    events = load("ukraine-intervention").scenario.events.values()
    state = next(choice.state for event in events if event.at is not None and (choice := choice_in(event.do)))
    table = Table.start("ukraine-intervention", state, ask=("decision",))
    while (question := table.question) is not None and not question.moves[-1].id.startswith("asked-choose-"):
        table.play("pass")
    assert question is not None
    cabinet = table.game.cabinet
    card = cabinet.hand[-1]
    assert card.say(card.entry.title) and any(offer.effects for offer in card.offers)
    table.play(question.moves[-1])
    assert [entry["kind"] for entry in table.game.branch.entries][-3:] == ["choose", "card", "card"]
