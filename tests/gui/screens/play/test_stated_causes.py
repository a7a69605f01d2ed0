"""Screens state the costs and causes that the simulation has, and nothing before it is true."""

import re
from datetime import date

import pytest
from gui.scene import blank_maps  # noqa: F401
from gui.stage import Stage
from typer.testing import CliRunner

from sim.cli.app import app
from sim.game.briefs.war_reports import rounded
from sim.game.core.setup import Setup
from sim.game.review.calendar_review import CalendarReview
from sim.game.session import Game
from sim.game.turns.questions import DECISION, PASS, VOTE, Turn
from sim.game.turns.table import Table
from sim.game.view.council import Council
from sim.game.watch.history import History
from sim.game.watch.played import PlayedStory
from sim.gui.kit.boxes import Box
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.ending_briefs import calendar_brief, campaign_brief
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.play.prompts import prompt_of
from sim.gui.screens.play.still import Still, StillScreen
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.fighting import fighting_beat, mornings_of
from sim.gui.screens.watch.vote import roll_call_beat
from sim.gui.screenshot import render_screen
from sim.gui.screenshot_games import ScreenshotRequest
from sim.gui.settings import Settings
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended
INVASION = """format: 7
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}
"""


@pytest.fixture(scope="module")
def invasion(tmp_path_factory: pytest.TempPathFactory) -> str:
    file = tmp_path_factory.mktemp("what-if") / "invasion.yaml"
    file.write_text(INVASION, "utf-8")
    return str(file)


def after_appeal(world: str, seat: str, bookmark: str, seed: int, *overrides: str) -> Game:
    """Return a finished short start in which the player has asked for troops, and left all before that to ministers."""
    table = Table.start(world, seat, bookmark, seed, overrides=overrides)
    while not table.question.move("appeal:rapid_reaction_force"):
        table.play(PASS)
    table.play("appeal:rapid_reaction_force")
    table = Table(table.game, (DECISION, VOTE))
    while table.question is not None:
        table.play("vote:yes" if table.question.move("vote:yes") else PASS)
    return table.game


@pytest.fixture(scope="module")
def vetoed() -> CrisisScene:
    """Armenia's war, in which troops are vetoed and observers are granted two days later."""
    game = after_appeal("armenia-2021", "ARM", "one-brigade", 918615506, "parameters.appeals_most=1")
    story = PlayedStory(game, date(2022, 9, 11).toordinal())
    return CrisisScene(story, story.episodes[-1], "standard")


def test_the_roll_call_of_a_second_appeal_recalls_the_first() -> None:
    game = after_appeal("armenia-2021", "ARM", "one-brigade", 918615506, "parameters.second_appeal_face=0")
    story = PlayedStory(game, date(2022, 9, 11).toordinal())
    tally = roll_call_beat(CrisisScene(story, story.episodes[-1], "standard")).stage.tally
    assert [block.result for block in tally] == ["Adopted", "Refused on 14 September"]


def test_a_shorter_mandate_is_offered_with_the_troops_that_it_leaves(invasion: str) -> None:
    table = Table.start(invasion, "RUS", ADDED_CRISIS, 1)
    cut = re.search(r"a smaller force \(about ([\d,]+) troops instead of ([\d,]+)\)", table.question.briefs[0].text)
    assert cut and cut[0] in table.question.matter.text
    (motion,) = Council(table.game, "RUS").pending()
    assert f"{rounded(Council(table.game, 'RUS').task(motion).troops):,.0f}" == cut[2]
    table.play("asked-deal:yes")
    assert f"{rounded(Council(table.game, 'RUS').task(motion).troops):,.0f}" == cut[1]
    assert "any force is smaller" in table.game.deals("RUS")[-1].text


def test_an_appellant_is_told_by_how_much_its_own_bargains_cut_the_force(invasion: str) -> None:
    table = Table.start(invasion, "TJK", ADDED_CRISIS, 1)
    table.play("asked-appeal:defence")
    while table.question.kind != VOTE:
        table.play(PASS)
    cuts = [move for move in table.question.moves if "shorter_mandate" in move.id or "cut_motion" in move.id]
    assert len(cuts) > 1 and all("troops instead of" in (move.description.plain or move.text) for move in cuts)


def test_the_fight_after_an_appeal_does_not_begin_unasked(vetoed: CrisisScene) -> None:
    first = vetoed.episode.asked_on
    assert fighting_beat(vetoed, first, first + 2, "ARM").stage.war.days[0].answer == "open"


def test_a_roll_call_does_not_state_a_later_grant_as_its_own_result(vetoed: CrisisScene, monkeypatch: pytest.MonkeyPatch) -> None:
    assert not [block for block in roll_call_beat(vetoed).stage.tally if "gets" in block.heading]
    monkeypatch.setattr(vetoed, "is_watched", True)
    assert ("Later, on 15 September, Armenia gets", "Material aid") in [block[:2] for block in roll_call_beat(vetoed).stage.tally]


@pytest.mark.parametrize(("seed", "has_halted"), [(5, True), (8, False)])
def test_an_ending_says_if_the_front_halted_before_help_arrived(seed: int, has_halted: bool) -> None:
    game = after_appeal("siberia-convoy", "SIB", "one-convoy", seed)
    brief = calendar_brief(game, CalendarReview(game, "SIB"), Settings())
    assert brief.title == "They Came" and ("had come to a halt" in brief.text) == has_halted


def test_a_vote_on_aid_warns_that_members_may_not_pay(invasion: str) -> None:
    table = Table.start(invasion, "TJK", ADDED_CRISIS, 270266624)
    table.play("asked-appeal:aid")
    while not (motions := table.game.motions()):
        table.game.pass_time(table.game.day + 1, answers=False)
    table.schedule.early = Turn("TJK", VOTE, motions[0])  # ministers would cast this ballot, unless the map calls it up
    table.refresh()
    assert "not pay" in table.question.briefs[0].text and "not pay" in table.question.matter.text


def test_an_appeal_shows_how_members_lean_and_why_aid_is_less_likely(invasion: str) -> None:
    question = Table.start(invasion, "TJK", ADDED_CRISIS, 270266624).question
    aid, defence = (question.briefs[0].captions[f"asked-appeal:{one}"] for one in ("aid", "defence"))
    assert "not pay" in aid.effects[1].text and "not pay" in question.move("asked-appeal:aid").text
    assert "not pay" not in str(defence.effects) and {"RUS", "KAZ"} <= {*defence.reading.stands} and aid.reading.stands


@pytest.mark.parametrize("seat", ["RUS", "KAZ"])
def test_a_state_that_is_asked_for_troops_is_reminded_of_its_other_war(invasion: str, seat: str) -> None:
    table = Table.start(invasion, seat, ADDED_CRISIS, 138152518)
    for answer in ("vote:yes", "send:all"):
        while not table.question.move(answer):
            table.play(PASS)
        assert ("You are at war with Ukraine, and most" in table.question.briefs[0].text) == (seat == "RUS")
        table.play(answer)


def test_the_union_presidency_sits_with_the_unions_members() -> None:
    table = Table.start("preserved-ussr", "UNI", "the-union-that-stayed", 1)
    seated = {seat.state for seat in prompt_of(table.game, table.question, "standard").pages[0].stage.seats}
    assert seated == {"UNI", "RUS", "BLR", "KAZ", "KGZ", "TJK", "UZB", "TKM", "AZE"}


def test_a_watched_crisis_says_who_commands_the_unions_garrison() -> None:
    history = History(Setup("preserved-ussr", 722))
    episode = next(one for one in history.episodes if history.names.states[one.target] == "TJK" and one.outcome is not None)
    (stake,) = CrisisScene(history, episode, "standard").stakes
    assert stake.detail == "A garrison of 9,000 there has passed from the Union presidency to Tajikistan."


def test_a_states_panel_says_how_many_of_its_troops_are_fighting(invasion: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sim.gui.screens.hud.map_layer.MapLayer.wait", lambda self: None)
    for day, is_fighting in (("2023-04-20", False), ("2023-05-03", True)):
        shown = render_screen(ScreenshotRequest(invasion, 3, day, panel="state:TJK"))
        assert ("are in the area of the fighting" in " ".join(shown.ui.texts())) == is_fighting
        shown.close()


def test_the_tags_of_two_sides_stay_on_their_own_sides_of_the_line(vetoed: CrisisScene) -> None:
    first = mornings_of(vetoed.history, vetoed.episode).start
    scene = fighting_beat(vetoed, first, first + 4, "ARM").stage
    stage = Stage(lambda app: StillScreen(app, lambda: Still(scene, "")), (1280, 720), reduced_motion=True)
    for day in scene.war.days:
        stage.app.top.stage = scene._replace(war=scene.war._replace(days=(day,), pace=(1.0,), captions=("",)))
        stage.step(count=2)
        holder, invader = (stage.note(f"war.unit.{one.row}").box.centre[0] for one in day.forces if one.sector == 2)
        assert holder < invader  # Kapan is attacked from the east
    stage.app.close()


@pytest.mark.parametrize(("panel", "words"), [("", "22 May 2023"), ("table", "no question is open on 2023-05-22")])
def test_a_shot_shows_the_requested_day_or_says_that_it_does_not(
    invasion: str, panel: str, words: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sim.gui.screens.hud.map_layer.MapLayer.wait", lambda self: None)
    options = ["--seed", "3", "--as", "TJK", "--day", "2023-05-22", "--panel", panel, "--text"]
    assert words in CliRunner().invoke(app, ["shot", invasion, *options]).output


@pytest.mark.parametrize("language", ["en", "ru"])
def test_a_briefings_texts_are_well_inside_their_panels(language: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Loading, "_work", lambda _: None)
    panels: list[Box] = []
    monkeypatch.setattr("sim.gui.kit.core.Ui.panel", lambda ui, box, *_: panels.append(box))
    for start in featured_starts():
        stage = Stage(lambda app, start=start: Briefing(app, start), (1280, 720), language=language)
        texts = [note for note in stage.ui.notes if note.kind == "text"][2:]  # the titles are meant to lie on the picture
        for note in (note for note in texts if note.box.y < 260 or 470 < note.box.y < 570):
            assert any(note.box.within(panel.inset(4.0)) == note.box for panel in panels), note.text
        stage.app.close()


def test_an_ending_without_help_given_is_grammatical_in_russian(invasion: str) -> None:
    stage = Stage(language="ru")
    came, helped, *_ = campaign_brief(Game.start(invasion, 1, {"TJK": "person"}), "TJK").readings
    assert (came[:2], helped[:2]) == (("Кто пришёл вам на помощь", "Никто"), ("Кому вы пришли на помощь", "Никому"))
    stage.app.close()
