"""The card table's texts are whole and claim no more than is known, and its work is spread over frames."""

from types import SimpleNamespace

import pytest
from gui.games import THREE_CARDS
from gui.stage import Stage

from sim.game.cards import card_script, previews
from sim.game.cards.ledger import CardResult
from sim.game.session import Game
from sim.game.view.situation import Situation
from sim.gui.kit.painter import CUT
from sim.gui.screens.cards import goal_panel, month_summary
from sim.gui.screens.cards.answer_odds import answer_words
from sim.gui.screens.flow.game_screen import GameScreen
from sim.report.events import ChronicleEvent
from sim.report.ruling_view import RulingView


@pytest.fixture
def stage():
    game = Game.start(THREE_CARDS, 3, {"VAL": "person"}, bookmark="spring")
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True)
    yield stage
    stage.app.close()


def put_cards_away(stage):
    stage.app.top.table.start_month()
    stage.app.top.view.paused = True
    stage.step(count=3)


def test_a_sampled_chance_of_a_goal_is_never_certain_or_impossible(stage, monkeypatch):
    screen = stage.app.top
    odds = SimpleNamespace(is_done=True, goals=screen.game.goals("VAL"), changes_from=lambda _: {"member": (0.0, 1.0)})
    monkeypatch.setattr(Situation, "forecast_goals", lambda *_: odds)
    words = answer_words(screen.view, screen.table.seen.situation, "border", "talk")
    assert words.endswith("1 % if you leave it, 99 % if this works")


def test_goals_are_not_cut_while_there_is_room(stage, monkeypatch):
    watch = stage.app.top.table.watch
    (goal,) = watch.shown()
    monkeypatch.setattr(watch, "shown", lambda: [goal._replace(name=name) for name in "abc"])
    monkeypatch.setattr(goal_panel, "describe_condition", lambda *_: "Valden is a member and pays its dues. " * 4 + "Always.")
    put_cards_away(stage)
    box = stage.ui.place_of("table.aims")
    lines = [note for note in stage.ui.notes if note.kind == "text" and box.contains((note.box.x, note.box.bottom))]
    assert sum(note.text.endswith("Always.") for note in lines) == 3 and all(note.state != CUT for note in lines)


def test_the_news_waits_for_the_end_of_a_count(stage, monkeypatch):
    view, game = stage.app.top.view, stage.app.top.game
    result = ChronicleEvent(1, game.day, "proposal failed", "council", "COMPACT", None, None, 1, 0, 0.0, "It failed.", False)
    monkeypatch.setattr(Game, "events", [*game.events, result])
    monkeypatch.setattr("sim.gui.screens.flow.game_screen.CountScene.draw", lambda *_: None)
    view.show_count(RulingView(*[None] * len(RulingView._fields))._replace(day=game.day))
    put_cards_away(stage)
    assert not stage.has("It failed.")
    view.count = None
    stage.step(count=3)
    assert stage.has("It failed.")


def test_the_foot_of_a_card_leaves_the_ministers_to_its_own_text(stage):
    table = stage.app.top.table
    table.event.open(next(card for card in table.hand() if card.name == "loan"))
    stage.step(count=3)
    assert stage.has("If you do not answer: It is offended.")


def test_a_result_s_changes_are_coloured_by_what_they_do_and_not_by_its_success(stage, monkeypatch):
    colours, shown = stage.ui.colours, {}
    monkeypatch.setattr(stage.ui, "text", lambda x, y, text, size, colour, *_, **__: shown.update({text: colour}) or 0.0)
    for part, moves in (("works", (2.0, -1.0, 0.3)), ("fails", (-1.0, 0.0, 2.0)), ("works", (1.0, 5.0, 0.0))):
        result = CardResult(1, "border", part, {"en": "Done."}, "", moves, {"en": "The post"})
        month_summary.draw_result(stage.app.top.table, stage.ui, result, stage.ui.screen._replace(y=len(shown)), True)
    assert shown["Threat +2, Home \N{MINUS SIGN}1"] == colours.bad
    assert shown["Threat \N{MINUS SIGN}1, Trust +2"] == colours.good
    assert shown["Threat +1, Home +5"] == colours.second


def test_one_frame_evaluates_at_most_one_card(stage, monkeypatch):
    table, present, frames = stage.app.top.table, previews.presented, []
    monkeypatch.setattr(previews, "presented", lambda *arguments: frames.append(stage.now) or present(*arguments))
    assert table.cabinet.take("border", "speech") is None
    stage.step()
    assert len(frames) == len(set(frames)) == 3 and stage.has("A strike")


def test_dealing_compiles_nothing_after_the_deck_was_compiled_ahead(monkeypatch):
    monkeypatch.setattr(card_script, "_DECKS", {})
    cabinet = Game.start(THREE_CARDS, 3, {"VAL": "person"}, bookmark="spring").cabinet
    assert all(cabinet.compile_ahead())
    rows = len(cabinet.script.deck.rows)
    assert len(cabinet.deal()) == 3 and len(cabinet.script.deck.rows) == rows > 0
