"""The motives of a vote, one row each. Compiled code refers to them as `kinds.T_...`.

To add one, append a row here and follow `docs/development.md#add-a-motive`. The fields of a vote, the result tables, the reasons
on screen and the motives of a contingent are derived from the row. Its index is stored in saves, so append and never reorder.
"""

from typing import NamedTuple


class VoteMotive(NamedTuple):
    """A term of the utility of voting yes. The three texts are English, and `python -m sim.gui.i18n` collects them.

    Attributes:
        name: Its name in equations and tables. A vote stores it as `term_NAME`.
        icon: The name of its icon.
        label: Its name in lists and tooltips.
        in_favour: The reason of a state that it moves to vote yes, as a clause. `{patron}` is the leading power.
        against: The reason of a state that it holds back. `sim.narration.positions.reasons` has more exact words for some cases.
        carries_over: Whether it also counts when the state decides on its contingent.
        listed_as: Its name among the motives of a contingent or of a patron's own help, if that differs.
    """

    name: str
    icon: str
    label: str
    in_favour: str
    against: str
    carries_over: bool
    listed_as: str


VOTE_MOTIVES: list[VoteMotive] = []
"""Every motive by its number."""


def motive(name: str, icon: str, label: str, in_favour: str, against: str, *, carries_over: bool, listed_as: str = "") -> int:
    """Append a motive and return its number. The arguments are those of `VoteMotive`."""
    VOTE_MOTIVES.append(VoteMotive(name, icon, label, in_favour, against, carries_over, listed_as or name))
    return len(VOTE_MOTIVES) - 1


# fmt: off
T_HABIT = motive(
    "habit", "history", "habit", "it sees no reason to object", "too much is asked of it",
    carries_over=True,
)
T_SOLIDARITY = motive(
    "solidarity", "handshake", "solidarity", "the motion suits its sympathies", "the motion goes against its sympathies",
    carries_over=True,
)
T_SHARED_THREAT = motive(
    "shared_threat", "triangle-alert", "shared danger", "it faces the same danger", "it fears the example of an uprising",
    carries_over=True, listed_as="threat",
)
T_PATRONS_PULL = motive(
    "patrons_pull", "landmark", "its patron's wishes", "it follows {patron}", "it follows {patron}",
    carries_over=True, listed_as="dependence",
)
T_TIES_TO_AGGRESSOR = motive(
    "ties_to_aggressor", "link", "ties to the other side", "it has no ties to the other side", "it has ties to the other side",
    carries_over=True, listed_as="relations",
)
T_SOVEREIGNTY = motive(
    "sovereignty", "flag", "sovereignty", "it fears no precedent", "it fears a precedent for interference",
    carries_over=True,
)
T_COST = motive(
    "cost", "coins", "cost", "it would cost little", "it would cost too much",
    carries_over=True, listed_as="distance",
)
T_OVERSTRETCH = motive(
    "overstretch", "move", "busy elsewhere", "it has troops to spare", "its army is tied down elsewhere",
    carries_over=True,
)
T_OPINION = motive(
    "opinion", "users", "opinion at home", "its public backs the alliance", "its public distrusts the alliance",
    carries_over=True,
)
T_LEGALITY = motive(
    "legality", "scale", "the legal case", "the charter allows it", "the legal case is weak",
    carries_over=True,
)
T_CREDIBILITY = motive(
    "credibility", "shield", "alliance credibility", "a refusal would discredit the alliance",
    "it does not believe in the alliance", carries_over=True,
)
T_RECIPROCITY = motive(
    "reciprocity", "undo-2", "favours and grudges", "it is returning favours", "it bears a grudge",
    carries_over=True, listed_as="grievance",
)
T_PROSPECTS = motive(
    "prospects", "trophy", "chance to win", "help could win the fight", "such help would be of no use",
    carries_over=True,
)
T_ENTRAPMENT = motive(
    "entrapment", "lock", "fear of being drawn in", "it does not fear the enemy", "it fears being drawn into the war",
    carries_over=True,
)
T_ANTICIPATION = motive(
    "anticipation", "eye", "what others will do", "it goes along with the council", "it follows {patron}",
    carries_over=False, listed_as="leadership",
)
T_INTEREST = motive(
    "interest", "target", "own interest", "the motion serves its interests", "the motion goes against its interests",
    carries_over=True,
)
T_PROMISES = motive(
    "promises", "handshake", "its promise", "it has been won over", "the other side has won it over",
    carries_over=True,
)
T_CHARACTER = motive(
    "character", "crown", "its government's character", "its government is inclined to help", "its government goes its own way",
    carries_over=True,
)
T_WEARINESS = motive(
    "weariness", "hourglass", "weariness of the war", "it is ready to fight on", "it is tired of the war",
    carries_over=False,
)
T_TREATY = motive(
    "treaty", "scale", "the treaty's terms", "the new terms give it more than they ask",
    "the new terms ask more of it than they give", carries_over=False,
)
# fmt: on
