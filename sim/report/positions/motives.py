"""Every motive of a vote, with all the words and the icon that reports and screens use for it."""

from typing import NamedTuple

from sim.utils.messages import translatable


class Motive(NamedTuple):
    """How a motive is shown. The texts are untranslated messages.

    Attributes:
        icon: The name of its icon.
        label: Its name in lists and tooltips.
        meaning: One or two sentences that explain it.
        in_favour: The reason of a state that it moves to vote yes, as a clause.
        against: The reason of a state that it holds back. `sim.report.positions.reasons` has more exact words for some cases.
    """

    icon: str
    label: str
    meaning: str
    in_favour: str
    against: str


AIMS = "aims"
"""Name of the extra term for a computer-controlled state that votes to serve its objectives."""
MOTIVES = {
    "habit": Motive("history", *translatable((
        "habit", "Members tend to agree by default.",
        "it sees no reason to object", "too much is asked of it",
    ))),
    "solidarity": Motive("handshake", *translatable((
        "solidarity", "How close the government is to the state in crisis.",
        "the motion suits its sympathies", "the motion goes against its sympathies",
    ))),
    "shared threat": Motive("triangle-alert", *translatable((
        "shared danger", "What threatens the target threatens this state too.",
        "it fears the same at home", "it fears the example of an uprising",
    ))),
    "patrons pull": Motive("landmark", *translatable((
        "its patron's wishes", "What the leading power wants of a state that depends on it.",
        "it follows {patron}", "it follows {patron}",
    ))),
    "ties to aggressor": Motive("link", *translatable((
        "ties to the other side", "How close the government is to the other side.",
        "it has no ties to the other side", "it has ties to the other side",
    ))),
    "sovereignty": Motive("flag", *translatable((
        "sovereignty", "Reluctance to set a precedent for intervention.",
        "it fears no precedent", "it fears a precedent for interference",
    ))),
    "cost": Motive("coins", *translatable((
        "cost", "What troops and distance would cost.",
        "it would cost little", "it would cost too much",
    ))),
    "overstretch": Motive("move", *translatable((
        "busy elsewhere", "Forces and attention committed elsewhere.",
        "it has troops to spare", "its army is tied down elsewhere",
    ))),
    "opinion": Motive("users", *translatable((
        "opinion at home", "What people at home think of the organisation.",
        "its public backs the alliance", "its public distrusts the alliance",
    ))),
    "legality": Motive("scale", *translatable((
        "the legal case", "The strength of the legal case.",
        "the charter allows it", "the legal case is weak",
    ))),
    "merits": Motive("scale", *translatable((
        "the merits", "How far the facts bear out the claim: the scale of the fighting, or the signs of foreign backing.",
        "the facts bear it out", "the facts fall short",
    ))),
    "credibility": Motive("shield", *translatable((
        "alliance credibility", "What a refusal would do to the alliance's credibility.",
        "a refusal would discredit the alliance", "it does not believe in the alliance",
    ))),
    "reciprocity": Motive("undo-2", *translatable((
        "favours and grudges", "Help that was given or refused to this state before.",
        "it is returning favours", "it bears a grudge",
    ))),
    "prospects": Motive("trophy", *translatable((
        "chance to win", "Whether joining would turn a losing fight into a winnable one.",
        "help could win the fight", "such help would be of no use",
    ))),
    "entrapment": Motive("lock", *translatable((
        "fear of being drawn in", "Fear of being drawn into somebody else's war.",
        "it does not fear the enemy", "it fears being drawn into the war",
    ))),
    "anticipation": Motive("eye", *translatable((
        "what others will do",
        "A member that cannot block a motion follows the leading power, and one that has voted on a claim stands by that vote.",
        "it goes along with the council", "it follows {patron}",
    ))),
    "interest": Motive("target", *translatable((
        "own interest", "The government's goals, its share of the bill, and what it would lose by a change of the rules.",
        "the motion serves its interests", "the motion goes against its interests",
    ))),
    "promises": Motive("handshake", *translatable((
        "its promise", "What it has promised in a deal. A promise weighs more if more was paid, and less in a grave crisis.",
        "it has been won over", "the other side has won it over",
    ))),
    AIMS: Motive("target", *translatable((
        "own goals",
        "The government's own goals. It looks ahead, and if one vote clearly serves them better, it ignores its other motives.",
        "the motion serves its goals", "the motion goes against its goals",
    ))),
}  # fmt: skip
"""The motives by display name: `kinds.VOTE_TERMS`, `merits` for legality in a ruling, and `AIMS`."""


def label_of(name: str) -> str:
    """Return the untranslated label of a motive. One that a user's agent has added is called by its own name."""
    return MOTIVES[name].label if name in MOTIVES else name


def icon_of(name: str) -> str:
    """Return the icon of a motive; a plain one for a motive that a user's agent has added."""
    return MOTIVES[name].icon if name in MOTIVES else "circle"
