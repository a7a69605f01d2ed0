"""The chronicle's words for living history. Risks, motives and regimes are in the order of `sim.rules.vocab.history`."""

from sim.rules.vocab import history
from sim.utils.language.messages import Message, translatable

SUCCESSION = Message("the leader of {who} {exit|leaves office}, and a successor takes over", context="chronicle")
"""Templates for a generated change of leader. A scripted exit may leave the office vacant."""
LEADER_EXITS = translatable({
    "none": "leaves office", "died": "dies in office", "resigned": "resigns", "ousted": "is overthrown",
    "term_ended": "leaves office", "deposed": "is deposed in a coup", "voted_out": "is voted out",
    "defeated": "falls after the defeat", "party_voted_out": "leaves office as the ruling party loses the election",
}, context="chronicle")  # fmt: skip
LEADER_CHANGE = translatable({
    "leaves": "the leader of {who}, {name}, {exit}", "nameless leaves": "the leader of {who} {exit}",
    "succeeds": "{name} takes over", "nameless succeeds": "a successor takes over",
    "arrives": "the new leader of {who} is {name}", "restored": "the leader of {who}, {name}, returns to office",
    "regime": "{text}, bringing {regime}", "turn": "{text}, and turns towards {patron}",
}, context="chronicle")  # fmt: skip
"""The parts of a sentence on a change of leader."""
PLACED = translatable({
    "aggression": "{whom} attacks {who} near {place}", "border_clash": "a clash begins between {whom} and {who} near {place}",
    "unrest": "unrest breaks out in {place}, the capital of {who}", "insurgency": "armed groups rise in {who} near {place}",
    "terror": "terrorists strike in {who} near {place}", "coup": "a coup begins in {place}, the capital of {who}",
    "war abroad": "{whom} attacks the troops of {who} in disputed land beyond its borders",
    "war on the border": "{whom} attacks {who} along their disputed border",
    "failed coup": "a coup attempt fails in {place}, the capital of {who}",
}, context="chronicle")  # fmt: skip
"""Templates for the start of a generated crisis at a known place."""
PROMPTED = translatable(("{text}, against a background of {reasons}", "{text}, prompted by {reasons}"), context="chronicle")
"""Templates that add the cause of a crisis at home, and the motives of an attack."""
MOTIVES = translatable({
    history.REACH: "friction between neighbours", history.RANK: "great-power politics", history.ENMITY: "their old rivalry",
    history.STAKES: "their unsettled dispute", history.PROSPECTS: "the weakness of {target}",
    history.FEUD: "their earlier clashes", history.SPILLOVER: "the fighting inside {attacker}",
    history.OPENING: "the turmoil in {target}", history.ESTRANGEMENT: "the turn of {target} towards a rival power",
    history.CHARACTER: "the hard line of the government of {attacker}",
}, context="motive")  # fmt: skip
"""The motives that can explain an attack, in plain words."""
MOVED = Message("{title} (in history this came on {date})", context="chronicle")
"""Templates for a recorded war on another day than its own."""
POSTPONED = Message("averted for now, unlike in history: {event|a crisis}", context="chronicle")
"""Templates for a recorded attack that does not come on its date. A war may still come later."""
SETTLEMENTS = translatable({
    history.AFTER_NEW_GOVERNMENT: "{who}, under a new government, settles its dispute with {whom}",
    history.AFTER_DEFEAT: "{who} and {whom} settle their dispute, which their war has decided",
    history.AFTER_MEDIATION: "{who} and {whom} settle their dispute after mediation",
}, context="chronicle")  # fmt: skip
"""Templates for a generated settlement, by its reason."""
ALARMS = translatable({
    history.OF_WAR: "its attack on {victim}", history.OF_ANNEXATION: "its absorption of {victim}",
    history.OF_CONQUEST: "the government that it has imposed on {victim}", history.OF_TURN: "its turn to {victim}",
    history.OF_EXIT: "its break with the alliance",
    history.OF_RIVAL_ALLIANCE: "its alliance with {victim}", history.OF_RIVAL_BASE: "the base that it gives {victim}",
    history.OF_ARMY: "its troops near the border", history.OF_CHARACTER: "its hard new line",
}, context="chronicle")  # fmt: skip
"""The changes that other states answer."""
ALIENATED = translatable({
    history.OWN_TURN: "{who} has turned away from {whom}", history.LEADERS_DECLINE: "{whom} has grown weak",
}, context="chronicle")  # fmt: skip
"""Templates for the motive of a member that goes."""

OF_LIVING_HISTORY = {
    "risk": translatable((
        "", "a use of force", "a deadly clash", "a war", "the fall of the government", "an armed rising", "a coup attempt",
        "a regular succession", "the leader's death", "a settlement",
    ), context="risk"),
    "motive": translatable(history.ATTACK_MOTIVES, context="motive"),
    "cause": translatable((
        "", "undemocratic rule", "half-free politics", "poverty", "recession", "armed conflict", "earlier upheavals",
        "lost trust in the government", "recent disorder", "resistance to an imposed government",
    ), context="cause"),
    "course": translatable((
        "", "it has another kind of regime", "its government has fallen, unlike in history",
        "a government that fell in history has not fallen", "it has turned between the patrons", "its patron has changed course",
        "its government has another character",
    ), context="course"),
    "character": translatable(("", "liberal", "loyalist", "nationalist", "hawkish"), context="character"),
    "alienation": translatable(("", "its turn from the leading power", "the leading power's decline"), context="alienation"),
    "regime": translatable((
        "", "a democratic government", "personal rule", "one-party rule", "a military government", "a monarchy",
        "an interim government",
    ), context="regime"),
}  # fmt: skip
"""The words for each value of an event's `detail`, by its vocabulary."""
