"""What a newcomer stumbled over in an hour of play, each kind once."""

import re
from datetime import date
from pathlib import Path

import pytest
from gui.games import leave_questions, stage_on
from gui.scene import prompts, seated
from gui.stage import Stage

from sim.game.briefs.decisions import decision_brief
from sim.game.forecasting.service import Foresight
from sim.game.session import Game
from sim.gui.i18n import translate_term
from sim.gui.map.modes import MODES
from sim.gui.scaling import usual_scale
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.common.icons import men
from sim.gui.screens.common.vote_count import ballot_tip
from sim.gui.screens.flow.game_screen import GameScreen
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def small_world(day: str = "2000-10-01") -> Game:
    """The small world of six states on a morning, governed from Valden."""
    game = Game.start("tutorial", 1, {"VAL": "person"})
    game.advance(date.fromisoformat(day), answers=False)
    return game


def test_a_member_that_stays_away_moves_no_forecast_and_has_no_chance_of_an_aye():
    game = small_world("2000-10-31")
    while not game.snapshot.open_rows("proposals").size:
        game.advance(game.day + 1, answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    view = stage.app.top.view
    serial = view.motions()[0]
    assert "Brenna" in {one.what for one in view.game.movers(serial)}
    assert "Dunmark" not in {one.what for one in view.game.movers(serial)}, "it has frozen its part"
    while not any(one.serial == serial for one in game.rulings):
        game.advance(game.day + 1, answers=False)
    ruling = next(one for one in game.rulings if one.serial == serial)
    view.open("vote", serial)
    stage.step(count=3)
    assert stage.has("Stays away")
    stage.key("escape")
    assert stage.app.top.view is view and not view.panel
    away = next(vote for vote in ruling.votes if vote.state == "DUN")
    assert away.choice == "absent" and ballot_tip("Dunmark", "DUN", away).note.startswith("It did not vote")
    stage.app.close()


def test_a_watched_forecast_is_asked_anew_when_a_crisis_begins():
    game = small_world()
    foresight = Foresight(game)
    first = foresight.watch(0.1, 4)
    game.advance(game.day + 3, answers=False)
    assert foresight.watch(0.1, 4) is first, "days that pass do not change it"
    game.advance(date(2000, 10, 10), answers=False)
    assert foresight.watch(0.1, 4) is not first
    foresight.close()


def test_orders_are_told_in_the_words_of_their_buttons():
    stage = stage_on("2022-01-06", size=(1280, 800), reduced_motion=True)
    view = stage.app.top.view
    entry = {"kind": "vote", "option": "yes", "whom": None, "subject": 0}
    assert order_words(view, entry) == "Vote: aye"
    assert order_words(view, entry | {"kind": "contribute"}) == "Send troops"
    assert order_words(view, entry | {"kind": "lobby", "option": "do", "whom": "ARM"}) == "Lobby: Armenia"
    assert order_words(view, entry | {"kind": "press", "option": "trade_ban", "whom": "ARM"}) == "Press: trade ban, Armenia"
    stage.app.close()


def test_what_is_opened_is_not_covered_by_the_tooltip_of_what_was_pointed_at():
    stage = stage_on("2022-01-06", size=(1600, 1000), reduced_motion=True)
    (x, y, w, h), told = stage.ui.place_of("play.gauge.money"), "What is left in your treasury."
    stage.point(x + w / 2, y + h / 2)
    assert stage.has(told)
    stage.key("u")
    stage.step(count=60)
    assert not stage.has(told)
    stage.point(x + w / 2 + 1, y + h / 2)
    assert stage.has(told)
    stage.app.close()


def test_how_hard_something_is_has_one_measure_in_the_log():
    game = Game.start("real-timeline", 7, {})
    game.advance(game.day + 3000, answers=False)
    sorts = [kinds.EVENT_KINDS[kind] for kind in (kinds.E_PROTEST, kinds.E_PRESSURE)]
    hard = [event for event in game.events if event.kind in sorts]
    assert hard and not [event.text for event in hard if re.search(r"0\.\d\d\)", event.text)]


def test_no_title_makes_small_letters_of_names():
    """`capitalize` does: "The treaty of csto"."""
    sources = [path for path in Path("sim/gui").rglob("*.py") if path.parent.name != "kit"]
    assert not [path.name for path in sources if ".capitalize()" in path.read_text()], "use sentence_case"


def test_every_legend_of_the_map_is_read_whole():
    stage = stage_on("2022-01-06", size=(1600, 1000), reduced_motion=True)
    for mode in MODES:
        stage.key(stage.ui.hint(mode.action))
        stage.step(count=2)
        legend = mode.read(stage.app.top.view.snapshot, "standard", "KAZ").legend
        assert len(legend) > 5 and not [look.title for look in legend if not stage.has(look.title)], mode.title
    stage.app.close()


def test_who_takes_over_the_screen_finds_the_decision_that_waits():
    game = Game.start("siberia", 283401729, {"SIB": "person", "CUB": "person"})
    game.advance(date(2010, 2, 2).toordinal(), answers=False)  # past the choices on the treaty's clauses
    stage, screen = seated(game)
    next(prompt for prompt in prompts(stage, screen) if prompt.question.seat == "CUB")
    assert screen.view.seat == "CUB" and stage.has("You are invited to join.")
    stage.app.close()


def test_the_slider_of_troops_reaches_what_is_asked_and_a_bound_member_is_told_why_it_may_not_refuse():
    game = Game.start("siberia", 283401729, {"SIB": "person"})
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), reduced_motion=True)
    view, seen = stage.app.top.view, {}
    while len(seen) < 2 and not game.is_over:
        leave_questions(view)
        game.pass_time(game.day + 400)  # the schedule would let ministers answer by the vote that was cast
        for one in view.waiting():
            if one.kind == "contribute":
                view.dialog = None
                view.open("actions", f"forces.{one.subject}.SIB")
                stage.step(count=2)
                refusal = stage.note(f"actions.contribute.no.{one.organisation}.{one.subject}.0")
                seen["no" in one.options] = "binds you" in refusal.state
                stage.click(f"actions.contribute.yes.{one.organisation}.{one.subject}")
                assert stage.note("sure.amount").text == men(one.value)
            elif one.kind == "vote":
                view.give(Order("SIB", "vote", "yes", one.subject, organisation=one.organisation))
        view.dialog = None
    assert seen == {True: False, False: True}
    stage.app.close()


def test_what_a_government_can_do_is_told_in_words_with_one_measure_of_ties():
    stage = stage_on("2022-01-06", size=(1600, 1000), reduced_motion=True)
    view = stage.app.top.view
    said = [text for one in view.seen.council.actions() for text in (one.label, one.price.text)]
    said += [translate_term(view.game.try_order(one.order).text) for one in view.seen.council.actions() if one.refusal]
    said += [lever.price for lever in view.game.levers(view.motions()[0], view.seat)]
    assert "freeze participation in CSTO" in said and [text for text in said if text.startswith("ties \u22122")]
    assert not [text for text in said if "_" in text or "affinity" in text]
    stage.app.close()


def test_an_appeal_that_the_law_rules_out_does_not_promise_what_it_asks_for():
    stage = stage_on("2022-01-04", size=(1600, 1000), reduced_motion=True)
    view = stage.app.top.view
    view.game.space.world.charters["contestable"] = 0  # no ruling can open what the law rules out
    while not (waiting := [one for one in view.waiting() if one.kind == "appeal"]):
        view.schedule.pass_time(view.game.day + 30)
    one = waiting[0]
    captions = decision_brief(view.game, one).captions
    found = {option: view.seen.council.appeal_prospect(one, option).result() for option in one.options}
    lower = {option: way.instrument for option, way in found.items() if way is not None and way.instrument != option}
    assert found["material_aid"].instrument == "material_aid" and lower
    assert all("The charter rules it out" in [effect.text for effect in captions[f"appeal:{option}"].effects] for option in lower)
    stage.app.close()


def test_at_the_end_each_player_has_a_verdict():
    game = Game.start("tutorial", 1, {"VAL": "person", "COS": "person"})
    game.advance(game.last_day + 1, answers=False)
    stage, _ = seated(game)
    stage.until(lambda: stage.has("How it went for Costerra"))
    stage.click("ending.other")
    stage.until(lambda: stage.has("How it went for Valden"))
    assert stage.app.top.seat == "COS"
    stage.app.close()


def test_the_sign_of_a_force_in_place_covers_no_counter_of_units():
    game = small_world("2001-01-02")
    while len([row for row in game.space.world.crises if row["stage"] == kinds.CRISIS_OPEN]) > 2:
        game.advance(game.day + 1, answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1600, 900), scale=0.75, reduced_motion=True)
    stage.app.top.ground.wait()
    stage.step(count=4)
    boxes = {target.id: target.box for target in stage.ui.targets if target.id.startswith(("map.deployment", "map.force"))}
    signs = [box for id, box in boxes.items() if id.startswith("map.deployment")]
    counters = [box for id, box in boxes.items() if id.startswith("map.force")]
    assert signs and counters
    assert not [1 for sign in signs for other in counters if sign.common(other).w > 0 and sign.common(other).h > 0]
    stage.app.close()


def test_the_usual_window_is_drawn_in_letters_that_can_be_read():
    assert [usual_scale(high) for high in (600, 720, 800, 900, 1000, 1080, 1440, 2160)] == [
        0.75,
        0.75,
        0.85,
        0.9,
        1.0,
        1.0,
        1.25,
        2.0,
    ]
