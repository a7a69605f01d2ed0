"""The window and a text seat show the same meters, money and goals, and the same chances, prices and changes on cards."""

import re
import threading
from pathlib import Path

import pytest
from gui.games import THREE_CARDS
from gui.stage import Stage

from sim.game.forecasting.forecast import Ticket
from sim.game.turns.table import Table
from sim.gui.i18n import choose, translate
from sim.gui.screens.flow.game_screen import GameScreen

NUMBER = r"\d+(?:[.,]\d)?"
STARTS = [
    (THREE_CARDS, "VAL", "spring", "en"),
    ("real-timeline", "KAZ", "bloody-january", "ru"),
    pytest.param(("real-timeline", "ARM", "forty-four-days", "en"), marks=pytest.mark.release),
    pytest.param(("siberia", "SIB", "an-ocean-away", "ru"), marks=pytest.mark.release),
]


@pytest.fixture(params=STARTS, ids=lambda start: "-".join(start[2:]))
def both(request):
    """A window with the first month's cards on its table, and the question that a text seat gets there."""
    scenario, seat, bookmark, language = request.param
    table = Table.start(scenario, seat, bookmark, 1, ask=("hand",), language=language)
    game = table.clone().game
    stage = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), language=language, reduced_motion=True)
    stage.until(lambda: stage.app.top.table.hand() and stage.ui.place_of("table.card.0"))
    stage.step(count=5)
    yield stage, table.question
    stage.app.close()
    choose("en")


def changes_in(text: str) -> list[str]:
    names = "|".join(map(translate, ("Threat", "Home", "Trust")))
    return re.findall(rf"(?:{names}) [+−]\d+", text)


def texts_within(stage: Stage, id: str) -> list[str]:
    box = stage.ui.place_of(id)
    return [note.text for note in stage.ui.notes if note.kind == "text" and box.contains(note.box.centre)]


def test_both_show_the_same_numbers(both):
    stage, question = both
    situation, facts = question.text.partition("\n")[0], question.facts
    for id in ("threat", "home", "trust", "influence", "treasury"):
        shown = re.sub(r"[.,]0$", "", stage.note(f"top.{id}").text)
        assert re.search(rf"{shown}[.,]? ", situation), (shown, situation)
    assert all(stage.has(f"{one['label']} {one['text']}") for one in facts.get("indicators", ()))
    for goal, listed in zip(stage.app.top.view.game.goals(question.seat), facts["goals"], strict=True):
        row = " ".join(texts_within(stage, f"table.need.{goal.name}"))
        assert listed["title"] in row and listed["condition"][:25] in row
        assert (translate("not true today") in row) != listed["holds"]
    table, compared = stage.app.top.table, 0
    for card in table.hand():
        table.event.open(card)
        stage.until(lambda card=card: len(table.event.outlooks) == len(card.offers) and all(table.event.outlooks.values()))
        stage.step(count=3)
        left = question.matter.text.partition(f"[{card.name}]")[2].split("\n")[2]
        assert set(changes_in(left)) <= set(changes_in(" ".join(texts_within(stage, "event"))))
        for index, offer in enumerate(card.offers):
            move, row = question.move(f"{card.name}:{offer.name}"), texts_within(stage, f"event.answer.{index}")
            assert (move is None) == bool(offer.refusal)
            if move is None:
                continue
            chance = re.search(r"(\d+)%\)", move.text) or re.search(r"(\d+)%", move.text)
            assert (f"{chance[1]} %" if chance and chance[1] != "100" else translate("certain")) in row, (move.text, row)
            label = move.description.plain.removeprefix(card.say(offer.entry.title)).partition(")")[0]
            prices = re.findall(NUMBER, re.sub(r"\d{4}-\d\d-\d\d", "", label)) if label.startswith(" (") else []
            assert prices == [
                text.lstrip("+") for text in row[row.index(str(index + 1)) + 1 :] if re.fullmatch(rf"\+?{NUMBER}", text)
            ], (move.text, row)
            assert changes_in(move.text) == changes_in(" ".join(row)), (move.text, row)
            compared += bool(chance) + len(prices) + len(changes_in(move.text))
    assert compared >= len(table.hand())
    table.event.card = ""
    stage.step(count=5)
    stage.hover(
        f"table.need.{goal.name}", translate("Unlike other chances, those of goals allow for the scenario's coming events.")[:20]
    )


def test_the_forecast_that_a_card_quotes_stays_off_the_drawing_thread(tmp_path, monkeypatch):
    path = tmp_path / "forecasts.yaml"
    text = Path(THREE_CARDS).read_text(encoding="utf-8").replace("text: The post is weak.", "text: '{who_comes}'")
    path.write_text(text, encoding="utf-8")
    threads, start = [], Ticket.live
    monkeypatch.setattr(Ticket, "live", lambda *arguments: threads.append(threading.current_thread()) or start(*arguments))
    table = Table.start(str(path), "VAL", "spring", 1)
    expected = next(card["text"] for card in table.question.facts["cards"] if card["id"] == "border")
    assert threading.current_thread() in threads and "of 100 cases" in expected
    threads.clear()
    stage = Stage(size=(1280, 720))
    stage.app.waits_for_queries = False
    stage.app.push(GameScreen(stage.app, table.clone().game))
    stage.until(lambda: any(card.say(card.entry.text) == expected for card in stage.app.top.table.hand()), seconds=60)
    stage.app.top.table.event.scene_of(stage.app.top.table.hand()[0])
    stage.app.close()
    assert threads and threading.current_thread() not in threads
