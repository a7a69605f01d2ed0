"""A player and a spectator see the rounds of a war: the next wave, a tired ally, the leaders' decisions, and the end."""

from itertools import count

import numpy as np
import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, skip_background_work, to_the_kind  # noqa: F401
from rules.fights.test_own_help_told import write

from sim.game.battles.fight_day import read_fight
from sim.game.battles.war_plans import UNCHANGED
from sim.game.briefs.war_plans import PlanWords
from sim.game.core.setup import Setup
from sim.game.session import Game
from sim.game.turns.questions import PASS, PLAN
from sim.game.turns.table import Table
from sim.game.view.relief import Relief
from sim.game.watch.history import History
from sim.gui.screens.watch.beats import DECISION, FIGHTING
from sim.gui.screens.watch.programme import beats_of
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import theatre as words
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    return write(tmp_path_factory.mktemp("war"), "", "TJK", "AFG", 50_000)


def questions(table):
    """Ask for troops and fight on. Yield the plans of each question of the war."""
    while (question := table.question) is not None:
        if question.kind == PLAN:
            yield table.schedule.wars.plans(question.turn)
        wanted = ("asked-appeal:defence", "vote:yes", "plan:wait", "plan:hold", "plan:fall_back")
        table.play(next(filter(question.move, wanted), PASS))


def test_paying_a_tired_ally_makes_a_renewal_likelier_and_the_window_shows_who_wavers(invasion, monkeypatch):
    tables = (Table.start(invasion, "TJK", ADDED_CRISIS, seed) for seed in range(1, 30))
    tired = (war for table in tables for war in questions(table) if war.tired_ally >= 0)
    war = next(war for war in tired if war.chance_of_renewal(war.plans[0]) > war.chance_of_renewal(war.plans[-1]) + 0.1)
    assert (war.plans[0].kind, war.plans[-1].kind) == ("pay", "wait")
    skip_background_work(monkeypatch)
    stage, screen = seated(war.game)
    to_the_kind(stage, screen, PLAN)
    assert_readable(stage)
    assert any(stage.has(f"{war.game.names.text('states', war.tired_ally)} {mood}") for mood in ("wants out", "is tiring"))
    assert stage.has("Renewal vote")
    assert stage.has("Dead")
    stage.app.close()


def test_an_invaded_state_chooses_its_first_stand_and_hears_only_offers_that_it_can_take(invasion):
    declined = 0
    for seed in (17, 18):
        kinds = []
        for war in questions(Table.start(invasion, "TJK", ADDED_CRISIS, seed)):
            kinds.append(war.point.kind)
            assert ("treaty" in PlanWords(war).report(UNCHANGED)) == any(plan.kind == "pay" for plan in war.plans)
            declined += war.call is not None and war.request is None
        assert kinds[0] == "opening"
    assert declined > 0


def test_ministers_decline_what_the_player_has_just_declined_twice(invasion):
    table = Table.start(invasion, "TJK", ADDED_CRISIS, 1)
    while question := table.question:  # it never appeals, so the patron names a price at each lost town
        table.play(next(filter(question.move, ("asked-appeal:none", "plan:wait", "plan:hold", "plan:fall_back")), PASS))
    assert any("declined this twice" in reason for _, reason in table.schedule.wars.taken.values())
    assert all(entry["option"] == "no" for entry in table.game.past_orders if entry["kind"] == "price")
    assert table.game.space.world.outcomes["independence"][table.game.names.state("TJK")] == 70


@pytest.fixture(scope="module")
def in_2023(tmp_path_factory):
    event = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}"
    (file := tmp_path_factory.mktemp("war") / "war.yaml").write_text(
        f"format: 7\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {event}\n", "utf-8"
    )
    return str(file)


def test_an_ally_in_a_long_war_is_told_its_days_in_order_and_is_not_asked_the_same_twice(in_2023, monkeypatch):
    skip_background_work(monkeypatch)
    stage, screen = seated(Game.start(in_2023, 2, {"RUS": "person"}, bookmark=ADDED_CRISIS))
    rounds, chosen, fates = {}, 0, set()
    for prompt in prompts(stage, screen, check=lambda stage: rounds.setdefault(id(screen.round), screen.round)):
        if prompt.question.kind == PLAN:
            assert screen.game.day >= chosen + 7
            fates |= {effect.text for effect in prompt.question.briefs[0].captions["plan:home"].effects}
        move = next(filter(prompt.question.move, ("asked-deal:no", "vote:yes", "send:all", "own_help:yes", "plan:stay")), PASS)
        chosen = screen.game.day if move == "own_help:yes" else chosen
        screen.answer(move)
    beats = [beat for one in rounds.values() for beat in one.beats]
    days = [one.day for beat in beats for one in (beat.stage.war.days if beat.name == FIGHTING else [beat])]
    assert chosen and len({beat.crisis for beat in beats} - {0}) > 1 and (np.diff(days) >= -7).all()
    assert not {"Panj probably holds", "The government almost surely falls"} <= fates
    stage.app.close()


def test_sending_more_troops_costs_no_trust(in_2023):
    table = Table.start(in_2023, "RUS", ADDED_CRISIS, 103)  # its own help, and a contingent on a second appeal
    lost = []
    while len(lost) < 2:
        if table.question.move("send:all"):
            relief = Relief(table.game, table.schedule.decision_of(table.question.turn))
            lost.append(relief.prospect(relief.offers(may_refuse=False)[0]).trust)
        table.play(next(filter(table.question.move, ("asked-deal:no", "vote:yes", "send:all")), PASS))
    assert lost == pytest.approx([-16, 0], abs=0.1)


def test_a_player_sees_the_date_and_range_of_a_wave_but_not_its_size(invasion):
    tables = (Table.start(invasion, "TJK", ADDED_CRISIS, seed) for seed in range(1, 10))
    war = next(war for table in tables for war in questions(table) if war.point.kind == "wave")
    invader, wave = war.game.space.world.theatre_sides[war.battle.slot, words.CHALLENGER], war.fight.wave
    assert wave.fewest <= invader["called"] <= wave.most
    assert wave.due == invader["called_on"]
    assert not war.fight.sides["called"].any()


def test_a_long_war_is_judged_at_its_end_and_keeps_asking_seldom(invasion):
    for seed in count(1):
        table = Table.start(invasion, "TJK", ADDED_CRISIS, seed)
        days = [war.game.day for war in questions(table)]
        if table.game.day > table.game.first_day + 150 or seed > 30:
            break
    game = table.game
    assert game.first_day + 150 < game.day < game.last_day
    assert theatre_of(game.space, game.space.world.main_fight["crisis"].item(0)) < 0
    assert 2 <= len(days) <= 9


def test_a_war_that_was_saved_while_a_wave_gathered_goes_on_alike(invasion, tmp_path):
    games = (Game.start(invasion, seed, {"RUS": "person"}, bookmark=ADDED_CRISIS) for seed in range(1, 10))
    for game in games:
        game.advance(game.day + 10, answers=False)
        serial = game.space.world.main_fight["crisis"].item(0)
        if (slot := theatre_of(game.space, serial)) >= 0 and read_fight(game.space.world, game.setting, slot, serial).wave:
            break
    loaded = Table.load(Table(game).save(tmp_path / "war.article4")).game
    for one in (game, loaded):
        one.advance(one.day + 30, answers=False)
    assert "wave arrived" in [event.kind for event in loaded.events]
    assert loaded.events == game.events


def test_a_spectator_sees_a_few_decisions_with_their_leaders_and_reasons(invasion):
    cards = []
    for history in (History(Setup(invasion, seed)) for seed in range(1, 4)):
        act = next(act for act, one in enumerate(history.episodes) if one.serial in history.added)
        beats = beats_of(history, act, "standard")
        shown = [index for index, beat in enumerate(beats) if beat.name == DECISION]
        assert len(shown) <= 3
        assert all(beats[index - 1].name == FIGHTING or beats[index - 1].day == beats[index].day for index in shown)
        cards += [beats[index].stage.card for index in shown]
    assert all(card.face is not None for card in cards)
    assert any("because" in card.text for card in cards)
