"""The functions with which a card's conditions read the history of a game."""

import re
from typing import NamedTuple


class HistoryFunction(NamedTuple):
    """A function of a game's history: the types of its arguments, its meaning, and whether it gives a number or a Boolean."""

    takes: tuple[str, ...]
    meaning: str
    is_number: bool = False


STATE = ("state",)
HISTORY_FUNCTIONS = {
    "answered": HistoryFunction(("card", "answer"), "whether this was the player's latest answer to the card; `left` for none"),
    "in_alliance": HistoryFunction(STATE, "whether the state is a member of the alliance in focus, or has signed its treaty"),
    "left_alliance": HistoryFunction(STATE, "whether the state has left the alliance in focus and not returned"),
    "asked_for_troops": HistoryFunction(STATE, "whether the state has appealed for troops"),
    "denied_troops": HistoryFunction(STATE, "whether its latest appeal for troops was refused, and none have come since"),
    "troops_came": HistoryFunction(STATE * 2, "whether troops of the first state have arrived in the second"),
    "hosts_allies": HistoryFunction(STATE, "whether an alliance's force is in place in the state today"),
    "deaths": HistoryFunction(STATE, "deaths in the fights in the state, civilians included", is_number=True),
    "fighting_at_home": HistoryFunction(STATE, "whether a serious war or uprising is being fought in the state"),
    "just_held": HistoryFunction(STATE, "whether such a fight ended in the last ten weeks, and none in defeat"),
    "just_lost": HistoryFunction(STATE, "whether such a fight ended in defeat in the last ten weeks"),
    "defeated": HistoryFunction(STATE, "whether the state has lost land or power in a fight"),
    "place_lost": HistoryFunction(("place",), "whether an attacker holds the place in a fight that is still on"),
}
"""They count from the first day of the game. A run without players keeps no such history, so only cards can use them."""

_ID = r"\s*([A-Za-z][\w-]*)\s*"
ANSWERED = re.compile(rf"\banswered\s*\({_ID},{_ID}\)")
SENT = re.compile(rf"troops_came\s*\(\s*me\s*,{_ID}\)")
FIGHTS = {"on": "fighting_at_home(me)", "held": "just_held(me)", "lost": "just_lost(me)"}


def split_condition(condition: str, word: str = "and") -> list[str]:
    """Split a condition at its outermost `and` or `or`. One whose outermost operator is another is returned whole."""
    parts, depth, begin = [], 0, 0
    for token in re.finditer(r"[()]|'[^']*'|\"[^\"]*\"|[\w-]+", condition):
        depth += (token[0] == "(") - (token[0] == ")")
        if depth == 0 and token[0] == word:
            parts.append(condition[begin : token.start()])
            begin = token.end()
        elif depth == 0 and token[0] in ("or", "if"):
            return [condition.strip()]
    return [part.strip() for part in (*parts, condition[begin:]) if part.strip()]


def without_brackets(condition: str) -> str:
    """Remove the brackets around a whole condition, if it has any."""
    depth = 0
    for index, letter in enumerate(condition):
        depth += (letter == "(") - (letter == ")")
        if depth == 0:
            return without_brackets(condition[1:-1].strip()) if 0 < index == len(condition) - 1 else condition
    return condition


def join_conditions(*conditions: str | None) -> str:
    """Join conditions with `and`, in brackets where they need them. Returns "" if there are none."""
    parts = [one.strip() for one in conditions if one]
    if len(parts) == 1:
        return parts[0]
    return " and ".join(part if len(split_condition(f"{part} and true")) > 1 else f"({part})" for part in parts)
