"""How reports and screens show a motive: those of `sim.rules.vocab.motives`, and two that only a report tells apart."""

from typing import NamedTuple

from sim.rules.vocab.motives import VOTE_MOTIVES
from sim.utils.language.messages import translatable


class Motive(NamedTuple):
    """How a motive is shown. The fields are those of `VoteMotive`, with the texts as untranslated messages."""

    icon: str
    label: str
    in_favour: str
    against: str


AIMS = "aims"
"""Name of the extra term for a computer-controlled state that votes to serve its objectives."""
MOTIVES = {
    **{
        one.name.replace("_", " "): Motive(one.icon, *translatable((one.label, one.in_favour, one.against)))
        for one in VOTE_MOTIVES
    },
    "merits": Motive("scale", *translatable(("the merits", "the facts bear it out", "the facts fall short"))),
    AIMS: Motive("target", *translatable(("own goals", "the motion serves its goals", "the motion goes against its goals"))),
}
"""The motives by display name: `kinds.VOTE_TERMS`, `merits` for legality in a ruling, and `AIMS`."""


def label_of(name: str) -> str:
    """Return the untranslated label of a motive. One that a user's agent has added is called by its own name."""
    return MOTIVES[name].label if name in MOTIVES else name


def icon_of(name: str) -> str:
    """Return the icon of a motive; a plain one for a motive that a user's agent has added."""
    return MOTIVES[name].icon if name in MOTIVES else "circle"
