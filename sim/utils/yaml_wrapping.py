"""Break the long lines of a YAML file, and leave the others, its comments and its data as they are."""

import re
import textwrap
from collections.abc import Iterator

import yaml

WIDTH = 130
SHORT_ITEM = 44
"""A collection whose items are all shorter than this, such as a series, is filled into lines instead of one item to a line."""
ANCHOR = re.compile(r"(&\S+ +)?")


def wrap_yaml(text: str) -> str:
    """Return valid YAML with no line over `WIDTH`, except where a word is too long, such as an address.

    Raises:
        yaml.YAMLError: The text is not YAML.
    """
    while True:
        root = yaml.compose(text, Loader=yaml.CSafeLoader)
        wrapped = text
        for begin, end, new in sorted(_find_edits(text, root), reverse=True):
            wrapped = wrapped[:begin] + new + wrapped[end:]
        if wrapped == text:
            return re.sub(rf"(?m)^(?=.{{{WIDTH + 1}}})( *# )(.*)", lambda line: _fill(line[2], line[1]), text)
        text = wrapped


def _fill(words: str, indent: str) -> str:
    return textwrap.fill(
        words, WIDTH, initial_indent=indent, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )


def _is_block(node: yaml.Node | None) -> bool:
    return isinstance(node, yaml.CollectionNode) and not node.flow_style


def _find_edits(text: str, node: yaml.Node | None) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and replacement of each value below a block collection that has a long line."""
    if node is None or not _is_block(node):
        return
    reached = node.start_mark.index
    for item in node.value:
        key, value = item if isinstance(node, yaml.MappingNode) else (None, item)
        begin = value.start_mark.index
        if begin < (key.end_mark.index if key else reached):  # an alias
            continue
        end = reached = begin + len(text[begin : value.end_mark.index].rstrip())
        if _is_block(value):
            yield from _find_edits(text, value)
            continue
        first, last = text.rfind("\n", 0, begin) + 1, (text + "\n").index("\n", end)
        if max(map(len, text[first:last].split("\n"))) <= WIDTH:
            continue
        if comment := text[end:last].strip():
            margin = len(text[first:last]) - len(text[first:last].lstrip())
            yield first, last, f"{' ' * margin}{comment}\n{text[first:end]}"
        elif new := _break_value(text, value, " " * (key.start_mark.column + 2 if key else value.start_mark.column)):
            anchor = ANCHOR.findall(text[begin:end])[0]
            new = anchor.rstrip() + new if new.startswith("\n") else anchor + new
            if key:
                yield key.end_mark.index, end, ":" + new if new.startswith("\n") else ": " + new
            else:
                yield begin, end, new.lstrip()


def _break_value(text: str, node: yaml.Node, indent: str) -> str | None:
    """Return a scalar or a flow collection on several lines, or None if that would change it or lose a comment."""
    if isinstance(node, yaml.ScalarNode):
        is_plain = node.value.replace("\N{NO-BREAK SPACE}", "").isprintable()
        lines = _fill(node.value, indent)
        return f">-\n{lines}" if is_plain and " ".join(line.strip(" ") for line in lines.split("\n")) == node.value else None
    is_mapping = isinstance(node, yaml.MappingNode)
    starts = [(item[0] if is_mapping else item).start_mark.index for item in node.value]
    if not starts or starts != sorted(starts) or starts[0] < node.start_mark.index:  # empty, or a list with an alias
        return None
    items = [text[begin:end] for begin, end in zip(starts, [*starts[1:], node.end_mark.index - 1], strict=True)]
    if any(re.search(r"\s#.*\n", item) for item in items):
        return None
    items = [re.sub(r" *\n *", " ", item).strip(" ,") for item in items]
    if max(map(len, items)) >= SHORT_ITEM or (is_mapping and items[0][0].islower()):
        return "".join(f"\n{indent}{'' if is_mapping else '- '}{item}" for item in items)
    lines = [indent + ("{" if is_mapping else "[") + items[0]]
    for item in items[1:]:
        lines[-1:] = (
            [f"{lines[-1]}, {item}"] if len(lines[-1]) + len(item) + 3 <= WIDTH else [lines[-1] + ",", f"{indent} {item}"]
        )
    return "\n" + "\n".join(lines) + ("}" if is_mapping else "]")
