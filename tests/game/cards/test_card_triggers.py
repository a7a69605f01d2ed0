"""Cards have the triggers of events, at the table and without it, for several seats, and across saves and going back."""

from datetime import date

import pytest
from game.cards.card_world import card, write_world

from sim.authoring.checks.check import report
from sim.game import contradictions
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.scenario.models.card_logic.card_events import TRIGGER_PREFIX

pytestmark = pytest.mark.extended

OPENED = {"what": "crisis_opened", "state": "me"}
BOTH = ["ALF", "BET"]
CASES = {
    "next-day": (card(after="uprising", seats=BOTH), ["ALF 03-11", "BET 03-11"]),
    "delayed": (card(after="uprising", delay=22), ["BET 04-01"]),
    "from-before": (card(after="early", delay=20), ["BET 02-09"]),
    "too-early": (card(after="early"), []),
    "hooked": (card(on=OPENED, seats=BOTH), ["BET 03-11"]),
    "hooked-later": (card(on=OPENED, delay=3), ["BET 03-14"]),
    "each-time": (card(on=OPENED, once=False), ["BET 03-11", "BET 05-05"]),
    "cooling": (card(on=OPENED, once=False, cooldown=90), ["BET 03-11"]),
    "skipped": (card("answered(delayed, left)", on=OPENED), ["BET 05-05"]),
    "of-an-ally": (card(on=OPENED | {"state": "whom"}, whom="ally", seats=BOTH), ["ALF 03-11"]),
    "turns-true": (card(when="crisis_open(uprising)", once=False), ["BET 03-14"]),
    "by-a-fact": (card(when="fact(troubled)", seats=BOTH), ["BET 03-14"]),
    "already-true": (card(when="fired(early)"), ["BET 02-08"]),
    "in-its-period": (card(when="fired(early)", since="2000-04-05"), ["BET 04-11"]),
    "weekly": (card(hazard=365, when="crisis_open(uprising)", once=False), ["BET 03-14", "BET 03-21"]),
}
EXPECTED = sorted((name, one) for name, (_, days) in CASES.items() for one in days)


@pytest.fixture(scope="module")
def world(tmp_path_factory):
    return write_world(tmp_path_factory.mktemp("triggers"), {name: entry for name, (entry, _) in CASES.items()})


def ask_until(table, day=date.max):
    asked = []
    while (question := table.question) is not None and question.day < day:
        asked += [(question.turn.subject, f"{question.seat} {question.day:%m-%d}")] * (question.kind == "card")
        table.play("pass")
    return sorted(asked)


def dealt(game):
    entries = (one for one in game.branch.entries if one.get("part") == "dealt" and one["card"])
    return sorted((one["card"], f"{one['state']} {one['day'][5:]}") for one in entries)


def test_each_trigger_asks_its_seat_on_its_day(world):
    table = Table.start(world, BOTH, "start", ask=("hand", "card"))
    assert ask_until(table) == EXPECTED
    assert not contradictions(table.game)
    assert not [one.render() for one in report(world).findings if "card" in one.fault.message]


def test_ministers_get_the_same_cards_when_nobody_is_asked(world):
    game = Game.start(world, 1, dict.fromkeys(BOTH, "person"), bookmark="start")
    game.pass_time(game.last_day + 1, answers=False)
    assert dealt(game) == EXPECTED


def test_triggers_survive_saving_and_going_back(world, tmp_path):
    table = Table.start(world, BOTH, "start", ask=("hand", "card"))
    first = ask_until(table, date(2000, 3, 11))
    table = Table.load(table.save(tmp_path / "game.a4save"))
    assert sorted(first + ask_until(table)) == EXPECTED
    table.game.rewind(date(2000, 3, 12))
    table.game.branch_here()
    table.refresh()
    assert ask_until(table) == [one for one in EXPECTED if one[1][4:] > "03-12"]


def test_no_trigger_fires_without_a_player(world):
    game = Game.start(world)
    game.pass_time(date(2000, 7, 1))
    hidden = [index for index, name in enumerate(game.names.events) if name.startswith(TRIGGER_PREFIX)]
    assert hidden and not game.space.world.events["fired"][hidden].any()


def test_a_dealt_card_returns_after_its_cooldown(tmp_path):
    game = Game.start(write_world(tmp_path, {"a": card(rate=1, once=False, cooldown=45)}), 1, {"BET": "person"}, bookmark="start")
    game.pass_time(game.last_day + 1, answers=False)
    assert [day for _, day in dealt(game)] == ["BET 02-01", "BET 04-01", "BET 06-01"]


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({"when": "crisis_open(uprisin)", "since": "2000-03-01"}, "uprising"),
        ({"when": "crises(me) >"}, "invalid condition"),
        ({"when": "defeated(me)"}, "use it in the `if`"),
        ({"when": "fired(early)", "at": "2000-03-01"}, "under `if`"),
        ({"when": "fired(early)", "after": "early"}, "under `if`"),
        ({"when": "fired(early)", "delay": 3}, "remove it"),
        ({"on": "crisis_opend"}, "crisis_opened"),
        ({"on": OPENED | {"state": "BTE"}}, "BTE"),
        ({"on": OPENED | {"state": "whom"}}, "own key `whom`"),
        ({"after": "other"}, "it is a card"),
        ({"after": 3}, "an event's id"),
        ({"after": {"card": "other", "answers": ["talk"]}}, "delay"),
        ({"hazard": {"per_year": 1, "times": "stabilty(me)"}}, "stability"),
        ({"if": "answered(other, tlak)"}, "talk"),
        ({"if": "troops_came(ALF)"}, "troops_came(state, state)"),
    ],
)
def test_a_mistake_is_one_error_on_its_card(tmp_path, keys, words):
    found = report(write_world(tmp_path, {"a": card(seats=BOTH, **keys), "other": card()}))
    (error,) = (one.render() for one in found.findings if one.fault.severity == "error")
    assert words in error and TRIGGER_PREFIX not in error


@pytest.mark.parametrize(
    ("guard", "remedy"),
    [
        ("crisis_open(uprising) and member(me, PACT)", {"after": "uprising"}),
        ("days_since(uprising) > 2 and days_since(uprising) < 9", {"at": "2000-03-13"}),
        ("crisis_open(uprising) or fired(raid)", {}),
        ("not crisis_open(uprising)", {}),
    ],
)
def test_an_old_guard_between_two_deals_has_a_remedy_that_works(tmp_path, guard, remedy):
    found = report(write_world(tmp_path, {"a": card(when=guard)}, format=3)).findings
    hints = [one.fault.suggestion.split("`")[1] for one in found if one.fault.key == "card-never-dealt"]
    assert hints == [f"{key}: {value}" for key, value in remedy.items()]
    if remedy:
        fixed = write_world(tmp_path, {"a": card(when=guard, **remedy)}, format=3, name="fixed")
        assert not [one for one in report(fixed).findings if "cards" in one.fault.message]
        assert len(ask_until(Table.start(fixed, "BET", "start", ask=("hand", "card")))) == 1
