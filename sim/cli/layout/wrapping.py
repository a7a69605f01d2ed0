"""Wrap messages for a terminal."""

import re
import textwrap

from sim.utils.escaping import columns

PHRASE = re.compile(r"`[^`]*`|article4 [a-z]\S*|\S+ %|\[[-+\d.,]+, [-+\d]\S*")
"""What is best read on one line: a code span, a command, a percentage or an interval."""
GLUE = "\0"
"""Stands for a space at which no line is broken. Escaped text never has it."""
SEAM = "\v"
"""Stands for the second column of a wide letter, since textwrap counts letters. A line may be broken there."""
LABEL = re.compile(r" *(?:(?:\d{4}-\d\d-\d\d|#[\d-]+)  +|(?:[-*]|->|\d+\.) )")
"""A date, number or bullet at the start of a line, under which no text is put."""
CARET = re.compile(r" +\^")
CLAUSE = re.compile(r"\w+\.\d+\w? +")
HANGING = 2


def wrap(text: str, width: int, hanging: int = 0) -> list[str]:
    """Return one line as lines of at most `width` columns. The first keeps its indent; the others get `hanging` spaces.

    A longer word, such as a path, stays whole, so that it can be copied.
    """
    if columns(text) <= width:
        return [text]
    hanging = min(hanging, width // 2)
    text = PHRASE.sub(lambda phrase: phrase[0].replace(" ", GLUE) if len(phrase[0]) < width - hanging else phrase[0], text)
    padded = "".join(letter + SEAM * (columns(letter) > 1) for letter in text)
    room = width - (SEAM in padded)  # the seam at the end of a line is not counted
    lines = textwrap.wrap(
        padded, room, subsequent_indent=" " * hanging, replace_whitespace=False, break_long_words=False, break_on_hyphens=False
    )
    return [line.replace(GLUE, " ").replace(SEAM, "") for line in lines] or [""]


def refill(text: str, width: int) -> str:
    """Join the lines of each paragraph and of each clause that begins with a number such as 4.1, and wrap them to `width`."""
    lines = []
    for part in re.split(rf"\n(?=\n|\Z|{CLAUSE.pattern})|(?<=\n)\n", text):
        number = CLAUSE.match(part)
        lines += wrap(" ".join(part.split()), width, number.end() if number else 0)
    return "\n".join(lines)


def wrap_message(text: str, width: int) -> str:
    """Wrap each line of a message with a hanging indent. A source line above a caret is cut around the caret instead."""
    lines, result = text.split("\n"), []
    for index, line in enumerate(lines):
        if index + 1 < len(lines) and CARET.fullmatch(lines[index + 1]):
            source, lines[index + 1] = _cut_around(line, len(lines[index + 1]) - 1, width)
            result.append(source)
        else:
            label = LABEL.match(line)
            result += wrap(line, width, label.end() if label else len(line) - len(line.lstrip(" ")) + HANGING)
    return "\n".join(result)


def _cut_around(source: str, caret: int, width: int) -> tuple[str, str]:
    """Return the part of a source line around the column `caret` that fits in `width`, and the line with the caret."""
    excess = min(max(columns(source), caret + 1) - width, caret - width // 2)
    if excess > 0:
        lead = "  …"
        start = next((index for index in range(len(source)) if columns(source[:index]) >= excess + len(lead)), len(source))
        source, caret = lead + source[start:], caret - columns(source[:start]) + len(lead)
    if columns(source) > width:
        end = next(index for index in range(len(source)) if columns(source[: index + 1]) >= width)
        source = source[:end] + "…"
    return source, " " * caret + "^"
