"""The vocabulary of living history: regimes, the motives of an attack, and the risks that the model weighs. Append only."""

REGIMES = ("none", "democracy", "personal", "party", "military", "monarchy", "interim")
"""Regime types after Geddes, Wright and Frantz. `none` stands for "unchanged" in an effect."""
NO_REGIME, DEMOCRACY, PERSONAL, PARTY, MILITARY, MONARCHY, INTERIM = range(7)

RISKS = ("none", "force", "clash", "war", "fall", "rising", "coup", "succession", "death", "settlement")
"""force: any use of force against a state; clash: one with deaths; war: one with 1,000 deaths; fall: a leader is removed
irregularly; rising: an armed conflict begins at home; succession: a leader leaves office regularly; death: a leader dies or is
too ill to govern; settlement: a dispute ends."""
NO_RISK, FORCE, CLASH, WAR, FALL, RISING, COUP, SUCCESSION, DEATH, SETTLEMENT = range(10)

LOSSES = ("none", "overthrow", "coup", "election", "defeat")
"""How a government loses office against its will: to an uprising, rebels or invaders; to the army; at the polls; or after it has
lost territory."""
NO_LOSS, BY_OVERTHROW, BY_COUP, BY_ELECTION, BY_DEFEAT = range(5)

ATTACK_MOTIVES = (
    "habit", "reach", "rank", "enmity", "stakes", "prospects", "feud", "peace", "restraint", "spillover", "opening", "deterrence",
    "estrangement", "character",
)  # fmt: skip
"""The named terms whose sum is the log-odds of an attack."""
(
    HABIT, REACH, RANK, ENMITY, STAKES, PROSPECTS, FEUD, PEACE, RESTRAINT, SPILLOVER, OPENING, DETERRENCE, ESTRANGEMENT,
    CHARACTER,
) = range(14)  # fmt: skip

HOME_CAUSES = (
    "none", "regime", "half_democracy", "poverty", "recession", "conflict", "precedent", "discontent", "disorder", "imposition",
)  # fmt: skip
"""What raises the chance of an uprising, a rising or a coup most: the type of regime, its being half democratic, low income,
falling income, an armed conflict, earlier such events, lost legitimacy, lost stability, or a government that another state has
imposed."""
(
    NO_CAUSE, OF_REGIME, OF_HALF_DEMOCRACY, OF_POVERTY, OF_RECESSION, OF_CONFLICT, OF_PRECEDENT, OF_DISCONTENT, OF_DISORDER,
    OF_IMPOSITION,
) = range(10)  # fmt: skip

COURSE_CHANGES = ("none", "regime", "fall", "no_fall", "turn", "patron", "character")
"""Why a state leaves its recorded course: it has another kind of regime, its government falls, one that fell in the record does
not, it turns between the patrons, a patron on which it depends has left its own, or its government has a character."""
SAME_COURSE, OTHER_REGIME, UNRECORDED_FALL, MISSED_FALL, TURNED, PATRON_CHANGED, OTHER_CHARACTER = range(7)

CHARACTERS = ("none", "liberal", "loyalist", "nationalist", "hawk")
"""How a government differs from the recorded one."""
NO_CHARACTER, LIBERAL, LOYALIST, NATIONALIST, HAWK = range(5)
HARDNESS = (0.0, -1.0, 0.0, 0.5, 1.0)
"""Each character's readiness to use force and pressure. An assumption, like the next three."""
TURN = (0.0, 1.0, -0.5, 0.0, 0.0)
"""Each character's turn to the second patron. For a patron, it is the turn to its rival."""
HAWKISH_PATRON = -1.0
"""The turn of a hawk that rules a patron."""
LOYALTY = (0.0, -0.5, 1.0, -1.0, 0.0)
"""Each character's wish for the organisation in focus."""
DEFERENCE = 3.0
"""The hardness that a unit of loyalty takes from a government and from that organisation's leader, mutually. An assumption."""
FORGIVEN = 0.5
"""The share of a new grievance with that organisation which a loyalist does not feel. An assumption."""

ALARMS = ("none", "war", "annexation", "imposition", "turn", "exit", "base", "rival_alliance", "rival_base", "army", "character")
"""What weighs most in a change that another state answers: a war, an annexation or an imposed government; a turn to the rival
patron; the loss of an ally or a base; the rival's gain of either; more troops at the border; or a harder government there."""
(
    NO_ALARM, OF_WAR, OF_ANNEXATION, OF_CONQUEST, OF_TURN, OF_EXIT, OF_BASE, OF_RIVAL_ALLIANCE, OF_RIVAL_BASE, OF_ARMY,
    OF_CHARACTER,
) = range(11)  # fmt: skip

CLAIMS = ("unstated", "land", "border")
"""What a dispute is over: who rules a territory, or only where a line runs or how it may be crossed."""
UNSTATED, TO_LAND, TO_BORDER = range(3)

SETTLEMENT_REASONS = ("none", "government", "defeat", "mediation")
"""Why a dispute ends: one side has a new government, a war has decided it, or a clash was ended by mediation."""
NO_REASON, AFTER_NEW_GOVERNMENT, AFTER_DEFEAT, AFTER_MEDIATION = range(4)

ALIENATIONS = ("none", "turn", "decline")
"""What loosens a member's tie to the leading power: its own turn to the rival patron, or that power's loss of strength."""
NO_ALIENATION, OWN_TURN, LEADERS_DECLINE = range(3)

PEACE_BEFORE = 10
"""Years of peace assumed before the first day, for two states without a dispute. Those with one have had none."""

SCRIPTED, LIVING, REPLAYED = range(3)
"""How a run treats the record. Scripted: no living history. Replayed: recorded events all happen and nothing is generated, as
when a reference is measured or history is followed up to a bookmark."""

EXPLAINED = ("state", "pair", "dispute")
"""What a recorded event can be the cause of: a series of a state, a series of a pair, or a dispute."""
OF_STATE, OF_PAIR, OF_DISPUTE = range(3)

REFERENCE_VERSION = 3
"""Rises with each new term of the risks. A scenario's risks have only the terms with which its reference was measured."""
WITH_PATRONS, WITH_FRIENDS = 2, 3
"""The first version with estrangement, and that with friendship and the deterrent of a great power."""
DEMOCRATIC = 0.5
"""The democracy index from which a state without a stated regime is a democracy."""
