"""Parameters of the price of a treaty: what its units cost, and how a member weighs its obligations against its protection."""

from sim.rules.world.params.definition import Parameter, assumed

TREATY_PARAMETERS: tuple[Parameter, ...] = (
    assumed("unit_cost", 0.03, 0.0, 0.5, "share", "cost of keeping an assigned soldier, relative to a deployed one"),
    assumed("unit_cost_ready", 0.1, 0.0, 1.0, "share", "what it adds to that share if he can leave at once"),
    assumed("unit_cost_abroad", 0.15, 0.0, 1.0, "share", "what a station abroad adds to that share"),
    assumed("treaty_obligations", 6.0, 0.0, 24.0, "logit", "the weight of obligations",
            "judgement: enough for some members to refuse a majority rule, and too little to break up the recorded alliances"),
    assumed("treaty_protection", 1.5, 0.0, 6.0, "logit", "the weight of protection, per unit of risk that is surely met",
            "judgement: the same as `tie_threat`"),
    assumed("treaty_known_risk", 1.0, 0.0, 4.0, "index", "the risk that a member sees in a crisis which a campaign announces"),
    assumed("treaty_refusal", 0.25, 0.0, 1.0, "share", "obligation in having to refuse an ally, relative to being outvoted"),
    assumed("treaty_contested", 0.5, 0.0, 1.0, "share", "how far a case counts as covered if troops need a ruling first"),
    assumed("treaty_veto", 0.01, 0.0, 0.1, "index", "obligation in a lost veto on a matter other than troops"),
    assumed("treaty_restraint", 0.3, 0.0, 1.0, "index", "obligation in a ban on leaving, or on a full tie to an outside patron"),
    assumed("treaty_bill", 0.3, 0.0, 2.0, "index", "obligation in a bill for units that takes all the money for foreign policy"),
    assumed("treaty_guests", 0.3, 0.0, 2.0, "index", "obligation in hosting as many allied troops as its own army has"),
    assumed("outvoted_obedience", 0.2, 0.0, 2.0, "factor", "how fast an outvoted member's chance of obeying grows with its tie"),
    assumed("outvoted_exit", 1.0, 0.0, 10.0, "years", "time at its usual rate of exit that being outvoted on troops stands for"),
)  # fmt: skip
