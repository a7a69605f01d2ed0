"""A pseudo-language, which is English in Greek letters, and a program that prints what is shown in it.

The language exists only as files in the folder `ARTICLE4_TEXTS`. The program runs in a process of its own, as a user's would,
because scenarios and cards are read once: `python -m gui.pseudo_language short|wide OUT.json`.
"""

import html
import json
import random
import re
import sys
from pathlib import Path
from string import ascii_letters

from sim.utils.language.po_files import split_entries

CODE = "el"
"""The Unicode CLDR supplies the months and countries of a real language, and Greek has no Latin letters."""
LETTERS = "αβψδεφγηιξκλμνοπϙρστθωϛχυζ"
TO_GREEK = str.maketrans(ascii_letters, LETTERS + LETTERS.upper())
GAMES = {
    "short": [("tutorial", "VAL", "first-quarter")],
    "wide": [
        ("real-timeline", "KAZ", "bloody-january"),
        ("real-timeline", "ARM", "forty-four-days"),
        ("siberia", "SIB", "an-ocean-away"),
    ],
}
MAIN_PANELS = ("", "council", "diplomacy", "state", "organisation", "actions", "handbook")


def to_greek(text):
    """Transliterate a message, except for the names and specifications of its placeholders."""

    def convert(match):
        if match[1]:
            return re.sub(r"(?<==)[^|}]*", lambda choice: choice[0].translate(TO_GREEK), match[0])
        return match[0].translate(TO_GREEK)

    return re.sub(r"(\{[^{}]*\})|[A-Za-z]+", convert, text)


def fill_catalogue(path):
    """Translate every message of a catalogue."""
    lines = []
    for entry in split_entries(path.read_text(encoding="utf-8")):
        texts = {keyword: text for keyword, text in entry.texts.items() if not keyword.startswith("msgstr")}
        if "msgid_plural" in texts:
            texts |= {"msgstr[0]": to_greek(texts["msgid"]), "msgstr[1]": to_greek(texts["msgid_plural"])}
        else:
            texts["msgstr"] = to_greek(texts["msgid"])
        lines += [f"{keyword} {json.dumps(text, ensure_ascii=False)}" for keyword, text in texts.items()]
    path.write_text("\n".join(lines), encoding="utf-8")


def show_history(world):
    """Yield the chronicle and the article of a run."""
    from sim.game.article.timeline import timeline_of_run
    from sim.game.core.setup import start_of
    from sim.gui.article_file import article_page
    from sim.narration.chronicle import Chronicler
    from sim.utils.language.translation import names_in

    start = start_of(world, (), "scripted", False)
    timeline = timeline_of_run(start, 3)
    chronicler = Chronicler(start.scenario, start.names.in_language(CODE, names_in(CODE)), CODE, 3)
    yield "chronicle", [line.text for line in (*chronicler.tell(timeline.rows, timeline.rulings), *chronicler.rest())]
    page = re.sub(r"<style.*</style>|<[^>]+>", "\n", article_page(timeline, CODE), flags=re.S)
    yield "article", html.unescape(page).splitlines()


def show_seat(world, state, bookmark, count):
    """Yield what a text player reads during some random moves, without the ids of the moves and cards."""
    from sim.game.turns.table import Table
    from sim.seats.session import SeatSession

    session = SeatSession(Table.start(world, (state,), bookmark, seed=1, language=CODE))
    views, choose = [session.briefing(), session.law()], random.Random(1).choice
    while len(views) < count and not session.is_over:
        views.append(view := session.view(initiatives=len(views) % 10 == 2))
        if view.facts["kind"] == "vote":
            views.append(session.explain())
        session.play(choose(["pass", choose(view.moves)]))
    session.game.close()
    moves = sorted({id for view in views for id in view.moves}, key=len, reverse=True)
    ids = re.compile(rf"(?<!\w)({'|'.join(map(re.escape, moves))})(?!\w)|\[[\w-]+\]")
    yield "seat", [line for view in views for line in ids.sub("", view.text).splitlines()]


def read_drawn(ui):
    """Return the texts of a frame, without the names by which tests know the widgets."""
    return [note.text for note in ui.notes if note.kind == "text"]


def show_main_screens(world, state):
    """Yield the text of the main screens of one game."""
    from gui.stage import Stage

    from sim.game.session import Game
    from sim.gui.screens.flow.game_screen import GameScreen
    from sim.gui.screenshot import open_place

    game = Game.start(world, 1, {state: "person"})
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), language=CODE, reduced_motion=True)
    stage.step(count=3)
    for panel in MAIN_PANELS:
        open_place(stage.app.top, panel, "")
        stage.step(count=2)
        yield f"screen {panel}", read_drawn(stage.ui)
    stage.app.close()


def show_all_screens(world, state, bookmark):
    """Yield the text of every screen that `article4 shot` can show, and of its tooltips."""
    import gui.stage  # noqa: F401  (shortens the forecasts)

    from sim.gui.kit import tooltips
    from sim.gui.screenshot import CARDS, PLACES, ScreenshotRequest, render_screen

    offered = {}
    tooltips.TooltipStack.offer = lambda self, ui, id, box, tell: offered.update({id: tell})

    for panel in (*PLACES, *CARDS):
        day, name = (None, f"{panel}:{bookmark}") if panel in CARDS else ("1993-07-20", panel)
        scenario, name = ("kazakhstan-2021", panel) if panel == "calendar" else (world, name)
        app = render_screen(ScreenshotRequest(scenario, 1, day, state, name, (1280, 720), language=CODE))
        tips = [offered.pop(id)() for id in [*offered]]
        rows = [row[:2] for tip in tips for row in ((tip.title, tip.badge), (tip.note,), tip.total or (), *tip.rows)]
        yield f"screen {panel}", [*read_drawn(app.ui), *(text for row in rows for text in row)]
        app.close()


def show_everything(extent):
    """Yield each place with its lines."""
    for world in dict.fromkeys(world for world, _, _ in GAMES[extent]):
        yield from show_history(world)
    for game in GAMES[extent]:
        yield from show_seat(*game, 12 if extent == "short" else 80)
    yield from show_main_screens(*GAMES[extent][0][:2]) if extent == "short" else show_all_screens(*GAMES[extent][0])


if __name__ == "__main__":
    Path(sys.argv[2]).write_text(json.dumps([*show_everything(sys.argv[1])]), encoding="utf-8")
