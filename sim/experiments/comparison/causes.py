"""Plain words for the steps of a path, from which an answer takes one line."""

import re
from collections.abc import Sequence
from typing import Self

ATTACK_MOTIVES = {
    "enmity": ("{0} is less hostile to {1}", "{0} is more hostile to {1}"),
    "stakes": ("{0} has less to gain", "{0} has more to gain"),
    "prospects": ("{0} is less likely to win", "{0} is more likely to win"),
    "feud": ("{0} and {1} have clashed less", "{0} and {1} have clashed more"),
    "peace": ("{0} and {1} have been at peace for longer", "{0} and {1} have fought more recently"),
    "restraint": ("democracy restrains {0} more", "democracy restrains {0} less"),
    "spillover": ("{0} has less trouble at home", "{0} has more trouble at home"),
    "opening": ("{1} is less weakened by trouble at home", "trouble at home weakens {1}"),
    "deterrence": ("{0} is deterred more", "{0} is deterred less"),
    "estrangement": ("{0} has less fear of losing {1} to its rival", "{0} has more fear of losing {1} to its rival"),
    "character": ("the government of {0} is less ready to use force", "the government of {0} is readier to use force"),
}
"""For an attacker and its target: the words for a motive that is weaker after the change, and for one that is stronger."""
QUANTITIES = {
    "affinity": ("{0} and {1} are on worse terms", "{0} and {1} are on better terms"),
    "engaged": ("the army of {0} is less tied down", "the army of {0} is more tied down"),
    "active_military": ("{0} has a smaller army", "{0} has a larger army"),
    "grievance": ("{0} has less to hold against {1}", "{0} has more to hold against {1}"),
    "grievance_with": ("{0} feels less let down by the alliance", "{0} feels more let down by the alliance"),
    "opinion": ("the public in {0} trusts the alliance less", "the public in {0} trusts the alliance more"),
    "dependence": ("{0} depends less on {1}", "{0} depends more on {1}"),
    "gdp": ("the economy of {0} is smaller", "the economy of {0} is larger"),
    "democracy": ("{0} is less democratic", "{0} is more democratic"),
    "stability": ("{0} is less stable", "{0} is more stable"),
    "legitimacy": ("the government of {0} has less support", "the government of {0} has more support"),
    "readiness": ("the army of {0} is less ready", "the army of {0} is readier"),
    "credibility": ("the alliance is less credible", "the alliance is more credible"),
    "debt": ("{0} owes {1} less", "{0} owes {1} more"),
}
"""The words for a quantity that is lower after the change, and for one that is higher. Any other has none."""
SO = ", so "
"""Begins plain words that only make sense after those of the step before."""


class Step(str):
    """A step of a path, which also has `plain` words without numbers. They are empty if the step before says more.

    `size` is the assumed parameter that sets how strong the step is, if one does.
    """

    plain: str
    size: str

    def __new__(cls, text: str, plain: str = "", size: str = "") -> Self:
        step = super().__new__(cls, text)
        step.plain, step.size = plain, size
        return step


def cause_in(path: Sequence[str]) -> str:
    """Return the nearest cause on a path as a sentence. The first step is a part of the change, which is no `Step`."""
    texts = [step.plain if isinstance(step, Step) else re.sub(r"^Added \([-\d]+\): ", "", step) for step in path]
    *earlier, last = filter(None, texts)
    text = earlier[-1].removeprefix(SO) + last if last.startswith(SO) else last
    return f"{text[0].upper()}{text[1:]}."


def sizes_in(path: Sequence[str]) -> tuple[str, ...]:
    """Return the assumed sizes on a path, from the change onwards."""
    return tuple(dict.fromkeys(step.size for step in path if isinstance(step, Step) and step.size))
