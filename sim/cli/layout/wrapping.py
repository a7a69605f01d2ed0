"""Break lines between words, measuring them in terminal columns."""

import re
import unicodedata
from collections.abc import Iterator

PHRASE = re.compile(r"( *)((?:`[^`]*`|article4 [a-z]|Default: (?=[^ ])| %|\[[-+\d.,]+, (?=[-+\d])|[^ ])+)")
"""A gap, and then what is best read on one line: a word, a code span, a command, a default, a percentage or an interval."""
WORD = re.compile(r"( *)([^ ]+)")
JOINT = re.compile(r"(?<=[/\\_,=])(?!\d)|(?<=[a-z]\.)(?=[A-Za-z])|(?=#)")
"""Where a path or an identifier may be broken if it is longer than a whole line."""
LABEL = re.compile(r" *(?:(?:\d{4}-\d\d-\d\d|#[\d-]+)  +|(?:[-*]|->|\d+\.) )")
"""A date, number or bullet at the start of a line, under which no text is put."""
CARET = re.compile(r" +\^")
CLAUSE = re.compile(r"\w+\.\d+\w? +")
HANGING = 2


def columns(text: str) -> int:
    """Return the display width of a text: two columns for a wide East Asian character and none for a combining mark."""
    if text.isascii():
        return len(text)
    return sum(1 + (unicodedata.east_asian_width(letter) in "WF") for letter in text if not unicodedata.combining(letter))


def wrap(text: str, width: int, hanging: int = 0) -> list[str]:
    """Return one line as lines of at most `width` columns. The first keeps its indent; the others get `hanging` spaces."""
    if columns(text) <= width:
        return [text]
    hanging = min(hanging, width // 2)
    lines = [""]
    for gap, piece in _pieces(text, width - hanging):
        if not lines[-1] or columns(lines[-1] + gap + piece) <= width:
            lines[-1] += gap + piece
        else:
            lines.append(" " * hanging + piece)
    return lines


def _pieces(text: str, room: int) -> Iterator[tuple[str, str]]:
    """Yield the largest units of a text that fit in `room` columns, each with the spaces before it."""
    for before, phrase in PHRASE.findall(text):
        for gap, word in [(before, phrase)] if columns(phrase) <= room else WORD.findall(before + phrase):
            parts = [word] if columns(word) <= room else JOINT.split(word)
            # Single letters are the last resort, as for a script without spaces.
            first, *rest = (piece for part in parts for piece in ([part] if columns(part) <= room else part))
            yield gap, first
            yield from (("", piece) for piece in rest)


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
