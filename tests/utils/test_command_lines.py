"""Printed commands are quoted for the user's shell."""

import shlex
from pathlib import Path

import pytest

import sim
from sim.utils.command_lines import command_line

ON_WINDOWS = {
    r"C:\worlds\mine.yaml": r"C:\worlds\mine.yaml",
    "мир.yaml": "мир.yaml",
    "B:voting=ballot": "B:voting=ballot",
    "my world.yaml": '"my world.yaml"',
    "my worlds\\": '"my worlds\\\\"',
    "a&b": '"a&b"',
    "it's": '"it\'s"',
    'title="a|b"': '"title=""a|b"""',
    "%PATH% x": '^%PATH^%" x"',
    "": '""',
}


@pytest.mark.parametrize("word", ON_WINDOWS)
def test_a_word_is_quoted_for_the_platform(word, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr("sys.platform", "win32")
        on_windows = command_line(["article4", word])
        patch.setattr("sys.platform", "linux")
        elsewhere = command_line(["article4", word])
    assert on_windows == f"article4 {ON_WINDOWS[word]}"
    assert shlex.split(elsewhere) == ["article4", word]


def test_no_other_module_quotes_commands():
    files = (path for path in Path(sim.__file__).parent.rglob("*.py") if path.name != "command_lines.py")
    assert not [path for path in files if any(call in path.read_bytes() for call in (b"shlex.quote", b"shlex.join"))]
