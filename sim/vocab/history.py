"""The vocabulary of living history: regimes, the motives of an attack, and the risks that the model weighs. Append only."""

REGIMES = ("none", "democracy", "personal", "party", "military", "monarchy", "interim")
"""Regime types after Geddes, Wright and Frantz. `none` stands for "unchanged" in an effect."""
NO_REGIME, DEMOCRACY, PERSONAL, PARTY, MILITARY, MONARCHY, INTERIM = range(7)

RISKS = ("none", "force", "clash", "war", "fall", "rising", "coup", "succession", "death")
"""force: any use of force against a state; clash: one with deaths; war: one with 1,000 deaths; fall: a leader is removed
irregularly; rising: an armed conflict begins at home; succession: a leader leaves office regularly; death: a leader dies or is
too ill to govern."""
NO_RISK, FORCE, CLASH, WAR, FALL, RISING, COUP, SUCCESSION, DEATH = range(9)

LOSSES = ("none", "overthrow", "coup", "election", "defeat")
"""How a government loses office against its will: to an uprising, rebels or invaders; to the army; at the polls; or after it has
lost territory."""
NO_LOSS, BY_OVERTHROW, BY_COUP, BY_ELECTION, BY_DEFEAT = range(5)

ATTACK_MOTIVES = (
    "habit", "reach", "rank", "enmity", "stakes", "prospects", "feud", "peace", "restraint", "spillover", "opening", "deterrence",
)  # fmt: skip
"""The named terms whose sum is the log-odds of an attack."""
HABIT, REACH, RANK, ENMITY, STAKES, PROSPECTS, FEUD, PEACE, RESTRAINT, SPILLOVER, OPENING, DETERRENCE = range(12)

PEACE_BEFORE = 10
"""Years of peace assumed before the first day, for two states without a dispute. Those with one have had none."""

SCRIPTED, LIVING, REPLAYED = range(3)
"""How a run treats the record. Scripted: no living history. Replayed: recorded events all happen and nothing is generated, as
when a reference is measured or history is followed up to a bookmark."""

EXPLAINED = ("state", "pair", "dispute")
"""What a recorded event can be the cause of: a series of a state, a series of a pair, or a dispute."""
OF_STATE, OF_PAIR, OF_DISPUTE = range(3)
