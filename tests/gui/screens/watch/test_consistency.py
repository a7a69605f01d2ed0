"""Watched histories contradict neither their runs nor themselves, and the first one of each world gets to its point."""

import re
from datetime import date
from functools import cache

import pytest
from gui import scene_checks
from gui.scene_checks import contradictions, labels

from sim.game.briefs.wording import rule_words
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.game.watch.played import PlayedStory
from sim.gui.screens.flow.watching import load_history
from sim.gui.screens.scene.chamber import ENEMY, OUTSIDER, PLAYED
from sim.gui.screens.scene.drawing import tally_so_far
from sim.gui.screens.scene.roll_call import roll_call_stage
from sim.gui.screens.scene.stage import Block, Stance
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL, chamber_on, shown_ruling
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.programme import OPENING, Programme, beats_of
from sim.rules.vocab import kinds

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
        if (war := beat.stage.war) is not None:  # the first day shows the forces and the ground of a later one
            days = (war.days[len(war.days) // 2]._replace(day=war.days[0].day),)
            beat = beat._replace(stage=beat.stage._replace(war=war._replace(days=days)))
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
    siberia = {beat.name: labels(beat).get("SIB") for beat in beats if beat.crisis == raid.serial}
    assert (siberia[DEPLOYMENT], siberia[OUTCOME]) == ("Sends troops", "Sent troops")


def test_the_union_opens_with_its_own_members_and_its_unpaid_army():
    _, beats = featured("preserved-ussr")
    assert "without Ukraine or Armenia" in beats[0].stage.card.text
    assert {"ARM", "UKR"}.isdisjoint(seat.state for seat in beats[0].stage.seats)
    assert any("payroll" in line for line in lines_of(beats[:3])) and beats[0].stage.seats[0].state == "UNI"


def test_the_fight_at_kursk_outlasts_the_timeline():
    history, beats = featured("real-timeline")
    ending = "The crisis is not over when this history ends"
    assert lines_of(beats)[-1].endswith("Kursk region of Russia. Russia does not ask the alliance.")
    assert EpisodeBeats(history, history.folded[-1], "standard").beat(OUTCOME).stage.card.title == ending


def test_the_target_of_a_players_attack_is_its_enemy_on_every_map():
    history, _ = featured("real-timeline")
    game = history.game_on(date(2022, 3, 1).toordinal(), "RUS")
    chamber, ukraine = chamber_on(PlayedStory(game, game.day), game.day, history.focus), game.names.state("UKR")
    for parties in ((ukraine, game.names.state("RUS")), (ukraine,), ()):
        looks = dict(chamber.map_of([], "standard", *parties).ground.looks)
        assert (looks["UKR"], looks["RUS"]) == (ENEMY, PLAYED)


def beats_of_seed(world, seed):
    return all_beats(History(Setup(world, seed), like=featured(world)[0]))


def beats_in(world, title, seed=None):
    """Return the stages, by the name of their beat, of the crisis in a history whose title has these words."""
    beats = featured(world)[1] if seed is None else beats_of_seed(world, seed)
    serial = next(beat.crisis for beat in beats if beat.name == APPEAL and title in beat.stage.card.title)
    return {beat.name: beat.stage for beat in beats if beat.crisis == serial}


@pytest.mark.parametrize("world", SEEDS)
def test_a_replay_puts_the_same_question_on_the_same_day(world):
    history, beats = featured(world)
    programme = Programme(is_patient=True)
    for act, vote in enumerate(beat for beat in beats if beat.name == ROLL_CALL):
        replay = programme.replay(history, act)
        replayed = beats_of(replay.history, replay.act, "standard")
        (again,) = (beat for beat in replayed if beat.name == ROLL_CALL)
        assert (again.day, again.stage.card_before.title) == (vote.day, vote.stage.card_before.title)
        assert contradictions(replay.history, replayed) == []
    programme.close()


@pytest.mark.parametrize(("counts", "text"), [(0, "Abstentions do not count."), (1, "Abstentions count against.")])
@pytest.mark.parametrize("rule", ["simple_majority", "qualified_majority"])
def test_a_majority_rule_says_how_abstentions_count(rule, counts, text):
    history, _ = featured("siberia")
    space = history.morning_of(history.episodes[0].day)[0].space
    space.world.procedures["rule"], space.world.procedures["abstention_counts"] = kinds.DECISION_RULES.index(rule), counts
    assert text in rule_words(space, history.names, history.focus, kinds.USE_OF_FORCE)
    assert "count against" in rule_words(space, history.names, history.focus, kinds.AMENDMENT, needs_yes=True)


def test_the_real_history_has_the_recorded_departures_and_every_ally_at_almaty():
    almaty = beats_in("real-timeline", "Kazakhstan")
    assert {seat.stance.label for seat in almaty[ROLL_CALL].seats} == {"Yes"} and len(almaty[DEPLOYMENT].journeys) == 5
    assert {
        "1994: The Collective Security Treaty takes effect",
        "1999: Uzbekistan, Azerbaijan and Georgia do not renew the Collective Security Treaty",
        "2012: Uzbekistan pulls out of the CSTO",
        "2024: Armenia freezes its participation in the CSTO",
    } <= {*lines_of(featured("real-timeline")[1])}


def test_the_map_pins_the_town_in_the_title_and_has_no_red_land_after_a_failed_attack():
    assert beats_in("preserved-ussr", "Batken")[APPEAL].spots[0].label == "Batken"
    attack = beats_in("preserved-ussr", "Panj", 1732)
    assert [ENEMY in dict(attack[name].map.ground.looks).values() for name in (APPEAL, OUTCOME)] == [True, False]


@pytest.mark.parametrize("world", SEEDS)
def test_remembered_troops_were_seen_to_be_sent(world):
    history, beats = featured(world)
    targets = {one.serial: history.names.states[one.target] for one in history.episodes}
    seen = {(targets[beat.crisis], date.fromordinal(beat.day).year) for beat in beats if beat.name == DEPLOYMENT}
    fronts = [(beat.crisis, day) for beat in beats if beat.stage.war for day in beat.stage.war.days]
    seen |= {(targets[crisis], date.fromordinal(day.day).year) for crisis, day in fronts if any(one.troops for one in day.help)}
    seats = (seat for beat in beats for seat in beat.stage.seats)
    assert {(seat.state, int(year)) for seat in seats for year in re.findall(r"sent it troops in (\d+)", seat.reason)} <= seen


def test_an_invasion_gets_a_scene_and_unopposed_aid_a_line():
    history = History(Setup("siberia", 13), like=featured("siberia")[0])
    assert [one.asked for one in history.episodes if one.kind == kinds.AGGRESSION] == [kinds.STATEMENT]
    assert kinds.MATERIAL_AID in {one.asked for one in history.folded} - {one.asked for one in history.episodes}
    assert any(line.endswith("The allies send aid.") for line in lines_of(beats_of_seed("preserved-ussr", 4)))


def test_the_stake_is_shown_before_the_vote_and_the_refusal_with_the_outcome():
    war = beats_in("preserved-ussr", "Civil war", 1732)
    assert war[APPEAL].tally[0][:2] == war[ROLL_CALL].tally_before[-1][:2] == ("At stake", "The government's survival")
    assert war[ROLL_CALL].call_order[-1] == "BLR"
    assert war[OUTCOME].card.text.startswith("The council refused troops. The crisis ended 7 weeks later.")


@pytest.mark.parametrize(("motive", "states"), [("shared threat", ["RUS"]), ("solidarity", [])])
def test_a_garrison_is_a_reason_only_for_its_owner_and_only_if_the_threat_decides(motive, states):
    history, _ = featured("preserved-ussr")
    scene = EpisodeBeats(history, next(one for one in history.episodes if one.kind == kinds.AGGRESSION), "standard")
    ruling = shown_ruling(scene.episode.roll_call, history.names)
    ruling = ruling._replace(votes=tuple(vote._replace(terms=((motive, 2.0),)) for vote in ruling.votes))
    seats = roll_call_stage(scene.chamber, ruling, scene.view, (), None).seats
    assert [seat.state for seat in seats if seat.reason == "Its troops are stationed there"] == states


def test_a_vote_stays_open_until_the_last_member_is_called():
    war = beats_in("preserved-ussr", "Civil war", 13)
    assert {seat.stance.label for seat in war[APPEAL].seats if seat.stance} == {"Wavering", "Asks for help"}
    results = [tally_so_far(war[ROLL_CALL], called)[0].result for called in range(len(war[ROLL_CALL].seats))]
    assert results == ["The members vote"] * 6 + ["The last word: Kazakhstan"]


def test_a_voyage_that_outlasts_the_next_appeal_keeps_its_days():
    voyage = next(beat for beat in beats_of_seed("siberia", 3) if beat.name == DEPLOYMENT)
    assert voyage.ahead is not None
    assert f"{voyage.last_day - voyage.day} days' travel" in {seat.reason for seat in voyage.stage.seats}
