"""Synonyms of the scenario vocabulary for use in suggestions, such as `war` for `aggression`.

Spelling similarity cannot find these: `army` is closer to `armed` than to `rapid_reaction_force`.
"""

from collections.abc import Collection

MEANT: dict[str, tuple[str, ...]] = {
    "aggression": ("attack",),
    "aid": ("material_aid",),
    "all": ("everyone",),
    "anybody": ("everyone",),
    "anyone": ("everyone",),
    "army": ("rapid_reaction_force", "regulars", "force"),
    "assassinated": ("died",),
    "border_clash": ("border",),
    "civil_war": ("insurgency", "revolt"),
    "collective_defence": ("defence",),
    "defence": ("collective_defence",),
    "defense": ("defence", "collective_defence"),
    "deposed": ("ousted",),
    "dictator": ("leader",),
    "drugs": ("trafficking",),
    "earthquake": ("disaster",),
    "election": ("term_ended",),
    "embargo": ("trade_ban", "arms_ban"),
    "everybody": ("everyone",),
    "flood": ("disaster",),
    "force": ("rapid_reaction_force",),
    "frozen_conflict": ("frozen_line",),
    "help": ("aid", "material_aid"),
    "insurgency": ("revolt",),
    "invasion": ("aggression", "attack"),
    "killed": ("died",),
    "material_aid": ("aid",),
    "membership": ("accession",),
    "military": ("rapid_reaction_force", "force"),
    "none": ("nobody", "nothing"),
    "peace": ("settled",),
    "protest": ("unrest", "revolt"),
    "protests": ("unrest", "revolt", "protest"),
    "quake": ("disaster",),
    "rapid_reaction_force": ("force",),
    "rebellion": ("insurgency", "revolt"),
    "rebels": ("militia",),
    "retired": ("resigned",),
    "revolution": ("unrest", "revolt"),
    "riots": ("unrest", "revolt"),
    "sanctions": ("trade_ban",),
    "smuggling": ("trafficking",),
    "soldiers": ("regulars", "peacekeepers"),
    "tanks": ("modern",),
    "terrorism": ("terror",),
    "treaty": ("settled",),
    "troops": ("peacekeepers", "force"),
    "unrest": ("revolt",),
    "victory": ("held",),
    "war": ("aggression", "attack"),
    **dict.fromkeys(("hardliner", "hard_liner", "hardline", "hard_line", "hawkish", "militarist", "imperialist"), ("hawk",)),
    **dict.fromkeys(("reformer", "reformist", "democrat", "dove", "dovish", "moderate", "pro_western"), ("liberal",)),
    **dict.fromkeys(("loyal", "client", "puppet", "unionist", "pro_russian"), ("loyalist",)),
    **dict.fromkeys(("separatist", "isolationist", "patriot", "ultranationalist"), ("nationalist",)),
}
"""The possible meanings of each synonym. The first that is among the choices is used."""


def meant_word(word: str, choices: Collection[str]) -> str | None:
    """Return the choice that a synonym stands for, or None."""
    plain = word.casefold().strip().replace(" ", "_").replace("-", "_")
    return next((other for other in MEANT.get(plain, ()) if other in choices), None)
