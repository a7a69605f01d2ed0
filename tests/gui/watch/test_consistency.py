"""Watched histories contradict neither their runs nor themselves, and the first one of each world gets to its point."""

from datetime import date
from functools import cache

import pytest
from gui import scene_checks
from gui.scene_checks import contradictions, labels

from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.game.watch.played import PlayedStory
from sim.gui.screens.flow.watching import load_history
from sim.gui.screens.scene.chamber import ENEMY, OUTSIDER, PLAYED
from sim.gui.screens.scene.stage import Block, Stance
from sim.gui.screens.watch.beats import DEPLOYMENT, OUTCOME, ROLL_CALL, chamber_on
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.programme import OPENING, Programme, beats_of

pytestmark = pytest.mark.extended

SEEDS = {"real-timeline": 10, "siberia": 20, "preserved-ussr": 10}


def all_beats(history):
    history.morning = cache(history.morning)
    return [beat for act in range(OPENING, len(history.episodes) + 1) for beat in beats_of(history, act, "standard")]


@cache
def featured(world):
    history = load_history(Setup(world), has_seed=False)
    return history, all_beats(history)


def lines_of(beats):
    return [line for beat in beats for _, line in beat.stage.card.lines]


@pytest.mark.parametrize("world", SEEDS)
def test_no_beat_contradicts_the_run_or_another_beat(world):
    first, beats = featured(world)
    assert contradictions(first, beats) == []
    for seed in range(1, SEEDS[world] + 1):
        history = History(Setup(world, seed), like=first)
        assert contradictions(history, all_beats(history)) == [], f"seed {seed}"


def test_each_check_finds_its_contradiction(monkeypatch):
    history, beats = featured("siberia")
    monkeypatch.setattr(scene_checks, "ALLIED", (OUTSIDER.key,))

    def spoilt(beat):
        stage = beat.stage.with_stances({"SIB": (Stance("Sends none", "", ""), "")})._replace(tally=(Block("", "1 troops"),))
        return beat._replace(stage=stage if beat.name == DEPLOYMENT else beat.stage, ahead=None)

    messages = contradictions(history, [spoilt(beat) for beat in beats if beat.name != ROLL_CALL])
    assert {one.partition(":")[0] for one in messages} == {check.__name__ for check in scene_checks.CHECKS}


@pytest.mark.parametrize("world", SEEDS)
def test_troops_are_refused_early_and_in_an_invented_world_a_majority_would_send_them(world):
    history, beats = featured(world)
    programme = Programme(is_patient=True)
    replay = programme.replay(history, [one.answer for one in history.episodes[:3]].index("blocked"))
    programme.close()
    assert bool(replay.after.contingents) == history.has_minority_veto == (world != "real-timeline")
    assert all(one.appeal is not None for one in history.episodes)
    assert not [seat for beat in beats for seat in beat.stage.seats if seat.reason.startswith("The charter allows it")]


def test_troops_that_are_still_at_sea_when_the_fight_ends_were_sent():
    history, beats = featured("siberia")
    raid = next(one for one in history.episodes if history.names.states[one.target] == "CRI")
    siberia = {beat.name: labels(beat)["SIB"] for beat in beats if beat.crisis == raid.serial}
    assert (siberia[DEPLOYMENT], siberia[OUTCOME]) == ("Sends troops", "Sent troops")


def test_the_union_opens_with_its_own_members_and_its_unpaid_army():
    _, beats = featured("preserved-ussr")
    assert "without Ukraine or Armenia" in beats[0].stage.card.text
    assert {"ARM", "UKR"}.isdisjoint(seat.state for seat in beats[0].stage.seats)
    assert any("payroll" in line for line in lines_of(beats[:3])) and beats[0].stage.seats[0].state == "UNI"


def test_the_end_of_the_fight_at_kursk_is_no_peace():
    history, beats = featured("real-timeline")
    ending = "One battle ends in the war between Ukraine and Russia"
    assert lines_of(beats)[-1].endswith("Kursk region of Russia. Russia does not ask the alliance.")
    assert EpisodeBeats(history, history.folded[-1], "standard").beat(OUTCOME).stage.card.title == ending
    assert ending in [event.text for event in history.game_on(history.last_day).events]


def test_the_target_of_a_players_attack_is_its_enemy_on_every_map():
    history, _ = featured("real-timeline")
    game = history.game_on(date(2022, 3, 1).toordinal(), "RUS")
    chamber, ukraine = chamber_on(PlayedStory(game, game.day), game.day, history.focus), game.names.state("UKR")
    for parties in ((ukraine, game.names.state("RUS")), (ukraine,), ()):
        looks = dict(chamber.map_of([], "standard", *parties).ground.looks)
        assert (looks["UKR"], looks["RUS"]) == (ENEMY, PLAYED)
