"""Each member's one-line quote in the council, chosen from its strongest motive for its intended vote."""

from collections.abc import Mapping

from sim.game.view.council import Voter
from sim.game.view.motions import MotionReading
from sim.gui.i18n import translate
from sim.report.rulings import AIMS

FOR_WORDS = {
    "habit": ("We can carry that.", "No reason to say no.", "It is what we sit here for."),
    "solidarity": ("A friend asks. That is enough.", "You would do it for us.", "We do not leave friends alone."),
    "shared threat": ("It is our trouble too. Hurry.", "Today there, tomorrow here.", "What burns there is felt here."),
    "patrons pull": ("If everybody signs, we sign.", "Our friends would like us to agree.", "There was a call. We agree."),
    "opinion": ("Our people ask what we are waiting for.", "At home they will applaud.", "Nobody at home will mind."),
    "legality": ("The treaty says must.", "At your request, in writing: yes.", "The papers are in order."),
    "merits": ("The facts speak for themselves.", "We have seen the reports.", "Let us call it by its name."),
    "credibility": (
        "Who helps you today will help us tomorrow.",
        "If we say no now, who believes us again?",
        "Our word is worth what we do today.",
    ),
    "reciprocity": ("We owe you one.", "You came when we called.", "We have not forgotten who helped."),
    "prospects": ("With us it can be held.", "Alone you lose. Together you do not.", "It can be won. So let us win it."),
    "anticipation": ("We will not stand in the way.", "Count us in.", "We have nothing against it."),
    "interest": ("It serves us well.", "It is what we have worked for.", "It is good for us. We say so."),
    "promises": ("We gave our word.", "A deal is a deal.", "As agreed."),
    AIMS: ("It serves us well.", "It is what we have worked for.", "It is good for us. We say so."),
}
"""Lines for an aye, by reason."""
AGAINST_WORDS = {
    "habit": ("You ask for a great deal.", "That is more than we signed up for.", "Not everything needs this council."),
    "solidarity": ("We have had warmer friends.", "Why should we, and why for you?", "Ask your friends."),
    "patrons pull": ("We have been asked to think it over.", "Our friends advise patience.", "There was a call. We cannot."),
    "ties to aggressor": ("We trade with the other side too.", "They are friends of ours as well.", "We will not name a friend."),
    "sovereignty": ("No foreign boots on that soil.", "Today there. Tomorrow here?", "That is for a country to settle itself."),
    "cost": ("And who pays in spring?", "Your fire. Our houses are far.", "It is a long road, and we pay for it."),
    "overstretch": ("Our men are busy elsewhere.", "We have trouble of our own.", "There is nobody left to send."),
    "opinion": ("Try telling that to a conscript's mother.", "At home they ask what it is good for.", "Nobody at home wants it."),
    "legality": ("The treaty says attack. Who attacked?", "Show us the article.", "Your case is thin."),
    "merits": ("The facts do not bear that out.", "That is a large word for it.", "Show us the evidence."),
    "reciprocity": ("Where were you when we called?", "You said no to us. Remember?", "We are still waiting for your help."),
    "prospects": ("This cannot be won.", "We would only lose with you.", "Too late, and too little."),
    "entrapment": ("That is not our war.", "We will not be dragged into it.", "And if they come for us next?"),
    "anticipation": ("It will come to nothing.", "Why stand up for a lost motion?", "The others will not have it."),
    "interest": ("It does not suit us.", "We want something else.", "Our plans are different."),
    "promises": ("We have other commitments.", "Somebody asked us first.", "Our word is given elsewhere."),
    AIMS: ("It does not suit us.", "We want something else.", "Our plans are different."),
}  # fmt: skip
"""Lines for a nay or an abstention, by reason."""
ASKING_WORDS = ("We cannot do this alone.", "We have asked. We need it.", "Every day counts.")
"""Lines for the state that appealed."""
PROPOSING_WORDS = ("It is our motion. We stand by it.", "We ask you to agree.", "You have our paper before you.")
"""Lines for the proposer of a motion without a crisis."""
OF_TROOPS = ("No foreign boots on that soil.", "Try telling that to a conscript's mother.", "There is nobody left to send.")
"""Lines that make no sense where no soldiers are asked for."""
OF_DUTY = FOR_WORDS["legality"][0]
"""A line that is true only of troops for a member."""
AWAY_WORDS = ("(an empty chair)", "(nobody has come)", "(the chair stays empty)")
"""Placeholders for absent members."""


def lines_of(motion: MotionReading) -> Mapping[str, str]:
    """Return a quote for each voting member, avoiding duplicates while alternatives exist."""
    said: dict[str, str] = {}
    for voter in motion.voters:
        if voter.barred is None:
            wordings = wordings_of(motion, voter)
            fresh = (line for line in wordings if line not in said.values())
            said[voter.state] = next(fresh, wordings[0] if wordings else "")
    return {state: translate(line) for state, line in said.items()}


def wordings_of(motion: MotionReading, voter: Voter) -> list[str]:
    """Return a member's candidate quotes, strongest motive first."""
    vote = voter.chosen or voter.intends
    if vote == "absent":
        return [*AWAY_WORDS]
    agrees = vote == "yes"
    if agrees and voter.state == motion.target and motion.crisis > 0:
        return [*ASKING_WORDS]
    if agrees and voter.state == motion.proposer:
        return [*PROPOSING_WORDS]
    words = FOR_WORDS if agrees else AGAINST_WORDS
    found = [line for name, value in voter.terms if (value > 0.0) == agrees for line in words.get(name, ())]
    is_owed = motion.matter == "use_of_force" and any(one.state == motion.target for one in motion.voters)
    found = found if is_owed else [line for line in found if line != OF_DUTY]
    return found if motion.matter == "use_of_force" else [line for line in found if line not in OF_TROOPS]
