"""A calendar is played through its screen, which shows what the model does."""

import pytest
from calendar_game import FIVE_WITH_CARDS
from gui.stage import Stage

from sim.game.session import Game
from sim.game.turns.questions import CARD, DECISION, HAND
from sim.gui import screenshot
from sim.gui.i18n import choose
from sim.gui.kit.painter import CUT
from sim.gui.screens.common.calendar_text import format_gain, format_shift
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.summit.meanwhile import main_cause
from sim.gui.screens.summit.members import VOTE_WORDS
from sim.gui.view_state import CALENDAR
from sim.vocab import kinds
from sim.vocab.number_format import percent


@pytest.fixture
def begin(monkeypatch):
    """Return a function that opens the Armenian start, in which every pledge is called and forecasts are small."""
    monkeypatch.setattr("sim.game.forecasting.crisis_rehearsals.forecast_crisis.__defaults__", (2,))
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)
    stages = []

    def begin(**settings) -> Stage:
        game = Game.start("armenia-2020", 1, {"ARM": "person"}, bookmark="ceasefire", overrides=("parameters.calendar_call=1",))
        stages.append(Stage(lambda app: GameScreen(app, game), size=(1280, 720), **settings))
        stages[-1].app.top.view.schedule.ask = frozenset({DECISION})
        return stages[-1]

    yield begin
    for stage in stages:
        stage.app.close()
    choose("en")


def says(stage: Stage, text: str) -> bool:
    return " ".join(text.split()) in " ".join(" ".join(stage.ui.texts()).split())  # wrapping makes some spaces unbreakable


def run_to_decision(stage: Stage) -> str:
    """Let the running clock reach the calendar's next decision, and return its kind; "" if the crisis comes first."""
    screen = stage.app.top
    view = screen.view
    while not screen.summit.holds_clock and view.seen.calendar.stage == "open":
        if view.asked_card or view.dialog:  # other business is left to ministers
            view.asked_card, view.dialog, view.paused = "", None, False
            screen.table.event.card = screen.table.event.was_open = ""
        assert view.running
        view.go(min(view.game.day + 90, view.seen.calendar.steps()[-1].day.toordinal() + 1))
        stage.frame()
    stage.step(count=10)  # the members' cards are redrawn one in each frame
    stage.past_the_scenes()  # a fight may have ended on the way
    return screen.summit.board.kind if screen.summit.is_shown else ""


def test_a_visit_shows_its_effect_and_the_rivals_reply_before_time_goes_on(begin):
    stage = begin()
    view = stage.app.top.view
    calendar, day = view.seen.calendar, view.game.day
    for key in ("return", "space", "escape", "space"):  # no key loses the visit
        stage.key(key)
    assert (view.panel, view.game.day, view.running) == (CALENDAR, day, False)
    answer = next(one for one in calendar.answers() if one.order.whom and one.order.whom != calendar.courted())
    stage.click(f"summit.member.{answer.order.whom}")
    assert says(stage, calendar.say(calendar.entry.asks[answer.subject].text))
    assert says(stage, format_shift(calendar.outlook().ruling, answer.before_reply.ruling))
    stay = next(one for one in calendar.answers() if one.id == "visit:stay")
    assert says(stage, percent(answer.after.ruling)) and says(stage, format_gain(stay.after.ruling, answer.after.ruling))
    stage.key("return")
    assert says(stage, f"{view.state_name(answer.order.whom)} has your word") and not says(stage, "Baku replies")
    stage.step(count=2, seconds=1.0)
    statuses = {ask.status: ask for ask in calendar.asks()}
    assert statuses["owed"].id == answer.subject
    assert says(stage, "Baku replies") and says(stage, calendar.say(statuses["taken"].entry.taken))
    assert (view.game.day, view.running) == (day, False)
    stage.key("return")
    assert view.running and view.panel == CALENDAR


def test_a_calendar_is_played_to_its_crisis_by_the_keyboard(begin):
    stage = begin(reduced_motion=True)
    view, asked = stage.app.top.view, []
    calendar = view.seen.calendar
    while kind := run_to_decision(stage):
        asked.append(kind)
        call = calendar.call()
        assert call is None or says(stage, call[1])
        assert asked.count("phone") != 1 or says(stage, "tonight: "), "the cards explain the changes of mind"
        plot = calendar.plot()
        assert kind != "visit" or says(stage, calendar.say(plot.text))
        stage.key("right")
        assert not [note.text for note in stage.ui.notes if note.state == CUT]
        stage.key("return")
        assert call is None or says(stage, calendar.say(call[0].entry.kept))
        votes = [one.subject for one in calendar.consequences() if one.kind == "summit vote"]
        assert bool(votes) == (kind == "summit")
        assert kind != "summit" or says(stage, calendar.say(plot.succeeded)), "the first motion is not the one against it"
        for vote, words in VOTE_WORDS.items():
            assert stage.ui.texts().count(words) == votes.count(vote)
        stage.key("return")
    assert (asked.count("visit"), asked.count("summit")) == (6, 3) and "call" in asked
    assert stage.has("What do you ask of your allies?")
    stage.key("escape")
    assert stage.note("top.independence").text == f"Independence {calendar.outcomes().independence:.0f}"
    assert stage.note("top.security").text != "Security 100", "the fight has yet to be counted, but its cost is forecast"
    assert stage.note("top.ruling").text.endswith("%")


def test_the_map_keeps_the_ruling_and_the_meters_and_a_former_member_has_no_odds(begin):
    stage = begin(reduced_motion=True)
    view = stage.app.top.view
    stage.key("t")
    assert stage.note("top.ruling").text == f"Ruling {percent(view.seen.calendar.outlook().ruling)}"
    assert all(stage.note(f"table.meter.{meter}") for meter in ("threat", "home", "trust"))
    view.game.space.world.seats["status"][view.snapshot.focus, view.game.names.state("TJK")] = kinds.LEFT
    view.game.pass_time(view.game.day + 1, answers=False)
    stage.click("table.calendar")
    assert says(stage, "Has left the alliance: no vote")
    assert sum(text.startswith("veto ") for text in stage.ui.texts()) == 4
    stage.click("summit.rules")
    assert says(stage, "is called with a chance of 100 %")


def test_the_screenshot_of_a_summit_is_whole_in_russian(begin):
    wanted = screenshot.ScreenshotRequest("armenia-2020", 1, "2021-03-15", None, "calendar", (1280, 720), language="ru")
    app = screenshot.render_screen(wanted)
    assert app.top.summit.selected.startswith("summit:table:") and app.ui.place_of("summit.confirm") is not None
    assert not [note.text for note in app.ui.notes if note.state == CUT]
    app.close()
    with pytest.raises(ValueError, match="VAL follows no calendar"):
        screenshot.render_screen(screenshot.ScreenshotRequest("tutorial", seat="VAL", panel="calendar"))


def test_cards_are_answered_on_the_calendar_and_no_key_loses_one(monkeypatch):
    monkeypatch.setattr("sim.game.forecasting.crisis_rehearsals.forecast_crisis.__defaults__", (2,))
    game = Game.start(FIVE_WITH_CARDS, 1, {"CEL": "person"}, bookmark="eve", overrides=("cards.square.if=office(me) < 70",))
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True)
    view, calendar = stage.app.top.view, stage.app.top.view.seen.calendar
    view.schedule.ask = frozenset({HAND, CARD})
    for key in ("1", "return", "return"):
        stage.key(key)
    for scene, effect, result, office in (
        ("Students march", "Office −1 · Warmer: Ardia", "Banned.", 69),  # on its day
        ("It has heard", "Office +3 · Cooler: Ardia", "Spoken.", 72),  # with the month
    ):
        while stage.app.top.summit.board.kind != "card":
            if stage.app.top.summit.holds_clock:
                for key in ("left", "return", "return"):
                    stage.key(key)
            else:
                view.go(game.day + 30)
            stage.step(count=2)
        day = game.day
        for key in ("escape", "space"):
            stage.key(key)
        stage.step(count=3)
        assert (view.panel, game.day) == (CALENDAR, day) and says(stage, scene) and says(stage, effect)
        stage.key("1")
        stage.key("return")
        assert says(stage, result) and calendar.outcomes().office == office
        stage.key("return")
        stage.step(count=2)
    assert not game.cabinet.is_open and view.panel == CALENDAR
    stage.app.close()


def test_a_drift_is_put_down_to_the_motive_that_moved_most_in_its_direction():
    before, now = {"promises": 1.0, "patrons_pull": 0.0}, {"promises": 1.6, "patrons_pull": -1.0}
    assert main_cause(before, now, 0.6, is_warmer=False) == "The leading power pulls less"
    assert main_cause(before, now, 0.6, is_warmer=True) == "Has taken heart tonight"
    assert main_cause(before, now, 0.0, is_warmer=True) == "The news has warmed it"


def test_the_last_night_gives_two_calls_without_letting_time_pass(begin):
    stage = begin()
    view, calendar = stage.app.top.view, stage.app.top.view.seen.calendar
    view.game.pass_time(calendar.steps()[-1].day.toordinal() - 1, answers=False)
    view.open(CALENDAR)
    stage.step(count=3)
    day, courted = view.game.day, calendar.courted()
    assert says(stage, calendar.say(calendar.entry.last_night)) and says(stage, "BAKU IS BIDDING")
    stage.click(f"summit.member.{courted}")
    assert says(stage, calendar.say(calendar.entry.allies[courted].phone.text))
    stage.key("return")
    stage.step(count=2, seconds=1.0)
    assert says(stage, calendar.say(calendar.entry.allies[courted].phone.paid)) and says(stage, "Baku is outbid")
    stage.key("return")
    stage.step(count=3)
    assert says(stage, "You have one call left") and (view.game.day, view.running) == (day, False)


def test_a_panel_that_was_opened_from_the_calendar_closes_to_it(begin):
    stage = begin(reduced_motion=True)
    view = stage.app.top.view
    view.open("ledger")
    stage.step(count=2)
    stage.key("escape")
    assert view.panel == CALENDAR


def test_a_visit_says_why_it_cannot_go_abroad_and_its_footer_holds_many_pledges(begin, monkeypatch):
    stage = begin(reduced_motion=True)
    asks = stage.app.top.view.seen.calendar.asks()
    monkeypatch.setattr("sim.game.view.calendar.Calendar.uncalled_since", lambda self, day: asks)
    stage.click("summit.answer.visit:abroad")
    stage.key("return")
    stage.key("return")
    assert run_to_decision(stage) == "visit" and stage.ui.place_of("summit.answer.visit:abroad") is None
    assert says(stage, "Fly to Washington You have been there. The next invitation comes after the summit.")
    assert says(stage, f"Pledges not called this time: {len(asks)}.")
    assert not [note.text for note in stage.ui.notes if note.state == CUT]
