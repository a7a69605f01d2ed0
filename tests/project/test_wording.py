"""Command help and the manual use standard terms, as `CONTRIBUTING.md` asks."""

from pathlib import Path

from bench.count_wording import markdown_lines, terms_in

from sim.cli.app import COMMANDS, Commands

ROOT = Path(__file__).parents[2]
FORBIDDEN = {
    "live", "tell", "say", "found cards", "fault", "mend", "sound", "luck", "drawn", "ignorance", "eve", "partings", "desk",
    "purse", "hangs on", "anew", "written whole", "whole number", "whoever",
}  # fmt: skip
"""The terms that have no ordinary use in this project. Others, such as `seat` and `kept`, depend on their sense."""


def forbidden_in(text):
    return sorted(FORBIDDEN.intersection(terms_in(text)))


def help_texts():
    """Yield the help of every command and option."""
    yield from (entry.help for entry in COMMANDS)
    for command in Commands().values():
        yield from (command.help, command.epilog, *(getattr(one, "help", "") for one in command.params))


def test_old_wording_is_detected_outside_code_spans():
    assert forbidden_in("Several worlds are lived under the same luck.") == ["live", "luck"]
    assert forbidden_in("The `luck` column and `--crises drawn` keep their names.") == []


def test_command_help_uses_standard_terms():
    texts = [text for text in help_texts() if text]
    assert len(texts) > 100
    assert [text for text in texts if forbidden_in(text)] == []


def test_manual_uses_standard_terms():
    pages = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *(ROOT / "docs").rglob("*.md")]
    lines = [(page, number, line) for page in pages for number, line in markdown_lines(page)]
    assert len(lines) > 500
    assert [f"{page.name}:{number}: {forbidden_in(line)}" for page, number, line in lines if forbidden_in(line)] == []
