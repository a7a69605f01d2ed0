"""Every kind of question in the council scene: cards, calendars, wars, several players, and the way to the map and back."""

import random
import re
from datetime import date
from itertools import islice

import pytest
from game.cards.card_world import card, write_world
from gui.games import THREE_CARDS, game_on, under_consensus
from gui.scene import assert_readable, blank_maps, prompts, seated, to_the_kind, to_the_question  # noqa: F401

from sim.game.briefs.chapters import help_reading
from sim.game.session import Game
from sim.game.storage.copies import restarted
from sim.game.turns.questions import DECISION, HAND, PASS, PLAN, VOTE
from sim.game.turns.table import Table
from sim.game.view.appeals import Appeals
from sim.gui.screens.flow.featured_starts import featured_starts, tutorial_start
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.tutorial import begin
from sim.gui.screens.play.answers import _tip_of
from sim.gui.screens.play.still import StillScreen
from sim.gui.screens.scene.chamber import ENEMY
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_crisis_index
from sim.scenario.load import load

pytestmark = pytest.mark.extended

CALENDARS_OF_SUMMITS = [
    "armenia-2020", "union-presidency-1993",
    *(
        pytest.param(world, marks=pytest.mark.release)
        for world in ("kyrgyzstan-2000", "kazakhstan-2021", "russia-2020",
                      "siberia-2012", "nicaragua-2012", "union-kazakhstan-1995")
    ),
]  # fmt: skip
CAMPAIGNS = [
    ("real-timeline", "ARM", "bloody-january"), ("siberia", "SIB", "an-ocean-away"),
    ("preserved-ussr", "UNI", "the-union-that-stayed"),
]  # fmt: skip


def start(world, seats, bookmark, seed=3):
    return Game.start(world, seed, dict.fromkeys(seats.split(), "person"), bookmark=bookmark)


def play_at_random(stage, screen, most=None):
    """Check each question with each ally's answers, and give any of them."""
    dice = random.Random(1)
    for prompt in islice(prompts(stage, screen), most):
        for index, page in enumerate(prompt.pages):
            for member in {"", *(tile.caption.whom for tile in page.tiles)}:
                screen.question.page, screen.question.selected = index, member
                stage.step()
                assert_readable(stage)
        screen.answer(dice.choice([tile.id for tile in prompt.pages[0].tiles] or [PASS]))
        assert screen.round is None, screen.view.messages


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize("world", [*(one.world.id for one in (tutorial_start(), *featured_starts())), *CALENDARS_OF_SUMMITS])
def test_a_start_with_a_calendar_is_readable_to_its_ending(world, language):
    scenario = load(world).scenario
    bookmark = next(name for name, mark in scenario.bookmarks.items() if scenario.calendar.state in mark.seats)
    stage, screen = seated(start(world, scenario.calendar.state, bookmark), language=language)
    play_at_random(stage, screen)
    assert screen.game.is_over and stage.app.top is not screen
    stage.app.close()


def test_pointing_at_a_visit_shows_its_journey_and_the_stands_that_it_brings():
    stage, screen = seated(start("armenia-2021", "ARM", "one-brigade"))
    (page,) = to_the_kind(stage, screen, DECISION).pages
    id = next(tile.id for tile in page.tiles if tile.id.startswith("visit:pay"))
    stage.hover(f"play.answer.{id}", "After this answer")
    assert [journey.troops for journey in page.previews[id].journeys] == ["Baku", "You"]
    promised = page.previews[id].tally[0]
    screen.answer(id)
    after = help_reading(Appeals(screen.game, "ARM"))
    assert after.result == promised.result
    assert [stand[:3] for stand in after.stands.values()] == [one[1] for one in promised.flags]
    stage.app.close()


def test_the_map_of_a_visit_shows_the_rival_and_no_suspended_member_as_an_ally():
    stage, screen = seated(start("armenia-2021", "ARM", "one-brigade"))
    to_the_kind(stage, screen, VOTE)
    screen.answer("vote:abstain")
    looks = dict(next(prompts(stage, screen)).pages[0].stage.map.ground.looks)
    assert looks["AZE"] == ENEMY and "KAZ" in looks and "UZB" not in looks
    stage.app.close()


def test_a_refusal_and_the_last_fight_cost_as_much_office_as_the_gauge_loses():
    stage, screen = seated(game := start("first-appeal", "ARM", "one-good-turn"))
    warnings = []
    for prompt in prompts(stage, screen):
        if prompt.plans is None:  # the last of these is the appeal
            before = next(int(gauge.value) for gauge in screen.round.header.gauges if gauge.id == "office")
        screen.answer("vote:no" if prompt.question.kind == VOTE else prompt.pages[0].tiles[0].id)
        warnings.append(prompt.pages[0].tiles[0].caption.effects[-1].text)
    assert "A refusal may cost 4 office" in warnings
    _, office = screen.round.beats[-1].stage.tally
    cause = f"for security below {game.setting.parameters['calendar_safe'][0]:.0f}"
    assert office.detail == f"\N{MINUS SIGN}4 for the refusal\n\N{MINUS SIGN}{before - 4 - int(office.result)} {cause}"
    stage.app.close()


def test_an_outcome_repeats_the_preview_and_shows_later_events_apart():
    stage, screen = seated(start("armenia-2021", "ARM", "one-brigade", seed=16))
    (page,) = to_the_kind(stage, screen, VOTE).pages
    assert page.tiles[1].caption.effects[0].text == "Help for you: little change"
    screen.answer("vote:abstain")
    (outcome,) = (beat.stage for beat in to_the_question(stage, screen) if beat.stage.aftermath)
    assert outcome.aftermath[0].detail == "Events beyond your control ↑↑"
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize("campaign", CAMPAIGNS, ids=lambda one: one[0])
def test_the_cards_of_a_campaign_are_readable(campaign, language):
    stage, screen = seated(start(*campaign), language=language)
    play_at_random(stage, screen, 20)
    stage.app.close()


def test_the_scene_puts_the_questions_of_a_table(tmp_path):
    cards = {
        "after": card(after="early", delay=15, seats=["ALF", "BET"]), "when": card(when="flag(talked)"),
        "weekly": card(hazard=365, once=False, until="2000-02-16"), "hook": card(on="crisis_opened"),
    }  # fmt: skip
    table = Table.start(write_world(tmp_path, cards), ["ALF", "BET"], "start")
    stage, screen = seated(restarted(table.game, table.game.setup.seed), nightly_orders=True)
    asked = []
    for prompt in islice(prompts(stage, screen), 6):
        assert (prompt.question.day, prompt.question.turn) == (table.question.day, table.question.turn)
        assert screen.view.seat == table.question.seat
        asked.append(table.question.turn.subject)
        screen.answer(table.question.answers[1].id)
        table.play(table.question.answers[1])
    assert asked == ["after", "after", "when", "weekly", "weekly", "hook"]
    stage.app.close()


def test_a_card_shows_the_price_and_the_direction_of_its_move_and_its_tooltip_the_figures():
    stage, screen = seated(start(THREE_CARDS, "VAL", "spring"))
    (opening,) = to_the_question(stage, screen)
    assert opening.stage.card.title == "Your goals" and len(opening.stage.aftermath) == len(screen.game.goals("VAL"))
    prompt, compared = screen.round.prompt, 0
    assert prompt.question.kind == HAND and len(prompt.pages) == 3
    for tile in (tile for page in prompt.pages for tile in page.tiles):
        move, shown = prompt.question.move(tile.id), " ".join(effect.text for effect in tile.caption.effects)
        for meter, sign in re.findall(r"(Threat|Home|Chance of help) ([+−])\d", move.text.partition("fails")[0]):
            assert f"{meter} {'↑' if sign == '+' else '↓'}" in shown
            compared += 1
        assert all(number in move.text for number in re.findall(r"[\d.]+", tile.caption.price))
        assert all(
            figure in _tip_of(tile, 1, None).note for figure in re.findall(r"[+−]\d+", move.text.replace(tile.caption.price, ""))
        )
    assert compared
    stage.hover("play.gauge.goals", "It is true today.", seconds=10)
    stage.key("n")
    name = prompt.question.briefs[1].card
    stage.key("1")
    assert screen.game.cabinet.ledger.settled[name].part == "taken"
    stage.app.close()


def test_results_goals_and_changes_of_the_meters_are_told_once_and_in_order():
    stage, screen = seated(start("real-timeline", "KAZ", "bloody-january"))
    told, asides, before, changes = [], [], screen.round.header.gauges[:3], 0
    while True:
        beats, gauges = to_the_question(stage, screen), screen.round.header.gauges[:3]
        gauges = before if screen.round.prompt.plans else gauges  # a fight shows none, so their changes are told after it
        assert [beat.day for beat in beats] == sorted(beat.day for beat in beats)
        moved = [(old, new) for old, new in zip(before, gauges, strict=True) if abs(int(old.value) - int(new.value)) >= 5]
        blocks = [*(block for beat in beats for block in beat.stage.aftermath), *screen.round.prompt.pages[0].stage.tally]
        printed = [line for block in blocks for line in (block.result, *block.detail.splitlines()) if "→" in line]
        assert sorted(printed) == sorted(f"{old.id.title()} {old.value} → {new.value}" for old, new in moved)
        told += [beat.stage.card for beat in beats if beat.name == "news"]
        asides += [block for block in screen.round.prompt.pages[0].stage.tally if block.heading.startswith("What came of it")]
        before, changes = gauges, changes + len(moved)
        if screen.game.today >= date(2022, 6, 1):
            break
        screen.answer(next((tile.id for tile in screen.round.prompt.pages[0].tiles), PASS))
    cabinet = screen.game.cabinet
    orders = [cabinet.cards[one.card].answers[one.answer].order for one in cabinet.ledger.told if one.part != "left"]
    results = sum(order is None or not order.asks_council for order in orders)  # a roll call answers an appeal
    assert sum(len(one.lines) or 1 for one in told if one.kicker == "What came of it") + len(asides) == results
    assert asides and changes
    assert sum(one.kicker == "Your goals" for one in told) == sum(not goal.is_open for goal in screen.game.goals("KAZ")) > 0
    stage.app.close()


def test_the_end_of_a_commanded_fight_is_told_before_the_next_question():
    stage, screen = seated(start("real-timeline", "KAZ", "bloody-january"), nightly_orders=True)
    question, told = to_the_kind(stage, screen, PLAN).question, []
    while open_crisis_index(screen.game.space, question.turn.subject) >= 0:
        prompt = screen.round.prompt
        screen.answer(prompt.pages[0].tiles[0].id if prompt.plans else PASS)
        told += [beat.name for beat in to_the_question(stage, screen)]
    assert told.count("outcome") == 1 and "roll call" not in told[told.index("outcome") :]
    stage.app.close()


def test_a_crisis_that_began_before_the_game_is_told_to_its_end():
    stage, screen = seated(start("real-timeline", "ARM", "bloody-january"))
    to_the_kind(stage, screen, VOTE)
    screen.answer("vote:no")
    beats = to_the_question(stage, screen)
    assert any(beat.name == "outcome" and "Kazakhstan" in beat.stage.card.title for beat in beats)
    stage.app.close()


def test_players_at_one_screen_see_neither_the_cards_nor_the_ballot_of_the_other():
    stage, screen = seated(start("real-timeline", "ARM RUS", "bloody-january"))
    first = screen.round.prompt
    screen.answer(PASS)
    stage.step()
    assert stage.has("Hand over to") and not any(stage.has(page.stage.card.title) for page in screen.round.prompt.pages)
    assert screen.round.prompt.question.seat != first.question.seat
    voter = to_the_kind(stage, screen, VOTE).question.seat
    screen.answer("vote:no")
    second = to_the_kind(stage, screen, VOTE)
    assert second.question.seat == screen.view.seat != voter and stage.note(f"scene.seat.{voter}").state == "Sealed ballot"
    assert not stage.has("sure to fail") and stage.ui.texts().count("It fails") == 1
    stage.key("m")
    stage.key("k")
    stage.click("history.topic.orders")
    listed = [note.text for note in stage.ui.notes if note.id.startswith("history.list.")]
    assert any(entry["state"] == voter for entry in screen.game.branch.entries)
    assert stage.note("history.topic.orders").state == "on"
    assert all(text.startswith(screen.view.state_name(screen.view.seat)) for text in listed)
    stage.app.close()


def test_no_time_passes_on_a_players_map_and_a_motion_on_it_opens_in_the_scene():
    game = under_consensus(game_on("2003-03-03", "RUS"))
    stage, screen = seated(game)
    day, turn = game.day, screen.round.prompt.question.turn
    to_the_question(stage, screen)
    stage.key("m")
    assert isinstance(stage.app.top, GameScreen)
    for key in ".]nm":
        stage.key(key)
    assert stage.app.top is screen and (game.day, screen.round.prompt.question.turn) == (day, turn)
    assert game.give(Order("RUS", "propose", "exercise")) is None
    stage.key("m")
    stage.app.top.view.show_motion(serial := max(game.motions()))
    stage.step(count=3)
    assert stage.app.top is screen and screen.round.prompt.question.turn == ("RUS", VOTE, serial) and game.day == day
    stage.app.close()


def test_a_spectator_sees_a_pending_motion_in_the_scene():
    stage, screen = seated(under_consensus(game_on("2022-01-06", None)))
    stage.key("c")
    assert isinstance(stage.app.top, StillScreen) and stage.has("Asks for help") and stage.has("the council votes on")
    assert_readable(stage)
    stage.key("escape")
    assert stage.app.top is screen
    stage.app.close()


def test_in_the_past_nothing_happens_until_the_player_chooses():
    stage, screen = seated(start(THREE_CARDS, "VAL", "spring"))
    game, first = screen.game, screen.game.day
    next(prompt for prompt in prompts(stage, screen) if game.day > first + 20)
    present = game.day
    for control, day, branches in (("play.present", present, 1), ("play.branch", first, 2)):
        game.rewind(first)
        stage.step(count=3)
        assert game.day == first and stage.has("THE PAST")
        stage.click(control)
        assert (game.day, len(game.branches)) == (day, branches) and screen.round.prompt is not None
    stage.app.close()


def test_troops_that_are_on_their_way_are_not_said_to_have_stayed_away():
    stage, screen = seated(begin())
    told = []
    while stage.app.top is screen:
        screen.answer(screen.round.prompt.pages[0].tiles[0].id)
        told += [beat.stage for beat in to_the_question(stage, screen)]
    assert "Troops for Armenia" in [one.card.title for one in told]
    assert "Nobody came" not in [block.result for one in told for block in one.tally]
    assert [one.troops > 0 for one in told[-1].war.days[-1].help if one.state == screen.game.names.state("KAZ")] == [True]
    stage.app.close()


@pytest.mark.parametrize("featured", featured_starts(), ids=lambda one: one.world.id)
def test_every_answer_of_a_short_start_shows_what_it_is_for(featured):
    stage, screen = seated(start(featured.world.id, featured.state, featured.bookmark, seed=5))
    for prompt in islice(prompts(stage, screen), 6):
        shown, tiles = " ".join(stage.ui.texts()), prompt.pages[0].tiles
        assert [effect.text for tile in tiles for effect in tile.caption.effects[:2] if effect.text not in shown] == [], shown
        screen.answer(tiles[0].id)
    to_the_question(stage, screen)
    assert stage.has("men short: your brigade is") or stage.has("Your worn brigade costs")
    stage.app.close()


def test_a_question_of_war_shows_a_force_that_is_on_its_way():
    stage, screen = seated(start("armenia-2021", "ARM", "one-brigade", seed=4))
    found = 0
    for prompt in prompts(stage, screen):
        if prompt.plans is not None and prompt.plans.fight.answer == "granted":
            assert stage.has("Belarus")
            found += 1
        screen.answer(prompt.pages[0].tiles[0].id)
    assert found
    stage.app.close()


def test_an_appeal_in_a_campaign_says_what_each_answer_does_to_the_players_own_help():
    table = Table.start("real-timeline", "ARM", "bloody-january", 3, [VOTE])
    captions = table.question.briefs[0].captions
    send, veto = ([effect.text for effect in captions[id].effects] for id in ("vote:yes", "vote:no"))
    assert any(text.startswith("Help for you ↑") for text in send)
    assert any(text.startswith("Help for you ↓") for text in veto) and "It fails" in veto
