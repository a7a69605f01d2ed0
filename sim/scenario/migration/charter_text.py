"""Write an upgraded charter or amendment as YAML, moving each comment with the setting that it describes."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

import yaml

from sim.scenario.migration.rewriting import Edit, end_of

WIDTH = 130
"""Maximum width of a mapping that is written on one line."""
MOVED: dict[str, tuple[str, ...]] = {
    "exclusivity": ("other_alliances",), "no_force_between_members": ("peace",), "consultation": ("ladder",),
    "stability_threats": ("in_case_of", "revolt"), "collective_defence": ("in_case_of", "attack"),
    "scope": ("in_case_of", "revolt"), "request_needed": ("needs",),
    "treaty_territory_only": ("in_case_of", "abroad"), "external_evidence": ("evidence",),
    "border_incidents_excluded": ("in_case_of", "border"), "members_attack_excluded": ("in_case_of", "quarrel"),
    "mandate_off_territory": ("in_case_of", "abroad"), "base_consent": ("votes", "foreign_base"), "tasks": ("in_case_of",),
    "instruments": ("ladder",), "term_years": ("term",), "renewal_by_signature": ("term",), "notice_months": ("exit_months",),
    "ratification_months": ("ratification",), "ratifications_needed": ("ratification",), "open_to_accession": ("open_to",),
    "freeze_known": ("may_freeze",), "suspension_known": ("in_case_of", "breach"), "breaches_to_expel": ("in_case_of", "breach"),
    "observers_known": ("friends",), "partners_known": ("friends",), "consideration_days": ("days",), "chair_months": ("organs",),
    "secretary_years": ("organs",), "leading_cost_share": ("leader_pays",), "council": ("votes",), "membership": ("accession",),
}  # fmt: skip
"""Where each old key's setting, and therefore its comment, goes in format 2."""


class Raw(str):
    """Source text that is copied verbatim."""


def rewrite(text: str, node: yaml.MappingNode, new: Mapping[str, Any], moved: Mapping[str, tuple[str, ...]]) -> Edit:
    """Rewrite a mapping, preserving its layout and comments."""
    begin, end = node.start_mark.index, end_of(node)
    cited = articles_in(text, node)
    new = {"articles": cited, **new} if cited else new
    if node.flow_style:
        return Edit(begin, text[begin:end], flow(new))
    line_end = text.find("\n", end)
    line_end = len(text) if line_end < 0 else line_end
    notes = dict(notes_of(text[begin:line_end], node, begin, moved))
    return Edit(begin, text[begin:line_end], block(new, node.start_mark.column, notes).lstrip(" "))


def articles_in(text: str, node: yaml.MappingNode) -> Raw | None:
    """Return the source text of a charter's citations, including comments."""
    key = next((key for key, _ in node.value if key.value == "articles"), None)
    value = value_node(node, "articles")
    if key is None or value is None:
        return None
    end = end_of(value)
    line_end = text.find("\n", end)
    return Raw(text[key.end_mark.index + 1 : end if node.flow_style or line_end < 0 else line_end].strip(" "))


def value_node(node: yaml.MappingNode, name: str) -> yaml.Node | None:
    """Return the value node of a key."""
    return next((value for key, value in node.value if key.value == name), None)


NOTE = re.compile(r"""(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^'"#]|(?<=\S)#)*?(?:^|(?<=\s))(#.*)$""")


def notes_of(
    text: str, node: yaml.MappingNode, offset: int, moved: Mapping[str, tuple[str, ...]], above: tuple[str, ...] = ()
) -> Iterator[tuple[tuple[str, ...], list[tuple[bool, str]]]]:
    """Yield the comments next to and above each key, by the key's new path."""
    found: dict[tuple[str, ...], list[tuple[bool, str]]] = {}
    owners: list[tuple[int, tuple[str, ...]]] = []  # where each key begins

    def collect(mapping: yaml.MappingNode, above: tuple[str, ...]) -> None:
        for key, value in mapping.value:
            place = moved.get(key.value) or (*above, *MOVED.get(key.value, (key.value,)))
            owners.append((key.start_mark.index - offset, place))
            if isinstance(value, yaml.MappingNode) and not value.flow_style and key.value != "articles":
                collect(value, place)

    collect(node, above)
    position = 0
    for line in text.split("\n"):
        note = NOTE.match(line)
        if note is not None:
            at = position + note.start(1)
            alone = not line[: note.start(1)].strip()
            following = [place for begin, place in owners if begin > at]
            passed = [place for begin, place in owners if begin <= at]
            place = following[0] if alone and following else passed[-1] if passed else above
            if not inside_articles(text, node, at, offset):
                found.setdefault(place, []).append((alone, note[1]))
        position += len(line) + 1
    yield from found.items()


def inside_articles(text: str, node: yaml.MappingNode, at: int, offset: int) -> bool:
    """Return whether an offset is within the citations or on their last line; those comments are copied verbatim."""
    key = next((key for key, _ in node.value if key.value == "articles"), None)
    value = value_node(node, "articles")
    if key is None or value is None:
        return False
    line_end = text.find("\n", end_of(value) - offset)
    return bool(key.start_mark.index - offset <= at < (len(text) if line_end < 0 else line_end))


def flow(value: Any) -> str:
    """Format a value on one line."""
    if isinstance(value, Raw):
        return str(value)
    if isinstance(value, dict):
        return "{" + ", ".join(f"{key}: {flow(part)}" for key, part in value.items()) + "}"
    if value == ["request"]:
        return "request"
    if isinstance(value, list):
        return "[" + ", ".join(map(flow, value)) + "]"
    if isinstance(value, bool) or value is None:
        return {True: "true", False: "false", None: "null"}[value]
    return f"{value:g}" if isinstance(value, float) else str(value)


def block(
    new: Mapping[str, Any], indent: int, notes: Mapping[tuple[str, ...], list[tuple[bool, str]]], above: tuple[str, ...] = ()
) -> str:
    """Format a mapping with one key per line. One comment goes next to its key, and any others above it."""
    lines: list[str] = []
    blank = " " * indent
    known = {(*above, key) for key in new}
    orphans = [note for place, found in notes.items() if len(place) > len(above) and place[: len(above)] == above
               and place[: len(above) + 1] not in known for note in found]  # fmt: skip
    lines += [f"{blank}{note}" for _, note in orphans]
    for key, value in new.items():
        here = (*above, key)
        own = notes.get(here, [])
        below = any(len(place) > len(here) and place[: len(here)] == here for place in notes)
        beside = [note for alone, note in own if not alone]
        lines += [f"{blank}{note}" for alone, note in own if alone]
        lines += [f"{blank}{note}" for note in beside[1:]]
        first = f"   {beside[0]}" if beside else ""
        if isinstance(value, Raw):
            lines.append(f"{blank}{key}:{'' if value[0] in chr(10) + chr(13) else ' '}{value}")
        elif isinstance(value, dict) and value and (below or len(flow(value)) + indent > WIDTH):
            lines += [f"{blank}{key}:{first}", block(value, indent + 2, notes, here)]
        else:
            lines.append(f"{blank}{key}: {flow(value)}{first}")
    return "\n".join(lines)
