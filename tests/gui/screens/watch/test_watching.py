"""The spectator's scene shows the run's own log within its limits of words, and its controls work by keyboard alone."""

import re
from collections import Counter
from datetime import date

import pytest
from gui.scene import assert_readable, blank_maps  # noqa: F401
from gui.stage import Stage
from project.gate.cases import variants_for_release
from rules.fights.arena import state, write_world

from sim import lab
from sim.game.briefs.war_reports import rounded
from sim.game.core.setup import Setup
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.scene import backdrop
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, FIGHTING, OUTCOME, ROLL_CALL
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.programme import OPENING
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.screenshot import render_screen
from sim.gui.screenshot_games import ScreenshotRequest
from sim.rules.vocab import kinds
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

BALLOTS = {kinds.YES: "Yes", kinds.NO: "No", kinds.ABSTAIN: "Abstains", kinds.ABSENT: "Stays away", kinds.BARRED: "Has no vote"}


def watch(world, seed=None, **settings):
    history = load_history(Setup(str(world), seed or 0), has_seed=seed is not None)
    stage = Stage(lambda app: WatchScreen(app, history, WatchExits(app)), (1280, 720), **{"reduced_motion": True, **settings})
    return stage, stage.app.top


def each_beat(stage, screen):
    """Step through a whole history with the arrow key, and yield each beat's name."""
    screen.is_paused, seen = True, None
    while seen != (screen.act, screen.beat):
        seen = (screen.act, screen.beat)
        yield screen.programme.act(screen.history, screen.act, "standard").beats[screen.beat].name
        stage.key("right")
        stage.step()


def set_out(history, episode):
    """Return each state's troops in the council's forces: the most that any morning of the crisis has on the way."""
    most, sent = Counter(), Counter()
    for force in episode.forces:
        run, _ = history.morning_of(int(force["day"]) + 1)
        world = run.space.world
        while run.day <= history.last_day and (world.deployments["serial"] == force["subject"]).any():
            (rows,) = world.contingents[world.deployments["serial"] == force["subject"]]
            most |= Counter({(force["subject"], who): rows["troops"][who] for who in rows["route"].nonzero()[0]})
            [*run.live(run.day + 1)]
    for (_, who), troops in most.items():
        sent[who] += troops
    return sent


def assert_true_to_the_log(stage, history, episode, beat):
    states = history.names.states
    if beat == ROLL_CALL and episode.roll_call.ruling.verdict != kinds.WITHDRAWN:
        (logged,) = (one for one in history.rulings if one.ruling.serial == episode.roll_call.ruling.serial)
        shown = {note.id.removeprefix("scene.seat."): note.state for note in stage.ui.notes if note.id.startswith("scene.seat.")}
        assert shown == {states[voter]: BALLOTS[choice] for voter, choice in enumerate(logged.votes["choice"]) if choice}
    if beat == DEPLOYMENT:
        sent = [round(troops) for troops in set_out(history, episode).values()]
        assert not sent or stage.has(f"{sum(sent):,} troops")
        if episode.patron_sent is not None:
            sent.append(round(episode.patron_sent["value"]))
            assert stage.has(f"{sent[-1]:,} troops")
        assert stage.has(f"{max(sent):,}")
        assert all(stage.ui.place_of(f"scene.journey.{index}") for index in range(min(8, len(sent)))), "the largest have tags"
    if beat == OUTCOME and episode.ending is not None:
        ended = date.fromordinal(max([episode.ending["day"], *(one.ruling.day for one in episode.rulings)]))
        assert stage.has(f"{ended.day} {ended:%B %Y}")
        if episode.outcome is not None and episode.ending["value"] >= 10:
            (dead,) = re.findall(r"About ([\d,]+) dead", " ".join(stage.ui.texts()))
            assert int(dead.replace(",", "")) == pytest.approx(episode.ending["value"], rel=0.05, abs=5)


@variants_for_release
@pytest.mark.parametrize("world", shipped())
def test_every_beat_is_readable_and_true_to_the_log(world):
    stage, screen = watch(world)
    for beat in each_beat(stage, screen):
        assert_readable(stage)
        assert not [text for text in stage.ui.texts() if text.startswith("“")], "nobody is quoted"
        if screen.is_crisis:
            assert_true_to_the_log(stage, screen.history, screen.history.episodes[screen.act], beat)
    assert screen.act == screen.last_act
    stage.app.close()


@pytest.mark.parametrize(
    "world", ["real-timeline", "siberia", "preserved-ussr", pytest.param("nato", marks=pytest.mark.extended)]
)
def test_every_beat_is_readable_in_russian(world):
    stage, screen = watch(world, language="ru")
    for beat in each_beat(stage, screen):
        assert_readable(stage)
        if beat == OUTCOME:
            stage.key("u")
            assert_readable(stage)
    stage.app.close()


def test_the_reasons_are_those_of_the_chronicle():
    stage, screen = watch("real-timeline")
    screen.go_to(next(act for act, one in enumerate(screen.history.episodes) if one.asked == kinds.COLLECTIVE_DEFENCE), APPEAL)
    stage.step()
    assert stage.has("ARMENIA INVOKES ARTICLE 4")
    stage.key("right")
    stage.step()
    assert stage.has("Vetoed") and stage.has("Its army is in Ukraine")
    assert "Azerbaijan attacks Armenia" in set(lab.run("real-timeline", screen.history.setup.seed)["text"])
    stage.app.close()


def test_left_alone_a_history_plays_to_its_end_in_about_five_minutes_and_calls_members_one_by_one():
    stage, screen = watch("real-timeline", reduced_motion=False)
    began, counts = stage.now, set()
    while screen.act < screen.last_act:
        stage.frame(seconds=0.25)
        if stage.has("THE VOTE ON ARTICLE 4"):
            shown = sum(note.id.startswith("scene.seat.") and bool(note.state) for note in stage.ui.notes)
            counts.add(shown)
            assert shown == 6 or not (stage.has("Vetoed") or stage.note(f"watch.crisis.{screen.act}").state)
    assert 180 < stage.now - began < 360 and counts == set(range(7))
    stage.app.close()


def test_the_keyboard_alone_watches_asks_what_if_and_takes_a_seat():
    stage = Stage(OpeningScreen, (1280, 720), reduced_motion=True)
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, WatchScreen))
    screen, first = stage.app.top, stage.app.top.history
    assert screen.act == OPENING and stage.has("Follows the record") and stage.has("% of simulated histories")
    for key in ("space", "n", "n", "backspace", "]"):
        stage.key(key)
    assert (screen.act, screen.is_paused) == (0, True) and stage.has("Fast pace")
    appeal = screen.beat
    stage.key("return")
    assert (screen.act, screen.beat) == (0, appeal + 1), "Enter skips no vote"
    screen.go_to(next(act for act, one in enumerate(first.episodes) if one.asked == kinds.COLLECTIVE_DEFENCE), APPEAL)
    stage.step()
    stage.key("u")
    assert stage.has("The council's answer") and stage.has("Blocked")
    stage.key("escape")
    stage.key("r")
    stage.step(count=2)
    assert stage.has("Roll call, by majority")
    stage.key("right")
    stage.step()
    assert stage.has("Under consensus") and stage.has("Under majority vote") and stage.has("Nothing changes: too few")
    assert_readable(stage)
    stage.key("r")
    assert screen.history is first
    stage.key("m")
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    assert stage.app.top.view.game.today.isoformat().startswith("2022-09")
    stage.key("m")
    assert stage.app.top is screen
    stage.key("t")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    assert stage.app.top.view.seat == "ARM" and stage.app.top.game.day >= first.episodes[screen.act].day
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
def test_the_real_timelines_replay_leads_to_a_variant_in_which_the_rule_decides(language):
    stage, screen = watch("real-timeline", language=language)
    screen.go_to(next(act for act, one in enumerate(screen.history.episodes) if one.answer == "blocked"), APPEAL)
    for key in ("r", "right"):
        stage.step(count=2)
        stage.key(key)
    stage.step()
    assert language == "ru" or "had a majority in favour" in " ".join(stage.ui.texts())
    assert_readable(stage)
    stage.key("v")
    stage.until(lambda: isinstance(stage.app.top, WatchScreen) and stage.app.top is not screen)
    variant = stage.app.top
    replay = variant.programme.replay(variant.history, variant.act)
    assert (replay.before.answer, replay.after.answer) == ("blocked", "troops") and replay.before.outcome != replay.after.outcome
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize(
    ("world", "verdict"),
    [("preserved-ussr", "5 to 1: Armenia is outvoted."), ("siberia", "the Dominican Republic abstains.")],
)
def test_after_a_minoritys_veto_enter_replays_it_once_and_compares_the_dead(world, verdict, language):
    stage, screen = watch(world, language=language)
    first, texts = screen.history, []
    screen.go_to(act := [one.is_minority_veto for one in first.episodes].index(True), OUTCOME)
    for key in ("return", "return", "return", "r", "return"):
        if key == "r":  # past the rounds of its war
            screen.go_to(screen.act, OUTCOME)
        stage.step(count=2)
        assert_readable(stage)
        texts.append(" ".join(stage.ui.texts()))
        stage.key(key)
    assert language == "ru" or (verdict in texts[1] and len(re.findall(r"About [\d,]+ dead", texts[-2])) == 2)
    assert (screen.history, screen.act) == (first, act + 1)
    stage.app.close()


def small_world(tmp_path, members, events):
    states = {
        f"S{index}": state(f"Land {chr(65 + index % 26) * (1 + index // 26)}", [20 + index, 45], 50_000) for index in range(33)
    }
    charter = {"ladder": ["consultation", "aid", "defence"], "in_case_of": {"attack": "defence"}}
    pact = {"name": "Pact", "members": {f"S{index}": {} for index in range(members)}, "charter": charter}
    span = {"from": "2000-01-01", "to": "2001-12-31"}
    return write_world(
        {"span": span, "focus": "PACT", "states": states, "organisations": {"PACT": pact}, "events": events}, tmp_path
    )


@pytest.mark.parametrize("members", [3, 8, 32])
def test_a_users_own_alliance_of_any_size_can_be_watched(tmp_path, members):
    war = {"war": {"at": "2000-03-01", "crisis": {"kind": "aggression", "target": "S1", "by": "S32", "intensity": 0.9}}}
    stage, screen = watch(small_world(tmp_path, members, war), 1)
    beats = []
    for beat in each_beat(stage, screen):
        beats.append(beat)
        assert_readable(stage)
        assert sum(note.id.startswith("scene.seat.") for note in stage.ui.notes) == (0 if beat == FIGHTING else members)
    assert ROLL_CALL in beats
    stage.app.close()


@pytest.mark.parametrize("members", [0, 3])
def test_a_scenario_without_an_alliance_or_a_crisis_says_what_there_is_to_see(tmp_path, members):
    stage, screen = watch(small_world(tmp_path, members, {}), 1)
    assert "so there is no vote to watch" in " ".join(stage.ui.texts())
    assert len([*each_beat(stage, screen)]) == 2
    stage.app.close()


def test_a_screenshot_without_a_seat_shows_the_scene_only_around_a_grave_crisis():
    for day, panel, expected in (
        ("2022-01-07", "", WatchScreen),
        ("2016-01-07", "", GameScreen),
        ("2022-01-07", "none", GameScreen),
    ):
        app = render_screen(ScreenshotRequest("real-timeline", 2, day, panel=panel, size=(1280, 720)))
        assert isinstance(app.top, expected)
        app.close()
    with pytest.raises(ValueError, match="there is no beat 'end'; there are appeal, vote"):
        render_screen(ScreenshotRequest("real-timeline", panel="watch:end"))


def test_pins_wait_until_their_map_has_faded_in(monkeypatch):
    stage, screen = watch("real-timeline", reduced_motion=False)
    drawn, screen.is_paused, screen.scene.is_patient = [], True, False
    monkeypatch.setattr(backdrop, "FADE", 1000.0)
    monkeypatch.setattr(backdrop, "_blend", lambda *_: drawn.append("fade"))
    monkeypatch.setattr(backdrop, "_draw_marks", lambda *_: drawn.append("pins"))
    stage.now += backdrop.FADE
    screen.go_to(1)
    stage.until(lambda: "fade" in drawn, 60)
    assert "pins" not in drawn
    stage.step(seconds=backdrop.FADE)
    assert "pins" in drawn
    stage.app.close()


@pytest.mark.parametrize("is_unasked", [True, False], ids=["alone", "beside the council"])
def test_a_patrons_own_troops_are_shown_apart_from_the_councils(is_unasked, tmp_path):
    silence = "parameters: {appeal_habit: -5, appeal_need: 0}" if is_unasked else "parameters: {appeal_habit: 2}"
    war = "{at: 2018-05-01, crisis: {kind: aggression, target: BLR, by: USA, men: 200000}}"
    (tmp_path / "war.yaml").write_text(
        f"format: 6\nextends: real-timeline\nstart: 2018-04-25\n{silence}\nevents: {{war: {war}}}\n"
    )
    stage, screen = watch(tmp_path / "war.yaml", seed=1)
    episode = next(one for one in screen.history.episodes if one.own_help is not None)
    beats = {name: EpisodeBeats(screen.history, episode, "standard").beat(name).stage for name in (DEPLOYMENT, OUTCOME)}
    text, own = beats[DEPLOYMENT].card.text, beats[DEPLOYMENT].tally[-1]
    assert bool(episode.contingents) == episode.has_rapid_force == (not is_unasked)
    if is_unasked:
        assert text == "Russia sends troops of its own to Belarus, outside the CSTO."
    else:
        assert (
            text == "The CSTO sends troops to Belarus. The rapid reaction force (KSOR) goes first. Russia adds troops of its own."
        )
    assert own[:2] == ("Russia on its own", f"{episode.own_help.troops:,.0f} troops")
    assert len(beats[DEPLOYMENT].journeys) == len(episode.helpers)
    total = sum(round(one.troops) for one in episode.helpers)
    assert f"{rounded(total) if episode.contingents else total:,.0f} troops" in beats[OUTCOME].tally[0][1]
    for name in each_beat(stage, screen):
        assert_readable(stage)
        if name == OUTCOME:
            break


def test_escape_gives_the_arrows_back_after_tab():
    stage, screen = watch("tutorial")
    screen.is_paused = True
    for key in ("tab", "escape", "right"):
        stage.key(key)
        stage.step()
    assert stage.app.top is screen and (screen.act, screen.beat) != (OPENING, 0)
    stage.app.close()


def test_the_timeline_gives_no_answer_away_before_its_vote():
    stage, screen = watch("preserved-ussr")
    votes = 0
    for _ in each_beat(stage, screen):
        beats = screen.programme.act(screen.history, screen.act, stage.ui.theme.palette_name).beats
        if screen.is_crisis and any(beat.name == "roll call" for beat in beats[screen.beat + 1 :]):
            assert not any(stage.note(f"watch.crisis.{act}").state for act in range(screen.act, screen.last_act))
            votes += 1
    assert votes >= screen.last_act
    stage.app.close()
