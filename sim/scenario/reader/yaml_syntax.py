"""Translate YAML parser errors into readable diagnostics located at their cause."""

import re
from typing import Any, Literal, NamedTuple

import yaml

from sim.scenario.errors import Diagnostic, Source, SourceLocation

MAX_DEPTH = 64
"""Maximum nesting depth of collections."""
TOO_DEEP = f"collections are nested more than {MAX_DEPTH} levels deep"
_ODD_SPACE = re.compile(r" *(?:-|(?:- +)?[\w.-]+:)?([\xa0\u2000-\u200a\u202f\u3000])")
"""Matches a line with such a space in its indentation, after its dash or after its key."""


class _SyntaxRule(NamedTuple):
    """Maps a parser message (a pattern over `context: problem`) to a message for the author.

    In `message`, `{start}` is the start of the enclosing construct. `at` selects which of the parser's two marks is the cause.
    """

    pattern: str
    message: str
    key: str = "syntax"
    at: Literal["problem", "context", "context at the end"] = "problem"


SYNTAX_RULES = (
    _SyntaxRule(
        "quoted scalar: found unexpected (end of stream|document)|double-quoted scalar: found unexpected (end|document)",
        "the quotation mark that opens here is never closed",
        at="context",
    ),
    _SyntaxRule("maximum nesting depth", TOO_DEEP, key="too-deep"),
    _SyntaxRule(
        "ing a tag|tag handle|URI",
        "tags are not allowed: a scenario is plain data; put a text that begins with ! in quotes",
        key="tag",
    ),
    _SyntaxRule("escape|hexadecimal|hexdecimal", "no such escape; in single quotes a backslash is an ordinary character"),
    _SyntaxRule(
        "flow sequence: ",
        'a "," or "]" is missing: the list that opens at {start} is not closed',
        at="context at the end",
    ),
    _SyntaxRule(
        "flow mapping: ",
        'a "," or "}}" is missing: the mapping that opens at {start} is not closed',
        at="context at the end",
    ),
    _SyntaxRule("document start", "only one document is allowed in a file", key="second-document"),
    _SyntaxRule("scanning a directive|incompatible YAML|%YAML", "a line that begins with % is not allowed here", key="directive"),
    _SyntaxRule("scanning an (alias|anchor)", 'a name must follow "*" and "&"; put a text that begins with them in quotes'),
    _SyntaxRule("scanning a block scalar", 'after "|" and ">" the text begins on the next line, indented by spaces'),
    _SyntaxRule(
        "mapping values are not allowed",
        'unexpected ":": quote a text that contains ": ", or check the indent and the colon of the line above',
    ),
    _SyntaxRule("mapping keys are not allowed", 'unexpected "?"; put a text that begins with it in quotes'),
    _SyntaxRule("sequence entries are not allowed", 'unexpected "- ": begin the list on a line of its own'),
    _SyntaxRule("could not find expected ':'", "a key needs a colon and a space after it, as in `key: value`", at="context"),
    _SyntaxRule("block mapping: ", "this does not continue the mapping that begins at {start}: check indents and quotes"),
    _SyntaxRule("block collection: ", "this does not continue the list that begins at {start}: check indents and quotes"),
    _SyntaxRule("cannot start any token", "a text that begins with this character must be put in quotes"),
    _SyntaxRule("node content", "a value is missing here, or a bracket is closed that was never opened"),
)
"""The first matching rule applies. The patterns match the messages of libyaml."""


def place_of(source: Source, mark: Any) -> SourceLocation:
    """Return the location of a parser mark. libyaml reports the end of a text with no final line break as an extra line."""
    if mark.line < len(source.lines):
        return SourceLocation(source.name, mark.line + 1, mark.column + 1)
    return SourceLocation(source.name, len(source.lines), len(source.lines[-1]) + 1)


def syntax_diagnostic(source: Source, error: yaml.YAMLError) -> Diagnostic:
    """Return the diagnostic for a parser error. If no rule matches, the parser's own message is shown."""
    problem, context = getattr(error, "problem_mark", None), getattr(error, "context_mark", None)
    said = f"{getattr(error, 'context', None)}: {getattr(error, 'problem', None) or error}"
    mark = problem or context
    if mark is None:
        return source.fault("syntax", SourceLocation(source.name, 1, 1), said)
    place = place_of(source, mark)
    if _is_tab_in_indentation(source, place):
        return source.fault("tab-indentation", place, "a tab in the indentation", "indent with spaces")
    if pasted := _pasted_character(source, place if context is None else place_of(source, context), place):
        return pasted
    rule = next((rule for rule in SYNTAX_RULES if re.search(rule.pattern, said)), _SyntaxRule("", "{said}"))
    if context is not None and (rule.at == "context" or (rule.at == "context at the end" and _is_end(source, place))):
        place = place_of(source, context)
    start = "" if context is None else f"line {context.line + 1}, column {context.column + 1}"
    hint = _apostrophe(source, mark) or _slip(source, place, place if context is None else place_of(source, context))
    return source.fault(rule.key, place, rule.message.format(start=start, said=said), hint)


def _pasted_character(source: Source, begin: SourceLocation, place: SourceLocation) -> Diagnostic | None:
    """Return the error for a code fence, or for a no-break space where YAML needs a space.

    The parser notices such a space only on the next line with content, so the search goes back to the one before `place`, and
    includes the line at `begin`.
    """
    if source.lines[place.line - 1].startswith("```"):
        return source.fault("syntax", place, "a Markdown code fence is not YAML", "remove the lines that begin with ```")
    above = (number for number in range(place.line - 1, 0, -1) if source.lines[number - 1].strip()[:1] not in ("", "#"))
    for number in (next(above, place.line), begin.line, place.line):
        if found := _ODD_SPACE.match(source.lines[number - 1]):
            message = f"a no-break space or similar (U+{ord(found[1]):04X}) where YAML needs an ordinary space"
            return source.fault("syntax", SourceLocation(source.name, number, found.end()), message, "type the space again")
    return None


def _apostrophe(source: Source, mark: Any) -> str | None:
    """Suggest a fix for a quotation mark that ends a string early, as in `'The Duke's'`."""
    place = place_of(source, mark)
    before, after = source.lines[place.line - 1][: place.column - 1], source.lines[place.line - 1][place.column - 1 :]
    if before.endswith("'") and after[:1].isalpha():
        return "an apostrophe ends the quotation: write it twice, or put the text in double quotes"
    if before.endswith('"') and after[:1].isalpha():
        return "a quotation mark ends the quotation: put the text in single quotes"
    return None


def _slip(source: Source, place: SourceLocation, begin: SourceLocation) -> str | None:
    """Suggest a fix for a `#` that comments out the rest of a list, or for an item without its hyphen."""
    line = source.lines[place.line - 1]
    if re.search(r"[\[,{:] *#[0-9a-fA-F]{3,6}\b", source.lines[begin.line - 1]):
        return "what follows a # is a comment: put a colour in quotes, '#0050a0'"
    above = next((one for one in reversed(source.lines[: place.line - 1]) if one.strip()), "")
    if line.lstrip().startswith("- ") and not above.lstrip().startswith("- ") and _indent(line) == _indent(above):
        return f"the line above is an item too: write - {above.strip()}"
    return None


def _indent(line: str) -> int:
    """Return the indentation of a line."""
    return len(line) - len(line.lstrip())


def _is_tab_in_indentation(source: Source, place: SourceLocation) -> bool:
    """Return whether the location is a tab in the indentation of its line."""
    line = source.lines[place.line - 1]
    return line[place.column - 1 : place.column] == "\t" and not line[: place.column].strip()


def _is_end(source: Source, place: SourceLocation) -> bool:
    """Return whether only whitespace follows the location."""
    return not any(line.strip() for line in (source.lines[place.line - 1][place.column - 1 :], *source.lines[place.line :]))
