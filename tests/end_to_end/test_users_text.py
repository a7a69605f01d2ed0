"""A scenario's texts and a save's title are shown as written, even if they look like templates, patterns or markup."""

import ast
import html
import json
import re
import shutil
from pathlib import Path

import pytest

from sim.authoring.new_scenario import _extending
from sim.cli import main
from sim.game.turns.table import Table
from sim.gui.app import App
from sim.gui.i18n import choose
from sim.gui.save_slots import save_folder
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screenshot import open_place
from sim.gui.settings import Settings
from sim.scenario.load import examine, load
from sim.scenario.models.introspection import SCENARIO
from sim.scenario.reader.discovery import scenario_folder
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.seats.session import SeatSession
from sim.utils.placeholders import fill_placeholders

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
MARK = r"§{me}{}%s\1[/b]{"
"""It would break `str.format`, the `%` operator, a pattern or its replacement, and Rich's markup."""
MARK_IN_NAMES = r"§{whom}{who}{0}%d\g[/i]}"
"""The program's own placeholders too, which would be filled in if a name were formatted a second time."""
STARTS = [
    (ROOT / "docs/examples/warsaw-pact", "POL", "en"),
    *(
        pytest.param((scenario_folder() / name, seat, language), marks=pytest.mark.release)
        for name, seat in (("tutorial", "VAL"), ("real-timeline", "ARM"), ("siberia", "NIC"), ("preserved-ussr", "RUS"))
        for language in ("en", "ru")
    ),
]
PANELS = ("history:orders", "ledger", "state", "organisation", "history:votes", "vote", "diplomacy", "amend", "save", "load")


def is_text(path):
    """Return whether the schema has a text at a path: a plain one, or one language of a text."""
    shapes = [SCENARIO.at(path), SCENARIO.at(path[:-1]) if path[-1] in LANGUAGE_CODES else None]
    return any(shape is not None and "texts by language" in shape.needed() for shape in shapes)


def marked(node, path=()):
    """Return scenario data with a mark in every text that the schema knows. Marks replace letters, since texts have limits."""
    if isinstance(node, str) and is_text(path):
        mark = MARK_IN_NAMES if path[0] in ("states", "organisations", "bases") else MARK
        return f"{node[: max(len(node) - len(mark) - 1, 6)]} {mark}"
    if isinstance(node, dict):
        return {str(key): marked(value, (*path, key)) for key, value in node.items()}
    return [marked(value, (*path, index)) for index, value in enumerate(node)] if isinstance(node, list) else node


def assert_intact(text, at_least=1):
    """Check that every mark is whole. A sentence may change its case, and the window may wrap it or cut it short."""
    text = text.casefold()
    marks = re.findall(r"§[^\s]*", text)
    for found in marks:
        shown = found.partition("…")[0] if "…" in found else None
        assert any(found.startswith(mark) or (shown and mark.startswith(shown)) for mark in (MARK, MARK_IN_NAMES)), found
    assert len(marks) >= at_least


@pytest.fixture(scope="module", params=STARTS, ids=lambda start: f"{start[0].name}-{start[2]}")
def played(request, tmp_path_factory):
    """Play a marked scenario through a program's seat. Return its folder, seat, language, save and all that the seat read."""
    source, seat, language = request.param
    folder = tmp_path_factory.mktemp("marked") / "world"
    shutil.copytree(source, folder, ignore=shutil.ignore_patterns("*.yaml", "record"))
    merged = examine(str(source)).written.data
    data = marked({key: value for key, value in merged.items() if key not in ("include", "extends", "remove", "replace")})
    for card in data["cards"].values():  # a town is named by its English text, which now has a mark
        card["place"] = "capital"
    (folder / "scenario.yaml").write_text(json.dumps(data, default=str, ensure_ascii=False), encoding="utf-8")
    bookmark = next(name for name, entry in data["bookmarks"].items() if seat in entry["seats"])
    table = Table.start(str(folder), seat, bookmark)
    session = SeatSession(table)
    read = [session.briefing().text, session.law().text, session.view(initiatives=True).text]
    for _ in range(40):
        if session.is_over:
            break
        read.append(session.view().text)
        session.play(table.question.answers[-1].id)
    return folder, seat, language, table.save(folder.parent / "game.article4", f"Game {MARK}"), "\n".join(read)


def test_a_program_reads_them_as_written(played):
    assert_intact(played[-1], at_least=50)


def test_commands_print_them_as_written(played, tmp_path, capsys):
    folder, _, language, save, _ = played
    commands = [
        ("run", folder, "--all", "--language", language),
        ("replay", save, "--decisions"),
        ("show", "rules", folder),
        ("show", "description", folder),
        ("batch", folder, "--runs", 2, "--jobs", 1, "--tables", "--out", tmp_path / "batch"),
        ("report", tmp_path / "batch"),
        ("article", save, "--language", language, "--out", tmp_path / "game.html"),
        ("article", folder, "--language", language, "--out", tmp_path / "run.html"),
    ]
    for command in commands:
        assert main([str(word) for word in command]) == 0, capsys.readouterr().err
        if command[0] == "run":
            assert_intact(capsys.readouterr().out, at_least=20)
    for page in ("game.html", "run.html", "batch/report.html"):
        markup = (tmp_path / page).read_text(encoding="utf-8").replace("\\\\", "\\")  # a report also quotes texts as JSON
        assert_intact(html.unescape(re.sub(r"<[^>]*>", " ", markup)))


def test_the_window_shows_them_as_written(played, monkeypatch):
    folder, _, language, save, _ = played
    monkeypatch.setenv("ARTICLE4_HOME", str(folder.parent))
    save_folder().mkdir(parents=True, exist_ok=True)
    shutil.copy(save, save_folder())
    app = App((1280, 720), headless=True, settings=Settings(language=language, reduced_motion=True))
    try:
        game = Table.load(save).game
        if game.out_of_office is not None:  # the screen of its downfall would hide every panel
            game.out_of_office.follow()
        screen = GameScreen(app, game)
        app.push(screen)
        view, shown = screen.view, []
        for panel in PANELS:
            app.back_to(screen)
            open_place(screen, panel, "")
            app.settle(3)
            shown += app.ui.texts()
        assert_intact("\n".join(shown), at_least=20)
        assert f"Game {MARK}" in "\n".join(shown)
        answers = [entry for entry in view.game.branch.entries if "card" in entry and entry.get("part", "taken") == "taken"]
        assert_intact("\n".join(order_words(view, entry) for entry in answers), at_least=2)
    finally:
        app.close()
        choose("en")


def test_check_warns_about_words_in_braces_except_known_placeholders(tmp_path, capsys):
    shutil.copytree(ROOT / "docs/examples/warsaw-pact", tmp_path / "pact")
    cards = tmp_path / "pact/game.yaml"
    text = cards.read_text(encoding="utf-8").replace("title: A loan from Bonn", "title: '{whom} lends {me} {} {dead}'")
    cards.write_text(text.replace("text: West Germany offers", "text: In spite of {alliance}, {whom} offers"), encoding="utf-8")
    assert main(["check", str(tmp_path / "pact")]) == 0
    findings = [line for line in "".join(capsys.readouterr()).splitlines() if "nothing fills in" in line]
    assert len(findings) == 1 and "cards.western-loan.title: nothing fills in {me}, {dead}" in findings[0]


def test_known_placeholders_are_filled_once_and_other_braces_stay():
    assert fill_placeholders("{a} {b} {c} {} {{a}} {a", {"a": r"{b}\1", "b": "2"}) == r"{b}\1 2 {c} {} {{b}\1} {a"


def test_a_parents_title_is_not_searched_for_the_words_of_the_template():
    parent = load("tutorial").scenario.model_copy(update={"title": {"en": "THE LAST DAY\n\\1"}})
    assert "# THE LAST DAY \\1, with one more crisis" in _extending("mine", parent, "tutorial")


def test_no_module_formats_a_scenarios_text_or_a_finished_sentence():
    """Whatever comes from an f-string or from the functions that read a scenario's texts must not become a format string."""
    readers = {"localised_text", "localised_name", "scenario_text", "state_name", "describe_motion", "text", "called"}

    def is_finished(node, assigned):
        if isinstance(node, ast.Name):
            return any(is_finished(value, {}) for value in assigned.get(node.id, ()))
        if isinstance(node, ast.Call):
            return getattr(node.func, "id", getattr(node.func, "attr", "")) in readers
        if isinstance(node, ast.Subscript):
            return is_finished(node.value, assigned)
        return isinstance(node, ast.JoinedStr) or any(is_finished(part, assigned) for part in getattr(node, "elts", ()))

    offenders = set()
    for path in (ROOT / "sim").rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        for function in ast.walk(ast.parse(source)) if ".format(" in source else ():
            nodes = list(ast.walk(function)) if isinstance(function, ast.FunctionDef) else []
            assigned = {}
            for node in nodes:
                if isinstance(node, ast.Assign):
                    assigned.setdefault(getattr(node.targets[0], "id", ""), []).append(node.value)
            for node in nodes:
                if isinstance(node, ast.Attribute) and node.attr == "format" and is_finished(node.value, assigned):
                    offenders.add(f"{path.relative_to(ROOT)}:{node.lineno}")
    assert not offenders, f"use sim.utils.placeholders.fill_placeholders in {sorted(offenders)}"
