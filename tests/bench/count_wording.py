"""Count nonstandard terms in a source tree: `python tests/bench/count_wording.py [ROOT] [--list KIND...]`.

The patterns match only the senses that the project's standard terms replace, as far as a regular expression can tell them
apart. Code spans, placeholders and strings without a space (keys, flags, identifiers) are skipped.
"""

import argparse
import ast
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

KINDS = ("strings", "docstrings", "markdown", "yaml")
TERMS = {
    "live": r"lived|(?:a|one|each|every|same|many|[\d,]+) (?:life|lives)|lives? (?:a|the|it|them|one|several|again|through|on)",
    "tell": r"told|tells? (?:of|how|what|why|that|whether|the|it)",
    "say": r"(?:is|are|be|was) said|spoken",
    "keep": r"kept",
    "found cards": r"found cards?",
    "fault": r"faults?|faulty",
    "trouble": r"troubles?",
    "mend": r"mend|mends|mended|mending",
    "sound": r"unsound|(?:is|are) sound",
    "luck": r"luck",
    "drawn": r"drawn cris[ie]s|cris[ie]s (?:is |are |that are )?drawn",
    "ignorance": r"ignorance",
    "belief": r"beliefs?",
    "eve": r"eves?",
    "blind": r"blind(?<!colour-blind)",
    "partings": r"partings?",
    "door": r"doors?",
    "desk": r"desks?",
    "floor": r"floors?|the house",
    "lane": r"lanes?",
    "brink": r"brinks?",
    "landing": r"landings?|(?:answer|result)s? lands?",
    "heard": r"heard|felt",
    "purse": r"purses?|dear|dearer",
    "morning": r"mornings?",
    "aside": r"aside",
    "hangs on": r"hangs? on",
    "lies in": r"lies? in|(?:lays?|laid) over",
    "anew": r"anew",
    "sealed": r"sealed",
    "written whole": r"written whole",
    "whole number": r"whole numbers?",
    "sort": r"sorts? of|(?:a|this|that|each|every|its|one|same) sort",
    "comes with": r"(?:comes?|travels?) with",
    "whoever": r"whoever",
    "by hand": r"by hand|hand-(?:coded|labelled)",
    "world": r"worlds?(?! (?:state|bank|war|map))",
    "seat": r"seats?",
    "aim": r"aims?",
    "room": r"room",
}
PATTERN = re.compile("|".join(rf"\b(?P<t{index}>{term})\b" for index, term in enumerate(TERMS.values())), re.IGNORECASE)
ANCHOR = re.compile(r'<a id="[^"]*">')
CODE = re.compile(r"`[^`]*`|\{[^}]*\}|\]\([^)]*\)|--[\w-]+|\w+(?:[._/]\w+)+")


def terms_in(text: str) -> list[str]:
    """Return the key in `TERMS` of each nonstandard term in a text."""
    return [[*TERMS][int(str(match.lastgroup)[1:])] for match in PATTERN.finditer(CODE.sub("_", ANCHOR.sub("", text)))]


def markdown_lines(path: Path) -> Iterator[tuple[int, str]]:
    """Yield the numbered lines of a Markdown file that are outside code blocks."""
    is_code = False
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        is_code ^= line.lstrip().startswith("```")
        if not is_code:
            yield number, line


def texts(root: Path) -> Iterator[tuple[str, Path, int, str]]:
    """Yield (kind, file, line, text) for the prose of a source tree."""
    for path in sorted((root / "sim").rglob("*.py")):
        nodes = list(ast.walk(ast.parse(path.read_bytes())))
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        for node in nodes:
            if isinstance(node, ast.Constant) and isinstance(node.value, str) and " " in node.value:
                yield "docstrings" if node in docstrings else "strings", path, node.lineno, node.value
    for path in sorted(
        [*root.glob("*.md"), *(page for part in ("docs", "scenarios", "sim") for page in (root / part).rglob("*.md"))]
    ):
        yield from (("markdown", path, number, line) for number, line in markdown_lines(path))
    for path in sorted(file for part in ("scenarios", "sim") for file in (root / part).rglob("*.yaml")):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if comment := re.search(r"(?:^|\s)# (.*)", line):
                yield "yaml", path, number, comment[1]


def main() -> None:
    """Print the count of each term by kind of text, or list the matches."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("root", nargs="?", type=Path, default=Path(__file__).parents[2])
    parser.add_argument("--list", nargs="+", choices=KINDS, default=(), help="print the matches of these kinds")
    options = parser.parse_args()
    counts: Counter[tuple[str, str]] = Counter()
    for kind, path, line, text in texts(options.root):
        terms = terms_in(text)
        counts.update((term, kind) for term in terms)
        if terms and kind in options.list:
            shown = " | ".join(part.strip() for part in text.splitlines() if terms_in(part))
            print(f"{path.relative_to(options.root)}:{line}: {shown}")
    if not options.list:
        print(f"{'':14}", *(f"{kind:>10}" for kind in KINDS))
        for term in TERMS:
            print(f"{term:14}", *(f"{counts[term, kind]:10}" for kind in KINDS))
        print(f"{'total':14}", *(f"{sum(counts[term, kind] for term in TERMS):10}" for kind in KINDS))


if __name__ == "__main__":
    main()
