"""Text is UTF-8 in files and in redirected output, whatever the system's code page."""

import ast
import io
import sys
from pathlib import Path

import pytest

import sim
from sim.cli import _set_encoding


@pytest.mark.parametrize(
    ("platform", "chosen", "terminal", "expected"),
    [
        ("win32", "", False, "Ереван".encode()),
        ("win32", ":strict", False, "Ереван".encode()),
        ("win32", "cp1252", False, b"??????"),
        ("win32", "", True, b"??????"),
        ("linux", "", False, b"??????"),
    ],
)
def test_redirected_output_is_utf8_on_windows(monkeypatch, platform, chosen, terminal, expected):
    written = io.BytesIO()
    written.isatty = lambda: terminal
    stream = io.TextIOWrapper(written, encoding="cp1252", write_through=True)
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", platform)
        patch.setenv("PYTHONIOENCODING", chosen)
        _set_encoding(stream)
    stream.write("Ереван")
    assert written.getvalue() == expected


def uses_default_encoding(call):
    """Whether a call opens a text file without naming the encoding."""
    if any(keyword.arg == "encoding" for keyword in call.keywords):
        return False
    texts = [one.value for one in call.args if isinstance(one, ast.Constant) and isinstance(one.value, str)]
    modes = [text for text in texts if text and set(text) <= set("rwxabt+")]
    match call.func:
        case ast.Name(id="open"):
            return not any("b" in mode for mode in modes)
        case ast.Attribute(attr="open", value=owner) if "zip" not in ast.unparse(owner) and "archive" not in ast.unparse(owner):
            return any("b" not in mode for mode in modes)
        case ast.Attribute(attr="read_text"):
            return not call.args
        case ast.Attribute(attr="write_text", value=owner):
            return len(call.args) < 2 and ast.unparse(owner) != "output"
    return False


@pytest.mark.parametrize("code", ["open(p)", "open(p, 'w')", "p.open('a')", "p.read_text()", "p.write_text(t)"])
def test_a_missing_encoding_is_detected(code):
    assert uses_default_encoding(ast.parse(code).body[0].value)


@pytest.mark.extended
def test_no_text_file_is_opened_without_an_encoding():
    calls = [
        f"{path}:{node.lineno}"
        for path in sorted(Path(sim.__file__).parent.rglob("*.py"))
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8")))
        if isinstance(node, ast.Call) and uses_default_encoding(node)
    ]
    assert calls == []
