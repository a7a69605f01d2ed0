"""Write an upgraded charter or amendment as YAML, moving each comment with the setting that it describes."""

from collections.abc import Mapping
from typing import Any

import yaml

from sim.scenario.migration.parsed_text import ParsedText, end_of, line_end, line_start
from sim.scenario.migration.rewriting import Edit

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


Notes = dict[tuple[str, ...], list[tuple[bool, str]]]
"""By new path, the comments of a setting, each with whether it has a line of its own."""


def rewrite(parsed: ParsedText, node: yaml.MappingNode, new: Mapping[str, Any], moved: Mapping[str, tuple[str, ...]]) -> Edit:
    """Rewrite a mapping in its own style. In a block, each comment goes with its setting."""
    text = parsed.text
    begin, end = node.start_mark.index, end_of(node) if node.flow_style else line_end(text, end_of(node))
    cited = articles_in(text, node)
    if cited:
        new = {"articles": Raw(text[cited.start : cited.stop].strip(" ")), **new}
    if node.flow_style:
        return Edit(begin, text[begin:end], flow(new))
    comments = {offset: comment for offset, comment in parsed.comments.items() if begin <= offset < end and offset not in cited}
    return Edit(begin, text[begin:end], block(new, node.start_mark.column, notes_of(text, node, comments, moved)).lstrip(" "))


def articles_in(text: str, node: yaml.MappingNode) -> range:
    """Return the offsets of a charter's citations, which are copied with their comments."""
    for key, value in node.value:
        if key.value == "articles":
            end = end_of(value) if node.flow_style else line_end(text, end_of(value))
            return range(text.index(":", key.end_mark.index) + 1, end)
    return range(0)


def notes_of(text: str, node: yaml.MappingNode, comments: Mapping[int, str], moved: Mapping[str, tuple[str, ...]]) -> Notes:
    """Assign each comment to the key that it stands next to or above."""
    owners: list[tuple[int, tuple[str, ...]]] = []  # where each key begins

    def collect(mapping: yaml.MappingNode, above: tuple[str, ...]) -> None:
        for key, value in mapping.value:
            place = moved.get(key.value) or (*above, *MOVED.get(key.value, (key.value,)))
            owners.append((key.start_mark.index, place))
            if isinstance(value, yaml.MappingNode) and not value.flow_style and key.value != "articles":
                collect(value, place)

    collect(node, ())
    notes: Notes = {}
    for offset, comment in comments.items():
        alone = not text[line_start(text, offset) : offset].strip()
        following = [place for begin, place in owners if begin > offset]
        passed = [place for begin, place in owners if begin <= offset]
        notes.setdefault(following[0] if alone and following else passed[-1], []).append((alone, comment))
    return notes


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


def block(new: Mapping[str, Any], indent: int, notes: Notes, above: tuple[str, ...] = ()) -> str:
    """Format a mapping with one key per line. One comment goes next to its key, and any others above it."""
    lines: list[str] = []
    blank = " " * indent
    known = {(*above, key) for key in new}
    orphans = [note for place, found in notes.items() if len(place) > len(above) and place[: len(above)] == above
               and place[: len(above) + 1] not in known for note in found]  # fmt: skip
    lines += [f"{blank}{note}" for _, note in orphans]
    for key, value in new.items():
        here = (*above, key)
        below = [note for place, its in notes.items() if len(place) > len(here) and place[: len(here)] == here for note in its]
        is_block = isinstance(value, dict) and bool(value) and (bool(below) or len(flow(value)) + indent > WIDTH)
        own = notes.get(here, []) + ([] if is_block else below)
        beside = [note for alone, note in own if not alone]
        lines += [f"{blank}{note}" for alone, note in own if alone]
        lines += [f"{blank}{note}" for note in beside[0 if isinstance(value, Raw) else 1 :]]
        first = f"   {beside[0]}" if beside else ""
        if isinstance(value, Raw):
            lines.append(f"{blank}{key}:{'' if value[0] in chr(10) + chr(13) else ' '}{value}")
        elif is_block:
            lines += [f"{blank}{key}:{first}", block(value, indent + 2, notes, here)]
        else:
            lines.append(f"{blank}{key}: {flow(value)}{first}")
    return "\n".join(lines)
