"""Text and tables on a narrow terminal: broken between words and columns, never through a word or a number."""

import re
import shlex
import sys

import pytest

from sim.cli import main
from sim.cli.layout.tables import table_lines
from sim.cli.layout.wrapping import refill, wrap, wrap_message
from sim.cli.output import show_command
from sim.experiments.formatting.tables import Block
from sim.utils.escaping import columns

YEARS = tuple(str(year) for year in range(1992, 2028, 4))
NUMBER = "100 % [99.6, 100]"
WIDE = Block(
    "Membership by year", "a note", ("crisis", "state", *YEARS, "meaning"),
    [
        ("kyrgyz_tajik_sept_2022", "KGZ", *([NUMBER] * len(YEARS)), "a long explanation of what it is"),
        ("x", "TJK", *(["-"] * len(YEARS)), ""),
    ],
    texts=(0, 1, len(YEARS) + 2),
)  # fmt: skip


def use_terminal(monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("TERM", "dumb")
    monkeypatch.setattr("sim.cli.output.is_terminal", lambda _stream: True)


@pytest.mark.parametrize("room", [50, 74, 80, 100, 132, 160])
def test_a_table_is_cut_between_columns(room):
    lines = [*table_lines(WIDE, room)]
    text = "\n".join(lines)
    assert max(map(len, lines)) <= room
    assert text.count(NUMBER) == len(YEARS) and {*WIDE.rows[0][-1].split()} <= {*text.split()}
    heads = [part.splitlines()[0].split() for part in text.split("\n\n")]
    assert len(heads) > 1 and all(head[0] == "crisis" for head in heads)
    assert tuple(word for head in heads for word in head if word.isdigit()) == YEARS


def test_a_table_with_room_has_one_line_for_each_row():
    assert len([*table_lines(WIDE, 300)]) == 4
    assert len([*table_lines(WIDE._replace(rows=[]), 300)]) == 2


def test_long_words_in_a_table_stay_whole():
    lines = [*table_lines(Block("t", "n", ("a", "b"), [("x" * 50, "y" * 50)], texts=(0, 1)), 80)]
    assert {"x" * 50, "y" * 50} <= set(" ".join(lines).split()) and max(map(len, lines)) <= 80


def test_lines_break_at_the_best_place():
    assert wrap("run `article4 check` now", 18) == ["run", "`article4 check`", "now"]
    assert wrap("as in 75 % [40, 89]", 9) == ["as in", "75 %", "[40, 89]"]
    assert wrap("in scenarios/real-timeline/events.yaml", 30) == ["in", "scenarios/real-timeline/events.yaml"]
    assert refill("A\nb.\n\n1.1 One\n    two three\n1.2 Four\n", 12) == "A b.\n\n1.1 One two\n    three\n1.2 Four\n"


@pytest.mark.parametrize("letter", ["a", "条"])
@pytest.mark.parametrize("before", [0, 30, 60, 100])
def test_a_caret_stays_under_its_letter(letter, before):
    start = "  " + letter * before
    source, caret = wrap_message(f"{start}X{letter * (100 - before)}\n{' ' * columns(start)}^", 80).split("\n")
    assert columns(source) <= 80 and columns(source[: source.index("X")]) == caret.index("^")


@pytest.mark.skipif(sys.platform == "win32", reason="its shells continue lines in other ways")
def test_a_long_command_can_still_be_pasted(monkeypatch, capsys):
    use_terminal(monkeypatch)
    words = ["article4", "run", *["--set", "title=Two words"] * 8]
    show_command("Run", words)
    _, *lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 80 and shlex.split("\n".join(lines).replace("\\\n", "")) == words


@pytest.mark.parametrize(
    "line",
    [
        "run tutorial --all", "explain tutorial", "explain tutorial examination", "show rules", "show rules tutorial",
        "show power tutorial", "check nowhere", "check --expect tutorial --runs 2 --quiet", "run tutorial --until 1800-01-01",
        "compare tutorial tutorial --list-outcomes",
    ],
)  # fmt: skip
def test_a_terminal_gets_every_word_of_a_pipe_in_80_columns(line, monkeypatch, capsys):
    main(line.split())
    piped = "".join(capsys.readouterr())
    use_terminal(monkeypatch)
    main(line.split())
    shown = "".join(capsys.readouterr())
    assert max(map(columns, shown.splitlines())) <= 80
    assert set(re.findall(r"[^\W_]+", piped)) == set(re.findall(r"[^\W_]+", shown))
