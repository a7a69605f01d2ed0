"""What the commands print: nothing foreign commands the terminal, one module alone prints, and programs get UTF-8."""

import ast
import json
import os
import subprocess
import sys
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path

import pytest

import sim.cli
from sim.cli import main
from sim.game.session import Game
from sim.game.storage import saves
from sim.scenario.load import load, load_text
from sim.utils.escaping import for_terminal

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
MINIMAL = (ROOT / "tests" / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
EVIL = "[bold red]X[/nope] :bomb: \u202e <script>alert(1)</script> | \nerror: FORGED"
"""Markup, a code of an emoji, an override of the order of reading, HTML, the edge of a cell, a line of its own."""
PRINTS = ("print", "echo", "secho", "Console", "Table", "dumps", "stdout.write", "stderr.write")


def test_one_module_alone_prints():
    """So that no command can forget to make foreign text harmless."""
    found = []
    for path in sorted(Path(sim.cli.__file__).parent.glob("*.py")):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if path.name != "output.py" and isinstance(node, ast.Call):
                name = ast.unparse(node.func)
                if any(name == one or name.endswith(f".{one}") for one in PRINTS):
                    found.append(f"{path.name}:{node.lineno}: {name}")
    assert found == []


@pytest.fixture(scope="module")
def evil(tmp_path_factory):
    """A folder with a world in which every text is hostile, as is its file's name, and a game of it."""
    folder = tmp_path_factory.mktemp("evil")
    plain = load_text(MINIMAL).scenario.model_dump(mode="json", by_alias=True, exclude_unset=True)
    plain["measures"] = {"m": {"title": EVIL, "unit": EVIL, "definition": EVIL, "expression": "stability(ALF)"}}
    plain["expect"] = {"e": {"title": EVIL, "measure": "m", "at_least": 0.0, "runs": 3}}
    plain["events"]["told"] = {"title": EVIL, "at": "2000-02-01", "do": [{"message": {"text": EVIL}}]}

    def spoilt(node: object) -> object:
        if isinstance(node, dict):
            return {"en": EVIL} if set(node) == {"en"} else {key: spoilt(value) for key, value in node.items()}
        return [spoilt(value) for value in node] if isinstance(node, list) else node

    path = folder / "evil\x1b[2J.yaml"
    path.write_text(json.dumps(spoilt(plain), ensure_ascii=False), encoding="utf-8")
    game = Game.start(str(path), 1)
    game.advance(game.day + 90, answers=False)
    return path, saves.save(game, folder / "evil\x1b[2J.article4", EVIL)


COMMANDS = (
    ["check", "WORLD", "--runs", "2"], ["run", "WORLD", "--all"], ["explain", "WORLD"], ["explain", "WORLD", "riots"],
    ["explain", "--conditions", "WORLD", "told"], ["check", "--expect", "WORLD"],
    ["batch", "WORLD", "--runs", "3", "--out", "OUT"],
    ["show", "scenario", "WORLD", "--why", "title"], ["replay", "SAVE"],
    ["run", "WORLD\x1b[2J"], ["upgrade", "WORLD", "--dry-run"], ["check", "WORLD", "--set", "title=5\x1b[2J\x9b"],
)  # fmt: skip


@pytest.mark.parametrize("arguments", COMMANDS, ids=" ".join)
def test_no_text_of_a_world_commands_the_terminal(evil, arguments, tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    places = {"WORLD": str(evil[0]), "SAVE": str(evil[1]), "OUT": str(tmp_path / "out")}
    main([places.get(word, word.replace("WORLD", places["WORLD"])) for word in arguments])
    said = capsys.readouterr()
    for text in (said.out, said.err):
        assert for_terminal(text) == text
        assert "\N{BOMB}" not in text and "Traceback" not in text
        assert not [line for line in text.splitlines() if line.startswith("error: FORGED")]
    if arguments[:2] in (["run", "WORLD"], ["check", "--expect"], ["batch", "WORLD"]):
        assert "[bold red]X[/nope] :bomb:" in said.out


@pytest.mark.parametrize(
    "arguments",
    [
        ["run", "WORLD", "--json"],
        ["check", "WORLD", "--json"],
        ["show", "scenario", "WORLD", "--json"],
        ["show", "scenario", "WORLD"],
    ],
    ids=" ".join,
)
def test_what_is_for_programs_is_utf8_and_whole_whatever_the_console_knows(evil, arguments, tmp_path):
    """On Windows what is sent into a file is written in the console's letters, which are few."""
    world = tmp_path / "world.yaml"
    world.write_text(MINIMAL.replace('name: {en: "Alfa"}', "name: {en: Alfa, ru: Мидландия}"), encoding="utf-8")
    assert "Мидландия" in world.read_text(encoding="utf-8")
    for path in (world, evil[0]):
        command = [sys.executable, "-m", "sim.cli", *(str(path) if word == "WORLD" else word for word in arguments)]
        environment = os.environ | {"PYTHONIOENCODING": "cp1252", "PYTHONPATH": str(ROOT)}
        done = subprocess.run(command, capture_output=True, env=environment, timeout=600)
        text = done.stdout.decode("utf-8")
        assert for_terminal(text) == text
        if arguments == ["show", "scenario", "WORLD"]:
            assert load_text(text).scenario == load(path).scenario
        else:
            assert all(isinstance(json.loads(line), dict) for line in text.splitlines())
        if path == world and arguments[0] == "resolve":
            assert "Мидландия" in text


def test_a_quiet_run_prints_the_digest_alone(capsys):
    assert main(["run", str(ROOT / "tests" / "worlds" / "minimal.yaml"), "--seed", "3", "--quiet"]) == 0
    quiet = capsys.readouterr().out.split()
    assert main(["run", str(ROOT / "tests" / "worlds" / "minimal.yaml"), "--seed", "3"]) == 0
    assert len(quiet) == 1 and f"digest {quiet[0]}" in capsys.readouterr().err


def test_json_can_be_redirected_into_a_string():
    with redirect_stdout(StringIO()) as printed:
        assert main(["show", "scenario", "tutorial", "--json"]) == 0
    assert json.loads(printed.getvalue())
