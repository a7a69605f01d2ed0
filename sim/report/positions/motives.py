"""Every motive of a vote, with all the words and the icon that reports and screens use for it."""

from typing import NamedTuple

from sim.utils.messages import translatable


class Motive(NamedTuple):
    """How a motive is shown. The texts are untranslated messages.

    Attributes:
        icon: The name of its icon.
        label: Its name in lists and tooltips.
        in_favour: The reason of a state that it moves to vote yes, as a clause.
        against: The reason of a state that it holds back. `sim.report.positions.reasons` has more exact words for some cases.
    """

    icon: str
    label: str
    in_favour: str
    against: str


AIMS = "aims"
"""Name of the extra term for a computer-controlled state that votes to serve its objectives."""
MOTIVES = {
    "habit": Motive("history", *translatable((
        "habit", "it sees no reason to object", "too much is asked of it",
    ))),
    "solidarity": Motive("handshake", *translatable((
        "solidarity", "the motion suits its sympathies", "the motion goes against its sympathies",
    ))),
    "shared threat": Motive("triangle-alert", *translatable((
        "shared danger", "it faces the same danger", "it fears the example of an uprising",
    ))),
    "patrons pull": Motive("landmark", *translatable((
        "its patron's wishes", "it follows {patron}", "it follows {patron}",
    ))),
    "ties to aggressor": Motive("link", *translatable((
        "ties to the other side", "it has no ties to the other side", "it has ties to the other side",
    ))),
    "sovereignty": Motive("flag", *translatable((
        "sovereignty", "it fears no precedent", "it fears a precedent for interference",
    ))),
    "cost": Motive("coins", *translatable((
        "cost", "it would cost little", "it would cost too much",
    ))),
    "overstretch": Motive("move", *translatable((
        "busy elsewhere", "it has troops to spare", "its army is tied down elsewhere",
    ))),
    "opinion": Motive("users", *translatable((
        "opinion at home", "its public backs the alliance", "its public distrusts the alliance",
    ))),
    "legality": Motive("scale", *translatable((
        "the legal case", "the charter allows it", "the legal case is weak",
    ))),
    "merits": Motive("scale", *translatable((
        "the merits", "the facts bear it out", "the facts fall short",
    ))),
    "credibility": Motive("shield", *translatable((
        "alliance credibility", "a refusal would discredit the alliance", "it does not believe in the alliance",
    ))),
    "reciprocity": Motive("undo-2", *translatable((
        "favours and grudges", "it is returning favours", "it bears a grudge",
    ))),
    "prospects": Motive("trophy", *translatable((
        "chance to win", "help could win the fight", "such help would be of no use",
    ))),
    "entrapment": Motive("lock", *translatable((
        "fear of being drawn in", "it does not fear the enemy", "it fears being drawn into the war",
    ))),
    "anticipation": Motive("eye", *translatable((
        "what others will do", "it goes along with the council", "it follows {patron}",
    ))),
    "interest": Motive("target", *translatable((
        "own interest", "the motion serves its interests", "the motion goes against its interests",
    ))),
    "promises": Motive("handshake", *translatable((
        "its promise", "it has been won over", "the other side has won it over",
    ))),
    AIMS: Motive("target", *translatable((
        "own goals", "the motion serves its goals", "the motion goes against its goals",
    ))),
}  # fmt: skip
"""The motives by display name: `kinds.VOTE_TERMS`, `merits` for legality in a ruling, and `AIMS`."""


def label_of(name: str) -> str:
    """Return the untranslated label of a motive. One that a user's agent has added is called by its own name."""
    return MOTIVES[name].label if name in MOTIVES else name


def icon_of(name: str) -> str:
    """Return the icon of a motive; a plain one for a motive that a user's agent has added."""
    return MOTIVES[name].icon if name in MOTIVES else "circle"
