"""Foreign text at the output: it commands no terminal, no reader's eye and no Markdown, and loses nothing on the way."""

import json

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from sim.utils.escaping import KEPT, as_json, for_markdown, for_terminal, single_line

ESCAPE_CODES = "\x1b]0;owned\x07\x1b[2J\x9b31m"
TURNED_ROUND = "pay \u202e000,1\u202c \u2066x\u2069"
HOSTILE = [ESCAPE_CODES, TURNED_ROUND, "a\rb", "\x08\x08\x08", "\udc80", "\U000e0041", "\u2028line"]
PUZZLES = st.text(st.sampled_from("\\`*_~|<>[]()!#&;:-+=.\"' \n\tab1/"), max_size=20)


@pytest.mark.extended
@given(st.text())
@example("".join(HOSTILE))
def test_nothing_shown_on_a_terminal_is_a_command(text):
    shown = for_terminal(text)
    assert all(letter.isprintable() or letter in KEPT or letter.isspace() for letter in shown)
    assert not set(shown) & set("\r\x0b\x0c\x1b\x85\x9b\u2028\u2029\u202e\u2066")
    assert for_terminal(shown) == shown, "who escapes twice changes nothing"


@pytest.mark.parametrize("text", ["Kyrgyzstan", "Мидландия", "名前 👩\u200d🚀", "1\u00a0000\u202f000", "two\nlines\tand a tab"])
def test_plain_text_stays_as_it_is(text):
    assert for_terminal(text) == text


@given(st.text())
def test_a_line_is_one_line(text):
    assert len(single_line(text).splitlines()) <= 1
    assert single_line("  indented  twice") == "  indented  twice"


@given(st.recursive(st.text(), lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner), max_leaves=8))
@example({"title": "".join(HOSTILE)})
def test_json_reads_back_as_the_same_and_is_no_command(data):
    for indent in (None, 2):
        text = as_json(data, indent)
        assert json.loads(text) == data
        assert for_terminal(text) == text
        text.encode()


@given(PUZZLES | st.text())
@example("<script>alert(1)</script> [a](http://x) ![b](y) **c** `d` | e &lt; _f_ ~~g~~ <!-- h -->")
@example("\\")
@example("[x]: http://y")
def test_in_markdown_a_text_is_nothing_but_text(text):
    """Read by a Markdown parser, in a heading and in a table: the very letters, no tag, link, code, emphasis or other cell."""
    reader = MarkdownIt("commonmark", {"html": True}).enable(["table", "strikethrough"])
    told = for_markdown(text)
    meant = for_terminal(single_line(text))
    tokens = reader.parse(f"# x{told}x\n\n| a | b |\n| --- | --- |\n| x{told}x | c |\n")
    cells = [token for token in tokens if token.type == "inline"]
    assert len(cells) == 5
    for cell in (cells[0], cells[3]):
        assert {part.type for part in cell.children} <= {"text", "text_special"}, cell.children
        assert "".join(part.content for part in cell.children).replace(" ", "") == f"x{meant}x".replace(" ", "")
