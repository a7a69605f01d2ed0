"""A campaign of reforms in the window: its summits by keyboard, its acts, and its ending."""

import re

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, to_the_question  # noqa: F401

from sim.game.briefs.summits import reform_caption
from sim.game.forecasting import act_rehearsals
from sim.game.session import Game
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.game.view.summit import Summit
from sim.gui.screens.flow.charter_ending import CharterEnding
from sim.gui.screens.flow.charter_halves import headline_of
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.inspectors.handbook import calendar_rules

pytestmark = pytest.mark.extended

CAMPAIGNS = {
    "KGZ": ("kyrgyzstan-campaign", "six-battalions"),
    "KAZ": ("kazakhstan-campaign", "six-months"),
    "SIB": ("siberia-campaign", "six-convoys"),
}


@pytest.fixture(autouse=True)
def few_rehearsals(monkeypatch):
    monkeypatch.setattr(act_rehearsals, "REHEARSALS", 16)


def campaign(seed, seat="KGZ", **settings):
    scenario, bookmark = CAMPAIGNS[seat]
    return seated(Game.start(scenario, seed, {seat: "person"}, bookmark=bookmark), **settings)


@pytest.mark.parametrize(("seat", "seed", "language"), [
    ("KGZ", 3, "en"), ("KGZ", 4, "ru"), ("KGZ", 8, "ru"), ("KAZ", 1, "en"), ("KAZ", 2, "ru"), ("SIB", 1, "en"), ("SIB", 2, "ru"),
])  # fmt: skip
def test_every_screen_is_readable_and_each_act_is_announced_fought_and_scored(seat, seed, language):
    (stage, screen), beats = campaign(seed, seat, language=language), []
    acts = {}

    def check(stage):
        assert_readable(stage)
        assert all(note.text != "until the game ends" for note in stage.ui.notes)
        beats.append(screen.round.beats[screen.beat])
        for note in stage.ui.notes:
            if found := re.search(r"(\d{4}) · Act (\d)", note.text):
                acts.setdefault(found[1], set()).add(found[2])
        if beats[-1].stage.call_order:
            assert any(note.id == "play.gauge.kept" for note in stage.ui.notes)

    for prompt in prompts(stage, screen, check):
        for id in prompt.pages[0].previews if prompt.summit else [""]:
            if id:
                screen.summit.shown = id
            stage.step()
            assert_readable(stage)
        assert sum(note.id.startswith("play.answer.") for note in stage.ui.notes) <= 3
        screen.answer(judgement(screen.table).id)
    stage.step()
    assert_readable(stage)
    ending, seen = stage.app.top, Summit(screen.game, seat)
    assert language == "ru" or all(acts[str(one.day.year)] == {str(act)} for act, one in enumerate(seen.results(), 1))
    assert isinstance(ending, CharterEnding) and ending.verdict.own.kept == seen.results()[-1].kept
    for result in seen.results():
        own = [beat for beat in beats if beat.crisis == result.serial]
        assert "fighting" in [beat.name for beat in own] and own[-1].stage.aftermath[0].level == result.kept / 100
        assert seen.say(result.crisis.title) in [beat.stage.card.title for beat in beats]
    stage.app.close()


def test_the_keyboard_reaches_every_step_and_the_table_shows_its_opponents():
    stage, screen = campaign(3)
    to_the_question(stage, screen)
    seen, page = Summit(screen.game, "KGZ"), screen.summit.page
    reform = next(one for one in map(seen.reform, range(6)) if one.id == "border-wars")
    other, id = page.plates[0].chips[1], "play.step.0.1"
    screen.summit.offered[0] = page.plates[0].chips[2]
    for _ in range(40):
        if stage.ui.focus != id:
            stage.key("right" if (stage.ui.focus or "").startswith("play.step.") else "tab")
    stage.key("return")
    stage.step()
    seats = screen.round.prompt.pages[0].previews[screen.summit.shown].seats
    assert screen.summit.offered[0] == other and {seat.state for seat in seats if seat.demand} == {*reform.opponents} != set()
    stage.key("1")
    assert seen.tabled == reform.index
    stage.app.close()


def test_where_no_step_gains_by_itself_a_plate_offers_the_one_that_brings_troops():
    stage, screen = campaign(1, "SIB")
    to_the_question(stage, screen)
    assert Summit(screen.game, "SIB").crisis.event == "songhua_2013"
    assert screen.summit.shown == screen.summit.offered[0].move == "summit:adopt:covers:border-wars"
    assert "You keep your own veto" in screen.table.question.move("summit:adopt:voting:all-but-one").text
    stage.app.close()


def test_without_a_reform_the_ending_has_two_equal_halves_and_leads_back_to_the_last_act():
    stage, screen = campaign(2)
    for _ in prompts(stage, screen, check=lambda stage: None):
        pass
    stage.step()
    verdict = stage.app.top.verdict
    assert verdict.own[2:] == verdict.first[2:] and verdict.ministers == screen.game.score("KGZ")
    assert "began with" in headline_of(verdict, "Osh")
    assert "would have done better" in headline_of(verdict._replace(own=verdict.own._replace(chips=(), kept=-1.0)), "Osh")
    assert [record.best for record in stage.app.settings.records.values()] == [pytest.approx(verdict.ministers)]
    stage.step(seconds=2.0)
    stage.click("ending.rewind")
    stage.step()
    stage.key("space")
    to_the_question(stage, screen)
    assert screen.round.prompt.summit and screen.game.today.year == 2017
    stage.app.close()


def test_the_full_map_the_rules_and_the_history_so_far_open_at_a_summit():
    stage, screen = campaign(3)
    next(
        prompt
        for prompt in prompts(stage, screen)
        if screen.answer(judgement(screen.table).id) or prompt.question.day.year > 2010
    )
    to_the_question(stage, screen)
    assert "5 points" in dict(calendar_rules(screen.view))["You keep"]
    stage.click("play.map")
    assert isinstance(stage.app.top, GameScreen)
    stage.step()
    assert {"open.actions", "open.history", "time.monthly"} & {note.id for note in stage.ui.notes} == {"open.history"}
    for panel in ("history", "actions", "handbook"):
        screen.view.open(panel)
        stage.step()
    stage.app.push(ending := Ending(stage.app, screen.game))
    ending.wait()
    stage.step()
    assert not ending.fault
    stage.app.close()


def test_a_proposal_says_who_keeps_a_veto_and_which_payment_its_forecast_counts():
    table = Table.start("kazakhstan-campaign", "KAZ", "six-months", 7341)
    seen = Summit(table.game, table.question.seat)
    texts = {one.id: [effect.text for effect in reform_caption(seen, one).effects] for one in map(seen.reform, (1, 2, 4))}
    assert "Only Russia keeps a veto" in texts["all-but-one"]
    assert texts["all-but-one"][1].startswith("Buy ") and texts["alert"][1].startswith("Nobody asks a price")
